//! Threads, pools, disks and brokers under load: each sentence names the cause, and the values that it uses.

use super::document;
use crate::examples::{assert_has, assert_lacks};
use crate::support::sweep::sample;

const RPO: &str = "rpo = \"0s\"";

fn with_threads(threads: u32, ms: u32, more: &str, changes: &[(&str, &str)]) -> String {
    let timed = format!("replicas = 6, service_time.mean = '{ms}ms'");
    let limit = format!(
        "[limit.threads]\nservice = 'tracker'\nkind = 'threads'\nscope = 'instance'\nlimit = {threads}\n{more}"
    );
    document(&[&[("replicas = 6", &*timed)], changes].concat(), &limit)
}

#[test]
fn requests_that_can_wait_for_a_thread_do_not_fail_by_chance() {
    for (threads, ms) in sample([(1, 3), (2, 7), (4, 17)], 1) {
        let rejecting = ["which fails them unless they can wait", "no free thread by chance is rejected"];
        assert_has(&with_threads(threads, ms, "", &[]), &rejecting);
        assert_lacks(&with_threads(threads, ms, "waits = true", &[]), &["is at its peak", "short", rejecting[1]]);
        assert_has(
            &with_threads(threads, 3 * ms, "waits = true", &[]),
            &[
                "`tracker` runs short of threads.** 800/s x",
                "low load) | **All requests wait longer and longer for a thread** (risk 2)",
            ],
        );
    }
}

#[test]
fn requests_queue_for_the_threads_that_a_lost_zone_leaves() {
    for (threads, ms) in sample([(1, 6), (2, 13), (8, 50)], 1) {
        let queue = ["wait longer and longer for a thread"];
        assert_has(&with_threads(threads, ms, "waits = true", &[]), &queue);
        assert_lacks(&with_threads(threads, ms, "waits = false", &[]), &queue);
    }
}

#[test]
fn the_wait_for_a_thread_holds_none() {
    let measured = [("placement = [\"eu/*\"]", "placement = [\"eu/*\"], instance_capacity = '160/s'")];
    assert_lacks(&with_threads(8, 50, "waits = true", &measured), &["is at its peak"]);
}

#[test]
fn a_pool_in_front_of_an_overloaded_store_is_no_cause() {
    for pool in [5, 40, 100] {
        let text =
            document(&[("timeout = \"300ms\"", &format!("max_concurrency = {pool}")), (RPO, "capacity = '500/s'")], "");
        assert_has(&text, &["`parcels` runs at 160% of its capacity"]);
        assert_lacks(&text, &["the pool has"]);
    }
}

#[test]
fn a_disk_that_may_be_too_small_is_an_open_question() {
    let sized = ("rate_peak", "rate_avg = '400/s', req_bytes.p50 = '1 kB', rate_peak");
    for product in ["postgresql", "mysql", "mariadb"] {
        let text = |stated| document(&[sized, ("postgresql", product), (RPO, stated)], "");
        assert_has(
            &text("retention = '100d'\ndisk = '500 GB'"),
            &["as large as a request? Then a node needs 864 GB of disk, and has 500 GB"],
        );
        assert_has(
            &text("retention = '100d'\ndisk = '500 GB'\nsize = '400 GB'"),
            &["its disk is full in 11 days", "its retention takes 864 GB"],
        );
        assert_lacks(&text("retention = '100d'\ndisk = '1 TB'\nsize = '400 GB'"), &["How fast does", "as a request?"]);
    }
}

#[test]
fn the_largest_key_can_fill_its_node() {
    for (shards, share, most) in [(8, 20, "2.4 TB"), (4, 20, "3.2 TB"), (8, 50, "4.5 TB")] {
        let skew = format!("skew = {{ kind = 'single_key', hot_share = '{share}%' }}, rate_peak");
        let text =
            document(&[("rate_peak", &skew), (RPO, &format!("size = '8 TB'\npartitioning.shards = {shards}"))], "");
        assert_has(&text, &[&format!("has {share}% of the data too, its node holds {most}")]);
    }
}

#[test]
fn a_cold_cache_loads_only_the_replicas_that_serve_reads() {
    for (path, most) in sample([("leader_local", 260), ("follower", 520), ("nearest", 780)], 1) {
        let changes = [(RPO, "node_capacity = '260/s'"), ("n = 3", &format!("n = 3\nread_path = '{path}'"))];
        let text = document(&changes, "[cache.recent]\non = 'tracker'\nstore = 'parcels'\nhit_ratio = '95%'");
        assert_has(&text, &[&format!("can handle only {most}/s")]);
    }
}

fn with_broker(product: &str, queue: &str, changes: &[(&str, &str)]) -> String {
    let more = format!(
        "[slo.up]\nworkload = 'scans'\nobjective = '99.9%'\n[dataset.jobs]\nproduct = '{product}'\n\
         [service.worker]\n[service.carrier]\nexternal = true\n[call.notify]\nfrom = 'worker'\nto = 'carrier'\n\
         [call.send]\nfrom = 'tracker'\nto = 'jobs'\ntimeout = '1s'\n\
         [queue.jobs]\non = 'worker'\ndelivery = 'at_least_once'\n{queue}"
    );
    document(changes, &more)
}

const BROKERS: [&str; 3] = ["kafka", "sqs", "rabbitmq"];

#[test]
fn no_request_waits_for_the_broker_behind_an_outbox() {
    const WAITING: [&str; 3] = ["`jobs` hangs", "`jobs` share this budget", "senders wait"];
    for product in BROKERS {
        let text = |protocol| {
            with_broker(
                product,
                &format!("[transaction.tracker]\nparticipants = ['parcels', 'jobs']\nprotocol = '{protocol}'"),
                &[],
            )
        };
        assert_has(&text("none"), &WAITING);
        assert_lacks(&text("outbox"), &WAITING);
        assert_lacks(&text("outbox"), &["to `jobs` are lost"]);
    }
}

