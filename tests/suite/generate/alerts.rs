//! The content of alert rules, and the inputs that they need.

use serde_json::Value;

use super::{PARCELS, Run, parcels};

fn rules(run: &Run, id: &str) -> Vec<Value> {
    run.yaml(&format!("{id}.rules.yaml"))["groups"][0]["rules"].as_array().unwrap().clone()
}

/// The severity, the burn rate and the windows of each burn-rate alert.
fn pairs(run: &Run, id: &str) -> Vec<String> {
    let words = |rule: &Value| {
        let keys = ["severity", "burn_rate", "long_window", "short_window"];
        Some(keys.iter().map(|key| rule["labels"][key].as_str()).collect::<Option<Vec<_>>>()?.join(" "))
    };
    rules(run, id).iter().filter_map(words).collect()
}

#[test]
fn the_usual_pairs_fit_the_window() {
    let run = Run::of("alerts", PARCELS);
    assert_eq!(pairs(&run, "scans"), ["page 14.4 1h 5m", "page 6 6h 30m", "ticket 3 1d 2h", "ticket 1 3d 6h"]);
    assert_eq!(pairs(&run, "fresh-status"), ["page 3.36 1h 5m", "page 1.4 6h 30m", "ticket 1 1008m 84m"]);
    assert_eq!(pairs(&run, "fast-lookups"), ["page 6 1h 5m"]);
    assert!(run.text("scans.rules.yaml").contains("> (14.4 * 0.001)\n"));
}

#[test]
fn an_alert_that_cannot_fire_is_omitted_with_its_reason() {
    let run = Run::of("alerts", &parcels(&[("\"99.9%\"", "\"90%\"")]));
    assert_eq!(pairs(&run, "scans").len(), 3);
    assert!(run.notes().contains("scans has no alert at burn rate 14.4: even a full outage reaches only 10."));
    let run = Run::of("alerts", &parcels(&[("burn = 6", "burn = 20")]));
    assert_eq!(run.missing(), ["slo.fast-lookups.alert_pairs"]);
}

#[test]
fn a_threshold_between_buckets_is_a_question() {
    let run = Run::of("alerts", &parcels(&[("threshold = \"1s\"", "threshold = \"300ms\"")]));
    assert_eq!((run.code, run.missing()), (1, vec!["slo.fast-lookups.series.bucket"]));
    assert!(run.column("missing", "question")[0].contains("250ms, 500ms, or 300ms"));
    assert!(run.files().contains(&"scans.rules.yaml") && !run.files().contains(&"fast-lookups.rules.yaml"));

    let run =
        Run::of("alerts", &parcels(&[("threshold = \"1s\"", "threshold = \"300ms\"\nseries.bucket = \"250ms\"")]));
    assert!(run.text("fast-lookups.rules.yaml").contains("le=\"0.25\"") && run.notes().contains("alert earlier"));
}

#[test]
fn a_mesh_counts_at_the_caller_unless_the_objective_says_server() {
    let istio = ("\"opentelemetry\"", "\"istio\"");
    assert!(Run::of("alerts", &parcels(&[istio])).text("scans.rules.yaml").contains("reporter=\"source\""));
    let run = Run::of("alerts", &parcels(&[istio, ("[slo.scans]", "[slo.scans]\nmeasured_at = \"server\"")]));
    assert!(!run.text("scans.rules.yaml").contains("reporter=\"source\""));
    assert!(run.notes().contains("scans is measured in the service itself"));
}

#[test]
fn each_unusable_input_names_its_field() {
    for (old, new, field) in [
        ("metrics = \"opentelemetry\"", "", "validation.metrics"),
        ("objective = \"99.9%\"", "", "slo.scans.objective"),
        ("threshold = \"1s\"", "", "slo.fast-lookups.threshold"),
        ("[workload.scans]\nentry_service = \"api\"", "[workload.scans]", "slo.scans.series.labels"),
        ("job=api,", "job=~api.*,", "slo.lookups.series.labels"),
        ("job=api,", "job} or up{a=api,", "slo.lookups.series.labels"),
        ("job=api,", "error_type=none,", "slo.lookups.series.labels"),
        ("late_total[{{.window}}])", "late_total[5m])", "slo.fresh-status.series.error_query"),
        ("late_total[{{.window}}])", "late_total[{{.window}}])) or (1", "slo.fresh-status.series.error_query"),
        (", total_query = \"rate(status_total[{{.window}}])\"", "", "slo.fresh-status.series.total_query"),
    ] {
        let run = Run::of("alerts", &parcels(&[(old, new)]));
        assert_eq!((run.code, run.missing()), (1, vec![field]), "{new}");
    }
}
