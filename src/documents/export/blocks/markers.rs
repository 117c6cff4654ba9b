//! Finds the markers in a Markdown text, and pairs them. Those in code and in front matter are examples, and do not count.

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag};

const WORD: &str = "dsbench";

/// The comments that can hold a marker: those of HTML and of MDX, and a link definition as Prettier may spell it.
const COMMENTS: [(&str, &str); 5] =
    [("<!--", "-->"), ("{/*", "*/}"), ("[//]: # (", ")"), ("[//]: # \"", "\""), ("[//]: # '", "'")];

/// A fault in the markers of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct MarkerProblem {
    pub line: usize,
    /// The fault and its repair.
    pub text: String,
}

pub(super) struct Marker<'t> {
    pub bytes: Range<usize>,
    pub line: usize,
    /// The start and the end of its comment.
    pub comment: (&'static str, &'static str),
    pub closes: bool,
    /// The name in an opening marker, or the checksum in a closing one.
    pub argument: &'t str,
}

impl Marker<'_> {
    pub(super) fn is_mdx(&self) -> bool {
        self.comment == COMMENTS[1]
    }
}

/// A closing marker in the given kind of comment.
pub(super) fn closing((start, end): (&str, &str), checksum: &str) -> String {
    let gap = if start.starts_with('[') { "" } else { " " };
    format!("{start}{gap}{}{gap}{end}", format!("/{WORD} {checksum}").trim_end())
}

pub(super) fn parser(text: &str) -> Parser<'_> {
    Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH)
}

/// The code spans and code blocks of a text, in order.
pub(super) fn code_ranges(text: &str) -> Vec<Range<usize>> {
    let is_code = |event: &Event<'_>| matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_)));
    parser(text).into_offset_iter().filter(|(event, _)| is_code(event)).map(|(_, range)| range).collect()
}

pub(super) fn is_within(ranges: &[Range<usize>], offset: usize) -> bool {
    ranges.get(ranges.partition_point(|range| range.end <= offset)).is_some_and(|range| range.contains(&offset))
}

/// The length of the byte order mark and the front matter.
pub(super) fn head_length(text: &str) -> usize {
    let body = text.trim_start_matches('\u{feff}');
    let mark = text.len() - body.len();
    let mut lines = body.split_inclusive('\n');
    let Some(first) = lines.next().filter(|line| matches!(line.trim_end(), "---" | "+++")) else { return mark };
    let mut length = mark + first.len();
    for line in lines {
        length += line.len();
        if line.trim_end() == first.trim_end() {
            return length;
        }
    }
    mark
}

/// The markers behind the first `head` bytes.
pub(super) fn find(text: &str, head: usize) -> Vec<Marker<'_>> {
    let code = code_ranges(&text[head..]);
    let (mut all, mut line, mut counted) = (Vec::<Marker<'_>>::new(), 1, 0);
    for (at, _) in text.to_ascii_lowercase().match_indices(WORD) {
        if at < all.last().map_or(head, |last| last.bytes.end) || is_within(&code, at - head) {
            continue;
        }
        line += text[counted..at].matches('\n').count();
        counted = at;
        all.extend(around(text, at, line));
    }
    all
}

/// The marker whose word begins at an offset.
fn around(text: &str, at: usize, line: usize) -> Option<Marker<'_>> {
    let closes = text[..at].ends_with('/');
    let before = text[..at - usize::from(closes)].trim_end_matches([' ', '\t']);
    let comment = COMMENTS.into_iter().find(|(start, _)| before.ends_with(start))?;
    let start = before.len() - comment.0.len();
    let (inner, _) = text[at + WORD.len()..].lines().next()?.split_once(comment.1)?;
    let argument = if closes { inner } else { inner.trim_start().strip_prefix(':')? };
    let bytes = start..at + WORD.len() + inner.len() + comment.1.len();
    (!text[..start].ends_with('\\')).then(|| Marker { bytes, line, comment, closes, argument: argument.trim() })
}

pub(crate) fn has_markers(text: &str) -> bool {
    !find(text, head_length(text)).is_empty()
}

/// Each opening marker with its closing one. `problems` receives those without a partner, and merge conflicts.
pub(super) fn pairs<'t>(text: &'t str, problems: &mut Vec<MarkerProblem>) -> Vec<(Marker<'t>, Marker<'t>)> {
    let mut all = Vec::new();
    let mut markers = find(text, head_length(text)).into_iter().peekable();
    while let Some(first) = markers.next() {
        let text = if first.closes {
            format!("this marker ends no block. Delete it, or check the opening marker, which reads `{WORD}: NAME`")
        } else if let Some(last) = markers.next_if(|next| next.closes) {
            if !last.argument.chars().all(|c| c.is_ascii_hexdigit()) {
                let text = "an export rewrites this closing marker. Move your remark into a comment of its own";
                problems.push(MarkerProblem { line: last.line, text: text.to_owned() });
            }
            all.push((first, last));
            continue;
        } else {
            format!("`{}` is not closed. Add {} at its end, outside code", first.argument, closing(first.comment, ""))
        };
        problems.push(MarkerProblem { line: first.line, text });
    }
    if let Some(line) = conflict(text) {
        // A conflict repeats markers, so their faults are only its symptoms.
        let text = "a merge conflict starts here. Resolve it; inside a block, keep either side and export with --force";
        *problems = vec![MarkerProblem { line, text: text.to_owned() }];
        all.clear();
    }
    all
}

/// The line of the first merge conflict. One inside the diagram of a block also has one at the checksum of that block.
fn conflict(text: &str) -> Option<usize> {
    const START: &str = "<<<<<<< ";
    let code = text.contains(START).then(|| code_ranges(text))?;
    let mut starts = text.match_indices(START).map(|(at, _)| at);
    let at = starts.find(|at| (*at == 0 || text[..*at].ends_with('\n')) && !is_within(&code, *at))?;
    Some(text[..at].matches('\n').count() + 1)
}
