//! Ownership and review of changes: one file for each question.

pub mod list;
pub mod owners;
pub mod review;

use crate::evaluation::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Changes, ..Question::PLAIN };
