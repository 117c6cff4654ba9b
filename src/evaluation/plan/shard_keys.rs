//! Compares candidate shard keys by their hottest shard, their fan-out, what would cross shards, and a rebalance.

use super::Error;
use super::shards::{USED, YEARS};
use super::sheet::Sheet;
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::numbers::prelude::{Amount, Base, DatasetView};
use crate::model::brief::{Brief, CandidateKey, Edit, InvariantKind, KeyShape, PartitionScheme, Value};
use crate::model::system::{Known, System};
use crate::order::Order;
use crate::text::number::{compact_percent, per_s_grouped, show_short};
use crate::text::{count, join, some_of};

/// The use of a dataset. Arrays hold reads per second, writes per second and bytes.
#[derive(Default)]
struct Usage {
    /// The columns that an operation knows, whether it writes, and its rate.
    operations: Vec<(Vec<String>, bool, f64)>,
    /// The transactions and invariants, each with the columns that its rows share.
    units: Vec<(String, Vec<String>)>,
    total: [f64; 3],
    limits: [Option<f64>; 3],
    growth: Option<f64>,
    shards: f64,
    scheme: Option<PartitionScheme>,
}

#[derive(serde::Serialize)]
struct Row {
    key: Vec<String>,
    hottest_per_s: f64,
    others_per_s: f64,
    /// Of the nearest limit, today and after the years of growth.
    utilisation: Option<f64>,
    utilisation_later: Option<f64>,
    to_every_shard: f64,
    load_factor: f64,
    /// The share of the requests that wait for the slowest percent of some shard.
    in_tail: f64,
    crosses: Vec<String>,
    moved_bytes: Option<f64>,
    remark: Option<String>,
    /// The hottest shard without a directory, so that needing one is no advantage.
    #[serde(skip)]
    unaided_per_s: f64,
    #[serde(skip)]
    fields: Vec<(&'static str, Value)>,
}

fn is_ordered(one: &CandidateKey) -> bool {
    matches!(one.shape, Some(KeyShape::TimestampPrefix | KeyShape::AutoIncrement))
}

fn stated<T: Base + Copy>(known: &Known<T>) -> Option<f64> {
    known.value.filter(|_| known.stated()).map(|value| value.base()).filter(|value| *value > 0.0)
}

impl Usage {
    /// `missing` gets the fields that the comparison needs.
    fn new(d: &DatasetView<'_>, missing: &mut Vec<String>) -> Self {
        let p = d.partitioning();
        let limits = [stated(&p.shard_cap_rps_r()), stated(&p.shard_cap_rps_w()), stated(&p.shard_cap_bytes())];
        let mut own = Self { limits, scheme: p.scheme().value.filter(|_| p.scheme().stated()), ..Self::default() };
        let has_shares = d.operations().all(|o| o.stated().share().is_some());
        let mut rates = [0.0; 2];
        for x in d.workloads() {
            missing.extend(x.stated().rate_peak().is_none().then(|| format!("{}.rate_peak", x.at)));
            missing.extend((x.stated().mix().is_none() && !has_shares).then(|| format!("{}.mix", x.at)));
            let (rate, writes) = (stated(&x.rate_peak()).unwrap_or(0.0), stated(&x.mix_writes()).unwrap_or(0.0));
            rates = [rates[0] + rate * (1.0 - writes), rates[1] + rate * writes];
            own.growth = own
                .growth
                .into_iter()
                .chain(x.stated().growth().map(|own| (1.0 + own.base()).powi(YEARS)))
                .reduce(f64::max);
        }
        missing.extend(d.workloads().next().is_none().then(|| format!("a workload that uses {}", d.id)));
        let mut keys = |path: String, stated: &Option<Vec<String>>| {
            missing.extend(stated.is_none().then(|| format!("{path}.keys")));
            stated.clone().unwrap_or_default()
        };
        for o in d.operations() {
            let alike = d
                .operations()
                .filter(|other| other.writes() == o.writes())
                .map(|other| other.stated().share().map(|share| share.base()))
                .collect_vec();
            let (all, kind) = (rates[0] + rates[1], usize::from(o.writes()));
            let rest = || {
                (rates[kind] - all * alike.iter().flatten().sum::<f64>()).max(0.0)
                    / alike.iter().filter(|own| own.is_none()).count() as f64
            };
            let rate = o.stated().share().map_or_else(rest, |share| all * share.base());
            own.operations.push((keys(o.at.to_string(), o.stated().keys()), o.writes(), rate));
            own.total[kind] += rate;
        }
        for (id, one) in &d.system().written().transaction {
            if one.operations.elements().any(|name| name.split('.').next() == Some(d.id)) {
                own.units.push((id.to_string(), keys(format!("transaction.{id}"), &one.keys)));
            }
        }
        for (i, one) in d
            .stated()
            .invariants()
            .elements()
            .enumerate()
            .filter(|(_, one)| one.keys.is_some() || one.kind == Some(InvariantKind::Uniqueness))
        {
            own.units.push((
                one.text.as_ref().map_or_else(|| "an invariant".to_owned(), |text| format!("\"{text}\"")),
                keys(format!("{}.invariants[{i}]", d.at), &one.keys),
            ));
        }
        if own.operations.is_empty() || own.total[0] + own.total[1] < 0.999 * (rates[0] + rates[1]) {
            missing.push(format!("{}.operation for all of its requests", d.at));
        }
        own.total[2] = d.stated().size().map_or(0.0, |size| size.base());
        let needed = own.utilisation(own.total).map(|all| (all * own.growth.unwrap_or(1.0) / USED).ceil().max(2.0));
        let shards = p.stated().shards().filter(|n| *n > 1).map(|n| n as f64).or(needed);
        missing.extend(shards.is_none().then(|| format!("{}.partitioning.shard_cap or .shards", d.at)));
        Self { shards: shards.unwrap_or(1.0), ..own }
    }

