//! `dsbench simulate` as a process: its text, its JSON, its exit codes and its errors.

use serde_json::Value;

use super::text_with;
use crate::cli_support::{Ran, Sandbox};

/// A fifth of the size of the base system, which keeps the searches short.
const SMALL: &str = "workload.pages.rate_peak = \"14/s\"\nservice.db.capacity = \"20/s\"\ncall.web-db.timeout = \"3s\"\n\
                     service.db.service_time.mean = \"50ms\"\n";

fn simulate(changes: &str, args: &str) -> Ran {
    let sandbox = Sandbox::new();
    sandbox.write("x.brief.toml", &text_with(changes));
    sandbox.run(&["simulate", "x.brief.toml"].into_iter().chain(args.split_whitespace()).collect::<Vec<_>>())
}

#[test]
fn a_design_that_stays_down_exits_with_1_and_gets_its_cause_and_fixes() {
    let text = simulate(SMALL, "--seeds 2").no();
    assert!(
        text.starts_with("db hangs for 10s at 14 requests/s: the system does not recover (0 of 2 runs)\n"),
        "{text}"
    );
    for part in ["\n  succeeded  ", "/s of 20/s, db\n", "fault", "It recovers up to ", "- call.web-db.attempts = 1 "] {
        assert!(text.contains(part), "{part}\n{text}");
    }
    assert!(text.lines().all(|line| line.chars().count() <= 80), "{text}");
}

#[test]
fn a_sound_design_exits_with_0_and_the_worst_fault_leads() {
    let more = "service.log = { capacity = \"900/s\", service_time.mean = \"1ms\" }\nworkload.pages.deadline = \"2s\"\n\
                call.web-db.attempts = 1\ncall.web-log = { from = \"web\", to = \"log\", async = true }";
    let text = simulate(&format!("{SMALL}{more}"), "--seeds 2").ok();
    assert!(
        text.starts_with("db hangs for 10s at 14 requests/s:") && text.contains("the system recovers in about"),
        "{text}"
    );
    assert!(text.contains("1 other fault:\n  log hangs for 10s  recovers at once\n"), "{text}");
    assert!(text.replace('\n', " ").contains("Above that, it does not recover if db hangs for 10s."), "{text}");
    let unwrapped = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(unwrapped.contains("call.web-log.cancel_propagation = false"), "{text}");
}

#[test]
fn a_missing_capacity_and_settings_without_a_model_are_named() {
    let changes = format!(
        "{SMALL}service.disk = {{}}\ncall.db-disk = {{ from = \"db\", to = \"disk\", connect_timeout = \"1s\" }}"
    );
    let report = simulate(&changes, "--fault slow:disk --seeds 1 --json").json();
    assert_eq!((&report["recovers"], &report["scenarios"][0]["verdict"]), (&Value::Null, &"undecided".into()));
    assert_eq!(
        (&report["missing"][0], &report["not_modelled"][0]),
        (&"service.disk.capacity".into(), &"call.db-disk.connect_timeout".into())
    );
}

#[test]
fn the_page_describes_every_key_of_the_json() {
    fn keys(at: &str, value: &Value, all: &mut Vec<String>) {
        match value {
            Value::Object(map) if !at.ends_with(".edits[]") => {
                map.iter().for_each(|(key, value)| keys(format!("{at}.{key}").trim_start_matches('.'), value, all));
            }
            Value::Array(list) if list.first().is_some_and(Value::is_object) => keys(&format!("{at}[]"), &list[0], all),
            _ => all.push(at.trim_end_matches("[]").to_owned()),
        }
    }
    let report: Value = serde_json::from_str(&simulate(SMALL, "--seeds 1 --map --json --duration 100s").no()).unwrap();
    assert_eq!((&report["schema"], &report["recovers"]), (&"dsbench/simulate/1".into(), &false.into()));
    let mut printed = Vec::new();
    keys("", &report, &mut printed);
    let page = include_str!("../../../reference/simulate.md").split_once("## JSON").unwrap().1;
    let described: Vec<_> =
        page.lines().filter_map(|line| Some(line.strip_prefix("| `")?.split_once('`')?.0)).collect();
    assert_eq!(printed[1..], described);
}

#[test]
fn wrong_input_is_refused_with_the_next_step() {
    let chain = "workload.pages.rate_peak = \"1000000/s\"\nservice.db.service_time.mean = \"1s\"";
    for (changes, args, message, hint) in [
        ("", "--fault capacity:dbb", "there is no service \"dbb\"", "did you mean `db`?"),
        ("", "--fault capcity:db", "there is no kind of fault \"capcity\"", "did you mean `capacity`?"),
        ("", "--fault db", "is a service, not a kind of fault", "capacity:db"),
        ("", "--fault slow:db,lenght=3s", "\"lenght\"", "did you mean `length`?"),
        ("", "--fault capacity,left=2", "left=2 in the fault: expected a number from 0 to 1", "capacity:db,left=0"),
        ("", "--fault capacity,length=10", "add a unit", "length=10s"),
        ("", "--fault zone", "needs a zone", "omit --fault"),
        ("", "--watch wep", "there is no service \"wep\"", "did you mean `web`?"),
        ("", "--duration 35s", "the fault ends at 30s", "at least 50s"),
        ("", "--load 1/min", "too few to simulate", "at least 0.5/s"),
        ("service.idle = {}", "--fault slow:idle", "no workload reaches idle", "a call that leads to it"),
        ("call.back = { from = \"db\", to = \"web\" }", "", "the calls form a cycle", "async"),
        (chain, "--fault capacity", "the limit is 48000000", "lower the load"),
    ] {
        let err = simulate(changes, args).wrong();
        let (found, next) = err.split_once("hint: ").unwrap_or_default();
        assert!(found.contains(message) && next.contains(hint), "{args}: {err}");
    }
}

#[test]
fn more_successes_than_the_capacity_allows_are_explained() {
    for (rate, is_overloaded) in [(40, true), (60, true), (10, false)] {
        let brief = format!(
            "schema = 6\nworkload.w = {{ entry_service = 'api', rate_peak = '{rate}/s' }}\n\
             service.api = {{ replicas = 6, service_time = '200ms' }}\n\
             limit.t = {{ service = 'api', kind = 'threads', scope = 'instance', limit = 1, waits = true }}"
        );
        let text = Sandbox::new().write("x.brief.toml", &brief).run(&["simulate", "--seeds", "1"]).out;
        assert!(text.contains("succeeded") && text.contains("counts when it arrives") == is_overloaded, "{text}");
    }
}

#[test]
fn requests_that_only_publish_are_not_said_to_wait_for_slow_consumers() {
    for (kind, rate) in [("broker_log", 30), ("broker_queue", 30), ("broker_queue", 60)] {
        let brief = format!(
            "schema = 6\nworkload.w = {{ entry_service = 'api', rate_peak = '{rate}/s' }}\n\
             service = {{ api.capacity = '200/s', worker.service_time.mean = '200ms' }}\n\
             queue.jobs = {{ on = 'worker', kind = '{kind}', consumers = 2 }}\ncall.c = {{ from = 'api', to = 'jobs' }}"
        );
        let text = Sandbox::new().write("x.brief.toml", &brief).run(&["simulate", "--seeds", "1"]).no();
        assert!(text.contains("of 10/s, jobs") && !text.contains("counts when it arrives"), "{text}");
    }
}
