//! Q24: Which replicas serve reads of {dataset}?

use crate::released::questions::table::prelude::*;

const WITHOUT_LEADER: &str =
    r#"dataset.{dataset}.replication.scheme in ["leaderless_quorum", "multi_leader_lww", "multi_leader_vc", "crdt"]"#;
const WITH_LEADER: &str = r#"not (dataset.{dataset}.replication.scheme in ["leaderless_quorum", "multi_leader_lww", "multi_leader_vc", "crdt"])"#;

const STALE_IS_ALLOWED: &str = r#"dataset.{dataset}.degraded_mode = "stale_serve" or any(dataset.{dataset}.operation.*.under_partition = "stale_read")"#;

pub static QUESTION: Question = Question {
    id: "Q24",
    slug: "read-path",
    header: "Read path",
    text: "Which replicas serve reads of {dataset}?",
    scope: Scope::Dataset,
    asked_when: r#"not (dataset.{dataset}.replication.scheme is "none")"#,
    settled: "stated(dataset.{dataset}.replication.read_path)",
    why: "Strongly consistent writes do not help if reads come from a stale replica.",
    shows: &["D12", "D55"],
    rules: &["CON-03", "CON-05", "CON-06", "CON-07", "CON-17", "CLK-02"],
    sets: &[
        OptionSet {
            name: "standbys",
            when: Some(
                r#"dataset.{dataset}.replication.scheme is_in ["single_leader_async", "single_leader_semisync", "single_leader_syncall", "external_managed"] or dataset.{dataset}.product is "@external_managed""#,
            ),
            recommend: &[
                Recommend::when(STALE_IS_ALLOWED, &["Followers with token"]),
                Recommend::always(&["The leader"]),
            ],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "usual",
            recommend: &[
                Recommend::when(STALE_IS_ALLOWED, &["Followers with token"]),
                Recommend::when(STRONG_OPERATIONS, &["Quorum confirms"]),
                Recommend::when(r#"dataset.{dataset}.pacelc_else = "EL""#, &["Followers with token"]),
                Recommend::always(&["Quorum confirms"]),
            ],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new("The leader", "Returns the latest value, if an old leader is fenced before a new one starts.")
            .of(&["standbys"])
            .writes(&[text("dataset.{dataset}.replication.read_path", "leader_local")]),
        Choice::new(
            "Quorum confirms",
            "Returns the latest value for one extra round trip (read index or read quorum).",
        )
        .of(&["usual", UNLISTED])
        .writes(&[
            text("dataset.{dataset}.replication.read_path", "quorum").when(WITHOUT_LEADER),
            text("dataset.{dataset}.replication.read_path", "read_index").when(WITH_LEADER),
        ]),
        Choice::new(
            "Leader with lease",
            "Returns the latest value without an extra round trip; safe only while clock drift is bounded.",
        )
        .of(&["usual", UNLISTED])
        .writes(&[text("dataset.{dataset}.replication.read_path", "leader_lease")]),
        Choice::new(
            "Followers with token",
            "Users see their own writes on nearby replicas; the token contains term and index.",
        )
        .of(&["standbys", "usual"])
        .writes(&[
            text("dataset.{dataset}.replication.read_path", "follower_session"),
            text("dataset.{dataset}.replication.session_token", "epoch_index"),
        ]),
        Choice::new("Nearest replica", "Fastest, but reads may be arbitrarily stale.")
            .of(&["standbys", "usual"])
            .writes(&[text("dataset.{dataset}.replication.read_path", "nearest")]),
    ],
    uses: &[
        text("dataset.{dataset}.replication.read_path", "read_index")
            .when(r#"not (dataset.{dataset}.replication.scheme = "leaderless_quorum")"#),
        text("dataset.{dataset}.replication.read_path", "quorum")
            .when(r#"dataset.{dataset}.replication.scheme = "leaderless_quorum""#),
    ],
    cost_if_wrong: "Reads are slower than necessary, or staler than claimed.",
    other: Other {
        parses: "enum",
        hint: "one of the options, follower or nearest",
        writes: &["dataset.{dataset}.replication.read_path"],
    },
    ..super::PLAIN
};
