//! Promises about the invariants of flows, whose evidence is the search.

use super::judge::{Evidence, Judge, Subject};
use crate::evaluation::flows::{Conclusion, bounded};
use crate::evaluation::rules::{PromiseKind, VIOLATED};
use crate::model::system::FieldRef;
use crate::text::{Authored, Detail, Phrase, phrase};

pub(super) fn invariants(judge: &mut Judge<'_>) {
    for invariant in &bounded(judge.system).invariants {
        let (at, inputs) = (invariant.at, invariant.inputs.clone());
        let evidence = match &invariant.result {
            Conclusion::Held => Evidence::Shown(invariant.evidence().into(), inputs),
            Conclusion::Proposed(why) => Evidence::Gap(phrase!("{why}; adapt them, and delete `proposed`")),
            Conclusion::Weak(why) => Evidence::Gap(why.as_str().into()),
            Conclusion::NotModelled(why) | Conclusion::Inconclusive(why) => Evidence::NoMethod(why.as_str().into()),
            Conclusion::Violated(ways) => {
                let open = ways.iter().find(|way| !judge.is_waived(&[at, way.key]));
                let text = Phrase::of(Detail(format!("violated {}", open.unwrap_or(&ways[0]).cause)));
                Evidence::Refuted { text, inputs, rule: &VIOLATED, entities: vec![at] }
            }
        };
        let subject = Subject {
            kind: PromiseKind::Invariant,
            slug: "invariant",
            at,
            text: Phrase::of(Authored(&invariant.text)),
        };
        judge.add(subject, evidence, &|finding| finding.at.first() == Some(&at));
    }
    for (id, own) in judge.system.written().invariant.iter().filter(|(_, own)| own.conditions().next().is_none()) {
        let text = Phrase::of(Authored(own.text.as_deref().unwrap_or(id).trim_end_matches('.')));
        let at = FieldRef::entity("invariant", id);
        let evidence = Evidence::NoMethod("it has no condition, such as always or once".into());
        judge.add(Subject { kind: PromiseKind::Invariant, slug: "invariant", at, text }, evidence, &|_| false);
    }
}

/// A declared mechanism is no evidence while the steps that use it violate an invariant.
pub(super) fn outranking(judge: &Judge<'_>, subject: &Subject) -> Option<Evidence> {
    let is_declared = matches!(subject.kind, PromiseKind::Once | PromiseKind::Exclusion | PromiseKind::Invariant);
    let mut about =
        bounded(judge.system).invariants.iter().filter(|own| is_declared && own.parts.contains(&subject.at));
    let violated = about.find(|own| own.ways().iter().any(|way| !judge.is_waived(&[own.at, way.key])))?;
    Some(Evidence::Gap(phrase!("the steps that use it violate {}", violated.at)))
}
