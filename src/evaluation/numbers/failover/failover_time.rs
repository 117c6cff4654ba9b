//! D14: the time until writes continue under a new leader.

use super::takeover::takeover;
use crate::evaluation::numbers::prelude::*;

number! {
    "D14" "failover-time" "failover time", compute;
    formula "detection (timeout drawn in [T, 2T) and counted in ticks, less the age of the last heartbeat) + vote RTT + catch-up + rediscovery";
    assumes "a single crash failure; the remaining voters can reach each other; a majority has the log";
    Estimate "RAFT, ETCDTUNE";
    MEAN = "mean" "mean failover time" Lower "Mean time until writes continue under a new leader.";
    LONGEST = "longest" "maximum failover time" Lower "Longest failover if the first election succeeds.";
    DNS = "dns" "failover time with DNS TTL" Lower "Maximum failover time plus the DNS TTL, during which clients may still use the old address.";
}

fn compute(d: &DatasetView<'_>, out: &mut Figures) {
    let w = d.system();
    let mut t = w.trace();
    let Some(found) = takeover(w, d, &mut t) else { return };
    let target = match *d.stated().rto() {
        Some(Or::A(rto)) => Some(Amount::Ms(rto.get())),
        _ => None,
    };
    let mean = found.clone().map_or_else(Amount::Undefined, |x| Amount::Ms(x.mean));
    let f = out.push(&MEAN, &d.at, mean, &t);
    if let Ok(x) = &found
        && x.split > 0.001
    {
        f.tell(|| format!("{:.1}% of elections split the vote and are repeated", x.split * 100.0));
    }
    let longest = found.clone().map_or_else(Amount::Undefined, |x| Amount::Ms(x.longest));
    let f = out.push(&LONGEST, &d.at, longest, &t);
    f.aim(target.clone());
    if found.as_ref().is_ok_and(|x| x.split > 0.001) {
        f.say("if the first election succeeds");
    }
    if let (Ok(x), true) = (found, d.replication().spans_regions())
        && t.take(w.topology().traffic_steering_kind()) == Some(TrafficSteeringKind::Dns)
        && let Some(ttl) = t.num(w.topology().traffic_steering_ttl())
    {
        let f = out.push(&DNS, &d.at, Amount::Ms(x.longest + ttl), &t);
        // Clients that follow the leader need no DNS, so the RTO includes the TTL only where steering is stated.
        let steered = w.stated().topology().as_ref().is_some_and(|x| x.traffic_steering.is_some());
        f.aim(target.filter(|_| steered)).say("clients may cache the old address until the DNS TTL expires");
    }
}
