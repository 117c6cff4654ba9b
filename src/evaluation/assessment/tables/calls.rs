//! The table of calls: the load of each, its timeout and attempts, the retry amplification, and whether a repeat is safe.

use super::Cell;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::Model;
use crate::evaluation::rules::dismissed::dismissed;
use crate::evaluation::rules::wording::deepest_call;
use crate::evaluation::rules::{Finding, Topic};
use crate::model::system::callees::EdgeKind;
use crate::model::system::network::Edge;
use crate::text::join;
use crate::text::number::per_s;

/// Whether a call or a delivery may happen twice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Repeat {
    /// Nothing repeats it, or nothing depends on it.
    Irrelevant,
    OnlyReads,
    Idempotent,
    Keyed,
    /// Its client library retries writes safely.
    SafeByDefault,
    Unsafe,
    NotStated,
}

impl Repeat {
    /// The answer to "safe to repeat?".
    pub fn cell(self) -> Cell {
        let words = match self {
            Self::Irrelevant => return Cell::Irrelevant,
            Self::OnlyReads => "yes: it only reads",
            Self::Idempotent => "yes, as stated",
            Self::Keyed => "with a key",
            Self::SafeByDefault => "yes (default)",
            Self::Unsafe => "no",
            Self::NotStated => return Cell::NotStated,
        };
        Cell::Known(words.into())
    }
}

#[derive(Debug, Clone)]
pub(crate) struct CallRow {
    /// The call, or the queue that delivers.
    pub at: FieldRef,
    pub from: FieldRef,
    pub to: FieldRef,
    /// "webhook", "message", "optional" or nothing.
    pub remark: &'static str,
    pub peak: String,
    pub timeout: Cell,
    pub attempts: Cell,
    pub amplification: String,
    pub repeat: Repeat,
    /// The attempts of each layer above its callee, and its rates as in `Above`.
    pub factors: Vec<u32>,
    pub rates: [f64; 3],
    /// Whether a stated retry or a redelivery can repeat a write.
    pub repeats_writes: bool,
    /// The further calls that the row stands for.
    pub alike: usize,
}

/// The retries above a part, as far as they are stated.
#[derive(Debug, Clone, Default)]
struct Above {
    /// The attempts of each layer on the path that multiplies most.
    factors: Vec<u32>,
    /// The peak rate, and the same when every attempt fails: without and with the retry budgets.
    rates: [f64; 3],
    /// Whether a queue delivers its work again.
    is_redelivered: bool,
    /// The stated deliveries of that queue; 0 if they are not limited or not stated.
    deliveries: u64,
}

fn product(factors: &[u32]) -> f64 {
    factors.iter().map(|factor| f64::from(*factor)).product()
}

impl CallRow {
    /// The id of its retry amplification as a statement.
    pub fn amplification_id(&self) -> String {
        format!("amplification/{}", self.at)
    }

    /// Whether a finding is about the retries that end at this call.
    pub fn is_amplified_in(&self, finding: &Finding, w: &System<'_>) -> bool {
        matches!(finding.rule.topic, Topic::MultipliedRetries | Topic::RetryLoad)
            && deepest_call(&finding.at, w).is_some_and(|call| call.at == self.at)
    }

    /// Its retry amplification, unless that is dismissed.
    pub fn shown_amplification(&self, w: &System<'_>) -> &str {
        let is_reported = |own: &Finding| own.rule.topic == Topic::MultipliedRetries && self.is_amplified_in(own, w);
        let is_dismissed = w.has_dismissals()
            && (w.dismisses_words(&self.amplification_id(), &Phrase::from(&self.amplification))
                || dismissed(w).iter().any(is_reported));
        if is_dismissed { "" } else { &self.amplification }
    }
}

/// In the order in which requests reach them.
pub(crate) fn calls<'a>(w: &'a System<'_>) -> &'a [CallRow] {
    w.memo.call_rows.get_or_init::<Vec<CallRow>>(|| rows(w))
}

