//! OVL-02: peak load exceeds the capacity.

use super::{PLANNED, slow_consumers};
use crate::evaluation::numbers::capacity::{UtilisationCheck, beside, busiest_first};
use crate::evaluation::numbers::sizing::{Row, Subject, sizing};
use crate::evaluation::rules::partitioning::highest_safe_utilisation;
use crate::evaluation::rules::prelude::*;
use crate::model::system::totals;

rule!(
    "OVL-02" "utilisation-of-one" Error Never Overload, "peak load exceeds the capacity", topic OverCapacity, breaks [Load],
    headline "the peak load overloads {part}"
);

/// The utilisation that a fix plans for a service, with the reason where it is lower than usual.
fn planned(w: &System<'_>, s: &ServiceView<'_>) -> (f64, &'static str) {
    let most = highest_safe_utilisation(w, s).map_or(PLANNED, |most| most.min(PLANNED));
    let reserve = if most < PLANNED { ", to survive the tolerated failures" } else { "" };
    (most, reserve)
}

/// Rounds a capacity up to the same number of instances in each zone, because the fullest zone may be the one lost.
fn for_equal_zones(s: &ServiceView<'_>, capacity: f64) -> f64 {
    let (Some(each), Some((_, zones))) = (s.stated().instance_capacity(), s.spread_against(FailureMode::ZoneLoss))
    else {
        return capacity;
    };
    let step = each.get() * zones as f64;
    if step > 0.0 { (capacity / step - 1e-9).ceil() * step } else { capacity }
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    // Failed requests matter more than late messages.
    let (delaying, failing): (Vec<_>, Vec<_>) =
        busiest_first(w).partition(|s| s.admitted().is_some_and(|load| !load.awaited));
    for s in failing.into_iter().chain(delaying) {
        let mut t = out.trace();
        if let Some(rates) = beside(&s, &mut t).filter(|x| x.stated < 1.0 && x.by_rates() >= 1.0) {
            w.calls_to(s.id).filter_map(|c| c.uncounted_cache()).for_each(|field| t.wait_for(field));
            out.report(rule, &[&s.at], t, |finding| contradicted(w, &s, &rates, finding));
        } else {
            service(rule, w, &s, out);
        }
    }
    w.queues().for_each(|q| slow_consumers::check(rule, &q, out));
}

/// The calls to a provider that only consumers make. Their threads can hold a part of the peak back.
pub(super) fn from_consumers(w: &System<'_>, s: &ServiceView<'_>) -> Option<f64> {
    s.admitted().filter(|load| !load.awaited)?;
    sizing(w).rows.iter().find(|row| row.at == s.at && row.is_of_provider())?.usual
}

/// Whether a queue takes the excess of a peak whose length is stated, and drains after it.
fn is_levelled(w: &System<'_>, s: &ServiceView<'_>, capacity: f64) -> bool {
    let mut inboxes = w.queues().filter(|q| q.worker().is_some_and(|own| own.at == s.at));
    let drains = |q: QueueView<'_>| {
        let is_timed = |row: &Row| row.at == q.at && row.subject == Subject::BurstWait && row.need.is_some();
        q.is_durable() && sizing(w).rows.iter().any(is_timed)
    };
    let has_short_peaks = w
        .workloads()
        .all(|x| x.stated().burst().as_ref().is_some_and(|own| own.length.is_some() && own.ratio == Some(1.0)));
    s.only_consumes()
        && has_short_peaks
        && inboxes.all(drains)
        && w.network().part(&s.at).is_some_and(|part| served::mean_demand(w).parts[part].admitted < capacity)
}

