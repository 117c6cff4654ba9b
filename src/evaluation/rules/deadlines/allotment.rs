//! Divides each deadline among the calls below it. Needs add up from the last calls, and spare time flows back down.

use super::healthy::shortest;
use crate::evaluation::numbers::latency::calls::{callee_tail_ms, healthy_ms};
use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::stack::ComponentKind;
use crate::model::system::timing::PLAUSIBLE;
use crate::text::number::rounded;

/// The timeout as a multiple of the tail where another attempt or an inner timeout follows, and the least for a retry.
const USUAL: f64 = 4.0;
const TIGHT: f64 = 2.0;
/// The same for the only attempt of a last call, whose timeout fails the request.
const PATIENT: f64 = 9.0;
/// A short tail leaves out pauses of the process and new connections.
const PAUSE_MS: f64 = 100.0;

/// Linux sends a lost segment again after at least 200 ms (`TCP_RTO_MIN`), and a lost SYN after 1 s (RFC 6298).
const LOST_SEGMENT_MS: f64 = 200.0;
const LOST_SYN_MS: f64 = 1000.0;
/// The round trips of a new connection with TLS 1.2.
const HANDSHAKE: f64 = 3.0;
/// A longer time limit is one for jobs, and says nothing about the time of a request.
const SHORT_TIME_LIMIT_MS: f64 = 60_000.0;
/// The timeouts to start with where nothing is measured. A proxy carries every kind of request, so it gets Envoy's default.
const FIRST_MS: f64 = 1000.0;
const FIRST_OF_PROXY_MS: f64 = 15_000.0;
/// The share of the threads of its caller that a hanging callee may hold.
const HELD_THREADS: f64 = 0.25;

/// No user waits longer, however many threads are free.
const LONGEST_MS: f64 = 30_000.0;

/// The freedoms of an allotment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Freedom {
    pub retries: bool,
    /// Timeouts outlast a lost packet and a new connection, as far as the deadline has room.
    pub outlasts_losses: bool,
    /// A workload without a deadline has the time of its latency objective.
    pub fits_objectives: bool,
}

impl Freedom {
    pub const ALL: Self = Self { retries: true, outlasts_losses: true, fits_objectives: true };
}

#[derive(Debug, Clone, Copy, Default)]
struct Need {
    least: f64,
    /// With tight timeouts and all retries; each call gets this before any gets more.
    fair: f64,
    wish: f64,
}

impl Need {
    fn max(self, other: Self) -> Self {
        Self { least: self.least.max(other.least), fair: self.fair.max(other.fair), wish: self.wish.max(other.wish) }
    }

    /// Its part of the room that `all` has.
    fn share(self, room: f64, all: Self) -> f64 {
        let part = |from: f64, to: f64| ((room - from) / (to - from)).clamp(0.0, 1.0);
        self.least
            + part(all.least, all.fair) * (self.fair - self.least)
            + part(all.fair, all.wish) * (self.wish - self.fair)
    }
}

/// The times of one call in ms.
#[derive(Debug, Clone, Default)]
pub(crate) struct Allotted {
    /// The p99 of its callee plus that of the round trip.
    pub tail: f64,
    pub timeout: f64,
    pub attempts: u32,
    /// The longest delay before its second attempt.
    pub backoff: f64,
    /// Why it has no second attempt.
    pub no_retry: Option<&'static str>,
    pub is_known: bool,
    pub is_last: bool,
    /// Whether a deadline leaves it less time than it could use.
    is_shortened: bool,
    trip: f64,
    need: Need,
}

impl Allotted {
    pub fn total(&self) -> f64 {
        f64::from(self.attempts) * (self.timeout + self.backoff) - self.backoff
    }
}

#[derive(Debug, Default)]
pub(crate) struct Allotment {
    /// By the place of a call in the file.
    pub calls: Vec<Allotted>,
    pub missing: indexmap::IndexSet<FieldRef>,
    /// A sentence for each deadline that is too short.
    pub shortfalls: Vec<String>,
}

pub(crate) fn allotment<'a>(w: &'a System<'_>) -> &'a Allotment {
    // No caller gives up at its latency objective, so a fix must not fail the requests that miss it.
    w.memo.allotment.get_or_init(|| Allotment::new(w, Freedom { fits_objectives: false, ..Freedom::ALL }))
}

