//! The path for a change of a running system: it asks about what differs, and for the measurements of its moves.

use super::facts::Known;
use super::flow::{Walk, on_path, steps_of};
use super::paths::PathOf;
use super::record::Scope;
use super::step::Step;
use crate::collect::CollectVec;
use crate::model::brief::states::{Alteration, Timeline};

pub(super) fn steps(known: &Known, walk: &Walk, path: &PathOf) -> Vec<Step> {
    let changed: Vec<String> = Timeline::new(known.brief).within(..).into_iter().map(Alteration::entity).collect_vec();
    let applies = |step: &Step| {
        let is_of_part = matches!(step.question.scope, Scope::Dataset | Scope::Call | Scope::Queue);
        let has_subject = match step.question.id {
            "Q66" => known.brief.region.len() > 1,
            // A store that stays in one region has no design across regions.
            "Q67" => {
                Timeline::new(known.brief).changes(&format!("dataset.{}.replication.placement", step.names.dataset))
            }
            // A second answer would turn the scheme of the chosen design into that of today.
            "Q22" => !super::parts::is_designed(known.brief, &step.names.dataset),
            "Q38" => known.brief.has(&format!("dataset.{}.partitioning.shards", step.names.dataset)),
            "Q29" => changed.iter().any(|part| part.starts_with("call.")),
            _ => true,
        };
        has_subject && (!is_of_part || step.members().iter().any(|one| changed.contains(&one.names.entity)))
    };
    let mut all = Vec::new();
    for question in on_path(path) {
        all.extend(steps_of(known, walk, question, "quick").into_iter().filter(applies));
        if question.id == "Q78" {
            all.extend(measurements(known));
        }
    }
    all
}

/// The questions for the fields that the verdict on the phases waits for.
pub(super) fn measurements(known: &Known) -> Vec<Step> {
    // One at a time keeps their order, which is that of the phases.
    let mut keys = std::collections::HashSet::new();
    let fields = awaited(known).into_iter().flat_map(|path| super::fields::worded(known, vec![path]));
    fields.filter(|step| keys.insert(step.key())).collect_vec()
}

fn awaited(known: &Known) -> Vec<String> {
    let all = known.missing.into_iter().flat_map(|own| own.for_promises().into_iter().flatten().chain(own.awaited()));
    let is_of_change = |path: &String| {
        path.starts_with("move.")
            || path.starts_with("phase.")
            || matches!(path.rsplit('.').next(), Some("size" | "bootstrap" | "mix"))
    };
    all.filter(|path| is_of_change(path) && !known.brief.has(path))
        .collect::<indexmap::IndexSet<_>>()
        .into_iter()
        .collect_vec()
}
