//! A simulated fault from which the design does not recover: its risk, and its chart with the recommended change.

use super::argument::Argument;
use super::risks::Risk;
use crate::evaluation::rules::{Finding, Topic, Touches};
use crate::evaluation::simulation::bars::{bars, bracket, means, peak};
use crate::evaluation::simulation::evidence::{Collapse, evidence, rehearse};
use crate::evaluation::simulation::{Fault, Kind, Timeline};
use crate::model::brief::escape::code;
use crate::model::system::resolved::Simulates;
use crate::model::system::{FieldRef, System};

/// The most seconds of a chart, and those of each bar.
const SECONDS: usize = 60;
const STEP: usize = 2;

/// Whether a finding names that overload as a risk.
fn reports(w: &System<'_>, finding: &Finding, fault: &Fault, collapse: &Collapse) -> bool {
    let is_same = |at: &FieldRef| {
        let behind = at.id.and_then(|id| w.service_behind(&id));
        collapse.parts.contains(at)
            || at.id.is_some_and(|id| id.text() == fault.part().0)
            || behind.is_some_and(|s| collapse.parts.contains(&s.at))
    };
    finding.rule.topic.is_simulated() && finding.at.iter().any(is_same)
}

/// Whether the simulated fault shows this risk.
pub(super) fn explains(argument: &Argument<'_>, risk: &Risk<'_>) -> bool {
    let system = argument.design.system();
    let Some((fault, collapse)) = evidence(system).collapse() else { return false };
    risk.findings.iter().any(|finding| reports(system, finding, fault, collapse))
}

/// The fault as a clause.
fn story(fault: &Fault) -> String {
    let name = fault.part().0;
    match fault.kind {
        Kind::Cold => format!("the cache {} is emptied", code(name)),
        Kind::Capacity if fault.length_ms == 10_000.0 => format!("{} is down for ten seconds", code(name)),
        _ if name.is_empty() => fault.title(),
        _ => fault.title().replacen(name, &code(name), 1),
    }
}

/// Two rows for each design, all on the same scales.
fn chart(collapse: &Collapse, changed: Option<&Timeline>) -> String {
    let Some(at) = collapse.parts.first() else { return String::new() };
    let lengths = changed.into_iter().chain([&collapse.timeline]).map(|t| t.requests.len());
    let seconds = lengths.fold(SECONDS, usize::min) / STEP * STEP;
    let means = |all: &[f64]| means(&all[..seconds], STEP);
    let attempts = |t: &Timeline| t.part(&at.to_string()).map(|series| means(&series.attempts)).unwrap_or_default();
    let designs =
        || std::iter::once(("as designed", &collapse.timeline)).chain(changed.map(|t| ("with the change", t)));
    let most = designs().map(|(_, t)| peak(&attempts(t))).fold(0.0, f64::max);
    let (mut lines, (from, until)) = (Vec::new(), collapse.timeline.fault_ms);
    for (name, t) in designs() {
        let requests = means(&t.requests);
        let shares: Vec<f64> = means(&t.good).iter().zip(requests).map(|(good, all)| good / all.max(1e-9)).collect();
        lines.push(format!("{name:<17}{:<32}successful requests", bars(&shares, 1.0)));
        lines.push(format!("{:<17}{:<32}calls to {}", "", bars(&attempts(t), most), at.id.map_or("", |id| id.text())));
    }
    lines.push(format!(
        "{:<17}{:<32}{seconds} seconds",
        "",
        bracket((from, until.min(seconds as f64 * 1000.0)), STEP) + " fault"
    ));
    format!("```text\n{}\n```", lines.join("\n"))
}

/// Adds the result of a fault without recovery to the risk that reports it, and returns its chart. `told` are the texts of
/// `risks`, and `source` is the name of the brief.
pub(super) fn add_to(
    told: &mut [String],
    risks: &[&Risk<'_>],
    argument: &Argument<'_>,
    source: &str,
) -> Option<String> {
    let design = argument.design;
    let (fault, collapse) = evidence(design.system()).collapse()?;
    let is_same = |risk: &Risk<'_>| explains(argument, risk);
    let fix = argument.fixes.first().filter(|fix| !fix.edits.is_empty() && fix.touches != Touches::Promise);
    let fix = fix.filter(|_| argument.lead().is_some_and(is_same));
    let changed =
        fix.and_then(|fix| design.try_change(&fix.edits, Simulates::Fully, |tried| rehearse(&tried.system, fault))?);
    let others =
        format!("{} lists changes with which the system recovers.", code(&format!("dsbench simulate {source}")));
    let advice = match changed {
        Some((_, true)) => "With the recommended change, the system recovers.".to_owned(),
        Some((_, false)) => format!("The recommended change is not enough. {others}"),
        None => others,
    };
    let (text, risk) = told.iter_mut().zip(risks).find(|(_, risk)| is_same(risk))?;
    if risk.findings.iter().all(|f| f.rule.topic != Topic::NoRecovery) {
        *text += &format!(" In a simulation, the system does not recover after {}.", story(fault));
    }
    *text += &format!(" {advice}");
    Some(chart(collapse, changed.as_ref().map(|(timeline, _)| timeline)))
}
