//! Values that people rarely know: each is tried at both ends of its range.

use dsbench::brief::{self, Brief, Edit};
use dsbench::simulation::{Control, Fault, Options, Request, Verdict, study};
use dsbench::system::System;

use super::{quick, simulated, with};

fn without(changes: &str, fields: &[&str]) -> Brief {
    let mut brief = with(changes);
    brief::apply(&mut brief, &fields.iter().map(|field| Edit::unset(*field)).collect::<Vec<_>>()).unwrap();
    brief
}

#[test]
fn rates_capacities_and_timeouts_decide_without_a_service_time() {
    let verdict = |rate: u32| {
        let brief = without(&format!("workload.pages.rate_peak = \"{rate}/s\""), &["service.db.service_time"]);
        quick(&brief, "capacity:db").verdict
    };
    assert_eq!([30, 65, 200].map(verdict), [Verdict::Recovers, Verdict::DoesNotRecover, Verdict::FailsWithoutFault]);
}

#[test]
fn a_missing_capacity_is_named_with_its_threshold() {
    let scenario = quick(&without("workload.pages.rate_peak = \"1000/s\"", &["service.db.capacity"]), "capacity:db");
    assert_eq!(scenario.verdict, Verdict::Undecided);
    // Two attempts need twice the load, and a little more to work off the backlog.
    let rate = scenario.outcome.strip_prefix("recovers only if db can do ").and_then(|rest| rest.split_once("/s"));
    assert!((2000..=2400).contains(&rate.unwrap().0.parse().unwrap()), "{}", scenario.outcome);
    assert!(scenario.cause.ends_with("State service.db.capacity."), "{}", scenario.cause);
    let plain = without("call.web-db.attempts = 1", &["service.db.capacity"]);
    assert_eq!(quick(&plain, "capacity:db").verdict, Verdict::Recovers);
}

#[test]
fn retries_after_timeouts_and_waiting_probes_are_named_where_they_decide() {
    let retrying = without("workload.pages.rate_peak = \"60/s\"", &["call.web-db.retry_on"]);
    assert_eq!(quick(&retrying, "capacity:db").outcome, "recovers only if timeouts are not retried by web-db");
    let probed = with(
        "call.web-db = { attempts = 1, timeout = \"30s\" }\n[service.db]\nstartup = \"10min\"\nwarmup = \"10min\"\n\
         liveness = { after = \"5s\", delay = \"11min\" }",
    );
    assert_eq!(quick(&probed, "load").outcome, "recovers only if the probes of db do not wait behind its requests");
}

#[test]
fn a_cancellation_that_is_not_stated_is_absent() {
    let brief = without("workload.pages.rate_peak = \"60/s\"", &["call.web-db.cancel_propagation"]);
    assert_eq!(quick(&brief, "capacity:db").verdict, Verdict::DoesNotRecover);
}

#[test]
fn keys_without_a_skew_do_not_replace_the_stated_hit_ratio() {
    let changes = "workload.pages = { rate_peak = \"400/s\", key_count = 5000000 }\ncache.pages = { on = \"web-db\", hit_ratio = 0.9, ttl = \"1h\" }";
    assert_eq!(quick(&with(changes), "load,factor=1.2").verdict, Verdict::Recovers);
}

#[test]
fn a_stated_limit_that_is_left_out_prevents_a_verdict() {
    let scenario = quick(&with("workload.pages.rate_peak = \"20/s\"\nservice.db.time_limit = \"30ms\""), "capacity:db");
    assert_eq!((scenario.verdict, scenario.outcome.as_str()), (Verdict::Undecided, "is not checked"));
    assert!(scenario.cause.contains("service.db.time_limit"), "{}", scenario.cause);
}

#[test]
fn every_preset_gets_an_answer() {
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/templates/presets")).unwrap() {
        let brief = brief::read(&std::fs::read_to_string(entry.unwrap().path()).unwrap()).unwrap();
        let request = Request { options: Options { seeds: 1, threads: 1, ..Options::default() }, ..Request::default() };
        let worst = study(&System::new(&brief), &request, &Control::NONE).unwrap().scenarios.remove(0);
        assert!(worst.load == 500.0 && worst.headline.contains("the system recovers"), "{}", worst.headline);
    }
}

