//! A simulated fault from which the design does not recover: its chart, as designed and with the fix.

use super::{Page, paragraphs};
use crate::collect::CollectVec;
use crate::evaluation::assessment::risks::Risk;
use crate::evaluation::assessment::statements::Picture;
use crate::evaluation::rules::{Finding, Touches};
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

/// The fault as a clause.
fn story(p: &Page<'_>, fault: &Fault) -> String {
    let name = fault.part().0;
    match fault.kind {
        Kind::Cold => format!("the cache {} is emptied", code(name)),
        Kind::Capacity if fault.length_ms == 10_000.0 => format!("{} hangs for ten seconds", code(name)),
        _ => p.text(fault.in_words()),
    }
}

/// Two rows for each design, all on the same scales.
fn chart(collapse: &Collapse, changed: Option<&Timeline>) -> String {
    let Some(at) = collapse.parts.first() else { return String::new() };
    let lengths = changed.into_iter().chain([&collapse.timeline]).map(|t| t.requests.len());
    let seconds = lengths.fold(SECONDS, usize::min) / STEP * STEP;
    let means = |all: &[f64]| means(&all[..seconds], STEP);
    let attempts = |t: &Timeline| t.part(&at.to_string()).map(|series| means(&series.attempts)).unwrap_or_default();
    let designs = || std::iter::once(("as designed", &collapse.timeline)).chain(changed.map(|t| ("with the fix", t)));
    let most = designs().map(|(_, t)| peak(&attempts(t))).fold(0.0, f64::max);
    let (mut lines, (from, until)) = (Vec::new(), collapse.timeline.fault_ms);
    for (name, t) in designs() {
        let requests = means(&t.requests);
        let shares: Vec<f64> =
            means(&t.good).iter().zip(requests).map(|(good, all)| good / all.max(1e-9)).collect_vec();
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

/// The chart for the risk that reports such a fault.
pub(in crate::documents::export) fn simulation(p: &Page<'_>) -> String {
    let Some((fault, collapse)) = evidence(p.system()).collapse() else { return String::new() };
    let is_shown = |risk: &Risk| risk.findings.iter().any(|finding| reports(p.system(), finding, fault, collapse));
    let Some(risk) = p.design.risks().iter().find(|risk| is_shown(risk)) else { return String::new() };
    if Picture::Simulation.is_dismissed(p.system()) {
        return String::new();
    }
    let number = risk.number;
    let fix = risk.fix.as_ref().filter(|fix| !fix.edits.is_empty() && fix.touches != Touches::Promise);
    let changed = fix
        .and_then(|fix| p.design.try_change(&fix.edits, Simulates::Fully, |tried| rehearse(&tried.system, fault))?);
    // Behind a queue, no request shows the overload.
    if collapse.timeline.good.iter().sum::<f64>() >= 0.99 * collapse.timeline.requests.iter().sum::<f64>() {
        return String::new();
    }
    let others = format!("{} lists changes with which it recovers.", code(&format!("dsbench simulate {}", p.source)));
    let advice = match changed {
        Some((_, true)) => "With the fix, it recovers.".to_owned(),
        Some((_, false)) => format!("Its fix alone is not enough. {others}"),
        None => others,
    };
    let text =
        format!("**Risk {number} in a simulation.** The system does not recover after {}. {advice}", story(p, fault));
    paragraphs([
        text,
        chart(collapse, changed.as_ref().filter(|(_, recovers)| *recovers).map(|(timeline, _)| timeline)),
    ])
}
