//! Timeouts, retries and idempotency: one file for each question.

pub mod backoff;
pub mod breaker;
pub mod external_effect;
pub mod idempotency;
pub mod retries;
pub mod retry_cap;
pub mod timeouts;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Calls, ..Question::PLAIN };
