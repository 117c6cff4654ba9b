//! Consumers that scale out under a backlog.

use super::{changed, findings, has_row, row, table};
use crate::served::{json, promise};

const INDEXED: &str = "schema = 6
workload.web = { entry_service = 'api', rate_peak = '400/s', rate_avg = '400/s', mix.write = 1.0, burst = { ratio = 5, length = '5min' } }
slo.fresh = { workload = 'web', sli = 'freshness', objective = '99%', threshold = '2min' }
service.api.capacity = '9000/s'
service.indexer = { replicas = 4, max_replicas = 12, instance_capacity = '150/s', scaling.delay = '30s' }
queue.updates = { on = 'indexer', kind = 'broker_log', partitions = 48 }
dataset.index.capacity = '5000/s'
call.publish = { from = 'api', to = 'updates' }
call.put = { from = 'indexer', to = 'index' }
";

fn wait_s(brief: &str) -> f64 {
    (row(&table(brief), "updates, wait after a burst")["need"].as_f64().unwrap() / 1000.0).round()
}

#[test]
fn the_wait_after_a_burst_counts_the_instances_that_start() {
    for (from, to, seconds) in [
        // (1,400/s x 30s + 200/s x 270s) / 1,800/s.
        ("= 48", "= 48", 53.0),
        // The 18,000th message arrives after 9s, and is the last before 3,600/s are processed.
        ("= 12", "= 24", 21.0),
        // Of 600,000 messages, 13,500 are processed in 30s and the others at 900/s; the last came after 300s.
        ("= 48", "= 6", 382.0),
        ("5000/s", "1000/s", 312.0),
        ("'30s'", "'10min'", 433.0),
        (", scaling.delay = '30s'", "", 700.0),
    ] {
        assert_eq!(wait_s(&changed(INDEXED, from, to)), seconds, "{to}");
    }
    let bulk = changed(&changed(INDEXED, "ratio = 5", "ratio = 1"), "= 48", "= 48, bulk.messages = 198000");
    assert_eq!(wait_s(&bulk), 30.0 + 180_000.0 / 1800.0);
    assert!(findings(INDEXED).iter().all(|own| !own.contains("SIZ-04") && !own.starts_with("warn OVL-16")));
}

#[test]
fn the_busiest_instance_has_its_own_backlog() {
    // With 2 of 6 partitions: (667/s - 150/s) x 300s / 150/s.
    assert_eq!(wait_s(&changed(&changed(INDEXED, "max_replicas = 12, ", ""), "= 48", "= 6")), 1033.0);
}

#[test]
fn partitions_bound_the_load_and_the_drain_after_scaling() {
    for (partitions, need, drain) in [(48, "1,800/s", "1,400/s"), (6, "900/s", "500/s"), (4, "600/s", "200/s")] {
        let brief = changed(INDEXED, "= 48", &format!("= {partitions}"));
        let t = table(&brief);
        has_row(&t, &format!("index, all requests: needs {need}"), "enough", "in a burst");
        has_row(&t, "updates, backlog after 1h", "open", &format!("with {drain} to spare"));
        let checked = json(&["check", "--design", "--all"], &brief).to_string();
        assert_eq!(checked.contains("which takes 14 partitions"), partitions < 14);
    }
}

#[test]
fn threads_and_pools_start_with_their_instances() {
    // Each of them allows an instance 150/s.
    let threads = changed(INDEXED, "instance_capacity = '150/s'", "service_time.mean = '20ms'")
        + "limit.t = { service = 'indexer', kind = 'threads', scope = 'instance', limit = 3 }\n";
    let pooled = changed(INDEXED, "to = 'index'", "to = 'index', max_concurrency = 3")
        + "dataset.index.service_time.mean = '20ms'\n";
    for brief in [&threads, &pooled, &changed(&pooled, "'150/s'", "'900/s'")] {
        assert_eq!([wait_s(brief), wait_s(&changed(brief, "'30s'", "'10min'"))], [53.0, 433.0], "{brief}");
    }
    // 12 threads end 36 messages in 30s, and 36 threads the others in 100s.
    let slow = changed(&threads, "= 48", "= 48, bulk = { messages = 396, service_time = '10s' }");
    assert_eq!(wait_s(&slow), 130.0);
    let undelayed = changed(&changed(&threads, ", scaling.delay = '30s'", ""), "freshness", "queue_age");
    let (state, evidence) = promise(&undelayed, "objective/slo.fresh");
    assert!(state == "open" && evidence.contains("scaling.delay"), "{state}: {evidence}");
}

#[test]
fn instances_without_a_partition_process_nothing_in_any_result() {
    for instances in [4, 6, 15] {
        let brief = format!(
            "schema = 6
             workload.logs = {{ entry_service = 'api', rate_peak = '100/s', rate_avg = '40/s' }}
             service.api = {{ replicas = 3, capacity = '9000/s' }}
             service.indexer = {{ replicas = {instances}, instance_capacity = '15/s' }}
             queue.topic = {{ on = 'indexer', kind = 'broker_log', partitions = 4 }}
             call.publish = {{ from = 'api', to = 'topic' }}"
        );
        super::has_finding(&brief, "error OVL-02 indexer receives 100/s at the peak with a capacity of 60/s");
        assert_eq!(promise(&brief, "peak/workload.logs").0, "broken");
        let checked = json(&["check", "--design", "--all"], &brief)["findings"].to_string();
        assert!(checked.contains("use 10 partitions") && !checked.contains("RTY-11"), "{checked}");
        // The mean rate reaches 60/s at a peak of 150/s.
        let worst = json(&["simulate", "--seeds", "1"], &brief)["scenarios"][0].take();
        assert!((140.0..=150.0).contains(&worst["max_load_per_s"].as_f64().unwrap()), "{worst}");
        assert!(worst.to_string().contains("but queue topic grows during the peak"), "{worst}");
    }
}