/// Makes one row of the calls between two parts that are not retried, and differ only in their load.
pub(crate) fn joined(rows: Vec<CallRow>) -> Vec<CallRow> {
    let is_plain = |row: &CallRow| row.factors.is_empty() && row.peak == per_s(row.rates[0]);
    let mut all: Vec<CallRow> = Vec::new();
    for row in rows {
        let is_same = |known: &&mut CallRow| {
            (known.to, known.remark, known.repeat) == (row.to, row.remark, row.repeat)
                && (&known.timeout, &known.attempts) == (&row.timeout, &row.attempts)
                && is_plain(known)
        };
        // The calls of one part follow each other.
        let twin = all.iter_mut().rev().take_while(|known| known.from == row.from).find(is_same);
        match twin {
            Some(known) if is_plain(&row) && row.repeat != Repeat::Unsafe => {
                known.rates[0] += row.rates[0];
                known.peak = per_s(known.rates[0]);
                known.alike += 1;
            }
            _ => all.push(row),
        }
    }
    all
}

fn rows(w: &System<'_>) -> Vec<CallRow> {
    let network = w.network();
    // Each answer walks the graph, and many calls share a callee.
    let mut is_bound = vec![None; network.parts.len()];
    let (mut above, mut rows) = (vec![Above::default(); network.parts.len()], Vec::new());
    let mut by_workloads = ByWorkloads::new(w);
    // The parts of a cycle are in no order.
    let parts: indexmap::IndexSet<usize> = network.order.iter().copied().chain(0..network.parts.len()).collect();
    for place in parts.into_iter().flat_map(|part| network.leaving(part)) {
        let edge = network.edges[place];
        let (from, to) = (network.parts[edge.from], network.parts[edge.to]);
        match edge.call.and_then(|call| w.call_at(call)) {
            Some(_) if edge.kind == EdgeKind::Webhook => {}
            Some(call) => {
                let mut here = through(&call, &above[edge.from]);
                if let Some(own) = by_workloads.through(&call, edge) {
                    (here.factors, here.rates) = (own.factors, own.rates);
                }
                let is_bound = *is_bound[edge.to]
                    .get_or_insert_with(|| call.callee().is_some_and(|callee| callee.load_is_upper_bound()));
                rows.push(of_call(&call, place, &here, is_bound));
                if to.kind != "queue" {
                    above[edge.to].add(here);
                }
            }
            None => {
                let Some(q) = w.queue(from.name()).filter(|q| q.at == from) else { continue };
                above[edge.to].is_redelivered |= q.delivery().value == Some(Delivery::AtLeastOnce);
                if let (Some(Delivery::AtLeastOnce), Some(Or::A(most))) =
                    (q.delivery().value, *q.stated().max_receives())
                {
                    above[edge.to].deliveries = most.max(above[edge.to].deliveries);
                }
                rows.push(delivery(&q, to));
            }
        }
    }
    // A column of ones says nothing.
    if rows.iter().all(|row| matches!(&*row.amplification, "" | "1x")) {
        for row in &mut rows {
            row.amplification.clear();
        }
    }
    let webhooks = w.calls().filter(|call| call.kind() == EdgeKind::Webhook);
    rows.extend(webhooks.filter_map(|call| Some(webhook(&call, call.caller()?.at, call.callee()?.at))));
    rows
}

impl Above {
    fn add(&mut self, other: Self) {
        if product(&other.factors) > product(&self.factors) {
            self.factors = other.factors;
        }
        self.rates = [0, 1, 2].map(|place| self.rates[place] + other.rates[place]);
        self.is_redelivered |= other.is_redelivered;
        self.deliveries = self.deliveries.max(other.deliveries);
    }
}

/// The retries above each part, for each group of workloads that make the same calls. The retries of one kind of
/// request do not multiply the calls of another.
struct ByWorkloads(Vec<Vec<Above>>);

impl ByWorkloads {
    fn new(w: &System<'_>) -> Self {
        let mut groups = vec![vec![Above::default(); w.network().parts.len()]; w.graph.flows.len()];
        for (flow, above) in w.graph.flows.iter().zip(&mut groups) {
            for (x, reach) in flow.workloads.iter().filter_map(|place| w.workloads().zip(&w.graph.reach).nth(*place)) {
                let Some(entry) = reach.entry else { continue };
                let attempts = x.attempts_made();
                let retried = reach.rate * f64::from(attempts);
                let factors = if attempts > 1 { vec![attempts] } else { Vec::new() };
                above[entry].add(Above { factors, rates: [reach.rate, retried, retried], ..Above::default() });
            }
        }
        Self(groups)
    }

