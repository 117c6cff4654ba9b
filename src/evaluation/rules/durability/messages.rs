//! The way of a write through a queue: the datasets that its consumers write, and where a message can be lost.

use crate::evaluation::numbers::sizing::{Row, Subject, sizing};
use crate::evaluation::rules::prelude::*;

/// The datasets that the messages of a queue are written to.
pub(crate) fn destinations<'a>(q: &QueueView<'a>, t: &mut Provenance) -> Vec<DatasetView<'a>> {
    let mut operations = q.carried();
    operations.extend(q.senders().iter().filter(|c| c.stated().operations().is_some()).flat_map(CallView::carried));
    let mut all: Vec<DatasetView<'a>> = if operations.is_empty() {
        // A consumer may only read its datasets, unless every request is stated to write.
        let only_writes = |x: WorkloadView<'_>| {
            x.stated().mix().is_some() && x.mix_writes().value.is_some_and(|share| share.get() >= 1.0)
        };
        let w = q.system();
        let has_one_store = q.consumer().is_some_and(|s| s.stated().datasets().elements().count() == 1);
        if !has_one_store || w.workloads().next().is_none() || !w.workloads().all(only_writes) {
            t.wait_for(q.at.field("operations"));
        }
        let used = q.consumer().into_iter().flat_map(|s| s.stated().datasets().elements());
        used.filter_map(|d| q.system().dataset(d)).collect_vec()
    } else {
        t.mention(q.operations());
        operations.into_iter().filter(OperationView::writes).map(|o| o.dataset).collect_vec()
    };
    let (topic, mut seen) = (q.topic().map(|d| d.at), foldhash::HashSet::default());
    all.retain(|d| Some(d.at) != topic && seen.insert(d.at));
    all
}

/// A way in which a message is lost after its sender has gone on.
pub(crate) struct Leak {
    pub why: Phrase,
    pub field: FieldRef,
}

/// `None` if every accepted message reaches its consumer; `t` then has the inputs that show it.
pub(crate) fn leak(q: &QueueView<'_>, t: &mut Provenance) -> Option<Leak> {
    // A caller that waits learns of the loss.
    if q.is_awaited() && q.stated().kind().is_some() {
        return None;
    }
    if t.take(q.delivery()) == Some(Delivery::AtMostOnce) {
        let why = phrase!("delivers at most once, so a crash of its consumer loses the message in hand");
        return Some(Leak { why, field: q.at.field("delivery") });
    }
    if *q.stated().kind() == Some(QueueKind::InMemory) {
        t.take(q.kind());
        return Some(Leak { why: phrase!("is in memory, so a crash loses its messages"), field: q.at.field("kind") });
    }
    if let (Some(false), Some(Or::A(most))) = (*q.stated().dlq(), *q.stated().max_receives()) {
        t.take(q.dlq());
        let why = phrase!(
            "has no dead-letter queue, so a message is lost after {}",
            crate::text::count(most, "failed delivery")
        );
        return Some(Leak { why, field: q.at.field("dlq") });
    }
    let expires = |row: &&Row| row.at == q.at && row.subject == Subject::BurstWait && row.trace.is_proven();
    if let Some(kept) = q.retention()
        && let Some(limit) = kept.value
        && let Some(row) = sizing(q.system()).rows.iter().find(expires)
        && let Some(wait) = row.need.filter(|wait| *wait > limit.get())
    {
        t.extend(&row.trace);
        let why = phrase!("deletes messages after {limit}, while they wait up to {} after a burst", show_ms(wait));
        return Some(Leak { why, field: kept.at });
    }
    let (topic, mut replicas) = (q.topic()?, Provenance::new());
    let alone = topic.acknowledging_replicas(&mut replicas) == Some(1) && replicas.is_proven();
    alone.then(|| {
        t.extend(&replicas);
        let why = phrase!("is acknowledged by one replica of {}, so the loss of its machine loses messages", topic.id);
        Leak { why, field: topic.at.field("replication.scheme") }
    })
}
