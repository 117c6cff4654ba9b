//! Generated rules under promtool: with their own unit tests, and with series that are written here.

use serde_json::{Value, json};

use super::{AWKWARD, Folder, PARCELS, text};

/// Checks every rule file of a brief and runs its unit tests.
#[track_caller]
fn passes(brief: &str, objectives: &[&str]) -> Folder {
    let folder = Folder::with(brief);
    folder.generate("alerts");
    for id in objectives {
        folder.ok("promtool", &["check", "rules", "--lint-fatal", &format!("{id}.rules.yaml")]);
        let said = folder.ok("promtool", &["test", "rules", &format!("{id}.test.yaml")]);
        assert!(!said.contains("WARNING"), "{said}");
    }
    folder
}

/// A brief with one service and these objectives.
fn shop(metrics: &str, objectives: &str) -> String {
    format!(
        "schema = 3\nbrief.title = \"Shop\"\nworkload.pages.entry_service = \"shop\"\nservice.shop = {{}}\n\
         validation.metrics = \"{metrics}\"\n{objectives}"
    )
}

#[test]
fn the_rules_of_the_examples_pass_their_unit_tests() {
    passes(dsbench::templates::DEMO, &["checkout-success", "checkout-latency"]);
    passes(PARCELS, &["lookups", "fast-lookups", "scans", "fresh-status"]);
}

#[test]
fn extreme_objectives_and_windows_pass() {
    let objectives = r#"
        slo.1h = { objective = "99%", window = "1h" }
        slo.decade = { objective = "99.9999999%", window = "3650d", alert_pairs = [{ burn = 10, long = "1h" }] }
        slo.low = { objective = "80%" }
        slo.nearly-silent = { objective = "93.1%", alert_pairs = [{ burn = 14.4, long = "1h", short = "5min" }] }
        slo.twins = { objective = "99%", alert_pairs = [{ burn = 2, long = "1h" }, { burn = 0.5, long = "1h" }] }
    "#;
    passes(&shop("linkerd", objectives), &["1h", "decade", "low", "nearly-silent", "twins"]);
}

#[test]
fn texts_of_the_brief_arrive_unchanged() {
    let objectives = format!(
        "brief.owner = {AWKWARD}\nslo.up = {{ objective = \"99%\", series.labels = {} }}\n\
         alert.burn = {{ slo = \"up\", runbook = {AWKWARD} }}",
        AWKWARD.replacen('a', "job=a", 1)
    );
    let folder = passes(&shop("spring", &objectives), &["up"]);
    assert!(folder.read("up.test.yaml").contains("{{ .Labels }} {{{ ${x}"));
}

#[test]
fn the_unit_tests_fail_for_broken_rules() {
    let objective =
        r#"slo.up = { objective = "99.9%", series.error_codes = [429], alert_pairs = [{ burn = 14.4, long = "1h" }] }"#;
    let folder = passes(&shop("istio", objective), &["up"]);
    let rules = folder.read("up.rules.yaml");
    for (right, wrong) in [
        ("14.4 * 0.001", "28.8 * 0.001"),
        ("14.4 * 0.001", "7.2 * 0.001"),
        ("5..|0", "4..|0"),
        ("\"429\"", "\"428\""),
        ("[5m]", "[1h]"),
        ("[1h]", "[30s]"),
        ("UpErrorBudgetBurn", "UpBurn"),
        ("UpMetricsMissing", "UpMissing"),
    ] {
        assert!(rules.contains(right), "{right}");
        folder.write("up.rules.yaml", &rules.replace(right, wrong));
        assert!(!folder.run("promtool", &["test", "rules", "up.test.yaml"]).status.success(), "{wrong} passes");
    }
}

/// Asserts how many burn-rate alerts with a long window fire at each time in seconds. Samples are 10 s apart.
#[track_caller]
fn fires(folder: &Folder, id: &str, series: &[(String, String)], expected: &[(&str, u64, u8)]) {
    let series: Vec<Value> = series.iter().map(|(name, values)| json!({ "series": name, "values": values })).collect();
    let checks = expected.iter().map(|(window, seconds, count)| {
        json!({
            "expr": format!("count(ALERTS{{long_window=\"{window}\"}}) or vector(0)"),
            "eval_time": format!("{seconds}s"),
            "exp_samples": [{ "labels": "{}", "value": count }],
        })
    });
    let case = json!({ "interval": "10s", "input_series": series, "promql_expr_test": checks.collect::<Vec<_>>() });
    let file = json!({ "rule_files": [format!("{id}.rules.yaml")], "evaluation_interval": "10s", "tests": [case] });
    folder.write("own.yaml", &file.to_string());
    let output = folder.run("promtool", &["test", "rules", "own.yaml"]);
    assert!(output.status.success(), "{}", text(&output));
}

/// A counter that is flat, and then rises, for these numbers of samples; and the reverse.
fn outage(healthy: u64, down: u64) -> (String, String) {
    (format!("0+100x{healthy} {}+0x{down}", healthy * 100), format!("0+0x{healthy} 100+100x{down}"))
}

