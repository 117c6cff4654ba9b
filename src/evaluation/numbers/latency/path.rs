//! The time of a request at each service and region, from the leaves of the call graph up to its entry.

use foldhash::HashMap;

use super::commit_from;
use crate::evaluation::numbers::distance::between;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::facts::answers_without;
use crate::model::system::load::exceeds;

/// The estimate to calculate.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Bound {
    /// Medians, with calls in parallel unless they are stated to run in sequence.
    Least,
    /// Medians, with calls in sequence unless they are stated to run in parallel.
    Sequential,
    /// The sum of the times that this share of the requests stays below.
    Tail(f64),
}

/// The largest part of a time.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) enum Step {
    #[default]
    None,
    /// The stated time of a service, by its number in the file.
    Service(usize),
    /// `count` calls in sequence, each with its round trip and the time of its callee.
    Calls { call: usize, count: f64, trip: f64, callee: f64 },
    /// A write to a dataset, or a read.
    Store { dataset: Id, writes: bool },
}

/// A time in ms.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct Time {
    pub ms: f64,
    /// The part of it that comes from defaults.
    pub guessed: f64,
    pub largest: (f64, Step),
}

impl Time {
    fn of(ms: f64, guessed: f64, step: Step) -> Self {
        Self { ms, guessed, largest: (ms, step) }
    }

    /// The part that stated values prove.
    pub fn proven(self) -> f64 {
        self.ms - self.guessed
    }

    pub fn is_stated(self) -> bool {
        self.proven() > 0.0
    }

    pub(super) fn plus(self, other: Self) -> Self {
        let largest = if other.largest.0 > self.largest.0 { other.largest } else { self.largest };
        Self { ms: self.ms + other.ms, guessed: self.guessed + other.guessed, largest }
    }

    fn longer(self, other: Self) -> Self {
        if other.ms > self.ms { other } else { self }
    }
}

/// The time of all requests, and the longer time of a share of them.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Times {
    pub all: Time,
    pub some: Option<(f64, Time)>,
}

/// Something that a service waits for.
struct Wait {
    /// The share of its requests that do.
    share: f64,
    time: Time,
    in_sequence: bool,
    /// The longer time of a smaller share.
    some: Option<(f64, Time)>,
}

/// The tail of a store whose times are not stated, ms.
const STORE_TAIL_MS: f64 = 10.0;
/// Defaults up to this size are those of one region, ms.
const NEARBY_MS: f64 = 3.0;

/// The calculation for one workload.
pub(super) struct Path<'a> {
    w: &'a System<'a>,
    workload: &'a WorkloadView<'a>,
    bound: Bound,
    /// Smaller shares of the requests do not count.
    negligible: f64,
    /// For each service, its time in each of its regions; the region is empty where the brief has none.
    times: Vec<Vec<(&'a str, Times)>>,
    trips: HashMap<(&'a str, &'a str), Time>,
    pub stated: Provenance,
    /// The defaults of the guessed parts.
    pub defaults: Provenance,
    /// The fields without which the bound does not hold.
    pub missing: Provenance,
}

impl<'a> Path<'a> {
    /// `None` without an entry service, or where calls form a cycle.
    pub fn new(workload: &'a WorkloadView<'a>, bound: Bound, negligible: f64) -> Option<(Self, usize)> {
        let w = workload.system();
        let place = w.stated().workload().get_index_of(workload.id)?;
        let entry = w.graph.reach[place].entry.filter(|_| w.graph.cycle.is_empty())?;
        let (stated, defaults, missing) = Default::default();
        let times = vec![Vec::new(); w.graph.services.len()];
        let mut path =
            Self { w, workload, bound, negligible, times, trips: HashMap::default(), stated, defaults, missing };
        // Callers come first in the links, so one pass finds the services that are waited for.
        let mut order = vec![entry];
        let mut needed = vec![false; w.graph.services.len()];
        needed[entry] = true;
        for link in &w.graph.links {
            if needed[link.from] && path.calls(link.call).is_some() && path.stated_tail(link.from).is_none() {
                needed[link.to] = true;
                order.push(link.to);
            }
        }
        // The last mention of a service lies behind those of its callers.
        for service in order.into_iter().rev() {
            if path.times[service].is_empty() {
                path.times[service] = path.service(service, place);
            }
        }
        Some((path, entry))
    }

