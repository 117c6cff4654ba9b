//! One value for each field: the one of the highest rank. Where two files of one rank disagree, the field stays open.

use std::collections::{HashMap, HashSet};

use super::join::System;
use super::resources::{Fact, Remark, RemarkKind};
use super::source::Imported;
use crate::model::brief::Brief;
use crate::model::brief::Value;
use crate::model::brief::edit::{Edit, apply};

/// The values of all facts, each with the path of its field, in the order in which the fields were first named.
pub fn settle(system: &System, facts: Vec<Fact>, remarks: &mut Vec<Remark>) -> Vec<Imported> {
    let mut places: HashMap<String, usize> = HashMap::new();
    let mut all: Vec<(String, Vec<Fact>)> = Vec::new();
    for mut fact in facts {
        super::masking::value(&mut fact.value);
        for entity in system.paths(&fact.about) {
            let path = if fact.field.is_empty() { entity } else { format!("{entity}.{}", fact.field) };
            let at = *places.entry(path.clone()).or_insert_with(|| {
                all.push((path, Vec::new()));
                all.len() - 1
            });
            let rivals = &mut all[at].1;
            let highest = rivals.first().map(|f| f.rank);
            if highest.is_some_and(|rank| rank > fact.rank) {
                continue;
            }
            if highest.is_some_and(|rank| rank < fact.rank) {
                rivals.clear();
            }
            rivals.push(fact.clone());
        }
    }
    let mut out = Vec::new();
    for (path, mut rivals) in all {
        let other = rivals.iter().position(|f| f.value != rivals[0].value);
        if let Some(other) = other {
            let text = format!(
                "{} ({}) and {} ({})",
                shown(&rivals[0].value),
                rivals[0].source,
                shown(&rivals[other].value),
                rivals[other].source
            );
            let question = format!("{text}. Which value takes effect?");
            remarks.push(Remark {
                kind: RemarkKind::Unclear,
                what: path.clone(),
                text: question.clone(),
                question: Some((path, question)),
            });
            continue;
        }
        let first = rivals.swap_remove(0);
        if let Some(why) = refused(&path, &first.value) {
            let text = format!("{} ({}), {why}. Which value takes effect?", shown(&first.value), first.source);
            remarks.push(Remark {
                kind: RemarkKind::Unclear,
                what: path.clone(),
                text: text.clone(),
                question: Some((path, text)),
            });
            continue;
        }
        out.push(Imported { path, value: first.value, source: first.source, confidence: first.confidence });
    }
    without_retries(&mut out);
    out
}

/// Why the brief cannot hold a value.
fn refused(path: &str, value: &Value) -> Option<String> {
    // References are right by construction, and an empty brief has nothing that they could name.
    let problems = apply(&mut Brief::default(), &[Edit::set(path, value.clone())]).err()?;
    Some(problems.first().map_or_else(String::new, |p| format!("the brief allows {}", p.expected)))
}

/// A value without the quotes of TOML.
fn shown(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned)
}

/// Delays and causes of retries say nothing about a call that makes one attempt.
fn without_retries(all: &mut Vec<Imported>) {
    let once = all.iter().filter(|v| v.value.as_integer() == Some(1));
    let once: HashSet<String> = once.filter_map(|v| Some(v.path.strip_suffix(".attempts")?.to_owned())).collect();
    let about_retries = |field: &str| matches!(field, "backoff" | "retry_on" | "max_retries" | "retry_budget");
    all.retain(|v| v.path.rsplit_once('.').is_none_or(|(call, field)| !about_retries(field) || !once.contains(call)));
}
