//! Sensitivity analysis: changes each numeric input by 10% in both directions and recomputes the number. This works for
//! any formula.

use super::fact::{FieldRef, Input, Origin, Shown};
use super::figure::{Amount, Figure};
use super::registry::{Figures, number};
use super::resolved::System;
use crate::model::brief::units::split_number;
use crate::model::brief::{Brief, Edit, Value, with_edits};
use crate::order::Order;

/// How strongly one input moves a number.
#[derive(Debug, Clone, PartialEq)]
pub struct Influence {
    /// The field.
    pub at: FieldRef,
    /// Its value.
    pub shown: Shown,
    /// The origin of the value.
    pub origin: Origin,
    /// Per cent by which the number changes when the input grows by one per cent; unavailability for availabilities.
    pub elasticity: f64,
    /// The number with a tenth less of the input.
    pub less: Amount,
    /// The number with a tenth more.
    pub more: Amount,
}

/// The inputs of a number, most influential first. Omits inputs that are not numeric, cannot be changed or have no
/// effect.
pub fn sensitivity(brief: &Brief, figure: &Figure) -> Vec<Influence> {
    let mut found: Vec<Influence> = Vec::new();
    for input in &figure.trace.inputs {
        if matches!(input.origin, Origin::Derived | Origin::Missing | Origin::NotApplicable)
            || found.iter().any(|f| f.at == input.at)
        {
            continue;
        }
        if let Some(influence) = influence(brief, figure, input) {
            found.push(influence);
        }
    }
    found.order_by(|a, b| b.elasticity.abs().total_cmp(&a.elasticity.abs()));
    found
}

/// A default and the numbers that it affects.
#[derive(Debug, Clone, PartialEq)]
pub struct Deciding {
    /// The field.
    pub at: FieldRef,
    /// The default value.
    pub shown: Shown,
    /// Per cent that the numbers move in all, when it grows by one per cent.
    pub weight: f64,
    /// The keys of the numbers, most moved first.
    pub figures: Vec<(String, f64)>,
}

/// The defaults, ordered by their influence on the numbers with a target, or on all numbers if none has one.
pub fn deciding(brief: &Brief, figures: &[Figure]) -> Vec<Deciding> {
    let aimed = figures.iter().any(|f| f.target.is_some());
    let mut found: Vec<Deciding> = Vec::new();
    for figure in figures.iter().filter(|f| !aimed || f.target.is_some()) {
        for i in sensitivity(brief, figure).into_iter().filter(|i| i.origin.assumed()) {
            let moved = (figure.key(), i.elasticity);
            match found.iter_mut().find(|d| d.at == i.at) {
                Some(known) => {
                    known.weight += i.elasticity.abs();
                    known.figures.push(moved);
                }
                None => {
                    found.push(Deciding { at: i.at, shown: i.shown, weight: i.elasticity.abs(), figures: vec![moved] });
                }
            }
        }
    }
    for d in &mut found {
        d.figures.order_by(|a, b| b.1.abs().total_cmp(&a.1.abs()));
    }
    found.order_by(|a, b| b.weight.total_cmp(&a.weight));
    found
}

fn influence(brief: &Brief, figure: &Figure, input: &Input) -> Option<Influence> {
    let side = |factor: f64| -> Option<(f64, Figure)> {
        let (path, value, moved) = nudged(brief, input, factor)?;
        let changed = with_edits(brief, &[Edit::Set { path, value }]).ok()?;
        Some((moved, again(&changed, figure)?))
    };
    let (low, high) = (side(0.9), side(1.1));
    // At the end of its range an input moves one way only.
    let here = (1.0, figure.clone());
    let ((from, less), (to, more)) = match (low, high) {
        (None, None) => return None,
        (low, high) => (low.unwrap_or_else(|| here.clone()), high.unwrap_or(here)),
    };
    let (a, b) = (magnitude(&less.amount)?, magnitude(&more.amount)?);
    if a == b || from == to {
        return None;
    }
    let elasticity = if a > 0.0 && b > 0.0 && from > 0.0 {
        (b / a).ln() / (to / from).ln()
    } else {
        let scale = magnitude(&figure.amount).filter(|x| *x != 0.0).unwrap_or(1.0);
        (b - a) / scale.abs() / (to - from)
    };
    let (at, shown, origin) = (input.at, input.shown.clone(), input.origin);
    Some(Influence { at, shown, origin, elasticity, less: less.amount, more: more.amount })
        .filter(|i| i.elasticity.is_finite())
}

/// The magnitude to compare; unavailability for an availability, whose nines would hide the change.
fn magnitude(amount: &Amount) -> Option<f64> {
    match amount {
        Amount::Availability { down, .. } => Some(*down),
        other => other.number(),
    }
}

/// Recomputes only this number for a changed brief.
pub fn again(brief: &Brief, figure: &Figure) -> Option<Figure> {
    let mut out = Figures::default();
    let system = System::new(brief);
    (number(figure.id)?.compute)(&system, &mut out);
    out.all.into_iter().find(|f| f.part == figure.part && f.at == figure.at)
}

