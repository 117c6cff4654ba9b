//! CHA-06: the model check found a violation of a claim.

use super::remedy::remedies_of_size;
use crate::evaluation::model_check::claims::{Checked, Size, bounded};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::rules::prelude::*;

rule!(
    "CHA-06" "model-check-contradicts" Warn Never Data, "the model check found a violation of a claim", topic Experiments,
    headline "{part} can violate its guarantee"; looks_back
);

/// The kinds of promise whose findings can have the same cause as a violation.
fn same_cause(property: Property) -> &'static [PromiseKind] {
    use PromiseKind as K;
    match property {
        Property::NoLoss => &[K::NoLoss],
        Property::Order | Property::Exclusion | Property::OneHolder => &[K::Exclusion],
        Property::Once => &[K::Once],
        Property::TornFree => &[K::Atomicity],
        Property::NonNegative => &[K::Invariant],
        // A write that is lost is also missed by reads.
        _ => &[K::Consistency, K::NoLoss],
    }
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let violated: Vec<&Checked> = bounded(w, out.figures).claims.iter().filter(|c| c.steps().is_some()).collect_vec();
    let mut reported = Vec::new();
    for checked in &violated {
        let (at, t) = (checked.claim.at, checked.inputs(w));
        let grade = if t.is_proven() { Grade::Warning } else { Grade::Open };
        // The default times of repeats are the longest that occur, so only a stated one is reported.
        if checked.claim.property == Property::Once && grade == Grade::Open {
            continue;
        }
        let about = |other: &FieldRef| {
            let of_claim = |path: &FieldRef| (path.kind, path.id) == (other.kind, other.id);
            of_claim(&at) || checked.claim.paths.iter().any(of_claim)
        };
        if reported.contains(&at) || out.has_reported(rule, same_cause(checked.claim.property), grade, &about) {
            continue;
        }
        reported.push(at);
        out.report(rule, &[&at], t, |finding| {
            let mut own: Vec<Checked> =
                violated.iter().filter(|c| c.claim.at == at).map(|c| (*c).clone()).collect_vec();
            remedies_of_size(w.written(), &mut own, Size::Small, &|| false);
            let Some(shortest) = own.iter().min_by_key(|c| c.steps().map(<[String]>::len)) else { return finding };
            let steps = shortest.steps().unwrap_or_default().join("; ");
            let steps = crate::text::Detail(format!(": {steps}"));
            let finding =
                finding.about(phrase!("a model check refutes that it {}{steps}", shortest.claim.property.says()));
            let is_timed = checked.inputs(w).deciding().iter().any(|input| matches!(input.shown, Shown::Ms(_)));
            let finding = if is_timed {
                finding.condition("a pause or a delay outlasts the time that guards against it")
            } else {
                finding
            };
            let loses = |d: &DatasetView<'_>| at.kind == "dataset" && can_lose(d, &mut Provenance::new()).is_some();
            let advice = w.dataset(at.name()).filter(loses).and_then(|d| other_store(&d));
            with_fixes(advice.into_iter().fold(finding, Finding::advise), shortest, &own[0])
        });
    }
}

/// The findings of a deep search, one for each entity with violated claims.
pub fn counterexamples(checked: &[Checked]) -> Vec<Finding> {
    let mut out: Vec<Finding> = Vec::new();
    for first in checked.iter().filter(|c| c.steps().is_some()) {
        let at = first.claim.at;
        let own: Vec<&Checked> = checked.iter().filter(|c| c.claim.at == at && c.steps().is_some()).collect_vec();
        let shortest = own.iter().min_by_key(|c| c.steps().map(<[String]>::len));
        let Some(shortest) = shortest.filter(|_| out.iter().all(|f| f.at[0] != at)) else { continue };
        let words: Vec<&str> = own.iter().map(|c| c.claim.property.word()).collect_vec();
        let text = format!("{} violated: {}", words.join(", "), shortest.steps().unwrap_or_default().join("; "));
        let mut trace = Provenance::new();
        for c in &own {
            trace.extend(&c.claim.trace);
        }
        let finding = RULE.finding(&[&at], text, trace);
        out.push(with_fixes(finding, shortest, first));
    }
    out
}

/// Adds the fields behind the shortest counterexample, the confirmed changes, and a weaker claim.
fn with_fixes(mut finding: Finding, shortest: &Checked, first: &Checked) -> Finding {
    finding.paths.extend(&shortest.claim.paths);
    for remedy in &first.remedies {
        let says = field_names::edits_in_words(&remedy.edits);
        finding = finding.fix(1, says, remedy.edits.clone()).at_price("the model then has no violation");
    }
    if first.claim.at.sub.is_some() {
        finding = finding.set(2, "claim what the scheme provides: eventual consistency", "consistency", "eventual");
        finding.fixes.iter_mut().rev().take(1).for_each(|f| f.touches = crate::evaluation::rules::Touches::Promise);
    }
    finding.advise("change the setting involved in these steps, or the claim")
}
