//! Where the time of a request goes, in a sentence or two for each workload whose time matters.

use crate::evaluation::numbers::latency::budget::{Budget, budgets, slowest_failure};
use crate::evaluation::numbers::latency::waterfall::{Step, StepKind, Waterfall};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::dismissed::dismissed;
use crate::evaluation::rules::{Concern, Finding, PromiseKind};
use crate::order::Order;
use crate::text::number::{percent, rounded};

/// The steps that a sentence names.
const NAMED: usize = 4;
/// Those below this share of the time are left out.
const NEGLIGIBLE: f64 = 0.01;
/// A second time is named if it differs from the first by this share.
const NOTICEABLE: f64 = 0.1;

/// Those that are not dismissed, by themselves or with a finding on the time of a request.
pub(crate) fn request_times(w: &System<'_>) -> Vec<Phrase> {
    let is_of_time =
        |own: &Finding| own.rule.concern == Concern::Latency && own.rule.breaks.contains(&PromiseKind::Objective);
    if dismissed(w).iter().any(is_of_time) {
        return Vec::new();
    }
    all_times(w).into_iter().filter(|(id, text)| !w.dismisses_words(id, text)).map(|(_, text)| text).collect_vec()
}

/// Each with its id as a statement.
pub(crate) fn all_times(w: &System<'_>) -> Vec<(String, Phrase)> {
    let mut all = Vec::new();
    for budget in budgets(w) {
        let Some(x) = w.workload(budget.workload.name()).filter(is_timed) else { continue };
        // If most requests fail, they have no usual time.
        if w.calls().any(|call| call.made_for(x.id) && mostly_times_out(&call)) {
            continue;
        }
        let Some(waterfall) = Waterfall::new(&x) else { continue };
        let from = waterfall.region.map_or_else(Phrase::new, |region| phrase!(" from {region}"));
        let mut text = phrase!("a request of {}{from} takes {}", x.id, total(budget, &waterfall));
        let (parts, are_all) = longest(w, &waterfall);
        if !parts.is_empty() {
            let steps = match (are_all, parts.len()) {
                (true, _) => "The time goes to",
                (false, 1) => "Its longest step is",
                (false, _) => "Its longest steps are",
            };
            text += &phrase!(". {steps} {}", Phrase::join(parts, "and"));
        }
        if waterfall.defaults_ms > NOTICEABLE * waterfall.ms {
            text += &phrase!(". Round trips that are not stated add about {}", about(waterfall.defaults_ms));
        }
        if !budget.untimed.is_empty() {
            text += &phrase!(". No time is stated for {}", Phrase::listed(&budget.untimed, 3));
        }
        if let Some((world, ms)) = slowest_failure(&x, budget) {
            text += &phrase!(". It takes at least {} {}", about(ms), world.opening());
        }
        all.push((format!("time/{}", x.at), text));
    }
    all
}

fn mostly_times_out(call: &CallView<'_>) -> bool {
    let (Some(timeout), Some(median)) = (call.stated_timeout_ms(), call.latency().p50) else { return false };
    call.is_awaited() && !call.is_optional() && timeout < median
}

/// Whether a workload has a latency goal, a deadline, or a call with a time of its own.
fn is_timed(x: &WorkloadView<'_>) -> bool {
    let is_own = |c: CallView<'_>| c.has_own_latency() && c.stated().workloads().is_some() && c.made_for(x.id);
    x.deadline().value.is_some() || x.system().calls().any(is_own)
}

fn about(ms: f64) -> String {
    show_ms(rounded(ms, 2))
}

/// A tail is given only where all its inputs are stated.
fn total(budget: &Budget, waterfall: &Waterfall) -> String {
    let (time, parallel, p99) = (about(waterfall.ms), about(waterfall.parallel_ms), about(budget.p99.short));
    let bound = if budget.untimed.is_empty() { "about" } else { "at least" };
    if waterfall.ms > (1.0 + NOTICEABLE) * waterfall.parallel_ms {
        return format!("{bound} {parallel} if its calls run in parallel, and {time} if they run in turn");
    }
    // A long call that few requests make holds threads, and leaves the median alone.
    let is_mean = waterfall.region.is_none() && waterfall.ms > (1.0 + NOTICEABLE) * budget.median.short;
    let time = if is_mean { format!("{time} on average") } else { time };
    let has_tail = budget.untimed.is_empty() && !budget.lacks_tail && about(budget.p99.long) == p99;
    match waterfall.region {
        _ if !has_tail => format!("{bound} {time}"),
        Some(_) => format!("about {time}, and the p99 of all regions is {p99}"),
        None => format!("about {time}, and {p99} at the p99"),
    }
}

/// The longest steps that add to the time, and whether they are all.
fn longest(w: &System<'_>, waterfall: &Waterfall) -> (Vec<Phrase>, bool) {
    let mut adding = Vec::new();
    // The steps below a call count only where each request makes it once.
    let mut whole_at = None;
    for step in &waterfall.steps {
        if whole_at.is_some_and(|depth| step.depth > depth) {
            continue;
        }
        let is_divided = step.has_parts && step.count == 1.0 && !step.is_hidden;
        whole_at = if is_divided { None } else { Some(step.depth) };
        if !is_divided && !step.is_hidden {
            adding.push(step);
        }
    }
    let mean = |step: &Step| step.ms * step.count.min(1.0);
    adding.order_by(|a, b| mean(b).total_cmp(&mean(a)));
    adding.retain(|step| mean(step) >= NEGLIGIBLE * waterfall.ms);
    let named = adding.iter().take(NAMED).map(|step| in_words(w, step, &waterfall.steps)).collect_vec();
    (named, adding.len() <= NAMED)
}

fn in_words(w: &System<'_>, step: &Step, all: &[Step]) -> Phrase {
    let what = match step.kind {
        StepKind::Clients(region) => phrase!("the round trip from {region}"),
        StepKind::Work(service) => Phrase::of(service),
        StepKind::Trip(to) => phrase!("the round trip to {to}"),
        StepKind::Rest { has_trips: false } => phrase!("slow responses"),
        StepKind::Rest { has_trips: true } => phrase!("round trips and slow responses"),
        StepKind::Read(dataset) => phrase!("a read of {dataset}"),
        StepKind::Write(dataset) => phrase!("a commit of {dataset}"),
        StepKind::Call { call, to } => {
            let is_twin = |other: &Step| matches!(other.kind, StepKind::Call { call: own, to: same } if same == to && own != call);
            match w.call_at(call) {
                Some(call) if all.iter().any(is_twin) => phrase!("the call {}", call.id),
                _ => Phrase::of(to),
            }
        }
    };
    let (count, each, ms) = (show_short(step.count), show_ms(step.each_ms), show_ms(step.ms));
    if step.count < 1.0 {
        phrase!("{what} ({ms} for {} of the requests)", percent(step.count))
    } else if step.count == 1.0 {
        phrase!("{what} ({ms})")
    } else if step.in_turn {
        phrase!("{what} ({count} x {each} = {ms})")
    } else {
        phrase!("{what} ({ms} for the slowest of {count} calls)")
    }
}
