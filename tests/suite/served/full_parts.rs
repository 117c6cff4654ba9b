//! A part at or above its capacity is the cause, whatever its queue does to the threads and timeouts in front of it.

use serde_json::Value;

use super::{assert_says, finding, json, promise, row};
use crate::page::unabridged;

const MACHINE: &str = "instance/service.orders";

/// `each` is the capacity of one of the three instances of orders, which get 600/s.
fn brief(each: u32, more: &str) -> String {
    format!(
        "schema = 6
        workload.web = {{ entry_service = 'api', rate_peak = '600/s', deadline = '5s' }}
        failure.f = {{ mode = 'node_loss', stance = 'tolerate_transparent' }}
        service.api = {{ replicas = 3, service_time.mean = '5ms' }}
        service.orders = {{ replicas = 3, service_time.mean = '5ms', instance_capacity = '{each}/s' }}
        call.orders = {{ from = 'api', to = 'orders', timeout = '3s', attempts = 1 }}
        {more}"
    )
}

const THREADS: &str = "limit.t = { service = 'api', kind = 'threads', scope = 'instance', limit = 50 }";

#[test]
fn threads_that_hold_an_overload_back_do_not_hide_it() {
    let limiter = "limiter.l = { on = 'api', kind = 'fixed_concurrency', scope = 'instance', limit = 50 }";
    for limit in [THREADS, limiter, ""] {
        let brief = brief(240, limit);
        let row = row(&brief, MACHINE);
        assert_eq!((&row["cause"]["part"], &row["cause"]["lacks"]), (&"service.orders".into(), &"throughput".into()));
        assert_says(&row["because"], "orders runs at 125% of its capacity: it gets 600/s, and handles 480/s");
        assert_eq!(row["good"][1], 0.8, "{limit}");
        assert!(promise(&brief, "survives/failure.f").1.contains("125%"), "{limit}");
    }
}

#[test]
fn a_part_that_is_exactly_full_may_serve_every_request() {
    for limit in [&THREADS.replace("50", "10"), ""] {
        let row = row(&brief(300, limit), MACHINE);
        assert_says(&row["because"], "orders runs at 100% of its capacity, where its queue can grow");
        assert!(row["good"][0].as_f64() < Some(0.95) && row["good"][1].as_f64() > Some(0.999), "{row}");
        assert_says(&row["users"], "0% to ");
    }
    assert_eq!(row(&brief(400, THREADS), MACHINE)["users"], "errors only until traffic moves");
}

#[test]
fn any_part_that_is_exactly_full_at_the_peak_breaks_the_goal_of_the_peak() {
    for (kind, fields) in [
        ("dataset", "product = 'postgresql'"),
        ("dataset", "product = 'mongodb', service_time.mean = '2ms'"),
        ("dataset", "product = 'aurora'"),
        ("service", "replicas = 2"),
    ] {
        let with = |capacity: u32| {
            let call = "call.back = { from = 'orders', to = 'back', timeout = '1s', attempts = 1 }";
            brief(900, &format!("{kind}.back = {{ {fields}, capacity = '{capacity}/s' }}\n{call}"))
        };
        let peak = row(&with(600), "peak");
        assert_eq!(peak["cause"]["part"], format!("{kind}.back"));
        assert_says(&peak["because"], "back runs at 100% of its capacity, where its queue can grow");
        assert!(peak["risk"].is_string() && peak["good"][1].as_f64() > Some(0.999), "{peak}");
        assert_eq!(promise(&with(600), "peak/workload.web").0, "broken");
        assert_ne!(promise(&with(700), "peak/workload.web").0, "broken");
    }
}

#[test]
fn threads_that_wait_for_an_overloaded_optional_part_name_that_part_and_no_time() {
    for (limit, each) in
        [(THREADS.to_owned(), 240), (THREADS.replace("50", "200"), 280), (THREADS.replace("50", "200"), 240)]
    {
        let optional = |timeout: &str| {
            brief(each, &limit)
                .replace("timeout = '3s'", &format!("critical = false{timeout}"))
                .replace(", deadline = '5s'", "")
        };
        let row = row(&optional(""), MACHINE);
        assert_says(&row["because"], "of its capacity, so requests wait for it, and take all");
        assert_says(&row["users"], "has no timeout)");
        assert_eq!((&row["cause"]["part"], &row["risk"]), (&"service.orders".into(), &"PRT-09/service.orders".into()));
        assert_eq!(promise(&optional(""), "survives/failure.f").0, "open");
        assert_ne!(promise(&optional(", timeout = '20ms'"), "survives/failure.f").0, "broken");
    }
}

