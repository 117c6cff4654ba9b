//! CON-02: linearizability is claimed for replication that can lose or fork writes.

use crate::evaluation::rules::prelude::*;

rule!(
    "CON-02" "linearizable-on-losing-scheme" Error Never Data, "a linearizable operation can lose or fork writes", topic MissedWrites, breaks [Consistency],
    headline "{part} can miss acknowledged writes"
);

fn check(rule: &'static Rule, o: &OperationView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let Some(claim) = t.take(o.claimed()).filter(Consistency::linearizable) else { return };
    let Some(scheme) = t.take(o.scheme()) else { return };
    let forked = forks(scheme, &o.dataset, &mut t);
    let lags = scheme == Scheme::MultiLeaderCertified
        && looks(o)
        && t.take(o.read_path()).is_some_and(|path| from_copy(path) || path == ReadPath::LeaderLocal);
    let Some(why) = forked.or(lags.then_some("a site responds before it has applied the writes of the others")) else {
        return;
    };
    out.report(rule, &[&o.at], t, |finding| {
        let own = o.stated().replication().as_ref().is_some_and(|x| x.scheme.is_some());
        let at = if own { &o.at } else { &o.dataset.at };
        let mut finding = finding
            .says(format!("{} claims {}, but {why} ({})", named(o), claim.in_prose(), scheme.in_prose()))
            .because(at.field("replication.scheme"))
            .fields(["consistency"]);
        if scheme.is_single_leader() {
            let r = o.dataset.replication().at;
            for field in ["replication.failover.promote_rule", "replication.failover.fence_old"] {
                finding = finding.because(r.field(field));
            }
            let mut edits = vec![
                set(&r, "replication.failover.promote_rule", "most_advanced_after_fence"),
                set(&r, "replication.failover.fence_old", true),
            ];
            let mut words = "fence the old leader, then promote the most up-to-date replica";
            if scheme == Scheme::SingleLeaderAsync {
                edits.insert(0, set(at, "replication.scheme", "single_leader_semisync"));
                words = "use semi-synchronous replication; fence, then promote the most up-to-date replica";
            }
            finding = finding.fix(1, words, edits).fix(
                1,
                "disable failover: the dataset is down until the leader is repaired",
                vec![set(&r, "replication.failover.mode", "none")],
            );
        } else if forked.is_none() {
            finding = super::latest(finding, o);
        } else {
            finding =
                finding.set(2, "use a consensus protocol for this operation", "replication.scheme", "consensus_raft");
        }
        finding.set(2, "claim eventual consistency", "consistency", "eventual")
    });
}
