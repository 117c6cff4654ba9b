//! The line below a table that names the values which the brief does not state. Their cells stay empty.

use indexmap::{IndexMap, IndexSet};

use super::Page;
use crate::collect::CollectVec;
use crate::documents::decision::prose::counted;
use crate::evaluation::assessment::tables::Cell;
use crate::text::join;

/// The most rows that are named for one value.
const NAMED: usize = 3;

pub(super) struct Missing {
    /// The noun for a row, such as "call".
    noun: &'static str,
    rows: usize,
    /// The rows that lack each value, by their place and their name in Markdown. A row without a name is counted.
    by_value: IndexMap<&'static str, IndexSet<(usize, String)>>,
}

impl Missing {
    pub fn new(noun: &'static str) -> Self {
        Self { noun, rows: 0, by_value: IndexMap::new() }
    }

    /// Starts the next row.
    pub fn row(&mut self) {
        self.rows += 1;
    }

    /// `value` reads like "the timeout".
    pub fn add(&mut self, value: &'static str, name: &str) {
        self.by_value.entry(value).or_default().insert((self.rows, name.to_owned()));
    }

    /// The text of a cell, which is empty if its value is missing.
    pub fn cell(&mut self, p: &Page<'_>, value: &'static str, name: &str, cell: &Cell) -> String {
        if *cell == Cell::NotStated {
            self.add(value, name);
        }
        cell.known().map(|text| p.cell(text)).unwrap_or_default()
    }

    /// The same for a text in Markdown.
    pub fn text(&mut self, value: &'static str, name: &str, text: Option<String>) -> String {
        if text.is_none() {
            self.add(value, name);
        }
        text.unwrap_or_default()
    }

    /// "Not stated: the timeout and the attempts of `a` → `b`; the owner of any change."
    pub fn line(&self) -> String {
        let mut by_rows: IndexMap<String, Vec<&str>> = IndexMap::new();
        for (value, rows) in &self.by_value {
            let names: IndexSet<&str> = rows.iter().map(|(_, name)| name.as_str()).collect();
            let is_counted = names.contains("");
            let whose = match rows.len() {
                1 if is_counted && self.rows == 1 => format!("the {}", self.noun),
                n if n == self.rows && (is_counted || n > 2) => format!("any {}", self.noun),
                n if is_counted || names.len() > NAMED => counted(n as u64, self.noun),
                _ => join(names, "and"),
            };
            by_rows.entry(whose).or_default().push(*value);
        }
        let parts = by_rows.iter().map(|(whose, values)| format!("{} of {whose}", join(values, "and")));
        if by_rows.is_empty() { String::new() } else { format!("Not stated: {}.", parts.collect_vec().join("; ")) }
    }
}
