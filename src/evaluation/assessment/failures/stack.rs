//! The table of failures for a brief that names its stack: where its defaults make a row worse, and the caveats of its records.

use super::assumed::Assumption;
use super::cases::Case;
use super::{Row, judged_alone};
use crate::collect::CollectVec;
use crate::evaluation::numbers::outcome::Event;
use crate::evaluation::numbers::served::{Served, World};
use crate::evaluation::rules::conditional::{confirmed, in_words};
use crate::model::brief::Delivery;
use crate::model::brief::catalogue::stack::{Aspect, Trouble};
use crate::model::system::facts::CallView;
use crate::model::system::resolved::Simulates;
use crate::model::system::stack::{Presumed, Used, with_defaults};
use crate::model::system::{FieldRef, System};
use crate::text::phrase;

/// A smaller loss of good requests is within the error of the calculation.
const NOTABLE: f64 = 0.05;

/// Adds to each row what happens with the defaults, if that is worse.
pub(super) fn add_defaults(w: &System<'_>, cases: &[Case], rows: &mut [Row]) {
    let Some(brief) = with_defaults(w) else { return };
    let judged = confirmed(&brief, w, Simulates::Never);
    for ((row, other), case) in rows.iter_mut().zip(judged_alone(&judged.system, cases)).zip(cases) {
        let Some(part) = case.part else { continue };
        let good = |row: &Row| row.good.map_or(1.0, |[least, _]| least);
        let fails_more =
            good(&other) < good(row) - NOTABLE || other.effect.fails_requests && !row.effect.fails_requests;
        let of_calls = defaults_of_calls(w, part, &other);
        if fails_more && !of_calls.is_empty() {
            row.effect.users += &phrase!("; but if {}: {}", in_words(&of_calls), other.effect.users);
            row.effect.is_harmful = true;
            row.is_worse_by_default = true;
        }
        let of_queues = defaults_of_queues(w, part);
        let harms_more = other.harms.iter().any(|harm| !row.harms.contains(harm));
        if harms_more && other.effect.data != row.effect.data && !of_queues.is_empty() {
            row.effect.data += &phrase!("; but if {}: {}", in_words(&of_queues), other.effect.data);
            row.effect.is_harmful = true;
            row.is_worse_by_default = true;
        }
    }
}

/// Those of the calls to a failed part, and the threads of the service that runs short with them.
fn defaults_of_calls<'a>(w: &'a System<'_>, part: FieldRef, confirmed: &Row) -> Vec<&'a Presumed> {
    let short = confirmed.culprit.map(|culprit| culprit.part.name());
    let is_cause = |own: &&Presumed| match own.aspect {
        Some(Aspect::Attempts) if own.value.as_integer() == Some(1) => false,
        Some(Aspect::Timeout | Aspect::Attempts | Aspect::Pool) => {
            w.call(own.at.name()).and_then(|call| call.callee()).is_some_and(|callee| callee.at.id == part.id)
        }
        Some(Aspect::Threads | Aspect::Concurrency) => short.is_some_and(|name| **name == *own.of.by),
        _ => false,
    };
    w.presumed().iter().filter(is_cause).collect_vec()
}

/// Those of the queues whose worker, or a callee of whose worker, has failed.
fn defaults_of_queues<'a>(w: &'a System<'_>, part: FieldRef) -> Vec<&'a Presumed> {
    let is_cause = |own: &&Presumed| match own.aspect {
        Some(Aspect::Delivery) => Some(own.of.by) == part.id,
        Some(Aspect::Deliveries) => {
            w.calls_from(&own.of.by).any(|call| call.callee().is_some_and(|to| to.at.id == part.id))
        }
        _ => false,
    };
    w.presumed().iter().filter(is_cause).collect_vec()
}

/// The conditions that the components put on a row: those on its users, and those on its data.
pub(super) fn caveats(w: &System<'_>, world: &World, result: &Served) -> [Vec<Assumption>; 2] {
    let mut of_users = Vec::new();
    let mut of_data = Vec::new();
    let loses_machines = world.events.iter().any(|(event, _)| matches!(event, Event::Machines(_)));
    let has_lost_instance = |part: &FieldRef| {
        let left = w.network().part(part).map(|number| result.state.conditions[number].left);
        loses_machines && left.is_some_and(|left| left < 1.0)
    };
    let hangs = |part: &FieldRef| world.slow.iter().any(|(slow, _)| slow.id == part.id);
    for call in w.calls().filter(CallView::is_awaited) {
        let Some(callee) = call.callee() else { continue };
        let is_hanging = hangs(&callee.at);
        if !is_hanging && !has_lost_instance(&callee.at) {
            continue;
        }
        let Some(client) = call.made_with() else { continue };
        if is_hanging {
            // Otherwise a longer wait would change nothing.
            let serves_some =
                call.caller().and_then(|own| w.network().part(&own.at)).is_some_and(|own| result.good[own] > 0.5);
            if serves_some && has_weak_timeout(&call, client) {
                of_users.push(Assumption::TimeoutApplies(call.at));
            }
            of_users.extend(of_record(client, Trouble::CalleeHangs, call.at));
        } else {
            of_users.extend(of_record(client, Trouble::CalleeLosesInstance, call.at));
        }
    }
    for queue in w.queues() {
        let is_broken = w.network().part(&queue.at).is_some_and(|part| result.state.conditions[part].stop.is_some());
        let loses_worker = queue.delivery().value != Some(Delivery::AtMostOnce)
            && queue.delivery().stated()
            && queue.worker().is_some_and(|worker| has_lost_instance(&worker.at));
        if !is_broken && !loses_worker {
            continue;
        }
        let Some(runner) = queue.runner() else { continue };
        if is_broken {
            of_users.extend(of_record(runner, Trouble::BrokerFails, queue.at));
        } else {
            of_data.extend(of_record(runner, Trouble::WorkerDies, queue.at));
        }
    }
    [of_users, of_data]
}

/// Whether the component that makes a call puts a condition on the loss of an instance of its callee.
pub(super) fn has_caveat_on_instances(call: &CallView<'_>) -> bool {
    call.made_with().is_some_and(|client| of_record(client, Trouble::CalleeLosesInstance, call.at).next().is_some())
}

fn of_record(used: Used, trouble: Trouble, at: FieldRef) -> impl Iterator<Item = Assumption> {
    let own = used.component.caveats.iter().filter(move |caveat| caveat.during == trouble);
    own.map(move |caveat| Assumption::Caveat(at, caveat))
}

/// Whether the setting of a client ends fewer waits than the stated timeout says.
fn has_weak_timeout(call: &CallView<'_>, client: Used) -> bool {
    if client.is_guessed() {
        return false;
    }
    let Some(fact) = client.timeout() else { return false };
    // A provider can trickle a response. A store or a service of the brief that hangs sends nothing.
    let can_trickle = call.callee().is_some_and(|callee| callee.is_external());
    let is_stated = call.stated_timeout_ms().is_some() && call.stated().deadline().is_none();
    is_stated && (fact.by_server || fact.each_read && can_trickle)
}
