//! Rows and promises of ordinary systems that are easy to get wrong.

use super::{json, promise};
use crate::support::sweep::sample;

/// One region serves all clients, and another stands by.
const STANDBY: &str = "schema = 6
region.east.zones = ['a', 'b', 'c']
region.west.zones = ['a', 'b', 'c']
workload.web = { entry_service = 'api', rate_peak = '900/s', deadline = '5s', client_regions.east = 1.0 }
service.api = { replicas = 6, placement = ['east/*', 'west/*'], capacity = '4000/s', service_time.mean = '30ms' }
limit.threads = { service = 'api', kind = 'threads', limit = 100, scope = 'instance' }
dataset.db = { product = 'aurora', replication = { n = 3, placement = ['east/a', 'east/b', 'west/a'], leader_home = 'east/a' } }
call.query = { from = 'api', to = 'db', timeout = '1s', attempts = 1 }
";

/// A web application with a cache, and jobs that call a provider.
const JOBS: &str = "schema = 6
region.eu.zones = ['a', 'b', 'c']
workload.web = { entry_service = 'app', rate_peak = '400/s', mix = { read = 0.8, write = 0.2 }, deadline = '10s' }
service.app = { replicas = 6, placement = ['eu/*'], capacity = '1200/s', service_time.mean = '80ms' }
limit.app = { service = 'app', kind = 'threads', limit = 16, scope = 'instance' }
service.worker = { replicas = 2, placement = ['eu/a', 'eu/b'], service_time.mean = '400ms' }
limit.worker = { service = 'worker', kind = 'threads', limit = 10, scope = 'instance' }
service.mail.external = true
dataset.db = { product = 'mongodb', replication = { voters = 3, placement = ['eu/a', 'eu/b', 'eu/c'] } }
cache.rows = { on = 'app', store = 'db', hit_ratio = 0.85, ttl = '5min' }
queue.jobs = { on = 'worker', kind = 'broker_queue', consumers = 20 }
call.query = { from = 'app', to = 'db', timeout = '5s', attempts = 1 }
call.enqueue = { from = 'app', to = 'jobs', per_request = 0.1, timeout = '2s', attempts = 1 }
call.send = { from = 'worker', to = 'mail', timeout = '10s', attempts = 1 }
";

/// The row of a failure on a part or a place, as what users see, why, and what happens to the data.
#[track_caller]
fn row(brief: &str, part: &str, failure: &str) -> String {
    let checked = json(&["check", "--all", "--design"], brief);
    let rows = checked["failures"].as_array().unwrap();
    let fits = |row: &&serde_json::Value| {
        row["parts"].as_array().unwrap().iter().any(|own| own == part) && row["if"].to_string().contains(failure)
    };
    let found = rows.iter().find(fits).unwrap_or_else(|| panic!("no {part} {failure} in {rows:#?}"));
    ["users", "because", "data"].map(|key| found[key].as_str().unwrap_or("")).join(" | ")
}

#[test]
fn clients_notice_only_the_places_of_their_region() {
    assert_eq!(row(STANDBY, "region.west", "fails"), "no errors |  | no loss");
    assert_eq!(row(STANDBY, "zone.east/c", "fails"), "33% of the requests fail until traffic moves |  | no loss");
    let split = STANDBY.replace("client_regions.east = 1.0", "client_regions = { east = 0.8, west = 0.2 }");
    assert!(row(&split, "region.west", "fails").starts_with("20% of the requests fail until traffic moves"));
}

#[test]
fn a_hosted_store_fails_over_only_with_the_zone_of_its_leader() {
    assert!(row(STANDBY, "zone.east/a", "fails").starts_with("reads and writes of db typically resume"));
    for zone in ["zone.east/b", "zone.west/a"] {
        assert!(!row(STANDBY, zone, "fails").contains("db"), "{zone}");
    }
}

#[test]
fn any_zone_may_have_a_leader_whose_home_is_not_stated() {
    for zone in ["zone.eu/a", "zone.eu/b", "zone.eu/c"] {
        let row = row(JOBS, zone, "fails");
        assert!(row.starts_with("if db has a leader there, reads and writes resume after"), "{row}");
        assert!(row.contains("; 33% of the requests fail until traffic moves"), "{row}");
    }
}

