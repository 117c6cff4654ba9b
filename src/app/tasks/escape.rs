//! Text from files made safe for terminals and logs.

use std::borrow::Cow;

use unicode_width::UnicodeWidthStr;

use crate::text::clip::truncate;

/// A text with control and direction characters as visible escapes; line ends and tabs stay.
pub fn clean(text: &str) -> Cow<'_, str> {
    escaped(text, |c| c.escape_unicode().to_string())
}

/// JSON with the same characters escaped. The serialiser leaves DEL and the C1 controls raw, and terminals obey U+009B.
pub(crate) fn escaped_json(json: &str) -> Cow<'_, str> {
    escaped(json, |c| format!("\\u{:04x}", u32::from(c)))
}

fn escaped(text: &str, escape: fn(char) -> String) -> Cow<'_, str> {
    let bad = |c: char| {
        (c.is_control() && !matches!(c, '\n' | '\t'))
            || matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    if !text.contains(bad) {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len() + 8);
    for c in text.chars() {
        if bad(c) {
            out.push_str(&escape(c));
        } else {
            out.push(c);
        }
    }
    Cow::Owned(out)
}

/// The columns that prose is fitted to. It is fixed, so that a terminal and a log show the same lines.
pub const WIDTH: usize = 80;

/// A source line after its position, cut at [`WIDTH`] columns but given at least 30.
pub fn clipped(place: &str, source: &str) -> String {
    let source = clean(source.trim());
    let room = WIDTH.saturating_sub(place.width()).max(30);
    format!("{place}{}", truncate(&source, room, "..."))
}
