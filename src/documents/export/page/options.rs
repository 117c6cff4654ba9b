//! Section 2: the options side by side.

use super::limits::{ROWS, in_variant};
use super::{Page, line, paragraphs};
use crate::collect::CollectVec;
use crate::documents::export::block::Table;
use crate::documents::export::escape::markdown;
use crate::evaluation::assessment::tables::limits::Cell;

pub(in crate::documents::export) fn options(p: &Page<'_>) -> String {
    paragraphs([of_limits(p), of_store(p)])
}

/// The designs of the main store, if the author compares any.
pub(super) fn of_store(p: &Page<'_>) -> String {
    if p.system().written().option.is_empty() { String::new() } else { p.design.options().table().unwrap_or_default() }
}

/// The limits in which an option differs from the brief, and the problems that it causes.
pub(super) fn of_limits(p: &Page<'_>) -> String {
    let sheet = p.sheet();
    let options = sheet.variants.iter().enumerate().filter(|(_, variant)| variant.option.is_some()).collect_vec();
    let mut table = Table::new(&["Limit", "As stated"]);
    table.head.extend(options.iter().map(|(_, variant)| markdown(&variant.heading())));
    for row in sheet.rows.iter().take(ROWS) {
        let stated = Cell { text: row.usage_in_words().into(), is_exceeded: row.is_exceeded(), is_moved: false };
        // An option can also remove the part that a limit is about.
        let differs = |cell: &Cell| cell.is_moved || cell.text.is_empty();
        if options.iter().any(|(place, _)| differs(&row.in_variants[*place])) {
            let cells = options.iter().map(|(place, _)| in_variant(&row.in_variants[*place]));
            table.row([p.cell(&row.name), in_variant(&stated)].into_iter().chain(cells).collect_vec());
        }
    }
    let harms = options.iter().filter_map(|(_, variant)| variant.harm());
    paragraphs([table.compact(), line(harms.map(|harm| p.sentence(harm)))])
}
