//! The names of parts, shortened where there is no room for them.

use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use super::graph::Graph;
use crate::collect::CollectVec;

/// Stands for the omitted part of a name.
pub(super) const OMITTED: char = '\u{2026}';

/// Names up to this width are shown whole if there is room.
pub(super) const WHOLE: usize = 28;

/// The limit at which names only lose a closing "service".
pub(super) const STEM: usize = WHOLE - 1;

/// The names within a limit. Below [`WHOLE`] they lose a closing "service", unless that makes two of them equal.
pub(super) fn within(graph: &Graph, limit: usize) -> Vec<String> {
    let all: Vec<&str> = graph.parts.iter().map(super::Part::name).collect_vec();
    let stem = |name: &&'_ str| -> String {
        let stem = name.strip_suffix("service").map(|stem| stem.trim_end_matches(['-', '_']));
        stem.filter(|stem| limit < WHOLE && !stem.is_empty() && !all.contains(stem)).unwrap_or(name).to_owned()
    };
    let stems: Vec<String> = all.iter().map(stem).collect_vec();
    let short = |name: &String| {
        if name.width() <= limit {
            return name.clone();
        }
        // The start of a name is easiest to recognise, but names of one family may differ only at their ends.
        let start: String = first(name.chars(), limit - 1).collect();
        let is_shared = stems.iter().any(|other| other != name && other.starts_with(&start));
        let tail = if is_shared { (limit - 1).div_ceil(3) } else { 0 };
        let end: Vec<char> = first(name.chars().rev(), tail).collect_vec();
        first(name.chars(), limit - 1 - tail).chain([OMITTED]).chain(end.into_iter().rev()).collect()
    };
    stems.iter().map(short).collect_vec()
}

fn first(letters: impl Iterator<Item = char>, mut cells: usize) -> impl Iterator<Item = char> {
    letters.take_while(move |c| cells.checked_sub(c.width().unwrap_or(0)).map(|rest| cells = rest).is_some())
}