#[test]
fn after_six_healthy_hours_the_demo_pages_when_its_record_says() {
    let folder = Folder::with(dsbench::templates::DEMO);
    folder.generate("alerts");
    let dsbench = env!("CARGO_BIN_EXE_dsbench");
    folder.ok(dsbench, &["export", "s.brief.toml"]);
    let record = folder.read("docs/s/record.md");
    assert!(record.lines().any(|row| row.starts_with("| alert 1 detection time") && row.contains("| 51.8s ")));
    let series = |reporter: &str, service: &str, code: &str| {
        format!(
            r#"istio_requests_total{{reporter="{reporter}",destination_service_name="{service}",response_code="{code}"}}"#
        )
    };
    let (good, bad) = outage(2160, 20);
    let all = [
        (series("source", "gateway", "200"), good),
        (series("source", "gateway", "503"), bad),
        // Neither the second report of a request nor another service may count.
        (series("destination", "gateway", "200"), "0+100x2180".to_owned()),
        (series("source", "other", "503"), "0+100x2180".to_owned()),
    ];
    // The second alert fires after 6 x 0.1% x 6 h = 130 s.
    let start = 21_600;
    let expected = [("1h", start + 50, 0), ("1h", start + 60, 1), ("6h", start + 120, 0), ("6h", start + 140, 1)];
    fires(&folder, "checkout-success", &all, &expected);
}

#[test]
fn series_as_the_products_write_them_fire_the_alerts() {
    let pairs = r#"objective = "99%", alert_pairs = [{ burn = 10, long = "10min", short = "2min" }]"#;
    let objectives = format!("slo.up = {{ {pairs} }}\nslo.fast = {{ sli = \"latency\", threshold = \"1s\", {pairs} }}");
    // The metric of requests with its labels, a success, a failure, and the histogram with its bound of one second.
    for (metrics, requests, labels, success, failure, histogram, le) in [
        (
            "istio",
            "istio_requests_total",
            r#"reporter="source",destination_service_name="shop",request_protocol="grpc",response_code="200""#,
            r#"grpc_response_status="0""#,
            r#"grpc_response_status="13""#,
            "istio_request_duration_milliseconds",
            "1000",
        ),
        (
            "linkerd",
            "response_total",
            r#"direction="outbound",deployment="ingress",dst_deployment="shop""#,
            r#"classification="success",status_code="404""#,
            r#"classification="failure",status_code="502""#,
            "response_latency_ms",
            "1000.0",
        ),
        (
            "opentelemetry",
            "http_server_request_duration_seconds_count",
            r#"job="retail/shop",http_request_method="GET""#,
            r#"http_response_status_code="404""#,
            r#"http_response_status_code="500",error_type="500""#,
            "http_server_request_duration_seconds",
            "1",
        ),
        (
            "spring",
            "http_server_requests_seconds_count",
            r#"job="shop",uri="/cart""#,
            r#"outcome="CLIENT_ERROR",status="404""#,
            r#"outcome="SERVER_ERROR",status="500""#,
            "http_server_requests_seconds",
            "1.0",
        ),
    ] {
        let folder = passes(&shop(metrics, &objectives), &["up", "fast"]);
        // 10 x 1% x 10 min = 60 s.
        let expected = [("10m", 650, 0), ("10m", 670, 1)];
        let (good, bad) = outage(60, 10);
        let errors = [
            (format!("{requests}{{{labels},{success}}}"), good.clone()),
            (format!("{requests}{{{labels},{failure}}}"), bad),
        ];
        fires(&folder, "up", &errors, &expected);
        let all = "0+100x71".to_owned();
        let slow = [
            (format!("{histogram}_count{{{labels}}}"), all.clone()),
            (format!("{histogram}_bucket{{{labels},le=\"{le}\"}}"), good),
            (format!("{histogram}_bucket{{{labels},le=\"10\"}}"), "0+0x71".to_owned()),
            (format!("{histogram}_bucket{{{labels},le=\"+Inf\"}}"), all),
        ];
        fires(&folder, "fast", &slow, &expected);
    }
}

#[test]
fn own_queries_fire_the_alerts_even_before_an_error_series_exists() {
    let objective = r#"[slo.done]
        objective = "99%"
        alert_pairs = [{ burn = 10, long = "10min", short = "2min" }]
        series.error_query = "rate(jobs_total{result='failed'}[{{.window}}]) # the rest is fine)"
        series.total_query = "sum by (queue) (rate(jobs_total[{{.window}}]))""#;
    let folder = passes(&shop("istio", objective), &["done"]);
    let series = |result: &str| format!("jobs_total{{queue=\"a\",result=\"{result}\"}}");
    let all = [(series("ok"), outage(60, 10).0), (series("failed"), "_x60 0+100x10".to_owned())];
    fires(&folder, "done", &all, &[("10m", 500, 0), ("10m", 640, 0), ("10m", 680, 1)]);
}