/// The times of a call, if its latency is stated and every deadline can be kept.
pub(super) fn allotted<'a>(w: &'a System<'_>, c: &CallView<'_>) -> Option<&'a Allotted> {
    let all = Some(allotment(w)).filter(|all| all.shortfalls.is_empty())?;
    all.calls.get(w.stated().call().get_index_of(c.id)?).filter(|own| own.is_known)
}

/// The shortest timeout that few healthy calls exceed.
pub(super) fn tight(w: &System<'_>, c: &CallView<'_>) -> Option<Span> {
    let callee = c.callee()?;
    let (latency, trip) = (c.latency(), trip(w, c, &callee));
    Some(rounded_up((latency.p999.or(latency.p99.map(|p99| TIGHT * p99))? + trip).max(1.0)))
}

/// The timeout for the fix of a single call, with its reason.
pub(super) fn proposed(w: &System<'_>, c: &CallView<'_>) -> (Span, &'static str) {
    // The times of its callee are those of the consumer.
    if c.is_to_broker() {
        return (Span::natural(FIRST_MS), "no measurements yet");
    }
    match (allotted(w, c).filter(|own| own.attempts > 0), tight(w, c)) {
        (Some(own), _) if own.is_shortened => (Span::base(own.timeout), "its share of the deadline"),
        (Some(own), _) => (Span::base(own.timeout), "well above the usual latency"),
        (None, Some(least)) => (least, "well above the usual latency"),
        (None, None) => {
            if let Some(usual) = slow_provider_ms(w, c) {
                return (rounded_up(PLAUSIBLE * usual), "its provider needs seconds to answer");
            }
            let time_limit = c.callee().and_then(|callee| *callee.stated().time_limit()).map(Span::get);
            let (usual, why) = match (by_threads(w, c), time_limit.filter(|ms| *ms <= SHORT_TIME_LIMIT_MS)) {
                (Some(timeout), _) => (timeout, "a hanging callee then holds a quarter of the threads"),
                (None, Some(ms)) => (exact_span(ms + 1000.0), "just above the time limit of its callee"),
                (None, None) => unmeasured(w, c),
            };
            let least = rounded_up(PLAUSIBLE * healthy_ms(c));
            if usual.get() < least.get() { (least, "five times the usual time") } else { (usual, why) }
        }
    }
}

/// A timeout to start with.
fn unmeasured(w: &System<'_>, c: &CallView<'_>) -> (Span, &'static str) {
    let is_of_proxy = c.made_with().is_some_and(|own| own.component.kind == ComponentKind::Proxy);
    let usual = if is_of_proxy && c.stated().via().is_none() { FIRST_OF_PROXY_MS } else { FIRST_MS };
    let mut below = 0.0_f64;
    for call in c.callee().into_iter().flat_map(|callee| w.calls_from(callee.id)).filter(CallView::is_awaited) {
        below = below.max(call.stated_timeout_ms().unwrap_or(0.0) * f64::from(call.attempts_made()));
    }
    if (usual..=SHORT_TIME_LIMIT_MS).contains(&below) {
        return (exact_span((1.1 * below / 1000.0).ceil() * 1000.0), "just above the calls that it waits for");
    }
    (Span::natural(usual), "no measurements yet")
}

/// The time that a fix leaves for a healthy call, ms.
pub(super) fn needed_ms(w: &System<'_>, c: &CallView<'_>) -> f64 {
    if c.is_to_broker() { 0.0 } else { healthy_ms(c).max(slow_provider_ms(w, c).unwrap_or(0.0)) }
}

