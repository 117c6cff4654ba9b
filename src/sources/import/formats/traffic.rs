//! The service graph of the OpenTelemetry collector, as Prometheus metrics: who calls whom, how often, and how long it
//! takes. Traces are in `traced`.

use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap, HashSet};

use super::lookup::Open;
use super::open::Writer;
use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::order::Order;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{
    About, Behind, Entry, Fact, Host, Link, Name, Party, Rank, Resources, Workload,
};
use crate::sources::import::source::{Place, Source};
use crate::sources::import::units::span;

pub const FORMAT: Format = Format { name: "service graphs and traces", kinds: &[], fits, read, values: nothing_more };

const REQUESTS: &str = "traces_service_graph_request_total";

/// The histograms of the time at the server, with the milliseconds of their unit.
const BUCKETS: [(&str, f64); 3] = [
    ("traces_service_graph_request_server_seconds_bucket", 1000.0),
    ("traces_service_graph_request_server_bucket", 1000.0),
    ("traces_service_graph_request_server_milliseconds_bucket", 1.0),
];

/// Requests from one service to another.
#[derive(Debug, Clone)]
pub struct MeasuredCall {
    client: String,
    server: String,
    requests: f64,
    /// The upper bound of a bucket in milliseconds, with its cumulative count.
    time: Option<(f64, f64)>,
    /// Whether they are messages, for which the client does not wait.
    messages: bool,
    place: Place,
}

/// The samples of a text of Prometheus: each series with its value.
pub fn samples(text: &str) -> impl Iterator<Item = (u32, Cow<'_, str>, Cow<'_, str>)> {
    (1..).zip(text.lines()).filter(|(_, line)| !line.starts_with('#')).filter_map(|(number, line)| {
        // An exemplar follows a `#`, and has labels too.
        let end = line.split(" # ").next()?.rfind('}')? + 1;
        let value = line[end..].split_whitespace().next()?;
        Some((number, Cow::Borrowed(&line[..end]), Cow::Borrowed(value)))
    })
}

fn fits(node: Node<'_>) -> bool {
    node.entries().iter().any(|(key, _)| key.starts_with(REQUESTS))
}

fn read(node: Node<'_>, out: &mut Resources) {
    for (series, value) in node.entries() {
        let Some((metric, labels)) = series.split_once('{') else { continue };
        let label = |name: &str| {
            let mut pairs = labels.split("\",").filter_map(|pair| pair.split_once("=\""));
            pairs.find(|(key, _)| key.trim() == name).map(|(_, text)| text.trim_end_matches(['"', '}']).to_owned())
        };
        let (Some(client), Some(server), Some(n)) = (label("client"), label("server"), value.number()) else {
            continue;
        };
        let messages = label("connection_type").is_some_and(|kind| kind == "messaging_system");
        let unit = BUCKETS.iter().find(|(name, _)| *name == metric).map(|(_, unit)| *unit);
        let bound = label("le").and_then(|le| le.parse::<f64>().ok()).filter(|le| !le.is_nan());
        let time = unit.zip(bound).map(|(unit, bound)| (unit * bound, n));
        if metric == REQUESTS || time.is_some() {
            let requests = if time.is_some() { 0.0 } else { n };
            out.seen.push(MeasuredCall { client, server, requests, time, messages, place: value.place() });
        }
    }
}

/// A client outside the system.
fn outside(client: &str) -> bool {
    matches!(client, "user" | "unknown" | "")
}

/// A client whose span is not among the files.
const UNSEEN: &str = "unknown";

/// Turns measured traffic into calls and values.
pub fn settle(found: &mut Resources) {
    let seen = std::mem::take(&mut found.seen);
    // Without other files, the measured traffic defines the system.
    let (alone, mut known) = (found.workloads.is_empty(), HashSet::new());
    let names = seen.iter().flat_map(|one| [(&one.server, &one.place), (&one.client, &one.place)]);
    for (name, place) in names.filter(|(name, _)| alone && !outside(name)) {
        if known.insert(name.clone()) {
            services(name, place, found);
        }
    }
    calls(&seen, Rank::Route, found);
    latencies(&seen, Rank::Route, found);
}

pub(in crate::sources::import) fn party(name: &str) -> Party {
    Party::Name(Name::new("", name))
}

fn measured(about: About, field: &'static str, value: Value, place: &Place, rank: Rank) -> Fact {
    Fact {
        about,
        field: field.into(),
        value,
        source: Source::Measured(place.clone()),
        confidence: Confidence::High,
        rank,
    }
}

