//! The table of capacity as text: a line of cells for each row, and its arithmetic below.

use std::io::{self, Write};

use unicode_width::UnicodeWidthStr;

use super::output::{Out, Style, clean, wrapped};
use crate::collect::CollectVec;
use crate::evaluation::numbers::sizing::{MINIMUMS, Row, Sizing, Verdict};

/// A longer title moves its cells to the right, and not those of the other rows.
const WIDEST_TITLE: usize = 38;

pub(super) fn write(table: &Sizing, out: &mut Out) -> io::Result<()> {
    let heads = ["part", "usual peak", "needs", "has"].map(str::to_owned);
    let cells = |row: &Row| {
        let [usual, need, has] = row.cells();
        [clean(&row.title()).to_string(), usual, need, has]
    };
    let all: Vec<[String; 4]> = std::iter::once(heads).chain(table.rows.iter().map(cells)).collect_vec();
    let widths: [usize; 4] =
        std::array::from_fn(|i| all.iter().map(|row| row[i].width()).max().unwrap_or(0).min(WIDEST_TITLE));
    let line = |row: &[String; 4]| {
        row.iter()
            .zip(widths)
            .map(|(cell, width)| format!("{cell}{:1$}  ", "", width.saturating_sub(cell.width())))
            .collect_vec()
            .concat()
    };
    out.heading("Needs and limits")?;
    for text in table.first_limit.iter().flat_map(|text| wrapped(2, text.split(' '))) {
        writeln!(out, "{text}")?;
    }
    writeln!(out, "  {}", out.paint(Style::Bold, line(&all[0]).trim_end()))?;
    for (row, cells) in table.rows.iter().zip(&all[1..]) {
        let style = match row.verdict() {
            Verdict::Short => Style::Red,
            Verdict::Risk | Verdict::Open => Style::Yellow,
            Verdict::Enough => Style::Green,
        };
        let verdict = row.mark().map_or_else(String::new, |mark| out.paint(style, mark));
        writeln!(out, "  {}", format!("{}{verdict}", line(cells)).trim_end())?;
        for text in wrapped(4, words(&row.explanation())) {
            writeln!(out, "{}", out.paint(Style::Dim, &text))?;
        }
    }
    writeln!(out, "  {MINIMUMS}")
}

/// A number stays on one line with the word after it, which is often its unit.
fn words(text: &str) -> Vec<String> {
    let all: Vec<&str> = text.split(' ').collect_vec();
    let is_joined =
        |a: &&str, b: &&str| a.ends_with(|c: char| c.is_ascii_digit()) && b.starts_with(char::is_alphabetic);
    all.chunk_by(is_joined).map(|words| words.join(" ")).collect_vec()
}
