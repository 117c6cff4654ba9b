//! The first step: which instances of each part are left, reachable and ready.

use std::sync::Arc;

use super::healthy;
use super::model::Model;
use super::scaling::FleetLoss;
use super::source::Source;
use super::stores::{Ceiling, LostReplicas, ceilings, quorum_ms};
use super::world::{Slowdown, World};
use crate::evaluation::numbers::distance::mean_trip_ms;
use crate::evaluation::numbers::outcome::{Event, Lack, Outcome, Writes};
use crate::evaluation::numbers::prelude::*;
use crate::formulas::capacity::instances_left;
use crate::model::system::facts::region_of;
use crate::model::system::loss::{Part, RemainingReplicas, lost_places};
use crate::model::system::network::Edge;

/// Why a part answers nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stop {
    /// The world says so, or the outcome of its dataset does.
    Down,
    NoInstance,
    /// It runs only on the other side of a partition.
    Unreachable,
    /// Its probes fail without this part.
    Unready(usize),
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Condition {
    /// The share of its instances that are left.
    pub left: f64,
    pub stop: Option<Stop>,
    pub slow: Option<Slowdown>,
    /// Whether its machines are gone or out of reach, so that a call ends only with its timeout.
    pub is_silent: bool,
    /// Whether it can have lost its only active instance, so that it answers nothing until a standby takes over.
    pub changes_over: bool,
    /// Whether a dataset answers reads and rejects writes.
    pub only_reads: bool,
    /// The times that a read and a write wait for the replicas that are left in other regions, ms.
    pub quorum_ms: [f64; 2],
    pub(super) fleet: Option<FleetLoss>,
}

impl Condition {
    pub(super) fn is_working(&self) -> bool {
        self.stop.is_none() && self.slow.is_none() && !self.only_reads
    }

    /// The share of its most instances that is left, if the share `running` of them ran before.
    pub fn left_of(&self, running: f64) -> f64 {
        self.fleet.map_or(self.left * running, |fleet| fleet.left_of(running))
    }

    /// Removes the instances of some places and machines; `stop` applies if none is left.
    fn lose(&mut self, s: &ServiceView<'_>, places: &[Part], machines: u64, stop: Stop) {
        self.left = left_of(s, places, machines);
        self.stop = (self.left == 0.0).then_some(stop);
        self.changes_over = s.has_one_active() && self.left > 0.0 && (machines > 0 || s.growth_after(places).is_some());
        self.fleet = (0.0 < self.left && self.left < 1.0).then(|| FleetLoss::of(s, places, machines)).flatten();
    }
}

/// The outcome of the events of a world for one dataset.
#[derive(Debug, Clone)]
pub(crate) struct Struck {
    pub part: usize,
    pub event: Event,
    pub outcome: Outcome,
    pub lost: LostReplicas,
    /// Its limits with the replicas that are left.
    pub(super) ceilings: Vec<Ceiling>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct State {
    /// By part.
    pub conditions: Vec<Condition>,
    pub datasets: Vec<Struck>,
    /// By edge, the mean round trip among the regions that are left, ms; empty unless one is lost.
    pub(super) trips_ms: Vec<f64>,
    /// The side of a partition that requests leave.
    pub abandoned: Vec<Part>,
    /// A part that they need and that side lacks.
    pub one_sided: Option<usize>,
    /// The datasets that take no writes without their coordinator.
    pub demoted: Vec<usize>,
}

pub(super) const HEALTHY: Condition = Condition {
    left: 1.0,
    stop: None,
    slow: None,
    is_silent: false,
    changes_over: false,
    only_reads: false,
    quorum_ms: [0.0; 2],
    fleet: None,
};

/// The places and the number of machines that a part loses, and the partition that it is in.
pub(crate) fn losses<'a>(world: &'a World, part: &FieldRef) -> (Vec<Part>, u64, Option<&'a Event>) {
    let (mut places, mut machines, mut cut) = (Vec::new(), 0, None);
    for (event, _) in world.events.iter().filter(|(_, scope)| scope.has(part)) {
        match event {
            Event::Places(lost) => places.extend_from_slice(lost),
            Event::Machines(lost) => machines += lost,
            Event::Partition(..) | Event::Isolated => cut = Some(event),
        }
    }
    (places, machines, cut)
}

