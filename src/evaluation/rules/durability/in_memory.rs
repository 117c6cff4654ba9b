//! DUR-06: writes are acknowledged before they are on disk, and a tolerated failure erases the memory.

use super::{flushed, volatile_ack};
use crate::evaluation::rules::prelude::*;

rule!(
    "DUR-06" "acknowledged-from-memory" Error Justified Data, "writes are acknowledged before they are on disk", topic PowerFailure, breaks [NoLoss],
    headline "{part} can lose acknowledged writes"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(ack) = volatile_ack(d) else { return };
    let (place, Some(level)) = (ack.at, t.take(ack)) else { return };
    let mut erasing = vec![FailureMode::PowerLoss, FailureMode::OsCrash];
    if matches!(level, AckLevel::LeaderMem | AckLevel::KMem) {
        erasing.push(FailureMode::ProcessCrash);
    }
    erasing.retain(|m| d.system().tolerates(*m, &d.at));
    let (Some(mode), true) = (erasing.first(), zero_rpo(d, &mut t)) else { return };
    let r = d.replication();
    let fixed = t.take(r.in_sync_set()) == Some(InSyncSet::Fixed);
    // MET-02 reports a `rejoin` that is not stated; here it counts as an immediate vote.
    if fixed && *r.stated().rejoin() == Some(Rejoin::CatchUpBeforeVote) {
        return;
    }
    for m in &erasing {
        t.take(d.system().stance_on(*m, &d.at));
    }
    if r.stated().rejoin().is_some() {
        t.take(r.rejoin());
    }
    out.report(rule, &[&d.at], t, |finding| {
        let failure = match mode {
            FailureMode::PowerLoss => "a power failure",
            FailureMode::OsCrash => "an OS crash",
            _ => "a process crash",
        };
        let text =
            format!("writes are acknowledged before they are on disk; {failure} can lose them, but the RPO is 0");
        let mut finding = finding.about(text).because(place).fields(["rpo"]).fix(
            1,
            "flush to disk before acknowledging",
            vec![Edit::set(place.to_string(), flushed(level))],
        );
        if r.scheme().value.is_some_and(Scheme::is_consensus) {
            let mut edits = vec![set(&d.at, "replication.rejoin", "catch_up_before_vote")];
            if !fixed {
                edits.push(set(&d.at, "replication.in_sync.set", "fixed"));
            }
            finding = finding.fix(2, "let replicas vote only after they have caught up (may block writes)", edits);
        }
        finding.set(1, "accept the loss with an RPO of 5s", "rpo", "5s")
    });
}
