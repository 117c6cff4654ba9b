//! Limits besides the servers of a service, and clients that wait, against closed forms.

use dsbench::simulation::{Control, Options, Request, Verdict, study};
use dsbench::system::System;

use super::{assert_near, during, lasting, mean, quick, run, simulated, with};

#[test]
fn a_part_of_a_cache_is_lost() {
    let changes = r#"
        workload.pages = { rate_peak = "400/s", key_count = 1000000, skew.kind = "uniform" }
        service.db.capacity = "160/s"
        call.web-db.attempts = 1
        cache.pages = { on = "web-db", hit_ratio = 0.95 }"#;
    let after = |share: f64| run(changes, &format!("cold,share={share}"));
    let (quarter, half) = (after(0.25), after(0.5));
    let load = during(&quarter.timeline.part("service.db").unwrap().load, 21..60);
    assert_near(load, 400.0 * (1.0 - 0.95 * 0.75), 0.05);
    assert_eq!((quarter.verdict, half.verdict), (Verdict::Recovers, Verdict::DoesNotRecover));
}

#[test]
fn rejecting_alone_can_keep_a_service_overloaded() {
    let verdict = |cost: f64| {
        let changes = format!(
            "workload.pages.rate_peak = \"60/s\"\ncall.web-db.attempts = 10\nservice.db.reject_cost = {cost}\n\
             queue.db = {{ on = \"db\", kind = \"in_memory\", bound = 20 }}"
        );
        run(&changes, "capacity:db").verdict
    };
    // Cost x attempts x utilisation is 1.2 and 0.3.
    assert_eq!([verdict(0.2), verdict(0.05)], [Verdict::DoesNotRecover, Verdict::Recovers]);
}

#[test]
fn a_hot_key_overloads_its_shard() {
    let brief = |skew: &str| {
        format!(
            "workload.pages = {{ key_count = 100000, mix.write = 1.0, skew = {{ {skew} }} }}\ncall.web-db.attempts = 1\n\
             service.db = {{ capacity = \"1000/s\", datasets = [\"likes\"] }}\n\
             dataset.likes.partitioning = {{ scheme = \"hash_mod\", shards = 8, shard_cap.rps_w = \"20/s\" }}"
        )
    };
    let hot = run(&brief("kind = \"hotset\", hot_fraction = 1e-5, hot_share = 0.5"), "load,factor=1");
    assert_eq!(hot.verdict, Verdict::FailsWithoutFault);
    assert_eq!(hot.cause, "The shard of dataset likes with the hottest key receives 45 writes/s and can do 20/s.");
    assert_near(mean(&hot, |run| run.end_success), 35.0 / 80.0, 0.1);
    assert_eq!(run(&brief("kind = \"uniform\""), "load,factor=1").verdict, Verdict::Recovers);
}

#[test]
fn a_round_trip_counts_against_the_timeout() {
    let success = |timeout: &str| {
        let changes = format!(
            "region = {{ eu.zone.a = {{}}, ap.zone.a = {{}} }}\nservice.web.placement = [\"eu/a\"]\n\
             service.db = {{ placement = [\"ap/a\"], capacity = \"10000/s\", service_time.mean = \"0.1ms\" }}\n\
             topology.rtt = [{{ between = [\"eu/*\", \"ap/*\"], p50 = \"250ms\", p99 = \"300ms\" }}]\n\
             call.web-db = {{ attempts = 1, timeout = \"{timeout}\" }}"
        );
        mean(&run(&changes, "load,factor=1"), |run| run.end_success)
    };
    assert_near(success("250ms"), 0.5, 0.06);
    assert_near(success("300ms"), 0.99, 0.01);
}

#[test]
fn clients_that_wait_for_their_answers_limit_the_backlog() {
    let closed =
        "workload.pages = { rate_peak = \"60/s\", arrival = { kind = \"closed\", clients = 20, think = \"300ms\" } }";
    let scenario = run(closed, "capacity:db");
    assert_eq!(scenario.verdict, Verdict::Recovers);
    // Each client sends an attempt a second, and pauses after every second one.
    assert_near(mean(&scenario, |run| run.peak_queue), 20.0 * 10.0 * 2.0 / 2.3, 0.1);
}

