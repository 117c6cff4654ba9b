//! Where the time of a request goes, in a sentence or two for each workload whose time matters.

use crate::evaluation::numbers::latency::budget::{Budget, Step, StepKind, budgets, slowest_failure, steps};
use crate::evaluation::numbers::prelude::*;
use crate::order::Order;
use crate::text::number::{percent, rounded};

/// The steps that a sentence names.
const NAMED: usize = 4;
/// Those below this share of the longest are left out.
const NEGLIGIBLE: f64 = 0.05;

pub(crate) fn request_times(w: &System<'_>) -> Vec<Phrase> {
    let mut all = Vec::new();
    for budget in budgets(w) {
        let Some(x) = w.workload(budget.workload.name()).filter(is_timed) else { continue };
        let mut text = phrase!("a request of {} takes {}", x.id, total(budget));
        let parts = largest(w, &steps(&x));
        match &parts[..] {
            [] => {}
            [only] => text += &phrase!(". Its longest step, by its median: {only}"),
            _ => text += &phrase!(". Its longest steps, by their medians: {}", Phrase::separated(parts, "; ")),
        }
        if !budget.untimed.is_empty() {
            text += &phrase!(". No time is stated for {}", Phrase::listed(&budget.untimed, 3));
        }
        if let Some((world, ms)) = slowest_failure(&x, budget) {
            text += &phrase!(". It takes at least {} {}", about(ms), world.opening());
        }
        all.push(text);
    }
    all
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
fn total(budget: &Budget) -> String {
    let (median, p99) = (about(budget.median.short), about(budget.p99.short));
    let in_turn = about(budget.median_in_turn);
    if budget.lacks_order && in_turn != median {
        let bound = if budget.untimed.is_empty() { "about" } else { "at least" };
        format!("{bound} {median} if its calls run in parallel, and {in_turn} if they run in turn")
    } else if !budget.untimed.is_empty() {
        format!("at least {median}")
    } else if budget.lacks_tail || about(budget.p99.long) != p99 {
        format!("about {median}")
    } else {
        format!("about {median}, and {p99} at the p99")
    }
}

fn largest(w: &System<'_>, steps: &[Step]) -> Vec<Phrase> {
    let mut last = steps.iter().filter(|step| !step.has_parts || step.count > 1.0).collect_vec();
    let mean = |step: &Step| step.ms * step.count.min(1.0);
    last.order_by(|a, b| mean(b).total_cmp(&mean(a)));
    let longest = last.first().map_or(0.0, |step| mean(step));
    last.retain(|step| mean(step) >= NEGLIGIBLE * longest);
    last.into_iter().take(NAMED).map(|step| in_words(w, step, steps)).collect_vec()
}

fn in_words(w: &System<'_>, step: &Step, all: &[Step]) -> Phrase {
    let what = match step.kind {
        StepKind::Clients(region) => phrase!("the round trip from {region}"),
        StepKind::Work(service) => Phrase::of(service),
        StepKind::Read(dataset) => phrase!("a read of {dataset}"),
        StepKind::Write(dataset) => phrase!("a commit of {dataset}"),
        StepKind::Call { call, to, .. } => {
            let is_twin = |other: &Step| matches!(other.kind, StepKind::Call { call: own, to: same, .. } if same == to && own != call);
            match w.call_at(call) {
                Some(call) if all.iter().any(is_twin) => phrase!("{to} ({})", call.id),
                _ => Phrase::of(to),
            }
        }
    };
    let (count, each, ms) = (show_short(step.count), show_ms(step.each_ms), show_ms(step.ms));
    if step.count < 1.0 {
        phrase!("{what} {ms}, for {} of the requests", percent(step.count))
    } else if step.count == 1.0 {
        phrase!("{what} {ms}")
    } else if step.in_turn {
        phrase!("{what} {count} x {each} = {ms}")
    } else {
        phrase!("{what} {ms}, the slowest of {count} calls")
    }
}
