//! Timeouts and deadlines along calls (DDL).

mod aborted;
pub(crate) mod allotment;
mod attempts_too_long;
mod callee_works_on;
mod expired_messages;
mod fit;
mod healthy;
mod not_propagated;
mod outlives_caller;
mod short_timeout;
mod timestamps;
mod without_timeout;

pub(super) use fit::fewer_attempts;
pub(super) use outlives_caller::RULE as OUTLIVES_CALLER;
pub(super) use without_timeout::RULE as WITHOUT_TIMEOUT;

use super::Rule;
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &outlives_caller::RULE,
    &attempts_too_long::RULE,
    &without_timeout::RULE,
    &short_timeout::RULE,
    &not_propagated::RULE,
    &expired_messages::RULE,
    &timestamps::RULE,
    &callee_works_on::RULE,
    &aborted::RULE,
];

/// The meaning of a timeout in a fix. A limit on each read, or one that the server enforces, frees no thread in a hang.
/// `None` for a known client, whose settings the fix names with their gaps.
pub(super) fn on_whole_call(c: &CallView<'_>) -> Option<&'static str> {
    match c.made_with().and_then(|client| client.timeout()?.setting.as_ref()) {
        Some(_) => None,
        None => Some("the client has to enforce it on the whole call, with the wait for a connection"),
    }
}

/// Whether the caller waits for the response.
fn waits(c: &CallView<'_>) -> bool {
    *c.stated().r#async() != Some(true)
}

/// Where the deadline of a call comes from; nowhere if it is not stated.
fn source(c: &CallView<'_>) -> DeadlineSource {
    c.stated().deadline().as_ref().and_then(|d| d.source).unwrap_or(DeadlineSource::None)
}

/// Whether the client starts no attempt that cannot finish in the remaining time.
fn checks_remaining(c: &CallView<'_>) -> bool {
    source(c) == DeadlineSource::Inherit && c.stated().deadline().as_ref().is_some_and(|d| d.min_remaining.is_some())
}

/// Whether a request can involve both calls.
fn meet(above: &CallView<'_>, c: &CallView<'_>) -> bool {
    c.stated().workloads().as_ref().is_none_or(|mine| mine.iter().any(|x| above.made_for(&x.id)))
}

/// The part of a time that one call gets, where its caller makes several in turn. All of it if that part is too short.
fn turn_of(c: &CallView<'_>, room: f64) -> f64 {
    let Some(caller) = c.caller() else { return room };
    if c.stated_in_turn() != Some(true) {
        return room;
    }
    let mut turns = 0.0;
    for other in c.system().calls_from(caller.id) {
        if waits(&other) && other.stated_in_turn() == Some(true) && meet(&other, c) {
            turns += 1.0;
        }
    }
    let turn = room / f64::max(turns, 1.0);
    if turn > allotment::needed_ms(c.system(), c) { turn } else { room }
}

/// The timeout of one attempt, ms: stated or default; None for "none".
fn timeout_ms(c: &CallView<'_>) -> Option<f64> {
    match c.timeout().value {
        Some(Or::A(span)) => Some(span.get()),
        _ => None,
    }
}

/// The stated p99 of a call or of its callee, ms; 0 if it is not stated.
fn callee_p99(c: &CallView<'_>) -> f64 {
    c.latency().p99.unwrap_or(0.0)
}

/// Rounds down to whole milliseconds; None below one.
fn down(ms: f64) -> Option<Span> {
    let whole = (ms + 1e-9).floor();
    (whole >= 1.0).then(|| if whole < 1000.0 || whole % 1000.0 != 0.0 { Span::base(whole) } else { exact_span(whole) })
}
