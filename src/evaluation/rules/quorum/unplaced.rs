//! Placements that name fewer zones than there are replicas. Part of QUO-04: whether a zone loss removes the quorum is
//! then unknown.

use super::place::{quorums_of, regions, survives};
use super::tolerated;
use crate::evaluation::rules::prelude::*;
use crate::model::system::replicas::Quorums;

/// A dataset with an incomplete placement, and the zone loss that it should tolerate.
struct Case<'a> {
    dataset: DatasetView<'a>,
    /// The stated zones.
    named: Vec<String>,
    /// Number of replicas.
    copies: u64,
    failure: Option<FailureView<'a>>,
    quorums: Option<Quorums>,
}

impl Case<'_> {
    /// Whether replicas in these zones tolerate the loss of one, if they should.
    fn survives(&self, zones: &[String]) -> bool {
        self.quorums.as_ref().is_none_or(|quorums| survives(quorums, zones, self.failure.as_ref()))
    }

    /// A zone for each replica: round-robin over the stated zones or, if that does not survive, over all zones.
    fn complete(&self, w: &System<'_>) -> Option<Vec<String>> {
        let size = usize::try_from(self.copies).ok()?;
        let mut all = self.named.clone();
        all.extend(regions(w).into_iter().flatten().filter(|z| !self.named.contains(z)));
        let in_turn = |zones: &[String]| zones.iter().cycle().take(size).cloned().collect_vec();
        [in_turn(&self.named), in_turn(&all)].into_iter().find(|zones| zones.len() == size && self.survives(zones))
    }

    /// The number of voters for one replica in each stated zone, if no quorum is stated and the dataset then survives.
    fn fewer(&self, scheme: Scheme) -> Option<u64> {
        let r = self.dataset.replication().stated();
        let zones = self.named.len() as u64;
        let witnesses = if scheme.is_consensus() { r.witnesses().unwrap_or(0) } else { 0 };
        let counted = r.w().is_some() || r.r().is_some() || r.election_quorum().is_some();
        let need = if scheme.is_single_leader() { 1 } else { majority(zones) };
        let fewer = Quorums::counted(zones, need, self.dataset.at);
        let fits = survives(&fewer, &self.named, self.failure.as_ref());
        (!counted && zones > witnesses && fits).then(|| zones - witnesses)
    }
}

pub(super) fn unplaced(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for d in w.datasets() {
        let r = d.replication();
        let Some(why) = r.placement_short() else { continue };
        let mut t = out.trace();
        let (scheme, copies, stated) = (t.take(r.scheme()), t.take(r.n()), t.take(r.placement()));
        let (Some(scheme), Some(copies), Some(stated)) = (scheme, copies, stated) else { continue };
        let case = Case {
            named: w.zones_of(&stated).iter().map(ToString::to_string).collect_vec(),
            copies,
            failure: tolerated(w, FailureMode::ZoneLoss, &d.at, &mut Provenance::new()),
            quorums: quorums_of(&d),
            dataset: d.clone(),
        };
        // The named zones alone already cause a finding.
        if !case.survives(&case.named) {
            continue;
        }
        t.wait_for(d.at.field("replication.placement"));
        out.report(rule, &[&d.at], t, |finding| {
            let finding = finding
                .condition("the other replicas share a zone with these")
                .about(format!("{why}, so its availability and commit latency cannot be calculated"))
                .fields(["replication.placement"]);
            mended(w, finding, &case, scheme)
        });
    }
}

fn mended(w: &System<'_>, finding: Finding, case: &Case<'_>, scheme: Scheme) -> Finding {
    let at = &case.dataset.at;
    let field = if scheme.is_consensus() { "replication.voters" } else { "replication.n" };
    let mut finding = finding.because(at.field(field));
    if let Some(zones) = case.complete(w) {
        let words = format!("state the placement of all {}: {}", case.copies, zones.join(", "));
        let places = Value::Array(zones.iter().map(|z| Value::from(z.as_str())).collect_vec());
        finding = finding.fix(0, words, vec![Edit::set(at.field("replication.placement").to_string(), places)]);
    }
    if let Some(fewer) = case.fewer(scheme).and_then(|n| i64::try_from(n).ok()) {
        finding = finding.fix(1, format!("use as many replicas as zones: {fewer}"), vec![set(at, field, fewer)]);
    }
    finding
}
