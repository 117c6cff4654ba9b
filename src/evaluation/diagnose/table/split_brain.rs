//! 5.1 Split brain: the record of the tree. Its page is `reference/trees/5.1.md`; a test compares the two.

use super::super::record::{Check, Hypothesis, Question, Tree, When, Writes};
use crate::model::brief::Symptom;

pub static TREE: Tree = Tree {
    id: "5.1",
    slug: "split-brain",
    name: "Split brain",
    about: "Two nodes act, or acted, as leader for the same data. First restore a single leader. Keep both histories until you have compared them.",
    first: "Stop automatic failover, and leave both nodes running.",
    symptoms: &[Symptom::TwoLeaders],
    looks: &[
        "Two nodes report that they are the leader, or terms and epochs differ between nodes.",
        "Two sites have accepted writes for the same keys.",
        "Sequences and generated ids have gaps or duplicates.",
        "Requests succeed or fail depending on the node.",
    ],
    words: "split two leaders leader primaries primary both masters epoch term fork promoted promotion failover conflicting controllers elected writable",
    questions: &[
        Question::new("5.1.q1", "Was a new leader promoted while the old one was still running?")
            .look("In the failover log, the time of the promotion and of the last response of the old leader.")
            .weights(&[3, 2, 1, 2, -1]),
        Question::new("5.1.q2", "Can both sides form a write quorum (W <= N/2, or different member lists)?")
            .look("The member list on each node; N and W of the writes.")
            .weights(&[-1, 3, -1, 0, -1]),
        Question::new("5.1.q3", "Did the lease holder pause, or its clock jump, for at least the lease TTL?")
            .look("Pause and clock logs of the holder, shortly before the second lease was granted.")
            .weights(&[0, -1, 3, 0, -1]),
        Question::new("5.1.q4", "Can only some of the voters reach the leader?")
            .look("Connectivity from every node to every other node.")
            .weights(&[0, 0, 0, 3, 0]),
        Question::new("5.1.q5", "Do both logs contain committed entries after the point where they diverge?")
            .look("The commit index and epoch in both logs.")
            .weights(&[2, 3, 1, -2, -3]),
        Question::new("5.1.q6", "Do clients still send requests to a former leader that rejects them?")
            .look("Errors such as \"not leader\" on the former leader, and the routing of the proxies.")
            .weights(&[-2, -1, -1, 0, 3]),
    ],
    hypotheses: &[
        Hypothesis {
            id: "5.1.h1",
            slug: "unfenced-failover",
            name: "Unfenced failover",
            prior: 3,
            meaning: "A second node was promoted while the old leader was still acknowledging writes. The monitor could not reach the old leader, but clients could.",
            onset: "the promotion of a second leader",
            confirmed_by: "writes that the old epoch acknowledged after the new epoch began.",
            checks: &[],
            first: "set the leader without clients to read-only, keep it running, and copy its data before it rejoins.",
            lasting: "check epochs in the storage; elect leaders by majority; require several replicas to accept a write.",
            brief: "`failover.fence_old = true`, a risk of kind split_brain, experiments E05 and E07; FLV-01, FLV-02.",
            rules: &["FLV-01", "FLV-02"],
            writes: Writes::risk("split_brain")
                .change("config", "dataset.*.replication.failover.fence_old")
                .failure("partition_full"),
        },
        Hypothesis {
            id: "5.1.h2",
            slug: "membership-split",
            name: "Quorum is not a majority, or member lists differ",
            prior: 1,
            meaning: "Two groups can each form a quorum, because W is at most half of N or because nodes have different member lists.",
            onset: "the change of a member list or of W",
            confirmed_by: "2W <= N, or voter lists that differ between nodes.",
            checks: &[
                Check { number: "D10", part: "write-write", when: When::Under(1.0) },
                Check { number: "D10", part: "commit-vote", when: When::Under(1.0) },
            ],
            first: "route all clients to the side with the majority of the intended voters.",
            lasting: "use an odd number of voters, membership changes that the old majority confirms, and a witness in a third location.",
            brief: "voters, w, election_quorum, reconfig; QUO-01, QUO-03, QUO-13.",
            rules: &["QUO-01", "QUO-03", "QUO-13"],
            writes: Writes::risk("split_brain")
                .change("config", "dataset.*.replication.voters")
                .failure("membership_change"),
        },
        Hypothesis {
            id: "5.1.h3",
            slug: "outlived-lease",
            name: "A lease expired unnoticed",
            prior: 2,
            meaning: "A process pause or clock error exceeded the margin of the lease. The old holder continued after another node had received the lease.",
            onset: "the pause or the clock step",
            confirmed_by: "a pause or clock skew above the margin (D40).",
            checks: &[
                Check { number: "D40", part: "slack", when: When::Under(0.0) },
                Check { number: "D40", part: "needed", when: When::MissesTarget },
            ],
            first: "pause the former holder of the lease, if the new one is working.",
            lasting: "check fencing tokens at every resource; use monotonic clocks; read from a quorum.",
            brief: "lock and clock tables, experiments E10 and E11; LCK-01, LCK-02, CLK-02.",
            rules: &["LCK-01", "LCK-02", "CLK-02"],
            writes: Writes::risk("split_brain").change("code", "lock.*.fencing").failure("process_pause"),
        },
        Hypothesis {
            id: "5.1.h4",
            slug: "partial-partition",
            name: "Partial partition",
            prior: 1,
            meaning: "Some nodes can reach the leader and others cannot. A node that reaches both groups keeps two leaders alive.",
            onset: "the loss of some links between voters",
            confirmed_by: "a connection matrix in which A reaches B and B reaches C, but A does not reach C.",
            checks: &[],
            first: "disconnect the node that reaches both groups, if one group has a majority without it.",
            lasting: "enable prevote and check-quorum, or use quorum-connected elections (Omni-Paxos).",
            brief: "a failure of mode partition_partial, prevote and check_quorum; FLV-08, CHA-03.",
            rules: &["FLV-08", "CHA-03"],
            writes: Writes::risk("split_brain")
                .change("config", "dataset.*.replication.check_quorum")
                .failure("partition_partial"),
        },
        Hypothesis {
            id: "5.1.h5",
            slug: "stale-routing",
            name: "Stale routing",
            prior: 2,
            meaning: "There is only one leader, but some clients or proxies still send requests to the old one. Only one history grows.",
            onset: "requests that still go to the former leader",
            confirmed_by: "commits on one side only, and misrouted requests.",
            checks: &[Check { number: "D14", part: "dns", when: When::Shown }],
            first: "make the clients and proxies look up the leader again, a few at a time.",
            lasting: "send the epoch with every request, and reject older epochs.",
            brief: "`topology.traffic_steering.ttl`; FLV-06.",
            rules: &["FLV-06"],
            writes: Writes::risk("degraded_mode").change("config", "topology.traffic_steering"),
        },
    ],
    afterwards: "Then plan the reconciliation: compare by key, start from the history with the higher epoch, and review differences manually if money is involved. Report lost and duplicated acknowledged writes, and compare them with the RPO.",
};
