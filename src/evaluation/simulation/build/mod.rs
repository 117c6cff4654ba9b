//! The model of a system for the engine, with the names of its parts.

mod assumed;
mod caches;
mod calls;
mod datasets;
mod flow;
mod gaps;
mod instances;
mod scale;
mod stations;

use crate::text::{Phrase, phrase};
use dsbench_simulation::model::{Closed, Model, NEVER, Use, Workload, time};

pub(super) use assumed::{Assumed, Unstated, UnstatedKind};
pub(super) use flow::{Flow, is_awaited, rate_limit};
pub(super) use gaps::{bottlenecks, defaults, guessed, not_modelled};
pub(super) use scale::{places, places_of};

use self::assumed::Size;
use super::options::Error;
use crate::collect::{CollectVec, Opaque, OptionalList};
use crate::model::brief::{ArrivalKind, Id, Span};
use crate::model::system::facts::WorkloadView;
use crate::model::system::{FieldRef, System};

/// Clients that pause for longer than this, in seconds, hardly wait for each other within a run.
const LONGEST_THINK: f64 = 300.0;

/// The origin of a station: a service, a broker's queue with the service that consumes it, or a dataset.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct StationPart {
    pub service: Option<Id>,
    /// The store that `service` names in the call graph.
    pub store: Option<FieldRef>,
    /// The table of its queue.
    pub queue: Option<Id>,
    pub is_broker: bool,
    /// A dataset, and the operations that the station stands for.
    pub dataset: Option<(Id, &'static str)>,
    /// Whether another company runs it, so that no fix can change it.
    pub is_external: bool,
    /// Whether it is a broker that is slower than the peak but faster than the stated average, so that a backlog is intended.
    pub levels_peaks: bool,
    /// Whether it is a store that rejects the requests above its capacity, and keeps no backlog.
    pub throttles: bool,
    /// The stated values; None for a part that does no work.
    size: Option<Size>,
    /// Whether shedding or an adaptive limiter keeps its queues short.
    sheds: bool,
}

impl StationPart {
    pub fn at(&self) -> FieldRef {
        if let Some(store) = self.store {
            return store;
        }
        let (table, id) = match self.dataset {
            Some((id, _)) => ("dataset", Some(id)),
            None if self.is_broker => ("queue", self.queue),
            None => ("service", self.service),
        };
        FieldRef::entity(table, &id.unwrap_or_else(|| Id::from("")))
    }

    /// `service.orders`, `queue.emails` or `dataset.likes.writes`.
    pub fn path(&self) -> String {
        self.dataset.map_or_else(|| self.at().to_string(), |(_, operations)| format!("{}.{operations}", self.at()))
    }

    /// Its name in a sentence.
    pub fn name(&self) -> Phrase {
        let at = self.at();
        if at.kind == "service" { Phrase::of(at.name()) } else { phrase!("{} {}", at.kind, at.name()) }
    }
}

/// A model with the parts of the brief behind it, position by position.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Design {
    pub model: Model,
    pub flow: Flow,
    pub stations: Vec<StationPart>,
    /// The model has further calls behind these, from services to their datasets.
    pub calls: Vec<Id>,
    pub caches: Vec<Id>,
    pub workloads: Vec<Id>,
    /// The real system is this many times larger than the model.
    pub scale: f64,
    /// Stations that lost their limit because they are too small for the scale.
    pub unscaled: Vec<usize>,
    /// Stations of which the fault strikes only some replicas.
    pub partly_struck: Vec<usize>,
    /// The values that the model needs and the brief does not state.
    pub unstated: Vec<Unstated>,
}

impl Design {
    /// The design with the most favourable plausible values for those that are not stated.
    pub fn new(w: &System<'_>) -> Result<Self, Error> {
        Self::assuming(w, Assumed::MILD)
    }

    /// The design behind advice, such as a highest load or a fix. Advice has to hold whatever the author later states about
    /// retries and probes.
    pub fn cautious(w: &System<'_>) -> Result<Self, Error> {
        Self::assuming(w, UnstatedKind::CHOICES.into_iter().fold(Assumed::MILD, |all, kind| all.with(kind, 1.0)))
    }

    pub fn assuming(w: &System<'_>, assumed: Assumed) -> Result<Self, Error> {
        let stated = Self::build(w, assumed, &[])?;
        // Plausible sizes follow from the load and the timeouts, which only a first model knows.
        let (sizes, unstated) = stated.plausible_sizes(w, assumed);
        let is_same = stated.stations.iter().map(|part| part.size).eq(sizes.iter().copied());
        let mut design = if is_same { stated } else { Self::build(w, assumed, &sizes)? };
        design.unstated.extend(unstated);
        Ok(design)
    }

    /// `sizes` replace the stated ones.
    fn build(w: &System<'_>, assumed: Assumed, sizes: &[Option<Size>]) -> Result<Self, Error> {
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
            partly_struck: Vec::new(),
            unstated: Vec::new(),
        };
        design.add_stations(w, sizes);
        design.add_calls(w);
        design.add_workloads(w);
        if design.model.workloads.is_empty() {
            let hint = "state a [workload] with its entry_service and rate_peak";
            return Err(Error::input("the brief has no workload with an entry service, so no request can enter", hint));
        }
        design.connect_stores(w);
        design.add_datasets(w);
        design.add_caches(w, assumed);
        design.flow = Flow::new(&design.model);
        design.add_probes(w, assumed);
        design.assume_retries(w, assumed);
        design.add_call_times();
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

    /// The capacity of a station after autoscaling, in the real system.
    pub fn most_capacity(&self, station: usize) -> Option<f64> {
        Some(self.capacity(station)? * self.model.stations[station].growth())
    }

