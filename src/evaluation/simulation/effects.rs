//! The effects of a fault on the parts of a model.

use dsbench_simulation::model::{Dependency, Disturbance, Effect, Failure, Harm, time};

use super::build::Design;
use super::fault::{Fault, Kind, Target, failover_ms};
use super::options::Error;
use crate::evaluation::numbers::outcome::Event;
use crate::evaluation::numbers::served::{self, State, World};
use crate::model::brief::{FailureMode, Id, Span};
use crate::model::system::loss::{Part, RemainingReplicas};
use crate::model::system::{FieldRef, System};

/// The time until callers avoid a lost instance, if no failure of the brief states it, ms.
const DETECTION: f64 = 10_000.0;

/// The disturbances of a fault; an error if it touches nothing that receives requests.
pub(super) fn disturbances(w: &System<'_>, design: &Design, fault: &Fault) -> Result<Vec<Disturbance>, Error> {
    let mut out = Effects { design, fault, all: Vec::new() };
    let (on, x) = (fault.part().0, fault.amount);
    let is_named = |id: &Id| fault.on.is_none() || id.text() == on;
    match fault.kind {
        Kind::Capacity => out.harm_named(w, Harm::Capacity(x)),
        Kind::Slow => out.harm_named(w, Harm::Slow(x)),
        Kind::Refuses => out.harm_named(w, Harm::Fails(1.0, Failure::ConnectFail)),
        Kind::Errors => out.harm_named(w, Harm::Fails(x, Failure::Unavailable)),
        Kind::Silent => out.harm_named(w, Harm::Silent(x)),
        Kind::Load if fault.reconnecting().is_some() => out.reconnect(on),
        Kind::Load => {
            for (i, _) in design.workloads.iter().enumerate().filter(|(_, id)| is_named(id)) {
                out.add(Effect::Load(i, x), 0.0, fault.length_ms);
            }
        }
        Kind::Cold => {
            for (i, _) in design.caches.iter().enumerate().filter(|(_, id)| is_named(id)) {
                out.add(Effect::Cold(i, x), 0.0, 0.0);
            }
        }
        Kind::Instance => {
            let s = w.service(on);
            let modes = [FailureMode::NodeLoss, FailureMode::ProcessCrash];
            let detect = s.as_ref().and_then(|s| *w.failure_of(&modes, &s.at)?.stated().detect());
            let share = (x.round() / s.as_ref().and_then(|s| s.replicas().value).unwrap_or(1) as f64).min(1.0);
            if share < 1.0 && s.is_some_and(|s| s.has_one_active()) {
                out.change_over(on, detect);
            } else {
                out.lose(on, share, detect);
            }
        }
        Kind::Zone | Kind::Region => out.lose_place(w, place_of(fault)),
        Kind::Leader => out.stall_users(w, on, fault.length_ms),
    }
    if !out.all.is_empty() {
        return Ok(out.all);
    }
    let (message, hint) = match fault.target() {
        Target::Call => {
            (format!("no workload makes the call {on} and waits for it"), "state a workload that leads to its caller")
        }
        Target::Service => (format!("no workload reaches {on}"), "state a workload or a call that leads to it"),
        Target::Workload => (format!("workload {on} has no entry service"), "state its entry_service"),
        Target::Cache => {
            ("no call passes through that cache".to_owned(), "put the cache on a call, or state a service as its store")
        }
        Target::Zone | Target::Region => {
            (format!("no service that receives requests runs in {on}"), "state the placement of the services")
        }
        Target::Dataset => {
            (format!("no service that receives requests uses dataset {on}"), "list it in the datasets of a service")
        }
    };
    Err(Error::input(message, hint))
}

/// The zone or the region that a fault of one of these kinds takes.
fn place_of(fault: &Fault) -> Part {
    let name = fault.part().0;
    if fault.kind == Kind::Zone { Part::Zone(name.to_owned()) } else { Part::Region(name.into()) }
}

/// A dataset that begins no work after the loss of a place.
pub(super) struct StalledStore {
    pub id: Id,
    /// None if it waits for that place to return.
    pub failover_ms: Option<f64>,
    /// Whether the brief says where it runs.
    pub is_placed: bool,
}