    /// The call with its number for one request of its caller, if this workload waits for it.
    fn calls(&self, number: usize) -> Option<(CallView<'a>, f64)> {
        let call = self.w.call_at(number).filter(|call| call.is_awaited() && call.made_for(self.workload.id))?;
        let flow = self.w.graph.flow_of(self.w.stated().workload().get_index_of(self.workload.id)?)?;
        let made = call.awaited(flow.calls.made[number]);
        Some((call, made)).filter(|(_, made)| *made > 0.0)
    }

    /// The stated tail latency of a service, which includes its calls.
    fn stated_tail(&self, service: usize) -> Option<Known<Span>> {
        let (Bound::Tail(level), s) = (self.bound, self.w.service_at(service)?) else { return None };
        [(0.99, s.latency_p99()), (0.999, s.latency_p999())]
            .into_iter()
            .find(|(at, ms)| *at >= level && ms.stated())
            .map(|(_, ms)| ms)
    }

    /// The round trip between two regions: the shortest for a lower bound, the longest p99 for a tail.
    pub fn trip(&mut self, from: &'a str, to: &'a str) -> Time {
        if let Some(known) = self.trips.get(&(from, to)) {
            return *known;
        }
        let is_tail = matches!(self.bound, Bound::Tail(_));
        // An estimate between two regions is the same for all their zones.
        let by_zone = from == to || self.w.stated().topology().as_ref().is_some_and(|topology| topology.rtt.is_some());
        let of = |region: &str| {
            let zones =
                self.w.stated().region().get(region).filter(|_| by_zone).into_iter().flat_map(|own| own.zone.keys());
            let own: Vec<String> = zones.map(|zone| format!("{region}/{zone}")).collect_vec();
            if own.is_empty() { vec![format!("{region}/")] } else { own }
        };
        let (here, there) = (of(from), of(to));
        let pairs = here.iter().flat_map(|a| there.iter().map(move |b| (a, b))).map(|(a, b)| {
            let mut t = Provenance::new();
            let trip = between(self.w, a, b, &mut t);
            (if is_tail { trip.p99 } else { trip.p50 }, t)
        });
        // A stated row between two zones stands for their regions.
        let rank = |(ms, t): &(f64, Provenance)| (t.any_assumed(), if is_tail { -ms } else { *ms });
        let (ms, t) = pairs.reduce(|a, b| if rank(&b) < rank(&a) { b } else { a }).unwrap_or_default();
        let time = Time::of(ms, self.note(ms, &t), Step::None);
        self.trips.insert((from, to), time);
        time
    }

    /// Records the inputs of a time, and returns the part of it that is guessed.
    fn note(&mut self, ms: f64, t: &Provenance) -> f64 {
        let is_small = |input: &&Input| match input.shown {
            Shown::Ms(ms) => ms <= NEARBY_MS,
            _ => input.at.field == "replication.ack_level",
        };
        let deciding = t.deciding();
        self.stated.mention_all(t);
        if deciding.is_empty() {
            return 0.0;
        }
        self.defaults.extend(t);
        if deciding.iter().all(is_small) {
            return ms.min(NEARBY_MS);
        }
        if ms > NEARBY_MS && matches!(self.bound, Bound::Tail(_)) {
            self.missing.extend(t);
        }
        ms
    }

    /// The regions of a service, and whether they are known.
    fn regions(&mut self, s: &ServiceView<'a>) -> (Vec<&'a str>, bool) {
        let mut t = Provenance::new();
        let zones = s.zones(&mut t).unwrap_or_default();
        let mut regions: Vec<&str> = zones.iter().map(|zone| region_of(zone.text())).collect_vec();
        regions.dedup();
        let is_known = t.is_proven() || self.w.stated().region().len() < 2;
        if !is_known {
            self.defaults.extend(&t);
            if matches!(self.bound, Bound::Tail(_)) {
                self.missing.extend(&t);
            }
        }
        (if regions.is_empty() { vec![""] } else { regions }, is_known)
    }

