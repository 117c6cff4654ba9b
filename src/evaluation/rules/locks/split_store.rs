//! LCK-08: both sides of a partition can grant the lock.

use super::{for_correctness, for_efficiency};
use crate::evaluation::rules::prelude::*;

rule!("LCK-08" "lock-store-splits" Error Never Data, "both sides of a partition can grant the lock", topic TwoHolders, breaks [Exclusion, Partition]);

/// Why a dataset can grant a lock to two holders; None if it cannot or if its scheme is not stated.
fn granted_twice(d: &DatasetView<'_>, t: &mut Provenance) -> Option<&'static str> {
    let scheme = (*d.replication().stated().scheme())?;
    if scheme == Scheme::LeaderlessQuorum {
        return Some("replicas accept writes without a leader");
    }
    claims::forks(scheme, d, t)
}

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(provider) = t.mention(l.provider()) else { return };
    if !for_correctness(l, &mut t) {
        return;
    }
    let store = l.stated().store().as_ref().and_then(|d| l.system().dataset(d));
    // A described store decides; without one the kind of provider does.
    let described = match store.filter(|d| d.replication().stated().scheme().is_some()) {
        Some(d) => {
            let Some(why) = granted_twice(&d, &mut t) else { return };
            if t.take(d.replication().scheme()).is_none() {
                return;
            }
            Some((d, why))
        }
        None if matches!(provider, LockProvider::DataGrid | LockProvider::BrokerQueue) => {
            t.take(l.provider()).and(None)
        }
        None => return,
    };
    out.report(rule, &[&l.at], t, |finding| {
        let text = match described {
            Some((d, why)) => phrase!("{}: two clients can hold the lock, because in {} {why}", l.id, d.id),
            None => {
                phrase!(
                    "{} is stored in a {}, so both sides of a network partition can grant it",
                    l.id,
                    provider.in_prose()
                )
            }
        };
        let mut edits = vec![set(&l.at, "provider", "consensus_kv")];
        if l.stated().store().is_some() {
            edits.push(Edit::unset(l.at.field("store").to_string()));
        }
        finding
            .says(text)
            .fields(["provider", "purpose"])
            .fix(1, "declare it an efficiency lock, if two concurrent holders are harmless", for_efficiency(l))
            .fix(2, "keep the lock in a store that requires a majority", edits)
    });
}