#[test]
fn threads_are_not_blamed_for_a_store_that_is_gone() {
    let row = row(STANDBY, "region.east", "fails");
    assert!(row.starts_with("all requests fail") && !row.contains("threads"), "{row}");
}

#[test]
fn no_call_is_said_to_wait_longer_than_its_timeout() {
    let row = row(JOBS, "queue.jobs", "hangs");
    // 40/s x 2 s + 400/s x 80 ms is 112, and the wait for a processor adds a little.
    assert!(
        row.contains("40 calls/s to jobs wait 2s each; with its other work, app needs 113 threads and has 96"),
        "{row}"
    );
}

#[test]
fn a_row_says_what_changes_after_the_first_moments() {
    let down = row(JOBS, "dataset.db", "is down");
    assert!(
        down.starts_with("32% of the requests fail; more fail as the entries of rows expire within 5min"),
        "{down}"
    );
    let guarded = STANDBY.replace("timeout = '1s'", "timeout = '15s', breaker = { kind = 'rate', fail_rate = 0.5 }");
    let hangs = row(&guarded, "dataset.db", "hangs");
    assert!(hangs.contains("a breaker fails calls to db at once"), "{hangs}");
}

#[test]
fn the_threads_of_a_consumer_lose_no_message() {
    // 40 messages/s keep 16 of 20 threads busy.
    let (_, evidence) = promise(JOBS, "peak/workload.web");
    assert!(evidence.contains("the quota of mail is assumed to allow 40/s"), "{evidence}");
}

#[test]
fn a_measured_capacity_of_consumers_outranks_the_time_of_their_calls() {
    let brief = "schema = 6
        workload.web = { entry_service = 'api', rate_peak = '5000/s' }
        service.api.capacity = '12000/s'
        service.worker.capacity = '6600/s'
        dataset.db = { product = 'mongodb', capacity = '10000/s', latency.p50 = '5ms' }
        queue.events = { on = 'worker', kind = 'broker_log', consumers = 6 }
        call.publish = { from = 'api', to = 'events' }
        call.save = { from = 'worker', to = 'db' }\n";
    assert_eq!(promise(brief, "peak/workload.web").0, "kept");
    let singly = brief.replace("consumers = 6", "consumers = 6, batch = 1");
    assert_eq!(promise(&singly, "peak/workload.web").0, "broken");
    // The backlog at the peak has one row, and is no effect of other failures.
    assert_eq!(row(&singly, "service.api", "an instance"), row(brief, "service.api", "an instance"));
}

#[test]
fn a_failover_that_only_an_rto_accepts_is_named() {
    let brief = JOBS.replace("'mongodb',", "'mongodb', rto = '1min',").replace("consumers = 20", "consumers = 40")
        + "failure.node = { mode = 'node_loss', stance = 'tolerate_transparent', scope = ['dataset.db'] }\n";
    let (state, evidence) = promise(&brief, "survives/failure.node");
    assert!(
        state == "kept" && evidence.ends_with("a failover of db takes up to 28s, which its RTO allows"),
        "{state} {evidence}"
    );
}

#[test]
fn an_asynchronous_leader_loses_writes_in_any_zone() {
    let brief = JOBS.replace(
        "'mongodb', replication = { voters = 3,",
        "'patroni', replication = { scheme = 'single_leader_async', n = 3, failover.mode = 'auto',",
    );
    for failure in sample(["fails", "is cut off"], 1) {
        let loss = |zone: &str| {
            let row = row(&brief, zone, failure);
            row.split(['|', ';']).find(|clause| clause.contains("db loses")).map(str::to_owned)
        };
        assert!(loss("zone.eu/a").is_some(), "{failure}");
        assert_eq!(loss("zone.eu/c"), loss("zone.eu/a"));
    }
}

#[test]
fn deliveries_that_end_before_an_outage_break_its_tolerance() {
    let brief = |dlq: bool| {
        JOBS.replace("consumers = 20", &format!("consumers = 20, max_receives = 5, visibility = '1min', dlq = {dlq}"))
            + "failure.mail = { mode = 'dep_down', scope = ['service.mail'], stance = 'tolerate_transparent', duration.p99 = '2h' }\n"
    };
    let (state, evidence) = promise(&brief(false), "survives/failure.mail");
    assert!(state == "broken" && evidence.contains("jobs drops messages after 5min"), "{state} {evidence}");
    assert_eq!(promise(&brief(true), "survives/failure.mail").0, "kept");
    assert!(row(&brief(false), "service.mail", "is down").ends_with("is deleted after 5 deliveries"));
    assert!(
        row(&brief(true), "service.mail", "is down")
            .ends_with("goes to the dead-letter queue after 5 deliveries (about 5min, longer behind a backlog)")
    );
}

