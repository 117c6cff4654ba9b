//! The document shows the harm that breaks a goal, and each cell cites the risk of its own cause.

use super::{assert_says, finding, json, promise, row};
use crate::page::document_of;

const MACHINE: &str = "failure.host = { mode = 'node_loss', stance = 'tolerate_transparent' }\n";
const ZONE: &str = "failure.site = { mode = 'zone_loss', stance = 'tolerate_transparent' }\n";

/// `api` gets 900/s on six instances, and each request takes 60 ms.
fn shop(each: &str, more: &str) -> String {
    format!(
        "schema = 6
        region.eu.zones = ['a', 'b', 'c']
        workload.web = {{ entry_service = 'api', rate_peak = '900/s' }}
        service.api = {{ replicas = 6, placement = ['eu/*'], instance_capacity = '{each}', service_time.mean = '30ms' }}
        service.seats = {{ replicas = 6, placement = ['eu/*'], capacity = '9000/s', service_time.mean = '30ms' }}
        call.seats = {{ from = 'api', to = 'seats', timeout = '1s', attempts = 1 }}\n{more}"
    )
}

fn threads(each: u32) -> String {
    format!("limit.t = {{ service = 'api', kind = 'threads', scope = 'instance', limit = {each} }}\n")
}

/// The line of a document that has some words.
#[track_caller]
fn line<'a>(document: &'a str, words: &str) -> &'a str {
    document.lines().find(|line| line.contains(words)).unwrap_or_else(|| panic!("no {words} in {document}"))
}

#[test]
fn a_lost_instance_that_breaks_a_goal_has_a_row_with_its_reason_and_its_risk() {
    let pooled = shop("900/s", MACHINE).replace("attempts = 1", "attempts = 1, max_concurrency = 5, max_pending = 0");
    for (brief, reason) in [
        (shop("170/s", MACHINE), "runs at 106% of its capacity"),
        (shop("900/s", &format!("{MACHINE}{}", threads(10))), "`api` has 50"),
        (pooled, "the pool has 25"),
    ] {
        let document = document_of(&brief);
        let row = line(&document, "| An instance of `api` fails");
        assert!(row.contains(reason) && row.contains("(risk"), "{row}");
    }
    assert!(!document_of(&shop("900/s", MACHINE)).contains("An instance of `api`"));
}

#[test]
fn the_peak_cites_its_own_cause_and_not_that_of_a_failure() {
    let brief = shop("210/s", &format!("{ZONE}{}", threads(12)));
    let report = json(&["check", "--all", "--design"], &brief);
    let cited =
        |id: &str| report["promises"].as_array().unwrap().iter().find(|p| p["id"] == id).unwrap()["findings"].clone();
    assert_eq!(cited("peak/workload.web"), serde_json::json!(["OVL-09/limit.t"]));
    assert_eq!(cited("survives/failure.site")[0], "PRT-09/service.api");
    assert_eq!(row(&brief, "peak")["risk"], "OVL-09/limit.t");
}

#[test]
fn the_row_of_the_peak_cites_its_risk_and_keeps_its_arithmetic() {
    let limiter = "limiter.l = { on = 'api', kind = 'token_bucket', limit = '600/s', scope = 'fleet' }";
    for (brief, reason) in [
        (shop("100/s", ""), "runs at 150% of its capacity"),
        (shop("900/s", &threads(5)), "`api` has 30"),
        (shop("900/s", limiter), "admits 600/s"),
    ] {
        let document = document_of(&brief);
        let row = line(&document, "| The load is at its peak");
        assert!(row.contains(reason) && row.contains("(risk 1)"), "{row}");
    }
}

