//! Round trips through the AskUserQuestion format.

use super::*;
use crate::model::brief::Brief;
use crate::released::questions::{
    facts::Known,
    flow::{Route, Walk},
    skeleton::skeleton,
};
use serde_json::{Value, json};

fn brief() -> Brief {
    crate::model::brief::read(&skeleton("early_design", "Test")).unwrap()
}

fn messages(all: &[crate::released::questions::Error]) -> Vec<String> {
    all.iter().map(ToString::to_string).collect()
}

fn answered(brief: &Brief, document: &Value) -> Result<Brief, String> {
    let applied =
        apply_answers(&Known::new(brief), &Walk::default(), document).map_err(|all| messages(&all).join("\n"))?;
    let mut next = brief.clone();
    crate::model::brief::apply(&mut next, &applied.edits).unwrap();
    Ok(next)
}

#[test]
fn every_batch_has_the_published_shape() {
    let brief = brief();
    let known = Known::new(&brief);
    let route = Route::new(&known, &Walk::default(), "quick").unwrap();
    let preview = |_: &_, _: &'static _| Some("R+W-N 1 -> -1".to_string());
    let steps: Vec<_> = route.steps.iter().collect();
    for chunk in steps.chunks(4) {
        let json = questions_json(&known, chunk, Some(&preview));
        for q in json["questions"].as_array().unwrap() {
            let keys: Vec<_> = q.as_object().unwrap().keys().map(String::as_str).collect();
            assert_eq!(keys, ["question", "header", "options", "multiSelect"]);
            assert!(q["question"].as_str().unwrap().ends_with('?'));
            assert!(q["header"].as_str().unwrap().len() <= 12);
            let options = q["options"].as_array().unwrap();
            assert!((2..=4).contains(&options.len()));
            let multi = q["multiSelect"].as_bool().unwrap();
            for (i, o) in options.iter().enumerate() {
                let label = o["label"].as_str().unwrap();
                assert!(!label.contains(',') && label != "Other", "{label}");
                assert!(i > 0 || label.ends_with(RECOMMENDED), "{label} comes first and is not recommended");
                assert_eq!(o.get("preview").is_some(), !multi, "previews are for single select");
            }
        }
    }
}

#[test]
fn a_batch_ends_before_a_step_that_depends_on_it() {
    let brief = brief();
    let known = Known::new(&brief);
    let route = Route::new(&known, &Walk::default(), "quick").unwrap();
    let ids: Vec<_> = batch(&known, &route, 4).iter().map(|s| s.question.id).collect();
    // The services are recommended by the purpose, which the first question decides.
    assert_eq!(ids, ["Q49"]);
    assert_eq!(batch(&known, &route, 1).len(), 1);
}

#[test]
fn answers_are_keyed_by_text_and_applied_together() {
    let brief = brief();
    let document = json!({ "answers": {
        "What is the impact if this system is down or wrong for an hour?": "Tier 0",
        "What is the peak request rate of main?": "400/s 70/30",
        "Which failures must be invisible to users?": "Process or node (Recommended), Zone",
        "Which consistency does every operation on main need?": "unsure",
        "How stale may reads of main be?": "skip: nobody reads it",
    }});
    let next = answered(&brief, &document).unwrap();
    assert_eq!(next.get("brief.criticality").unwrap().as_str(), Some("tier0"));
    assert_eq!(next.get("workload.main.rate_peak").unwrap().as_str(), Some("400/s"));
    assert!(next.has("failure.zone") && next.has("failure.node"));
    assert_eq!(next.open_question.len(), 1);
    assert_eq!(next.skipped.len(), 1);
}

#[test]
fn good_answers_are_taken_and_the_others_are_named() {
    let brief = brief();
    let known = Known::new(&brief);
    let mut answers = json!({
        "What is the impact if this system is down or wrong for an hour?": "Tier 0",
        "What is the peak request rate of main?": "lots",
        "What is the peak request rate of mian?": "Small",
        "How many regions does the system use?": 3,
    });
    let applied = apply_answers(&known, &Walk::default(), &json!({ "answers": answers })).unwrap();
    assert_eq!(applied.answered.len(), 1);
    let refused = messages(&applied.refused);
    assert_eq!(refused.len(), 3, "{refused:?}");
    assert!(refused.iter().any(|p| p.contains("did you mean \"What is the peak request rate of main?\"")));
    assert!(refused.iter().any(|p| p.starts_with("Load:") && p.contains("Small, Medium, Large, Huge")), "{refused:?}");
    // Where none is left, it is an error.
    answers.as_object_mut().unwrap().remove("What is the impact if this system is down or wrong for an hour?");
    assert_eq!(apply_answers(&known, &Walk::default(), &json!({ "answers": answers })).unwrap_err().len(), 3);
}

