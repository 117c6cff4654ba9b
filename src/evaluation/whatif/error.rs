//! Errors in the fields, values or goals of a sweep.

use std::borrow::Cow;

use crate::model::brief;

#[derive(Debug, Clone, PartialEq, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Brief(#[from] brief::Error),
    /// An invalid range for a field.
    #[error("{path}: {why}")]
    Values { path: String, why: Box<Error> },
    #[error("{range} requires {needs}; this is {found}")]
    WrongType { range: &'static str, needs: &'static str, found: String },
    #[error("`{path}` is a table; name one of its fields, for example {path}.{field}")]
    Table { path: String, field: &'static str },
    /// A name that the brief does not have, with a hint at valid ones.
    #[error("`{name}`{what}; {hint}")]
    Unknown { name: String, what: String, hint: String },
    #[error("`{name}` is ambiguous: {}", .numbers.join(", "))]
    Ambiguous { name: String, numbers: Vec<String> },
    #[error("{0} appears twice; give all its values in one list")]
    Twice(String),
    #[error("no goal and no field to vary; name a field and its values, for example call.a-b.timeout=100ms..500ms")]
    Nothing,
    #[error("{points} combinations exceed the limit of {limit}: {how}")]
    TooMany { points: usize, limit: usize, how: &'static str },
}

impl Error {
    pub(super) fn malformed(text: &str, why: impl Into<Cow<'static, str>>) -> Self {
        Self::Brief(brief::Error::malformed(text, why))
    }
}
