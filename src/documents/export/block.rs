//! The building blocks of a document and their Markdown: tables, paragraphs, lists and diagrams. Cells arrive escaped.

use std::borrow::Cow;
use std::fmt::Write;

use super::rest::{Place, Rest};
use crate::collect::CollectVec;

/// A table with a heading row.
#[derive(Debug, Clone, Default)]
pub struct Table {
    /// The line above the table; empty for none.
    pub caption: String,
    /// Column names.
    pub head: Vec<String>,
    /// Rows of escaped cells.
    pub rows: Vec<Vec<String>>,
}

impl Table {
    /// An empty table with these columns.
    pub fn new(head: &[&str]) -> Self {
        Self { head: head.iter().map(|h| (*h).to_owned()).collect_vec(), ..Self::default() }
    }

    /// Sets the line above the table.
    #[must_use]
    pub fn caption(mut self, caption: impl Into<String>) -> Self {
        self.caption = caption.into();
        self
    }

    pub fn row(&mut self, cells: Vec<String>) {
        self.rows.push(cells);
    }

    /// Adds a label and its value to a table of two columns, unless the value is empty.
    pub fn pair(&mut self, what: &str, value: String) {
        if !value.is_empty() {
            self.rows.push(vec![what.to_owned(), value]);
        }
    }

    /// Markdown without padding, for cells that hold sentences. Empty columns are left out, and so is a table without rows.
    pub(crate) fn compact(&self) -> String {
        let used: Vec<usize> =
            (0..self.head.len()).filter(|c| self.rows.iter().any(|row| !row[*c].is_empty())).collect_vec();
        let line = |row: &Vec<String>| {
            used.iter().fold("|".to_owned(), |line, c| format!("{line} {} |", row[*c]).replace("|  |", "| |"))
        };
        let lines =
            [line(&self.head), format!("|{}", "---|".repeat(used.len()))].into_iter().chain(self.rows.iter().map(line));
        if used.is_empty() { String::new() } else { lines.collect_vec().join("\n") }
    }

    /// Renders Markdown without empty columns. Padding is limited so that the raw text stays readable.
    pub fn render(&self) -> String {
        let used: Vec<usize> = (0..self.head.len())
            .filter(|c| {
                *c == 0 || self.rows.iter().any(|r| r.get(*c).is_some_and(|cell| !cell.is_empty() && cell != DASH))
            })
            .collect_vec();
        let cell =
            |row: &[String], c: usize| row.get(c).filter(|t| !t.is_empty()).map_or(DASH, String::as_str).to_owned();
        let width = |c: usize| {
            let widest =
                self.rows.iter().map(|r| width_of(&cell(r, c))).chain([width_of(&self.head[c]), 3]).max().unwrap_or(3);
            widest.min(44)
        };
        let widths: Vec<usize> = used.iter().map(|c| width(*c)).collect_vec();
        let line = |cells: Vec<String>| {
            let padded: Vec<String> = cells
                .iter()
                .zip(&widths)
                .map(|(text, w)| format!("{text}{}", " ".repeat(w.saturating_sub(width_of(text)))))
                .collect_vec();
            format!("| {} |\n", padded.join(" | ").trim_end())
        };
        let mut out = String::new();
        if !self.caption.is_empty() {
            let _ = write!(out, "{}\n\n", self.caption);
        }
        out.push_str(&line(used.iter().map(|c| self.head[*c].clone()).collect_vec()));
        let rule: Vec<String> = widths.iter().map(|w| "-".repeat(*w)).collect_vec();
        let _ = writeln!(out, "| {} |", rule.join(" | "));
        for row in &self.rows {
            out.push_str(&line(used.iter().map(|c| cell(row, *c)).collect_vec()));
        }
        out
    }
}

/// The content of an empty cell.
pub const DASH: &str = "-";

fn width_of(text: &str) -> usize {
    unicode_width::UnicodeWidthStr::width(text)
}

/// One part of a document.
#[derive(Debug, Clone, Default)]
pub struct Block {
    pieces: Vec<Piece>,
}

#[derive(Debug, Clone)]
enum Piece {
    Text(String),
    /// Fields that no table prints, which are known only after all parts are built.
    Rest(Vec<Place>),
}

impl Block {
    pub fn new() -> Self {
        Self::default()
    }

    /// A paragraph.
    pub fn text(&mut self, text: impl Into<String>) {
        let text: String = text.into();
        if !text.is_empty() {
            self.pieces.push(Piece::Text(format!("{text}\n")));
        }
    }

    /// A list.
    pub fn list(&mut self, items: &[String]) {
        if !items.is_empty() {
            self.pieces.push(Piece::Text(format!("- {}\n", items.join("\n- "))));
        }
    }

    /// A table; an empty one is left out.
    /// A fence that no text within it can end.
    pub(crate) fn code(&mut self, language: &str, text: &str) {
        let fence = "`".repeat(text.split(|c| c != '`').map(str::len).fold(2, usize::max) + 1);
        let mut shown = String::new();
        for line in text.trim_matches(['\n', '\r']).replace('\t', "    ").lines() {
            line.chars().for_each(|letter| super::escape::visible(letter, &mut shown));
            shown.push('\n');
        }
        self.text(format!("{fence}{language}\n{shown}{fence}"));
    }

    pub fn table(&mut self, table: &Table) {
        if !table.rows.is_empty() {
            self.pieces.push(Piece::Text(table.render()));
        }
    }

    /// A heading below the part.
    pub fn heading(&mut self, text: impl Into<String>) {
        self.pieces.push(Piece::Text(format!("#### {}\n", text.into())));
    }

    /// A diagram.
    pub fn mermaid(&mut self, source: &str) {
        if !source.is_empty() {
            self.pieces.push(Piece::Text(format!("```mermaid\n{source}```\n")));
        }
    }

    /// Adds the fields at these places that no table prints.
    pub fn rest(&mut self, places: impl IntoIterator<Item = Place>) {
        self.pieces.push(Piece::Rest(places.into_iter().collect_vec()));
    }

    /// The places whose remaining fields this block lists.
    pub fn places(&self) -> impl Iterator<Item = &Place> {
        self.pieces.iter().flat_map(|piece| match piece {
            Piece::Rest(places) => places.as_slice(),
            Piece::Text(_) => &[],
        })
    }

    /// Whether the block has no content apart from remaining fields.
    pub fn is_empty(&self) -> bool {
        !self.pieces.iter().any(|piece| matches!(piece, Piece::Text(_)))
    }

    /// As markdown, pieces separated by blank lines.
    pub fn render(&self, rest: &Rest) -> String {
        let pieces: Vec<Cow<'_, str>> = self
            .pieces
            .iter()
            .map(|piece| match piece {
                Piece::Text(text) => Cow::Borrowed(text.as_str()),
                Piece::Rest(places) => Cow::Owned(rest.render(places)),
            })
            .filter(|text| !text.is_empty())
            .collect_vec();
        pieces.join("\n")
    }
}