fn stalled_stores(w: &System<'_>, lost: &[Part], state: &State) -> Vec<StalledStore> {
    let mut all = Vec::new();
    for d in w.datasets() {
        let (id, is_placed) = (*d.id, d.replication().placement().stated());
        let left = RemainingReplicas::after(&d, lost);
        if is_stopped(w, state, &d.at) && !d.is_cache() || left.as_ref().is_some_and(|left| left.stopped(&d).is_some())
        {
            all.push(StalledStore { id, failover_ms: None, is_placed });
            continue;
        }
        let has_leader = d.replication().scheme().value.is_some_and(crate::model::brief::Scheme::has_leader);
        let fails_over = has_leader || d.is_opaque() && failover_ms(w, d.id).is_some();
        if fails_over && left.is_some_and(|left| left.is_leader_lost()) {
            all.push(StalledStore { id, failover_ms: failover_ms(w, d.id), is_placed });
        }
    }
    all
}

fn is_stopped(w: &System<'_>, state: &State, at: &FieldRef) -> bool {
    w.network().part(at).is_some_and(|part| state.conditions[part].stop.is_some())
}

/// The stores that a lost zone or region stalls, among those that receive requests.
pub(super) fn stalled_by(w: &System<'_>, design: &Design, fault: &Fault) -> Vec<StalledStore> {
    if !matches!(fault.kind, Kind::Zone | Kind::Region) {
        return Vec::new();
    }
    let lost = [place_of(fault)];
    let mut all = stalled_stores(w, &lost, &served::state(w, &World::after(Event::Places(lost.to_vec()))));
    all.retain(|store| !design.stations_of_dataset(w, &store.id).is_empty());
    all
}

struct Effects<'a> {
    design: &'a Design,
    fault: &'a Fault,
    all: Vec<Disturbance>,
}

