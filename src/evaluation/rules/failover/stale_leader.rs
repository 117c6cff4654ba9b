//! FLV-07: a new leader can serve stale reads.

use crate::evaluation::rules::prelude::*;

rule!("FLV-07" "new-leader-without-barrier" Warn Never Data, "a new leader can serve stale reads", topic StaleLeader, breaks [Consistency]);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    if r.term_start_barrier().value != Some(false) {
        return;
    }
    let mut t = out.trace();
    let scheme = t.take(r.scheme());
    // A custom scheme has a leader only if the read path is stated and names one.
    let led = scheme.is_some_and(|s| s.has_leader() || s == Scheme::Custom && r.read_path().stated());
    if !led || t.mention(r.n()).is_none_or(|n| n < 2) || t.take(r.failover_mode()) == Some(FailoverMode::None) {
        return;
    }
    let path = t.take(r.read_path());
    if !matches!(path, Some(ReadPath::LeaderLocal | ReadPath::LeaderLease | ReadPath::ReadIndex)) {
        return;
    }
    t.take(r.term_start_barrier());
    out.report(rule, &[&d.at], t, |finding| {
        finding
            .about("a new leader can serve stale reads until it has committed an entry in its own term")
            .fields(["replication.term_start_barrier", "replication.read_path"])
            .set(
                2,
                "commit an empty entry in the new term before the first read",
                "replication.term_start_barrier",
                true,
            )
            .advise("reject reads for one commit round after an election, and include it in the RTO")
    });
}