/// A stated utilisation decides; otherwise the admitted load over the capacity, if both are stated.
fn service(rule: &'static Rule, w: &System<'_>, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    let (util, rates) = match (*s.stated().util_peak(), *s.stated().capacity()) {
        (Some(_), _) => (t.take(s.util_peak()), None),
        (None, Some(capacity)) => {
            let Some(load) = s.admitted().filter(|_| s.load_peak().is_some()) else { return };
            t.take(s.capacity());
            let share = s.working_share();
            let capacity = if share < 1.0 { Rate::base(capacity.get() * share) } else { capacity };
            // A limiter may fill the capacity exactly.
            let full = if load.limited { capacity.get() } else { capacity.get() * (1.0 - 1e-6) };
            let load = if load.proven > 0.0 {
                load.beyond(full, &mut t)
            } else {
                t.extend(&load.trace);
                Some(load.peak).filter(|peak| *peak > full)
            };
            let Some(load) = load else { return };
            let sent = from_consumers(w, s).filter(|sent| *sent < 0.999 * load);
            if sent.is_some_and(|sent| sent <= 1.001 * capacity.get()) {
                return;
            }
            let load = sent.unwrap_or(load);
            (Some((load / capacity.get()).max(1.0)), Some((load, capacity)))
        }
        _ => return,
    };
    let Some(util) = util.filter(|u| *u >= 1.0) else { return };
    let only_delays = rates.is_some_and(|(_, capacity)| is_levelled(w, s, capacity.get()));
    out.report_at(super::error_if(!only_delays), rule, &[&s.at], t, |finding| {
        let (most, why) = planned(w, s);
        let percent = show_short(most * 100.0);
        let finding = if let Some((load, capacity)) = rates {
            // The new limit is also for the calls that slow consumers hold back today.
            let wanted = s.admitted().filter(|_| s.is_external()).map_or(load, |all| all.proven.max(load));
            let need = if most < PLANNED { for_equal_zones(s, wanted / most) } else { wanted / most };
            let need = per_s_at_least(need);
            let sheds = w.shed_on(s.id).is_some();
            let effect = if sheds {
                phrase!("{}% of its requests are rejected", show_short((1.0 - capacity.get() / load) * 100.0))
            } else if s.admitted().is_some_and(|load| !load.awaited) {
                phrase!("messages pile up for as long as the peak lasts")
            } else if s.is_external() && load < 1.001 * capacity.get() {
                phrase!("it rejects any further call")
            } else if s.is_external() {
                phrase!("it rejects {}% of the calls", show_short((1.0 - capacity.get() / load) * 100.0))
            } else {
                phrase!("its queue grows until requests fail")
            };
            let working = if s.working_share() < 1.0 { " on the instances that have a partition" } else { "" };
            let finding = finding
                .says(phrase!(
                    "{} receives {}/s at the peak with a capacity of {capacity}{working}, so {effect}",
                    s.id,
                    show_short(load)
                ))
                .fields(["capacity"])
                .condition(phrase!("{} or more reach it at the peak", per_s(capacity.get())));
            let finding = super::relief::paced(finding, s, capacity.get());
            match s.partitions_for(load / most / capacity.get() * s.working_share()) {
                Some(needed) => finding.advise(phrase!(
                    "use {needed} partitions and instances for {percent}% utilisation"
                )).at_price("without partitions, more instances stay idle"),
                None => finding.set(
                    1,
                    if s.is_external() {
                        phrase!("agree on a limit of {need} with {}, for {percent}% utilisation, and until then send it at most {capacity}", s.id)
                    } else if let Some(instances) = totals::instances_after(w.written(), &set(&s.at, "capacity", &*need)) {
                        phrase!("run {instances} instances, for {percent}% utilisation{why}")
                    } else {
                        phrase!("provide capacity for {percent}% utilisation{why}: {need}")
                    },
                    "capacity",
                    need,
                ),
            }
        } else {
            finding
                .says(phrase!(
                    "{} has a peak utilisation of {}%, so its queue grows until requests fail",
                    s.id,
                    show_short(util * 100.0)
                ))
                .fields(["util_peak"])
                .set(1, phrase!("add capacity until peak utilisation is {percent}%{why}"), "util_peak", most)
        };
        if s.is_external() {
            return finding.advise(phrase!("ask {} for a higher limit, or send the urgent calls first", s.id));
        }
        finding.advise("shed the lowest priority first")
    });
}

/// A stated utilisation that is too low for the stated rates.
fn contradicted(w: &System<'_>, s: &ServiceView<'_>, rates: &UtilisationCheck, finding: Finding) -> Finding {
    let (arrive, capacity) = (show_short(rates.arrivals), show_short(rates.capacity));
    let (most, why) = planned(w, s);
    let (need, percent) = (per_s_at_least(rates.arrivals / most), show_short(most * 100.0));
    let mut finding = finding
        .says(phrase!(
            "{}: peak utilisation is stated as {}%, but {arrive}/s with a capacity of {capacity}/s are {}%",
            s.id,
            show_short(rates.stated * 100.0),
            show_short(rates.by_rates() * 100.0)
        ))
        .condition(format!("{capacity}/s or more reach it at the peak"))
        .because(s.at.field("util_peak"))
        .because(s.at.field("capacity"))
        .fix(
            1,
            format!("remove the stated utilisation, and provide capacity for {percent}% utilisation{why}: {need}"),
            vec![Edit::unset(s.at.field("util_peak").to_string()), set(&s.at, "capacity", need)],
        );
    if rates.stated > 0.0 {
        let meant = per_s_at_least(rates.arrivals / rates.stated);
        finding = finding.fix(
            1,
            format!("if the utilisation was measured at {arrive}/s, state a capacity of {meant}"),
            vec![set(&s.at, "capacity", meant)],
        );
    }
    finding.advise("remove the stated utilisation if the rates are correct").at_price("otherwise correct the rates")
}
