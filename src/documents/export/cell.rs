//! The table cell of a field: its value, a marked default, unsure, not applicable, or **not stated** with the question
//! that asks for it. A default is always marked.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::LazyLock;

use super::escape::{code, markdown};
use super::plain;
use super::source::Source;
use crate::collect::CollectVec;
use crate::evaluation::numbers::Figure;
use crate::model::brief::record::{Ty, in_prose};
use crate::model::brief::{Need, Value, field_at, split_number};
use crate::model::system::fact::{Input, Show};
use crate::model::system::provenance::assumed_in;
use crate::model::system::{FieldRef, Known, Origin, Shown};
use crate::released::questions::QUESTIONS;

/// Formats a value as written, but with keywords in prose and shares in per cent.
pub fn value_text(ty: &Ty, value: &Value) -> String {
    match (ty, value) {
        (Ty::Either(a, b), _) => value_text(if has_type(a, value) { a } else { b }, value),
        (_, Value::Array(list)) if list.is_empty() => "none".to_owned(),
        (Ty::List(of), Value::Array(list)) => list.iter().map(|v| value_text(of, v)).collect_vec().join(", "),
        (Ty::Record(fields), Value::Table(table)) => {
            let of = |name: &str| fields.iter().find(|f| f.name == name).map_or(Ty::Text, |f| (f.ty)());
            // A kind and a size need no label: "dns, ttl 60s", "reads 3000/s, 10 GB".
            let one = |(k, v): (&String, &Value)| match k.as_str() {
                "kind" | "bytes" => value_text(&of(k), v),
                "rps_r" => format!("reads {}", value_text(&of(k), v)),
                "rps_w" => format!("writes {}", value_text(&of(k), v)),
                _ => format!("{} {}", in_prose(k), value_text(&of(k), v)),
            };
            table.iter().map(one).collect_vec().join(", ")
        }
        (Ty::Shares(of), Value::Table(table)) => {
            table.iter().map(|(k, v)| format!("{k} {}", value_text(of, v))).collect_vec().join(", ")
        }
        (Ty::Words(_), Value::String(word)) => plain::word(word),
        (Ty::Quantity { units, .. }, Value::Float(x)) if units.contains(&"%") => Shown::Share(*x).to_string(),
        (Ty::Quantity { units, .. }, Value::Float(x)) if units.contains(&"%/y") => format!("{}/y", Shown::Share(*x)),
        (_, Value::String(text)) => text.clone(),
        (_, Value::Integer(n)) => n.to_string(),
        (_, Value::Float(x)) => crate::text::number::show_number(*x),
        (_, Value::Boolean(b)) => if *b { "yes" } else { "no" }.to_owned(),
        (_, Value::Datetime(d)) => d.to_string(),
        (_, Value::Array(list)) => list.iter().map(|v| value_text(ty, v)).collect_vec().join(", "),
        (_, Value::Table(table)) => {
            table.iter().map(|(k, v)| format!("{k} {}", value_text(&Ty::Text, v))).collect_vec().join(", ")
        }
    }
}

/// Chooses between the two alternatives of `Ty::Either`.
fn has_type(ty: &Ty, value: &Value) -> bool {
    match (ty, value) {
        (Ty::Words(words), Value::String(text)) => words.contains(&text.as_str()),
        (Ty::Either(a, b), _) => has_type(a, value) || has_type(b, value),
        (Ty::List(_), _) => value.is_array(),
        (Ty::Record(_), _) => value.is_table(),
        (Ty::Quantity { units, .. }, Value::String(text)) => {
            split_number(text).is_some_and(|(_, unit)| units.contains(&unit.trim()))
        }
        (Ty::Quantity { bare, .. }, Value::Float(_)) => *bare,
        (Ty::Int, _) => value.is_integer(),
        (Ty::Form { .. }, _) => !value.is_array(),
        _ => !value.is_array() && !value.is_table(),
    }
}

/// The fields that a question sets, as path patterns (`dataset.{dataset}.class`, `*`) split at the dots.
struct QuestionFields {
    id: &'static str,
    /// The fields that answer the question.
    settles: Vec<Vec<&'static str>>,
    /// All fields that its options write.
    writes: Vec<Vec<&'static str>>,
}

