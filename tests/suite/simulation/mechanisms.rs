//! Each mechanism of a brief, by a result that it alone explains.

use dsbench::simulation::{Scenario, Verdict};

use super::{assert_near, during, lasting, mean, run, simulated, with};

const OUTAGE: &str = "capacity:db";

fn attempts(scenario: &Scenario) -> f64 {
    mean(scenario, |run| run.fault_attempts)
}

#[test]
fn abandoned_work_and_one_retry_keep_the_system_down() {
    let scenario = run("", OUTAGE);
    assert_eq!(scenario.headline, "db hangs for 10s at 80 requests/s: the system does not recover (0 of 3 runs)");
    assert!(
        scenario.cause.ends_with("can do 100/s. Requests wait longer than the timeout of 1s, so each is sent twice."),
        "{}",
        scenario.cause
    );
    let (call, db) = (scenario.timeline.part("call.web-db").unwrap(), scenario.timeline.part("service.db").unwrap());
    assert_eq!((&call.attempts, &call.failures, db.capacity), (&db.attempts, &db.failures, Some(100.0)));
    assert_near(during(&db.load, 40..90), 80.0, 0.05);
    assert_near(db.queue[89] - db.queue[39], 50.0 * (160.0 - 100.0), 0.15);
}

#[test]
fn each_protection_lets_the_same_system_recover() {
    let queue = |field: &str| format!("queue.db = {{ on = \"db\", kind = \"in_memory\", {field} }}");
    for protection in [
        queue("bound = 50"),
        queue("bound = \"500ms\""),
        queue("max_age = \"500ms\""),
        queue("discipline = \"lifo\""),
        queue("discipline = \"adaptive_lifo\""),
        queue("discipline = \"codel\""),
        "call.web-db.cancel_propagation = true".to_owned(),
        "call.web-db.breaker = { kind = \"rate\", window = 20, min_calls = 20, open = \"15s\" }".to_owned(),
        "call.web-db.retry_budget = { kind = \"token_bucket\", tokens = 50, cost = 5 }".to_owned(),
        "call.web-db.max_retries = 3".to_owned(),
        "shed.db = { on = \"db\", kind = \"random\", threshold = 0.9 }".to_owned(),
        "shed.db = { on = \"db\", kind = \"expired_first\" }".to_owned(),
        "limiter.db = { on = \"db\", kind = \"adaptive_gradient\" }".to_owned(),
        "limiter.db = { on = \"db\", limit = 40 }".to_owned(),
        "limit.threads = { service = \"db\", kind = \"threads\", limit = 40 }".to_owned(),
    ] {
        let brief = with(&format!("workload.pages.rate_peak = \"60/s\"\n{protection}"));
        let scenario = simulated(&brief, OUTAGE, &lasting(90, 1));
        assert_eq!(scenario.verdict, Verdict::Recovers, "{protection}: {}", scenario.cause);
    }
    assert_eq!(run("workload.pages.rate_peak = \"60/s\"", OUTAGE).verdict, Verdict::DoesNotRecover);
}

#[test]
fn a_bound_counts_for_each_replica() {
    let scenario = run("service.db.replicas = 2\nqueue.db = { on = \"db\", kind = \"in_memory\", bound = 20 }", OUTAGE);
    assert_eq!(mean(&scenario, |run| run.peak_queue), 40.0);
}

#[test]
fn only_the_listed_failures_are_retried() {
    let amplification =
        |on: &str, fault| mean(&run(&format!("call.web-db.retry_on = [\"{on}\"]"), fault), |r| r.fault_amplification);
    assert_eq!([amplification("connect_fail", "refuses:db"), amplification("unavailable", "refuses:db")], [2.0, 1.0]);
}

