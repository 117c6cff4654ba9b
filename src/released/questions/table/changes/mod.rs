//! The changes, their review and the words of the author: one file for each question.

pub(super) mod alternatives;
pub mod list;
pub(super) mod mechanism;
pub mod owners;
pub(super) mod problem;
pub mod review;
pub(super) mod risks;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Changes, ..Question::PLAIN };
