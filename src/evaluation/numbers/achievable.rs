//! Whether the design can meet each objective, with the reason.

use super::availability::{factors, needed};
use super::fact::FieldRef;
use super::facts::{QueueView, SloView, WorkloadView};
use super::figure::{Amount, Figure, show_availability, show_ms, show_short};
use super::latency::objective::{as_percentile, floors, tail};
use super::needs::dependencies;
use super::provenance::Provenance;
use super::resolved::System;
use super::sizing::{Subject, sizing};
use crate::collect::CollectVec;
use crate::formulas::failover::YEAR_MS;
use crate::model::brief::{Id, Or, Sli, Span};
use crate::model::system::Known;
use crate::model::system::facts::ServiceView;
use crate::model::system::load::exceeds;
use crate::model::system::timing::PLAUSIBLE;
use crate::text::{Phrase, phrase};

/// The verdict on an objective.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The numbers meet it, under their assumptions.
    Achievable,
    /// The numbers miss it.
    NotAchievable,
    /// A required input is not stated, or no formula applies.
    Unknown,
}

impl Verdict {
    /// The words on screen and in JSON.
    pub fn words(self) -> &'static str {
        match self {
            Self::Achievable => "achievable",
            Self::NotAchievable => "not reachable",
            Self::Unknown => "unknown",
        }
    }
}

/// An objective and the design's verdict on it.
#[derive(Debug, Clone, PartialEq)]
pub struct Achievable {
    /// The objective.
    pub slo: FieldRef,
    /// The value that the design achieves, if a number applies.
    pub gives: Option<Given>,
    /// Whether it is met.
    pub verdict: Verdict,
    /// Why, in one line.
    pub cause: String,
    /// The inputs of the verdict.
    pub trace: Provenance,
}

/// The cause with its names marked, for which the released fields have no room.
struct Cause(Phrase);

impl Achievable {
    pub(crate) fn cause_in_words(&self) -> Phrase {
        self.trace.attached::<Cause>().map_or_else(|| Phrase::from(&self.cause), |cause| cause.0.clone())
    }

    /// Whether it is calculated with the default availability of a service, which says nothing about the design.
    pub(crate) fn lacks_availability(&self) -> bool {
        self.trace.deciding().iter().any(|input| (input.at.kind, input.at.field) == ("service", "availability"))
    }
}

/// The value that a design achieves: "99.79%", "at least 85ms".
#[derive(Debug, Clone, PartialEq)]
pub struct Given {
    /// The prefix of the value.
    before: &'static str,
    value: String,
}

impl Given {
    fn exactly(value: String) -> Self {
        Self { before: "", value }
    }

    /// The value as text, marked `~` if it is based on a default.
    pub fn words(&self, assumed: bool) -> String {
        format!("{}{}{}", self.before, if assumed { "~" } else { "" }, self.value)
    }
}

/// Every objective of a brief against its numbers.
pub fn achievable(w: &System<'_>, figures: &[Figure]) -> Vec<Achievable> {
    // A large brief has thousands of numbers, and each objective needs only a few.
    let bearing: Vec<&Figure> = figures.iter().filter(|f| BEARING.contains(&f.id)).collect_vec();
    w.slos()
        .map(|s| {
            let mut trace = w.trace();
            let (verdict, gives, cause) = judge(w, &s, &bearing, &mut trace);
            trace.attach(Cause(cause.clone()));
            Achievable { slo: s.at, gives, verdict, cause: cause.into_string(), trace }
        })
        .collect_vec()
}

/// The numbers that are relevant to an objective.
const BEARING: [&str; 5] = ["D03", "D04", "D17", "D30", "D55"];

type Judgement = (Verdict, Option<Given>, Phrase);

fn unknown(why: impl Into<Phrase>) -> Judgement {
    (Verdict::Unknown, None, why.into())
}

