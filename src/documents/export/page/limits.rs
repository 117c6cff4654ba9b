//! Section 2: the table of limits.

use super::{Page, line, paragraphs};
use crate::collect::CollectVec;
use crate::documents::export::block::Table;
use crate::documents::export::escape::markdown;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::tables::limits::{Cell, Limit, Limits, limits as all};
use crate::evaluation::rules::Topic;
use crate::text::capital;

const ROWS: usize = 30;

pub(in crate::documents::export) fn limits(p: &Page<'_>) -> String {
    let limits = all(p.system(), p.design.figures, p.design.today);
    if limits.rows.is_empty() {
        return String::new();
    }
    let rows = &limits.rows[..limits.rows.len().min(ROWS)];
    let changes = limits.variants.iter().position(|variant| variant.option.is_none());
    let mut table = Table::new(&["Limit", "Worst case", "Needs", "Has", "Use", "Reached at", "With the changes"]);
    for row in rows {
        let [need, limit] = row.sides.each_ref().map(|text| words(p, row, text));
        let changed = changes.map_or_else(String::new, |place| cell(&row.in_variants[place]));
        let scenario = capital(&markdown(&row.scenario));
        table.row(vec![name(p, row), scenario, need, limit, usage(p, row), markdown(&row.threshold), changed]);
    }
    let verdicts = line(limits.variants.iter().map(|variant| p.sentence(variant.sentence())));
    paragraphs([
        table.compact(),
        p.more(limits.rows.len() - rows.len(), "limit", "limits"),
        options(p, limits, rows),
        verdicts,
    ])
}

/// The words of the author are only escaped; those of a built-in limit name parts.
fn words(p: &Page<'_>, row: &Limit, text: &str) -> String {
    if row.at.kind == "check" { markdown(text) } else { p.text(text) }
}

fn name(p: &Page<'_>, row: &Limit) -> String {
    words(p, row, &row.name)
}

fn usage(p: &Page<'_>, row: &Limit) -> String {
    let mut text = capital(&row.usage_in_words());
    if row.is_exceeded() {
        let is_behind = |risk: &Risk| risk.concerns(&row.at, |finding| finding.rule.topic == Topic::OwnLimit);
        text =
            format!("**{text}**") + &p.risks_named(is_behind).map_or_else(String::new, |risks| format!(" ({risks})"));
    }
    match &row.remark {
        remark if remark.is_empty() => text,
        remark if row.is_open => format!("{text}: {}", p.text(remark)),
        remark => format!("{text}; {}", markdown(remark)),
    }
}

fn cell(cell: &Cell) -> String {
    let text = capital(&markdown(&cell.text));
    if cell.is_exceeded { format!("**{text}**") } else { text }
}

/// The options side by side, for the limits in which they differ from the brief.
fn options(p: &Page<'_>, limits: &Limits, rows: &[Limit]) -> String {
    let places = (0..limits.variants.len()).filter(|place| limits.variants[*place].option.is_some()).collect_vec();
    let mut table = Table::new(&["Limit", "As stated"]);
    table.head.extend(places.iter().map(|place| markdown(&limits.variants[*place].heading())));
    for row in rows {
        let stated = Cell { text: row.usage_in_words().into(), is_exceeded: row.is_exceeded() };
        if places.iter().any(|place| row.in_variants[*place].text != stated.text) {
            let cells = places.iter().map(|place| cell(&row.in_variants[*place]));
            table.row([name(p, row), cell(&stated)].into_iter().chain(cells).collect_vec());
        }
    }
    table.compact()
}
