//! DUR-01: a power failure can lose acknowledged writes.

use super::{flushed, volatile_ack};
use crate::evaluation::rules::prelude::*;

rule!(
    "DUR-01" "power-loss-loses-writes" Error Justified Data, "a power failure can lose acknowledged writes", suppressed_by ["DUR-06"], topic PowerFailure, breaks [NoLoss],
    headline "{part} can lose acknowledged writes"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let w = d.system();
    let mut t = out.trace();
    let Some(ack) = volatile_ack(d) else { return };
    let (place, Some(level)) = (ack.at, t.take(ack)) else { return };
    let tolerated = [FailureMode::PowerLoss, FailureMode::ZoneLoss].into_iter().find(|m| w.tolerates(*m, &d.at));
    let (Some(mode), true) = (tolerated, zero_rpo(d, &mut t)) else { return };
    t.take(w.stance_on(mode, &d.at));
    let Some(Ok(mut zones)) = out.needed(d.replication().zones(&mut t), rule, &d.at, &t) else { return };
    let replicas = zones.len();
    zones.sort_unstable();
    zones.dedup();
    let [zone] = zones.as_slice() else { return };
    out.report(rule, &[&d.at], t, |finding| {
        let finding = finding
            .about(phrase!(
                "a power failure in {zone} can erase acknowledged writes from all replicas, but the RPO is 0"
            ))
            .because(place)
            .fields(["replication.placement"])
            .fix(1, "flush to disk before acknowledging", vec![Edit::set(place.to_string(), flushed(level))])
            .set(1, "accept the loss with an RPO of 5s", "rpo", "5s");
        let all: Vec<String> =
            w.stated().region().iter().flat_map(|(r, x)| x.zone.keys().map(move |z| format!("{r}/{z}"))).collect_vec();
        if all.len() < 2 || replicas < 2 {
            return finding;
        }
        let spread = all.iter().cycle().take(replicas).map(|z| Value::from(z.as_str())).collect_vec();
        finding.set(3, "place replicas in several zones", "replication.placement", Value::Array(spread))
    });
}
