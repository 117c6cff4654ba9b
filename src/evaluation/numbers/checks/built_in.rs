//! The rows of the table of capacity in the author's scenarios, and after a year of growth.

use super::check::threshold;
use super::scenario::{Scenario, scaled_rate, scaled_rates};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::sizing::{Row, Weight, sizing};
use crate::model::brief::worksheet::Tag;
use crate::model::system::load::exceeds;

#[derive(Debug, Clone)]
pub(crate) struct BuiltIn {
    pub row: Row,
    /// Above 1 if the need exceeds the limit.
    pub usage: f64,
    /// `None` for a row of the table of capacity itself.
    pub scenario: Option<Tag>,
    /// The name of that scenario in JSON, and its words.
    pub scenario_id: String,
    pub words: Phrase,
    pub is_required: bool,
    /// The multiple of today's peak at which it is reached in that scenario.
    pub reached_at: Option<f64>,
}

impl BuiltIn {
    /// Whether a row is about the same limit.
    pub fn is_of(&self, row: &Row) -> bool {
        is_same_limit(&self.row, row)
    }

    pub fn threshold(&self) -> Option<String> {
        Some(threshold(self.reached_at?, super::RateKind::Peak))
    }
}

fn is_same_limit(a: &Row, b: &Row) -> bool {
    (a.at, a.resource, a.subject) == (b.at, b.resource, b.subject)
}

/// `None` unless stated values give both the need and the limit. An empty cache is no scenario.
fn usage(row: &Row) -> Option<f64> {
    if !row.trace.is_proven() || row.weight == Weight::Advice {
        return None;
    }
    let (need, has) = row.need.zip(row.has)?;
    Some(if exceeds(need, has) || need < has { need / has } else { 1.0 })
}

pub(super) fn all(w: &System<'_>, scenarios: &[Scenario<'_>]) -> Vec<BuiltIn> {
    let mut all = Vec::new();
    for row in &sizing(w).rows {
        all.extend(usage(row).map(|usage| BuiltIn {
            row: row.clone(),
            usage,
            scenario: None,
            scenario_id: row.failure.map_or_else(|| "peak".to_owned(), |failure| failure.to_string()),
            words: Phrase::new(),
            is_required: true,
            reached_at: row.runs_out_at,
        }));
    }
    for scenario in scenarios.iter().filter(|scenario| differs(scenario, w)) {
        // A scenario that is not valid leaves its checks open, with the reason.
        let Some(brief) = variant(w, scenario) else { continue };
        let system = System::new(&brief);
        for row in &sizing(&system).rows {
            // The usual row counts even if it depends on a default: a milder scenario is not the worst case.
            let before = sizing(w).rows.iter().find(|known| is_same_limit(known, row));
            let usage_before = before.and_then(|before| Some(before.need? / before.has?));
            let Some(usage) = usage(row) else { continue };
            if usage_before.is_some_and(|before| !exceeds(usage, before)) {
                continue;
            }
            let reached_at = match before {
                Some(before) if scenario.grows => {
                    row.runs_out_at.zip(row.usual.zip(before.usual)).map(|(at, (now, was))| at * now / was)
                }
                _ => row.runs_out_at.map(|at| at * scenario.load),
            };
            all.push(BuiltIn {
                row: row.clone(),
                usage,
                scenario: Some(scenario.kind),
                scenario_id: scenario.id(),
                words: scenario.words.clone(),
                is_required: scenario.is_required,
                reached_at: reached_at.filter(|times| times.is_normal()),
            });
        }
    }
    all
}

/// Whether a scenario can give a row that the table of capacity does not have.
fn differs(scenario: &Scenario<'_>, w: &System<'_>) -> bool {
    let is_new = matches!(scenario.kind, Tag::Growth | Tag::Scenario(_)) && scenario.checks.is_none();
    is_new && (scenario.load != 1.0 || !scenario.failures.is_empty() || scenario.changes_fields(w.written()))
}

/// A brief whose peak is the scenario, and which tolerates only the failure of the scenario.
fn variant(w: &System<'_>, scenario: &Scenario<'_>) -> Option<Brief> {
    let mut brief = scenario.brief(w.written()).ok()?;
    let mut edits = scaled_rates(&brief, |_| scenario.load);
    for (id, queue) in &brief.queue {
        edits.extend(queue.rate_in.map(|rate| scaled_rate(format!("queue.{id}.rate_in"), rate, scenario.load)));
    }
    for id in brief.workload.keys() {
        edits.push(Edit::unset(format!("workload.{id}.burst")));
    }
    for (id, failure) in &brief.failure {
        let path = format!("failure.{id}.stance");
        let is_tolerated = matches!(failure.stance, Some(Stance::TolerateTransparent | Stance::TolerateDegraded));
        match (scenario.failures.contains(id), is_tolerated) {
            (true, false) => edits.push(Edit::set(path, Stance::TolerateDegraded.word())),
            (false, true) => edits.push(Edit::set(path, Stance::FailStop.word())),
            _ => {}
        }
    }
    // A stated utilisation is that of today's peak, so the capacity behind it stays.
    for s in w.services().filter(|s| s.stated().util_peak().is_some()) {
        let is_as_stated = brief.service.get(s.id).is_some_and(|own| own.util_peak == *s.stated().util_peak());
        if is_as_stated && let Some(capacity) = s.load().capacity {
            edits.push(Edit::unset(s.at.field("util_peak").to_string()));
            if s.stated().capacity().is_none() && brief.service.get(s.id).is_some_and(|own| own.capacity.is_none()) {
                edits.push(Edit::set(s.at.field("capacity").to_string(), Rate::base(capacity).to_string()));
            }
        }
    }
    apply(&mut brief, &edits).ok()?;
    Some(brief)
}
