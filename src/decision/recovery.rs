//! A simulated fault from which the design does not recover: its risk, and its chart with the recommended change.

use super::argument::Argument;
use super::prose::capital;
use super::risks::Risk;
use crate::brief::escape::code;
use crate::rules::{Finding, Topic, Touches};
use crate::simulation::bars::{bars, bracket, means, peak};
use crate::simulation::{Collapse, Kind, Timeline};
use crate::system::System;

/// The topics that report an overload which sustains itself.
const TOPICS: [Topic; 3] = [Topic::MultipliedRetries, Topic::RetryLoad, Topic::ColdCache];
/// Seconds for each bar.
const STEP: usize = 2;

/// Whether a finding already names the overload of that service as a risk.
fn reports(w: &System<'_>, finding: &Finding, collapse: &Collapse) -> bool {
    let mut named = finding.at.iter().filter_map(|at| at.id);
    TOPICS.contains(&finding.rule.topic)
        && named.any(|id| {
            collapse.fault.on.as_deref() == Some(id.text())
                || w.service_behind(&id).is_some_and(|s| *s.id == collapse.service)
        })
}

/// The fault as a clause, and the reason why the overload stays.
fn story(collapse: &Collapse) -> (String, String) {
    let (on, service) = (code(collapse.fault.on.as_deref().unwrap_or_default()), code(&collapse.service));
    if collapse.fault.kind == Kind::Cold {
        (format!("the cache {on} is emptied"), format!("its misses keep {service} overloaded at the peak load"))
    } else {
        (format!("{on} is down for ten seconds"), format!("retries keep {service} overloaded at the peak load"))
    }
}

/// Two rows for each design, all on the same scales.
fn chart(collapse: &Collapse, changed: Option<&Timeline>) -> String {
    let part = format!("service.{}", collapse.service);
    let attempts = |t: &Timeline| t.part(&part).map(|series| means(&series.attempts, STEP)).unwrap_or_default();
    let designs =
        || std::iter::once(("as designed", &collapse.timeline)).chain(changed.map(|t| ("with the change", t)));
    let most = designs().map(|(_, t)| peak(&attempts(t))).fold(0.0, f64::max);
    let mut lines = Vec::new();
    for (name, t) in designs() {
        let requests = means(&t.requests, STEP);
        let shares: Vec<f64> =
            means(&t.good, STEP).iter().zip(requests).map(|(good, all)| good / all.max(1e-9)).collect();
        lines.push(format!("{name:<17}{:<32}successful requests", bars(&shares, 1.0)));
        lines.push(format!("{:<17}{:<32}calls to {}", "", bars(&attempts(t), most), collapse.service));
    }
    lines.push(format!("{:<17}{:<32}one minute", "", bracket(collapse.timeline.fault_ms, STEP) + " fault"));
    format!("```text\n{}\n```", lines.join("\n"))
}

/// Adds a fault without recovery to the main risks, and returns its chart. `told` are the texts of `risks`; the one that
/// reports the same overload gains the result, or else the result follows the errors. `source` is the name of the brief.
pub(super) fn add_to(
    told: &mut Vec<String>,
    risks: &[&Risk<'_>],
    argument: &Argument<'_>,
    source: &str,
) -> Option<String> {
    let design = argument.design;
    let collapse = design.faults.collapse(design.system())?;
    let is_same = |risk: &Risk<'_>| risk.findings.iter().any(|f| reports(design.system(), f, collapse));
    let fix = argument.fixes.first().filter(|fix| !fix.edits.is_empty() && fix.touches != Touches::Promise);
    let fix = fix.filter(|_| argument.lead().is_some_and(is_same));
    let changed = fix.and_then(|fix| collapse.with_change(&System::new(&design.after(&fix.edits)?)));
    let others =
        format!("{} lists changes with which the system recovers.", code(&format!("dsbench simulate {source}")));
    let advice = match changed {
        Some((_, true)) => "With the recommended change, it does.".to_owned(),
        Some((_, false)) => format!("The recommended change is not enough. {others}"),
        None => others,
    };
    let (fault, reason) = story(collapse);
    let result = format!("the system does not recover after {fault}");
    if let Some((text, _)) = told.iter_mut().zip(risks).find(|(_, risk)| is_same(risk)) {
        *text += &format!(" In a simulation, {result}. {advice}");
    } else {
        let place = risks.iter().take(told.len()).take_while(|risk| risk.blocks()).count();
        let text = format!("**{} (open).** In a simulation, {reason}. {advice}", capital(&result));
        told.insert(place, text);
    }
    Some(chart(collapse, changed.as_ref().map(|(timeline, _)| timeline)))
}
