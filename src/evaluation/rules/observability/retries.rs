//! OBS-02: retries and hedged requests are missing from traces.

use crate::evaluation::rules::prelude::*;

rule!(
    "OBS-02" "retries-leave-no-trace" Warn Acknowledged Review, "retries and hedged requests are missing from traces", topic Monitoring);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let v = w.validation();
    let mut t = out.trace();
    let (attempts, hedges) = (t.take(v.attempt_number_recorded()), t.take(v.hedge_recorded()));
    let retried = count(w.calls().filter(|c| attempts == Some(false) && c.retries()));
    let hedged = count(w.calls().filter(|c| hedges == Some(false) && hedges_requests(c)));
    if retried.is_none() && hedged.is_none() {
        return;
    }
    if let Some((first, _)) = &retried {
        first.take_attempts(&mut t);
    }
    out.report(rule, &[&v.at], t, |mut finding| {
        let mut hidden = Vec::new();
        let mut edits = Vec::new();
        for (calls, what, field) in
            [(&retried, "retries", "attempt_number_recorded"), (&hedged, "hedged requests", "hedge_recorded")]
        {
            let Some((first, others)) = calls else { continue };
            let more = if *others > 0 { format!(" and {others} more calls") } else { String::new() };
            hidden.push(phrase!("{what} of {}{more}", first.at.named()));
            edits.push(set(&v.at, field, true));
            finding = finding.fields([field]);
            if field == "attempt_number_recorded" {
                finding = finding.because(first.at.field("attempts"));
            }
        }
        finding
            .says(phrase!(
                "traces do not show {}: retry amplification is not visible",
                Phrase::separated(&hidden, " or ")
            ))
            .fix(1, "record the attempt number on each span and as a metric", edits)
    });
}

/// Returns the first call and the number of others.
fn count<'a>(mut calls: impl Iterator<Item = CallView<'a>>) -> Option<(CallView<'a>, usize)> {
    calls.next().map(|first| (first, calls.count()))
}

fn hedges_requests(c: &CallView<'_>) -> bool {
    c.stated().hedge().as_ref().is_some_and(|hedge| hedge.after.is_some())
}
