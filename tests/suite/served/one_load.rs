//! A finding, its row in the table of capacity and the simulation take the same load and the same time.

use serde_json::Value;

use super::worlds::BASE;
use super::{assert_says, finding, json, promise, row};

const WORKER: &str = "[service.worker]\nreplicas = 2\ncapacity = '200/s'\n";

/// The use at the peak in the first row of a part.
fn usual(brief: &str, part: &str) -> Option<f64> {
    let report = json(&["derive"], brief);
    report["capacity"]["rows"].as_array()?.iter().find(|row| row["entity"] == part)?["usual"].as_f64()
}

#[test]
fn the_stated_rate_of_a_queue_is_the_load_of_its_consumer() {
    let senders = [
        "[call.send]\nfrom = 'api'\nto = 'jobs'\n[queue.jobs]\nkind = 'broker_queue'\non = 'worker'\n",
        "[call.send]\nfrom = 'api'\nto = 'jobs'\n[dataset.jobs]\nproduct = 'kafka'\n[queue.jobs]\non = 'worker'\n",
        "[call.send]\nfrom = 'api'\nto = 'worker'\nasync = true\nqueue = 'jobs'\n[queue.jobs]\nkind = 'broker_log'\n",
    ];
    for sender in senders {
        // The workload has 300/s.
        let brief = |rate: u32| format!("{BASE}{WORKER}{sender}rate_in = '{rate}/s'\n");
        assert_eq!(finding(&brief(100), "OVL-02/service.worker"), None, "{sender}");
        assert_eq!(usual(&brief(100), "service.worker"), Some(50.0));
        let (_, text) = finding(&brief(500), "OVL-02/service.worker").unwrap();
        assert!(text.contains("worker receives 500/s"), "{text}");
        assert_eq!(usual(&brief(500), "service.worker"), Some(250.0));
    }
}

#[test]
fn a_full_pool_has_the_time_of_its_row() {
    let far = "[region.us]\nzones = ['a']\n[topology]\nrtt = [{ between = ['eu/*', 'us/*'], p50 = '80ms' }]\n\
               [service.far]\nplacement = ['us/a']\nlatency.p50 = '20ms'\n[call.far]\nfrom = 'api'\nto = 'far'\n\
               timeout = '1s'\nattempts = 1\n";
    let threads = "[limit.t]\nservice = 'api'\nkind = 'threads'\nscope = 'instance'\nlimit = 2\n";
    // A thread also has the 20 ms of its own service.
    let cases = [("max_concurrency = 2\n", "OVL-14/call.far", "100ms"), (threads, "OVL-09/limit.t", "120ms")];
    for (limit, key, time) in cases {
        let (grade, text) = finding(&format!("{BASE}{far}{limit}"), key).unwrap();
        assert!(grade == "error" && text.contains(&format!("300/s x {time}")), "{text}");
    }
}

#[test]
fn the_zone_of_a_leader_interrupts_writes_under_any_placement() {
    let zone = "[failure.f]\nmode = 'zone_loss'\nstance = 'tolerate_transparent'\n[call.db]\nfrom = 'api'\nto = 'db'\n";
    for store in ["product = 'mongodb'\nreplication.n = 3", "product = 'rds_multi_az'"] {
        let (state, evidence) = promise(&format!("{BASE}{zone}[dataset.db]\n{store}\n"), "survives/failure.f");
        assert!(state == "broken" && evidence.contains("without the zone of its leader"), "{store}: {evidence}");
    }
}

#[test]
fn the_loss_of_a_hosted_machine_depends_on_the_number_of_replicas() {
    let brief = format!("{BASE}[dataset.db]\nproduct = 'aurora'\n[call.db]\nfrom = 'api'\nto = 'db'\n");
    assert_eq!(row(&brief, "machine/dataset.db")["waits_for"], serde_json::json!(["dataset.db.replication.n"]));
}

#[test]
fn a_wait_for_an_optional_call_can_miss_a_latency_objective() {
    let brief = |timeout: &str| {
        format!(
            "{BASE}[slo.fast]\nworkload = 'web'\nsli = 'latency'\nobjective = '99%'\nthreshold = '500ms'\n\
             [service.recs]\n[call.recs]\nfrom = 'api'\nto = 'recs'\ncritical = false\ntimeout = '{timeout}'\n"
        )
    };
    assert_says(&row(&brief("1s"), "hangs/service.recs")["users"], "miss the objective of 500ms");
    assert!(crate::page::unabridged(&brief("1s")).contains("miss the objective of 500 ms"));
    assert!(!row(&brief("200ms"), "hangs/service.recs")["users"].to_string().contains("objective"));
}

fn simulated(brief: &str, fault: &str) -> Value {
    json(&["simulate", "--fault", fault], brief)["scenarios"][0].clone()
}

