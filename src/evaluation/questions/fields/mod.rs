//! The question about a single field that no card declares; `wording` has its text.

mod options;
pub(crate) mod wording;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::{Mutex, PoisonError};

use crate::collect::CollectVec;
use crate::model::brief::{Brief, Field, Ty, entry, field_at};

use super::{
    facts::entity_of,
    names::{Names, named},
    record::{self, Group, Other, Question, Recommend},
    step::{State, Step},
};
use options::{capital, options};

/// The placeholder for the fields that a question is about.
pub const FIELDS: &str = "{fields}";

pub(crate) fn is_worded(path: &str) -> bool {
    wording::find(&general(path).replace(".*", "")).is_some()
}

/// The question about one field.
pub(crate) fn step_for(brief: &Brief, path: &str) -> Step {
    let entity = entity_of(path).map_or_else(|| kind(path), ToOwned::to_owned);
    let names = Names { entity, fields: vec![path.to_owned()], ..Names::first(brief) };
    Step { question: question(brief, &general(path), path), set: None, names, state: State::Open }
}

pub(crate) fn kind(path: &str) -> String {
    path.split('.').next().unwrap_or_default().to_owned()
}

/// A path with `*` for the names in it: `dataset.*.operation.*.kind`.
pub(crate) fn general(path: &str) -> String {
    let Some(entity) = entity_of(path) else { return path.to_owned() };
    let named = |(i, part): (usize, &str)| if i % 2 == 1 { "*".to_owned() } else { part.to_owned() };
    let entity_parts: Vec<String> = entity.split('.').enumerate().map(named).collect_vec();
    format!("{}{}", entity_parts.join("."), &path[entity.len()..])
}

/// The question for a field, made when it is first asked for.
pub(crate) fn question(brief: &Brief, field: &str, path: &str) -> &'static Question {
    static MADE: Mutex<BTreeMap<String, &'static Question>> = Mutex::new(BTreeMap::new());
    let mut made = MADE.lock().unwrap_or_else(PoisonError::into_inner);
    made.entry(field.to_owned()).or_insert_with(|| Box::leak(Box::new(make(brief, field, path))))
}

fn make(brief: &Brief, field: &str, path: &str) -> Question {
    let id = text(&field.replace(".*", ""));
    let record = field_at(path);
    let wording = wording::find(id);
    let options = options(brief, record, path, wording);
    // A fact about the system cannot be recommended, so recommend "Not known yet" if it is offered.
    let labels = vec![options.iter().find(|o| o.label == UNKNOWN && o.sets.is_empty()).unwrap_or(&options[0]).label];
    // A number or a text is typed; its options are an example at most.
    let typed = options[0].label == UNKNOWN || options[0].label.starts_with(|c: char| c.is_ascii_digit());
    let used = record.map(Field::used).filter(|u| !u.is_empty());
    let uses = used.map(|u| record::text(FIELDS, u));
    Question {
        id,
        slug: id,
        header: text(&header(field)),
        text: wording.map_or_else(|| text(&plain_question(field, record)), |wording| wording.question),
        group: group(field),
        prompt: typed.then_some("type the value, or choose below"),
        why: record.map_or("A review needs at least one.", |f| f.doc.trim()),
        rules: &["MET-02"],
        recommend: vec![Recommend::always(labels.leak())].leak(),
        options: options.leak(),
        uses: uses.into_iter().collect_vec().leak(),
        cost_if_wrong: "Numbers that need it are then based on the default.",
        other: Other { parses: "field", hint: text(&hint(record)), writes: &[FIELDS] },
        ..Question::PLAIN
    }
}

/// The question about a field without a wording of its own.
fn plain_question(field: &str, record: Option<&Field>) -> String {
    let name = field.split('.').skip(1).filter(|part| *part != "*").collect_vec().join(" ").replace('_', " ");
    match record {
        None => format!("Which {} does the system have?", crate::text::plural(field)),
        Some(_) if field.contains('*') => format!("What is the {name} of {{subject}}?"),
        Some(_) => format!("What is the {name} of the {}?", kind(field)),
    }
}

/// The question about some fields, for a person.
pub fn in_words(fields: &[String]) -> Option<String> {
    let (brief, first) = (Brief::default(), fields.first()?);
    let names = Names { fields: fields.to_vec(), ..Names::first(&brief) };
    Some(Step { question: question(&brief, &general(first), first), set: None, names, state: State::Open }.text(&brief))
}

