//! A mistake in a formula, with its place.

use std::fmt;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mistake {
    /// The byte of the formula at which it begins.
    pub offset: usize,
    pub found: String,
    pub expected: String,
    pub help: Option<String>,
}

impl Mistake {
    pub fn new(offset: usize, found: impl Into<String>, expected: impl Into<String>) -> Self {
        Self { offset, found: found.into(), expected: expected.into(), help: None }
    }

    #[must_use]
    pub fn help(self, help: impl Into<String>) -> Self {
        Self { help: Some(help.into()), ..self }
    }

    /// The same in a longer text, in which the formula begins at `start`.
    #[must_use]
    pub fn behind(self, start: usize) -> Self {
        Self { offset: start + self.offset, ..self }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "found {}, expected {}", self.found, self.expected)?;
        match &self.help {
            Some(help) => write!(f, "; {help}"),
            None => Ok(()),
        }
    }
}

impl std::error::Error for Mistake {}

/// A part of a formula for a message: short, and without control characters.
pub(crate) fn quoted(text: &str) -> String {
    const MOST: usize = 40;
    let mut out = String::from('`');
    for letter in text.chars().take(MOST) {
        if matches!(letter, '\'' | '"' | '\\') { out.push(letter) } else { out.extend(letter.escape_debug()) }
    }
    if text.chars().nth(MOST).is_some() {
        out.push_str("...");
    }
    out + "`"
}
