//! CON-07: a session token without an epoch is ambiguous after a failover.

use crate::evaluation::rules::prelude::*;

rule!("CON-07" "session-token-without-epoch" Warn Justified Data, "session tokens are ambiguous after a failover", topic Consistency, breaks [Consistency]);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let r = d.replication();
    let own = d.operations().find(|o| o.session_token().value == Some(ReplicationSessionToken::Index));
    let (token, at) = match &own {
        _ if r.session_token().value == Some(ReplicationSessionToken::Index) => (r.session_token(), &d.at),
        Some(o) => (o.session_token(), &o.at),
        None => return,
    };
    t.take(token);
    if can_lose(d, &mut t).is_none() {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let text = "after a failover that loses writes, the index in a session token can identify another write";
        finding
            .about(text)
            .because(at.field("replication.session_token"))
            .fields(["replication.scheme"])
            .fix(2, "add the term to the token", vec![set(at, "replication.session_token", "epoch_index")])
            .at_price("if it differs, read from the leader")
    });
}
