//! The states inside a phase: its parts change in any order, members change one by one, and two versions of a flow overlap.

use indexmap::IndexMap;

use super::alterations::{Alteration, Timeline};
use super::projection::{Orphan, write};
use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit, Id, Maintenance, Reconfig, Replication};
use crate::text::{Named, Path, Phrase, phrase};

#[derive(Debug)]
pub(crate) struct Halfway {
    pub brief: Brief,
    /// "while only workload.site has changed".
    pub words: Phrase,
    pub orphans: Vec<Orphan>,
    /// The dataset whose members change.
    pub group: Option<Id>,
}

impl Timeline<'_> {
    /// Of all orders, it takes those in which one part is the first or the last to change.
    pub fn halfway(&self, place: usize, before: &Brief, after: &Brief) -> Vec<Halfway> {
        let mut parts = IndexMap::<String, Vec<&Alteration>>::new();
        let own = self.within(place..=place);
        // The search of a move covers its instances, so it counts as done here.
        let (moves, others): (Vec<_>, Vec<_>) = own.into_iter().partition(|one| matches!(one, Alteration::Move(..)));
        for one in others {
            parts.entry(one.entity()).or_default().push(one);
        }
        let firsts = parts.keys().filter(|_| parts.len() > 1).map(|part| (part, true));
        let lasts = parts.keys().filter(|_| parts.len() > 2).map(|part| (part, false));
        let in_any_order = firsts.chain(lasts).map(|(part, is_first)| {
            let some =
                parts.iter().filter(|(other, _)| (*other == part) == is_first).flat_map(|(_, all)| all.iter().copied());
            let (brief, orphans) = self.state(&[self.within(..place), moves.clone(), some.collect_vec()].concat());
            let words = if is_first {
                phrase!("while only {} has changed", Path(part))
            } else {
                phrase!("while {} has not changed yet", Path(part))
            };
            Halfway { brief, words, orphans, group: None }
        });
        in_any_order.chain(members(before, after)).chain(both_versions(before, after)).collect_vec()
    }
}

fn both_versions(before: &Brief, after: &Brief) -> Vec<Halfway> {
    let changed =
        || after.flow.iter().filter(|(id, new)| before.flow.get(id).is_some_and(|old| old.steps != new.steps));
    // Invariants read the replies under the name of the flow, so each version has that name once.
    let mixed = [(before, after, "new"), (after, before, "old")].map(|(named, other, word)| {
        changed().next()?;
        let mut brief = after.clone();
        for (id, _) in changed() {
            *brief.flow.get_mut(id)? = named.flow.get(id)?.clone();
            brief.flow.insert(Id::from(format!("{id}-{word}").as_str()), other.flow.get(id)?.clone());
        }
        Some(Halfway {
            brief,
            words: phrase!("while old and new instances run together"),
            orphans: Vec::new(),
            group: None,
        })
    });
    mixed.into_iter().flatten().collect_vec()
}

/// The zone of each voter, dealt out in turn.
fn voters(brief: &Brief, replication: &Replication) -> Option<Vec<String>> {
    let all = brief.region.iter().flat_map(|(region, own)| own.zone.keys().map(move |zone| format!("{region}/{zone}")));
    let matching = |pattern: &str| {
        all.clone()
            .filter(|zone| {
                zone == pattern
                    || pattern.contains('*') && zone.starts_with(pattern.split('*').next().unwrap_or_default())
            })
            .collect_vec()
    };
    let zones: Vec<String> = replication.placement.as_ref()?.iter().flat_map(|pattern| matching(pattern)).collect_vec();
    let count = replication
        .voters
        .map(|voters| voters as usize)
        .or(replication.scheme.filter(|scheme| scheme.is_consensus()).map(|_| zones.len()))?;
    Some(zones.into_iter().cycle().take(count).collect_vec())
}

/// The configurations between two sets of voters, unless joint consensus skips them.
pub(crate) fn members(before: &Brief, after: &Brief) -> Vec<Halfway> {
    let mut all = Vec::new();
    for (id, new) in after.dataset.iter().filter_map(|(id, own)| Some((*id, own.replication.as_ref()?))) {
        let old = before
            .dataset
            .get(&id)
            .and_then(|own| own.replication.as_ref())
            .filter(|_| new.reconfig != Some(Reconfig::Joint));
        let Some((mut now, mut joining)) = old.and_then(|old| voters(before, old)).zip(voters(after, new)) else {
            continue;
        };
        let mut leaving = now.clone();
        leaving
            .retain(|zone| joining.iter().position(|other| other == zone).map(|place| joining.remove(place)).is_none());
        let mut adds = new.maintenance != Some(Maintenance::RemoveFirst);
        while joining.len() + leaving.len() > 1 {
            match leaving.pop_if(|_| !adds || joining.is_empty()) {
                Some(zone) => drop(now.iter().position(|other| *other == zone).map(|place| now.remove(place))),
                None => now.push(joining.remove(0)),
            }
            adds = !adds;
            let (mut brief, at) = (after.clone(), format!("dataset.{id}.replication"));
            write(
                &mut brief,
                [
                    Edit::set(format!("{at}.voters"), now.len() as i64),
                    Edit::set(format!("{at}.placement"), now.clone()),
                ],
            );
            all.push(Halfway {
                brief,
                words: phrase!("while {id} has its voters in {}", Phrase::join(now.iter().map(Named), "and")),
                orphans: Vec::new(),
                group: Some(id),
            });
        }
    }
    all
}
