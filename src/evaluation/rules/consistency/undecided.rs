//! CON-13: a replicated dataset does not state its consistency trade-offs.

use crate::evaluation::rules::prelude::*;

rule!("CON-13" "no-partition-answer" Error Never Review, "a consistency trade-off is not stated", topic TradeOff);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let (cap, pacelc) = (d.cap_on_partition().absent(), d.pacelc_else().absent());
    let mut t = out.trace();
    let r = d.replication();
    let Some(scheme) = t.take(r.scheme()) else { return };
    if !(cap || pacelc) || d.is_broker() || scheme == Scheme::None || t.take(r.n()).is_some_and(|n| n < 2) {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let open = match (cap, pacelc) {
            (true, true) => "consistency or availability during a partition, and consistency or latency otherwise",
            (true, false) => "consistency or availability during a partition",
            _ => "consistency or latency in normal operation",
        };
        // The suggested value agrees with the one that is stated.
        let quick =
            *d.stated().pacelc_else() == Some(PacelcElse::El) || *d.stated().cap_on_partition() == Some(CapStance::Ap);
        let everywhere = matches!(scheme, Scheme::Crdt | Scheme::MultiLeaderLww | Scheme::MultiLeaderVc);
        let quick = quick || everywhere;
        let on_partition = if everywhere {
            ("cap_on_partition", "AP", "accept writes on both sides")
        } else if quick {
            ("cap_on_partition", "per_operation", "decide for each operation")
        } else {
            ("cap_on_partition", "CP", "reject writes on the minority side")
        };
        let otherwise =
            if quick { ("pacelc_else", "EL", "prefer latency") } else { ("pacelc_else", "EC", "prefer consistency") };
        let answers = [cap.then_some(on_partition), pacelc.then_some(otherwise)];
        let answers = answers.into_iter().flatten().collect_vec();
        let words: Vec<&str> = answers.iter().map(|(.., words)| *words).collect_vec();
        finding
            .fields(answers.iter().map(|(field, ..)| *field))
            .says(if r.is_described() {
                phrase!("{} is replicated, but no priority is stated: {open}", d.id)
            } else {
                phrase!("no priority is stated for the replicas that {} may have: {open}", d.id)
            })
            .fix(
                0,
                words.join(", and "),
                answers.iter().map(|(field, value, _)| set(&d.at, field, *value)).collect_vec(),
            )
    });
}
