//! One request through each failure: calls to stores, the promises that read `served`, and the table of failures.

mod availability;
mod causes;
mod cited;
mod conditions;
mod fixes;
mod full_parts;
pub mod generated;
mod interruptions;
mod load;
mod missed;
mod one_load;
mod ordinary;
mod several_causes;
mod stores;
mod table;
mod unstated;
mod worlds;

use serde_json::Value;

use crate::cli_support::Sandbox;

/// The JSON of a command on a brief.
pub fn json(words: &[&str], brief: &str) -> Value {
    let sandbox = Sandbox::new();
    sandbox.write("a.brief.toml", brief);
    let ran = sandbox.run(&[words, &["a.brief.toml", "--json"]].concat());
    assert!(ran.code < 2, "{}\n{brief}", ran.err);
    serde_json::from_str(&ran.out).unwrap()
}

/// The row of the table of failures that has a failure.
#[track_caller]
fn row(brief: &str, id: &str) -> Value {
    let report = json(&["check", "--all", "--design"], brief);
    let has = |row: &&Value| row["ids"].as_array().unwrap().iter().any(|own| own == id);
    report["failures"].as_array().unwrap().iter().find(has).unwrap_or_else(|| panic!("no {id} in {report:#}")).clone()
}

/// The grade and the text of a finding.
fn finding(brief: &str, key: &str) -> Option<(String, String)> {
    let report = json(&["check", "--all", "--design"], brief);
    let found = report["findings"].as_array().unwrap().iter().find(|finding| finding["key"] == key)?;
    Some((found["grade"].as_str()?.to_owned(), found["text"].as_str()?.to_owned()))
}

#[track_caller]
fn assert_says(text: &Value, words: &str) {
    assert!(text.as_str().is_some_and(|text| text.contains(words)), "no \"{words}\" in {text}");
}

/// The state and the evidence of a promise. Unlike `check`, the library tries no fixes, which take most of its time.
#[track_caller]
pub fn promise(brief: &str, id: &str) -> (String, String) {
    let all = dsbench::api::promises(&dsbench::brief::read(brief).unwrap(), None);
    let found = all.iter().find(|promise| promise.id == id).unwrap_or_else(|| panic!("no {id} in {all:#?}"));
    (serde_json::json!(found.state).as_str().unwrap().to_owned(), found.evidence.clone())
}
