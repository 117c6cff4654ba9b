//! Six facts that change the built-in results, each in the calculation and in the simulation.

use dsbench::simulation::{Control, Fault, Measured, Options, simulate};
use dsbench::system::System;

use super::{assert_has, assert_near, capacity, finding};
use crate::served::json;

/// One run of a minute.
pub(super) fn simulated(brief: &str, fault: &str) -> Measured {
    let brief = dsbench::brief::read(brief).unwrap();
    let w = System::new(&brief);
    let options = Options { duration_ms: Some(60_000.0), seeds: 1, threads: 1, ..Options::default() };
    simulate(&w, &Fault::parse(&w, fault).unwrap(), &options, &Control::NONE).unwrap().runs.remove(0)
}

pub(super) const NO_FAULT: &str = "load,factor=1.01";

pub(super) fn threads(service: &str, count: u32) -> String {
    format!(
        "limit.{service} = {{ service = '{service}', kind = 'threads', scope = 'instance', limit = {count}, waits = true }}\n"
    )
}

#[test]
fn two_calls_to_one_provider_have_their_own_times() {
    let gateway = |chat: &str, slots: u32| {
        format!(
            "schema = 7
            workload.completions = {{ entry_service = 'gateway', rate_peak = '150/s', deadline = '5s' }}
            workload.chat = {{ entry_service = 'gateway', rate_peak = '20/s', deadline = '30s' }}
            service.gateway.replicas = 1
            service.model = {{ external = true, latency.p50 = '200ms' }}
            call.complete = {{ from = 'gateway', to = 'model', workloads = ['completions'], timeout = '3s', attempts = 1 }}
            call.stream = {{ from = 'gateway', to = 'model', workloads = ['chat'], timeout = '25s', attempts = 1{chat} }}
            {}",
            threads("gateway", slots)
        )
    };
    let slow = ", latency.p50 = '4s'";
    // 150/s x 200 ms + 20/s x 4 s.
    assert_near(&capacity(&gateway(slow, 200), "service.gateway", "threads")["need"], 110.0, 0.01);
    assert_near(&capacity(&gateway("", 200), "service.gateway", "threads")["need"], 34.0, 0.01);
    assert!(simulated(&gateway(slow, 200), NO_FAULT).end_success > 0.97);
    assert!(simulated(&gateway(slow, 70), NO_FAULT).end_success < 0.5);
    assert!(simulated(&gateway("", 70), NO_FAULT).end_success > 0.97);
    assert_has(
        finding(&gateway(", latency.p99 = '40s'", 200), "DDL-04").unwrap()["text"].as_str().unwrap(),
        "stream times out after 25s",
    );
}

#[test]
fn the_attempts_of_a_client_multiply_the_load() {
    let shop = |attempts: u32| {
        format!(
            "schema = 7
            workload.sdk = {{ entry_service = 'api', rate_peak = '100/s', deadline = '2s', attempts = {attempts} }}
            service.api.replicas = 2
            service.db = {{ replicas = 1, capacity = '400/s', service_time = '5ms' }}
            call.query = {{ from = 'api', to = 'db', timeout = '300ms', attempts = 3, backoff.kind = 'none' }}"
        )
    };
    let found = finding(&shop(3), "RTY-02").unwrap();
    assert_has(found["text"].as_str().unwrap(), "up to 9 calls (3 x 3), which turns 100/s into 900/s");
    assert_eq!(finding(&shop(1), "RTY-02"), None);
    for (attempts, times) in [(1, 3.0), (3, 9.0)] {
        assert_near(&simulated(&shop(attempts), "refuses:db").fault_amplification.into(), times, 0.1);
    }
    // A client is no part: it has no row of capacity or of failures.
    assert!(!json(&["check", "--all", "--design"], &shop(3))["failures"].to_string().contains("service.sdk"));
}

#[test]
fn standbys_add_no_capacity_and_take_over_after_a_loss() {
    let leader = |is_single: bool, rate: u32| {
        format!(
            "schema = 7
            workload.jobs = {{ entry_service = 'scheduler', rate_peak = '{rate}/s', deadline = '2s' }}
            failure.host = {{ mode = 'node_loss', stance = 'tolerate_degraded', detect = '8s' }}
            service.scheduler = {{ replicas = 3, instance_capacity = '100/s', service_time = '10ms', single_active = {is_single} }}"
        )
    };
    let row = capacity(&leader(true, 150), "service.scheduler", "active instance");
    assert_eq!((&row["need"], &row["has"], &row["verdict"]), (&150.0.into(), &100.0.into(), &"short".into()));
    assert_eq!(capacity(&leader(false, 150), "service.scheduler", "each instance")["verdict"], "enough");
    assert!(simulated(&leader(true, 150), NO_FAULT).end_success < 0.1);

    let report = json(&["check", "--all", "--design"], &leader(true, 60));
    assert_eq!(report["counts"]["groups"]["errors"], 0, "{report:#}");
    assert_has(&report["failures"].to_string(), "errors only until traffic moves");
    // All requests fail for 8 s, and then none.
    let run = simulated(&leader(true, 60), "instance:scheduler,length=15s");
    assert_near(&run.failed.into(), 8.0 * 60.0, 0.25);
    assert!(run.recovers);
}

