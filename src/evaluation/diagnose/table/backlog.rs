//! 5.8 Backlog and saturation: the record of the tree. Its page is `reference/trees/5.8.md`; a test compares the two.

use super::super::record::{Check, Hypothesis, Question, Tree, When, Writes};
use crate::model::brief::Symptom;

pub static TREE: Tree = Tree {
    id: "5.8",
    slug: "backlog",
    name: "Backlog and saturation",
    about: "Work arrives faster than it is processed, or a resource is exhausted. Watch the age of the oldest item, not the queue length.",
    first: "Pause low-priority producers.",
    symptoms: &[Symptom::Backlog, Symptom::ResourceLimit],
    looks: &[
        "The lag or the age of the oldest item grows.",
        "Consumers are busy, or all wait for the same resource.",
        "A metric stays at a round number while the CPU is not full.",
    ],
    words: "backlog lag queue saturation saturated growing depth limit threads connections descriptors pool quota exhausted consumers full refuses writes jobs queued stuck messages memory heap maximum brokers table workers hosts oomkilled oom publishers blocked open files disk space",
    questions: &[
        Question::new(
            "5.8.q1",
            "Have arrivals been above their normal peak for more than 10 minutes, while each consumer works at its usual rate?",
        )
            .look("Arrival rate, and throughput per consumer.")
            .weights(&[3, 0, 0, 0, 0, 0]),
        Question::new("5.8.q2", "Is one message or offset retried again and again?")
            .look("Deliveries per message or offset.")
            .weights(&[-1, 3, 0, -1, 1, 0]),
        Question::new("5.8.q3", "Do consumers spend most of their time waiting for another service?")
            .look("Time in calls, in the traces of a consumer.")
            .weights(&[0, 0, 3, 0, 0, 0]),
        Question::new("5.8.q4", "Is the backlog limited to a few partitions?")
            .look("Lag per partition.")
            .weights(&[-2, 1, 1, 3, 0, 1]),
        Question::new("5.8.q5", "Are there more consumer group rebalances or visibility timeouts than usual?")
            .look("The counters of both.")
            .weights(&[0, 1, 0, 0, 3, 0]),
        Question::new(
            "5.8.q6",
            "Is a resource at its configured limit (threads, connections, descriptors, pool, quota) while the CPU is not full?",
        )
            .look("Usage of every resource with a configured limit, and the CPU.")
            .weights(&[0, 0, 0, -1, 1, 3]),
        Question::new("5.8.q7", "Did it start right after a scale-out or a changed limit, with arrivals as usual?")
            .look("The change log of the fleet and its limits, and the arrival rate.")
            .weights(&[-1, 0, 0, 0, 1, 1]),
    ],
    hypotheses: &[
        Hypothesis {
            id: "5.8.h1",
            slug: "arrivals",
            name: "Arrivals exceed service",
            prior: 3,
            meaning: "Arrivals have increased. Each consumer works at its normal rate.",
            onset: "the rise of arrivals",
            confirmed_by: "more arrivals than usual, and a normal rate of each consumer (drain time: D29).",
            checks: &[
                Check { number: "D29", part: "", when: When::Shown },
                Check { number: "D28", part: "utilisation", when: When::AtLeast(1.0) },
            ],
            first: "pause the producers of low priority.",
            lasting: "limit the age of messages; keep spare capacity.",
            brief: "rate_in, rate_out, bound, max_age; OVL-01, OVL-02, OVL-08.",
            rules: &["OVL-01", "OVL-02", "OVL-08"],
            writes: Writes::risk("overload").change("config", "queue.*.bound").failure("overload"),
        },
        Hypothesis {
            id: "5.8.h2",
            slug: "poison",
            name: "Poison message",
            prior: 1,
            meaning: "One message fails repeatedly and blocks those behind it.",
            onset: "one message that fails again and again",
            confirmed_by: "one offset with a growing number of deliveries.",
            checks: &[],
            first: "move the message to the dead-letter queue, if later messages may overtake it.",
            lasting: "limit deliveries; use a dead-letter queue; reject invalid messages when they arrive.",
            brief: "max_receives, dlq; OVL-10.",
            rules: &["OVL-10"],
            writes: Writes::risk("overload").change("config", "queue.*.max_receives"),
        },
        Hypothesis {
            id: "5.8.h3",
            slug: "downstream",
            name: "Downstream is slow",
            prior: 3,
            meaning: "Consumers spend most of their time waiting for a call.",
            onset: "a call that became slow",
            confirmed_by: "a call that takes most of the time of a consumer.",
            checks: &[Check { number: "D24", part: "worst", when: When::MissesTarget }],
            first: "reduce the number of concurrent calls to the slow service.",
            lasting: "set timeouts; use bulkheads; match the rate to the called service.",
            brief: "timeout, breaker of the call; DDL-03, OVL-06.",
            rules: &["DDL-03", "OVL-06"],
            writes: Writes::risk("overload").change("config", "call.*.breaker").failure("dep_slow"),
        },
        Hypothesis {
            id: "5.8.h4",
            slug: "consumer-skew",
            name: "Skew between partitions",
            prior: 2,
            meaning: "A few partitions lag, and the others are empty.",
            onset: "lag on a few partitions",
            confirmed_by: "a few partitions with almost all of the lag.",
            checks: &[Check { number: "D36", part: "writes", when: When::MissesTarget }],
            first: "limit the producer of the busiest key.",
            lasting: "use a different key, or salts.",
            brief: "ordering, partitioning; PRT-02, PRT-06.",
            rules: &["PRT-02", "PRT-06"],
            writes: Writes::risk("overload").change("data", "queue.*.ordering"),
        },
        Hypothesis {
            id: "5.8.h5",
            slug: "redelivery",
            name: "Rebalance or redelivery loop",
            prior: 1,
            meaning: "Work is reassigned before it is finished, and starts again elsewhere.",
            onset: "rebalances or expired visibilities",
            confirmed_by: "several deliveries per message, and more rebalances or expired visibility timeouts.",
            checks: &[Check { number: "D46", part: "window", when: When::Shown }],
            first: "raise the visibility or session timeout above the p99 of the processing time.",
            lasting: "use smaller batches and idempotent consumers.",
            brief: "visibility, queue.idempotency; IDM-05, IDM-01.",
            rules: &["IDM-05", "IDM-01"],
            writes: Writes::risk("overload").change("config", "queue.*.visibility"),
        },
        Hypothesis {
            id: "5.8.h6",
            slug: "finite-resource",
            name: "A finite resource is at its limit",
            prior: 2,
            meaning: "Threads, connections, file descriptors, a pool or a quota are exhausted.",
            onset: "a counter reaching its configured limit",
            confirmed_by: "a counter that stays at its configured limit.",
            checks: &[Check { number: "D31", part: "peak", when: When::Shown }],
            first: "pause or limit the client that uses most of the resource.",
            lasting: "alert at 70% of every limit; state in the brief how usage grows with the fleet.",
            brief: "limit tables; OVL-09.",
            rules: &["OVL-09"],
            writes: Writes::risk("overload").change("config", "limit.*.limit"),
        },
    ],
    afterwards: "Report the drain time, the age of the oldest item and the deliveries per message. Before you add consumers, check that messages with the same key stay in order.",
};
