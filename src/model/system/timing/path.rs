//! The time of a request at each service and region, from the leaves of the call graph up to its entry.

use super::legs::{Inputs, Leg, Legs};
use super::reading::{Reading, Shape};
use super::usual::{UsualTime, UsualWait};
use crate::collect::{CollectVec, OptionalList};
use crate::formulas::tail::Distribution;
use crate::model::brief::{Fraction, Id, Or, Scheme, ServiceRole, Span};
use crate::model::system::facts::{CallView, DatasetView, ServiceView, WorkloadView, answers_without};
use crate::model::system::flow::Flow;
use crate::model::system::load::exceeds;
use crate::model::system::loss::Part;
use crate::model::system::percentiles::Percentiles;
use crate::model::system::{FieldRef, Known, System};

/// The tail of a store whose times are not stated, ms.
const STORE_TAIL_MS: f64 = 10.0;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Slowdown {
    /// Work takes this many times as long.
    Factor(f64),
    /// Each response is late by so many ms.
    Delay(f64),
    Hang,
}

/// The lost places and the slow parts under which requests are timed.
#[derive(Debug, Default)]
pub(crate) struct Scenario {
    pub lost: Vec<Part>,
    pub slow: Vec<(FieldRef, Slowdown)>,
}

/// The peak without a failure.
pub(crate) static HEALTHY: Scenario = Scenario { lost: Vec::new(), slow: Vec::new() };

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Target {
    /// By its number in the file, with the site of its callee unless the call states its own latency.
    Call {
        call: usize,
        site: Option<SiteId>,
    },
    Read(Id),
    Write(Id),
}

/// Something that a service waits for.
#[derive(Debug, Clone)]
pub(crate) struct Wait {
    pub target: Target,
    /// How often one request does so; below 1, the share of the requests that do.
    pub count: f64,
    pub in_turn: bool,
    pub trip_ms: f64,
    /// Whether that round trip leaves the region.
    pub is_remote: bool,
    /// The time of one, with its round trip, and that of all of them.
    pub one: Distribution,
    pub all: Distribution,
    /// Only in the usual reading.
    pub usual: UsualWait,
}

/// A service by its number, and one of its regions.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct SiteId {
    pub service: usize,
    place: usize,
}

/// A service in one region.
#[derive(Debug, Clone)]
pub(crate) struct Site {
    pub time: Distribution,
    /// Its service time, or all its time if it waits for nothing.
    pub own: Distribution,
    pub waits: Vec<Wait>,
    /// Only in the usual reading.
    pub usual: UsualTime,
    /// In that reading, where only some requests make a call: its time with the mean of such calls in their place. The
    /// median of `time` would hide them, or jump.
    pub(super) typical: Option<Distribution>,
}

