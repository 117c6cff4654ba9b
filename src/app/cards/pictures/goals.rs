//! The error budget with what takes from it, and the load of an entry.

use super::canvas::{Bar, Picture, Tone, bars, rate, time};
use crate::collect::CollectVec;
use crate::evaluation::numbers::outcome::{Event, Outcome};
use crate::model::brief::units::Quantity;
use crate::model::brief::{Id, Sli};
use crate::model::system::System;
use crate::text::number::{exact_percent, percent};

pub(super) fn budget(w: &System<'_>, workload: Id, cells: usize) -> Option<Picture> {
    let slo = w.slos().find(|slo| {
        slo.stated().workload().as_deref() == Some(&workload) && slo.sli().value == Some(Sli::Availability)
    })?;
    let (objective, window) = (slo.stated().objective().as_ref()?.get(), slo.window().value?.get());
    let budget = (1.0 - objective) * window;
    let model = crate::evaluation::numbers::served::Model::of(w);
    let at = w.workload(&workload)?.at;
    let is_needed =
        |id: &Id| w.network().parts.iter().enumerate().any(|(part, own)| own.id == Some(*id) && model.needs(&at, part));
    let failovers = w.datasets().filter(|d| is_needed(d.id)).filter_map(|d| {
        Some((format!("failover of {}", d.id), Outcome::of(&d, &Event::Machines(1)).longest_pause(&d)?))
    });
    let mut outages: Vec<(String, f64)> = failovers.take(2).collect_vec();
    outages.extend(
        w.datasets()
            .find_map(|d| Some(("one outage of the RTO".to_owned(), d.stated().rto().as_ref()?.value()?.get()))),
    );
    if outages.is_empty() {
        outages = vec![("if a failover takes".to_owned(), 60_000.0), ("if a person needs".to_owned(), 900_000.0)];
    }
    let bar = |(label, ms): (String, f64)| {
        let stretches = vec![
            (ms.min(budget), '█', Tone::Warn),
            (budget, '·', Tone::Muted),
            (ms.min(2.0 * budget), '▒', Tone::Error),
        ];
        Bar::new(label, stretches, format!("{}, {} of it", time(ms), percent(ms / budget)))
    };
    let whole = Bar::new(format!("budget of {}", time(window)), vec![(budget, '█', Tone::Good)], time(budget));
    let all = std::iter::once(whole).chain(outages.into_iter().map(bar)).collect_vec();
    Some(Picture::new(format!("Error budget at {}", exact_percent(objective)), bars(all, cells)))
}

pub(super) fn load(w: &System<'_>, workload: Id, cells: usize) -> Option<Picture> {
    let own = w.written().workload.get(&workload)?;
    let peak = own.rate_peak?.get();
    let reads = own.mix.as_ref().map(|mix| [mix.read, mix.scan].into_iter().flatten().map(Quantity::get).sum::<f64>());
    let rates = [
        ("mean", own.rate_avg.map(Quantity::get)),
        ("peak", Some(peak)),
        ("burst", own.burst.as_ref().and_then(|burst| Some(peak * burst.ratio.filter(|ratio| *ratio > 1.0)?))),
        ("peak in a year", own.growth.map(|growth| peak * (1.0 + growth.get()))),
    ];
    let bar = |(label, all): (&str, Option<f64>)| {
        let all = all?;
        let writes = reads
            .filter(|reads| *reads > 0.0 && *reads < 1.0)
            .map_or_else(String::new, |reads| format!(", {} write", rate(all * (1.0 - reads))));
        Some(Bar::new(
            label,
            vec![(all * reads.unwrap_or(1.0), '█', Tone::Accent), (all, '▒', Tone::Accent)],
            rate(all) + &writes,
        ))
    };
    Some(Picture::new(
        if reads.is_some() { "Load: █ reads, ▒ writes" } else { "Load" },
        bars(rates.into_iter().filter_map(bar).collect_vec(), cells),
    ))
}
