//! Headlines about calls: retries, deadlines, transactions and load.

use std::collections::BTreeSet;

use super::super::case::{Case, operation_name};
use super::super::prose::{self, count, counted};
use super::RiskText;
use crate::evaluation::numbers::horizon::consumed_queue;
use crate::evaluation::rules::Topic;
use crate::model::brief::escape::code;
use crate::model::brief::units::Quantity;
use crate::model::brief::{FailureMode, Or, Stance};
use crate::model::system::facts::{CallView, OperationView, QueueView, ServiceView};
use crate::text::{agree, join};

fn callees<'a>(c: &Case<'a>) -> impl Iterator<Item = ServiceView<'a>> {
    c.found.iter().filter_map(|(_, at)| c.system.call(at.first()?.id.as_deref()?)?.callee())
}

/// " The calls to `a` and `b` have this problem too." Empty if `named` is the only service.
fn same_for<'a>(what: &str, services: impl Iterator<Item = ServiceView<'a>>, named: &str) -> String {
    let others: BTreeSet<&str> = services.filter(|s| s.id.text() != named).map(|s| s.id.text()).collect();
    let others = Vec::from_iter(others);
    if others.is_empty() {
        String::new()
    } else {
        format!(" The {what} {} have this problem too.", prose::names(&others, 3))
    }
}

/// The effect of a key that is, or may be, stored apart from the effect.
fn not_atomic(stated: Option<&crate::model::brief::Idempotency>) -> String {
    let is_known = stated.is_some_and(|i| i.atomic_with_effect.is_some() || i.store.is_some());
    let cause = if is_known { "The idempotency key is not stored together with the effect, so two" } else { "Two" };
    format!("{cause} attempts at the same time can both succeed.")
}

fn handled_twice(c: &Case<'_>) -> Option<RiskText> {
    let queues = c.ids("queue");
    let queue = c.system.queue(queues.first().filter(|_| c.has("IDM-02"))?)?;
    let messages = format!("a message of {}", prose::names(&queues, 2));
    Some(RiskText {
        headline: format!("{messages} can take effect twice"),
        consequence: not_atomic(queue.stated().idempotency().as_ref()),
        requirement: format!("{messages} must not take effect twice"),
        question: format!("How should a duplicate of {messages} be detected?"),
        task: format!("how a duplicate of {messages} is detected"),
    })
}

pub(super) fn applied_twice(c: &Case<'_>) -> Option<RiskText> {
    let Some(call) = c.call() else { return handled_twice(c) };
    let mut carried: Vec<String> = Vec::new();
    let mut callers: Vec<&str> = Vec::new();
    for call in c.ids("call").into_iter().filter_map(|id| c.system.call(id)) {
        for o in call.carried().into_iter().filter(OperationView::writes) {
            let name = operation_name(c.system, o.dataset.id.text(), o.id.text());
            if !carried.contains(&name) {
                carried.push(name);
            }
        }
        callers.extend(call.caller().map(|s| s.id.text()).filter(|s| !callers.contains(s)));
    }
    let ops = if carried.is_empty() { "a request".to_owned() } else { prose::names(&carried, 2) };
    let from = prose::names(&callers, 2);
    let (retry, send) = (agree(callers.len(), "retries", "retry"), agree(callers.len(), "sends", "send"));
    let window = call.stated().idempotency().as_ref().and_then(|i| i.window);
    let cause = match window.zip(c.number("D46", "window", &call.at)) {
        _ if c.is_about(Topic::RetriedWrite) => {
            format!("{from} {retry} after a timeout, when {ops} may already be done, and {send} no idempotency key.")
        }
        Some((kept, needed)) if c.has("IDM-01") => {
            let kept = prose::stated_time(kept);
            format!(
                "The idempotency key is kept for {kept}, but a retry can arrive {} later.",
                prose::time(needed).beside(&kept)
            )
        }
        _ if c.has("IDM-01") => "The idempotency key expires before the last possible retry.".to_owned(),
        _ if c.has("IDM-02") => not_atomic(call.stated().idempotency().as_ref()),
        _ => {
            let attempts = counted(call.retry().attempts.into(), "attempt");
            format!("{} makes up to {attempts}, and nothing detects duplicates.", code(call.caller()?.id))
        }
    };
    let repeat = match consumed_queue(&call) {
        Some(_) => "a redelivery",
        None if call.repeats_requests() => "a retry",
        None => "a repeat by the client",
    };
    Some(RiskText {
        headline: format!("{repeat} can execute {ops} twice"),
        consequence: cause,
        requirement: format!("{ops} must not be executed twice"),
        question: format!("How should duplicates of {ops} be detected?"),
        task: format!("how duplicates of {ops} are detected"),
    })
}

