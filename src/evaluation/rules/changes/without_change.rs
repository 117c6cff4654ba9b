//! CHG-05: an open finding is not addressed by any change.

use foldhash::HashSet;

use crate::evaluation::numbers::checks::{Standing, with_changes};
use crate::evaluation::rules::BROKEN_CHECK;
use crate::evaluation::rules::keys::key_text;
use crate::evaluation::rules::merge::{Located, decided_risk, merged_into};
use crate::evaluation::rules::prelude::*;
use crate::text::some_of;

rule!(
    "CHG-05" "finding-without-change" Info Acknowledged Review, "an open finding is not addressed by any change", topic Changes; looks_back
);

/// Findings that the message names.
const NAMED: usize = 3;

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.stated().change().is_empty() {
        return;
    }
    let changes = w.stated().change().values().flat_map(|c| c.findings.elements().map(|f| f.id.as_ref()));
    let waivers = w.stated().waiver().iter().filter_map(|v| v.finding.as_deref());
    let addressed: HashSet<&str> = changes.chain(waivers).collect();
    let before = out.so_far(rule).collect_vec();
    let open: Vec<String> = before
        .iter()
        .zip(merged_into(&before))
        .filter(|(f, merged)| merged.is_none() && f.grade().is_proven())
        .filter(|(f, _)| f.rule() != &BROKEN_CHECK || !holds_with_changes(w, f.at()))
        .filter(|(f, _)| !is_decided(w, **f))
        .map(|(f, _)| key_text(f.rule(), f.at()))
        .filter(|key| !addressed.contains(key.as_str()))
        .collect_vec();
    if open.is_empty() {
        return;
    }
    out.report(rule, &[&FieldRef::single("change", "")], Provenance::new(), |finding| {
        let named = some_of(&open, NAMED);
        finding.says(format!("no change addresses {named}")).advise("list the finding in a change, or waive it")
    });
}

fn is_decided(w: &System<'_>, finding: &dyn Located) -> bool {
    let brief = w.written();
    let key = key_text(finding.rule(), finding.at());
    decided_risk(brief, finding.rule(), finding.at()).is_some()
        || brief.dismissal.iter().any(|dismissal| names_finding(dismissal.id(), &key))
}

/// A change addresses a check by its `set`, without naming the finding.
fn holds_with_changes(w: &System<'_>, at: &[FieldRef]) -> bool {
    let changed = at.first().and_then(|check| with_changes(w)?.check(check.name()));
    changed.is_some_and(|check| check.standing == Standing::Kept)
}
