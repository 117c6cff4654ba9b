//! The author's values, checks and scenarios, from the file to the document.

mod checks;
mod keeping;
mod mistakes;
mod templates;
mod text;

use serde_json::Value;

use crate::cli_support::Sandbox;

/// 60 payments a second hold 117 of 200 threads, on four instances in two zones.
pub const PAYMENTS: &str = include_str!("../../data/worksheet/payments.brief.toml");

const FILE: &str = "pay.brief.toml";

fn folder(brief: &str) -> Sandbox {
    let folder = Sandbox::new();
    folder.write(FILE, brief);
    folder
}

/// The document of `check --json`, whatever its verdict.
fn checked(folder: &Sandbox) -> Value {
    let ran = folder.run(&["check", FILE, "--design", "--json"]);
    assert!(ran.code < 2, "{}{}", ran.out, ran.err);
    serde_json::from_str(&ran.out).unwrap()
}

/// The scenario, the need and the limit of each result of a check.
fn results(check: &Value) -> Vec<(&str, f64, f64)> {
    let mut all = Vec::new();
    for result in check["results"].as_array().unwrap() {
        let [need, limit] = ["need", "limit"].map(|side| result[side].as_f64().unwrap_or(f64::INFINITY));
        all.push((result["scenario"].as_str().unwrap(), need, limit));
    }
    all
}

/// The key and the severity of each finding of the worksheet's rules.
fn findings(report: &Value) -> Vec<String> {
    let all = report["findings"].as_array().unwrap().iter();
    let lines = all.map(|one| format!("{} {}", one["key"].as_str().unwrap(), one["severity"].as_str().unwrap()));
    lines.filter(|line| line.starts_with("LIM")).collect()
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    let flat = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(flat(text).contains(&flat(part)), "no {part:?} in:\n{text}");
}
