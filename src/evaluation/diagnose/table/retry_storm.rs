//! 5.3 Retry storm and metastable failure: the record of the tree. Its page is `reference/trees/5.3.md`; a test
//! compares the two.

use super::super::record::{Check, Hypothesis, Question, Tree, When, Writes};
use crate::model::brief::Symptom;

pub static TREE: Tree = Tree {
    id: "5.3",
    slug: "retry-storm",
    name: "Retry storm and metastable failure",
    about: "Load stays high, or success stays low, after the original cause is gone. The system does not recover by itself until its load is reduced.",
    first: "Shed low-priority load, then admit it again in steps of 10%.",
    symptoms: &[Symptom::LoadStaysHigh],
    looks: &[
        "Requests still fail after the trigger has ended.",
        "There are far fewer useful responses than processed requests, and most errors are timeouts.",
        "There are more than 1.5 attempts per request.",
        "The system recovers when clients restart or load is dropped.",
    ],
    words: "503 timeouts retry retries storm metastable stays high trigger gone recovered still failing goodput attempts collapse flapping cascade overload overloaded overwhelmed capacity balancer healthy unhealthy health survivors remaining cold caches servers instances drop back again removed clients keep",
    questions: &[
        Question::new("5.3.q1", "Is the original trigger gone, while requests still fail?")
            .look("The end of the trigger and the error rate on one timeline.")
            .weights(&[2, 2, 2, 2, -3, 2]),
        Question::new("5.3.q2", "Are there more than 1.5 times as many attempts per request as usual?")
            .look("Attempts and requests at the caller; the attempt number in traces.")
            .weights(&[3, 1, 2, 1, 1, 1]),
        Question::new("5.3.q3", "Is the cache hit ratio more than 10 points below normal?")
            .look("The hit ratio now, and at the same hour of the day before.")
            .weights(&[0, 3, 0, 1, 0, 1]),
        Question::new("5.3.q4", "Do requests wait in a queue for longer than their deadline?")
            .look("The age of requests when they leave the queue, and the deadline of the callers.")
            .weights(&[1, 0, 3, 0, 1, 0]),
        Question::new("5.3.q5", "Do instances keep failing and passing their health checks?")
            .look("Health-check transitions at the load balancer.")
            .weights(&[0, 0, 0, 3, 1, 1]),
        Question::new("5.3.q6", "Does user demand alone, without retries, exceed the capacity?")
            .look("Requests at the edge without retries, and the capacity.")
            .weights(&[-1, 0, 0, -1, 3, -1]),
        Question::new(
            "5.3.q7",
            "Did instances fail first, at unchanged demand, and then the others one after another?",
        )
        .look("Healthy instances, user requests and errors on one timeline.")
        .weights(&[-1, 0, 0, 0, -1, 3]),
    ],
    hypotheses: &[
        Hypothesis {
            id: "5.3.h1",
            slug: "retry-amplification",
            name: "Retry amplification",
            prior: 3,
            meaning: "Failures cause retries, and retries cause failures. With 3 attempts per call, an outage triples the load.",
            onset: "the rise of attempts per request",
            confirmed_by: "utilisation x amplification above 1 (D23).",
            checks: &[
                Check { number: "D23", part: "storm", when: When::Over(1.0) },
                Check { number: "D20", part: "worst", when: When::Over(1.5) },
            ],
            first: "disable retries for the calls to the overloaded service.",
            lasting: "use a retry budget of 10%, retries at one layer only, full jitter, and circuit breakers.",
            brief: "attempts, retry_budget, backoff; RTY-02, RTY-03, RTY-04, RTY-05; experiment E15.",
            rules: &["RTY-02", "RTY-03", "RTY-04", "RTY-05"],
            writes: Writes::risk("overload").change("config", "call.*.retry_budget").failure("dep_slow"),
        },
        Hypothesis {
            id: "5.3.h2",
            slug: "cold-cache-loop",
            name: "Cold cache loop",
            prior: 2,
            meaning: "The store is too slow to fill the cache, and the cold cache overloads the store.",
            onset: "the fall of the hit ratio",
            confirmed_by: "request rate x (1 - hit ratio) above the capacity of the store.",
            checks: &[Check { number: "D48", part: "load", when: When::MissesTarget }],
            first: "let only as many misses through as the store can handle, and raise that in steps.",
            lasting: "fetch each key only once; use cache leases; return expired entries after errors.",
            brief: "cache tables; OVL-05.",
            rules: &["OVL-05"],
            writes: Writes::risk("overload").change("code", "cache.*.stampede_guard").failure("dep_down"),
        },
        Hypothesis {
            id: "5.3.h3",
            slug: "expired-work",
            name: "Queue of expired work",
            prior: 2,
            meaning: "The queue is so long that requests have timed out before they are processed.",
            onset: "a queue older than the deadline of its callers",
            confirmed_by: "many requests that have expired when they leave the queue.",
            checks: &[
                Check { number: "D30", part: "useful", when: When::Shown },
                Check { number: "D29", part: "", when: When::Shown },
            ],
            first: "drop the requests that have expired, if their callers have given up or send them again.",
            lasting: "send deadlines with messages; use CoDel.",
            brief: "max_age, discipline, deadlines; DDL-05, DDL-06.",
            rules: &["DDL-05", "DDL-06"],
            writes: Writes::risk("overload").change("config", "queue.*.max_age").failure("dep_slow"),
        },
        Hypothesis {
            id: "5.3.h4",
            slug: "health-check-loop",
            name: "Failover or health-check loop",
            prior: 1,
            meaning: "The load balancer removes slow instances, which makes the remaining ones slow.",
            onset: "instances going out of the load balancer and back",
            confirmed_by: "instances that are removed and return many times per hour.",
            checks: &[Check { number: "D49", part: "trip", when: When::Over(0.01) }],
            first: "raise the thresholds of the health checks, so that slow instances stay in service.",
            lasting: "use slow start; eject at most 10% of the hosts, or one if there are fewer than ten.",
            brief: "outlier_ejection, breaker scope; OVL-06, OVL-07.",
            rules: &["OVL-06", "OVL-07"],
            writes: Writes::risk("overload").change("config", "call.*.outlier_ejection").failure("dep_slow"),
        },
        Hypothesis {
            id: "5.3.h5",
            slug: "plain-overload",
            name: "Plain overload",
            prior: 2,
            meaning: "Demand exceeds capacity. The overload ends when demand drops.",
            onset: "user demand above the capacity",
            confirmed_by: "a utilisation of 1 or more from first attempts alone.",
            checks: &[Check { number: "D28", part: "utilisation", when: When::AtLeast(1.0) }],
            first: "shed low-priority requests.",
            lasting: "set limits; scale early enough for new instances to start.",
            brief: "shed and limiter tables, capacity; OVL-02, OVL-04.",
            rules: &["OVL-02", "OVL-04"],
            writes: Writes::risk("overload").change("config", "shed.*.threshold").failure("overload"),
        },
        Hypothesis {
            id: "5.3.h6",
            slug: "capacity-loss",
            name: "Cascade after a loss of capacity",
            prior: 2,
            meaning: "Instances failed first. The remaining ones receive the full load and fail one after the other.",
            onset: "the loss of serving instances",
            confirmed_by: "a normal request rate at or above the remaining capacity.",
            checks: &[Check { number: "D19", part: "lost", when: When::AtLeast(1.0) }],
            first: "shed load to the remaining capacity, before the failed instances return.",
            lasting: "keep spare capacity for tolerated failures; limit requests per instance.",
            brief: "util_peak against tolerated losses, shed; PRT-09, OVL-04.",
            rules: &["PRT-09", "OVL-04"],
            writes: Writes::risk("overload").change("infra", "service.*.util_peak").failure("node_loss"),
        },
    ],
    afterwards: "If requests still fail after the trigger is gone, the cause is not plain overload (H5). Restore the load in steps, and watch attempts per request as well as errors.",
};
