//! The plan of a k6 script, and the inputs that it needs.

use super::{PARCELS, Run, parcels};

/// Each step as "name seconds start-rate..rate", with a star if it is judged.
fn steps(brief: &str) -> Vec<String> {
    let run = Run::of("load-test", brief);
    let plan = run.plan(run.files()[0]);
    let words = |step: &serde_json::Value| {
        let [seconds, from, to] = ["seconds", "startRate", "rate"].map(|key| step[key].as_f64().unwrap());
        let judged = if step["judged"] == true { "*" } else { "" };
        format!("{} {seconds} {from}..{to}{judged}", step["name"].as_str().unwrap())
    };
    plan["steps"].as_array().unwrap().iter().map(words).collect()
}

#[test]
fn the_steps_follow_the_load_test() {
    let step = ["warm_up 10 0..20", "peak 20 20..20*", "overload 30 40..40", "settle 20 20..20", "recovery 20 20..20*"];
    assert_eq!(steps(PARCELS), step);
    let probe = "metastability_probe = true";
    assert_eq!(steps(&parcels(&[(probe, "shape = \"ramp\"")]))[2], "above_peak 30 20..40*");
    assert_eq!(steps(&parcels(&[(probe, "shape = \"spike\"\nmetastability_probe = true")]))[2], "overload 10 40..40");
    let one = [("rate_multiple = 2", "rate_multiple = 1\nworkload = \"scans\"")];
    assert_eq!(steps(&parcels(&one)), ["warm_up 10 0..5", "load 90 5..5*"]);
    let none = [("[load_test.surge]\nrate_multiple = 2\nduration = \"100s\"\nmetastability_probe = true", "")];
    assert_eq!(steps(&parcels(&none))[2], "overload 540 40..40");
}

#[test]
fn the_limits_are_the_objectives() {
    let limits = |brief: &str| -> Vec<String> {
        let plan = Run::of("load-test", brief).plan("surge.js");
        let words =
            |limit: &serde_json::Value| ["workload", "threshold"].map(|key| limit[key].as_str().unwrap()).join(" ");
        plan["limits"].as_array().unwrap().iter().map(words).collect()
    };
    assert_eq!(limits(PARCELS), ["lookups p(95)<=1000", "lookups rate<=0.005", "scans rate<=0.001"]);
    // Without an objective for availability, failed requests count against the one for latency.
    let only_latency = parcels(&[("sli = \"availability\"", "sli = \"correctness\"")]);
    assert_eq!(limits(&only_latency)[1], "lookups rate<=0.05");
}

#[test]
fn each_entry_service_gets_a_script() {
    let brief =
        parcels(&[("[workload.scans]\nentry_service = \"api\"", "[workload.scans]\nentry_service = \"routing\"")]);
    assert_eq!(Run::of("load-test", &brief).files(), ["surge-api.js", "surge-routing.js"]);
}

#[test]
fn a_load_within_the_capacity_is_called_no_overload() {
    assert_eq!(Run::of("load-test", PARCELS).notes(), "[]");
    let notes = Run::of("load-test", &parcels(&[("\"30/s\"", "\"100/s\"")])).notes();
    assert!(notes.contains("it sends 2 times the peak, but the stated capacities last up to 5 times"), "{notes}");
}

#[test]
fn each_unusable_input_names_its_field() {
    for (old, new, field) in [
        ("rate_peak = \"5/s\"", "", "workload.scans.rate_peak"),
        ("key_count = 1000", "", "workload.lookups.key_count"),
        ("mix = { read = 0.8, scan = 0.2 }", "", "workload.lookups.mix"),
        ("read = 0.8", "read = 0.7, delete = 0.1", "workload.lookups.requests[2]"),
        ("\"/scans\"", "\"@example.com/\"", "workload.scans.requests[0].path"),
        ("Idempotency-Key: {id}", "A: b\\r\\nC: d", "workload.scans.requests[0].headers"),
        ("objective = \"99.9%\"", "", "slo.scans.objective"),
        ("\"100s\"", "\"0s\"", "load_test.surge.duration"),
    ] {
        let run = Run::of("load-test", &parcels(&[(old, new)]));
        assert_eq!((run.code, run.missing(), run.files()), (1, vec![field], Vec::new()), "{new}");
    }
}
