//! The report of `ask`: the next questions with a preview of each option. `questions::askuser` owns its format.

use serde::Serialize;

use crate::evaluation::assessment::difference::{Delta, Difference};
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::askuser::Asked;
use crate::evaluation::questions::{Choice, Given, Known, Step, Walk, answer};
use crate::model::brief::Date;

#[derive(Serialize)]
pub(crate) struct AskReport {
    pub questions: Vec<Asked>,
}

pub(crate) fn report(known: &Known<'_>, walk: &Walk, facts: &Assessment, steps: &[&Step], today: Date) -> AskReport {
    let preview = |step: &Step, choice: &'static Choice| preview(known, walk, facts, step, choice, today);
    AskReport { questions: steps.iter().map(|step| Asked::new(known, step, Some(&preview))).collect() }
}

/// The effect of choosing an option, in a few lines.
fn preview(
    known: &Known<'_>,
    walk: &Walk,
    facts: &Assessment,
    step: &Step,
    choice: &'static Choice,
    today: Date,
) -> Option<String> {
    let given = Given::labels(&[choice.label]);
    let edits = answer(known, walk, step, &given).ok()?.edits;
    let next = crate::model::brief::with_edits(known.brief, &edits).ok()?;
    let difference = assessment::difference(facts, &assessment::of(&next, Some(today)));
    let lines = if difference.tree.is_empty() { summary(&difference) } else { difference.tree };
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// A difference in at most ten lines: changed numbers come before new ones.
fn summary(d: &Difference) -> Vec<String> {
    let (moved, new): (Vec<_>, Vec<_>) = d.numbers.iter().partition(|n| !n.before.is_empty());
    let number = |n: &&Delta| {
        let before = if n.before.is_empty() { "new" } else { &n.before };
        format!("{} {}: {before} -> {}", n.name, n.place, if n.after.is_empty() { "gone" } else { &n.after })
    };
    let mut out: Vec<String> = moved.iter().chain(&new).take(6).map(number).collect();
    let found = |sign: &str, f: &Found| format!("{sign} {}: {}", f.key, f.title);
    let rule = |f: &&Found| f.rule != crate::evaluation::rules::UNSTATED;
    out.extend(d.appear.iter().filter(rule).take(2).map(|f| found("appears", f)));
    out.extend(d.go.iter().filter(rule).take(2).map(|f| found("goes", f)));
    out
}
