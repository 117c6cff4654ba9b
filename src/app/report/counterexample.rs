//! The counterexample of a finding about flows, with the line of each step.

use serde::Serialize;

use crate::collect::CollectVec;
use crate::evaluation::flows::{Spot, Story};
use crate::model::brief::read::Lines;

#[derive(Serialize)]
pub(crate) struct Counterexample<'a> {
    steps: Vec<Step<'a>>,
    end: &'a str,
}

#[derive(Serialize)]
struct Step<'a> {
    run: Option<&'a str>,
    text: String,
    fault: Option<&'static str>,
    line: Option<usize>,
}

impl<'a> Counterexample<'a> {
    pub fn new(story: &'a Story, lines: &Lines<'_>) -> Self {
        let steps = story.events.iter().map(|event| Step {
            run: event.actor.map(|actor| story.actors[actor].as_str()),
            text: event.text.to_string(),
            fault: event.fault.map(dsbench_flows::Fault::word),
            line: event.spot.and_then(|spot| place(spot, lines)).map(|(line, _)| line),
        });
        Self { steps: steps.collect_vec(), end: &story.end }
    }
}

/// The line and the column.
pub(crate) fn place(spot: Spot, lines: &Lines<'_>) -> Option<(usize, usize)> {
    lines.place_within(&spot.field.to_string(), spot.offset)
}
