//! Seeded properties of decisions and dismissals, on the examples and on the flawed designs.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::Path;

use serde_json::Value;

use super::{FILE, RECEIPTS, folder, risks};
use crate::cli_support::Sandbox;
use crate::page::document_of;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

#[test]
fn all_that_the_author_states_appears() {
    let base = &RECEIPTS[..RECEIPTS.find("[risk.threads]").unwrap()];
    for seed in 0..rounds(200, 10) {
        let (mut dice, mut brief, mut words) = (Dice::new(seed.into()), base.to_owned(), Vec::new());
        let mut table = |dice: &mut Dice, head: String, fields: &[&str], links: &[String]| {
            let _ = writeln!(brief, "[{head}]");
            for field in fields.iter().filter(|_| !dice.one_in(3)) {
                words.push(format!("Word{}x", words.len()));
                let _ = writeln!(brief, "{field} = '{}'", words[words.len() - 1]);
            }
            for link in links.iter().filter(|_| dice.one_in(3)) {
                let _ = writeln!(brief, "{link}");
            }
        };
        let count = 1 + dice.below(14);
        for i in 0..count {
            let fields =
                ["headline", "text", "accepted", "test", "passes_if", "mitigation", "detection", "residual", "owner"];
            table(
                &mut dice,
                format!("risk.r{i}"),
                &fields,
                &["checks = ['threads']".into(), "findings = ['OVL-02']".into()],
            );
        }
        for i in 0..dice.below(14) {
            let links = [format!("for = ['r{}']", dice.below(count)), "set = { pool = '30 threads' }".into()];
            table(&mut dice, format!("change.c{i}"), &["after", "before", "owner", "guardrail", "rollback"], &links);
        }
        for i in 0..dice.below(25) {
            let links = [
                format!("risk = 'r{}'", dice.below(count)),
                "checks = ['threads']".into(),
                "promises = ['slo.available']".into(),
            ];
            table(&mut dice, format!("goal.g{i}"), &["text", "measure", "target"], &links);
        }
        let document = document_of(&brief);
        let lost: Vec<&String> = words.iter().filter(|word| !document.contains(*word)).collect();
        assert!(lost.is_empty(), "seed {seed}: {lost:?} of\n{brief}\nare not in\n{document}");
        assert_references_exist(&document);
    }
}

/// The risks are numbered without a gap, and no text cites another number.
#[track_caller]
fn assert_references_exist(document: &str) {
    let listed = risks(document);
    assert!(listed.iter().zip(1..).all(|(line, number)| line.starts_with(&format!("{number}. "))), "{document}");
    // A number behind a closing bracket begins the next sentence.
    let spaced = document.replace(')', " ) ");
    let words: Vec<&str> = spaced.split([' ', '(', ',', '.', '*', '\n']).filter(|word| !word.is_empty()).collect();
    for (place, _) in words.iter().enumerate().filter(|(_, word)| ["risk", "risks", "Risk", "Risks"].contains(word)) {
        for number in words[place + 1..]
            .iter()
            .filter(|word| **word != "and")
            .map_while(|word| word.parse::<usize>().ok())
            .take(3)
        {
            assert!(number <= listed.len() || words[place - 1] == "3", "risk {number} is not in\n{document}");
        }
    }
}

fn briefs() -> Vec<String> {
    let mut paths = Vec::new();
    for (folder, ending) in [("examples", ".brief.toml"), ("tests/data/pairs", ".flawed.brief.toml")] {
        let entries = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder).read_dir().unwrap().flatten();
        paths.extend(entries.map(|entry| entry.path()).filter(|path| path.to_string_lossy().ends_with(ending)));
    }
    paths.sort();
    paths.iter().map(|path| std::fs::read_to_string(path).unwrap()).collect()
}

fn checked(folder: &Sandbox) -> Value {
    serde_json::from_str(&folder.run(&["check", FILE, "--json"]).out).unwrap()
}

fn kept(report: &Value) -> BTreeSet<String> {
    report["promises"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|own| own["state"] == "kept")
        .map(|own| own["id"].to_string())
        .collect()
}

#[test]
fn a_dismissal_keeps_no_goal_and_leaves_no_reference() {
    let briefs = briefs();
    for seed in 0..rounds(150, 8) {
        let mut dice = Dice::new(seed.into());
        let folder = folder(&briefs[dice.below(briefs.len())]);
        let before = kept(&checked(&folder));
        let mut listed = folder.run(&["dismiss", FILE, "--json"]).json();
        let mut dismissed = Vec::new();
        for _ in 0..3 {
            let statements = listed["statements"].as_array().unwrap();
            if statements.is_empty() {
                break;
            }
            // The risks come first, and matter most.
            let place = if dice.one_in(2) { 0 } else { dice.below(statements.len()) };
            let id = statements[place]["id"].as_str().unwrap().to_owned();
            listed = folder.run(&["dismiss", FILE, &id, "--because", "It does not apply.", "--json"]).json();
            assert!(
                listed["statements"].as_array().unwrap().iter().all(|own| own["id"] != *id),
                "seed {seed}: {id} stays"
            );
            let row = listed["dismissals"].as_array().unwrap().iter().find(|own| own["statement"] == *id);
            assert_eq!(row.unwrap()["in_effect"], true, "seed {seed}: {id}");
            dismissed.push(id);
        }
        let after = checked(&folder);
        assert!(
            kept(&after).is_subset(&before),
            "seed {seed}: {dismissed:?} keep {:?}",
            kept(&after).difference(&before)
        );
        for finding in after["findings"].as_array().unwrap() {
            assert!(dismissed.iter().all(|id| finding["key"] != **id), "seed {seed}: {}", finding["key"]);
        }
        assert_references_exist(&document_of(&folder.read(FILE)));
    }
}