fn judge(w: &System<'_>, s: &SloView<'_>, figures: &[&Figure], t: &mut Provenance) -> Judgement {
    let Some(x) = s.stated().workload().as_ref().and_then(|id| w.workload(id)) else {
        return unknown("its workload is not stated");
    };
    let Some(objective) = t.num(s.objective()) else { return unknown("the objective is not stated") };
    match *s.stated().sli() {
        None | Some(Sli::Availability) => availability(w, &x, objective, figures, t),
        Some(Sli::Latency) => latency(w, s, &x, objective, t),
        Some(Sli::Freshness) => freshness(s, &x, objective, figures, t),
        Some(Sli::Durability) => durability(&x, objective, figures, t),
        Some(Sli::QueueAge) => queue_age(s, &x, objective, figures, t),
        Some(Sli::Correctness | Sli::Throughput | Sli::Convergence) => unknown("no formula available: measure it"),
    }
}

fn find<'a>(figures: &[&'a Figure], id: &str, part: &str, at: &FieldRef) -> Option<&'a Figure> {
    figures.iter().copied().find(|f| f.id == id && f.part == part && f.at == *at)
}

fn availability(
    w: &System<'_>,
    x: &WorkloadView<'_>,
    objective: f64,
    figures: &[&Figure],
    t: &mut Provenance,
) -> Judgement {
    let Some(f) = find(figures, "D04", "", &x.at) else {
        return unknown(phrase!(
            "the dependencies of {} are not known: state its entry service and the services it calls",
            x.id
        ));
    };
    let Amount::Availability { up, down } = f.amount else {
        // The known dependencies alone may already miss the objective.
        if let Some(most) = find(figures, "D04", "known", &x.at)
            && let Amount::Availability { up, down } = most.amount
            && down > (1.0 - objective) * (1.0 + 1e-9)
        {
            t.extend(&most.trace);
            let given = Given { before: "at most ", value: show_availability(up, down) };
            return (Verdict::NotAchievable, Some(given), phrase!("based on the known parts; {}", f.amount));
        }
        return unknown(f.amount.to_string());
    };
    t.extend(&f.trace);
    let failover = in_failovers(x, &|at| find(figures, "D03", "year", at), t);
    let allowed = 1.0 - objective;
    let total = down + failover;
    let stated = super::availability::stated_outages(x);
    let (outages, worst) = (stated.least, stated.worst);
    let worst_name = worst.as_ref().map(super::FailureView::event);
    if let Some(worst) = worst.filter(|_| outages > allowed || total <= allowed && total + outages > allowed) {
        if outages > allowed {
            t.settle();
        }
        let given = Given::exactly(show_availability(1.0 - total - outages, total + outages));
        return (
            Verdict::NotAchievable,
            Some(given),
            phrase!("stated outages, above all {}, take {} a year", worst.event(), show_ms(outages * YEAR_MS)),
        );
    }
    let (up, down, total) = (up - outages, down + outages, total + outages);
    let has = Some(Given::exactly(show_availability(up, down)));
    if total > allowed * (1.0 + 1e-9)
        && let Some(needed) = needed(w, x, objective + failover)
    {
        return (Verdict::Unknown, has, needed);
    }
    if let Some(failure) = worst_name.filter(|_| total <= allowed && total - outages + stated.most > allowed) {
        return (Verdict::Unknown, has, phrase!("it is missed if {failure} fails every request while it lasts"));
    }
    let unserved = super::served::healthy(w).of(&x.at).map_or(0.0, |own| 1.0 - own.least_good);
    if total <= allowed && unserved < allowed && total + unserved > allowed {
        let failing = show_short(100.0 * unserved);
        return (
            Verdict::Unknown,
            has,
            phrase!("it is missed at the peak, where another {failing}% of the requests fail"),
        );
    }
    // Tolerate floating-point rounding.
    if total <= allowed * (1.0 + 1e-9) {
        let spent = |share: f64| show_short(share / allowed * 100.0);
        let cause = if is_noticeable(failover, objective) {
            phrase!("dependencies use {}% of the budget, and failovers another {}%", spent(down), spent(failover))
        } else {
            phrase!("dependencies and failovers use {}% of the budget", spent(total))
        };
        (Verdict::Achievable, has, cause)
    } else if down <= allowed {
        let lost = show_ms(failover * YEAR_MS);
        (Verdict::NotAchievable, has, phrase!("without failovers, which add {lost} per year"))
    } else {
        let found = factors(w, x, super::copies::all_copies(w), &mut Provenance::new());
        (Verdict::NotAchievable, has, found.and_then(|found| found.weakest()).unwrap_or_default())
    }
}