    fn utilisation(&self, used: [f64; 3]) -> Option<f64> {
        used.iter()
            .zip(self.limits)
            .filter(|(used, _)| **used > 0.0)
            .filter_map(|(used, limit)| Some(used / limit?))
            .reduce(f64::max)
    }

    fn row(&self, one: &CandidateKey) -> Row {
        let (key, n, largest) =
            (one.key.clone().unwrap_or_default(), self.shards, one.largest.map_or(0.0, |share| share.base()));
        let has_key =
            |known: &[String]| key.iter().all(|column| known.iter().any(|own| own.eq_ignore_ascii_case(column)));
        let mut everywhere = [0.0; 3];
        for (_, writes, rate) in self.operations.iter().filter(|(known, ..)| !has_key(known)) {
            everywhere[usize::from(*writes)] += rate;
        }
        let scheme = self.scheme.filter(|own| *own != PartitionScheme::None).unwrap_or(match () {
            () if is_ordered(one) => PartitionScheme::Range,
            () if largest * n > 0.5 => PartitionScheme::Directory,
            () => PartitionScheme::ConsistentHash,
        });
        let (appends, is_placed) =
            (is_ordered(one) && scheme == PartitionScheme::Range, scheme == PartitionScheme::Directory);
        let share = if is_placed { largest.max(1.0 / n) } else { largest + (1.0 - largest) / n };
        let hottest = [0, 1, 2]
            .map(|i| everywhere[i] + (self.total[i] - everywhere[i]) * if appends && i == 1 { 1.0 } else { share });
        let (all, growth, utilisation) =
            (self.total[0] + self.total[1], self.growth.unwrap_or(1.0), self.utilisation(hottest));
        let to_every_shard = (everywhere[0] + everywhere[1]) / all;
        let (load_factor, alone) =
            (1.0 + to_every_shard * (n - 1.0), self.utilisation(self.total).unwrap_or(0.0) * largest * growth);
        let remark = match () {
            () if appends => Some(
                "all new rows go to the last shard; a hash spreads them, and gives up scans in their order".to_owned(),
            ),
            () if alone > 1.0 => Some(format!(
                "its largest value outgrows a shard; {} salts split it, but then its reads ask all of them, and it has no order and no local transaction",
                (alone / USED).ceil()
            )),
            () => (is_placed && largest * n >= 1.0)
                .then(|| "its largest value gets a shard of its own, through a directory".to_owned()),
        };
        let moved = if scheme == PartitionScheme::HashMod { n } else { f64::from(u8::from(!appends)) } / (n + 1.0);
        let fields = [
            ("shard_key", key.clone().into()),
            ("shards", (n as i64).into()),
            ("scheme", scheme.word().into()),
            ("cross_shard_ops", ((to_every_shard * 1e4).round() / 1e4).into()),
        ];
        Row {
            hottest_per_s: hottest[0] + hottest[1],
            unaided_per_s: hottest[0]
                + hottest[1]
                + all * (1.0 - to_every_shard) * (largest + (1.0 - largest) / n - share),
            others_per_s: (all * load_factor - hottest[0] - hottest[1]) / (n - 1.0),
            utilisation,
            utilisation_later: utilisation.map(|today| today * growth),
            to_every_shard,
            load_factor,
            in_tail: 0.01 * (1.0 - to_every_shard) + to_every_shard * (1.0 - 0.99_f64.powf(n)),
            crosses: self
                .units
                .iter()
                .filter(|(_, shared)| !has_key(shared))
                .map(|(name, _)| name.clone())
                .collect_vec(),
            moved_bytes: (self.total[2] > 0.0).then_some(self.total[2] * moved),
            remark,
            fields: fields
                .into_iter()
                .chain([("key_shape", one.shape.unwrap_or(KeyShape::Natural).word().into())])
                .collect_vec(),
            key,
        }
    }

