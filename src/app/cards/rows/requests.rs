//! The kinds of request at an entry, and the calls that each makes. Each kind is a workload with its own card of goals.

use super::prelude::*;
use crate::app::cards::PAGE;
use crate::model::brief::Call;
use crate::model::system::graph::made_for;
use crate::order::Order;

pub(super) fn rows(w: &System<'_>) -> Vec<Row> {
    let b = w.written();
    let entries: indexmap::IndexSet<Id> =
        b.workload.values().filter_map(|own| Some(own.entry_service.as_ref()?.id)).collect();
    let has_fork = b.service.keys().any(|id| w.calls_from(id).count() > 1);
    let rank = if has_fork { Rank::Main } else { Rank::Shown };
    let named =
        entries.iter().take(PAGE).enumerate().map(|(place, entry)| kinds(b, *entry).ranked(rank).when(place == 0));
    let has_kinds = entries.len() < b.workload.len();
    // The misses of a cache go on to its store, so the cache is asked for first.
    let mut calls: Vec<Id> = b.call.keys().copied().filter(|_| b.workload.len() > 1).collect_vec();
    calls.order_by_cached_key(|call| lookup(b, *call).is_some());
    let branches = calls.into_iter().filter_map(|call| branch(w, call));
    named.chain(branches.take(PAGE).map(|row| if has_kinds { row } else { row.ranked(Rank::Shown) })).collect_vec()
}

fn kinds(b: &Brief, entry: Id) -> Row {
    let now: Vec<Id> = b
        .workload
        .iter()
        .filter(|(_, own)| own.entry_service.as_deref() == Some(&entry))
        .map(|(id, _)| *id)
        .collect_vec();
    let question = format!("Which kinds of request to {entry} differ in their path or their goals?");
    let row = Row::new(format!("workload.{}.requests", now[0]), "Requests", question)
        .showing((now.len() > 1).then(|| listed(&now)));
    Row { default: "one kind".to_owned(), ..row }
        .owning([])
        .decisive()
        .takes("names, such as browse, buy. Each gets its own goals", move |draft, text| {
            set_kinds(draft, entry, &now, text)
        })
}

fn listed(ids: &[Id]) -> String {
    ids.iter().map(Id::text).collect_vec().join(", ")
}

/// A new name in the place of an old one keeps its goals.
fn set_kinds(draft: &mut Draft, entry: Id, now: &[Id], text: &str) -> Result<(), Error> {
    let is_one = ["onekind", "one", "1", "none", "no"].contains(&&*typed::bare(text));
    let has_load = !is_one && text.starts_with(char::is_numeric)
        || text.split([' ', '(']).skip(1).any(|word| word.starts_with(char::is_numeric));
    if has_load || text.contains(['%', ':', '>']) {
        return Err(Error::Syntax("type only the names; their paths and loads are asked next".to_owned()));
    }
    let wanted: Vec<Id> =
        if is_one { now[..1].to_vec() } else { typed::names(text)?.iter().map(|name| Id::from(&**name)).collect_vec() };
    let mut new = wanted.iter().filter(|id| !now.contains(id));
    if let Some(taken) = new.clone().find(|id| draft.brief.workload.contains_key(id)) {
        return Err(Error::malformed(taken.text(), "the requests of another entry have that name"));
    }
    for gone in now.iter().filter(|id| !wanted.contains(id)) {
        if let Some(name) = new.next() {
            draft.rename(&format!("workload.{gone}"), name)?;
        } else {
            parts::remove_workload(draft, *gone)?;
            draft.remarks.push(format!("Removed {gone} and its goals."));
        }
    }
    new.try_for_each(|id| draft.set(&format!("workload.{id}.entry_service"), entry.text()))
}

/// The kinds that make a call, where several reach its caller.
fn branch(w: &System<'_>, id: Id) -> Option<Row> {
    let (b, path) = (w.written(), format!("call.{id}.workloads"));
    let call = b.call.get(&id)?;
    let (from, (to, _)) = (call.from.as_ref()?.id, parts::target(b, call)?);
    let reaching = b.workload.keys().enumerate().filter(|(place, _)| w.graph.reaches(*place, &from));
    let kinds: Vec<Id> = reaching.map(|(_, id)| *id).collect_vec();
    (kinds.len() > 1 || call.workloads.is_some()).then_some(())?;
    let has_twin =
        b.call.values().filter(|own| own.from == call.from && parts::target(b, own) == parts::target(b, call)).count()
            > 1;
    let to = if has_twin { format!("{to} ({id})") } else { to.to_string() };
    let misses = lookup(b, id).map_or_else(String::new, |(cache, _)| format!(", also after a miss of {cache}"));
    let stated: Option<Vec<Id>> = call.workloads.as_ref().map(|all| all.iter().map(|own| own.id).collect_vec());
    let options = std::iter::once(("all", "Every kind makes this call"))
        .chain(kinds.iter().map(|own| (own.text(), "Only this kind")));
    let row = Row::new(&path, "Made by", format!("For which kinds of request does {from} call {to}{misses}?"))
        .showing(stated.map(|own| if own == kinds && own.len() > 1 { "all".to_owned() } else { listed(&own) }))
        .offers(&options.collect_vec())
        .ranked(if w.calls_from(&from).count() > 1 { Rank::Main } else { Rank::Shown })
        .in_line("paths", &format!("{from} → {to}"));
    Some(Row { default: "all".to_owned(), ..row }.takes("several, with commas", move |draft, text| {
        let is_all = ["all", "both"].contains(&&*typed::bare(text));
        let names = if is_all { kinds.iter().map(Id::to_string).collect_vec() } else { typed::names(text)? };
        if let Some(unknown) = names.iter().find(|name| !draft.brief.workload.contains_key(name.as_str())) {
            return Err(Error::unexpected(unknown, format!("one of: {}", listed(&kinds))));
        }
        draft.set(&path, names)?;
        keep_misses(&draft.brief, from, &kinds)
    }))
}

/// The cache in front of the callee of a call, with the call that asks it.
fn lookup(b: &Brief, call: Id) -> Option<(Id, &Call)> {
    let call = b.call.get(&call)?;
    let (cache, _) = b.cache.iter().find(|(id, own)| {
        own.on.as_deref() == call.from.as_deref()
            && own.store.as_deref() == call.to.as_deref()
            && call.to.as_deref() != Some(*id)
    })?;
    Some((*cache, b.call.values().find(|own| own.from == call.from && own.to.as_deref() == Some(cache))?))
}

/// Refuses a kind that asks a cache and never its store, whose misses would be no load anywhere.
fn keep_misses(b: &Brief, from: Id, kinds: &[Id]) -> Result<(), Error> {
    for (id, call) in b.call.iter().filter(|(_, call)| call.from.as_deref() == Some(&from)) {
        let Some((cache, asking)) = lookup(b, *id) else { continue };
        let reaches = |kind: &Id| {
            b.call.values().any(|own| (&own.from, &own.to) == (&call.from, &call.to) && made_for(own, kind))
        };
        if let Some(kind) = kinds.iter().find(|kind| made_for(asking, kind) && !reaches(kind)) {
            let store = call.to.as_deref().unwrap_or_default();
            return Err(Error::Syntax(format!(
                "{kind} calls {store} after a miss of {cache}; name it for {store} too"
            )));
        }
    }
    Ok(())
}
