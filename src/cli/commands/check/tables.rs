//! The tables of the document for a terminal: each row as a heading with labelled cells.

use super::page::Page;
use crate::collect::CollectVec;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::assessment::failures::Row;
use crate::evaluation::assessment::tables::{calls, capacity, quorums, stores};
use crate::evaluation::numbers::checks::HIGHEST_SHOWN;
use crate::text::Phrase;

pub(super) fn write(page: &mut Page, facts: &Assessment) {
    let w = facts.system();
    let store = |own: stores::Store| {
        let cells = [
            ("runs as", Phrase::of(own.runs_as)),
            ("waits for", Phrase::of(own.write_waits_for)),
            ("node lost", Phrase::of(own.machine_loss)),
            ("backup", own.backup),
        ];
        let compared = quorums::comparisons(&w).into_iter().find(|quorums| quorums.at == own.at);
        let overlap = compared.map(|mut quorums| ("overlap", quorums.rows.swap_remove(0).swap_remove(1).into()));
        (own.at.name().to_string(), cells.into_iter().chain(overlap).collect_vec())
    };
    table(page, "Stores:", stores::stores(&w).into_iter().map(store));
    let call = |own: calls::CallRow| {
        let amplification = own.shown_amplification(&w).to_owned();
        let cells = [
            ("peak", own.peak.into()),
            ("timeout", Phrase::of(own.timeout)),
            ("attempts", own.attempts.known().cloned().unwrap_or_default()),
            ("amplified", amplification.into()),
            ("safe twice", Phrase::of(own.repeat.cell())),
        ];
        (format!("{} > {}", own.from.name(), own.to.name()), cells.into())
    };
    table(page, "Calls:", calls::calls(&w).iter().cloned().map(call));
    let needs = capacity::main_rows(&w)
        .into_iter()
        .map(|row| (row.comparison().into_string(), vec![("because", row.arithmetic())]));
    table(page, "Needs:", needs);
    table(page, "Failures:", facts.failures().iter().map(failure));
}

/// The limits that the short text lists.
const LIMITS: usize = 8;

/// One line for each limit, or with `all` its arithmetic and each of its scenarios.
pub(super) fn limits(page: &mut Page, facts: &Assessment, all: bool) {
    let limits = facts.limits();
    if limits.rows.is_empty() && limits.variants.is_empty() {
        return;
    }
    page.say(0, "Limits:");
    let shown = if all || limits.rows.len() <= LIMITS + 1 { limits.rows.len() } else { LIMITS };
    let w = facts.system();
    for row in &limits.rows[..shown] {
        if all {
            page.say(2, &crate::cli::limits::heading(row));
            for (label, text) in crate::cli::limits::details(&w, limits, row) {
                page.labelled(&format!("  {label}"), &text, "");
            }
        } else if row.is_open {
            page.labelled("open", &row.name, &row.remark.replace('`', ""));
        } else {
            let result = format!("{} of {} {}", row.shown[0], row.shown[1], row.scenario);
            let remark = if row.remark.is_empty() { String::new() } else { format!("; {}", row.remark) };
            let label = if row.usage >= Some(HIGHEST_SHOWN) { "exceeded".to_owned() } else { row.usage_in_words() };
            page.labelled(&label, &row.name, &format!("{}{remark}", result.trim_end()));
        }
    }
    if shown < limits.rows.len() {
        page.say(2, &format!("and {} more (--all)", limits.rows.len() - shown));
    }
    for variant in &limits.variants {
        page.say(2, &format!("{}.", crate::text::capital(&variant.sentence())));
    }
    page.gap();
}

type Cells = (String, Vec<(&'static str, Phrase)>);

fn failure(row: &Row) -> Cells {
    let effect = row.effect.clone();
    let cells = vec![
        ("users see", effect.users),
        ("because", effect.because.unwrap_or_default()),
        ("data", effect.data),
        ("not stated", Phrase::some_of(&row.waits_for, 3)),
    ];
    (format!("If {}{}", row.condition(), if effect.is_tolerated { " (to be tolerated)" } else { "" }), cells)
}

fn table(page: &mut Page, heading: &str, rows: impl Iterator<Item = Cells>) {
    for (place, (name, cells)) in rows.enumerate() {
        if place == 0 {
            page.say(0, heading);
        }
        page.say(2, &name);
        for (label, text) in cells.into_iter().filter(|(_, text)| !text.is_empty()) {
            page.labelled(&format!("  {label}"), &text.replace('`', ""), "");
        }
    }
    page.gap();
}
