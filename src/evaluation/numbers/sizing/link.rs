//! The bytes that replication sends between regions. Each write crosses the link once.

use super::cases::{Case, Cases, Kind};
use super::measure::{Measure, bytes, number};
use super::row::{Resource, Row};
use crate::evaluation::numbers::prelude::*;

/// The terms of a sum that are written out.
const NAMED: usize = 4;

/// The replication of one dataset.
enum Stream {
    /// Its stated log at the peak, in bytes per second.
    Log(f64),
    /// The bytes of one item.
    Items(f64),
}

pub(super) fn is_used_by(d: &DatasetView<'_>) -> bool {
    d.replication().stated().placement().is_some() && d.replication().spans_regions()
}

/// Adds the inputs to the row, or the doubt where they are missing.
fn stream(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>, row: &mut Row) -> Option<Stream> {
    let (inputs, doubt) = cases.inputs(part);
    if let Some(log) = d.replication().stated().log_rate().filter(|log| log.get() > 0.0) {
        row.trace.note(d.at.field("replication.log_rate"), Origin::Stated, Shown::Text(log.to_string().into()));
        return Some(Stream::Log(log.get() * d.partitioning().stated().shards().unwrap_or(1) as f64));
    }
    (cases.peak().parts[part].admitted > 0.0).then_some(())?;
    let size = cases.item_bytes(part, d, &mut row.trace);
    let lacking = cases.unstated_mix(part).or(size.is_none().then(|| d.at.field("item_bytes")));
    row.trace.mention_all(&inputs);
    row.doubt = row.doubt.or(lacking).or(doubt);
    size.filter(|_| lacking.is_none()).map(Stream::Items)
}

pub(super) fn row(cases: &Cases<'_>) -> Option<Row> {
    let (w, at) = (cases.w, FieldRef::single("topology", ""));
    let mut row =
        Row::new(at, Resource::Bandwidth, "link between regions", Measure::Bandwidth, at.field("region_bandwidth"));
    let of_dataset = |d: DatasetView<'_>| {
        let part = w.network().part(&d.at)?;
        Some((part, *d.id, stream(cases, part, &d, &mut row)?))
    };
    let streams = w.datasets().filter(is_used_by).filter_map(of_dataset).collect_vec();
    let sent = |case: &Case, part: usize, stream: &Stream| {
        let (written, usual) = (case.demand.parts[part].written, cases.peak().parts[part].written);
        match stream {
            Stream::Log(per_s) if usual > 0.0 => per_s * written / usual,
            Stream::Log(per_s) => *per_s,
            Stream::Items(size) => written * size,
        }
    };
    // Writes that no other region gets need no link.
    let is_linked = |case: &Case| case.world.events.is_empty() && case.kind != Kind::Degraded;
    let worst = cases
        .worst(|case| is_linked(case).then(|| streams.iter().map(|(part, _, own)| sent(case, *part, own)).sum()))?;
    let terms = streams.iter().map(|(part, id, own)| match own {
        Stream::Log(_) => phrase!("{} of the log of {id}", Measure::Bandwidth.show(sent(worst.case, *part, own))),
        Stream::Items(size) => {
            phrase!("{} writes/s x {}", number(worst.case.demand.parts[*part].written), bytes(*size))
        }
    });
    let sum = match streams.len() {
        many if many > NAMED => phrase!("the writes of {many} datasets"),
        _ => terms.joined(" + "),
    };
    let has = w.topology().stated().region_bandwidth().map(Bandwidth::get);
    let is_two_way = w.datasets().any(|d| {
        d.replication().spans_regions() && d.replication().scheme().value.is_some_and(Scheme::is_multi_writer)
    });
    Some(row.needing(worst, has, phrase!("{sum}{}", if is_two_way { ", both directions together" } else { "" })))
}
