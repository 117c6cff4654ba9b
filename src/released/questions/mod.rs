//! The guided questions of earlier releases, which the cards have replaced. No question is added here.
//!
//! [`table`] holds the records, and [`flow`] the steps of a path for a brief. The program uses them only where stored
//! answers, documents and scripts name them: `answer` accepts them, `explain` describes them, and the record cites them.

pub mod apply_to_all;
pub mod askuser;
mod change;
pub mod condition;
pub mod fields;
pub mod flow;
#[cfg(test)]
mod free_text_tests;
pub mod paths;
mod quick;
mod required;
mod subjects;
pub mod table;

pub use crate::evaluation::questions::*;
pub use apply_to_all::{for_others, same_for_others};
pub use flow::Route;
pub use table::QUESTIONS;

/// A question by its id (`Q23`) or its slug (`quorum`), whatever the case.
pub fn find(name: &str) -> Option<&'static Question> {
    QUESTIONS.into_iter().find(|q| q.id.eq_ignore_ascii_case(name) || q.slug.eq_ignore_ascii_case(name))
}

// Names of earlier releases.
#[doc(hidden)]
pub use {answer_text as said, apply_to_all as others, current_answer as stands, free_text as other};
