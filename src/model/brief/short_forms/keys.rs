//! Keys that a table lacks: usual names of its fields, names with a unit, and fields of a table below it.

use super::table::{ADVICE, KEYS, Meaning};
use super::{Expansion, joined, values};
use crate::collect::CollectVec;
use crate::model::brief::Value;
use crate::model::brief::record::{Field, Ty};

/// Ends of a key that name the unit of its number.
const UNITS: [(&str, &str); 10] = [
    ("_ms", "ms"),
    ("_millis", "ms"),
    ("_s", "s"),
    ("_sec", "s"),
    ("_secs", "s"),
    ("_seconds", "s"),
    ("_minutes", "min"),
    ("_hours", "h"),
    ("_days", "d"),
    ("_rps", "/s"),
];

/// The table in which a key stands.
pub(super) struct Place<'a> {
    pub kind: &'a str,
    pub path: &'a str,
    pub table: &'a Value,
    pub fields: &'static [Field],
}

fn has(words: &str, word: &str) -> bool {
    words.split(' ').any(|one| one == word)
}

/// The type of a field, or of one in a table below.
fn type_of(fields: &'static [Field], path: &str) -> Option<Ty> {
    let (first, rest) = path.split_once('.').unwrap_or((path, ""));
    let ty = (fields.iter().find(|field| field.name == first)?.ty)();
    if rest.is_empty() { Some(ty) } else { type_of(ty.fields()?, rest) }
}

/// The expansion of a key that is no field of its table.
pub(super) fn expansion(place: &Place<'_>, key: &str, value: &Value) -> Option<Expansion> {
    let from = joined(place.path, key);
    let to = |field: &str, value: Value| (joined(place.path, field), value);
    let name = key.to_lowercase().replace('-', "_");
    if type_of(place.fields, &name).is_some() {
        return Some(Expansion::new(&from, vec![to(&name, value.clone())]));
    }
    for row in KEYS.iter().filter(|row| has(row.tables, place.kind) && has(row.written, &name)) {
        let written = match row.meaning {
            Meaning::Field(field) => Some(vec![to(field, value.clone())]),
            Meaning::Fitting(field) => {
                let ty = type_of(place.fields, field)?;
                let is_word = value.as_str().is_some_and(|text| values::word(&ty, text).is_some());
                (is_word || values::fits(&ty, value)).then(|| vec![to(field, value.clone())])
            }
            Meaning::PerSecond(field) => {
                let rate = if value.is_str() { value.clone() } else { format!("{value}/s").into() };
                Some(vec![to(field, rate)])
            }
            Meaning::With(field, others) => {
                let open = others.iter().filter(|(key, word)| super::at(place.table, key) != Some(&(*word).into()));
                let others = open.map(|(key, word)| to(key, (*word).into()));
                value.is_str().then(|| std::iter::once(to(field, value.clone())).chain(others).collect_vec())
            }
            Meaning::Inline => value.as_table().map(|all| all.iter().map(|(key, v)| to(key, v.clone())).collect_vec()),
            Meaning::Replicas => {
                let scheme = place.table.get("scheme").and_then(Value::as_str);
                let is_settled = scheme.is_none_or(|word| word.parse::<crate::model::brief::Scheme>().is_ok());
                let votes = scheme.is_some_and(|word| word.starts_with("consensus"));
                is_settled.then(|| vec![to(if votes { "voters" } else { "n" }, value.clone())])
            }
            // These need the other tables, or have no single meaning.
            Meaning::Later => return None,
        };
        if let Some(written) = written {
            return Some(Expansion::new(&from, written));
        }
    }
    if ADVICE.iter().any(|(tables, written, _)| has(tables, place.kind) && has(written, &name)) {
        return None;
    }
    if let Some((bare, unit)) = UNITS.iter().find_map(|(end, unit)| Some((name.strip_suffix(end)?, unit)))
        && (value.is_integer() || value.is_float())
    {
        let with_unit: Value = format!("{value}{unit}").into();
        let is_known = type_of(place.fields, bare).is_some() || expansion(place, bare, &with_unit).is_some();
        return is_known.then(|| Expansion::new(&from, vec![to(bare, with_unit)]));
    }
    // At the top, a misplaced key is more likely a missing heading.
    let field = in_table_below(place.fields, &name).filter(|_| !place.path.is_empty())?;
    Some(Expansion::new(&from, vec![to(&field, value.clone())]))
}

/// The one field of a table below that a key names: `jitter` or `backoff_jitter` for `backoff.jitter`.
fn in_table_below(fields: &'static [Field], name: &str) -> Option<String> {
    let mut found = fields.iter().filter_map(|outer| {
        let inner = name.strip_prefix(outer.name).and_then(|rest| rest.strip_prefix('_'));
        // A general word, such as `mode`, says too little alone.
        let inner = inner.or(Some(name).filter(|name| super::table::UNIQUE.split(' ').any(|word| word == *name)))?;
        (outer.ty)().fields()?.iter().any(|field| field.name == inner).then(|| format!("{}.{inner}", outer.name))
    });
    found.next().filter(|_| found.next().is_none())
}

/// How to write a key that means something else than the field which is spelt like it.
pub(in crate::model::brief) fn advice(table: &str, key: &str, number: Option<i64>) -> Option<String> {
    let mut kinds = table.split('.').rev().take(2).map(|kind| kind.split('[').next().unwrap_or(kind));
    let (_, _, text) =
        kinds.find_map(|kind| ADVICE.iter().find(|(of, written, _)| has(of, kind) && has(written, key)))?;
    Some(text.replace("{n+1}", &number.unwrap_or(2).saturating_add(1).to_string()))
}
