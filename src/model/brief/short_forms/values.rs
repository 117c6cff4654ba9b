//! Short forms of a value: the usual word, one value for a list, and one value for a table.

use super::table::{MAIN_FIELDS, WORDS};
use super::{Expansion, joined};
use crate::model::brief::Value;
use crate::model::brief::record::Ty;
use crate::model::brief::units::reading;
use crate::model::brief::worksheet::{is_formula, takes_formula};

const PERIODS: [(&str, &str); 4] = [("hourly", "1h"), ("daily", "1d"), ("nightly", "1d"), ("weekly", "7d")];

/// The type of the elements, if a type can be a list.
pub(super) fn element(ty: &Ty) -> Option<&Ty> {
    match ty {
        Ty::List(of) => Some(of),
        Ty::Either(a, b) => element(a).or_else(|| element(b)),
        _ => None,
    }
}

/// All words that a type has, without those of its lists.
fn words(ty: &Ty) -> Vec<&'static str> {
    match ty {
        Ty::Words(words) => words.to_vec(),
        Ty::Either(a, b) => [words(a), words(b)].concat(),
        _ => Vec::new(),
    }
}

/// Whether a single value has the form of a type.
pub(in crate::model::brief) fn fits(ty: &Ty, value: &Value) -> bool {
    match (ty, value) {
        (_, Value::String(text)) if is_formula(text) && takes_formula(ty) => true,
        (Ty::Either(a, b), _) => fits(a, value) || fits(b, value),
        (Ty::Words(words), Value::String(text)) => words.contains(&text.as_str()),
        (Ty::Quantity { name, .. }, Value::String(text)) => reading(name, text).is_some(),
        (Ty::Form { example, .. }, Value::String(_)) => !example.starts_with('{'),
        (Ty::Text | Ty::Id(_), Value::String(_))
        | (Ty::Int | Ty::Number | Ty::Quantity { bare: true, .. }, Value::Integer(_))
        | (Ty::Number | Ty::Quantity { bare: true, .. }, Value::Float(_))
        | (Ty::Bool, Value::Boolean(_))
        | (Ty::Date | Ty::DateTime, Value::Datetime(_)) => true,
        _ => false,
    }
}

/// The word of a type that a text stands for, and whether it could stand for another.
pub(super) fn word(ty: &Ty, text: &str) -> Option<(&'static str, bool)> {
    let (all, text) = (words(ty), text.trim().to_lowercase().replace(['-', ' '], "_"));
    let same = all.iter().find(|word| word.eq_ignore_ascii_case(&text)).map(|word| (*word, false));
    let listed = || {
        let found = WORDS.iter().find(|w| all.contains(&w.means) && w.written.split(' ').any(|one| one == text));
        found.map(|w| (w.means, w.is_assumed))
    };
    same.or_else(listed)
}

/// The expansion of the value of the field `name` in a table of some kind.
pub(super) fn expansion(kind: &str, name: &str, path: &str, value: &Value, ty: &Ty) -> Option<Expansion> {
    if value.is_table() || value.is_array() && element(ty).is_some() || fits(ty, value) {
        return None;
    }
    if let Some((_, every)) = PERIODS.iter().find(|(word, _)| value.as_str() == Some(word))
        && (name == "backup" || fits(ty, &(*every).into()))
    {
        return Some(Expansion::in_place(path, (*every).into()));
    }
    if let Some(text) = value.as_str()
        && let Some((meant, is_assumed)) = word(ty, text)
    {
        let assumed = is_assumed.then(|| meant.to_owned());
        return Some(Expansion { assumed, ..Expansion::in_place(path, meant.into()) });
    }
    let suits = |ty: &Ty| fits(ty, value) || value.as_str().is_some_and(|text| word(ty, text).is_some());
    if let (Some([one]), false) = (value.as_array().map(Vec::as_slice), path.ends_with(']')) {
        return fits(ty, one).then(|| Expansion::in_place(path, one.clone()));
    }
    if element(ty).is_some_and(suits) {
        return Some(Expansion::in_place(path, Value::Array(vec![value.clone()])));
    }
    let fields = ty.fields()?;
    let suits_field = |name: &str| fields.iter().any(|field| field.name == name && suits(&(field.ty)()));
    let of_table = MAIN_FIELDS.iter().filter(|main| main.table == name || main.table == joined(kind, name));
    let stated = of_table.into_iter().find(|main| match value.as_bool() {
        Some(on) => main.field == on.to_string(),
        None => suits_field(main.field),
    })?;
    let mut table: toml::Table = stated.with.iter().map(|(key, word)| ((*key).to_owned(), (*word).into())).collect();
    if !value.is_bool() {
        table.insert(stated.field.to_owned(), value.clone());
    }
    Some(Expansion::in_place(path, table.into()))
}
