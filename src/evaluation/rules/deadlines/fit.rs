//! The fixes that make a call fit into the time left for it. DDL-01 and DDL-02 share them, so that they never disagree.

use indexmap::IndexMap;

use super::allotment::{needed_ms, proposed, slow_provider_ms, tight};
use super::{callee_p99, checks_remaining, down, meet, source, timeout_ms, waits};
use crate::evaluation::rules::prelude::*;
use crate::formulas::deadline::{attempts_that_fit, timeout_that_fits};
use crate::model::system::wait::{Limit, hard_limit, wait_of};

/// A fix that raises more limits than this is no small change, and `plan --calls` sets them all at once.
const MOST_RAISED: usize = 40;

/// Adds the fixes to a finding about a call with a timeout of `own` ms.
pub(super) fn with_fixes(finding: Finding, w: &System<'_>, c: &CallView<'_>, own: f64) -> Finding {
    let (edits, raised) = longer(w, c, own);
    let fewer = fewer_attempts(w, c, own);
    let text = match (fewer, raised) {
        (Some(n), None) => Some((0, phrase!("make {}", crate::text::count(n, "attempt")))),
        (Some(_), Some(raised)) => Some((1, phrase!("make one attempt, and {raised}"))),
        (None, raised) => raised.map(|text| (1, text)),
    };
    let mut fixes = shorter(w, c, own).into_iter().map(|(text, edits)| (0, text, edits)).collect_vec();
    // Dropping attempts that cannot finish changes least; a longer wait above comes last.
    let place = if matches!(text, Some((0, _))) { 0 } else { fixes.len() };
    fixes.splice(place..place, text.map(|(weight, text)| (weight, text, edits)));
    let retries_conflicts = c.stated().retry_on().as_ref().is_some_and(|on| on.contains(&RetryOn::Conflict));
    let finding = fixes.into_iter().fold(finding, |finding, (weight, text, edits)| {
        let loses_them = retries_conflicts && edits.contains(&set(&c.at, "attempts", 1));
        finding.fix(weight, text, edits).at_price(if loses_them { "a conflict then fails the call" } else { "" })
    });
    finding.fix(2, "propagate the remaining time, and start no attempt too late", inherited(w, c))
}

/// A timeout that healthy calls meet, shorter if the attempts must end before a caller gives up; with the reason.
pub(super) fn suggested(w: &System<'_>, c: &CallView<'_>) -> (Span, Phrase) {
    let (usual, why) = proposed(w, c);
    let within = c.caller().and_then(|caller| Some((caller.id, down(0.9 * (*caller.stated().time_limit())?.get())?)));
    let (usual, why) = match within.filter(|(_, most)| most.get() < usual.get() && most.get() > needed_ms(w, c)) {
        Some((caller, most)) => (most, phrase!("within the time limit of {caller}")),
        None => (usual, Phrase::from(why)),
    };
    let mut t = Provenance::new();
    let (Some(wait), Some((left, who))) = (wait_of(c, &mut t), stated_limit(w, c)) else {
        return (usual, why);
    };
    let room = super::allotment::allotted(w, c).map_or(left, super::allotment::Allotted::total).min(0.9 * left);
    let each = timeout_that_fits(room, wait.attempts, &wait.backoff).ok().flatten().and_then(down);
    let each = each.filter(|each| may_shorten(w, c, usual.get(), each.get()));
    // No attempt is of use once the caller has given up.
    let fits = each.or_else(|| down(room).filter(|one| one.get() > needed_ms(w, c)));
    fits.filter(|fits| fits.get() < usual.get()).map_or((usual, why), |fits| (fits, who.describe(w)))
}

/// The default of a library says nothing about the time that a call needs, so it is replaced by the timeout that a
/// call without one would get, if it can then keep a retry, or its only attempt, within `room` ms.
pub(super) fn in_place_of_default(w: &System<'_>, c: &CallView<'_>, room: f64) -> Option<(Phrase, Vec<Edit>)> {
    let default = Span::parse(c.made_with()?.timeout()?.value()?).ok()?;
    let wait = wait_of(c, &mut Provenance::new())?;
    if c.stated().via().is_some() || wait.timeout != Some(default.get()) {
        return None;
    }
    let (usual, why) = proposed(w, c);
    let (timeout, made) = (set(&c.at, "timeout", usual.to_string()), c.attempts_made());
    match attempts_that_fit(room, usual.get(), &wait.backoff, made).ok()? {
        all if all == made => Some((phrase!("set the timeout to {usual} ({why})"), vec![timeout])),
        fewer @ 2.. => {
            let edits = vec![set(&c.at, "attempts", i64::from(fewer)), timeout];
            Some((phrase!("make {fewer} attempts of {usual} ({why})"), edits))
        }
        _ => None,
    }
}

