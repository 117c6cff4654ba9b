//! LIM-01: the need of a check exceeds its limit in some scenario, or the check cannot be calculated.

use crate::evaluation::numbers::checks::{Check, Outcome, Standing, is_mended_by, percent, with_changes, worksheet};
use crate::evaluation::rules::prelude::*;
use crate::text::{agree, listed};

rule!(
    "LIM-01" "check-is-broken" Error Justified Overload, "a check of the brief does not hold", topic OwnLimit,
    breaks [Check], headline "{check} exceeds its limit"
);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.written().check.is_empty() {
        return;
    }
    for check in &worksheet(w).checks {
        let at = [&check.at];
        let trace = check.trace.clone();
        match &check.standing {
            Standing::Broken => out.report(rule, &at, trace, |finding| broken(finding, w, check)),
            Standing::Open(why) => out.report(rule, &at, trace, |finding| {
                finding
                    .about(why)
                    .condition("its need exceeds its limit")
                    .fields(["test"])
                    .advise("state the missing values")
            }),
            Standing::Kept if check.outcomes.iter().any(Outcome::is_exceeded) => {
                out.report_at(Severity::Info, rule, &at, trace, |finding| {
                    let misses = Phrase::listed(check.other_misses().map(Outcome::usage_in_words), 3);
                    let finding = finding.about(phrase!("its use is {misses}, which is not required")).fields(["test"]);
                    finding.advise("decide whether that scenario has to be tolerated")
                });
            }
            Standing::Kept | Standing::Absent(_) => {}
        }
    }
}

fn broken(finding: Finding, w: &System<'_>, check: &Check) -> Finding {
    let Some(worst) = &check.worst else { return finding };
    let mut text = worst.comparison();
    if let Some(threshold) = worst.threshold() {
        text += &format!("; it holds up to {threshold}");
    }
    let others = check.other_misses().filter(|miss| miss.is_required && !miss.words.is_empty());
    let others = others.map(Outcome::usage_in_words).collect_vec();
    if !others.is_empty() {
        text += &phrase!("; it is also at {}", Phrase::listed(others, 3));
    }
    finding.about(text).fields(["test"]).advise(advice(w, check, &worst.outcome))
}

fn advice(w: &System<'_>, check: &Check, worst: &Outcome) -> String {
    let plain = if worst.need.is_never() {
        "raise the rate or the number that it divides by above 0".to_owned()
    } else if worst.limit.size <= 0.0 {
        format!("raise the limit to {}", worst.shown[0])
    } else {
        format!("lower the need to {}, or raise the limit to {}", worst.shown[1], worst.shown[0])
    };
    let Some(changed) = with_changes(w).and_then(|sheet| sheet.check(check.at.name())) else { return plain };
    let Some(after) = &changed.worst else { return plain };
    let usage = percent(after.outcome.usage);
    match changed.standing {
        Standing::Kept => {
            let mut names = Vec::new();
            for (id, change) in &w.written().change {
                if change.set.as_ref().is_some_and(|set| is_mended_by(w, check, set)) {
                    names.push(phrase!("\"{id}\""));
                }
            }
            let changes = format!("{} {}", agree(names.len(), "change", "changes"), listed(&names, 4));
            format!("make the {}; with all changes, its use is {usage}", changes.trim_end())
        }
        Standing::Broken if after.outcome.usage != worst.usage => {
            format!("{plain}; the stated changes are not enough ({usage})")
        }
        Standing::Broken | Standing::Open(_) | Standing::Absent(_) => plain,
    }
}
