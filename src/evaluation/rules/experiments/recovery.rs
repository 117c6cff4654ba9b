//! CHA-04: recovery from overload is not tested.

use crate::evaluation::rules::prelude::*;

rule!("CHA-04" "recovery-never-tried" Warn Justified Review, "recovery from overload is not tested", topic Experiments);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.load_tests().any(|l| *l.stated().metastability_probe() == Some(true)) {
        return;
    }
    // Only retries, queues and caches can make an overload outlast its cause.
    let mut t = out.trace();
    let own = |c: &CallView<'_>| !c.callee().is_some_and(|s| s.is_external());
    let retry = w.calls().find(|c| c.retries() && own(c));
    let why = match (retry, w.queues().next(), w.caches().next()) {
        (Some(c), ..) => {
            c.take_attempts(&mut t);
            phrase!("retries of {}", c.at.named())
        }
        (None, Some(q), _) => phrase!("a backlog in {}", q.id),
        (None, None, Some(c)) => phrase!("a cold cache {}", c.id),
        _ => return,
    };
    out.report(rule, &[&FieldRef::single("load_test", "")], t, |mut finding| {
        let mut edits = Vec::new();
        let path = if let Some(l) = w.load_tests().next() {
            finding = finding.because(l.at.field("metastability_probe"));
            l.at.to_string()
        } else {
            let path = "load_test.recovery".to_owned();
            edits.push(Edit::set(format!("{path}.shape"), "step"));
            edits.push(Edit::set(format!("{path}.rate_multiple"), 2.0));
            if let Some(x) = w.workloads().next() {
                edits.push(Edit::set(format!("{path}.workload"), x.id.as_ref()));
            }
            path
        };
        edits.push(Edit::set(format!("{path}.metastability_probe"), true));
        finding
            .says(phrase!("{why} can make an overload persist, but no load test checks the recovery"))
            .fix(1, "send twice the peak load for 10 minutes, then the peak", edits)
            .at_price("goodput must recover within 2 minutes")
    });
}
