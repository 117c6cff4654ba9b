//! Lays a counterexample out with a column for each run. A row has one event, which may reach into the columns to its right.

use super::Story;
use crate::text::clip::{width, wrap};

/// For the number of an event, and the mark of a fault.
const MARGIN: usize = 5;
const WIDEST: usize = 31;
/// The room that the last column keeps.
const LAST: usize = 34;

impl Story {
    pub fn columns(&self, cells: usize) -> Vec<String> {
        let step = (cells.saturating_sub(MARGIN + LAST) / self.actors.len().saturating_sub(1).max(1)).clamp(2, WIDEST);
        let mut lines: Vec<String> = Vec::new();
        for (column, name) in self.actors.iter().enumerate() {
            let start = MARGIN + column * step;
            match lines.last_mut().filter(|line| width(line) + 2 <= start) {
                Some(line) => *line += &format!("{}{name}", " ".repeat(start - width(line))),
                None => lines.push(format!("{:start$}{name}", "")),
            }
        }
        for (number, event) in self.events.iter().enumerate() {
            let start = MARGIN + event.actor.unwrap_or_default() * step;
            let text = if event.actor.is_some() { event.text.to_string() } else { format!("-- {} --", event.text) };
            let mut margin = format!("{:<3}{}", number + 1, if event.fault.is_some() { "!" } else { "" });
            for part in wrap(&text, cells.saturating_sub(start), "  ") {
                lines.push(format!("{:start$}{part}", std::mem::take(&mut margin)));
            }
        }
        lines.extend((!lines.is_empty()).then(String::new));
        lines.extend(wrap(&self.end, cells, "  "));
        lines
    }
}
