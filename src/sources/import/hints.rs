//! Calls that the files only hint at. A hint closes no cycle: it becomes a question instead.

use std::collections::HashSet;

use super::join::{Call, System};
use super::resources::{Remark, RemarkKind, Resources};
use crate::collect::CollectVec;
use crate::model::brief::to_id;
use crate::text::some_of;

/// The ends of a call, as positions of services.
pub(super) type Ends = (usize, usize);

/// Whether each service reaches `to`, given the callers of each.
fn reaching(to: usize, callers: &[Vec<usize>]) -> Vec<bool> {
    let (mut seen, mut open) = (vec![false; callers.len()], vec![to]);
    while let Some(next) = open.pop() {
        if !std::mem::replace(&mut seen[next], true) {
            open.extend(&callers[next]);
        }
    }
    seen
}

/// Removes the hints that lie on a cycle, and asks about them. Those from an entry inwards stay, because that is the
/// direction of requests.
pub(super) fn break_cycles(found: &Resources, system: &mut System, hints: &HashSet<Ends>) -> Option<Remark> {
    let mut all = vec![Vec::new(); system.services.len()];
    let mut stated = all.clone();
    for call in &system.calls {
        all[call.to].push(call.from);
        stated[call.to].extend((!hints.contains(&(call.from, call.to))).then_some(call.from));
    }
    let entries: HashSet<usize> = found.entries.iter().filter_map(|entry| system.party(&entry.to)).collect();
    let mut closing = HashSet::new();
    for from in hints.iter().map(|(from, _)| *from).collect::<HashSet<_>>() {
        let (by_any, by_stated) = (reaching(from, &all), reaching(from, &stated));
        let is_inward = |to: usize| entries.contains(&from) && !entries.contains(&to) && !by_stated[to];
        let back = (0..all.len()).filter(|to| by_any[*to] && !is_inward(*to));
        closing.extend(back.map(|to| (from, to)).filter(|ends| hints.contains(ends)));
    }
    let removed: Vec<Call> = system.calls.extract_if(.., |call| closing.contains(&(call.from, call.to))).collect_vec();
    let first = removed.first()?;
    let (from, to) = (&system.services[first.from].id, &system.services[first.to].id);
    let question = format!("Does {from} call {to}?");
    Some(Remark {
        kind: RemarkKind::Unclear,
        what: some_of(removed.iter().map(|call| &call.id), 2),
        text: format!("the files only hint at such a call, and it would close a cycle. {question}"),
        question: Some((format!("call.{}.to", to_id(&first.id)), question)),
    })
}
