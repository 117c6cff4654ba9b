//! Read-only queries on a brief for conditions and placeholders: ids, existence, and values in base units.

use crate::collect::CollectVec;
use crate::model::brief::record::{Record, Ty};
use crate::model::brief::{Brief, Value, field_at, units::reading};

use crate::evaluation::numbers::Figure;

use super::condition::{Datum, Facts};

/// A number of the catalogue for an entity (`D36`, `dataset.orders`), when it can be computed.
pub type FigureOf<'a> = &'a dyn Fn(&str, &str) -> Option<f64>;

/// A lookup for [`Known::figure`]: the first part of a number for an entity.
pub fn figure_in(figures: &[Figure]) -> impl Fn(&str, &str) -> Option<f64> + '_ {
    |id, entity| {
        let fits = |f: &&Figure| f.id == id && f.at.reads(entity);
        figures.iter().find(fits).and_then(|f| f.amount.number())
    }
}

/// Knows which required answers are missing.
pub trait Missing {
    /// Their paths, in the order of the format.
    fn missing(&self) -> Vec<String>;

    /// The paths of the optional answers that are not stated.
    fn optional(&self) -> Vec<String> {
        Vec::new()
    }

    /// The rules that report other required parts of the review, such as an experiment.
    fn gaps(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// The paths that open points wait for.
    fn awaited(&self) -> Vec<String> {
        Vec::new()
    }

    /// For each open promise, the paths that it waits for.
    fn for_promises(&self) -> Vec<Vec<String>> {
        Vec::new()
    }

    /// The edits of the first suggested fix of each finding of a rule.
    fn fixes(&self, _rule: &str) -> Vec<crate::model::brief::Edit> {
        Vec::new()
    }

    /// The edits for the proposed phases of a change, and a remark on them.
    fn rollout(&self, _brief: &Brief) -> (Vec<crate::model::brief::Edit>, String) {
        Default::default()
    }

    /// The same for the best shard key of a dataset, or else for the values of all calls.
    fn settings(&self, _brief: &Brief, _dataset: Option<&str>) -> (Vec<crate::model::brief::Edit>, String) {
        Default::default()
    }

    /// The designs that keep the requirements of a dataset, each in words, and a remark on them all or on their lack.
    fn designs(&self, _brief: &Brief, _dataset: &str) -> (Vec<String>, Option<String>) {
        (Vec::new(), None)
    }

    /// The edits of one of these designs, counted from 1.
    fn design(&self, _brief: &Brief, _dataset: &str, _number: usize) -> Option<Vec<crate::model::brief::Edit>> {
        None
    }
}

/// A brief with its numbers and findings. Conditions on results that were not computed are unknown.
#[derive(Clone, Copy)]
pub struct Known<'a> {
    pub brief: &'a Brief,
    pub figure: FigureOf<'a>,
    /// Open findings of severity error.
    pub errors: Option<usize>,
    /// The required answers that are missing.
    pub missing: Option<&'a dyn Missing>,
}

impl<'a> Known<'a> {
    /// A brief of which no number and no finding is known.
    pub fn new(brief: &'a Brief) -> Self {
        Self { brief, figure: &|_, _| None, errors: None, missing: None }
    }

    /// The same numbers and findings, not recomputed, with another state of the brief.
    pub fn with<'b>(&self, brief: &'b Brief) -> Known<'b>
    where
        'a: 'b,
    {
        Known { brief, ..*self }
    }
}

impl Facts for Known<'_> {
    fn ids(&self, table: &str) -> Vec<String> {
        ids(self.brief, table)
    }

    fn exists(&self, path: &str) -> bool {
        match entity_of(path) {
            Some(entity) => self.brief.has(entity),
            None => matches!(table_of(path), Some(Ty::Record(_))) || self.brief.has(path),
        }
    }

    fn begun(&self, path: &str) -> bool {
        super::skeleton::untouched(self.brief, path)
    }

    fn value(&self, path: &str) -> Option<Datum> {
        let value = self.brief.get(path)?;
        let ty = || field_at(path).map(|f| (f.ty)());
        match &value {
            // An entity or a table without a single field states nothing.
            Value::Table(t) if t.is_empty() => None,
            Value::String(text) => {
                Some(ty().and_then(|ty| base(&ty, text)).map_or_else(|| Datum::Word(text.clone()), Datum::Num))
            }
            _ => Some(datum(&value)),
        }
    }

    fn figure(&self, id: &str, entity: &str) -> Option<f64> {
        (self.figure)(id, entity)
    }

    fn findings(&self, kind: &str) -> Option<usize> {
        let gaps = |rule| self.missing.map_or(0, |missing| missing.gaps().iter().filter(|gap| **gap == rule).count());
        match kind {
            "error" => self.errors,
            "untested" => Some(gaps("CHA-01")),
            "undetected" => Some(gaps("OBS-03")),
            _ => None,
        }
    }
}

