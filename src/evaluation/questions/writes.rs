//! Plans the writes of an option for a brief: expands placeholders and stars, evaluates conditions and copies values.
//! `answer` turns the plans into edits.

use crate::collect::CollectVec;
use crate::model::brief::Value;

use super::{
    condition::{Context, Facts, Segment, parsed, pattern},
    entry,
    facts::Known,
    names::{Names, proposed},
    record::{Act, EntryKind, Literal, Question, Write},
};

/// One write with its concrete path.
#[derive(Debug, Clone, PartialEq)]
pub struct Planned {
    pub path: String,
    pub what: What,
}

/// The operation at the path.
#[derive(Debug, Clone, PartialEq)]
pub enum What {
    Set(Value),
    /// Appends to a list, unless it holds the value.
    Add(Value),
    /// The user types it; the entry starts with the suggested value.
    Entry(EntryKind, String),
    /// The same where the text is an example: without a typed value nothing is written.
    Fact(EntryKind, String),
}

impl What {
    /// The kind of the entry, and what fills it.
    pub fn entry(&self) -> Option<(EntryKind, &str)> {
        match self {
            Self::Entry(kind, text) | Self::Fact(kind, text) => Some((*kind, text)),
            Self::Set(_) | Self::Add(_) => None,
        }
    }
}

/// Evaluates a condition of the registry for a step; `unknown` is what it means when an input is not stated.
pub fn holds(known: &Known, names: &Names, base: Option<&str>, text: &'static str, unknown: bool) -> bool {
    let lookup = |name: &str| names.lookup(known.brief, name);
    let context = Context { facts: known, names: &lookup, base };
    parsed(text).map_or(unknown, |expr| context.eval(expr).or(unknown))
}

/// The writes of a list that apply, with concrete paths; of two writes to one path the later stays.
pub fn plan(known: &Known, names: &Names, question: &Question, writes: &'static [Write]) -> Vec<Planned> {
    let mut out: Vec<Planned> = Vec::new();
    for write in writes {
        if write.when.is_some_and(|when| !holds(known, names, None, when, false)) {
            continue;
        }
        for path in targets(known, names, question.creates, write.path, write.pick) {
            let what = match &write.act {
                Act::Set(literal) => value(literal, known, names).map(What::Set),
                Act::Add(literal) => value(literal, known, names).map(What::Add),
                Act::Entry(kind, suggest) => Some(What::Entry(*kind, fitted(*kind, &path, suggest, known, names))),
                Act::Fact(kind, example) => Some(What::Fact(*kind, fitted(*kind, &path, example, known, names))),
            };
            let Some(what) = what else { continue };
            if !matches!(what, What::Add(_)) {
                out.retain(|p| p.path != path);
            }
            out.push(Planned { path, what });
        }
    }
    out
}

/// Adapts a suggested value to the existing entities: round trips between the regions, tokens checked by the dataset.
fn fitted(kind: EntryKind, path: &str, suggested: &Literal, known: &Known, names: &Names) -> String {
    let suggested = value(suggested, known, names).map(|v| shown(&v)).unwrap_or_default();
    match kind {
        EntryKind::RoundTrips | EntryKind::Distances => {
            let regions = known.ids("region");
            let figures = suggested.split_whitespace().skip(2).collect_vec().join(" ");
            let mut pairs = Vec::new();
            for (i, a) in regions.iter().enumerate() {
                pairs.extend(regions[i + 1..].iter().map(|b| format!("{a} {b} {figures}")));
            }
            match regions.as_slice() {
                [] => suggested,
                [only] => format!("{only} {only} {figures}"),
                _ => pairs.join(", "),
            }
        }
        EntryKind::Ids if path.ends_with(".checked_by") => names.dataset.clone(),
        _ => suggested,
    }
}

