//! Spans as the flow of requests: the visits of services, and the attempts that each visit makes.

use std::ops::Range;

use foldhash::HashMap;

use super::{Kind, Line, Name, Span, Traces, UNNAMED};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::text::number::whole_percent;
use crate::text::{count, join};

/// The most services on the way of a request.
const DEEPEST: u8 = 100;
/// The most records of one id that are compared; Zipkin has one for each side of a call.
const SHARING: usize = 16;
/// Fewer samples than this show nothing.
pub(crate) const FEWEST: usize = 5;
/// The most kinds of request that are told apart.
const KINDS: usize = 8;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Outside,
    Call,
    Message,
    /// A job, or a request whose caller is missing.
    Unknown,
}

/// The work of one service for one request.
#[derive(Debug, Clone)]
pub(super) struct Visit {
    pub service: Name,
    pub instance: Name,
    pub version: u32,
    pub operation: u32,
    pub line: Line,
    pub start: f64,
    pub ms: f32,
    /// The time in which it waits for no call, and does not pause before a retry.
    pub own_ms: f32,
    pub origin: Origin,
    /// The attempt that it answers.
    pub cause: Option<u32>,
    pub attempts: Range<u32>,
    /// The kind of the request from outside, if it is a frequent one.
    pub kind: Option<u8>,
    pub failed: bool,
    /// Whether it exists only because of a retry, here or above.
    pub is_repeated: bool,
}

#[derive(Debug, Clone)]
pub(super) struct Attempt {
    pub from: u32,
    pub callee: Name,
    pub server: Option<u32>,
    /// The times, the arguments and the outcome as the caller saw them, or else as the callee did.
    pub span: Sent,
    pub is_seen_by_caller: bool,
    pub is_async: bool,
    /// Counted from 1 within its call.
    pub number: u16,
    /// The pause after the attempt before it.
    pub pause_ms: f32,
    pub is_last: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Sent {
    pub start: f64,
    pub ms: f32,
    pub line: Line,
    pub failed: bool,
    arguments: u32,
    is_resent: bool,
}

impl Sent {
    fn of(span: &Span) -> Self {
        let Span { start, ms, line, failed, arguments, is_resent, .. } = *span;
        Self { start, ms, line, failed, arguments, is_resent }
    }

    pub fn end(&self) -> f64 {
        self.start + f64::from(self.ms)
    }
}

/// A kind of request from outside.
#[derive(Debug, Clone)]
pub(crate) struct RequestKind {
    pub service: Name,
    pub label: String,
    pub requests: usize,
    pub line: Line,
}

#[derive(Debug, Clone)]
pub(crate) struct Flow {
    /// Without its spans.
    source: Traces,
    pub(super) visits: Vec<Visit>,
    pub(super) attempts: Vec<Attempt>,
    /// The most frequent first.
    pub kinds: Vec<RequestKind>,
    pub traces: usize,
    pub spans: usize,
    /// The services behind addresses.
    addresses: HashMap<u32, Name>,
}

/// The facts that only several traces together give.
#[derive(Default)]
struct Open {
    /// The attempts with only an address and a host.
    unnamed: Vec<(usize, u32, Name)>,
    /// The attempts that send a message by the id of their span, and the visits with a link.
    sent: HashMap<u64, usize>,
    linked: Vec<(u64, u32)>,
}

/// The position of the parent of a span among those of its trace, which are sorted by id.
fn parent_of(all: &[&Span], span: &Span) -> Option<usize> {
    let with =
        |id: u64| (all.partition_point(|s| s.id < id)..all.len()).take(SHARING).take_while(move |i| all[*i].id == id);
    let sends = |i: &usize| matches!(all[*i].kind, Kind::Client | Kind::Producer);
    let shared = with(span.id).find(sends).filter(|_| matches!(span.kind, Kind::Server | Kind::Consumer));
    shared.or_else(|| with(span.parent).min_by_key(|i| (all[*i].service != span.service, sends(i))))
}

/// Zipkin allows further tags of a span in a record without a time or a kind.
fn with_late_tags(mut spans: Vec<Span>) -> Vec<Span> {
    let is_late = |span: &Span| span.start.is_nan() && span.kind == Kind::Unstated;
    let key = |span: &Span| (span.trace, span.id, span.service);
    // For each such span, whether it has failed and whether it has a full record too.
    let mut late = HashMap::<_, (bool, bool)>::default();
    spans.iter().filter(|span| is_late(span)).for_each(|span| late.entry(key(span)).or_default().0 |= span.failed);
    if !late.is_empty() {
        for span in spans.iter_mut().filter(|span| !is_late(span)) {
            if let Some((failed, is_joined)) = late.get_mut(&key(span)) {
                (span.failed, *is_joined) = (span.failed || *failed, true);
            }
        }
        spans.retain(|span| !is_late(span) || !late[&key(span)].1);
    }
    spans
}

impl Flow {
    pub fn new(source: Traces) -> Self {
        Self::after(source, None)
    }

