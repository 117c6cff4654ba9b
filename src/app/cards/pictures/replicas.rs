//! The regions, the overlap of quorums, and the time line of a failover.

use super::canvas::{Line, Picture, Tone, table, text, time, verdict, wrapped};
use crate::app::cards::places;
use crate::collect::CollectVec;
use crate::evaluation::assessment::tables::longest_round_trip;
use crate::evaluation::map::timeline;
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome, Writes, cases};
use crate::model::brief::Scheme;
use crate::model::brief::catalogue::Ability;
use crate::model::system::System;
use crate::model::system::consistency_levels::{Level, in_use};
use crate::model::system::facts::DatasetView;
use crate::text::capital;

/// More replicas than this are not drawn one by one.
const MOST: u64 = 15;

pub(super) fn places(w: &System<'_>) -> Option<Picture> {
    let (b, mut lines) = (w.written(), vec![Line::new(); 3]);
    let regions = Some(places::regions(b)).filter(|all| all.len() > 1 || places::has_zones(b))?;
    for (place, region) in regions.iter().enumerate() {
        let zones = places::zones(b, region);
        let zones = zones
            .iter()
            .filter_map(|zone| zone.rsplit('/').next())
            .map(|zone| if zone == places::WHOLE { "■".to_owned() } else { format!("■ {zone}") });
        let (inside, role) =
            (zones.collect_vec().join("  "), if place > 0 && places::has_standby(b) { " standby " } else { "" });
        let name = if *region == places::UNNAMED { String::new() } else { format!(" {region} ") };
        let width = (inside.chars().count() + 2).max(name.len() + 1).max(role.len());
        if place > 0 {
            let trip = longest_round_trip(w)
                .filter(|_| regions.len() == 2)
                .map_or_else(String::new, |trip| format!("  {}  ", time(trip.get())));
            let gap = trip.len().max(3);
            for (line, part) in lines.iter_mut().zip([format!("{trip:gap$}"), "┄".repeat(gap), " ".repeat(gap)]) {
                line.push((part, Tone::Plain));
            }
        }
        lines[0].push((format!("┌{name:─<width$}┐"), Tone::Plain));
        lines[1].extend([
            ("│".to_owned(), Tone::Plain),
            (format!("{inside:^width$}"), if role.is_empty() { Tone::Good } else { Tone::Muted }),
            ("│".to_owned(), Tone::Plain),
        ]);
        lines[2].push((format!("└{role:─>width$}┘"), Tone::Plain));
    }
    Some(Picture::new("Regions and zones", lines))
}

/// The replicas of each region that answer a client in `home`. A read avoids those of the write as far as it can.
fn asked(level: Level, counts: &[u64], home: usize, is_read: bool) -> Vec<u64> {
    let (mut left, mut all) = (level.size(), vec![0; counts.len()]);
    for step in 0..counts.len() {
        let region = if is_read { counts.len() - 1 - step } else { step };
        all[region] = counts[region].min(match level {
            Level::Local(size) => size * u64::from(region == home),
            Level::Each(size) => size,
            Level::Any(_) => left,
        });
        left = left.saturating_sub(all[region]);
    }
    all
}

fn ring(count: u64, asked: u64, is_read: bool) -> Line {
    let is_asked = |place: u64| if is_read { place + asked >= count } else { place < asked };
    (0..count)
        .map(|place| if is_asked(place) { ("● ".to_owned(), Tone::Accent) } else { ("○ ".to_owned(), Tone::Muted) })
        .collect_vec()
}