#[test]
fn messages_wait_only_while_they_have_deliveries_left() {
    for product in BROKERS {
        assert_has(&with_broker(product, "max_receives = 5", &[]), &["are not processed"]);
        assert_lacks(&with_broker(product, "max_receives = 'unbounded'", &[]), &["are not processed"]);
    }
}

#[test]
fn a_service_that_only_reads_needs_no_outbox() {
    for product in BROKERS {
        assert_has(&with_broker(product, "", &[]), &["as with an outbox?"]);
        assert_lacks(
            &with_broker(product, "", &[("read = 0.75, write = 0.25", "read = 1.0")]),
            &["as with an outbox?"],
        );
    }
}

#[test]
fn an_overload_in_a_failure_does_not_point_at_a_stale_read() {
    let stated = "capacity = '500/s'\noperation.get = { kind = 'read', consistency = ['ryw'] }";
    let text =
        document(&[(RPO, stated), ("n = 3", "n = 3\nread_path = 'follower'"), ("_degraded", "_transparent")], "");
    assert_has(&text, &["1. **Sessions can read"]);
    let row = text.lines().find(|row| row.starts_with("| Survives")).unwrap();
    assert!(row.contains("Broken") && !row.contains("(risk 1") && !row.contains("(risks 1"), "{text}");
}

#[test]
fn a_lost_region_takes_only_the_writes_that_it_accepted() {
    for (east, lost) in [(50, "1,000"), (80, "1,600"), (30, "1,400")] {
        let brief = format!("schema = 6\nregion.east.zones = ['a']\nregion.west.zones = ['a']
             failure.region = {{ mode = 'region_loss', stance = 'tolerate_degraded' }}
             service.api = {{ replicas = 4, placement = ['east/*', 'west/*'] }}\ncall.save = {{ from = 'api', to = 'saves' }}
             [workload.players]\nentry_service = 'api'\nrate_peak = '1000/s'\nmix.write = 1.0
             client_regions = {{ east = '{east}%', west = '{}%' }}
             [dataset.saves]\nrpo = '1s'\n[dataset.saves.replication]\nscheme = 'multi_leader_lww'\nn = 2
             placement = ['east/a', 'west/a']\nasync_lag.p99 = '2s'", 100 - east);
        assert_has(&super::unabridged(&brief), &[&format!("= {lost} writes")]);
    }
}

#[test]
fn requests_that_a_cache_answers_wait_for_a_thread_too() {
    for (threads, hits) in [(32, 90), (40, 90), (20, 95)] {
        let brief = format!(
            "schema = 6
             workload.view = {{ entry_service = 'app', rate_peak = '1200/s', mix.read = 1.0 }}
             workload.book = {{ entry_service = 'app', rate_peak = '20/s', mix.write = 1.0 }}
             service.app = {{ replicas = 6, service_time.mean = '40ms' }}
             dataset.db.product = 'mysql'
             call.query = {{ from = 'app', to = 'db', timeout = '2s', attempts = 1 }}
             cache.rooms = {{ on = 'app', store = 'db', hit_ratio = '{hits}%' }}
             limit.threads = {{ service = 'app', kind = 'threads', scope = 'instance', limit = {threads}, waits = true }}"
        );
        assert_has(&super::unabridged(&brief), &["At the peak, all requests wait for a thread after"]);
    }
}

#[test]
fn a_lost_zone_counts_only_the_active_instances() {
    for (instances, each, share) in [(2, 300, "| Up to 50%"), (4, 150, "| Up to 50%"), (6, 100, "| 33%")] {
        let brief = |per_s: u32| {
            format!(
            "schema = 6
             region = {{ east.zones = 3, west.zones = 3 }}
             failure.zone = {{ mode = 'zone_loss', stance = 'tolerate_transparent' }}
             workload.web = {{ entry_service = 'api', rate_peak = '{per_s}/s' }}
             dataset.db.replication = {{ scheme = 'single_leader_async', n = 2, placement = ['east/a', 'west/a'] }}
             [service.api]
             instance_capacity = '{each}/s'
             sites = [{{ place = 'east/*', replicas = {instances} }}, {{ place = 'west/*', replicas = 1, standby = true }}]"
        )
        };
        assert_has(&super::unabridged(&brief(500)), &["Losing 1 of 3 zones"]);
        let text = super::unabridged(&brief(100));
        assert_has(&text, &[&format!("{share} of the requests fail until traffic moves")]);
        let drawn: usize =
            text.lines().filter(|line| line.starts_with('│')).map(|line| line.matches("api").count()).sum();
        assert_eq!(drawn, instances.min(3) + 1, "{text}");
    }
}

#[test]
fn every_call_waits_for_a_store_that_hangs_behind_a_pool() {
    for pool in [5, 10, 30] {
        let pooled = format!("attempts = 1, max_concurrency = {pool}");
        let text = with_threads(30, 5, "waits = true", &[("attempts = 1", &pooled)]);
        assert_has(
            &text,
            &[
                "800 calls/s to `parcels` wait 300 ms each",
                "a call without a stated mean or median takes almost no time",
            ],
        );
    }
}

#[test]
fn traffic_moves_before_the_other_zones_are_overloaded() {
    for each in [150, 170, 190] {
        let limiter =
            format!("[limiter.api]\non = 'tracker'\nkind = 'token_bucket'\nscope = 'instance'\nlimit = '{each}/s'");
        let text = document(&[], &limiter);
        assert_has(&text, &["33% of the requests fail until traffic moves; after that, "]);
    }
}