    /// The sum over the groups that make a call; `None` if the call graph has no load for it.
    fn through(&mut self, call: &CallView<'_>, edge: Edge) -> Option<Above> {
        let (w, number) = (call.system(), edge.call?);
        let (caller, _) = w.graph.ends[number]?;
        let (total, mut sum) = (w.graph.load_of(number)?, Above::default());
        for (flow, above) in w.graph.flows.iter().zip(&mut self.0) {
            let load = flow.loads.base[caller] * flow.calls.made[number];
            if load <= 0.0 {
                continue;
            }
            // Callers that no workload reaches have attempts, but no rate.
            let share = if flow.workloads.is_empty() { 0.0 } else { load / total };
            let mut own = through(call, &above[edge.from]);
            own.rates = own.rates.map(|rate| rate * share);
            if w.network().parts[edge.to].kind != "queue" {
                above[edge.to].add(own.clone());
            }
            sum.add(own);
        }
        (total > 0.0).then_some(sum)
    }
}

/// The peak rate of a call, unless it depends on the default rate of a workload.
fn peak(call: &CallView<'_>) -> Option<f64> {
    let is_rated = |x: WorkloadView<'_>| x.stated().rate_peak().is_some();
    call.admitted_peak().filter(|rate| *rate > 0.0 && call.system().workloads().all(is_rated))
}

/// The retries that reach the callee of a call.
fn through(call: &CallView<'_>, caller: &Above) -> Above {
    let (retry, rate) = (call.retry(), peak(call).unwrap_or(0.0));
    let is_counted = call.attempts().stated() && !call.retries_by_time();
    let (most, budgeted) = if is_counted { (retry.requests, retry.within_budget()) } else { (1, 1.0) };
    let inherited = |place: usize| if caller.rates[0] > 0.0 { caller.rates[place] / caller.rates[0] } else { 1.0 };
    Above {
        factors: caller.factors.iter().copied().chain((most > 1).then_some(most)).collect_vec(),
        rates: [rate, rate * inherited(1) * f64::from(most), rate * inherited(2) * budgeted],
        ..*caller
    }
}

fn by_default<T>(known: &Known<T>) -> &'static str {
    if known.origin == Origin::Stated { "" } else { " (default)" }
}

/// `is_bound` says that the load of its callee is only an upper bound.
fn of_call(call: &CallView<'_>, place: usize, here: &Above, is_bound: bool) -> CallRow {
    let network = call.system().network();
    let Edge { from, to, kind, .. } = network.edges[place];
    let is_waiting = kind == EdgeKind::Waits;
    let written = call.system().written().call.get(call.id).and_then(|own| own.batch);
    let batch = match written.filter(|size| *size > 1) {
        Some(size) if call.stated().batch().is_some() => format!(", batches of {size}"),
        Some(size) => format!(" (items, sent in batches of {size})"),
        None => String::new(),
    };
    let is_behind_cache =
        call.admitted().is_some_and(|load| load.trace.deciding().iter().any(|input| input.at.kind == "cache"));
    let repeat = repeat(call, place, here);
    let falls_behind = call.caller().is_some_and(|s| {
        let mut rows = crate::evaluation::numbers::sizing::sizing(s.system()).rows.iter();
        s.only_consumes()
            && call.admitted().is_some_and(|load| !load.limited)
            && rows.any(|row| row.at == s.at && row.is_exceeded() && row.usual > row.has)
    });
    let bound = if falls_behind || is_behind_cache || is_bound { "up to " } else { "" };
    CallRow {
        at: call.at,
        from: network.parts[from],
        to: network.parts[to],
        remark: match () {
            () if Model::of(call.system()).is_further_group(to) => "same messages, further consumer group",
            () if !is_waiting => "message",
            () if call.is_optional() && call.is_awaited() => "optional",
            () => "",
        },
        peak: peak(call).map_or_else(String::new, |rate| format!("{bound}{}{batch}", per_s(rate))),
        timeout: match timeout(call) {
            None if !is_waiting => Cell::Irrelevant,
            other => Cell::stated(other),
        },
        attempts: attempts(call),
        amplification: amplification(call, here),
        repeat,
        factors: here.factors.clone(),
        rates: here.rates,
        alike: 0,
        repeats_writes: (here.is_redelivered || !here.factors.is_empty())
            && !matches!(repeat, Repeat::OnlyReads | Repeat::Irrelevant),
    }
}