/// Whether the brief counts the instances of a service, which others and clients run out of its sight.
pub(super) fn is_own(s: &ServiceView<'_>) -> bool {
    !s.is_external() && *s.stated().role() != Some(ServiceRole::Client)
}

/// A stated placement has an instance in each of its zones.
fn instances(s: &ServiceView<'_>, lost: u64) -> Option<u64> {
    let zones = || {
        s.zones(&mut Provenance::new())
            .map(|zones| zones.len() as u64)
            .filter(|zones| s.placement().stated() && *zones > lost)
    };
    s.stated().replicas().or_else(zones)
}

fn left_of(s: &ServiceView<'_>, places: &[Part], machines: u64) -> f64 {
    if s.has_one_active() {
        return f64::from(u8::from(has_standby(s, places, machines)));
    }
    let left = if places.is_empty() { 1.0 } else { s.growth_after(places).map_or(1.0, f64::recip) };
    let left =
        left - (machines > 0).then(|| instances(s, machines)).flatten().map_or(0.0, |all| machines as f64 / all as f64);
    if left < 1e-9 { 0.0 } else { left }
}

/// Whether a loss leaves any instance of a service of which one is active.
fn has_standby(s: &ServiceView<'_>, places: &[Part], machines: u64) -> bool {
    if s.growth_after(places).is_some_and(f64::is_infinite) {
        return false;
    }
    let Some(all) = instances(s, machines) else { return true };
    let (down, zones) = lost_places(&s.zones(&mut Provenance::new()).unwrap_or_default(), places);
    instances_left(all, zones.max(1), down) > machines
}

/// The smallest share of the instances of a service that any case of a failure leaves, without those that come with it.
pub(crate) fn least_left(s: &ServiceView<'_>, failure: &FailureView<'_>) -> f64 {
    let worlds = s.system().memo.worlds.get_or_insert(failure.at, || {
        Arc::new(World::alone(failure, &mut Provenance::new()).map(|(worlds, _)| worlds).unwrap_or_default())
    });
    let mut least = 1.0_f64;
    for world in worlds.iter() {
        let (places, machines, _) = losses(world, &s.at);
        least = least.min(left_of(s, &places, machines));
    }
    least
}

/// The inputs that decide how many instances a service has in a world.
pub(crate) fn instance_inputs(s: &ServiceView<'_>, world: &World) -> Provenance {
    let ((places, machines, cut), mut t) = (losses(world, &s.at), Provenance::new());
    if places.iter().any(Part::is_place) || matches!(cut, Some(Event::Partition(..))) {
        let is_spread = *s.stated().spread() == Some(Spread::Zones) && s.system().stated().region().len() == 1;
        if is_spread && s.stated().replicas().is_some() {
            t.take(s.spread());
        } else {
            t.require(s.placement());
        }
        // No loss reaches the instances in a region without zones.
        for place in s.placement().value.iter().flatten() {
            if !s.system().zones_of(std::slice::from_ref(place)).is_empty() {
                continue;
            }
            let region = region_of(place);
            for id in s.system().stated().region().keys().filter(|id| region == "*" || region == id.text()) {
                t.wait_for(FieldRef::entity("region", id).field("zone"));
            }
        }
        t.mention(s.replicas());
        if s.stated().replicas().is_none() && s.runs_on_standby(&places) {
            t.wait_for(s.at.field("replicas"));
        }
    }
    if machines > 0 && s.stated().replicas().is_none() && instances(s, machines).is_some() {
        t.take(s.placement());
    } else if machines > 0 {
        t.require(s.replicas());
    }
    t
}