pub(super) fn quorums(d: &DatasetView<'_>, cells: usize) -> Option<Picture> {
    let b = d.system().written();
    let [read, write] = in_use(d).filter(|_| places::scheme(b, *d.id) == Some(Scheme::LeaderlessQuorum))?;
    let stated = places::replicas(b, *d.id)?.into_iter().zip(places::regions(b).into_iter().chain([""]));
    let (counts, regions): (Vec<u64>, Vec<&str>) =
        stated.filter(|(count, _)| *count > 0).map(|(count, region)| (count as u64, region)).unzip();
    (2..=MOST).contains(&counts.iter().sum()).then_some(())?;
    let (is_spread, link) = (counts.len() > 1, counts.len() == 2 && cells >= 64);
    let row =
        |label: String, level: Level, home: usize, is_read: bool| {
            let asked = asked(level, &counts, home, is_read);
            let mut row = vec![text(label, Tone::Plain)];
            row.extend(counts.iter().zip(&asked).map(|(count, asked)| {
                if is_read && *asked == 0 { Line::new() } else { ring(*count, *asked, is_read) }
            }));
            if link {
                row.insert(
                    2,
                    text(
                        if is_read {
                            ""
                        } else if asked[1] > 0 {
                            "───────▸"
                        } else {
                            "┄┄┄┄┄┄┄▸"
                        },
                        Tone::Muted,
                    ),
                );
            }
            row
        };
    let at =
        |verb: &str, region: usize| if is_spread { format!("{verb} in {}", regions[region]) } else { verb.to_owned() };
    let mut head: Vec<Line> =
        std::iter::once("").chain(regions.iter().copied()).map(|name| text(name, Tone::Title)).collect_vec();
    if link {
        head.insert(
            2,
            text(
                longest_round_trip(d.system()).map(|trip| format!(" {}", time(trip.get()))).unwrap_or_default(),
                Tone::Muted,
            ),
        );
    }
    let mut rows = Vec::from_iter(is_spread.then_some(head));
    rows.push(row(at("write", 0), write, 0, false));
    let is_local = is_spread && matches!(read, Level::Local(_));
    for home in if is_local { vec![0, counts.len() - 1] } else { vec![0] } {
        let overlap = read.overlap(write, &counts, home == 0);
        let sum = read
            .terms(write, &counts, home == 0)
            .map_or_else(|| "no overlap".to_owned(), |[r, w, n]| format!("{w} + {r} - {n} = {overlap}"));
        let label = if is_local { at("read", home) } else { "read".to_owned() };
        rows.push(
            [row(label, read, home, true), vec![vec![(format!("{sum:13}"), Tone::Plain), verdict(overlap > 0)]]]
                .concat(),
        );
    }
    Some(Picture::new("Quorum overlap, W + R - N", table(rows)))
}

/// The replicas in their zones, with those filled that have a write when it is acknowledged.
fn members(d: &DatasetView<'_>) -> Option<Line> {
    let (b, r) = (d.system().written(), d.replication());
    let total = Some(places::replicas(b, *d.id)?.iter().sum::<usize>()).filter(|total| *total as u64 <= MOST)?;
    let zones = places::shown_zones(b, &format!("dataset.{}.replication.placement", d.id)).unwrap_or_default();
    let zones: Vec<&str> = zones.split(", ").map(|zone| zone.trim_end_matches("/dc")).collect_vec();
    let waited = match r.w().value.filter(|_| !d.is_opaque()) {
        _ if r.waits_for_all_in_sync() => r.in_sync_min().value?,
        Some(count) => count,
        None => 0,
    };
    let least = if r.waits_for_all_in_sync() && waited < total as u64 { "at least " } else { "" };
    let mut line = Line::new();
    for place in 0..total + r.stated().witnesses().unwrap_or(0) as usize {
        let sign = if place >= total {
            "◇"
        } else if waited == 0 || (place as u64) < waited {
            "●"
        } else {
            "○"
        };
        let zone = zones[place % zones.len()];
        line.extend([
            (format!("{sign} "), Tone::Accent),
            (if zone.is_empty() { String::new() } else { format!("{zone}  ") }, Tone::Plain),
        ]);
    }
    line.extend((waited > 0 && total > 1).then(|| (format!(" a write needs {least}{waited} of {total}"), Tone::Muted)));
    Some(line)
}

/// The worst of the losses that must be survived, or else that of the leader's machine.
pub(super) fn failover(d: &DatasetView<'_>, cells: usize) -> Option<Picture> {
    let b = d.system().written();
    let has_leader = !places::scheme(b, *d.id)?.is_multi_writer();
    (places::replicas(b, *d.id).is_some() || d.ability(Ability::NoInstances) == Some(true)).then_some(())?;
    let machine = (Event::Machines(1), Outcome::of(d, &Event::Machines(1)));
    let all = cases(d).iter().map(|case| (&case.event, &case.outcome)).chain([(&machine.0, &machine.1)]);
    let harm = |outcome: &Outcome| {
        (
            matches!(outcome.writes, Writes::Stop { .. }),
            outcome.lost.max(Lost::Unknown),
            outcome.writes == Writes::ByHand,
        )
    };
    let (event, outcome) = all.max_by_key(|(_, outcome)| harm(outcome))?;
    let mut lines = Vec::from_iter(members(d).filter(|_| has_leader));
    let bars = timeline::bars(d, outcome, cells, true).into_iter().enumerate();
    lines.extend(bars.filter(|(line, _)| *line != 1 || outcome.old_leader_ms > 0.0).map(|(_, bar)| vec![bar]));
    lines.extend(
        timeline::totals(d, outcome).iter().rev().flat_map(|(words, tone)| wrapped(&capital(words), *tone, cells)),
    );
    Some(Picture::new(capital(&event.opening()), lines))
}
