//! The cost of a change: the number of fields, the effort of a rollback and the distance of the values. The weights are
//! estimates that make changes comparable.

use dsbench_arithmetic::Formula;

use super::axis::Axis;
use crate::model::brief::Values;
use crate::model::brief::{Value, entry, split_number};

/// The rollback effort of a field, by its longest matching path prefix: 0 a number or a flag, 1 configuration, 2 code
/// or a guarantee, 3 topology or data migration.
const WEIGHTS: &[(&str, u8)] = &[
    ("call.*", 0),
    ("limiter.*", 0),
    ("shed.*", 0),
    ("cache.*", 1),
    ("queue.*", 1),
    ("lock.*", 1),
    ("service.*", 1),
    ("phase.*", 0),
    ("experiment.*", 0),
    ("alert.*", 0),
    ("metric.*", 0),
    ("slo.*", 2),
    ("workload.*", 2),
    ("transaction.*", 2),
    ("dataset.*", 2),
    ("dataset.*.operation", 2),
    ("dataset.*.replication", 1),
    ("dataset.*.replication.n", 3),
    ("dataset.*.replication.voters", 3),
    ("dataset.*.replication.witnesses", 3),
    ("dataset.*.replication.scheme", 3),
    ("dataset.*.replication.placement", 3),
    ("dataset.*.partitioning", 3),
    ("region", 3),
    ("topology", 3),
    ("call.*.idempotency", 2),
    ("service.*.replicas", 1),
    ("lock.*.fencing", 2),
    ("lock.*.provider", 3),
];

/// The weight of a field that matches no prefix.
const USUAL: u8 = 1;

/// The rollback effort of a field, 0 to 3.
pub fn weight(path: &str) -> u8 {
    let best = WEIGHTS.iter().filter(|(start, _)| starts(path, start)).max_by_key(|(p, _)| p.split('.').count());
    best.map_or(USUAL, |(_, w)| *w)
}

/// Whether a path starts with a pattern, in which `*` matches any one segment.
pub(super) fn starts(path: &str, pattern: &str) -> bool {
    let mut steps = path.split('.');
    pattern.split('.').all(|part| steps.next().is_some_and(|step| part == "*" || part == step))
}

/// A weight in words.
pub fn words(weight: u8) -> &'static str {
    match weight {
        0 => "a number or a flag",
        1 => "configuration",
        2 => "code or a guarantee",
        _ => "topology or data migration",
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Cost {
    /// Fields that change.
    pub fields: usize,
    /// The highest rollback effort among them, 0 to 3.
    pub weight: u8,
    /// The sum of their changes: 1 for a keyword, and for a number the difference divided by the larger value.
    pub distance: f64,
}

impl Cost {
    /// The cost of giving fields these values.
    pub fn of(axes: &[Axis], values: &[Option<Value>]) -> Cost {
        let mut cost = Cost::default();
        for (axis, value) in axes.iter().zip(values) {
            if let Some(value) = value {
                cost.fields += 1;
                cost.weight = cost.weight.max(weight(&axis.path));
                let measure = if Values::is_path(&axis.path) { distance_of_values } else { distance };
                cost.distance += axis.stated.as_ref().map_or(1.0, |stated| measure(stated, value));
            }
        }
        cost
    }

    /// Whether this cost is at most `other` in every dimension.
    pub fn at_most(&self, other: &Cost) -> bool {
        self.fields <= other.fields && self.weight <= other.weight && self.distance <= other.distance + 1e-12
    }
}

fn distance(a: &Value, b: &Value) -> f64 {
    match (magnitude(a), magnitude(b)) {
        (Some((x, unit)), Some((y, other))) if unit == other => relative_difference(x, y),
        _ => 1.0,
    }
}

/// The same for one of the author's values, in any spelling.
fn distance_of_values(a: &Value, b: &Value) -> f64 {
    let size = |value: &Value| Some(Formula::parse(&entry::shown(value)).ok()?.as_number()?.size);
    match (size(a), size(b)) {
        (Some(x), Some(y)) => relative_difference(x, y),
        _ => 1.0,
    }
}

fn relative_difference(x: f64, y: f64) -> f64 {
    let largest = x.abs().max(y.abs());
    if largest > 0.0 { (x - y).abs() / largest } else { 0.0 }
}

/// A number and its unit; a percentage above 50 is measured from 100.
fn magnitude(value: &Value) -> Option<(f64, String)> {
    match value {
        Value::Integer(n) => Some((*n as f64, String::new())),
        Value::Float(x) => Some((*x, String::new())),
        Value::String(text) => {
            let (x, unit) = split_number(text)?;
            let unit = unit.trim();
            Some((if unit == "%" && x > 50.0 { 100.0 - x } else { x }, unit.to_owned()))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timeout_is_lighter_than_a_quorum_and_that_than_a_copy() {
        let of = |p: &str| weight(p);
        assert!(of("call.a-b.timeout") < of("dataset.d.replication.w"));
        assert!(of("dataset.d.replication.w") < of("dataset.d.replication.n"));
        assert_eq!(of("brief.title"), USUAL);
    }

    #[test]
    fn every_line_of_the_table_names_something_that_exists() {
        for (pattern, _) in WEIGHTS {
            let path = pattern.replace('*', "x");
            assert!(crate::model::brief::path::named(&path).is_ok(), "{pattern}");
        }
    }

    #[test]
    fn small_moves_cost_less() {
        let text = |t: &str| Value::String(t.into());
        assert!(distance(&text("300ms"), &text("350ms")) < distance(&text("300ms"), &text("600ms")));
        assert!((distance(&text("99.9%"), &text("99.99%")) - 0.9).abs() < 1e-9);
        assert_eq!(distance(&text("CP"), &text("AP")), 1.0);
    }
}
