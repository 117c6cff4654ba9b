//! The writes that a failover or a restore loses, against the RPO.

use super::Step;
use super::cases::{Case, Cases};
use super::measure::{Measure, PEAK_MS, number};
use super::row::{Resource, Row, Weight};
use crate::evaluation::numbers::outcome::{Event, Lost, Writes};
use crate::evaluation::numbers::prelude::*;

pub(super) fn rows(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Vec<Row> {
    if d.is_cache() && cases.w.queue(d.id).is_none() {
        return Vec::new();
    }
    let writes =
        Some(cases.peak().parts[part].written).filter(|per_s| *per_s > 0.0 && cases.unstated_mix(part).is_none());
    let mean_share = (cases.mean.parts[part].written / cases.peak().parts[part].written).min(1.0);
    let row = |subject: &'static str, ms: f64, cause: Phrase, peak: Option<f64>| {
        let is_long = ms > PEAK_MS && cases.unstated_mean(part).is_none();
        let lost = peak.map(|peak| {
            let (per_s, which) = if is_long { (peak * mean_share, "on average") } else { (peak, "at the peak") };
            let all = Measure::Count.at_least(per_s * ms / 1000.0);
            phrase!(" x {} writes/s {which} = {} writes", number(per_s), number(all))
        });
        let mut row = Row::new(d.at, Resource::DataLoss, subject, Measure::Time, d.at.field("rpo"));
        if let Some(Or::A(rpo)) = *d.stated().rpo() {
            row.trace.take(d.rpo());
            row.has = Some(rpo.get());
        }
        Row { need: Some(ms), because: phrase!("{cause} {}{}", show_ms(ms), lost.unwrap_or_default()), ..row }
    };
    let struck = cases
        .all
        .iter()
        .filter_map(|case| Some((case, case.demand.state.datasets.iter().find(|struck| struck.part == part)?)));
    let recent = struck
        .filter(|(_, struck)| struck.outcome.lost == Lost::Recent && d.replication().stated().async_lag().is_some());
    let timed = recent
        .map(|(case, struck)| (struck.outcome.lost_ms(d), case, struck))
        .filter(|(ms, ..)| *ms > 0.0 && ms.is_finite());
    let share = |case: &Case| share_accepted(cases, case, part, d);
    let by_lag = timed
        .max_by(|a, b| {
            a.0.total_cmp(&b.0)
                .then_with(|| share(a.1).total_cmp(&share(b.1)))
                .then(b.2.outcome.left.cmp(&a.2.outcome.left))
        })
        .map(|(ms, case, struck)| {
            // A machine leads one shard.
            let is_machine = matches!(struck.event, Event::Machines(1));
            let shards = d
                .partitioning()
                .stated()
                .shards()
                .filter(|_| is_machine && d.partitioning().stated().nodes().is_none())
                .unwrap_or(1) as f64;
            let is_forced = matches!(struck.outcome.writes, Writes::Stop { .. });
            let mut own = row(
                if is_forced { "data lost in a forced failover" } else { "data lost in a failover" },
                ms,
                phrase!("{}, the last", case.world.opening()),
                writes.map(|per_s| per_s * share(case) / shards),
            );
            own.trace.extend(&struck.outcome.loss_inputs);
            Row { failure: case.failure, ..own }
        });
    let is_gone =
        |case: &Case| case.demand.state.datasets.iter().any(|own| own.part == part && own.outcome.lost == Lost::All);
    let of_region =
        cases.all.iter().find(|case| is_gone(case) && case.world.events.iter().any(|own| own.0.has_region()));
    let backup = d.stated().backup().as_ref().filter(|own| own.kind != Some(BackupKind::None));
    let is_expected = d.restored_interval().is_some() || cases.all.iter().any(is_gone);
    // Replicas cover the other failures, but not a deletion by mistake. A recovery to a point in time ends just before it.
    let is_judged = matches!(d.stated().rpo(), Some(Or::A(rpo)) if rpo.get() > 0.0)
        && backup.is_some_and(|own| own.kind != Some(BackupKind::Pitr));
    let by_backup = backup.and_then(|own| own.interval).filter(|_| is_expected || is_judged).map(|interval| {
        let (cause, weight) =
            if is_expected { ("", Weight::Warning) } else { ("after a deletion by mistake, ", Weight::Advice) };
        let mut own =
            row("data lost in a restore", interval.get(), phrase!("{cause}all since the last backup: up to"), writes);
        own.trace.take(d.backup_interval());
        let is_pitr = backup.is_some_and(|own| own.kind == Some(BackupKind::Pitr)) && own.is_exceeded();
        own.remarks.extend(is_pitr.then(|| phrase!("`interval` is that of the archived log, not of base backups")));
        let own = Row { weight, steps: vec![Step::Restore], ..own };
        match (of_region, d.backup_off_site().value) {
            (Some(case), Some(false)) => {
                let because = phrase!("{}, no replica and no backup is left", case.world.opening());
                Row { need: Some(f64::INFINITY), because, ..own }
            }
            (Some(_), None) => Row { doubt: Some(d.backup_off_site().at), ..own },
            _ => own,
        }
    });
    by_lag.into_iter().chain(by_backup).collect_vec()
}

/// The share of the writes that a lost region has accepted. With a single leader, that can be all.
fn share_accepted(cases: &Cases<'_>, case: &Case, part: usize, d: &DatasetView<'_>) -> f64 {
    let is_shared = d.replication().scheme().value.is_some_and(Scheme::is_multi_writer)
        && case.world.events.iter().any(|(event, _)| event.has_region());
    let entries = cases
        .workloads(part)
        .filter_map(|x| cases.w.network().part(&cases.w.service(x.stated().entry_service().as_ref()?)?.at));
    let shares = entries
        .map(|entry| crate::evaluation::numbers::served::misdirected(cases.w, &case.world, &case.demand.state, entry));
    shares.reduce(f64::max).filter(|share| is_shared && *share > 0.0).unwrap_or(1.0)
}
