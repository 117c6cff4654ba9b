//! The calls between services as traces show them: how many, in which order, with which attempts and timeouts.

use foldhash::HashMap;
use indexmap::IndexMap;

pub(crate) use super::flow::FEWEST;
use super::flow::{Attempt, Flow, Origin, Visit};
use super::samples::Samples;
use super::{Line, Name};
use crate::collect::CollectVec;
use crate::order::Order;

/// Failures that come sooner are refusals, ms.
const SHORTEST_TIMEOUT: f64 = 20.0;

/// The calls of one service to another.
#[derive(Debug, Clone, Default)]
pub(crate) struct Edge {
    pub from: Name,
    pub to: Name,
    pub line: Line,
    pub is_async: bool,
    /// A call consists of one or more attempts.
    pub calls: usize,
    pub attempts: usize,
    /// The requests to the caller that make it.
    pub requests: usize,
    /// The attempts that no retry here or above has caused.
    pub original: usize,
    pub most_attempts: u16,
    /// The calls that failed after `most_attempts`, which then is the limit.
    pub exhausted: usize,
    pub timeout: Option<Timeout>,
    /// Before the second attempt, and before the third.
    pub pauses: [Samples; 2],
    /// The kinds of request that make it; empty if all do.
    pub kinds: Vec<u8>,
    /// Calls for each request to the caller: of those kinds, and of all.
    pub per_request: (f64, f64),
    pub parallel: Option<bool>,
    /// The most of its attempts that ran at the same time in one request.
    pub at_once: usize,
    /// The mean position of its first attempt among those of a request, from 0 to 1.
    position: f64,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Timeout {
    pub ms: f64,
    /// The attempts that ended at it, and those of them that the callee then completed.
    pub fired: usize,
    pub answered: usize,
}

/// The requests that a service serves.
#[derive(Debug, Clone)]
pub(crate) struct Served {
    pub service: Name,
    pub line: Line,
    pub times: Samples,
    pub is_entry: bool,
    /// Whether it serves requests whose caller is missing.
    pub has_unseen_caller: bool,
}

/// Requests to a caller, or the calls that they make, for each kind: all, and those that succeed.
type Tally = HashMap<Option<u8>, [usize; 2]>;

#[derive(Default)]
struct Counts {
    members: Vec<u32>,
    calls: Tally,
    /// The requests with it; those with other calls as well; those in which it overlaps with one.
    visits: [usize; 3],
    positions: f64,
    at_once: usize,
}

fn add(tally: &mut Tally, visit: &Visit) {
    let [all, good] = tally.entry(visit.kind).or_default();
    (*all, *good) = (*all + 1, *good + usize::from(!visit.failed));
}

/// For each attempt, whether it overlaps with another one on the same clock, and how many to its callee run at its start.
fn overlaps(all: &[Attempt]) -> Vec<(bool, usize)> {
    let (mut found, mut running) = (vec![(false, 1); all.len()], Vec::<usize>::new());
    for (i, one) in all.iter().enumerate().filter(|(_, one)| !one.is_async) {
        let slack = |other: &Attempt| f64::from(other.span.ms.min(one.span.ms)) / 10.0;
        running.retain(|j| all[*j].span.end() > one.span.start + slack(&all[*j]));
        for &j in &running {
            let is_same = all[j].callee == one.callee;
            if is_same || all[j].is_seen_by_caller && one.is_seen_by_caller {
                (found[j].0, found[i]) = (true, (true, found[i].1 + usize::from(is_same)));
            }
        }
        running.extend((running.len() < 256).then_some(i));
    }
    found
}

impl Flow {
    /// A message that a service sends to itself is no request to it.
    fn is_request(&self, visit: &Visit) -> bool {
        let sender = visit.cause.map(|cause| &self.visits[self.attempts[cause as usize].from as usize]);
        visit.origin != Origin::Message || sender.is_some_and(|sender| sender.service != visit.service)
    }

    /// In the order of the files.
    pub fn served(&self) -> Vec<Served> {
        let mut all: IndexMap<Name, Vec<&Visit>> = IndexMap::new();
        self.visits.iter().for_each(|visit| all.entry(visit.service).or_default().push(visit));
        let served = |(service, visits): (Name, Vec<&Visit>)| Served {
            service,
            line: visits.iter().map(|visit| visit.line).min().unwrap_or_default(),
            times: visits.iter().filter(|v| matches!(v.origin, Origin::Outside | Origin::Call)).map(|v| v.ms).collect(),
            is_entry: visits.iter().any(|visit| visit.origin == Origin::Outside),
            has_unseen_caller: visits.iter().any(|visit| visit.origin == Origin::Unknown),
        };
        let mut all: Vec<Served> = all.into_iter().map(served).collect_vec();
        all.order_by_key(|one| (one.line, one.service));
        all
    }

