//! Traces and measurements say only what they show: chance is no fault, and input that was not read is named.

use std::io::Write;

use crate::cli_support::Sandbox;
use crate::support::random::Dice;
use crate::support::sweep::{is_exhaustive, sample};

/// Forty requests that each call some of six services, a tenth of them slowly. `status` is that of the first service.
fn recording(dice: &mut Dice, delay: u64, status: &str) -> String {
    let mut rows = vec!["TraceID,SpanID,ParentID,ServiceName,StartTimeUnixNano,EndTimeUnixNano,StatusCode".to_owned()];
    for trace in 1..=40_u64 {
        let mut now = trace * 10_000;
        for service in 2..8 {
            let (extra, status) = if service == 2 { (delay, status) } else { (0, "Ok") };
            let end = now + extra + 5 + dice.below(10) as u64 + if dice.below(10) == 0 { 300 } else { 0 };
            if dice.below(4) > 0 {
                rows.push(format!("{trace},{service},1,part{service},{now}000000,{end}000000,{status}"));
                now = end;
            }
        }
        rows.push(format!("{trace},1,,shop,{trace}0000000000,{now}100000,Ok"));
    }
    rows.join("\n")
}

fn diagnosed(folder: &Sandbox, now: &str) -> String {
    let ran = folder.run(&["diagnose", "--traces", now, "--baseline", "before.csv"]);
    ran.out + &ran.err
}

#[test]
fn two_healthy_recordings_seldom_show_a_fault_or_drift() {
    let alarms = sample(0..40, 8).into_iter().filter(|seed| {
        let (dice, folder) = (&mut Dice::new(*seed), Sandbox::new());
        folder.write("before.csv", &recording(dice, 0, "Ok")).write("now.csv", &recording(dice, 0, "Ok"));
        folder.run(&["import", "before.csv", "--brief", "a.brief.toml"]).ok();
        let drifts = !folder
            .command(&["import", "now.csv", "--brief", "a.brief.toml", "--check"])
            .output()
            .unwrap()
            .status
            .success();
        drifts || !diagnosed(&folder, "now.csv").contains("The traces show no fault")
    });
    assert!(alarms.count() <= if is_exhaustive() { 2 } else { 1 });
}

#[test]
fn a_fault_is_found_in_any_form_or_its_file_is_named() {
    for (delay, status, sign) in
        [(900, "Ok", "part2 has become slow"), (0, "STATUS_CODE_ERROR", "part2 fails"), (0, "503", "part2 fails")]
    {
        let (dice, folder) = (&mut Dice::new(1), Sandbox::new());
        let (text, mut packer) =
            (recording(dice, delay, status), flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast()));
        packer.write_all(text.as_bytes()).unwrap();
        let packed = packer.finish().unwrap();
        folder
            .write("before.csv", &recording(dice, 0, "Ok"))
            .write("now/a.csv", &format!("{}\n99,1,,shop,1,2,Ok", text.lines().next().unwrap()));
        let wide: Vec<u8> = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        for (bytes, words) in [
            (text.as_bytes(), sign),
            (&packed, sign),
            (&packed[..300], "rotated"),
            (&wide, sign),
            (b"\x28\xb5\x2f\xfd", "rotated"),
        ] {
            std::fs::write(folder.path("now/rotated"), bytes).unwrap();
            let said = diagnosed(&folder, "now");
            assert!(said.contains(words), "{words}: {said}");
        }
    }
}

#[test]
fn a_matrix_with_zeros_or_without_its_corner_is_read_right() {
    for text in [
        "x,us-east-1,eu-west-1\nus-east-1,0,70\neu-west-1,0,0",
        "x,us-east-1,eu-west-1\nus-east-1\neu-west-1,70",
        "us-east-1;eu-west-1;ap-south-1\nus-east-1;1;70;\neu-west-1;70;1;",
    ] {
        let said = Sandbox::new().write("rtt.csv", text).run(&["import", "rtt.csv", "--brief", "-"]).out;
        assert!(said.matches("p50 = ").count() == 1 && said.contains("\"70ms\""), "{said}");
    }
}

