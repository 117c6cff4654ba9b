//! 5.7 Thundering herd: the record of the tree. Its page is `reference/trees/5.7.md`; a test compares the two.

use super::super::record::{Check, Hypothesis, Question, Tree, When, Writes};
use crate::model::brief::Symptom;

pub static TREE: Tree = Tree {
    id: "5.7",
    slug: "thundering-herd",
    name: "Thundering herd",
    about: "Many requests arrive at the same moment. Find out what synchronised them.",
    first: "Admit clients in steps.",
    symptoms: &[Symptom::Herd],
    looks: &[
        "A spike is far above the average and starts and ends suddenly.",
        "Most of it consists of connections, TLS handshakes or one query.",
        "It repeats at fixed intervals, or follows an event.",
    ],
    words: "herd thundering reconnect reconnects surge stampede spike at once together expiry cron restart connections restarted restarting everywhere notification push recovery moment",
    questions: &[
        Question::new("5.7.q1", "Is the time between spikes a multiple of a TTL?")
            .look("The time between spikes, and the TTLs of caches and tokens.")
            .weights(&[3, 0, 1, 0, 0, 0]),
        Question::new(
            "5.7.q2",
            "Did a failover, a load balancer change, a mass disconnect or a fleet restart come just before?",
        )
        .look("Events of leaders, load balancers and deployments before the spike.")
        .weights(&[0, 3, 0, 0, 1, 0]),
        Question::new("5.7.q3", "Do the spikes start on the full minute or hour?")
            .look("The start time of each spike.")
            .weights(&[0, 0, 3, 0, 0, -1]),
        Question::new("5.7.q4", "Was a message or notification sent to many users just before?")
            .look("Messages and notifications sent before the spike.")
            .weights(&[0, 0, 0, 3, 0, 0]),
        Question::new("5.7.q5", "Are new instances slow in their first minutes?")
            .look("Latency by age of the instance.")
            .weights(&[0, 0, 0, 0, 3, 0]),
        Question::new("5.7.q6", "Did an outage or stall end just before, and is the load now above the normal peak?")
            .look("The end of the outage and the start of the spike on one timeline.")
            .weights(&[0, 1, -1, 0, 0, 3]),
    ],
    hypotheses: &[
        Hypothesis {
            id: "5.7.h1",
            slug: "expiry-together",
            name: "Cache entries expire together",
            prior: 2,
            meaning: "Entries that were cached at the same time expire together, or many requests recompute a popular entry.",
            onset: "the expiry of entries filled together",
            confirmed_by: "spikes at multiples of the TTL, of request rate x recompute time.",
            checks: &[Check { number: "D48", part: "stampede", when: When::Over(1.0) }],
            first: "let the cache return the old entry while one request refreshes it.",
            lasting: "add 10% jitter to TTLs; refresh entries early.",
            brief: "ttl_jitter, stampede_guard; OVL-05, RTY-11.",
            rules: &["OVL-05", "RTY-11"],
            writes: Writes::risk("overload").change("config", "cache.*.ttl_jitter"),
        },
        Hypothesis {
            id: "5.7.h2",
            slug: "mass-reconnect",
            name: "Reconnect or restart of many",
            prior: 3,
            meaning: "A leader, load balancer or fleet changed, and all clients reconnect.",
            onset: "a mass disconnect, a fleet restart or a change of leader",
            confirmed_by: "more returning clients than the spare capacity can handle: J = N/(C - rate) (D27).",
            checks: &[
                Check { number: "D27", part: "window", when: When::MissesTarget },
                Check { number: "D27", part: "peak", when: When::MissesTarget },
            ],
            first: "limit the rate of new connections.",
            lasting: "spread reconnects over a random delay of up to J; use slow start.",
            brief: "clients, reconnect_spread; RTY-03, RTY-11.",
            rules: &["RTY-03", "RTY-11"],
            writes: Writes::risk("overload").change("code", "call.*.reconnect_spread").failure("overload"),
        },
        Hypothesis {
            id: "5.7.h3",
            slug: "in-step",
            name: "Cron jobs or leases run in sync",
            prior: 2,
            meaning: "Jobs start on the hour, or one deployment started all leases.",
            onset: "jobs or renewals on a round minute",
            confirmed_by: "spikes on round minutes, far above the average.",
            checks: &[],
            first: "pause the job, if it can wait.",
            lasting: "derive the start time from a hash of the host; randomise renewals.",
            brief: "herd_causes cron and renew; RTY-11, LCK-05.",
            rules: &["RTY-11", "LCK-05"],
            writes: Writes::risk("overload").change("config", "call.*.herd_causes"),
        },
        Hypothesis {
            id: "5.7.h4",
            slug: "broadcast",
            name: "Push or notification",
            prior: 1,
            meaning: "After a message, all users open the application at the same time.",
            onset: "a message to all users",
            confirmed_by: "a spike after each broadcast, as high as the share of users who open it.",
            checks: &[
                Check { number: "D28", part: "utilisation", when: When::Over(0.8) },
                Check { number: "D59", part: "wait", when: When::Shown },
            ],
            first: "pause the broadcast.",
            lasting: "send messages at a rate that the system can handle.",
            brief: "burst of the workload; OVL-02, OVL-04.",
            rules: &["OVL-02", "OVL-04"],
            writes: Writes::risk("overload").change("config", "workload.*.burst").failure("overload"),
        },
        Hypothesis {
            id: "5.7.h5",
            slug: "cold-start",
            name: "Cold start after scaling",
            prior: 1,
            meaning: "New instances receive full traffic with cold caches and code.",
            onset: "new instances taking traffic",
            confirmed_by: "higher latency on new instances.",
            checks: &[],
            first: "lower the share of requests of the new instances until they are warm.",
            lasting: "use slow start; warm up instances before they receive traffic.",
            brief: "startup, warmup; PRT-09.",
            rules: &["PRT-09"],
            writes: Writes::risk("overload").change("config", "service.*.warmup"),
        },
        Hypothesis {
            id: "5.7.h6",
            slug: "deferred-demand",
            name: "Deferred demand is released",
            prior: 2,
            meaning: "Requests accumulated during a stall, and all arrive after the recovery.",
            onset: "the recovery of an upstream or the end of a stall",
            confirmed_by: "a spike at the recovery, with more waiting requests than spare capacity.",
            checks: &[
                Check { number: "D29", part: "", when: When::Shown },
                Check { number: "D27", part: "window", when: When::MissesTarget },
            ],
            first: "admit requests in steps, by region or share.",
            lasting: "limit waiting requests per shared fetch; limit the rate at the upstream service.",
            brief: "herd_causes waiters, queue bounds; RTY-11, OVL-01.",
            rules: &["RTY-11", "OVL-01"],
            writes: Writes::risk("overload").change("config", "call.*.max_pending").failure("dep_down"),
        },
    ],
    afterwards: "Report the peak compared with the average, the number of clients, the jitter window and the spare capacity. The recovery takes at least clients / spare capacity seconds.",
};
