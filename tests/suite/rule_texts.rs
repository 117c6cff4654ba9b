//! The words of errors and warnings stand in a document as they are, so they hold no paths, codes or assignments.

use std::fs;

use dsbench::brief;
use dsbench::rules::{Grade, Listed, RULES, check_brief};

use crate::support::sweep::sample;

fn is_of_the_file(word: &str) -> bool {
    let word = word.trim_matches(|c: char| "(),;:".contains(c));
    let is_path = word.matches('.').count() > 1 && brief::field_at(word).is_some();
    is_path || word.starts_with("replication.") || dsbench::rules::rule(word).is_some()
}

#[test]
fn no_risk_names_a_field_or_a_rule() {
    let mut wrong = Vec::new();
    for rule in sample(RULES.iter(), 60) {
        let path = format!("{}/tests/data/rules/{}/fires.brief.toml", env!("CARGO_MANIFEST_DIR"), rule.id);
        let report = check_brief(&brief::read(&fs::read_to_string(path).unwrap()).unwrap(), None);
        for finding in report.open.iter().filter(|finding| matches!(finding.grade(), Grade::Error | Grade::Warning)) {
            for text in finding.fixes.iter().map(|fix| &fix.text).chain([&finding.text]) {
                // Arithmetic has numbers on both sides of its sign.
                let words: Vec<&str> = text.split(' ').collect();
                let assigns = words
                    .windows(2)
                    .any(|pair| pair[1] == "=" && pair[0].contains('_') && finding.rule.id[..3] != *"FLW");
                if assigns || words.iter().any(|word| is_of_the_file(word)) {
                    wrong.push(format!("{}: {text}", finding.rule.id));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
