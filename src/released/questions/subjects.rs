//! The entities that a question is asked about, and which of them share one answer on the quick path.

use crate::collect::CollectVec;
use crate::model::brief::{Brief, Id};
use crate::model::system::hazards;

use super::{
    condition::Facts,
    facts::Known,
    names::{MAIN, Names, proposed},
    record::{Question, Scope},
    step::{State, Step},
};
use crate::order::Order;

/// The most entities that one question of the quick path looks at.
const MOST: usize = 24;

/// The entities that a hazard of the graph marks; `None` for a scope that covers a whole table.
pub(super) fn marked(brief: &Brief, scope: Scope) -> Option<Vec<String>> {
    let ids: Vec<Id> = match scope {
        Scope::Provider => hazards::provider_calls(brief),
        Scope::Effect => hazards::repeated_effects(brief).iter().map(|effect| effect.call).collect_vec(),
        Scope::Publisher => hazards::publishers(brief).iter().map(|publisher| publisher.service).collect_vec(),
        Scope::SharedDataset => hazards::shared_datasets(brief).iter().map(|(dataset, _)| *dataset).collect_vec(),
        Scope::Cache => brief.cache.iter().filter(|(_, cache)| cache.store.is_some()).map(|(id, _)| *id).collect_vec(),
        _ => return None,
    };
    Some(ids.iter().map(ToString::to_string).collect_vec())
}

/// The entities a question is repeated for; the one it would create where there is none.
pub(super) fn subjects(known: &Known, question: &Question, quick: bool) -> Vec<Names> {
    let (first, scope) = (Names::first(known.brief), question.scope);
    let each = |table: &str, scope: Scope| {
        let mut ids = marked(known.brief, scope).unwrap_or_else(|| {
            let ids = known.ids(table);
            if ids.is_empty() { vec![proposed(known.brief, table)] } else { ids }
        });
        if quick {
            if scope == Scope::Dataset {
                // Records come before copies, and written data before the data that a cache shows to be mostly read.
                let cached = |id: &str| {
                    known.brief.cache.values().any(|c| c.store.as_ref().is_some_and(|store| *store.id == *id))
                };
                ids.order_by_cached_key(|id| {
                    (!known.brief.dataset.get(id.as_str()).is_some_and(hazards::is_record), cached(id))
                });
            }
            // The kinds of request get their rates from one question about their shares.
            ids.truncate(if question.id == "Q05" || question.scope == Scope::Operation { 1 } else { MOST });
        }
        ids.iter().map(|id| first.about(scope, id)).collect_vec()
    };
    match scope {
        Scope::Brief => vec![first],
        Scope::Operation => {
            let mut out = Vec::new();
            for names in each("dataset", Scope::Dataset) {
                let mut ids = known.ids(&format!("dataset.{}.operation", names.dataset));
                if ids.is_empty() {
                    ids.push(MAIN.into());
                } else if quick {
                    ids = vec!["*".into()];
                }
                out.extend(ids.iter().map(|id| names.about(scope, id)));
            }
            out
        }
        scope => each(scope.table(), scope),
    }
}

/// Joins the steps of one question that are about alike entities: the same product, options, recommendation and answer.
pub(super) fn joined(known: &Known, steps: Vec<Step>) -> Vec<Step> {
    // Each dataset has its own designs, and finding them is too slow for a list of steps.
    let joins = |step: &Step| {
        matches!(step.question.scope, Scope::Workload | Scope::Dataset | Scope::Call) && !step.question.offers_designs()
    };
    if steps.len() < 2 || !steps.iter().all(joins) {
        return steps;
    }
    let likeness = |step: &Step| {
        let scope = step.question.scope;
        // The answers about a partition, reads and a failover follow from the scheme, whatever the product.
        let by_product = scope == Scope::Dataset && !["Q18", "Q24", "Q25", "Q68"].contains(&step.question.id);
        let product = known.brief.dataset.get(step.names.id(scope)).filter(|_| by_product).map(|d| d.product);
        let call = known.brief.call.get(step.names.id(scope)).filter(|_| scope == Scope::Call).map(hazards::is_awaited);
        let answer = if step.state == State::Answered { step.shown_answer(known) } else { String::new() };
        (product, call, step.set.map(|set| set.name), step.recommended(known), step.state.clone(), answer)
    };
    let mut groups: Vec<(_, Step)> = Vec::new();
    for step in steps {
        let like = likeness(&step);
        match groups.iter_mut().find(|(other, _)| *other == like) {
            Some((_, first)) => first.names.also.push(step.names.id(step.question.scope).to_owned()),
            None => groups.push((like, step)),
        }
    }
    groups.into_iter().map(|(_, step)| step).collect_vec()
}
