//! The places of a Markdown text that are code, in which neither markers nor formulas count.

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag};

use crate::collect::CollectVec;

pub(crate) fn parser(text: &str) -> Parser<'_> {
    Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH)
}

/// The code spans and code blocks of a text, in order.
pub(crate) fn code_ranges(text: &str) -> Vec<Range<usize>> {
    let is_code = |event: &Event<'_>| matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_)));
    parser(text).into_offset_iter().filter(|(event, _)| is_code(event)).map(|(_, range)| range).collect_vec()
}

pub(crate) fn is_within(ranges: &[Range<usize>], offset: usize) -> bool {
    ranges.get(ranges.partition_point(|range| range.end <= offset)).is_some_and(|range| range.contains(&offset))
}
