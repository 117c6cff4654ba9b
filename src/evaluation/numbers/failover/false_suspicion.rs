//! D15: how often a failure detector suspects a healthy node.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::suspicion;

number! {
    "D15" "false-suspicion" "false suspicion rate", compute;
    formula "loss^m per window, m = timeout / heartbeat; phi accrual 10^-phi";
    assumes "message losses are independent; bursts of loss and process pauses make it worse";
    Lower "PHI";
    HEARTBEAT = "heartbeat" "false suspicion rate" Lower "How often the failure detector suspects a healthy node.";
    PHI = "phi" "false suspicion (phi)" Lower "Probability that the phi accrual detector suspects a healthy node.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let rows = w.stated().topology().as_ref().and_then(|t| t.rtt.as_ref());
    let loss = rows
        .into_iter()
        .flatten()
        .filter_map(|r| r.loss)
        .map(crate::model::brief::units::Quantity::get)
        .fold(0.0, f64::max);
    for d in w.datasets() {
        let r = d.replication();
        let mut t = w.trace();
        if !t.take(r.scheme()).is_some_and(Scheme::has_leader) {
            continue;
        }
        if loss > 0.0 {
            t.note(FieldRef::single("topology", "rtt"), Origin::Stated, Shown::Share(loss));
            let (Some(timeout), Some(beat)) = (t.num(r.election_timeout()), t.num(r.heartbeat())) else { continue };
            let found = suspicion::heartbeat(loss, timeout, beat);
            let rate = or_undefined(found.clone().map(|s| Amount::PerSecond(s.per_hour / 3600.0)));
            let f = out.push(&HEARTBEAT, &d.at, rate, &t);
            if let Ok(s) = found {
                f.tell(|| format!("requires {} consecutive lost heartbeats", s.heartbeats));
            }
        }
        if r.stated().failover().as_ref().is_some_and(|f| f.phi.is_some()) {
            let mut t = w.trace();
            let Some(phi) = t.take(r.failover_phi()) else { continue };
            let p = or_undefined(suspicion::phi(phi).map(Amount::Share));
            out.push(&PHI, &d.at, p, &t);
        }
    }
}
