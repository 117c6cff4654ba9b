//! Behaviour above capacity: one file for each question.

pub mod cache;
pub mod cache_load;
pub mod capacity;
pub mod queues;
pub mod shedding;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Overload, ..Question::PLAIN };
