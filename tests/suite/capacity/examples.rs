//! Ordinary systems, with the figures that a reviewer calculates for them.

use super::{changed, find, findings, has_finding, has_row, row, table};
use crate::served::{json, promise};

const PROFILES: &str = include_str!("../../data/failures/profiles.brief.toml");
const INVOICING: &str = include_str!("../../data/failures/invoicing.brief.toml");
const ANALYTICS: &str = include_str!("../../data/failures/analytics.brief.toml");
const WORKERS: &str = include_str!("../../data/capacity/workers.brief.toml");
const ARBITER: &str = include_str!("../../data/capacity/arbiter.brief.toml");
const SEARCH: &str = include_str!("../../data/capacity/search.brief.toml");

#[test]
fn two_data_centres_are_each_sized_for_the_whole_peak() {
    let t = table(PROFILES);
    has_row(&t, "gateway, each region: needs 20,000/s", "open", "without region east");
    has_row(&t, "profile-api, each instance: needs 3,340/s", "open", "6 of 12 instances share 20,000/s");
    has_row(&t, "cassandra, each node: needs 7,340/s", "open", "(16,000 reads x 2 + 4,000 writes x 3) / 6 nodes");
    has_row(&t, "cassandra, data of each node: needs 1.5 TB", "open", "3 TB x 6 replicas = 18 TB, on 12 nodes");
    has_row(&t, "link between regions: needs 8 MB/s", "open", "4,000 writes/s x 2 kB");
    assert_eq!(
        ["gateway", "profile-api", "cassandra, each"].map(|part| row(&t, part)["usual"].as_f64().unwrap()),
        [10_000.0, 1667.0, 4667.0]
    );
    assert!(t["first_limit"].is_null(), "nothing is stated that could run out");
}

#[test]
fn an_open_promise_states_its_condition_and_is_kept_once_that_is_stated() {
    let (state, evidence) = promise(PROFILES, "survives/failure.data-centre");
    let condition = "holds if each region of gateway handles 20,000/s, each instance of profile-api handles 3,340/s and each node of cassandra handles 7,340/s";
    assert!(state == "open" && evidence.starts_with(condition), "{evidence}");
    assert!(evidence.contains("service.profile-api.instance_capacity"), "the field has the unit of the condition");
    let stated = changed(PROFILES, "[service.gateway]", "[service.gateway]\ncapacity = '50000/s'");
    let stated = changed(&stated, "replicas = 12", "replicas = 12\ninstance_capacity = '4000/s'");
    let with_nodes = |rate: &str| changed(&stated, "size =", &format!("node_capacity = '{rate}'\nsize ="));
    let states = ["7400/s", "7300/s"].map(|rate| promise(&with_nodes(rate), "survives/failure.data-centre").0);
    assert_eq!(states, ["kept", "broken"]);
}

#[test]
fn threads_limit_the_time_of_a_request_and_pools_add_up() {
    let t = table(INVOICING);
    has_row(
        &t,
        "rails, each instance: needs 38/s",
        "open",
        "4 of 6 instances share 150/s; 10 threads allow at most 260ms",
    );
    has_row(&t, "sidekiq, each instance: needs 3/s", "open", "at most 3.3s a message");
    has_row(&t, "postgres, connections: needs 80, has 400", "enough", "6 x 10 + 2 x 10");
    has_row(&t, "stripe, calls: needs 6/s", "open", "3/s from rails + 3/s from sidekiq");
    assert!(t["first_limit"].as_str().unwrap().contains("postgres runs out of connections first, at 5 times"));
    let scaled = changed(INVOICING, "replicas = 6", "replicas = 6\nmax_replicas = 40");
    has_finding(&scaled, "error SIZ-02 the callers of postgres can open 420 connections, but it accepts 400");
    assert_eq!(promise(&scaled, "peak/workload.customers").0, "broken");
}

