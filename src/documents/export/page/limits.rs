//! Section 2: the one table of limits, what holds, and what has to be confirmed.

use super::{Page, in_brackets, line, options, paragraphs};
use crate::collect::CollectVec;
use crate::documents::decision::prose::count;
use crate::documents::export::block::Table;
use crate::documents::export::escape::markdown;
use crate::evaluation::assessment::ranking::Entry;
use crate::evaluation::assessment::tables::limits::{Cell, Limit, Variant};
use crate::evaluation::numbers::checks::percent;
use crate::evaluation::numbers::sizing::Row;
use crate::evaluation::promises::State;
use crate::evaluation::rules::PromiseKind;
use crate::model::brief::reader::did_you_mean;
use crate::order::Order;
use crate::text::{Phrase, agree, capital, phrase};

pub(super) const ROWS: usize = 30;
/// The most built-in limits in the table, and the most needs in the line below it.
const BUILT_IN: usize = 10;
const TO_CONFIRM: usize = 4;
/// The most limits and guarantees that the sentence on what holds names.
const HOLDING: usize = 3;
const GUARANTEES: usize = 2;

struct Column {
    /// Its name in a marker.
    name: &'static str,
    heading: &'static str,
    cell: fn(&Page<'_>, &Limit) -> String,
}

static COLUMNS: [Column; 7] = [
    Column { name: "limit", heading: "Limit", cell: |p, limit| p.cell(&limit.name) },
    Column { name: "needs", heading: "Needs", cell: need },
    Column { name: "has", heading: "Has", cell: |p, limit| p.cell(limit.supply()) },
    Column { name: "worst", heading: "Use", cell: usage },
    Column { name: "reached", heading: "Reached at", cell: |_, limit| markdown(&limit.threshold) },
    Column { name: "changes", heading: "With the changes", cell: with_changes },
    Column { name: "because", heading: "Because", cell: because },
];

pub(in crate::documents::export) fn limits(p: &Page<'_>) -> String {
    with_columns(p, &COLUMNS.iter().collect_vec())
}

/// The block for a marker that names checks or parts, and `columns=needs,has`.
pub(in crate::documents::export) fn chosen(p: &Page<'_>, argument: &str) -> Result<String, String> {
    let every = p.limits().every();
    let mut rows = Vec::<&Limit>::new();
    let mut columns = COLUMNS.iter().collect_vec();
    for word in argument.split_whitespace() {
        if let Some(names) = word.strip_prefix("columns=") {
            columns = columns_named(names)?;
            continue;
        }
        let named = every.iter().filter(|limit| limit.at.reads(word) || **limit.at.name() == *word).collect_vec();
        if named.is_empty() {
            let near = did_you_mean(word, every.iter().map(|limit| &**limit.at.name()));
            let advice = near.as_deref().unwrap_or("name a check, or a part that has a limit");
            return Err(format!("there is no limit `{word}`; {advice}"));
        }
        rows.extend(named);
    }
    Ok(if rows.is_empty() { with_columns(p, &columns) } else { table(p, &rows, &columns) })
}

fn columns_named(names: &str) -> Result<Vec<&'static Column>, String> {
    let mut columns = vec![&COLUMNS[0]];
    for name in names.split(',').filter(|name| !name.is_empty() && *name != COLUMNS[0].name) {
        let Some(column) = COLUMNS.iter().find(|column| column.name.eq_ignore_ascii_case(name)) else {
            let known = crate::text::join(COLUMNS[1..].iter().map(|column| column.name), "or");
            return Err(format!("`limits` has no column `{name}`; use {known}"));
        };
        columns.push(column);
    }
    Ok(columns)
}

