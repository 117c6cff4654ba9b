//! The signs of a fault in traces, alone or against a baseline. Traces may be a sample, so no sign states a rate.

use indexmap::IndexMap;

use super::chance::Count;
use super::edges::{Edge, FEWEST};
use super::flow::{Flow, Origin};
use super::samples::{Samples, shown};
use super::{Name, UNNAMED};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::text::number::{rounded, show_number, whole_percent};
use crate::text::{count, join};

/// The most signs that are reported.
const MOST: usize = 3;
/// A smaller difference is noise, ms.
const NOTICEABLE: f64 = 20.0;
/// A delay that no distance explains, ms.
const FAR: f64 = 350.0;
/// Up to this multiple of the requests of the others, an instance has the same load; from the next on, it is hot.
const EVEN: f64 = 1.2;
const HOT: f64 = 2.0;

/// In the order of their rank: the first ones explain the later ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fault {
    RetryStorm,
    FailingInstance,
    Failing,
    HotInstance,
    SlowInstance,
    GrowingQueue,
    /// Ranked with the next two, by the time that they add.
    Delay,
    Slower,
    MoreCalls,
    Timeouts,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Sign {
    pub fault: Fault,
    pub service: String,
    /// The instance, or the callers that retry; empty for other faults.
    pub part: String,
    /// The fault as a phrase: "a retry storm at stock".
    pub title: String,
    pub evidence: Vec<String>,
    /// Of a growing queue: arrivals for each completion.
    pub overload: Option<f64>,
    /// Of an instance: whether it gets more requests than the others; `None` if the traces leave that open.
    pub is_busier: Option<bool>,
    /// Whether the service runs a version that it did not run in the baseline.
    pub is_new_version: bool,
    /// Orders signs of one rank.
    harm: f64,
}

/// One request to a service, with the time and the failure that no call of it explains.
#[derive(Debug, Clone, Copy)]
struct Request {
    start: f64,
    ms: f32,
    own_ms: f32,
    /// The time between its caller and the service, or in the queue of a message.
    gap_ms: f32,
    instance: Name,
    version: u32,
    operation: u32,
    fails: bool,
    /// Whether no retry follows it.
    is_final: bool,
    is_message: bool,
}

impl Request {
    fn charged(&self) -> f32 {
        self.own_ms + self.gap_ms
    }
}

/// The requests of each service, by their start.
struct View<'a> {
    flow: &'a Flow,
    edges: Vec<Edge>,
    services: IndexMap<&'a str, Vec<Request>>,
}

fn times(all: &[Request], of: fn(&Request) -> f32) -> Samples {
    all.iter().map(of).collect()
}

fn factor(x: f64) -> String {
    show_number(rounded(x, 2))
}

impl<'a> View<'a> {
    fn new(flow: &'a Flow) -> Self {
        let mut services: IndexMap<Name, Vec<Request>> = IndexMap::new();
        for visit in &flow.visits {
            let cause = visit.cause.map(|i| &flow.attempts[i as usize]).filter(|cause| cause.is_seen_by_caller);
            let gap =
                cause.map(|c| if c.is_async { (visit.start - c.span.end()) as f32 } else { c.span.ms - visit.ms });
            let passes_on = flow.attempts_of(visit).iter().any(|attempt| attempt.span.failed && attempt.is_last);
            let is_final = visit.cause.is_none_or(|i| flow.attempts[i as usize].is_last);
            services.entry(visit.service).or_default().push(Request {
                start: cause.map_or(visit.start, |cause| cause.span.start),
                ms: visit.ms,
                own_ms: visit.own_ms,
                gap_ms: gap.unwrap_or(0.0).max(0.0),
                instance: visit.instance,
                version: visit.version,
                operation: visit.operation,
                fails: visit.failed && !passes_on,
                is_final,
                is_message: visit.origin == Origin::Message,
            });
        }
        for attempt in flow.attempts.iter().filter(|attempt| attempt.server.is_none()) {
            let span = attempt.span;
            services.entry(attempt.callee).or_default().push(Request {
                start: span.start,
                ms: span.ms,
                own_ms: span.ms,
                gap_ms: 0.0,
                instance: UNNAMED,
                version: 0,
                operation: u32::MAX,
                fails: span.failed,
                is_final: attempt.is_last,
                is_message: false,
            });
        }
        services.values_mut().for_each(|all| all.order_by(|a, b| a.start.total_cmp(&b.start)));
        let services = services.into_iter().map(|(name, all)| (flow.name(name), all)).collect();
        Self { flow, edges: flow.edges(), services }
    }

