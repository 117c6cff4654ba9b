//! How data is spread over shards: one file for each question.

pub mod hot_key;
pub mod key_growth;
pub mod rebalance;
pub mod shard_key;
pub mod shard_limit;
pub mod skew;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Partitioning, ..Question::PLAIN };
