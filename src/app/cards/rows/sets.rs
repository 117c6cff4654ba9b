//! The values that a scenario or a change sets: a row for each, and one that adds another.

use dsbench_arithmetic::Formula;

use super::prelude::*;
use crate::app::cards::formulas;
use crate::model::brief::worksheet::{Term, number_at};
use crate::model::brief::{Changes, OwnCheck, Values};

/// A `set`, and the words for it.
pub(super) struct Set<'a> {
    pub path: String,
    pub stated: Option<&'a Changes>,
    /// They end a question: "on 28 February", "with the change cap".
    pub words: String,
    /// The names or paths to offer before all others.
    pub foremost: Vec<String>,
}

/// The path of a name in a formula.
fn path_of(b: &Brief, name: &str) -> Option<String> {
    match b.values.get(&name.to_lowercase()) {
        Some(value) => Some(value.path()),
        None => Term::of(b, name)?.path(),
    }
}

/// The shortest name that a formula has for a path.
fn name_of(path: &str) -> String {
    match path.split('.').collect_vec()[..] {
        ["values", name] => name.to_owned(),
        ["workload", id, "rate_peak"] => format!("{id}.rate"),
        ["service", id, "replicas"] => format!("{id}.instances"),
        _ => path.to_owned(),
    }
}

/// Sets or removes one entry.
fn write(draft: &mut Draft, set: &str, path: &str, value: Option<Value>) -> Result<(), Error> {
    let mut entries = toml::Table::new();
    if let Some(Value::Table(stated)) = draft.brief.get(set) {
        entries.extend(stated.into_iter().map(|(key, value)| (name_of(&key), value)));
    }
    match value {
        Some(value) => entries.insert(name_of(path), value),
        None => entries.remove(&name_of(path)),
    };
    if entries.is_empty() { draft.unset(set) } else { draft.apply([Edit::set(set, entries)]) }
}

fn enter(draft: &mut Draft, set: &str, path: &str, text: &str) -> Result<(), Error> {
    if !Values::is_path(path) {
        let reading = typed::value(path, text)?;
        return write(draft, set, path, Some(reading.value));
    }
    let formula = Formula::parse(text).map_err(|mistake| formulas::refusal(&mistake))?;
    write(draft, set, path, Some(formula.text().into()))
}

/// The entry that changes nothing. In a set, the name of a value means its usual value.
fn unchanged(b: &Brief, path: &str) -> Option<Value> {
    match Values::name_in(path) {
        Some(name) => Some(name.into()),
        None => b.get(path),
    }
}

/// The paths of the stated times of services, stores and calls.
pub(super) fn times(b: &Brief) -> Vec<String> {
    let mut all = Vec::new();
    for id in b.service.keys() {
        all.extend(["service_time.mean", "latency.p50"].map(|field| format!("service.{id}.{field}")));
    }
    all.extend(b.dataset.keys().map(|id| format!("dataset.{id}.latency.p50")));
    all.extend(b.call.keys().map(|id| format!("call.{id}.latency.p50")));
    all.retain(|path| b.has(path));
    all
}

impl Set<'_> {
    pub fn rows(&self, b: &Brief) -> Vec<Row> {
        let entries = self.stated.iter().flat_map(|set| &set.0);
        let mut rows = entries.map(|(path, value)| self.entry(b, path, value)).collect_vec();
        rows.push(self.adder(b));
        rows
    }

    fn entry(&self, b: &Brief, path: &str, value: &Value) -> Row {
        let name = name_of(path);
        let header = crate::text::clip::head(name.rsplit('.').next().unwrap_or(&name), 12);
        let shown = crate::model::brief::entry::shown(value);
        let is_unchanged = unchanged(b, path).as_ref() == Some(value);
        let expects = match formulas::stated(b, &name) {
            Some(usual) => format!("a value in the place of {usual}"),
            None => "a value".to_owned(),
        };
        let (set, entry) = (self.path.clone(), path.to_owned());
        let (cleared_set, cleared) = (set.clone(), entry.clone());
        let row = Row::new(&self.path, header, format!("What is {name} {}?", self.words))
            .showing(if is_unchanged { None } else { Some(shown) })
            .takes(expects, move |draft, text| enter(draft, &set, &entry, text))
            .clearing(move |draft, _| write(draft, &cleared_set, &cleared, None))
            .identified(format!("{}/{path}", self.path))
            .optional()
            .nested();
        Row { takes_formula: Values::is_path(path), ..row }
    }

    fn adder(&self, b: &Brief) -> Row {
        let mut names: indexmap::IndexSet<String> = self.foremost.iter().map(|name| name_of(name)).collect();
        names.extend(b.values.iter().map(|(_, value)| value.name.clone()));
        names.extend(b.workload.keys().map(|id| format!("{id}.rate")));
        names.extend(b.service.keys().map(|id| format!("{id}.instances")));
        names.extend(times(b));
        let is_set = |path: &str| self.stated.is_some_and(|set| set.0.iter().any(|(own, _)| own == path));
        let mut row = Row::new(&self.path, "Sets", format!("Which value is different {}?", self.words));
        for name in names {
            let Some(path) = path_of(b, &name) else { continue };
            let is_number = Values::is_path(&path) || b.get(&path).and_then(|own| number_at(&path, &own)).is_some();
            if is_number
                && !is_set(&path)
                && let Some(usual) = formulas::stated(b, &name)
            {
                let is_user = |check: &&OwnCheck| {
                    check.test.as_ref().is_some_and(|test| test.0.usage.names().iter().any(|own| *own.key == name))
                };
                let user = b.check.values().find(is_user).and_then(|check| check.text.as_deref());
                let effect = user.map_or_else(|| format!("Now {usual}"), |user| format!("Now {usual}, in {user}"));
                row.choices.push(Choice::new(name, effect));
            }
        }
        let set = self.path.clone();
        let row = row.takes("NAME = VALUE", move |draft, text| {
            let (name, value) = text.split_once('=').unwrap_or((text, ""));
            let Some(path) = path_of(&draft.brief, name.trim()) else {
                return Err(Error::unexpected(name.trim(), "a value or a field of the brief"));
            };
            if !value.trim().is_empty() {
                return enter(draft, &set, &path, value.trim());
            }
            let usual = unchanged(&draft.brief, &path).ok_or(Error::Empty("its value too, as in NAME = VALUE"))?;
            write(draft, &set, &path, Some(usual))
        });
        Row {
            takes_formula: true,
            note: format!("{} value", if self.stated.is_some() { "another" } else { "no" }),
            ..row
        }
        .adding(self.stated.is_some())
        .nested()
    }
}