const CONSUMERS: &str = r#"
    workload.pages.rate_peak = "60/s"
    service.worker.service_time.mean = "40ms"
    call.web-db = { to = "worker", async = true, queue = "jobs" }
    queue.jobs = { on = "worker", kind = "broker_queue", consumers = 8, ordering = "none" }
    call.worker-db = { from = "worker", to = "db", timeout = "500ms", attempts = 1 }
"#;

#[test]
fn consumers_wait_for_their_calls() {
    let scenario = simulated(&with(CONSUMERS), "capacity:db,length=30s", &lasting(200, 1));
    assert_near(during(&scenario.timeline.part("service.db").unwrap().attempts, 22..50), 8.0 / 0.52, 0.05);
    assert_eq!(scenario.verdict, Verdict::Recovers);
}

#[test]
fn a_queue_that_is_down_fails_its_producers_and_a_consumer_does_not() {
    let success = |fault| mean(&run(CONSUMERS, fault), |run| run.fault_success);
    assert_eq!([success("refuses:jobs"), success("refuses:worker")], [0.0, 1.0]);
}

#[test]
fn an_outbox_keeps_the_messages_of_a_queue_that_is_down() {
    for (protocol, success) in [("outbox", 1.0), ("none", 0.0)] {
        let changes =
            format!("{CONSUMERS}transaction.web = {{ participants = ['db', 'jobs'], protocol = '{protocol}' }}");
        assert_eq!(mean(&run(&changes, "refuses:jobs"), |run| run.fault_success), success);
    }
}

#[test]
fn an_outbox_sends_only_the_messages_of_requests_that_succeed() {
    for (protocol, fault, sent) in [
        ("outbox", "refuses:db", 0.0),
        ("outbox", "errors:db,share=0.5", 40.0),
        ("outbox", "refuses:jobs", 80.0),
        ("none", "refuses:db", 80.0),
    ] {
        let changes = format!(
            "service.worker.capacity = '500/s'\nqueue.jobs = {{ on = 'worker', kind = 'broker_queue' }}\n\
             call.web-db.attempts = 1\ncall.send = {{ from = 'web', to = 'worker', async = true, queue = 'jobs' }}\n\
             transaction.web = {{ participants = ['db', 'jobs'], protocol = '{protocol}' }}"
        );
        let scenario = run(&changes, &format!("{fault},length=30s"));
        let found = during(&scenario.timeline.part("call.send").unwrap().load, 22..50);
        assert!((found - sent).abs() < 4.0, "{protocol}, {fault}: {found}");
    }
}

#[test]
fn a_limit_on_connections_admits_as_many_requests_as_erlang_b_says() {
    let changes = "call.web-db.attempts = 1\nservice.db = { capacity = \"1000/s\", service_time.mean = \"100ms\" }\n\
                   limit.connections = { service = \"db\", kind = \"connections\", limit = 10 }";
    assert_near(mean(&run(changes, "load,factor=1"), |run| run.end_success), 1.0 - 0.121_66, 0.02);
}

pub(super) fn studied(changes: &str) -> dsbench::simulation::Study {
    let request = Request { options: Options { seeds: 0, threads: 1, ..Options::default() }, ..Request::default() };
    study(&System::new(&with(changes)), &request, &Control::NONE).unwrap()
}

#[test]
fn a_small_pool_is_named_and_enlarged() {
    let found = studied(
        "service.db = { capacity = \"200/s\", service_time.mean = \"100ms\" }\ncall.web-db = { attempts = 1, max_concurrency = 4 }",
    );
    assert!(
        found.scenarios[0].cause.starts_with("The pools of web-db allow 4 calls at once."),
        "{:?}",
        found.scenarios[0].cause
    );
    // 80/s x 100 ms are 8 calls in flight on average, so 8 places are too few.
    assert_eq!(found.fixes[0].text, "call.web-db.max_concurrency = 16");
}