    /// A service that is down writes no spans, so only a baseline can name it.
    pub fn after(mut source: Traces, baseline: Option<&Self>) -> Self {
        let known =
            baseline.iter().flat_map(|old| old.addresses.iter().map(|(address, name)| (*address, old.name(*name))));
        let known: std::collections::BTreeMap<u32, &str> = known.collect();
        let addresses = known.into_iter().map(|(address, name)| (address, source.service(name))).collect();
        source.shorten_unique_names();
        let spans = with_late_tags(std::mem::take(&mut source.spans));
        let mut order: Vec<(u64, u64, u32)> = spans.iter().zip(0..).map(|(s, i)| (s.trace, s.id, i)).collect_vec();
        order.sort_unstable();
        let mut flow = Self {
            source,
            visits: Vec::new(),
            attempts: Vec::new(),
            kinds: Vec::new(),
            traces: 0,
            spans: 0,
            addresses,
        };
        let mut open = Open::default();
        for trace in order.chunk_by(|a, b| a.0 == b.0) {
            let mut all: Vec<&Span> = Vec::with_capacity(trace.len());
            for span in trace.iter().map(|(.., i)| &spans[*i as usize]) {
                // Exports that overlap repeat spans.
                let key = |s: &Span| (s.kind, s.service, s.start.to_bits());
                let same_id = all.iter().rev().take(SHARING).take_while(|other| other.id == span.id);
                if same_id.into_iter().all(|other| key(other) != key(span)) {
                    all.push(span);
                }
            }
            flow.add_trace(&all, &mut open);
        }
        drop((spans, order));
        flow.resolve(open);
        flow.name_kinds();
        (0..flow.visits.len()).for_each(|visit| flow.follow(visit));
        flow
    }

    fn add_trace(&mut self, all: &[&Span], open: &mut Open) {
        let parents: Vec<Option<usize>> = all.iter().map(|span| parent_of(all, span)).collect_vec();
        let mut family: Vec<(usize, usize)> =
            parents.iter().zip(0..).filter_map(|(p, i)| Some(((*p)?, i))).collect_vec();
        family.sort_unstable();
        let children =
            |i: usize| &family[family.partition_point(|(p, _)| *p < i)..family.partition_point(|(p, _)| *p <= i)];
        let enters = |i: usize| {
            parents[i].is_none_or(|p| {
                all[p].service != all[i].service || all[p].kind == Kind::Client && all[i].kind == Kind::Server
            }) || all[i].kind == Kind::Consumer
        };
        let mut stack: Vec<(usize, u32, u8)> =
            (0..all.len()).filter(|i| parents[*i].is_none()).map(|i| (i, 0, 0)).collect_vec();
        let mut reached = 0;
        while let Some((i, mut visit, mut depth)) = stack.pop() {
            let span = all[i];
            reached += 1;
            if enters(i) {
                let caller = parents[i].map(|p| {
                    let is_alone = children(p).len() == 1;
                    let sends = match all[p].kind {
                        Kind::Producer => true,
                        Kind::Client => {
                            is_alone || children(p).iter().take(SHARING).filter(|(_, c)| enters(*c)).count() == 1
                        }
                        _ => is_alone && !enters(p),
                    };
                    (visit, all[p], sends)
                });
                (visit, depth) = (self.add_visit(span, caller, open), depth + 1);
            }
            // Some libraries record a store as a service that consists of the span of its client.
            let is_store = enters(i) && parents[i].is_some();
            let is_last = children(i).iter().all(|(_, child)| !enters(*child) && all[*child].kind != span.kind);
            if matches!(span.kind, Kind::Client | Kind::Producer) && is_last && !is_store {
                self.add_unanswered(span, visit, open);
            }
            stack.extend(children(i).iter().map(|(_, child)| (*child, visit, depth)).filter(|_| depth < DEEPEST));
        }
        self.source.left_out.in_cycles += all.len() - reached;
        (self.traces, self.spans) = (self.traces + 1, self.spans + all.len());
    }

