//! CHA-01: a tolerated failure is never tested.

use super::{ABORT, injection, steady_state};
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::required::tests_of;

rule!("CHA-01" "assumed-never-tested" Error Justified Review, "a tolerated failure is never tested", topic Untested);

/// Whether a failure affects only services of other companies, so that it cannot be injected.
fn external(w: &System<'_>, f: &FailureView<'_>) -> bool {
    let outside =
        |name: &str| name.strip_prefix("service.").and_then(|id| w.service(id)).is_some_and(|s| s.is_external());
    f.stated().scope().as_ref().is_some_and(|scope| !scope.is_empty() && scope.iter().all(|s| outside(s)))
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut tier = out.trace();
    if !matches!(tier.take(w.head().criticality()), Some(Tier::Tier0 | Tier::Tier1)) {
        return;
    }
    let tested: Vec<String> =
        w.experiments().filter_map(|e| e.stated().failure().as_ref()).flat_map(tests_of).collect_vec();
    for f in w.failures().filter(|f| !external(w, f)) {
        let mut t = tier.clone();
        let Some((mode, stance)) = out.needed(t.take(f.mode()).zip(t.take(f.stance())), rule, &f.at, &t) else {
            continue;
        };
        if !matches!(stance, Stance::TolerateTransparent | Stance::TolerateDegraded)
            || tested.iter().any(|x| x == f.id.as_ref())
        {
            continue;
        }
        out.report(rule, &[&f.at], t, |finding| {
            let (entry, inject) = injection(mode);
            let id = format!("test-{}", f.id);
            let path = format!("experiment.{id}");
            let mut edits =
                vec![Edit::set(format!("{path}.failure"), f.id.as_ref()), Edit::set(format!("{path}.inject"), inject)];
            if !entry.is_empty() {
                edits.push(Edit::set(format!("{path}.catalogue"), entry));
            }
            edits.push(Edit::set(format!("{path}.steady_state"), steady_state(w)));
            edits.push(Edit::set(format!("{path}.abort_when"), ABORT));
            let mode = mode.in_prose();
            let (outcome, says) = match stance {
                Stance::TolerateTransparent => ("survived within the objectives", "go unnoticed"),
                _ => ("survived in degraded mode", "only degrade the service"),
            };
            edits.push(Edit::set(format!("{path}.hypothesis"), format!("{mode} is {outcome}")));
            let advice =
                if entry.is_empty() { "add an experiment".to_owned() } else { format!("add an experiment: {inject}") };
            let finding = finding.about(format!("{mode} should {says}, but no experiment tests it")).fields(["stance"]);
            // Ids have at most 64 characters.
            if is_id(&id) && !w.stated().experiment().contains_key(id.as_str()) {
                finding.fix(1, advice, edits)
            } else {
                finding.advise(advice)
            }
        });
    }
}
