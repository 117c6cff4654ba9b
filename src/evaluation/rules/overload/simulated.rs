//! The finding of a failed simulation, for the rules that report one.

use crate::evaluation::numbers::served::{Harm, World, healthy};
use crate::evaluation::rules::merge::Located;
use crate::evaluation::rules::prelude::*;
use crate::evaluation::simulation::Fault;
use crate::evaluation::simulation::evidence::Collapse;

/// Whether another rule on load or timeouts reports one of the parts of a collapse, with this grade or worse.
pub(super) fn is_explained(rule: &Rule, w: &System<'_>, out: &Out<'_>, collapse: &Collapse, grade: Grade) -> bool {
    // PRM-04 runs later, and a warning of a narrow margin would hide its error.
    if grade == Grade::Warning && overload_at_peak(w, &collapse.parts).is_some() {
        return true;
    }
    // A service stands for its calls, queues, limits and caches.
    let service = |at: &FieldRef| {
        let id = at.id?;
        match at.kind {
            "service" => w.service(&id),
            "call" => w.call(&id)?.callee(),
            "queue" => w.queue(&id)?.consumer(),
            "cache" => w.cache(&id)?.backing()?.service,
            "limiter" => w.service_behind(w.limiter(&id)?.stated().on().as_ref()?),
            "limit" => match w.limit(&id)?.calls().first() {
                Some(call) => call.callee(),
                None => w.service(w.limit(&id)?.stated().service().as_ref()?),
            },
            _ => None,
        }
    };
    let entity = |at: &FieldRef| service(at).map_or(FieldRef { sub: None, ..at.field("") }, |s| s.at);
    let store = |at: &FieldRef| Some(w.cache(&at.id.filter(|_| at.kind == "cache")?)?.backing()?.dataset?.at);
    let parts: Vec<FieldRef> = collapse.parts.iter().map(entity).collect_vec();
    let is_cause = |other: &Rule| other.breaks.contains(&PromiseKind::Load) || other.topic.is_simulated();
    let is_about = |at: &FieldRef| parts.contains(&entity(at)) || store(at).is_some_and(|d| parts.contains(&d));
    // A limiter rejects requests deliberately, so its warning stays one.
    let is_enough = |f: &dyn Located| {
        f.grade() <= grade || f.grade() == Grade::Warning && f.at().iter().any(|at| at.kind == "limiter")
    };
    out.so_far(rule).any(|f| is_enough(f) && is_cause(f.rule()) && f.at().iter().any(is_about))
}

/// The overload of one of these parts that arithmetic alone proves.
pub(super) fn overload_at_peak(w: &System<'_>, parts: &[FieldRef]) -> Option<Harm> {
    for limit in healthy(w).limits.iter().filter(|limit| limit.is_overload() && limit.is_needed) {
        if parts.contains(&w.network().parts[limit.part]) {
            let harm = limit.harm(w, &World::default());
            if harm.trace.is_proven() {
                return Some(harm);
            }
        }
    }
    None
}

/// Adds the cause to a sentence on the result, and the changes that may help.
pub(super) fn worded(finding: Finding, w: &System<'_>, result: &Phrase, fault: &Fault, collapse: &Collapse) -> Finding {
    let finding = finding.says(phrase!("{result}. {}", collapse.cause.without_full_stop()));
    with_changes(finding, w, fault, collapse)
        .advise("run `dsbench simulate` for the highest load that works, and for other changes")
}

pub(super) fn with_changes(mut finding: Finding, w: &System<'_>, fault: &Fault, collapse: &Collapse) -> Finding {
    for (weight, words, edits) in collapse.changes(w, fault) {
        finding = finding.fix(weight, phrase!("change to {words}"), edits);
    }
    finding
}
