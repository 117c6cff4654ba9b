//! Holds the outcome of one case for a dataset against the stance on its failure.

use super::state::still_reads;
use super::tolerance::Trial;
use super::{Harm, Lacking, World, unnoticed_ms};
use crate::evaluation::numbers::outcome::{Event, Lack, Outcome, Writes, has_timers, pause_in_words};
use crate::evaluation::numbers::prelude::*;

pub(super) fn judge(d: &DatasetView<'_>, world: &World, outcome: &Outcome, event: &Event, trial: &mut Trial<'_>) {
    let (r, id, is_degraded, mut t) = (d.replication(), d.id, trial.is_degraded, outcome.inputs.clone());
    let out = &mut trial.out;
    let is_led = r.scheme().value.is_some_and(Scheme::is_single_leader);
    if is_led && !r.is_described() {
        return out.trace.wait_for(d.at.field("replication.n"));
    }
    match outcome.left {
        Some((left, all)) => out.keep_fewest(*id, left, all),
        None if d.is_opaque() && outcome.writes == Writes::Continue => out.hosted = Some(d.product_title()),
        None => {}
    }
    let is_cut = matches!(event, Event::Partition(..) | Event::Isolated);
    let may_stop_writes = is_degraded && d.stated().degraded_mode().is_some_and(|mode| mode != DegradedMode::Reject);
    if is_led
        && !is_degraded
        && matches!(outcome.writes, Writes::AfterFailover | Writes::ByHand | Writes::Stop { lack: Lack::Failover, .. })
    {
        t.take(r.failover_mode());
    }
    let harm = match &outcome.writes {
        Writes::Uncovered(why) => {
            out.uncovered.get_or_insert_with(|| why.clone());
            None
        }
        // A degraded service can be one that only reads.
        Writes::ByHand | Writes::Stop { lack: Lack::Failover, .. } if is_degraded => {
            out.only_reads = Some((*id, still_reads(d, outcome)));
            None
        }
        Writes::Stop { lack: Lack::Quorum, .. } if may_stop_writes && !matches!(event, Event::Places(_)) => {
            out.only_reads = Some((*id, true));
            None
        }
        Writes::Stop { text, field, .. } => Some((text.clone(), *field, !is_cut)),
        Writes::ByHand => {
            Some((phrase!("writes to {id} stop until a person promotes a replica"), "replication.failover.mode", false))
        }
        // An RTO states which interruption is accepted.
        Writes::AfterFailover
            if !is_degraded
                && d.stated().rto().is_none()
                && has_timers(d)
                && !r.can(catalogue::Ability::NoInstances) =>
        {
            let noticed =
                outcome.pause(d, &mut Provenance::new()).filter(|time| time.mean > unnoticed_ms(d.system(), &d.at));
            noticed.map(|time| (phrase!("writes to {id} stop for up to {}", show_ms(time.longest)), "rto", false))
        }
        Writes::AfterFailover
            if !is_degraded
                && d.stated().rto().is_none()
                && !has_timers(d)
                && r.fact(|fact| fact.arbiter).is_some_and(|by| by.0 == Arbiter::Provider) =>
        {
            t.wait_for(d.at.field("rto"));
            None
        }
        Writes::AfterFailover if !is_degraded => {
            let is_accepted = |ms: &f64| match d.stated().rto() {
                Some(Or::A(rto)) => *ms <= rto.get() && *ms > unnoticed_ms(d.system(), &d.at),
                _ => false,
            };
            let pause = outcome.shown_pause(d).map(|time| time.longest).filter(is_accepted);
            let pause = pause.map(|ms| (phrase!("a failover of {id} takes {}", pause_in_words(d, ms)), ms));
            out.accepted_pause = out.accepted_pause.take().into_iter().chain(pause).max_by(|a, b| a.1.total_cmp(&b.1));
            None
        }
        Writes::AfterFailover | Writes::Continue | Writes::Unknown => None,
    };
    let Some((text, field, is_outage)) = harm else { return out.trace.extend(&t) };
    // Some zone has the leader under any placement, and its loss is no milder than that of its machine.
    let is_any_zone = *trial.failure.stated().mode() == Some(FailureMode::ZoneLoss)
        && trial.failure.stated().scope().is_none()
        && r.stated().placement().is_none();
    let alone = Outcome::of(d, &Event::Machines(1));
    let mut opening = world.opening();
    if is_any_zone && matches!(outcome.writes, Writes::AfterFailover | Writes::ByHand) && alone.writes == outcome.writes
    {
        t = alone.inputs;
        if is_led {
            t.take(r.failover_mode());
        }
        opening = phrase!("without the zone of its leader");
    }
    trial.add(Harm {
        at: d.at,
        text: phrase!("{opening}, {text}"),
        field: d.at.field(field),
        lacks: if outcome.writes == Writes::AfterFailover { Lacking::Failover } else { Lacking::Availability },
        overuse: None,
        is_outage,
        is_hidden: false,
        trace: t,
    });
}
