//! OVL-16: a stated burst exceeds the capacity, the bound of a queue or a deadline.

use super::slow_consumers::speed_up;
use crate::evaluation::numbers::sizing::{Row, Subject, Weight, sizing};
use crate::evaluation::rules::prelude::*;

rule!(
    "OVL-16" "burst-not-absorbed" Error Justified Overload,
    "a burst exceeds what a service or queue absorbs", suppressed_by ["OVL-02"], reads ["D59"], topic Protection,
    headline "a burst overloads {part}"
);

/// The value and the target of a number that misses it.
fn missed(f: &Figure) -> Option<(f64, f64)> {
    Some((f.amount.number()?, f.target.as_ref()?.number()?)).filter(|(value, target)| value > target)
}

/// Whether an objective decides on the wait of the messages of a service: they meet it, or SIZ-04 warns.
fn has_objective(w: &System<'_>, at: &FieldRef) -> bool {
    let is_own = |row: &&Row| w.queue(row.name()).and_then(|q| q.worker()).is_some_and(|s| s.at == *at);
    let mut waits = sizing(w).rows.iter().filter(|row| row.subject == Subject::BurstWait).filter(is_own).peekable();
    waits.peek().is_some()
        && waits.all(|row| row.field.kind == "slo" && (!row.is_exceeded() || row.weight > Weight::Advice))
}

/// Whether it is a provider whose callers are consumers that cannot send more than it takes.
fn is_shielded(s: &ServiceView<'_>) -> bool {
    let fits = |row: &Row| row.at == s.at && row.is_of_provider() && !row.is_exceeded();
    let sent = super::over_capacity::from_consumers(s.system(), s);
    sent.is_some() && sizing(s.system()).rows.iter().any(fits)
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let of =
        |part| out.figures_of(rule, "D59", part).map(|f| (f.at, f)).collect::<foldhash::HashMap<FieldRef, &Figure>>();
    let (rates, waits) = (of("rate"), of("wait"));
    for backlog in out.figures_of(rule, "D59", "backlog").collect_vec() {
        let at = backlog.at;
        let (rate, wait) = (rates.get(&at).and_then(|f| missed(f)), waits.get(&at));
        let start = rate.map_or_else(
            || format!("a burst leaves {} messages", backlog.amount),
            |(rate, capacity)| format!("a burst brings {} to a capacity of {}", per_s(rate), per_s(capacity)),
        );
        let late = wait.and_then(|f| missed(f));
        let service = at.id.and_then(|id| w.service(&id)).filter(|s| s.at == at);
        if service.as_ref().is_some_and(is_shielded) {
            continue;
        }
        let is_consumer = service.as_ref().is_some_and(ServiceView::only_consumes);
        let may_wait = is_consumer && late.is_none() && has_objective(w, &at);
        let (severity, text) = match (missed(backlog), late, wait) {
            (Some((_, bound)), ..) => {
                (Severity::Error, format!("{start}, but the queue holds only {}", Amount::Count(bound)))
            }
            (_, Some((ms, limit)), _) => (
                Severity::Error,
                format!("{start}. The last one waits {}, but the limit is {}", show_ms(ms), show_ms(limit)),
            ),
            _ if rate.is_none() => continue,
            (.., Some(wait)) => {
                let is_judged = wait.target.is_some() || may_wait;
                // The parts behind a consumer can make its messages wait longer.
                let effect = if is_consumer { "which alone delays messages by" } else { "so requests wait" };
                let severity = if is_judged { Severity::Info } else { Severity::Warn };
                (severity, format!("{start}, {effect} up to {}", wait.amount))
            }
            (.., None) => (Severity::Info, format!("{start}, so the excess is rejected")),
        };
        let mut t = backlog.trace.clone();
        if let Some(f) = wait.filter(|_| late.is_some()) {
            t.extend(&f.trace);
        }
        out.report_at(severity, rule, &[&at], t, |finding| {
            let finding = finding.about(text).condition("the burst builds a backlog");
            if let Some((rate, capacity)) = rate {
                let words = format!("provide capacity for the burst: {}", per_s_at_least(rate));
                let finding = finding.fields(["capacity"]);
                if let Some(needed) = service.as_ref().and_then(|s| s.partitions_for(rate / capacity)) {
                    return finding.advise(format!("{words}, which takes {needed} partitions and as many instances"));
                }
                if may_wait {
                    return finding.advise(format!("if no message may wait, {words}"));
                }
                let finding = finding.advise("shed the lowest priority during a burst");
                return if service.is_some_and(|s| s.stated().util_peak().is_some()) {
                    finding.advise(words)
                } else {
                    finding.set(1, words, "capacity", per_s_at_least(rate))
                };
            }
            let finding = finding.fields([if missed(backlog).is_some() { "bound" } else { "max_age" }]);
            let Some(q) = at.id.and_then(|id| w.queue(&id)) else { return finding };
            let ratio = w.workloads().filter(|x| x.stated().burst().is_some()).filter_map(|x| x.burst_ratio().value);
            speed_up(finding, &q, q.rate_in().value.map_or(0.0, Rate::get) * ratio.fold(1.0, f64::max))
        });
    }
}