#[test]
fn the_pool_in_front_of_a_part_that_is_full_at_the_peak_is_no_finding() {
    for (capacity, waits) in [(600, ""), (500, ""), (500, ", timeout = '2s'")] {
        let store = format!(
            "dataset.db = {{ product = 'aurora', capacity = '{capacity}/s' }}
            call.db = {{ from = 'orders', to = 'db', attempts = 3, max_concurrency = 10{waits} }}"
        );
        let brief = brief(900, &store);
        assert_eq!(promise(&brief, "peak/workload.web").0, "broken");
        assert_eq!(row(&brief, "peak")["cause"]["part"], "dataset.db");
        assert_eq!(finding(&brief, "PRM-04/call.db"), None, "{capacity}{waits}");
    }
}

#[test]
fn a_hosted_database_queues_its_excess_and_a_service_without_instances_throttles_it() {
    for (product, throttles) in [("aurora", false), ("cloud_sql", false), ("rds", false), ("dynamodb", true)] {
        let store = format!(
            "dataset.db = {{ product = '{product}', capacity = '480/s' }}
            call.db = {{ from = 'orders', to = 'db', timeout = '1s', attempts = 1 }}"
        );
        let good = &row(&brief(900, &store), "peak")["good"];
        assert_eq!((good[0].as_f64() > Some(0.7), &good[1]), (throttles, &0.8.into()), "{product}");
    }
}

#[test]
fn threads_come_before_an_overload_that_only_their_retries_cause() {
    let threads = "limit.t = { service = 'orders', kind = 'threads', scope = 'instance', limit = 6 }";
    let brief = brief(360, threads).replace("'5ms', inst", "'20ms', inst");
    let brief = brief.replace("attempts = 1", "attempts = 2, retry_on = ['timeout', 'unavailable']");
    assert_eq!(row(&brief, MACHINE)["cause"]["lacks"], "concurrency");
}

#[test]
fn a_hang_has_one_effect_in_its_risk_and_in_its_row() {
    let hang = |waits: &str| {
        let threads = THREADS.replace("50", &format!("40{waits}"));
        let optional = "service.recs = {}\n\
                        call.recs = { from = 'api', to = 'recs', critical = false, timeout = '200ms', attempts = 1 }";
        let brief = brief(900, &format!("{threads}\n{optional}"));
        (finding(&brief, "OVL-25/call.recs").unwrap().1, row(&brief, "hangs/service.recs")["users"].clone())
    };
    for waits in ["", ", waits = true"] {
        let (risk, users) = hang(waits);
        assert!(risk.contains("all its requests wait after 200ms"), "{risk}");
        assert_says(&users, "all requests wait for a thread after 200ms");
    }
    let (risk, users) = hang(", waits = false");
    assert!(risk.contains("it rejects requests after 200ms"), "{risk}");
    assert_says(&users, "of the requests fail");
}

fn simulated(brief: &str, fault: &str) -> Value {
    json(&["simulate", "--seeds", "1", "--fault", fault], brief)["scenarios"][0].clone()
}

/// The simulated share of good requests in the second half of a fault.
fn served_during(scenario: &Value) -> f64 {
    let line = &scenario["timeline"];
    let [from, until] = [0, 1].map(|end| line["fault_ms"][end].as_f64().unwrap() / line["step_ms"].as_f64().unwrap());
    let steps = f64::midpoint(from, until) as usize..until as usize - 1;
    let sum = |name: &str| steps.clone().map(|step| line[name][step].as_f64().unwrap()).sum::<f64>();
    sum("good") / sum("requests")
}

#[test]
fn a_simulated_zone_takes_its_broker_and_its_cache_with_it() {
    let base = "schema = 6
        region.eu.zones = ['a', 'b', 'c']
        workload.web = { entry_service = 'api', rate_peak = '100/s', deadline = '2s' }
        service.api = { replicas = 2, placement = ['eu/b', 'eu/c'], capacity = '900/s', service_time.mean = '2ms' }\n";
    let alone = "replication = { n = 1, scheme = 'none', placement = ['eu/a'] }";
    let broker = format!(
        "service.worker = {{ replicas = 2, placement = ['eu/b', 'eu/c'], capacity = '900/s' }}
        dataset.jobs = {{ product = 'rabbitmq', {alone} }}
        queue.jobs = {{ on = 'worker', kind = 'broker_queue' }}
        call.send = {{ from = 'api', to = 'jobs', timeout = '1s', attempts = 1, per_request = 0.5 }}"
    );
    let cache = format!(
        "dataset.db = {{ capacity = '900/s', service_time.mean = '2ms', {alone} }}
        dataset.hot = {{ product = 'redis', {alone} }}
        cache.hot = {{ on = 'api', store = 'db', hit_ratio = 0.9 }}
        call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}"
    );
    for (more, share) in [(broker, 0.5), (cache, 0.0)] {
        let brief = format!("{base}{more}");
        assert_eq!(row(&brief, "lost/zone.eu/a")["good"][1], share);
        let served = served_during(&simulated(&brief, "zone:eu/a"));
        assert!((served - share).abs() < 0.05, "{served}\n{more}");
    }
}