/// The services that retry on the path of the first finding, in call order.
pub fn retrying(c: &Case<'_>) -> Vec<&'static str> {
    let calls = c.found.first().map(|(_, at)| at.as_slice()).unwrap_or_default();
    let callers =
        calls.iter().filter(|at| at.kind == "call").filter_map(|at| c.system.call(at.id.as_deref()?)?.caller());
    callers.map(|s| s.id.text()).collect()
}

pub(super) fn multiplied(c: &Case<'_>) -> Option<RiskText> {
    let (_, at) = c.found.first()?;
    let calls: Vec<_> =
        at.iter().filter(|at| at.kind == "call").filter_map(|at| c.system.call(at.id.as_deref()?)).collect();
    let last = calls.last()?.callee()?;
    let name = code(last.id);
    let callers = retrying(c);
    if let Some(queue) = at.iter().find(|at| at.kind == "queue").and_then(|at| c.system.queue(at.id.as_deref()?)) {
        return through_queue(&queue, &callers);
    }
    if callers.len() < 2 {
        return None;
    }
    let factor: u64 = calls.iter().map(|call| u64::from(call.retry().requests)).product();
    let attempts: Vec<u64> = calls.iter().map(|call| call.retry().requests.into()).collect();
    let made = if attempts.windows(2).all(|w| w[0] == w[1]) {
        let each = if callers.len() == 2 { "each make" } else { "all make" };
        format!("{each} up to {}", counted(attempts[0], "attempt"))
    } else {
        let all: Vec<String> = attempts.iter().map(|n| count(*n)).collect();
        format!("make up to {} attempts", prose::list(&all))
    };
    let carried = calls.last()?.stated().operations().as_ref().filter(|o| o.len() == 1);
    let request = carried
        .and_then(|o| o[0].split_once('.'))
        .map_or("request".to_owned(), |(_, op)| format!("{} request", code(op)));
    let mut text = format!("{} {made}, so one {request} can cause {} calls.", prose::names(&callers, 3), count(factor));
    let (load, worst) = (last.load().admitted, c.number("D20", "load", &last.at));
    let capacity = last.stated().capacity().map(Quantity::get);
    let over = worst.zip(capacity).is_some_and(|(worst, capacity)| worst > capacity);
    if let (Some(load), Some(worst)) = (load, worst) {
        let (normal, outage) = (prose::rate(load, "calls"), prose::rate(worst, "calls"));
        let of = capacity.map_or(String::new(), |c| match worst / c {
            times if times >= 3.0 => format!(", {} times the capacity", count(times.round() as u64)),
            share => format!(", {} of the capacity", prose::share(share).beside(&outage)),
        });
        let held = c.number("D20", "budgeted", &last.at).map(|factor| load * factor).filter(|held| *held < worst * 0.9);
        let held = held
            .map(|held| prose::rate(held, "calls"))
            .map_or(String::new(), |held| format!(", until the retry budgets limit it to {}", held.beside(&outage)));
        text += &format!(
            " {name} normally receives up to {}. An outage can raise this to {}{of}{held}.",
            normal.beside(&outage),
            outage.beside(&normal)
        );
        if !held.is_empty() {
            text += &budget_window(c).unwrap_or_default();
        }
    }
    let others = c.found.len() - 1;
    if others > 0 {
        let ends = c.found.iter().skip(1).filter_map(|(_, at)| c.system.call(at.last()?.id.as_deref()?)?.callee());
        text += &same_for("paths to", ends, last.id);
    }
    let headline = match (others, over) {
        (0, true) => format!("in an outage, retries overload {name}"),
        (0, false) => format!("retries multiply on the path to {name}"),
        _ => format!("retries multiply on {} paths", count(others as u64 + 1)),
    };
    let who: Vec<String> = callers.iter().map(|s| code(s)).collect();
    let or = join(&who, "or");
    let all = if callers.len() == 2 { "both" } else { "all of them" };
    Some(RiskText {
        headline,
        consequence: text,
        requirement: "an outage must not multiply the load".to_owned(),
        question: format!("Which service should retry failed calls: {or}? In the current design, {all} do."),
        task: "which service should retry".to_owned(),
    })
}

/// The headline for retries of callers that multiply with the redeliveries of a queue.
pub(super) fn through_queue(queue: &QueueView<'_>, callers: &[&str]) -> Option<RiskText> {
    let name = code(queue.id);
    let times = (*queue.stated().max_receives())?;
    let times = match times {
        Or::A(n) => format!("up to {} times", count(n)),
        Or::B(_) => "without limit".to_owned(),
    };
    let who = prose::names(callers, 3);
    let retry = agree(callers.len(), "retries its calls", "retry their calls");
    Some(RiskText {
        headline: format!("retries multiply on the path through {name}"),
        consequence: format!("{who} {retry}, and {name} delivers a message {times}."),
        requirement: "an outage must not multiply the load".to_owned(),
        question: format!("Where should failed work be retried: in {who} or by {name}?"),
        task: "where failed work is retried".to_owned(),
    })
}

pub(super) fn unlimited_retries(c: &Case<'_>) -> Option<RiskText> {
    let call = c.call()?;
    let callee = call.callee()?;
    let name = code(callee.id);
    let attempts = call.attempts();
    let by_default = if attempts.stated() { "" } else { " (default)" };
    let mut text = String::new();
    let utilisation = callee.util_peak();
    if let (Some(threshold), Some(used)) = (c.number("D23", "threshold", &callee.at), utilisation.value) {
        let used_by_default =
            if utilisation.origin.assumed() && callee.stated().capacity().is_none() { " (default)" } else { "" };
        let (threshold, used) = (prose::share(threshold), prose::share(used));
        text = format!(
            "With {}{by_default}, an overload can persist above a utilisation of {}, and the peak is {}{used_by_default}.",
            counted(call.retry().attempts.into(), "attempt"),
            threshold.beside(&used),
            used.beside(&threshold)
        );
    }
    let others = c.found.len() - 1;
    if others > 0 {
        text += &same_for("calls to", callees(c), callee.id);
    }
    Some(RiskText {
        headline: format!("retries can keep {name} overloaded"),
        consequence: text.trim().to_owned(),
        requirement: format!("retries must not overload {name}"),
        question: format!("What should limit the retries of {}?", code(call.caller()?.id)),
        task: format!("what limits the retries of {}", code(call.caller()?.id)),
    })
}

pub(super) fn outlived(c: &Case<'_>) -> Option<RiskText> {
    // The call that exceeds its deadline most.
    let all = c.found.iter().filter_map(|(_, at)| c.system.call(at.first()?.id.as_deref()?));
    let by_call = |id: &str, part: &str| -> foldhash::HashMap<_, f64> {
        c.figures
            .iter()
            .filter(|f| f.id == id && f.part == part)
            .filter_map(|f| Some((f.at, f.amount.number()?)))
            .collect()
    };
    let (times, deadlines) = (by_call("D24", "worst"), by_call("D25", ""));
    let excess = |call: &CallView<'_>| {
        let numbers = times.get(&call.at).zip(deadlines.get(&call.at));
        numbers.map_or(0.0, |(worst, deadline)| worst / deadline)
    };
    let call = all.reduce(|a, b| if excess(&b) > excess(&a) { b } else { a })?;
    let (from, to) = (code(call.caller()?.id), code(call.callee()?.id));
    let more = same_for("calls to", callees(c), call.callee()?.id);
    let (worst, deadline) = (c.number("D24", "worst", &call.at), c.number("D25", "", &call.at));
    let numbers = worst.zip(deadline).map(|(worst, deadline)| prose::times(worst, deadline));
    let text = match &numbers {
        _ if c.has("DDL-03") => format!("If {to} does not respond, {from} waits without limit.{more}"),
        Some((worst, deadline)) if worst.same(deadline) => {
            format!(
                "{from} waits up to {}, and its own caller gives up at the same moment.{more}",
                worst.beside(deadline)
            )
        }
        Some((worst, deadline)) => format!(
            "All attempts of {from} take up to {}, but the request has only {} left.{more}",
            worst.beside(deadline),
            deadline.beside(worst)
        ),
        None => return None,
    };
    let limit = numbers.map_or_else(
        || "users must not wait without limit".to_owned(),
        |(worst, deadline)| format!("users wait at most {}", deadline.beside(&worst)),
    );
    Some(RiskText {
        headline: if c.has("DDL-03") {
            format!("a slow {to} can block its callers")
        } else {
            format!("calls to {to} can outlast their caller")
        },
        consequence: text,
        requirement: limit,
        question: format!("How long should {from} wait for {to}?"),
        task: format!("how long {from} waits for {to}"),
    })
}

