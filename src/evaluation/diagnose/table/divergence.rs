//! 5.5 Data divergence: the record of the tree. Its page is `reference/trees/5.5.md`; a test compares the two.

use super::super::record::{Check, Hypothesis, Question, Tree, When, Writes};
use crate::model::brief::Symptom;

pub static TREE: Tree = Tree {
    id: "5.5",
    slug: "data-divergence",
    name: "Data divergence",
    about: "Replicas of the same data differ. First stop everything that could spread the difference, and find out which side is correct. Then repair the data.",
    first: "Stop reconciliation jobs and keep both versions.",
    symptoms: &[Symptom::DivergedData],
    looks: &[
        "The same read returns different results by replica, region or store.",
        "Acknowledged writes are missing, or deleted rows have returned.",
        "Checksums or row counts differ between replicas.",
        "A reconciliation job reports differences repeatedly.",
    ],
    words: "different values disagree diverged divergence data missing lost rows stale differ checksum replicas inconsistent duplicate records old rolled rollback twice wrong reads deleted zero gone minute charged repeatedly disappeared",
    questions: &[
        Question::new("5.5.q1", "Did the data start to differ at a failover?")
            .look("The time of the first difference, and of failovers.")
            .weights(&[3, 0, 0, -1, 0, -1, -1]),
        Question::new("5.5.q2", "Does the lost value have the older timestamp, although it was written later?")
            .look("The timestamps of both versions, and a trace or an audit log.")
            .weights(&[0, 3, 0, 0, 0, 0, 0]),
        Question::new(
            "5.5.q3",
            "Was a node down for longer than hints are stored, or is the last repair older than the tombstone grace period?",
        )
            .look("Outages of each node, and the end of the last repair.")
            .weights(&[0, 0, 3, 0, 0, 0, 0]),
        Question::new("5.5.q4", "Are the two sides different stores, not replicas of one store?")
            .look("Where each of the two results comes from.")
            .weights(&[-1, -2, -2, 3, 0, 0, 0]),
        Question::new("5.5.q5", "Do replicas have different checksums at the same log index?")
            .look("Checksums per log index on each replica.")
            .weights(&[-1, 0, -1, -1, 3, -3, -2]),
        Question::new("5.5.q6", "Does the difference disappear within the p99 of the replication lag?")
            .look("The same comparison, repeated after that time.")
            .weights(&[-3, -3, -2, -2, -3, 3, -3]),
        Question::new(
            "5.5.q7",
            "Did a node join, restart or get rebuilt shortly before, without a failover, and does it now lack data?",
        )
            .look("Membership and restart events before the first difference; the node with the wrong data.")
            .weights(&[-2, 0, 0, -2, 0, -1, 3]),
    ],
    hypotheses: &[
        Hypothesis {
            id: "5.5.h1",
            slug: "async-loss",
            name: "Asynchronous loss at a failover",
            prior: 3,
            meaning: "The new leader never received the last writes of the old one.",
            onset: "the failover",
            confirmed_by: "missing acknowledged writes that match the replication lag at the time of the failover (D16).",
            checks: &[
                Check { number: "D16", part: "time", when: When::MissesTarget },
                Check { number: "D16", part: "writes", when: When::Over(0.0) },
            ],
            first: "take a copy of the data and the log of the old leader, before it rejoins.",
            lasting: "require acknowledgements from a quorum, and promote a node with all acknowledged writes.",
            brief: "failover.promote_rule, k, w, rpo; CON-02, FLV-02.",
            rules: &["CON-02", "FLV-02"],
            writes: Writes::risk("data_loss")
                .change("config", "dataset.*.replication.failover.promote_rule")
                .failure("node_loss"),
        },
        Hypothesis {
            id: "5.5.h2",
            slug: "last-writer-wins",
            name: "Last write wins with a wrong clock",
            prior: 2,
            meaning: "A newer write had an older timestamp and was overwritten.",
            onset: "two writes of one key at two sites",
            confirmed_by: "lost writes that were later in real time, at the rate that D42 predicts.",
            checks: &[Check { number: "D42", part: "lost", when: When::Over(0.0) }],
            first: "stop the writes through the host with the wrong clock.",
            lasting: "use logical versions, or keep conflicting values.",
            brief: "conflict_policy, version_source, skew_bound; CON-12, CLK-01, CON-15.",
            rules: &["CON-12", "CLK-01", "CON-15"],
            writes: Writes::risk("data_loss").change("data", "dataset.*.conflict_policy").failure("clock_step"),
        },
        Hypothesis {
            id: "5.5.h3",
            slug: "missed-repair",
            name: "Missed repair",
            prior: 2,
            meaning: "A replica was unavailable for longer than hints are stored, or repairs run less often than tombstones expire.",
            onset: "the absence of a node or of repair",
            confirmed_by: "different rows in a Merkle tree comparison, and a last repair older than the tombstone grace period.",
            checks: &[Check { number: "D53", part: "slack", when: When::AtMost(0.0) }],
            first: "repair the range, if no replica has been away for longer than the tombstone grace period.",
            lasting: "repair more often than the grace period; rebuild nodes after a long absence.",
            brief: "anti_entropy_interval, tombstone_grace; DUR-05.",
            rules: &["DUR-05"],
            writes: Writes::risk("data_loss")
                .change("config", "dataset.*.replication.anti_entropy_interval")
                .failure("node_loss"),
        },
        Hypothesis {
            id: "5.5.h4",
            slug: "dual-write",
            name: "Dual writes to two stores",
            prior: 2,
            meaning: "The application writes separately to a database and to a broker, index or cache, and one of the writes failed.",
            onset: "a failed write to one of two stores",
            confirmed_by: "records that exist in only one of the two stores.",
            checks: &[],
            first: "stop the jobs that act on the copy.",
            lasting: "use an outbox or change data capture.",
            brief: "transaction.protocol; TXN-02.",
            rules: &["TXN-02"],
            writes: Writes::risk("data_loss").change("code", "transaction.*.protocol").failure("dep_down"),
        },
        Hypothesis {
            id: "5.5.h5",
            slug: "apply-differs",
            name: "Non-deterministic state machine",
            prior: 1,
            meaning: "Replicas applied the same log entries but differ, because of bugs, random values, local clocks or different versions.",
            onset: "a new version or a command that is not deterministic",
            confirmed_by: "different checksums at the same log index.",
            checks: &[],
            first: "stop reads from the replica that differs from the majority, and keep its data.",
            lasting: "compare checksums per log index; allow only deterministic commands.",
            brief: "durability.integrity, metrics; OBS-04.",
            rules: &["OBS-04"],
            writes: Writes::risk("data_loss").change("code", "dataset.*.durability.integrity"),
        },
        Hypothesis {
            id: "5.5.h6",
            slug: "read-skew",
            name: "Read skew only",
            prior: 3,
            meaning: "A read reached a lagging replica. No data is lost.",
            onset: "the rise of replication lag",
            confirmed_by: "a difference that disappears after the p99 of the lag.",
            checks: &[Check { number: "D55", part: "", when: When::Shown }],
            first: "send the affected reads to the leader, if it has the capacity.",
            lasting: "use session tokens.",
            brief: "read_path, session_token, staleness_bound; CON-06, CON-14.",
            rules: &["CON-06", "CON-14"],
            writes: Writes::risk("degraded_mode").change("config", "dataset.*.replication.read_path"),
        },
        Hypothesis {
            id: "5.5.h7",
            slug: "empty-node",
            name: "A node returned with missing or old data",
            prior: 1,
            meaning: "A node joined, restarted or was rebuilt without a failover, and serves an incomplete replica.",
            onset: "a node joining or coming back",
            confirmed_by: "missing rows on this node only.",
            checks: &[],
            first: "stop reads from that node, and keep its data.",
            lasting: "let nodes join as learners, and serve requests only after their data is verified.",
            brief: "rejoin; QUO-09, DUR-06.",
            rules: &["QUO-09", "DUR-06"],
            writes: Writes::risk("data_loss")
                .change("config", "dataset.*.replication.rejoin")
                .failure("membership_change"),
        },
    ],
    afterwards: "Report the share of different rows, the missing acknowledged writes and the maximum lag. Only read skew (H6) disappears by itself.",
};
