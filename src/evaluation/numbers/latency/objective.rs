//! The time of the slowest requests that a latency objective covers, with each region of clients at its share.

use super::path::{Bound, Path, Step, Time};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::load::exceeds;
use crate::order::Order;

/// The requests that decide an objective: more of them than it allows take at least this time.
#[derive(Debug, Clone)]
pub(crate) struct Deciding {
    pub time: Time,
    /// The share of all requests that take as long or longer.
    pub share: f64,
    /// The region of their clients, where the clients are in several or away from the entry.
    pub region: Option<Id>,
    /// The round trip of those clients to the entry, ms.
    trip: f64,
    pub stated: Provenance,
    pub defaults: Provenance,
    /// The fields without which the time does not hold.
    pub missing: Provenance,
}

impl Deciding {
    /// All inputs, the deciding ones first.
    pub fn inputs(&self) -> Provenance {
        let mut t = self.missing.clone();
        t.include(&self.defaults, self.missing.is_proven() && self.time.guessed > 0.0);
        t.extend(&self.stated);
        t
    }

    /// The largest part of the time: "5 calls to records take 5 x (120ms + 3ms)".
    pub fn cause(&self, w: &System<'_>) -> Phrase {
        let (ms, step) = self.time.largest;
        let callee = |call: usize| w.call_at(call).and_then(|c| c.callee()).map_or(Name::NONE, |s| s.id.name());
        match (step, self.region) {
            (_, Some(region)) if self.trip >= ms => {
                phrase!("the round trip from {region} takes {}", show_ms(self.trip))
            }
            (Step::None, _) => phrase!("a round trip takes {}", show_ms(ms)),
            (Step::Service(service), _) => phrase!("{} takes {}", w.graph.services[service], show_ms(ms)),
            (Step::Calls { call, count, trip, callee: each }, _) if count > 1.0 => {
                phrase!("the calls to {} take {count} x ({} + {})", callee(call), show_ms(trip), show_ms(each))
            }
            (Step::Calls { call, trip, .. }, _) => {
                phrase!("the round trip to {} takes {}", callee(call), show_ms(trip))
            }
            (Step::Store { dataset, writes }, _) => {
                phrase!("a {} of {dataset} takes {}", if writes { "commit" } else { "read" }, show_ms(ms))
            }
        }
    }

    /// The calls in sequence that are the largest part of the time, by their number in the file.
    pub fn slowest_call(&self) -> Option<usize> {
        if let Step::Calls { call, .. } = self.time.largest.1 { Some(call) } else { None }
    }
}

/// The lower bounds for one objective.
#[derive(Debug)]
pub(crate) struct Floors {
    /// From stated values alone.
    pub proven: Deciding,
    /// With defaults for round trips and disks.
    pub least: Deciding,
    /// The same with calls in sequence where their order is not stated.
    pub sequential: Deciding,
}

/// `None` for an objective that is not about latency, or whose path is not known.
pub(crate) fn floors<'a>(slo: &SloView<'a>) -> Option<&'a Floors> {
    let w = slo.system();
    let of = |slo: SloView<'_>| {
        let [proven, least] = deciding(&slo, Bound::Least, [Time::proven, |time| time.ms])?;
        let [sequential] = deciding(&slo, Bound::Sequential, [|time| time.ms])?;
        Some(Floors { proven, least, sequential })
    };
    let all = w.memo.request_times.get_or_init(|| w.slos().map(of).collect_vec());
    all[w.stated().slo().get_index_of(slo.id)?].as_ref()
}

/// An objective without the rounding error of its percent sign, so that 99.9% is not above p99.9.
pub(crate) fn as_percentile(objective: f64) -> f64 {
    (objective * 1e9).round() / 1e9
}

/// The sum of the tail latencies along the path.
pub(crate) fn tail(slo: &SloView<'_>) -> Option<Deciding> {
    deciding(slo, Bound::Tail(as_percentile(slo.objective().value?.get()).max(0.99)), [|time| time.ms])
        .map(|[tail]| tail)
}

/// Whether the way from the clients to the entry counts; it does unless the objective is measured behind it.
fn includes_clients(slo: &SloView<'_>) -> bool {
    let outside = |at: &MeasuredAt| matches!(at, MeasuredAt::Client | MeasuredAt::Synthetic);
    match slo.stated().measured_at() {
        Some(Or::A(at)) => outside(at),
        Some(Or::B(all)) => all.iter().any(outside),
        None => true,
    }
}

/// The deciding requests by each of some measures of their time, from one walk of the path.
fn deciding<const N: usize>(slo: &SloView<'_>, bound: Bound, measures: [fn(Time) -> f64; N]) -> Option<[Deciding; N]> {
    (*slo.stated().sli() == Some(Sli::Latency)).then_some(())?;
    let workload = slo.system().workload(slo.stated().workload().as_ref()?)?;
    let allowed = 1.0 - slo.objective().value?.get();
    let (mut path, entry) = Path::new(&workload, bound, allowed)?;
    let stated = workload.stated().client_regions().iter().flat_map(|shares| shares.0.iter());
    let mut clients: Vec<(Option<Id>, f64)> =
        stated.map(|(id, share)| (Some(Id::from(id.as_str())), share.get())).collect_vec();
    if clients.is_empty() {
        clients.push((None, 1.0));
    } else {
        path.stated.take(workload.main_region());
    }
    let by = |ms: fn(Time) -> f64| {
        // Each group has a share of the requests, a time, and the round trip of its clients.
        let mut groups: Vec<(f64, Time, Option<Id>, f64)> = Vec::new();
        for (region, share) in clients.iter().copied().filter(|(_, share)| *share > 0.0) {
            let (trip, times) = path.nearest(region.map(|id| id.text()), entry)?;
            let trip = if includes_clients(slo) { trip } else { Time::default() };
            let region = region.filter(|_| slo.system().stated().region().len() > 1);
            let some = times.some.filter(|(_, time)| ms(*time) > ms(times.all));
            groups.extend(some.map(|(part, time)| (share * part, trip.plus(time), region, trip.ms)));
            groups.push((share * (1.0 - some.map_or(0.0, |(part, _)| part)), trip.plus(times.all), region, trip.ms));
        }
        groups.order_by(|a, b| ms(b.1).total_cmp(&ms(a.1)));
        // The requests beyond a tail use up a part of the allowed share.
        let skipped = if let Bound::Tail(level) = bound { (allowed - (1.0 - level)).max(0.0) } else { allowed };
        let mut share = 0.0;
        let (_, time, region, trip) = groups.into_iter().find(|(part, ..)| {
            share += part;
            exceeds(share, skipped)
        })?;
        Some(Deciding {
            time,
            share,
            region,
            trip,
            stated: path.stated.clone(),
            defaults: path.defaults.clone(),
            missing: path.missing.clone(),
        })
    };
    measures.into_iter().map(by).collect::<Option<Vec<_>>>()?.try_into().ok()
}