pub(super) fn torn(c: &Case<'_>) -> Option<RiskText> {
    let x = c.system.transaction(c.ids("transaction").first()?)?;
    let who: Vec<&str> = x
        .stated()
        .participants()
        .iter()
        .flatten()
        .map(|p| p.id.text())
        .map(|p| p.rsplit_once('.').map_or(p, |(_, id)| id))
        .collect();
    let [first, second, ..] = who.as_slice() else { return None };
    let all = prose::names(&who, 3);
    Some(RiskText {
        headline: format!("a crash can leave {all} inconsistent"),
        consequence: format!("{} has applied the change, but {} has not.", code(first), code(second)),
        requirement: format!("{all} must stay consistent"),
        question: format!("How should {all} become consistent again?"),
        task: format!("how {all} become consistent again"),
    })
}

pub(super) fn overloaded(c: &Case<'_>) -> Option<RiskText> {
    let load = |s: &ServiceView<'_>| Some((s.load().admitted?, (*s.stated().capacity())?));
    let use_of = |s: &ServiceView<'_>| load(s).map_or(0.0, |(load, capacity)| load / capacity.get());
    let all = c.ids("service").into_iter().filter_map(|id| c.system.service(id));
    let s = all.reduce(|a, b| if use_of(&b) > use_of(&a) { b } else { a }).or_else(|| c.service())?;
    let name = code(s.id);
    // A stated utilisation can be too high although the rates fit.
    let (load, capacity) = load(&s).filter(|_| use_of(&s) >= 1.0 - 1e-6)?;
    let (load, capacity) = (prose::rate(load, "requests"), prose::stated_rate(capacity, "requests"));
    let load = load.beside(&capacity);
    let others = c.ids("service").len().saturating_sub(1);
    let more = if others == 0 {
        String::new()
    } else {
        format!(" {} overloaded too.", prose::others(others, "service is", "services are"))
    };
    Some(RiskText {
        headline: format!("the peak load overloads {name}"),
        consequence: format!(
            "It receives {}{load} and can handle {capacity}.{more}",
            if s.load_is_upper_bound() { "up to " } else { "" }
        ),
        requirement: format!("{name} must handle {load}"),
        question: format!("How should {name} handle the peak load?"),
        task: format!("how {name} handles the peak load"),
    })
}

