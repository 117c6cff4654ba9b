//! The one unit in which each value and each side of a check is printed: that of its result at the peak.

use std::cell::RefCell;

use dsbench_arithmetic::{Calculation, DIGITS, Dimension, Formula, Quantity, Test, Unit};

use super::facts::Facts;
use super::scenario::{Scenario, Setting};
use crate::model::system::System;
use crate::text::number::{decimals, rounded, thousands};

pub(super) struct Units<'a> {
    at_peak: RefCell<Calculation<'a>>,
    /// Those of the sides of checks, and of the calculated values that are such a side.
    of_sides: foldhash::HashMap<String, Unit>,
}

impl Units<'_> {
    /// Runs a calculation with the units of a brief.
    pub fn of<T>(w: &System<'_>, calculate: impl FnOnce(&Units<'_>) -> T) -> T {
        let setting = Setting::new(w, &w.written().values, &Scenario::peak());
        let facts = Facts::new(&setting, 0);
        let mut units =
            Units { at_peak: RefCell::new(Calculation::new(&facts)), of_sides: foldhash::HashMap::default() };
        for (id, check) in &w.written().check {
            let Some(test) = &check.test else { continue };
            let Ok(sides) = units.at_peak.get_mut().sides(&test.0) else { continue };
            let both = units.of_test(&test.0, &sides);
            for ((side, formula), unit) in [("need", &test.0.need), ("limit", &test.0.limit)].into_iter().zip(both) {
                units.of_sides.extend(formula.as_name().map(|name| (name.to_owned(), unit.clone())));
                units.of_sides.insert(format!("{id}.{side}"), unit);
            }
        }
        calculate(&units)
    }

    pub fn of_name(&self, name: &str) -> Option<Unit> {
        match self.of_sides.get(name) {
            Some(unit) => Some(unit.clone()),
            None => Some(self.at_peak.borrow_mut().named(name).ok()?.unit()),
        }
    }

    /// That of a result of a formula in any scenario.
    pub fn of_formula(&self, formula: &Formula, result: &Quantity) -> Unit {
        let usual = match formula.as_name() {
            Some(name) => self.of_name(name),
            None => self.at_peak.borrow_mut().value(formula).ok().map(|value| value.unit()),
        };
        fitting(usual, result)
    }

    /// A side that has a unit of its own keeps it, and the other side takes it. The limit comes first.
    pub fn of_test(&self, test: &Test, [need, limit]: &[Quantity; 2]) -> [Unit; 2] {
        let own = |formula: &Formula, value: &Quantity| match formula.as_name().and_then(|name| self.of_sides.get(name))
        {
            Some(unit) => Some(unit.clone()),
            None if value.is_stated() && value.dimension.is_some() => Some(value.unit()),
            None => None,
        };
        match (own(&test.need, need), own(&test.limit, limit)) {
            (Some(need), Some(limit)) => [need, limit],
            (None, Some(unit)) => [beside(unit.clone(), need), unit],
            (Some(unit), None) => [unit.clone(), beside(unit, limit)],
            (None, None) => [beside(limit.unit(), need), limit.unit()],
        }
    }
}

/// The unit of the other side of a test, except that 20.5 min beside 2 h do not become 0.342 h.
fn beside(other: Unit, side: &Quantity) -> Unit {
    let has_smaller_units = matches!(side.dimension, Some(Dimension::TIME | Dimension::BYTES));
    if has_smaller_units && side.size != 0.0 && side.size.abs() < other.one().size {
        return side.unit();
    }
    fitting(Some(other), side)
}

/// The usual unit, unless a result is of another kind or far from it.
pub(super) fn fitting(usual: Option<Unit>, result: &Quantity) -> Unit {
    match usual {
        Some(unit) if result.fit(&unit.one(), 0).is_ok() => unit.shared_with(result),
        _ => result.unit(),
    }
}

/// The digits with which a need above its limit does not look equal to it.
pub(super) fn digits_apart(unit: &Unit, need: &Quantity, limit: &Quantity) -> i32 {
    const MOST: i32 = 10;
    let looks_equal = |digits: &i32| unit.show_exactly(need, *digits) == unit.show_exactly(limit, *digits);
    if need.exceeds(limit) && !need.is_never() {
        (DIGITS..MOST).find(|digits| !looks_equal(digits)).unwrap_or(MOST)
    } else {
        DIGITS
    }
}

/// From this use on, a percentage says nothing.
pub(crate) const HIGHEST_SHOWN: f64 = 1e4;

/// The use of a limit in whole per cent, except that nothing is rounded to 100%.
pub(crate) fn percent(usage: f64) -> String {
    // A decimal half can be slightly smaller in floating point.
    let percent = rounded(100.0 * usage, 12);
    if usage >= HIGHEST_SHOWN {
        return "over the limit".to_owned();
    }
    if percent > 0.0 && percent < 0.5 {
        return "under 1%".to_owned();
    }
    if percent.round() != 100.0 || (percent - 100.0).abs() < 1e-7 {
        return format!("{}%", thousands(percent.round()));
    }
    let places = (1..8).find(|places| decimals(percent, *places) != "100").unwrap_or(8);
    format!("{}%", decimals(percent, places))
}
