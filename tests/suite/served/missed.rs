//! Loads and losses that reach further than the part that first gets them.

use super::worlds::{BASE, PEAK, TOLERATES, ZONE};
use super::{finding, json, promise};

const JOBS: &str = "schema = 6
workload.web = { entry_service = 'api', rate_avg = '50/s', rate_peak = '200/s', mix.write = 1.0 }
service.api = { replicas = 3, capacity = '1000/s' }
service.worker = { replicas = 2, capacity = '100/s' }
queue.jobs = { on = 'worker', producer = 'api', kind = 'broker_queue' }
dataset.db = { product = 'dynamodb', rpo = '0s' }
call.save = { from = 'worker', to = 'db', timeout = '1s', attempts = 1 }
";

fn store(fields: &str, call: &str) -> String {
    format!("{BASE}[dataset.db]\n{fields}\n[call.db]\nfrom = 'api'\nto = 'db'\ntimeout = '500ms'\n{call}\n")
}

/// The need of the first row of capacity for a part.
fn need(brief: &str, part: &str) -> f64 {
    let report = json(&["derive", "--only", "capacity"], brief);
    let rows = report["capacity"]["rows"].as_array().unwrap();
    rows.iter().find(|row| row["entity"] == part).unwrap_or_else(|| panic!("{report:#}"))["need"].as_f64().unwrap()
}

#[test]
fn a_message_that_expires_behind_a_peak_is_a_lost_write() {
    // 100/s x 1 h wait, and take another hour.
    let kept_for = |age: &str| {
        let brief = JOBS.replace("mix.write", "burst = { ratio = 1, length = '1h' }, mix.write");
        brief.replace("producer", &format!("max_age = '{age}', producer"))
    };
    let loss = |age| promise(&kept_for(age), "no-loss/dataset.db").0;
    assert_eq!([loss("50min"), loss("70min")], ["broken", "kept"]);
    let grade = |brief: &str| finding(brief, "OVL-02/service.worker").unwrap().0;
    assert_eq!([grade(&kept_for("70min")), grade(JOBS)], ["warn", "error"]);
}

#[test]
fn bulk_work_reaches_the_store_at_the_rate_of_the_consumers() {
    let brief = JOBS.replace("'100/s'", "'900/s'");
    let with_bulk = brief.replace("producer", "bulk.messages = 5000000, producer");
    assert_eq!([need(&brief, "dataset.db"), need(&with_bulk, "dataset.db")], [200.0, 900.0]);
}

#[test]
fn a_wave_of_reconnects_reaches_the_store() {
    let wave = |spread: &str| {
        let clients = "[service.apps]\nexternal = true\n[call.connect]\nfrom = 'apps'\nto = 'api'\nclients = 60000\n";
        let brief = store("product = 'mysql'\ncapacity = '700/s'", "attempts = 1");
        finding(&format!("{brief}{clients}reconnect_spread = '{spread}'\n"), "RTY-11/call.connect")
    };
    assert!(wave("1min").unwrap().1.contains("connect at 1000/s, but db has room for 400/s"));
    assert_eq!(wave("3min"), None);
}

#[test]
fn retries_count_against_the_nodes_of_a_store_and_only_for_their_own_share() {
    let retried = "attempts = 3\nretry_budget.kind = 'none'\nidempotency.mode = 'natural'";
    let nodes = store("product = 'bigtable'\nnode_capacity = '200/s'\npartitioning.nodes = 3", retried);
    assert_ne!(finding(&nodes, "RTY-04/call.db").unwrap().0, "open");
    let other = "[call.other]\nfrom = 'api'\nto = 'db'\ntimeout = '500ms'\nattempts = 1\n";
    let shared = store("product = 'dynamodb'\ncapacity = '1500/s'", retried) + other;
    assert!(finding(&shared, "RTY-04/call.db").unwrap().1.contains("multiply the load by 2 "));
}

#[test]
fn pools_count_against_descriptors_and_a_rollout_can_decide() {
    let pooled = |size: u32| {
        store("product = 'postgresql'\ncapacity = '900/s'\nmax_connections = 100", &format!("max_concurrency = {size}"))
    };
    assert!(promise(&pooled(15), PEAK).1.contains("update.surge"));
    assert!(!promise(&pooled(10), PEAK).1.contains("update.surge"));
    let proxy = |files: u32| {
        let limit =
            format!("[limit.files]\nservice = 'proxy'\nkind = 'descriptors'\nscope = 'instance'\nlimit = {files}\n");
        let call = "[call.proxy]\nfrom = 'api'\nto = 'proxy'\nmax_concurrency = 200\n";
        finding(&format!("{BASE}[service.proxy]\nreplicas = 1\n{limit}{call}"), "OVL-09/limit.files").is_some()
    };
    assert_eq!([proxy(1024), proxy(4096)], [true, false]);
}

#[test]
fn responses_count_against_the_network_of_each_instance() {
    // 300/s x 1 MB on 6 instances are 400 Mbit/s each.
    let state = |nic: &str| {
        let brief = BASE.replace("deadline", "resp_bytes.p50 = '1 MB', deadline");
        promise(&format!("{brief}[topology]\nnode_capacity.nic = '{nic}'\n"), PEAK).0
    };
    assert_ne!(state("300 Mbit/s"), "kept");
    assert_eq!(state("500 Mbit/s"), "kept");
}

#[test]
fn a_stated_number_of_reads_counts_in_a_workload_of_writes() {
    let brief = store("product = 'mysql'\noperation.get.kind = 'read'", "operations = ['db.get']\nper_request = 2");
    assert_eq!(need(&brief.replace("read = 0.8, write = 0.2", "write = 1.0"), "dataset.db"), 600.0);
}

#[test]
fn regions_with_a_shared_fate_are_lost_together() {
    let brief = "schema = 6\nregion = { a.zones = ['x'], b.zones = ['x'], c.zones = ['x'] }\n\
        failure.f = { mode = 'region_loss', stance = 'tolerate_degraded' }\n\
        dataset.db = { product = 'etcd', replication = { voters = 3, placement = ['a/x', 'b/x', 'c/x'] } }\n";
    let shared = format!("{brief}topology.shared_fate = [{{ zones = ['a/x', 'c/x'], cause = 'one cable' }}]\n");
    assert_eq!([promise(brief, TOLERATES).0, promise(&shared, TOLERATES).0], ["kept", "broken"]);
}

#[test]
fn a_peak_far_above_a_limit_puts_the_inputs_in_doubt() {
    let first_limit = |capacity: &str| {
        json(&["derive", "--only", "capacity"], &BASE.replace("1500/s", capacity))["capacity"]["first_limit"]
            .to_string()
    };
    assert!(first_limit("90/s").contains("probably wrong: check workload.web.rate_peak, service.api.capacity"));
    assert!(!first_limit("110/s").contains("probably wrong"));
}

#[test]
fn a_single_replica_stops_with_its_zone_whatever_its_scheme_is() {
    for product in ["rabbitmq", "mongodb", "postgresql"] {
        let brief = store(&format!("product = '{product}'\nreplication = {{ n = 1, placement = ['eu/a'] }}"), "");
        let (state, evidence) = promise(&format!("{brief}{ZONE}"), TOLERATES);
        assert!(state == "broken" && evidence.contains("no replica of db is left"), "{product}: {evidence}");
    }
}
