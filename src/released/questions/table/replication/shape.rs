//! Q22: Which replication scheme does {dataset} use?

use crate::released::questions::table::prelude::*;

const fn scheme(word: &'static str) -> Write {
    text("dataset.{dataset}.replication.scheme", word)
}

const THREE: Write = set("dataset.{dataset}.replication.n", Int(3));
const REBUILT: &str = r#"dataset.{dataset}.class in ["cache", "telemetry", "log", "session", "index"]"#;
const SYNC: &str = "Leader with sync standby";
const STANDBY: &str = "Standby in another zone";
const ASYNC: &str = "Leader with async standby";

pub static QUESTION: Question = Question {
    id: "Q22",
    slug: "replication",
    header: "Replication",
    text: "Which replication scheme does {dataset} use?",
    scope: Scope::Dataset,
    asked_when: "exists(dataset.*)",
    settled: "stated(dataset.{dataset}.replication.scheme)",
    why: "The scheme limits the possible guarantees: asynchronous replication can always lose data.",
    shows: &["D07", "D09", "D12", "D14", "D16"],
    rules: &["CON-02", "CON-11", "QUO-01", "FLV-09", "CHG-04"],
    sets: &[
        OptionSet {
            name: "copies",
            when: Some(r#"dataset.{dataset}.product in ["@in_memory", "@cache", "@search", "@analytics"]"#),
            recommend: &[
                Recommend::when(r#"dataset.{dataset}.product = "@cache""#, &["No replicas"]),
                Recommend::when(r#"dataset.{dataset}.product in ["@search"]"#, &[SYNC]),
                Recommend::always(&[ASYNC]),
            ],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "leaderless",
            when: Some(QUORUM_PRODUCT),
            recommend: &[Recommend::always(&["Leaderless"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "managed",
            when: Some(r#"dataset.{dataset}.product in ["@hides_machines"]"#),
            recommend: &[
                Recommend::when(r#"dataset.{dataset}.product = "@multi_leader_lww""#, &["Multi-leader"]),
                Recommend::always(&["Managed by the provider"]),
            ],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "hosted",
            when: Some(r#"dataset.{dataset}.product = "@external_managed""#),
            recommend: &[Recommend::always(&[STANDBY])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "relational",
            when: Some(r#"dataset.{dataset}.product in ["@relational"]"#),
            recommend: &[Recommend::when(REBUILT, &[ASYNC]), Recommend::always(&[SYNC])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "usual",
            recommend: &[
                Recommend::when(r#"dataset.{dataset}.cap_on_partition = "AP""#, &["Leaderless"]),
                Recommend::when(
                    r#"dataset.{dataset}.product in ["@coordination", "@distributed_sql", "@consensus_raft", "@key_value"]"#,
                    &["Consensus group"],
                ),
                Recommend::when(REBUILT, &[ASYNC]),
                Recommend::always(&[SYNC]),
            ],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new(
            SYNC,
            "3 replicas with one writer, which waits for 1 standby. A failover must fence the old leader.",
        )
        .of(&["usual", "relational", "copies", UNLISTED])
        .writes(&[scheme("single_leader_semisync")])
        .with(&[&[THREE, set("dataset.{dataset}.replication.k", Int(1))]]),
        Choice::new(ASYNC, "3 replicas with one writer, which waits for no standby. A failover loses the last writes.")
            .of(&["usual", "relational", "copies", UNLISTED])
            .writes(&[scheme("single_leader_async")])
            .with(&[&[THREE]]),
        Choice::new(
            "Consensus group",
            "A majority of 3 voters decides (Raft, Paxos): no confirmed write is lost, but the minority side stops.",
        )
        .of(&["usual", UNLISTED])
        .writes(&[scheme("consensus_raft")])
        .with(&[&[set("dataset.{dataset}.replication.voters", Int(3))]]),
        Choice::new(
            "Leaderless",
            "Any replica accepts writes (Dynamo style). Enter N replicas, of which R answer a read and W a write.",
        )
        .of(&["usual", "leaderless", UNLISTED])
        .writes(&[
            scheme("leaderless_quorum"),
            entry("dataset.{dataset}.replication.n", EntryKind::Count, Int(3)),
            entry("dataset.{dataset}.replication.r", EntryKind::Count, Int(2)),
            entry("dataset.{dataset}.replication.w", EntryKind::Count, Int(2)),
        ]),
        Choice::new(STANDBY, "2 instances, between which the provider fails over (Multi-AZ, high availability).")
            .of(&["hosted"])
            .writes(&[scheme("external_managed"), set("dataset.{dataset}.replication.n", Int(2))]),
        Choice::new("Managed by the provider", "The provider replicates the data, and its settings cannot be changed.")
            .of(&["managed", UNLISTED])
            .writes(&[scheme("external_managed")]),
        Choice::new("No replicas", "One instance: while it is down, the data is unavailable.")
            .of(&["relational", "hosted", "copies", "leaderless", UNLISTED])
            .writes(&[scheme("none")]),
        Choice::new("Multi-leader", "Each site accepts writes locally; of concurrent writes, the last write wins.")
            .of(&["relational", "copies", "managed", UNLISTED])
            .writes(&[scheme("multi_leader_lww"), text("dataset.{dataset}.concurrent_writers", "many")]),
    ],
    uses: &[
        text("dataset.{dataset}.replication.scheme", "consensus_raft"),
        set("dataset.{dataset}.replication.voters", Int(3)),
    ],
    cost_if_wrong: "The replication scheme is the hardest choice to change later.",
    other: Other {
        parses: "replication",
        hint: "managed, async, N3 R2 W2, 5 voters, any 1 of 2, none, chain or crdt",
        writes: &["dataset.{dataset}.replication.scheme"],
    },
    ..super::PLAIN
};