#[test]
fn a_stream_is_sized_by_its_hot_partition_and_its_retention() {
    let t = table(ANALYTICS);
    has_row(&t, "collector, each instance: needs 7,150/s", "open", "7 of 8 instances");
    has_row(&t, "ingester, busiest instance: needs 18,400/s", "open", "10,000/s of one key + 5 x 40,000/s / 24");
    has_row(&t, "kafka, busiest partition: needs 11,700/s", "risk", "5.6 times the mean");
    has_row(&t, "kafka, data of each node: needs 3.89 TB", "open", "x 3d x 3 replicas = 11.7 TB");
    has_row(&t, "kafka, writes of each node: needs 50 MB/s", "open", "50 MB/s x 3 replicas / 3 nodes");
    has_row(&t, "kafka, backlog after 1h: needs 54 million", "enough", "drains in 26min");
    has_row(&t, "kafka, time to fill a batch: 5s", "enough", "10,000 messages / 2,000/s");
    has_row(&t, "clickhouse, data of each node: needs 512 TB", "open", "15,000/s x 1 kB = 1.3 TB a day, x 395d");
    has_finding(ANALYTICS, "warn SIZ-03 the busiest partition of kafka");
    let measured = changed(ANALYTICS, "replicas = 6", "replicas = 6\ninstance_capacity = '20000/s'");
    assert!(findings(&measured).iter().all(|own| !own.contains(" SIZ-")), "a stated capacity ends the risk");
}

#[test]
fn slow_jobs_hold_all_workers() {
    let t = table(WORKERS);
    has_row(
        &t,
        "worker, threads of each instance: needs 4, has 8",
        "enough",
        "3.33/s x 2s = 6.67 busy, of 16 on 2 instances",
    );
    has_row(&t, "redis, wait after a burst: 125s (target 10s)", "short", "100 messages x 30s / 24 workers");
    has_row(&t, "redis, data lost in a restore: 5min", "open", "1,000 writes");
    let failures = json(&["check", "--all"], WORKERS)["failures"].to_string();
    assert!(failures.contains("after 36s no worker is free"), "{failures}");
}

#[test]
fn a_disk_and_an_oplog_have_a_date() {
    let t = table(ARBITER);
    has_row(&t, "mongo, data of each node: needs 1.5 TB, has 2 TB", "enough", "60 GB a month; full in 8 months");
    has_row(
        &t,
        "mongo, replication log: needs 75 GB, has 50 GB",
        "short",
        "takes 10.4h; it holds 6.94h of writes (50 GB / 2 MB/s)",
    );
    has_row(&t, "mongo, data lost in a failover: 2s (RPO 1min)", "enough", "2s x 2,000 writes/s");
    assert!(t["first_limit"].as_str().unwrap().starts_with("mongo fills its disk in 8 months."));
}

#[test]
fn change_capture_has_little_to_spare() {
    let t = table(SEARCH);
    has_row(
        &t,
        "indexer, busiest instance: needs 134/s, has 150/s",
        "enough",
        "all instances together run at 67%; with more instances, 6 partitions allow 900/s",
    );
    has_row(&t, "postgres, replication log", "risk", "in 20h (200 GB free / 10 GB/h)");
    has_row(
        &t,
        "changes, wait after a burst: 74.1min (target 10s)",
        "short",
        "drains in 2.78h with 200/s to spare, but in 11.1h at the busiest instance",
    );
    has_row(&t, "search, time to rebuild: 55.6h (limit 3d)", "enough", "40 million items / 200/s");
    assert_eq!(promise(SEARCH, "objective/slo.fresh").0, "open");
    assert!(find(&table(&changed(SEARCH, "bulk.messages = 2000000", "")), "changes, wait").is_none());
}

#[test]
fn a_stated_growth_gives_the_first_limit_a_date() {
    let brief = "schema = 6\nworkload.web = { entry_service = 'api', rate_peak = '500/s', growth = '100%/y' }\n\
                 service.api = { replicas = 4, instance_capacity = '500/s', datasets = ['db'] }\n\
                 dataset.db = { util_peak = 0.1, size = '100 GB', disk = '1 TB', growth = 'GROWTH' }\n";
    let first = |growth| table(&brief.replace("GROWTH", growth))["first_limit"].take();
    assert_eq!(
        first("10 GB/month"),
        "api runs out of capacity first, at 4 times today's peak: in 24 months at a growth of 100% a year."
    );
    assert_eq!(first("100 GB/month"), "db fills its disk in 9 months.");
}