#[test]
fn a_pool_that_rejects_at_once_is_the_cause_of_a_simulation() {
    let brief = brief(900, "").replace("attempts = 1", "attempts = 1, max_concurrency = 1, max_pending = 0");
    let scenario = simulated(&brief, "capacity:orders");
    assert!(scenario["fixes"].to_string().contains("call.orders.max_concurrency"), "{scenario}");
}

/// `back` gets the 600/s of orders.
fn with_back(back: &str, capacity: u32) -> String {
    let call = "call.back = { from = 'orders', to = 'back', timeout = '300ms', attempts = 1 }";
    brief(900, &format!("{back}, capacity = '{capacity}/s' }}\n{call}"))
}

const STORES: [&str; 3] = [
    "dataset.back = { product = 'aurora'",
    "dataset.back = { product = 'postgresql'",
    "dataset.back = { product = 'mongodb', service_time.mean = '2ms'",
];

#[test]
fn a_store_that_is_exactly_full_is_an_error_and_has_no_headroom() {
    for store in STORES {
        let brief = with_back(store, 600);
        let risk = row(&brief, "peak")["risk"].as_str().unwrap().to_owned();
        assert_eq!(finding(&brief, &risk).unwrap().0, "error", "{risk}: {store}");
        assert!(unabridged(&brief).contains("600/s: no headroom"), "{store}");
        assert!(!unabridged(&with_back(store, 900)).contains("no headroom"), "{store}");
    }
}

#[test]
fn the_numbers_of_a_run_above_the_peak_say_so() {
    for store in STORES {
        let (grade, text) = finding(&with_back(store, 650), "OVL-24/dataset.back").unwrap();
        assert!(grade == "warn" && text.contains("With 10% more load: ") && text.contains("660/s"), "{text}");
    }
}

#[test]
fn an_overload_comes_before_the_threads_of_the_same_part_also_if_it_may_degrade() {
    for (product, each) in [("redis", 8), ("redis", 16), ("valkey", 12)] {
        let brief = format!(
            "schema = 6
            region.eu.zones = ['a', 'b', 'c']
            workload.web = {{ entry_service = 'api', rate_peak = '120/s' }}
            failure.f = {{ mode = 'zone_loss', stance = 'tolerate_degraded' }}
            service.api = {{ replicas = 2, placement = ['eu/*'], instance_capacity = '72/s' }}
            limit.t = {{ service = 'api', kind = 'threads', scope = 'instance', limit = {each} }}
            dataset.seen = {{ product = '{product}', replication = {{ n = 1, placement = ['eu/a'] }}, class = 'cache' }}
            call.seen = {{ from = 'api', to = 'seen', timeout = '200ms', attempts = 1, critical = false }}"
        );
        assert_eq!(row(&brief, "lost/zone.eu/a")["cause"]["lacks"], "throughput");
        let (state, evidence) = promise(&brief, "survives/failure.f");
        assert!(state == "broken" && evidence.contains("167% of its capacity"), "{evidence}");
    }
}

/// `back` is overloaded, and `log` can lose writes, which has nothing to do with that.
fn with_two_flaws(store: &str, more: &str) -> String {
    let log = "dataset.log = { product = 'postgresql', replication.n = 3, rpo = '0s' }
        call.log = { from = 'api', to = 'log', timeout = '300ms', attempts = 1 }";
    format!("{}\n{log}\n{more}", with_back(store, 500))
}

#[test]
fn a_fix_is_not_blamed_for_an_overload_that_was_there_before() {
    let waiver = "[[waiver]]
        finding = 'OVL-24/dataset.back'
        justification = 'The launch is in spring, and the store is enlarged before it.'
        approver = 'platform'
        granted = 2026-11-01
        expires = 2027-03-01";
    for store in STORES {
        for more in ["", waiver] {
            let report = json(&["check", "--all", "--design"], &with_two_flaws(store, more)).to_string();
            assert!(report.contains("dataset.log.replication"), "{report}");
            assert!(!report.contains("a part cannot serve the peak load"), "{store}, {more}: {report}");
        }
    }
}

#[test]
fn an_overloaded_store_has_the_rates_of_its_row() {
    for store in STORES {
        let (grade, text) = finding(&with_back(store, 500), "OVL-24/dataset.back").unwrap();
        assert!(grade == "error" && text.contains("600/s") && text.contains("500/s"), "{text}");
        assert!(!text.contains("simulation"), "{text}");
    }
}
