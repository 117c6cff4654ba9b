//! The front matter: the format, the source brief, and two hashes that reveal a stale or edited document. It has no
//! program version and no date, so the same brief always gives the same bytes.

use std::fmt::Write;

use super::blocks::{checksum, head_length, is_checksum, is_earlier_checksum};
use crate::model::brief::Brief;

/// The format of exported documents: 1 is a single text, 2 a document with a record.
pub const FORMAT: u32 = 2;

const HASH_BYTES: usize = 16;

/// The first 16 bytes of the SHA-256 hash, in hexadecimal.
pub fn hash(text: &str) -> String {
    crate::text::sha256(text.as_bytes())[..2 * HASH_BYTES].to_owned()
}

/// The hash of the decisions of a brief: comments and formatting do not count.
pub fn brief_hash(brief: &Brief) -> String {
    let all = brief.as_filed().written_value();
    // The values of a phase keep their written order, in which a formatter may move tables to the end.
    hash(&brief.is_of_change().then(|| toml::to_string(&all).ok()).flatten().unwrap_or_else(|| all.to_string()))
}

/// A single text with its front matter.
pub fn wrap(brief: &Brief, source: &str, body: &str) -> String {
    with_front(brief, source, body, 1, "")
}

/// A file of an export with its front matter; `part` is "document" or "record".
pub fn of_export(brief: &Brief, source: &str, body: &str, part: &str) -> String {
    // A record has no blocks, so the checksum that ignores formatting covers all of it.
    let part = if part == "document" { String::new() } else { format!("content: {}\npart: {part}\n", checksum(body)) };
    with_front(brief, source, body, FORMAT, &part)
}

fn with_front(brief: &Brief, source: &str, body: &str, format: u32, more: &str) -> String {
    let (source, brief, hash) = (quoted(source), brief_hash(brief), hash(body));
    format!("---\ndsbench: {format}\nsource: {source}\nbrief: {brief}\nbody: {hash}\n{more}---\n\n{body}")
}

/// An edited export whose front matter names the present brief. Its `body` stays, which marks the file as edited.
pub(super) fn renewed(text: &str, brief: &Brief, source: &str) -> String {
    let Some((old_source, old_hash)) = origin(text) else { return text.to_owned() };
    let text =
        text.replacen(&format!("\nsource: {}", quoted(&old_source)), &format!("\nsource: {}", quoted(source)), 1);
    if !is_hash(&old_hash) {
        return text;
    }
    text.replacen(&format!("\nbrief: {old_hash}"), &format!("\nbrief: {}", brief_hash(brief)), 1)
}

fn is_hash(text: &str) -> bool {
    text.len() == 2 * HASH_BYTES && text.chars().all(|c| c.is_ascii_hexdigit())
}

/// Whether a line of the front matter is as an export writes it. No hash covers these lines.
fn is_generated(line: &str) -> bool {
    let Some((key, value)) = line.trim_end().split_once(": ") else { return false };
    match key {
        "dsbench" => value.parse::<u32>().is_ok(),
        "source" => split_comment(value).1.is_empty(),
        "brief" | "body" => is_hash(value),
        "content" => is_checksum(value),
        "part" => value == "record",
        _ => false,
    }
}

/// A value of YAML, and the text behind it.
fn split_comment(text: &str) -> (&str, &str) {
    let mut strings = serde_json::Deserializer::from_str(text).into_iter::<String>();
    let end = if matches!(strings.next(), Some(Ok(_))) { Some(strings.byte_offset()) } else { text.find(" #") };
    text.split_at(end.unwrap_or(text.len()))
}

/// The format of an exported document; nothing for other texts.
pub fn format_of(text: &str) -> Option<u32> {
    value(&split(text)?.0, "dsbench:")?.parse().ok()
}

/// The front matter and the text below it, without the marks and line ends that an editor may add.
fn split(text: &str) -> Option<(String, String)> {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let (head, body) = text.split_at(head_length(&text));
    let front = head.strip_prefix("---")?.trim().strip_suffix("---")?;
    Some((front.trim_end().to_owned(), body.to_owned()))
}

/// Quotes a text for YAML and JSON, and escapes control characters, line breaks and bidirectional marks.
fn quoted(text: &str) -> String {
    let mut out = String::from('"');
    for c in text.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            c if c.is_control()
                || matches!(c, '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}') =>
            {
                let _ = write!(out, "\\u{:04x}", u32::from(c));
            }
            _ => out.push(c),
        }
    }
    out + "\""
}

/// A document without its front matter.
pub fn unwrapped(document: &str) -> &str {
    let body = document.strip_prefix("---\n").and_then(|rest| rest.split_once("\n---\n"));
    body.map_or(document, |(_, body)| body.trim_start_matches('\n'))
}

/// The origin of an existing file, according to its front matter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Standing {
    /// Written by this program and unchanged; holds the hash and the file name of its brief.
    Ours { brief: String, source: String },
    /// Written by this program and edited by hand.
    Edited,
    /// Not written by this program.
    Foreign,
}

/// The file name and the hash of the brief that a document was exported from; `None` for other texts.
pub fn origin(text: &str) -> Option<(String, String)> {
    let (front, _) = split(text)?;
    value(&front, "dsbench:")?;
    Some((value(&front, "source:").filter(|s| !s.is_empty())?, value(&front, "brief:")?))
}

fn value(front: &str, key: &str) -> Option<String> {
    let value = split_comment(front.lines().find_map(|l| l.strip_prefix(key))?.trim()).0.trim_end();
    Some(serde_json::from_str(value).unwrap_or_else(|_| value.trim_matches(['"', '\'']).to_owned()))
}

/// Classifies a document by its front matter.
pub fn standing(text: &str) -> Standing {
    let Some((front, body)) = split(text) else { return Standing::Foreign };
    let Some(body) = body.strip_prefix('\n') else { return Standing::Foreign };
    let value = |key: &str| value(&front, key);
    let sources = front.lines().filter(|line| line.starts_with("source:")).count();
    match (value("dsbench:"), value("brief:"), value("body:")) {
        (Some(_), ..) if sources > 1 || !front.lines().all(is_generated) => Standing::Edited,
        (Some(_), Some(brief), Some(written))
            if written == hash(body)
                || value("content:").is_some_and(|sum| sum == checksum(body) || is_earlier_checksum(body, &sum)) =>
        {
            Standing::Ours { brief, source: value("source:").unwrap_or_default() }
        }
        (Some(_), ..) => Standing::Edited,
        _ => Standing::Foreign,
    }
}

/// Whether two records differ at most in their formatting.
pub(crate) fn is_same_record(old: &str, new: &str) -> bool {
    old == new || value(old, "body:") == value(new, "body:") && standing(old) == standing(new)
}