    /// `caller` is the visit above, the parent of the span, and whether that stands for this call alone.
    fn add_visit(&mut self, span: &Span, caller: Option<(u32, &Span, bool)>, open: &mut Open) -> u32 {
        let index = self.visits.len() as u32;
        let is_message = span.kind == Kind::Consumer
            || span.follows
            || caller.is_some_and(|(_, parent, _)| parent.kind == Kind::Producer);
        let origin = match caller {
            _ if is_message => Origin::Message,
            Some(_) => Origin::Call,
            None if span.parent == 0 && matches!(span.kind, Kind::Server | Kind::Unstated) => Origin::Outside,
            None => Origin::Unknown,
        };
        self.source.left_out.without_parent += usize::from(caller.is_none() && span.parent != 0);
        open.linked.extend((is_message && caller.is_none()).then_some((span.link, index)));
        let Span { service, instance, version, operation, line, start, ms, failed, .. } = *span;
        self.visits.push(Visit {
            service,
            instance,
            version,
            operation,
            line,
            start,
            ms,
            own_ms: ms,
            origin,
            cause: None,
            attempts: 0..0,
            kind: None,
            failed,
            is_repeated: false,
        });
        if let Some((from, parent, is_seen_by_caller)) = caller {
            let sent = if is_seen_by_caller { parent } else { span };
            self.addresses.insert(parent.address, service);
            let span = Sent { failed: sent.failed || failed && !is_message, ..Sent::of(sent) };
            self.attempts.push(Attempt {
                server: Some(index),
                is_seen_by_caller,
                ..Attempt::new(from, service, span, is_message)
            });
        }
        index
    }

    /// A call whose callee has no span: a store, another company, or a service that was not reached.
    fn add_unanswered(&mut self, span: &Span, from: u32, open: &mut Open) {
        let (index, is_async) = (self.attempts.len(), span.kind == Kind::Producer);
        open.sent.extend(is_async.then_some((span.id, index)));
        open.unnamed.extend((span.peer == UNNAMED).then_some((index, span.address, span.host)));
        self.attempts.push(Attempt::new(from, span.peer, Sent::of(span), is_async));
    }

    fn resolve(&mut self, open: Open) {
        for (index, address, host) in open.unnamed {
            self.attempts[index].callee =
                self.addresses.get(&address).filter(|_| address != 0).copied().unwrap_or(host);
        }
        for (link, visit) in open.linked {
            let Some(&index) = open.sent.get(&link) else { continue };
            let sent = Attempt {
                callee: self.visits[visit as usize].service,
                server: Some(visit),
                ..self.attempts[index].clone()
            };
            if self.attempts[index].server.is_some() { self.attempts.push(sent) } else { self.attempts[index] = sent }
        }
        let all = self.attempts.len();
        self.attempts.retain(|attempt| attempt.callee != UNNAMED);
        self.source.left_out.without_callee = all - self.attempts.len();
        self.attempts.order_by(|a, b| a.from.cmp(&b.from).then(a.span.start.total_cmp(&b.span.start)));
        for (attempt, index) in self.attempts.iter().zip(0..) {
            let own = &mut self.visits[attempt.from as usize].attempts;
            *own = if own.start == own.end { index } else { own.start }..index + 1;
            attempt.server.iter().for_each(|server| self.visits[*server as usize].cause = Some(index));
        }
    }

