//! OBS-05: an alert waits longer than the error budget lasts.

use crate::evaluation::rules::prelude::*;
use crate::model::system::facts::AlertView;

rule!("OBS-05" "alert-after-budget" Warn Justified Operations, "an outage uses up the error budget before an alert fires", topic Monitoring);

fn check(rule: &'static Rule, s: &SloView<'_>, out: &mut Out<'_>) {
    if !matches!(*s.stated().sli(), None | Some(Sli::Availability)) || s.stated().alert_pairs().is_some() {
        return;
    }
    let wait = |a: &AlertView<'_>| a.stated().r#for().map_or(0.0, Span::get);
    let own = s.system().alerts().filter(|a| a.stated().slo().as_ref().is_some_and(|slo| slo.id == *s.id));
    let Some(first) = own.min_by(|a, b| wait(a).total_cmp(&wait(b))).filter(|a| wait(a) > 0.0) else { return };
    let mut t = out.trace();
    let (Some(objective), Some(window)) = (t.num(s.objective()), t.num(s.window())) else { return };
    let budget = (1.0 - objective) * window;
    let Some(waits) = t.num(first.r#for()).filter(|ms| *ms >= budget) else { return };
    out.report(rule, &[&first.at], t, |finding| {
        let text = phrase!(
            "it fires after {}, but a full outage uses up the error budget of {} in {}",
            show_ms(waits),
            s.id,
            show_ms(budget)
        );
        let shorter = round_span(budget / 10.0, false);
        finding
            .about(text)
            .fields(["for"])
            .because(s.at.field("objective"))
            .condition(format!("the error budget is below {}", show_ms(waits)))
            .set(0, format!("fire after {shorter}"), "for", shorter)
    });
}
