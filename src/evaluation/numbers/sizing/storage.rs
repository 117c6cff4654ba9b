//! The disk of a dataset, and the log that it keeps for replicas and readers that are behind.

use super::cases::Cases;
use super::measure::{DAY_MS, Measure, PEAK_MS, YEAR_MS, bytes, number, rate, time, time_left};
use super::row::{Resource, Row, Weight};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::{LostReplicas, division, shards_of_a_node};
use crate::model::brief::catalogue::Kind as ProductKind;
use crate::model::system::load::exceeds;
use crate::text::count;

/// A disk that is full within this time is a risk.
const SOON_MS: f64 = 14.0 * DAY_MS;

/// The nodes that hold the data. A cluster can have any number of them, while each shard of a leader has its own.
pub(super) fn nodes(d: &DatasetView<'_>) -> Option<f64> {
    nodes_with(d, copies(d))
}

fn nodes_with(d: &DatasetView<'_>, copies: Option<f64>) -> Option<f64> {
    let (p, r) = (d.partitioning().stated(), d.replication());
    let is_cluster = d.is_cluster() || r.scheme().value == Some(Scheme::LeaderlessQuorum);
    let of_shards = || copies.filter(|_| !is_cluster).map(|copies| copies * p.shards().unwrap_or(1) as f64);
    p.nodes().map(|nodes| nodes as f64).or_else(of_shards).filter(|_| !d.is_opaque())
}

/// The same, or those of one copy: further replicas of a known product add nodes, and leave the data of each as it is.
fn disks(d: &DatasetView<'_>) -> Option<f64> {
    // Each replica of an analytical store is a server with all data of its shard.
    let is_analytical =
        d.stated().product().is_some_and(|own| own.kind() == crate::model::brief::catalogue::Kind::Analytics);
    let servers = copies(d)
        .filter(|_| is_analytical)
        .map(|copies| copies * d.partitioning().stated().shards().unwrap_or(1) as f64);
    nodes_with(d, copies(d).or(d.stated().product().map(|_| 1.0))).or(servers)
}

/// The stated replicas that its owner provides disks for.
pub(super) fn copies(d: &DatasetView<'_>) -> Option<f64> {
    let copies = d.replication().data_copies();
    let is_stated = copies.stated() || *d.replication().stated().scheme() == Some(Scheme::None);
    copies
        .value
        .filter(|_| is_stated)
        .or(*d.replication().stated().n())
        .filter(|_| !d.is_opaque())
        .map(|copies| copies as f64)
}

/// Whether every write adds an item.
fn only_appends(d: &DatasetView<'_>) -> bool {
    d.stated().product().is_some_and(|product| product.carries_messages() || product.stores_objects())
        || *d.stated().class() == Some(DataClass::Log)
        || matches!(d.stated().semantics(), Some(Semantics::AppendLog | Semantics::Queue))
        || d.system().queue(d.id).is_some_and(|q| *q.stated().kind() == Some(QueueKind::BrokerLog))
}

/// The bytes that are written.
struct Written {
    /// Per second at the mean rate, or at the peak where `unstated` names that mean.
    per_s: f64,
    unstated: Option<FieldRef>,
    /// "15,000/s x 1 kB".
    text: Phrase,
    trace: Provenance,
}

