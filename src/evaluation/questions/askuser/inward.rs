//! Reads the output of AskUserQuestion, keyed by question text. Valid answers are applied; the others are reported.

use serde_json::{Map, Value};

use crate::evaluation::questions::{
    Error,
    answer::{Answered, remarked},
    answer_text::{no_answer, understand},
    facts::Known,
    names::Names,
    record::Scope,
    step::Step,
    walk::Walk,
};
use crate::model::brief::{Brief, Edit};

/// The result of a set of answers.
#[derive(Debug, Clone, Default)]
pub struct Applied {
    /// All edits in order.
    pub edits: Vec<Edit>,
    /// For each answer: the key and header of its step, and its result.
    pub answered: Vec<(String, &'static str, Answered)>,
    /// Questions that were shown and not answered, with the reason the client gave.
    pub unanswered: Vec<String>,
    /// Answers that were not taken, each with its reason.
    pub refused: Vec<Error>,
    /// Messages for the user.
    pub says: Vec<String>,
}

/// An answer with the key and the header of its question, and the brief as it leaves it.
pub(crate) type Taken = Result<(String, &'static str, Answered, Brief), Vec<Error>>;

/// Questions that this module does not declare.
pub(crate) trait Further {
    fn texts(&self, _brief: &Brief) -> Vec<String> {
        Vec::new()
    }

    /// `None` if the question is not one of them.
    fn answer(&self, _brief: &Brief, _question: &str, _text: &str, _note: &str) -> Option<Taken> {
        None
    }
}

impl Further for () {}

/// `all` has the steps that can be answered, each with its text.
pub(crate) fn apply_with(
    known: &Known,
    walk: &Walk,
    all: &[(String, Step)],
    document: &Value,
    further: &dyn Further,
) -> Result<Applied, Vec<Error>> {
    let mut out = Applied::default();
    let Some(root) = document.as_object() else {
        return Err(Error::Document("this is not a JSON object").into());
    };
    let empty = Map::new();
    let answers = match root.get("answers") {
        Some(Value::Object(map)) => map,
        Some(_) => return Err(Error::Document("`answers` is not an object").into()),
        None if root.contains_key("response") || root.contains_key("annotations") => &empty,
        None => return Err(Error::Document("`answers` is missing").into()),
    };
    let notes = root.get("annotations").and_then(Value::as_object).unwrap_or(&empty);
    for text in notes.keys().filter(|text| !answers.contains_key(*text)) {
        if let Some(why) = unanswered(text, &Value::Null, notes) {
            out.unanswered.push(why);
        }
    }
    if let Some(said) = root.get("response").and_then(Value::as_str).filter(|s| !s.trim().is_empty()) {
        out.says.push(format!("the answer contains a reply instead of a choice and was not applied: {}", said.trim()));
    }
    let mut work = known.brief.clone();
    let mut renames: Vec<(String, String)> = Vec::new();
    for (text, value) in answers {
        if let Some(why) = unanswered(text, value, notes) {
            out.unanswered.push(why);
            continue;
        }
        let Some(said) = answer_text(value) else {
            out.refused.push(Error::NotText(text.clone()));
            continue;
        };
        let note = annotation(notes, text, "notes").unwrap_or_default();
        let own = all.iter().find(|(own, _)| own == text).map(|(_, step)| {
            let (mut step, now) = (step.clone(), known.with(&work));
            for (from, to) in &renames {
                renamed(&mut step.names, from, to);
            }
            let step = step.refreshed(&now);
            let (answered, next) = remarked(&now, walk, &step, &understand(&step, &said)?, note)?;
            Ok((step.key(), step.header(), answered, next))
        });
        let taken = match own {
            Some(Err(why)) => further.answer(&work, text, &said, note).filter(Result::is_ok).or(Some(Err(why))),
            own => own.or_else(|| further.answer(&work, text, &said, note)),
        };
        let taken = taken.unwrap_or_else(|| {
            let others = further.texts(&work);
            Err(unknown(text, all.iter().map(|(own, _)| own).chain(&others).map(String::as_str)).into())
        });
        match taken {
            Ok((key, header, answered, next)) => {
                work = next;
                renames.extend(answered.renamed.clone());
                out.says.extend(answered.says.iter().cloned());
                out.edits.extend(answered.edits.iter().cloned());
                out.answered.push((key, header, answered));
            }
            Err(why) => out.refused.extend(why),
        }
    }
    if out.answered.is_empty() && !out.refused.is_empty() { Err(out.refused) } else { Ok(out) }
}

/// The text of an answer; several choices may come as a list.
fn answer_text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Array(parts) => Some(parts.iter().map(Value::as_str).collect::<Option<Vec<_>>>()?.join(", ")),
        _ => None,
    }
}

fn annotation<'a>(notes: &'a Map<String, Value>, text: &str, key: &str) -> Option<&'a str> {
    notes.get(text)?.get(key)?.as_str().map(str::trim).filter(|t| !t.is_empty())
}

/// Why a question has no answer, with its note. Clients send a placeholder text even then.
fn unanswered(text: &str, value: &Value, notes: &Map<String, Value>) -> Option<String> {
    let why = match (annotation(notes, text, "unanswered"), answer_text(value)) {
        (Some(why), _) => why,
        (None, Some(said)) if no_answer(&said) => "no preference",
        (None, Some(said)) if said.trim().is_empty() => "empty",
        _ => return None,
    };
    let note = annotation(notes, text, "notes").map(|n| format!(": {n}")).unwrap_or_default();
    Some(format!("{text} ({why}){note}"))
}

fn unknown<'a>(text: &str, all: impl Iterator<Item = &'a str>) -> Error {
    let near = all.map(|t| (strsim::normalized_levenshtein(t, text), t)).max_by(|a, b| a.0.total_cmp(&b.0));
    Error::UnknownQuestion { text: text.to_owned(), near: near.filter(|(d, _)| *d > 0.6).map(|(_, t)| t.to_owned()) }
}

fn renamed(names: &mut Names, from: &str, to: &str) {
    for (table, name) in [("workload", &mut names.workload), ("service", &mut names.service), ("call", &mut names.call)]
    {
        if from.strip_prefix(table).and_then(|rest| rest.strip_prefix('.')) == Some(name) {
            to.clone_into(name);
            if names.entity == from {
                names.entity = format!("{table}.{to}");
            }
        }
    }
    if let Some(id) = from.strip_prefix("dataset.")
        && names.dataset == id
    {
        names.dataset = to.to_string();
        let scope = if names.entity.contains(".operation.") { Scope::Operation } else { Scope::Dataset };
        if names.entity.starts_with("dataset.") {
            let id = if scope == Scope::Operation { names.operation.clone() } else { names.dataset.clone() };
            *names = names.about(scope, &id);
        }
    }
}
