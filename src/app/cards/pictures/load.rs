//! The load of each instance, node, partition and consumer. The numbers are those of the table of capacity.

use super::canvas::{
    Bar, Line, Picture, Tone, bars, columns, dots, rate, stretched, table, text, time, verdict, wrapped,
};
use crate::app::cards::{PAGE, places};
use crate::collect::CollectVec;
use crate::documents::decision::typeset::spaced;
use crate::evaluation::numbers::sizing::{Member, Resource, Row, Subject, sizing};
use crate::evaluation::rules::PLANNED;
use crate::model::brief::Id;
use crate::model::system::System;
use crate::model::system::facts::DatasetView;
use crate::text::capital;
use crate::text::clip::truncate;
use crate::text::number::{exact_percent, show_short};

/// The lines of a chart of columns.
const HEIGHT: usize = 3;

fn rows_of<'a>(w: &'a System<'_>, part: &'a str) -> impl Iterator<Item = &'a Row> {
    sizing(w).rows.iter().filter(move |row| {
        row.name() == part
            && row.need.is_some()
            && (row.trace.is_proven() || row.resource == Resource::Disk && row.has.is_some())
    })
}

/// The usual load, the need in the worst case and the supply, as a bar and in words.
fn gauge(row: &Row, cells: usize) -> [Line; 2] {
    let ([usual, need, has], most) = (row.cells().map(|cell| spaced(&cell)), row.need.unwrap_or(0.0));
    let tone = if row.is_exceeded() { Tone::Error } else { Tone::Accent };
    let is_raised = !usual.is_empty() && usual != need;
    let stretches = [
        (row.usual.filter(|_| is_raised).unwrap_or(most), '█', tone),
        (most, '▒', tone),
        (row.has.unwrap_or(0.0), '·', Tone::Muted),
    ];
    let bar = if is_raised || row.has.is_some() {
        stretched(&stretches, most.max(row.has.unwrap_or(0.0)), cells)
    } else {
        Vec::new()
    };
    let mut words = text(if is_raised { format!("{usual} → {need}") } else { need }, Tone::Plain);
    if row.has.is_some() {
        words.push((format!(" of {has}"), Tone::Plain));
        // Near its limit, a rule can report what still fits.
        let is_near = row.is_problem() || row.has.is_some_and(|has| most > PLANNED * has);
        if row.is_exceeded() || !is_near {
            words.push(verdict(!row.is_exceeded()));
        }
    }
    [bar, words]
}

pub(super) fn instances(w: &System<'_>, page: usize, focus: &str, cells: usize) -> Option<Picture> {
    let b = w.written();
    let sites: Vec<String> = match places::regions(b)[..] {
        [only] => places::zones(b, only),
        ref several => several.iter().map(|region| (*region).to_owned()).collect_vec(),
    };
    let main = |id: &'static str| {
        let own = rows_of(w, id)
            .filter(|row| matches!(row.resource, Resource::Requests | Resource::RateLimit | Resource::Threads));
        own.min_by_key(|row| (!row.is_exceeded(), row.has.is_none(), row.resource == Resource::Threads))
    };
    let names: Vec<&str> = b.service.keys().skip(page * PAGE).take(PAGE).map(Id::text).collect_vec();
    let is_narrow = cells < 70 && sites.len() > 1 || sites.len() > 4;
    let line = |id: &&'static str| {
        let mut counts = places::instances(b, Id::from(*id)).unwrap_or_default();
        if let ([total], 1) = (&counts[..], b.region.len()) {
            counts = places::by_zone(b, Id::from(*id), *total);
        }
        let mut row = vec![text(truncate(id, 16, "…"), if *id == focus { Tone::Title } else { Tone::Plain })];
        row.extend(
            (0..sites.len().max(1))
                .map(|site| text(counts.get(site).map(|count| dots(*count)).unwrap_or_default(), Tone::Good)),
        );
        if let Some(own) = main(id) {
            let [bar, mut words] = gauge(own, if is_narrow { 5 } else { 10 });
            let unit = match own.subject {
                Subject::Each(Member::Instance) => "",
                Subject::Each(unit) => unit.noun(),
                Subject::Gate { noun, .. } => noun,
                _ if w.calls_to(id).all(|call| call.stated().per_request().is_none())
                    && w.service(id).is_some_and(|own| own.is_external()) =>
                {
                    "if each request calls it"
                }
                Subject::Busiest(_) => "at the busiest",
                _ if own.need > own.usual => "of capacity in all",
                _ => "in all",
            };
            words.push((format!(" {}{unit}", if matches!(unit, "region" | "zone") { "a " } else { "" }), Tone::Muted));
            row.extend([bar, words]);
        }
        row
    };
    let head = std::iter::once("")
        .chain(sites.iter().filter_map(|site| site.rsplit('/').next()))
        .map(|name| text(name, Tone::Muted))
        .collect_vec();
    let mut lines = table((sites.len() > 1).then_some(head).into_iter().chain(names.iter().map(line)).collect_vec());
    let place = names.iter().position(|id| *id == focus);
    lines.extend(
        place
            .and_then(|place| main(names[place]))
            .into_iter()
            .flat_map(|row| wrapped(&capital(&row.arithmetic()), Tone::Muted, cells)),
    );
    let is_telling = names.iter().any(|id| main(id).is_some() || places::instances(b, Id::from(*id)).is_some());
    is_telling.then(|| {
        Picture::new("Load of each instance: █ peak, ▒ worst case", lines).around(place.map(|place| place + 1))
    })
}

