//! D52: the failures that a set of in-sync replicas tolerates.

use super::target::losses_assumed;
use crate::evaluation::numbers::prelude::*;
use crate::formulas::consensus;

number! {
    "D52" "in-sync-tolerance" "in-sync set tolerance", compute;
    formula "writes continue after RF - minISR failures; acknowledged data survives minISR - 1";
    assumes "acks = all; only in-sync replicas can become leader";
    Exact "KAFKADOC";
    WRITES = "writes" "ISR write tolerance" Higher "Replicas that can fail while writes with acks=all still succeed.";
    DATA = "data" "ISR data-loss tolerance" Higher "Replicas that can fail without losing acknowledged writes.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let r = d.replication();
    let set = r.stated().in_sync().as_ref();
    if set.and_then(|s| s.set) != Some(InSyncSet::Dynamic) && set.and_then(|s| s.min).is_none() {
        return;
    }
    let mut t = d.system().trace();
    t.take(r.in_sync_set());
    let small = |x: Option<u64>| x.and_then(|x| u32::try_from(x).ok());
    let (Some(n), Some(least)) = (small(t.take(r.n())), small(t.take(r.in_sync_min()))) else { return };
    let Some(unclean) = t.take(r.unclean_election()) else { return };
    // The minimum binds only writes that wait for all replicas in sync.
    let few = r.acks().stated().then(|| t.take(r.acks())).flatten();
    let least = match few {
        Some(Or::A(acks)) => small(Some(acks)).unwrap_or(1).clamp(1, n),
        _ => least,
    };
    let found = consensus::log_tolerance(n, least, unclean);
    let writes = or_undefined(found.clone().map(|x| Amount::Count(f64::from(x.write_available))));
    let target = losses_assumed(d.system(), d);
    out.push(&WRITES, &d.at, writes, &t).aim(target.clone());
    // A minimum of connected replicas does not make them hold a write.
    if *r.stated().scheme() == Some(Scheme::SingleLeaderAsync) {
        return;
    }
    let data = or_undefined(found.map(|x| Amount::Count(f64::from(x.data_safe))));
    let f = out.push(&DATA, &d.at, data, &t);
    f.aim(target);
    if unclean {
        f.say("unclean leader election may promote a replica outside the ISR and discard acknowledged writes");
    }
}
