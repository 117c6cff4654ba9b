//! Exclusion, and changes that span stores: one file for each question.

pub mod fencing;
pub mod lock_provider;
pub mod lock_times;
pub mod lock_use;
pub mod multi_write;
pub mod outbox;
pub(super) mod pattern;
pub(super) mod provider_effect;
pub mod two_phase;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Locks, ..Question::PLAIN };

const HAS_A_LOCK: &str = about_a_lock!("");