/// The arithmetic is that of the row which the field at `path` supplies, or else that of the first.
pub(super) fn capacity(w: &System<'_>, part: &str, path: &str, cells: usize) -> Option<Picture> {
    let rows: Vec<&Row> = rows_of(w, part).filter(|row| row.at.kind == "dataset").collect_vec();
    let wanted = match path.rsplit('.').next().unwrap_or_default() {
        "size" | "disk" | "growth" | "retention" | "p50" => Resource::Disk,
        "max_connections" => Resource::Connections,
        "kind" => Resource::DataLoss,
        "restore_time" => Resource::Recovery,
        "log_size" | "log_rate" => Resource::ReplicationLog,
        _ => Resource::Requests,
    };
    let focus = rows.iter().position(|row| row.resource == wanted).unwrap_or(0);
    let why = wrapped(&rows.get(focus)?.arithmetic(), Tone::Muted, cells.saturating_sub(2));
    let line = |row: &&Row| {
        [
            vec![text(truncate(&row.subject.to_string(), cells * 2 / 5, "…"), Tone::Plain)],
            gauge(row, cells.saturating_sub(52).clamp(5, 14)).to_vec(),
        ]
        .concat()
    };
    let (mut lines, last) = (table(rows.iter().map(line).collect_vec()), focus + why.len().min(2));
    let rest = lines.split_off(focus + 1);
    lines.extend(why.into_iter().map(|line| [text("  ", Tone::Plain), line].concat()).chain(rest));
    Some(Picture::new(format!("Capacity of {part}: █ peak, ▒ worst case"), lines).around(Some(last)))
}

pub(super) fn partitions(d: &DatasetView<'_>, cells: usize) -> Option<Picture> {
    let row = rows_of(d.system(), d.id).find(|row| row.resource == Resource::Partition)?;
    let (count, most) = (d.partitioning().stated().shards().filter(|count| *count > 1)? as usize, row.need?);
    let mean = row.mean.unwrap_or(most);
    let others = (mean * count as f64 - most) / (count - 1) as f64;
    let room = cells.saturating_sub(24).max(4);
    let (each, tone) = ((room / count).clamp(1, 4), if row.is_problem() { Tone::Error } else { Tone::Accent });
    let column = |cell: usize| match (cell / each, cell % each) {
        (_, part) if each > 1 && part == each - 1 => (0.0, Tone::Plain),
        (0, _) => (1.0, tone),
        _ => (others / most, Tone::Accent),
    };
    let mut lines = columns(&(0..room.min(count * each)).map(column).collect_vec(), HEIGHT);
    if most > 1.01 * mean {
        lines[0].push((format!("  {} busiest", spaced(&row.cells()[1])), tone));
        lines[1].push((format!("  {} times the mean", show_short((10.0 * most / mean).round() / 10.0)), Tone::Muted));
    }
    lines[HEIGHT - 1]
        .push((format!("  {} {}", rate(others), if most > 1.01 * mean { "the others" } else { "each" }), Tone::Plain));
    Some(Picture::new(
        format!("Load of {count} {}, in the worst case", if d.is_broker() { "partitions" } else { "shards" }),
        lines,
    ))
}

pub(super) fn backlog(w: &System<'_>, queue: Id, cells: usize) -> Option<Picture> {
    let outage = |row: &'_ Row| if let Subject::Outage(ms) = row.subject { Some(ms) } else { None };
    let (row, ms) = rows_of(w, queue.text()).find_map(|row| Some((row, outage(row)?)))?;
    let room = cells.saturating_sub(30).max(8);
    let drain = row.drains_in.filter(|ms| ms.is_finite());
    let rise = drain.map_or(room / 2, |drain| ((room as f64 * ms / (ms + drain)) as usize).clamp(2, room - 2));
    let column = |cell: usize| match drain {
        _ if cell < rise => ((cell + 1) as f64 / rise as f64, Tone::Warn),
        Some(_) => ((room - cell) as f64 / (room - rise + 1) as f64, Tone::Good),
        None => (f64::from(row.is_endless), Tone::Error),
    };
    let mut lines = columns(&(0..room).map(column).collect_vec(), HEIGHT);
    lines[0].push((format!("  {} messages", spaced(&row.cells()[1])), Tone::Plain));
    lines[HEIGHT - 1].push(match drain {
        Some(drain) => (format!("  drained in {}", time(drain)), Tone::Good),
        None if row.is_endless => ("  never drained".to_owned(), Tone::Error),
        None => (String::new(), Tone::Muted),
    });
    let waits = rows_of(w, queue.text()).filter(|row| row.resource == Resource::Delay);
    lines.extend(waits.flat_map(|row| {
        wrapped(&capital(&row.headline()), if row.is_exceeded() { Tone::Error } else { Tone::Muted }, cells)
    }));
    Some(Picture::new(format!("Backlog after {} without consumers", time(ms)), lines))
}

pub(super) fn cache(w: &System<'_>, id: Id, cells: usize) -> Option<Picture> {
    let cache = w.cache(&id)?;
    let (hits, backing) = (cache.stated().hit_ratio().as_ref()?.get(), cache.backing()?);
    let store = backing.service.as_ref().filter(|_| w.workloads().all(|x| x.stated().rate_peak().is_some()))?;
    let (warm, cold) = (store.load_peak()?, cache.cold_load()?.peak);
    let most = backing.capacity().ok().map(|own| own.per_s);
    let mut all = vec![
        Bar::new(format!("{} hits", exact_percent(hits)), vec![(warm, '█', Tone::Accent)], rate(warm))
            .judged(most.map(|most| warm <= most)),
        Bar::new("empty cache", vec![(warm, '█', Tone::Accent), (cold, '▒', Tone::Warn)], rate(cold))
            .judged(most.map(|most| cold <= most)),
    ];
    all.extend(most.map(|most| Bar::new("capacity", vec![(most, '█', Tone::Good)], rate(most))));
    Some(Picture::new(format!("Load of {} at the peak", store.id), bars(all, cells)))
}
