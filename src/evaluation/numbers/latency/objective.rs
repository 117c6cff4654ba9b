//! The time of the requests of a workload, with each region of clients at its share, and the bounds for its objectives.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::tail::Distribution;
use crate::model::system::load::exceeds;
use crate::model::system::timing::{HEALTHY, Inputs, Path, Reading, Scenario, SiteId, Target};

/// The sum of many times is rounded, by at most this factor.
const ROUNDING: f64 = 1.06;

/// The requests of the clients in one region.
#[derive(Debug, Clone)]
pub(crate) struct Clients {
    /// `None` unless the brief has several regions and states those of the clients.
    pub region: Option<Id>,
    pub share: f64,
    /// The round trip to the site that serves them, where it counts.
    pub trip_ms: f64,
    pub site: SiteId,
    pub time: Distribution,
}

/// The requests of a workload in one reading.
pub(crate) struct Requests<'a> {
    pub path: Path<'a>,
    pub clients: Vec<Clients>,
    pub time: Distribution,
}

impl<'a> Requests<'a> {
    /// `from_clients` says that the way from the clients to the entry counts.
    pub fn new(x: &WorkloadView<'a>, reading: Reading, scenario: &'a Scenario, from_clients: bool) -> Option<Self> {
        let (mut path, entry) = Path::of_request(x, reading, scenario)?;
        let mut regions: Vec<(Option<Id>, f64)> = Vec::new();
        for (id, share) in x.stated().client_regions().iter().flat_map(|shares| shares.0.iter()) {
            if share.get() > 0.0 {
                regions.push((Some(Id::from(id.as_str())), share.get()));
            }
        }
        if regions.is_empty() {
            regions.push((None, 1.0));
        } else {
            path.inputs().stated.take(x.main_region());
        }
        let mut clients = Vec::new();
        for (region, share) in regions {
            let (site, trip_ms) = path.nearest(region.map(|id| id.text()), entry, true)?;
            let trip_ms = if from_clients { trip_ms } else { 0.0 };
            let region = if x.system().stated().region().len() > 1 { region } else { None };
            clients.push(Clients { region, share, trip_ms, site, time: path.site(site).time.delayed(trip_ms) });
        }
        let time = Distribution::mixture(&clients.iter().map(|own| (own.share, &own.time)).collect_vec());
        Some(Self { path, clients, time })
    }

    /// The clients that have most of the requests which take at least some time.
    pub fn slowest_clients(&self, ms: f64) -> &Clients {
        let slow = |own: &Clients| own.share * own.time.share_above(just_below(ms));
        let mut found = &self.clients[0];
        for own in &self.clients[1..] {
            if slow(own) > slow(found) {
                found = own;
            }
        }
        found
    }

    /// The largest part of the time of a site, for the requests at a percentile.
    fn largest_step(&self, mut site: SiteId, mut level: f64) -> (f64, Step) {
        // The timeout of an optional call cuts its callee short.
        let mut most_ms = f64::INFINITY;
        loop {
            let own = self.path.site(site);
            let waits = own.waits.iter().map(|wait| (wait.all.percentile(level), wait));
            let own_ms = own.own.percentile(level);
            // A stated tail of the service can be far longer than all its steps.
            let (whole_ms, steps_ms) =
                (own.time.percentile(level), own_ms + waits.clone().map(|(ms, _)| ms).sum::<f64>());
            if whole_ms > 2.0 * steps_ms && self.path.is_measured(site) {
                return (whole_ms.min(most_ms), Step::Service(site.service));
            }
            let Some((ms, wait)) = waits.max_by(|a, b| a.0.total_cmp(&b.0)).filter(|(ms, _)| *ms > own_ms) else {
                let ms = whole_ms.min(own_ms.max(own.time.median()));
                return (ms.min(most_ms), Step::Service(site.service));
            };
            let (call, callee) = match wait.target {
                Target::Read(dataset) => return (ms, Step::Store { dataset, writes: false }),
                Target::Write(dataset) => return (ms, Step::Store { dataset, writes: true }),
                Target::Call { call, site } => (call, site),
            };
            let each = wait.one.median() - wait.trip_ms;
            // Of 2.3 calls in turn, the slower requests make three.
            let makes_more = wait.in_turn && wait.count.fract() > 1.0 - level;
            let count = if makes_more { wait.count.ceil() } else { wait.count.floor() };
            let is_repeated = count > 1.0 && exceeds(ms, wait.one.percentile(level));
            let step = match callee {
                _ if is_repeated && wait.in_turn => Step::InTurn { call, count, trip: wait.trip_ms, each },
                _ if is_repeated => Step::Slowest { call, count },
                _ if 2.0 * wait.trip_ms > ms => Step::Trip { call, trip: wait.trip_ms },
                None => Step::Call(call),
                Some(callee) => {
                    site = callee;
                    most_ms = most_ms.min(ms);
                    // The slow requests are a larger share of those that make a rare call.
                    level = 1.0 - ((1.0 - level) / wait.count.min(1.0)).min(0.5);
                    continue;
                }
            };
            return (ms, step);
        }
    }
}

