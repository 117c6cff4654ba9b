//! A whole round trip of AskUserQuestion with an agent that is no model pupil: it answers some, skips some, is unsure when asked
//! again, and types words of its own for the rest.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::cli_support::Sandbox;
use crate::support::sweep::sample;

/// The agent's reactions to a question, used in turn.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Habit {
    Label,
    Own,
    Skip,
}

/// Words of its own, by the header of the question.
const OWN: [(&str, &str); 8] = [
    ("Parts", "web -> api -> db"),
    ("Peak load", "400 rps"),
    ("Availability", "99.95"),
    ("Survives", "node, az"),
    ("Readers see", "strong"),
    ("Replicas", "three"),
    ("Timeout", "250ms"),
    ("Attempts", "2 retries"),
];

#[test]
fn an_agent_that_answers_half_skips_some_and_types_the_rest_gets_to_the_end() {
    let world = Sandbox::new();
    world.run(&["new", "a.brief.toml", "--trigger", "early_design"]).ok();
    let mut seen: BTreeMap<String, Habit> = BTreeMap::new();
    let (mut rounds, mut unsure, mut typed) = (0, 0, Vec::new());
    loop {
        let asked = world.run(&["ask", "a.brief.toml", "--path", "quick", "--json", "--limit", "4"]);
        let document: Value = serde_json::from_str(&asked.ok()).unwrap();
        let questions = document["questions"].as_array().unwrap().clone();
        if questions.is_empty() {
            break;
        }
        rounds += 1;
        assert!(rounds < 40, "it does not end; still asked: {questions:?}");
        let (mut answers, mut annotations) = (serde_json::Map::new(), serde_json::Map::new());
        for q in &questions {
            let text = q["question"].as_str().unwrap().to_owned();
            assert!(!answers.contains_key(&text) && !annotations.contains_key(&text), "two questions share {text}");
            let habit = [Habit::Own, Habit::Skip, Habit::Label][seen.len() % 3];
            match seen.get(&text).copied() {
                // Asked again after it was skipped: the agent says that it does not know.
                Some(Habit::Skip) => {
                    unsure += 1;
                    answers.insert(text, "unsure".into());
                }
                Some(other) => panic!("{text} is asked again although it was answered ({other:?})"),
                None => {
                    let multi = q["multiSelect"].as_bool().unwrap();
                    let labels: Vec<&str> =
                        q["options"].as_array().unwrap().iter().map(|o| o["label"].as_str().unwrap()).collect();
                    let own = OWN.iter().find(|(header, _)| *header == q["header"]);
                    match (habit, own) {
                        (Habit::Skip, _) => {
                            annotations.insert(text.clone(), json!({ "unanswered": "skipped" }));
                        }
                        (Habit::Own, Some((header, own))) => {
                            typed.push(*header);
                            answers.insert(text.clone(), (*own).into());
                            annotations.insert(text.clone(), json!({ "notes": "from the runbook" }));
                        }
                        _ if multi => {
                            answers.insert(text.clone(), labels[..labels.len().min(2)].join(", ").into());
                        }
                        _ => {
                            answers.insert(text.clone(), labels[0].into());
                        }
                    }
                    seen.insert(text, habit);
                }
            }
        }
        let reply = json!({ "questions": questions, "answers": answers, "annotations": annotations }).to_string();
        let ran = world.run_with(&["answer", "a.brief.toml", "-"], &reply);
        assert_eq!(ran.code, 0, "round {rounds}: {reply}\n{}", ran.err);
        for (text, _) in annotations.iter().filter(|(_, a)| a.get("unanswered").is_some()) {
            assert!(ran.out.contains(&format!("not answered: {text}")), "{}", ran.out);
        }
    }
    assert!(unsure >= 3 && typed.len() >= 3 && rounds >= 4, "{unsure} unsure, {typed:?}, {rounds} rounds");
    let text = world.read("a.brief.toml");
    let brief = dsbench::brief::read(&text).unwrap_or_else(|p| panic!("{p:?}"));
    assert!(brief.open_question.len() >= unsure, "an unsure answer opened no question");
    let load = brief.open_question.iter().find(|q| q.path.as_deref() == Some("workload.clients.rate_peak"));
    assert!(load.is_some_and(|q| q.cost_if_wrong.is_some()), "it does not say what it costs to be wrong: {text}");
    world.run(&["export", "a.brief.toml"]).ok();
    let exported = world.read("docs/a/record.md");
    assert!(exported.contains("? ") && exported.contains("## Appendix C"), "{exported}");
}

