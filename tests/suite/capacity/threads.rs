//! Threads and pools: on the instances that run, for the time that is known, and in a degraded mode.

use super::{changed, has_finding, has_row, row, table};
use crate::served::promise;

const POOLED: &str = "schema = 6
region.eu.zones = ['a', 'b', 'c']
workload.web = { entry_service = 'api', rate_peak = '3600/s', mix.read = 1.0 }
failure.f = { mode = 'zone_loss', stance = 'tolerate_degraded' }
service.api = { replicas = 12, placement = ['eu/*'], instance_capacity = '1000/s' }
service.proxy = { replicas = 2, placement = ['eu/a', 'eu/b'], instance_capacity = '20000/s' }
dataset.db = { product = 'rds_multi_az', capacity = '50000/s', service_time.mean = '20ms', replication.placement = ['eu/a', 'eu/b'] }
call.outer = { from = 'api', to = 'proxy', max_concurrency = 20 }
call.inner = { from = 'proxy', to = 'db', max_concurrency = 50 }
";

#[test]
fn a_degraded_service_is_sized_for_its_usual_load_and_has_to_answer_some() {
    let limit = "limit.t = { service = 'proxy', kind = 'threads', scope = 'instance', limit = 50 }\n";
    let by_threads = changed(POOLED, ", max_concurrency = 50", "") + limit;
    for mode in ["zone_loss", "node_loss"] {
        let brief = changed(POOLED, "zone_loss", mode);
        has_row(&table(&brief), "proxy, each pool for db: needs 72, has 50", "short", "3,600/s x 20ms = 72 busy");
        let (state, evidence) = promise(&brief, "survives/failure.f");
        assert!(state == "broken" && evidence.contains("need 72 connections"), "{mode}: {state}: {evidence}");
        assert_eq!(promise(&changed(&brief, "= 50 }", "= 100 }"), "survives/failure.f").0, "kept", "{mode}");
        assert_eq!(row(&table(&changed(&by_threads, "zone_loss", mode)), "proxy, threads")["verdict"], "short");
    }
}

const SCALED: &str = "schema = 6
workload.web = { entry_service = 'api', rate_peak = '1200/s', mix.read = 1.0 }
service.api = { replicas = 12, max_replicas = 30, instance_capacity = '200/s' }
dataset.db = { capacity = '50000/s', service_time.mean = '20ms' }
call.query = { from = 'api', to = 'db', per_request = 3, max_concurrency = 4 }
";

#[test]
fn a_pool_is_sized_on_the_instances_that_the_utilisation_starts() {
    // At 50% the autoscaler starts none; at 100% it runs 1,200 / (0.7 x 100) = 18.
    for (capacity, start, instances) in [("200/s", "needs 6, has 4", 12), ("100/s", "needs 4, has 4", 18)] {
        let brief = changed(SCALED, "'200/s'", &format!("'{capacity}'"));
        let found = row(&table(&brief), &format!("api, each pool for db: {start}")).clone();
        assert!(found["because"].as_str().unwrap().contains(&format!("on {instances} instances")), "{found:#}");
    }
    assert_eq!(promise(SCALED, "peak/workload.web").0, "broken");
    // A pool of 7 is full at 58% utilisation, before the autoscaler acts. One of 12 lasts until all 30 instances run.
    let runs_out = |pool: u32| {
        row(&table(&changed(SCALED, "= 4 }", &format!("= {pool} }}"))), "api, each pool")["runs_out_at"].as_f64()
    };
    assert_eq!([7, 12].map(runs_out), [Some(1.17), Some(5.0)]);
}

#[test]
fn a_measured_use_is_that_of_the_instances_that_run() {
    let brief = changed(SCALED, "= 4 }", "= 40 }")
        + "limit.sockets = { service = 'api', kind = 'connections', scope = 'instance', limit = 40000, peak_use = 20000, grows_with = 'load' }\n";
    assert_eq!(row(&table(&brief), "api, connections")["verdict"], "enough");
    assert_eq!(promise(&brief, "peak/workload.web").0, "kept");
}

