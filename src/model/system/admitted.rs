//! The load that arrives at each service and call after the limiters, pools and queues before it.

use super::consumers::Throughput;
use super::facts::{CallView, QueueView, ServiceView, WorkloadView};
use super::gates::Gate;
use super::provenance::Provenance;
use super::resolved::System;
use crate::collect::CollectVec;
use crate::model::brief::Rate;

/// Whether a value is above a limit by more than the error of binary fractions.
pub(crate) fn exceeds(value: f64, limit: f64) -> bool {
    value > limit * (1.0 + 1e-9)
}

/// Requests per second; first attempts only, except in `worst`.
#[derive(Debug, Clone, Default)]
pub(crate) struct Load {
    /// The peak, including defaults.
    pub peak: f64,
    /// The part of the peak that stated values prove.
    pub proven: f64,
    /// The stated average, else the peak.
    pub average: f64,
    /// The peak with all retries, when every attempt fails.
    pub worst: f64,
    /// Whether a limiter, a pool or a queue has lowered it.
    pub limited: bool,
    /// Whether a caller waits for part of it.
    pub awaited: bool,
    pub trace: Provenance,
}

impl Load {
    fn from_workload(x: &WorkloadView<'_>) -> Self {
        let mut trace = Provenance::new();
        let (peak, average) = (trace.num(x.rate_peak()).unwrap_or(0.0), x.raw.rate_avg.map(Rate::get));
        if x.raw.rate_peak.is_none() && average.is_some() {
            trace.take(x.rate_avg());
        }
        let proven = x.raw.rate_peak.map(Rate::get).or(average).unwrap_or(0.0);
        Self { peak, proven, average: average.unwrap_or(peak), worst: peak, limited: false, awaited: true, trace }
    }

    fn add(&mut self, other: &Self) {
        self.peak += other.peak;
        self.proven += other.proven;
        self.average += other.average;
        self.worst += other.worst;
        self.limited |= other.limited;
        self.awaited |= other.awaited && other.peak > 0.0;
        self.trace.extend(&other.trace);
    }

    /// The same load in another unit, or a share of it.
    pub fn times(&self, factor: f64) -> Self {
        let (peak, proven) = (self.peak * factor, self.proven * factor);
        Self { peak, proven, average: self.average * factor, worst: self.worst * factor, ..self.clone() }
    }

    fn cap(&mut self, least: f64, most: f64, inputs: &Provenance) {
        if least < self.peak {
            self.trace.extend(inputs);
            self.limited = true;
            self.worst = self.worst.min(most);
            (self.peak, self.proven, self.average) =
                (self.peak.min(most), self.proven.min(least), self.average.min(most));
        }
    }

    pub fn pass(&mut self, gate: &Gate) {
        let (each, copies) = (gate.each_per_s(), gate.copies);
        if let Some(field) = copies.open.filter(|_| each * copies.least < self.peak) {
            self.trace.wait_for(field);
        }
        self.cap(each * copies.least, each * copies.most, &gate.trace);
    }

    fn consume(&mut self, consumers: Option<Throughput>) {
        if let Some(Throughput { per_s, trace, .. }) = consumers {
            self.cap(per_s, per_s, &trace);
        }
    }

    /// The proven rate, or the peak where stated values prove no amount.
    pub fn stated(&self) -> f64 {
        if self.proven > 1e-12 { self.proven } else { self.peak }
    }

    /// The peak if it exceeds a limit. Defaults decide only if the stated values alone stay within the limit.
    pub fn beyond(&self, limit: f64, t: &mut Provenance) -> Option<f64> {
        let proven = exceeds(self.proven, limit);
        if self.proven <= 0.0 || !exceeds(self.peak, limit) {
            return None;
        }
        t.include(&self.trace, !proven);
        Some(if proven { self.proven } else { self.peak })
    }
}

/// The load before and after the limits of each service and call, in file order.
#[derive(Debug)]
pub(crate) struct Admitted {
    services: Vec<(Load, Load)>,
    calls: Vec<(Load, Load)>,
}

fn stated_arrivals(q: &QueueView<'_>) -> Option<Load> {
    let rate = q.raw.rate_in?.get();
    let mut trace = Provenance::new();
    trace.take(q.rate_in());
    Some(Load { peak: rate, proven: rate, average: rate, worst: rate, trace, ..Load::default() })
}

/// The load before and behind the limits of a service, once all its callers are added.
fn settle(s: &ServiceView<'_>, mut offered: Load, consumed: &[QueueView<'_>]) -> (Load, Load) {
    if offered.peak <= 0.0 {
        for q in consumed {
            let Some(mut load) = stated_arrivals(q) else { continue };
            load.consume(q.throughput());
            offered.add(&load);
        }
    } else if let [only] = consumed
        && only.senders().is_empty()
    {
        offered.consume(only.throughput());
        offered.awaited &= only.is_awaited();
    }
    let mut passed = offered.clone();
    s.system().limiters_on(s.id).filter_map(|l| l.gate()).for_each(|gate| passed.pass(&gate));
    (offered, passed)
}

