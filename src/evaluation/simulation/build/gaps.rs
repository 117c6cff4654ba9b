//! The differences between a brief and its model: stated settings that have no effect, and defaults that have one.

use dsbench_simulation::model::Dependency;

use super::Design;
use super::calls::timeout_of;
use super::stations::{awaited_threads, gate_of, resource_gate};
use crate::collect::CollectVec;
use crate::model::brief::stated::stated_values;
use crate::model::brief::{LimitScope, LimiterKind, Or, ResourceLimitKind, SkewKind, Span, entry};
use crate::model::system::fact::Show;
use crate::model::system::facts::{CallView, LimitView, ServiceView};
use crate::model::system::{FieldRef, Known, System};

/// The paths of the stated settings that the model leaves out.
pub(in crate::evaluation::simulation) fn not_modelled(w: &System<'_>, design: &Design) -> Vec<String> {
    let omitted =
        stated_values(w.written()).into_iter().filter(|one| one.field.omitted.covers(&entry::shown(&one.value)));
    let mut all: Vec<String> = omitted.map(|one| one.path).collect_vec();
    let is_skewed = |kind| !matches!(kind, SkewKind::Uniform | SkewKind::SingleKey) && !design.caches.is_empty();
    let skews = w.workloads().map(|x| x.skew_kind()).filter(|skew| skew.stated() && skew.value.is_some_and(is_skewed));
    let sized = w.queues().map(|q| q.bound()).filter(|bound| matches!(bound.value, Some(Or::B(Or::B(Or::A(_))))));
    let is_inactive = |kind| matches!(kind, Some(LimiterKind::None | LimiterKind::AdaptiveGradient));
    let limiters = w.limiters().filter(|l| gate_of(l).is_none() && !is_inactive(l.kind().value));
    let limits = w.limits().filter(is_left_out);
    let places = (skews.map(|skew| skew.at).chain(sized.map(|bound| bound.at)))
        .chain(limiters.map(|l| l.at))
        .chain(limits.map(|l| l.at))
        .chain(
            w.services()
                .filter(|s| !scales(design, s))
                .map(|s| s.max_replicas())
                .filter(|most| most.at.field == "max_replicas")
                .map(|most| most.at),
        )
        .chain(w.caches().filter(|c| !design.caches.contains(c.id)).map(|c| c.at))
        .chain(w.calls().filter(|c| !design.calls.contains(c.id)).map(|c| c.at))
        .chain(w.workloads().filter(|x| !design.workloads.contains(x.id)).map(|x| x.at));
    all.extend(places.map(|at| at.to_string()));
    all
}

/// Whether the model has the autoscaler of a service.
fn scales(design: &Design, s: &ServiceView<'_>) -> bool {
    match design.stations_named(s.id).into_iter().find(|i| design.stations[*i].is_broker) {
        Some(inbox) => design.model.stations[inbox].consumer_scaling.is_some(),
        None => s.stated().scaling().is_some(),
    }
}

fn is_left_out(l: &LimitView<'_>) -> bool {
    resource_gate(l).is_none()
        && awaited_threads(l).is_none()
        && !l.is_of_calls()
        && l.kind().value != Some(ResourceLimitKind::Partition)
}

/// The stated limits that the model leaves out and that could make a run fail. Leaving out a protection cannot do that.
pub(in crate::evaluation::simulation) fn bottlenecks(w: &System<'_>, design: &Design) -> Vec<FieldRef> {
    let is_reached = |id: &str| !design.stations_named(id).is_empty();
    let limits = w.limits().filter(|l| is_left_out(l) && l.scope().value != Some(LimitScope::Client));
    let limits = limits.filter(|l| l.daily_quota().is_none());
    let limits = limits.filter(|l| l.service().value.is_some_and(|s| is_reached(&s))).map(|l| l.at);
    let of_service = |s: ServiceView<'_>| {
        let (limit, held) = (s.time_limit(), s.held().map_or(0.0, |held| held.ms));
        // One in 150 exponential times is longer than five times their mean.
        let aborts = limit.value.map(Span::get).is_some_and(|ms| ms < 5.0 * held).then_some(limit.at);
        let scales_badly = (s.stated().usl().is_some() && s.stated().scaling().is_some()).then(|| s.at.field("usl"));
        aborts.or(scales_badly).filter(|_| is_reached(s.id))
    };
    let caches = w.caches().filter(|c| !design.caches.contains(c.id) && c.asked().is_some());
    let stores = caches
        .filter_map(|c| Some(c.backing()?.capacity().ok()?.at))
        .filter(|at| at.id.is_none_or(|id| !is_reached(&id)));
    limits.chain(w.services().filter_map(of_service)).chain(stores).collect_vec()
}

fn default_of<T: Show>(known: &Known<T>) -> Option<String> {
    known.value.as_ref().filter(|_| known.origin.assumed()).map(|value| format!("{} = {}", known.at, value.shown()))
}

/// The calls that are made and have a policy.
fn requested<'a>(w: &'a System<'a>, design: &'a Design) -> impl Iterator<Item = CallView<'a>> {
    let is_made = |i: &usize| design.flow.lookups[*i] > 0.0 && design.model.calls[*i].dependency != Dependency::Message;
    (0..design.calls.len()).filter(is_made).filter_map(|i| w.call(&design.calls[i]))
}

/// The loads, timeouts and numbers of attempts that are only defaults, among those that reach some stations.
pub(in crate::evaluation::simulation) fn guessed(w: &System<'_>, design: &Design, stations: &[bool]) -> Vec<FieldRef> {
    let workloads =
        design.workloads.iter().zip(&design.model.workloads).filter(|(_, x)| stations[x.entry] && x.closed.is_none());
    let rates = workloads.filter_map(|(id, _)| Some(w.workload(id)?.rate_peak())).map(|rate| (rate.at, rate.origin));
    let calls = requested(w, design).filter(|c| c.callee().is_some_and(|s| stations[w.graph.index[s.id]]));
    let policies = calls.flat_map(|c| [(c.timeout().at, c.timeout().origin), (c.attempts().at, c.attempts().origin)]);
    rates.chain(policies).filter(|(_, origin)| origin.assumed()).map(|(at, _)| at).collect_vec()
}

/// The defaults that can decide whether the system recovers, as `path = value`.
pub(in crate::evaluation::simulation) fn defaults(w: &System<'_>, design: &Design) -> Vec<String> {
    let mut all = design.workloads.iter().filter_map(|id| default_of(&w.workload(id)?.rate_peak())).collect_vec();
    for c in requested(w, design) {
        let cancels = c.cancel_propagation().map(|_| "false".to_owned());
        let has_minimum =
            c.retry_budget_kind().value == Some(crate::model::brief::RetryBudgetKind::Ratio) && c.retry().attempts > 1;
        let minimum = default_of(&c.retry_budget_min_rate()).filter(|_| has_minimum);
        all.extend(
            [
                default_of(&timeout_of(&c)),
                default_of(&c.attempts()).filter(|_| c.retries()),
                minimum,
                default_of(&cancels),
            ]
            .into_iter()
            .flatten(),
        );
    }
    for c in design.caches.iter().filter_map(|id| w.cache(id)) {
        if let Some(hits) = design.unstated.iter().find(|one| one.at == c.hit_ratio().at).and_then(|one| one.value) {
            all.push(format!("{} = {}", c.hit_ratio().at, crate::text::number::whole_percent(hits)));
        }
        if w.workloads().all(|x| x.key_count().value.is_none()) {
            all.push(format!("keys of cache {} = at most the lookups of 10s", c.id));
        }
    }
    all
}
