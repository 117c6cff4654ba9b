//! PRM-03: a replica is in a region in which its data may not be stored.

use crate::evaluation::rules::prelude::*;
use crate::model::brief::refs::{Ref, ToRegion};

rule!("PRM-03" "replica-outside-its-regions" Error Justified Data, "data is stored in a region that is not allowed", topic Replication, breaks [Residency]);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let Some(Or::A(residency)) = d.stated().residency() else { return };
    let (w, mut t) = (d.system(), out.trace());
    let lists = |regions: &Option<Vec<Ref<ToRegion>>>, zone: &str| regions.elements().any(|r| **r == *region_of(zone));
    let allowed =
        |zone: &str| !lists(&residency.deny, zone) && (residency.allow.is_none() || lists(&residency.allow, zone));
    let zones = w.zones_of(&t.take(d.replication().placement()).unwrap_or_default());
    let Some(outside) = zones.iter().find(|zone| !allowed(zone)) else { return };
    t.note(d.at.field("residency"), Origin::Stated, Shown::Text(format!("not {}", region_of(outside)).into()));
    out.report(rule, &[&d.at], t, |finding| {
        let finding = finding
            .about(phrase!(
                "a replica is in {outside}, but the data may not be stored in {}",
                Named(region_of(outside))
            ))
            .fields(["replication.placement", "residency"])
            .condition(phrase!("a replica is in {}", Named(region_of(outside))));
        let regions = crate::evaluation::rules::quorum::place::regions(w);
        let inside: Vec<Vec<String>> =
            regions.into_iter().filter(|zones| zones.first().is_some_and(|z| allowed(z))).collect_vec();
        let moved = crate::evaluation::rules::quorum::place::round_robin(&inside, zones.len());
        if moved.is_empty() {
            return finding.advise("add an allowed region, and move the replicas there");
        }
        let mut edits = vec![set(
            &d.at,
            "replication.placement",
            Value::Array(moved.iter().map(|z| z.as_str().into()).collect_vec()),
        )];
        if d.replication().stated().leader_home().as_ref().is_some_and(|home| !moved.contains(&home.to_string())) {
            edits.push(Edit::unset(d.at.field("replication.leader_home").to_string()));
        }
        finding.fix(3, format!("keep the replicas in {}", moved.join(", ")), edits)
    });
}