fn admit<'a>(w: &'a System<'a>) -> Admitted {
    let g = &w.graph;
    let mut calls = vec![<(Load, Load)>::default(); g.ends.len()];
    let mut arriving = vec![Load::default(); g.services.len()];
    let mut consumed = vec![Vec::new(); g.services.len()];
    let mut settled: Vec<Option<(Load, Load)>> = vec![None; g.services.len()];
    if g.cycle.is_empty() {
        for (x, entry) in w.workloads().zip(&g.reach).filter_map(|(x, reach)| Some((x, reach.entry?))) {
            arriving[entry].add(&Load::from_workload(&x));
        }
        for q in w.queues() {
            if let Some(place) = q.worker().and_then(|s| g.index.get(s.id)) {
                consumed[*place].push(q);
            }
        }
        for link in g.callers_first() {
            let (Some(c), Some(caller)) = (w.call_at(link.call), w.service_at(link.from)) else { continue };
            let (_, from) = settled[link.from]
                .get_or_insert_with(|| settle(&caller, std::mem::take(&mut arriving[link.from]), &consumed[link.from]));
            let mut offered = from.times(c.share());
            if offered.peak <= 0.0 {
                continue;
            }
            offered.awaited &= c.is_awaited();
            if let Some(field) = c.uncounted_cache() {
                // The hits may leave any share of the load, so only its existence is proven.
                offered.trace.wait_for(field);
                offered.proven = offered.proven.min(1e-30);
            }
            let mut passed = offered.clone();
            c.gates().for_each(|gate| passed.pass(&gate));
            let mut delivered = passed.clone();
            delivered.worst *= f64::from(link.retry.requests);
            delivered.consume(c.buffer().and_then(|q| q.throughput()));
            arriving[link.to].add(&delivered);
            calls[link.call] = (offered, passed);
        }
    }
    let rest = w.nodes().zip(settled).zip(arriving).zip(&consumed);
    let services =
        rest.map(|(((s, done), load), queues)| done.unwrap_or_else(|| settle(&s, load, queues))).collect_vec();
    Admitted { services, calls }
}

fn positive(load: &Load) -> Option<&Load> {
    (load.peak > 0.0).then_some(load)
}

impl<'a> ServiceView<'a> {
    fn loads(&self) -> Option<&'a (Load, Load)> {
        let w = self.system();
        w.memo.admitted.get_or_init(|| admit(w)).services.get(*w.graph.index.get(self.id)?)
    }

    /// The load before its own limiters.
    pub(crate) fn offered(&self) -> Option<&'a Load> {
        positive(&self.loads()?.0)
    }

    /// The load that it has to process.
    pub(crate) fn admitted(&self) -> Option<&'a Load> {
        positive(&self.loads()?.1)
    }
}

impl<'a> CallView<'a> {
    fn loads(&self) -> Option<&'a (Load, Load)> {
        let w = self.system();
        w.memo.admitted.get_or_init(|| admit(w)).calls.get(w.brief.call.get_index_of(self.id)?)
    }

    /// The load before its limiters and its pool.
    pub(crate) fn offered(&self) -> Option<&'a Load> {
        positive(&self.loads()?.0)
    }

    /// The load that leaves the caller.
    pub(crate) fn admitted(&self) -> Option<&'a Load> {
        positive(&self.loads()?.1)
    }
}

impl QueueView<'_> {
    /// The load of its senders, else that of the service that it belongs to.
    pub(crate) fn sent(&self) -> Option<Load> {
        let mut sum = Load::default();
        let mut senders = self.senders();
        if senders.is_empty() {
            let (w, on) = (self.system(), self.raw.on.as_ref()?);
            senders.extend(w.calls_to(on));
            let entering = w.workloads().filter(|x| x.raw.entry_service.as_ref().is_some_and(|s| s.id == on.id));
            entering.for_each(|x| sum.add(&Load::from_workload(&x)));
        }
        // Each consumer of a topic gets every message, so a producer counts once, unless shares divide its messages.
        let mut producers = foldhash::HashSet::default();
        let divided = |c: &CallView<'_>| c.raw.per_request.is_some() || c.raw.workloads.is_some();
        senders.retain(|c| {
            c.buffer().is_none_or(|q| q.id != self.id)
                || divided(c)
                || producers.insert(c.raw.from.as_ref().map(|from| from.id))
        });
        senders.iter().filter_map(CallView::admitted).for_each(|load| sum.add(load));
        (sum.peak > 0.0).then_some(sum)
    }

    /// The stated `rate_in`, else the load of its senders. The average keeps its ratio to the peak of the senders.
    pub(crate) fn arrivals(&self) -> Option<Load> {
        self.rate_in().value?;
        let sent = self.sent();
        let Some(stated) = stated_arrivals(self) else { return sent };
        let average = stated.peak * sent.map_or(1.0, |sent| sent.average / sent.peak);
        Some(Load { average, ..stated })
    }

    /// The peak arrival rate, with its inputs.
    pub(crate) fn take_rate_in(&self, t: &mut Provenance) -> Option<f64> {
        let Some(load) = self.arrivals() else { return t.num(self.rate_in()) };
        t.extend(&load.trace);
        Some(load.peak)
    }
}
