//! The call graph of the record in Mermaid, with the timeout and the attempts of each call.

use std::fmt::Write;

use super::diagram;
use super::escape::mermaid as label;

use crate::model::system::System;

/// With more calls than this, the record draws only the paths with the highest retry amplification.
pub(super) const MOST_IN_DETAIL: usize = 20;
/// A longer chain of calls is drawn from top to bottom, so that its labels stay readable.
pub(super) const LONGEST_HORIZONTAL: usize = 4;

/// Mermaid source under construction. Nodes are named by their position in the brief; labels arrive escaped.
struct Flowchart(String);

impl Flowchart {
    fn new(longest_chain: usize) -> Self {
        Self(format!("flowchart {}\n", if longest_chain > LONGEST_HORIZONTAL { "TD" } else { "LR" }))
    }

    fn workload(&mut self, position: usize, name: &str, arrow: &str, entry: usize) {
        let _ = writeln!(self.0, "  w{position}([\"{name}\"]) {arrow} s{entry}");
    }

    fn service(&mut self, position: usize, text: &str) {
        let _ = writeln!(self.0, "  s{position}[\"{text}\"]");
    }

    fn call(&mut self, from: usize, arrow: &str, to: usize) {
        let _ = writeln!(self.0, "  s{from} {arrow} s{to}");
    }
}

fn labelled(arrow: &str, text: &str) -> String {
    format!("{arrow}|\"{text}\"|")
}

/// Mermaid source with the timeout and the attempts of each call. Empty without calls.
pub(super) fn detailed(system: &System<'_>) -> String {
    let Some(graph) = diagram::calls(system, MOST_IN_DETAIL) else { return String::new() };
    let mut chart = Flowchart::new(graph.depths().into_values().max().unwrap_or(0));
    for entry in &graph.entries {
        chart.workload(entry.place, &label(&entry.workload), &labelled("==>", &label(&entry.rate)), entry.to);
    }
    for (position, name) in &graph.nodes {
        chart.service(*position, &label(name));
    }
    for edge in &graph.edges {
        let text = format!("{}, {}", label(&edge.timeout), label(&edge.attempts));
        chart.call(edge.from, &labelled(if edge.soft { "-.->" } else { "-->" }, &text), edge.to);
    }
    chart.0
}
