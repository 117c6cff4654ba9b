//! Maps deduplication in a brief to a model: the key, its retention, and whether it is recorded atomically with the
//! effect.

use super::Numbers;
use super::case::{Case, Machine};
use super::claim::{Claim, NoModel};
use super::scope::count;
use crate::evaluation::model_check::models::Property;
use crate::evaluation::model_check::models::once::Once;
use crate::evaluation::numbers::horizon;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::wait::waits;

/// A claim for each call and queue that states deduplication.
pub(super) fn claims(w: &System<'_>, figures: &Numbers<'_>) -> Vec<Claim> {
    let keyed = |i: &Option<Idempotency>| i.as_ref().and_then(|i| i.mode) == Some(IdempotencyMode::Keyed);
    let mut out = Vec::new();
    for (c, plan) in
        w.calls().zip(waits(w)).filter(|(c, _)| keyed(c.stated().idempotency()) && !c.is_deduplicated_by_queue())
    {
        let mut t = Provenance::new();
        t.take(c.idempotency_mode());
        // Retrying a request that certainly did not arrive creates no duplicate.
        let attempts = if c.repeats_requests() { c.take_attempts(&mut t).clamp(1, 3) as u8 } else { 1 };
        if c.stated().retry_on().is_some() {
            t.take(c.retry_on());
        }
        let sent = Deliveries { attempts, copies: u8::from(c.stated().queue().is_some()) };
        let stated = plan.as_ref().and_then(|plan| horizon::of_call(w, &c, plan, true, &mut Provenance::new())?.ok());
        let memory = Memory { window: c.idempotency_window(), atomic: c.idempotency_atomic_with_effect(), stated };
        out.push(claim(&c.at, c.id, sent, memory, figures, t));
    }
    for q in w.queues().filter(|q| keyed(q.stated().idempotency())) {
        let mut t = Provenance::new();
        t.take(q.idempotency_mode());
        let stated = horizon::of_queue(w, &q, true, &mut Provenance::new()).ok();
        let memory = Memory { window: q.idempotency_window(), atomic: q.idempotency_atomic_with_effect(), stated };
        out.push(claim(&q.at, q.id, Deliveries { attempts: 1, copies: 1 }, memory, figures, t));
    }
    out
}

/// How often a request can arrive.
#[derive(Clone, Copy)]
struct Deliveries {
    attempts: u8,
    copies: u8,
}

/// The record of a key.
struct Memory {
    window: Known<Span>,
    /// Whether it is written with the effect.
    atomic: Known<bool>,
    /// The part of the time of the last repeat that stated values give, ms.
    stated: Option<f64>,
}

/// The part of that time that defaults give may be this many times as long in practice.
const PLAUSIBLE: f64 = 10.0;

/// Inputs that add at most this many ms in practice: an hour of skew, and six redeliveries at the 12 h that SQS allows.
const LIMITED: [(&str, f64); 2] = [("skew_bound", 3.6e6), ("visibility", 72.0 * 3.6e6)];

fn claim(
    at: &FieldRef,
    id: &str,
    sent: Deliveries,
    Memory { window, atomic, stated }: Memory,
    figures: &Numbers<'_>,
    mut t: Provenance,
) -> Claim {
    let Deliveries { attempts, copies } = sent;
    let atomic = t.take(atomic) == Some(true);
    let needed = figures.get(&(*at, "window"));
    if let Some(f) = needed {
        let longest = stated.zip(f.amount.number()).map(|(stated, all)| stated + PLAUSIBLE * (all - stated));
        let room = window.value.zip(f.amount.number()).map_or(0.0, |(window, all)| window.get() - all);
        // Short times count only once keys turn out to expire soon after the last repeat.
        let is_early = !window.stated() || f.trace.assumed().any(|input| input.at.field == "max_age");
        let small = LIMITED.iter().filter(|(_, most)| is_early || room >= *most);
        let small: Vec<&str> = small.map(|(field, _)| *field).collect_vec();
        let mut inputs = Provenance::new();
        inputs.extend_except(&f.trace, &small);
        t.include(&inputs, longest.zip(window.value).is_none_or(|(ms, window)| ms > window.get()));
    }
    // Unlimited retention exceeds any window, as in IDM-01.
    let short = match (t.num(window), needed.map(|f| &f.amount)) {
        (Some(window), Some(Amount::Ms(needed))) => Some(window < *needed),
        (Some(_), Some(Amount::Undefined(_))) => Some(true),
        _ => None,
    };
    let case = short.map(|short| {
        let machine = Once { attempts, copies, key: true, atomic, window: Some(if short { 2 } else { 3 }), horizon: 3 };
        let mut bounds = vec![count(usize::from(attempts), "attempt")];
        if copies > 0 {
            bounds.push("1 duplicate created by the network".to_owned());
        }
        bounds.push(
            if short {
                "keys kept for 2 time units, repeats for 3 (the keys expire before the last repeat)"
            } else {
                "keys kept longer than the last repeat"
            }
            .to_owned(),
        );
        Case { machine: Machine::Once(machine), bounds: bounds.join(", ") }
    });
    let mut claim = Claim::new(at, id, Property::Once);
    claim.paths = vec![at.field("idempotency.window"), at.field("idempotency.atomic_with_effect")];
    claim.trace = t;
    claim.case(case.ok_or(NoModel::NotStated("the maximum repeat time")))
}
