//! The effect of one step of each field on a number, the largest first.

use std::collections::HashSet;

use super::fields;
use super::nudge::nudge;
use crate::collect::CollectVec;
use crate::evaluation::numbers::sensitivity::again;
use crate::evaluation::numbers::{Amount, Better, Figure};
use crate::model::brief::{Brief, Edit, Value, apply, field_at};
use crate::model::system::{Input, Origin, Shown};
use crate::order::Order;
use crate::parallel::{self, PAIR};

/// One step of a field, and the number after it.
#[derive(Debug, Clone, PartialEq)]
pub struct Step {
    pub path: String,
    /// The present value; the default where none is stated.
    pub value: Value,
    pub stated: bool,
    /// The value after one step in the direction that improves the number.
    pub next: Value,
    pub result: Amount,
    /// The relative change of the number; positive if it improves, or grows where neither direction is better.
    pub effect: f64,
}

/// In a brief with more numeric fields, trying all of them takes seconds, so only the inputs of the number are tried.
pub const MOST_TRIED: usize = 500;

/// Each batch of fields is tried on its own copy of the brief.
const BATCHES: usize = 8;

/// A smaller relative change is a rounding error.
const NOISE: f64 = 1e-12;

/// The fields whose steps change a number: improvements first, the largest on top.
pub fn steps(brief: &Brief, figure: &Figure) -> Vec<Step> {
    let inputs = figure.trace.inputs.iter().filter_map(|input| field(brief, input));
    // A number may name only its main inputs, such as the worst of several paths.
    let others = Some(fields::stated(brief)).filter(|all| all.len() <= MOST_TRIED).unwrap_or_default();
    let mut seen = HashSet::new();
    let all = inputs.chain(others.into_iter().map(|(path, value)| (path, value, true)));
    let all = all.filter(|(path, ..)| seen.insert(path.clone())).collect_vec();
    // On one thread, opening the Lab takes longer than a frame.
    let batches = all.chunks(all.len().div_ceil(BATCHES).max(1)).collect_vec();
    let mut out = parallel::flat_map(batches.len(), PAIR, |batch| {
        let (mut trial, mut out) = (brief.clone(), Vec::<Step>::new());
        for (path, value, stated) in batches[batch] {
            let tried = [false, true].into_iter().filter_map(|up| step(&mut trial, figure, path, value, *stated, up));
            out.extend(tried.max_by(|a, b| a.effect.total_cmp(&b.effect)));
        }
        out
    });
    out.order_by(|a, b| b.effect.total_cmp(&a.effect));
    out
}

/// Evaluates one step and restores the brief.
fn step(brief: &mut Brief, figure: &Figure, path: &str, value: &Value, stated: bool, up: bool) -> Option<Step> {
    let next = nudge(value, up).filter(|next| next != value)?;
    let undo = apply(brief, &[Edit::set(path, next.clone())]).ok()?;
    let result = again(brief, figure);
    apply(brief, &undo).ok()?;
    let result = result?.amount;
    let (before, after) = (size(&figure.amount)?, size(&result)?);
    let change = if before == 0.0 { after } else { after / before - 1.0 };
    // Availabilities are compared by their unavailability, where lower is better.
    let lower = figure.better == Better::Lower || matches!(figure.amount, Amount::Availability { .. });
    let effect = if lower { -change } else { change };
    (change.abs() > NOISE).then(|| Step { path: path.to_owned(), value: value.clone(), stated, next, result, effect })
}

/// The value to compare: for an availability its complement, because the nines would hide a change.
pub(super) fn size(amount: &Amount) -> Option<f64> {
    match amount {
        Amount::Availability { down, .. } => Some(*down),
        other => other.number(),
    }
}

/// The field behind an input, with its present value.
fn field(brief: &Brief, input: &Input) -> Option<(String, Value, bool)> {
    if matches!(input.origin, Origin::Derived | Origin::Missing | Origin::NotApplicable) {
        return None;
    }
    let mut path = input.at.to_string();
    if path.ends_with(".service_time") {
        path.push_str(".mean");
    }
    if input.at.kind != "values" {
        field_at(&path)?;
    }
    if let Some(value) = brief.get(&path) {
        return Some((path, value, true));
    }
    let value = match &input.shown {
        Shown::Number(x) | Shown::Share(x) => Value::Float(*x),
        Shown::Count(n) => Value::Integer(i64::try_from(*n).ok()?),
        shown @ (Shown::Ms(_) | Shown::PerSecond(_) | Shown::Bytes(_)) => Value::String(shown.to_string()),
        _ => return None,
    };
    Some((path, value, false))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evaluation::numbers::derive;

    #[test]
    fn the_step_with_the_largest_improvement_comes_first() {
        let brief = crate::model::brief::read(crate::model::templates::DEMO).unwrap();
        let figures = derive(&brief);
        let load = figures.iter().find(|f| f.key() == "D20/service.payments#load").unwrap();
        let found = steps(&brief, load);
        assert!(found.is_sorted_by(|a, b| a.effect >= b.effect));
        let attempts = &found[0];
        assert!(attempts.path.ends_with(".attempts") && attempts.stated, "{found:#?}");
        assert_eq!((&attempts.value, &attempts.next), (&Value::Integer(3), &Value::Integer(2)));
        // Two attempts instead of three.
        let change = attempts.result.number().unwrap() / load.amount.number().unwrap();
        assert!((change - 2.0 / 3.0).abs() < 1e-9, "{attempts:?}");
    }

    #[test]
    fn a_field_on_a_second_path_changes_the_load_and_one_on_no_path_does_not() {
        let call = |id: &str| format!("[call.{id}]\nfrom = \"{}\"\nto = \"{}\"\nattempts = 3\n", &id[..1], &id[1..]);
        let text = format!(
            "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"10/s\"\n[service.a]\n[service.b]\n\
             [service.c]\n[service.d]\n{}",
            ["ab", "bc", "ac", "ad"].map(call).concat()
        );
        let brief = crate::model::brief::read(&text).unwrap();
        let figures = derive(&brief);
        let found = steps(&brief, figures.iter().find(|f| f.key() == "D20/service.c#load").unwrap());
        let result = |path: &str| found.iter().find(|s| s.path == path).and_then(|s| s.result.number());
        // 10/s x (3 x 3 + 2) instead of 10/s x (3 x 3 + 3).
        assert_eq!((result("call.ac.attempts"), result("call.ad.attempts")), (Some(110.0), None));
    }

    #[test]
    fn a_default_can_be_tried_too() {
        let text = "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"10/s\"\n[service.a]\n[service.b]\n\
                    [call.ab]\nfrom = \"a\"\nto = \"b\"\n";
        let brief = crate::model::brief::read(text).unwrap();
        let figures = derive(&brief);
        let load = figures.iter().find(|f| f.key() == "D20/service.b#load").unwrap();
        let found = steps(&brief, load);
        let attempts = found.iter().find(|s| s.path == "call.ab.attempts").unwrap_or_else(|| panic!("{found:#?}"));
        assert!(!attempts.stated && attempts.value == Value::Integer(3));
    }
}
