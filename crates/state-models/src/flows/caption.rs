//! The words for a step or an event, with its part kept apart so that a diagram can draw it as a lane.

use std::fmt;

/// It prints as `db: update orders`, or as its action alone.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Caption {
    /// The store, queue or provider that gets the request.
    pub part: Option<String>,
    pub action: String,
}

impl Caption {
    pub fn at(part: impl Into<String>, action: impl Into<String>) -> Self {
        Self { part: Some(part.into()), action: action.into() }
    }

    /// With more words behind its action.
    #[must_use]
    pub fn then(mut self, more: impl AsRef<str>) -> Self {
        self.action.push_str(more.as_ref());
        self
    }

    /// Whether it is a keyword of the language of flows, such as `if`.
    pub fn is_keyword(&self, keyword: &str) -> bool {
        self.part.is_none() && self.action == keyword
    }
}

impl<T: Into<String>> From<T> for Caption {
    fn from(action: T) -> Self {
        Self { part: None, action: action.into() }
    }
}

impl fmt::Display for Caption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.part {
            Some(part) => write!(f, "{part}: {}", self.action),
            None => f.write_str(&self.action),
        }
    }
}