fn datum(value: &Value) -> Datum {
    match value {
        Value::Boolean(b) => Datum::Bool(*b),
        Value::Integer(i) => Datum::Num(*i as f64),
        Value::Float(f) => Datum::Num(*f),
        Value::Array(items) => Datum::List(items.iter().map(datum).collect_vec()),
        Value::Table(_) => Datum::Table,
        Value::String(text) => Datum::Word(text.clone()),
        Value::Datetime(at) => Datum::Word(at.to_string()),
    }
}

/// Text of a quantity in the base unit of its dimension.
fn base(ty: &Ty, text: &str) -> Option<f64> {
    match ty {
        Ty::Quantity { name, .. } => reading(name, text).map(|(base, _)| base),
        Ty::Either(a, b) => base(a, text).or_else(|| base(b, text)),
        _ => None,
    }
}

/// The type of the table that a path begins with.
fn table_of(path: &str) -> Option<Ty> {
    let first = path.split('.').next()?;
    Brief::fields().iter().find(|f| f.name == first).map(|f| (f.ty)())
}

/// The path of the entity that holds `path`: `dataset.orders.rpo` -> `dataset.orders`. Operations and zones count as
/// entities. `None` for singletons, bare tables and rows.
pub fn entity_of(path: &str) -> Option<&str> {
    let dots: Vec<usize> = path.match_indices('.').map(|(i, _)| i).collect_vec();
    let first = &path[..*dots.first()?];
    if !matches!(table_of(first), Some(Ty::Map(_))) {
        return None;
    }
    let inner = dots.get(1).map(|d| &path[d + 1..]).unwrap_or_default();
    let nested =
        (first == "dataset" && inner.starts_with("operation.")) || (first == "region" && inner.starts_with("zone."));
    let end = if nested { dots.get(3) } else { dots.get(1) };
    Some(&path[..end.copied().unwrap_or(path.len())])
}

/// Ids in a table of entities, in file order.
pub fn ids(brief: &Brief, table: &str) -> Vec<String> {
    first_ids(brief, table, usize::MAX)
}

/// The first of them, at most so many.
pub fn first_ids(brief: &Brief, table: &str, most: usize) -> Vec<String> {
    brief.ids(table).take(most).map(ToString::to_string).collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_are_found_by_number_and_entity() {
        let brief = crate::model::brief::read(&crate::evaluation::questions::skeleton("early_design", "Test")).unwrap();
        let figures = crate::evaluation::numbers::derive(&brief);
        let figure = figures.iter().find(|f| f.amount.number().is_some()).expect("one figure of the skeleton");
        let look = figure_in(&figures);
        assert_eq!(look(figure.id, &figure.at.to_string()), figure.amount.number());
        assert_eq!(look("D99", "brief"), None);
    }

    #[test]
    fn the_entity_of_a_path_is_the_innermost_named_table() {
        assert_eq!(entity_of("dataset.orders.replication.w"), Some("dataset.orders"));
        assert_eq!(entity_of("dataset.orders.operation.place.kind"), Some("dataset.orders.operation.place"));
        assert_eq!(entity_of("dataset.orders.operation"), Some("dataset.orders"));
        assert_eq!(entity_of("region.eu.zone.a"), Some("region.eu.zone.a"));
        assert_eq!(entity_of("slo.a"), Some("slo.a"));
        assert_eq!(entity_of("brief.owner"), None);
        assert_eq!(entity_of("dataset"), None);
    }
}
