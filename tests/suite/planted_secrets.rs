//! A marker is planted in the addresses, credentials and span attributes of all fixtures, and reaches no output.

use std::collections::BTreeSet;
use std::ops::Range;

use dsbench::import::{File, import};
use serde_json::{Value, json};

use crate::cli_support::Sandbox;
use crate::import::systems;
use crate::support::sweep::{rounds, sample};

/// Without digits or capitals, so that it looks like a name and stays the same as an id.
const MARKER: &str = "okapi";

/// The last letters of the keys whose value is an address or a credential.
const ADDRESSES: &str =
    "url uri addr address host hosts endpoint server servers source dsn pass image target externalname";
const CREDENTIALS: &str = "password secret token";

/// The places of a file for the marker, each with the texts to put there.
fn plantings(text: &str) -> Vec<(Range<usize>, Vec<String>)> {
    let (mut all, mut key) = (Vec::new(), String::new());
    for word in text.split(|c: char| c.is_whitespace() || "\"',;=[]{}".contains(c)) {
        if matches!(word, "" | ":" | "-" | "value:") {
            continue;
        }
        let start = word.as_ptr().addr() - text.as_ptr().addr();
        let is_after = |keys: &str| !word.ends_with(':') && keys.split(' ').any(|end| key.ends_with(end));
        let has_port = word.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
        if word.contains("://") || has_port || is_after(ADDRESSES) {
            let (scheme, rest) = word.split_once("://").unwrap_or(("https", word));
            let host = rest.rsplit('@').next().unwrap();
            let forms = [
                format!("{scheme}://ci:{MARKER}@{host}"),
                format!("{scheme}://{MARKER}@{host}"),
                format!("{scheme}://{host}?token={MARKER}"),
                format!("ci:{MARKER}@{host}"),
            ];
            all.push((start..start + word.len(), forms.to_vec()));
        } else if is_after(CREDENTIALS) {
            all.push((start..start + word.len(), vec![MARKER.to_owned()]));
        }
        key = word.trim_end_matches(':').to_ascii_lowercase();
    }
    all
}

/// The output around the marker.
fn leak(output: &str) -> Option<String> {
    let output = output.to_ascii_lowercase();
    let (before, _) = output.split_once(MARKER)?;
    Some(output.chars().skip(before.chars().count().saturating_sub(80)).take(120).collect())
}

#[test]
fn an_import_keeps_no_secret_of_any_address_or_credential() {
    let (mut leaks, mut places) = (Vec::new(), 0);
    for (folder, texts) in sample(systems(), 2) {
        for (i, (name, text)) in texts.iter().enumerate() {
            for (range, forms) in plantings(text) {
                places += 1;
                for form in forms {
                    let mut planted = text.clone();
                    planted.replace_range(range.clone(), &form);
                    let mut files: Vec<_> = texts.iter().map(|(name, text)| File::new(name.clone(), text)).collect();
                    files[i].text = &planted;
                    let found = leak(&format!("{:?}", import(&files)));
                    leaks.extend(found.map(|text| format!("{}/{name}: {form}: {text}", folder.display())));
                }
            }
        }
    }
    assert!(places > rounds(100, 0) && leaks.is_empty(), "{places} places\n{}", leaks.join("\n"));
}

#[test]
fn no_command_prints_a_secret_of_the_files() {
    for (path, texts) in sample(systems(), 3) {
        let folder = Sandbox::new();
        for (name, mut text) in texts {
            for (range, forms) in plantings(&text).into_iter().rev() {
                text.replace_range(range, &forms[0]);
            }
            folder.write(&name, &text);
        }
        for command in ["scan --all", "scan --format sarif", "scan --diff", "import . --brief -"] {
            let ran = folder.run(&command.split(' ').collect::<Vec<_>>());
            assert_eq!(leak(&(ran.out + &ran.err)), None, "{command} in {}", path.display());
        }
    }
}

/// Texts of a span that hold the marker as a password, a token or a person.
const IN_SPANS: [&str; 9] = [
    "okapi@example.com",
    "/users/okapi@example.com/cart",
    "GET /okapi%40example.com",
    "postgres://okapi:okapi@db:5432/shop",
    "amqp://okapi:okapi/okapi?okapi@broker",
    "https://api.example.com/pay?key=okapi",
    "app:okapi@tcp(db:3306)/shop",
    "Server=db;Password=okapi",
    "Bearer okapi",
];