/// The outcome for a dataset, where the world strikes it.
fn struck(d: &DatasetView<'_>, world: &World) -> Option<(Event, Outcome)> {
    let (mut places, mut machines, cut) = losses(world, &d.at);
    places.retain(|lost| lost.is_place() || *lost == Part::Leader(*d.id));
    // A provider shows no leader, only that a machine is lost.
    if d.is_opaque() && places.contains(&Part::Leader(*d.id)) {
        places.retain(Part::is_place);
        machines += u64::from(places.is_empty());
    }
    let places = Some(places).filter(|lost| !lost.is_empty());
    let all = [places.clone().map(Event::Places), cut.cloned(), (machines > 0).then_some(Event::Machines(machines))];
    let stops = |outcome: &Outcome| {
        (matches!(outcome.writes, Writes::Stop { .. }), outcome.writes == Writes::ByHand, outcome.lost)
    };
    let outcomes = all.into_iter().flatten().map(|event| (Outcome::of(d, &event), event));
    let (mut outcome, event) = outcomes.rev().max_by_key(|(outcome, _)| stops(outcome))?;
    // A product alone does not say that there are replicas, or where. Only the loss of all its places is certain.
    let is_certain = matches!((&event, &outcome.writes), (Event::Places(_), Writes::Stop { lack: Lack::Replica, .. }));
    let has_assumed_replicas = !d.replication().is_described() && d.replication().n().value > Some(1);
    // The store behind a cache has to carry the load if that cache is lost.
    if has_assumed_replicas && !is_certain && (!d.is_cache() || d.queue().is_some()) {
        let Outcome { inputs, loss_inputs, .. } = outcome;
        return Some((event, Outcome { inputs, loss_inputs, ..Outcome::default() }));
    }
    // A place without a replica or an arbiter takes nothing along when it is cut off.
    if let Event::Partition(side, _) = &event
        && let Some(placement) = d.replication().stated().placement()
        && !d.replication().failover_arbiter_placement().stated()
        && outcome.writes == Writes::AfterFailover
        && !d.system().zones_of(placement).iter().any(|zone| side.iter().any(|place| place.contains(zone)))
    {
        outcome = Outcome::of(d, &Event::Places(side.clone()));
    }
    let gone = places.or_else(|| if let Some(Event::Partition(side, _)) = cut { Some(side.clone()) } else { None });
    if let Some(gone) = gone.filter(|_| machines > 0 && !stops(&outcome).0) {
        let left = RemainingReplicas::after(d, &gone).filter(|_| !d.is_opaque());
        match left.filter(|left| left.has_no_spare() || machines == 1) {
            Some(left) if left.has_no_spare() => {
                let text =
                    phrase!("{} keeps {} of {} replicas, and cannot lose another", d.id, left.left(), left.total());
                outcome.writes = Writes::Stop { text, field: "replication.n", lack: Lack::Quorum };
            }
            Some(left) => outcome.left = Some(((left.left() as u64).saturating_sub(1), left.total() as u64)),
            None => {
                outcome.writes =
                    Writes::Uncovered(phrase!("no method covers a place and a machine of {} at once", d.id));
            }
        }
    }
    Some((event, outcome))
}

/// The condition and the limits of a dataset that a world strikes.
fn effect(d: &DatasetView<'_>, world: &World) -> Option<(Condition, Struck)> {
    let (w, mut condition) = (d.system(), HEALTHY);
    let ((event, outcome), part) = struck(d, world).zip(w.network().part(&d.at))?;
    if matches!(outcome.writes, Writes::Stop { .. } | Writes::ByHand) {
        condition.only_reads = still_reads(d, &outcome);
        condition.stop = (!condition.only_reads).then_some(Stop::Down);
    }
    if let Event::Places(lost) = &event {
        condition.quorum_ms = quorum_ms(d, lost);
    }
    let (places, _, cut) = losses(world, &d.at);
    let by_machines = !places.iter().any(Part::is_place) && !matches!(cut, Some(Event::Partition(..)));
    let lost = LostReplicas { count: outcome.left.map_or(0, |(left, all)| all - left), by_machines };
    let mut ceilings = ceilings(d, lost);
    let has_unstated = Model::of(w).parts[part].ceilings.iter().any(|ceiling| !ceiling.is_stated);
    ceilings.retain(|ceiling| ceiling.is_stated || has_unstated);
    Some((condition, Struck { part, event, outcome, lost, ceilings }))
}

/// The same, calculated once for each loss: the promises and both tables ask for the same worlds.
fn shared_effect(d: &DatasetView<'_>, world: &World) -> Option<(Condition, Struck)> {
    let (places, machines, cut) = losses(world, &d.at);
    d.system().memo.strikes.get_or_insert((*d.id, places, machines, cut.cloned()), || effect(d, world))
}

