//! The author's checks in every scenario, with the names by which a text refers to them.

use super::prelude::*;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::numbers::checks::{self, Check, Standing, Worst, with_changes, worksheet};

/// A page of the checks, the highest use first.
pub(super) fn list(call: &Call, facts: &Assessment, brief: &str) -> Outcome {
    let system = facts.system();
    let mut checks = worksheet(&system).checks.iter().collect_vec();
    assessment::ranking::by_use(&mut checks);
    let changed = with_changes(&system);
    let (rows, mut following) =
        call.page(&checks, |check| row(check, changed.and_then(|sheet| sheet.check(check.at.name()))))?;
    if following.is_empty() {
        following.push(if checks.is_empty() { write_checks(brief) } else { write_prose(brief) });
    }
    done(json!({ "checks": rows, "next": following }))
}

fn row(check: &Check, changed: Option<&Check>) -> Value {
    let today = results(check);
    let mut later = changed.map(results).unwrap_or_default();
    if later == today {
        later.clear();
    } else if let Some(changed) = changed {
        // A change can remove the whole effect of a scenario, which then has no result of its own.
        let is_gone = |own: &&checks::Outcome| changed.outcomes.iter().all(|later| later.scenario != own.scenario);
        for outcome in check.outcomes.iter().filter(is_gone).take(LISTED) {
            later.push(format!("{} is the same as @peak", tag(outcome)));
        }
    }
    compact(json!({
        "id": check.at.name().to_string(),
        "state": match &check.standing {
            Standing::Kept => "holds".to_owned(),
            Standing::Broken => "fails".to_owned(),
            Standing::Open(why) | Standing::Absent(why) => format!("open: {why}"),
        },
        "worst": check.worst.as_ref().map(|worst| worst.comparison().into_string()),
        "reached_at": check.worst.as_ref().and_then(Worst::threshold),
        "scenarios": today,
        "with_changes": later,
    }))
}

/// "@zone fails, 117% without one zone: 117 threads of 100 threads".
fn results(check: &Check) -> Vec<String> {
    let line = |result: &checks::Outcome| {
        format!("{} {}, {}", tag(result), if result.is_exceeded() { "fails" } else { "holds" }, result.line())
    };
    first(check.outcomes.iter().map(line), LISTED)
}

fn tag(result: &checks::Outcome) -> String {
    format!("@{}", result.scenario.rsplit('.').next().unwrap_or_default())
}

pub(super) fn write_checks(brief: &str) -> Value {
    next("set", json!({ "brief": brief }), "write each limit that decides the design as a check over `values`")
}

pub(super) fn write_prose(brief: &str) -> Value {
    let file = format!("docs/{}", crate::app::tasks::briefs::document_name(brief.as_ref()));
    let why = "first write your argument in this file, with {= formula} for each figure, and {holds CHECK} or {fails CHECK} in each judgement";
    next("export", json!({ "brief": brief, "into": file }), why)
}
