//! CON-14: the replication lag exceeds the staleness bound.

use crate::evaluation::rules::prelude::*;

rule!("CON-14" "staleness-bound-below-lag" Error Justified Data, "the replication lag exceeds the staleness bound", topic Consistency, breaks [Consistency, Staleness]);

/// Whether a replica that lags behind may serve an operation.
fn behind(o: &OperationView<'_>) -> bool {
    let local = matches!(
        o.scheme().value,
        Some(Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::MultiLeaderCertified | Scheme::Crdt)
    );
    o.read_path().value.is_some_and(from_copy) || local
}

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let r = d.replication();
    let reads = d.operations().filter(OperationView::reads).collect_vec();
    for o in reads.iter().filter(|o| behind(o)) {
        let Some(Consistency::Bounded(bound)) = *o.stated().consistency() else { continue };
        let mut t = out.trace();
        t.take(o.claimed());
        t.take(o.read_path());
        compare(rule, out, t, d, (&o.at, &named(o), o.at.field("consistency")), bound.get());
    }
    let dataset_reads =
        reads.iter().any(|o| behind(o) && !matches!(*o.stated().consistency(), Some(Consistency::Bounded(_))));
    let no_reads = reads.is_empty() && r.stated().read_path().is_some_and(from_copy);
    if !dataset_reads && !no_reads {
        return;
    }
    let mut t = out.trace();
    // A bound that is not stated promises nothing.
    let Some(Or::A(bound)) = t.take(d.staleness_bound()).filter(|_| d.staleness_bound().stated()) else { return };
    t.take(r.read_path());
    compare(rule, out, t, d, (&d.at, d.id, d.at.field("staleness_bound")), bound.get());
}

fn compare(
    rule: &'static Rule,
    out: &mut Out<'_>,
    mut t: Provenance,
    d: &DatasetView<'_>,
    (at, name, field): (&FieldRef, &str, FieldRef),
    bound: f64,
) {
    let Some(lag) = out.needed(t.num(d.replication().async_lag_p99()), rule, at, &t) else { return };
    if bound >= lag {
        return;
    }
    out.report(rule, &[at], t, |finding| {
        let bound = if bound > 0.0 { show_ms(bound) } else { "0s".to_owned() };
        let reached = Value::from(exact_span(lag).to_string());
        let value = if field.field == "consistency" { table([("bounded", reached)]) } else { reached };
        finding
            .says(format!(
                "{name}: reads may be at most {bound} stale, but the p99 replication lag is {}",
                show_ms(lag)
            ))
            .because(field)
            .condition(format!("the lag exceeds the bound, here {} and {bound}", show_ms(lag)))
            .because(d.at.field("replication.async_lag.p99"))
            .fix(0, format!("raise the bound to {}", show_ms(lag)), vec![Edit::set(field.to_string(), value)])
            .advise("read from the leader while the lag exceeds the bound, or reduce the lag")
    });
}
