//! The time for which a request is in flight at a service or on a call: the usual time of its path, for all workloads
//! together. Only stated times count.

use indexmap::IndexSet;

use super::fact::{FieldRef, Origin, Shown};
use super::facts::{CallView, ServiceView};
use super::flow::Flow;
use super::provenance::Provenance;
use super::resolved::System;
use super::timing::{Path, Reading, Site, Target};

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
struct Times {
    held: Option<Held>,
    /// The part of its service time in which it waits for its calls, ms.
    blocked_ms: f64,
    /// Whether the calls to it state their own times.
    is_mean_of_calls: bool,
}

/// The usual times of all paths.
#[derive(Debug)]
pub(crate) struct InFlight {
    /// By service, for all its requests together.
    services: Vec<Times>,
    flows: Vec<FlowTimes>,
    /// Whether the order of some calls is not stated. These times take them as parallel.
    lacks_order: bool,
}

/// The usual times of the requests of one flow, as the mean over the regions of each service, ms.
#[derive(Debug)]
pub(crate) struct FlowTimes {
    /// By service: its whole time, and its wait for all its steps.
    pub whole: Vec<f64>,
    pub waits: Vec<f64>,
    /// By call of the file: the wait for it alone.
    pub calls: Vec<f64>,
}

impl FlowTimes {
    fn add(&mut self, service: usize, site: &Site, share: f64) {
        self.whole[service] += share * site.usual.ms;
        self.waits[service] += share * (site.usual.waits_ms + site.usual.rest_ms);
        for wait in &site.waits {
            if let Target::Call { call, .. } = wait.target {
                self.calls[call] += share * wait.mean_ms();
            }
        }
    }
}

/// The mean over the sites and the flows of one service, by their loads.
#[derive(Debug, Clone, Default)]
struct Mean {
    load: f64,
    ms: f64,
    waits_ms: f64,
    /// The calls that take a part of that time.
    calls: Vec<usize>,
    /// Their longest round trip to another region, ms.
    trip_ms: f64,
}

impl Mean {
    fn add(&mut self, site: &Site, load: f64) {
        self.load += load;
        let weight = load / self.load;
        self.ms += (site.usual.ms - self.ms) * weight;
        self.waits_ms += (site.usual.waits_ms + site.usual.rest_ms - self.waits_ms) * weight;
        for wait in &site.waits {
            if wait.is_remote {
                self.trip_ms = self.trip_ms.max(wait.trip_ms);
            }
            if let Target::Call { call, .. } = wait.target
                && wait.usual.each_ms > 0.0
                && !self.calls.contains(&call)
            {
                self.calls.push(call);
            }
        }
    }
}

impl InFlight {
    fn new(w: &System<'_>) -> Self {
        let mut means = vec![Mean::default(); w.graph.services.len()];
        let (mut flows, mut lacks_order) = (Vec::new(), false);
        for flow in &w.graph.flows {
            let path = Path::of_flow(w, flow, Reading::USUAL);
            lacks_order |= path.lacks_order;
            let none = vec![0.0; means.len()];
            let mut times = FlowTimes { whole: none.clone(), waits: none, calls: vec![0.0; w.graph.ends.len()] };
            for (service, mean) in means.iter_mut().enumerate().filter(|(service, _)| flow.reaches(*service)) {
                let share = 1.0 / path.sites_of(service).len() as f64;
                for site in path.sites_of(service) {
                    mean.add(site, share * flow.loads.base[service]);
                    times.add(service, site, share);
                }
            }
            flows.push(times);
        }

        let mut services = Vec::new();
        for s in w.nodes() {
            let of_calls = s.time_of_calls();
            let is_mean_of_calls = of_calls.is_some();
            services.push(Times { is_mean_of_calls, held: of_calls.or_else(|| s.own_time()), blocked_ms: 0.0 });
        }
        // A service takes over the inputs of its callees, so those come first.
        let mut callers: IndexSet<usize> = w.graph.callers_first().map(|link| link.from).collect();
        callers.reverse();
        for service in callers {
            let (Some(s), mean) = (w.service_at(service), &means[service]) else { continue };
            // Round trips alone do not say how long a request takes.
            let Some(trace) = inputs_of(&s, mean, &services) else { continue };
            if mean.waits_ms <= 0.0 {
                continue;
            }
            let ms = mean.ms.max(s.latency().usual_ms(f64::INFINITY).unwrap_or(0.0));
            services[service].held = Some(Held { ms, trace });
            if s.is_consumer() {
                services[service].blocked_ms = mean.waits_ms;
            }
        }
        Self { services, flows, lacks_order }
    }
}

