//! The cursor and filter that lists share.

use super::{Screen, Session};
use crate::evaluation::assessment::Counts;

/// A cursor and a filter.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct List {
    pub cursor: usize,
    pub filter: String,
    /// Sort numbers by their distance from the target.
    pub sorted: bool,
}

/// Moves a cursor by `by` rows, clamped to the list.
pub fn moved(cursor: usize, by: isize, len: usize) -> usize {
    cursor.saturating_add_signed(by).min(len.saturating_sub(1))
}

/// Whether every word of the filter occurs in one of the texts, ignoring case.
pub fn matches(filter: &str, texts: &[&str]) -> bool {
    filter.split_whitespace().all(|word| {
        let word = word.to_lowercase();
        texts.iter().any(|t| t.to_lowercase().contains(&word))
    })
}

impl Session {
    /// Counts for the header.
    pub fn counts(&self) -> Counts {
        self.facts.counts()
    }

    /// The list of the current screen, and its number of rows.
    pub(super) fn list_mut(&mut self) -> Option<(&mut List, usize)> {
        match self.screen {
            Screen::Numbers if self.charts.open => {
                let rows = self.charts_shown().len();
                Some((&mut self.charts.list, rows))
            }
            Screen::Numbers => {
                let rows = self.numbers_shown().len();
                Some((&mut self.numbers, rows))
            }
            Screen::Reference => {
                let rows = self.pages_shown().len();
                Some((&mut self.reference, rows))
            }
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_filter_wants_every_word_somewhere() {
        assert!(matches("quorum err", &["QUO-01/dataset.orders", "Quorums can miss", "error"]));
        assert!(!matches("quorum warn", &["QUO-01", "Quorums can miss", "error"]));
        assert!(matches("", &["x"]));
    }

    #[test]
    fn a_cursor_stays_inside() {
        assert_eq!(moved(0, -1, 3), 0);
        assert_eq!(moved(2, 1, 3), 2);
        assert_eq!(moved(5, 0, 3), 2);
        assert_eq!(moved(0, 10, 0), 0);
    }
}
