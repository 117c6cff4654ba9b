//! TXN-05: a hot key receives more requests than its lock allows.

use super::participants::{hold, parts};
use crate::evaluation::numbers::partitioning::hottest_share;
use crate::evaluation::rules::prelude::*;

rule!("TXN-05" "hot-key-locked-too-long" Error Justified Overload, "a hot key receives more requests than its lock allows", topic Transactions, breaks [Load]);

/// Whether a protocol locks rows until it commits.
fn locks(protocol: TxnProtocol) -> bool {
    !matches!(protocol, TxnProtocol::Cas | TxnProtocol::None | TxnProtocol::ListenToYourself | TxnProtocol::Calvin)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // Each share is expensive to calculate, so it is kept for all transactions.
    let mut shares: Vec<Option<(Option<f64>, Provenance)>> = vec![None; w.stated().workload().len()];
    for x in w.transactions() {
        let mut t = out.trace();
        if !t.take(x.protocol()).is_some_and(locks) {
            continue;
        }
        let sets = parts(w, &x);
        let mut hottest: Option<(f64, Provenance)> = None;
        let mut lacking = out.trace();
        for (i, workload) in w.workloads().enumerate() {
            if !sets.iter().any(|d| w.graph.reach[i].datasets.contains(d.id)) {
                continue;
            }
            let (share, rests) = shares[i].get_or_insert_with(|| {
                let mut t = out.trace();
                let share = hottest_share(&workload, &mut t).and_then(Result::ok);
                (share, t)
            });
            match *share {
                Some(share) if hottest.as_ref().is_none_or(|(most, _)| share > *most) => {
                    hottest = Some((share, rests.clone()));
                }
                Some(_) => {}
                None => lacking.extend(rests),
            }
        }
        let rate = t.num(x.rate());
        let (Some((share, rests)), Some(rate)) = (hottest, rate) else {
            lacking.extend(&t);
            out.unjudged(rule, std::slice::from_ref(&x.at), &lacking);
            continue;
        };
        t.extend(&rests);
        let Some(held) = hold(w, &x, &mut t) else {
            if t.missing.is_empty() {
                t.missing.push(x.at.field("lock_hold_p99"));
            }
            out.unjudged(rule, std::slice::from_ref(&x.at), &t);
            continue;
        };
        let (wanted, served) = (rate * share, 1000.0 / held);
        if wanted <= served {
            continue;
        }
        out.report(rule, &[&x.at], t, |finding| {
            let text = format!(
                "the hottest key receives {}, but a lock held for {} allows only {}",
                Amount::PerSecond(wanted),
                show_ms(held),
                Amount::PerSecond(served)
            );
            let mut finding = finding
                .about(text)
                .fields(["lock_hold_p99", "rate"])
                .condition(format!("one key receives more than {}", Amount::PerSecond(served)))
                .set(2, "replace read, lock and write by one conditional write", "protocol", "cas");
            // A lock of less than a tenth of a millisecond is not realistic.
            let short = (10_000.0 / wanted).floor() / 10.0;
            if short >= 0.1 {
                let hold = Span::base(short);
                let words = format!("hold the lock for at most {hold}: take it last, without remote calls inside");
                finding = finding.set(2, words, "lock_hold_p99", hold.to_string());
            }
            finding.advise("split the row into parts with a quota each, or batch requests into one commit")
        });
    }
}
