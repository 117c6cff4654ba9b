//! The latency budget of a workload: its estimated median and p99, the steps that take the time, and its slowest failure.

use super::objective::Requests;
use super::path::{Scenario, SiteId, Target, USUAL};
use super::reading::Reading;
use crate::evaluation::numbers::outcome::Event;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Slowdown, World};
use crate::model::system::load::exceeds;
use crate::model::system::loss::Part;

/// A waterfall of a large system ends after so many steps.
const MOST_STEPS: usize = 200;
/// The cases of one failure that are timed.
const MOST_CASES: usize = 12;
/// A failure is named if it makes the median this many times as long.
const NOTICEABLE: f64 = 1.2;

/// The two ends of an estimate, in ms. They are equal where every order and every tail is stated.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Range {
    pub short: f64,
    pub long: f64,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum StepKind {
    /// The round trip of the clients of a region to the entry.
    Clients(Id),
    /// The time of a service without its calls.
    Work(Id),
    /// The call by its number in the file.
    Call {
        call: usize,
        from: Id,
        to: Id,
    },
    Read(Id),
    Write(Id),
}

/// One bar of the waterfall, from the medians of the times.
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
}

#[derive(Debug, Clone)]
pub(crate) struct Budget {
    pub workload: FieldRef,
    pub median: Range,
    pub p99: Range,
    /// The median without any unstated tail, if the calls whose order is not stated run in turn.
    pub median_in_turn: f64,
    pub lacks_order: bool,
    pub lacks_tail: bool,
    /// The parts on the path that state no time, and count as 0.
    pub untimed: Vec<Id>,
    pub trace: Provenance,
}

/// The budgets of the workloads that wait for a call with a stated time.
pub(crate) fn budgets<'a>(w: &'a System<'_>) -> &'a [Budget] {
    w.memo.budgets.get_or_init(|| w.workloads().filter_map(|x| Budget::new(&x)).collect_vec())
}

impl Budget {
    fn new(x: &WorkloadView<'_>) -> Option<Self> {
        let w = x.system();
        let proven = Requests::new(x, Reading::PROVEN, &USUAL, true)?;
        let mut waits = proven.clients.iter().flat_map(|clients| &proven.path.site(clients.site).waits);
        if !waits.any(|wait| wait.one.median() > 0.0) {
            return None;
        }
        let mut short = Requests::new(x, Reading::SHORT, &USUAL, true)?;
        let (lacks_order, lacks_tail) = (short.path.lacks_order, short.path.lacks_tail);
        let is_open = lacks_order || lacks_tail || w.stated().region().len() > 1;
        let long = if is_open { Requests::new(x, Reading::LONG, &USUAL, true)?.time } else { short.time.clone() };
        let range = |level: f64| {
            let (a, b) = (short.time.percentile(level), long.percentile(level));
            Range { short: a.min(b), long: a.max(b) }
        };
        let (median, p99) = (range(0.5), range(0.99));
        let median_in_turn = if lacks_order {
            Requests::new(x, Reading { in_turn: true, ..Reading::SHORT }, &USUAL, true)?.time.median()
        } else {
            median.short
        };
        let untimed = untimed(w, &short);
        let inputs = short.path.inputs();
        let mut trace = std::mem::take(&mut inputs.stated);
        trace.mention_all(&inputs.defaults);
        Some(Self { workload: x.at, median, p99, median_in_turn, lacks_order, lacks_tail, untimed, trace })
    }
}

/// The last callees that state no time, unless a stated latency above them includes it.
fn untimed(w: &System<'_>, requests: &Requests<'_>) -> Vec<Id> {
    let mut open = requests.clients.iter().map(|clients| clients.site).collect_vec();
    let mut is_seen = vec![false; w.graph.services.len()];
    while let Some(id) = open.pop() {
        if w.service_at(id.service).is_some_and(|s| s.latency().p50.is_some())
            || std::mem::replace(&mut is_seen[id.service], true)
        {
            continue;
        }
        for wait in &requests.path.site(id).waits {
            if let Target::Call { site: Some(callee), .. } = wait.target {
                open.push(callee);
            }
        }
    }
    let is_untimed =
        |s: &ServiceView<'_>| s.held().is_none() && s.latency().is_empty() && w.calls_from(s.id).next().is_none();
    w.nodes().zip(is_seen).filter(|(s, is_seen)| *is_seen && is_untimed(s)).map(|(s, _)| *s.id).collect_vec()
}