fn with_columns(p: &Page<'_>, columns: &[&Column]) -> String {
    let all = p.limits();
    let sheet = p.sheet();
    let has_own_capacity = p.places("overload");
    let mut rows = if has_own_capacity {
        sheet.rows.iter().collect_vec()
    } else if p.is_unabridged {
        all.every()
    } else {
        all.main.iter().collect_vec()
    };
    if !p.is_unabridged {
        rows.retain(|limit| !p.entries().iter().any(|entry| entry.replaces(limit)));
    }
    let listed = rows.len();
    if !p.is_unabridged {
        let mut built_in = 0;
        rows.retain(|limit| {
            built_in += usize::from(limit.row.is_some());
            limit.row.is_none() || built_in <= BUILT_IN
        });
        rows.truncate(ROWS);
    }
    let heading = if sheet.rows.len() > ROWS { "limits" } else { "capacity" };
    let is_abridged = !has_own_capacity && !p.is_unabridged;
    let changes = sheet.variants.iter().find(|variant| variant.option.is_none());
    let harm = changes.and_then(Variant::harm).map(|harm| p.sentence(harm));
    paragraphs([
        table(p, &rows, columns),
        line([p.more(listed - rows.len(), "limit", heading), harm.unwrap_or_default()]),
        if is_abridged { paragraphs([what_holds(p, &rows), to_confirm(p)]) } else { String::new() },
        if p.places("design") || p.places("options") { String::new() } else { options::of_limits(p) },
    ])
}

fn table(p: &Page<'_>, rows: &[&Limit], columns: &[&Column]) -> String {
    let mut table = Table::new(&columns.iter().map(|column| column.heading).collect_vec());
    for limit in rows {
        table.row(columns.iter().map(|column| (column.cell)(p, limit)).collect_vec());
    }
    table.compact()
}

fn risks_of(p: &Page<'_>, limit: &Limit) -> Option<String> {
    p.entries_named(|entry| entry.is_about(limit))
}

fn need(p: &Page<'_>, limit: &Limit) -> String {
    let need = if limit.is_lower_bound() { p.cell(phrase!("at least {}", limit.need())) } else { p.cell(limit.need()) };
    // Without a supply, no other cell shows a hazard.
    if limit.usage.is_none() && limit.row.as_ref().is_some_and(Row::is_problem) {
        return format!("**{need}**{}", in_brackets(risks_of(p, limit)));
    }
    need
}

/// A formula keeps its first letter.
fn because(p: &Page<'_>, limit: &Limit) -> String {
    if limit.row.is_some() { p.cell(&limit.because) } else { p.text(&limit.because) }
}

fn usage(p: &Page<'_>, limit: &Limit) -> String {
    if limit.is_open {
        return p.cell(phrase!("open: {}", limit.remark));
    }
    let Some(usage) = limit.usage else { return p.cell(&limit.scenario) };
    let mut text = p.cell(phrase!("{} {}", percent(usage), limit.scenario)).trim_end().to_owned();
    if limit.is_exceeded() || limit.row.as_ref().is_some_and(Row::is_problem) {
        text = format!("**{text}**");
    } else if limit.row.as_ref().is_some_and(Row::may_fill_within_a_year) {
        text += ", **only for now**";
    }
    if !limit.remark.is_empty() {
        text = format!("{text}; {}", p.text(&limit.remark));
    }
    text + &in_brackets(risks_of(p, limit))
}

fn with_changes(p: &Page<'_>, limit: &Limit) -> String {
    let Some(place) = p.sheet().variants.iter().position(|variant| variant.option.is_none()) else {
        return String::new();
    };
    let cell = &limit.in_variants[place];
    if cell.is_moved {
        return in_variant(cell);
    }
    // Beside limits that the changes mend, an empty cell would read as mended too.
    let is_open = |entry: &Entry<'_>| entry.is_about(limit) && entry.is_addressed() && !entry.sets_values(p.system());
    if !limit.is_exceeded() {
        String::new()
    } else if cell.text.is_empty() || p.entries().iter().any(is_open) {
        "Not calculated".to_owned()
    } else {
        "**The same**".to_owned()
    }
}

