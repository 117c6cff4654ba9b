//! Q25: How is a failed leader of {dataset} replaced?

use super::{CONSENSUS, SINGLE_LEADER};
use crate::released::questions::table::prelude::*;

const OTHERS: &str = r#"dataset.{dataset}.replication.scheme in ["single_leader_async", "single_leader_semisync", "single_leader_syncall", "chain"]"#;

pub static QUESTION: Question = Question {
    id: "Q25",
    slug: "failover",
    header: "Failover",
    text: "How is a failed leader of {dataset} replaced?",
    scope: Scope::Dataset,
    asked_when: r#"dataset.{dataset}.replication.scheme in ["consensus_raft", "consensus_multipaxos", "consensus_zab", "consensus_vr", "consensus_bft", "single_leader_async", "single_leader_semisync", "single_leader_syncall", "chain"] and not (dataset.{dataset}.product is "@provider_fails_over")"#,
    settled: "stated(dataset.{dataset}.replication.failover.mode) or stated(dataset.{dataset}.replication.failover.promote_rule)",
    why: "Most data loss happens during failover: decide what may be promoted and how the old leader is fenced.",
    shows: &["D03", "D14", "D41"],
    rules: &["FLV-01", "FLV-02", "FLV-03", "FLV-06", "FLV-10", "CON-02"],
    recommend: &[
        Recommend::when(SINGLE_LEADER, &["Orchestrator with fencing"]),
        Recommend::always(&["Majority election"]),
    ],
    options: &[
        Choice::new(
            "Majority election",
            "Voters elect a new leader within one to two election timeouts; their votes fence the old one.",
        )
        .writes(&[
            text("dataset.{dataset}.replication.failover.mode", "auto"),
            text("dataset.{dataset}.replication.failover.promote_rule", "majority_election"),
            set("dataset.{dataset}.replication.failover.fence_old", Bool(true)),
        ]),
        Choice::new(
            "Orchestrator with fencing",
            "A controller beside the replicas fences the old leader, then promotes the most up-to-date one.",
        )
        .writes(&[
            set("dataset.{dataset}.replication.failover.arbiter_placement", List(&[Text("*/*")]))
                .when("count(region.*) = 1 and stated(dataset.{dataset}.replication.placement)"),
            text("dataset.{dataset}.replication.failover.mode", "auto"),
            text("dataset.{dataset}.replication.failover.promote_rule", "most_advanced_after_fence"),
            set("dataset.{dataset}.replication.failover.fence_old", Bool(true)),
        ]),
        Choice::new("By hand", "An operator decides: minutes to hours, but no automatic mistakes.")
            .writes(&[text("dataset.{dataset}.replication.failover.mode", "manual")]),
        Choice::new("Not replaced", "Down until it is repaired; data cannot diverge.")
            .writes(&[text("dataset.{dataset}.replication.failover.mode", "none")]),
    ],
    uses: &[
        text("dataset.{dataset}.replication.failover.mode", "auto"),
        text("dataset.{dataset}.replication.failover.promote_rule", "majority_election").when(CONSENSUS),
        set("dataset.{dataset}.replication.failover.fence_old", Bool(true)).when(CONSENSUS),
        text("dataset.{dataset}.replication.failover.promote_rule", "any_alive").when(OTHERS),
        set("dataset.{dataset}.replication.failover.fence_old", Bool(false)).when(OTHERS),
    ],
    cost_if_wrong: "Without fencing, both leaders acknowledge writes and one set of writes is lost.",
    other: Other {
        parses: "enum",
        hint: "which replica is promoted: any alive, or any after fence",
        writes: &["dataset.{dataset}.replication.failover.promote_rule"],
    },
    ..super::PLAIN
};
