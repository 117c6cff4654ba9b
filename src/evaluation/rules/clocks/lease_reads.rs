//! CLK-02: lease reads rely on unbounded clock drift or pauses.

use crate::evaluation::rules::prelude::*;

rule!("CLK-02" "lease-read-without-bound" Warn Justified Data, "lease reads rely on unbounded clock drift or pauses", topic Clocks, breaks [Consistency]);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let mut t = out.trace();
    let whole = r.read_path().value == Some(ReadPath::LeaderLease)
        || (*r.stated().read_path() == Some(ReadPath::LeaderLocal)
            && r.stated().leader_lease().is_some_and(|l| l.get() > 0.0));
    let own = d
        .operations()
        .filter(|o| o.stated().replication().as_ref().is_some_and(|x| x.read_path == Some(ReadPath::LeaderLease)))
        .collect_vec();
    if !whole && own.is_empty() {
        return;
    }
    if whole {
        t.take(r.read_path());
    }
    for o in &own {
        t.take(o.read_path());
    }
    let clock = d.system().clock();
    let (Some(drift), Some(pause), Some(recheck)) =
        (t.mention(clock.drift()), t.take(clock.max_pause()), t.take(r.lease_recheck_after_read()))
    else {
        return;
    };
    let drifts = matches!(drift, Or::B(_));
    let pauses = matches!(pause, Or::B(_)) && !recheck && !r.lease_by_clock();
    let unbounded = match (drifts, pauses) {
        (true, true) => "clock drift and pauses",
        (true, false) => "clock drift",
        (false, true) => "pauses",
        (false, false) => return,
    };
    out.report(rule, &[&d.at], t, |mut finding| {
        finding =
            finding.about(format!("with unbounded {unbounded}, a leader can answer reads after its lease has expired"));
        if pauses {
            finding = finding.fields(["replication.lease_recheck_after_read"]);
            finding = finding.because(FieldRef::single("clock", "max_pause"));
        }
        if drifts {
            finding = finding.because(FieldRef::single("clock", "drift"));
        } else {
            let check = vec![set(&d.at, "replication.lease_recheck_after_read", true)];
            finding = finding.fix(2, "check the lease again after reading the value", check);
        }
        if !r.scheme().value.is_some_and(Scheme::is_consensus) {
            return finding.advise("read from the leader only while it can reach a majority");
        }
        let places = whole.then_some(&d.at).into_iter().chain(own.iter().map(|o| &o.at));
        let index = places.map(|at| set(at, "replication.read_path", "read_index")).collect_vec();
        finding.fix(1, "confirm leadership with a quorum before each read", index)
    });
}
