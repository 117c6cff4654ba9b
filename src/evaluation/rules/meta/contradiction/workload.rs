//! The rates, the mix and the datasets of a workload.

use super::report;
use crate::evaluation::rules::prelude::*;

/// Shares that differ by less are rounded.
const ROUNDED: f64 = 0.05;

/// An average rate above the peak.
pub(super) fn rates(rule: &'static Rule, x: &WorkloadView<'_>, out: &mut Out<'_>) {
    let (Some(avg), Some(peak)) = (*x.stated().rate_avg(), *x.stated().rate_peak()) else { return };
    if avg.get() <= peak.get() * (1.0 + 1e-9) {
        return;
    }
    let at = x.at.field("rate_peak");
    let both = [(&at, Shown::PerSecond(peak.get())), (&x.at.field("rate_avg"), Shown::PerSecond(avg.get()))];
    report(rule, &at, both, out, |finding| {
        let usual = Rate::natural(3.0 * avg.get());
        let edits = vec![set(&x.at, "rate_peak", usual.to_string())];
        finding.says(phrase!("{}: the average rate ({avg}) exceeds the peak rate ({peak})", x.id)).fix(
            0,
            format!("use a peak rate of {usual}, three times the average"),
            edits,
        )
    });
}

/// The mix of a workload against the shares of the operations of its only dataset.
pub(super) fn mix(rule: &'static Rule, w: &System<'_>, x: &WorkloadView<'_>, out: &mut Out<'_>) {
    let (Some(mix), Some([only])) = (x.stated().mix(), x.stated().datasets().as_deref()) else { return };
    let Some(d) = w.dataset(only) else { return };
    let (mut reads, mut writes) = (0.0, 0.0);
    for o in d.operations() {
        let (Some(share), Some(kind)) = (*o.stated().share(), *o.stated().kind()) else { return };
        match kind {
            OperationKind::Read | OperationKind::Scan | OperationKind::MultiRead => reads += share.get(),
            _ => writes += share.get(),
        }
    }
    let part = |f: Option<Fraction>| f.map_or(0.0, Fraction::get);
    let mixed = part(mix.read) + part(mix.scan);
    let sum: f64 = reads + writes;
    // The shares of a dataset describe all workloads that use it.
    let others = w.graph.reach.iter().filter(|r| r.datasets.contains(d.id)).count() > 1;
    let Some(first) = d.operations().next() else { return };
    if (sum - 1.0).abs() > ROUNDED || others || (mixed - reads).abs() <= ROUNDED {
        return;
    }
    let at = x.at.field("mix");
    let both = [(&at, Shown::Share(mixed)), (&first.at.field("share"), Shown::Share(reads))];
    report(rule, &at, both, out, |finding| {
        let percent = |x: f64| format!("{}%", show_short(100.0 * x));
        let mix = table([("read", percent(reads)), ("write", percent(writes))]);
        finding
            .says(phrase!(
                "{}: the mix has {} reads, but the operations of {} have {}",
                x.id,
                percent(mixed),
                d.id,
                percent(reads)
            ))
            .fix(0, "use the mix of the operations", vec![set(&x.at, "mix", mix)])
    });
}

/// A dataset of a workload that no reachable service reads or writes.
pub(super) fn datasets(rule: &'static Rule, w: &System<'_>, x: &WorkloadView<'_>, out: &mut Out<'_>) {
    let Some(place) = w.stated().workload().get_index_of(x.id) else { return };
    let reach = &w.graph.reach[place];
    let (Some(entry), Some(named)) = (reach.entry, x.stated().datasets()) else { return };
    let reachable = || w.services().zip(&reach.services).filter(|(_, reached)| **reached).map(|(s, _)| s);
    for d in named.iter().filter_map(|d| w.dataset(d)) {
        if reachable().any(|s| s.stated().datasets().elements().any(|has| has.id == *d.id)) {
            continue;
        }
        let Some(entry) = w.service_at(entry) else { return };
        // Without any stated datasets of services there is nothing to contradict.
        if reachable().all(|s| s.stated().datasets().is_none()) {
            return;
        }
        let field = x.at.field("datasets");
        let mut t = out.trace();
        t.note(field, Origin::Stated, Shown::Text(d.id.to_string().into()));
        t.take(x.entry_service());
        out.report(rule, &[&field], t, |finding| {
            let held = vec![Edit::append(entry.at.field("datasets").to_string(), d.id.to_string())];
            finding
                .says(phrase!("{} uses {}, but no service reachable from {} reads or writes it", x.id, d.id, entry.id))
                .because(field)
                .because(entry.at.field("datasets"))
                .fix(0, phrase!("add {} to the datasets of {}", d.id, entry.id), held)
                .advise("add the missing call")
        });
        return;
    }
}
