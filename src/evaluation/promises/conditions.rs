//! The conditions under which an open promise holds, and the shortages that break one, from the table of capacity.

use super::judge::{Evidence, Subject};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::Model;
use crate::evaluation::numbers::sizing::{Resource, Row, Subject as Measured, Weight, sizing};
use crate::evaluation::rules::{PromiseKind, TOO_SMALL};
use crate::model::system::callees::EdgeKind;
use crate::model::system::load::exceeds;

/// The conditions and the fields that an open promise names.
const NAMED: usize = 2;

/// The first part that has less than it needs in a failure, or at the peak, among those that `counts` accepts.
pub(super) fn shortage(w: &System<'_>, failure: Option<FieldRef>, counts: impl Fn(usize) -> bool) -> Option<Evidence> {
    let is_short = |row: &&Row| {
        row.is_exceeded()
            && row.relief.is_none()
            && row.resource != Resource::Threads
            && row.need_in(failure).zip(row.has).is_some_and(|(need, has)| exceeds(need, has))
            && w.network().part(&row.at).is_none_or(&counts)
    };
    let row = sizing(w).rows.iter().filter(|row| row.weight != Weight::Advice).find(is_short)?;
    let (need, has) = (row.measure.show(row.measure.at_least(row.need_in(failure)?)), row.measure.show(row.has?));
    let text = phrase!("{}: needs {need}, has {has}", row.title());
    let mut inputs = row.trace.clone();
    // Over the zones of several regions, a service would lose less with one of them.
    let mode = failure.and_then(|at| *w.failure(at.name())?.stated().mode());
    if let Some(s) = w.service(row.name()).filter(|s| s.at == row.at && !s.placement().stated())
        && mode == Some(FailureMode::ZoneLoss)
        && w.stated().region().len() > 1
    {
        inputs.wait_for(s.at.field("placement"));
    }
    Some(Evidence::Refuted { text, inputs, rule: &TOO_SMALL, entities: vec![row.at, row.field.field("")] })
}

/// The first part that gets messages without a queue, and has less than it needs in a failure. No request waits for it,
/// so the messages are lost without an error.
pub(super) fn dropped(w: &System<'_>, failure: FieldRef) -> Option<Evidence> {
    let network = w.network();
    let is_pushed = |at: &FieldRef| {
        let mut incoming = network.edges.iter().filter(|edge| network.parts[edge.to] == *at);
        at.kind == "service"
            && incoming.any(|edge| edge.kind != EdgeKind::Waits && network.parts[edge.from].kind != "queue")
    };
    let of_row = |row: &Row| {
        let (need, has) = row.need_in(Some(failure)).zip(row.has).filter(|(need, has)| exceeds(*need, *has))?;
        let (need, has) = (row.measure.show(row.measure.at_least(need)), row.measure.show(has));
        is_pushed(&row.at).then(|| Evidence::Gap(phrase!("{}: needs {need}, has {has}", row.title())))
    };
    sizing(w).rows.iter().filter(|row| row.weight != Weight::Advice && row.relief.is_none()).find_map(of_row)
}

/// The first queue that cannot hold the backlog of a failure, or that never works it off.
pub(super) fn backlog(w: &System<'_>, failure: FieldRef) -> Option<Evidence> {
    let of_row = |row: &Row| {
        if row.is_endless {
            return Some(phrase!("its consumers have no rate to spare for all of the backlog of {}", row.name()));
        }
        row.is_exceeded().then(|| phrase!("{}; {}", row.comparison(), row.because))
    };
    let mut own = sizing(w).rows.iter().filter(|row| row.resource == Resource::Backlog && row.failure == Some(failure));
    own.find_map(of_row).map(Evidence::Gap)
}

