//! Why a path, a typed value or an edit does not fit the file format. Mistakes in a file are [`super::Problem`]s.

use std::borrow::Cow;

use super::Problem;
use crate::collect::CollectVec;

/// The reason, with the text that it is about.
#[derive(Debug, Clone, PartialEq, thiserror::Error)]
pub enum Error {
    /// The text cannot be parsed, in the words of the parser.
    #[error("{0}")]
    Syntax(String),
    /// The brief would not be valid with an edit.
    #[error("{}", .0.iter().map(ToString::to_string).collect_vec().join("; "))]
    Invalid(Vec<Problem>),
    #[error("`{path}` is not a valid path: {why}")]
    Path { path: String, why: &'static str },
    #[error("`{path}`: unknown field `{key}`{}", did_you_mean(.near.unwrap_or_default()))]
    UnknownField { path: String, key: String, near: Option<&'static str> },
    #[error("`{0}` does not exist")]
    Missing(String),
    #[error("`{found}` is not {expected}")]
    Unexpected { found: String, expected: String },
    /// An invalid entity id; `near` is a valid alternative, or empty.
    #[error("`{name}` is not a valid name: use lower-case letters, digits and hyphens{}", did_you_mean(.near))]
    Name { name: String, near: String },
    #[error("{0} already exists")]
    Exists(String),
    /// Text of the right kind that breaks a rule.
    #[error("`{text}`: {why}")]
    Malformed { text: String, why: Cow<'static, str> },
    #[error("at most {most} characters are allowed; this has {length}")]
    TooLong { most: usize, length: usize },
    #[error("enter {0}")]
    Empty(&'static str),
    /// A point that can separate decimals or thousands.
    #[error("`{text}` can be read as {decimal} or as {thousands}; write the one that is meant")]
    Ambiguous { text: String, decimal: String, thousands: String },
}

impl From<Vec<Problem>> for Error {
    fn from(problems: Vec<Problem>) -> Self {
        Self::Invalid(problems)
    }
}

fn did_you_mean(near: &str) -> String {
    if near.is_empty() { String::new() } else { format!("; did you mean `{near}`?") }
}

impl Error {
    pub(crate) fn unexpected(found: impl Into<String>, expected: impl Into<String>) -> Self {
        Self::Unexpected { found: found.into(), expected: expected.into() }
    }

    pub(crate) fn malformed(text: impl Into<String>, why: impl Into<Cow<'static, str>>) -> Self {
        Self::Malformed { text: text.into(), why: why.into() }
    }
}
