//! Several limits in one failure, and several parts on one machine: the goal, the row and the risks still agree.

use serde_json::Value;

use super::{assert_says, finding, json, promise, row};

const TOLERATES: &str = "survives/failure.f";

fn threads(service: &str, each: u32, more: &str) -> String {
    format!(
        "limit.{service} = {{ service = '{service}', kind = 'threads', scope = 'instance', limit = {each}{more} }}\n"
    )
}

fn failure(id: &str, mode: &str) -> String {
    format!("failure.{id} = {{ mode = '{mode}', stance = 'tolerate_transparent' }}\n")
}

/// The keys of the findings that a promise cites.
fn cited(brief: &str, id: &str) -> Vec<Value> {
    let report = json(&["check", "--all", "--design"], brief);
    let promise = report["promises"].as_array().unwrap().iter().find(|promise| promise["id"] == id).unwrap();
    promise["findings"].as_array().unwrap().clone()
}

/// Without a region, `api` gets 600/s and handles 540/s. Each request waits 100 ms.
fn two_regions(more: &str) -> String {
    format!(
        "schema = 6
        region = {{ eu.zones = ['a', 'b', 'c'], us.zones = ['a', 'b', 'c'] }}
        workload.web = {{ entry_service = 'api', rate_peak = '600/s' }}
        service.api = {{ replicas = 6, placement = ['eu/*', 'us/*'], instance_capacity = '180/s', service_time.mean = '50ms' }}
        service.recs = {{ replicas = 6, placement = ['eu/*', 'us/*'], capacity = '9000/s', service_time.mean = '50ms' }}
        {}{more}",
        failure("f", "region_loss")
    )
}

const CALL: &str = "call.recs = { from = 'api', to = 'recs', timeout = '1s', attempts = 1";

#[test]
fn a_row_lists_each_limit_that_its_share_needs() {
    let cases = [
        (format!("{CALL} }}\n{}", threads("api", 16, "")), "api needs 60 threads and has 48"),
        (format!("{CALL} }}\n{}", threads("recs", 7, "")), "threads and has 21"),
        (format!("{CALL}, max_concurrency = 7, max_pending = 0 }}"), "the pool of api for recs needs"),
    ];
    for (more, second) in cases {
        let row = row(&two_regions(&more), "lost/region.us");
        assert!(row["good"][1].as_f64() < Some(0.85), "{row}");
        assert_says(&row["because"], "api is at 111% of its capacity");
        assert_says(&row["because"], second);
    }
    let alone = row(&two_regions(&format!("{CALL} }}")), "lost/region.us");
    assert_eq!(alone["because"], "api runs at 111% of its capacity: it gets 600/s, and handles 540/s");
}

#[test]
fn too_few_threads_for_a_machine_are_not_reported_as_too_little_capacity_for_a_region() {
    let brief = two_regions(&format!("{CALL} }}\n{}{}", threads("api", 14, ""), failure("host", "node_loss")));
    assert!(promise(&brief, "survives/failure.host").1.contains("threads"));
    assert_eq!(cited(&brief, "survives/failure.host"), ["PRM-01/service.api"]);
    assert_eq!(cited(&brief, TOLERATES)[0], "PRT-09/service.api");
}

#[test]
fn a_limit_behind_a_part_that_is_only_assumed_lost_says_so() {
    for product in ["dynamodb", "rds", "mongodb"] {
        let brief = two_regions(&format!(
            "{CALL}, critical = false }}
            dataset.db.product = '{product}'
            call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}\n{}",
            threads("api", 50, "")
        ));
        let brief = brief.replace("'180/s'", "'900/s'").replace("'us/*'], capacity", "], capacity");
        assert_eq!(row(&brief, "lost/region.eu")["cause"]["part"], "dataset.db");
        let (state, evidence) = promise(&brief, TOLERATES);
        assert!(state == "broken" && evidence.starts_with("even if db went on without region eu"), "{evidence}");
    }
}

