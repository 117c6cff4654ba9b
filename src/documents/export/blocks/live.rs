//! Live figures and claims in an author's file. `{= formula}` is easy to type, and an export turns it into a marker.

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use super::examples::Examples;
use super::markers::{HTML, Marker, MarkerProblem, begins_line, closing, find, head_length, opening, pairs};
use crate::collect::CollectVec;
use crate::documents::export::escape::markdown;
use crate::evaluation::numbers::checks::live::{printed, refutation};
use crate::model::brief::worksheet::{Query, Validation, placeholders};
use crate::model::system::System;
use crate::order::Order;
use crate::text::markdown::{is_within, parser};

/// The languages of fences that are drawn as a picture.
const DIAGRAMS: [&str; 7] = ["mermaid", "plantuml", "puml", "dot", "graphviz", "d2", "kroki"];

/// An invisible tag. Markdown takes a line that begins with a comment as HTML, but not one that begins with this.
pub(super) const LINE_OPENER: &str = "<wbr>";

pub(super) fn query(w: &System<'_>, argument: &str) -> Result<Query, String> {
    let checked = Query::in_text(argument).and_then(|query| Validation::new(w.written()).query(&query).map(|()| query));
    checked.map_err(|mistake| format!("in `{}`: {mistake}", crate::text::clip::clip(argument, 60)))
}

/// The text between the markers of a figure.
pub(super) fn figure(w: &System<'_>, argument: &str) -> Result<String, String> {
    Ok(markdown(&printed(w, &query(w, argument)?)))
}

/// The claims of a file that are not true. `problems` receives those that cannot be read.
pub(super) fn false_claims(w: &System<'_>, text: &str, problems: &mut Vec<MarkerProblem>) -> Vec<MarkerProblem> {
    let mut all = Vec::new();
    for Marker { line, argument, .. } in find(text, head_length(text)).into_iter().filter(Marker::is_claim) {
        match query(w, argument) {
            Ok(query) => all.extend(refutation(w, &query).map(|text| MarkerProblem { line, text })),
            Err(text) => problems.push(MarkerProblem { line, text }),
        }
    }
    all
}

/// A file in which each figure has its pair of markers, and each claim its marker.
#[derive(Debug)]
pub(super) struct Marked {
    pub text: String,
    /// The figures in diagrams, addresses and tags, which cannot hold a marker.
    pub skipped: Vec<MarkerProblem>,
    pub problems: Vec<MarkerProblem>,
}

pub(crate) fn has_placeholders(text: &str) -> bool {
    placeholders(text).iter().any(|one| !one.is_in_code)
}

/// With `takes_braces`, the author's braces become markers.
pub(super) fn marked(text: &str, takes_braces: bool) -> Marked {
    let head = head_length(text);
    let markers = find(text, head);
    let mut replacements = Vec::new();
    for (place, marker) in markers.iter().enumerate() {
        let is_closed = markers.get(place + 1).is_some_and(|next| next.closes);
        if marker.is_figure() && !is_closed {
            replacements.push((marker.bytes.end..marker.bytes.end, closing(marker.comment, "")));
        }
    }
    let mut marked = Marked { text: text.to_owned(), skipped: Vec::new(), problems: Vec::new() };
    let found = if takes_braces { placeholders(&text[head..]) } else { Vec::new() };
    if !found.is_empty() {
        let comment = markers.iter().find(|marker| marker.is_mdx()).map_or(HTML, |marker| marker.comment);
        let examples = Examples::of(&text[head..]);
        let diagrams = diagrams(&text[head..]);
        let blocks =
            pairs(text, &mut Vec::new()).iter().map(|(open, close)| open.bytes.start..close.bytes.end).collect_vec();
        for placeholder in found {
            let span = head + placeholder.span.start..head + placeholder.span.end;
            let line = || text[..span.start].matches('\n').count() + 1;
            if is_within(&blocks, span.start) || is_in_comment(text, span.start) {
                continue;
            }
            if is_within(&diagrams, placeholder.span.start) {
                let why = "is not calculated, because a diagram cannot hold a marker. Move it into the text beside it";
                marked.skipped.push(MarkerProblem { line: line(), text: format!("`{}` {why}", &text[span.clone()]) });
            }
            if examples.contains(placeholder.span.start) {
                continue;
            }
            if is_in_address_or_tag(text, span.start) {
                let why = "is not calculated, because a marker would break this address or tag";
                marked.skipped.push(MarkerProblem { line: line(), text: format!("`{}` {why}", &text[span.clone()]) });
                continue;
            }
            match placeholder.content() {
                Ok(content) => {
                    let argument = content.split_whitespace().collect_vec().join(" ");
                    let end = if Query::is_claim(&argument) { String::new() } else { closing(comment, "") };
                    let opener = if comment == HTML && begins_line(text, span.start) { LINE_OPENER } else { "" };
                    replacements.push((span, format!("{opener}{}{end}", opening(comment, &argument))));
                }
                Err(mistake) => marked.problems.push(MarkerProblem { line: line(), text: mistake.to_string() }),
            }
        }
    }
    replacements.order_by_key(|(span, _)| span.start);
    for (span, new) in replacements.into_iter().rev() {
        marked.text.replace_range(span, &new);
    }
    marked
}

/// A marker would end the comment around it.
fn is_in_comment(text: &str, at: usize) -> bool {
    let line = text[..at].rsplit("\n\n").next().unwrap_or_default();
    line.rfind(HTML.0).is_some_and(|start| !line[start..].contains(HTML.1))
}

fn is_in_address_or_tag(text: &str, at: usize) -> bool {
    let line = text[..at].rsplit('\n').next().unwrap_or_default();
    let in_link = line.rsplit_once("](").is_some_and(|(_, rest)| !rest.contains(')'));
    let in_address = line.rsplit([' ', ')', '>']).next().is_some_and(|word| word.contains("://"));
    let in_tag = line
        .rsplit_once('<')
        .is_some_and(|(_, rest)| rest.starts_with(char::is_alphabetic) && rest.contains('=') && !rest.contains('>'));
    in_link || in_address || in_tag
}

fn diagrams(text: &str) -> Vec<std::ops::Range<usize>> {
    let mut all = Vec::new();
    for (event, range) in parser(text).into_offset_iter() {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) = event
            && DIAGRAMS.iter().any(|name| language.to_ascii_lowercase().starts_with(name))
        {
            all.push(range);
        }
    }
    all
}
