//! Replica placement, quorums and failover: one file for each question.

pub mod brokers;
pub mod clients;
pub mod clocks;
pub mod conflict;
pub mod design;
pub mod downtime;
pub mod failover;
pub mod quorum;
pub mod read_path;
pub mod regions;
pub mod residency;
pub mod rtt;
pub mod shape;

use crate::released::questions::record::{Group, Question};

/// The defaults of its questions.
const PLAIN: Question = Question { group: Group::Replication, ..Question::PLAIN };

const SPREAD_RECORD: &str =
    "count(region.*) > 1 and exists(dataset.*) and not (dataset.{dataset}.system_of_record is false)";
const SINGLE_LEADER: &str = r#"dataset.{dataset}.replication.scheme in ["single_leader_async", "single_leader_semisync", "single_leader_syncall"]"#;
const CONSENSUS: &str = r#"dataset.{dataset}.replication.scheme in ["consensus_raft", "consensus_multipaxos", "consensus_zab", "consensus_vr", "consensus_bft"]"#;
