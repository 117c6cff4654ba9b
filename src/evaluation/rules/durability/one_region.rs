//! DUR-07: a multi-region design keeps all replicas in one region.

use crate::evaluation::rules::prelude::*;

rule!("DUR-07" "all-replicas-in-one-region" Error Justified Data, "a multi-region design keeps all replicas in one region", topic Replication, breaks [NoLoss]);

fn users<'a>(d: &DatasetView<'a>) -> impl Iterator<Item = ServiceView<'a>> {
    let id = *d.id;
    d.system().services().filter(move |s| s.stated().datasets().elements().any(|used| used.id == id))
}

/// Whether the design is for several regions: by its trigger, or because a service that uses the dataset runs in
/// several.
fn several_regions(w: &System<'_>, d: &DatasetView<'_>, t: &mut Provenance) -> bool {
    if *w.head().stated().trigger() == Some(Trigger::MultiRegion) {
        t.take(w.head().trigger());
        return true;
    }
    for s in users(d).filter(|s| s.stated().placement().is_some()) {
        let zones = s.zones(&mut Provenance::new()).unwrap_or_default();
        if zones.iter().any(|z| region_of(z) != region_of(&zones[0])) {
            t.take(s.placement());
            return true;
        }
    }
    false
}

/// Whether backups are frequent enough for the RPO.
fn backed_up(d: &DatasetView<'_>, rpo: Span) -> bool {
    let backup = d.stated().backup().as_ref().filter(|b| b.kind.is_some_and(|kind| kind != BackupKind::None));
    backup.and_then(|b| b.interval).is_some_and(|interval| interval.get() <= rpo.get())
}

/// A dataset with an RPO whose only copies are in one region, of several.
struct Confined {
    region: String,
    rpo: Span,
}

fn confined(d: &DatasetView<'_>) -> Option<Confined> {
    let w = d.system();
    // QUO-03 compares a stated loss of a region with the quorums.
    if w.stated().region().len() < 2 || w.failures().any(|f| *f.stated().mode() == Some(FailureMode::RegionLoss)) {
        return None;
    }
    let (Some(Or::A(rpo)), Some(r)) = (*d.stated().rpo(), d.stated().replication()) else { return None };
    let elsewhere =
        matches!(r.scheme, Some(Scheme::ExternalManaged | Scheme::Custom)) || r.learners.is_some_and(|n| n > 0);
    if elsewhere || backed_up(d, rpo) {
        return None;
    }
    let zones = w.zones_of(r.placement.as_ref()?);
    let region = region_of(zones.first()?);
    zones.iter().all(|zone| region_of(zone) == region).then(|| Confined { region: region.to_owned(), rpo })
}

/// The condition under which this rule does not apply to a dataset, where a placement that is not stated decides that.
pub(crate) fn open_condition(d: &DatasetView<'_>) -> Option<Phrase> {
    let region = Named(confined(d)?.region);
    let s = users(d).find(|s| s.stated().placement().is_none() && !s.is_external())?;
    Some(phrase!(
        "holds if the service {} runs only in {region}, like all replicas; state {}",
        s.id,
        s.at.field("placement")
    ))
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets() {
        let Some(Confined { region, rpo }) = confined(&d) else { continue };
        let mut t = out.trace();
        if !several_regions(w, &d, &mut t) {
            continue;
        }
        t.take(d.replication().placement());
        t.note(d.at.field("rpo"), Origin::Stated, Shown::Ms(rpo.get()));
        out.report(rule, &[&d.at], t, |finding| {
            let text = phrase!(
                "all replicas are in {}; losing this region loses all data, but the RPO is {rpo}",
                Named(&region)
            );
            let mut finding = finding.about(text).fields(["replication.placement", "rpo"]);
            if !w.stated().failure().contains_key("region-loss") {
                let row = table([("mode", "region_loss"), ("stance", "out_of_scope")]);
                let edits = vec![Edit::set("failure.region-loss", row)];
                finding = finding.fix(0, "state that the design does not cover the loss of a region", edits);
            }
            finding
                .set(1, "accept the loss: rpo = unbounded", "rpo", "unbounded")
                .advise("place replicas in other regions")
                .at_price("with an RPO of 0, each write waits for one of them")
        });
    }
}