fn calls(seen: &[MeasuredCall], rank: Rank, found: &mut Resources) {
    let mut calls: BTreeMap<(&str, &str), (f64, bool, &Place)> = BTreeMap::new();
    let mut into: HashMap<&str, f64> = HashMap::new();
    for one in seen {
        let (requests, messages, _) = calls.entry((&one.client, &one.server)).or_insert((0.0, true, &one.place));
        (*requests, *messages) = (*requests + one.requests, *messages && one.messages);
        *into.entry(&one.server).or_default() += one.requests;
    }
    for ((client, server), (requests, messages, place)) in calls {
        if outside(client) {
            let rank = if client == UNSEEN { 3 } else { 1 };
            found.entries.extend((!messages).then(|| Entry { to: party(server), place: place.clone(), rank }));
            continue;
        }
        let (from, to) = (party(client), party(server));
        found.links.push(Link {
            from: from.clone(),
            to: to.clone(),
            port: None,
            place: place.clone(),
            confidence: Confidence::High,
        });
        let mut add = |field, value| {
            found.facts.push(measured(
                About::Calls { from: Some(from.clone()), to: to.clone() },
                field,
                value,
                place,
                rank,
            ));
        };
        if let Some(asked) = into.get(client).filter(|asked| **asked > 0.0) {
            add("per_request", rounded(requests / asked).into());
        }
        if messages {
            add("async", true.into());
            add("critical", false.into());
        }
    }
}

fn latencies(seen: &[MeasuredCall], rank: Rank, found: &mut Resources) {
    type Samples = Vec<(f64, f64)>;
    let mut times: BTreeMap<&str, (Samples, &Place)> = BTreeMap::new();
    for one in seen.iter().filter(|one| !one.messages) {
        times.entry(&one.server).or_insert((Vec::new(), &one.place)).0.extend(one.time);
    }
    for (server, (mut all, place)) in times {
        all.order_by(|a, b| a.0.total_cmp(&b.0));
        for (field, share) in [("latency.p50", 0.5), ("latency.p99", 0.99)] {
            let about = About::Service(party(server));
            match of_buckets(&all, share).filter(|ms| *ms > 0.0) {
                Some(ms) if ms.is_finite() => {
                    found.facts.push(measured(about, field, span(rounded(ms)).into(), place, rank));
                }
                Some(_) => {
                    let open = Open::new(place.clone(), "it is above the highest bucket");
                    Writer::new(&mut found.facts, about, rank, "Prometheus", place.clone()).open(field, open);
                }
                None => {}
            }
        }
    }
}

pub(in crate::sources::import) fn services(name: &str, place: &Place, found: &mut Resources) {
    let name = Name::new("", name);
    found.workloads.push(Workload::new(name.clone(), place.clone()));
    let behind = Behind::Workload(name.name.clone());
    found.hosts.push(Host { name, place: place.clone(), behind, ports: Vec::new(), layered: false });
}

/// As `histogram_quantile` of the sum by `le`: interpolated linearly within its bucket.
fn of_buckets(series: &[(f64, f64)], share: f64) -> Option<f64> {
    let sum = |same: &[(f64, f64)]| (same[0].0, same.iter().map(|(_, n)| n).sum::<f64>());
    let buckets: Vec<(f64, f64)> = series.chunk_by(|a, b| a.0 == b.0).map(sum).collect_vec();
    let wanted = buckets.iter().map(|(_, n)| *n).reduce(f64::max).filter(|total| *total > 0.0)? * share;
    let (mut before, mut below) = (0.0, 0.0);
    for (bound, n) in buckets {
        if n >= wanted {
            return Some(before + (bound - before) * (wanted - below) / (n - below));
        }
        (before, below) = (bound, n.max(below));
    }
    None
}

/// Rounds to three digits, the precision of the measurement.
pub(in crate::sources::import) fn rounded(n: f64) -> f64 {
    format!("{n:.2e}").parse().unwrap_or(n)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quantile_lies_between_the_buckets() {
        let buckets = [(10.0, 50.0), (100.0, 90.0), (500.0, 90.0), (1000.0, 100.0)];
        assert_eq!(of_buckets(&buckets, 0.5), Some(10.0));
        assert_eq!(of_buckets(&buckets, 0.7), Some(55.0));
        assert_eq!(of_buckets(&buckets, 0.99).map(f64::round), Some(950.0));
        assert_eq!(of_buckets(&[], 0.5), None);
    }
}
