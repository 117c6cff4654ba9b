//! 5.4 Tail-latency spikes: the record of the tree. Its page is `reference/trees/5.4.md`; a test compares the two.

use super::super::record::{Check, Hypothesis, Question, Tree, When, Writes};
use crate::model::brief::Symptom;

pub static TREE: Tree = Tree {
    id: "5.4",
    slug: "tail-latency",
    name: "Tail-latency spikes",
    about: "The p99 or p99.9 latency rises, but the median does not. More servers help with only one of the causes.",
    first: "Pause batch jobs and other work that can wait.",
    symptoms: &[Symptom::TailSpike],
    looks: &[
        "The p99 is more than ten times the median.",
        "The median does not change.",
        "Spikes are periodic, or grow with the load.",
    ],
    words: "timeouts 504 tail latency p99 p999 slow spikes hang hangs pause median longer takes seconds stalls waits locks locked packets loss",
    questions: &[
        Question::new("5.4.q1", "Does the tail latency rise steeply with utilisation?")
            .look("A scatter plot of p99 and utilisation.")
            .weights(&[3, 0, 0, 0, 1, 0, 0]),
        Question::new("5.4.q2", "Are the spikes periodic, or do they match logged pauses?")
            .look("Spikes, and the logs of garbage collection, fsync, compaction and cron.")
            .weights(&[-1, 3, 0, 0, 0, 0, 0]),
        Question::new("5.4.q3", "Does one host or replica cause more than half of the slow spans?")
            .look("Slow spans by host.")
            .weights(&[-1, 1, 3, 0, 0, 0, 1]),
        Question::new(
            "5.4.q4",
            "Does the p99 rise with the number of parallel calls, while a single call is as fast as usual?",
        )
            .look("The p99 by number of parallel calls, and the p99 of a single call.")
            .weights(&[0, 0, 0, 3, 0, 0, 0]),
        Question::new("5.4.q5", "Do the slow spans share one key or row?")
            .look("Slow spans by key or row.")
            .weights(&[-2, -1, 0, -1, 3, 0, -1]),
        Question::new("5.4.q6", "Do slow requests take about as long as a timeout, or a multiple of it?")
            .look("A latency histogram with the timeouts marked.")
            .weights(&[0, 0, 0, 0, 0, 3, 0]),
        Question::new(
            "5.4.q7",
            "Are TCP retransmissions or packet loss far above normal?",
        )
            .look("A latency histogram, and the counter of retransmissions.")
            .weights(&[0, 0, 0, 0, 0, -1, 3]),
        Question::new("5.4.q8", "Do many requests wait for one lock while the CPU is not full?")
            .look(
                "Waiting sessions in the database, or a thread dump. The lock can be on a row, on a table or in the process.",
            )
            .weights(&[-2, -2, -2, 0, 3, 0, 0]),
        Question::new("5.4.q9", "Did the tail latency stay the same or get worse after servers were added?")
            .look("The tail latency before and after the last scale-out.")
            .weights(&[-2, 0, 0, 0, 2, 0, 0]),
    ],
    hypotheses: &[
        Hypothesis {
            id: "5.4.h1",
            slug: "saturation",
            name: "Queueing near saturation",
            prior: 3,
            meaning: "Waiting time grows steeply above 80% utilisation.",
            onset: "the rise of utilisation",
            confirmed_by: "additional latency that equals the wait at the measured utilisation (D28).",
            checks: &[
                Check { number: "D28", part: "p99", when: When::Shown },
                Check { number: "D28", part: "utilisation", when: When::Over(0.8) },
            ],
            first: "shed 10 to 20% of the load, the lowest priority first.",
            lasting: "limit concurrency; use priorities; scale at 60% utilisation.",
            brief: "capacity, servers, shed; OVL-02, OVL-03.",
            rules: &["OVL-02", "OVL-03"],
            writes: Writes::risk("degraded_mode").change("infra", "service.*.capacity").failure("overload"),
        },
        Hypothesis {
            id: "5.4.h2",
            slug: "pauses",
            name: "Pauses",
            prior: 2,
            meaning: "Garbage collection, fsync, compaction or a busy host stops the process. The pause is as long as the spike.",
            onset: "pauses of the process or of its disk",
            confirmed_by: "a p99 of the pauses at or above the additional latency.",
            checks: &[],
            first: "postpone the job that causes the pauses, if it is one.",
            lasting: "separate disks or heaps; limit background work.",
            brief: "`clock.max_pause`, fsync; CLK-02, LCK-02.",
            rules: &["CLK-02", "LCK-02"],
            writes: Writes::risk("degraded_mode").change("config", "clock.max_pause").failure("process_pause"),
        },
        Hypothesis {
            id: "5.4.h3",
            slug: "slow-replica",
            name: "Slow replica",
            prior: 2,
            meaning: "One host is slow but has not failed, so health checks keep it in service.",
            onset: "one host slower than the others",
            confirmed_by: "a host more than 3 standard deviations slower than the others.",
            checks: &[],
            first: "stop sending requests to the host, if other hosts can serve them. Keep it running.",
            lasting: "eject outliers; hedge reads.",
            brief: "outlier_ejection, hedge; OVL-07, RTY-10.",
            rules: &["OVL-07", "RTY-10"],
            writes: Writes::risk("degraded_mode").change("config", "call.*.outlier_ejection").failure("disk_stall"),
        },
        Hypothesis {
            id: "5.4.h4",
            slug: "fan-out",
            name: "Fan-out",
            prior: 2,
            meaning: "Single calls are not slower, but requests wait for more of them.",
            onset: "the rise in leaves per request",
            confirmed_by: "a share of slow requests of 1 - (1 - q)^n, with q for single calls (D33).",
            checks: &[Check { number: "D33", part: "slow", when: When::Over(0.1) }],
            first: "return partial results at a deadline, if callers can use them.",
            lasting: "reduce parallel calls; use tied requests or smaller partitions.",
            brief: "`workload.fan_out`, hedge; SLO-05.",
            rules: &["SLO-05"],
            writes: Writes::risk("degraded_mode").change("code", "workload.*.fan_out"),
        },
        Hypothesis {
            id: "5.4.h5",
            slug: "contention",
            name: "Lock or hot row",
            prior: 1,
            meaning: "Requests wait for the holder of a lock while the CPU is idle.",
            onset: "requests waiting on one lock or row",
            confirmed_by: "a request rate above 1 / lock hold time, and a session that blocks the others.",
            checks: &[Check { number: "D44", part: "rate", when: When::Shown }],
            first: "cancel the statement that blocks the others, if it can be run again.",
            lasting: "use compare-and-set or escrow; split the row or lock; set a lock timeout for maintenance.",
            brief: "lock_hold_p99, locks; TXN-05, LCK-03.",
            rules: &["TXN-05", "LCK-03"],
            writes: Writes::risk("degraded_mode").change("code", "transaction.*.lock_hold_p99"),
        },
        Hypothesis {
            id: "5.4.h6",
            slug: "timeouts-in-tail",
            name: "Timeouts and retries in the tail",
            prior: 1,
            meaning: "The first attempt timed out, and the second succeeded.",
            onset: "attempts that ran into their timeout",
            confirmed_by: "latencies at multiples of the timeout.",
            checks: &[
                Check { number: "D24", part: "worst", when: When::MissesTarget },
                Check { number: "D26", part: "", when: When::Under(2.0) },
            ],
            first: "reduce the attempts of the call to what fits into the deadline of its caller.",
            lasting: "derive timeouts from the p99.9; set deadlines that all attempts fit into (D24, D25).",
            brief: "timeout, attempts, deadline; DDL-01, DDL-02, DDL-04.",
            rules: &["DDL-01", "DDL-02", "DDL-04"],
            writes: Writes::risk("degraded_mode").change("config", "call.*.timeout").failure("dep_slow"),
        },
        Hypothesis {
            id: "5.4.h7",
            slug: "packet-loss",
            name: "Packet loss",
            prior: 1,
            meaning: "Latencies cluster near the retransmission times of TCP: 200 ms, 1 s and 3 s.",
            onset: "the rise of retransmissions",
            confirmed_by: "far more retransmissions than normal.",
            checks: &[],
            first: "route traffic around the link, if the other links can carry it.",
            lasting: "reuse connections; add a second path.",
            brief: "a failure of mode msg_loss, `topology.rtt` with its loss; FLV-03.",
            rules: &["FLV-03"],
            writes: Writes::risk("degraded_mode").change("infra", "topology.rtt").failure("msg_loss"),
        },
    ],
    afterwards: "Look at a histogram first. Timeouts and packet loss appear as steps at fixed values, queueing as a slope, and pauses as a second peak.",
};
