//! The effect of a world on the work that a lock protects.

use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Served, Slowdown};

/// The locks whose store takes no writes, so that no holder can renew its lease.
pub(super) fn lost(w: &System<'_>, result: &Served) -> Vec<Phrase> {
    let mut all = Vec::new();
    for lock in w.locks() {
        let Some((store, part)) = store_of(&lock) else { continue };
        let condition = result.state.conditions[part];
        let is_out = condition.stop.is_some() || condition.only_reads || condition.slow == Some(Slowdown::Hang);
        if is_out && let Some(Or::A(ttl)) = lock.stated().ttl() {
            all.push(phrase!("within {ttl} no client holds the lock {} of {store}, and its work stops", lock.id));
        }
    }
    all
}

/// The locks that a lost instance can hold, and that only their expiry frees.
pub(super) fn orphaned(w: &System<'_>, result: &Served) -> Vec<Phrase> {
    let mut all = Vec::new();
    for lock in w.locks() {
        let Some((store, part)) = store_of(&lock) else { continue };
        let mut holders = w.calls_to(&store).filter_map(|call| w.network().part(&call.caller()?.at));
        let loses_holder = holders.any(|holder| result.state.conditions[holder].left < 1.0);
        if !loses_holder || result.state.conditions[part].stop.is_some() {
            continue;
        }
        let time = match lock.stated().ttl() {
            Some(Or::A(ttl)) => {
                phrase!("for up to {}", show_ms(ttl.get() + lock.stated().lock_delay().map_or(0.0, Span::get)))
            }
            _ if lock.outlives_its_holder() => "until a person releases it".into(),
            _ => continue,
        };
        all.push(phrase!("if a lost instance holds the lock {}, its work stops {time}", lock.id));
    }
    all
}

/// The name of the dataset that holds a lock, and its place in the network.
fn store_of(lock: &LockView<'_>) -> Option<(Id, usize)> {
    let w = lock.system();
    let store = w.dataset(lock.stated().store().as_ref()?)?;
    Some((*store.id, w.network().part(&store.at)?))
}
