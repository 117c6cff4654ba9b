//! Calls to datasets, caches and queues.

use serde_json::Value;

use super::{json, promise};
use crate::cli_support::Sandbox;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

const SHOP: &str = "schema = 6
workload.web = { entry_service = 'api', rate_peak = '200/s', deadline = '2s' }
service.api = { replicas = 4, capacity = '1000/s', service_time.mean = '5ms' }
dataset.orders.product = 'postgresql'
";

fn members<'a>(list: &'a Value, key: &str) -> Vec<&'a str> {
    list.as_array().unwrap().iter().map(|one| one[key].as_str().unwrap()).collect()
}

/// The same system with calls to a dataset, and with a service in its place.
fn twins(dice: &mut Dice) -> [String; 2] {
    let (rate, p99) = (dice.pick(&[50, 400, 3000]), dice.pick(&[4, 30, 120]));
    let sizes = format!(
        "capacity = '{}/s', service_time.mean = '2ms', latency = {{ p50 = '3ms', p99 = '{p99}ms' }}",
        dice.pick(&[900, 20_000])
    );
    let mut calls = String::new();
    for (from, to) in [("edge", "api"), ("api", "db"), ("edge", "db")].into_iter().take(2 + dice.below(2)) {
        let (timeout, attempts, each) = (dice.pick(&[200, 900]), 1 + dice.below(3), dice.pick(&[0.2, 1.0, 3.0]));
        calls += &format!(
            "call.{from}-{to} = {{ from = '{from}', to = '{to}', timeout = '{timeout}ms', attempts = {attempts}, per_request = {each:?} }}\n"
        );
    }
    let head = format!(
        "schema = 6\nworkload.web = {{ entry_service = 'edge', rate_peak = '{rate}/s', deadline = '3s' }}\n\
         service.edge = {{ replicas = 3, service_time.mean = '1ms' }}\nservice.api = {{ replicas = 3, service_time.mean = '4ms' }}\n{calls}"
    );
    [
        format!("{head}dataset.db = {{ product = 'postgresql', {sizes} }}\n"),
        format!("{head}dataset.db.product = 'postgresql'\nservice.db = {{ datasets = ['db'], {sizes} }}\n"),
    ]
}

#[test]
fn a_call_to_a_store_gives_the_load_and_the_times_of_a_service_in_its_place() {
    for seed in 0..rounds(40, 2) {
        let briefs = twins(&mut Dice::new(2 * u64::from(seed) + 1));
        let numbers = briefs.each_ref().map(|brief| {
            let derived = json(&["derive"], brief);
            let all = derived["figures"].as_array().unwrap().iter();
            let of_calls = all.filter(|own| own["entity"].as_str().unwrap().starts_with("call."));
            of_calls
                .map(|own| [&own["id"], &own["part"], &own["entity"], &own["value"]].map(ToString::to_string))
                .collect::<Vec<_>>()
        });
        assert!(numbers[0].len() > 4, "{numbers:?}");
        assert_eq!(numbers[0], numbers[1], "{}", briefs[0]);
        let [plan, other] = briefs.each_ref().map(|brief| json(&["plan", "--calls"], brief)["rows"].take());
        assert_eq!(plan, other, "{}", briefs[0]);
        let [run, other] =
            briefs.each_ref().map(|brief| json(&["simulate", "--fault", "capacity:db", "--seeds", "1"], brief));
        assert_eq!(run["scenarios"][0]["timeline"]["good"], other["scenarios"][0]["timeline"]["good"], "{}", briefs[0]);
    }
}

#[test]
fn findings_about_a_store_name_only_fields_that_it_has() {
    for seed in 0..rounds(20, 4) {
        let [brief, _] = twins(&mut Dice::new(2 * u64::from(seed) + 1));
        let brief = format!(
            "{brief}cache.hot.on = 'api'\ncall.lookup = {{ from = 'api', to = 'hot' }}\nqueue.out.kind = 'broker_log'\ncall.send = {{ from = 'api', to = 'out' }}\n"
        );
        let checked = json(&["check", "--all"], &brief).to_string();
        let paths = checked.split('"').filter(|text| {
            ["dataset.db.", "cache.hot.", "queue.out.", "service."].iter().any(|start| text.starts_with(start))
        });
        for path in paths.filter(|text| !text.contains(' ')).collect::<std::collections::BTreeSet<_>>() {
            let is_store = ["db", "hot", "out"].iter().any(|id| path.starts_with(&format!("service.{id}")));
            assert!(dsbench::brief::path::named(path).is_ok() && !is_store, "{path}");
        }
    }
}

