//! FLV-10: the election ignores which node has the acknowledged writes.

use crate::evaluation::rules::prelude::*;

rule!(
    "FLV-10" "vote-ignores-the-log" Error Never Data, "the election ignores which node has the acknowledged writes", topic Elections, breaks [NoLoss, Consistency],
    headline "{part} can lose acknowledged writes"
);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let mut t = out.trace();
    let Some(vote) = t.take(r.vote_rule()).filter(|v| *v != VoteRule::TermIndex) else { return };
    let led = t.take(r.scheme()).is_some_and(Scheme::has_leader);
    if !led
        || t.mention(r.n()).is_none_or(|n| n < 2)
        || t.take(r.failover_mode()) != Some(FailoverMode::Auto)
        || t.take(r.failover_promote_rule()) != Some(PromoteRule::MajorityElection)
    {
        return;
    }
    let (claim, at) = if zero_rpo(d, &mut t) {
        ("the RPO is 0".to_owned(), d.at.field("rpo"))
    } else {
        let strict = d.operations().find(|o| o.claimed().value.is_some_and(|c| c.linearizable()));
        let Some(o) = strict else { return };
        t.take(o.claimed());
        (format!("{} is linearizable", named(&o)), o.at.field("consistency"))
    };
    out.report(rule, &[&d.at], t, |finding| {
        let winner = match vote {
            VoteRule::Clock => "the node with the latest clock",
            VoteRule::Priority => "the preferred node",
            _ => "any node",
        };
        finding
            .about(format!("{claim}, but {winner} can win an election without the acknowledged writes"))
            .fields(["replication.vote_rule"])
            .because(at)
            .set(1, "compare (term, index) in elections", "replication.vote_rule", "term_index")
            .set(1, "promote manually after comparing log positions", "replication.failover.mode", "manual")
    });
}