/// Indexed by entity kind, in question order, because one document needs thousands of look-ups.
static ASKS: LazyLock<HashMap<&'static str, Vec<QuestionFields>>> = LazyLock::new(|| {
    let cut = |pattern: &'static str| -> Vec<&'static str> { pattern.split('.').collect_vec() };
    let mut by: HashMap<&str, Vec<QuestionFields>> = HashMap::new();
    for q in QUESTIONS {
        let settles = q.settled.split(['(', ')', ' ', ';']).filter(|word| word.contains('.')).map(cut);
        let writes = q.options.iter().flat_map(|o| o.writes).map(|w| cut(w.path));
        let (settles, writes): (Vec<_>, Vec<_>) = (settles.collect_vec(), writes.collect_vec());
        let kinds: BTreeSet<&str> = settles.iter().chain(&writes).map(|p| p[0]).collect();
        for kind in kinds {
            let of = |all: &[Vec<&'static str>]| all.iter().filter(|p| p[0] == kind).cloned().collect_vec();
            by.entry(kind).or_default().push(QuestionFields { id: q.id, settles: of(&settles), writes: of(&writes) });
        }
    }
    by
});

/// The question that asks for a field, or else the first one that writes it.
pub fn question_for(path: &str) -> Option<&'static str> {
    let path: Vec<&str> = path.split('.').collect_vec();
    let any = |patterns: &[Vec<&str>]| patterns.iter().any(|p| matches(p, &path));
    let mut writers = ASKS.get(path[0])?.iter().filter(|asks| any(&asks.writes));
    let first = writers.clone().next();
    writers.find(|asks| any(&asks.settles)).or(first).map(|asks| asks.id)
}

fn matches(pattern: &[&str], path: &[&str]) -> bool {
    // A question that writes the whole table states the fields inside it.
    let whole = pattern.len() == path.len() || (pattern.len() < path.len() && pattern.len() > 2);
    whole && pattern.iter().zip(path).all(|(p, q)| p == q || *p == "*" || p.starts_with('{'))
}

/// The cell of a value in use.
pub fn known<T: Show>(s: &Source<'_>, fact: &Known<T>) -> String {
    cell(s, &fact.at, fact.origin, fact.value.as_ref().map(Show::shown))
}

/// The cell of a share, in per cent.
pub fn share(s: &Source<'_>, fact: &Known<f64>) -> String {
    cell(s, &fact.at, fact.origin, fact.value.map(Shown::Share))
}

fn cell(s: &Source<'_>, at: &FieldRef, origin: Origin, value: Option<Shown>) -> String {
    let path = at.to_string();
    // A derived value does not count as printing this field.
    if origin != Origin::Derived {
        s.mark_printed(&path);
    }
    let share = matches!(value, Some(Shown::Share(_)));
    let used = value.map(|v| markdown(&readable(&path, &v.to_string())));
    match origin {
        // Shares read best in per cent, however they were written.
        Origin::Stated if share => used.unwrap_or_default(),
        Origin::Stated => written(s, &path).or(used).unwrap_or_default(),
        Origin::Product(maker) => {
            let (used, name) = (used.unwrap_or_default(), markdown(&maker.name()));
            match written(s, &path) {
                Some(written) => format!("{written}, {used} at most in {name}"),
                None => format!("{used} (default of {name})"),
            }
        }
        Origin::Derived => format!("{} (derived)", used.unwrap_or_default()),
        Origin::NotApplicable => format!("not applicable{}", skip_reason(s, &path)),
        Origin::Unsure => used.map_or_else(|| "unsure, no value".to_owned(), |u| format!("{u} (unsure)")),
        Origin::Assumed | Origin::Missing => {
            let required = s.is_missing_answer(&path) || field_at(&path).is_none_or(|f| f.need == Need::H);
            let later = deferral_note(s, &path);
            match (used, required) {
                (Some(used), true) => format!("{}, ~{used} (default)", not_stated(&path, &later)),
                (Some(used), false) => format!("~{used} (default){later}"),
                (None, _) => not_stated(&path, &later),
            }
        }
    }
}

/// The stated value at a path, formatted and escaped.
fn written(s: &Source<'_>, path: &str) -> Option<String> {
    s.system.written().get(path).map(|value| markdown(&as_written(path, &value)))
}

/// Formats a stated value, and looks up its type only if the text depends on it.
fn as_written(path: &str, value: &Value) -> String {
    let plain = match value {
        Value::String(text) => text.contains(|c: char| !c.is_ascii_lowercase() && c != '_'),
        Value::Integer(_) | Value::Boolean(_) | Value::Datetime(_) => true,
        Value::Float(_) | Value::Array(_) | Value::Table(_) => false,
    };
    let ty = if plain { Ty::Text } else { field_at(path).map_or(Ty::Text, |f| (f.ty)()) };
    value_text(&ty, value)
}

fn not_stated(path: &str, later: &str) -> String {
    let question = question_for(path).map_or(String::new(), |q| format!(" ({q})"));
    format!("**not stated**{question}{later}")
}

