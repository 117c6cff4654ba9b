//! 5.2 Hot partition: the record of the tree. Its page is `reference/trees/5.2.md`; a test compares the two.

use super::super::record::{Check, Hypothesis, Question, Tree, When, Writes};
use crate::model::brief::Symptom;

pub static TREE: Tree = Tree {
    id: "5.2",
    slug: "hot-partition",
    name: "Hot partition",
    about: "One shard is at its limit while the cluster is mostly idle. Find out what the load follows: a key, time, a tenant, data size, a background job or a cache.",
    first: "Limit the rate of the hottest key or tenant.",
    symptoms: &[Symptom::HotShard],
    looks: &[
        "One shard is at its CPU or throughput limit, but the average is low.",
        "The p99 latency is high for some keys only.",
        "Requests are throttled while the cluster is below 50% utilisation.",
    ],
    words: "hot shard partition key keys skew one tenant throttled throttling uneven ring article customer region newest hotspot hotspots",
    questions: &[
        Question::new("5.2.q1", "Does one key cause more than 30% of the load on the hot shard?")
            .look("Sampled requests per key on the hot shard.")
            .weights(&[3, -2, 0, -2, -1, 1]),
        Question::new("5.2.q2", "Does the hot spot move over time, always to the newest shard?")
            .look("The hottest shard of each of the last hours; whether new rows sort last.")
            .weights(&[-1, 3, -1, -2, 0, -1]),
        Question::new("5.2.q3", "Does one tenant cause more than 30% of the load?")
            .look("Requests per tenant on the hot shard.")
            .weights(&[1, 0, 3, -1, 0, 0]),
        Question::new("5.2.q4", "Is the data spread unevenly over the nodes, and does the load follow it?")
            .look("Bytes, tokens and load per node. Uneven: a coefficient of variation above 0.3.")
            .weights(&[-1, 0, 0, 3, 0, 0]),
        Question::new("5.2.q5", "Did it start with a data move, a compaction or a repair?")
            .look("Start times of these jobs.")
            .weights(&[-1, -1, -1, 1, 3, 0]),
        Question::new("5.2.q6", "Did the cache hit ratio drop first?")
            .look("Hit ratio and load of the store on one timeline.")
            .weights(&[0, -1, -1, -1, -1, 3]),
    ],
    hypotheses: &[
        Hypothesis {
            id: "5.2.h1",
            slug: "hot-key",
            name: "Hot key",
            prior: 3,
            meaning: "One key receives a large part of the load of its shard. Other keys are normal.",
            onset: "the rise of one key",
            confirmed_by: "a rate of the top key near or above the capacity of a shard (D36).",
            checks: &[
                Check { number: "D36", part: "reads", when: When::MissesTarget },
                Check { number: "D36", part: "writes", when: When::MissesTarget },
                Check { number: "D35", part: "top1", when: When::Over(0.3) },
            ],
            first: "limit the rate of that key.",
            lasting: "split the key with salts, or aggregate writes in the clients.",
            brief: "workload skew, `partitioning.hot_key`, salts; PRT-02, PRT-03.",
            rules: &["PRT-02", "PRT-03"],
            writes: Writes::risk("overload").change("code", "dataset.*.partitioning.hot_key").failure("overload"),
        },
        Hypothesis {
            id: "5.2.h2",
            slug: "monotonic-key",
            name: "Monotonic key",
            prior: 2,
            meaning: "New rows are sorted last, so the newest shard receives all inserts. The hot shard changes over time.",
            onset: "the newest shard taking most of the writes",
            confirmed_by: "more than half of the writes in the newest shard.",
            checks: &[Check { number: "D36", part: "writes", when: When::MissesTarget }],
            first: "slow down the writers that can wait.",
            lasting: "start the key with a hash, or reverse its bits.",
            brief: "`partitioning.key_shape`; PRT-01.",
            rules: &["PRT-01"],
            writes: Writes::risk("overload").change("data", "dataset.*.partitioning.key_shape").failure("overload"),
        },
        Hypothesis {
            id: "5.2.h3",
            slug: "hot-tenant",
            name: "Hot tenant",
            prior: 2,
            meaning: "One customer exceeds a shard, with requests for many keys.",
            onset: "the rise of one tenant",
            confirmed_by: "a tenant with a rate above the capacity of a shard.",
            checks: &[],
            first: "set a quota for the tenant.",
            lasting: "split tenants over several shards; use cells or shuffle sharding.",
            brief: "shard_key, a limiter; PRT-06, OVL-04.",
            rules: &["PRT-06", "OVL-04"],
            writes: Writes::risk("overload").change("config", "limiter.*.limit").failure("overload"),
        },
        Hypothesis {
            id: "5.2.h4",
            slug: "uneven-ring",
            name: "Uneven ring",
            prior: 1,
            meaning: "One node owns more of the key space than the others.",
            onset: "one node holding more bytes or tokens than the others",
            confirmed_by: "a largest node far above the average (D38).",
            checks: &[
                Check { number: "D38", part: "fullest", when: When::Over(1.25) },
                Check { number: "D38", part: "cv", when: When::Over(0.3) },
            ],
            first: "move one range at a time away from the node, with a throttle.",
            lasting: "use more tokens, or consistent hashing with bounded loads.",
            brief: "`partitioning.vnodes_per_node`; PRT-05.",
            rules: &["PRT-05"],
            writes: Writes::risk("overload").change("config", "dataset.*.partitioning.vnodes_per_node"),
        },
        Hypothesis {
            id: "5.2.h5",
            slug: "background-work",
            name: "Background work",
            prior: 1,
            meaning: "Compaction, repair or a rebalance uses the disk or network of the shard.",
            onset: "the start of a move, a repair or a compaction",
            confirmed_by: "a job that uses most of the disk or network bandwidth.",
            checks: &[Check { number: "D39", part: "time", when: When::Shown }],
            first: "slow down the job.",
            lasting: "limit its rate in the configuration; run it outside peak hours.",
            brief: "`partitioning.rebalance.throttle`; PRT-07.",
            rules: &["PRT-07"],
            writes: Writes::risk("overload").change("config", "dataset.*.partitioning.rebalance"),
        },
        Hypothesis {
            id: "5.2.h6",
            slug: "cache-loss",
            name: "Loss of a cache",
            prior: 1,
            meaning: "The hit ratio dropped first, and the store receives the additional misses.",
            onset: "the fall of the hit ratio",
            confirmed_by: "a load on the store that has risen by 1/(1 - h) (D48).",
            checks: &[
                Check { number: "D48", part: "factor", when: When::Over(2.0) },
                Check { number: "D48", part: "load", when: When::MissesTarget },
            ],
            first: "let the cache return expired entries, if old data is acceptable.",
            lasting: "add jitter to TTLs; warm up caches before they receive traffic.",
            brief: "the cache table; OVL-05, RTY-11.",
            rules: &["OVL-05", "RTY-11"],
            writes: Writes::risk("overload").change("config", "cache.*.ttl_jitter").failure("dep_down"),
        },
    ],
    afterwards: "More shards help with a hot tenant or an uneven ring, but not with a hot key. After the fix, check the hottest shard.",
};