#[test]
fn the_simulation_names_the_attempts_and_the_hit_ratio_that_decide() {
    let store = "[dataset.db]\ncapacity = '400/s'\nservice_time.mean = '10ms'\n\
                 [call.db]\nfrom = 'api'\nto = 'db'\ntimeout = '200ms'\n";
    let open = simulated(&format!("{BASE}{store}"), "capacity:db");
    assert_eq!(open["verdict"], "undecided");
    assert!(open.to_string().contains("call.db.attempts"), "{open}");
    assert_eq!(simulated(&format!("{BASE}{store}attempts = 1\n"), "capacity:db")["verdict"], "recovers");

    let cached =
        format!("{BASE}{}attempts = 1\n[cache.hot]\non = 'api'\nstore = 'db'\n", store.replace("400/s", "200/s"));
    let open = simulated(&cached, "capacity:api");
    assert_says(&open["text"], "only if the hit ratio of hot is at least");
    assert_eq!(simulated(&format!("{cached}hit_ratio = 0.9\n"), "capacity:api")["verdict"], "recovers");
}

#[test]
fn a_store_behind_a_slow_consumer_has_the_load_of_today_and_is_sized_for_more() {
    // Six partitions and 50 ms a message allow 120 of the 300 messages a second.
    let cases = [
        ("kafka", "", "300/s from worker (once it keeps up)"),
        ("msk", "", "300/s from worker (once it keeps up)"),
        ("kafka", "rate_avg = '200/s', ", "200/s from worker (which falls behind)"),
    ];
    for (product, mean, need) in cases {
        let brief = format!(
            "schema = 6
            workload.web = {{ entry_service = 'api', {mean}rate_peak = '300/s' }}
            service.api.replicas = 3
            service.worker = {{ replicas = 6, instance_capacity = '200/s', service_time.mean = '50ms' }}
            dataset.jobs = {{ product = '{product}', partitioning.shards = 6 }}
            dataset.db = {{ product = 'postgresql', capacity = '900/s' }}
            queue.jobs = {{ on = 'worker', kind = 'broker_log' }}
            call.send = {{ from = 'api', to = 'jobs' }}
            call.db = {{ from = 'worker', to = 'db' }}"
        );
        assert_eq!(usual(&brief, "dataset.db"), Some(120.0), "{brief}");
        assert!(json(&["derive"], &brief)["capacity"].to_string().contains(need), "{brief}");
    }
}

#[test]
fn a_limiter_on_a_service_does_not_also_limit_a_call_with_its_name() {
    for limit in ["kind = 'token_bucket', limit = '200/s'", "kind = 'fixed_concurrency', limit = 30", "limit = '400/s'"]
    {
        let state = |call: &str| {
            let brief = format!(
                "schema = 6
                workload.web = {{ entry_service = 'api', rate_peak = '600/s' }}
                service.api = {{ replicas = 1, capacity = '9000/s' }}
                service.seats = {{ replicas = 6, capacity = '9000/s', service_time.mean = '100ms' }}
                limiter.l = {{ on = 'seats', scope = 'instance', {limit} }}
                call.{call} = {{ from = 'api', to = 'seats', timeout = '1s', attempts = 1 }}"
            );
            super::promise(&brief, "peak/workload.web").0
        };
        assert_eq!([state("seats"), state("reserve")], ["kept", "kept"], "{limit}");
    }
}

#[test]
fn the_pools_of_the_farthest_region_fail_only_their_own_calls() {
    let far_service = "service.db = { replicas = 2, placement = ['eu/*']";
    let leader = "dataset.db = { product = 'postgresql', replication.placement = ['eu/a', 'eu/b']";
    // 500/s x 100ms are 50 calls in us. The mean round trip would need 55 connections in both regions together.
    for (callee, pool) in [(far_service, 20), (leader, 15), ("dataset.db = { product = 'rds_multi_az'", 10)] {
        let brief = format!(
            "schema = 6
            region = {{ eu.zones = ['a', 'b'], us.zones = ['a', 'b'] }}
            topology.rtt = [{{ between = ['eu/*', 'us/*'], p50 = '90ms' }}]
            workload.web = {{ entry_service = 'api', rate_peak = '1000/s' }}
            service.api = {{ replicas = 4, placement = ['eu/*', 'us/*'], capacity = '9000/s' }}
            {callee}, service_time.mean = '10ms' }}
            call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1, max_concurrency = {pool}, max_pending = 0 }}"
        );
        let (peak, has) = (super::row(&brief, "peak"), 2 * pool);
        let good = 0.5 + 0.5 * f64::from(has) / 50.0;
        assert!((peak["good"][1].as_f64().unwrap() - good).abs() < 0.005, "{good}: {peak}");
        let reason = format!(
            "500 requests/s in the farthest region wait 100ms each and need 50 connections; the pool has {has}"
        );
        super::assert_says(&peak["because"], &reason);
        let (_, text) = super::finding(&brief, "OVL-14/call.db").unwrap();
        assert!(
            text.contains(&format!("500/s x 100ms are 50 requests in flight, but its instances allow {has}")),
            "{text}"
        );
    }
}
