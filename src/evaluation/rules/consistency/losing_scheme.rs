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

    if o.scheme().origin != Origin::Stated && o.dataset.replication().may_be_one_instance() {
        t.wait_for(o.dataset.at.field("replication.n"));
    }
    out.report(rule, &[&o.at], t, |finding| {
        let own = o.stated().replication().as_ref().is_some_and(|x| x.scheme.is_some());
        let at = if own { &o.at } else { &o.dataset.at };
        let mut finding = finding
            .says(phrase!("{} claims {}, but {why}", named(o), claim.as_noun()))
            .because(at.field("replication.scheme"))
            .fields(["consistency"]);
        if scheme.is_single_leader() {
            let r = o.dataset.replication().at;
            for field in ["replication.failover.promote_rule", "replication.failover.fence_old"] {
                finding = finding.because(r.field(field));
            }
            finding = if own && scheme == Scheme::SingleLeaderAsync {
                let waits = vec![set(at, "replication.scheme", "single_leader_semisync")];
                let edits = [waits, o.dataset.synchronous_writes(1), o.dataset.safe_promotion()].concat();
                finding.fix(1, field_names::edits_in_words(&edits), edits)
            } else {
                keep_writes(finding, &o.dataset, 1)
            };
            finding = finding.fix(
                1,
                "disable failover: the dataset is down until the leader is repaired",
                vec![set(&r, "replication.failover.mode", "none")],
            );
        } else if forked.is_none() {
            finding = super::latest(finding, o);
        } else if o.dataset.has_known_product() {
            finding = finding
                .advise("send all reads and writes of an item to one site")
                .at_price("they stop while it is down");
        } else {
            finding =
                finding.set(2, "use a consensus protocol for this operation", "replication.scheme", "consensus_raft");
        }
        finding.set(2, "claim eventual consistency", "consistency", "eventual")
    });
}
