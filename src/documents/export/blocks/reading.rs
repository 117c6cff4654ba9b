//! An author's file as its readers see it, and the parts of it that will not follow the brief.

use std::ops::Range;

use pulldown_cmark::{Event, Tag, TagEnd};

use super::markers::{find, head_length, pairs};
use crate::collect::CollectVec;
use crate::model::brief::worksheet::Query;
use crate::model::brief::{Brief, Id};
use crate::text::markdown::{is_within, parser};

#[derive(Debug)]
pub(crate) struct Reading {
    pub text: String,
    /// The lines with numbers outside all markers, each with those numbers.
    pub typed: Vec<(usize, Vec<String>)>,
    /// The checks to which no sentence is tied.
    pub unclaimed: Vec<Id>,
}

impl Reading {
    /// `text` has its markers.
    pub fn of(text: &str, brief: &Brief) -> Self {
        let mut claimed = Vec::new();
        for marker in find(text, head_length(text)).iter().filter(|marker| marker.is_claim()) {
            claimed.extend(Query::in_text(marker.argument).ok().and_then(|query| query.check_in(brief)));
        }
        let unclaimed = brief.check.keys().copied().filter(|id| !claimed.contains(id)).collect_vec();
        Self { text: super::as_read(text), typed: typed_numbers(text), unclaimed }
    }
}

fn typed_numbers(text: &str) -> Vec<(usize, Vec<String>)> {
    let head = head_length(text);
    let blocks: Vec<Range<usize>> =
        pairs(text, &mut Vec::new()).iter().map(|(open, close)| open.bytes.start..close.bytes.end).collect_vec();
    let mut all: Vec<(usize, Vec<String>)> = Vec::new();
    let mut is_prose = true;
    let mut is_heading_start = false;
    for (event, range) in parser(&text[head..]).into_offset_iter() {
        let start = head + range.start;
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_prose = false,
            Event::End(TagEnd::CodeBlock) => is_prose = true,
            Event::Start(Tag::Heading { .. }) => is_heading_start = true,
            Event::Text(words) if is_prose && !is_within(&blocks, start) => {
                // The number of a section is no figure.
                let section = if std::mem::take(&mut is_heading_start) { "0123456789." } else { "" };
                let numbers = numbers_in(words.trim_start_matches(|c| section.contains(c)));
                let line = text[..start].matches('\n').count() + 1;
                match all.last_mut() {
                    Some((last, known)) if *last == line => known.extend(numbers),
                    _ if !numbers.is_empty() => all.push((line, numbers)),
                    _ => {}
                }
            }
            _ => {}
        }
    }
    all
}

/// Each number with the word behind it, which may be its unit. Names such as `p99` are left out.
fn numbers_in(prose: &str) -> Vec<String> {
    let words = prose.split_whitespace().collect_vec();
    let bare = |word: &str| word.trim_matches(['(', ')', ',', '.', ';', ':']).to_owned();
    let mut all = Vec::new();
    for (place, word) in words.iter().enumerate() {
        if !word.trim_start_matches(|c: char| !c.is_alphanumeric()).starts_with(|c: char| c.is_ascii_digit()) {
            continue;
        }
        match words.get(place + 1) {
            Some(next) if word.ends_with(|c: char| c.is_ascii_digit()) => {
                all.push(format!("{} {}", bare(word), bare(next)))
            }
            _ => all.push(bare(word)),
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_numbers_of_prose_outside_markers_count_as_typed() {
        let text = "---\nyear: 2026\n---\n## 2. Design\n\n1. The p99 is 80 ms (95%), not <!-- dsbench: = wait -->2 s<!-- /dsbench -->,\n   \
                    for **$12**. See `pool = 5`.\n\n```\n7 s\n```\n";
        assert_eq!(typed_numbers(text), [(6, vec!["80 ms".to_owned(), "95%".to_owned()]), (7, vec!["$12".to_owned()])]);
    }
}
