//! Experiments and observability: one file for each question.

pub mod chaos;
pub mod failure_alerts;
pub mod failure_tests;
pub mod paging;
pub mod tracing;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Validation, ..Question::PLAIN };