#[test]
fn a_service_that_has_become_slower_is_drift() {
    let (dice, folder) = (&mut Dice::new(1), Sandbox::new());
    folder.write("before.csv", &recording(dice, 0, "Ok")).write("now.csv", &recording(dice, 40, "Ok"));
    folder.run(&["import", "before.csv", "--brief", "a.brief.toml"]).ok();
    assert!(
        folder.run(&["import", "now.csv", "--brief", "a.brief.toml", "--check"]).no().contains("part2.latency.p50")
    );
}

#[test]
fn a_new_call_is_drift_unless_it_is_rare() {
    for (requests, code) in [(1, 0), (6, 0), (15, 1)] {
        let (text, folder) = (recording(&mut Dice::new(1), 0, "Ok"), Sandbox::new());
        let more: Vec<_> =
            (1..=requests).map(|trace| format!("{trace},9,1,extra,{trace}0000000000,{trace}0000010000,Ok")).collect();
        folder.write("before.csv", &text).write("now.csv", &format!("{text}\n{}", more.join("\n")));
        folder.run(&["import", "before.csv", "--brief", "a.brief.toml"]).ok();
        let ran = folder.run(&["import", "now.csv", "--brief", "a.brief.toml", "--check"]);
        assert!(ran.code == code && ran.out.contains("shop-extra"), "{}", ran.out);
    }
}

#[test]
fn a_round_trip_that_is_faster_than_light_is_refused_with_its_cell() {
    for (to, ms) in [("eu-west-1", "0.07"), ("ap-south-1", "90"), ("tokyo", "9ms")] {
        let text = format!("x,us-east-1,us-east-2,{to}\nus-east-1,0,12,{ms}");
        let ran = Sandbox::new().write("rtt.csv", &text).run(&["import", "rtt.csv", "--brief", "-"]);
        assert!(ran.out.matches("p50 = ").count() == 1 && ran.err.contains("rtt.csv:2 (us-east-1 to"), "{}", ran.err);
    }
}