    fn edge(&self, from: &str, to: &str) -> Option<&Edge> {
        self.edges.iter().find(|edge| self.flow.name(edge.from) == from && self.flow.name(edge.to) == to)
    }

    /// The time within which nine of ten requests from outside end.
    fn usual_ms(&self) -> f64 {
        let roots = self.flow.visits.iter().filter(|visit| visit.origin == Origin::Outside);
        roots.map(|visit| visit.ms).collect::<Samples>().quantile(0.9)
    }
}

/// One service now, and in the baseline if that has enough of its requests.
struct Subject<'a> {
    flow: &'a Flow,
    name: &'a str,
    now: &'a [Request],
    before: Option<&'a [Request]>,
    /// A rise below this does not matter to the requests from outside, ms.
    least_ms: f64,
    /// The services that are tested, any of which can differ by chance.
    tested: usize,
}

impl Subject<'_> {
    fn sign(&self, fault: Fault, title: String, evidence: Vec<String>, harm: f64) -> Sign {
        let versions = |all: &[Request]| all.iter().map(|request| request.version).collect::<foldhash::HashSet<u32>>();
        let is_new_version = self
            .before
            .map(versions)
            .is_some_and(|old| versions(self.now).iter().any(|own| *own != 0 && !old.contains(own)));
        Sign {
            fault,
            service: self.name.to_owned(),
            part: String::new(),
            title,
            evidence,
            overload: None,
            is_busier: None,
            is_new_version,
            harm,
        }
    }

    /// " (22ms before)".
    fn earlier(&self, of: fn(&Request) -> f32, share: f64) -> String {
        self.before.map(|all| format!(" ({} before)", shown(times(all, of).quantile(share)))).unwrap_or_default()
    }

    /// The requests of an instance, as a multiple of those of each other one.
    fn load_of(&self, instance: Name) -> f64 {
        let others = self.now.iter().map(|request| request.instance).filter(|own| ![instance, UNNAMED].contains(own));
        let instances = others.clone().collect::<foldhash::HashSet<Name>>().len();
        let own = self.now.iter().filter(|request| request.instance == instance).count();
        own as f64 * instances as f64 / others.count() as f64
    }

    fn failing(&self) -> Option<Sign> {
        let share =
            |all: &[Request]| all.iter().filter(|request| request.fails).count() as f64 / all.len().max(1) as f64;
        let (now, name) = (share(self.now), self.name);
        if now * (self.now.len() as f64) < 3.0 || now < 0.05 || self.before.is_some_and(|all| now < 3.0 * share(all)) {
            return None;
        }
        let failures = |all: &[Request]| Count(all.iter().filter(|request| request.fails).count(), all.len());
        let lasting = self.now.iter().filter(|request| request.fails && request.is_final).count();
        // Without a baseline, failures that retries hide may be usual.
        if !self.before.map_or(lasting >= 3 && lasting * 20 >= self.now.len(), |all| {
            failures(self.now).exceeds(failures(all), self.tested)
        }) {
            return None;
        }
        let mut instances: IndexMap<Name, [usize; 2]> = IndexMap::new();
        self.now
            .iter()
            .for_each(|request| instances.entry(request.instance).or_default()[usize::from(request.fails)] += 1);
        let (instance, [good, bad]) = instances.iter().max_by_key(|(_, [_, bad])| *bad)?;
        let (failed, others) = (instances.values().map(|[_, bad]| bad).sum::<usize>(), self.now.len() - good - bad);
        if *instance != UNNAMED && others >= FEWEST && bad * 10 >= failed * 9 && others * 3 >= good + bad {
            let part = self.flow.name(*instance).to_owned();
            let text = format!(
                "{part} fails {bad} of {}; the other instances fail {} of {others}.",
                count(good + bad, "request"),
                failed - bad
            );
            return Some(Sign {
                part: part.clone(),
                is_busier: (self.load_of(*instance) <= EVEN).then_some(false),
                ..self.sign(Fault::FailingInstance, format!("{part}, one instance of {name}, fails"), vec![text], now)
            });
        }
        let before = self.before.map(|all| format!(" ({} before)", failures(all))).unwrap_or_default();
        let text = format!(
            "{} of {} to {name} fail{before}, and no call that it makes explains that.",
            whole_percent(now),
            count(self.now.len(), "request")
        );
        let hidden = (lasting == 0).then(|| "Retries hide all of these failures from users, so keep them.".to_owned());
        Some(self.sign(
            Fault::Failing,
            format!("{name} fails"),
            [text].into_iter().chain(hidden).collect_vec(),
            failed as f64,
        ))
    }

    /// Compares the instances on the operation that takes most of the time.
    fn instance(&self) -> Option<Sign> {
        let mut operations: IndexMap<u32, f32> = IndexMap::new();
        let named = || self.now.iter().filter(|request| request.instance != UNNAMED && !request.is_message);
        named().for_each(|request| *operations.entry(request.operation).or_default() += request.charged().max(0.0));
        let (operation, _) = operations.into_iter().max_by(|a, b| a.1.total_cmp(&b.1))?;
        let mut instances: IndexMap<Name, Vec<Request>> = IndexMap::new();
        named()
            .filter(|request| request.operation == operation)
            .for_each(|one| instances.entry(one.instance).or_default().push(*one));
        let medians = instances
            .iter()
            .filter(|(_, all)| all.len() >= FEWEST)
            .map(|(name, all)| (*name, times(all, Request::charged).median()));
        let (instance, charged) = medians.max_by(|a, b| a.1.total_cmp(&b.1))?;
        let own = instances.shift_remove(&instance)?;
        let others: Vec<Request> = instances.values().flatten().copied().collect_vec();
        let (usual, load) = (
            times(&others, Request::charged).median(),
            self.load_of(instance).max(own.len() as f64 * instances.len() as f64 / others.len() as f64),
        );
        let was = self.before.map(|all| times(all, Request::charged).quantile(0.95));
        let is_hot = load >= HOT;
        let is_slower = charged >= (if is_hot { 1.5 } else { 2.0 } * usual).max(usual + NOTICEABLE);
        let slow = |all: &[Request]| times(all, Request::charged).above(charged.midpoint(usual));
        if others.len() < FEWEST
            || !is_slower
            || !slow(&own).exceeds(slow(&others), self.tested + instances.len())
            || was.is_some_and(|ms| charged < 1.5 * ms)
        {
            return None;
        }
        let (part, name) = (self.flow.name(instance).to_owned(), self.name);
        // Where the time is lost on the way to the instance, only its callers see it.
        let of: fn(&Request) -> f32 =
            if times(&own, |r| r.gap_ms).median() > charged / 2.0 { |r| r.ms + r.gap_ms } else { |r| r.ms };
        let (slow, fast, rest) = (
            shown(times(&own, of).median()),
            shown(times(&others, of).median()),
            if instances.len() == 1 { "other instance".to_owned() } else { count(instances.len(), "other instance") },
        );
        let evidence = vec![
            format!("{part} takes {slow} (median of {}), against {fast} at the {rest} of {name}.", own.len()),
            match load {
                ..=EVEN => "It gets at most about as many requests as each of them.".to_owned(),
                HOT.. => format!("It gets {} times as many requests as each of them.", factor(load)),
                _ => format!("It gets {} times as many requests as each of them, so it may be hot.", factor(load)),
            },
        ];
        let (fault, word) = if is_hot { (Fault::HotInstance, "hot") } else { (Fault::SlowInstance, "slow") };
        Some(Sign {
            part: part.clone(),
            is_busier: (is_hot || load <= EVEN).then_some(is_hot),
            ..self.sign(fault, format!("{part}, one instance of {name}, is {word}"), evidence, charged - usual)
        })
    }

    /// The time rises in each quarter of the requests, which a single step does not.
    fn queue(&self) -> Option<Sign> {
        let all: Vec<Request> =
            self.now.iter().filter(|r| r.start.is_finite() && r.charged().is_finite()).copied().collect_vec();
        let n = Some(all.len()).filter(|n| *n >= 8)?;
        let quarters = [0, 1, 2, 3].map(|i| &all[i * n / 4..(i + 1) * n / 4]);
        let medians = quarters.map(|some| times(some, Request::charged).median());
        let rise = medians[3] - medians[0];
        let is_steady = medians.windows(2).all(|pair| pair[1] - pair[0] >= 0.1 * rise);
        let middle = |some: &[Request]| some[(some.len() - 1) / 2].start;
        let overload = 1.0 + rise / (middle(quarters[3]) - middle(quarters[0]));
        let are_apart =
            times(quarters[3], Request::charged).quantile(0.25) > times(quarters[0], Request::charged).quantile(0.75);
        let slow = |some: &[Request]| times(some, Request::charged).above(times(&all, Request::charged).median());
        if !(is_steady
            && are_apart
            && rise >= self.least_ms.max(50.0)
            && medians[3] >= 2.0 * medians[0]
            && overload.is_finite()
            && slow(&all[n / 2..]).exceeds(slow(&all[..n / 2]), self.tested))
        {
            return None;
        }
        let ends = (shown(f64::from(all[0].charged())), shown(f64::from(all[n - 1].charged())));
        let (from, to) = if n < 40 { ends } else { (shown(medians[0]), shown(medians[3])) };
        let (name, what) = (self.name, if all[0].is_message { "message" } else { "request" });
        let mut evidence = vec![format!(
            "The time at {name} grows from {from} to {to} over {}{}.",
            count(n, what),
            self.earlier(Request::charged, 0.5)
        )];
        evidence.extend(
            (overload >= 1.05)
                .then(|| format!("They arrive {} times as fast as {name} completes them.", factor(overload))),
        );
        let title = format!("{name} is saturated, and its queue grows");
        Some(Sign { overload: Some(overload), ..self.sign(Fault::GrowingQueue, title, evidence, rise) })
    }

    /// Time that the service or the way to it has added. Without a baseline, only a long way stands out.
    fn slower(&self) -> Option<Sign> {
        let (name, waited): (_, Vec<Request>) =
            (self.name, self.now.iter().filter(|r| !r.is_message).copied().collect_vec());
        let (own, gap) = (times(&waited, |r| r.own_ms), times(&waited, |r| r.gap_ms));
        let rise = |now: &Samples, of: fn(&Request) -> f32| {
            let old: Vec<Request> = self.before?.iter().filter(|r| !r.is_message).copied().collect_vec();
            // Of fewer than ten times, the p90 is the slowest one.
            let (old, is) = (times(&old, of), now.quantile(if now.len() < 10 { 0.75 } else { 0.9 }));
            let was = Some(old.quantile(0.9)).filter(|was| is >= 2.0 * was && is - was >= self.least_ms)?;
            // Either most requests are a little slower, or some are much slower.
            let counts = [was.midpoint(is), was].map(|limit| (limit, now.above(limit), old.above(limit)));
            let (limit, slow, before) =
                counts.into_iter().find(|(_, slow, before)| slow.exceeds(*before, 2 * self.tested))?;
            Some((
                is - was,
                Some(format!("That time is above {} for {slow} requests ({before} before).", shown(limit))),
            ))
        };
        let far = Some(gap.median())
            .filter(|ms| self.before.is_none() && *ms >= FAR.max(3.0 * times(&waited, |r| r.ms).median()));
        let (in_service, on_the_way) =
            (rise(&own, |r| r.own_ms), rise(&gap, |r| r.gap_ms).or(far.map(|ms| (ms, None))));
        if waited.len() < FEWEST {
            None
        } else if let Some((ms, counts)) =
            on_the_way.filter(|(ms, _)| in_service.as_ref().is_none_or(|(own, _)| own < ms))
        {
            let (outer, inner) =
                (times(&waited, |r| r.ms + r.gap_ms).quantile(0.9), times(&waited, |r| r.ms).quantile(0.9));
            let evidence = vec![
                format!("Callers wait up to {} (p90) for {name}, which itself needs {}.", shown(outer), shown(inner)),
                format!(
                    "Up to {} pass between them{}: in the network, a proxy, or a queue of connections.",
                    shown(gap.quantile(0.9)),
                    self.earlier(|r| r.gap_ms, 0.9)
                ),
            ];
            Some(self.sign(
                Fault::Delay,
                format!("a delay on the way to {name}"),
                evidence.into_iter().chain(counts).collect_vec(),
                ms,
            ))
        } else {
            let text = format!(
                "Without its own calls, {name} takes up to {} (p90 of {}){}.",
                shown(own.quantile(0.9)),
                own.len(),
                self.earlier(|r| r.own_ms, 0.9)
            );
            in_service.map(|(ms, counts)| {
                self.sign(
                    Fault::Slower,
                    format!("{name} has become slow"),
                    [text].into_iter().chain(counts).collect_vec(),
                    ms,
                )
            })
        }
    }

    /// The retries, timeouts and number of the calls of one caller.
    fn calls(&self, view: &View<'_>, edge: &Edge, old: Option<&Edge>) -> Option<Sign> {
        let (name, caller, many) = (self.name, self.flow.name(edge.from), edge.amplification());
        let timeouts = edge.timeout.map(|timeout| {
            let late = if timeout.answered * 2 > timeout.fired {
                format!("; {name} completes them when no one waits")
            } else {
                String::new()
            };
            vec![
                format!(
                    "{name} takes {}{}, and {caller} gives up after {}.",
                    shown(times(self.now, |r| r.ms).median()),
                    self.earlier(|r| r.ms, 0.5),
                    shown(timeout.ms)
                ),
                format!("{} of {} end at that timeout{late}.", timeout.fired, count(edge.attempts, "attempt")),
            ]
        });
        let fired = |edge: &Edge| edge.timeout.map_or(0.0, |timeout| timeout.fired as f64 / edge.attempts as f64);
        let has_risen = |of: fn(&Edge) -> usize| {
            old.is_none_or(|old| Count(of(edge), edge.attempts).exceeds(Count(of(old), old.attempts), self.tested))
        };
        // At a callee that is as fast as before, retries do their job unless nearly all calls fail.
        let is_as_fast = |all| times(self.now, |r| r.ms).quantile(0.9) < 1.5 * times(all, |r| r.ms).quantile(0.9);
        let do_work =
            || 10 * edge.exhausted < 9 * edge.calls && edge.timeout.is_none() && self.before.is_some_and(is_as_fast);
        let are_many =
            edge.original >= FEWEST && edge.attempts > edge.calls && many >= 1.5 * old.map_or(1.0, Edge::amplification);
        if are_many && has_risen(|own| own.attempts - own.original) && !do_work() {
            let mut layers = vec![edge];
            while let Some(above) =
                view.edges.iter().find(|e| e.to == layers[0].from && e.attempts * 10 > e.calls * 11 && layers.len() < 4)
            {
                layers.insert(0, above);
            }
            let each = layers
                .iter()
                .map(|e| format!("{} by {}", factor(e.attempts as f64 / e.calls as f64), self.flow.name(e.from)));
            let product =
                if layers.len() > 1 { format!(": {}", each.collect_vec().join(" x ")) } else { String::new() };
            let mut evidence =
                vec![format!("{name} gets {} attempts for each call that users cause{product}.", factor(many))];
            evidence.extend(timeouts.unwrap_or_default());
            let part = join(layers.iter().map(|e| self.flow.name(e.from)), "and");
            return Some(Sign {
                part,
                ..self.sign(Fault::RetryStorm, format!("a retry storm at {name}"), evidence, many)
            });
        }
        if let Some(old) = old.filter(|old| {
            old.calls.min(edge.calls) >= FEWEST && edge.per_request.0 >= old.per_request.0 + old.per_request.0.max(2.0)
        }) {
            let (now, was) = (factor(edge.per_request.0), factor(old.per_request.0));
            let text = format!("{caller} makes {now} calls to {name} for each request ({was} before).");
            let rounds = |edge: &Edge| edge.per_request.0 / edge.at_once.max(1) as f64;
            let added_ms = (rounds(edge) - rounds(old)).max(0.0) * times(self.now, |r| r.ms + r.gap_ms).median();
            return Some(self.sign(
                Fault::MoreCalls,
                format!("{caller} calls {name} more often"),
                vec![text],
                added_ms,
            ));
        }
        let evidence = timeouts.filter(|_| {
            fired(edge) >= (3.0 * old.map_or(0.0, fired)).max(0.02)
                && has_risen(|own| own.timeout.map_or(0, |timeout| timeout.fired))
        })?;
        Some(self.sign(Fault::Timeouts, format!("calls to {name} run into their timeout"), evidence, fired(edge)))
    }
}

