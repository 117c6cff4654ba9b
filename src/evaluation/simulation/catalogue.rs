//! The faults that fit a part, and those that a brief asks for.

use dsbench_simulation::model::NEVER;

use super::build::Design;
use super::effects::disturbances;
use super::fault::{Fault, Kind, Target, failover_ms};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{FailureMode, Or, ServiceRole, Stance};
use crate::model::system::facts::{CallView, FailureView, ServiceView};
use crate::model::system::{FieldRef, System};
use crate::text::{agree, some_of};

/// A stated failure is cut to this length, ms: by then queues and breakers have reached the state that they keep.
const LONGEST_FAILURE: f64 = 60_000.0;

/// The faults that can strike a part such as `service.orders` or `zone.eu/a`, the most useful first.
pub fn faults_for(w: &System<'_>, part: &str) -> Vec<Fault> {
    use Kind as K;
    let Some((table, id)) = part.split_once('.') else { return Vec::new() };
    let on = |kinds: &[Kind], id: &str| kinds.iter().map(|kind| Fault::new(w, *kind, Some(id))).collect_vec();
    let mut faults = match table {
        "service" => {
            let Some(s) = w.service(id) else { return Vec::new() };
            let mut all = Vec::new();
            if s.role().value != Some(ServiceRole::Client) {
                all = on(&[K::Capacity, K::Slow, K::Errors, K::Refuses, K::Silent], id);
                all.extend(s.replicas().value.filter(|n| *n > 1).map(|_| Fault::new(w, K::Instance, Some(id))));
            }
            let entering = w.workloads().filter(|x| x.entry_service().value.is_some_and(|entry| entry.id == *s.id));
            all.extend(entering.map(|x| Fault::new(w, K::Load, Some(x.id))));
            all
        }
        "call" => {
            let callee = w.call(id).and_then(|c| c.callee());
            let of_callee = callee.map(|s| on(&[K::Capacity, K::Slow, K::Errors, K::Refuses, K::Silent], s.id));
            let herd = w.call(id).and_then(|c| *c.stated().clients()).map(|_| Fault::reconnect(w, id));
            of_callee.into_iter().flatten().chain(herd).collect_vec()
        }
        "queue" => {
            let name = if w.service(id).is_some() { part } else { id };
            [on(&[K::Capacity, K::Slow, K::Errors], id), on(&[K::Refuses], name)].concat()
        }
        "cache" => on(&[K::Cold], id),
        "workload" => on(&[K::Load], id),
        "dataset" => {
            let name = w.written().callee_name(table, id);
            [on(&[K::Leader], id), on(&[K::Capacity, K::Slow, K::Refuses], &name)].concat()
        }
        "zone" => on(&[K::Zone], id),
        "region" => on(&[K::Region], id),
        _ => Vec::new(),
    };
    let Ok(design) = Design::new(w) else { return Vec::new() };
    faults.retain(|fault| disturbances(w, &design, fault).is_ok());
    faults
}

/// A fault that a brief asks for.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Listed {
    pub fault: Fault,
    /// The failures of the brief that it stands for.
    pub failures: Vec<FieldRef>,
}

