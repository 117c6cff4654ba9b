//! Seeded systems with known answers, written in each format, and then damaged.

use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus as Random;
use serde_json::{Value, json};

use super::signs::{Fault, signs};
use super::*;

const REQUESTS: u64 = 12;
/// The start of the first request, in microseconds.
const EPOCH: u64 = 1_700_000_000_000_000;
const USER: &str = "kim@example.com";
const TIMEOUT_MS: u64 = 200;

/// Service `i + 1` with its only caller.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Call {
    from: usize,
    times: u64,
    /// More than one if each of them runs into the timeout.
    attempts: u64,
}

#[derive(Debug, Clone, Copy)]
struct Record {
    trace: u64,
    id: u64,
    parent: u64,
    service: usize,
    kind: &'static str,
    item: u64,
    start: u64,
    micros: u64,
    failed: bool,
}

fn system(random: &mut Random, has_storm: bool) -> Vec<Call> {
    let call = |i| Call { from: random.random_range(0..=i), times: random.random_range(1..=2), attempts: 1 };
    let mut calls: Vec<Call> = (0..4).map(call).collect();
    // The last service calls no other.
    calls[3].attempts = if has_storm { random.random_range(2..=4) } else { 1 };
    calls
}

/// Adds a request to a service, which makes its calls in turn. Returns its end.
fn serve(calls: &[Call], request: Record, random: &mut Random, out: &mut Vec<Record>) -> u64 {
    let mut now = request.start + random.random_range(2000..4000);
    for (call, callee) in calls.iter().zip(1..).filter(|(call, _)| call.from == request.service) {
        for (item, _) in (0..call.times).flat_map(|item| (0..call.attempts).map(move |n| (item, n))) {
            let (id, failed) = (random.random(), call.attempts > 1);
            let client = Record { id, parent: request.id, kind: "client", item, start: now, failed, ..request };
            let server = Record { id: random.random(), parent: id, service: callee, start: now + 200, ..request };
            let end = if failed {
                out.push(Record { micros: 3000 * TIMEOUT_MS, ..server });
                now + 1000 * TIMEOUT_MS + random.random_range(0..900)
            } else {
                serve(calls, server, random, out) + 200
            };
            out.push(Record { micros: end - now, ..client });
            now = end + 100;
        }
    }
    out.push(Record { micros: now - request.start, ..request });
    now
}

fn record(calls: &[Call], random: &mut Random) -> Vec<Record> {
    let mut out = Vec::new();
    for trace in 1..=REQUESTS {
        let (id, start) = (random.random(), EPOCH + trace * 60_000_000);
        let root =
            Record { trace, id, parent: 0, service: 0, kind: "server", item: 0, start, micros: 0, failed: false };
        serve(calls, root, random, &mut out);
    }
    out
}

fn seeded(has_storm: bool) -> impl Iterator<Item = (Vec<Call>, Vec<Record>, Random)> {
    (0..crate::sweep::rounds(25, 4).into()).map(move |seed| {
        let mut random = Random::seed_from_u64(seed);
        let calls = system(&mut random, has_storm);
        let records = record(&calls, &mut random);
        (calls, records, random)
    })
}

impl Record {
    fn ids(&self) -> [String; 3] {
        let parent = if self.parent == 0 { String::new() } else { format!("{:016x}", self.parent) };
        [format!("{:032x}", self.trace), format!("{:016x}", self.id), parent]
    }

    fn service(&self) -> String {
        format!("s{}", self.service)
    }

    /// With braces, quotes and a backslash, which must not end an element.
    fn url(&self) -> String {
        format!("http://10.1.2.3/items/{}?user={USER}&q=}}\"]\\", self.item)
    }

    fn name(&self) -> String {
        format!("GET /users/{USER}/{}", self.item)
    }
}