pub(super) fn in_variant(cell: &Cell) -> String {
    let text = capital(&markdown(&cell.text));
    if cell.is_exceeded { format!("**{text}**") } else { text }
}

fn what_holds(p: &Page<'_>, rows: &[&Limit]) -> String {
    let mut sentences = Vec::new();
    let has_risk = |limit: &Limit| p.entries().iter().any(|entry| !entry.is_settled() && entry.is_about(limit));
    let holds = |limit: &&Limit| limit.holds() && limit.remark.is_empty() && limit.usage.is_some() && !has_risk(limit);
    let (above, others) =
        (rows.iter().copied().filter(holds).collect_vec(), p.limits().minor.iter().filter(holds).collect_vec());
    if !above.is_empty() && above.len() == rows.len() {
        sentences.push(format!(
            "{} in every calculated scenario.",
            agree(rows.len(), "This limit holds", "All these limits hold")
        ));
        if !others.is_empty() {
            sentences.push(format!("So {} {}.", agree(others.len(), "does", "do"), with_use(p, &others)));
        }
    } else if above.len() + others.len() > 0 {
        sentences.push(format!(
            "Within the limit in every calculated scenario: {}.",
            with_use(p, &[above, others].concat())
        ));
    }
    // Without a risk or a recommendation, the verdict has this sentence.
    let is_in_verdict = p.design.risks().is_empty() && p.system().head().stated().recommendation().is_none();
    if !is_in_verdict && !sentences.is_empty() {
        sentences.push(super::verdict::first_to_run_out(p));
    }
    let promises = p.design.promises().all().iter();
    let kept = promises.filter(|own| own.state == State::Kept && own.kind == PromiseKind::Once);
    sentences.extend(kept.take(GUARANTEES).map(|promise| p.sentence(&promise.text)));
    if sentences.is_empty() { String::new() } else { format!("**What holds.** {}", line(sentences)) }
}

/// "Database queries (20%); `api`, each instance (5%); and six more, at 4% or less".
/// A built-in limit that stays far has no row for its worst scenario.
fn highest_use(p: &Page<'_>, limit: &Limit) -> Option<f64> {
    let mut highest = limit.usage?;
    for own in &crate::evaluation::numbers::checks::worksheet(p.system()).built_in {
        if own.is_required && limit.row.as_ref().is_some_and(|row| own.is_of(row)) {
            highest = highest.max(own.usage);
        }
    }
    Some(highest)
}

fn with_use(p: &Page<'_>, limits: &[&Limit]) -> String {
    let mut limits =
        limits.iter().filter_map(|limit| Some((highest_use(p, limit)?, p.text(&limit.name)))).collect_vec();
    limits.order_by(|a, b| b.0.total_cmp(&a.0));
    let rest = limits.split_off(if limits.len() > HOLDING + 1 { HOLDING } else { limits.len() });
    let rest =
        rest.first().map(|(usage, _)| format!("and {} more, at {} or less", count(rest.len() as u64), percent(*usage)));
    limits.iter().map(|(usage, name)| format!("{name} ({})", percent(*usage))).chain(rest).collect_vec().join("; ")
}

fn to_confirm(p: &Page<'_>) -> String {
    let needs = p.limits().unconfirmed.iter().flat_map(|limit| &limit.row).collect_vec();
    // An author who has written checks has named the limits that matter, unless a goal waits for another.
    if needs.is_empty() || !p.system().written().check.is_empty() && !super::goals::needs_limits(p) {
        return String::new();
    }
    // A single need takes no more room than its count.
    let shown = if needs.len() > TO_CONFIRM + 1 { TO_CONFIRM } else { needs.len() };
    let list = Phrase::separated(needs[..shown].iter().map(|row| row.requirement()), "; ");
    line([format!("**To confirm:** {}.", p.text(list)), p.more(needs.len() - shown, "need", "capacity")])
}
