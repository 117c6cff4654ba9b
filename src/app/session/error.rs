//! Why the session does not accept an answer, an entry or a change.

use crate::collect::CollectVec;
use crate::evaluation::questions;
use crate::model::brief::{self, Problem};

#[derive(Debug, Clone, PartialEq, thiserror::Error)]
pub enum Error {
    /// The question does not accept the answer.
    #[error("{}", .0.iter().map(beside_question).collect_vec().join("; "))]
    Answer(Vec<questions::Error>),
    #[error("{0} is no longer asked")]
    NotAsked(String),
    /// The input is empty; holds the expected kind of value.
    #[error("Enter {0}")]
    Empty(&'static str),
    /// The input is empty; holds an example value.
    #[error("Enter a value, for example {0}")]
    Example(String),
    /// A typed fault is invalid; holds the reason and the next step.
    #[error("{0}")]
    Fault(String),
    #[error(transparent)]
    Brief(#[from] brief::Error),
    #[error(transparent)]
    Goal(#[from] crate::evaluation::whatif::Error),
    #[error(transparent)]
    Review(#[from] crate::documents::review::Error),
}

impl From<Vec<Problem>> for Error {
    fn from(problems: Vec<Problem>) -> Self {
        Self::Brief(problems.into())
    }
}

/// The question and its options are on screen already.
fn beside_question(error: &questions::Error) -> String {
    match error {
        questions::Error::Text { why, .. } => why.to_string(),
        questions::Error::Value { why, .. } => why.to_string(),
        other => other.to_string(),
    }
}