#[test]
fn a_dataset_that_is_only_listed_gets_a_stall_and_a_plan_but_no_new_finding() {
    let listed = SHOP.replace("replicas = 4", "replicas = 4, datasets = ['orders']");
    assert!(!json(&["check", "--all"], &listed)["findings"].to_string().contains("call."));
    assert!(
        members(&json(&["simulate", "--seeds", "1"], &listed)["scenarios"], "fault")
            .contains(&"capacity:orders,left=0,length=10s")
    );
    let sandbox = Sandbox::new();
    sandbox.write("a.brief.toml", &listed);
    assert!(sandbox.run(&["plan", "--calls"]).err.contains("state dataset.orders.latency.p99"));
    sandbox.write("a.brief.toml", &format!("{listed}dataset.orders.latency.p99 = '20ms'\n"));
    assert_eq!(sandbox.run(&["plan", "--calls", "--apply"]).code, 0);
    let call = &sandbox.read("a.brief.toml").parse::<toml::Table>().unwrap()["call"]["api-orders"];
    assert_eq!(call["to"].as_str(), Some("orders"));
    assert!(call.get("timeout").is_some() && call.get("max_concurrency").is_some(), "{call}");
}

#[test]
fn a_callee_that_does_not_exist_gets_its_line_and_the_nearest_name() {
    for (to, nearest) in [("order", "orders"), ("dataset.order", "orders"), ("ap", "api")] {
        let ran = Sandbox::new().run_with(&["check", "-"], &format!("{SHOP}[call.save]\nfrom = 'api'\nto = '{to}'\n"));
        assert_eq!(ran.code, 2);
        assert!(ran.err.contains(":7:") && ran.err.contains(&format!("did you mean `{nearest}`")), "{}", ran.err);
    }
}

#[test]
fn a_name_that_a_service_and_a_dataset_share_means_the_service() {
    let brief = |to: &str| {
        let sized = SHOP.replace("dataset.orders.product", "dataset.orders.capacity = '100/s'\ndataset.orders.product");
        format!(
            "{sized}service.orders.capacity = '900/s'\ncall.save = {{ from = 'api', to = '{to}', timeout = '1s', attempts = 1 }}\n"
        )
    };
    assert_eq!(promise(&brief("orders"), "peak/workload.web").0, "kept");
    assert_eq!(promise(&brief("dataset.orders"), "peak/workload.web").0, "broken");
}

#[test]
fn a_call_to_a_store_is_saved_as_format_6_and_follows_a_new_name() {
    let mut text = format!("{}service.pay.replicas = 2\n", SHOP.replace("schema = 6", "schema = 2"));
    let mut brief = dsbench::brief::read(&text).unwrap();
    for (field, value, schema) in [("from", "api", 2), ("to", "pay", 2), ("to", "orders", 6)] {
        let edits = [dsbench::brief::Edit::set(format!("call.save.{field}"), value)];
        dsbench::brief::apply(&mut brief, &edits).unwrap();
        text = dsbench::brief::rewrite(&text, &edits).unwrap();
        assert_eq!([brief.schema, dsbench::brief::read(&text).unwrap().schema], [Some(schema); 2]);
    }
    for (name, meant) in [("ledger", "ledger"), ("pay", "dataset.pay")] {
        let edits = dsbench::brief::links::following(&brief, "dataset.orders", name).unwrap();
        assert_eq!(edits, [dsbench::brief::Edit::set("call.save.to", meant)]);
    }
}

#[test]
fn a_provider_that_calls_back_sends_a_webhook_and_closes_no_cycle() {
    let brief = format!(
        "{SHOP}service.psp.external = true\nservice.worker.capacity = '100/s'\nqueue.jobs = {{ on = 'worker', kind = 'broker_queue' }}\n\
         call.enqueue = {{ from = 'api', to = 'jobs' }}\ncall.charge = {{ from = 'worker', to = 'psp' }}\ncall.paid = {{ from = 'psp', to = 'api' }}\n"
    );
    assert!(!members(&json(&["check"], &brief)["findings"], "rule").contains(&"RTY-12"));
    assert!(
        json(&["check", "--all"], &brief)["findings"].to_string().contains("200/s"),
        "the messages still reach their consumer"
    );
    assert_ne!(promise(&brief, "peak/workload.web").0, "kept");
}

