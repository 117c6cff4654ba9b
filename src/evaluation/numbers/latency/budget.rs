//! The latency budget of a workload: its estimated median and p99, and its slowest failure.

use super::objective::Requests;
use crate::evaluation::numbers::outcome::Event;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::World;
use crate::model::system::load::exceeds;
use crate::model::system::loss::Part;
use crate::model::system::timing::{HEALTHY, Reading, Scenario, Slowdown, Target};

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

#[derive(Debug, Clone)]
pub(crate) struct Budget {
    pub workload: FieldRef,
    pub median: Range,
    pub p99: Range,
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
        let proven = Requests::new(x, Reading::PROVEN, &HEALTHY, true)?;
        let mut waits = proven.clients.iter().flat_map(|clients| &proven.path.site(clients.site).waits);
        if !waits.any(|wait| wait.one.median() > 0.0) {
            return None;
        }
        let mut short = Requests::new(x, Reading::SHORT, &HEALTHY, true)?;
        let (lacks_order, lacks_tail) = (short.path.lacks_order, short.path.lacks_tail);
        let is_open = lacks_order || lacks_tail || w.stated().region().len() > 1;
        let long = if is_open { Requests::new(x, Reading::LONG, &HEALTHY, true)?.time } else { short.time.clone() };
        let range = |level: f64| {
            let (a, b) = (short.time.estimate(level), long.estimate(level));
            Range { short: a.min(b), long: a.max(b) }
        };
        let (median, p99) = (range(0.5), range(0.99));
        let untimed = untimed(w, &short);
        let inputs = short.path.inputs();
        let mut trace = std::mem::take(&mut inputs.stated);
        trace.mention_all(&inputs.defaults);
        Some(Self { workload: x.at, median, p99, lacks_order, lacks_tail, untimed, trace })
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
            let ms = Requests::new(x, Reading::SHORT, &scenario, true)?.time.estimate(0.5);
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
