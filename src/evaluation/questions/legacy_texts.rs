//! Texts of the first release. Programs match answers by question text and option label, so these stay accepted.

/// The current text, and the former one.
static FORMER: [(&str, &str); 39] = [
    (
        "Which availability objective does {workload} need over 30 days?",
        "Which success objective over 30 days does {workload} need?",
    ),
    (
        "What is the impact if this system is down or wrong for an hour?",
        "What happens if this is down or wrong for an hour?",
    ),
    ("Which failures must be invisible to users?", "Which failures must users not notice?"),
    ("Which outcomes must the project be able to measure?", "Which goals must the brief be able to measure?"),
    ("Which tail latency must {workload} meet?", "Which tail latency must hold for {workload}?"),
    ("What is the read/write mix of {workload}?", "How do reads and writes of {workload} mix?"),
    ("Which kind of load problem is it?", "Which kind of load problem was it?"),
    ("Why is the objective missed?", "What makes the objective fail?"),
    (
        "What does the caller do while the target of {call} is down?",
        "What does the caller do while the target of {call} stays down?",
    ),
    ("Is it safe to apply a write to {dataset} twice?", "Can a write to {dataset} be applied twice safely?"),
    ("Is it safe to send {operation} on {dataset} twice?", "Can {operation} on {dataset} be sent twice safely?"),
    ("Which service along {chain} retries failed calls?", "Who retries failed calls along {chain}?"),
    ("What limits the retries of {call} during an outage?", "What stops the retries of {call} in an outage?"),
    ("How stale may reads of {dataset} be?", "How old may a read of {dataset} be?"),
    ("Which consistency does {operation} on {dataset} need?", "Which guarantee does {operation} on {dataset} need?"),
    ("Which invariants of {dataset} must always hold?", "Which rules of {dataset} must never break?"),
    (
        "How does {dataset} behave when its replicas cannot reach each other?",
        "When copies of {dataset} cannot reach each other, what gives?",
    ),
    (
        "How does {operation} on {dataset} behave during a partition?",
        "What does {operation} on {dataset} do while copies cannot reach each other?",
    ),
    ("What is the purpose of the lock {lock}?", "What is the lock {lock} for?"),
    ("How does one change update several services or stores?", "How does one change span several services or stores?"),
    (
        "Can the backing store of {service} handle the load of a cold cache?",
        "If the cache of {service} is cold, does the store behind it survive?",
    ),
    ("How is the length of the queue {queue} limited?", "How is the queue {queue} bounded?"),
    (
        "Which requests does {service} reject first when it is overloaded?",
        "What does {service} drop first above its capacity?",
    ),
    (
        "What happens if one key of {dataset} exceeds the capacity of a shard?",
        "What happens if one key of {dataset} exceeds a shard?",
    ),
    (
        "How is data of {dataset} moved when nodes are added or removed?",
        "How does data of {dataset} move when nodes change?",
    ),
    ("Which key determines the shard of an item in {dataset}?", "Which key places {dataset} on shards?"),
    ("How do you know the capacity of one shard of {dataset}?", "How is the ceiling of one shard of {dataset} known?"),
    ("How unevenly are keys requested in {workload}?", "How uneven is the popularity of keys in {workload}?"),
    (
        "How are concurrent writes to the same item of {dataset} resolved?",
        "Two sites changed the same item of {dataset}: who wins?",
    ),
    ("How is a failed leader of {dataset} replaced?", "How is a dead leader of {dataset} replaced?"),
    (
        "How many replicas does {dataset} have, and how many must respond?",
        "How many copies of {dataset}, and how many must answer?",
    ),
    ("Which replicas serve reads of {dataset}?", "Who answers reads of {dataset}?"),
    ("How many regions does the system use?", "How many regions take part?"),
    ("Must {dataset} stay in certain regions?", "Must {dataset} stay in certain places?"),
    ("What is the source of the round-trip times between sites?", "How are the round trips between sites known?"),
    ("Which replication scheme does {dataset} use?", "Which replication shape does {dataset} use?"),
    ("Which phases does the rollout have?", "Which steps does the rollout take?"),
    ("How quickly can the change be rolled back?", "How fast can this change be undone?"),
    (
        "Which failures will you inject before the full rollout?",
        "Which faults will be injected before the full rollout?",
    ),
];

/// The text under which a question was asked before.
pub fn former(text: &str) -> Option<&'static str> {
    FORMER.iter().find(|(now, _)| *now == text).map(|(_, before)| *before)
}

/// The label that an option had before.
pub fn former_label(label: &str) -> Option<&'static str> {
    match label {
        "Nearest replica" => Some("Nearest copy"),
        "No owner yet" => Some("Nobody yet"),
        _ => None,
    }
}