#[test]
fn a_risk_names_each_finding_that_its_fix_removes() {
    let brief = "schema = 6
        region.eu.zones = ['a', 'b', 'c']
        workload.web = { entry_service = 'api', rate_peak = '40/s' }
        failure.site = { mode = 'zone_loss', stance = 'tolerate_degraded' }
        service.api = { replicas = 6, placement = ['eu/*'], instance_capacity = '8/s' }
        service.orders = { replicas = 3, instance_capacity = '16/s' }
        service.recs = { replicas = 6, placement = ['eu/*'], service_time.mean = '50ms', instance_capacity = '8/s' }
        call.orders = { from = 'api', to = 'orders', timeout = '1s', attempts = 3, retry_on = ['timeout'] }
        call.recs = { from = 'api', to = 'recs', timeout = '200ms', attempts = 3, retry_on = ['timeout'], critical = false }";
    let document = document_of(brief);
    let risks = document.split("## 1").next().unwrap();
    let report = json(&["check", "--all", "--design"], brief);
    let findings = report["findings"].as_array().unwrap();
    for name in ["orders", "recs"] {
        assert!(findings.iter().any(|own| own["key"] == format!("RTY-04/call.{name}") && own["proven"] == true));
        assert!(
            risks.contains(&format!("keep `{name}` overloaded")) || risks.contains(&format!("`{name}` recovers only")),
            "{risks}"
        );
    }
}

/// `orders` waits 200 ms for a lost cache, which takes more threads than `api` has.
fn behind_cache(orders: &str, recs: &str) -> String {
    format!(
        "schema = 6
        workload.web = {{ entry_service = 'api', rate_peak = '600/s' }}
        failure.host = {{ mode = 'node_loss', stance = 'tolerate_degraded' }}
        service.api = {{ replicas = 4, service_time.mean = '5ms' }}
        service.orders = {{ replicas = 6, service_time.mean = '50ms' }}
        service.recs = {{ replicas = 6, service_time.mean = '50ms' }}
        dataset.db = {{ product = 'dynamodb', capacity = '6000/s' }}
        dataset.hot = {{ product = 'redis', replication.n = 3 }}
        cache.hot = {{ on = 'orders', store = 'db' }}
        call.orders = {{ from = 'api', to = 'orders', attempts = 3{orders} }}
        call.db = {{ from = 'orders', to = 'db', timeout = '200ms', attempts = 1 }}
        call.hot = {{ from = 'orders', to = 'hot', timeout = '200ms' }}
        call.recs = {{ from = 'api', to = 'recs', attempts = 2, critical = false, retry_on = ['timeout']{recs} }}\n{}",
        threads(16)
    )
}

#[test]
fn a_rare_retry_does_not_hide_the_wait_that_takes_the_threads() {
    let timeout = ", timeout = '1s'";
    for (orders, recs) in [("", ""), (timeout, ""), ("", timeout), (timeout, timeout)] {
        let (state, evidence) = promise(&behind_cache(orders, recs), "survives/failure.host");
        assert!(state == "broken" && evidence.contains("600 calls/s to orders wait 200ms each"), "{evidence}");
    }
}

#[test]
fn the_load_behind_a_lost_cache_is_that_of_the_table_of_capacity() {
    for each in [13, 14, 50] {
        let cache = "dataset.db = { product = 'dynamodb', capacity = '9000/s' }
            dataset.hot = { product = 'redis', replication.n = 1 }
            cache.hot = { on = 'seats', store = 'db', hit_ratio = 0.9 }
            call.hot = { from = 'seats', to = 'hot', timeout = '5ms', attempts = 1 }
            call.db = { from = 'seats', to = 'db', timeout = '1s', attempts = 1 }";
        let brief = shop("900/s", &format!("{}{cache}", threads(each)));
        let brief = brief.replace("rate_peak = '900/s'", "rate_peak = '900/s', mix = { read = 1.0, write = 0.0 }");
        assert_says(&row(&brief, "down/dataset.hot")["because"], "db gets 900/s instead of 90/s");
    }
}