/// "holds if each instance of chat handles 225/s; state service.chat.instance_capacity", and its conditions alone.
pub(super) fn reason(w: &System<'_>, subject: &Subject, fields: &[FieldRef]) -> (Phrase, Vec<Phrase>) {
    let (mut conditions, mut is_complete) = (indexmap::IndexSet::new(), true);
    let rows: foldhash::HashMap<FieldRef, &Row> =
        sizing(w).rows.iter().rev().filter(|row| is_rate(row)).map(|row| (row.at, row)).collect();
    // The field has the unit of the condition: that of an instance, and not of the service.
    let named: indexmap::IndexSet<FieldRef> =
        fields.iter().map(|field| supplied_by(w, &rows, field).map_or(*field, |row| row.field)).collect();
    // A failure is tolerated even if the parts that no request waits for fall behind.
    let is_moot = |field: &&FieldRef| {
        subject.at.kind == "failure"
            && rows.contains_key(&field.field(""))
            && w.network().part(&field.field("")).is_some_and(|part| !Model::of(w).is_needed[part])
    };
    for field in fields.iter().filter(|field| !is_moot(field)) {
        let found = supplied_by(w, &rows, field)
            .and_then(|row| of_rate(row, subject))
            .or_else(|| of_objective(w, subject, field))
            .or_else(|| of_dataset(w, subject, field));
        is_complete &= found.is_some();
        conditions.extend(found);
    }
    // A store can get more load on each node although its requests stay the same.
    let is_raised =
        |row: &&Row| is_rate(row) && row.at.kind == "dataset" && row.need_in(Some(subject.at)) > row.need_in(None);
    let raised = sizing(w).rows.iter().filter(is_raised).filter(|_| !conditions.is_empty());
    let raised: Vec<Phrase> = raised.filter_map(|row| of_rate(row, subject)).collect_vec();
    conditions.extend(raised);
    if conditions.is_empty() {
        return (phrase!("state {}", Phrase::some_of(fields, NAMED)), Vec::new());
    }
    let more = (conditions.len() > NAMED + 1)
        .then(|| phrase!("{} more conditions hold (dsbench derive)", conditions.len() - NAMED));
    let shown = conditions.iter().take(NAMED + usize::from(more.is_none())).chain(&more);
    // Each answer about a recovery can bring up a further step, and requests that wait near the capacity hold more threads.
    let has_threads = || sizing(w).rows.iter().any(|row| row.resource == Resource::Threads && row.has.is_some());
    let is_sufficient =
        subject.kind != PromiseKind::Recovery && !(matches!(subject.at.kind, "workload" | "failure") && has_threads());
    let only = if is_complete && is_sufficient { "" } else { "only " };
    let text = phrase!("holds {only}if {}; state {}", Phrase::join(shown, "and"), Phrase::some_of(named, NAMED));
    (text, conditions.into_iter().collect_vec())
}

fn is_rate(row: &Row) -> bool {
    row.has.is_none()
        && (row.resource == Resource::Requests || row.resource == Resource::RateLimit && row.field.field == "capacity")
}

/// The row whose supply a field would state.
fn supplied_by<'a>(w: &System<'_>, rows: &foldhash::HashMap<FieldRef, &'a Row>, field: &FieldRef) -> Option<&'a Row> {
    let is_supply = matches!(field.field, "capacity" | "instance_capacity" | "util_peak")
        || field.field.starts_with("partitioning.shard_cap");
    let consumer = || Some(w.queue(&field.id.filter(|_| field.field == "rate_out")?)?.consumer()?.at);
    rows.get(&is_supply.then(|| field.field("")).or_else(consumer)?).copied()
}

