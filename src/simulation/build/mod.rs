//! The model of a system for the engine, with the names of its parts.

mod caches;
mod calls;
mod flow;
mod gaps;
mod scale;
mod stations;

pub(super) use flow::Flow;
pub(super) use gaps::{defaults, guessed, not_modelled};

use super::engine::model::{Model, NEVER, Use, Workload, time};
use super::options::Error;
use crate::brief::{Id, Span};
use crate::system::facts::WorkloadView;
use crate::system::{FieldRef, System};

/// The origin of a station: a service, or a broker's queue with the service that consumes it.
#[derive(Debug, Clone)]
pub(super) struct StationPart {
    pub service: Option<Id>,
    /// The table of its queue.
    pub queue: Option<Id>,
    pub is_broker: bool,
    /// The field without which it has no limit.
    pub missing: Option<FieldRef>,
    /// Whether shedding or an adaptive limiter keeps its queues short.
    sheds: bool,
}

impl StationPart {
    fn table_and_id(&self) -> (&'static str, &'static str) {
        let (table, id) = if self.is_broker { ("queue", self.queue) } else { ("service", self.service) };
        (table, id.map_or("", |id| id.text()))
    }

    /// `service.orders` or `queue.emails`.
    pub fn path(&self) -> String {
        let (table, id) = self.table_and_id();
        format!("{table}.{id}")
    }

    /// Its name in a sentence.
    pub fn name(&self) -> String {
        let (table, id) = self.table_and_id();
        if self.is_broker { format!("{table} {id}") } else { id.to_owned() }
    }
}

/// A model with the parts of the brief behind it, position by position.
#[derive(Debug, Clone)]
pub(super) struct Design {
    pub model: Model,
    pub flow: Flow,
    pub stations: Vec<StationPart>,
    pub calls: Vec<Id>,
    pub caches: Vec<Id>,
    pub workloads: Vec<Id>,
    /// The real system is this many times larger than the model.
    pub scale: f64,
    /// Stations that lost their limit because they are too small for the scale.
    pub unscaled: Vec<usize>,
}

impl Design {
    pub fn new(w: &System<'_>) -> Result<Self, Error> {
        if !w.graph.cycle.is_empty() {
            let message = format!("the calls form a cycle: {}", w.graph.cycle_text());
            return Err(Error::input(message, "remove one of these calls, or mark it as async"));
        }
        let mut design = Self {
            model: Model::default(),
            flow: Flow::default(),
            stations: Vec::new(),
            calls: Vec::new(),
            caches: Vec::new(),
            workloads: Vec::new(),
            scale: 1.0,
            unscaled: Vec::new(),
        };
        design.add_stations(w);
        design.add_calls(w);
        design.add_workloads(w);
        if design.model.workloads.is_empty() {
            let hint = "state a [workload] with its entry_service and rate_peak";
            return Err(Error::input("the brief has no workload with an entry service, so there is no load", hint));
        }
        design.add_caches(w);
        design.flow = Flow::new(&design.model);
        design.keep_queues_short();
        Ok(design)
    }

    /// Requests per second of the real system.
    pub fn load(&self) -> f64 {
        self.model.workloads.iter().filter(|x| x.measured).map(|x| x.per_s).sum::<f64>() * self.scale
    }

    /// Requests per second that a station of the real system can do.
    pub fn capacity(&self, station: usize) -> Option<f64> {
        self.model.stations[station].capacity().map(|per_s| per_s * self.scale)
    }

    /// The utilisation of a station without retries; 0 without a limit.
    pub fn utilisation(&self, station: usize) -> f64 {
        self.model.stations[station].capacity().map_or(0.0, |capacity| self.flow.admitted[station] / capacity)
    }

    /// The stations that receive requests.
    pub fn reached(&self) -> impl Iterator<Item = usize> {
        (0..self.stations.len()).filter(|i| self.flow.worst[*i] > 0.0)
    }

    /// The stations of a service, or else of a queue, that receive requests.
    pub fn stations_named(&self, name: &str) -> Vec<usize> {
        let named = |of: fn(&StationPart) -> Option<Id>| -> Vec<usize> {
            self.reached().filter(|i| of(&self.stations[*i]).is_some_and(|id| id.text() == name)).collect()
        };
        Some(named(|part| part.service)).filter(|all| !all.is_empty()).unwrap_or_else(|| named(|part| part.queue))
    }

    /// The calls to a station that are made.
    pub fn calls_to(&self, station: usize) -> impl Iterator<Item = usize> {
        (0..self.calls.len()).filter(move |i| self.model.calls[*i].to == station && self.flow.lookups[*i] > 0.0)
    }

    fn add_workloads(&mut self, w: &System<'_>) {
        let in_file: Vec<usize> = w.graph.links.iter().map(|link| link.call).collect();
        let uses = |per_request: &dyn Fn(usize) -> f64| -> Vec<Use> {
            in_file.iter().map(|call| Use { per_request: per_request(*call), cacheable: 0.0 }).collect()
        };
        let entering =
            || w.workloads().zip(&w.graph.reach).filter_map(|(x, reach)| Some((x, reach.entry?, reach.rate)));
        for (x, service, per_s) in entering() {
            let place = w.stated().workload().get_index_of(x.id);
            let Some(flow) = place.and_then(|place| w.graph.flow_of(place)) else { continue };
            // The capacity of the entry holds for the mix of the workloads that state a service time.
            let own = |x: &WorkloadView<'_>| x.service_time_mean().value.map(Span::get);
            let timed =
                entering().filter(|(_, entry, _)| *entry == service).filter_map(|(x, _, rate)| Some((own(&x)?, rate)));
            let (work, rate) = timed.fold((0.0, 0.0), |(work, sum), (ms, rate)| (work + ms * rate, sum + rate));
            self.workloads.push(*x.id);
            self.model.workloads.push(Workload {
                entry: self.inbox(w, service).unwrap_or(service),
                per_s,
                deadline: x.stated().deadline().map_or(NEVER, |span| time(span.get())),
                cv: x.service_cv().value.unwrap_or(1.0),
                entry_work: own(&x).map_or(1.0, |ms| ms * rate / work),
                measured: true,
                uses: uses(&|call| flow.calls.cold[call]),
            });
        }
        // A queue that no workload reaches receives its stated rate.
        let (reached, measured) = (Flow::new(&self.model).worst, self.model.workloads.is_empty());
        for (entry, part) in self.stations.iter().enumerate().filter(|(i, part)| part.is_broker && reached[*i] == 0.0) {
            let Some(q) = part.queue.and_then(|id| w.queue(&id)) else { continue };
            let Some(rate) = q.rate_in().value.filter(|rate| rate.get() > 0.0) else { continue };
            let uses = uses(&|call| w.call_at(call).and_then(|c| c.per_request().value).unwrap_or(1.0));
            self.workloads.push(*q.id);
            let per_s = rate.get();
            self.model.workloads.push(Workload {
                entry,
                per_s,
                deadline: NEVER,
                cv: 1.0,
                entry_work: 1.0,
                measured,
                uses,
            });
        }
    }
}