    /// Groups the requests from outside by their operation, or by its label where ids make each name different.
    fn name_kinds(&mut self) {
        let labels = &self.source.labels;
        let roots = || self.visits.iter().enumerate().filter(|(_, visit)| visit.origin == Origin::Outside);
        let is_varied = roots().map(|(_, visit)| visit.operation).collect::<foldhash::HashSet<_>>().len() > 4 * KINDS;
        let mut groups: HashMap<(Name, &str, u32), Vec<usize>> = HashMap::default();
        for (i, visit) in roots() {
            let key = (visit.service, &*labels[visit.operation as usize], if is_varied { 0 } else { visit.operation });
            groups.entry(key).or_default().push(i);
        }
        let mut groups = groups.into_iter().collect_vec();
        groups.order_by_key(|((_, label, _), all)| (std::cmp::Reverse(all.len()), *label, all[0]));
        for (((service, label, _), all), kind) in groups.into_iter().take(KINDS).zip(0..) {
            if all.len() >= FEWEST || kind == 0 {
                let line = all.iter().map(|i| self.visits[*i].line).min().unwrap_or_default();
                self.kinds.push(RequestKind { service, label: label.to_owned(), requests: all.len(), line });
                for i in all {
                    self.visits[i].kind = Some(kind);
                }
            }
        }
    }

    /// Numbers the attempts of a visit, and hands its kind down. A retry repeats the arguments of an attempt that
    /// has failed and ended; a loop over items does not.
    fn follow(&mut self, index: usize) {
        let Visit { attempts, kind, is_repeated, start, ms, .. } = self.visits[index].clone();
        let (mut failed, mut waited, mut until) = (Vec::<usize>::new(), 0.0, start);
        for i in attempts.start as usize..attempts.end as usize {
            let Attempt { callee, span, server, is_async, .. } = self.attempts[i];
            let repeats = |before: &Attempt| {
                let is_same = before.span.arguments == span.arguments || span.is_resent;
                before.callee == callee && is_same && before.span.end() <= span.start + 0.5
            };
            if let Some(at) = failed.iter().rev().take(64).position(|before| repeats(&self.attempts[*before])) {
                let before = &mut self.attempts[failed.remove(failed.len() - 1 - at)];
                before.is_last = false;
                let next = (before.number.saturating_add(1), (span.start - before.span.end()) as f32);
                (self.attempts[i].number, self.attempts[i].pause_ms) = next;
            }
            failed.extend(span.failed.then_some(i));
            waited += f64::from(self.attempts[i].pause_ms.max(0.0));
            if let Some(server) = server.map(|server| &mut self.visits[server as usize]) {
                (server.kind, server.is_repeated) = (kind, is_repeated || self.attempts[i].number > 1);
            }
            if !is_async && self.attempts[i].is_seen_by_caller {
                waited += (span.end().min(start + f64::from(ms)) - span.start.max(until)).max(0.0);
                until = until.max(span.end());
            } else if !is_async {
                // The clock of the callee says nothing about overlaps.
                waited += f64::from(span.ms.max(0.0));
            }
        }
        self.visits[index].own_ms = ms - (waited as f32).min(ms);
    }

    pub(super) fn attempts_of(&self, visit: &Visit) -> &[Attempt] {
        &self.attempts[visit.attempts.start as usize..visit.attempts.end as usize]
    }

    pub fn name(&self, name: Name) -> &str {
        &self.source.names[name as usize]
    }

    pub fn files(&self) -> &[std::sync::Arc<str>] {
        &self.source.files
    }

    /// Whether a file, a part of one or a column of errors is missing, so that a fault can be too.
    pub fn is_partial(&self) -> bool {
        self.is_cut_off() || !self.source.left_out.unused.is_empty() || self.source.left_out.unreadable > 0
    }

    pub fn is_cut_off(&self) -> bool {
        !self.source.left_out.cut_off.is_empty()
    }

    /// "60 traces with 780 spans, a sample of 20%".
    pub fn extent(&self) -> String {
        let sampled = self.source.sampled.map(|share| format!(", a sample of {}", whole_percent(share.max(0.01))));
        format!("{} with {}{}", count(self.traces, "trace"), count(self.spans, "span"), sampled.unwrap_or_default())
    }

    /// The records that were not used, as one phrase.
    pub fn left_out(&self) -> Option<String> {
        Some(self.source.left_out.phrases()).filter(|all| !all.is_empty()).map(|all| join(all, "and"))
    }
}

impl Attempt {
    fn new(from: u32, callee: Name, span: Sent, is_async: bool) -> Self {
        Self {
            from,
            callee,
            server: None,
            span,
            is_seen_by_caller: true,
            is_async,
            number: 1,
            pause_ms: 0.0,
            is_last: true,
        }
    }
}