/// The latency of an entry service that decides an objective: its level, its name and its value.
pub(crate) fn percentile_for(entry: &ServiceView<'_>, objective: f64) -> (f64, &'static str, Known<Span>) {
    if objective <= 0.99 { (0.99, "p99", entry.latency_p99()) } else { (0.999, "p99.9", entry.latency_p999()) }
}

/// A service that every request waits for, and whose stated tail alone exceeds the threshold of an objective.
pub(crate) struct SlowService {
    id: Id,
    is_entry: bool,
    percentile: &'static str,
    latency: Known<Span>,
}

impl SlowService {
    /// Latency is measured at the caller, so that of the entry service includes its dependencies.
    pub fn of(s: &SloView<'_>) -> Option<Self> {
        let w = s.system();
        let (threshold, objective) = (s.threshold().value?.get(), as_percentile(s.objective().value?.get()));
        let x = w.workload(s.stated().workload().as_ref()?)?;
        for need in dependencies(w, &x)?.services.iter().filter(|need| need.share >= 1.0) {
            // Its calls can state other times than its own.
            if w.calls_to(need.service.id).any(|call| call.has_own_latency()) {
                continue;
            }
            for (level, percentile, latency) in
                [(0.99, "p99", need.service.latency_p99()), percentile_for(&need.service, objective)]
            {
                if objective >= level && latency.value.is_some_and(|ms| ms.get() > threshold) {
                    return Some(Self { id: *need.service.id, is_entry: need.call.is_none(), percentile, latency });
                }
            }
        }
        None
    }
}

/// Compares a latency objective with the least time of a request, and then with the sum of its tail latencies.
fn latency(w: &System<'_>, s: &SloView<'_>, x: &WorkloadView<'_>, objective: f64, t: &mut Provenance) -> Judgement {
    let Some(threshold) = t.num(s.threshold()) else { return unknown("the threshold is not stated") };
    let objective = as_percentile(objective);
    let (Some(needs), Some(floors)) = (dependencies(w, x), floors(s)) else {
        t.require(x.entry_service());
        return unknown(phrase!("the path of {} is not known", x.id));
    };
    let at_least = |ms: f64| Some(Given { before: "at least ", value: show_ms(ms) });
    if let Some(slow) = SlowService::of(s).filter(|_| !exceeds(floors.proven.median_ms, threshold)) {
        let ms = t.num(slow.latency).unwrap_or_default();
        let given = if slow.is_entry { Some(Given::exactly(show_ms(ms))) } else { at_least(ms) };
        return (Verdict::NotAchievable, given, phrase!("the {} of {}", slow.percentile, slow.id));
    }
    if exceeds(floors.proven.ms, threshold) {
        t.extend(&floors.proven.inputs.stated);
        let slow = floors.proven.beyond(threshold);
        return (Verdict::NotAchievable, at_least(slow.ms), slow.cause(w));
    }
    let least = if floors.are_known() { at_least(floors.least.ms) } else { None };
    let Some(most) = tail(s, PLAUSIBLE).filter(|_| objective <= 0.999) else {
        return (Verdict::Unknown, least, phrase!("no field holds a percentile above p99.9"));
    };
    let entry = &needs.services[0].service;
    let (_, name, own) = percentile_for(entry, objective);
    let with_defaults =
        |factor: f64| if most.inputs.has_guess { tail(s, factor).map_or(most.ms, |own| own.ms) } else { most.ms };
    let missing = &most.inputs.missing;
    if !missing.is_proven() || exceeds(most.ms, threshold) {
        t.extend(missing);
        if missing.is_proven() && !own.stated() {
            t.wait_for(own.at);
        } else if missing.is_proven() && with_defaults(0.0) <= threshold {
            t.extend(&most.inputs.defaults);
        }
        let why = if own.stated() {
            let ms = show_ms(with_defaults(1.0));
            phrase!("the {name} of {} and the round trip of its clients add up to {ms}", entry.id)
        } else {
            phrase!("no {name} is stated for {}", entry.id)
        };
        return (Verdict::Unknown, least, why);
    }
    t.extend(&most.inputs.stated);
    let ms = with_defaults(if own.stated() { 0.0 } else { 1.0 });
    let cause = match (own.stated(), most.region) {
        (true, Some(region)) if own.value.is_some_and(|own| ms > own.get()) => {
            phrase!("the {name} of {} with the round trip from {region}", entry.id)
        }
        (true, _) => phrase!("the {name} of {}", entry.id),
        (false, _) => phrase!("an upper bound on the {name}, from the tails along the path"),
    };
    (Verdict::Achievable, Some(Given::exactly(show_ms(ms))), cause)
}