fn timeout(call: &CallView<'_>) -> Option<String> {
    let (timeout, deadline) = (call.timeout(), call.deadline_value());
    let is_fixed = deadline.stated() && call.deadline_source().value == Some(DeadlineSource::Fixed);
    let total = deadline
        .value
        .filter(|_| is_fixed)
        .map(|limit| format!("{} in all{}", show_ms(limit.get()), by_default(&deadline)));
    let each = timeout.value.filter(|_| timeout.stated() && !call.retries_by_time()).map(|limit| match limit {
        Or::A(limit) if timeout.origin == Origin::Stated => limit.to_string(),
        Or::A(limit) => format!("{} (default)", show_ms(limit.get())),
        Or::B(_) => "none".to_owned(),
    });
    let inherited =
        (call.deadline_source().value == Some(DeadlineSource::Inherit)).then(|| "the rest of the deadline".to_owned());
    match (each, total) {
        (Some(each), Some(total)) => Some(format!("{each}; {total}")),
        (each, total) => each.or(total).or(inherited),
    }
}

fn attempts(call: &CallView<'_>) -> Cell {
    let (known, retry) = (call.attempts(), call.retry());
    let mut text = match () {
        () if call.retries_by_time() => return Cell::Known(phrase!("until the timeout")),
        () if !known.stated() => return Cell::NotStated,
        () => phrase!("{}{}", retry.attempts, by_default(&known)),
    };
    // Without timeouts among them, these retries do not add to a stall.
    let causes = call
        .stated()
        .retry_on()
        .as_ref()
        .filter(|_| retry.attempts > 1 && call.retry_on().origin == Origin::Stated && !call.repeats_requests());
    text.extend(causes.map(|causes| format!(", only on {}", join(causes.iter().map(|cause| cause.in_prose()), "or"))));
    text.extend((retry.behind > 1).then(|| format!(", each {} times by a proxy", retry.behind)));
    text.extend(call.stated().hedge().as_ref().map(|_| ", hedged"));
    let budget = retry.budget.filter(|share| *share > 0.0 && retry.attempts > 1);
    text.extend(budget.map(|share| format!(", budget {}", crate::text::number::percent(share))));
    text.extend(call.breaker_kind().value.filter(|kind| *kind != BreakerKind::None).map(|_| ", breaker"));
    Cell::Known(text)
}

/// "3 x 2 = 6x, 120000/s".
fn amplification(call: &CallView<'_>, here: &Above) -> String {
    let times = show_short(product(&here.factors));
    let mut text = match &here.factors[..] {
        [] if call.attempts().stated() && !call.retries_by_time() => return "1x".to_owned(),
        [] => return String::new(),
        [_] if call.stated_retries().is_none() => format!("{times}x by its callers"),
        [_] => format!("{times}x"),
        several => format!("{} = {times}x", several.iter().map(u32::to_string).collect_vec().join(" x ")),
    };
    let [rate, worst, budgeted] = here.rates;
    if rate > 0.0 {
        text += &format!(", {}", per_s(worst));
        text.extend((budgeted < 0.99 * worst).then(|| format!("; {} within the budgets", per_s(budgeted))));
    }
    // Deliveries are spread over time, so they add to the calls of a message and not to the rate.
    let in_all = show_short(product(&here.factors) * here.deliveries as f64);
    text.extend((here.deliveries > 1).then(|| format!("; {in_all}x over {} deliveries", here.deliveries)));
    text
}

