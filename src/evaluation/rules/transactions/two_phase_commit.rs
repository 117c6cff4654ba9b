//! TXN-01: two-phase commit across services on the hot path.

use super::outbox;
use super::participants::hold;
use crate::evaluation::rules::prelude::*;
use crate::formulas::availability::{all, serial};

rule!("TXN-01" "two-phase-commit-on-hot-path" Error Justified Outage, "two-phase commit across services on the hot path", topic TwoPhaseCommit);

/// The availability of a participant that states none: the default of a service.
const USUAL: f64 = 0.999;

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    let two = matches!(
        *x.stated().protocol(),
        Some(TxnProtocol::TwoPcXa | TxnProtocol::TwoPcDbInternal | TxnProtocol::Percolator)
    );
    if !two {
        return;
    }
    let mut t = out.trace();
    let mut reach = out.trace();
    let (Some(protocol), Some(span)) = (t.take(x.protocol()), reach.take(x.span())) else { return };
    let across = protocol == TxnProtocol::TwoPcXa || span == TxnSpan::CrossService;
    if !across || t.take(x.hot_path()) != Some(true) {
        return;
    }
    t.include(&reach, protocol != TxnProtocol::TwoPcXa);
    let (mut ups, mut cost, mut assumed) = (Vec::new(), out.trace(), false);
    for name in x.stated().participants().elements() {
        let known = x.system().service(name).map(|s| s.availability());
        assumed |= known.as_ref().is_none_or(|known| !known.stated());
        ups.push(known.and_then(|known| cost.num(known)).unwrap_or(USUAL));
    }
    let held = hold(x.system(), x, &mut cost);
    t.mention_all(&cost);
    out.report(rule, &[&x.at], t, |finding| {
        let mut costs = Vec::new();
        if ups.len() > 1
            && let Ok(each) = all(&ups)
        {
            let up = serial(&each);
            let share = show_availability(up.up(), up.down());
            let each = if assumed {
                format!(" (at {} each, where not stated)", show_availability(USUAL, 1.0 - USUAL))
            } else {
                String::new()
            };
            costs.push(format!("all {} participants are available only {share} of the time{each}", ups.len()));
        }
        if let Some(ms) = held {
            costs.push(format!("locks limit each key to {}", Amount::PerSecond(1000.0 / ms)));
        }
        if costs.is_empty() {
            costs.push("all participants must be available, and the slowest one determines the lock time".to_owned());
        }
        let local = vec![set(&x.at, "protocol", "local_acid"), set(&x.at, "span", "single_shard")];
        finding
            .says(phrase!("{} uses two-phase commit on the hot path: {}", x.id, costs.join(", and ")))
            .fields(["protocol", "hot_path"])
            .fix(2, "commit locally, publish from an outbox, and make consumers idempotent", outbox(x))
            .fix(3, "keep data that changes together in one shard", local)
    });
}