/// The stated times behind the time of a service; `None` if there is none.
fn inputs_of(s: &ServiceView<'_>, mean: &Mean, services: &[Times]) -> Option<Provenance> {
    let w = s.system();
    let mut inputs = s.own_time().map(|own| own.trace);
    for number in &mean.calls {
        let (Some(call), Some((_, to))) = (w.call_at(*number), w.graph.ends[*number]) else { continue };
        if let Some(one) = call.own_median().or_else(|| call.time_of(&services[to])) {
            inputs.get_or_insert_default().extend(&call.until_timeout(one).trace);
        }
    }
    let mut inputs = inputs?;
    if mean.trip_ms > 0.0 && w.topology().stated().rtt().is_some() {
        inputs.note(FieldRef::single("topology", "rtt"), Origin::Stated, Shown::Ms(mean.trip_ms));
    }
    Some(inputs)
}

impl System<'_> {
    fn in_flight(&self) -> &InFlight {
        self.memo.held.get_or_init(|| InFlight::new(self))
    }

    pub(super) fn lacks_order_of_calls(&self) -> bool {
        self.in_flight().lacks_order
    }

    /// Those of a workload by its place in the file. Without one, those of the messages from outside.
    pub(crate) fn usual_times(&self, workload: Option<usize>) -> Option<&FlowTimes> {
        let is_meant =
            |flow: &Flow| workload.map_or(flow.workloads.is_empty(), |place| flow.workloads.contains(&place));
        self.in_flight().flows.get(self.graph.flows.iter().position(is_meant).unwrap_or(0))
    }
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

    /// Its time by its own fields.
    fn own_time(&self) -> Option<Held> {
        longer(self.busy_time(), self.usual_latency())
    }

    fn usual_latency(&self) -> Option<Held> {
        let ms = self.latency().usual_ms(f64::INFINITY)?;
        let mut trace = Provenance::new();
        trace.take(self.latency_p50());
        Some(Held { ms, trace })
    }

    /// Whether it takes messages from a broker.
    pub(crate) fn is_consumer(&self) -> bool {
        let w = self.system();
        let all = || w.queues().filter(|q| !q.is_awaited()).filter_map(|q| Some(q.worker()?.at)).collect();
        w.memo.consumers.get_or_init(all).contains(&self.at)
    }

    /// The mean time of the calls to a last callee, by their loads, if any of them states its own.
    pub(crate) fn time_of_calls(&self) -> Option<Held> {
        let w = self.system();
        if !w.calls_to(self.id).any(|call| call.own_median().is_some()) || w.calls_from(self.id).next().is_some() {
            return None;
        }
        let (mut mean, mut loads) = (Held { ms: 0.0, trace: Provenance::new() }, 0.0);
        for call in w.calls_to(self.id) {
            let Some(own) = call.own_median().or_else(|| self.own_time()) else { continue };
            let load = call.load().unwrap_or(0.0).max(1e-9);
            loads += load;
            mean.ms += (own.ms - mean.ms) * load / loads;
            mean.trace.extend(&own.trace);
        }
        Some(mean)
    }

    fn times(&self) -> Option<&Times> {
        let place = *self.system().graph.index.get(self.id)?;
        Some(&self.system().in_flight().services[place])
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
        self.callee()?.own_time()
    }

    /// Caps a time of the callee at the stated timeout.
    pub(super) fn until_timeout(&self, mut held: Held) -> Held {
        if let Some(timeout) = self.stated_timeout_ms()
            && timeout < held.ms
        {
            held.trace.take(self.timeout());
            held.ms = timeout;
        }
        held
    }
}