#[test]
fn a_proposed_timeout_outlasts_a_lost_packet_where_the_deadline_has_room() {
    let timeout = |deadline: &str, mode: &str| {
        let call = format!(
            "dataset.orders.latency.p99 = '2ms'\ncall.save = {{ from = 'api', to = 'orders', idempotency.mode = '{mode}' }}\n"
        );
        json(&["plan", "--calls"], &(SHOP.replace("'2s'", deadline) + &call))["rows"][0]["timeout_ms"].as_f64().unwrap()
    };
    assert!((1002.0..1500.0).contains(&timeout("'10s'", "none")));
    assert!((202.0..300.0).contains(&timeout("'10s'", "natural")));
    assert!(timeout("'150ms'", "none") < 150.0);
}

#[test]
fn without_a_p99_a_fix_lets_a_hanging_callee_hold_a_quarter_of_the_threads() {
    let brief = SHOP.replace(", deadline = '2s'", "")
        + "limit.threads = { service = 'api', kind = 'threads', scope = 'instance', limit = 20 }\n\
           call.save = { from = 'api', to = 'orders', per_request = 0.02, attempts = 1 }\n";
    let checked = json(&["check", "--all"], &brief);
    let finding = checked["findings"].as_array().unwrap().iter().find(|f| f["rule"] == "DDL-03").unwrap();
    // 4 calls/s x 5 s hold 20 of 80 threads.
    assert_eq!(finding["fixes"][0]["edits"][0]["value"], "5s");
}

#[test]
fn the_short_forms_of_older_formats_keep_their_meaning() {
    let read = |more: &str| dsbench::brief::read(&(SHOP.replace("schema = 6", "schema = 5") + more)).unwrap();
    let arrow = read("call.save = { from = 'api', to = 'orders' }\n");
    assert_eq!((arrow.call.len(), arrow.get("service.api.datasets")), (0, Some(vec!["orders"].into())));
    let timed = "call.save = { from = 'api', to = 'orders', timeout = '1s' }\n";
    assert_eq!(read(timed).get("service.orders.datasets"), Some(vec!["orders"].into()));
    assert!(!dsbench::brief::read(&format!("{SHOP}{timed}")).unwrap().has("service.orders"));
}

#[test]
fn a_full_limiter_before_a_store_is_reported() {
    let brief = "schema = 6\nworkload.web = { entry_service = 'api', rate_peak = '300/s' }\nservice.api = {}\ndataset.db = {}\n\
                 call.db = { from = 'api', to = 'db', attempts = 1 }\n\
                 limiter.api = { on = 'api', kind = 'token_bucket', scope = 'fleet', limit = '100/s' }\n";
    assert_eq!(super::promise(brief, "peak/workload.web").0, "broken");
}

#[test]
fn the_document_draws_each_store_that_is_called_once() {
    let sandbox = Sandbox::new();
    let calls = "cache.rows = { on = 'api', store = 'orders', hit_ratio = 0.8 }
        queue.events.kind = 'broker_log'
        call.save = { from = 'api', to = 'orders', attempts = 2 }
        call.look = { from = 'api', to = 'rows', attempts = 2 }
        call.tell = { from = 'api', to = 'events' }\n";
    sandbox.write("a.brief.toml", &format!("{SHOP}{calls}"));
    assert!(sandbox.run(&["export", "a.brief.toml"]).code < 2);
    let document = sandbox.read("docs/a.md");
    let lines = |opening: &str| -> Vec<&str> {
        let diagram = document.split_once(opening).unwrap().1.split_once("```").unwrap().0;
        diagram.lines().skip(1).map(str::trim).collect()
    };
    let chart = lines("flowchart");
    for store in ["(\"orders", "\"rows<br/>", "\"events<br/>"] {
        assert_eq!(chart.iter().filter(|line| line.contains(store)).count(), 1, "{chart:#?}");
    }
    // Five parts; three calls, of which one carries the misses of the cache, and the clients.
    assert_eq!((chart.len(), chart.iter().filter(|line| line.contains("->")).count()), (9, 4), "{chart:#?}");
}
