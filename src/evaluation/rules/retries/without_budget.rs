//! RTY-04: retries have no budget.

use super::over_capacity::least_min_rate;
use super::storm;
use crate::evaluation::rules::prelude::*;
use crate::formulas::retry::product::Product;

rule!(
    "RTY-04" "retries-without-budget" Error Justified Overload, "retries have no budget", topic RetryLoad, breaks [Disruption],
    headline "retries can keep {callee} overloaded",
    asks "Can {callee} absorb the retries of an outage? It can stay overloaded if {condition}"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for c in w.calls().filter(|c| c.retries() && c.retry().budget.is_none()) {
        // A client that retries until a time is up has no number of attempts and no budget to set.
        let by_time = |p: &Product| p.defaults.attempts.is_none() && p.defaults.deadline_ms.is_some();
        if c.attempts().origin != Origin::Stated && c.client().is_some_and(by_time) {
            continue;
        }
        let mut t = out.trace();
        let own = f64::from(c.take_attempts(&mut t));
        // A budget that does not apply is a decision.
        if t.take(c.retry_budget_kind()).is_none() {
            continue;
        }
        let callee = c.callee();
        // Retries of all layers above reach the callee, not only those of this call.
        let by_own = 1.0 + (own - 1.0) * share_of_callee(&c).unwrap_or(1.0);
        let factor = callee.as_ref().and_then(|callee| w.graph.budgeted_at(callee.id)).unwrap_or(by_own).max(by_own);
        let peak = storm::stated_peak(callee.as_ref(), &mut t);
        // RTY-02 reports the harm of several layers together.
        let layered = factor > own && factor > 3.0;
        let ours = callee.as_ref().filter(|callee| !callee.is_external());
        let severity = match (storm::persists(if layered { by_own } else { factor }, peak), ours) {
            (Some(true), _) if c.retry_budget_kind().stated() && peak.is_some() => Severity::Error,
            (Some(true), Some(callee)) if peak.is_some() && must_recover(w, &callee.at) => Severity::Error,
            (Some(true), _) if !layered => Severity::Warn,
            (None, Some(callee)) if !layered && t.is_proven() => {
                t.wait_for(callee.at.field("capacity"));
                Severity::Warn
            }
            _ => Severity::Info,
        };
        let simulated = storm::Simulated::of(w, callee.as_ref());
        let severity = simulated.severity(severity, !layered && storm::persists(factor, peak) == Some(true));
        // A sender repeats what its broker fails, so the state of the consumer does not cause these retries.
        let severity = if c.is_to_broker() { Severity::Info } else { severity };
        out.report_at(severity, rule, &[&c.at], t, |finding| {
            // Several callers each multiply their own share.
            let is_shared = |callee: &&ServiceView<'_>| w.calls_to(callee.id).count() > 1;
            let worst = callee
                .as_ref()
                .filter(is_shared)
                .and_then(|callee| w.graph.loads.as_ref()?.worst.get(*w.graph.index.get(callee.id)?).copied());
            let (name, load) = callee
                .as_ref()
                .map_or(("the callee".into(), None), |callee| (Phrase::of(callee.id), callee.load().admitted));
            let text = phrase!(
                "{}: retries multiply the load by {} in an outage, and {}",
                c.at.named(),
                show_short(factor),
                simulated.clause(&name, factor, peak)
            );
            let is_rated = w.workloads().all(|x| x.stated().rate_peak().is_some());
            let finding = finding.condition(match (peak, load.filter(|load| is_rated && *load > 0.0)) {
                (Some(peak), _) => phrase!("the call makes {} attempts or more", (1.0 / peak).ceil().max(2.0)),
                (None, Some(load)) => {
                    let needed = Amount::PerSecond(worst.unwrap_or(load * factor));
                    let assumed = worst.and(callee.as_ref()).map(assumed_attempts).unwrap_or_default();
                    phrase!("the capacity of {name} is below {needed}{assumed}")
                }
                (None, None) => phrase!("{name} runs above {}% at the peak", show_short(100.0 / factor)),
            });
            let (budget, edits) = budget_for(&c, simulated);
            let finding = finding.says(text).fields(["retry_budget.kind", "attempts"]);
            finding.fix(0, format!("set {budget}"), edits).set(0, "make one attempt", "attempts", 1)
        });
    }
}

/// The part of the load of its callee that a call brings, if stated rates give it. Its retries multiply only that.
fn share_of_callee(c: &CallView<'_>) -> Option<f64> {
    let all = c.callee()?.load_peak().filter(|all| *all > 0.0)?;
    let is_rated = c.system().workloads().all(|x| x.stated().rate_peak().is_some());
    if is_rated { Some((c.load()? / all).min(1.0)) } else { None }
}

/// A retry budget for a call, in words and as edits.
pub(super) fn budget_for(c: &CallView<'_>, simulated: storm::Simulated<'_>) -> (String, Vec<Edit>) {
    let mut words = "a retry budget of 10% of first attempts".to_owned();
    let mut edits = vec![set(&c.at, "retry_budget.kind", "ratio"), set(&c.at, "retry_budget.fraction", 0.1)];
    if let Some(least) = least_min_rate(c).filter(|_| simulated == storm::Simulated::StaysOverloaded) {
        words += &format!(", plus {least} for each client");
        edits.push(set(&c.at, "retry_budget.min_rate", least));
    }
    (words, edits)
}

/// The end of a clause on the load of a service, if that counts the default attempts of a call on the way to it.
fn assumed_attempts(service: &ServiceView<'_>) -> String {
    // Each of thousands of findings would otherwise walk the whole graph.
    const MOST_CALLS: usize = 200;
    // The retries of a sender end at its broker.
    let above = service.calls_above(|call| !call.is_to_broker()).take(MOST_CALLS);
    let mut unstated = above.map(|call| call.attempts()).filter(|attempts| !attempts.stated());
    let assumed = unstated.find_map(|attempts| attempts.value.filter(|attempts| *attempts > 1));
    assumed.map_or_else(String::new, |attempts| format!(", counting {attempts} attempts where none are stated"))
}

/// Whether the brief promises that a service comes back from an outage or an overload.
fn must_recover(w: &System<'_>, service: &FieldRef) -> bool {
    [FailureMode::DepDown, FailureMode::DepSlow, FailureMode::Overload]
        .into_iter()
        .any(|mode| w.tolerates(mode, service))
}
