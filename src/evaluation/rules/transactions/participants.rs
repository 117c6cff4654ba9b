//! The datasets of a transaction, and how long it locks them.

use crate::evaluation::numbers::latency::commit_of;
use crate::evaluation::rules::prelude::*;

/// The datasets that take part: named as participants, owned by services that are, or touched by the operations.
pub(super) fn parts<'a>(w: &'a System<'a>, x: &TransactionView<'a>) -> Vec<DatasetView<'a>> {
    let mut found: Vec<DatasetView<'a>> = Vec::new();
    let mut add = |d: Option<DatasetView<'a>>| {
        if let Some(d) = d.filter(|d| !found.iter().any(|f| f.id == d.id)) {
            found.push(d);
        }
    };
    for name in x.stated().participants().elements() {
        add(w.dataset(name));
        let owned = w.service(name).and_then(|s| s.stated().datasets().as_ref());
        owned.into_iter().flatten().for_each(|d| add(w.dataset(d)));
    }
    for o in x.stated().operations().elements().filter_map(|o| w.operation(o)) {
        add(Some(o.dataset));
    }
    found
}

/// How long a row stays locked, ms: stated, else two rounds of the slowest participant's commit.
pub(super) fn hold<'a>(w: &'a System<'a>, x: &TransactionView<'a>, t: &mut Provenance) -> Option<f64> {
    if let Some(stated) = *x.stated().lock_hold_p99() {
        t.note(x.at.field("lock_hold_p99"), Origin::Stated, Shown::Ms(stated.get()));
        return Some(stated.get());
    }
    let mut slowest: Option<f64> = None;
    for d in parts(w, x) {
        // Among several regions, the default placement is only a guess.
        if w.stated().region().len() > 1 && d.replication().stated().placement().is_none() {
            t.missing.push(d.at.field("replication.placement"));
            return None;
        }
        match commit_of(w, &d, t) {
            Some(Ok(commit)) => slowest = Some(slowest.map_or(commit.ms, |s| s.max(commit.ms))),
            // The slowest participant is unknown.
            Some(Err(_)) => return None,
            None => {}
        }
    }
    slowest.map(|ms| 2.0 * ms).filter(|ms| *ms > 0.0)
}
