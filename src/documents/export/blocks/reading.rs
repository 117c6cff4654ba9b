//! An author's file as its readers see it, and the parts of it that will not follow the brief.

use std::ops::Range;

use dsbench_arithmetic::Formula;
use indexmap::IndexMap;
use pulldown_cmark::{Event, Tag, TagEnd};

use super::markers::{find, head_length, pairs};
use crate::collect::CollectVec;
use crate::model::brief::worksheet::{Query, Subject};
use crate::model::brief::{Brief, Id};
use crate::text::markdown::{is_within, parser};

/// Words behind which a number refers to a part of the text.
const NUMBERED: [&str; 9] = ["risk", "fix", "change", "step", "phase", "stage", "section", "day", "week"];

#[derive(Debug)]
pub(crate) struct Reading {
    pub text: String,
    /// The lines with numbers outside all markers, each with those numbers.
    pub typed: Vec<(usize, Vec<String>)>,
    /// The checks to which no sentence is tied.
    pub unclaimed: Vec<Id>,
    /// The lines of the headings without a claim, whose sections have one.
    pub bare_headings: Vec<usize>,
    /// The stated values from which printed figures follow and that the text never prints, each with the first such line.
    pub unprinted: IndexMap<String, usize>,
}

impl Reading {
    /// `text` has its markers.
    pub fn of(text: &str, brief: &Brief) -> Self {
        let mut claimed = Vec::new();
        for marker in find(text, head_length(text)).iter().filter(|marker| marker.is_claim()) {
            claimed.extend(Query::in_text(marker.argument).ok().and_then(|query| query.check_in(brief)));
        }
        let unclaimed = brief.check.keys().copied().filter(|id| !claimed.contains(id)).collect_vec();
        Self {
            text: super::as_read(text),
            typed: typed_numbers(text),
            unclaimed,
            bare_headings: bare_headings(text),
            unprinted: unprinted(text, brief),
        }
    }
}

fn bare_headings(text: &str) -> Vec<usize> {
    let head = head_length(text);
    let claims = find(text, head).iter().filter(|marker| marker.is_claim()).map(|own| own.bytes.start).collect_vec();
    let mut headings = Vec::new();
    for (event, range) in parser(&text[head..]).into_offset_iter() {
        if matches!(event, Event::Start(Tag::Heading { .. })) {
            headings.push(head + range.start..head + range.end);
        }
    }
    let mut lines = Vec::new();
    for (place, heading) in headings.iter().enumerate() {
        let end = headings.get(place + 1).map_or(text.len(), |next| next.start);
        let first = claims.iter().find(|at| (heading.start..end).contains(at));
        // A heading of a word or two only names its section.
        let is_sentence =
            text[heading.clone()].split_whitespace().filter(|word| word.starts_with(char::is_alphabetic)).count() > 3;
        if is_sentence && first.is_some_and(|at| !heading.contains(at)) {
            lines.push(text[..heading.start].matches('\n').count() + 1);
        }
    }
    lines
}

fn unprinted(text: &str, brief: &Brief) -> IndexMap<String, usize> {
    let mut figures = Vec::new();
    for marker in find(text, head_length(text)).iter().filter(|marker| marker.is_figure()) {
        if let Ok(Query { subject: Subject::Figure(formula), .. }) = Query::in_text(marker.argument) {
            figures.push((marker.line, formula));
        }
    }
    let mut printed = Vec::new();
    for (_, formula) in &figures {
        // `price x 1 TB` prints the price too.
        if let [only] = formula.names() {
            printed.push(&*only.key);
        }
    }
    let aliased = printed.iter().filter_map(|name| definition(brief, name)?.as_name()).collect_vec();
    printed.extend(aliased);
    let mut all = IndexMap::new();
    let mut seen = foldhash::HashSet::default();
    for (line, formula) in &figures {
        let mut names = formula.names().iter().collect_vec();
        while let Some(name) = names.pop() {
            let Some(definition) = definition(brief, &name.key) else { continue };
            if !seen.insert(&name.key) {
                continue;
            }
            names.extend(definition.names());
            // A 0 or a 1 only waits for a scenario that sets it.
            let is_input = definition.as_number().is_some_and(|number| number.size != 0.0 && number.size != 1.0);
            if is_input && !printed.contains(&&*name.key) {
                all.insert(name.key.to_string(), *line);
            }
        }
    }
    all
}

/// The formula behind a value, or behind a side of a check.
fn definition<'b>(brief: &'b Brief, name: &str) -> Option<&'b Formula> {
    let Some((check, side)) = name.split_once('.') else {
        return brief.values.get(name)?.formula.as_ref();
    };
    let test = &brief.check.get(check)?.test.as_ref()?.0;
    match side {
        "need" => Some(&test.need),
        "limit" => Some(&test.limit),
        _ => Some(&test.usage),
    }
}

fn typed_numbers(text: &str) -> Vec<(usize, Vec<String>)> {
    let head = head_length(text);
    let blocks: Vec<Range<usize>> =
        pairs(text, &mut Vec::new()).iter().map(|(open, close)| open.bytes.start..close.bytes.end).collect_vec();
    let mut all: Vec<(usize, Vec<String>)> = Vec::new();
    let mut is_prose = true;
    for (event, range) in parser(&text[head..]).into_offset_iter() {
        let start = head + range.start;
        match event {
            Event::Start(Tag::CodeBlock(_)) => is_prose = false,
            Event::End(TagEnd::CodeBlock) => is_prose = true,
            Event::Text(words) if is_prose && !is_within(&blocks, start) => {
                let numbers = numbers_in(&words);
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

/// Each number with the word behind it, which may be its unit. Names such as `p99`, and the numbers of headings and risks,
/// are left out.
fn numbers_in(prose: &str) -> Vec<String> {
    let words = prose.split_whitespace().collect_vec();
    let bare = |word: &str| word.trim_matches(['(', ')', ',', '.', ';', ':']).to_owned();
    let mut all = Vec::new();
    for (place, word) in words.iter().enumerate() {
        if !word.trim_start_matches(|c: char| !c.is_alphanumeric()).starts_with(|c: char| c.is_ascii_digit()) {
            continue;
        }
        let is_ordinal = match place.checked_sub(1) {
            Some(before) => NUMBERED.contains(&bare(words[before]).to_lowercase().trim_end_matches('s')),
            None => word.ends_with('.') && words.len() > 1,
        };
        if is_ordinal {
            continue;
        }
        match words.get(place + 1) {
            Some(next) if word.ends_with(|c: char| c.is_ascii_digit()) => {
                all.push(format!("{} {}", bare(word), bare(next)));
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
    fn a_heading_that_judges_needs_the_claim_of_its_section() {
        let claim = "<!-- dsbench: fails a -->";
        let text = format!(
            "## Risks\n\nBad{claim}.\n\n### 1. The pool is too small\n\nSo{claim}.\n\n### The quota is too small{claim}\n\nSo{claim}.\n\n\
             ### A retry can charge twice\n"
        );
        assert_eq!(bare_headings(&text), [5]);
    }

    #[test]
    fn only_the_numbers_of_prose_outside_markers_count_as_typed() {
        let text = "---\nyear: 2026\n---\n## 2. Design\n\n1. The p99 is 80 ms (95%), not <!-- dsbench: = wait -->2 s<!-- /dsbench -->,\n   \
                    for **$12** (risk 2). See `pool = 5`.\n\n```\n7 s\n```\n";
        assert_eq!(typed_numbers(text), [(6, vec!["80 ms".to_owned(), "95%".to_owned()]), (7, vec!["$12".to_owned()])]);
    }
}
