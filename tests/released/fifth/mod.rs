//! What the fifth release added. It read or wrote everything below `files`, and gave the results in `answers.toml`,
//! `commands.txt` and `tools.json`; later code does not change them.

use std::fs;

use dsbench::api::{self, Amount, Brief, Date, Promise, PromiseState, SearchedInvariant};
use serde_json::json;

use super::commands::replay;
use super::support::Folder;
use super::sweep;

const PROMISES: fn(&Brief, Option<Date>) -> Vec<Promise> = api::promises;
const VERIFY_FLOWS: fn(&Brief, u8) -> Vec<SearchedInvariant> = api::verify_flows;

fn folder() -> Folder {
    Folder::with("fifth/files")
}

#[test]
fn its_commands_keep_their_flags_exit_codes_and_keys() {
    replay(include_str!("commands.txt"), folder);
}

/// `full` and `full-change` together state every field of format 5, and `plan --rollout` wrote `planned`.
#[test]
fn briefs_open_whole_and_stay_in_their_format() {
    let folder = folder();
    let names = ["full", "full-change", "planned", "stand-in", "lock"].map(|name| format!("{name}.brief.toml"));
    for name in sweep::sample(names, 1) {
        let old = folder.read(&name);
        assert_ne!(folder.code(&format!("review {name} --by sre --verdict unsure --note later")), 2, "{name}");
        let new = folder.read(&name);
        let mut lines = new.lines();
        assert!(new != old && old.lines().all(|line| lines.any(|l| l == line)), "{name}:\n{new}");
    }
}

#[test]
fn a_service_that_stands_in_for_a_store_keeps_its_numbers() {
    let numbers = api::derive(&api::read(include_str!("files/stand-in.brief.toml")).unwrap());
    let amount = |key: &str| &numbers.iter().find(|number| number.key() == key).unwrap().amount;
    assert_eq!(*amount("D20/service.postgres#worst"), Amount::Factor(3.0));
    assert_eq!(amount("D24/call.web-postgres#worst").to_string(), "1.7s");
}

#[test]
fn flows_keep_their_verdicts_in_the_library() {
    for (text, expected) in [
        (include_str!("files/seat.brief.toml"), PromiseState::Broken),
        (include_str!("files/lock.brief.toml"), PromiseState::Kept),
    ] {
        let (brief, is_kept) = (api::read(text).unwrap(), expected == PromiseState::Kept);
        let SearchedInvariant { entity, state, evidence, counterexamples, .. } = VERIFY_FLOWS(&brief, 1).remove(0);
        assert_eq!((state, counterexamples.is_empty()), (expected, is_kept), "{evidence}");
        let promise = PROMISES(&brief, None).into_iter().find(|promise| promise.id == format!("invariant/{entity}"));
        let Promise { text, state, evidence, findings, waits_for, .. } = promise.unwrap();
        assert_eq!((state, findings.is_empty(), waits_for.len()), (expected, is_kept, 0), "{text}: {evidence}");
    }
}

/// The text outside the blocks, with the opening markers.
fn of_the_author(document: &str) -> Vec<&str> {
    let mut is_inside = false;
    let mut lines = Vec::new();
    for line in document.split_once("\n---\n").unwrap().1.lines() {
        let (opens, closes) = (line.contains("dsbench: "), line.contains("/dsbench"));
        if !is_inside {
            lines.extend(line.split("-->").next());
        }
        is_inside = (is_inside || opens) && !closes;
    }
    lines
}

/// `rfc.md` has every block and every kind of marker. Its block `problem` has a link definition that it does not use.
#[test]
fn its_documents_keep_the_text_of_their_author_and_protect_edited_blocks() {
    let documents = [("docs/shop.md", "export shop.brief.toml"), ("rfc.md", "export shop.brief.toml --into rfc.md")];
    for (file, command) in sweep::sample(documents, 1) {
        let folder = folder();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        write(
            "shop.brief.toml",
            &folder.read("shop.brief.toml").replace("99.5%", "99.4%").replace("time out", "are slow"),
        );
        let old = folder.read(file) + "\nMine.\n";
        write(file, &old.replace("Orders time out", "Many orders time out"));
        assert_eq!(folder.code(command), 2, "{file}");
        write(file, &old);
        assert_eq!(folder.code(command), 0, "{file}");
        let new = folder.read(file);
        assert!(new.contains("99.4%") && new.contains("Orders are slow"), "{new}");
        assert_eq!(of_the_author(&new), of_the_author(&old));
    }
}

#[test]
fn answers_state_what_they_stated() {
    let stored: toml::Table = include_str!("answers.toml").parse().unwrap();
    let mut all = Vec::new();
    for case in stored["case"].as_array().unwrap() {
        for (question, answers) in case.as_table().unwrap().iter().filter(|(key, _)| *key != "brief") {
            all.extend(answers.as_table().unwrap().iter().map(|answer| (&case["brief"], question, answer)));
        }
    }
    let folder = folder();
    for (brief, question, (answer, values)) in sweep::sample(all, 20) {
        fs::write(folder.path().join("a.toml"), brief.as_str().unwrap()).unwrap();
        let ran =
            folder.run(&["answer".into(), "a.toml".into()], &json!({ "answers": { question: answer } }).to_string());
        assert!(ran.status.success(), "{question} {answer}: {}", String::from_utf8_lossy(&ran.stderr));
        let written = toml::Value::Table(folder.read("a.toml").parse().unwrap());
        for (path, value) in values.as_table().unwrap() {
            let stated = path.split('.').try_fold(&written, |table, key| table.get(key));
            assert_eq!(stated, Some(value), "{question} {answer}: {path}");
        }
    }
}
