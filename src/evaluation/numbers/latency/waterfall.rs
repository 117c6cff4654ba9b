//! The steps of a request with their usual times. They add up to the time for which it holds a thread.

use super::objective::Requests;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::load::exceeds;
use crate::model::system::timing::{HEALTHY, Reading, Site, Target, Wait};

/// A waterfall of a large system ends after so many steps.
const MOST_STEPS: usize = 200;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum StepKind {
    /// The round trip of the clients of a region to the entry.
    Clients(Id),
    /// The time of a service without its calls.
    Work(Id),
    /// The call by its number in the file.
    Call {
        call: usize,
        to: Id,
    },
    /// The round trip of a call to another region, where further steps divide that call.
    Trip(Id),
    Read(Id),
    Write(Id),
    /// The time that slow responses add to the medians, and also stated round trips within a region if it has any.
    Rest {
        has_trips: bool,
    },
}

/// One bar of the waterfall.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Step {
    pub kind: StepKind,
    /// The calls between the entry and this step.
    pub depth: usize,
    pub start_ms: f64,
    /// How often a request of its caller takes it; below 1, the share of the requests that do.
    pub count: f64,
    pub in_turn: bool,
    /// The time of one, with its round trip, and of all for a request that takes the step.
    pub each_ms: f64,
    pub ms: f64,
    /// Whether further steps divide its time.
    pub has_parts: bool,
    /// Whether it runs beside a longer step, and so adds no time.
    pub is_hidden: bool,
}

impl Step {
    fn once(kind: StepKind, depth: usize, start_ms: f64, ms: f64) -> Self {
        Self { kind, depth, start_ms, count: 1.0, in_turn: true, each_ms: ms, ms, has_parts: false, is_hidden: false }
    }
}

/// The requests of the slowest clients of a workload.
#[derive(Debug, Clone)]
pub(crate) struct Waterfall {
    /// The region of those clients, if the workload has others.
    pub region: Option<Id>,
    /// Callers first. Calls whose order is not stated run in turn.
    pub steps: Vec<Step>,
    /// The time of all steps, and the same if those calls run in parallel.
    pub ms: f64,
    pub parallel_ms: f64,
    /// The time that round trips and disks add at their defaults.
    pub defaults_ms: f64,
}

impl Waterfall {
    pub fn new(x: &WorkloadView<'_>) -> Option<Self> {
        let reading = Reading { in_turn: true, ..Reading::USUAL };
        let mut requests = Requests::new(x, reading, &HEALTHY, true)?;
        let has_defaults = requests.path.inputs().has_guess;
        let slowest =
            (0..requests.clients.len()).max_by(|a, b| requests.usual_ms(*a).total_cmp(&requests.usual_ms(*b)))?;
        let (clients, ms) = (&requests.clients[slowest], requests.usual_ms(slowest));
        let mut steps = Vec::new();
        if let Some(region) = clients.region.filter(|_| clients.trip_ms > 0.0) {
            steps.push(Step::once(StepKind::Clients(region), 0, 0.0, clients.trip_ms));
        }
        let start_ms = steps.first().map_or(0.0, |trip| trip.ms);
        let mut drawing = Drawing { w: x.system(), requests: &requests, steps };
        drawing.add_site(clients.site.service, requests.path.site(clients.site), 0, start_ms);

        let time_in = |reading| Some(Requests::new(x, reading, &HEALTHY, true)?.usual_ms(slowest));
        let parallel_ms = if requests.path.lacks_order { time_in(Reading::USUAL)? } else { ms };
        let defaults_ms = if has_defaults { time_in(Reading { defaults: 1.0, ..reading })? - ms } else { 0.0 };
        let region = if requests.clients.len() > 1 { clients.region } else { None };
        Some(Self { region, steps: drawing.steps, ms, parallel_ms, defaults_ms })
    }
}

impl Requests<'_> {
    /// The usual time for the clients of one region, by their place in the list.
    fn usual_ms(&self, place: usize) -> f64 {
        let clients = &self.clients[place];
        let trip_ms = if clients.region.is_some() { clients.trip_ms } else { 0.0 };
        trip_ms + self.path.site(clients.site).usual.ms
    }
}

struct Drawing<'a> {
    w: &'a System<'a>,
    requests: &'a Requests<'a>,
    steps: Vec<Step>,
}

impl Drawing<'_> {
    fn add_site(&mut self, service: usize, site: &Site, depth: usize, start_ms: f64) {
        let mut clock = start_ms;
        let own_ms = site.usual.own_ms();
        if own_ms > 0.0 {
            self.steps.push(Step::once(StepKind::Work(self.w.graph.services[service]), depth, clock, own_ms));
            clock += own_ms;
        }
        // Parallel calls begin together, after those in turn.
        let (in_turn, parallel): (Vec<_>, Vec<_>) = site.waits.iter().partition(|wait| wait.in_turn);
        let mut slowest: Option<&Wait> = None;
        for wait in &parallel {
            if wait.count >= 1.0 && slowest.is_none_or(|known| wait.usual.all_ms > known.usual.all_ms) {
                slowest = Some(wait);
            }
        }
        for wait in in_turn {
            self.add_wait(wait, depth, clock, false);
            clock += wait.mean_ms();
        }
        for wait in parallel {
            let is_hidden =
                slowest.is_some_and(|own| !std::ptr::eq(own, wait) && wait.usual.all_ms <= own.usual.all_ms);
            self.add_wait(wait, depth, clock, is_hidden);
        }
        if site.usual.rest_ms > 0.0 {
            let has_trips = site.waits.iter().any(|wait| !wait.is_remote && wait.trip_ms > 0.0);
            let start_ms = start_ms + site.usual.ms - site.usual.rest_ms;
            self.steps.push(Step::once(StepKind::Rest { has_trips }, depth, start_ms, site.usual.rest_ms));
        }
    }

    fn add_wait(&mut self, wait: &Wait, depth: usize, start_ms: f64, is_hidden: bool) {
        if wait.usual.each_ms <= 0.0 || self.steps.len() >= MOST_STEPS {
            return;
        }
        let (kind, callee) = match wait.target {
            Target::Read(dataset) => (StepKind::Read(dataset), None),
            Target::Write(dataset) => (StepKind::Write(dataset), None),
            Target::Call { call, site } => {
                let Some((_, to)) = self.w.graph.ends[call] else { return };
                (StepKind::Call { call, to: self.w.graph.services[to] }, site)
            }
        };
        let trip_ms = if wait.is_remote { wait.trip_ms } else { 0.0 };
        let path = &self.requests.path;
        // The steps of a callee are those of the call unless its timeout cuts them short.
        let divided = callee.filter(|id| {
            let usual = path.site(*id).usual;
            usual.waits_ms > 0.0 && !exceeds(usual.ms + trip_ms, wait.usual.each_ms)
        });
        self.steps.push(Step {
            count: wait.count,
            in_turn: wait.in_turn,
            each_ms: wait.usual.each_ms,
            has_parts: divided.is_some(),
            is_hidden,
            ..Step::once(kind, depth, start_ms, wait.usual.all_ms)
        });
        let Some(id) = divided else { return };
        if trip_ms > 0.0 {
            let trip = StepKind::Trip(self.w.graph.services[id.service]);
            self.steps.push(Step::once(trip, depth + 1, start_ms, trip_ms));
        }
        self.add_site(id.service, path.site(id), depth + 1, start_ms + trip_ms);
    }
}
