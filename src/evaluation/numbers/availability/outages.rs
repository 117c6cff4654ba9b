//! The requests that fail in the failures whose rate the brief states.

use crate::evaluation::numbers::failover::manual_failover_ms;
use crate::evaluation::numbers::needs::{Need, dependencies};
use crate::evaluation::numbers::outcome::Writes;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{Model, Served, World, healthy, served};

/// The share of all requests of a workload that such failures cost.
pub(crate) struct Outages<'a> {
    pub least: f64,
    /// If overloaded services without a bound on their queues answer nothing in time.
    pub most: f64,
    /// The failure with the largest part of it.
    pub worst: Option<FailureView<'a>>,
}

pub(crate) fn stated_outages<'a>(x: &WorkloadView<'a>) -> Outages<'a> {
    let costs =
        x.system().failures().filter_map(|failure| Some((cost(x, &failure).filter(|[_, most]| *most > 0.0)?, failure)));
    let all = costs.collect_vec();
    let [least, most] = [0, 1].map(|end| all.iter().map(|(cost, _)| cost[end]).sum::<f64>().min(1.0));
    Outages { least, most, worst: all.into_iter().max_by(|a, b| a.0[0].total_cmp(&b.0[0])).map(|(_, failure)| failure) }
}

/// The least and the most that the worst world of a failure costs.
fn cost(x: &WorkloadView<'_>, failure: &FailureView<'_>) -> Option<[f64; 2]> {
    let (w, per_ms, lasts) = (x.system(), failure.stated().rate().as_ref()?.get() / 1000.0, mean_ms(failure));
    let (mode, parts) = ((*failure.stated().mode())?, &w.network().parts);
    let is_needed = |part: usize| Model::of(w).needs(&x.at, part);
    let is_of_dependency = matches!(mode, FailureMode::DepDown | FailureMode::DepSlow);
    match failure.stated().stance() {
        Some(Stance::FailStop) if !is_of_dependency => {
            return (0..parts.len())
                .any(|part| is_needed(part) && failure.strikes(&parts[part]))
                .then_some([per_ms * lasts; 2]);
        }
        None | Some(Stance::FailStop | Stance::TolerateTransparent | Stance::TolerateDegraded) => {}
        _ => return None,
    }
    let before = *healthy(w).of(&x.at)?;
    // An overload is a multiple of the peak, while other failures meet the mean load.
    let mean = x
        .stated()
        .rate_avg()
        .zip(*x.stated().rate_peak())
        .map_or(1.0, |(mean, peak)| (mean.get() / peak.get()).min(1.0));
    let of_world = |world: World| {
        let (load, weight) = if world.load > 1.0 { (world.load, world.load / mean) } else { (mean, 1.0) };
        let result = served(w, &World { load, ..world.clone() });
        let own = result.of(&x.at)?;
        let is_open = result.state.datasets.iter().any(|d| is_needed(d.part) && !d.outcome.inputs.is_proven());
        let is_guessed = is_open || result.deciding().iter().any(|limit| !limit.harm(w, &world).trace.is_proven());
        let failing = [if is_guessed { 0.0 } else { before.good - own.good }, before.least_good - own.least_good];
        let paused = result.state.datasets.iter().filter(|d| is_needed(d.part)).filter_map(|struck| {
            let d = w.dataset(&parts[struck.part].id?)?;
            // D03 has the failovers after these.
            let is_counted =
                matches!(mode, FailureMode::NodeLoss | FailureMode::ZoneLoss) && d.availability().value.is_none();
            Some(struck.outcome.pause(&d, &mut Provenance::new()).filter(|_| !is_counted)?.mean)
        });
        let paused = paused.fold(0.0, f64::max);
        // A promotion can end the outage before the repair does. D08 has those after the loss of a machine.
        let promoted =
            until_promoted(x, failure, &result).map(|ms| if mode == FailureMode::NodeLoss { 0.0 } else { ms });
        let time = (per_ms * promoted.map_or(lasts, |ms| ms.min(lasts)) * weight).min(1.0);
        let counted = counted(x, &world, time);
        Some(failing.map(|share| (time * share - counted).max(0.0) + per_ms * paused))
    };
    let (worlds, _) = World::of(failure, &mut Provenance::new())?;
    worlds.into_iter().filter_map(of_world).reduce(|a, b| [a[0].max(b[0]), a[1].max(b[1])])
}

/// The time until requests succeed again, if they fail only at datasets that wait for a manual failover.
fn until_promoted(x: &WorkloadView<'_>, failure: &FailureView<'_>, result: &Served) -> Option<f64> {
    let w = x.system();
    let of_part = |part: usize| {
        result.state.datasets.iter().find(|own| own.part == part && own.outcome.writes == Writes::ByHand)?;
        manual_failover_ms(&w.dataset(&w.network().parts[part].id?)?, Some(failure), &mut Provenance::new())
    };
    let stopped = result.state.conditions.iter().enumerate().filter(|(_, own)| own.stop.is_some() || own.only_reads);
    let overloaded = result.utilisation.iter().enumerate().filter(|(_, busy)| **busy > Some(1.0));
    let failing = stopped.map(|(part, _)| part).chain(overloaded.map(|(part, _)| part));
    let times: Option<Vec<f64>> = failing.filter(|part| Model::of(w).needs(&x.at, *part)).map(of_part).collect();
    times?.into_iter().reduce(f64::max)
}

/// The cost of a world that the composite availability has already. The stated availability of a dependency includes its
/// outages, but counts only for the requests that call it, and only once.
fn counted(x: &WorkloadView<'_>, world: &World, time: f64) -> f64 {
    let w = x.system();
    let needs = dependencies(w, x).map(|found| found.services).unwrap_or_default();
    let of_service = |need: &Need<'_>| {
        let outages = w.failures().filter(|f| f.stated().rate().is_some() && f.names(&need.service.at)).count();
        let down = 1.0 - need.service.availability().value.map_or(0.0, Fraction::get);
        (down / outages.max(1) as f64).min(time) * need.share
    };
    needs.iter().filter(|need| world.names(&need.service.at)).map(of_service).sum()
}

/// The mean of a log-normal distribution through the stated percentiles, else the time to detect and to repair.
fn mean_ms(failure: &FailureView<'_>) -> f64 {
    /// The p99 of the standard normal distribution.
    const Z: f64 = 2.326;
    let [detect, repair] =
        [failure.stated().detect(), failure.stated().repair()].map(|time| time.map_or(0.0, Span::get));
    match failure.stated().duration().as_ref().map(|time| [time.p50, time.p99].map(|time| time.map(Span::get))) {
        Some([Some(p50), Some(p99)]) if p50 > 0.0 => detect.max(p50 * (((p99 / p50).ln() / Z).powi(2) / 2.0).exp()),
        Some([Some(one), _] | [_, Some(one)]) => detect.max(one),
        _ => detect + repair,
    }
}