    /// The time of a service from a region, at its best instance, with the round trip to it.
    pub fn nearest(&mut self, from: Option<&'a str>, service: usize) -> Option<(Time, Times)> {
        let s = self.w.service_at(service)?;
        let is_placed = s.stated().placement().is_some() || self.w.stated().region().len() < 2;
        let mut best: Option<(Time, Times)> = None;
        for (region, times) in self.times[service].clone() {
            // The latency of a provider is that which its callers see.
            let mut trip = from.filter(|_| !s.is_external()).map_or_else(Time::default, |from| self.trip(from, region));
            if !is_placed {
                trip.guessed = trip.ms;
            }
            if best.is_none_or(|(far, other)| trip.ms + times.all.ms < far.ms + other.all.ms) {
                best = Some((trip, times));
            }
        }
        best
    }

    fn service(&mut self, number: usize, workload: usize) -> Vec<(&'a str, Times)> {
        let Some(s) = self.w.service_at(number) else { return Vec::new() };
        let (regions, is_placed) = self.regions(&s);
        let stated = |ms: f64| Time::of(ms, 0.0, Step::Service(number));
        if let Some(ms) = self.stated_tail(number).and_then(|known| self.stated.num(known)) {
            return regions.into_iter().map(|region| (region, Times { all: stated(ms), some: None })).collect_vec();
        }
        let own = self.own_time(&s).map_or_else(Time::default, stated);
        let median = s.latency_p50().stated().then(|| self.stated.num(s.latency_p50())).flatten();
        let in_region = |region: &'a str| {
            let mut waits = self.waits_for_calls(&s, number, region, median.is_some());
            waits.extend(self.waits_for_stores(&s, workload, region));
            if !is_placed {
                for wait in &mut waits {
                    wait.time.guessed = wait.time.ms;
                }
            }
            let mut times = self.combined(own, &waits);
            times.all = median.map_or(times.all, |ms| times.all.longer(stated(ms)));
            (region, times)
        };
        regions.into_iter().map(in_region).collect_vec()
    }

    fn own_time(&mut self, s: &ServiceView<'a>) -> Option<f64> {
        let mean = s.busy_time().inspect(|busy| self.stated.mention_all(&busy.trace)).map(|busy| busy.ms);
        let Bound::Tail(level) = self.bound else { return s.service_time_p50().value.map(Span::get).or(mean) };
        // The tail of an exponential service time; that of a leaf is mostly a wait for something that is not described.
        let is_leaf =
            self.w.calls_from(s.id).next().is_none() && s.stated().datasets().as_ref().is_none_or(Vec::is_empty);
        let tail = s.service_time_p99().value.filter(|_| level <= 0.99).map(Span::get);
        let tail = tail.or(mean.filter(|_| !is_leaf || !s.is_external()).map(|ms| ms * (1.0 / (1.0 - level)).ln()));
        if tail.is_none() && *s.stated().role() != Some(ServiceRole::Client) {
            self.lacks_tail(s, level);
        }
        tail
    }

    fn lacks_tail(&mut self, s: &ServiceView<'_>, level: f64) {
        self.missing.wait_for(s.at.field(if level <= 0.99 { "latency.p99" } else { "latency.p999" }));
    }

    /// `is_measured` says that the service states its latency, so that the order of its calls decides nothing.
    fn waits_for_calls(&mut self, s: &ServiceView<'a>, number: usize, region: &'a str, is_measured: bool) -> Vec<Wait> {
        let calls = self.w.graph.outgoing[number].iter().filter_map(|n| Some((*n, self.calls(*n)?))).collect_vec();
        let fan_out = self
            .workload
            .stated()
            .fan_out()
            .filter(|_| self.workload.stated().entry_service().as_ref().is_some_and(|e| e.id == *s.id));
        let mut waits = Vec::new();
        for (call_number, (call, made)) in &calls {
            let Some((trip, mut callee)) =
                self.w.graph.ends[*call_number].and_then(|(_, to)| self.nearest(Some(region), to))
            else {
                continue;
            };
            let repeats = made.floor().max(1.0);
            let fans_out = fan_out.is_some_and(|n| n > 1 && n as f64 >= repeats);
            let order = call
                .stated()
                .parallel()
                .or(fans_out.then_some(true))
                .or_else(|| self.w.is_called_in_turn(call.at).then_some(false));
            self.stated.mention(call.parallel());
            let in_sequence = order.map_or(self.bound != Bound::Least && !is_measured, |parallel| !parallel);
            if self.bound == Bound::Sequential && in_sequence && order.is_none() && (repeats > 1.0 || calls.len() > 1) {
                self.missing.wait_for(call.at.field("parallel"));
            }
            if let (Bound::Tail(level), true) = (self.bound, !in_sequence && (repeats > 1.0 || fans_out)) {
                let width = fan_out.map_or(*made, |n| made.max(n as f64));
                match slowest_of(call, width, level, &mut self.stated) {
                    Some(ms) => callee = Times { all: Time::of(ms, 0.0, callee.all.largest.1), some: None },
                    None => self.lacks_tail(s, level),
                }
            }
            let count = match (in_sequence, self.bound) {
                (true, Bound::Tail(_)) => made.ceil(),
                (true, _) => repeats,
                (false, _) => 1.0,
            };
            let optional = self.w.stated().call().get(call.id).is_some_and(answers_without);
            let limit =
                call.stated().timeout().and_then(|timeout| if let Or::A(ms) = timeout { Some(ms.get()) } else { None });
            let total = |callee: Time| {
                let mut one = trip.plus(callee);
                // A caller that answers without the call waits for it only until its timeout.
                one.ms = limit.filter(|_| optional).map_or(one.ms, |limit| one.ms.min(limit));
                let (ms, guessed) = (count * one.ms, count * one.guessed.min(one.ms));
                let step = Step::Calls { call: *call_number, count, trip: trip.ms, callee: callee.ms };
                Time {
                    ms,
                    guessed,
                    largest: if count > 1.0 || trip.ms > callee.largest.0 { (ms, step) } else { callee.largest },
                }
            };
            let share = made.min(1.0);
            let some = callee.some.map(|(part, time)| (share * part, total(time)));
            waits.push(Wait { share, time: total(callee.all), in_sequence, some });
        }
        waits
    }

    /// The reads and writes of the datasets of a service.
    fn waits_for_stores(&mut self, s: &ServiceView<'a>, workload: usize, region: &'a str) -> Vec<Wait> {
        let used = &self.w.graph.reach[workload].datasets;
        let datasets =
            s.stated().datasets().elements().filter(|d| used.contains(&d.id)).filter_map(|d| self.w.dataset(d));
        let is_tail = matches!(self.bound, Bound::Tail(_));
        let mut waits = Vec::new();
        for d in datasets {
            let mut read = self.read(&d, region);
            let mut write = self.write(&d, region);
            if is_tail {
                let own = Time::of(STORE_TAIL_MS, STORE_TAIL_MS, Step::None);
                self.defaults.wait_for(s.at.field("latency.p99"));
                // Only a measurement shows how long a provider takes to commit across regions.
                let r = d.replication();
                if r.scheme().value == Some(Scheme::ExternalManaged)
                    && r.stated().placement().is_some()
                    && r.spans_regions()
                {
                    self.missing.wait_for(s.at.field("latency.p99"));
                }
                // The p99 of a round trip defaults to twice its median.
                read = write.take().map_or(read, |(_, time)| read.longer(time.plus(time))).plus(own);
            }
            waits.push(match write {
                Some((share, time)) if share >= 1.0 => Wait { share, time, in_sequence: false, some: None },
                some => Wait { share: 1.0, time: read, in_sequence: is_tail, some },
            });
        }
        waits
    }

    /// The round trip to the nearest replica that may answer a read.
    fn read(&mut self, d: &DatasetView<'a>, region: &'a str) -> Time {
        let r = d.replication();
        let awaited = d.stated().operation().is_empty() || d.operations().any(|o| o.hot_path().value == Some(true));
        let Some(placement) = r.stated().placement().as_ref().filter(|_| awaited) else {
            if awaited && self.w.stated().region().len() > 1 && matches!(self.bound, Bound::Tail(_)) {
                self.missing.wait_for(d.at.field("replication.placement"));
            }
            return Time::default();
        };
        let nearby = |path: Known<ReadPath>| match path.value {
            Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest) => true,
            _ => !path.stated() && !matches!(self.bound, Bound::Tail(_)),
        };
        let mut reads = d.operations().filter(OperationView::reads).peekable();
        let anywhere =
            if reads.peek().is_some() { reads.any(|o| nearby(o.read_path())) } else { nearby(r.read_path()) };
        let leader = r.leader_home().value.filter(|_| !anywhere && r.scheme().value.is_some_and(Scheme::has_leader));
        let zones = leader.map_or_else(|| self.w.zones_of(placement), |home| vec![home.id]);
        self.stated.take(r.placement());
        let trips = zones.into_iter().map(|zone| self.trip(region, region_of(zone.text())));
        let trip = trips.reduce(|a, b| if b.ms < a.ms { b } else { a }).unwrap_or_default();
        Time::of(trip.ms, trip.guessed, Step::Store { dataset: *d.id, writes: false })
    }

    /// The share of the requests that wait for a commit, and its time.
    fn write(&mut self, d: &DatasetView<'a>, region: &'a str) -> Option<(f64, Time)> {
        let usual = |o: &OperationView<'_>| {
            o.stated().replication().as_ref().is_none_or(|r| r.scheme.is_none() && r.w.is_none())
        };
        d.operations().find(|o| o.writes() && o.hot_path().value == Some(true) && usual(o))?;
        let mut t = Provenance::new();
        let ms = commit_from(self.w, d, Some(region).filter(|region| !region.is_empty()), None, &mut t)?.ok()?.ms;
        let writes = self.workload.mix_writes();
        let share = if !writes.stated() && d.operations().all(|o| o.writes()) { 1.0 } else { t.num(writes)? };
        // The first replica of a stated placement is the plain reading of the leader's home.
        let mut inputs = Provenance::new();
        inputs.extend_except(&t, &["replication.leader_home"]);
        let time = Time::of(ms, self.note(ms, &inputs), Step::Store { dataset: *d.id, writes: true });
        (share > 0.0).then_some((share, time))
    }

    /// The own time of a service with its waits: those in sequence add up, and the slowest of the others counts.
    fn combined(&self, own: Time, waits: &[Wait]) -> Times {
        let is_common = |wait: &Wait| wait.share >= 1.0 || matches!(self.bound, Bound::Tail(_));
        let total = |replaced: Option<(usize, Time)>| {
            let (mut sum, mut slowest) = (own, Time::default());
            for (i, wait) in waits.iter().enumerate() {
                let time = match replaced {
                    Some((at, time)) if at == i => time,
                    _ if is_common(wait) => wait.time,
                    _ => continue,
                };
                if wait.in_sequence { sum = sum.plus(time) } else { slowest = slowest.longer(time) }
            }
            sum.plus(slowest)
        };
        let rarer = waits.iter().enumerate().flat_map(|(i, wait)| {
            let own = (!is_common(wait)).then_some((wait.share, wait.time));
            own.into_iter().chain(wait.some).map(move |(share, time)| (i, share, time))
        });
        let slowest = rarer.filter(|(_, share, _)| *share > self.negligible).max_by(|a, b| a.2.ms.total_cmp(&b.2.ms));
        Times { all: total(None), some: slowest.map(|(i, share, time)| (share, total(Some((i, time))))) }
    }
}