#[test]
fn a_text_that_is_not_clearly_an_option_decides_nothing() {
    let text = skeleton("early_design", "Test") + "[lock.payout]\nprovider = \"consensus_kv\"\n";
    let brief = crate::model::brief::read(&text).unwrap();
    let tier = "What is the impact if this system is down or wrong for an hour?";
    let lock = "What is the purpose of the lock payout?";
    for (question, answer, path, want) in [
        (tier, "tier3", "brief.criticality", Some("tier3")),
        (tier, "Tier 3.", "brief.criticality", Some("tier3")),
        (tier, "3", "brief.criticality", Some("tier3")),
        (tier, "TIER_2", "brief.criticality", Some("tier2")),
        (tier, "low", "brief.criticality", None),
        (tier, "Tier 2 or 3", "brief.criticality", None),
        (tier, "not tier 2", "brief.criticality", None),
        (tier, "tier", "brief.criticality", None),
        (tier, "we lose the day", "brief.criticality", None),
        (lock, "correctness", "lock.payout.purpose", Some("correctness")),
        (lock, "it saves double work", "lock.payout.purpose", None),
        (lock, "double work", "lock.payout.purpose", Some("efficiency")),
        (lock, "no lock", "lock.payout.purpose", None),
        ("How many regions does the system use?", "3", "region.third", Some("zone a , b , c ")),
        ("How many regions does the system use?", "12", "region.third", None),
        (
            "How many replicas does main have, and how many must respond?",
            "5",
            "dataset.main.replication.voters",
            Some("5"),
        ),
        ("Which failures must be invisible to users?", "node, zone", "failure.zone.mode", Some("zone_loss")),
        (
            "Which availability objective does main need over 30 days?",
            "99.9",
            "slo.main-availability.objective",
            Some("99.9%"),
        ),
    ] {
        let known = Known::new(&brief);
        let applied = apply_answers(&known, &Walk::default(), &json!({ "answers": { question: answer } }));
        let Some(want) = want else {
            let why = messages(&applied.unwrap_err()).join("\n");
            assert!(why.contains("the options are"), "`{answer}` is refused without the options: {why}");
            continue;
        };
        let mut next = brief.clone();
        crate::model::brief::apply(&mut next, &applied.unwrap_or_else(|e| panic!("`{answer}`: {e:?}")).edits).unwrap();
        assert!(next.has(path), "`{answer}` writes no {path}");
        let found = next.get(path).map(|v| crate::released::questions::writes::shown(&v)).unwrap_or_default();
        assert_eq!(found, want, "`{answer}`");
    }
}

#[test]
fn a_question_that_was_left_open_has_no_answer() {
    let brief = brief();
    let known = Known::new(&brief);
    // Clients send a placeholder text for any unanswered question.
    for question in crate::released::questions::QUESTIONS {
        for step in crate::released::questions::flow::steps_of(&known, &Walk::default(), question, "full") {
            let text = step.text(&brief);
            for document in [
                json!({ "answers": { &text: "[No preference]" } }),
                json!({ "answers": { &text: "The question was closed" }, "annotations": { &text: { "unanswered": "dismissed" } } }),
                json!({ "answers": { &text: "" } }),
            ] {
                let applied = apply_answers(&known, &Walk::default(), &document).unwrap();
                assert!(applied.edits.is_empty() && applied.unanswered.len() == 1, "{text}: {applied:?}");
            }
        }
    }
}

#[test]
fn a_note_stays_with_what_it_is_about() {
    let brief = brief();
    let noted = |text: &str, answer: &str| {
        let document = json!({ "answers": { text: answer }, "annotations": { text: { "notes": "until the launch" } } });
        answered(&brief, &document).unwrap_or_else(|e| panic!("{text}: {e:?}"))
    };
    for (text, answer, path) in [
        ("What is the peak request rate of main?", "Small", "workload.main.rate_peak"),
        ("Which availability objective does main need over 30 days?", "99.9%", "slo.main-availability.objective"),
        ("Which tail latency must main meet?", "p99.9 200ms", "slo.main-latency.threshold"),
        ("Which failures must be invisible to users?", "Zone", "failure.zone.mode"),
    ] {
        let next = noted(text, answer);
        let note = next.notes.get(path).and_then(|n| n.text.clone());
        assert_eq!(note.as_deref(), Some("until the launch"), "{text}");
        assert_eq!(next.notes.iter().filter(|(_, n)| n.text.is_some()).count(), 1, "{text}");
    }
    let load = "What is the peak request rate of main?";
    assert!(noted(load, "unsure").open_question[0].text.as_deref().unwrap().ends_with("until the launch"));
    assert_eq!(noted(load, "skip: no users").skipped[0].text.as_deref(), Some("no users: until the launch"));
    let none = noted("Which tail latency must main meet?", "No latency objective");
    assert!(
        none.skipped[0].text.as_deref().is_some_and(|text| text.ends_with("until the launch")),
        "{:?}",
        none.skipped
    );
    // The text after the label of an option is its note.
    let tier = "What is the impact if this system is down or wrong for an hour?";
    let next = answered(&brief, &json!({ "answers": { tier: "Tier 2: only the search" } })).unwrap();
    assert_eq!(next.get("brief.criticality").unwrap().as_str(), Some("tier2"));
    assert_eq!(next.notes.get("brief.criticality").unwrap().text.as_deref(), Some("only the search"));
}

