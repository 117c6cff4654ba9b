//! The verdicts on briefs with known answers, and on pairs of transactions that ran on real servers.

use std::fmt::Write;
use std::path::Path;

use dsbench::api::{self, PromiseState};
use serde_json::Value;

use crate::support::sweep::sample;

#[test]
fn each_invariant_needs_its_known_number_of_faults_to_break() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/flows");
    let known: toml::Table = include_str!("../../data/flows/cases.toml").parse().unwrap();
    for case in sample(known["case"].as_array().unwrap(), 8) {
        let name = case["brief"].as_str().unwrap();
        let brief = api::read(&std::fs::read_to_string(folder.join(name)).unwrap()).unwrap();
        for faults in 0..=2 {
            let all = api::verify_flows(&brief, faults);
            assert_eq!(all.len(), case["invariant"].as_table().unwrap().len(), "{name}");
            for found in all {
                let needed = case["invariant"][&found.entity["invariant.".len()..]]["faults"].as_integer();
                let breaks = needed.is_some_and(|needed| needed <= faults.into());
                assert_eq!(found.state == PromiseState::Broken, breaks, "{name} with {faults}: {found:?}");
                assert_ne!(found.state, PromiseState::NotChecked, "{name} with {faults}: {found:?}");
            }
        }
    }
}

fn texts(list: &Value) -> Vec<&str> {
    list.as_array().unwrap().iter().map(|text| text.as_str().unwrap()).collect()
}

#[test]
fn two_transactions_commit_with_just_the_outcomes_that_real_servers_gave() {
    let recorded: Value = serde_json::from_str(include_str!("../../data/flows/isolation.json")).unwrap();
    for case in recorded["cases"].as_array().unwrap() {
        for (level, outcomes) in case["outcomes"].as_object().unwrap() {
            let mut text =
                format!("schema = 5\ndataset.db = {{ product = {}, tables = {} }}\n", case["product"], case["tables"]);
            for side in ["a", "b"] {
                let steps = format!("transaction db {level}:\n  {}", texts(&case[side]).join("\n  "));
                writeln!(text, "flow.{side} = {{ runs = 1, steps = {steps:?} }}").unwrap();
            }
            // A repeat after an abort would give the outcome of a serial order, which the servers gave too.
            let both = "exists (select 1 from a.replies) and exists (select 1 from b.replies)";
            writeln!(text, "invariant.only.always = \"not ({both}) or ({})\"", texts(outcomes).join(") or (")).unwrap();
            for (number, outcome) in texts(outcomes).iter().enumerate() {
                writeln!(text, "invariant.never-{number}.always = \"not ({outcome})\"").unwrap();
            }
            let all = api::verify_flows(&api::read(&text).unwrap(), 0);
            assert_eq!(all[0].state, PromiseState::Kept, "{} at {level}: {:?}", case["name"], all[0]);
            assert!(
                all[1..].iter().all(|one| one.state == PromiseState::Broken),
                "{} at {level}: {all:?}",
                case["name"]
            );
        }
    }
}