/// The usual time of the slowest provider for which a call waits, directly or not, if its latency is not stated.
pub(super) fn slow_provider_ms(w: &System<'_>, c: &CallView<'_>) -> Option<f64> {
    let mut open = indexmap::IndexSet::from([w.stated().call().get_index_of(c.id)?]);
    let (mut next, mut slowest) = (0, None::<f64>);
    while let Some(&number) = open.get_index(next) {
        next += 1;
        let (Some(call), Some((_, to))) = (w.call_at(number), w.graph.ends[number]) else { continue };
        let below = awaited(w, to, None);
        let has_own_time = call.callee().is_some_and(|callee| own_tail(&callee).is_some());
        if call.latency().p99.or(call.latency().p50).is_some() || below.is_empty() && has_own_time {
            continue;
        }
        if let Some(usual) = call.made_with().and_then(|client| client.component.usual_time) {
            slowest = Some(usual.0.get().max(slowest.unwrap_or(0.0)));
        }
        open.extend(below.iter().map(|one| one.call));
    }
    slowest
}

/// The threads of the caller, on the fewest instances that it can have.
pub(super) fn threads(w: &System<'_>, c: &CallView<'_>) -> Option<f64> {
    let limit = w.threads_of(c.caller()?.id)?;
    Some(*limit.stated().limit().as_ref()?.value()? as f64 * limit.copies(&mut Provenance::new())?.least)
}

/// The timeout at which the calls to a callee that hangs hold [`HELD_THREADS`], by Little's law.
pub(in crate::evaluation::rules) fn by_threads(w: &System<'_>, c: &CallView<'_>) -> Option<Span> {
    let all = threads(w, c)?;
    let attempts = if c.retries() { c.retry().within_budget() } else { 1.0 };
    let ms = 1000.0 * HELD_THREADS * all / (c.admitted().filter(|load| load.proven > 0.0)?.peak * attempts);
    let ms = even(ms.min(LONGEST_MS), 0.0);
    (ms >= LOST_SEGMENT_MS.max(TIGHT * healthy_ms(c)).max(needed_ms(w, c))).then(|| Span::natural(ms))
}

/// The p99 of the round trip, which the latency of an external service includes.
fn trip(w: &System<'_>, c: &CallView<'_>, callee: &ServiceView<'_>) -> f64 {
    if callee.is_external() {
        0.0
    } else {
        let nearest = shortest(w, c.caller().as_ref(), callee, |time| time.p99, &mut Provenance::new());
        // The instances in the farthest region use the same timeout.
        crate::evaluation::numbers::distance::trips_of(c, &[]).iter().map(|time| time.p99).fold(nearest, f64::max)
    }
}

/// A call that its caller waits for.
pub(crate) struct Awaited {
    pub call: usize,
    pub to: usize,
    /// How often it runs in sequence; none if it runs in parallel.
    pub turns: Option<f64>,
}

/// Calls whose order is not stated run in sequence.
pub(crate) fn awaited(w: &System<'_>, service: usize, workload: Option<&Id>) -> Vec<Awaited> {
    let one = |&call: &usize| {
        let c = w.call_at(call).filter(|c| c.is_awaited() && workload.is_none_or(|id| c.made_for(id)))?;
        let turns =
            (*c.stated().parallel() != Some(true)).then(|| c.stated().per_request().unwrap_or(1.0).ceil().max(1.0));
        Some(Awaited { call, to: w.graph.ends[call]?.1, turns })
    };
    w.graph.outgoing[service].iter().filter_map(one).collect_vec()
}

fn is_repeatable(c: &CallView<'_>) -> bool {
    let carried = c.carried();
    c.idempotency_mode().value.is_some_and(|mode| mode != IdempotencyMode::None)
        || !carried.is_empty() && carried.iter().all(|o| o.stated().kind().is_some() && !o.writes())
}

/// Rounds down to two digits, but not below `least`.
fn even(ms: f64, least: f64) -> f64 {
    let step = 10f64.powf((ms.max(1.0).log10().floor() - 1.0).max(0.0));
    ((ms / step).floor() * step).max(least)
}

