//! Threads for which requests and messages wait, against Little's law.

use super::limits::studied;
use super::{assert_near, during, mean, run};

/// `api` works for 20 ms and waits 80 ms for `db`, so each thread serves 10/s.
fn api(per_s: u32, instances: u32, limit: &str) -> String {
    format!(
        "workload.pages = {{ entry_service = 'api', rate_peak = '{per_s}/s', deadline = '5s' }}
         service.api = {{ replicas = {instances}, capacity = '90000/s', service_time.mean = '20ms' }}
         service.db = {{ capacity = '90000/s', service_time.mean = '80ms' }}
         call.web-db = {{ from = 'api', attempts = 1 }}
         limit.threads = {{ service = 'api', kind = 'threads', waits = true, {limit} }}"
    )
}

fn calls_to_db(changes: &str, fault: &str, seconds: std::ops::Range<usize>) -> f64 {
    during(&run(changes, fault).timeline.part("service.db").expect("a part").attempts, seconds)
}

#[test]
fn a_service_passes_on_no_more_than_its_threads_allow() {
    for (per_s, instances, limit, served) in [
        (80, 4, "scope = 'instance', limit = 1", 40.0),
        (80, 2, "scope = 'fleet', limit = 6", 60.0),
        (9000, 30, "scope = 'instance', limit = 20", 6000.0),
    ] {
        assert_near(calls_to_db(&api(per_s, instances, limit), "load,factor=1", 10..90), served, 0.05);
    }
}

#[test]
fn requests_wait_for_a_thread_and_are_not_rejected() {
    // Erlang B would reject 12% of them.
    assert_eq!(mean(&run(&api(80, 1, "limit = 10"), "load,factor=1"), |run| run.end_success), 1.0);
}

#[test]
fn a_callee_that_hangs_holds_each_thread_for_its_timeout() {
    assert_near(calls_to_db(&api(80, 1, "limit = 20"), "capacity:db,length=30s", 23..50), 20.0 / 1.02, 0.05);
}

#[test]
fn too_few_threads_are_named_and_raised() {
    let found = studied(&api(80, 1, "limit = 4"));
    assert!(
        found.scenarios[0].cause.starts_with("api can do 40 requests/s with its threads."),
        "{:?}",
        found.scenarios[0].cause
    );
    assert!(found.fixes[0].text.starts_with("limit.threads.limit = "), "{:?}", found.fixes);
}

#[test]
fn a_queue_is_drained_no_faster_than_the_threads_of_its_consumer_allow() {
    for (instances, threads, served) in [(2, 2, 40.0), (1, 6, 60.0), (3, 8, 80.0)] {
        let changes = format!(
            "service.worker = {{ replicas = {instances}, service_time.mean = '100ms' }}
             call.web-db = {{ to = 'worker', async = true, queue = 'jobs' }}
             queue.jobs = {{ on = 'worker', kind = 'broker_queue' }}
             service.db.capacity = '1000/s'
             call.worker-db = {{ from = 'worker', to = 'db', timeout = '1s', attempts = 1 }}
             limit.threads = {{ service = 'worker', kind = 'threads', scope = 'instance', limit = {threads} }}"
        );
        assert_near(calls_to_db(&changes, "load,factor=1", 10..90), served, 0.05);
    }
}
