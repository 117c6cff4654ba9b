//! The longest outage that a brief states for a dependency.

use super::expected;
use crate::evaluation::numbers::failover::takeover;
use crate::evaluation::rules::prelude::*;

/// Failures during which a dependency does not answer a probe in time.
const DOWN: [FailureMode; 2] = [FailureMode::DepDown, FailureMode::DepSlow];
/// Failures that stop a dependency with a single instance.
const LOST: [FailureMode; 3] = [FailureMode::NodeLoss, FailureMode::ProcessCrash, FailureMode::OsCrash];

/// A stated outage.
pub(super) struct Outage {
    /// Its name at the start of a sentence: "A failover".
    pub what: &'static str,
    /// Infinite if its duration is not stated.
    pub ms: f64,
    pub trace: Provenance,
}

fn stated(what: &'static str, duration: Known<Span>) -> Option<Outage> {
    let mut trace = Provenance::new();
    let ms = duration.stated().then(|| trace.num(duration))??;
    Some(Outage { what, ms, trace })
}

fn of_failure(f: &FailureView<'_>) -> Outage {
    stated("An outage", f.duration_p99()).or_else(|| stated("An outage", f.duration_p50())).unwrap_or_else(|| {
        let mut trace = Provenance::new();
        trace.take(f.mode());
        Outage { what: "An outage", ms: f64::INFINITY, trace }
    })
}

fn of_dataset(d: &DatasetView<'_>, all: &mut Vec<Outage>) {
    let (r, mut trace) = (d.replication(), Provenance::new());
    match takeover(d.system(), d, &mut trace) {
        Some(Ok(found)) if trace.is_proven() => all.push(Outage { what: "A failover", ms: found.longest, trace }),
        // A failover takes at least its detection, wherever the replicas are.
        _ => all.extend(stated("A failover", r.failover_detect())),
    }
    all.extend(expected(d.system(), &DOWN, d.at).map(|f| of_failure(&f)));
    if *r.stated().scheme() == Some(Scheme::None) || *r.stated().n() == Some(1) {
        all.extend(expected(d.system(), &LOST, d.at).map(|f| of_failure(&f)));
    }
}

/// The longest outage of the service or dataset with that name; an outage with a duration comes before one without.
pub(super) fn longer_than(limit: f64, prober: &ServiceView<'_>, name: &str) -> Option<Outage> {
    let (w, mut all) = (prober.system(), Vec::new());
    if let Some(s) = w.service(name).filter(|s| s.id != prober.id) {
        all.extend(expected(w, &DOWN, s.at).map(|f| of_failure(&f)));
        all.extend(stated("The recovery", s.recovery()));
        if *s.stated().replicas() == Some(1) {
            all.extend(expected(w, &LOST, s.at).map(|f| of_failure(&f)));
            all.extend(stated("A restart", s.startup()));
        }
        s.stated().datasets().elements().filter_map(|d| w.dataset(d)).for_each(|d| of_dataset(&d, &mut all));
    }
    if let Some(d) = w.dataset(name) {
        of_dataset(&d, &mut all);
    }
    let known = |o: &Outage| if o.ms.is_finite() { o.ms } else { 0.0 };
    all.into_iter().filter(|o| o.ms > limit).max_by(|a, b| known(a).total_cmp(&known(b)))
}