#[test]
fn jitter_shortens_the_time_that_retries_bridge() {
    for (jitter, bridged) in [("none", 3.0), ("equal", 2.25), ("full", 1.5)] {
        let changes = format!(
            "service.db.capacity = \"1000/s\"\n[call.web-db]\nattempts = 3\n\
             backoff = {{ kind = \"exponential\", base = \"1s\", cap = \"5s\", jitter = \"{jitter}\" }}"
        );
        assert_near(mean(&run(&changes, "refuses:db,length=8s"), |run| run.failed), 80.0 * (8.0 - bridged), 0.08);
    }
}

#[test]
fn each_client_has_its_own_budget_and_breaker() {
    let with_clients =
        |n: u32, policy: &str| attempts(&run(&format!("call.web-db = {{ clients = {n}, {policy} }}"), "refuses:db"));
    let bucket = "retry_budget = { kind = \"token_bucket\", tokens = 50, cost = 5 }";
    assert_near(with_clients(20, bucket), 800.0 + 20.0 * 10.0, 0.05);
    let ratio = "retry_budget = { kind = \"ratio\", fraction = 0, min_rate = \"2/s\", ttl = \"10s\" }";
    assert_near(with_clients(20, ratio), 800.0 + 20.0 * 20.0, 0.05);
    let breaker = "breaker = { kind = \"rate\", window = 10, min_calls = 10, open = \"20s\" }";
    assert_eq!([with_clients(1, breaker), with_clients(8, breaker)], [5.0, 40.0]);
}

#[test]
fn an_open_breaker_probes_and_delays_the_recovery() {
    let breaker = "call.web-db.breaker = { kind = \"consecutive\", min_calls = 4, open = \"8s\", half_open = 3 }";
    let scenario = run(breaker, "refuses:db,length=17s");
    assert_eq!((attempts(&scenario), scenario.recovery_ms), (4.0 + 2.0 * 3.0, Some(7000.0)));
    assert!(scenario.cause.ends_with("fail. The breaker of web-db opens and then stops the calls for 8s."));
}

#[test]
fn a_deadline_ends_the_attempts() {
    let amplification = |changes: &str| {
        let scenario = run(&format!("call.web-db.attempts = 9\n{changes}"), "silent:db,length=40s");
        during(&scenario.timeline.part("service.db").unwrap().attempts, 30..60) / 80.0
    };
    assert_near(amplification("call.web-db.deadline = { source = \"fixed\", value = \"2500ms\" }"), 3.0, 0.05);
    let inherited =
        "workload.pages.deadline = \"5s\"\ncall.web-db.deadline = { source = \"inherit\", reserve = \"1500ms\" }";
    assert_near(amplification(inherited), 4.0, 0.05);
}

#[test]
fn inner_retries_end_with_the_outer_attempt_only_if_it_is_cancelled() {
    for (cancels, expected) in [(true, 3.0), (false, 5.0)] {
        let changes = format!(
            "service.disk = {{}}\ncall.web-db = {{ attempts = 1, cancel_propagation = {cancels} }}\n\
             workload.pages.rate_peak = \"30/s\"\n[call.db-disk]\nfrom = \"db\"\nto = \"disk\"\ntimeout = \"400ms\"\n\
             attempts = 5\nretry_on = [\"timeout\"]\nbackoff.kind = \"none\""
        );
        assert_near(mean(&run(&changes, "silent:disk,length=50s"), |run| run.fault_amplification), expected, 0.04);
    }
}

#[test]
fn hedging_hides_lost_attempts_within_its_budget() {
    let success = |hedge: &str| {
        let changes =
            format!("service.db.capacity = \"1000/s\"\ncall.web-db = {{ attempts = 1, hedge = {{ {hedge} }} }}");
        mean(&run(&changes, "silent:db,share=0.5,length=40s"), |run| run.fault_success)
    };
    assert_near(success("after = \"200ms\", max = 2"), 0.875, 0.02);
    assert_near(success("after = \"200ms\", budget = 0.1"), 0.55, 0.04);
}