fn written(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Option<Written> {
    let is_brief =
        retention(d, &mut Provenance::new()).is_some_and(|ms| ms <= PEAK_MS) && cases.inputs(part).1.is_none();
    let (demand, mut trace) = (if is_brief { cases.peak() } else { &cases.mean }, Provenance::new());
    let items = demand.parts[part].written;
    let size = cases.item_bytes(part, d, &mut trace).filter(|_| items > 0.0 && cases.unstated_mix(part).is_none())?;
    for x in cases.workloads(part) {
        trace.mention(if x.stated().rate_avg().is_some() && !is_brief { x.rate_avg() } else { x.rate_peak() });
    }
    let text = phrase!("{}{} x {}", rate(items), if is_brief { " at the peak" } else { "" }, bytes(size));
    Some(Written { per_s: items * size, unstated: cases.unstated_mean(part).filter(|_| !is_brief), text, trace })
}

impl Written {
    /// "15,000/s x 1 kB = 1.3 TB a day".
    fn daily(&self) -> Phrase {
        phrase!("{} = {} a day", self.text, bytes(self.per_s * DAY_MS / 1000.0))
    }
}

pub(super) fn rows(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>) -> Vec<Row> {
    // A queue deletes a message when it is consumed.
    let is_drained = d.stated().product().is_some_and(|product| product.kind() == ProductKind::Queue);
    let written = written(cases, part, d).filter(|_| !is_drained);
    let disk = disk(cases, part, d, written.as_ref()).map(|row| match row.full_in {
        Some(ms) if ms < SOON_MS => Row { is_risk: true, weight: Weight::Warning, ..row },
        _ => row,
    });
    let log = log(cases, part, d, disk.as_ref());
    disk.into_iter().chain(log).collect_vec()
}

/// A request may store only a reference to its content, so its size proves no shortage.
pub(super) fn name_item_size(d: &DatasetView<'_>, row: &mut Row) {
    let is_in_bytes = matches!(row.measure, Measure::Bytes | Measure::Bandwidth);
    if is_in_bytes && row.trace.inputs.iter().any(|input| input.at.field.starts_with("req_bytes")) {
        row.takes_request_size = true;
        if row.is_exceeded() {
            row.trace.wait_for(d.at.field("item_bytes"));
            row.runs_out_at = None;
        }
    }
}

/// The stated time for which items are kept, ms.
fn retention(d: &DatasetView<'_>, t: &mut Provenance) -> Option<f64> {
    if let Some(Or::A(time)) = *d.stated().retention() {
        t.take(d.retention());
        return Some(time.get());
    }
    // Other brokers delete a message when it is consumed.
    t.num(d.system().queue(d.id).filter(|q| *q.stated().kind() == Some(QueueKind::BrokerLog))?.retention()?)
}

/// The size of one copy of the data.
struct Volume {
    bytes: f64,
    text: Phrase,
    /// Whether it is stated, and not the writes of the retention.
    is_measured: bool,
    /// The writes of the retention, if they are more than a stated size; infinite without a retention.
    may_reach: Option<f64>,
}

fn volume(d: &DatasetView<'_>, written: Option<&Written>, t: &mut Provenance) -> Option<Volume> {
    let kept = retention(d, t);
    let retained =
        written.filter(|own| own.unstated.is_none()).map(|own| own.per_s * kept.unwrap_or(f64::INFINITY) / 1000.0);
    let may_reach = retained.filter(|later| d.stated().size().is_some_and(|size| *later > 1.1 * size.get()));
    // A log grows to the writes of its retention, whatever its size is today.
    if d.stated().size().is_some() && !(may_reach.is_some_and(f64::is_finite) && only_appends(d)) {
        return t.num(d.size()).map(|size| Volume {
            bytes: size,
            text: bytes(size).into(),
            is_measured: true,
            may_reach,
        });
    }
    let (written, ms) = written.zip(kept)?;
    t.extend(&written.trace);
    let each = if ms > DAY_MS { phrase!("{},", written.daily()) } else { written.text.clone() };
    let text = phrase!("{each} x {}", time(ms));
    Some(Volume { bytes: written.per_s * ms / 1000.0, text, is_measured: false, may_reach: None })
}

fn disk(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>, written: Option<&Written>) -> Option<Row> {
    let (disk, nodes) = (d.node_disk(), disks(d));
    let subject = if nodes > Some(1.0) { "data of each node" } else { "data" };
    let mut row = Row { medium: d.medium(), ..Row::new(d.at, Resource::Disk, subject, Measure::Bytes, disk.at) };
    let copies = copies(d).map_or(1.0, |copies| copies.min(nodes.unwrap_or(copies)));
    let Some(Volume { bytes: size, mut text, is_measured, may_reach }) = volume(d, written, &mut row.trace) else {
        let Some(written) = written.filter(|own| only_appends(d) && own.unstated.is_none()) else {
            return by_keys(cases, part, d, copies, row);
        };
        let because = phrase!("{}, and no retention is stated", written.daily());
        let has = row.trace.num(disk).filter(|_| nodes.is_some() || d.is_opaque());
        let full_in = has.map(|has| 1000.0 * has * nodes.unwrap_or(1.0) / (written.per_s * copies));
        return Some(Row { because, has, full_in, doubt: Some(d.at.field("size")), ..row });
    };
    let total = size * copies;
    if copies > 1.0 {
        row.trace.mention(d.replication().data_copies());
        text += &phrase!(" x {}", count(copies, "replica"));
    }
    if copies > 1.0 || !is_measured {
        text += &phrase!(" = {}", bytes(Measure::Bytes.at_least(total)));
    }
    if let Some(nodes) = nodes.filter(|nodes| *nodes > 1.0) {
        d.partitioning().stated().nodes().map(|_| row.trace.take(d.partitioning().nodes()));
        text += &phrase!(", on {}", count(nodes, "node"));
    }
    if let Some(mean) = written.and_then(|written| written.unstated).filter(|_| !is_measured) {
        return Some(Row { because: phrase!("at most, at the peak rate: {text}"), doubt: Some(mean), ..row });
    }
    let (even, shards) = (total / nodes.unwrap_or(1.0), d.partitioning().shards().value.unwrap_or(1) as f64);
    let held = shards_of_a_node(d, copies as u64).filter(|held| nodes.is_some() && exceeds(size * held / shards, even));
    let each = held.map_or(even, |held| size * held / shards);
    if let Some(held) = held {
        row.subject = "data of the fullest node".into();
        text += &phrase!("; one holds {} of {}", number(held), count(number(shards), "shard"));
    }
    row.has = disk.stated().then(|| row.trace.num(disk)).flatten();
    if nodes.is_none() && !d.is_opaque() && row.has.is_some() {
        // A copy that fits on one disk fits on any number of nodes.
        let is_counted = self::copies(d).is_some();
        if let Some(has) = row.has.filter(|has| (f64::MIN_POSITIVE..total).contains(has)) {
            row.trace.wait_for(d.at.field(if is_counted { "partitioning.nodes" } else { "replication.n" }));
            let nodes = count(number((total / has).ceil()), "node");
            row.remarks.push(phrase!(
                "at {} a node, {} takes {nodes}",
                bytes(has),
                if is_counted { "that" } else { "one copy" }
            ));
        }
    }
    if self::copies(d).is_none() && d.partitioning().stated().nodes() > &Some(1) && nodes.is_some() {
        row.doubt = Some(d.at.field("replication.n"));
        row.remarks.push(phrase!("that is one copy"));
    }
    if !is_measured {
        let adding = if only_appends(d) { "" } else { ", if each write adds an item" };
        row.remarks.push(phrase!("uncompressed{adding}"));
    }
    let hot = division(d, LostReplicas::default()).hot[1];
    if let Some(most) = Some(size * hot + each * (1.0 - hot)).filter(|most| *most > 1.1 * each) {
        let share = crate::text::number::whole_percent(hot);
        row.remarks.push(phrase!("if the largest key has {share} of the data too, its node holds {}", bytes(most)));
    }
    // A cache evicts the items that do not fit.
    let is_certain = (is_measured || only_appends(d)) && !d.is_cache();
    let mut row = Row {
        need: Some(each),
        because: if *text == bytes(each) { phrase!("its stated size") } else { text },
        weight: if is_certain { Weight::Error } else { Weight::Warning },
        ..row
    };
    grow(cases, part, d, written.map(|own| own.per_s).zip(may_reach), (each / size, &mut row));
    Some(row)
}

/// The data of one item for each key. A key may have more, so this shows a shortage and nothing else.
fn by_keys(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>, copies: f64, mut row: Row) -> Option<Row> {
    let counts = cases.workloads(part).map(|x| x.key_count()).filter(Known::stated);
    let keys = row.trace.take(counts.max_by_key(|known| known.value).filter(|_| !only_appends(d))?)? as f64;
    let size = row.trace.num(Some(d.item_bytes_p50()).filter(Known::stated)?).filter(|size| *size > 0.0)?;
    let (nodes, total) = (disks(d), keys * size * copies);
    let has = row.trace.num(d.node_disk()).filter(|_| nodes.is_some() || d.is_opaque());
    let replicas = if copies > 1.0 { phrase!(" x {}", count(copies, "replica")) } else { Phrase::new() };
    let spread = nodes.filter(|nodes| *nodes > 1.0).map(|nodes| phrase!(", on {}", count(nodes, "node")));
    let because = phrase!(
        "{} x {}{replicas} = {}{}, if each key has one item",
        count(number(keys), "key"),
        bytes(size),
        bytes(Measure::Bytes.at_least(total)),
        spread.unwrap_or_default()
    );
    Some(Row { need: Some(total / nodes.unwrap_or(1.0)), has, because, doubt: Some(d.at.field("size")), ..row })
}

/// Adds the growth of the data, and the time until the disk is full. `share` is the part of one copy that a node holds.
/// `written` has the bytes per second, and the size that a copy reaches if they are all added.
fn grow(
    cases: &Cases<'_>,
    part: usize,
    d: &DatasetView<'_>,
    written: Option<(f64, f64)>,
    (share, row): (f64, &mut Row),
) {
    let Some(each) = row.need.filter(|each| *each > 0.0) else { return };
    let room = row.has.filter(|has| *has >= each);
    let stated = d.stated().growth().and_then(|_| row.trace.num(d.growth()));
    let appended = written.filter(|_| only_appends(d)).map(|(per_s, _)| per_s);
    if let Some(per_s) = stated.or(appended).filter(|per_s| *per_s > 0.0) {
        let (monthly, free) = (bytes(per_s * share * 30.0 * DAY_MS / 1000.0), room.map(|has| has - each));
        row.remarks.push(match free {
            Some(free) => phrase!("{} are free, and it grows by {monthly} a month", bytes(free)),
            None => phrase!("it grows by {monthly} a month"),
        });
        row.full_in = free.map(|free| 1000.0 * free / (per_s * share));
    } else if let Some((per_s, most)) = written.filter(|_| stated.is_none()) {
        row.may_fill_in = room.filter(|has| most * share > *has).map(|has| 1000.0 * (has - each) / (per_s * share));
        let end = match row.may_fill_in {
            Some(ms) if most.is_finite() => {
                format!(" and is full in {}; its retention takes {}", time_left(ms), bytes(most * share))
            }
            Some(ms) => format!(" and is full in {}", time_left(ms)),
            None if most.is_finite() => format!(" to {}", bytes(most * share)),
            None => String::new(),
        };
        row.remarks.push(phrase!(
            "if each write adds an item, {} grows by {} a day{end}",
            if share < 1.0 { "a node" } else { "it" },
            bytes(per_s * share * DAY_MS / 1000.0)
        ));
    } else if let Some(growth) = cases.growth(part, true).filter(|_| stated.is_none() && follows_load(d)) {
        let yearly = crate::text::number::whole_percent(growth);
        row.remarks.push(phrase!("{} in a year, if it grows by {yearly} like the load", bytes(each * (1.0 + growth))));
        row.full_in = room.map(|has| YEAR_MS * (has / each).ln() / growth.ln_1p());
    } else if d.stated().size().is_none() {
        row.runs_out_at = room.filter(|_| row.trace.is_proven()).map(|has| has / each);
    }
}

/// Whether its data can follow the load within a year. Most of a long retention holds earlier writes.
fn follows_load(d: &DatasetView<'_>) -> bool {
    retention(d, &mut Provenance::new()).is_none_or(|ms| ms <= YEAR_MS / 4.0)
}

/// A log that is too short ends before a new replica has its copy, and one without a limit fills the disk.
fn log(cases: &Cases<'_>, part: usize, d: &DatasetView<'_>, disk: Option<&Row>) -> Option<Row> {
    let (r, p) = (d.replication().stated(), d.partitioning());
    let limit = (*r.log_size())?;
    let mut row =
        Row::new(d.at, Resource::ReplicationLog, "replication log", Measure::Bytes, d.at.field("replication.log_size"));
    let items = cases.peak().parts[part].written * division(d, LostReplicas::default()).busiest[1];
    let by_writes = cases
        .item_bytes(part, d, &mut row.trace)
        .filter(|_| items > 0.0 && cases.unstated_mix(part).is_none())
        .map(|size| items * size);
    let (per_s, shown) = match (*r.log_rate(), by_writes) {
        (Some(stated), _) if stated.get() > 0.0 => (stated.get(), stated.to_string()),
        (_, Some(per_s)) => (per_s, Measure::Bandwidth.show(per_s)),
        _ => return Some(Row { doubt: Some(d.at.field("replication.log_rate")), ..row }),
    };
    let Or::A(size) = limit else {
        let free = disk.and_then(|disk| Some(disk.has? - disk.need?)).filter(|free| *free >= 0.0);
        let because = match free {
            Some(free) => phrase!(
                "a reader that stops fills the disk in {} ({} free / {shown})",
                time_left(1000.0 * free / per_s),
                bytes(free)
            ),
            None => phrase!("a reader that stops fills the disk at {shown}"),
        };
        row.trace.note(row.field, Origin::Stated, Shown::Word("unbounded"));
        return Some(Row { because, is_risk: true, ..row });
    };
    row.trace.note(row.field, Origin::Stated, Shown::Text(size.to_string().into()));
    row.remarks.push(phrase!(
        "it holds {} of writes ({} / {shown})",
        show_ms(1000.0 * size.get() / per_s),
        bytes(size.get())
    ));
    let speed = p
        .stated()
        .rebalance()
        .as_ref()
        .and_then(|own| if let Or::A(speed) = own.throttle? { Some(speed.get()) } else { None });
    let link = d.system().topology().stated().region_bandwidth().map(Bandwidth::get);
    let link = link.filter(|link| super::link::is_used_by(d) && speed.is_none_or(|own| own > *link));
    // The link alone gives the shortest copy.
    let throttle = speed.is_none().then(|| d.at.field("partitioning.rebalance.throttle"));
    let (speed, which) = link.map_or((speed, "a new replica"), |link| (Some(link), "a replica in another region"));
    let Some((data, speed)) = disk.and_then(|disk| disk.need).zip(speed.filter(|speed| *speed > 0.0)) else {
        let doubt = throttle.unwrap_or(d.at.field("size"));
        return Some(Row { has: Some(size.get()), doubt: Some(doubt), ..row });
    };
    let because = phrase!(
        "copying {} to {which} at {} takes {}",
        bytes(data),
        Measure::Bandwidth.show(speed),
        show_ms(1000.0 * data / speed)
    );
    Some(Row { need: Some(per_s * data / speed), has: Some(size.get()), because, doubt: throttle, ..row })
}