/// Whether a dataset that takes no writes is stated to answer reads.
pub(crate) fn still_reads(d: &DatasetView<'_>, outcome: &Outcome) -> bool {
    let (r, left) = (d.replication(), outcome.left.map(|(left, _)| left));
    let has_only_standby = r.idle_standbys() > 0 && *r.stated().n() == Some(1 + r.idle_standbys());
    let by_followers = !has_only_standby
        && matches!(r.stated().read_path(), Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest));
    let has_read_quorum = r.scheme().value == Some(Scheme::LeaderlessQuorum)
        && left >= r.r().value
        && *r.stated().quorum_scope() != Some(QuorumScope::Local);
    let is_meant = matches!(d.stated().degraded_mode(), Some(DegradedMode::ReadOnly | DegradedMode::StaleServe));
    !matches!(outcome.writes, Writes::Stop { lack: Lack::Replica, .. }) && (by_followers || has_read_quorum || is_meant)
}

impl State {
    pub(super) fn new(w: &System<'_>, world: &World) -> Self {
        let (model, network) = (Model::of(w), w.network());
        let mut own = Self { conditions: vec![HEALTHY; model.at.len()], ..Self::default() };
        if !world.events.is_empty() {
            own.lose(w, world);
        }
        for (condition, at) in own.conditions.iter_mut().zip(&network.parts) {
            condition.stop = if world.down.contains(at) { Some(Stop::Down) } else { condition.stop };
            condition.slow = world.slow.iter().find(|(slow, _)| slow == at).map(|(_, how)| *how);
        }
        if let Some((Event::Partition(side, others), _)) =
            world.events.iter().find(|(event, _)| matches!(event, Event::Partition(..)))
        {
            own.choose_side(w, world, [side, others]);
        }
        for (condition, at) in own.conditions.iter_mut().zip(&network.parts) {
            condition.is_silent = condition.stop.is_some() && !world.down.contains(at);
        }
        own.demote_leaders(model, world);
        own.pass_on(model);
        own
    }

    fn lose(&mut self, w: &System<'_>, world: &World) {
        if w.topology().stated().rtt().is_some() && world.events.iter().any(|(event, _)| event.has_region()) {
            let trip = |edge: &Edge| {
                Some(mean_trip_ms(&w.call_at(edge.call?)?, &losses(world, &w.network().parts[edge.from]).0))
            };
            self.trips_ms = w.network().edges.iter().map(|edge| trip(edge).unwrap_or(0.0)).collect_vec();
        }
        for (condition, s) in
            self.conditions.iter_mut().zip(w.services()).filter(|(_, s)| is_own(s) || s.placement().stated())
        {
            let (places, machines, _) = losses(world, &s.at);
            condition.lose(&s, &places, if is_own(&s) { machines } else { 0 }, Stop::NoInstance);
        }
        for (condition, struck) in w.datasets().filter_map(|d| shared_effect(&d, world)) {
            self.conditions[struck.part] = condition;
            self.datasets.push(struck);
        }
    }

