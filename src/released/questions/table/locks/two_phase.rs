//! Q58: Do users wait for the two-phase commit, and which parts take part in it?

use crate::released::questions::table::prelude::*;

const fn commit(awaited: bool) -> [Write; 3] {
    [
        set("transaction.{transaction}.hot_path", Bool(awaited)),
        entry("transaction.{transaction}.participants", EntryKind::Ids, Text("{participants}")),
        fact("transaction.{transaction}.lock_hold_p99", EntryKind::Duration, Text("40ms")),
    ]
}

pub static QUESTION: Question = Question {
    id: "Q58",
    slug: "two-phase",
    header: "Commit",
    text: "Do users wait for the two-phase commit, and which parts take part in it?",
    asked_when: r#"transaction.{transaction}.protocol is_in ["2pc_xa", "2pc_db_internal", "percolator"] or not exists(transaction.{transaction}) and stated(brief.purpose) and (brief.purpose says ["2pc", "phase", "xa"])"#,
    settled: "stated(transaction.{transaction}.hot_path) and stated(transaction.{transaction}.participants) or stated(transaction.{transaction}.lock_hold_p99)",
    why: "The commit needs all participants at once, and holds its row locks until the slowest one has answered.",
    shows: &["D44"],
    rules: &["TXN-01", "TXN-05"],
    recommend: &[Recommend::always(&["Users wait"])],
    options: &[
        Choice::new("Users wait", "It is on the request path. Enter the participants and the lock time.")
            .writes(&commit(true)),
        Choice::new("In the background", "No request waits for it. Enter the participants and the lock time.")
            .writes(&commit(false)),
    ],
    uses: &[set("transaction.{transaction}.hot_path", Bool(true))],
    cost_if_wrong: "Its cost in availability and in throughput on a hot row stays unknown.",
    other: Other {
        parses: "duration",
        hint: "40ms; the lock time",
        writes: &["transaction.{transaction}.lock_hold_p99"],
    },
    ..super::PLAIN
};
