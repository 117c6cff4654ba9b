//! The number of shards and their scheme, from the rate, the size, the growth, the skew and the shape of the key.

use super::edits::whole;
use crate::collect::CollectVec;
use crate::evaluation::numbers::partitioning::hottest_share;
use crate::evaluation::numbers::prelude::{Amount, Base, DatasetView, Figure};
use crate::model::brief::catalogue::Ability;
use crate::model::brief::{Edit, KeyShape, OperationKind, Rate, Value};
use crate::model::system::{Known, Provenance};

/// The share of its capacity that a shard is planned to use.
pub(super) const USED: f64 = 0.8;
/// The years of stated growth that the shards have room for.
pub(super) const YEARS: i32 = 2;

/// The partitioning of a design, with its numbers.
#[derive(Debug, Clone, PartialEq, serde::Serialize)]
pub(crate) struct Shards {
    pub count: u64,
    pub scheme: &'static str,
    /// The parts into which the hottest key is split.
    pub salts: u64,
    /// The writes per second on the shard with the hottest key.
    pub hottest_writes_per_s: Option<f64>,
    /// The time in which data moves to one more node, ms.
    pub rebalance_ms: Option<f64>,
}

impl Shards {
    /// `None` for a dataset in one shard.
    pub(super) fn of(d: &DatasetView<'_>, figures: &[Figure]) -> Option<Self> {
        let p = d.partitioning();
        let number =
            |id: &str, part: &str| match figures.iter().find(|f| (f.id, f.part, f.at) == (id, part, d.at))?.amount {
                Amount::Ms(x) | Amount::PerSecond(x) => Some(x),
                _ => None,
            };
        Some(Self {
            count: p.stated().shards().filter(|count| *count > 1)?,
            scheme: p.scheme().value?.word(),
            salts: p.salts().value.unwrap_or(1),
            hottest_writes_per_s: number("D36", "writes"),
            rebalance_ms: number("D39", "time"),
        })
    }
}

/// The shards that a rate needs if one key has a share of it, and the parts into which that key has to be split.
fn for_rate(rate: f64, hottest: f64, limit: f64) -> (f64, f64) {
    let (room, key) = (USED * limit, rate * hottest);
    // A key gets at most half of a shard, which leaves room for the others.
    let parts = (2.0 * key / room).ceil().max(1.0);
    if rate <= room { (1.0, 1.0) } else { (((rate - key) / (room - key / parts)).ceil().max(parts), parts) }
}

/// Splits a dataset that exceeds a stated limit of one shard, or that of its product. Stated shards stay.
pub(super) fn edits(d: &DatasetView<'_>) -> Vec<Edit> {
    fn limit<T: Base + Copy>(known: &Known<T>) -> Option<f64> {
        known.value.filter(|_| known.stated()).map(|value| value.base()).filter(|limit| *limit > 0.0)
    }
    let (p, t) = (d.partitioning(), &mut Provenance::new());
    let (mut writes, mut reads, mut hottest, mut grown) = (0.0, 0.0, 0.0_f64, 1.0_f64);
    for x in d.workloads() {
        let growth = (1.0 + x.stated().growth().map_or(0.0, |growth| growth.base())).powi(YEARS);
        let (rate, share) =
            (x.stated().rate_peak().map_or(0.0, Rate::get) * growth, t.num(x.mix_writes()).unwrap_or(0.0));
        (writes, reads, grown) = (writes + rate * share, reads + rate * (1.0 - share), grown.max(growth));
        hottest = hottest.max(hottest_share(&x, t).and_then(Result::ok).unwrap_or(0.0));
    }
    let (by_writes, salts) = limit(&p.shard_cap_rps_w()).map_or((1.0, 1.0), |most| for_rate(writes, hottest, most));
    let (by_reads, copies) = limit(&p.shard_cap_rps_r()).map_or((1.0, 1.0), |most| for_rate(reads, hottest, most));
    let by_size = d
        .stated()
        .size()
        .zip(limit(&p.shard_cap_bytes()))
        .map_or(1.0, |(size, most)| size.base() * grown / (USED * most));
    let shards = by_writes.max(by_reads).max(by_size.ceil());
    if shards <= 1.0 || p.stated().shards().is_some() {
        return Vec::new();
    }
    let scans = d.operations().any(|o| *o.stated().kind() == Some(OperationKind::Scan));
    let has_ranges = d.replication().can(Ability::RangeShards);
    let scheme = match (*p.stated().key_shape(), scans || has_ranges) {
        // Ranges of growing keys would send all new writes to the last shard.
        (Some(KeyShape::TimestampPrefix | KeyShape::AutoIncrement) | None, true) => "hash_range",
        (Some(KeyShape::Tenant | KeyShape::Geo), false) => "directory",
        (_, true) => "range",
        (_, false) => "consistent_hash",
    };
    let mut fields =
        vec![("shards", whole(shards as usize)), ("nodes", whole(shards as usize)), ("scheme", Value::from(scheme))];
    if salts > 1.0 {
        fields.extend([("hot_key", Value::from("salt")), ("salts", whole(salts as usize))]);
    } else if copies > 1.0 {
        fields.push(("hot_key", Value::from("cache")));
    }
    let paths = fields.into_iter().map(|(field, value)| (format!("{}.partitioning.{field}", d.at), value));
    paths.filter(|(path, _)| !d.system().written().has(path)).map(|(path, value)| Edit::set(path, value)).collect_vec()
}

/// The sentence on a stated rate or size that no limit of a shard is there to judge.
pub(super) fn unjudged(d: &DatasetView<'_>) -> Option<String> {
    let p = d.partitioning();
    let rate = d.workloads().filter_map(|x| x.stated().rate_peak().map(Rate::get)).reduce(|a, b| a + b);
    let rate = rate
        .filter(|_| !p.shard_cap_rps_w().stated() && !p.shard_cap_rps_r().stated())
        .map(crate::text::number::per_s_grouped);
    let size = d.stated().size().filter(|_| !p.shard_cap_bytes().stated()).map(|size| size.to_string());
    let both = Some(rate.into_iter().chain(size).collect_vec())
        .filter(|all| !all.is_empty() && p.stated().shards().is_none())?;
    Some(format!(
        "Not checked: whether one shard takes {}. That needs the limit of one shard, {}.partitioning.shard_cap.",
        both.join(" and "),
        d.at
    ))
}