/// The answer for a stated or derived way to handle duplicates; `None` if it is not known.
fn handling(mode: &Known<IdempotencyMode>) -> Option<Repeat> {
    match mode.value? {
        IdempotencyMode::Natural => Some(Repeat::Idempotent),
        IdempotencyMode::Keyed => Some(Repeat::Keyed),
        IdempotencyMode::None => mode.stated().then_some(Repeat::Unsafe),
    }
}

fn repeat(call: &CallView<'_>, edge: usize, here: &Above) -> Repeat {
    let w = call.system();
    let to = w.network().parts[w.network().edges[edge].to];
    let has_operations = call.stated().operations().as_ref().is_some_and(|all| !all.is_empty());
    let only_reads = if has_operations {
        !call.carried().iter().any(OperationView::writes)
    } else {
        // The mix of a workload says nothing about the effect of a call to another service.
        let is_mixed = w.workloads().all(|x| x.stated().mix().is_some()) && peak(call).is_some();
        to.kind == "dataset" && is_mixed && !here.is_redelivered && !Model::of(w).writes(edge)
    };
    let is_repeated = here.is_redelivered || !here.factors.is_empty() || !call.attempts().stated();
    match handling(&call.idempotency_mode()) {
        _ if only_reads => Repeat::OnlyReads,
        Some(answer) => answer,
        None if call.retries_by_time() && call.client().is_some_and(|client| client.setting.writes_once) => {
            Repeat::SafeByDefault
        }
        None if is_repeated && to.kind != "cache" && !call.is_optional() => Repeat::NotStated,
        None => Repeat::Irrelevant,
    }
}

fn delivery(q: &QueueView<'_>, consumer: FieldRef) -> CallRow {
    let stated = q.stated();
    let over = stated.retry_span().map_or_else(String::new, |span| format!(" over {span}"));
    let last = if *stated.dlq() == Some(true) { ", then a dead-letter queue" } else { "" };
    let attempts = match (*stated.delivery(), *stated.max_receives()) {
        (Some(Delivery::AtMostOnce), _) => Cell::Known(phrase!("at most once{last}")),
        (_, Some(Or::A(most))) => Cell::Known(phrase!("{most}{over}{last}")),
        (_, Some(Or::B(_))) => Cell::Known(phrase!("unlimited{over}{last}")),
        (Some(delivery), None) => Cell::Known(phrase!("{}{over}{last}", delivery.in_prose())),
        (None, None) if last.is_empty() => Cell::NotStated,
        (None, None) => Cell::Known(phrase!("until it goes to a dead-letter queue")),
    };
    let is_repeated = *stated.delivery() != Some(Delivery::AtMostOnce);
    let rate = q.arrivals().filter(|load| load.trace.is_proven() && load.proven > 0.0);
    CallRow {
        at: q.at,
        from: q.at,
        to: consumer,
        remark: "message",
        peak: rate.map_or_else(String::new, |load| per_s(load.proven)),
        timeout: stated.visibility().map_or(Cell::Irrelevant, |hidden| Cell::Known(phrase!("{hidden} (visibility)"))),
        attempts,
        amplification: String::new(),
        factors: Vec::new(),
        rates: [0.0; 3],
        repeats_writes: false,
        alike: 0,
        repeat: handling(&q.idempotency_mode()).unwrap_or(if is_repeated {
            Repeat::NotStated
        } else {
            Repeat::Irrelevant
        }),
    }
}

fn webhook(call: &CallView<'_>, from: FieldRef, to: FieldRef) -> CallRow {
    let documented = call.caller().and_then(|s| s.provider()?.webhooks_ms).filter(|_| !call.attempts().stated());
    CallRow {
        at: call.at,
        from,
        to,
        remark: "webhook",
        peak: String::new(),
        timeout: timeout(call).map_or(Cell::Irrelevant, |time| Cell::Known(time.into())),
        attempts: documented.map_or_else(
            || attempts(call),
            |ms| Cell::Known(phrase!("repeated for up to {}, in any order", show_ms(ms))),
        ),
        amplification: String::new(),
        factors: Vec::new(),
        rates: [0.0; 3],
        repeats_writes: false,
        alike: 0,
        repeat: handling(&call.idempotency_mode()).unwrap_or(Repeat::NotStated),
    }
}