    /// The utilisation of the busiest replica of a station without retries, after autoscaling; 0 without a limit.
    pub fn utilisation(&self, station: usize) -> f64 {
        self.share_of_capacity(station, self.flow.admitted[station])
    }

    /// The same for another rate.
    pub fn share_of_capacity(&self, station: usize, per_s: f64) -> f64 {
        let model = &self.model.stations[station];
        model.capacity().map_or(0.0, |capacity| per_s * model.imbalance() / (capacity * model.growth()))
    }

    /// The busiest station, if it cannot keep up even without a fault. Clients that wait for their answers overload none.
    pub fn overloaded(&self) -> Option<usize> {
        let is_open = self.model.workloads.iter().all(|x| x.closed.is_none());
        // A limiter may fill the capacity exactly.
        let is_full = |i: &usize| is_open && !self.stations[*i].levels_peaks && self.utilisation(*i) > 1.0 + 1e-4;
        self.reached().filter(is_full).max_by(|a, b| self.utilisation(*a).total_cmp(&self.utilisation(*b)))
    }

    /// Whether a station is a store with a capacity, above which it rejects requests.
    pub fn throttles(&self, station: usize) -> bool {
        self.stations[station].throttles && self.model.stations[station].capacity().is_some()
    }

    /// The stations that receive requests.
    pub fn reached(&self) -> impl Iterator<Item = usize> {
        Opaque((0..self.stations.len()).filter(|i| self.flow.worst[*i] > 0.0))
    }

    /// The stations of a service, else of a queue, else of a dataset, that receive requests. `queue.ID` means the queue.
    pub fn stations_named(&self, name: &str) -> Vec<usize> {
        let named = |name: &str, of: fn(&StationPart) -> Option<Id>| {
            let is_named = |i: &usize| of(&self.stations[*i]).is_some_and(|id| id.text() == name);
            Some(self.reached().filter(is_named).collect_vec()).filter(|all| !all.is_empty())
        };
        (named(name, |part| part.service))
            .or_else(|| named(name.strip_prefix("queue.").unwrap_or(name), |part| part.queue))
            .or_else(|| named(name, |part| part.dataset.map(|(id, _)| id)))
            .unwrap_or_default()
    }

    /// The station of a dataset that calls name. Otherwise the services that use it take its place.
    pub fn stations_of_dataset(&self, w: &System<'_>, dataset: &str) -> Vec<usize> {
        let at = Some(FieldRef::entity("dataset", &dataset.into()));
        if let Some(own) = self.reached().find(|i| self.stations[*i].store == at) {
            return vec![own];
        }
        let users = w.services().filter(|s| s.stated().datasets().elements().any(|d| d.id.text() == dataset));
        users.flat_map(|s| self.stations_named(s.id)).collect_vec()
    }

    /// The calls to a station that are made.
    pub fn calls_to(&self, station: usize) -> impl Iterator<Item = usize> {
        Opaque((0..self.calls.len()).filter(move |i| self.model.calls[*i].to == station && self.flow.lookups[*i] > 0.0))
    }

    fn add_workloads(&mut self, w: &System<'_>) {
        let in_file: Vec<usize> = w.graph.links.iter().map(|link| link.call).collect_vec();
        let uses = |per_request: &dyn Fn(usize) -> f64| -> Vec<Use> {
            in_file.iter().map(|call| Use { per_request: per_request(*call), cacheable: 0.0 }).collect_vec()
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
            let (per_s, closed) = arrivals(&x, per_s);
            self.workloads.push(*x.id);
            self.model.workloads.push(Workload {
                entry: self.inbox(w, service).unwrap_or(service),
                per_s,
                closed,
                deadline: x.stated().deadline().map_or(NEVER, |span| time(span.get())),
                // A broker repeats the messages that it has accepted.
                attempts: if self.inbox(w, service).is_some() { 1 } else { x.attempts_made() },
                cv: x.service_cv().value.unwrap_or(1.0),
                entry_work: own(&x).map_or(1.0, |ms| ms * rate / work),
                measured: true,
                uses: uses(&|call| {
                    flow.calls.cold[call] * w.call_at(call).and_then(|own| own.published_share()).unwrap_or(1.0)
                }),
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
                closed: None,
                deadline: NEVER,
                attempts: 1,
                cv: 1.0,
                entry_work: 1.0,
                measured,
                uses,
            });
        }
    }
}

/// The rate of a workload with this peak, and its clients if it is closed.
fn arrivals(x: &WorkloadView<'_>, peak: f64) -> (f64, Option<Closed>) {
    let clients = x.arrival_clients().value.filter(|_| x.arrival_kind().value == Some(ArrivalKind::Closed));
    let Some(clients) = clients else { return (peak, None) };
    let think = x.arrival_think().value.map_or(clients as f64 / peak, |span| span.get() / 1000.0);
    let per_s = peak.min(clients as f64 / think.max(1e-3));
    // The peak can imply a longer time between the requests of a client than the stated one.
    let is_closed = think.max(clients as f64 / peak) <= LONGEST_THINK;
    (per_s, is_closed.then(|| Closed { clients: stations::small(clients), think: time(think * 1000.0) }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn far_more_clients_than_the_peak_needs_arrive_as_an_open_workload() {
        for (clients, think, is_closed) in [(100, "1s", true), (1_000_000_000, "1s", false), (1_000_000, "1ms", false)]
        {
            let text = format!(
                "schema = 4\nworkload.w.arrival = {{ kind = 'closed', clients = {clients}, think = '{think}' }}"
            );
            let brief = crate::model::brief::read(&text).unwrap();
            let (per_s, closed) = arrivals(&System::new(&brief).workload("w").unwrap(), 100.0);
            assert_eq!((per_s, closed.is_some()), (100.0, is_closed));
        }
    }
}
