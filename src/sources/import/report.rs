//! The result of an import as lines and as JSON: one line for each kind of result, not for each value.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::merge::split;
use super::merge::{Merge, Row, State};
use super::resources::RemarkKind;
use super::source::Source;
use super::{Found, Imported};
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::model::brief::Edit;
use crate::order::Order;

/// A line of the report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// `read`, `differs`, `not found`.
    pub word: &'static str,
    pub what: String,
    pub text: String,
}

impl RemarkKind {
    /// The first word of its line.
    pub fn word(self) -> &'static str {
        match self {
            Self::LeftOut => "left out",
            Self::NotFound => "not found",
            Self::Unclear => "unclear",
            Self::NotRead => "not read",
        }
    }
}

impl State {
    /// Its name in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::New => "new",
            Self::Same => "same",
            Self::Updated => "updated",
            Self::Differs => "differs",
            Self::Gone => "gone",
        }
    }
}

/// A number with its noun: `1 call`, `2 calls`.
pub fn count(n: usize, noun: &str) -> String {
    crate::text::count(n, noun)
}

/// Names in a sentence: `a, b and c`, and `a, b, c and 4 more` where there are many.
pub fn listed(names: &[&str]) -> String {
    if names.len() > 4 { crate::text::some_of(names, 3) } else { crate::text::join(names, "and") }
}

/// The kinds of entities that are counted, with their nouns.
const ENTITIES: [(&str, &str); 5] =
    [("service", "service"), ("dataset", "dataset"), ("queue", "queue"), ("call", "call"), ("slo", "objective")];

/// A summary: `11 services, 15 calls, 148 values (43 from files, 105 defaults of Istio)`.
fn read(values: &[Imported]) -> String {
    let mut parts = Vec::new();
    for (kind, noun) in ENTITIES {
        let mut ids: Vec<&str> =
            values.iter().filter_map(|v| v.path.strip_prefix(kind)?.strip_prefix('.')?.split('.').next()).collect_vec();
        ids.sort_unstable();
        ids.dedup();
        if !ids.is_empty() {
            parts.push(count(ids.len(), noun));
        }
    }
    let mut origins: BTreeMap<&str, usize> = BTreeMap::new();
    for value in values {
        let product = if let Source::Default { product, .. } = value.source { product } else { "" };
        *origins.entry(product).or_default() += 1;
    }
    let words = |(product, n): (&&str, &usize)| {
        if product.is_empty() { format!("{n} from files") } else { format!("{} of {product}", count(*n, "default")) }
    };
    let origins: Vec<String> = origins.iter().map(words).collect_vec();
    parts.push(format!("{} ({})", count(values.len(), "value"), origins.join(", ")));
    parts.join(", ")
}

/// The lines of the report, without the one on what was written.
pub fn lines(found: &Found, merge: &Merge) -> Vec<Line> {
    let mut out = vec![Line {
        word: "read",
        what: String::new(),
        text: format!("{}: {}", count(found.files.len(), "file"), read(&found.values)),
    }];
    let measured = found.measured.lines.iter().map(|(what, text)| Line {
        word: "measured",
        what: what.clone(),
        text: text.clone(),
    });
    out.extend(measured);
    for row in &merge.rows {
        if let Some((word, text)) = drift(found, row).or_else(|| line(row, merge)) {
            out.push(Line { word, what: row.path.clone(), text });
        }
    }
    if !merge.kept.is_empty() {
        let what = listed(&merge.kept.iter().map(String::as_str).collect_vec());
        out.push(Line { word: "kept", what, text: "unchanged until all files are read".to_owned() });
    }
    let mut remarks = found.remarks.iter().collect_vec();
    remarks.order_by_key(|r| r.kind);
    out.extend(remarks.into_iter().map(|r| Line { word: r.kind.word(), what: r.what.clone(), text: r.text.clone() }));
    out
}

/// The values that the brief states differently, for the user to decide.
pub fn differences(merge: &Merge) -> Vec<Line> {
    let differ = merge.rows.iter().filter(|row| row.state == State::Differs);
    let text = |row: &Row| {
        let (value, before) = (row.value.as_ref().map_or_else(String::new, shown), row.before.as_ref().map(shown));
        let source = row.source.as_ref().map_or_else(String::new, ToString::to_string);
        format!(
            "{}, files {value} ({source})",
            before.map_or("skipped in the brief".to_owned(), |b| format!("brief {b}"))
        )
    };
    differ.map(|row| Line { word: "differs", what: row.path.clone(), text: text(row) }).collect_vec()
}

