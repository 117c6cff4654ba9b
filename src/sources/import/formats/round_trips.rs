//! Measured round trips between regions, as a CSV matrix in milliseconds: the first row and column name the regions.

use std::borrow::Cow;

use indexmap::{IndexMap, IndexSet};

use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::formulas::latency::{great_circle_km, rtt_floor_ms};
use crate::geography;
use crate::model::brief::{Brief, Confidence, Value, to_id};
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{About, Fact, Rank, Remark, RemarkKind, Resources};
use crate::sources::import::source::Source;
use crate::sources::import::units::span;
use crate::text::number::rounded;
use crate::text::some_of;

pub const FORMAT: Format = Format { name: "matrices of round trips", kinds: &[], fits, read, values: nothing_more };

pub(crate) const PATH: &str = "topology.rtt";

/// Stands between the two regions in the name of a cell.
const TO: &str = " -> ";

/// Whether a file of a folder may hold such a matrix, by its name.
pub(crate) fn is_likely(name: &str) -> bool {
    crate::sources::import::text::has_ending(name, &[".csv"])
        && ["rtt", "latenc", "ping", "round"].iter().any(|word| name.contains(word))
}

/// The id of a region; of "Europe (Ireland) eu-west-1", its last word.
fn id(name: &str) -> String {
    let region = geography::region(name).or_else(|| name.split([' ', '(', ')']).rev().find_map(geography::region));
    region
        .map(|region| region.name)
        .or(geography::place(name).map(|place| place.id))
        .map_or_else(|| to_id(name), Into::into)
}

/// The cells of a matrix by their two regions. A row counts if its region also has a column, or is a known place.
/// A row that does not match the columns gives only its region.
pub(crate) fn cells<'t>(text: &str) -> Vec<(u32, Cow<'t, str>, Cow<'t, str>)> {
    let delimiter = [b',', b';', b'\t'].into_iter().max_by_key(|mark| text.bytes().filter(|byte| byte == mark).count());
    let mut reader = csv::ReaderBuilder::new();
    reader.has_headers(false).flexible(true).trim(csv::Trim::All).delimiter(delimiter.unwrap_or(b','));
    let mut rows = reader.from_reader(text.trim_start_matches('\u{feff}').as_bytes()).into_records().flatten();
    // A title above the matrix fills one cell.
    let Some(head) = rows.find(|row| row.iter().skip(1).filter(|cell| !cell.is_empty()).count() > 1) else {
        return Vec::new();
    };
    // A header that begins with a region has no corner cell.
    let rows = rows.collect_vec();
    let corner = usize::from(
        head[0].is_empty() || rows.iter().all(|row| row[0] != head[0]) && geography::place(&id(&head[0])).is_none(),
    );
    let (columns, mut all): (Vec<String>, _) = (head.iter().skip(corner).map(id).collect_vec(), Vec::new());
    // Only in a lower triangle do the cells of a short row lie under their columns.
    let is_triangle =
        rows.iter().all(|row| columns.iter().position(|own| *own == id(&row[0])).is_none_or(|i| row.len() <= i + 2));
    let width = head.iter().skip(corner).filter(|name| !name.is_empty()).count() + 1;
    for row in rows {
        let (from, line) = (id(&row[0]), row.position().map_or(0, |at| u32::try_from(at.line()).unwrap_or(0)));
        let is_region = |id: &String| geography::place(id).is_some();
        if columns.contains(&from) || is_region(&from) && columns.iter().any(is_region) {
            if row.len() < width && !is_triangle || row.iter().skip(columns.len() + 1).any(|cell| !cell.is_empty()) {
                all.push((line, from.into(), Cow::default()));
                continue;
            }
            let filled = columns.iter().zip(row.iter().skip(1)).filter(|(to, cell)| **to != from && !cell.is_empty());
            all.extend(filled.map(|(to, cell)| (line, format!("{from}{TO}{to}").into(), cell.to_owned().into())));
        }
    }
    all
}

fn fits(node: Node<'_>) -> bool {
    crate::sources::import::text::has_ending(node.file(), &[".csv"]) && !node.entries().is_empty()
}

/// The round trip of light between two regions, whose sites may lie 200 km from their cities.
fn floor_ms(a: &str, b: &str) -> Option<f64> {
    let km = great_circle_km(geography::place(a)?.at, geography::place(b)?.at).ok()?;
    rtt_floor_ms((km - 400.0).max(0.0)).ok()
}