#[test]
fn no_change_reaches_into_a_provider() {
    let found = studied("workload.pages.rate_peak = \"60/s\"\nservice.db.external = true");
    assert!(!found.fixes.is_empty());
    assert!(
        found.fixes.iter().all(|fix| fix.text.starts_with("call.web-db.") && !fix.text.contains("cancel")),
        "{:?}",
        found.fixes
    );
}

#[test]
fn the_highest_load_is_below_the_capacity_also_where_late_answers_count() {
    let found = studied("workload.pages = { rate_peak = \"20/s\", entry_service = \"db\" }");
    assert!((85.0..=100.0).contains(&found.load_limit.unwrap().per_s().unwrap()), "{:?}", found.load_limit);
}

#[test]
fn a_tolerated_loss_is_judged_while_it_lasts() {
    let changes = r#"
        region = { eu.zone.a = {}, us.zone.a = {} }
        workload.pages = { rate_peak = "90/s", entry_service = "db", deadline = "2s" }
        service.db = { capacity = "120/s", replicas = 4, service_time.mean = "33.33ms", placement = ["eu/a", "us/a"] }
        queue.db = { on = "db", kind = "in_memory", bound = 20 }"#;
    let scenario = quick(&with(changes), "region:eu");
    // Half fail for the 10 s until the detection, and a third for the other 50 s.
    assert_near(1.0 - mean(&scenario, |run| run.fault_success), (0.5 * 10.0 + 50.0 / 3.0) / 60.0, 0.12);
    assert!(
        scenario.headline.contains("% of the requests fail meanwhile, then the system recovers"),
        "{}",
        scenario.headline
    );
}

#[test]
fn the_magnitude_of_a_failure_is_read_in_each_form() {
    let titles = |failure: &str| {
        let brief = with(&format!("failure.x = {{ scope = [\"service.db\"], {failure} }}"));
        dsbench::simulation::default_faults(&System::new(&brief)).0.pop().unwrap().title()
    };
    assert_eq!(titles("mode = \"msg_loss\", magnitude = \"30%\""), "db loses 30% of the attempts for 10s");
    assert_eq!(titles("mode = \"dep_slow\", magnitude = \"180ms\""), "db is 10 times slower for 10s");
}

#[test]
fn a_design_that_is_too_large_and_cannot_be_scaled_is_not_checked() {
    let brief = with(
        "workload.pages.rate_peak = \"5000000/s\"\nservice.db.capacity = \"9000000/s\"\ncall.web-db.max_concurrency = 10",
    );
    let w = System::new(&brief);
    let refusal = study(&w, &Request::default(), &Control::NONE).unwrap_err().to_string();
    assert!(refusal.starts_with("not checked: one run needs ") && refusal.contains("the limit is "), "{refusal}");
}

#[test]
fn requests_that_wait_for_a_lost_quorum_are_not_served() {
    let headline = |second: &str| {
        let changes = format!(
            r#"
            region = {{ eu.zone = {{ a = {{}}, b = {{}} }}, us.zone.a = {{}}, ap.zone.a = {{}} }}
            workload.pages = {{ rate_peak = "90/s", entry_service = "db" }}
            service.db = {{ capacity = "900/s", replicas = 4, service_time.mean = "4ms", placement = ["*/*"], datasets = ["d"] }}
            dataset.d.replication = {{ scheme = "consensus_raft", voters = 3, placement = ["eu/a", "{second}", "us/a"] }}"#
        );
        let text = format!("schema = 4\n{changes}");
        quick(&dsbench::brief::read(&text).expect("a brief"), "region:eu").headline
    };
    assert!(headline("eu/b").contains("100% of the requests fail or wait meanwhile"), "{}", headline("eu/b"));
    assert!(!headline("ap/a").contains("meanwhile"), "{}", headline("ap/a"));
}