/// A value of the brief that the traces contradict.
fn drift(found: &Found, row: &Row) -> Option<(&'static str, String)> {
    let evidence = found.measured.of(&row.path, row.source.as_ref()?).filter(|_| row.state == State::Differs)?;
    let (before, value) = (shown(row.before.as_ref()?), shown(row.value.as_ref()?));
    let (least, samples) = (if evidence.is_lower_bound { "at least " } else { "" }, count(evidence.samples, "sample"));
    Some((
        "differs",
        format!("brief {before}, traces {least}{value} ({samples}). Kept; to change it: --take {}", row.path),
    ))
}

fn line(row: &Row, merge: &Merge) -> Option<(&'static str, String)> {
    let value = row.value.as_ref().map_or_else(String::new, shown);
    let source = row.source.as_ref().map_or_else(String::new, ToString::to_string);
    match (row.state, &row.before) {
        (State::New | State::Same, _) => None,
        (State::Updated, Some(before)) => Some(("updated", format!("{} -> {value} ({source})", shown(before)))),
        (State::Differs, Some(before)) => Some((
            "differs",
            format!("brief {}, files {value} ({source}). Kept; to change it: --take {}", shown(before), row.path),
        )),
        (State::Updated, None) => Some(("updated", format!("{value} ({source})"))),
        (State::Differs, None) => {
            Some(("differs", format!("skipped in the brief, files {value} ({source}). To use it: --take {}", row.path)))
        }
        (State::Gone, _) if merge.edits.contains(&Edit::unset(split(&row.path).0)) => {
            Some(("gone", format!("{source} no longer has it. Removed")))
        }
        (State::Gone, _) => Some(("gone", format!("{source} no longer has it. To remove it: --prune"))),
    }
}

fn shown(value: &crate::model::brief::Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned)
}

/// The report as one JSON document.
pub fn json(brief: &str, found: &Found, merge: &Merge) -> Value {
    let questions = found.remarks.iter().filter_map(|r| r.question.as_ref());
    let not_read = found.remarks.iter().filter(|r| r.kind == RemarkKind::NotRead);
    let others = found.remarks.iter().filter(|r| r.kind != RemarkKind::NotRead && r.question.is_none());
    json!({
        "schema": "dsbench/import/1",
        "brief": brief,
        "files": found.files.iter().map(|f| &**f).collect::<Vec<&str>>(),
        "values": merge.rows.iter().map(|one| row(found, one)).collect_vec(),
        "questions": questions.map(|(path, text)| json!({ "path": path, "text": text })).collect_vec(),
        "remarks": others.map(|r| json!({ "kind": r.kind.word(), "about": r.what, "text": r.text })).collect_vec(),
        "kept": merge.kept,
        "not_read": not_read.map(|r| {
            let mut place = r.what.splitn(3, ':');
            let (file, line) = (place.next(), place.next().and_then(|l| l.parse::<u32>().ok()));
            json!({ "file": file, "line": line, "reason": r.text })
        }).collect_vec(),
    })
}

fn row(found: &Found, row: &Row) -> Value {
    let source = match &row.source {
        Some(Source::Default { product, because }) => json!({ "default": product, "because": because.to_string() }),
        Some(Source::Measured(place)) => json!({ "file": &*place.file, "line": place.line, "measured": true }),
        Some(Source::Files(places)) => match places.first() {
            Some(place) if place.line > 0 => json!({ "file": &*place.file, "line": place.line }),
            Some(place) => json!({ "file": &*place.file }),
            None => Value::Null,
        },
        None => Value::Null,
    };
    let confidence = match row.confidence {
        Confidence::High => "high",
        Confidence::Med => "med",
        Confidence::Low => "low",
    };
    let mut out = json!({
        "path": row.path, "value": row.value, "source": source, "confidence": confidence, "state": row.state.word(),
    });
    if let Some(evidence) = row.source.as_ref().and_then(|source| found.measured.of(&row.path, source)) {
        (out["samples"], out["lower_bound"]) = (json!(evidence.samples), json!(evidence.is_lower_bound));
    }
    if row.state != State::New && row.state != State::Same {
        out["brief_value"] = json!(row.before);
    }
    out
}
