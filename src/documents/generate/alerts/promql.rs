//! Selectors of PromQL, and the check that a user's query stays inside its parentheses.

use std::fmt;

use crate::collect::CollectVec;
use crate::documents::generate::syntax::{Labels, json_string, labels, line};

/// The range in a user's query, spelled as in Sloth.
pub(super) const WINDOW: &str = "{{.window}}";

/// A condition on one label, with a value that meets it for the unit tests.
#[derive(Debug, Clone)]
pub(super) struct Matcher {
    pub label: String,
    operator: &'static str,
    pattern: String,
    sample: String,
}

impl Matcher {
    pub(super) fn equal(label: &str, value: &str) -> Self {
        Self { label: label.to_owned(), operator: "=", pattern: value.to_owned(), sample: value.to_owned() }
    }

    pub(super) fn like(label: &str, pattern: &str, sample: &str) -> Self {
        let operator = if pattern == sample { "=" } else { "=~" };
        Self { operator, pattern: pattern.to_owned(), ..Self::equal(label, sample) }
    }

    pub(super) fn unlike(label: &str, pattern: &str, sample: &str) -> Self {
        Self { operator: "!~", ..Self::like(label, pattern, sample) }
    }
}

/// A metric with conditions on its labels.
#[derive(Debug, Clone)]
pub(super) struct Selector {
    pub metric: String,
    pub matchers: Vec<Matcher>,
}

impl Selector {
    pub(super) fn and(&self, matcher: Matcher) -> Self {
        Self { metric: self.metric.clone(), matchers: self.matchers.iter().cloned().chain([matcher]).collect_vec() }
    }

    /// A series that it selects, with those of `others` that no matcher names.
    pub(super) fn sample(&self, others: &[(&str, &str)]) -> String {
        let named = self.matchers.iter().map(|m| (m.label.as_str(), m.sample.as_str()));
        let mut matchers: Vec<Matcher> = Vec::new();
        for (label, value) in named.chain(others.iter().copied()) {
            if matchers.iter().all(|known| known.label != label) {
                matchers.push(Matcher::equal(label, value));
            }
        }
        Self { metric: self.metric.clone(), matchers }.to_string()
    }
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let matchers = self.matchers.iter().map(|m| format!("{}{}{}", m.label, m.operator, json_string(&m.pattern)));
        write!(f, "{}{{{}}}", self.metric, matchers.collect_vec().join(", "))
    }
}

/// Reads `job=shop,route=/cart`. Quoted values and patterns are rejected, because they would be taken literally.
pub(super) fn series_labels(text: &str) -> Result<Labels, String> {
    labels(text, |name, value| {
        let plain = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_') && !name.starts_with("__");
        let starts = name.starts_with(|c: char| !c.is_ascii_digit());
        plain && starts && !value.is_empty() && !value.starts_with(['"', '\'', '~', '='])
    })
}

/// A user's query as one line without comments. Fails unless it has a window, and its brackets and quotes are closed.
pub(super) fn query(text: &str) -> Result<String, String> {
    let text = text.replace("{{ .window }}", WINDOW);
    let (mut out, mut open, mut chars) = (String::new(), Vec::new(), text.chars());
    while let Some(c) = chars.next() {
        match c {
            '#' => {
                chars.by_ref().find(|c| *c == '\n');
                if !out.ends_with(' ') {
                    out.push(' ');
                }
                continue;
            }
            '"' | '\'' | '`' => {
                out.push_str(&string(c, &mut chars)?);
                continue;
            }
            '(' => open.push(')'),
            '[' => open.push(']'),
            '{' => open.push('}'),
            ')' | ']' | '}' if open.pop() != Some(c) => return Err(format!("\"{c}\" closes nothing")),
            _ => {}
        }
        if !c.is_whitespace() && !c.is_ascii_graphic() {
            return Err(format!("{} is not allowed outside quotes", json_string(&c.to_string())));
        } else if !c.is_whitespace() {
            out.push(c);
        } else if !out.ends_with(' ') {
            out.push(' ');
        }
    }
    match open.pop() {
        Some(bracket) => Err(format!("\"{bracket}\" is missing")),
        None if !out.contains(WINDOW) => Err(format!("it does not contain {WINDOW}")),
        None => Ok(out.trim().to_owned()),
    }
}

/// The string literal that `quote` has opened.
fn string(quote: char, chars: &mut std::str::Chars<'_>) -> Result<String, String> {
    let (mut out, mut escaped) = (String::from(quote), false);
    for c in chars {
        if c != ' ' && line(&c.to_string()).is_empty() {
            return Err("a quoted text contains a line break or an invisible character".to_owned());
        }
        out.push(c);
        if c == quote && !escaped {
            return Ok(out);
        }
        escaped = c == '\\' && !escaped && quote != '`';
    }
    Err(format!("a closing {quote} is missing"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_cannot_leave_its_parentheses() {
        let kept = query("rate( # errors )\n  a{b=\"#)\\\"  \"}[{{ .window }}])").unwrap();
        assert_eq!(kept, "rate( a{b=\"#)\\\"  \"}[{{.window}}])");
        for text in
            ["a[{{.window}}]) or (b", "rate(a[{{.window}}]", "a{b=\"}[{{.window}}]", "rate(a[5m])", "#{{.window}}"]
        {
            assert!(query(text).is_err(), "{text}");
        }
    }
}
