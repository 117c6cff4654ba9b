//! The differences between a brief and its model: stated settings that have no effect, and defaults that have one.

use super::Design;
use super::stations::{gate_of, resource_gate};
use crate::brief::stated::stated_values;
use crate::brief::{LimiterKind, Or, ResourceLimitKind, SkewKind, entry};
use crate::simulation::engine::model::Dependency;
use crate::system::fact::Show;
use crate::system::facts::CallView;
use crate::system::{Known, System};

/// The paths of the stated settings that the model leaves out.
pub(in crate::simulation) fn not_modelled(w: &System<'_>, design: &Design) -> Vec<String> {
    let omitted =
        stated_values(w.written()).into_iter().filter(|one| one.field.omitted.covers(&entry::shown(&one.value)));
    let mut all: Vec<String> = omitted.map(|one| one.path).collect();
    let is_skewed = |kind| !matches!(kind, SkewKind::Uniform | SkewKind::SingleKey) && !design.caches.is_empty();
    let skews = w.workloads().map(|x| x.skew_kind()).filter(|skew| skew.stated() && skew.value.is_some_and(is_skewed));
    let sized = w.queues().map(|q| q.bound()).filter(|bound| matches!(bound.value, Some(Or::B(Or::B(Or::A(_))))));
    let is_inactive = |kind| matches!(kind, Some(LimiterKind::None | LimiterKind::AdaptiveGradient));
    let limiters = w.limiters().filter(|l| gate_of(l).is_none() && !is_inactive(l.kind().value));
    let limits =
        w.limits().filter(|l| resource_gate(l).is_none() && l.kind().value != Some(ResourceLimitKind::Partition));
    let places = (skews.map(|skew| skew.at).chain(sized.map(|bound| bound.at)))
        .chain(limiters.map(|l| l.at))
        .chain(limits.map(|l| l.at))
        .chain(w.caches().filter(|c| !design.caches.contains(c.id)).map(|c| c.at))
        .chain(w.calls().filter(|c| !design.calls.contains(c.id)).map(|c| c.at))
        .chain(w.workloads().filter(|x| !design.workloads.contains(x.id)).map(|x| x.at));
    all.extend(places.map(|at| at.to_string()));
    all
}

fn default_of<T: Show>(known: &Known<T>) -> Option<String> {
    known.value.as_ref().filter(|_| known.origin.assumed()).map(|value| format!("{} = {}", known.at, value.shown()))
}

/// The calls that are made and have a policy.
fn requested<'a>(w: &'a System<'a>, design: &'a Design) -> impl Iterator<Item = CallView<'a>> {
    let is_made = |i: &usize| design.flow.lookups[*i] > 0.0 && design.model.calls[*i].dependency != Dependency::Message;
    (0..design.calls.len()).filter(is_made).filter_map(|i| w.call(&design.calls[i]))
}

/// Whether a load, a timeout or a number of attempts is only a default.
pub(in crate::simulation) fn guessed(w: &System<'_>, design: &Design) -> bool {
    w.workloads().any(|x| x.rate_peak().origin.assumed())
        || requested(w, design).any(|c| c.timeout().origin.assumed() || c.attempts().origin.assumed())
}

/// The defaults that can decide whether the system recovers, as `path = value`.
pub(in crate::simulation) fn defaults(w: &System<'_>, design: &Design) -> Vec<String> {
    let mut all: Vec<_> = design.workloads.iter().filter_map(|id| default_of(&w.workload(id)?.rate_peak())).collect();
    for c in requested(w, design) {
        let cancels = c.cancel_propagation().map(|cancels| cancels.to_string());
        let retry_on = c.retry_on().map(|on| format!("[{}]", on.shown()));
        let retry_on = default_of(&retry_on).filter(|_| c.retry().attempts > 1);
        all.extend(
            [default_of(&cancels), default_of(&c.timeout()), default_of(&c.attempts()), retry_on].into_iter().flatten(),
        );
    }
    for c in design.caches.iter().filter_map(|id| w.cache(id)) {
        all.extend(default_of(&c.hit_ratio()));
        if w.workloads().all(|x| x.key_count().value.is_none()) {
            all.push(format!("keys of cache {} = at most the lookups of 10s", c.id));
        }
    }
    all
}
