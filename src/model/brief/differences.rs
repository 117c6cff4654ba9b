//! Which fields of two briefs differ.

use std::collections::BTreeMap;

use super::{Brief, Fraction, Rate, Size, Span, Value};
use crate::collect::CollectVec;

/// A field that differs; `None` = not stated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    pub path: String,
    /// Its value in the first brief, as written in TOML.
    pub before: Option<String>,
    /// Its value in the second.
    pub after: Option<String>,
}

/// Fields whose value differs, in the order of paths. Lists count as one value.
pub fn differences(a: &Brief, b: &Brief) -> Vec<Difference> {
    let (mut old, mut new) = (BTreeMap::new(), BTreeMap::new());
    flatten("", &a.as_filed().written_value(), &mut old);
    flatten("", &b.as_filed().written_value(), &mut new);
    let mut paths: Vec<&String> = old.keys().chain(new.keys()).collect_vec();
    paths.sort();
    paths.dedup();
    paths
        .into_iter()
        .filter(|path| old.get(*path) != new.get(*path) && !same(path, old.get(*path), new.get(*path)))
        .map(|path| Difference { path: path.clone(), before: old.get(path).cloned(), after: new.get(path).cloned() })
        .collect_vec()
}

/// Whether two texts are one value in other units: `720h` is `30d`.
fn same(path: &str, a: Option<&String>, b: Option<&String>) -> bool {
    let (Some(a), Some(b)) = (a, b) else { return false };
    let quoted = |text: &str| text.strip_prefix('"')?.strip_suffix('"').map(str::to_owned);
    let (Some(a), Some(b)) = (quoted(a), quoted(b)) else { return false };
    let equal = |read: fn(&str) -> Option<f64>| read(&a).is_some_and(|x| read(&b) == Some(x));
    super::field_at(path).is_some()
        && (equal(|text| text.parse::<Span>().ok().map(Span::get))
            || equal(|text| text.parse::<Rate>().ok().map(Rate::get))
            || equal(|text| text.parse::<Size>().ok().map(Size::get))
            || equal(|text| text.parse::<Fraction>().ok().map(Fraction::get)))
}

/// Leaves of a value by path.
fn flatten(path: &str, value: &Value, into: &mut BTreeMap<String, String>) {
    match value {
        Value::Table(table) if !table.is_empty() => {
            for (key, value) in table {
                flatten(&if path.is_empty() { key.clone() } else { format!("{path}.{key}") }, value, into);
            }
        }
        Value::Table(_) => {
            into.insert(path.to_owned(), "present".to_owned());
        }
        other => {
            into.insert(path.to_owned(), other.to_string());
        }
    }
}