fn read(node: Node<'_>, out: &mut Resources) {
    let mut pairs: IndexMap<[&str; 2], Vec<f64>> = IndexMap::new();
    let (mut unclear, mut impossible, mut ragged) = (Vec::new(), Vec::new(), Vec::new());
    for (name, cell) in node.entries() {
        let Some((a, b)) = name.split_once(TO) else {
            ragged.push(cell.place());
            continue;
        };
        let text = cell.text().unwrap_or_default().trim_end_matches("ms").trim().replace(',', ".");
        match text.parse::<f64>().ok().filter(|ms| (0.0..10_000.0).contains(ms)) {
            // Zero stands for a pair that was not measured.
            Some(0.0) => {}
            Some(ms) if floor_ms(a, b).is_some_and(|least| ms < least) => {
                impossible.push(format!("{} ({a} to {b})", cell.place()));
            }
            Some(ms) => pairs.entry([a.min(b), a.max(b)]).or_default().push(ms),
            None if matches!(text.to_lowercase().as_str(), "-" | "n/a" | "na" | "x") => {}
            None => unclear.push(cell.place()),
        }
    }
    let mut remark = |kind, what, text| out.remarks.push(Remark { kind, what, text, question: None });
    if !ragged.is_empty() {
        let text =
            "more or fewer cells than columns, so not used. Give each row one cell for each region, empty or not";
        remark(RemarkKind::NotRead, Source::Files(ragged).to_string(), text.to_owned());
    }
    pairs.retain(|[a, b], times| {
        let agree = times.iter().all(|one| times.iter().all(|other| *one <= 2.0 * other + 5.0));
        if !agree {
            let text = "one direction takes more than twice the other, so neither is used. Clear the wrong cell";
            remark(RemarkKind::NotRead, format!("{} ({a} to {b})", node.file()), text.to_owned());
        }
        agree
    });
    if !impossible.is_empty() {
        let text = "faster than light in fibre, so not used. Give round trips in milliseconds".to_owned();
        remark(RemarkKind::NotRead, some_of(impossible, 2), text);
    }
    if !unclear.is_empty() {
        unclear.dedup();
        let text = "expected a round trip in milliseconds, so these cells are not used".to_owned();
        remark(RemarkKind::Unclear, Source::Files(unclear).to_string(), text);
    }
    let unknown: IndexSet<&str> = pairs.keys().flatten().copied().filter(|id| geography::place(id).is_none()).collect();
    if !unknown.is_empty() {
        let text = format!(
            "no known regions: {}. They count only if the brief has regions of these names",
            some_of(unknown, 6)
        );
        remark(RemarkKind::Unclear, node.file().to_owned(), text);
    }
    // The two directions of a round trip are the same way, so their mean is the better measurement.
    let row = |(regions, times): (&[&str; 2], &Vec<f64>)| {
        let between = Value::from(regions.map(|id| format!("{id}/*")).to_vec());
        let mean = span(rounded(times.iter().sum::<f64>() / times.len() as f64, 4));
        let fields = [("between", between), ("p50", mean.into()), ("measured", true.into())];
        Value::Table(fields.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
    };
    out.facts.extend((!pairs.is_empty()).then(|| Fact {
        about: About::Entity("topology".to_owned()),
        field: "rtt".into(),
        value: Value::Array(pairs.iter().map(row).collect_vec()),
        source: Source::Measured(node.place()),
        confidence: Confidence::High,
        rank: Rank::Service,
    }));
}

/// The rows with the ids of a brief. With several regions, it gets only those among them and their clients.
pub(crate) fn for_brief(brief: &Brief, rows: &[Value]) -> Vec<Value> {
    let is_client = |name: &str| {
        brief.workload.values().filter_map(|x| x.client_regions.as_ref()).any(|shares| shares.0.contains_key(name))
    };
    let own = |zones: &Value| {
        let name = zones.as_str()?.strip_suffix("/*")?;
        let declared =
            brief.region.iter().find(|(own, r)| ***own == *name || r.name.as_deref().map(id).as_deref() == Some(name));
        let is_wanted = (brief.region.len() < 2 || is_client(name)) && geography::place(name).is_some();
        declared
            .map(|(own, _)| own.text())
            .or(Some(name).filter(|_| is_wanted))
            .map(|id| Value::from(format!("{id}/*")))
    };
    let renamed = |row: &Value| {
        let mut row = row.as_table()?.clone();
        let between = row.get("between")?.as_array()?.iter().map(own).collect::<Option<Vec<_>>>()?;
        row.insert("between".to_owned(), between.into());
        Some(Value::Table(row))
    };
    rows.iter().filter_map(renamed).collect_vec()
}