/// The calculation for one workload in one reading.
pub(crate) struct Path<'a> {
    pub(super) w: &'a System<'a>,
    /// `None` for the messages of a queue that no workload feeds.
    workload: Option<(usize, WorkloadView<'a>)>,
    /// Whether that workload stands for all which make the same calls.
    is_of_flow: bool,
    pub reading: Reading,
    scenario: &'a Scenario,
    legs: Legs<'a>,
    /// By service.
    sites: Vec<Vec<(&'a str, Site)>>,
    /// Whether a time lacks its median or its tail, and whether the order of some calls is not stated.
    pub lacks_tail: bool,
    pub lacks_order: bool,
}

impl<'a> Path<'a> {
    /// The services that the requests of a workload wait for, and its entry. `None` without one, or where calls form a cycle.
    pub fn of_request(x: &WorkloadView<'a>, reading: Reading, scenario: &'a Scenario) -> Option<(Self, usize)> {
        let w = x.system();
        let place = w.stated().workload().get_index_of(x.id)?;
        let entry = w.graph.reach[place].entry?;
        if !w.graph.cycle.is_empty() {
            return None;
        }
        let mut path = Self::new(w, Some(place), reading, scenario);
        path.time_from(&[entry]);
        Some((path, entry))
    }

    /// All services that the workloads of a flow reach, also behind a queue.
    pub fn of_flow(w: &'a System<'a>, flow: &Flow, reading: Reading) -> Self {
        // The workload with the fewest writes waits for no commit that the others lack.
        let writes = |place: &usize| {
            let x = w.workloads().nth(*place);
            x.and_then(|x| x.mix_writes().value).map_or(0.0, Fraction::get)
        };
        let quickest = flow.workloads.iter().copied().min_by(|a, b| writes(a).total_cmp(&writes(b)));
        let mut path = Self { is_of_flow: true, ..Self::new(w, quickest, reading, &HEALTHY) };
        let reached = (0..w.graph.services.len()).filter(|service| flow.reaches(*service)).collect_vec();
        path.time_from(&reached);
        path
    }

    fn new(w: &'a System<'a>, workload: Option<usize>, reading: Reading, scenario: &'a Scenario) -> Self {
        Self {
            w,
            workload: workload.and_then(|place| Some((place, w.workloads().nth(place)?))),
            is_of_flow: false,
            reading,
            scenario,
            legs: Legs::new(w, reading, &scenario.lost),
            sites: vec![Vec::new(); w.graph.services.len()],
            lacks_tail: false,
            lacks_order: false,
        }
    }

    fn time_from(&mut self, starts: &[usize]) {
        let w = self.w;
        let mut is_needed = vec![false; w.graph.services.len()];
        for start in starts {
            is_needed[*start] = true;
        }
        // Callers come first in the links, so one pass finds the services that are waited for.
        let mut order = starts.to_vec();
        for link in &w.graph.links {
            if is_needed[link.from] && self.calls(link.call).is_some() && !self.ends_at(link.from) {
                is_needed[link.to] = true;
                order.push(link.to);
            }
        }
        // The last mention of a service lies behind those of its callers.
        for service in order.into_iter().rev() {
            if self.sites[service].is_empty() {
                self.sites[service] = self.time_service(service);
            }
        }
    }

    pub fn inputs(&mut self) -> &mut Inputs {
        &mut self.legs.inputs
    }

    pub fn site(&self, id: SiteId) -> &Site {
        &self.sites[id.service][id.place].1
    }

    /// Whether the service of a site states the tail of its latency.
    pub fn is_measured(&self, id: SiteId) -> bool {
        self.w.service_at(id.service).is_some_and(|s| s.latency().has_tail())
    }

    /// One for each region of a service; none if no request waits for it.
    pub fn sites_of(&self, service: usize) -> impl ExactSizeIterator<Item = &Site> {
        self.sites[service].iter().map(|(_, site)| site)
    }

    /// The waits for a call, one for each region of its caller.
    pub fn waits_for(&self, number: usize) -> impl Iterator<Item = &Wait> {
        let sites = self.w.graph.ends[number].map_or(&[][..], |(from, _)| &self.sites[from]);
        let waits = sites.iter().flat_map(|(_, site)| &site.waits);
        waits.filter(move |wait| matches!(wait.target, Target::Call { call, .. } if call == number))
    }

    /// The site that serves a region, and the round trip to it. A request goes to the nearest one, however slow that is.
    pub fn nearest(&mut self, from: Option<&'a str>, service: usize, is_caller_placed: bool) -> Option<(SiteId, f64)> {
        let s = self.w.service_at(service)?;
        let is_placed = s.stated().placement().is_some() || self.w.stated().region().len() < 2;
        let mut best: Option<((f64, f64), usize, Leg)> = None;
        for (place, (region, site)) in self.sites[service].iter().enumerate() {
            // The latency of a provider is that which its callers see.
            let trip = match from {
                Some(from) if !s.is_external() => self.legs.trip(from, region),
                _ => Leg::default(),
            };
            let time = site.time.percentile(0.99);
            let rank = if s.is_store() {
                // A client of a store talks to the replica that can answer.
                (trip.ms + time, trip.ms)
            } else {
                (trip.ms, if self.reading.is_pessimistic() { -time } else { time })
            };
            if best.is_none_or(|(known, ..)| rank < known) {
                best = Some((rank, place, trip));
            }
        }
        let (_, place, trip) = best?;
        let trip = if is_placed && is_caller_placed { trip } else { trip.unplaced() };
        Some((SiteId { service, place }, self.legs.counted(trip)))
    }

    /// The call with its number for one request of its caller, if these requests wait for it.
    fn calls(&self, number: usize) -> Option<(CallView<'a>, f64)> {
        let call = self.w.call_at(number).filter(CallView::is_awaited)?;
        let made = match &self.workload {
            Some((_, x)) if !call.made_for(x.id) => return None,
            Some((place, _)) => self.w.graph.flow_of(*place)?.calls.made[number],
            None => call.stated().per_request().unwrap_or(1.0),
        };
        let made = call.awaited(made);
        (made > 0.0).then_some((call, made))
    }

    /// Whether a stated tail, which includes the calls of a service, says all that this reading needs.
    fn ends_at(&self, service: usize) -> bool {
        let Some(s) = self.w.service_at(service) else { return false };
        self.covers(s.latency()) && self.reading.is_upper_bound()
    }

    fn covers(&self, stated: Percentiles) -> bool {
        match self.reading.shape {
            Shape::Most(level) => stated.p999.is_some() || stated.p99.is_some() && level <= 0.99,
            _ => stated.has_tail(),
        }
    }

    fn note_missing_tail(&mut self, owner: FieldRef) {
        self.lacks_tail = true;
        if let Shape::Most(level) = self.reading.shape {
            self.inputs().missing.wait_for(owner.field(if level <= 0.99 { "latency.p99" } else { "latency.p999" }));
        }
    }

    fn time_service(&mut self, number: usize) -> Vec<(&'a str, Site)> {
        let Some(s) = self.w.service_at(number) else { return Vec::new() };
        let (regions, is_placed) = self.legs.regions(&s);
        let stated = s.latency();
        for known in [s.latency_p50(), s.latency_p99(), s.latency_p999()] {
            if known.stated() {
                self.inputs().stated.take(known);
            }
        }
        let measured = self.reading.times(stated);
        let own = if self.ends_at(number) { None } else { Some(self.own_time(&s)) };
        let mut sites = Vec::new();
        for region in regions {
            let mut site = match &own {
                Some(own) => {
                    let mut waits = self.waits_for_calls(&s, number, region, is_placed);
                    waits.extend(self.waits_for_stores(&s, region, is_placed));
                    if self.reading.shape == Shape::Usual {
                        self.usual_site(&s, own, waits)
                    } else {
                        self.site_of(&s, &measured, own, waits)
                    }
                }
                None => Site::new(measured.clone(), measured.clone(), Vec::new()),
            };
            site.slow_down(self.slowdown(&s));
            sites.push((region, site));
        }
        sites
    }

    fn slowdown(&self, s: &ServiceView<'_>) -> Option<Slowdown> {
        self.scenario.slow.iter().find(|(part, _)| *part == s.at).map(|(_, how)| *how)
    }

    /// A stated latency includes the steps of its service, so the longer of the two counts.
    fn site_of(&self, s: &ServiceView<'_>, measured: &Distribution, own: &Distribution, waits: Vec<Wait>) -> Site {
        let stated = s.latency();
        // The service time of a consumer is that of the whole job, with its calls.
        let steps = if s.is_consumer() {
            own.at_least(&self.combined(&Distribution::default(), &waits))
        } else {
            self.combined(own, &waits)
        };
        let time = if stated.is_empty() || self.reading.is_upper_bound() {
            steps.clone()
        } else if stated.has_tail() && self.reading.shape != Shape::Least {
            // A measured tail is better than an estimated one.
            measured.at_least(&Distribution::constant(steps.median()))
        } else {
            measured.at_least(&steps)
        };
        let own = if waits.is_empty() { time.clone() } else { own.clone() };
        Site::new(time, own, waits)
    }

    fn own_time(&mut self, s: &ServiceView<'a>) -> Distribution {
        if let Some(busy) = s.busy_time() {
            self.inputs().stated.mention_all(&busy.trace);
        }
        let mean = self.mean_work(s);
        let ms = |known: Known<Span>| known.value.map(Span::get).filter(|ms| *ms > 0.0);
        let mut own = Percentiles { p50: ms(s.service_time_p50()).or(mean), p99: ms(s.service_time_p99()), p999: None };
        let has_calls = self.w.calls_from(s.id).next().is_some();
        if *s.stated().role() == Some(ServiceRole::Client) && own.is_empty() {
            return Distribution::default();
        }
        if !self.reading.is_upper_bound() {
            let stated = if s.latency().is_empty() { own } else { s.latency() };
            self.lacks_tail |= !stated.is_empty() && (stated.p50.is_none() || !stated.has_tail());
            return self.reading.times(own);
        }
        // The time of a provider is mostly a wait for something that is not described, so its mean says nothing of its tail.
        let is_opaque = s.is_external() && !has_calls && s.stated().datasets().as_ref().is_none_or(Vec::is_empty);
        if let Some(mean) = mean.filter(|_| !is_opaque) {
            // The tails of an exponential time.
            own.p99 = own.p99.or(Some(mean * 100_f64.ln()));
            own.p999 = own.p99.map(|p99| p99.max(mean * 1000_f64.ln()));
        }
        if !self.covers(own) {
            self.note_missing_tail(s.at);
        }
        self.reading.times(own)
    }

    /// The workload, if it enters at a service.
    fn entering(&self, s: &ServiceView<'_>) -> Option<&WorkloadView<'a>> {
        let (_, x) = self.workload.as_ref()?;
        let is_entry = x.stated().entry_service().as_ref().is_some_and(|entry| entry.id == *s.id);
        if is_entry && !self.is_of_flow { Some(x) } else { None }
    }

    /// The mean service time: that which the workload states for its entry, unless that service states one.
    pub(super) fn mean_work(&self, s: &ServiceView<'_>) -> Option<f64> {
        let busy = s.busy_time()?;
        match self.entering(s).and_then(|x| x.service_time_mean().value) {
            Some(own) if !s.service_time_mean().stated() => Some(own.get()),
            _ => Some(busy.ms),
        }
    }

    /// The parallel calls that the workload states for its entry.
    fn fan_out(&self, s: &ServiceView<'_>) -> Option<f64> {
        self.entering(s)?.stated().fan_out().filter(|width| *width > 1).map(|width| width as f64)
    }

    fn waits_for_calls(&mut self, s: &ServiceView<'a>, number: usize, region: &'a str, is_placed: bool) -> Vec<Wait> {
        let calls = self.w.graph.outgoing[number].iter().filter_map(|n| Some((*n, self.calls(*n)?))).collect_vec();
        // The order of the calls behind a stated latency decides nothing.
        let is_measured = s.latency().p50.is_some() && !self.reading.is_upper_bound();
        let mut waits = Vec::new();
        for (call_number, (call, made)) in &calls {
            let Some((_, to)) = self.w.graph.ends[*call_number] else { continue };
            let Some((site, trip_ms)) = self.nearest(Some(region), to, is_placed) else { continue };
            let fan_out = self.fan_out(s).filter(|width| *width >= made.floor());
            let stated = call.stated_in_turn().or(fan_out.map(|_| false));
            self.inputs().stated.mention(call.parallel());
            let in_turn = stated.unwrap_or(self.reading.in_turn && !is_measured);
            if stated.is_none() && !is_measured && (*made >= 2.0 || calls.len() > 1) {
                self.lacks_order = true;
                if in_turn && !self.reading.is_upper_bound() {
                    self.inputs().missing.wait_for(call.at.field("parallel"));
                }
            }
            // The fan-out of a workload may go to any of the calls of its entry.
            let count = match fan_out {
                Some(width) if self.reading.is_pessimistic() && !in_turn => made.max(width),
                _ => *made,
            };
            let one = self.one_call(call, site, trip_ms);
            let all = self.all_calls(&one, count, in_turn);
            if let Shape::Most(level) = self.reading.shape
                && all.percentile(level).is_infinite()
                && one.percentile(level).is_finite()
            {
                self.note_missing_tail(s.at);
            }
            let is_remote = self.sites[to][site.place].0 != region;
            let site = if call.has_own_latency() { None } else { Some(site) };
            let target = Target::Call { call: *call_number, site };
            waits.push(Wait { target, count, in_turn, trip_ms, is_remote, one, all, usual: UsualWait::default() });
        }
        waits
    }

    fn one_call(&mut self, call: &CallView<'a>, site: SiteId, trip_ms: f64) -> Distribution {
        let mut time = self.site(site).time.clone();
        if call.has_own_latency() {
            let stated = call.latency();
            for known in [call.latency_p50(), call.latency_p99(), call.latency_p999()] {
                if known.stated() {
                    self.inputs().stated.take(known);
                }
            }
            if !self.covers(stated) {
                self.note_missing_tail(call.at);
            }
            time = slowed(&self.reading.times(stated), call.callee().and_then(|callee| self.slowdown(&callee)));
        }
        time = time.delayed(trip_ms);
        if let Some(delay) = hedging_delay(call, &time, self.reading) {
            time = time.quicker(&time.delayed(delay));
        }
        // A timeout frees the thread. For an objective it ends only an optional call, because any other request fails then.
        let is_optional = self.w.stated().call().get(call.id).is_some_and(answers_without);
        match call.stated_timeout_ms() {
            Some(timeout) if is_optional || self.reading.shape == Shape::Usual => time.capped(timeout),
            _ => time,
        }
    }

    /// A count of 2.3 means that 30% of the requests make a third call.
    fn all_calls(&self, one: &Distribution, count: f64, in_turn: bool) -> Distribution {
        let of = |count: f64| match count {
            0.0 => Distribution::default(),
            1.0 => one.clone(),
            _ if in_turn => self.reading.repeated(one, count),
            _ => one.slowest_of(count),
        };
        let more = count.fract();
        if more < 1e-9 {
            return of(count.floor());
        }
        Distribution::mixture(&[(1.0 - more, &of(count.floor())), (more, &of(count.ceil()))])
    }

    /// The reads and writes of the datasets that a service lists and has no call to.
    fn waits_for_stores(&mut self, s: &ServiceView<'a>, region: &'a str, is_placed: bool) -> Vec<Wait> {
        let Some((place, x)) = self.workload.clone() else { return Vec::new() };
        let w = self.w;
        let mut waits = Vec::new();
        for listed in s.stated().datasets().elements() {
            let Some(d) = w.dataset(listed).filter(|d| w.graph.reach[place].datasets.contains(d.id)) else { continue };
            if !s.is_store() && s.calls_dataset(*d.id) {
                continue;
            }
            let read = self.legs.read(&d, region);
            let write = self.legs.write(&d, region, &x);
            // The round trip to a store that a call names has brought the request to this replica.
            let within = if s.is_store() { self.legs.trip(region, region) } else { Leg::default() };
            let mut counted = |leg: Leg| {
                if leg.ms <= within.ms {
                    return 0.0;
                }
                let leg = Leg { ms: leg.ms - within.ms, guessed: leg.guessed - within.guessed };
                self.legs.counted(if is_placed { leg } else { leg.unplaced() }).max(0.0)
            };
            let read_ms = counted(read);
            let write = write.map(|(share, leg)| (share.min(1.0), counted(leg)));
            let tail_ms = if self.reading.is_upper_bound() { self.store_tail(s, &d) } else { 0.0 };
            let fixed = |target, count: f64, in_turn, ms| {
                let one = Distribution::constant(ms);
                let all = self.all_calls(&one, count, in_turn);
                Wait { target, count, in_turn, trip_ms: ms, is_remote: true, one, all, usual: UsualWait::default() }
            };
            if self.reading.is_upper_bound() {
                // The p99 of a round trip defaults to twice its median.
                let ms = read_ms.max(write.map_or(0.0, |(_, ms)| 2.0 * ms)) + tail_ms;
                waits.push(fixed(Target::Read(*d.id), 1.0, true, ms));
                continue;
            }
            if read_ms > 0.0 && write.is_none_or(|(share, _)| share < 1.0) {
                waits.push(fixed(Target::Read(*d.id), 1.0, false, read_ms));
            }
            waits.extend(write.map(|(share, ms)| fixed(Target::Write(*d.id), share, false, ms)));
        }
        waits
    }

    fn store_tail(&mut self, s: &ServiceView<'_>, d: &DatasetView<'_>) -> f64 {
        let (r, p99) = (d.replication(), s.at.field("latency.p99"));
        self.inputs().defaults.wait_for(p99);
        // Only a measurement shows how long a provider takes to commit across regions.
        if r.scheme().value == Some(Scheme::ExternalManaged) && r.stated().placement().is_some() && r.spans_regions() {
            self.inputs().missing.wait_for(p99);
        }
        self.legs.counted(Leg { ms: STORE_TAIL_MS, guessed: STORE_TAIL_MS })
    }

    /// The own time of a service with its waits: those in turn add up, and the slowest of the others counts.
    pub(super) fn combined(&self, own: &Distribution, waits: &[Wait]) -> Distribution {
        let reading = self.reading;
        // Calls that only some requests make can exclude each other, so a lower bound counts one of them at a time.
        let is_apart = |wait: &Wait| reading.shape == Shape::Least && wait.count < 1.0;
        let (mut sum, mut slowest) = (own.clone(), Distribution::default());
        let (mut rare_in_turn, mut rare_beside) = (Distribution::default(), Distribution::default());
        for wait in waits {
            match (is_apart(wait), wait.in_turn) {
                (false, true) => sum = reading.sum(&sum, &wait.all),
                (false, false) => slowest = reading.slower(&slowest, &wait.all),
                (true, true) => rare_in_turn = rare_in_turn.at_least(&wait.all),
                (true, false) => rare_beside = rare_beside.at_least(&wait.all),
            }
        }
        if waits.iter().any(is_apart) {
            slowest = slowest.plus(&rare_in_turn).at_least(&slowest.slower(&rare_beside));
        }
        reading.sum(&sum, &slowest)
    }
}

impl Site {
    pub(super) fn new(time: Distribution, own: Distribution, waits: Vec<Wait>) -> Self {
        Self { time, own, waits, usual: UsualTime::default(), typical: None }
    }

    fn slow_down(&mut self, how: Option<Slowdown>) {
        if how.is_some() {
            self.time = slowed(&self.time, how);
            self.own = self.time.clone();
            self.waits.clear();
        }
    }
}

fn slowed(time: &Distribution, how: Option<Slowdown>) -> Distribution {
    match how {
        None => time.clone(),
        Some(Slowdown::Factor(factor)) => time.scaled(factor),
        Some(Slowdown::Delay(ms)) => time.delayed(ms),
        Some(Slowdown::Hang) => Distribution::constant(f64::INFINITY),
    }
}

/// The time after which a hedged request follows, if the budget lets through those of all slower calls.
fn hedging_delay(call: &CallView<'_>, time: &Distribution, reading: Reading) -> Option<f64> {
    let hedge = call.stated().hedge().as_ref()?;
    let (delay, share) = match hedge.after? {
        Or::A(delay) => (delay.get(), time.share_above(delay.get())),
        Or::B(percentile) => (time.percentile(percentile.0 / 100.0), 1.0 - percentile.0 / 100.0),
    };
    let is_limited = matches!(hedge.budget, Some(Or::A(budget)) if exceeds(share, budget.get()));
    // A budget that is too small still helps some calls, which a lower bound has to allow for.
    (!is_limited || reading.shape == Shape::Least).then_some(delay)
}