const WORKER: &str = "schema = 6
workload.events = { entry_service = 'api', rate_peak = '50/s', rate_avg = '35/s', mix.write = 1.0 }
service.api.capacity = '1000/s'
service.worker.replicas = 4
limit.slots = { service = 'worker', kind = 'threads', scope = 'instance', limit = 10 }
queue.jobs = { on = 'worker', kind = 'broker_queue', max_age = '2d', bulk = 600000 }
call.enqueue = { from = 'api', to = 'jobs' }
call.send = { from = 'worker', to = 'out' }
";

#[test]
fn the_time_of_its_calls_bounds_a_worker_whose_own_time_is_not_stated() {
    for callee in [
        "service.out = { external = true, capacity = '100/s', service_time.mean = 'TIME' }",
        "service.out = { external = true, capacity = '100/s', latency.p50 = 'TIME' }",
        "dataset.out = { capacity = '100/s', service_time.mean = 'TIME' }",
    ] {
        let with = |time| table(&format!("{WORKER}{}\n", callee.replace("TIME", time)));
        let (fits, slow) = (with("640ms"), with("2s"));
        has_row(&fits, "worker, threads of each instance: needs 8, has 10", "open", "only the time of its calls");
        let first = fits["first_limit"].as_str().unwrap();
        assert!(first.starts_with("worker runs out of threads first, at 1.2 times today's peak or sooner"), "{first}");
        has_row(
            &slow,
            "jobs, wait after a burst: 8.33h",
            "open",
            "never drains, because the threads of worker allow 20",
        );
    }
}

#[test]
fn one_thread_handles_a_whole_batch() {
    let timed = changed(WORKER, "worker.replicas = 4", "worker = { replicas = 4, service_time.mean = '2s' }");
    let brief = changed(&timed, "bulk = 600000", "batch = 10") + "service.out.external = true\n";
    has_row(&table(&brief), "worker, threads of each instance: needs 3, has 10", "enough", "5/s x 2s = 10 busy");
    let (_, evidence) = promise(&brief, "peak/workload.events");
    assert!(!evidence.contains("left over"), "{evidence}");
}

#[test]
fn the_quota_of_a_day_counts_the_bulk_work() {
    // (35/s x 1d + 600,000) x the share of the messages that make the call.
    for (service, share, need) in [("out", 1.0, "3.63"), ("out", 0.5, "1.82"), ("worker", 0.5, "1.82")] {
        let quota =
            format!("limit.day = {{ service = '{service}', kind = 'quota', scope = 'fleet', limit = '1600000/d' }}");
        let brief = changed(WORKER, "to = 'out'", &format!("to = 'out', per_request = {share}"))
            + &format!("service.out.external = true\n{quota}\n");
        let t = table(&brief);
        let found = row(&t, &format!("{service}, daily quota"));
        assert!(found["text"].as_str().unwrap().contains(&format!("needs {need} million")), "{found:#}");
        has_finding(&brief, "error OVL-09");
    }
}

#[test]
fn a_part_that_gets_messages_without_a_queue_has_to_carry_them_in_a_failure() {
    let brief = "schema = 6
        region.eu.zones = ['a', 'b', 'c']
        workload.chat = { entry_service = 'api', rate_peak = '2000/s' }
        failure.f = { mode = 'zone_loss', stance = 'tolerate_transparent' }
        service.api = { replicas = 3, placement = ['eu/*'], instance_capacity = '5000/s' }
        service.push = { replicas = 6, placement = ['eu/*'], instance_capacity = '5000/s' }
        call.deliver = { from = 'api', to = 'push', async = true }
        limit.sockets = { service = 'push', kind = 'connections', scope = 'instance', limit = LIMIT, peak_use = 30000, grows_with = 'load' }\n";
    let judged = |limit| promise(&brief.replace("LIMIT", limit), "survives/failure.f");
    assert_eq!(judged("44000"), ("open".into(), "push, connections of each instance: needs 45,000, has 44,000".into()));
    assert_eq!(judged("46000").0, "kept");
}

