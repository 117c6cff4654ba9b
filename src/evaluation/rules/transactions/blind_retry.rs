//! TXN-08: automatic retries resend writes based on stale reads.

use crate::evaluation::rules::prelude::*;

rule!("TXN-08" "blind-transaction-retry" Error Never Data, "automatic retries resend writes based on stale reads", topic Transactions, breaks [Consistency, Invariant]);

/// Whether a level is snapshot isolation or stronger.
fn snapshot_or_stronger(claim: &Consistency) -> bool {
    matches!(
        claim,
        Consistency::Level(
            Level::StrictSerializable | Level::StrongSessionSerializable | Level::Serializable | Level::Snapshot
        )
    )
}

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    if *x.stated().auto_retry() != Some(TransactionAutoRetry::Blind) {
        return;
    }
    let mut t = out.trace();
    t.take(x.auto_retry());
    if out.needed(t.take(x.operations()), rule, &x.at, &t).is_none() {
        return;
    }
    let claims = x.carried().into_iter().map(|o| (named(&o), o.claimed()));
    let Some((operation, claim)) = claims.filter(|(_, c)| c.value.as_ref().is_some_and(snapshot_or_stronger)).last()
    else {
        return;
    };
    let at = claim.at;
    let Some(level) = t.take(claim) else { return };
    out.report(rule, &[&x.at], t, |finding| {
        finding
            .says(phrase!(
                "{} retries writes without repeating the reads; this can lose updates, but {operation} requires {level}",
                x.id
            ))
            .fields(["auto_retry"])
            .because(at)
            .set(1, "return the conflict to the caller", "auto_retry", "none")
            .set(2, "rerun the whole transaction, including its reads", "auto_retry", "rerun")
    });
}