/// A time within which all of `width` parallel calls end for a share `level` of the requests, from a stated percentile.
/// A hedged call is slow only if both of its requests are.
fn slowest_of(call: &CallView<'_>, width: f64, level: f64, t: &mut Provenance) -> Option<f64> {
    let callee = call.callee()?;
    let p99 = callee.latency_p99().value.map(Span::get);
    // A budget lets through the hedged requests of the slowest calls if they are rare enough.
    let delay = call.stated().hedge().as_ref().and_then(|hedge| {
        let (ms, share) = match hedge.after? {
            Or::A(delay) => (delay.get(), if p99.is_some_and(|p99| p99 <= delay.get()) { 0.01 } else { 1.0 }),
            Or::B(percentile) => (p99.filter(|_| percentile.0 <= 99.0)?, 1.0 - percentile.0 / 100.0),
        };
        (!matches!(hedge.budget, Some(Or::A(budget)) if exceeds(share, budget.base()))).then_some(ms)
    });
    let within = |(beyond, ms): (f64, Known<Span>)| {
        let ms = ms.value.filter(|_| ms.stated())?.get();
        let fits = |slow: f64| !exceeds(width * slow, 1.0 - level);
        if fits(beyond) { Some(ms) } else { delay.filter(|_| fits(beyond * beyond)).map(|delay| delay + ms) }
    };
    t.mention(callee.latency_p99());
    [(0.01, callee.latency_p99()), (0.001, callee.latency_p999())].into_iter().filter_map(within).reduce(f64::min)
}