#[test]
fn replicas_take_their_share_of_the_reads() {
    let site = |share: u32| {
        format!(
            "schema = 7
            workload.pages = {{ entry_service = 'web', rate_peak = '1000/s', mix.read = 1.0, deadline = '1s' }}
            service.web.datasets = ['db']
            dataset.db.node_capacity = '700/s'
            dataset.db.replication = {{ n = 2, scheme = 'single_leader_async', replica_reads = '{share}%' }}"
        )
    };
    for (share, busiest, is_enough) in [(10, 900.0, false), (60, 600.0, true), (100, 1000.0, false)] {
        assert_near(&capacity(&site(share), "dataset.db", "")["need"], busiest, 0.01);
        assert_eq!(simulated(&site(share), NO_FAULT).end_success > 0.95, is_enough, "{share}%");
    }
}

#[test]
fn calls_that_share_a_pool_add_up_in_it() {
    let connector = |pools: &str| {
        format!(
            "schema = 7
            workload.payments = {{ entry_service = 'connector', rate_peak = '100/s', deadline = '20s' }}
            service.connector.replicas = 1
            service.a = {{ external = true, latency.p50 = '400ms' }}
            service.b = {{ external = true, latency.p50 = '300ms' }}
            call.first = {{ from = 'connector', to = 'a', timeout = '3s', attempts = 1 }}
            call.second = {{ from = 'connector', to = 'b', timeout = '3s', attempts = 1 }}
            {pools}"
        )
    };
    let pool = |name: &str, calls: &str| {
        format!("limit.{name} = {{ service = 'connector', kind = 'pool', limit = 55, calls = {calls} }}\n")
    };
    let (shared, apart) = (
        connector(&pool("both", "['first', 'second']")),
        connector(&(pool("a", "['first']") + &pool("b", "['second']"))),
    );
    let row = capacity(&shared, "service.connector", "shared pool");
    assert_eq!((&row["need"], &row["verdict"]), (&70.0.into(), &"short".into()));
    assert_eq!(capacity(&apart, "service.connector", "pool for a")["verdict"], "enough");
    assert_has(
        finding(&shared, "PRM-04").unwrap()["text"].as_str().unwrap(),
        "need 70 connections; the shared pool of connector has 55",
    );
    assert!(simulated(&shared, NO_FAULT).end_success < 0.8);
    assert!(simulated(&apart, NO_FAULT).end_success > 0.97);
}

#[test]
fn a_message_without_a_limit_on_its_deliveries_is_never_given_up() {
    let ingest = |deliveries: &str| {
        format!(
            "schema = 7
            workload.events = {{ entry_service = 'collector', rate_peak = '50/s' }}
            failure.outage = {{ mode = 'dep_down', scope = ['service.store'], duration.p50 = '1h', stance = 'tolerate_degraded' }}
            service = {{ collector = {{}}, store = {{}}, consumer = {{ replicas = 4, service_time = '5ms' }} }}
            dataset.log = {{ product = 'kafka', retention = '72h' }}
            queue.log = {{ on = 'consumer', kind = 'broker_log', delivery = 'at_least_once', visibility = '1s', dlq = true, max_receives = {deliveries}, idempotency = {{ mode = 'keyed', window = '90d' }} }}
            call.produce = {{ from = 'collector', to = 'log', timeout = '1s' }}
            call.write = {{ from = 'consumer', to = 'store', timeout = '10s', attempts = 1 }}
            {}",
            threads("consumer", 4)
        )
    };
    let failures = |deliveries| json(&["check", "--all", "--design"], &ingest(deliveries))["failures"].to_string();
    assert_has(&failures("3"), "use up their deliveries");
    assert!(!failures("'unbounded'").contains("use up their deliveries"));
    // The retention ends the redeliveries before the keys expire, and a blocked consumer is backpressure.
    for rule in ["IDM-01", "OVL-10", "SIZ-01"] {
        assert_eq!(finding(&ingest("'unbounded'"), rule), None);
    }
    let attempts = |deliveries| simulated(&ingest(deliveries), "refuses:store").fault_attempts;
    assert!(attempts("'unbounded'") > 1.5 * attempts("3"));
}
