//! `.properties` as `java.util.Properties` reads them: escapes, continued lines, and the last of equal keys.

use std::borrow::Cow;
use std::collections::HashSet;

/// The line, key and value of each property.
pub(super) fn entries<'t>(mut lines: impl Iterator<Item = (u32, &'t str)>) -> Vec<(u32, Cow<'t, str>, Cow<'t, str>)> {
    let mut out = Vec::new();
    while let Some((number, line)) = lines.next() {
        let mut line = line.trim_start().to_owned();
        if line.is_empty() || line.starts_with(['#', '!']) {
            continue;
        }
        while line.bytes().rev().take_while(|c| *c == b'\\').count() % 2 == 1 {
            line.pop();
            line.push_str(lines.next().map_or("", |(_, next)| next.trim_start()));
        }
        let mut escaped = false;
        let ends_key = |c: char| {
            let ends = !escaped && (matches!(c, '=' | ':') || c.is_whitespace());
            escaped = !escaped && c == '\\';
            ends
        };
        let (key, rest) = line.split_at(line.find(ends_key).unwrap_or(line.len()));
        let rest = rest.trim_start();
        let value = rest.strip_prefix(['=', ':']).unwrap_or(rest).trim();
        out.push((number, Cow::from(unescaped(key)), Cow::from(unescaped(value))));
    }
    let mut seen = HashSet::new();
    out.reverse();
    out.retain(|(_, key, _)| seen.insert(key.clone()));
    out.reverse();
    out
}

fn unescaped(text: &str) -> String {
    let (mut out, mut letters) = (String::with_capacity(text.len()), text.chars());
    while let Some(c) = letters.next() {
        out.extend(match (c == '\\').then(|| letters.next()) {
            None => Some(c),
            Some(Some('t')) => Some('\t'),
            Some(Some('n')) => Some('\n'),
            Some(Some('r')) => Some('\r'),
            Some(Some('f')) => Some('\u{c}'),
            Some(Some('u')) => {
                let digits: String = letters.by_ref().take(4).collect();
                u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32).or(Some(char::REPLACEMENT_CHARACTER))
            }
            Some(other) => other,
        });
    }
    out
}
