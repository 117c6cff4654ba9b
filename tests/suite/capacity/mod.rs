//! The table of capacity: needs, supplies, the first limit, and the promises that read it.

#[cfg(feature = "mcp")]
mod agents;
mod agreement;
mod autoscaling;
mod bursts;
mod clusters;
mod document;
mod examples;
mod generated;
mod limits;
mod missing;
mod proxies;
mod queues;
mod ranges;
mod recovery;
mod stores;
mod threads;

use serde_json::Value;

use crate::served::json;

pub const EVERY_FIELD: &str = include_str!("../../data/capacity/every-field.brief.toml");

fn table(brief: &str) -> Value {
    json(&["derive", "--only", "capacity"], brief)["capacity"].take()
}

/// The first row whose text begins with a title.
fn find<'a>(table: &'a Value, title: &str) -> Option<&'a Value> {
    table["rows"].as_array().unwrap().iter().find(|row| row["text"].as_str().unwrap().starts_with(title))
}

#[track_caller]
fn row<'a>(table: &'a Value, title: &str) -> &'a Value {
    find(table, title).unwrap_or_else(|| panic!("no row {title} in {table:#}"))
}

/// Asserts that a row begins with a text, and has a verdict and some arithmetic.
#[track_caller]
fn has_row(table: &Value, text: &str, verdict: &str, because: &str) {
    let found = row(table, text);
    assert!(found["verdict"] == verdict && found["because"].as_str().unwrap().contains(because), "{found:#}");
}

/// The proven findings and the advice, each as "grade RULE text".
fn findings(brief: &str) -> Vec<String> {
    let checked = json(&["check", "--design", "--all"], brief);
    let all = checked["findings"].as_array().unwrap().iter().filter(|f| f["grade"] != "open");
    all.map(|f| ["grade", "rule", "text"].map(|key| f[key].as_str().unwrap()).join(" ")).collect()
}

#[track_caller]
fn has_finding(brief: &str, start: &str) {
    let all = findings(brief);
    assert!(all.iter().any(|own| own.starts_with(start)), "no {start} in {all:#?}");
}

/// A brief with one piece of its text replaced.
#[track_caller]
fn changed(brief: &str, from: &str, to: &str) -> String {
    assert!(brief.contains(from), "{from}");
    brief.replacen(from, to, 1)
}
