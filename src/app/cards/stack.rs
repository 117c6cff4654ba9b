//! The stack of a service as it is typed: behind its name in the line of parts, or in its own column.

use super::draft::Draft;
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::questions::free_text::services::place;
use crate::evaluation::questions::graph::{Edge, Graph, Kind, is_worker, names};
use crate::model::brief::catalogue::stack::{Component, ComponentKind};
use crate::model::brief::{Brief, Error, Id, to_id};
use crate::model::system::stack::is_managed;

/// The usual name of a component. An unknown one stays as it is, with a reading that says so.
fn name_of(draft: &mut Draft, typed: &str) -> Result<String, Error> {
    if let Some(known) = Component::named(typed) {
        return Ok(known.name().to_owned());
    }
    let name = to_id(typed);
    if !name.starts_with(char::is_alphabetic) {
        return Err(Error::unexpected(typed, "a name, such as django"));
    }
    let nearest = Component::nearest(typed).map(|near| format!(" Did you mean {near}?")).unwrap_or_default();
    draft.readings.push(format!("No defaults are known for {name}.{nearest}"));
    Ok(name)
}

/// Takes a list such as `Django, Celery` or `flask on gunicorn`.
pub(super) fn enter(draft: &mut Draft, service: Id, text: &str) -> Result<(), Error> {
    let mut list = text.to_lowercase();
    for separator in [" and ", " on ", " with ", "+", "/", ";"] {
        list = list.replace(separator, ",");
    }
    let mut all = indexmap::IndexSet::new();
    for typed in list.split(',').map(str::trim).filter(|typed| !typed.is_empty()) {
        let is_list =
            Component::named(typed).is_none() && typed.split(' ').all(|word| Component::named(word).is_some());
        for one in if is_list { typed.split(' ').collect_vec() } else { vec![typed] } {
            all.insert(name_of(draft, one)?);
        }
    }
    if all.is_empty() {
        return Err(Error::Empty("a name"));
    }
    set(draft, service, Vec::from_iter(all))
}

fn set(draft: &mut Draft, service: Id, names: Vec<String>) -> Result<(), Error> {
    draft.set(&format!("service.{service}.built_with"), names)?;
    if is_managed(&draft.brief, service) {
        draft.unset(&format!("service.{service}.placement"))?;
    }
    Ok(())
}

/// States what a line of parts writes behind its names. That replaces the first component, which the line shows.
pub(super) fn enter_line(draft: &mut Draft, text: &str) -> Result<(), Error> {
    for name in names(text).unwrap_or_default().into_iter().flatten().flatten() {
        let Some(typed) = &name.built_with else {
            offer_proxy(draft, &name.id);
            continue;
        };
        let Some((_, id, service)) = draft.brief.service.get_full(name.id.as_str()) else {
            return name.refuse_stack();
        };
        let id = *id;
        let mut all = service.built_with.elements().cloned().collect_vec();
        let before = all.clone();
        for (place, typed) in typed.split('+').enumerate() {
            let own = name_of(draft, typed)?;
            if place == 0 && Component::named(&own).is_none() && Component::nearest(&own).is_none() {
                draft.readings.push(format!("It stays a service; for a store, write `{id}:database`."));
            }
            if !all.contains(&own) {
                let replaced = if place == 0 { 0..all.len().min(1) } else { all.len()..all.len() };
                all.splice(replaced, [own]);
            }
        }
        if all != before {
            set(draft, id, all)?;
        }
    }
    Ok(())
}

/// `api-gateway` can be any gateway, so its name states no product.
fn offer_proxy(draft: &mut Draft, part: &str) {
    let Some(proxy) = Component::named(part).filter(|own| own.kind == ComponentKind::Proxy) else { return };
    let is_service = draft.brief.service.get(part).is_some_and(|own| own.built_with.is_none());
    if is_service && Component::of_part(part).is_none() {
        draft.readings.push(format!("For the defaults of {}, write `{part}:{}`.", proxy.title, proxy.name()));
    }
}

/// The word behind the name of a service in the line of parts.
pub(super) fn in_line(brief: &Brief, service: &str) -> Option<String> {
    let first = brief.service.get(service)?.built_with.elements().next()?;
    // Any other text could be read as a kind, or as several names.
    Component::named(first).map(|known| known.name().to_owned())
}

/// Puts a queue before each new job runner that a service calls, because `api -> sidekiq` waits for no job.
pub(super) fn add_job_queues(draft: &mut Draft, wanted: &mut Graph, now: &Graph, text: &str) {
    let typed = names(text).unwrap_or_default().into_iter().flatten().flatten().collect_vec();
    for runner in 0..wanted.nodes.len() {
        let node = wanted.nodes[runner].clone();
        let written = typed.iter().filter(|name| name.id == node.name).find_map(|name| name.built_with.as_deref());
        let is_jobs = |component: Option<&Component>| component.is_some_and(|own| own.kind == ComponentKind::Jobs);
        let is_runner = match written {
            Some(names) => is_jobs(names.split('+').next().and_then(Component::named)),
            None => is_jobs(Component::of_part(&node.name)),
        };
        if !is_runner || node.kind != Kind::Service || now.nodes.contains(&node) {
            continue;
        }
        // In `api -> celery -> worker`, the runner names its queue.
        let mut callees = wanted.edges.iter().filter(|edge| edge.from == runner).map(|edge| &wanted.nodes[edge.to]);
        let has_worker = callees.next().is_some_and(|to| to.kind == Kind::Service && is_worker(&to.name));
        if written.is_none() && has_worker && callees.next().is_none() {
            wanted.nodes[runner].kind = Kind::Queue;
            continue;
        }
        let is_call = |edge: &Edge| edge.to == runner && wanted.nodes[edge.from].kind.takes_calls();
        let calls = (0..wanted.edges.len()).filter(|number| is_call(&wanted.edges[*number])).collect_vec();
        let name = format!("{}-queue", node.name);
        if calls.is_empty() || wanted.nodes.iter().any(|other| other.name == name) {
            continue;
        }
        let queue = place(&mut wanted.nodes, &name, Kind::Queue);
        for number in calls {
            wanted.edges[number].to = queue;
        }
        wanted.edges.push(Edge { from: queue, to: runner, attempts: None });
        draft.readings.push(format!("{} takes its jobs from a queue, {name}.", node.name));
    }
}
