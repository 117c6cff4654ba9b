//! A move switches the arrows of its services, and no phase leads one to a store that lacks the data.

use serde_json::Value;

use super::checked;
use crate::cli_support::Sandbox;
use crate::support::random::Dice;
use crate::support::sweep::{rounds, sample};

const MOVE: &str = "schema = 6
workload.site = { entry_service = 'edge', rate_peak = '200/s', mix = { read = 0.5, write = 0.5 } }
service.edge.capacity = '2000/s'
service.articles = { capacity = '2000/s', datasets = ['old'] }
call.articles = { from = 'edge', to = 'articles', timeout = '2s', attempts = 1 }
dataset.old = { product = 'postgresql', size = '50 GB' }
dataset.fresh = { product = 'postgresql', added = 'start' }
move.rows = { from = 'old', to = 'fresh', copy_rate = '50 MB/s', apply_rate = '3000/s', log_retention = '24h', warmed_up = true }
service.billing.capacity = '2000/s'
";

/// The ways in which `billing` changes its store: today's arrow, and the values that `PHASE` sets.
const WAYS: [(&str, &str); 4] = [
    (
        "call.billing = { from = 'edge', to = 'billing' }\nservice.billing.datasets = ['old']",
        "'service.billing.datasets' = ['fresh']",
    ),
    (
        "call.billing = { from = 'edge', to = 'billing' }\ncall.save = { from = 'billing', to = 'old', timeout = '1s' }",
        "'call.save.to' = 'fresh'",
    ),
    (
        "call.billing = { from = 'edge', to = 'billing' }\ncall.save = { from = 'billing', to = 'old', timeout = '1s', removed = 'PHASE' }\n\
         call.store = { from = 'billing', to = 'fresh', timeout = '1s', added = 'PHASE' }",
        "",
    ),
    (
        "service.billing.datasets = ['fresh']\nservice.billing.added = 'start'\ncall.billing = { from = 'edge', to = 'billing', added = 'PHASE' }",
        "",
    ),
];

const STEPS: [&str; 9] = [
    "replicate",
    "backfill",
    "catch_up",
    "compare",
    "pause_writes",
    "catch_up",
    "switch_reads",
    "replicate_back",
    "switch_writes",
];

/// With the steps of the move if `has_steps`, and a phase that changes the store before the step `place`.
fn brief((arrow, set): (&str, &str), has_steps: bool, place: usize) -> String {
    let steps = STEPS.iter().enumerate().filter(|_| has_steps);
    let mut phases: Vec<String> = steps.map(|(n, kind)| format!("[phase.step-{n}]\nkind = '{kind}'\n")).collect();
    phases.insert(
        place.min(phases.len()),
        format!("[phase.repoint]\n{}", if set.is_empty() { String::new() } else { format!("set = {{ {set} }}\n") }),
    );
    format!("{MOVE}{}\n[phase.start]\n{}", arrow.replace("PHASE", "repoint"), phases.concat())
}

fn completeness(checked: &Value) -> &Value {
    checked["promises"].as_array().unwrap().iter().find(|promise| promise["id"] == "complete/move.rows").unwrap()
}

#[test]
fn a_service_that_changes_its_store_before_the_switch_breaks_the_move() {
    for way in sample(WAYS, 1) {
        let early = checked(&brief(way, true, 0));
        assert_eq!(completeness(&early)["state"], "broken", "{way:?}");
        assert!(completeness(&early)["evidence"].as_str().unwrap().contains("before that has the data"), "{way:?}");
        assert_eq!(completeness(&checked(&brief(way, true, STEPS.len())))["state"], "kept", "{way:?}");
    }
}

#[test]
fn no_proposed_phase_calls_a_store_that_lacks_the_data() {
    for seed in 0..rounds(32, 1) {
        let mut dice = Dice::new(2 * u64::from(seed) + 1);
        let text = brief(WAYS[seed as usize % WAYS.len()], dice.one_in(2), dice.below(STEPS.len() + 1));
        let sandbox = Sandbox::new();
        sandbox.write("a.brief.toml", &text);
        let ran = sandbox.run(&["plan", "--rollout", "--apply"]);
        assert_eq!(ran.code, 0, "{}{}\n{text}", ran.out, ran.err);
        let planned = sandbox.read("a.brief.toml");
        let file: toml::Table = planned.parse().unwrap();
        let phases = file["phase"].as_table().unwrap();
        let order = |name: &str| {
            phases[name]
                .get("order")
                .and_then(toml::Value::as_integer)
                .unwrap_or_else(|| phases.keys().position(|own| own == name).unwrap() as i64 + 1)
        };
        let of_kind = |kind: &str| {
            phases
                .iter()
                .filter(|(_, own)| own.get("kind").and_then(toml::Value::as_str) == Some(kind))
                .map(|(name, _)| order(name))
                .max()
                .unwrap()
        };
        let setting = phases
            .iter()
            .filter(|(_, own)| own.get("set").is_some_and(|set| set.to_string().contains("fresh")))
            .map(|(name, _)| name.as_str());
        let adding = file["call"].as_table().unwrap().values().filter_map(|call| call.get("added")?.as_str());
        let switches: Vec<i64> = setting.chain(adding).map(order).collect();
        assert!(
            !switches.is_empty() && switches.iter().all(|place| *place > of_kind("backfill").max(of_kind("catch_up"))),
            "{planned}"
        );
        assert_eq!(completeness(&checked(&planned))["state"], "kept", "{planned}");
    }
}

#[test]
fn a_move_takes_only_its_services_along() {
    let users = |text: &str| {
        let brief = dsbench::brief::read(text).unwrap();
        ["articles", "billing"]
            .map(|service| brief.get(&format!("service.{service}.datasets")).unwrap()[0].as_str().unwrap().to_owned())
    };
    let unnamed = brief((WAYS[0].0, ""), true, 0);
    assert_eq!(users(&unnamed), ["fresh", "fresh"]);
    assert_eq!(users(&unnamed.replace("warmed_up = true", "services = ['articles']")), ["fresh", "old"]);
    assert_eq!(users(&brief(WAYS[0], true, STEPS.len())), ["old", "fresh"]);
}