#[test]
fn retries_that_may_outlast_a_failover_leave_the_goal_open_until_their_timeout_is_stated() {
    let brief = "schema = 6
        workload.web = { entry_service = 'api', rate_peak = '40/s' }
        failure.host = { mode = 'node_loss', stance = 'tolerate_degraded' }
        service.api = { replicas = 12, service_time.mean = '5ms', instance_capacity = '40/s' }
        service.orders = { replicas = 6, service_time.mean = '50ms', instance_capacity = '12/s' }
        dataset.db = { product = 'rds_multi_az', engine = 'mysql', capacity = '4000/s' }
        call.orders = { from = 'api', to = 'orders', timeout = '1s', attempts = 2, retry_on = ['timeout'] }
        call.db = { from = 'orders', to = 'db', attempts = 3, retry_on = ['timeout'] }";
    let (state, evidence) = promise(brief, "survives/failure.host");
    assert!(state == "open" && evidence.contains("call.db.timeout"), "{state}: {evidence}");
    let roomy = brief.replace("'12/s'", "'400/s'");
    assert_eq!(promise(&roomy, "survives/failure.host").0, "kept");
}

/// `api` has no placement, and so is taken to run in `eu`. `orders` runs in both regions.
fn one_sided(store: &str, more: &str) -> String {
    format!(
        "schema = 6
        region = {{ eu.zones = ['a', 'b', 'c'], us.zones = ['a', 'b', 'c'] }}
        topology.rtt = [{{ between = ['eu/*', 'us/*'], p50 = '80ms' }}]
        workload.web = {{ entry_service = 'api', rate_peak = '2000/s', mix = {{ read = 0.5, write = 0.5 }} }}
        failure.host = {{ mode = 'node_loss', stance = 'tolerate_degraded' }}
        failure.area = {{ mode = 'region_loss', stance = 'tolerate_degraded' }}
        service.api.replicas = 6
        service.orders = {{ replicas = 6, placement = ['eu/*', 'us/*'], service_time.mean = '20ms' }}
        dataset.db = {{ product = '{store}', rto = '1h', replication = {{ n = 3, placement = ['eu/a', 'eu/b', 'eu/c'] }} }}
        cache.hot = {{ on = 'orders', store = 'db', hit_ratio = 0.8 }}
        call.orders = {{ from = 'api', to = 'orders' }}
        call.db = {{ from = 'orders', to = 'db', attempts = 3 }}\n{more}"
    )
}

#[test]
fn a_lost_store_and_too_few_threads_are_two_risks() {
    for each in [15, 16] {
        let document = document_of(&one_sided("aurora", &threads(each)));
        let of_store = line(&document, "stops requests at `db`");
        assert!(of_store.contains("no replica of `db` is left"), "{of_store}");
        assert!(line(&document, "stops requests at `api`").contains("threads"));
    }
}

#[test]
fn calls_to_a_lost_region_fail_until_traffic_moves_although_the_entry_is_elsewhere() {
    for (more, users) in [("", "50% of the requests fail until"), (", attempts = 2, timeout = '1s'", "no errors")] {
        let brief = one_sided("aurora", "").replace("to = 'orders'", &format!("to = 'orders'{more}"));
        assert_says(&row(&brief, "lost/region.us")["users"], users);
    }
}

#[test]
fn a_finding_names_a_zone_that_fills_a_service_beside_a_region_that_overloads_it() {
    // 900/s are 83.3% of six instances, and all of five.
    let brief = shop("180/s", &format!("{ZONE}region.us.zones = ['a', 'b', 'c']\n"))
        .replace("['eu/*']", "['eu/*', 'us/*']")
        + "failure.area = { mode = 'region_loss', stance = 'tolerate_transparent' }";
    let (_, text) = finding(&brief, "PRT-09/service.api").unwrap();
    assert!(text.contains("to 167%. Also, losing 1 of 6 zones raises utilisation from 83.3% to 100%"), "{text}");
}