    /// Those of each caller in the order in which it makes them.
    pub fn edges(&self) -> Vec<Edge> {
        let mut counts: IndexMap<(Name, Name), Counts, foldhash::fast::FixedState> = IndexMap::default();
        // For each service its requests, and the messages that count only if it has no requests.
        let mut requests: HashMap<Name, [Tally; 2]> = HashMap::default();
        for visit in &self.visits {
            add(&mut requests.entry(visit.service).or_default()[usize::from(!self.is_request(visit))], visit);
            let (all, mut seen) = (self.attempts_of(visit), IndexMap::<Name, bool>::new());
            for (i, (attempt, (overlaps, at_once))) in all.iter().zip(overlaps(all)).enumerate() {
                let own = counts.entry((visit.service, attempt.callee)).or_default();
                own.members.push(visit.attempts.start + i as u32);
                own.at_once = own.at_once.max(at_once);
                own.positions += if seen.contains_key(&attempt.callee) { 0.0 } else { i as f64 / all.len() as f64 };
                *seen.entry(attempt.callee).or_default() |= overlaps;
                if attempt.number == 1 {
                    add(&mut own.calls, visit);
                }
            }
            let has_several = all.iter().filter(|attempt| attempt.number == 1 && !attempt.is_async).count() > 1;
            for (callee, overlaps) in seen {
                let [all, several, overlapping] = &mut counts[&(visit.service, callee)].visits;
                (*all, *several, *overlapping) =
                    (*all + 1, *several + usize::from(has_several), *overlapping + usize::from(overlaps));
            }
        }
        let edge = |((from, to), counts): (&(Name, Name), &Counts)| {
            let [requests, messages] = &requests[from];
            Edge { from: *from, to: *to, ..self.edge(counts, if requests.is_empty() { messages } else { requests }) }
        };
        let mut all: Vec<Edge> = counts.iter().filter(|((from, to), _)| from != to).map(edge).collect_vec();
        all.order_by(|a, b| a.from.cmp(&b.from).then(a.position.total_cmp(&b.position)).then(a.to.cmp(&b.to)));
        all
    }

    fn edge(&self, counts: &Counts, requests: &Tally) -> Edge {
        let all = || counts.members.iter().map(|i| &self.attempts[*i as usize]);
        let most_attempts = all().map(|attempt| attempt.number).max().unwrap_or(1);
        let is_async = all().all(|attempt| attempt.is_async);
        let mut kinds: Vec<u8> = counts.calls.keys().copied().flatten().collect_vec();
        kinds.sort_unstable();
        let lacks =
            |(kind, [n, _]): (&Option<u8>, &[usize; 2])| kind.is_some_and(|own| *n >= FEWEST && !kinds.contains(&own));
        if !requests.iter().any(lacks) {
            kinds.clear();
        }
        let sum = |tally: &Tally, i: usize, kinds: &[u8]| {
            let counts = |kind: &Option<u8>| kinds.is_empty() || kind.is_some_and(|own| kinds.contains(&own));
            tally.iter().filter(|(kind, _)| counts(kind)).map(|(_, n)| n[i] as f64).sum::<f64>()
        };
        // A failure hides the calls behind it, so the requests that succeed count where there are enough.
        let i = usize::from(sum(requests, 1, &kinds) >= FEWEST as f64 && sum(&counts.calls, 1, &kinds) > 0.0);
        let of_kinds = sum(&counts.calls, i, &kinds) / sum(requests, i, &kinds).max(1.0);
        let [visits, several, overlapping] = counts.visits;
        // Short parallel calls often miss each other, and a pool lets only some of many run together.
        let is_pooled = counts.at_once > 1 && of_kinds >= 2.0 * counts.at_once as f64;
        let parallel =
            if overlapping * 10 >= several.max(1) { Some(true) } else { (several >= FEWEST).then_some(false) };
        Edge {
            line: all().map(|attempt| attempt.span.line).min().unwrap_or_default(),
            is_async,
            calls: all().filter(|attempt| attempt.number == 1).count(),
            attempts: counts.members.len(),
            requests: visits,
            original: all().filter(|a| a.number == 1 && !self.visits[a.from as usize].is_repeated).count(),
            most_attempts,
            exhausted: all().filter(|a| a.is_last && a.span.failed && a.number == most_attempts).count(),
            timeout: self
                .timeout(&all().filter(|attempt| attempt.is_seen_by_caller && !attempt.is_async).collect_vec()),
            pauses: [2, 3].map(|number| all().filter(|a| a.number == number).map(|a| a.pause_ms).collect()),
            per_request: (of_kinds, of_kinds * sum(requests, 0, &kinds) / sum(requests, 0, &[]).max(1.0)),
            kinds,
            parallel: parallel.filter(|_| !is_async && !is_pooled),
            at_once: counts.at_once,
            position: counts.positions / visits.max(1) as f64,
            ..Edge::default()
        }
    }

    /// A timeout shows only where it fires: as failures of nearly one length that the callee has not answered.
    fn timeout(&self, all: &[&Attempt]) -> Option<Timeout> {
        let server = |attempt: &Attempt| attempt.server.map(|i| &self.visits[i as usize]);
        // A callee that is cancelled ends with its caller, but one that reports an error has failed.
        let is_unanswered = |a: &&&Attempt| {
            a.span.failed
                && server(a).is_none_or(|own| !own.failed || own.ms >= a.span.ms)
                && f64::from(a.span.ms) >= SHORTEST_TIMEOUT
        };
        let times: Samples = all.iter().filter(is_unanswered).map(|attempt| attempt.span.ms).collect();
        let (low, high) = (times.quantile(0.1), times.quantile(0.8));
        let longer = all.iter().filter(|a| !a.span.failed && f64::from(a.span.ms) > 1.15 * high).count();
        let answered = all.iter().filter(is_unanswered).filter(|a| server(a).is_some_and(|own| !own.failed)).count();
        // The span of a client is a little longer than its timer, whose value is a round number.
        let unit = 10f64.powf((1.01 * low).log10().floor() - 1.0);
        (times.len() >= if answered > 0 { 3 } else { FEWEST } && high <= 1.1 * low + 5.0 && longer * 20 <= all.len())
            .then(|| Timeout { ms: (1.01 * low / unit).floor() * unit, fired: times.len(), answered })
    }
}

impl Edge {
    /// The attempts that the callee gets for each that it would get without retries.
    pub fn amplification(&self) -> f64 {
        self.attempts as f64 / self.original.max(1) as f64
    }
}