fn freshness(
    s: &SloView<'_>,
    x: &WorkloadView<'_>,
    objective: f64,
    figures: &[&Figure],
    t: &mut Provenance,
) -> Judgement {
    let Some(threshold) = t.num(s.threshold()) else { return unknown("the threshold is not stated") };
    let mut oldest: Option<(f64, Phrase)> = None;
    for d in x.datasets().value.unwrap_or_default() {
        let at = FieldRef::entity("dataset", &d.id);
        let Some(f) = find(figures, "D55", "", &at) else { continue };
        t.extend(&f.trace);
        match f.amount {
            Amount::Ms(ms) if oldest.as_ref().is_none_or(|(most, _)| ms > *most) => {
                oldest = Some((ms, Phrase::of(d.id)));
            }
            Amount::Ms(_) => {}
            _ => return (Verdict::NotAchievable, None, phrase!("a follower of {}: {}", d.id, f.amount)),
        }
    }
    let mut waited = Provenance::new();
    let feeding = queues_of(x).filter(feeds_store);
    let wait = longest_wait(feeding, x, (objective, threshold), figures, &mut waited);
    match (oldest, wait) {
        // The objective may be about the follower alone.
        (Some((ms, _)), Err((_, _, cause))) if ms <= threshold => {
            unknown(phrase!("its replicas meet it, but its queues may not: {cause}"))
        }
        (Some((ms, id)), _) => {
            let verdict = if ms > threshold { Verdict::NotAchievable } else { Verdict::Achievable };
            (verdict, Some(Given::exactly(show_ms(ms))), phrase!("the lag of a follower of {id}"))
        }
        (None, Err(judgement)) => {
            t.extend(&waited);
            judgement
        }
        (None, Ok(Some((ms, cause)))) if waited.is_proven() => unknown(phrase!(
            "{cause} is at most {}, which leaves {} for processing; that time is not checked",
            show_ms(ms),
            show_ms(threshold - ms)
        )),
        _ if x.system().queues().any(|q| !q.is_awaited()) => unknown(
            "no read from a replica with a stated lag is described, and the wait in a queue needs an objective on queue_age",
        ),
        _ => unknown("the lag of the replica that serves reads is not stated"),
    }
}

/// Whether the consumers of a queue use a dataset in the background, so that its backlog makes data stale.
pub(crate) fn feeds_store(q: &QueueView<'_>) -> bool {
    let network = q.system().network();
    let consumer = q.consumer().filter(|_| !q.is_awaited()).and_then(|s| network.part(&s.at));
    consumer.is_some_and(|part| {
        network.edges[network.leaving(part)].iter().any(|edge| network.parts[edge.to].kind == "dataset")
    })
}