#[test]
fn a_lost_machine_holds_an_instance_of_one_part() {
    let base = format!(
        "schema = 6
        workload.web = {{ entry_service = 'api', rate_peak = '600/s' }}
        service.api = {{ replicas = 3, capacity = '9000/s', service_time.mean = '1ms' }}\n{}",
        failure("f", "node_loss")
    );
    // 600/s x 51 ms = 31 threads, which three instances have and two do not.
    let cache = "dataset.db = { product = 'dynamodb', capacity = '9000/s' }
        dataset.hot = { product = 'redis', replication.n = 1 }
        cache.hot = { on = 'api', store = 'db', hit_ratio = 0.9 }
        call.hot = { from = 'api', to = 'hot', timeout = '50ms', attempts = 1 }
        call.db = { from = 'api', to = 'db', timeout = '1s', attempts = 1 }";
    // With two of its three instances, recs is so busy that its callers wait in its queue.
    let callee = "service.recs = { replicas = 3, instance_capacity = '318/s', service_time.mean = '3ms' }
        call.recs = { from = 'api', to = 'recs', timeout = '5s', attempts = 1 }";
    for (more, row_id) in [(cache, "machine/dataset.hot"), (callee, "instance/service.recs")] {
        let brief = |each| format!("{base}{}{more}", threads("api", each, ", waits = true"));
        let first_sound = 1 + (1..16).rfind(|each| row(&brief(*each), row_id)["harmful"] == true).unwrap();
        assert_ne!(promise(&brief(first_sound), TOLERATES).0, "broken", "{first_sound}: {more}");
        assert_eq!(promise(&brief(first_sound - 1), TOLERATES).0, "broken", "{first_sound}: {more}");
    }
}

/// 40 of 48 threads are busy at the peak, so that 3% of the requests find none free.
fn busy(each: u32, waits: &str) -> String {
    format!(
        "schema = 6
        workload.web = {{ entry_service = 'api', rate_peak = '2000/s' }}
        service.api = {{ replicas = 4, capacity = '9000/s', service_time.mean = '20ms' }}
        service.tax.external = true
        call.tax = {{ from = 'api', to = 'tax', timeout = '2s', attempts = 1, per_request = 0.1 }}\n{}",
        threads("api", each, waits)
    )
}

#[test]
fn requests_that_find_no_thread_by_chance_fail_for_certain_only_if_they_cannot_wait() {
    let good = |waits| row(&busy(16, waits), "instance/service.api")["good"].clone();
    assert_eq!(good(""), serde_json::json!([0.9047, 1.0]));
    assert_eq!(good(", waits = false"), serde_json::json!([0.9047, 0.9047]));
    assert_eq!(good(", waits = true"), serde_json::json!([1.0, 1.0]));
}

#[test]
fn rejections_by_chance_at_the_peak_neither_explain_nor_hide_a_failure() {
    for each in [13, 16] {
        assert_eq!(row(&busy(each, ""), "down/service.tax")["because"], Value::Null);
        assert_says(&row(&busy(each, ""), "hangs/service.tax")["because"], "200 calls/s to tax wait 2s each");
    }
}

#[test]
fn a_kept_promise_names_the_detection_that_it_needs() {
    let brief = two_regions("").replace("'180/s'", "'900/s'").replace("region_loss", "zone_loss");
    let (state, evidence) = promise(&brief, TOLERATES);
    assert!(state == "kept" && evidence.ends_with("traffic has to leave lost instances within 10s"), "{evidence}");
    let detected = |time: &str| promise(&brief.replace("stance =", &format!("detect = '{time}', stance =")), TOLERATES);
    assert!(detected("5s").0 == "kept" && !detected("5s").1.contains("traffic"));
    assert_eq!(detected("30s").0, "broken");
}

#[test]
fn queueing_delay_counts_where_the_capacity_is_no_whole_number_of_servers() {
    // 48/s x 50 ms are 2.4 servers; two of them would be exactly full at 40/s.
    for rate in [40, 44] {
        let brief = format!(
            "schema = 6
            workload.web = {{ entry_service = 'api', rate_peak = '{rate}/s' }}
            slo.speed = {{ workload = 'web', sli = 'latency', objective = '99%', threshold = '200ms' }}
            service.api = {{ replicas = 1, capacity = '48/s', service_time.mean = '50ms' }}"
        );
        let (_, text) = finding(&brief, "OVL-03/service.api").unwrap();
        assert!(text.contains(&format!("at {:.1}% utilisation", f64::from(rate) / 0.48)), "{text}");
    }
}
