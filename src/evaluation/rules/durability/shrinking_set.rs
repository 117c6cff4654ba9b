//! DUR-04: the in-sync set can shrink to a single replica.

use crate::evaluation::rules::prelude::*;

rule!(
    "DUR-04" "in-sync-set-shrinks" Error Justified Data, "the in-sync set can shrink to a single replica", suppressed_by ["FLV-02"], topic InSyncSet, breaks [NoLoss],
    headline "{part} can lose acknowledged writes"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let mut t = out.trace();
    let dynamic = t.take(r.in_sync_set()) == Some(InSyncSet::Dynamic);
    let semisync = *r.stated().scheme() == Some(Scheme::SingleLeaderSemisync);
    if !dynamic && !semisync || *r.stated().scheme() == Some(Scheme::None) || !zero_rpo(d, &mut t) {
        return;
    }
    let mut wrong: Vec<(&str, FieldRef, Value)> = Vec::new();
    let (mut reasons, mut minimum) = (Vec::new(), out.trace());
    if dynamic {
        // A semi-synchronous scheme waits for k replicas and ignores acks.
        if !semisync && matches!(t.mention(r.acks()), Some(Or::A(_))) {
            reasons.push(out.trace());
            let words = "writes do not wait for all in-sync replicas";
            wrong.push((words, d.at.field("replication.acks"), "all".into()));
        }
        if minimum.take(r.in_sync_min()).is_some_and(|min| min < 2) {
            reasons.push(minimum);
            let words = "the in-sync set can shrink to one replica";
            wrong.push((words, d.at.field("replication.in_sync.min"), 2.into()));
        }
        if t.mention(r.unclean_election()) == Some(true) {
            reasons.push(out.trace());
            let words = "an out-of-sync replica can become leader";
            wrong.push((words, d.at.field("replication.unclean_election"), false.into()));
        }
    }
    if t.take(r.sync_degrade()) == Some(true) {
        reasons.push(out.trace());
        let words = "replication can fall back to asynchronous";
        wrong.push((words, d.at.field("replication.sync_degrade"), false.into()));
    }
    if wrong.is_empty() {
        return;
    }
    t.any_of(&reasons);
    out.report(rule, &[&d.at], t, |finding| {
        let words: Vec<&str> = wrong.iter().map(|(words, ..)| *words).collect_vec();
        let text = format!("{}; acknowledged writes can be lost, but the RPO is 0", words.join(", "));
        let edits = wrong.iter().map(|(_, at, value)| Edit::set(at.to_string(), value.clone())).collect_vec();
        wrong
            .iter()
            .fold(finding.about(text), |finding, (_, at, _)| finding.because(*at))
            .fields(["rpo"])
            .fix(1, "require two in-sync replicas, and reject writes otherwise", edits)
            .set(1, "accept the loss with an RPO of 10s", "rpo", "10s")
    });
}