fn durability(x: &WorkloadView<'_>, objective: f64, figures: &[&Figure], t: &mut Provenance) -> Judgement {
    let mut worst: Option<(f64, Phrase)> = None;
    for d in x.datasets().value.unwrap_or_default() {
        if let Some(f) = find(figures, "D17", "object", &FieldRef::entity("dataset", &d.id))
            && let Amount::Share(p) = f.amount
        {
            t.extend(&f.trace);
            if worst.as_ref().is_none_or(|(most, _)| p > *most) {
                worst = Some((p, Phrase::of(d.id)));
            }
        }
    }
    match worst {
        None => unknown("no failure mode that loses single replicas is listed"),
        Some((p, id)) => {
            let verdict = if p > 1.0 - objective { Verdict::NotAchievable } else { Verdict::Achievable };
            let lost = phrase!("{}% lost per year", show_short(p * 100.0));
            (
                verdict,
                Some(Given::exactly(lost.into_string())),
                phrase!("an object of {id}, if replicas fail independently"),
            )
        }
    }
}

fn queue_age(
    s: &SloView<'_>,
    x: &WorkloadView<'_>,
    objective: f64,
    figures: &[&Figure],
    t: &mut Provenance,
) -> Judgement {
    let Some(threshold) = t.num(s.threshold()) else { return unknown("the threshold is not stated") };
    match longest_wait(queues_of(x), x, (objective, threshold), figures, t) {
        Ok(Some((ms, cause))) => (Verdict::Achievable, Some(Given { before: "at most ", value: show_ms(ms) }), cause),
        Ok(None) => unknown("no queue is on its path"),
        Err(judgement) => judgement,
    }
}

fn queues_of<'a>(x: &'a WorkloadView<'_>) -> impl Iterator<Item = QueueView<'a>> {
    let w = x.system();
    let place = w.stated().workload().get_index_of(x.id).unwrap_or(usize::MAX);
    w.queues().filter(move |q| q.consumer().is_some_and(|service| w.graph.reaches(place, service.id)))
}

/// The longest wait among some queues with its cause, if each is within the threshold of the target.
fn longest_wait<'a>(
    mut queues: impl Iterator<Item = QueueView<'a>>,
    x: &WorkloadView<'_>,
    target: (f64, f64),
    figures: &[&Figure],
    t: &mut Provenance,
) -> Result<Option<(f64, Phrase)>, Judgement> {
    queues.try_fold(None::<(f64, Phrase)>, |longest, q| {
        let (ms, cause) = wait_in(&q, x, target, figures, t)?;
        Ok(longest.filter(|(most, _)| *most >= ms).or(Some((ms, cause))))
    })
}

