//! Q23: How many replicas does {dataset} have, and how many must respond?

use super::{CONSENSUS, SINGLE_LEADER};
use crate::released::questions::table::prelude::*;

const LEADERLESS: &str = r#"dataset.{dataset}.replication.scheme = "leaderless_quorum""#;

const TWO_NODES_LOST: &str = r#"any(failure.*; mode = "node_loss" and concurrent_max >= 2)"#;

const fn replicas(n: i64, r: i64, w: i64) -> [Write; 3] {
    [
        set("dataset.{dataset}.replication.n", Int(n)),
        set("dataset.{dataset}.replication.r", Int(r)),
        set("dataset.{dataset}.replication.w", Int(w)),
    ]
}

pub static QUESTION: Question = Question {
    id: "Q23",
    slug: "quorum",
    header: "Quorum",
    text: "How many replicas does {dataset} have, and how many must respond?",
    scope: Scope::Dataset,
    asked_when: r#"not (dataset.{dataset}.replication.scheme is_in ["none", "chain", "crdt", "multi_leader_lww", "multi_leader_vc", "multi_leader_certified", "external_managed"])"#,
    settled: "stated(dataset.{dataset}.replication.n) or stated(dataset.{dataset}.replication.voters) or stated(dataset.{dataset}.replication.quorum.writes)",
    why: "Quorums that do not overlap allow conflicting decisions; most numbers depend on this choice.",
    shows: &["D07", "D08", "D09", "D10", "D11", "D12"],
    rules: &["QUO-01", "QUO-02", "QUO-03", "QUO-04", "QUO-06", "QUO-07", "QUO-08", "QUO-12", "CON-05", "DUR-04"],
    sets: &[
        OptionSet {
            name: "leaderless",
            when: Some(LEADERLESS),
            recommend: &[Recommend::when(TWO_NODES_LOST, &["N5 W3 R3"]), Recommend::always(&["N3 W2 R2"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "leader",
            when: Some(SINGLE_LEADER),
            recommend: &[Recommend::when(TWO_NODES_LOST, &["Any 2 of 4"]), Recommend::always(&["Any 1 of 2"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "consensus",
            recommend: &[
                Recommend::when(TWO_NODES_LOST, &["5 voters"]),
                Recommend::when(
                    r#"any(failure.*; mode = "region_loss" and stance = "tolerate_transparent")"#,
                    &["5 voters"],
                ),
                Recommend::always(&["3 voters"]),
            ],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new(
            "N3 W2 R2",
            "Three replicas, two must respond: reads see the latest write, and one replica may fail.",
        )
        .of(&["leaderless"])
        .writes(&replicas(3, 2, 2)),
        Choice::new("N5 W3 R3", "Five replicas, three must respond: two may fail, or one during maintenance.")
            .of(&["leaderless"])
            .writes(&replicas(5, 3, 3)),
        Choice::new("N3 W3 R1", "Fast reads from one replica; a single failure stops writes.")
            .of(&["leaderless"])
            .writes(&replicas(3, 1, 3)),
        Choice::new("N3 W1 R1", "Fastest; up to two of three reads miss the latest write.")
            .of(&["leaderless"])
            .writes(&replicas(3, 1, 1)),
        Choice::new("3 voters", "Two must agree; one may fail, none during maintenance.")
            .of(&["consensus"])
            .writes(&[set("dataset.{dataset}.replication.voters", Int(3))]),
        Choice::new("5 voters", "Three must agree; two may fail, or one during maintenance.")
            .of(&["consensus"])
            .writes(&[set("dataset.{dataset}.replication.voters", Int(5))]),
        Choice::new("7 voters", "Four must agree; three may fail, but every commit waits for more responses.")
            .of(&["consensus"])
            .writes(&[set("dataset.{dataset}.replication.voters", Int(7))]),
        Choice::new("Any 1 of 2", "The leader waits for one of two standbys; tolerates one failure.")
            .of(&["leader"])
            .writes(&[
                text("dataset.{dataset}.replication.scheme", "single_leader_semisync"),
                set("dataset.{dataset}.replication.n", Int(3)),
                set("dataset.{dataset}.replication.k", Int(1)),
            ]),
        Choice::new(
            "Any 2 of 4",
            "The leader waits for two of four standbys; two failures lose no acknowledged write.",
        )
        .of(&["leader"])
        .writes(&[
            text("dataset.{dataset}.replication.scheme", "single_leader_semisync"),
            set("dataset.{dataset}.replication.n", Int(5)),
            set("dataset.{dataset}.replication.k", Int(2)),
        ]),
        Choice::new(
            "All standbys",
            "The leader waits for both standbys; the slower one sets the pace, and one failure stops writes.",
        )
        .of(&["leader"])
        .writes(&[
            text("dataset.{dataset}.replication.scheme", "single_leader_syncall"),
            set("dataset.{dataset}.replication.n", Int(3)),
        ]),
        Choice::new(
            "No standby",
            "Three replicas, and the leader waits for no standby; a failover loses writes that were not yet \
             replicated.",
        )
        .of(&["leader"])
        .writes(&[
            text("dataset.{dataset}.replication.scheme", "single_leader_async"),
            set("dataset.{dataset}.replication.n", Int(3)),
        ]),
    ],
    uses: &[
        set("dataset.{dataset}.replication.n", Int(3)).when(LEADERLESS),
        set("dataset.{dataset}.replication.r", Int(2)).when(LEADERLESS),
        set("dataset.{dataset}.replication.w", Int(2)).when(LEADERLESS),
        set("dataset.{dataset}.replication.voters", Int(3)).when(CONSENSUS),
        set("dataset.{dataset}.replication.n", Int(3)).when(SINGLE_LEADER),
        set("dataset.{dataset}.replication.k", Int(1)).when(SINGLE_LEADER),
    ],
    cost_if_wrong: "A quorum that is too small loses or hides writes; one that is too large stops at the first failure.",
    other: Other {
        parses: "quorum",
        hint: "N5 W4 R2, 6 voters w3 e4, any 2 of 3, or expressions: reads choose(2, [a, b, c]) writes choose(2, [a, b, c])",
        writes: &[
            "dataset.{dataset}.replication.n",
            "dataset.{dataset}.replication.r",
            "dataset.{dataset}.replication.w",
            "dataset.{dataset}.replication.k",
            "dataset.{dataset}.replication.voters",
            "dataset.{dataset}.replication.election_quorum",
            "dataset.{dataset}.replication.quorum.reads",
            "dataset.{dataset}.replication.quorum.writes",
        ],
    },
    ..super::PLAIN
};