    fn sheet(&self, d: &DatasetView<'_>, rows: &[Row]) -> Sheet {
        let head =
            ["key", "hottest", &format!("in {YEARS} years"), "to all", "load", "in tail", "crosses", "rebalance"]
                .map(String::from);
        let title = format!(
            "{} in {}, at {}, the best key first.",
            d.id,
            count(self.shards as usize, "shard"),
            per_s_grouped(self.total[0] + self.total[1])
        );
        let mut sheet = Sheet { title, table: vec![head.to_vec()], rows: serde_json::json!(rows), ..Sheet::default() };
        let most = rows.iter().map(|row| row.hottest_per_s).fold(0.0, f64::max);
        for (number, row) in (1..).zip(rows) {
            let name = row.key.join("+").replace(char::is_control, " ");
            let used = |growth: f64| {
                row.utilisation
                    .map_or_else(|| per_s_grouped(row.hottest_per_s * growth), |own| compact_percent(own * growth))
            };
            let [later, moved] = [self.growth.map(used), row.moved_bytes.map(|own| Amount::Bytes(own).to_string())]
                .map(|text| text.unwrap_or_else(|| "-".to_owned()));
            let (fan_out, load) = (compact_percent(row.to_every_shard), format!("{}x", show_short(row.load_factor)));
            sheet.table.push(vec![
                format!("{number} {name}"),
                used(1.0),
                later,
                fan_out,
                load,
                compact_percent(row.in_tail),
                row.crosses.len().to_string(),
                moved,
            ]);
            let bars =
                [(format!("{number} hottest shard"), row.hottest_per_s), ("  each other".to_owned(), row.others_per_s)];
            sheet.bars.extend(bars.map(|(label, rate)| (label, [0.0, rate / most], per_s_grouped(rate))));
            sheet.notes.extend(row.remark.iter().map(|text| format!("With {name}, {text}.")));
            sheet.notes.extend(
                (!row.crosses.is_empty())
                    .then(|| format!("With {name}, {} would cross shards.", join(&row.crosses, "and"))),
            );
            let edits = row
                .fields
                .iter()
                .map(|(field, value)| Edit::set(format!("{}.partitioning.{field}", d.at), value.clone()));
            sheet.choices.extend((row.utilisation <= Some(1.0)).then(|| edits.collect_vec()));
        }
        let unlimited =
            (0..3).filter(|&i| self.total[i] > 0.0 && self.limits[i].is_none()).map(|i| ["rps_r", "rps_w", "bytes"][i]);
        let unlimited = Some(join(unlimited, "and")).filter(|all| !all.is_empty());
        sheet.notes.extend(
            unlimited.map(|all| format!("Not stated, so not compared: {all} of {}.partitioning.shard_cap.", d.at)),
        );
        sheet.notes.push("To all: requests that ask every shard, which multiplies the load. In tail: requests that wait for the slowest 1% of a shard. Rebalance: data that moves to one more shard.".to_owned());
        sheet
    }
}

/// For the named dataset, or the first one with candidates. Keys that overload a shard today cannot be chosen.
pub(crate) fn shard_keys(brief: &Brief, name: Option<&str>) -> Result<Sheet, Error> {
    let w = System::new(brief);
    let candidates = |d: &DatasetView<'_>| d.partitioning().stated().candidates().clone().filter(|all| !all.is_empty());
    let found =
        w.datasets().filter(|d| name.is_none_or(|name| **d.id == *name)).find_map(|d| Some((candidates(&d)?, d)));
    let (candidates, d) = found.ok_or_else(|| {
        let example = r#"[{ key = ["tenant_id"], largest = "5%" }, { key = ["id"], shape = "random_id" }]"#;
        Error::new(
            "there are no shard keys to compare",
            format!("state dataset.{}.partitioning.candidates = {example}", name.unwrap_or("NAME")),
        )
    })?;
    let mut missing = Vec::new();
    let usage = Usage::new(&d, &mut missing);
    for (i, one) in candidates.iter().enumerate() {
        let lacks = [
            ("key", one.key.as_ref().is_none_or(Vec::is_empty)),
            ("largest", one.largest.is_none() && !is_ordered(one) && one.shape != Some(KeyShape::RandomId)),
        ];
        missing.extend(
            lacks
                .iter()
                .filter(|(_, lacks)| *lacks)
                .map(|(field, _)| format!("{}.partitioning.candidates[{i}].{field}", d.at)),
        );
    }
    if !missing.is_empty() {
        return Err(Error::new(
            format!("the keys of {} cannot be compared yet", d.id),
            format!("state {}", some_of(missing, 8)),
        ));
    }
    let mut rows: Vec<Row> = candidates.iter().map(|one| usage.row(one)).collect_vec();
    let rank = |row: &Row| (row.utilisation > Some(1.0), row.utilisation_later > Some(1.0), row.crosses.len());
    rows.order_by(|a, b| {
        rank(a).cmp(&rank(b)).then(a.unaided_per_s.total_cmp(&b.unaided_per_s)).then(b.key.len().cmp(&a.key.len()))
    });
    Ok(usage.sheet(&d, &rows))
}