fn of_rate(row: &Row, subject: &Subject) -> Option<Phrase> {
    let need = match subject.kind {
        _ if subject.at.kind == "failure" => row.need_in(Some(subject.at))?,
        PromiseKind::Load => row.need_in(None)?,
        PromiseKind::Recovery => row.need?,
        _ => return None,
    };
    // Waits grow without a bound in a service that is fully used at every peak.
    let least = row.measure.at_least(need);
    let is_full = subject.kind == PromiseKind::Load && row.at.kind == "service" && !exceeds(least, need);
    let (name, need) = (row.name(), phrase!("{}{}", if is_full { "more than " } else { "" }, row.measure.show(least)));
    Some(match row.subject {
        Measured::Each(_) => phrase!("{} of {name} handles {need}", row.subject),
        Measured::Busiest(_) => phrase!("the {} of {name} handles {need}", row.subject),
        _ => phrase!("{name} handles {need}"),
    })
}

fn of_objective(w: &System<'_>, subject: &Subject, field: &FieldRef) -> Option<Phrase> {
    let slo = w.slo(&subject.at.id.filter(|_| subject.at.kind == "slo")?)?;
    let (objective, x) = ((*slo.stated().objective())?, w.workload(slo.stated().workload().as_ref()?)?);
    match slo.sli().value? {
        Sli::Availability if field.field == "availability" => {
            let (window, parts) = (slo.window().value?.get(), &w.network().parts);
            let needed =
                (0..parts.len()).filter(|part| Model::of(w).needs(&x.at, *part)).filter_map(|part| parts[part].id);
            let names: indexmap::IndexSet<Id> = needed.collect();
            let verb = if names.len() == 1 { "is" } else { "together are" };
            Some(phrase!(
                "{} {verb} down for at most {} in {}",
                if names.len() > 4 { Phrase::some_of(&names, 3) } else { Phrase::join(&names, "and") },
                show_ms((1.0 - objective.get()) * window),
                show_ms(window)
            ))
        }
        Sli::Latency if field.field.starts_with("latency") || field.field.starts_with("service_time") => {
            let (entry, limit) = (x.stated().entry_service().as_ref()?, (*slo.stated().threshold())?);
            Some(phrase!("{entry} answers {objective} of its requests within {limit}, with all its calls"))
        }
        _ => None,
    }
}

fn of_dataset(w: &System<'_>, subject: &Subject, field: &FieldRef) -> Option<Phrase> {
    let d = w.dataset(&subject.at.id.filter(|_| subject.at.kind == "dataset")?)?;
    let target = if subject.kind == PromiseKind::Recovery { d.stated().rto() } else { d.stated().rpo() };
    let Some(Or::A(limit)) = *target else { return None };
    // The other steps of the same recovery take their part of the RTO.
    let waiting = sizing(w).rows.iter().filter(|row| row.at == d.at && row.doubt == Some(*field));
    let detect = d
        .replication()
        .stated()
        .failover()
        .as_ref()
        .and_then(|own| own.detect)
        .filter(|_| field.field.ends_with("promotion"));
    let others = waiting.filter_map(|row| row.need).reduce(f64::max).or(detect.map(Span::get)).unwrap_or(0.0);
    let left = show_ms((limit.get() - others).max(0.0));
    Some(match (subject.kind, field.field) {
        (PromiseKind::Recovery, "backup.restore_time") => phrase!("a restore takes at most {left}"),
        (PromiseKind::Recovery, "replication.failover.promotion") => {
            phrase!("promoting a replica takes at most {left}")
        }
        (PromiseKind::Recovery, "replication.failover.detect" | "replication.election_timeout") => {
            phrase!("a failover takes at most {left}")
        }
        (PromiseKind::Recovery, "detect") if others > 0.0 => phrase!("the failure is detected within {left}"),
        (PromiseKind::Recovery, "backup.off_site") => phrase!("a backup is kept outside the region"),
        (PromiseKind::Recovery, "scaling.delay") => phrase!("{} scales up within {left}", field.id?),
        (PromiseKind::NoLoss, "backup.interval") if limit.get() > 0.0 => phrase!("a backup is taken every {limit}"),
        (PromiseKind::NoLoss, "replication.async_lag.p99") if limit.get() > 0.0 => {
            phrase!("its replicas lag by at most {limit}")
        }
        _ => return None,
    })
}