/// The attributes that name something, besides those of the recordings.
const NAMING: &str = "name service.name peer.service service.peer.name db.system messaging.system server.address net.peer.name \
                      peer.hostname http.url http.route http.method k8s.pod.name host.name";

/// A request with one call in each format, in which one attribute of all spans has a text.
fn spans_with(key: &str, text: &str) -> [String; 4] {
    let or = |own: &str, usual: &'static str| if key == own { text } else { usual };
    let (service, name) = (or("service.name", "web"), or("name", "GET /cart"));
    let tags = json!([{ "key": "service.name", "value": "web" }, { "key": key, "value": text }]);
    let (mut otlp, mut jaeger, mut zipkin) = (Vec::new(), Vec::new(), Vec::new());
    let mut table = "TraceId,SpanId,ParentId,ServiceName,PodName,Name,StartTimeUnixNano,EndTimeUnixNano\n".to_owned();
    for (id, parent, kind) in [("a1", "", "SERVER"), ("a2", "a1", "CLIENT")] {
        otlp.push(json!({ "traceId": "b1", "spanId": id, "parentSpanId": parent, "name": name, "kind": kind,
            "startTimeUnixNano": 1000, "endTimeUnixNano": 9000, "attributes": tags }));
        jaeger.push(json!({ "traceID": "b1", "spanID": id, "operationName": name, "processID": "p", "startTime": 1,
            "duration": 8, "references": [{ "refType": "CHILD_OF", "spanID": parent }],
            "tags": [tags[1], { "key": "span.kind", "value": kind }] }));
        zipkin.push(json!({ "traceId": "b1", "id": id, "parentId": parent, "name": name, "kind": kind, "timestamp": 1,
            "duration": 8, "localEndpoint": { "serviceName": service }, "tags": { key: text },
            "remoteEndpoint": { "serviceName": or("peer.service", "") } }));
        table += &format!(
            "b1,{id},{parent},{},{},{name},1000,9000\n",
            or("service.name", ""),
            or("k8s.pod.name", "web-a-b")
        );
    }
    [
        json!({ "resourceSpans": [{ "resource": { "attributes": tags }, "scopeSpans": [{ "spans": otlp }] }] }).to_string(),
        json!({ "data": [{ "traceID": "b1", "spans": jaeger, "processes": { "p": { "serviceName": service, "tags": tags } } }] }).to_string(),
        Value::from(zipkin).to_string(),
        table,
    ]
}

const RECORDING: &str = include_str!("../data/traces/retry-storm.jsonl");

#[test]
fn an_import_keeps_no_secret_of_any_attribute_of_a_span() {
    let recorded = RECORDING.split("\"key\":\"").skip(1).filter_map(|rest| rest.split('"').next());
    for key in sample(recorded.chain(NAMING.split_whitespace()).collect::<BTreeSet<_>>(), 6) {
        for spans in IN_SPANS.iter().flat_map(|text| spans_with(key, text)) {
            let found = import(&[File::new("spans.json", &spans)]);
            assert!(!found.values.is_empty(), "not read: {spans}");
            assert_eq!(leak(&format!("{found:?}")), None, "{spans}");
        }
    }
}

#[test]
fn a_diagnosis_finds_its_fault_and_prints_no_secret_of_the_spans() {
    for text in IN_SPANS {
        let folder = Sandbox::new();
        let mut planted = String::new();
        for (i, piece) in RECORDING.split("\"stringValue\":\"").enumerate() {
            planted += &if i == 0 {
                piece.to_owned()
            } else {
                format!("\"stringValue\":\"{}", piece.replacen('"', &format!(" {text}\""), 1))
            };
        }
        folder.write("spans.jsonl", &planted);
        let out = folder.run(&["diagnose", "--traces", "spans.jsonl"]).out;
        assert!(out.to_lowercase().contains("retry storm"), "{text}: {out}");
        assert_eq!(leak(&out), None, "{text}");
    }
}
