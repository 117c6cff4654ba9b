//! The guarantees of each dataset: one file for each question.

pub mod data_class;
pub mod data_safety;
pub mod freshness;
pub mod guarantee;
pub mod invariants;
pub mod loss_limit;
pub mod partition;
pub mod writers;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Consistency, ..Question::PLAIN };