/// Path, new value and the factor really applied, for an input that is a number.
fn nudged(brief: &Brief, input: &Input, factor: f64) -> Option<(String, Value, f64)> {
    let path = input.at.to_string();
    if path == "topology.rtt" {
        return Some((path, scaled_rows(brief, factor)?, factor));
    }
    let path = if path.ends_with(".service_time") { format!("{path}.mean") } else { path };
    let (value, moved) = match &input.shown {
        Shown::Ms(x) if *x > 0.0 => (Value::String(format!("{}ms", x * factor)), factor),
        Shown::PerSecond(x) if *x > 0.0 => (Value::String(format!("{}/s", x * factor)), factor),
        Shown::Bytes(x) if *x > 0.0 => (Value::String(format!("{} B", x * factor)), factor),
        Shown::Number(x) if *x != 0.0 => (Value::Float(x * factor), factor),
        Shown::Share(x) if *x > 0.5 && *x < 1.0 => {
            // A share near 1 is scaled by its complement: 99.9% becomes 99.89% or 99.91%.
            (Value::Float(1.0 - (1.0 - x) * (2.0 - factor)), 1.0 / (2.0 - factor))
        }
        Shown::Share(x) if *x > 0.0 => (Value::Float(x * factor), factor),
        Shown::Count(n) if *n > 0 => {
            // Counts move by whole steps, at least one.
            let step = ((*n as f64) * (factor - 1.0).abs()).round().max(1.0);
            let to = if factor < 1.0 { *n as f64 - step } else { *n as f64 + step };
            (Value::Integer(to as i64), to / *n as f64)
        }
        Shown::Text(text) => {
            let (x, unit) = split_number(text)?;
            (Value::String(format!("{}{unit}", x * factor)), factor)
        }
        _ => return None,
    };
    Some((path, value, moved))
}

/// Every distance of the brief, scaled.
fn scaled_rows(brief: &Brief, factor: f64) -> Option<Value> {
    let mut rows = brief.get("topology.rtt")?;
    for row in rows.as_array_mut()? {
        for key in ["p50", "p99"] {
            if let Some(value) = row.get_mut(key)
                && let Some((x, unit)) = value.as_str().and_then(split_number)
            {
                *value = Value::String(format!("{}{unit}", x * factor));
            }
        }
    }
    Some(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::numbers::derive;

    const TEXT: &str = include_str!("../../../tests/data/briefs/example.brief.toml");

    fn influences_on(key: &str) -> Vec<Influence> {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let figures = derive(&brief);
        sensitivity(&brief, figures.iter().find(|f| f.key() == key).unwrap())
    }

    fn elasticity(found: &[Influence], path: &str) -> f64 {
        found.iter().find(|i| i.at.to_string() == path).unwrap_or_else(|| panic!("{path}: {found:#?}")).elasticity
    }

    #[test]
    fn a_product_moves_with_each_factor() {
        let found = influences_on("D01/slo.checkout-success#time");
        assert!((elasticity(&found, "slo.checkout-success.window") - 1.0).abs() < 1e-9);
        let found = influences_on("D24/call.gateway-orders#worst");
        // 500 of 520 ms are timeouts.
        assert!((elasticity(&found, "call.gateway-orders.timeout") - 500.0 / 520.0).abs() < 1e-3);
        assert!(found.windows(2).all(|p| p[0].elasticity.abs() >= p[1].elasticity.abs()));
    }

    #[test]
    fn the_weakest_dependency_moves_an_availability_most() {
        let found = influences_on("D04/workload.place-order");
        let services: Vec<&Influence> = found.iter().filter(|i| i.at.kind == "service").collect();
        // Every request needs the gateway (0.1 % down), a quarter of them the payments provider (0.1 %) and orders
        // (0.01 %).
        assert_eq!(services[0].at.to_string(), "service.gateway.availability");
        assert!((-0.8..-0.75).contains(&services[0].elasticity), "{services:#?}");
        assert!((-0.22..-0.18).contains(&elasticity(&found, "service.payments-provider.availability")));
        assert!((-0.03..0.0).contains(&elasticity(&found, "service.orders.availability")));
    }

    #[test]
    fn assumptions_are_ranked_by_what_they_decide() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let figures = derive(&brief);
        let found = deciding(&brief, &figures);
        assert!(found.len() > 3 && found.windows(2).all(|d| d[0].weight >= d[1].weight));
        // Each says which numbers with a target depend on it.
        let aimed = |key: &str| figures.iter().any(|f| f.key() == key && f.target.is_some());
        assert!(found.iter().all(|d| d.figures.iter().any(|(key, _)| aimed(key))), "{found:?}");
        let stated = figures.iter().flat_map(|f| &f.trace.inputs).filter(|i| i.origin == Origin::Stated);
        assert!(stated.clone().count() > 10 && stated.clone().all(|i| found.iter().all(|d| d.at != i.at)));
    }

    #[test]
    fn distances_move_a_commit() {
        let found = influences_on("D12/dataset.orders#commit");
        assert!((elasticity(&found, "topology.rtt") - 2.0 / 3.0).abs() < 0.01);
    }
}