/// Concrete paths of a write path. A star over an empty table means the entity that the question creates. `{new}` is
/// kept, because only the typed entry gives its ids.
pub fn targets(
    known: &Known,
    names: &Names,
    creates: Option<&str>,
    path: &str,
    pick: Option<&'static str>,
) -> Vec<String> {
    let mut out = vec![String::new()];
    for segment in pattern(path).0 {
        let mut next = Vec::new();
        for prefix in &out {
            let join = |part: &str| if prefix.is_empty() { part.to_string() } else { format!("{prefix}.{part}") };
            match &segment {
                Segment::Word(word) if word.contains('{') => next.push(join(&names.fill(known.brief, word))),
                Segment::Word(word) => next.push(join(word)),
                Segment::Name(name) if name == "new" => next.push(join("{new}")),
                Segment::Name(name) if name != "each" => {
                    for id in names.lookup(known.brief, name) {
                        if id == "*" {
                            next.extend(known.ids(prefix).iter().map(|id| join(id)));
                        } else {
                            next.push(join(&id));
                        }
                    }
                }
                Segment::Name(_) | Segment::Star => {
                    let mut ids = known.ids(prefix);
                    if ids.is_empty() && creates.is_some_and(|c| c.strip_suffix(".{new}") == Some(prefix)) {
                        ids.push(proposed(known.brief, prefix));
                    }
                    let fits = |base: &String| pick.is_none_or(|p| holds(known, names, Some(base), p, true));
                    next.extend(ids.iter().map(|id| join(id)).filter(fits));
                }
            }
        }
        out = next;
    }
    out
}

/// A literal as a value. Text in braces copies the value of that path or name, and gives `None` if it is not set.
pub fn value(literal: &Literal, known: &Known, names: &Names) -> Option<Value> {
    Some(match literal {
        Literal::Text(text) if text.starts_with('{') && text.ends_with('}') && text.matches('{').count() == 1 => {
            Value::String(names.lookup(known.brief, &text[1..text.len() - 1]).into_iter().next()?)
        }
        Literal::Text(text) => Value::String(names.fill(known.brief, text)),
        Literal::Int(n) => Value::Integer(*n),
        Literal::Num(n) => Value::Float(*n),
        Literal::Bool(b) => Value::Boolean(*b),
        Literal::List(items) => {
            // A name in a list stands for all of its ids.
            let each = |item: &Literal| match item {
                Literal::Text(text)
                    if text.starts_with('{') && text.ends_with('}') && text.matches('{').count() == 1 =>
                {
                    names.lookup(known.brief, &text[1..text.len() - 1]).into_iter().map(Value::String).collect_vec()
                }
                item => value(item, known, names).into_iter().collect_vec(),
            };
            Value::Array(items.iter().flat_map(each).collect_vec())
        }
        Literal::Table(fields) => {
            let field = |(k, v): &(&'static str, Literal)| Some(((*k).to_string(), value(v, known, names)?));
            Value::Table(fields.iter().filter_map(field).collect())
        }
    })
}

/// A value as a person would type it.
pub fn shown(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(shown).collect_vec().join(", "),
        Value::Table(fields) => fields.iter().map(|(k, v)| format!("{k} {}", shown(v))).collect_vec().join(", "),
        other => other.to_string(),
    }
}

/// Whether the brief already holds a planned write. An entry holds when something is stated there that could be typed.
pub fn held(known: &Known, planned: &Planned) -> bool {
    let path = planned.path.replace(".{new}", "");
    match (&planned.what, known.brief.get(&path)) {
        (What::Set(Value::Table(t)), _) if t.is_empty() => known.brief.has(&path),
        (What::Set(want), Some(have)) => same(want, &have),
        (What::Add(want), Some(Value::Array(items))) => items.iter().any(|i| same(want, i)),
        (What::Add(want), Some(single)) => same(want, &single),
        (What::Entry(kind, _) | What::Fact(kind, _), Some(have)) => {
            entry::typed(*kind, &have).is_some_and(|text| entry::parse(*kind, &text, None).is_ok())
        }
        // An unknown fact does not invalidate the rest of the answer.
        (What::Fact(..), None) => true,
        (_, None) => false,
    }
}

/// Equal as the file means it: `1` is `1.0`, and a share is a share however it is written.
pub fn same(a: &Value, b: &Value) -> bool {
    let number = |v: &Value| match v {
        Value::Integer(i) => Some(*i as f64),
        Value::Float(f) => Some(*f),
        Value::String(s) => s.parse::<crate::model::brief::Fraction>().ok().map(crate::model::brief::Fraction::get),
        _ => None,
    };
    match (a, b) {
        (Value::Table(x), Value::Table(y)) => {
            x.len() == y.len() && x.iter().all(|(k, v)| y.get(k).is_some_and(|w| same(v, w)))
        }
        (Value::Array(x), Value::Array(y)) => x.len() == y.len() && x.iter().zip(y).all(|(v, w)| same(v, w)),
        (Value::Array(x), single) | (single, Value::Array(x)) => x.len() == 1 && same(&x[0], single),
        _ => a == b || matches!((number(a), number(b)), (Some(x), Some(y)) if (x - y).abs() <= 1e-12 * x.abs()),
    }
}