#[test]
fn workloads_with_one_entry_stay_on_the_larger_side_of_a_cut_between_zones() {
    let brief = "schema = 6
        region.eu.zones = ['a', 'b', 'c']
        workload.browse = { entry_service = 'web', rate_peak = '450/s' }
        workload.checkout = { entry_service = 'web', rate_peak = '50/s' }
        service.web = { replicas = 3, placement = ['eu/*'], capacity = '3000/s' }
        dataset.catalog = { product = 'mysql', replication = { scheme = 'none', placement = ['eu/a'] } }
        dataset.orders = { product = 'mongodb', replication = { voters = 3, placement = ['eu/*'] } }
        call.list = { from = 'web', to = 'catalog', workloads = ['browse'] }
        call.save = { from = 'web', to = 'orders', workloads = ['checkout'] }\n";
    let row = row(brief, "zone.eu/a", "is cut off");
    assert!(row.starts_with("all requests of browse fail") && row.contains("catalog is cut off"), "{row}");
}

#[test]
fn a_full_pool_fails_only_the_requests_that_use_it() {
    let brief =
        JOBS.replace("limit = 16", "limit = 200").replace("timeout = '5s'", "timeout = '3s', max_concurrency = 10");
    // The writes, and 15% of the reads.
    assert!(row(&brief, "dataset.db", "hangs").starts_with("32% of the requests fail"));
}

#[test]
fn a_timeout_covers_the_time_of_a_parallel_call() {
    let brief = |parallel: bool| {
        format!(
            "schema = 6
            workload.web = {{ entry_service = 'api', rate_peak = '10/s' }}
            service.api.replicas = 2
            service.payments.latency.p50 = '400ms'
            dataset.db.product = 'postgresql'
            call.pay = {{ from = 'api', to = 'payments', parallel = {parallel} }}
            call.save = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1, parallel = {parallel} }}\n"
        )
    };
    assert!(row(&brief(true), "dataset.db", "hangs").starts_with("all requests fail after 1s"));
    assert!(row(&brief(false), "dataset.db", "hangs").starts_with("all requests fail after 1.4s"));
}

#[test]
fn a_call_with_one_attempt_fails_at_a_lost_instance_until_traffic_moves() {
    let chain = |upper: &str, lower: &str| {
        let service = |id| format!("service.{id} = {{ replicas = 3, placement = ['eu/*'], capacity = '900/s' }}\n");
        format!(
            "schema = 6\nregion.eu.zones = ['a', 'b', 'c']\nworkload.web = {{ entry_service = 'a', rate_peak = '50/s' }}\n{}\
             call.ab = {{ from = 'a', to = 'b', timeout = '1s', {upper} }}\n\
             call.bc = {{ from = 'b', to = 'c', timeout = '200ms', {lower} }}",
            ["a", "b", "c"].map(service).concat()
        )
    };
    let (once, twice) = ("attempts = 1", "attempts = 2");
    // Each exposed hop keeps two thirds: 1 - (2/3)^n.
    for (upper, lower, in_zone, is_c_exposed) in [
        (once, once, "70%", true),
        (once, twice, "56%", false),
        (twice, once, "33%", false),
        (once, "attempts = 1, per_request = 0.5", "63%", true),
        (once, "attempts = 1, fallback = 'default'", "56%", false),
    ] {
        let brief = chain(upper, lower);
        let zone = row(&brief, "zone.eu/a", "zone fails");
        assert!(zone.starts_with(&format!("{in_zone} of the requests fail until traffic moves")), "{lower}: {zone}");
        let seen = |service| row(&brief, service, "an instance of");
        assert!(seen("service.a").starts_with("errors only until traffic moves"), "{}", seen("service.a"));
        assert_eq!(seen("service.c").starts_with("no errors"), !is_c_exposed, "{lower}: {}", seen("service.c"));
    }
}