/// The message of the finding names the resource, and has its arithmetic.
pub(super) fn too_small(c: &Case<'_>) -> Option<RiskText> {
    // The pool of a call belongs to its caller.
    let caller = c.call().and_then(|call| call.caller()).map(|s| *s.id);
    let name = code(&caller.or(c.places().first()?.id)?);
    Some(RiskText {
        headline: format!("{name} is undersized"),
        consequence: String::new(),
        requirement: format!("{name} must handle its load"),
        question: format!("How should {name} be sized?"),
        task: format!("how to size {name}"),
    })
}

/// Services that have too little capacity with a zone down. None where another tolerated failure is the cause.
pub(super) fn survivors(c: &Case<'_>) -> Option<RiskText> {
    let zone = c.system.failures().find(|f| *f.stated().mode() == Some(FailureMode::ZoneLoss))?;
    let tolerated = matches!(zone.stance().value, Some(Stance::TolerateTransparent | Stance::TolerateDegraded));
    let all = c.ids("service").into_iter().filter_map(|id| c.system.service(id)).filter(|s| zone.strikes(&s.at));
    let all = all.filter_map(|s| Some((c.number("D28", "utilisation", &s.at)?, c.number("D19", "lost", &s.at)?, s.id)));
    let (now, after, id) = all.reduce(|a, b| if b.1 > a.1 { b } else { a }).filter(|(_, after, _)| *after > 0.9)?;
    let (name, now, after) = (code(id), prose::share(now), prose::share(after));
    let others = match c.found.len() - 1 {
        0 => String::new(),
        n => format!(" {} the same problem.", prose::others(n, "service has", "services have")),
    };
    tolerated.then(|| RiskText {
        headline: format!("with a zone down, {name} has too little capacity"),
        consequence: format!(
            "At peak load, its utilisation rises from {} to {}.{others}",
            now.beside(&after),
            after.beside(&now)
        ),
        requirement: format!("{name} must handle the peak load with a zone down"),
        question: format!("How much capacity should {name} have?"),
        task: format!("how much capacity {name} has"),
    })
}

/// The delay before the retry budgets of the worst path take effect: earlier calls count until they leave the window.
fn budget_window(c: &Case<'_>) -> Option<String> {
    let calls = c.found.first()?.1.iter().filter_map(|at| c.system.call(at.id.as_deref()?));
    let windows = calls.filter(|call| call.retry().budget.is_some()).map(|call| {
        let ratio = call.retry_budget_kind().value == Some(crate::model::brief::RetryBudgetKind::Ratio);
        let window = call.retry_budget_ttl();
        Some((window.value.filter(|_| ratio)?, window.stated()))
    });
    let (longest, stated) =
        windows.collect::<Option<Vec<_>>>()?.into_iter().max_by(|a, b| a.0.get().total_cmp(&b.0.get()))?;
    Some(format!(" They do so within {}{}.", prose::stated_time(longest), if stated { "" } else { " (default)" }))
}
