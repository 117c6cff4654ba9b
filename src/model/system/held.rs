//! The time for which a request is in flight at a service or on a call. Only stated times count, so it is a lower bound.

use super::facts::{CallView, ServiceView};
use super::provenance::Provenance;
use super::resolved::System;
use crate::model::brief::Or;

/// A mean time in flight with its inputs.
#[derive(Debug, Clone)]
pub(crate) struct Held {
    pub ms: f64,
    pub trace: Provenance,
}

fn longer(a: Option<Held>, b: Option<Held>) -> Option<Held> {
    a.into_iter().chain(b).max_by(|a, b| a.ms.total_cmp(&b.ms))
}

/// The times of one service.
#[derive(Debug, Clone, Default)]
pub(crate) struct Times {
    held: Option<Held>,
    /// The part of its service time in which it waits for its calls, ms.
    blocked_ms: f64,
    /// Whether the calls to it state their own times.
    is_mean_of_calls: bool,
}

fn sum(a: Option<Held>, b: Option<Held>) -> Option<Held> {
    a.into_iter().chain(b).reduce(|mut all, more| {
        all.ms += more.ms;
        all.trace.extend(&more.trace);
        all
    })
}

fn times_in_flight(w: &System<'_>) -> Vec<Times> {
    let own = |s: &ServiceView<'_>| longer(s.busy_time(), s.median_latency());
    let mut all = Vec::new();
    for s in w.nodes() {
        let of_calls = s.time_of_calls();
        all.push(Times { is_mean_of_calls: of_calls.is_some(), held: of_calls.or_else(|| own(&s)), blocked_ms: 0.0 });
    }
    if !w.graph.cycle.is_empty() {
        return all;
    }
    let consumers: foldhash::HashSet<_> =
        w.queues().filter(|q| !q.is_awaited()).filter_map(|q| Some(q.worker()?.at)).collect();
    let mut waits = vec![None; all.len()];
    for link in w.graph.callees_first() {
        let Some(call) = w.call_at(link.call).filter(CallView::is_awaited) else { continue };
        let (Some(caller), Some(callee)) = (call.caller(), call.own_median().or_else(|| call.time_of(&all[link.to])))
        else {
            continue;
        };
        let (mut waited, in_turn) = (call.until_timeout(callee), call.is_in_turn());
        let made = call.awaited(call.share());
        waited.ms *= if in_turn { made } else { made.min(1.0) };
        if !in_turn && made >= 2.0 && call.latency().has_tail() {
            let timeout = call.raw.timeout.as_ref().and_then(Or::value).map_or(f64::INFINITY, |time| time.get());
            waited.ms = waited.ms.max(call.latency().least().slowest_of(made).capped(timeout).mean());
            waited.trace.mention(call.latency_p99());
        }
        let combine = if in_turn { sum } else { longer };
        waits[link.from] = combine(waits[link.from].take(), Some(waited).filter(|held| held.ms > 0.0));
        let (waited, times) = (waits[link.from].clone(), &mut all[link.from]);
        // The time of a job includes its calls, and so does a stated latency.
        let is_consumer = consumers.contains(&caller.at);
        if is_consumer {
            times.blocked_ms = waited.as_ref().map_or(0.0, |held| held.ms);
        }
        if !caller.latency_p50().stated() {
            times.held = if is_consumer { longer(own(&caller), waited) } else { sum(own(&caller), waited) };
        }
    }
    all
}

impl ServiceView<'_> {
    /// Its service time, as stated for it, or else the mean of the workloads that enter here.
    pub(crate) fn busy_time(&self) -> Option<Held> {
        let (own, mut trace) = (self.service_time_mean(), Provenance::new());
        if self.raw.service_time.is_some() && own.stated() {
            return trace.num(own).filter(|ms| *ms > 0.0).map(|ms| Held { ms, trace });
        }
        let entering =
            self.system().workloads().filter(|x| x.raw.entry_service.as_ref().is_some_and(|s| s.id == *self.id));
        let (mut ms, mut rates) = (0.0, 0.0);
        for x in entering.filter(|x| x.service_time_mean().value.is_some()) {
            let rate = x.rate_peak().value.map_or(0.0, crate::model::brief::Rate::get).max(1e-9);
            rates += rate;
            ms += (trace.num(x.service_time_mean())? - ms) * (rate / rates);
        }
        (ms > 0.0).then_some(Held { ms, trace })
    }

    fn median_latency(&self) -> Option<Held> {
        self.raw.latency.as_ref()?;
        let mut trace = Provenance::new();
        trace.num(self.latency_p50()).filter(|ms| *ms > 0.0).map(|ms| Held { ms, trace })
    }

    /// The mean time of the calls to a last callee, by their loads, if any of them states its own.
    pub(crate) fn time_of_calls(&self) -> Option<Held> {
        let w = self.system();
        if !w.calls_to(self.id).any(|call| call.own_median().is_some()) || w.calls_from(self.id).next().is_some() {
            return None;
        }
        let (mut mean, mut loads) = (Held { ms: 0.0, trace: Provenance::new() }, 0.0);
        for call in w.calls_to(self.id) {
            let Some(own) = call.own_median().or_else(|| longer(self.busy_time(), self.median_latency())) else {
                continue;
            };
            let load = call.load().unwrap_or(0.0).max(1e-9);
            loads += load;
            mean.ms += (own.ms - mean.ms) * load / loads;
            mean.trace.extend(&own.trace);
        }
        Some(mean)
    }

    fn times(&self) -> Option<&Times> {
        let place = *self.system().graph.index.get(self.id)?;
        Some(&self.system().memo.held.get_or_init(|| times_in_flight(self.system()))[place])
    }

    /// Its latency, or else its service time with the wait for its calls.
    pub(crate) fn held(&self) -> Option<Held> {
        self.times()?.held.clone()
    }

    /// The usual wait for its calls that its service time includes, ms. Only that of a consumer does.
    pub(crate) fn blocked_ms(&self) -> f64 {
        self.times().map_or(0.0, |times| times.blocked_ms)
    }
}

impl CallView<'_> {
    /// Calls for one request of the caller.
    pub(crate) fn share(&self) -> f64 {
        let of_load = || Some(self.load()? / self.caller()?.load_peak()?);
        of_load().or(self.raw.per_request).unwrap_or(1.0)
    }

    /// The calls that one request of its caller waits for, where it makes so many. All requests of a batch wait for it.
    pub(crate) fn awaited(&self, made: f64) -> f64 {
        made.max((made * self.raw.batch.unwrap_or(1) as f64).min(1.0))
    }

    /// The time for which one attempt is in flight.
    pub(crate) fn held(&self) -> Option<Held> {
        Some(self.until_timeout(self.own_median().or_else(|| self.time_of(self.callee()?.times()?))?))
    }

    /// The time of its callee, without the share of other calls that state their own.
    fn time_of(&self, times: &Times) -> Option<Held> {
        if !times.is_mean_of_calls {
            return times.held.clone();
        }
        let callee = self.callee()?;
        longer(callee.busy_time(), callee.median_latency())
    }

    /// Caps a time of the callee at the stated timeout.
    pub(super) fn until_timeout(&self, mut held: Held) -> Held {
        if let Some(Or::A(timeout)) = self.raw.timeout
            && timeout.get() < held.ms
        {
            held.trace.take(self.timeout());
            held.ms = timeout.get();
        }
        held
    }
}