/// Asks and answers until nothing is asked, or until an answer changes nothing; gives the number of rounds.
fn loop_of(world: &Sandbox, answer: impl Fn(&Value) -> String) -> usize {
    for round in 0..60 {
        let asked: Value = serde_json::from_str(&world.run(&["ask", "a.brief.toml", "--json"]).out).unwrap();
        let questions = asked["questions"].as_array().unwrap();
        let answers: BTreeMap<_, _> = questions.iter().map(|q| (q["question"].as_str().unwrap(), answer(q))).collect();
        if answers.is_empty() {
            return round;
        }
        let before = world.read("a.brief.toml");
        let ran = world.run_with(&["answer", "a.brief.toml"], &json!({ "answers": answers }).to_string());
        if ran.code == 2 {
            assert_eq!(world.read("a.brief.toml"), before);
            return round;
        }
        assert_eq!(ran.code, 0, "{answers:?}: {}", ran.err);
    }
    panic!("it does not end; the last brief is\n{}", world.read("a.brief.toml"));
}

/// The required answers that are missing and that no open question or skipped row names.
fn not_looked_at(world: &Sandbox) -> Vec<String> {
    let report: Value = serde_json::from_str(&world.run(&["check", "a.brief.toml", "--format", "json"]).out).unwrap();
    let brief = dsbench::brief::read(&world.read("a.brief.toml")).unwrap();
    let rows: Vec<&str> = brief
        .open_question
        .iter()
        .filter_map(|q| q.path.as_deref())
        .chain(brief.skipped.iter().filter_map(|s| s.path.as_deref()))
        .collect();
    let keys = report["findings"].as_array().unwrap().iter().filter_map(|f| f["key"].as_str());
    let missing = keys.filter_map(|key| key.strip_prefix("MET-02/"));
    let named = |path: &str| rows.iter().any(|row| path.starts_with(row) || row.starts_with(path));
    // One row states these together.
    let missing = missing
        .map(|path| if path == "goal" { "slo".to_owned() } else { path.replace("degraded_mode", "cap_on_partition") });
    missing.filter(|path| !named(path)).collect()
}

#[test]
fn a_script_that_always_answers_the_same_gets_to_the_end() {
    let first = |q: &Value| q["options"][0]["label"].as_str().unwrap().to_owned();
    for (name, answer) in sample(
        [("unsure", &(|_: &Value| "unsure".to_owned()) as &dyn Fn(&Value) -> String), ("first option", &first)],
        1,
    ) {
        let world = Sandbox::new();
        world.run(&["new", "a.brief.toml"]).ok();
        let rounds = loop_of(&world, answer);
        assert!(rounds > 4, "{name}: {rounds} rounds");
        assert_eq!(not_looked_at(&world), Vec::<String>::new(), "{name}");
    }
    let world = Sandbox::new();
    world.run(&["new", "a.brief.toml"]).ok();
    assert_eq!(loop_of(&world, |_| "[No preference]".to_owned()), 0, "nothing was answered");
}

#[test]
fn the_questions_fit_an_object_store_and_a_store_without_a_leader() {
    let w = Sandbox::new();
    w.run(&["new", "a.brief.toml"]).ok();
    w.run_with(
        &["answer", "a.brief.toml"],
        r#"{"answers": {"Which parts are there, and which calls which?": "meters -> cassandra, s3"}}"#,
    )
    .ok();
    let asked = w.run_with(&["ask", "a.brief.toml", "--path", "trigger"], &"\n".repeat(80)).ok();
    assert!(
        asked.contains("replication factor of cassandra") && asked.contains("How much data does s3 hold"),
        "{asked}"
    );
    for unfit in ["leader of", "the leader", "one leader", "does s3 keep", "shards is", "node of s3"] {
        assert!(!asked.contains(unfit), "{unfit}: {asked}");
    }
}

#[test]
fn the_required_path_of_eleven_parts_ends_with_no_missing_answer() {
    let w = Sandbox::new();
    w.run(&["new", "a.brief.toml"]).ok();
    let parts = "gateway -> auth; gateway -> rides -> pricing, drivers, postgres; gateway -> search -> redis; rides -> kafka -> billing -> ledger";
    let mut answers = json!({ "Which parts are there, and which calls which?": parts });
    for _ in 0..60 {
        w.run_with(&["answer", "a.brief.toml"], &json!({ "answers": answers }).to_string()).ok();
        answers = json!({});
        for question in w.run(&["ask", "--json", "--path", "required"]).json()["questions"].as_array().unwrap() {
            let option = question["options"][1]["label"].as_str().unwrap();
            let typed = if question["header"] == "Owner" { "rides" } else { option };
            answers[question["question"].as_str().unwrap()] = typed.into();
        }
        if answers == json!({}) {
            break;
        }
    }
    let report: Value = serde_json::from_str(&w.run(&["check", "--json"]).out).unwrap();
    assert_eq!(report["counts"]["groups"]["required"], 0, "{answers} {}", w.run(&["check", "--all"]).out);
}
