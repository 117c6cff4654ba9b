//! The instances that a service has left in one case of a failure, and their load.

use foldhash::HashSet;

use super::{Event, Harm, Survival, is_degraded};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::admitted::exceeds;
use crate::model::system::loss::{Part, utilisation_after};
use crate::text::number::whole_percent;

/// The services of our own that requests wait for; all of them where no workload says which.
pub(super) fn needed<'a>(w: &'a System<'a>) -> impl Iterator<Item = ServiceView<'a>> {
    let paths = w.workloads().filter_map(|x| dependencies(w, &x));
    let on_path: HashSet<Id> = paths.flat_map(|needs| needs.services).map(|need| *need.service.id).collect();
    let own = |s: &ServiceView<'_>| !s.is_external() && *s.stated().role() != Some(ServiceRole::Client);
    w.services().filter(own).filter(move |s| on_path.is_empty() || on_path.contains(s.id))
}

pub(super) fn count(s: &ServiceView<'_>, failure: &FailureView<'_>, event: &Event, out: &mut Survival) {
    let mut t = Provenance::new();
    let (growth, field) = match event {
        Event::Machines(lost) => (after_machines(s, *lost, &mut t), "replicas"),
        Event::Places(lost) => (after_places(s, lost, &mut t), "placement"),
        // Requests move to the instances on the side that works.
        Event::Partition(..) | Event::Isolated => return,
    };
    out.parts += 1;
    let effect = match growth {
        Some(growth) if growth.is_infinite() => Some((format!("no instance of {} is left", s.id), field)),
        Some(growth) if growth > 1.0 => overload(s, failure, growth, &mut t, out).map(|text| (text, "capacity")),
        _ => None,
    };
    let Some((text, field)) = effect else { return out.trace.extend(&t) };
    let text = format!("{}, {text}", event.opening());
    out.add(Harm { at: s.at, text, field: s.at.field(field), is_outage: true, trace: t });
}

fn after_machines(s: &ServiceView<'_>, lost: u64, t: &mut Provenance) -> Option<f64> {
    let zones = || s.zones(&mut Provenance::new()).map_or(0, |zones| zones.len() as u64);
    // A stated placement has an instance in each of its zones.
    if s.stated().replicas().is_none() && s.placement().stated() && zones() > lost {
        t.take(s.placement());
        return Some(utilisation_after(1.0, lost, zones()));
    }
    Some(utilisation_after(1.0, lost, t.require(s.replicas())?))
}

fn after_places(s: &ServiceView<'_>, lost: &[Part], t: &mut Provenance) -> Option<f64> {
    let spread = *s.stated().spread() == Some(Spread::Zones) && s.system().stated().region().len() == 1;
    if spread && s.stated().replicas().is_some() {
        t.take(s.spread());
    } else {
        t.require(s.placement())?;
    }
    t.mention(s.replicas());
    Some(s.growth_after(lost).unwrap_or(1.0))
}

/// The effect of a load that grows by a factor, if the remaining instances cannot carry it.
fn overload(
    s: &ServiceView<'_>,
    failure: &FailureView<'_>,
    growth: f64,
    t: &mut Provenance,
    out: &mut Survival,
) -> Option<String> {
    let load = s.load();
    // Without a stated rate, no load is promised.
    if s.stated().util_peak().is_none() && s.admitted().is_none_or(|load| load.proven <= 0.0) {
        return None;
    }
    let Some(now) = load.known_utilisation() else {
        if s.needs_capacity() {
            t.wait_for(s.at.field("capacity"));
        }
        return None;
    };
    t.extend(&load.inputs);
    let after = now * growth;
    if out.busiest.is_none_or(|(id, most)| (after, id.text()) > (most, s.id.text())) {
        out.busiest = Some((*s.id, after));
    }
    let sheds = s.system().shed_on(s.id).is_some_and(|shed| shed.stated().kind().is_some_and(|k| k != ShedKind::None));
    (exceeds(after, 1.0) && !(sheds && is_degraded(failure)))
        .then(|| format!("{} runs at {} of its capacity", s.id, whole_percent(after)))
}
