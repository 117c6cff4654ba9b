//! OVL-17: the replicas of a dataset cannot handle its load.

use crate::evaluation::rules::prelude::*;
use crate::model::system::load::exceeds;

rule!("OVL-17" "replicas-overloaded" Error Justified Overload, "the replicas cannot handle the peak load", reads ["D57"], topic Protection, breaks [Load],
    headline "the replicas of {part} cannot handle the peak load");

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for f in out.figures_of(rule, "D57", "capacity").collect_vec() {
        let (Some(most), Some(load)) = (f.amount.number(), f.target.as_ref().and_then(Amount::number)) else {
            continue;
        };
        let Some(node) = w.topology().node_capacity_rps().value.filter(|_| exceeds(load, most)) else { continue };
        let mut t = f.trace.clone();
        // No mix of reads and writes helps a load that exceeds all replicas together.
        let replicas = f.at.id.and_then(|id| w.dataset(&id)).map(|d| d.replication().n()).filter(Known::stated);
        if replicas.and_then(|n| n.value).is_some_and(|n| load > n as f64 * node.get()) {
            t = out.trace();
            t.mention_all(&f.trace);
        }
        out.report(rule, &[&f.at], t, |finding| {
            let (field, need) = (
                FieldRef::single("topology", "node_capacity.rps"),
                per_s_at_least(node.get() * load / most / super::PLANNED),
            );
            finding
                .about(format!("{} arrive at the peak, but its quorums handle at most {}", per_s(load), per_s(most)))
                .because(field)
                .condition(format!(
                    "its quorums handle less than {} with the real mix of reads and writes",
                    per_s(load)
                ))
                .fix(3, format!("use nodes that handle {need}"), vec![Edit::set(field.to_string(), need)])
                .advise("split the dataset into shards, or cache its reads")
        });
    }
}