/// The cell of a field that no formula reads: its stated value, its default, or **not stated**.
pub fn field(s: &Source<'_>, path: &str) -> String {
    s.mark_printed(path);
    if let Some(cell) = written(s, path).or_else(|| unanswered_cell(s, path)) {
        return cell;
    }
    let Some(f) = field_at(path) else { return String::new() };
    let default = format!("v = {}", f.default).parse::<toml::Table>().ok().and_then(|mut t| t.remove("v"));
    let assumed = default.map(|v| format!("~{} (default)", markdown(&value_text(&(f.ty)(), &v))));
    if f.need == Need::H || s.is_missing_answer(path) {
        let missing = not_stated(path, &deferral_note(s, path));
        return assumed.map_or_else(|| missing.clone(), |a| format!("{missing}, {a}"));
    }
    assumed.unwrap_or_default()
}

/// The cell of an optional field: its stated value or nothing. If it is required, the end of the part lists it as
/// missing.
pub fn stated(s: &Source<'_>, path: &str) -> String {
    let cell = written(s, path).or_else(|| unanswered_cell(s, path));
    if cell.is_some() {
        s.mark_printed(path);
    }
    cell.unwrap_or_default()
}

/// The cell of a field that is marked as not applicable or unsure.
fn unanswered_cell(s: &Source<'_>, path: &str) -> Option<String> {
    let brief = s.system.written();
    if brief.skipped.iter().any(|row| {
        row.path.as_ref().is_some_and(|p| p.id.as_ref() == path)
            && row.reason == Some(crate::model::brief::SkippedReason::NotApplicable)
    }) {
        return Some(format!("not applicable{}", skip_reason(s, path)));
    }
    let row = brief.open_question.iter().find(|q| q.path.as_ref().is_some_and(|p| p.id.as_ref() == path))?;
    let unsure = row.default_used.as_ref().map(|d| format!("{} (unsure)", markdown(d)));
    Some(unsure.unwrap_or_else(|| "unsure, no value".to_owned()))
}

/// Turns keywords of the file format into prose and leaves other text unchanged.
fn readable<'t>(path: &str, text: &'t str) -> Cow<'t, str> {
    fn fixed(ty: &Ty) -> bool {
        match ty {
            Ty::Words(_) => true,
            Ty::List(of) => fixed(of),
            Ty::Either(one, other) => fixed(one) || fixed(other),
            _ => false,
        }
    }
    let letters = |c: char| c.is_ascii_lowercase() || "_, ".contains(c);
    if text.chars().all(letters) && field_at(path).is_some_and(|f| fixed(&(f.ty)())) {
        return Cow::Owned(text.split(", ").map(plain::word).collect_vec().join(", "));
    }
    Cow::Borrowed(text)
}

fn skip_reason(s: &Source<'_>, path: &str) -> String {
    let row =
        s.system.stated().skipped().iter().find(|s| {
            s.path.as_ref().is_some_and(|p| path == p.id.as_ref() || path.starts_with(&format!("{}.", p.id)))
        });
    row.and_then(|s| s.text.as_ref()).map_or(String::new(), |t| format!(": {}", markdown(t)))
}

fn deferral_note(s: &Source<'_>, path: &str) -> String {
    let row = s.system.stated().skipped().iter().find(|s| {
        s.reason != Some(crate::model::brief::SkippedReason::NotApplicable)
            && s.path.as_ref().is_some_and(|p| p.id.as_ref() == path)
    });
    row.map_or(String::new(), |s| {
        s.text.as_ref().map_or(" (to be decided)".to_owned(), |t| format!(" (to be decided: {})", markdown(t)))
    })
}

/// The footnote that lists the defaults behind some numbers, each once: "`path` = value".
pub fn assumptions(figures: &[&Figure]) -> String {
    assumed(assumed_in(figures.iter().map(|f| &f.trace)).into_iter())
}

/// The most defaults that are named below one table; the others are counted.
const MOST_ASSUMED: usize = 24;

/// The footnote that lists these defaults.
pub fn assumed<'i>(inputs: impl Iterator<Item = &'i Input>) -> String {
    let all: BTreeMap<String, String> = inputs.map(|i| (i.at.to_string(), i.shown.to_string())).collect();
    if all.is_empty() {
        return String::new();
    }
    let named = all.iter().take(MOST_ASSUMED).map(|(path, value)| format!("{} = {}", code(path), markdown(value)));
    let mut list: Vec<String> = named.collect_vec();
    if all.len() > MOST_ASSUMED {
        list.push(format!("and {} more", all.len() - MOST_ASSUMED));
    }
    format!("`~` marks values based on defaults: {}.", list.join(", "))
}

/// An entity as a code span.
pub fn entity(at: &FieldRef) -> String {
    code(&at.to_string())
}