#[test]
fn a_fleet_that_has_scaled_out_loses_whole_instances() {
    let fleet =
        changed(SCALED, "replicas = 12, max_replicas = 30, instance_capacity = '200/s'", "@, max_replicas = 20");
    let sites = "sites = [{ place = 'eu/a', replicas = 2 }, { place = 'eu/b', replicas = 1 }]";
    for (least, mode, left, verdict) in [
        ("replicas = 2", "node_loss", 19, "enough"),
        ("replicas = 4, placement = ['eu/*']", "zone_loss", 13, "short"),
        (sites, "node_loss", 19, "enough"),
        (sites, "zone_loss", 6, "short"),
    ] {
        let brief = changed(&fleet, "@", least)
            + &format!(
                "region.eu.zones = ['a', 'b', 'c']\nfailure.f = {{ mode = '{mode}', stance = 'tolerate_transparent' }}"
            );
        has_row(
            &table(&brief),
            "api, each pool for db",
            verdict,
            &format!("72 busy, of {} on {left} instances", 4 * left),
        );
        assert_eq!(promise(&brief, "survives/failure.f").0 == "broken", verdict == "short", "{brief}");
    }
}

#[test]
fn threads_without_a_limit_are_spread_over_the_instances_that_run() {
    for most in ["max_replicas = 13", "max_replicas = 30", "max_replicas = 120"] {
        let in_turn = changed(SCALED, "per_request = 3", "per_request = 3, parallel = false");
        let brief = changed(&in_turn, "max_replicas = 30", &format!("{most}, service_time.mean = '40ms'"));
        has_row(&table(&brief), "api, threads", "open", "120 busy, on 12 instances");
    }
}

#[test]
fn a_degraded_mode_that_fails_nearly_all_requests_is_broken() {
    for guard in [
        "limit.t = { service = 'profile', kind = 'threads', scope = 'instance', limit = 200 }",
        "",
        "limiter.l = { on = 'profile', kind = 'token_bucket', scope = 'instance', limit = '900/s' }",
    ] {
        // Two fifths or more of the calls fail without a zone.
        for (rate, calls, state) in [(3600, 1, "kept"), (360, 10, "broken")] {
            let brief = format!(
                "schema = 6\nregion.eu.zones = ['a', 'b']\n{guard}
                 shed.s = {{ on = 'profile', kind = 'priority' }}
                 failure.f = {{ mode = 'zone_loss', stance = 'tolerate_degraded' }}
                 workload.web = {{ entry_service = 'api', rate_peak = '{rate}/s', mix.read = 1.0 }}
                 service.api = {{ replicas = 4, placement = ['eu/*'], capacity = '20000/s' }}
                 service.profile = {{ replicas = 4, placement = ['eu/*'], capacity = '4400/s', service_time.mean = '10ms' }}
                 call.get = {{ from = 'api', to = 'profile', per_request = {calls}, timeout = '2s', attempts = 1 }}"
            );
            let judged = promise(&brief, "survives/failure.f");
            assert_eq!(judged.0, state, "{guard}: {}", judged.1);
        }
    }
}

#[test]
fn threads_run_out_at_the_load_that_their_row_names() {
    for threads in [8, 16, 100] {
        let at = |per_s: f64| {
            let t = table(&format!(
                "schema = 6\nworkload.web = {{ entry_service = 'api', rate_peak = '{per_s}/s' }}
                 service.api = {{ replicas = 4, service_time.mean = '60ms' }}
                 limit.t = {{ service = 'api', kind = 'threads', scope = 'instance', limit = {threads} }}"
            ));
            super::row(&t, "api, threads").clone()
        };
        let limit = 100.0 * at(100.0)["runs_out_at"].as_f64().unwrap();
        assert_eq!([0.98, 1.02].map(|share| at(share * limit)["verdict"].take()), ["enough", "short"], "{threads}");
    }
}
