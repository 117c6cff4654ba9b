//! The readers of answers: the line of parts, phrases, the question about a single field, and the AskUserQuestion JSON.
//!
//! [`answer()`] turns the answer to one [`Step`] into edits. The questions of earlier releases are in `released::questions`.

pub mod answer;
pub mod answer_text;
pub mod askuser;
pub mod condition;
pub mod current_answer;
pub mod entry;
mod error;
pub(crate) mod example;
pub mod facts;
pub mod fields;

pub mod free_text;
pub mod graph;
pub(crate) mod legacy_texts;
pub mod names;
pub(crate) mod offer;
pub(crate) mod parts;
pub mod record;
pub mod skeleton;
pub mod step;
pub(crate) mod walk;
pub mod writes;

pub use answer::{Answered, Given, SkipReason, answer, outcome};
pub use answer_text::understand;
pub use current_answer::Stands;
pub use error::Error;
pub use facts::{Known, Missing};
pub use record::{Choice, Group, Question};
pub use skeleton::skeleton;
pub use step::{State, Step};
pub use walk::{Record, Walk};
