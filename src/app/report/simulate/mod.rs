//! The report of `simulate`: the verdict on each fault, with the measured values of each run.

mod text;

use serde::Serialize;

pub(crate) use text::lines;

use crate::collect::CollectVec;
use crate::evaluation::simulation::bars::means;
use crate::evaluation::simulation::{Measured, PartSeries, Scenario, StabilityMap, Study};
use crate::model::brief::Edit;

#[derive(Serialize)]
pub(crate) struct SimulateReport<'a> {
    schema: &'static str,
    file: &'a str,
    pub recovers: Option<bool>,
    scenarios: Vec<ScenarioReport<'a>>,
    missing: &'a [String],
    defaults: &'a [String],
    not_modelled: &'a [String],
    notes: &'a [String],
}

#[derive(Serialize)]
struct ScenarioReport<'a> {
    fault: String,
    load_per_s: f64,
    verdict: &'static str,
    text: &'a str,
    cause: &'a str,
    watch: &'a str,
    recovered: usize,
    recovery_ms: Option<f64>,
    scale: f64,
    #[serde(flatten)]
    details: Option<Details<'a>>,
    runs: &'a [Measured],
}

/// The results that only the worst scenario has.
#[derive(Serialize)]
struct Details<'a> {
    max_load_per_s: Option<f64>,
    limiting_fault: Option<String>,
    fixes: Vec<VerifiedFix<'a>>,
    map: Option<Map<'a>>,
    timeline: Chart<'a>,
}

#[derive(Serialize)]
struct VerifiedFix<'a> {
    text: &'a str,
    edits: &'a [Edit],
    recovery_ms: f64,
    still_fails: Vec<String>,
}

#[derive(Serialize)]
struct Map<'a> {
    loads_per_s: &'a [f64],
    lengths_ms: &'a [f64],
    runs: u32,
    recovered: &'a [Vec<Option<u32>>],
    present: (usize, usize),
}

/// The typical run in steps, few enough for a reader with little room.
#[derive(Serialize)]
struct Chart<'a> {
    step_ms: f64,
    fault_ms: (f64, f64),
    part: &'a str,
    requests: Vec<f64>,
    good: Vec<f64>,
    attempts: Vec<f64>,
    queue: Vec<f64>,
}

/// The seconds that one step covers, if a series has at most `steps` of them.
fn step_of(seconds: &[f64], steps: usize) -> usize {
    seconds.len().div_ceil(steps).max(1)
}

fn chart(s: &Scenario) -> Chart<'_> {
    let (timeline, step) = (&s.timeline, step_of(&s.timeline.requests, 60));
    let steps = |seconds: &[f64]| means(seconds, step).into_iter().map(|x| (x * 10.0).round() / 10.0).collect_vec();
    let of_part = |series: fn(&PartSeries) -> &[f64]| steps(timeline.part(&s.watch).map(series).unwrap_or_default());
    Chart {
        step_ms: step as f64 * 1000.0,
        fault_ms: timeline.fault_ms,
        part: &s.watch,
        requests: steps(&timeline.requests),
        good: steps(&timeline.good),
        attempts: of_part(|part| &part.attempts),
        queue: of_part(|part| &part.queue),
    }
}

fn map(map: &StabilityMap) -> Map<'_> {
    let StabilityMap { loads, lengths_ms, present, runs, cells, .. } = map;
    Map { loads_per_s: loads, lengths_ms, runs: *runs, recovered: cells, present: *present }
}

pub(crate) fn report<'a>(file: &'a str, study: &'a Study) -> SimulateReport<'a> {
    let fixes = study.fixes.iter().map(|fix| VerifiedFix {
        text: &fix.text,
        edits: &fix.edits,
        recovery_ms: fix.recovery_ms,
        still_fails: fix.still_fails.iter().map(ToString::to_string).collect_vec(),
    });
    let worst = study.scenarios.first();
    let mut details = worst.map(|worst| Details {
        max_load_per_s: study.load_limit.and_then(|limit| limit.per_s()),
        limiting_fault: study.limiting_fault.as_ref().map(ToString::to_string),
        fixes: fixes.collect_vec(),
        map: study.map.as_ref().map(map),
        timeline: chart(worst),
    });
    let scenarios = study.scenarios.iter().map(|s| ScenarioReport {
        fault: s.fault.to_string(),
        load_per_s: s.load,
        verdict: s.verdict.word(),
        text: &s.headline,
        cause: &s.cause,
        watch: &s.watch,
        recovered: s.recovered(),
        recovery_ms: s.recovery_ms,
        scale: s.scale,
        details: details.take(),
        runs: &s.runs,
    });
    let is_open = !study.fails()
        && study.scenarios.iter().any(|s| s.verdict == crate::evaluation::simulation::Verdict::Undecided);
    SimulateReport {
        schema: "dsbench/simulate/1",
        file,
        recovers: (!is_open).then(|| !study.fails()),
        scenarios: scenarios.collect_vec(),
        missing: worst.map_or(&[], |s| &s.missing),
        defaults: worst.map_or(&[], |s| &s.defaults),
        not_modelled: worst.map_or(&[], |s| &s.not_modelled),
        notes: &study.notes,
    }
}
