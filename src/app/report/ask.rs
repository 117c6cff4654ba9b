//! The report of `ask`: the next questions with a preview of each option. `questions::askuser` owns its format.

use serde::Serialize;

use crate::app::cards::Row;
use crate::collect::CollectVec;
use crate::evaluation::assessment::difference::{Delta, Difference};
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::askuser::Asked;

#[derive(Serialize)]
pub(crate) struct AskReport {
    pub questions: Vec<Asked>,
}

pub(crate) fn report(facts: &Assessment, rows: &[Row]) -> AskReport {
    let asked =
        |row: &Row| row.asked(&|label| preview(facts, row, label).unwrap_or_else(|| "No numbers change.".to_owned()));
    AskReport { questions: rows.iter().map(asked).collect_vec() }
}

/// The effect of choosing an option, in a few lines.
fn preview(facts: &Assessment, row: &Row, label: &str) -> Option<String> {
    if row.options().iter().any(|own| own.label == label && own.asks.is_some()) {
        return Some("It depends on your text.".to_owned());
    }
    let (next, mut lines) = match row.answer(facts.brief(), label) {
        Ok(answer) => (answer.brief, answer.remarks),
        Err(why) => return Some(crate::text::capital(&why.to_string())),
    };
    let difference = assessment::difference(facts, &assessment::of_own(next, facts.today()));
    lines.extend(if difference.tree.is_empty() { summary(&difference) } else { difference.tree });
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// A difference in at most ten lines: changed numbers come before new ones.
fn summary(d: &Difference) -> Vec<String> {
    let (moved, new): (Vec<_>, Vec<_>) = d.numbers.iter().partition(|n| !n.before.is_empty());
    let number = |n: &&Delta| {
        let before = if n.before.is_empty() { "new" } else { &n.before };
        format!("{} {}: {before} -> {}", n.name, n.place, if n.after.is_empty() { "gone" } else { &n.after })
    };
    let mut out: Vec<String> = moved.iter().chain(&new).take(6).map(number).collect_vec();
    let found = |sign: &str, f: &Found| format!("{sign} {}: {}", f.key, f.title);
    let rule = |f: &&Found| f.rule != crate::evaluation::rules::UNSTATED;
    out.extend(d.appear.iter().filter(rule).take(2).map(|f| found("appears", f)));
    out.extend(d.go.iter().filter(rule).take(2).map(|f| found("goes", f)));
    out
}