fn just_below(ms: f64) -> f64 {
    ms * (1.0 - 1e-9)
}

/// The largest part of a time. Services and calls have their numbers in the file.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Step {
    Service(usize),
    /// A call that states its own latency.
    Call(usize),
    Trip {
        call: usize,
        trip: f64,
    },
    /// Each call takes its round trip and the median of its callee.
    InTurn {
        call: usize,
        count: f64,
        trip: f64,
        each: f64,
    },
    Slowest {
        call: usize,
        count: f64,
    },
    Store {
        dataset: Id,
        writes: bool,
    },
}

/// The requests that decide an objective: more of them than it allows take at least this time.
#[derive(Debug, Clone)]
pub(crate) struct Deciding {
    pub ms: f64,
    pub median_ms: f64,
    /// The share of all requests that come from `region` and take as long or longer.
    pub share: f64,
    /// The region of their clients, where the clients are in several or away from the entry.
    pub region: Option<Id>,
    /// The region with most of these requests, and its round trip to the entry, ms.
    trip: (Option<Id>, f64),
    largest: (f64, Step),
    /// The same for the median of their clients, with the share of those clients.
    largest_at_median: (f64, Step),
    clients_share: f64,
    /// Whether `ms` is that median.
    pub is_median: bool,
    pub inputs: Inputs,
    /// Whether the order of some calls is not stated.
    lacks_order: bool,
}

impl Deciding {
    pub fn new(slo: &SloView<'_>, reading: Reading) -> Option<Self> {
        if *slo.stated().sli() != Some(Sli::Latency) {
            return None;
        }
        let workload = slo.system().workload(slo.stated().workload().as_ref()?)?;
        let level = as_percentile(slo.objective().value?.get());
        let mut requests = Requests::new(&workload, reading, &HEALTHY, includes_clients(slo))?;
        let inputs = std::mem::take(requests.path.inputs());
        let ms = requests.time.percentile(level);
        let clients = requests.slowest_clients(ms);
        let own_share = clients.share * clients.time.share_above(just_below(ms));
        let all_share = requests.time.share_above(just_below(ms));
        // No region is named where several are too slow only together, or where all requests take this long.
        let is_everyone = exceeds(all_share, own_share) && !exceeds(1.0, all_share);
        let is_own = exceeds(own_share, 1.0 - level) && !is_everyone || reading.is_upper_bound();
        Some(Self {
            ms,
            median_ms: clients.time.median(),
            share: if is_own { own_share } else { all_share },
            region: if is_own { clients.region } else { None },
            trip: (clients.region, clients.trip_ms),
            largest: requests.largest_step(clients.site, 1.0 - ((1.0 - level) / clients.share).min(0.5)),
            largest_at_median: requests.largest_step(clients.site, 0.5),
            clients_share: clients.share,
            is_median: false,
            inputs,
            lacks_order: requests.path.lacks_order,
        })
    }