/// Whether the timeout of a call may fall from `from` to `to` ms.
fn may_shorten(w: &System<'_>, c: &CallView<'_>, from: f64, to: f64) -> bool {
    let (p99, carried) = (callee_p99(c), c.carried());
    if slow_provider_ms(w, c).is_some_and(|usual| to <= usual) {
        return false;
    }
    // A caller that answers without the call must not wait longer for it.
    if c.client_avail_dependency().value == Some(CallClientAvailDependency::Soft) {
        return to > p99;
    }
    if !carried.is_empty() && carried.iter().all(|o| o.stated().kind().is_some() && !o.writes()) {
        return to > p99 && (p99 > 0.0 || 2.0 * to >= from);
    }
    // A write that times out has an unknown outcome, so that must be rare and safe to repeat.
    let repeatable = c.idempotency_mode().value.is_some_and(|mode| mode != IdempotencyMode::None);
    repeatable && p99 > 0.0 && tight(w, c).is_some_and(|least| to >= least.get())
}

/// The attempts of `timeout` ms that fit, at least one; None if all of them do, or if the attempts or the limit are
/// defaults.
pub(in crate::evaluation::rules) fn fewer_attempts(w: &System<'_>, c: &CallView<'_>, timeout: f64) -> Option<u32> {
    let mut t = Provenance::new();
    let (wait, (left, _)) = (wait_of(c, &mut Provenance::new())?, hard_limit(w, c, &mut t)?);
    let stated = c.attempts().stated() && !t.any_assumed();
    let fit = attempts_that_fit(left, timeout, &wait.backoff, wait.attempts).unwrap_or(0).max(1);
    (stated && fit < wait.attempts && !checks_remaining(c)).then_some(fit)
}

/// Shorter timeouts that fit: for all attempts, and for one.
fn shorter(w: &System<'_>, c: &CallView<'_>, own: f64) -> Vec<(Phrase, Vec<Edit>)> {
    let mut t = Provenance::new();
    let (Some(wait), Some((left, _))) = (wait_of(c, &mut t), stated_limit(w, c)) else { return Vec::new() };
    let (left, within) = match c.caller().and_then(|caller| Some((caller.id, (*caller.stated().time_limit())?.get()))) {
        // A time limit that healthy calls exceed is a finding of its own.
        Some((caller, limit)) if limit < left && limit > needed_ms(w, c) => {
            (limit, phrase!(", within the time limit of {caller}"))
        }
        _ => (left, Phrase::new()),
    };
    // Without a reserve, a tenth is left for the caller itself.
    let room = if reserve(c) > 0.0 { left } else { 0.9 * left };
    let room = match super::allotment::allotted(w, c) {
        Some(share) => room.min(share.total()),
        None => super::turn_of(c, room),
    };
    let suits = |each: &Span| each.get() < own && may_shorten(w, c, own, each.get());
    let (mut out, attempts) = (Vec::new(), wait.attempts);
    out.extend(in_place_of_default(w, c, room));
    if attempts > 1
        && let Ok(Some(each)) = timeout_that_fits(room, attempts, &wait.backoff)
        && let Some(each) = down(each).filter(suits)
    {
        let edits = vec![set(&c.at, "timeout", each.to_string())];
        out.push((phrase!("set the timeout to {each}, so that all {attempts} attempts fit{within}"), edits));
    }
    // The caller gives up before this timeout anyway, so only a callee that is known to be slower rules it out.
    if let Some(one) = down(room).filter(|one| own >= left && one.get() > needed_ms(w, c)) {
        let timeout = set(&c.at, "timeout", one.to_string());
        out.push(match attempts {
            1 => (phrase!("set the timeout to {one}{within}"), vec![timeout]),
            _ => (phrase!("make one attempt of {one}{within}"), vec![set(&c.at, "attempts", 1), timeout]),
        });
    }
    out
}

