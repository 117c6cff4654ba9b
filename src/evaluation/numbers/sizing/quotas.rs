//! The limits that a provider meters by the size of an item, and that its customers can raise.

use super::Member;
use super::cases::{Case, Cases};
use super::measure::{Measure, bytes, number, rate};
use super::row::{Resource, Row, Weight};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{LostReplicas, division};
use crate::formulas::shard_limit::Limits;
use crate::text::count;
use crate::text::number::percent;

fn limits(d: &DatasetView<'_>) -> Option<Limits> {
    Limits::of(d.stated().product().as_ref()?.word())
}

/// The stated size of an item, and the capacity units of one read and of one write.
fn cost(d: &DatasetView<'_>) -> Option<(f64, [f64; 2])> {
    let limits = limits(d).filter(|limits| *limits == Limits::DynamoDb)?;
    let size = d.stated().item_bytes().as_ref()?.p50?.get();
    let reads = limits.reads(0.0, true) / limits.reads(size, d.reads_latest());
    Some((size, [reads, limits.writes(0.0) / limits.writes(size)]))
}

/// The reads of a table for each one that its callers make.
fn salted_reads(d: &DatasetView<'_>) -> f64 {
    let p = d.partitioning();
    let salts = p.stated().salts().filter(|_| *p.stated().hot_key() == Some(HotKey::Salt));
    salts.map_or(1.0, |salts| 1.0 + division(d, LostReplicas::default()).hot[0] * (salts as f64 - 1.0))
}

const KINDS: [(&str, &str); 2] = [("reads", "read units"), ("writes", "write units")];

/// The read units and the write units of a table against its default quota, unless its capacity is stated.
pub(super) fn units(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Vec<Row> {
    let quota = d.replication().fact(|fact| fact.limit).filter(|_| d.stated().capacity().is_none());
    let Some((quota, (size, each))) = quota.zip(cost(d)) else { return Vec::new() };
    let times = [salted_reads(d), 1.0];
    let of_kind = |kind: usize| {
        let (all, (noun, subject)) =
            (|case: &Case| case.demand.parts[part].operations[kind] * times[kind], KINDS[kind]);
        let salts = if times[kind] > 1.0 { " (the hot key is read under each salt)" } else { "" };
        let (worst, (trace, doubt)) = (cases.worst(|case| Some(all(case) * each[kind]))?, cases.inputs(part));
        let units = count(number(each[kind]), "unit");
        let weak = if kind == 0 && !d.reads_latest() { ", if they are eventually consistent" } else { "" };
        let arithmetic = format!("{} {noun}/s{salts} x {units} for {}{weak}", number(all(worst.case)), bytes(size));
        let row = Row {
            doubt,
            trace,
            weight: Weight::Advice,
            remarks: vec![phrase!("the limit is the default quota of {}, which can be raised", d.product_title())],
            ..Row::new(d.at, Resource::RateLimit, subject, Measure::Rate, d.at.field("capacity"))
        };
        Some(row.needing(worst, Some([quota.reads, quota.writes][kind].0.get()), &arithmetic))
    };
    (0..KINDS.len()).filter_map(of_kind).collect_vec()
}

/// "these take 20,000 write units", for a table whose capacity is stated in requests.
pub(super) fn in_units(cases: &Cases<'_>, case: &Case, part: usize, d: &DatasetView<'_>) -> Option<String> {
    let (_, each) = cost(d).filter(|_| d.stated().capacity().is_some() && cases.unstated_mix(part).is_none())?;
    let all = case.demand.parts[part].operations.into_iter().zip(each).zip(KINDS);
    let used = all
        .filter(|((per_s, _), _)| *per_s > 0.0)
        .map(|((per_s, each), (_, units))| format!("{} {units}", number(Measure::Count.at_least(per_s * each))));
    Some(format!("these take {}", crate::text::join(used, "and")))
}

/// The reads of a stream whose consumer groups share the limit of a shard. One group reaches that of the writes first.
pub(super) fn readers(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Option<Row> {
    let (p, groups) = (d.partitioning(), cases.held_by(part).count());
    p.stated().shards().filter(|_| groups > 1 && limits(d) == Some(Limits::Kinesis))?;
    let (cap, share) = (p.shard_cap_rps_r(), division(d, LostReplicas::default()).busiest[1]);
    let read = |case: &Case| cases.held_by(part).map(|queue| case.demand.parts[queue].admitted).sum::<f64>();
    let (worst, (trace, doubt)) = (cases.worst(|case| Some(read(case) * share))?, cases.inputs(part));
    let arithmetic =
        format!("{groups} consumer groups read {}, and {} of that from one", rate(read(worst.case)), percent(share));
    let row = Row::new(
        d.at,
        Resource::Partition,
        super::Subject::OfBusiest("reads", Member::Partition),
        Measure::Rate,
        cap.at,
    );
    let row = match cap.origin {
        Origin::Stated => row,
        _ => {
            Row { weight: Weight::Advice, remarks: vec![phrase!("with enhanced fan-out, each has that limit")], ..row }
        }
    };
    Some(Row { doubt, trace, ..row }.needing(worst, Some(cap.value?.get()), &arithmetic))
}
