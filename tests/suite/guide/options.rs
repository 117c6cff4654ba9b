//! Every option of every question writes what its label and its description say, and nothing else.

use std::collections::BTreeSet;

use dsbench::brief::{self, Brief, Edit, Value};
use dsbench::questions::flow::steps_of;
use dsbench::questions::record::Scope;
use dsbench::questions::{Given, Known, QUESTIONS, Walk, answer};

use super::keys::Say::Text;
use super::keys::{NEW, session};

/// Fields that protect a system, each with words of which an option must have one to write it.
const PROTECTIONS: [(&str, &[&str]); 17] = [
    (".timeout", &["timeout"]),
    (".attempts", &["attempt", "retr"]),
    (".backoff", &["backoff", "jitter", "delay", "wait"]),
    (".retry_budget", &["budget", "limit", "bucket"]),
    (".breaker", &["breaker"]),
    (".deadline", &["deadline"]),
    (".idempotency", &["idempot", "key", "repetition", "repeat", "duplicate"]),
    (".fallback", &["fallback", "fail", "without", "cached", "default", "queue", "wait"]),
    (".hedge", &["hedg"]),
    (".dlq", &["dead"]),
    (".fence_old", &["fenc"]),
    (".fencing", &["fenc", "former holder"]),
    (".backup", &["backup"]),
    (".stampede_guard", &["stampede", "coalesc", "single"]),
    (".propagation", &["trac"]),
    (".outbox", &["outbox"]),
    ("shed.", &["shed", "reject"]),
];

/// The values that an edit sets, with their paths.
fn leaves(path: &str, value: &Value, out: &mut Vec<(String, Value)>) {
    match value {
        Value::Table(table) => table.iter().for_each(|(key, value)| leaves(&format!("{path}.{key}"), value, out)),
        other => out.push((path.to_owned(), other.clone())),
    }
}

/// The digits of a value that has a unit: "300" of "300ms". Zero needs no digit, as in "no write may be lost".
fn quantity(value: &Value) -> Option<String> {
    let text = value.as_str()?;
    let digits: String = text.chars().take_while(|c| c.is_ascii_digit() || *c == '.').collect();
    let unit = text[digits.len()..].trim();
    let known = ["ms", "s", "min", "h", "d", "/s", "%"].contains(&unit);
    (known && digits.parse::<f64>().is_ok_and(|number| number > 0.0)).then_some(digits)
}

fn briefs() -> Vec<Brief> {
    let line = "web -> orders -> stripe, cache -> postgres; orders -> kafka -> mail -> postgres";
    let answered = session(NEW, &[("Which services", Text(line))]).session.doc.brief().clone();
    let skeleton = brief::read(&dsbench::questions::skeleton("pre_lock", "Payouts")).unwrap();
    vec![answered, skeleton]
}

#[test]
fn an_option_writes_nothing_beyond_what_it_shows() {
    let (mut unsaid, mut tried) = (BTreeSet::new(), 0);
    for brief in briefs() {
        let (known, walk) = (Known::new(&brief), Walk::default());
        for step in QUESTIONS.iter().flat_map(|question| steps_of(&known, &walk, question, "full")) {
            for option in step.options() {
                let Ok(done) = answer(&known, &walk, &step, &Given::labels(&[option.label])) else { continue };
                tried += 1;
                let shown = format!("{} {} {}", step.text(&brief), option.label, option.description).to_lowercase();
                let digits: String = shown.chars().filter(|c| *c != ' ').collect();
                // A value that opens in a dialog is shown there, and can be changed.
                let typed: Vec<String> = step.entries(&known, option).into_iter().map(|entry| entry.path).collect();
                let mut written = Vec::new();
                for edit in &done.edits {
                    if let Edit::Set { path, value } = edit {
                        leaves(path, value, &mut written);
                    }
                }
                let is_new = |(path, value): &(String, Value)| {
                    let bookkeeping = ["notes", "open_question", "skipped"].iter().any(|table| path.starts_with(table));
                    !bookkeeping
                        && !typed.iter().any(|entry| path.starts_with(entry))
                        && brief.get(path).as_ref() != Some(value)
                };
                for (path, value) in written.into_iter().filter(is_new) {
                    // Nothing about a provider follows from an answer about the user's own parts.
                    if path.contains("stripe") && !shown.contains("stripe") && step.question.scope != Scope::Brief {
                        unsaid.insert(format!("{} {:?} writes {path}", step.question.id, option.label));
                    }
                    let named = |words: &[&str]| words.iter().any(|word| shown.contains(word));
                    let protects = value.as_str() != Some("none")
                        && PROTECTIONS.iter().any(|(field, words)| path.contains(field) && !named(words));
                    if protects || quantity(&value).is_some_and(|number| !digits.contains(&number)) {
                        unsaid.insert(format!("{} {:?} writes {path} = {value}", step.question.id, option.label));
                    }
                }
            }
        }
    }
    assert!(tried > 300, "only {tried} options were tried");
    assert!(unsaid.is_empty(), "{unsaid:#?}");
}
