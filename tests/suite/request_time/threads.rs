//! The document, threads, consumers, timeouts and the simulation take one time for a request.

use std::fmt::Write;

use super::facts::{NO_FAULT, simulated, threads};
use super::{assert_has, assert_near, capacity, document, finding};
use crate::served::{json, promise};

/// `api` has 10 ms of work, and makes so many calls to each of its providers.
fn calls(providers: u32, each: u32, latency: &str, is_parallel: bool) -> String {
    let mut brief = "schema = 7\nservice.api = { replicas = 1, service_time = '10ms' }\n".to_owned();
    for n in 0..providers {
        writeln!(brief, "service.fares{n} = {{ external = true, latency = {latency} }}").unwrap();
        writeln!(
            brief,
            "call.quote{n} = {{ from = 'api', to = 'fares{n}', per_request = {each}, parallel = {is_parallel}, timeout = '10s' }}"
        )
        .unwrap();
    }
    brief
}

fn with_requests(brief: &str, count: u32) -> String {
    format!("{brief}workload.search = {{ entry_service = 'api', rate_peak = '100/s', deadline = '20s' }}\n")
        + &threads("api", count)
}

const NARROW: &str = "{ p50 = '90ms', p99 = '150ms' }";
const WIDE: &str = "{ p50 = '10ms', p99 = '200ms' }";

/// Each design with its median time, ms, from a million draws of lognormal times.
fn designs() -> [(String, f64); 5] {
    [
        (calls(1, 6, NARROW, true), 128.0),
        (calls(6, 1, NARROW, true), 128.0),
        (calls(1, 6, NARROW, false), 561.0),
        (calls(1, 20, WIDE, false), 424.0),
        (calls(20, 1, WIDE, false), 424.0),
    ]
}

#[test]
fn threads_are_sized_with_the_time_that_the_document_gives() {
    for (design, median) in designs() {
        let brief = with_requests(&design, 200);
        let ms = 10.0 * capacity(&brief, "service.api", "threads")["need"].as_f64().unwrap();
        assert_near(&ms.into(), median, 0.04);
        assert_has(&document(&brief), &format!("A request of `search` takes about {} ms", (ms / 10.0).round() * 10.0));
    }
}

#[test]
fn threads_that_suffice_only_for_parallel_calls_leave_the_promise_open() {
    for (providers, each) in [(1, 6), (6, 1), (2, 3)] {
        let brief = |order: &str, count| {
            let design = calls(providers, each, NARROW, true).replace("parallel = true, ", order);
            let design = design.replace("replicas = 1", "replicas = 1, capacity = '900/s'");
            with_requests(&design.replace("external = true", "external = true, capacity = '9000/s'"), count)
        };
        // 13 threads are busy with parallel calls, and 55 with calls in turn.
        assert_eq!(promise(&brief("", 30), "peak/workload.search").0, "open");
        let row = capacity(&brief("", 30), "service.api", "threads");
        assert_eq!(row["waits_for"], "call.quote0.parallel");
        assert_has(row["because"].as_str().unwrap(), "if its calls run in turn, a request takes 550ms and 55 are busy");
        assert_eq!(promise(&brief("parallel = true, ", 30), "peak/workload.search").0, "kept");
        assert_eq!(promise(&brief("", 70), "peak/workload.search").0, "kept");
    }
}

#[test]
fn consumers_take_that_time_too() {
    for (design, median) in designs() {
        let queue = "queue.jobs = { on = 'api', kind = 'broker_queue', consumers = 10, rate_in = '1000/s' }";
        let brief = format!("{design}{queue}");
        // The time of a consumer includes its calls.
        assert_near(&capacity(&brief, "service.api", "workers")["need"], median - 10.0, 0.04);
        assert_near(&capacity(&brief, "service.api", "each instance")["has"], 10_000.0 / (median - 10.0), 0.04);
    }
}

#[test]
fn the_steps_add_up_to_the_time_of_a_request() {
    let steps = |design: &str| document(&with_requests(design, 200));
    assert_has(
        &steps(&calls(1, 6, NARROW, true)),
        "The time goes to `fares0` (120 ms for the slowest of 6 calls) and `api` (10 ms).",
    );
    // The other five calls run beside the first, and add only their tails.
    assert_has(&steps(&calls(6, 1, NARROW, true)), "to `fares0` (90 ms), slow responses (28 ms) and `api` (10 ms).");
    assert_has(&steps(&calls(1, 20, WIDE, false)), "slow responses (210 ms), `fares0` (20 x 10 ms = 200 ms) and `api`");
}

#[test]
fn a_rare_long_call_counts_with_its_share() {
    let brief = with_requests(&calls(1, 1, "{ p50 = '2s' }", false).replace("request = 1", "request = 0.1"), 200);
    assert_near(&capacity(&brief, "service.api", "threads")["need"], 21.0, 0.001);
    assert_has(
        &document(&brief),
        "takes about 210 ms on average. The time goes to `fares0` (2 s for 10% of the requests)",
    );
}

#[test]
fn threads_wait_for_the_slowest_of_many_parallel_calls_until_the_timeout() {
    let brief = with_requests(&calls(1, 40, "{ p50 = '200ms', p99 = '5s' }", true), 1000);
    // Half of the requests wait longer than the percentile 0.5^(1/40) of one call, which is 3.7 s.
    for brief in [brief.clone(), brief.replace("parallel = true, ", "")] {
        assert_near(&capacity(&brief, "service.api", "threads")["need"], 371.0, 0.02);
    }
    assert_near(&capacity(&brief.replace("'10s'", "'1s'"), "service.api", "threads")["need"], 101.0, 0.02);
}