/// Keeps the timeout of a call: drops the attempts that do not fit, and raises the limits above until one does. Returns
/// the edits, and the raised limits in words.
fn longer(w: &System<'_>, c: &CallView<'_>, own: f64) -> (Vec<Edit>, Option<Phrase>) {
    let mut edits: IndexMap<FieldRef, Value> = IndexMap::new();
    let mut open = Vec::from_iter(make_room(w, c, own, &mut edits));
    let mut needed: foldhash::HashMap<usize, f64> = foldhash::HashMap::default();
    while let Some((service, ms)) = open.pop() {
        // Around a cycle, the time would grow without end.
        if needed.get(&service).is_some_and(|known| *known >= ms || !w.graph.cycle.is_empty()) {
            continue;
        }
        if edits.len().max(needed.len()) > MOST_RAISED {
            return (Vec::new(), Some("let all callers above it wait longer, as `dsbench plan --calls` does".into()));
        }
        needed.insert(service, ms);
        let raised = up(1.1 * ms);
        for (_, x) in w.workloads().enumerate().filter(|(i, _)| w.graph.reach[*i].entry == Some(service)) {
            if c.made_for(x.id) && x.stated().deadline().is_some_and(|limit| limit.get() <= ms) {
                edits.insert(x.at.field("deadline"), raised.to_string().into());
            }
        }
        for above in callers(w, service).filter(|above| meet(above, c)) {
            if above.stated().timeout().is_some() && timeout_ms(&above).is_some_and(|limit| limit <= ms) {
                edits.insert(above.at.field("timeout"), raised.to_string().into());
                open.extend(make_room(w, &above, raised.get(), &mut edits));
                continue;
            }
            if fixed(&above).is_some_and(|limit| limit < ms) {
                edits.insert(above.at.field("deadline.value"), raised.to_string().into());
            }
            open.extend(caller(w, &above).map(|service| (service, ms)));
        }
    }
    let timeouts = edits.iter().filter(|(at, _)| at.field == "timeout");
    let timeouts = timeouts.filter_map(|(_, value)| value.as_str()?.parse::<Span>().ok());
    let longest = timeouts.max_by(|a, b| a.get().total_cmp(&b.get()));
    let longest = longest.map_or_else(String::new, |time| format!(", up to {time}"));
    let mut limits = edits.keys().filter(|at| at.field != "attempts");
    let words = limits.next().map(|first| {
        let name = first.named();
        let more = if limits.any(|at| at.id != first.id) { " and its callers" } else { "" };
        match first.field {
            "timeout" => phrase!("let {name}{more} wait longer{longest}"),
            _ => phrase!("extend the deadline of {name}{more}"),
        }
    });
    (edits.into_iter().map(|(at, value)| Edit::set(at.to_string(), value)).collect_vec(), words)
}

/// Fits the attempts and the deadline of a call to a timeout. Returns its caller, and the time that this one needs, ms.
fn make_room(
    w: &System<'_>,
    c: &CallView<'_>,
    timeout: f64,
    edits: &mut IndexMap<FieldRef, Value>,
) -> Option<(usize, f64)> {
    if let Some(n) = fewer_attempts(w, c, timeout) {
        edits.insert(c.at.field("attempts"), i64::from(n).into());
    }
    if fixed(c).is_some_and(|limit| limit < timeout) {
        edits.insert(c.at.field("deadline.value"), up(timeout).to_string().into());
    }
    Some((caller(w, c)?, timeout + reserve(c)))
}

/// Lets a call take its deadline from its callers.
fn inherited(w: &System<'_>, c: &CallView<'_>) -> Vec<Edit> {
    let propagate = |c: &CallView<'_>| {
        let stated = c.stated().deadline().as_ref().and_then(|d| d.propagate);
        (stated != Some(true)).then(|| set(&c.at, "deadline.propagate", true))
    };
    let mut edits = Vec::new();
    if source(c) != DeadlineSource::Inherit {
        edits.push(set(&c.at, "deadline.source", "inherit"));
    }
    edits.extend(propagate(c));
    if c.stated().deadline().as_ref().is_none_or(|d| d.min_remaining.is_none()) {
        edits.push(set(&c.at, "deadline.min_remaining", "5ms"));
    }
    let above = caller(w, c).into_iter().flat_map(|service| callers(w, service));
    edits.extend(above.filter(|above| meet(above, c)).filter_map(|above| propagate(&above)));
    edits
}

fn caller(w: &System<'_>, c: &CallView<'_>) -> Option<usize> {
    w.graph.index.get(&c.stated().from().as_ref()?.id).copied()
}

/// The calls that wait for a service.
fn callers<'a>(w: &'a System<'_>, service: usize) -> impl Iterator<Item = CallView<'a>> {
    w.graph.incoming[service].iter().filter_map(|n| w.call_at(*n)).filter(waits)
}

/// The stated deadline of a call with all its attempts, ms.
fn fixed(c: &CallView<'_>) -> Option<f64> {
    c.stated().deadline().as_ref()?.value.filter(|_| source(c) == DeadlineSource::Fixed).map(Span::get)
}

/// The stated time that the caller keeps for itself, ms.
fn reserve(c: &CallView<'_>) -> f64 {
    c.stated().deadline().as_ref().and_then(|d| d.reserve).map_or(0.0, Span::get)
}

/// Rounds up to two digits, or to whole milliseconds.
fn up(ms: f64) -> Span {
    let step = 10f64.powf((ms.max(1.0).log10().floor() - 1.0).max(0.0));
    let ms = (ms / step - 1e-9).ceil() * step;
    if ms % 1000.0 == 0.0 { exact_span(ms) } else { Span::base(ms) }
}

/// The time after which a caller above a call is stated to give up. A latency objective is no such limit.
fn stated_limit(w: &System<'_>, c: &CallView<'_>) -> Option<(f64, Limit)> {
    let mut t = Provenance::new();
    hard_limit(w, c, &mut t).filter(|_| !t.any_assumed())
}