#[test]
fn one_named_region_takes_the_place_of_the_one_of_a_new_brief() {
    let brief = brief();
    let text = "How many regions does the system use?";
    let next = answered(&brief, &json!({ "answers": { text: "eu: a b" } })).unwrap();
    let known = Known::new(&next);
    assert_eq!(crate::released::questions::facts::ids(&next, "region"), ["eu"]);
    assert_eq!(crate::released::questions::facts::ids(&next, "region.eu.zone"), ["a", "b"]);
    let question = crate::released::questions::find("regions").unwrap();
    let steps = crate::released::questions::flow::steps_of(&known, &Walk::default(), question, "full");
    assert_eq!(steps[0].state, crate::released::questions::State::Answered, "it would be asked again");
}

#[test]
fn answers_to_the_texts_of_the_first_release_are_taken() {
    let brief = brief();
    let document = json!({ "answers": {
        "What is the impact if this system is down or wrong for an hour?": "Tier 0",
        "Which kind of data is main?": "User content",
        "What is the read/write mix of main?": "Balanced",
        "Which replicas serve reads of main?": "Nearest replica",
    }});
    let next = answered(&brief, &document).unwrap();
    assert_eq!(next.get("brief.criticality").unwrap().as_str(), Some("tier0"));
    assert!(next.get("workload.main.mix").is_some() && next.get("dataset.main.class").is_some());
    assert_eq!(next.get("dataset.main.replication.read_path").unwrap().as_str(), Some("nearest"));
}

#[test]
fn a_number_with_two_readings_is_refused_with_both() {
    let brief = brief();
    for (answer, readings) in [("12.000 req/s", ["12 req/s", "12000 req/s"]), ("Huge: 1.200/s", ["1.2/s", "1200/s"])] {
        let document = json!({ "answers": { "What is the peak request rate of main?": answer } });
        let why = answered(&brief, &document).unwrap_err();
        assert!(readings.iter().all(|r| why.contains(r)), "{why}");
    }
}

#[test]
fn a_fact_that_nobody_typed_stays_open_and_a_stated_one_stays() {
    let text = skeleton("pre_lock", "Test") + "[lock.payout]\n[clock]\nmax_pause = \"300ms\"\n";
    let brief = crate::model::brief::read(&text).unwrap();
    let clocks = "Where does correctness depend on clocks?";
    let applied =
        apply_answers(&Known::new(&brief), &Walk::default(), &json!({ "answers": { clocks: "Leases" } })).unwrap();
    assert!(applied.says.iter().any(|s| s.contains("Leases: 500ms, 300ms")), "{:?}", applied.says);
    let next = answered(&brief, &json!({ "answers": { clocks: "Leases" } })).unwrap();
    assert_eq!(next.get("clock.max_pause").unwrap().as_str(), Some("300ms"));
    assert_eq!((next.get("clock.skew_bound"), next.open_question.len()), (None, 1));
    let next = answered(&brief, &json!({ "answers": { clocks: "Leases: 200ms, 1s" } })).unwrap();
    assert_eq!(next.get("clock.skew_bound").unwrap().as_str(), Some("200ms"));
    assert_eq!(next.get("clock.max_pause").unwrap().as_str(), Some("1s"));
}

#[test]
fn a_dataset_may_take_its_name_in_the_same_batch() {
    let brief = brief();
    let document = json!({ "answers": {
        "Which kind of data is main?": "orders money, cart user_content",
        "How does main behave when its replicas cannot reach each other?": "Refuse writes",
    }});
    let next = answered(&brief, &document).unwrap();
    assert_eq!(next.get("dataset.orders.cap_on_partition").unwrap().as_str(), Some("CP"));
    assert!(!next.has("dataset.main") && next.has("dataset.cart"));
}

#[test]
fn what_was_not_answered_is_reported_and_stays_open() {
    let brief = brief();
    let known = Known::new(&brief);
    let text = "How many regions does the system use?";
    let document =
        json!({ "answers": {}, "annotations": { text: { "unanswered": "skipped" } }, "response": "ask Kim" });
    let applied = apply_answers(&known, &Walk::default(), &document).unwrap();
    assert!(applied.edits.is_empty());
    assert_eq!(applied.unanswered, [format!("{text} (skipped)")]);
    assert!(applied.says[0].contains("ask Kim"));
}

#[test]
fn documents_of_another_shape_say_what_is_expected() {
    let brief = brief();
    for document in [json!([]), json!({}), json!({ "answers": [] })] {
        let problems = apply_answers(&Known::new(&brief), &Walk::default(), &document).unwrap_err();
        assert!(problems[0].to_string().contains("answers"), "{problems:?}");
    }
}

#[test]
fn entries_can_be_typed_behind_a_label() {
    let brief = brief();
    let document = json!({ "answers": { "What is the peak request rate of main?": "Huge: 7000000/s" } });
    let next = answered(&brief, &document).unwrap();
    assert_eq!(next.get("workload.main.rate_peak").unwrap().as_str(), Some("7000000/s"));
}
