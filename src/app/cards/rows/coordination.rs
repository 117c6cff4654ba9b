//! The cards of locks and transactions.

use super::prelude::*;
use crate::model::brief::{FencingToken, LockPurpose, TxnProtocol};

/// Those with a card. The write and the message of one service are a row of its queue.
pub(in crate::app::cards) fn transactions(b: &Brief) -> impl Iterator<Item = Id> {
    let publishes = |id: &Id, own: &crate::model::brief::Transaction| {
        b.service.contains_key(id) && own.participants.elements().any(|part| b.queue.contains_key(part))
    };
    b.transaction.iter().filter(move |(id, own)| !publishes(id, own)).map(|(id, _)| *id)
}

pub(super) fn lock(b: &Brief, id: Id) -> Vec<Row> {
    let Some(lock) = b.lock.get(&id) else { return Vec::new() };
    let field = |field: &str, header, question: String| Row::field(b, format!("lock.{id}.{field}"), header, question);
    let providers =
        b.service.iter().filter(|(_, own)| own.is_external()).map(|(id, _)| (id.text(), "Calls to this provider"));
    let resources =
        b.dataset.keys().map(|id| (id.text(), "Writes to this store")).chain(providers).take(4).collect_vec();
    let is_fenced = lock.fencing.as_ref().is_some_and(|own| own.token == Some(FencingToken::Monotonic));
    let grantors = [
        ("Redis", "redis_single", "A failover can grant it twice"),
        ("etcd or Consul", "consensus_kv", "A lease by consensus"),
        ("database row", "db_row", "A row with an owner and an expiry"),
        ("ZooKeeper", "zk", "An ephemeral node"),
        ("Redlock", "redis_multi", "A majority of Redis servers"),
        ("advisory lock", "db_advisory", "Held by a session"),
    ];
    let mut rows = vec![
        field("purpose", "Two holders", format!("What happens if two processes hold {id} at once?"))
            .words(
                b,
                &[
                    ("wrong data", "correctness", "The lock is for correctness"),
                    ("wasted work", "efficiency", "The lock is for efficiency"),
                ],
            )
            .ranked(Rank::Key),
        field("provider", "Granted by", format!("Which product grants {id}?")).words(b, &grantors),
        field("protects", "Protects", format!("Which parts does the holder of {id} change?")).offers(&resources),
        field("ttl", "TTL", format!("After which time does {id} expire without a renewal?"))
            .expecting("a duration, such as 30 s"),
        field("hold_p99", "Held for", format!("How long does the longest work under {id} take?"))
            .expecting("a duration, such as 5 s"),
        Row::field(
            b,
            "clock.max_pause",
            "Pause",
            format!("How long can the holder of {id} stall, as in a garbage collection?"),
        )
        .expecting("a duration, such as 10 s"),
        field("fencing.token", "Fencing", format!("Does each write under {id} carry a fencing token?"))
            .words(
                b,
                &[
                    ("yes", "monotonic", "A number that grows with each grant"),
                    ("no", "none", "A stalled holder can still write"),
                ],
            )
            .when(lock.purpose != Some(LockPurpose::Efficiency)),
        field("fencing.checked_by", "Checked by", format!("Which parts reject an old token of {id}?"))
            .offers(&resources)
            .when(is_fenced),
        field("hot_path", "Users wait", format!("Do requests wait for {id}?")).words(
            b,
            &[("yes", "true", "It limits the rate of requests"), ("no", "false", "Only background work takes it")],
        ),
        field("renew", "Renews for", format!("For how long does the holder of {id} try to renew it?")).more(),
    ];
    rows.push(field("contenders", "Contenders", format!("How many processes compete for {id}?")).more());
    rows
}

pub(super) fn transaction(b: &Brief, id: Id) -> Vec<Row> {
    let Some(own) = b.transaction.get(&id) else { return Vec::new() };
    let field =
        |field: &str, header, question: String| Row::field(b, format!("transaction.{id}.{field}"), header, question);
    let protocols = [
        ("separate steps", "none", "A crash leaves some of them done"),
        ("outbox", "outbox", "A write and its message commit together"),
        ("saga", "saga_orchestrated", "Each step has a compensation"),
        ("two-phase commit", "2pc_xa", "Atomic; locks are held across the network"),
        ("one database", "local_acid", "A local transaction"),
    ];
    let levels = [
        ("read committed", "read_committed", "Allows lost updates"),
        ("snapshot", "snapshot", "Allows write skew"),
        ("serializable", "serializable", "Conflicts abort, and need a retry"),
    ];
    let holds_locks = own.protocol == Some(TxnProtocol::TwoPcXa);
    let names = b.dataset.keys().chain(b.service.keys()).take(2).map(Id::text).collect_vec().join(", ");
    let mut rows = vec![
        field("participants", "Changes", format!("Which stores and services does {id} change?"))
            .expecting(format!("names, such as {names}")),
        field("protocol", "Protocol", format!("How do the changes of {id} take effect together?"))
            .words(b, &protocols)
            .ranked(Rank::Key)
            .decisive(),
        field("isolation", "Isolation", format!("At which isolation level does {id} run?"))
            .words(b, &levels)
            .when(own.protocol == Some(TxnProtocol::LocalAcid)),
        field("hot_path", "Users wait", format!("Do requests wait for {id}?")).words(
            b,
            &[("yes", "true", "Its time adds to their latency"), ("no", "false", "It runs in the background")],
        ),
        field("rate", "Peak load", format!("How often does {id} run at the peak?")).when(holds_locks),
        field("lock_hold_p99", "Locks held", format!("How long does {id} hold its locks?")).when(holds_locks),
    ];
    if matches!(own.protocol, Some(TxnProtocol::SagaOrchestrated | TxnProtocol::SagaChoreo | TxnProtocol::Tcc)) {
        rows.extend(steps(b, id));
    }
    rows
}

fn steps(b: &Brief, id: Id) -> Vec<Row> {
    let at = format!("transaction.{id}.steps");
    let now = b.get(&at).and_then(|all| all.as_array().cloned()).unwrap_or_default();
    let name = |step: &Value| step.get("id").and_then(Value::as_str).unwrap_or_default().to_owned();
    let names: Vec<String> = now.iter().map(name).collect_vec();
    let row =
        Row::new(&at, "Steps", format!("Which steps does {id} take, in their order?")).showing(Some(names.join(", ")));
    let mut rows = vec![row.decisive().takes("names, such as reserve, charge, ship", move |draft, text| {
        let step = |new: String| {
            now.iter()
                .find(|own| name(own) == new)
                .cloned()
                .unwrap_or_else(|| toml::Table::from_iter([("id".to_owned(), new.into())]).into())
        };
        draft.set(&format!("transaction.{id}.steps"), typed::names(text)?.into_iter().map(step).collect_vec())
    })];
    for (place, step) in names.iter().enumerate() {
        let cell = |field: &str, header, question: String| {
            Row::field(b, format!("{at}[{place}].{field}"), header, question).in_line("steps", step)
        };
        rows.extend([
            cell("compensation", "Compensation", format!("What compensates the step {step} of {id}?"))
                .offers(&[("none", "The step is final")]),
            cell("idempotent", "Repeatable", format!("Is it safe to compensate {step} of {id} twice?"))
                .words(b, &[("yes", "true", "It can be retried"), ("no", "false", "A retry takes effect twice")]),
        ]);
    }
    rows
}