impl Allotment {
    /// Empty where calls form a cycle.
    pub fn new(w: &System<'_>, freedom: Freedom) -> Self {
        if !w.graph.cycle.is_empty() {
            return Self::default();
        }
        let mut own = Self { calls: vec![Allotted::default(); w.stated().call().len()], ..Self::default() };
        let mut is_repeated = vec![false; w.graph.services.len()];
        for (link, c) in w.graph.callers_first().filter_map(|link| Some((link, w.call_at(link.call)?))) {
            let repeats = is_repeated[link.from]
                || !c.is_awaited()
                || c.stated().hedge().is_some()
                || c.repeating_behind().into_iter().next().is_some();
            is_repeated[link.to] |= repeats;
            let reasons = [
                (!awaited(w, link.to, None).is_empty(), "calls others"),
                (repeats, "another layer repeats it"),
                (!is_repeatable(&c), "not safe to repeat"),
                (!freedom.retries, "retries would do harm"),
            ];
            own.calls[link.call].no_retry = reasons.into_iter().find_map(|(applies, why)| applies.then_some(why));
        }
        let mut workloads: Vec<Option<&Id>> = w.stated().workload().keys().map(Some).collect_vec();
        workloads.extend(workloads.is_empty().then_some(None));
        for link in w.graph.callees_first() {
            if let Some(c) = w.call_at(link.call).filter(CallView::is_awaited) {
                own.add_up(w, &c, (link.call, link.to), &workloads, freedom);
            }
        }
        own.hand_down(w, &workloads, freedom);
        own
    }

    /// The time of those in sequence, and that of those in parallel.
    fn sums(&self, calls: &[Awaited], time: fn(&Allotted) -> f64) -> [f64; 2] {
        calls.iter().fold([0.0; 2], |[sum, most], one| {
            let ms = time(&self.calls[one.call]);
            one.turns.map_or([sum, most.max(ms)], |turns| [sum + turns * ms, most])
        })
    }

    /// The need of a service with some of its calls. A timeout has to outlast all those below it.
    fn of_service(&self, w: &System<'_>, service: usize, calls: &[Awaited]) -> Need {
        let all = |time| self.sums(calls, time).iter().sum::<f64>();
        let work = w.service_at(service).and_then(|s| own_tail(&s)).unwrap_or(0.0);
        let own = work.ceil().max(1.0);
        Need {
            least: own + all(|c| c.need.least),
            fair: TIGHT * own + all(|c| c.need.fair),
            wish: USUAL * own + all(|c| c.need.wish),
        }
    }

    fn add_up(
        &mut self,
        w: &System<'_>,
        c: &CallView<'_>,
        (call, to): (usize, usize),
        workloads: &[Option<&Id>],
        freedom: Freedom,
    ) {
        let Some(callee) = c.callee() else { return };
        let (inner, measured) = (awaited(w, to, None), c.latency());
        // Only a measurement has the time that a last callee waits for its stores.
        let is_known = measured.p99.is_some()
            || if inner.is_empty() { callee.service_time_p99().stated() } else { own_tail(&callee).is_some() };
        self.missing.extend((!is_known).then(|| c.latency_p99().at));
        let mut longest = Need::default();
        for id in workloads {
            if id.is_none_or(|id| c.made_for(id)) {
                longest = longest.max(self.of_service(w, to, &awaited(w, to, *id)));
            }
        }
        let Need { least, fair, wish } = longest;
        let trip = trip(w, c, &callee);
        let is_known = is_known && inner.iter().all(|one| self.calls[one.call].is_known);
        let callee_ms = match measured.p99 {
            Some(p99) => p99,
            None if is_known && !inner.is_empty() => rounded(callee_tail_ms(w, call), 2),
            None => own_tail(&callee).unwrap_or(0.0),
        };
        let (own, tail) = (&mut self.calls[call], callee_ms + trip);
        (own.tail, own.trip, own.is_known, own.backoff) = (tail, trip.ceil(), is_known, even(tail.min(100.0), 1.0));
        own.is_last = inner.is_empty();
        let twice = |timeout: f64| 2.0 * timeout + own.backoff;
        let outlasting =
            |loss: f64| if freedom.outlasts_losses { rounded_up(tail + loss + HANDSHAKE * trip).get() } else { 0.0 };
        let only_attempt = outlasting(if is_repeatable(c) { LOST_SEGMENT_MS } else { LOST_SYN_MS });
        let (least, fair, wish) = match own.no_retry {
            _ if !inner.is_empty() => {
                (least + own.trip, fair + own.trip, (wish + own.trip).max(USUAL * tail).max(only_attempt))
            }
            Some(_) => (1.0, TIGHT * tail, (PATIENT * tail).max(only_attempt)),
            None => (
                1.0,
                twice(TIGHT * tail),
                twice((tail + PAUSE_MS).clamp(USUAL * tail, PATIENT * tail).max(outlasting(LOST_SEGMENT_MS))),
            ),
        };
        // The caller answers without an optional call, so an objective may cut off its slower half.
        let is_cut = freedom.fits_objectives && c.is_optional();
        let least = least.max(if is_cut { c.latency().p50.map_or(1.0, |p50| p50 + trip) } else { tail }.ceil());
        own.need = Need { least, fair: fair.max(least), wish: wish.max(least) };
    }