impl Effects<'_> {
    /// Adds an effect between two times from the start of the fault, ms.
    fn add(&mut self, effect: Effect, from: f64, until: f64) {
        let start = self.fault.from_ms;
        let effect = match effect {
            // With its short queue, a store that hangs would reject at once.
            Effect::Station(station, Harm::Capacity(left)) if left <= 0.0 && self.design.throttles(station) => {
                Effect::Station(station, Harm::Silent(1.0))
            }
            other => other,
        };
        self.all.push(Disturbance { from: time(start + from), until: time(start + until), effect });
    }

    fn harm_named(&mut self, w: &System<'_>, harm: Harm) {
        let (name, share) = self.fault.part();
        let named = Some(self.design.stations_named(name)).filter(|all| !all.is_empty() || w.service(name).is_some());
        for station in named.unwrap_or_else(|| self.design.stations_of_dataset(w, name)) {
            let (model, part) = (&self.design.model.stations[station], &self.design.stations[station]);
            let is_queue = part.service.is_none_or(|id| id.text() != name);
            // Consumers that cannot be reached leave their messages in the broker, and a broker that is down takes none.
            let harm = match (harm, model.broker) {
                (Harm::Fails(_, Failure::ConnectFail), Some(_)) => {
                    if is_queue {
                        self.add(Effect::Station(station, Harm::Closed), 0.0, self.fault.length_ms);
                    }
                    Harm::Capacity(0.0)
                }
                (Harm::Silent(share), Some(_)) => Harm::Capacity(1.0 - share),
                _ => harm,
            };
            let struck = (share * f64::from(model.replicas)).round().max(1.0) as u32;
            // The servers of a single replica share one queue, so a part of them is a part of its capacity.
            let harm = match harm {
                Harm::Slow(factor) if share < 1.0 && model.replicas == 1 => {
                    Harm::Capacity(1.0 - share + share / factor)
                }
                Harm::Capacity(left) if share < 1.0 && model.replicas == 1 => {
                    Harm::Capacity(1.0 - share + share * left)
                }
                _ => harm,
            };
            self.add(Effect::Station(station, harm), 0.0, self.fault.length_ms);
            if share < 1.0 {
                self.add(Effect::Station(station, Harm::Only(struck)), 0.0, self.fault.length_ms);
            }
        }
    }

    fn reconnect(&mut self, id: &str) {
        let model = &self.design.model;
        let call = self.design.calls.iter().position(|call| call.text() == id);
        let Some(call) = call.filter(|call| model.calls[*call].dependency != Dependency::Message) else { return };
        if let Some(workload) = model.workloads.iter().position(|x| x.uses[call].per_request > 0.0) {
            let clients = (self.fault.amount / self.design.scale).ceil() as u32;
            self.add(Effect::Herd { call, workload, clients }, 0.0, self.fault.length_ms);
        }
    }

    /// A share of the instances of a service is lost, and is avoided once that is detected.
    fn lose(&mut self, service: &str, share: f64, detect: Option<Span>) {
        let (length, detect) = (self.fault.length_ms, detect.map_or(DETECTION, Span::get));
        for station in self.design.stations_named(service) {
            let model = &self.design.model.stations[station];
            let replicas = f64::from(model.replicas);
            let lost = match () {
                () if model.broker.is_some() => 0.0,
                () if share >= 1.0 => replicas,
                () => (share * replicas + 1e-9).floor(),
            };
            self.add(Effect::Station(station, Harm::Lost(lost as u32)), 0.0, length);
            self.add(Effect::Station(station, Harm::LostClients(share)), 0.0, length);
            if detect < length {
                self.add(Effect::Station(station, Harm::Avoided(lost as u32)), detect, length);
            }
            // The model may have fewer replicas than the service, so the others make up the difference.
            if lost < replicas {
                let left = (1.0 - share) * replicas / (replicas - lost);
                self.add(Effect::Station(station, Harm::Capacity(left)), 0.0, length);
                if model.broker.is_none() && left < 1.0 - 1e-9 {
                    self.add(Effect::Station(station, Harm::Silent(1.0 - left)), 0.0, detect.min(length));
                }
            }
        }
    }

    /// The only active instance of a service is lost, and a standby takes over once that is detected.
    fn change_over(&mut self, service: &str, detect: Option<Span>) {
        let until = detect.map_or(DETECTION, Span::get).min(self.fault.length_ms);
        for station in self.design.stations_named(service) {
            let is_consumer = self.design.model.stations[station].broker.is_some();
            self.add(
                Effect::Station(station, if is_consumer { Harm::Capacity(0.0) } else { Harm::Lost(1) }),
                0.0,
                until,
            );
        }
    }

    fn lose_place(&mut self, w: &System<'_>, place: Part) {
        let detect = place.failure(w).and_then(|failure| *failure.stated().detect());
        let (lost, length) = ([place], self.fault.length_ms);
        for s in w.services().filter(|s| s.role().value != Some(crate::model::brief::ServiceRole::Client)) {
            match s.growth_after(&lost) {
                Some(growth) if growth.is_finite() && s.has_one_active() => self.change_over(s.id, detect),
                Some(growth) => self.lose(s.id, 1.0 - 1.0 / growth, detect),
                None => {}
            }
        }
        let state = served::state(w, &World::after(Event::Places(lost.to_vec())));
        for (cache, id) in self.design.caches.iter().enumerate() {
            if is_stopped(w, &state, &FieldRef::entity("cache", id)) {
                self.add(Effect::Cold(cache, 1.0), 0.0, 0.0);
            }
        }
        for q in w.queues().filter(|q| is_stopped(w, &state, &q.at)) {
            for station in self.design.stations_named(q.id) {
                self.add(Effect::Station(station, Harm::Closed), 0.0, length);
                self.add(Effect::Station(station, Harm::Capacity(0.0)), 0.0, length);
            }
        }
        for store in stalled_stores(w, &lost, &state) {
            self.stall_users(w, &store.id, store.failover_ms.map_or(length, |ms| ms.min(length)));
        }
    }

    /// A dataset begins no work.
    fn stall_users(&mut self, w: &System<'_>, dataset: &str, ms: f64) {
        for station in self.design.stations_of_dataset(w, dataset) {
            self.add(Effect::Station(station, Harm::Capacity(0.0)), 0.0, ms);
        }
    }
}