#[test]
fn a_cache_counts_once_where_a_call_has_the_name_of_its_service() {
    for (store, rate) in
        [("dataset.db.product = 'dynamodb'", "db gets 90/s"), ("service.db.capacity = '100/s'", "db, runs at 90%")]
    {
        let cache = "cache.hot = { on = 'seats', store = 'db', hit_ratio = 0.9 }
            call.query = { from = 'seats', to = 'db', timeout = '500ms', attempts = 1 }";
        let brief = shop("900/s", &format!("{store}\n{cache}"))
            .replace("rate_peak = '900/s'", "rate_peak = '900/s', mix = { read = 1.0, write = 0.0 }");
        for call in ["call.seats", "call.first"] {
            let (_, evidence) = promise(&brief.replace("call.seats", call), "peak/workload.web");
            assert!(evidence.contains(rate), "{call}: {evidence}");
        }
    }
}

#[test]
fn a_row_gives_no_waiting_time_for_a_service_that_is_just_full() {
    // Four instances of 225/s handle exactly the peak.
    for (each, has_time) in [("225/s", false), ("226/s", false), ("900/s", true)] {
        let brief = shop(
            each,
            "dataset.db = { product = 'postgresql', replication = { n = 1, placement = ['eu/a'] } }
            call.db = { from = 'api', to = 'db', timeout = '1s', attempts = 1, per_request = 0.2 }",
        );
        let users = row(&brief, "lost/zone.eu/a")["users"].to_string();
        assert!(users.contains("20% of the requests fail"), "{users}");
        assert_eq!(users.contains("fail after"), has_time, "{users}");
    }
}

#[test]
fn the_row_of_a_hang_keeps_its_threads_unless_its_risk_counts_them() {
    let hang = |brief: &str| line(&document_of(brief), "| `seats` hangs").to_owned();
    let slow = "failure.slow = { mode = 'dep_slow', stance = 'tolerate_degraded', scope = ['service.seats'] }\n";
    let brief = shop("900/s", &format!("{slow}{}", threads(100)));
    let late = hang(&brief.replace("rate_peak = '900/s'", "rate_peak = '900/s', deadline = '500ms'"));
    assert!(late.contains("(risk") && late.contains("threads"), "{late}");
}

#[test]
fn the_numbers_in_the_words_of_the_author_stay_as_written() {
    for words in ["if port 5432 is closed", "in the audit of 2027", "with the 1500ms profile"] {
        let brief = format!(
            "schema = 7
            values = {{ jobs = 5000 }}
            check.jobs = {{ text = 'Jobs', test = 'jobs <= 8000' }}
            scenario.more = {{ text = '{words}', set = {{ jobs = 9000 }} }}"
        );
        let document = document_of(&brief);
        let risk = line(&document, "exceeds its limit");
        assert!(risk.contains(&words[1..]) && risk.contains("9,000"), "{risk}");
    }
}

#[test]
fn the_row_of_a_zone_cites_the_risk_that_its_goal_cites() {
    let single = |product: &str| {
        format!(
            "dataset.db = {{ product = '{product}', replication = {{ n = 1, placement = ['eu/a'] }} }}
            call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}"
        )
    };
    for brief in [
        shop("900/s", &format!("{ZONE}{}", single("postgresql"))),
        shop("900/s", &format!("{ZONE}{MACHINE}{}", single("redis"))),
        shop("190/s", &format!("{ZONE}{MACHINE}{}", threads(11))),
    ] {
        let document = document_of(&brief);
        let cited = |line: &str| line.split_once("(risk").map(|(_, rest)| rest.split(')').next().unwrap().to_owned());
        let goal = cited(line(&document, "The loss of one zone"));
        let row = document.lines().find(|row| row.starts_with("| Zone") || row.starts_with("| Any zone")).unwrap();
        assert!(goal.is_some() && cited(row.split('|').nth(2).unwrap()) == goal, "{goal:?}: {row}");
    }
}

#[test]
fn a_part_that_certainly_stops_is_the_cause_before_one_whose_region_is_assumed() {
    for product in ["postgresql", "mongodb", "redis"] {
        let store = format!(
            "region.us.zones = ['a', 'b', 'c']
            dataset.db = {{ product = '{product}', replication.n = 1 }}
            call.db = {{ from = 'seats', to = 'db', timeout = '1s', attempts = 1 }}"
        );
        let row = row(&shop("900/s", &store), "lost/region.eu");
        assert_eq!(row["cause"]["part"], "service.api", "{row}");
    }
}

