//! RTY-12: calls form a cycle.

use crate::evaluation::rules::prelude::*;

rule!("RTY-12" "calls-form-a-cycle" Error Justified Outage, "calls form a cycle", topic Retries, scan IN_FILES);

/// An address in a file does not prove that a request takes both ways.
const IN_FILES: InFiles = InFiles::new(200, Proof::Never);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.graph.cycle.is_empty() {
        return;
    }
    let calls = w.graph.cycle_calls().filter_map(|call| w.call_at(call)).collect_vec();
    let mut t = out.trace();
    for c in &calls {
        t.take(c.from());
        t.take(c.to());
    }
    let at: Vec<&FieldRef> = calls.iter().map(|c| &c.at).collect_vec();
    // An event that comes back later is common, and usually ends.
    let waits = calls.iter().all(|c| *c.stated().r#async() != Some(true));
    out.report_at(if waits { Severity::Error } else { Severity::Warn }, rule, &at, t, |finding| {
        let text = format!("{} is a cycle: one request can cause any number of calls", w.graph.cycle_text());
        let finding = calls.iter().fold(finding.says(text), |finding, c| finding.because(c.at.field("to")));
        let namesake = calls.iter().find_map(|c| w.dataset(c.callee()?.id));
        let finding = match namesake {
            Some(d) => finding.advise(phrase!("if the dataset is meant, write to = \"dataset.{}\"", d.id)),
            None => finding,
        };
        finding.advise("remove one of the calls, or split the service that is called back")
    });
}
