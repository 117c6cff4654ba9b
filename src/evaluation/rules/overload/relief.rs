//! The fixes for a shortage that come before a higher limit: pace the work that can wait, then add instances.

use crate::evaluation::numbers::sizing::sizing;
use crate::evaluation::rules::prelude::*;
use crate::text::number::rounded;

/// The share of a capacity that paced work and the other callers take together.
const PACED: f64 = 0.9;

/// Adds the fix that gives the consumers of a queue only the capacity of a part that its other callers leave.
pub(super) fn paced(finding: Finding, s: &ServiceView<'_>, capacity: f64) -> Finding {
    let w = s.system();
    let (Some(all), Some(call)) = (s.admitted(), busiest_background_call(s)) else { return finding };
    let consumed =
        w.queues().find(|q| q.is_durable() && q.worker().zip(call.caller()).is_some_and(|(a, b)| a.at == b.at));
    let (Some(q), Some(own)) = (consumed, call.admitted_peak()) else { return finding };
    let Some(messages) = call.caller().and_then(|caller| caller.processed_peak()) else { return finding };
    let spare = PACED * capacity - (all.peak - own);
    let rate = rounded(spare * messages / own, 2);
    // Consumers below the mean rate would never catch up.
    if q.arrivals().is_none_or(|load| rate <= load.average) {
        return finding;
    }
    let rate = Rate::base(rate).to_string();
    finding
        .fix(2, phrase!("pace the consumers of {} to {rate} in all", q.id), vec![set(&q.at, "rate_out", &*rate)])
        .at_price(phrase!("messages then wait in {}, and {} has room for its other callers", q.id, s.id))
}

/// The call to a part with the highest rate, among those that carry messages of a queue.
fn busiest_background_call<'a>(s: &ServiceView<'a>) -> Option<CallView<'a>> {
    let w = s.system();
    let is_of_consumer = |c: &CallView<'_>| {
        w.queues().any(|q| q.worker().zip(c.caller()).is_some_and(|(a, b)| a.at == b.at) && !q.is_awaited())
    };
    let rate = |c: &CallView<'_>| c.admitted_peak().unwrap_or(0.0);
    w.calls_to(s.id).filter(is_of_consumer).max_by(|a, b| rate(a).total_cmp(&rate(b)))
}

/// Adds the fix that multiplies the instances of a service, if each has its own threads.
pub(in crate::evaluation::rules) fn more_instances(finding: Finding, l: &LimitView<'_>, times: f64) -> Finding {
    let (w, stated) = (l.system(), l.stated());
    let Some(s) = stated.service().as_ref().and_then(|id| w.service(id)) else { return finding };
    let has_own = (*stated.kind(), *stated.scope()) == (Some(ResourceLimitKind::Threads), Some(LimitScope::Instance));
    if !has_own || s.is_external() || s.has_one_active() || s.most_readers().is_some() {
        return finding;
    }
    let field = if s.stated().max_replicas().is_some() { "max_replicas" } else { "replicas" };
    let Some(now) = s.max_replicas().value else { return finding };
    // They also have to suffice after a tolerated loss.
    let rows = sizing(w).rows.iter().filter(|row| row.field == l.limit().at && row.failure.is_some());
    let times = rows.filter_map(|row| Some(row.need? / row.has?)).filter(|own| own.is_finite()).fold(times, f64::max);
    let zones = s.spread_against(FailureMode::ZoneLoss).map_or(1.0, |(_, zones)| zones as f64);
    let instances = (now as f64 * times / zones).ceil() * zones;
    if instances <= now as f64 || !instances.is_finite() {
        return finding;
    }
    let words = if field == "replicas" {
        phrase!("run {instances} instances of {}", s.id)
    } else {
        phrase!("let {} scale to {instances} instances", s.id)
    };
    finding.fix(3, words, vec![set(&s.at, field, instances as i64)])
}