#[test]
fn late_tags_of_zipkin_count_and_a_wrong_request_is_no_fault() {
    let cases = [
        (r#""error":"true""#, true),
        (r#""error":"","rpc.grpc.status_code":"14""#, true),
        (r#""error":"","rpc.grpc.status_code":"5""#, false),
        (r#""error":"","grpc.status_code":"NOT_FOUND""#, false),
        (r#""error":"","grpc.code":"PermissionDenied""#, false),
        (r#""error":"","rpc.connect_rpc.error_code":"unavailable""#, true),
    ];
    for (tags, fails) in cases {
        let trace = |n: u32| {
            let span = |id: u32, service: &str, rest: &str| {
                format!(
                    r#"{{"traceId":"{n:016x}","id":"{id:016x}","localEndpoint":{{"serviceName":"{service}"}},{rest}}}"#
                )
            };
            let served = format!(r#""kind":"SERVER","timestamp":{n}000000,"duration":900"#);
            [
                span(1, "shop", &served),
                span(2, "stock", &format!(r#""parentId":"{:016x}",{served}"#, 1)),
                span(2, "stock", &format!(r#""tags":{{{tags}}}"#)),
            ]
        };
        let text = format!("[{}]", (1..=40).flat_map(trace).collect::<Vec<_>>().join(","));
        let said = Sandbox::new().write("a.json", &text).run(&["diagnose", "--traces", "a.json"]).out;
        assert!(said.contains(if fails { "stock fails" } else { "no fault" }), "{said}");
    }
}

#[test]
fn an_answer_about_the_store_decides_which_signs_are_asked_for() {
    for (answer, tree) in [("leader", "5.6.q"), ("leaders", "5.1.q"), ("data", "5.5.q"), ("hot", "5.2.q")] {
        let answer = format!("error={answer}");
        let args = [
            "diagnose",
            "--json",
            "--symptom",
            "requests time out",
            "--answer",
            "changed=failover",
            "--answer",
            "product=unknown",
            "--answer",
            &answer,
        ];
        let report: serde_json::Value = serde_json::from_str(&Sandbox::new().run(&args).out).unwrap();
        assert!(report["advice"]["next"]["id"].as_str().unwrap().starts_with(tree), "{}", report["advice"]);
    }
}

#[test]
fn mariadb_gets_its_own_queries() {
    let said = Sandbox::new()
        .run(&["diagnose", "--json", "--symptom", "two_leaders", "--product", "mariadb", "--answer", "5.1.q6=unknown"])
        .out;
    assert!(said.contains("gtid_binlog_state") && !said.contains("GTID_SUBTRACT"), "{said}");
}

#[test]
fn the_span_that_receives_a_message_is_joined_to_its_sender() {
    for key in ["messaging.operation", "messaging.operation.type"] {
        let batch = |service: &str, id: u32, rest: &str| {
            format!(
                r#"{{"resourceSpans":[{{"resource":{{"attributes":[{{"key":"service.name","value":{{"stringValue":"{service}"}}}}]}},"scopeSpans":[{{"spans":[{{"traceId":"{id:032x}","spanId":"{id:016x}",{rest}}}]}}]}}]}}"#
            )
        };
        let received = format!(
            r#""kind":3,"links":[{{"spanId":"{:016x}"}}],"attributes":[{{"key":"{key}","value":{{"stringValue":"receive"}}}}]"#,
            1
        );
        let text = [batch("shop", 1, r#""kind":4"#), batch("mail", 2, &received)].join("\n");
        let said = Sandbox::new().write("traces.jsonl", &text).run(&["import", "traces.jsonl", "--brief", "-"]).out;
        assert!(said.contains("[call.shop-mail]") && said.contains("async = true"), "{said}");
    }
}

#[test]
fn queueing_does_not_displace_a_hot_shard() {
    for sign in ["5.4.q1=yes", "5.3.q2=yes", "5.8.q6=yes"] {
        let said = Sandbox::new().run(&["diagnose", "--answer", "error=hot", "--answer", sign]).out;
        assert!(said.starts_with("Hot key. The cause is not known"), "{said}");
    }
}

#[test]
fn a_row_that_may_be_shifted_and_a_marker_for_a_timeout_are_refused() {
    for (rows, words) in [
        ("paris,20\n", "fewer cells than columns"),
        ("paris,50,1,20,30\n", "fewer cells than columns"),
        ("paris,,,20\nlondon,,5000,\n", "twice the other"),
    ] {
        let text = format!("x,dublin,paris,london\ndublin,1,,12\n{rows}");
        let ran = Sandbox::new().write("rtt.csv", &text).run(&["import", "rtt.csv", "--brief", "-"]);
        assert!(ran.out.matches("p50 = ").count() == 1 && ran.err.contains(words), "{}", ran.err);
    }
}

#[test]
fn a_flag_with_two_readings_is_refused() {
    for (line, meant) in [
        ("diagnose --usual 3.500", "3500"),
        ("plan --clients paris --rto 2.000ms", "2000ms"),
        ("simulate a.toml --load 12.000/s", "12000/s"),
    ] {
        assert!(Sandbox::new().run(&line.split(' ').collect::<Vec<_>>()).wrong().contains(meant), "{line}");
    }
}

/// Forty requests in Zipkin's form. `attempts` gives, for each request, which attempts succeed; `None` reaches no server.
fn calls(address: &str, attempts: impl Fn(u32) -> Vec<Option<bool>>) -> String {
    let mut spans = Vec::new();
    for trace in 1..=40 {
        let mut span = |id: u32, parent: u32, service: &str, kind: &str, micros: u32, succeeds: bool| {
            let (start, error) = (trace * 1_000_000 + id / 2 * 40_000, !succeeds);
            let parent = if parent == 0 { String::new() } else { format!(r#""parentId":"{parent:016x}","#) };
            spans.push(format!(
                r#"{{"traceId":"{trace:016x}","id":"{id:016x}",{parent}"kind":"{kind}","timestamp":{start},"duration":{micros},"localEndpoint":{{"serviceName":"{service}"}},{address}"error":"{error}"}}}}"#
            ));
        };
        span(1, 0, "shop", "SERVER", 200_000, attempts(trace).contains(&Some(true)));
        for (i, attempt) in (1..).zip(attempts(trace)) {
            let micros = if attempt == Some(true) { 30_000 } else { 1000 + 70 * trace };
            span(2 * i, 1, "shop", "CLIENT", micros, attempt == Some(true));
            if let Some(succeeds) = attempt {
                span(2 * i + 1, 2 * i, "stock", "SERVER", micros - 100, succeeds);
            }
        }
    }
    format!("[{}]", spans.join(","))
}

const NO_ADDRESS: &str = r#""tags":{"#;

fn compared(address: &str, attempts: impl Fn(u32) -> Vec<Option<bool>>) -> String {
    let folder = Sandbox::new();
    folder.write("before.json", &calls(address, |_| vec![Some(true)])).write("now.json", &calls(address, attempts));
    folder.run(&["diagnose", "--traces", "now.json", "--baseline", "before.json"]).out
}

#[test]
fn retries_that_save_requests_stay_on() {
    for (saved, is_storm) in [(40, false), (25, false), (10, false), (0, true)] {
        let said = compared(NO_ADDRESS, |trace| vec![Some(false), Some(trace <= saved)]);
        assert_eq!(said.contains("Disable the retries"), is_storm, "{said}");
    }
}

#[test]
fn a_callee_that_is_down_is_known_by_its_address() {
    for address in [
        r#""remoteEndpoint":{"ipv4":"192.0.2.7","port":80},"tags":{"#,
        r#""tags":{"network.peer.address":"192.0.2.7","#,
        r#""tags":{"net.peer.ip":"192.0.2.7","net.peer.port":"80","#,
    ] {
        let said = compared(address, |_| vec![None]);
        assert!(said.lines().next().unwrap().contains("stock"), "{said}");
    }
}

#[test]
fn a_rotated_file_of_traces_is_imported() {
    for name in ["t/spans.json.2", "t/traces.jsonl-20260101", "t/old/otel.json.2026-01-01"] {
        let folder = Sandbox::new();
        let said =
            folder.write(name, &calls(NO_ADDRESS, |_| vec![Some(true)])).run(&["import", "t", "--brief", "-"]).out;
        assert!(said.contains("[call.shop-stock]"), "{name}");
    }
}

#[test]
fn more_attempts_are_drift_only_if_their_limit_was_seen() {
    for (succeeded, most, code) in [(true, 3, 0), (true, 4, 0), (false, 3, 1)] {
        let usual = |trace| if trace <= 12 { vec![Some(false), Some(succeeded)] } else { vec![Some(true)] };
        let longer = |trace| if trace == 1 { (1..=most).map(|i| Some(i == most)).collect() } else { usual(trace) };
        let folder = Sandbox::new();
        folder.write("before.json", &calls(NO_ADDRESS, usual)).write("now.json", &calls(NO_ADDRESS, longer));
        folder.run(&["import", "before.json", "--brief", "a.brief.toml"]).ok();
        let ran = folder.run(&["import", "now.json", "--brief", "a.brief.toml", "--check"]);
        assert_eq!(ran.code, code, "{}", ran.out);
    }
}

/// One line of OTLP: `count` requests to an instance of `api`, each of `ms`.
fn served(attributes: &[(&str, &str)], first: u32, count: u32, ms: u64) -> String {
    let attribute = |(key, value): &(&str, &str)| serde_json::json!({ "key": key, "value": { "stringValue": value } });
    let attributes: Vec<_> = attributes.iter().chain([&("service.name", "api")]).map(attribute).collect();
    let span = |id: u32| {
        let start = u64::from(id) * 1_000_000_000;
        serde_json::json!({ "traceId": format!("{id:032x}"), "spanId": format!("{id:016x}"), "name": "GET /", "kind": 2,
            "startTimeUnixNano": start.to_string(), "endTimeUnixNano": (start + ms * 1_000_000).to_string() })
    };
    let spans: Vec<_> = (first..first + count).map(span).collect();
    let resource = serde_json::json!({ "resource": { "attributes": attributes }, "scopeSpans": [{ "spans": spans }] });
    format!("{}\n", serde_json::json!({ "resourceSpans": [resource] }))
}

#[test]
fn services_of_one_name_are_no_instances_of_each_other() {
    for key in ["service.namespace", "k8s.namespace.name", "deployment.environment", "deployment.environment.name"] {
        let said = |second: &str| {
            let text = served(&[(key, "eu"), ("host.name", "a")], 1, 20, 20)
                + &served(&[(key, second), ("host.name", "b")], 21, 20, 400);
            Sandbox::new().write("t.jsonl", &text).run(&["diagnose", "--traces", "t.jsonl"]).ok()
        };
        assert!(said("us").starts_with("The traces show no fault"), "{key}: {}", said("us"));
        assert!(said("eu").contains("b, one instance of api, is slow"), "{key}: {}", said("eu"));
    }
}

#[test]
fn a_slow_instance_with_more_requests_may_be_hot() {
    for (requests, load) in [(21, Some("no")), (27, None), (38, None), (45, Some("yes"))] {
        let text = served(&[("host.name", "a")], 1, 20, 20) + &served(&[("host.name", "b")], 21, requests, 400);
        let report = Sandbox::new().write("t.jsonl", &text).run(&["diagnose", "--traces", "t.jsonl", "--json"]).json();
        let implied = report["implied_answers"].as_array().unwrap().iter().find(|answer| answer["id"] == "load");
        assert_eq!(implied.and_then(|answer| answer["answer"].as_str()), load, "{requests}");
        let action = report["advice"]["first"]["action"].as_str().unwrap();
        assert_eq!(action.starts_with("Stop sending"), load == Some("no"), "{requests}: {action}");
    }
}

#[test]
fn more_calls_come_before_the_smaller_rise_in_their_caller() {
    let table = |calls: u64, own_ms: u64| {
        let mut rows = vec!["TraceID,SpanID,ParentID,ServiceName,StartTimeUnixNano,EndTimeUnixNano".to_owned()];
        for trace in 1..=12 {
            let at = |ms: u64| (trace * 10_000 + ms) * 1_000_000;
            rows.push(format!("{trace:x},{trace:x}00,,feed,{},{}", at(0), at(40 * calls + own_ms)));
            let call = |i: u64| {
                format!("{trace:x},{trace:x}{:02x},{trace:x}00,likes,{},{}", i + 1, at(40 * i), at(40 * i + 40))
            };
            rows.extend((0..calls).map(call));
        }
        rows.join("\n")
    };
    for (calls, own_ms, first) in [(9, 60, "feed calls likes more often"), (4, 900, "feed has become slow")] {
        let folder = Sandbox::new();
        folder.write("before.csv", &table(1, 10)).write("now.csv", &table(calls, own_ms));
        let said = folder.run(&["diagnose", "--traces", "now.csv", "--baseline", "before.csv"]).ok();
        assert!(
            said.starts_with(&format!("Found in the traces: {first}")) && said.contains("calls to likes"),
            "{said}"
        );
    }
}

#[test]
fn import_takes_traces_whose_start_is_cut_off_and_says_so() {
    let whole = include_str!("../data/traces/retry-storm.jsonl");
    for text in [&whole[31..], &whole[333..], &format!("Traces of Monday\n{whole}")] {
        let ran = Sandbox::new().write("tail.jsonl", text).run(&["import", "tail.jsonl", "--brief", "-"]);
        assert!(ran.out.contains("attempts = 3"), "{}", ran.err);
        assert!((ran.out + &ran.err).contains("the start of tail.jsonl"), "{}", ran.err);
    }
}

#[test]
fn members_with_different_data_have_diverged() {
    for (words, has_diverged) in [
        ("one key has different values on two etcd members", true),
        ("two Cassandra nodes return different rows", true),
        ("the checksums differ between the MySQL primary and its replica", true),
        ("users see different results on the search page", false),
        ("team members see different results in search", false),
        ("kubernetes nodes have different values for max_pods", false),
        ("followers of an account get different results", false),
        ("no different values on the etcd members", false),
        ("replication lag, so the replicas have different data", false),
    ] {
        let said = Sandbox::new().run(&["diagnose", "--symptom", words]).ok();
        assert_eq!(said.starts_with("Diverg"), has_diverged, "{words}: {said}");
    }
}
