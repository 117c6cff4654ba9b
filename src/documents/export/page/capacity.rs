//! The table of capacity, for a file that places it: the built-in limits, each beside its usual load.

use super::design::worst;
use super::{Page, line, paragraphs, table};
use crate::collect::CollectVec;
use crate::evaluation::assessment::tables::capacity::{first_limit, main_rows};
use crate::evaluation::numbers::sizing::{MINIMUMS, Resource, Row, Verdict};

const ROWS: usize = 14;

/// The rows that are `wanted`.
pub(in crate::documents::export) fn rows(p: &Page<'_>, wanted: impl Fn(&Row) -> bool) -> String {
    let (shown, omitted) =
        worst(p, main_rows(p.system()).into_iter().filter(|row| wanted(row)).collect_vec(), ROWS, |row| row.at);
    let rows = shown.iter().map(|row| {
        let [usual, need, has] = row.cells().map(|text| p.text(&text));
        let has = match row.mark().filter(|_| !has.is_empty() && row.verdict() != Verdict::Risk) {
            // The room of a broker is its retention, which the arithmetic names.
            Some(mark) if row.resource == Resource::Backlog && row.field.field != "bound" && !row.is_problem() => {
                p.cell(mark)
            }
            Some(mark) if row.verdict() == Verdict::Enough && row.may_fill_within_a_year() => {
                format!("{has}: **{mark} only for now**")
            }
            Some(mark) => format!("{has}: {mark}"),
            None => has,
        };
        // The last line of the document names the assumption about the size of an item, once.
        let need = if row.is_lower_bound() { format!("At least {need}") } else { need };
        let need = if row.is_problem() { format!("**{need}**") } else { need };
        [p.cell(row.title()), crate::text::capital(&usual), need, has, p.cell(row.arithmetic_with(None))]
    });
    paragraphs([table(["Part", "Usual peak", "Needs", "Has", "Because"], rows), p.more(omitted, "row", "capacity")])
}

pub(in crate::documents::export) fn capacity(p: &Page<'_>) -> String {
    let list = rows(p, |_| true);
    let first = first_limit(p.system()).map_or_else(String::new, |limit| p.sentence(limit));
    if list.is_empty() { list } else { paragraphs([list, line([MINIMUMS.to_owned(), first])]) }
}