    /// The requests that show a miss of a threshold best: a tail says too little where the median misses it too.
    pub fn beyond(&self, threshold: f64) -> Self {
        if !exceeds(self.median_ms, threshold) || !exceeds(self.ms, self.median_ms) {
            return self.clone();
        }
        let region = if self.clients_share < 1.0 { self.trip.0 } else { self.region };
        let (ms, largest) = (self.median_ms, self.largest_at_median);
        Self { ms, largest, region, share: self.clients_share, is_median: true, ..self.clone() }
    }

    /// All inputs, the deciding ones first.
    pub fn trace(&self) -> Provenance {
        let Inputs { stated, defaults, missing, has_guess } = &self.inputs;
        let mut t = missing.clone();
        t.include(defaults, missing.is_proven() && *has_guess);
        t.extend(stated);
        t
    }

    /// The largest part of the time: "the calls to records take 5 x (120ms + 3ms)".
    pub fn cause(&self, w: &System<'_>) -> Phrase {
        let (ms, step) = self.largest;
        let callee = |call: usize| w.call_at(call).and_then(|c| c.callee()).map_or(Name::NONE, |s| s.id.name());
        if let (Some(region), trip) = self.trip
            && trip >= ms
        {
            return phrase!("the round trip from {region} takes {}", show_ms(trip));
        }
        match step {
            Step::Service(service) => phrase!("{} takes {}", w.graph.services[service], show_ms(ms)),
            Step::Call(call) => phrase!("a call to {} takes {}", callee(call), show_ms(ms)),
            Step::Trip { call, trip } => phrase!("the round trip to {} takes {}", callee(call), show_ms(trip)),
            Step::InTurn { call, count, trip, each } if ms > ROUNDING * count * (trip + each) => {
                phrase!("{count} calls to {} take {} in all, with the slow ones", callee(call), show_ms(ms))
            }
            Step::InTurn { call, count, trip, each } if trip > 0.0 && each > 0.0 => {
                phrase!("the calls to {} take {count} x ({} + {})", callee(call), show_ms(trip), show_ms(each))
            }
            Step::InTurn { call, count, trip, each } => {
                phrase!("the calls to {} take {count} x {}", callee(call), show_ms(trip + each))
            }
            Step::Slowest { call, count } => {
                phrase!("the slowest of {count} calls to {} takes {}", callee(call), show_ms(ms))
            }
            Step::Store { dataset, writes } => {
                phrase!("a {} of {dataset} takes {}", if writes { "commit" } else { "read" }, show_ms(ms))
            }
        }
    }

    /// The call that is the largest part of the time by its round trips or its repeats, by its number in the file.
    pub fn slowest_call(&self) -> Option<usize> {
        match self.largest.1 {
            Step::InTurn { call, .. } | Step::Trip { call, .. } => Some(call),
            _ => None,
        }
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

impl Floors {
    fn new(slo: &SloView<'_>) -> Option<Self> {
        let least = Deciding::new(slo, Reading::LEAST)?;
        let proven = if least.inputs.has_guess { Deciding::new(slo, Reading::PROVEN)? } else { least.clone() };
        let sequential = if least.lacks_order { Deciding::new(slo, Reading::LEAST_IN_TURN)? } else { least.clone() };
        Some(Self { proven, least, sequential })
    }

    /// Whether any time on the path is stated.
    pub fn are_known(&self) -> bool {
        self.proven.ms > 0.0
    }
}

/// `None` for an objective that is not about latency, or whose path is not known.
pub(crate) fn floors<'a>(slo: &SloView<'a>) -> Option<&'a Floors> {
    let w = slo.system();
    let all = w.memo.request_times.get_or_init(|| w.slos().map(|slo| Floors::new(&slo)).collect_vec());
    all[w.stated().slo().get_index_of(slo.id)?].as_ref()
}

/// An objective without the rounding error of its percent sign, so that 99.9% is not above p99.9.
pub(crate) fn as_percentile(objective: f64) -> f64 {
    (objective * 1e9).round() / 1e9
}

/// The upper bound: the sum of the tail latencies along the path, with each default multiplied by a factor.
pub(crate) fn tail(slo: &SloView<'_>, defaults: f64) -> Option<Deciding> {
    Deciding::new(slo, Reading::most(as_percentile(slo.objective().value?.get()).max(0.99), defaults))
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