#[test]
fn the_numbers_in_an_invariant_stay_as_written() {
    for words in ["Port 5432 stays closed", "The audit of 2027 adds up", "No lease is over 1500ms"] {
        let store = format!(
            "dataset.db = {{ product = 'postgresql', invariants = [{{ kind = 'uniqueness', text = '{words}' }}] }}
            call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}"
        );
        let document = document_of(&shop("900/s", &store));
        assert!(document.contains(words), "{document}");
    }
}

#[test]
fn a_call_with_the_name_of_its_callee_is_shown_by_its_ends() {
    let late = "rate_peak = '900/s', deadline = '500ms'";
    for (old, new) in [
        ("rate_peak = '900/s'", late),
        ("timeout = '1s', attempts = 1", "attempts = 1"),
        ("timeout = '1s', attempts = 1", "timeout = '1s', attempts = 12, retry_on = ['timeout']"),
        ("attempts = 1", "attempts = 1, max_concurrency = 2, max_pending = 0"),
    ] {
        let alike = shop("900/s", MACHINE).replace(old, new);
        let body =
            |brief: &str| document_of(brief).lines().filter(|line| line.contains('`')).collect::<Vec<_>>().join("\n");
        let own = body(&alike.replace("call.seats", "call.reserve"));
        assert_eq!(body(&alike), own);
        assert!(own.contains("`api` → `seats`") && !own.contains("`reserve`"), "{own}");
    }
}

#[test]
fn a_risk_gives_the_threads_that_a_hang_takes_once() {
    let slow = "failure.slow = { mode = 'dep_slow', stance = 'tolerate_degraded', scope = ['service.seats'] }\n";
    for (each, policy) in [
        (30, "timeout = '3s', per_request = 0.2"),
        (40, "timeout = '5s', per_request = 0.1"),
        (64, "timeout = '9s', per_request = 0.1"),
    ] {
        let document =
            document_of(&shop("900/s", &format!("{slow}{}", threads(each))).replace("timeout = '1s'", policy));
        assert_eq!(line(&document, "1. **").matches("calls/s to `seats` wait").count(), 1, "{document}");
    }
}

#[test]
fn a_part_that_only_some_requests_need_does_not_make_a_total_outage_certain() {
    for other in [
        "service.audit = { replicas = 2, placement = ['eu/*'] }",
        "dataset.audit = { product = 'postgresql', replication.placement = ['eu/a', 'eu/b'] }",
        "dataset.audit = { product = 'kafka', replication.placement = ['eu/*'] }
        service.worker = { replicas = 2, placement = ['eu/*', 'us/*'] }
        queue.audit = { on = 'worker', kind = 'broker_log' }",
    ] {
        let users = |share: f64| {
            let brief = format!(
                "schema = 6
                region = {{ eu.zones = ['a', 'b', 'c'], us.zones = ['a', 'b', 'c'] }}
                workload.web = {{ entry_service = 'api', rate_peak = '100/s' }}
                failure.f = {{ mode = 'region_loss', stance = 'tolerate_degraded' }}
                service.api = {{ replicas = 6, placement = ['eu/*', 'us/*'], capacity = '9000/s' }}
                dataset.db.product = 'rds_multi_az'
                call.db = {{ from = 'api', to = 'db', timeout = '1s', attempts = 1 }}
                {other}
                call.audit = {{ from = 'api', to = 'audit', timeout = '1s', attempts = 1, per_request = {share:?} }}"
            );
            let row = super::row(&brief, "lost/region.eu");
            ["users", "because"].map(|key| row[key].as_str().unwrap().to_owned())
        };
        let ([some, _], [all, because]) = (users(0.1), users(1.0));
        assert!(some.starts_with("all requests fail") && some.ends_with("(if db runs only in eu)"), "{some}");
        assert!(all.starts_with("all requests fail") && !all.contains("(if"), "{all}");
        assert!(because.contains("audit") && !because.contains("db"), "{because}");
    }
}