/// The steps of the slowest clients of a workload, callers first. Calls whose order is not stated run in turn, and round
/// trips within a region are left out.
pub(crate) fn steps(x: &WorkloadView<'_>) -> Vec<Step> {
    let reading = Reading { in_turn: true, ..Reading::PROVEN };
    let Some(requests) = Requests::new(x, reading, &USUAL, true) else { return Vec::new() };
    let clients = requests.slowest_clients(requests.time.percentile(0.99));
    let mut all = Vec::new();
    if let Some(region) = clients.region.filter(|_| clients.trip_ms > 0.0) {
        all.push(Step::once(StepKind::Clients(region), 0, 0.0, clients.trip_ms));
    }
    add_steps(x.system(), &requests, clients.site, (0, clients.trip_ms), &mut all);
    all
}

impl Step {
    fn once(kind: StepKind, depth: usize, start_ms: f64, ms: f64) -> Self {
        Self { kind, depth, start_ms, count: 1.0, in_turn: true, each_ms: ms, ms, has_parts: false }
    }
}

fn add_steps(w: &System<'_>, requests: &Requests<'_>, id: SiteId, (depth, start): (usize, f64), all: &mut Vec<Step>) {
    let (site, service) = (requests.path.site(id), w.graph.services[id.service]);
    let mut clock = start;
    // A stated latency can be longer than all the steps that are known.
    let measured = w.service_at(id.service).and_then(|s| s.latency().p50).unwrap_or(0.0);
    let own_ms = site.own.median().max(measured - site.waits.iter().map(|wait| wait.all.median()).sum::<f64>());
    if own_ms > 0.0 {
        all.push(Step::once(StepKind::Work(service), depth, clock, own_ms));
        clock += own_ms;
    }
    // Parallel calls begin together, after those in turn.
    let (in_turn, beside): (Vec<_>, Vec<_>) = site.waits.iter().partition(|wait| wait.in_turn);
    for wait in in_turn.into_iter().chain(beside) {
        let each_ms = wait.one.median();
        if each_ms <= 0.0 || all.len() >= MOST_STEPS {
            continue;
        }
        let ms = if wait.in_turn { each_ms * wait.count.max(1.0) } else { each_ms.max(wait.all.median()) };
        let (kind, callee) = match wait.target {
            Target::Read(dataset) => (StepKind::Read(dataset), None),
            Target::Write(dataset) => (StepKind::Write(dataset), None),
            Target::Call { call, site } => {
                let Some((_, to)) = w.graph.ends[call] else { continue };
                (StepKind::Call { call, from: service, to: w.graph.services[to] }, site)
            }
        };
        let is_divided = |site: &SiteId| requests.path.site(*site).waits.iter().any(|own| own.one.median() > 0.0);
        let callee = callee.filter(is_divided);
        let (count, in_turn, has_parts) = (wait.count, wait.in_turn, callee.is_some());
        all.push(Step { kind, depth, start_ms: clock, count, in_turn, each_ms, ms, has_parts });
        if let Some(callee) = callee {
            add_steps(w, requests, callee, (depth + 1, clock + wait.trip_ms), all);
        }
        if in_turn && count >= 0.5 {
            clock += ms;
        }
    }
}

/// The tolerated failure in which the requests of a workload take longest, with their median. Only a lost region and a
/// slow part change a time. The waits of an overload are in the table of failures.
pub(crate) fn slowest_failure(x: &WorkloadView<'_>, usual: &Budget) -> Option<(World, f64)> {
    let mut slowest: Option<(World, f64)> = None;
    for failure in x.system().failures() {
        if !matches!(failure.stated().stance(), Some(Stance::TolerateTransparent | Stance::TolerateDegraded)) {
            continue;
        }
        let Some((worlds, _)) = World::of(&failure, &mut Provenance::new()) else { continue };
        for world in worlds.into_iter().take(MOST_CASES) {
            let Some(scenario) = scenario_of(&world) else { continue };
            let ms = Requests::new(x, Reading::SHORT, &scenario, true)?.time.median();
            if exceeds(ms, slowest.as_ref().map_or(NOTICEABLE * usual.median.short, |(_, most)| *most)) {
                slowest = Some((world, ms));
            }
        }
    }
    slowest
}

/// `None` for a world that leaves the times as they are, or in which requests have no end.
fn scenario_of(world: &World) -> Option<Scenario> {
    let mut lost = Vec::new();
    for (event, _) in &world.events {
        if let Event::Places(places) = event {
            lost.extend(places.iter().filter(|place| matches!(place, Part::Region(_))).cloned());
        }
    }
    let hangs = world.slow.iter().any(|(_, how)| *how == Slowdown::Hang);
    if hangs || lost.is_empty() && world.slow.is_empty() {
        return None;
    }
    Some(Scenario { lost, slow: world.slow.clone() })
}
