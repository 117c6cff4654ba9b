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
const OWN: [(&str, &str); 14] = [
    ("Data safety", "inventory"),
    ("Replication", "N3 R2 W2"),
    ("Capacity", "60%"),
    ("Purpose", "A bookshop"),
    ("Services", "web -> api -> db"),
    ("Load", "400/s 70/30"),
    ("Avail SLO", "99.95%"),
    ("Latency SLO", "p99.9 200ms"),
    ("Fail budget", "disk_stall, clock_step"),
    ("Consistency", "snapshot"),
    ("Partition", "CP/EL"),
    ("Quorum", "N5 W4 R2"),
    ("Rollback", "5min"),
    ("Retries", "web x3 > api"),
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
            let habit = [Habit::Label, Habit::Own, Habit::Skip][seen.len() % 3];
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
    let costs = brief.open_question.iter().filter(|q| q.cost_if_wrong.is_some()).count();
    assert_eq!(costs, brief.open_question.len(), "an open question does not say what it costs to be wrong");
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
    missing.filter(|path| !named(path)).map(ToOwned::to_owned).collect()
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
fn recommendations_fit_an_object_store_and_a_store_without_a_leader() {
    let w = Sandbox::new();
    w.run(&["new", "meters.brief.toml"]).ok();
    let next = |path| w.run(&["ask", "--json", "--limit", "1", "--path", path]).json()["questions"].get(0).cloned();
    let mut asked = Vec::new();
    while let Some(question) = next(if asked.len() < 3 { "quick" } else { "required" }) {
        let text = question["question"].as_str().unwrap().to_owned();
        let answer = match question["header"].as_str().unwrap() {
            "Purpose" => "Meter readings for billing",
            "Services" => "meters -> cassandra, s3",
            "Load" => "5000/s",
            "Shard limit" => "Measured: 30000/s, 10000/s, 100 GB",
            "Owners" => "The team",
            _ => question["options"][0]["label"].as_str().unwrap(),
        };
        w.run_with(&["answer", "meters.brief.toml"], &json!({ "answers": { &text: answer } }).to_string()).ok();
        asked.push(text);
        assert!(asked.len() < 80, "{asked:#?}");
    }

    let brief = dsbench::brief::read(&w.read("meters.brief.toml")).unwrap();
    assert_eq!(brief.get("dataset.cassandra.class"), Some("money".into()));
    assert_eq!(brief.get("dataset.s3.class"), Some("user_content".into()));
    assert!(asked.iter().any(|text| text == "What orders the writes to cassandra?"), "{asked:#?}");
    assert_eq!(brief.get("dataset.cassandra.replication.version_source"), None);
    assert!(asked.iter().any(|text| text == "How many shards does cassandra have?"), "{asked:#?}");
}

#[test]
fn eleven_parts_reach_the_change_list_within_40_answers_and_meet_no_field_name() {
    const OWN_WORDS: [&str; 3] = ["Problem", "Alternatives", "Your risks"];
    let w = crate::cli_support::Sandbox::new();
    w.run(&["new", "rides.brief.toml"]).ok();
    let services = "gateway -> auth; gateway -> rides -> pricing, drivers, postgres; gateway -> search -> redis; rides -> kafka -> billing -> ledger";
    let mut asked = Vec::new();
    let next = |path| w.run(&["ask", "rides.brief.toml", "--json", "--limit", "1", "--path", path]).json();
    let open = |path| next(path)["questions"].get(0).cloned();
    while let Some(question) = open("quick").filter(|_| asked.len() < 12).or_else(|| open("required")) {
        let text = question["question"].as_str().unwrap();
        assert!(!text.contains(['_', '.']), "{text}");
        let header = question["header"].as_str().unwrap().to_owned();
        let answer = match header.as_str() {
            "Services" => services,
            "Owner" => "rides-team",
            "Timeout" => "1s",
            "Idempotency" => "keyed",
            "Capacity" => "50000/s",
            _ => question["options"][0]["label"].as_str().unwrap(),
        };
        let answers = serde_json::json!({ "answers": { question["question"].as_str().unwrap(): answer } });
        w.run_with(&["answer", "rides.brief.toml", "-"], &answers.to_string()).ok();
        asked.push(header);
        assert!(asked.len() <= 40 + OWN_WORDS.len(), "{asked:?}");
    }
    assert_eq!(asked[asked.len() - OWN_WORDS.len()..], OWN_WORDS);

    let report: Value = serde_json::from_str(&w.run(&["check", "rides.brief.toml", "--json"]).out).unwrap();
    assert_eq!(report["counts"]["groups"]["required"], 0, "{asked:?}");
    assert!(w.read("rides.brief.toml").contains("[change."));
    assert_eq!(asked.iter().filter(|header| *header == "Capacity").count(), 1, "{asked:?}");
}