    /// Requests stay where they are if both sides can serve them. Otherwise they move to the side that can.
    fn choose_side(&mut self, w: &System<'_>, world: &World, lost: [&Vec<Part>; 2]) {
        let model = Model::of(w);
        let mut sides = [self.conditions.clone(), self.conditions.clone()];
        for (i, s) in w.services().enumerate().filter(|(_, s)| is_own(s)) {
            let (places, machines, Some(_)) = losses(world, &s.at) else { continue };
            for (side, lost) in sides.iter_mut().zip(lost).filter(|(side, _)| side[i].stop.is_none()) {
                side[i].lose(&s, &[&places[..], lost].concat(), machines, Stop::Unreachable);
            }
        }
        for one in self.datasets.iter().filter(|one| self.conditions[one.part].stop.is_none()) {
            let Some(d) = model.at[one.part].id.and_then(|id| w.dataset(&id)) else { continue };
            let rank = lost.map(|lost| match Outcome::of(&d, &Event::Places(lost.clone())).writes {
                Writes::Continue | Writes::Unknown => 3_i8,
                Writes::AfterFailover => 2,
                Writes::Uncovered(_) | Writes::ByHand => 1,
                Writes::Stop { .. } => 0,
            });
            // Where either side could lead and one takes over, that is the larger one, else the one without the old leader.
            let takes_over = one.outcome.writes == Writes::AfterFailover && rank.iter().all(|rank| *rank >= 2);
            let rank = [0, 1]
                .map(|side| if takes_over { (usize::MAX - lost[side].len(), -rank[side]) } else { (0, rank[side]) });
            if rank[0] != rank[1] && one.outcome.writes != Writes::Unknown {
                sides[usize::from(rank[0] > rank[1])][one.part].stop = Some(Stop::Unreachable);
            }
        }
        let is_missing = |side: &[Condition], part: usize| {
            [Some(part), model.holder(part)]
                .into_iter()
                .flatten()
                .any(|part| side[part].stop == Some(Stop::Unreachable))
        };
        let missing = |side: &[Condition], needs: &[bool]| {
            (0..needs.len()).filter(|part| needs[*part] && is_missing(side, *part)).collect_vec()
        };
        let workloads = || model.sources.iter().filter(|source| source.is_workload());
        let serves_all = sides.each_ref().map(|side| missing(side, &model.is_needed).is_empty());
        // Workloads can have their own regions, but no balancer chooses a zone by the kind of request.
        let is_by_zone = lost[0].iter().any(|place| matches!(place, Part::Zone(_)));
        let serves = |side: &[Condition], x: &Source| {
            let mut alike = workloads().filter(|own| own.at == x.at || is_by_zone && own.entry == x.entry);
            alike.all(|own| missing(side, &own.needs).is_empty())
        };
        let each_has_a_side = workloads().all(|x| sides.iter().any(|side| serves(side, x)));
        if serves_all[0] == serves_all[1] && each_has_a_side {
            return;
        }
        // A service is easier to add to a side than the quorum of a dataset, so the side with the data counts. If both
        // lack some, that is the larger side, and then the one with the busier store.
        let cost = |side: usize| {
            let missing = missing(&sides[side], &model.is_needed);
            let stores = || missing.iter().filter(|part| model.at[**part].kind != "service");
            let busiest = stores().map(|part| healthy(w).admitted[*part].ceil() as u64).max();
            (busiest.map(|per_s| (lost[side].len(), per_s)), stores().count(), missing.len())
        };
        let chosen = usize::from(cost(1) < cost(0));
        self.one_sided = missing(&sides[1 - chosen], &model.is_needed).first().copied();
        (self.conditions, self.abandoned) = (std::mem::take(&mut sides[chosen]), lost[chosen].clone());
    }

    /// A leader that cannot renew its lease steps down. For a lost place, the outcome of its dataset says so.
    fn demote_leaders(&mut self, model: &Model, world: &World) {
        for part in 0..self.conditions.len() {
            let Some(coordinator) = model.coordinator(part) else { continue };
            let hangs = self.conditions[coordinator].slow == Some(Slowdown::Hang);
            if hangs || world.down.contains(&model.at[coordinator]) {
                self.conditions[part].only_reads = true;
                self.demoted.push(part);
            }
        }
    }

    /// Queues and caches share the fate of their datasets, and a service that of the parts which its probes need.
    fn pass_on(&mut self, model: &Model) {
        for i in 0..model.parts.len() {
            if let Some(holder) = model.holder(i).map(|holder| self.conditions[holder]) {
                let own = &mut self.conditions[i];
                own.stop = own.stop.or((holder.stop.is_some() || holder.only_reads).then_some(Stop::Down));
                (own.slow, own.is_silent) = (own.slow.or(holder.slow), holder.is_silent);
            }
        }
        loop {
            let is_out = |part: &&usize| {
                self.conditions[**part].stop.is_some() || self.conditions[**part].slow == Some(Slowdown::Hang)
            };
            let mut running = model.parts.iter().enumerate().filter(|(i, _)| self.conditions[*i].stop.is_none());
            let Some((part, needed)) =
                running.find_map(|(i, part)| Some((i, *part.probed.iter().filter(|own| **own != i).find(is_out)?)))
            else {
                return;
            };
            self.conditions[part].stop = Some(Stop::Unready(needed));
        }
    }
}
