//! TXN-07: two-phase commit inside one replicated store.

use crate::evaluation::rules::prelude::*;

rule!("TXN-07" "two-phase-commit-inside-store" Info Acknowledged Outage, "two-phase commit inside one replicated store", topic Transactions);

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    let two = matches!(*x.stated().protocol(), Some(TxnProtocol::TwoPcDbInternal | TxnProtocol::Percolator));
    if !two || *x.stated().span() != Some(TxnSpan::MultiShardOneStore) {
        return;
    }
    let mut t = out.trace();
    let (Some(_), Some(_)) = (t.take(x.protocol()), t.take(x.span())) else { return };
    out.report(rule, &[&x.at], t, |finding| {
        finding
            .says(phrase!("{} uses two-phase commit within one store: state who resolves in-doubt transactions", x.id))
            .fields(["protocol", "span"])
            .advise("document the procedure, alert on the age of in-doubt transactions, and state lock_hold_p99")
    });
}
