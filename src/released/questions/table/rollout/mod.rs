//! Rollout and rollback: one file for each question.

pub mod phases;
pub(super) mod proposal;
pub mod rollback;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Rollout, ..Question::PLAIN };
