//! MET-04: two stated values contradict each other. Defaults do not count.

mod alert_windows;
mod dependency;
mod instances;
mod latency;
mod regions;
mod times;
mod workload;

use crate::evaluation::rules::prelude::*;

rule!("MET-04" "stated-values-at-odds" Error Justified Operations, "two stated values contradict each other", topic Contradiction);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for x in w.workloads() {
        workload::rates(rule, &x, out);
        workload::mix(rule, w, &x, out);
        workload::datasets(rule, w, &x, out);
    }
    alert_windows::check(rule, w, out);
    times::check(rule, w, out);
    regions::check(rule, w, out);
    for s in w.services() {
        latency::percentiles(rule, &s, out);
        instances::check(rule, &s, out);
    }
    for c in w.calls() {
        dependency::check(rule, &c, out);
        latency::below_callee(rule, &c, out);
    }
}

/// Reports two stated values as a finding about `at`.
fn report(
    rule: &'static Rule,
    at: &FieldRef,
    [a, b]: [(&FieldRef, Shown); 2],
    out: &mut Out<'_>,
    words: impl FnOnce(Finding) -> Finding,
) {
    let mut t = out.trace();
    t.note(*a.0, Origin::Stated, a.1);
    t.note(*b.0, Origin::Stated, b.1);
    out.report(rule, &[at], t, |finding| {
        let finding = finding.because(*a.0);
        words(if a.0 == b.0 { finding } else { finding.because(*b.0) })
    });
}