#[test]
fn one_of_many_shards_makes_the_call_that_few_of_its_requests_make() {
    for (shards, each) in [(1, 20), (20, 1), (4, 5)] {
        let mut brief =
            with_requests(&calls(shards, each, "{}", true), 200).replace("external = true, latency = {}", "");
        brief += "service.disk.latency.p50 = '500ms'\n";
        for n in 0..shards {
            writeln!(brief, "call.miss{n} = {{ from = 'fares{n}', to = 'disk', per_request = 0.1 }}").unwrap();
        }
        // 1 - 0.9^20 = 88% of the requests wait 500 ms.
        assert_near(&capacity(&brief, "service.api", "threads")["need"], 44.9, 0.03);
    }
}

#[test]
fn a_hang_costs_one_timeout_unless_the_request_goes_on_without_the_call() {
    let row =
        |brief: String| json(&["check", "--all", "--design"], &with_requests(&brief, 200))["failures"].to_string();
    let design = calls(1, 6, NARROW, false).replace("'10s'", "'3s'");
    assert_has(&row(design.clone()), "wait 3s each");
    assert_has(&row(design.replace("timeout", "fallback = 'degrade', timeout")), "wait 18s each");
}

#[test]
fn round_trips_hold_threads_and_consumers() {
    let placed = |store: &str, source: &str| {
        format!(
            "schema = 7
            region = {{ near.zones = ['a'], far.zones = ['a'] }}
            topology.rtt = [{{ between = ['near/*', 'far/*'], p50 = '80ms' }}, {{ between = ['*', '*'], p50 = '2ms' }}]
            service.api = {{ replicas = 1, placement = ['near/a'] }}
            service.db = {{ placement = ['{store}/a'], latency.p50 = '1ms' }}
            call.query = {{ from = 'api', to = 'db', per_request = 10, parallel = false }}
            {source}\n"
        )
    };
    let queue = "queue.jobs = { on = 'api', kind = 'broker_queue', consumers = 10, rate_in = '100/s' }";
    for (store, ms) in [("far", 810.0), ("near", 30.0)] {
        let brief = with_requests(&placed(store, ""), 200);
        assert_near(&capacity(&brief, "service.api", "threads")["need"], ms / 10.0, 0.001);
        assert_has(&document(&brief), &format!("takes about {ms} ms"));
        assert_near(&capacity(&placed(store, queue), "service.api", "each instance")["has"], 10_000.0 / ms, 0.001);
    }
}

#[test]
fn a_planned_timeout_starts_from_the_p99_of_the_whole_callee() {
    let p99 = |design: String| {
        let front = "workload.pages = { entry_service = 'web', rate_peak = '10/s' }
            service.web.replicas = 2
            call.search = { from = 'web', to = 'api' }";
        let plan =
            json(&["plan", "--calls"], &(design.replace("'10ms' }\n", "{ p50 = '1ms', p99 = '1ms' } }\n") + front));
        let rows = plan["rows"].as_array().unwrap();
        rows.iter().find(|row| row["call"] == "search").unwrap()["p99_ms"].clone()
    };
    // Sampled; the p99 of the single calls would give 150 ms and 900 ms.
    assert_near(&p99(calls(1, 100, NARROW, true)), 204.0, 0.06);
    assert_near(&p99(calls(1, 6, NARROW, false)), 681.0, 0.06);
}

#[test]
fn the_simulation_holds_a_thread_for_each_call_in_turn() {
    for (providers, each) in [(1, 6), (6, 1), (2, 3)] {
        let success = |is_parallel, count| {
            simulated(&with_requests(&calls(providers, each, NARROW, is_parallel), count), NO_FAULT).end_success
        };
        // 100/s x 550 ms keep 55 threads busy.
        assert!(success(false, 62) > 0.99);
        assert!(success(false, 30) < 0.5);
        assert!(success(true, 30) > 0.99);
    }
}

#[test]
fn a_failed_call_in_turn_spares_the_later_ones() {
    let attempts = |is_parallel| {
        simulated(&with_requests(&calls(1, 6, NARROW, is_parallel), 200), "refuses:fares0").fault_attempts
    };
    assert_near(&(attempts(true) / attempts(false)).into(), 6.0, 0.15);
}

#[test]
fn the_threads_of_consumers_limit_what_a_job_sends_on() {
    let job = |worker: &str| {
        format!(
            "schema = 7
            workload.run = {{ entry_service = 'cron', rate_peak = '1000/s', rate_avg = '1/s', burst = {{ ratio = 1, length = '1min' }} }}
            service = {{ cron = {{}}, worker = {{ replicas = 10, service_time = '500ms' }}, provider = {{ external = true, capacity = '100/s' }} }}
            queue.tasks = {{ on = 'worker', kind = 'broker_queue' }}
            call.send = {{ from = 'cron', to = 'tasks' }}
            call.renew = {{ from = 'worker', to = 'provider', timeout = '5s', attempts = 1 }}
            {worker}"
        )
    };
    for worker in [
        "limit.threads = { service = 'worker', kind = 'threads', scope = 'instance', limit = 8 }",
        "limit.threads = { service = 'worker', kind = 'threads', scope = 'fleet', limit = 80 }",
        "limit.threads = { service = 'worker', kind = 'threads', scope = 'instance', limit = 8 }
        workload.live = { entry_service = 'worker', rate_peak = '5/s' }",
    ] {
        // 80 threads / 500 ms.
        assert_has(finding(&job(worker), "OVL-02").unwrap()["text"].as_str().unwrap(), "receives 160/s at the peak");
    }
    let found = finding(&job(&threads("worker", 8)), "OVL-02").unwrap();
    assert_has(found["fixes"][0]["text"].as_str().unwrap(), "pace the consumers of tasks to 90/s");
}
