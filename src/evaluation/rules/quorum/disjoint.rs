//! QUO-01: the write quorum and the election quorum may not overlap.

use super::majorities;
use crate::evaluation::rules::prelude::*;

rule!(
    "QUO-01" "quorums-do-not-meet" Error Never Data, "the write and election quorums may not overlap", topic Elections, breaks [NoLoss, Consistency],
    headline "{part} can lose acknowledged writes"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = d.replication();
    let Some(scheme) = t.take(r.scheme()) else { return };
    if !scheme.is_consensus() || r.stated().quorum().is_some() {
        return;
    }
    let (Some(n), Some(commit), Some(elect)) = (t.take(r.n()), t.take(r.w()), t.take(r.election_quorum())) else {
        out.unjudged(rule, std::slice::from_ref(&d.at), &t);
        return;
    };
    let apart = commit + elect <= n;
    // In Multi-Paxos, each ballot belongs to one proposer.
    let two_leaders = 2 * elect <= n && scheme != Scheme::ConsensusMultipaxos;
    let honest = 2 * n / 3 + 1;
    let byzantine = scheme == Scheme::ConsensusBft && commit < honest;
    if !(apart || two_leaders || byzantine) {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let mut why = Vec::new();
        if apart {
            why.push(format!(
                "a new leader can lack acknowledged writes (write quorum {commit}, election quorum {elect}, {n} voters)"
            ));
        }
        if two_leaders {
            why.push(format!("{elect} of {n} votes can elect two leaders in one term"));
        }
        if byzantine {
            why.push(format!("byzantine faults require a write quorum of {honest} of {n}, not {commit}"));
        }
        let mut finding = finding.about(why.join("; ")).fields(["replication.election_quorum", "replication.w"]);
        // A product elects by majority, and more votes than that would stop elections.
        let writes = (n + 1).saturating_sub(elect);
        if apart && (d.stated().product().is_some() || r.stated().witnesses().is_some_and(|n| n > 0)) {
            let words = format!("acknowledge a write after {writes} replicas have it");
            return finding.set(1, words, "replication.w", whole(writes));
        }
        let need = (n + 1).saturating_sub(commit).max(majority(n)).min(n);
        if scheme != Scheme::ConsensusBft {
            finding =
                finding.set(1, format!("use an election quorum of {need}"), "replication.election_quorum", whole(need));
        }
        let both = if scheme == Scheme::ConsensusBft { honest } else { majority(n) };
        finding.fix(1, "remove both settings", majorities(d)).at_price(phrase!("the default is {both} of {n}"))
    });
}
