//! TXN-09: a late commit or abort can affect the next transaction.

use crate::evaluation::rules::prelude::*;

rule!("TXN-09" "commit-marker-not-tied" Error Never Data, "a late commit or abort can affect the next transaction", topic Transactions, breaks [Atomicity]);

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    let loose = matches!(
        *x.stated().marker_fence(),
        Some(TransactionMarkerFence::None | TransactionMarkerFence::EpochPerSession)
    );
    if !loose {
        return;
    }
    let mut t = out.trace();
    let (mut several, mut retried) = (out.trace(), out.trace());
    let (Some(_), Some(links)) = (t.take(x.marker_fence()), several.take(x.connections())) else { return };
    let mine = |c: &CallView<'_>| {
        c.stated().operations().elements().any(|o| x.stated().operations().elements().any(|mine| mine.id == o.id))
    };
    let carriers = x.system().calls().filter(mine).collect_vec();
    let retrying = carriers.iter().filter(|c| c.retries()).collect_vec();
    for c in &retrying {
        c.take_attempts(&mut retried);
    }
    if links != TransactionConnections::Several && retrying.is_empty() {
        if carriers.is_empty() {
            t.missing.push(x.at.field("operations"));
            out.unjudged(rule, std::slice::from_ref(&x.at), &t);
        }
        return;
    }
    let reasons =
        [(links == TransactionConnections::Several).then_some(&several), (!retrying.is_empty()).then_some(&retried)];
    t.any_of(reasons.into_iter().flatten());
    out.report(rule, &[&x.at], t, |finding| {
        let mut in_order: Vec<Edit> = vec![set(&x.at, "connections", "one")];
        in_order.extend(retrying.iter().map(|c| set(&c.at, "attempts", 1)));
        finding
            .about("a delayed commit or abort can apply to the next transaction, because it does not identify its own")
            .fields(["marker_fence", "connections"])
            .fix(1, "use one connection and one attempt, so that commits and aborts stay in order", in_order)
            .set(2, "use a new epoch for every transaction", "marker_fence", "epoch_per_txn")
    });
}
