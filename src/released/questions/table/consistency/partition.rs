//! Q18: How does {dataset} behave when its replicas cannot reach each other?

use crate::released::questions::table::prelude::*;

const READS: &str = r#"kind in ["read", "scan", "multi_read"]"#;

/// Data without a promise that a stale read would break.
const EVENTUAL: &str = r#"all(dataset.{dataset}.operation.*.consistency = "eventual")"#;

/// The minority side stops, with this priority at other times.
const fn refuse(otherwise: &'static str) -> [Write; 4] {
    [
        text("dataset.{dataset}.cap_on_partition", "CP"),
        text("dataset.{dataset}.pacelc_else", otherwise),
        text("dataset.{dataset}.degraded_mode", "reject"),
        text("dataset.{dataset}.operation.*.under_partition", "fail"),
    ]
}

pub static QUESTION: Question = Question {
    id: "Q18",
    slug: "partition",
    header: "Partition",
    text: "How does {dataset} behave when its replicas cannot reach each other?",
    scope: Scope::Dataset,
    asked_when: r#"exists(dataset.*) and not (dataset.{dataset}.replication.scheme is "none")"#,
    settled: "stated(dataset.{dataset}.cap_on_partition)",
    why: "Without a decision, the behaviour during a partition is accidental.",
    shows: &["D54"],
    rules: &["CON-01", "CON-11", "CON-13"],
    sets: &[
        OptionSet {
            name: "asynchronous",
            when: Some(r#"dataset.{dataset}.replication.scheme is "single_leader_async""#),
            recommend: &[Recommend::when(EVENTUAL, &["Serve stale reads"]), Recommend::always(&["Refuse writes"])],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "usual",
            recommend: &[
                Recommend::when(r#"dataset.{dataset}.replication.scheme in ["multi_leader_lww", "multi_leader_vc", "crdt"]"#, &["Accept both sides"]),
                Recommend::when(EVENTUAL, &["Serve stale reads"]),
                Recommend::always(&["Refuse writes"]),
            ],
            ..OptionSet::PLAIN
        },
        OptionSet {
            name: "operation",
            after: &["Decide per operation"],
            scope: Some(Scope::Operation),
            header: Some("In a split"),
            text: Some("How does {operation} on {dataset} behave during a partition?"),
            settled: "stated(dataset.{dataset}.operation.{operation}.under_partition)",
            recommend: &[
                Recommend::when(
                    r#"dataset.{dataset}.operation.{operation}.kind in ["read", "scan", "multi_read"]"#,
                    &["Read stale"],
                ),
                Recommend::always(&["Fail"]),
            ],
            ..OptionSet::PLAIN
        },
    ],
    options: &[
        Choice::new("Refuse writes", "The minority side rejects writes and reads (CP). At other times, writes wait for replicas (EC).")
            .of(&["usual"])
            .writes(&refuse("EC")),
        Choice::new("Refuse writes", "The minority side rejects writes and reads (CP). At other times, writes wait for no replica (EL).")
            .of(&["asynchronous"])
            .writes(&refuse("EL")),
        Choice::new("Serve stale reads", "The minority side rejects writes and serves stale reads. At other times, latency comes first (EL).")
            .of(&["usual", "asynchronous"])
            .writes(&[
                text("dataset.{dataset}.pacelc_else", "EL"),
                text("dataset.{dataset}.cap_on_partition", "per_operation"),
                text("dataset.{dataset}.degraded_mode", "stale_serve"),
                text("dataset.{dataset}.operation.*.under_partition", "fail").pick(WRITES),
                text("dataset.{dataset}.operation.*.under_partition", "stale_read").pick(READS),
            ])
            ,
        Choice::new(
            "Accept both sides",
            "Both sides serve stale reads, accept writes and merge them later; this needs conflict resolution (AP, EL).",
        )
        .of(&["usual", "asynchronous"])
        .writes(&[
            text("dataset.{dataset}.cap_on_partition", "AP"),
            text("dataset.{dataset}.pacelc_else", "EL"),
            text("dataset.{dataset}.degraded_mode", "queue_and_reconcile"),
            text("dataset.{dataset}.concurrent_writers", "many"),
            text("dataset.{dataset}.operation.*.under_partition", "accept_diverge").pick(WRITES),
            text("dataset.{dataset}.operation.*.under_partition", "stale_read").pick(READS),
        ]),
        Choice::new("Decide per operation", "Each operation gets its own answer; one more question each.").of(&["usual", "asynchronous"])
            .writes(&[text("dataset.{dataset}.cap_on_partition", "per_operation")])
            ,
        Choice::new("Fail", "The caller gets an error and may retry.")
            .of(&["operation"])
            .writes(&[text("dataset.{dataset}.operation.{operation}.under_partition", "fail")]),
        Choice::new("Read stale", "Returns the last known value, marked with its age.")
            .of(&["operation"])
            .writes(&[text("dataset.{dataset}.operation.{operation}.under_partition", "stale_read")]),
        Choice::new("Queue the write", "The write is queued and applied after the partition; the caller is informed.")
            .of(&["operation"])
            .writes(&[text("dataset.{dataset}.operation.{operation}.under_partition", "queue_write")]),
        Choice::new("Accept and diverge", "The write takes effect locally and is merged with the other side later.")
            .of(&["operation"])
            .writes(&[text("dataset.{dataset}.operation.{operation}.under_partition", "accept_diverge")]),
    ],
    uses: &[
        text("dataset.{dataset}.cap_on_partition", "CP"),
        text("dataset.{dataset}.pacelc_else", "EC"),
        text("dataset.{dataset}.degraded_mode", "read_only"),
        text("dataset.{dataset}.operation.*.under_partition", "fail"),
    ],
    cost_if_wrong: "Either writes are rejected during each partition, or diverged data must be merged manually.",
    other: Other {
        parses: "stance",
        hint: "CP, AP, CP/EL and so on",
        writes: &["dataset.{dataset}.cap_on_partition", "dataset.{dataset}.pacelc_else"],
    },
    ..super::PLAIN
};