/// An outage of each part, and the failures, bursts and herds of the brief. Some may strike nothing that receives requests.
pub(super) fn listed(w: &System<'_>, design: &Design) -> Vec<Listed> {
    let services = Target::Service.names(w);
    let servers: Vec<&String> = services
        .iter()
        .filter(|id| w.node(id).is_some_and(|s| s.role().value != Some(ServiceRole::Client)))
        .collect_vec();
    let is_retried = design.model.calls.iter().any(|call| call.attempts > 1);
    // An outage that ends before the timeouts do causes no retry.
    let outage = |id: &&String| {
        let calls = design.stations_named(id).into_iter().flat_map(|station| design.calls_to(station));
        let timeouts = calls.map(|call| &design.model.calls[call]).filter(|call| call.timeout < NEVER);
        let fault = Fault::new(w, Kind::Capacity, Some(id));
        let longest =
            timeouts.map(|call| 2.0 * call.timeout as f64 / 1e6).filter(|_| is_retried).fold(fault.length_ms, f64::max);
        Fault { length_ms: longest.min(2.0 * LONGEST_FAILURE), ..fault }
    };
    let mut own: Vec<Fault> = servers.iter().map(outage).collect_vec();
    let unnamed = design.stations.iter().filter(|part| part.service.is_none()).filter_map(|part| part.queue);
    own.extend(unnamed.map(|queue| Fault::new(w, Kind::Capacity, Some(&queue))));
    own.extend(w.caches().map(|c| Fault::new(w, Kind::Cold, Some(c.id))));
    for x in w.workloads().filter(|x| x.stated().burst().is_some()) {
        let burst = x.burst_ratio().value.zip(x.burst_length().value);
        own.extend(burst.map(|(ratio, length)| Fault {
            amount: ratio,
            length_ms: length.get().min(LONGEST_FAILURE),
            ..Fault::new(w, Kind::Load, Some(x.id))
        }));
    }
    let has_herd = |c: &CallView<'_>| {
        let stated = c.stated();
        let causes = stated.herd_causes().as_ref().map(|causes| !causes.is_empty());
        stated.clients().is_some() && causes.unwrap_or(stated.reconnect_spread().is_some())
    };
    let herds = w.calls().filter(has_herd).map(|c| Fault::reconnect(w, c.id));
    // A long spread is cut short, with the clients that fall into it.
    own.extend(herds.map(|herd| {
        let share = (LONGEST_FAILURE / herd.length_ms).min(1.0);
        Fault { amount: (herd.amount * share).ceil(), length_ms: herd.length_ms * share, ..herd }
    }));
    let mut all: Vec<Listed> = own.into_iter().map(|fault| Listed { fault, failures: Vec::new() }).collect_vec();
    for failure in w.failures().filter(|f| f.stance().value != Some(Stance::OutOfScope)) {
        for fault in of_failure(w, &failure, &servers) {
            match all.iter_mut().find(|known| known.fault == fault) {
                Some(known) => known.failures.push(failure.at),
                None => all.push(Listed { fault, failures: vec![failure.at] }),
            }
        }
    }
    all
}

/// The failures of the brief, an outage of each part, and notes on the failures that cannot be simulated.
pub fn default_faults(w: &System<'_>) -> (Vec<Fault>, Vec<String>) {
    let Ok(design) = Design::new(w) else { return (Vec::new(), Vec::new()) };
    let mut all = listed(w, &design);
    // A verdict leaves these out: without a call, the brief says nothing about the timeout of a dataset.
    let listed_only = w.datasets().filter(|d| w.node(d.id).is_none() && w.queue(d.id).is_none() && !d.is_cache());
    all.extend(listed_only.map(|d| Listed { fault: Fault::new(w, Kind::Capacity, Some(d.id)), failures: Vec::new() }));
    all.retain(|one| disturbances(w, &design, &one.fault).is_ok());
    let failures = w.failures().filter(|f| f.stance().value != Some(Stance::OutOfScope)).map(|f| f.at);
    let left_out = failures.filter(|at| !all.iter().any(|one| one.failures.contains(at))).collect_vec();
    let verb = agree(left_out.len(), "is", "are");
    let note =
        (!left_out.is_empty()).then(|| format!("{} {verb} not simulated: no fault fits.", some_of(&left_out, 4)));
    (all.into_iter().map(|one| one.fault).collect_vec(), note.into_iter().collect_vec())
}