/// The prompt for a value that an option needs: its question, or else the name of its field in words.
pub(crate) fn prompt(path: &str) -> String {
    let is_worded = !path.contains(['{', '*']) && is_worded(path);
    let own = &path[entity_of(path).map_or(0, str::len)..];
    let name =
        || capital(if own.is_empty() { path } else { own }.replace(['.', '_'], " ").replace("{new}", "name").trim());
    is_worded.then(|| in_words(&[path.to_owned()])).flatten().unwrap_or_else(name)
}

/// How a value is typed, and a different one for each of several entities.
pub fn example(fields: &[String]) -> Option<String> {
    let field = field_at(fields.first()?);
    let [a, b, ..] = fields else { return Some(format!("Expected: {}", hint(field))) };
    let (first, value) = match (field?.ty)() {
        Ty::Quantity { example, .. } => (String::new(), example),
        _ => (format!("Expected: {}. ", hint(field)), "..."),
    };
    Some(format!("{first}One value for all, or one each:\n{}: {value}, {}: ...", named(a), named(b)))
}

fn text(text: &str) -> &'static str {
    text.to_owned().leak()
}

/// The name of a field as a header of at most 12 characters: whole words, without a trailing preposition.
fn header(field: &str) -> String {
    let name = field.rsplit('.').find(|part| *part != "*").unwrap_or(field);
    if let Some((_, header)) = wording::HEADERS.iter().find(|(of, _)| *of == name) {
        return (*header).to_owned();
    }
    let mut out = String::new();
    for word in name.split('_') {
        if out.len() + word.len() + 1 > 12 && !out.is_empty() {
            break;
        }
        let _ = write!(out, "{}{word}", if out.is_empty() { "" } else { " " });
    }
    for small in [" of", " on", " by", " to", " is"] {
        out = out.strip_suffix(small).map_or(out.clone(), ToOwned::to_owned);
    }
    out.truncate(12);
    capital(&out)
}

fn group(field: &str) -> Group {
    match field.split('.').next().unwrap_or_default() {
        "dataset" if field.contains(".replication") => Group::Replication,
        "dataset" if field.contains(".partitioning") => Group::Partitioning,
        "dataset" => Group::Consistency,
        "region" | "topology" | "clock" => Group::Replication,
        "call" => Group::Calls,
        // A plan for several regions places the services, so these are asked after it.
        "service" if [".capacity", ".util_peak", ".placement", ".replicas"].iter().any(|end| field.ends_with(end)) => {
            Group::Overload
        }
        "queue"
            if field.contains(".idempotency") || field.ends_with(".ordering") || field.ends_with(".max_receives") =>
        {
            Group::Calls
        }
        "queue" | "cache" | "limiter" | "shed" | "limit" => Group::Overload,
        "lock" | "transaction" => Group::Locks,
        "experiment" | "validation" | "metric" | "alert" | "model_check" | "load_test" => Group::Validation,
        "phase" | "move" => Group::Rollout,
        "change" | "change_path" | "risk" | "option" => Group::Changes,
        _ => Group::Baseline,
    }
}

fn hint(field: Option<&Field>) -> String {
    let Some(field) = field else { return "names, separated by commas".into() };
    match (field.name, (field.ty)()) {
        ("mix", _) => return "a percentage such as 80%".into(),
        ("steps", _) => return "the steps in their order, each as ACTION at SERVICE (undo: COMPENSATION)".into(),
        ("max_receives", _) => return "a number, such as 3, or 3 then DLQ".into(),
        (_, Ty::Words(words)) => return format!("one of {}", words.join(", ").replace('_', " ")),
        _ => {}
    }
    if let Ty::Quantity { name, example, .. } = (field.ty)() {
        return format!("{name} such as {example}");
    }
    if (field.ty)().fields().is_some_and(|inner| inner.iter().any(|f| matches!((f.ty)(), Ty::Words(_)))) {
        return "one of the options".into();
    }
    let what = entry::hint(field);
    what.strip_prefix("Expected: ").unwrap_or(&what).to_owned()
}

/// The label for a value that stays open.
pub const UNKNOWN: &str = "Not known yet";
/// The description of that option.
pub const OPENS: &str = "Records an open question.";