fn otlp(all: &[Record]) -> String {
    let line = |r: &Record| {
        let [trace, id, parent] = r.ids();
        let span = json!({
            "traceId": trace, "spanId": id, "parentSpanId": parent, "name": r.name(),
            "kind": if r.kind == "server" { 2 } else { 3 },
            "startTimeUnixNano": (r.start * 1000).to_string(),
            "endTimeUnixNano": ((r.start + r.micros) * 1000).to_string(),
            "attributes": [{ "key": "url.full", "value": { "stringValue": r.url() } }],
            "status": { "code": if r.failed { 2 } else { 0 } },
        });
        let resource = json!({ "attributes": [{ "key": "service.name", "value": { "stringValue": r.service() } }] });
        json!({ "resourceSpans": [{ "resource": resource, "scopeSpans": [{ "spans": [span] }] }] }).to_string() + "\n"
    };
    all.iter().map(line).collect()
}

fn jaeger(all: &[Record]) -> String {
    let span = |r: &Record| {
        let [trace, id, parent] = r.ids();
        let tags = [("span.kind", json!(r.kind)), ("http.url", json!(r.url())), ("error", json!(r.failed))];
        json!({
            "traceID": trace, "spanID": id, "operationName": r.name(), "processID": r.service(),
            "references": Vec::from_iter((r.parent != 0).then(|| json!({ "refType": "CHILD_OF", "spanID": parent }))),
            "startTime": r.start, "duration": r.micros,
            "tags": tags.map(|(key, value)| json!({ "key": key, "value": value })),
        })
    };
    let processes: Value = (0..5).map(|i| (format!("s{i}"), json!({ "serviceName": format!("s{i}") }))).collect();
    let trace = |n| {
        let spans: Value = all.iter().filter(|r| r.trace == n).map(span).collect();
        json!({ "traceID": format!("{n:032x}"), "spans": spans, "processes": processes })
    };
    format!("{:#}", json!({ "data": (1..=REQUESTS).map(trace).collect::<Value>() }))
}

fn zipkin(all: &[Record]) -> String {
    let span = |r: &Record| {
        let [trace, id, parent] = r.ids();
        json!({
            "traceId": trace, "id": id, "parentId": parent, "name": r.name(), "kind": r.kind.to_uppercase(),
            "timestamp": r.start, "duration": r.micros, "localEndpoint": { "serviceName": r.service() },
            "tags": { "http.url": r.url(), "error": r.failed.to_string() },
        })
    };
    all.iter().map(span).collect::<Value>().to_string()
}

const FORMATS: [fn(&[Record]) -> String; 3] = [otlp, jaeger, zipkin];

fn read_in_chunks(text: &[u8], bytes: usize) -> Flow {
    let mut traces = Traces::default();
    traces.read("t.json".into(), io::BufReader::with_capacity(bytes, text)).unwrap();
    Flow::new(traces)
}

fn read(text: &str) -> Flow {
    read_in_chunks(text.as_bytes(), 1 << 16)
}

/// In the order of their callees.
fn calls_of(flow: &Flow) -> Vec<Call> {
    let number = |name| flow.name(name)[1..].parse::<usize>().unwrap();
    let mut edges = flow.edges();
    edges.sort_by_key(|edge| number(edge.to));
    let call = |edge: &edges::Edge| Call {
        from: number(edge.from),
        times: edge.per_request.0.round() as u64,
        attempts: edge.most_attempts.into(),
    };
    edges.iter().map(call).collect()
}

#[test]
fn each_format_gives_the_calls_attempts_and_timeouts_in_any_order_and_any_chunks() {
    for (calls, mut records, mut random) in seeded(true) {
        records.shuffle(&mut random);
        for text in FORMATS.map(|write| write(&records)) {
            assert!(is_traces(text.as_bytes()));
            let flow = read_in_chunks(text.as_bytes(), random.random_range(1..300));
            assert_eq!((calls_of(&flow), flow.spans, flow.left_out()), (calls.clone(), records.len(), None));
            for edge in flow.edges() {
                let timeout = (edge.most_attempts > 1).then_some(TIMEOUT_MS);
                assert_eq!(edge.timeout.map(|timeout| timeout.ms as u64), timeout);
                assert_ne!(edge.parallel, Some(true));
            }
            let first = &signs(&flow, None)[0];
            assert_eq!((first.fault, first.service.as_str()), (Fault::RetryStorm, "s4"));
        }
    }
}

