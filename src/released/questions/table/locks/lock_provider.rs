//! Q55: What grants the lock {lock}?

use crate::released::questions::table::prelude::*;

const fn provider(word: &'static str) -> Write {
    text("lock.{lock}.provider", word)
}

const STORE: &[Write] = &[text("lock.{lock}.store", "{coordinator}").when("exists(dataset.{coordinator})")];

pub static QUESTION: Question = Question {
    id: "Q55",
    slug: "lock-provider",
    header: "Lock store",
    text: "What grants the lock {lock}?",
    scope: Scope::Lock,
    asked_when: super::HAS_A_LOCK,
    settled: "stated(lock.{lock}.provider)",
    why: "A store that loses writes in a failover can grant one lock twice.",
    rules: &["LCK-04"],
    recommend: &[
        Recommend::when(r#"dataset.*.product in ["@coordination"]"#, &["Consensus store"]),
        Recommend::when(r#"dataset.*.product in ["@in_memory"]"#, &["Redis"]),
        Recommend::always(&[UNKNOWN]),
    ],
    options: &[
        Choice::new("Redis", "One Redis primary; a failover can forget the lock.").writes(&[provider("redis_single")]),
        Choice::new("Consensus store", "etcd, Consul or ZooKeeper; the lock survives a failover.")
            .writes(&[provider("consensus_kv")])
            .with(&[STORE]),
        Choice::new("etcd or Consul", "A consensus store; the lock survives a failover.")
            .of(&[UNLISTED])
            .writes(&[provider("consensus_kv")]),
        Choice::new("Database row", "A row with an expiry time in a database.").writes(&[provider("db_row")]),
        NOT_KNOWN,
        Choice::new("ZooKeeper", "An ephemeral node in ZooKeeper.")
            .of(&[UNLISTED])
            .writes(&[provider("zk")])
            .with(&[STORE]),
        Choice::new("Redlock", "A majority of independent Redis nodes.")
            .of(&[UNLISTED])
            .writes(&[provider("redis_multi")]),
    ],
    open_at: Some("lock.{lock}.provider"),
    cost_if_wrong: "A failover of the store may give the lock to a second holder.",
    other: Other {
        parses: "enum",
        hint: "ZooKeeper, Redlock, DB advisory or cloud",
        writes: &["lock.{lock}.provider"],
    },
    ..super::PLAIN
};