/// The longest wait in one queue with its cause, if that is within the threshold.
fn wait_in(
    q: &QueueView<'_>,
    x: &WorkloadView<'_>,
    (objective, threshold): (f64, f64),
    figures: &[&Figure],
    t: &mut Provenance,
) -> Result<(f64, Phrase), Judgement> {
    let (table, mut rates) = (sizing(q.system()), Provenance::new());
    let (arrive, consumed) = (q.take_rate_in(&mut rates), q.throughput());
    if let Some(own) = &consumed {
        rates.extend(&own.trace);
    }
    // The table of capacity also counts threads, partitions and the parts behind the consumers.
    let outflow = table.outflows.iter().find(|own| own.queue == q.at);
    let leave = outflow.map(|own| own.per_s).or_else(|| q.take_rate_out(&mut rates));
    let spare = arrive.zip(leave).filter(|(arrive, leave)| arrive < leave);
    let is_timed = matches!(q.stated().bound(), Some(Or::A(_)));
    let slower = consumed.zip(leave).filter(|_| !is_timed).map_or(1.0, |(own, leave)| own.per_s / leave);
    let full = find(figures, "D30", "wait", &q.at).and_then(|f| Some((f.amount.number()? * slower, &f.trace)));
    // A broker with a spare rate fills only in an outage, for which a large bound is meant.
    if let Some((ms, inputs)) = full.filter(|(ms, _)| *ms <= threshold || q.is_awaited() || spare.is_none()) {
        t.extend(inputs);
        let cause = phrase!("the wait in {} when it is full", q.id);
        let given = Some(Given::exactly(show_ms(ms)));
        return if ms > threshold { Err((Verdict::NotAchievable, given, cause)) } else { Ok((ms, cause)) };
    }
    t.extend(&rates);
    let rows = || table.rows.iter().filter(|row| row.at == q.at);
    if outflow.is_some() && q.stated().bound().is_none() && rows().any(|row| row.is_endless) {
        return Err((Verdict::NotAchievable, None, phrase!("a backlog in {} that never drains", q.id)));
    }
    if rows().any(|row| row.subject == Subject::BurstBacklog) {
        return Err(unknown(phrase!("a burst does not fit in {}", q.id)));
    }
    let burst = rows().find(|row| row.subject == Subject::BurstWait);
    if let Some(delay) = burst.and_then(|row| row.doubt).filter(|at| at.kind == "service") {
        t.wait_for(delay);
    }
    if let Some(row) = burst.filter(|row| row.need.is_some_and(|ms| ms > threshold)) {
        return Err(unknown(phrase!("after a burst, the wait in {} is {}", q.id, row.cells()[1])));
    }
    let burst = burst.and_then(|row| row.need);
    let when = if burst.is_some() { "after a burst" } else { "at its peak rate (estimated, without a failure)" };
    match spare.map(|rates| wait_at_peak(q, x, objective, rates).max(burst.unwrap_or(0.0))) {
        Some(ms) if ms <= threshold => Ok((ms, phrase!("the wait in {} {when}", q.id))),
        _ => Err(unknown(phrase!("the stated rates do not show that the wait in {} is short enough", q.id))),
    }
}

/// An upper bound on a percentile of the wait: each consumer as an M/M/1 queue, behind the backlog and a stated burst.
fn wait_at_peak(q: &QueueView<'_>, x: &WorkloadView<'_>, share: f64, (arrive, leave): (f64, f64)) -> f64 {
    let lanes =
        [q.stated().partitions(), q.stated().consumers()].into_iter().flatten().max().map_or(1.0, |n| *n as f64);
    let burst =
        x.stated().burst().as_ref().and_then(|burst| Some((burst.ratio? * arrive - leave) * burst.length?.get()));
    let queued = q.backlog_work() + burst.unwrap_or(0.0).max(0.0) / 1000.0;
    1000.0 * (queued / leave - lanes * (1.0 - share).ln() / (leave - arrive))
}

/// Whether failovers use enough of an error budget to be named beside an availability that leaves them out.
pub(crate) fn is_noticeable(in_failovers: f64, objective: f64) -> bool {
    in_failovers >= 0.01 * (1.0 - objective)
}

/// The share of the time in which a store of a workload fails over; `yearly` finds D03 of a dataset.
pub(crate) fn in_failovers<'f>(
    x: &WorkloadView<'_>,
    yearly: &dyn Fn(&FieldRef) -> Option<&'f Figure>,
    t: &mut Provenance,
) -> f64 {
    let mut share = 0.0;
    for d in x.datasets().value.unwrap_or_default() {
        // A measured or promised availability includes the failovers.
        if x.system().dataset(&d.id).is_some_and(|d| d.availability().value.is_none())
            && let Some(c) = yearly(&FieldRef::entity("dataset", &d.id))
            && let Amount::Ms(ms) = c.amount
        {
            t.extend(&c.trace);
            share += ms / YEAR_MS;
        }
    }
    share
}