#[test]
fn a_pool_limits_the_attempts_in_flight() {
    let scenario = run(
        "call.web-db = { attempts = 1, max_concurrency = 5, max_pending = 0, clients = 2 }",
        "silent:db,length=30s",
    );
    assert_near(attempts(&scenario), 2.0 * 5.0 * 30.0, 0.08);
}

#[test]
fn a_rate_limit_below_the_load_fails_without_a_fault() {
    let scenario = run("limiter.db = { on = \"db\", kind = \"token_bucket\", limit = \"40/s\" }", OUTAGE);
    assert_eq!(scenario.verdict, Verdict::FailsWithoutFault);
    assert_near(mean(&scenario, |run| run.end_success), 0.5, 0.08);
    assert!(scenario.cause.starts_with("A limit of db rejects "), "{}", scenario.cause);
}

#[test]
fn an_adaptive_throttle_sends_a_multiple_of_the_accepted_requests() {
    let changes = "call.web-db.attempts = 1\nshed.db = { on = \"web-db\", kind = \"adaptive_throttle\", k = 2 }";
    let sent =
        |share| mean(&run(changes, &format!("errors:db,share={share},from=0s,length=60s")), |r| r.fault_amplification);
    assert!(sent(0.3) > 0.98 && sent(0.9) < 0.1, "{} {}", sent(0.3), sent(0.9));
}

#[test]
fn ejection_turns_few_errors_into_an_outage() {
    let success = |ejection: &str| {
        let changes = format!(
            "service.db.replicas = 2\nworkload.pages.rate_peak = \"30/s\"\ncall.web-db = {{ attempts = 1, {ejection} }}"
        );
        mean(&run(&changes, "errors:db,share=0.02,length=50s"), |run| run.fault_success)
    };
    assert!(success("outlier_ejection = { consecutive = 1, base = \"10s\", max = \"100%\" }") < 0.5);
    assert!(success("outlier_ejection = { consecutive = 1, base = \"10s\", max = \"50%\" }") > 0.95);
}

const CACHED: &str = r#"
    workload.pages = { rate_peak = "400/s", key_count = 3000, skew.kind = "uniform" }
    call.web-db.attempts = 1
    [cache.pages]
    on = "web-db"
"#;

#[test]
fn late_answers_do_not_refill_a_cache() {
    let scenario = simulated(&with(&format!("{CACHED}hit_ratio = 1.0")), "cold", &lasting(60, 1));
    assert_eq!(scenario.verdict, Verdict::DoesNotRecover);
    assert!(
        scenario.cause.contains("Answers after the timeout of 1s fill no entry, so cache pages"),
        "{}",
        scenario.cause
    );
    let bounded = with(&format!("{CACHED}hit_ratio = 1.0\n[queue.db]\non = \"db\"\nbound = 50"));
    assert_eq!(simulated(&bounded, "cold", &lasting(90, 1)).verdict, Verdict::Recovers);
}

#[test]
fn a_warm_cache_has_its_stated_hit_ratio_or_that_of_its_ttl() {
    for (field, misses) in [("hit_ratio = 0.85", 60.0), ("ttl = \"30s\"", 400.0 * 3000.0 / (3000.0 + 400.0 * 30.0))] {
        let scenario = simulated(&with(&format!("{CACHED}{field}")), "load,factor=1", &lasting(60, 1));
        assert_near(during(&scenario.timeline.part("service.db").unwrap().load, 0..60), misses, 0.06);
    }
}

#[test]
fn single_flight_sends_one_call_for_each_key() {
    let brief = with(&format!("{}hit_ratio = 1.0\nstampede_guard = \"single_flight\"", CACHED.replace("3000", "30")));
    let scenario = simulated(&brief, "cold", &lasting(60, 1));
    assert_eq!(scenario.timeline.part("service.db").unwrap().attempts.iter().sum::<f64>(), 30.0);
    assert_eq!(scenario.runs[0].failed, 0.0);
}