/// The faults that stand for a failure of the brief. `servers` are the services, the busiest first.
fn of_failure(w: &System<'_>, f: &FailureView<'_>, servers: &[&String]) -> Vec<Fault> {
    use FailureMode as M;
    let scope = f.scope().value;
    let named = |table: &str| -> Vec<String> {
        let ids = scope.elements().filter_map(|name| name.strip_prefix(table)?.strip_prefix('.'));
        ids.map(str::to_owned).collect_vec()
    };
    let new = |kind: Kind, on: Option<&str>| {
        let fault = Fault::new(w, kind, on);
        let stated =
            f.duration_p50().value.filter(|_| kind != Kind::Leader).map(|span| span.get().min(LONGEST_FAILURE));
        Fault { length_ms: stated.unwrap_or(fault.length_ms), ..fault }
    };
    // A failure without a scope strikes the busiest service.
    let services = |kind: Kind| -> Vec<Fault> {
        if scope.is_none() {
            let fits = |id: &&&String| {
                kind != Kind::Instance || w.service(id).is_some_and(|s| s.replicas().stated() && !s.is_external())
            };
            return servers.iter().find(fits).map(|id| new(kind, Some(id))).into_iter().collect_vec();
        }
        let datasets = named("dataset");
        let holds = |id: &&&String| {
            let holds = |s: ServiceView<'_>| {
                let mut held = s.stated().datasets().elements().filter(|d| !s.calls_dataset(d.id));
                held.any(|d| datasets.iter().any(|name| name == d.id.text()))
            };
            kind != Kind::Instance && w.node(id).is_some_and(holds)
        };
        let holders = servers.iter().filter(holds).map(ToString::to_string);
        named("service").into_iter().chain(holders).map(|id| new(kind, Some(&id))).collect_vec()
    };
    let magnitude = f.factor();
    let with = |faults: Vec<Fault>, amount: Option<f64>| -> Vec<Fault> {
        faults.into_iter().map(|fault| Fault { amount: amount.unwrap_or(fault.amount), ..fault }).collect_vec()
    };
    let factor = magnitude.filter(|x| *x > 1.0).map(|x| x.min(1000.0));
    // A time as the magnitude of a slowdown is the delay of each request.
    let delayed = |fault: Fault| {
        let ms = w.node(fault.part().0).and_then(|s| s.held()).map(|held| held.ms);
        let delay = f.stated().magnitude().as_ref().and_then(Or::value).zip(ms);
        let factor = delay.map(|(delay, ms)| crate::text::number::significant((1.0 + delay.get() / ms).min(1000.0)));
        Fault { amount: factor.unwrap_or(fault.amount), ..fault }
    };
    let zones = w.zones_of(
        &scope.elements().filter(|s| s.contains('/')).map(|s| crate::model::brief::refs::Ref::new(s)).collect_vec(),
    );
    match f.mode().value {
        Some(M::ProcessCrash | M::OsCrash | M::PowerLoss | M::NodeLoss) => {
            let led = w.datasets().filter(|d| f.is_expected_of(&d.at) && failover_ms(w, d.id).is_some());
            led.map(|d| new(Kind::Leader, Some(d.id))).chain(services(Kind::Instance)).collect_vec()
        }
        Some(M::ZoneLoss) => {
            let all = if zones.is_empty() {
                Target::Zone.names(w)
            } else {
                zones.iter().map(ToString::to_string).collect_vec()
            };
            all.iter().map(|zone| new(Kind::Zone, Some(zone))).collect_vec()
        }
        Some(M::RegionLoss) => {
            let is_struck = |region: &&String| {
                zones.is_empty()
                    || zones.iter().any(|zone| crate::model::system::facts::region_of(zone) == region.as_str())
            };
            Target::Region.names(w).iter().filter(is_struck).map(|region| new(Kind::Region, Some(region))).collect_vec()
        }
        Some(M::DepDown | M::DnsFail) => {
            let name = |id: String| if w.service(&id).is_some() { format!("queue.{id}") } else { id };
            let queues = named("queue").into_iter().map(|id| new(Kind::Refuses, Some(&name(id))));
            services(Kind::Refuses).into_iter().chain(queues).collect_vec()
        }
        Some(M::DepSlow | M::LinkSlow) => with(services(Kind::Slow), factor).into_iter().map(delayed).collect_vec(),
        Some(M::ProcessPause | M::DiskStall) => services(Kind::Capacity),
        Some(M::PartitionFull) => services(Kind::Silent),
        Some(M::MsgLoss) => with(services(Kind::Silent), magnitude.filter(|x| *x <= 1.0).or(Some(0.05))),
        Some(M::Overload) => with(vec![new(Kind::Load, None)], factor),
        _ => Vec::new(),
    }
}
