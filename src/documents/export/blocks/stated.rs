//! Markdown from a brief, made safe for a block: HTML, markers and control characters become text, and no fence stays open.

use std::ops::Range;

use pulldown_cmark::{Event, Tag};

use super::markers::find;
use crate::collect::CollectVec;
use crate::model::brief::escape::visible;
use crate::text::markdown::{code_ranges, is_within, parser};

/// The paragraphs of an author behind a label such as `**Problem.**`, which may be empty.
pub(in crate::documents::export) fn stated(label: &str, text: &str) -> String {
    let text = text.trim();
    let starts_with_words = matches!(parser(text).into_offset_iter().next(), Some((Event::Start(Tag::Paragraph), range)) if range.start == 0);
    let gap = if starts_with_words { " " } else { "\n\n" };
    let mut out = String::new();
    for c in format!("{label}{gap}{text}").trim().replace("\r\n", "\n").chars() {
        if matches!(c, '\n' | '\t') { out.push(c) } else { visible(c, &mut out) }
    }
    // An escape can end a code span or start a fence, so the text is read again until nothing is left.
    loop {
        let mut offsets = active(&out);
        if offsets.is_empty() {
            return closed(out);
        }
        offsets.sort_unstable();
        offsets.dedup();
        for at in offsets.into_iter().rev() {
            let entity = match out.as_bytes()[at] {
                b'<' => "&lt;".to_owned(),
                other => format!("&#{other};"),
            };
            out.replace_range(at..=at, &entity);
        }
    }
}

/// The offsets of the characters that start HTML, a marker, a merge conflict or a link to a script.
fn active(text: &str) -> Vec<usize> {
    let signs =
        |range: Range<usize>, sign: char| text[range.clone()].match_indices(sign).map(move |(at, _)| range.start + at);
    let mut offsets: Vec<usize> = find(text, 0).iter().map(|marker| marker.bytes.start).collect_vec();
    for (event, range) in parser(text).into_offset_iter() {
        match event {
            Event::Html(_) | Event::InlineHtml(_) => offsets.extend(signs(range, '<')),
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                let scheme = dest_url.split(':').next().unwrap_or_default().trim().to_ascii_lowercase();
                if dest_url.contains(':') && matches!(scheme.as_str(), "javascript" | "vbscript" | "data") {
                    offsets.push(range.start);
                }
            }
            _ => {}
        }
    }
    let code = code_ranges(text);
    offsets.extend(text.match_indices("<<<<<<< ").map(|(at, _)| at).filter(|at| !is_within(&code, *at)));
    offsets
}

/// Closes a fence that would take the rest of the document as code.
fn closed(text: String) -> String {
    let probe = format!("{text}\n\nend");
    let Some(open) = code_ranges(&probe).pop().filter(|range| range.end == probe.len()) else { return text };
    let line = probe[open].trim_start();
    let sign = if line.starts_with('~') { '~' } else { '`' };
    format!("{text}\n{}", &line[..line.len() - line.trim_start_matches(sign).len()])
}