/// The most telling first; none if the traces are healthy or too few.
pub(crate) fn signs(flow: &Flow, baseline: Option<&Flow>) -> Vec<Sign> {
    let (now, before) = (View::new(flow), baseline.map(View::new));
    let least_ms = before.as_ref().map_or(0.0, |old| old.usual_ms() / 4.0).max(NOTICEABLE);
    let mut all: Vec<Sign> = Vec::new();
    for (name, requests) in now.services.iter().filter(|_| flow.traces >= FEWEST) {
        let old = before.as_ref().and_then(|old| old.services.get(name)).filter(|all| all.len() >= 3);
        let subject =
            Subject { flow, name, now: requests, before: old.map(Vec::as_slice), least_ms, tested: now.services.len() };
        all.extend(
            subject.failing().or_else(|| subject.instance()).or_else(|| subject.queue()).or_else(|| subject.slower()),
        );
        let callers = now.edges.iter().filter(|edge| flow.name(edge.to) == *name);
        all.extend(callers.filter_map(|edge| {
            subject.calls(&now, edge, before.as_ref().and_then(|old| old.edge(flow.name(edge.from), name)))
        }));
    }
    let rank = |sign: &Sign| match sign.fault {
        Fault::Delay | Fault::MoreCalls => Fault::Slower,
        other => other,
    };
    all.order_by(|a, b| rank(a).cmp(&rank(b)).then(b.harm.total_cmp(&a.harm)).then(a.service.cmp(&b.service)));
    let mut kept: Vec<Sign> = Vec::new();
    for sign in all {
        // The evidence of a storm has the layers above it, and the time of its service.
        let is_told = |first: &Sign| {
            first.fault == Fault::RetryStorm
                && (sign.fault == Fault::RetryStorm || first.service == sign.service && sign.fault >= Fault::Slower)
        };
        // Parallel calls add little time, but their load can be the reason for the first sign.
        let is_minor =
            |first: &Sign| rank(first) == rank(&sign) && sign.fault != Fault::MoreCalls && sign.harm < first.harm / 4.0;
        if !kept.iter().any(|first| is_told(first) || is_minor(first)) && kept.len() < MOST {
            kept.push(sign);
        }
    }
    kept
}