#[test]
fn the_highest_load_and_the_fixes_hold_if_timeouts_turn_out_to_be_retried() {
    let options = Options { seeds: 1, threads: 1, ..Options::default() };
    for (outer, inner, rate) in crate::support::sweep::sample([(3, 3, 45), (2, 3, 60), (4, 2, 55)], 1) {
        let layers = format!(
            "workload.pages.rate_peak = \"{rate}/s\"\n\
             service.api = {{ replicas = 1, capacity = \"1000/s\", service_time.mean = \"1ms\" }}\n\
             call.web-api = {{ from = \"web\", to = \"api\", timeout = \"5s\", attempts = {outer} }}\n\
             call.web-db = {{ from = \"api\", attempts = {inner} }}"
        );
        let brief = without(&layers, &["call.web-db.retry_on"]);
        let faults = vec![Fault::parse(&System::new(&brief), "capacity:db").unwrap()];
        let request = Request { faults, options: options.clone(), map: false };
        let found = study(&System::new(&brief), &request, &Control::NONE).unwrap();
        let limit = found.load_limit.unwrap().per_s().unwrap();
        assert!(limit <= 100.0 / f64::from(outer * inner) * 1.1, "{limit}");
        assert!(found.notes.iter().any(|note| note.contains("the worst case for call.")), "{:?}", found.notes);
        assert!(found.fixes.len() > 1);
        for fix in &found.fixes {
            let mut changed = brief.clone();
            brief::apply(&mut changed, &fix.edits).unwrap();
            let again = simulated(&changed, "capacity:db", &options);
            assert_eq!(again.verdict, Verdict::Recovers, "{}: {}", fix.text, again.outcome);
        }
    }
}

#[test]
fn a_lost_zone_names_the_store_that_it_stops_and_the_place_that_it_assumes() {
    for product in ["aurora", "rds_multi_az", "cloud_sql"] {
        let run = |placement: &str| {
            let text = format!(
                "schema = 6
                region.eu.zones = ['a', 'b', 'c']
                workload.pages = {{ entry_service = 'web', rate_peak = '50/s' }}
                service.web = {{ replicas = 3, placement = ['eu/*'], instance_capacity = '300/s' }}
                dataset.db = {{ product = '{product}', capacity = '900/s'{placement} }}
                call.db = {{ from = 'web', to = 'db', timeout = '300ms', attempts = 1 }}"
            );
            quick(&dsbench::brief::read(&text).unwrap(), "zone:eu/a")
        };
        let (unplaced, placed) = (run(""), run(", replication.placement = ['eu/a', 'eu/b']"));
        assert!(unplaced.headline.contains(" there) at 50 requests/s"), "{product}: {}", unplaced.headline);
        assert!(!placed.headline.contains("(if"), "{product}: {}", placed.headline);
        assert!(placed.cause.contains("The loss stops db for a failover of about"), "{product}: {}", placed.cause);
        let elsewhere = run(", replication.placement = ['eu/b', 'eu/c']");
        assert!(!elsewhere.cause.contains("stops db"), "{product}: {}", elsewhere.cause);
    }
}

#[test]
fn the_service_time_that_decides_is_given_below_a_second() {
    for (timeout, threads) in [("2s", 5), ("1s", 2), ("3s", 6)] {
        let text = format!(
            "schema = 6
            workload.pages = {{ entry_service = 'web', rate_peak = '100/s' }}
            service.web = {{ replicas = 4, instance_capacity = '300/s', service_time.mean = '2ms' }}
            limit.t = {{ service = 'web', kind = 'threads', scope = 'instance', limit = {threads} }}
            dataset.db = {{ product = 'dynamodb', capacity = '800/s' }}
            call.db = {{ from = 'web', to = 'db', timeout = '{timeout}', per_request = 0.4, attempts = 1 }}"
        );
        let run = quick(&dsbench::brief::read(&text).unwrap(), "capacity:db");
        let ms = |text: &str, before: &str| -> f64 {
            let number = text.split_once(before).and_then(|(_, rest)| rest.split_once("ms")).map(|(ms, _)| ms.parse());
            number.unwrap_or_else(|| panic!("no time in {text}")).unwrap()
        };
        assert!(ms(&run.outcome, "takes at most ") < ms(&run.cause, "a service time of "), "{}", run.outcome);
    }
}