fn consumers(count: u32) -> String {
    format!(
        "service.db = {{ capacity = \"1000/s\", service_time.mean = \"100ms\" }}\n\
         call.web-db = {{ async = true, queue = \"jobs\" }}\n\
         queue.jobs = {{ on = \"db\", kind = \"broker_queue\", consumers = {count}, visibility = \"1s\", max_receives = 3 }}"
    )
}

#[test]
fn consumers_work_off_a_backlog_or_fall_behind() {
    let enough = run(&consumers(12), "refuses:db");
    assert_eq!((enough.verdict, enough.watch.as_str(), enough.runs[0].failed), (Verdict::Recovers, "queue.jobs", 0.0));
    assert_near(mean(&enough, |run| run.drain_ms.unwrap()), 800.0 / 40.0 * 1000.0, 0.2);
    let few = run(&consumers(7), "refuses:db");
    assert_eq!(few.verdict, Verdict::FailsWithoutFault);
    assert!(few.cause.contains("its consumers can do 70/s"), "{}", few.cause);
    let failing = run(&consumers(40), "errors:db,share=1,length=50s");
    assert_near(mean(&failing, |run| run.fault_amplification), 3.0, 0.04);
}

#[test]
fn a_retry_keeps_the_kind_of_its_request() {
    let changes = r#"
        service.db.capacity = "1000/s"
        service.bank = {}
        workload.health = { entry_service = "web", rate_peak = "80/s" }
        call.db-bank = { from = "db", to = "bank", attempts = 1, per_request = 0.4, workloads = ["pages"] }"#;
    assert_near(mean(&run(changes, "refuses:bank,length=40s"), |run| run.fault_success), 0.8, 0.02);
}

#[test]
fn a_soft_dependency_that_stays_overloaded_has_not_recovered_although_requests_succeed() {
    let scenario = run("call.web-db.fallback = \"degrade\"", OUTAGE);
    assert_eq!((scenario.verdict, scenario.runs[0].failed), (Verdict::DoesNotRecover, 0.0));
    assert!(scenario.cause.starts_with("db receives"), "{}", scenario.cause);
}

const ZONES: &str = r#"
    region.eu.zone = { a = {}, b = {}, c = {} }
    failure.zone = { mode = "zone_loss", detect = "5s" }
    workload.pages.rate_peak = "90/s"
    call.web-db.attempts = 1
    service.db = { replicas = 3, capacity = "600/s", datasets = ["rows"] }
    [dataset.rows.replication]
    scheme = "consensus_raft"
    voters = 3
    placement = ["eu/a", "eu/b", "eu/c"]
    leader_home = "eu/a"
    election_timeout = "3s"
    failover.mode = "auto"
"#;

#[test]
fn a_lost_zone_loses_its_share_until_that_is_detected() {
    assert_near(mean(&run(ZONES, "zone:b,length=30s"), |run| run.failed), 90.0 / 3.0 * 5.0, 0.15);
    assert_near(mean(&run(ZONES, "instance:db,length=30s"), |run| run.failed), 90.0 / 3.0 * 10.0, 0.15);
}

#[test]
fn requests_wait_for_the_failover_of_a_leader() {
    let brief = with(ZONES);
    let figures = dsbench::numbers::derive_in(&dsbench::system::System::new(&brief));
    let failover = figures.iter().find(|f| f.id == "D14" && f.part == "mean").unwrap().amount.number().unwrap();
    let scenario = run(ZONES, "leader");
    assert_eq!(scenario.fault.length_ms, failover.round());
    assert_near(mean(&scenario, |run| run.peak_queue), 90.0 * failover / 1000.0, 0.1);
    let peak = |zone: &str| mean(&run(ZONES, &format!("zone:{zone},length=30s")), |run| run.peak_queue);
    assert!(peak("a") > 100.0 && peak("b") < 20.0, "only zone a holds the leader");
}