    fn hand_down(&mut self, w: &System<'_>, workloads: &[Option<&Id>], freedom: Freedom) {
        let mut rooms = vec![vec![f64::INFINITY; w.graph.services.len()]; workloads.len()];
        for (place, x) in w.workloads().enumerate() {
            let deadline = if freedom.fits_objectives { x.deadline().value } else { *x.stated().deadline() };
            if let Some((entry, deadline)) = w.graph.reach[place].entry.zip(deadline) {
                rooms[place][entry] = deadline.get();
                self.shortfalls.extend(self.shortfall(w, *x.id, entry, deadline.get()).map(Phrase::into_string));
            }
        }
        let callers: indexmap::IndexSet<usize> = w.graph.callers_first().map(|link| link.from).collect();
        let mut granted: Vec<f64> = self.calls.iter().map(|own| own.need.wish).collect_vec();
        for service in callers {
            let calls = workloads.iter().map(|id| awaited(w, service, *id)).collect_vec();
            for (calls, room) in calls.iter().zip(&rooms) {
                let all = self.of_service(w, service, calls);
                let longest = |time| self.sums(calls, time)[1];
                let together = Need {
                    least: longest(|c| c.need.least),
                    fair: longest(|c| c.need.fair),
                    wish: longest(|c| c.need.wish),
                };
                for one in calls {
                    let need = one.turns.map_or(together, |_| self.calls[one.call].need);
                    granted[one.call] = granted[one.call].min(need.share(room[service], all));
                }
            }
            for (calls, room) in calls.iter().zip(&mut rooms) {
                for one in calls {
                    let own = &mut self.calls[one.call];
                    own.is_shortened = granted[one.call] < own.need.wish;
                    let half = (granted[one.call] - own.backoff) / 2.0;
                    own.no_retry =
                        own.no_retry.or((half < (TIGHT * own.tail).max(1.0)).then_some("no time for a retry"));
                    let (attempts, ms) = if own.no_retry.is_none() { (2, half) } else { (1, granted[one.call]) };
                    (own.attempts, own.timeout) = (attempts, even(ms, own.need.least));
                    room[one.to] = room[one.to].min(own.timeout - own.trip);
                }
            }
        }
    }

    fn shortfall(&self, w: &System<'_>, id: Id, entry: usize, deadline: f64) -> Option<Phrase> {
        let needed =
            Some(self.of_service(w, entry, &awaited(w, entry, Some(&id))).least).filter(|ms| *ms > deadline)?;
        let time = |one: &Awaited| one.turns.unwrap_or(1.0) * self.calls[one.call].need.least;
        let longest = |service| awaited(w, service, Some(&id)).into_iter().max_by(|a, b| time(a).total_cmp(&time(b)));
        let path: Vec<usize> =
            std::iter::successors(Some(longest(entry)?), |one| longest(one.to)).map(|one| one.call).collect_vec();
        let [needed, deadline, lack] = [needed, deadline, needed - deadline].map(show_ms);
        Some(phrase!(
            "{id} has a deadline of {deadline}, but the p99 of its calls add up to {needed}: {lack} are missing. The longest path is {}.",
            w.graph.path_text(&path)
        ))
    }
}

/// The p99 of its own work; from a mean, that of an exponential time.
fn own_tail(s: &ServiceView<'_>) -> Option<f64> {
    let stated = |time: Known<Span>| time.value.filter(|_| time.stated()).map(Span::get);
    stated(s.service_time_p99()).or_else(|| Some(stated(s.service_time_mean())? * 100f64.ln()))
}