#[test]
fn healthy_traces_show_no_fault_even_with_skewed_clocks() {
    for (calls, mut records, mut random) in seeded(false) {
        let baseline = read(&zipkin(&record(&calls, &mut random)));
        let skews: [u64; 5] = std::array::from_fn(|_| random.random_range(0..5_000_000));
        for record in &mut records {
            record.start += skews[record.service];
        }
        let flow = read(&zipkin(&records));
        assert_eq!(calls_of(&flow), calls);
        assert_eq!((signs(&flow, None), signs(&flow, Some(&baseline))), (Vec::new(), Vec::new()));
    }
}

#[test]
fn a_file_that_is_cut_off_keeps_its_start_and_says_so() {
    for (_, records, mut random) in seeded(false).take(8) {
        for text in FORMATS.map(|write| write(&records)) {
            let mut end = random.random_range(text.len() / 2..text.len() - 10);
            // A cut between two lines of OTLP leaves a whole file.
            end -= 2 * usize::from(text[end - 1..=end].contains('\n'));
            let flow = read(&text[..end]);
            assert!((records.len() / 3..=records.len()).contains(&flow.spans), "{} of {}", flow.spans, records.len());
            assert!(flow.left_out().unwrap().contains("the end of t.json, which is cut off"));
        }
    }
}

#[test]
fn missing_parents_and_cycles_cost_only_their_spans() {
    for (calls, mut records, _) in seeded(false) {
        let root = |records: &[Record], trace| records.iter().position(|r| r.trace == trace && r.parent == 0).unwrap();
        let (lost, looped) = (root(&records, 1), root(&records, 2));
        records[lost].parent = 1;
        records[looped].parent = records[looped - 1].id;
        let in_cycle = records.iter().filter(|r| r.trace == 2).count();
        let flow = read(&zipkin(&records));
        assert_eq!(calls_of(&flow), calls);
        assert_eq!(flow.kinds.iter().map(|kind| kind.requests as u64).sum::<u64>(), REQUESTS - 2);
        let said = flow.left_out().unwrap();
        assert!(said.contains(&format!("{in_cycle} spans in a cycle")) && said.contains("1 request whose"), "{said}");
    }
}

#[test]
fn too_few_traces_show_no_fault_and_a_sample_is_named() {
    let (_, mut records, _) = seeded(true).next().unwrap();
    records.retain(|record| record.trace < 4);
    let flow = read(&otlp(&records).replace("\"spanId\"", "\"traceState\":\"ot=th:c\",\"spanId\""));
    assert_eq!(signs(&flow, None), []);
    assert!(flow.extent().ends_with("a sample of 25%"), "{}", flow.extent());
}

#[test]
fn nothing_of_a_user_is_kept() {
    let (_, records, _) = seeded(true).next().unwrap();
    for text in FORMATS.map(|write| write(&records)) {
        let flow = read(&text);
        let all = format!("{flow:?}");
        assert!(!all.contains("kim") && !all.contains("10.1.2.3") && !all.contains("user="));
        assert_eq!(flow.kinds[0].label, "GET /users");
    }
}

#[test]
fn a_damaged_line_costs_only_itself() {
    for (_, records, mut random) in seeded(true) {
        let mut bytes = otlp(&records).into_bytes();
        let at = random.random_range(0..bytes.len());
        bytes[at] = b"\"{}[]\\,x\xff"[random.random_range(0..9)];
        let flow = read_in_chunks(&bytes, 4096);
        assert!(flow.spans + 2 >= records.len(), "byte {at}: {} of {}", flow.spans, records.len());
        assert!(signs(&flow, None).iter().any(|sign| sign.fault == Fault::RetryStorm));
    }
}
