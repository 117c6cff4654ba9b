//! Finds the markers in a Markdown text, and pairs them. Those in code and in front matter are examples, and do not count.

use std::ops::Range;

use super::checksum::is_checksum;
use super::examples::{Doubt, Examples};
use crate::model::brief::worksheet::Query;
use crate::text::markdown::{code_ranges, is_within};

const WORD: &str = "dsbench";

/// The comments that can hold a marker: those of HTML and of MDX, and a link definition as Prettier may spell it.
const COMMENTS: [(&str, &str); 5] =
    [HTML, ("{/*", "*/}"), ("[//]: # (", ")"), ("[//]: # \"", "\""), ("[//]: # '", "'")];

pub(super) const HTML: (&str, &str) = ("<!--", "-->");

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

    /// Whether it opens the result of a formula.
    pub(super) fn is_figure(&self) -> bool {
        !self.closes && self.argument.starts_with('=')
    }

    /// A claim prints nothing, so it needs no closing marker.
    pub(super) fn is_claim(&self) -> bool {
        !self.closes && Query::is_claim(self.argument)
    }
}

pub(super) fn opening((start, end): (&str, &str), argument: &str) -> String {
    format!("{start} {WORD}: {argument} {end}")
}

/// A closing marker in the given kind of comment.
pub(super) fn closing((start, end): (&str, &str), checksum: &str) -> String {
    let gap = if start.starts_with('[') { "" } else { " " };
    format!("{start}{gap}{}{gap}{end}", format!("/{WORD} {checksum}").trim_end())
}

/// Whether only indentation and the signs of lists and quotes precede a byte in its line.
pub(super) fn begins_line(text: &str, at: usize) -> bool {
    let is_sign = |word: &str| {
        let sign = word.trim_start_matches(|c: char| c.is_ascii_digit());
        matches!(word, "-" | "*" | "+") || sign != word && matches!(sign, "." | ")") || word.chars().all(|c| c == '>')
    };
    text[..at].rsplit(['\n', '\u{feff}']).next().unwrap_or_default().split_whitespace().all(is_sign)
}

/// The length of the byte order mark and the front matter.
pub(in crate::documents::export) fn head_length(text: &str) -> usize {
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
    let (examples, mut all) = (Examples::of(&text[head..]), Vec::<Marker<'_>>::new());
    for (at, line) in words(text) {
        if at < all.last().map_or(head, |last| last.bytes.end) {
            continue;
        }
        let Some(marker) = around(text, at, line) else { continue };
        // In indented HTML, the empty lines of a filled block turn its own closing marker into code.
        let ends_a_block = marker.closes
            && all.last().is_some_and(|last| !last.closes)
            && examples.doubt_at(at - head) == Some(Doubt::Indented);
        if ends_a_block || !examples.contains(at - head) {
            all.push(marker);
        }
    }
    all
}

/// The markers that do not count, although their author may have meant them to.
pub(crate) fn skipped(text: &str) -> Vec<MarkerProblem> {
    let head = head_length(text);
    let (examples, mut all) = (Examples::of(&text[head..]), Vec::new());
    for (at, line) in words(text) {
        let Some(marker) = around(text, at, line) else {
            if at >= head && !examples.contains(at - head) && is_misspelled(text, at) {
                let text = format!("this comment is no marker. Write <!-- {WORD}: NAME --> in one line");
                all.push(MarkerProblem { line, text });
            }
            continue;
        };
        let why = match at.checked_sub(head).map(|offset| examples.doubt_at(offset)) {
            _ if marker.closes => continue,
            None => "it is in the front matter. Move it below the second line of dashes or plus signs",
            Some(Some(Doubt::Indented)) => {
                "Markdown takes its indented line as code. Indent it less, or put an example in a code fence"
            }
            Some(Some(Doubt::OpenFence)) => "a code fence above it is not closed. Close that fence",
            Some(None) => continue,
        };
        all.push(MarkerProblem { line, text: format!("`{}` is skipped, because {why}", marker.argument) });
    }
    all
}

/// The offset and the line of each word that may begin a marker.
fn words(text: &str) -> Vec<(usize, usize)> {
    let (mut all, mut line, mut counted) = (Vec::new(), 1, 0);
    for (at, _) in text.to_ascii_lowercase().match_indices(WORD) {
        line += text[counted..at].matches('\n').count();
        counted = at;
        all.push((at, line));
    }
    all
}

/// Whether a comment begins like an opening marker, in a form that is not read.
fn is_misspelled(text: &str, at: usize) -> bool {
    let before = text[..at].trim_end();
    let starts = |start: &&str| before.strip_suffix(start).is_some_and(|rest| !rest.ends_with('\\'));
    text[at + WORD.len()..].starts_with(':') && ["<!--", "/*", "<> (", "]: # ("].iter().any(starts)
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
        if first.is_claim() {
            markers.next_if(|next| next.closes);
            continue;
        }
        let text = if first.closes {
            format!("this marker ends no block. Delete it, or check the opening marker, which reads `{WORD}: NAME`")
        } else if let Some(last) = markers.next_if(|next| next.closes) {
            if !is_checksum(last.argument) {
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
