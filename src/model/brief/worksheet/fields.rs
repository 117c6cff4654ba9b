//! Formulas in numeric fields: `rate_peak = "= daily_requests / 1 day x 2"`.
//!
//! The typed field holds the result, so that no calculation knows of formulas. The formula stays with its field for as long
//! as edits leave that result as it is.

use std::ops::Bound;
use std::sync::Arc;

use dsbench_arithmetic::{Calculation, Dimension, Failure, Formula, Meaning, Mistake, Names, Quantity};

use super::mistakes::{Located, explained};
use super::names::{Sheet, types_at, unknown};
use super::{Term, Values};
use crate::collect::CollectVec;
use crate::model::brief::edit::{apply_plainly, one};
use crate::model::brief::path::Step;
use crate::model::brief::record::{FieldValue, record_value};
use crate::model::brief::short_forms::below;
use crate::model::brief::units::{
    BandwidthDim, DataGrowthDim, Dimension as _, DriftDim, FractionDim, GrowthDim, RateDim, SizeDim, SpanDim,
};
use crate::model::brief::{Brief, Edit, Map, Money, Path, Problem, Rate, Size, Span, Ty, Value};
use crate::text::number::{rounded, show_number};

/// The digits of a calculated field, which documents print as they print a stated one.
const DIGITS: i32 = 6;

/// The formulas of the fields of a brief.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct FieldFormulas(std::collections::BTreeMap<String, FieldFormula>);

#[derive(Debug, Clone, PartialEq)]
struct FieldFormula {
    formula: Arc<Formula>,
    /// As [`Brief::get`] gives it.
    result: Option<Value>,
    /// The same before rounding, in seconds and bytes.
    size: f64,
}

pub(crate) fn is_formula(text: &str) -> bool {
    text.trim_start().starts_with('=')
}

pub(crate) fn takes_formula(ty: &Ty) -> bool {
    !numeric_types(ty.clone()).is_empty()
}

/// The alternatives of a type that are numbers.
pub(super) fn numeric_types(ty: Ty) -> Vec<Ty> {
    match ty {
        Ty::Int | Ty::Number | Ty::Quantity { .. } | Ty::Form { name: Money::NAME, .. } => vec![ty],
        Ty::Either(a, b) => [numeric_types(*a), numeric_types(*b)].concat(),
        _ => Vec::new(),
    }
}

/// Whether a value has a text that may be a formula.
fn holds_formula(value: &Value) -> bool {
    match value {
        Value::String(text) => is_formula(text),
        Value::Array(all) => all.iter().any(holds_formula),
        Value::Table(all) => all.values().any(holds_formula),
        _ => false,
    }
}

/// Adds the formulas of the numeric fields within a value, each with its path.
fn gather(path: &str, value: &Value, all: &mut Vec<(String, String)>) {
    match value {
        Value::String(text) if is_formula(text) && !types_at(path).is_empty() => {
            all.push((path.to_owned(), text.clone()));
        }
        Value::Array(items) => {
            for (i, item) in items.iter().enumerate() {
                gather(&format!("{path}[{i}]"), item, all);
            }
        }
        Value::Table(table) => {
            for (key, item) in table {
                gather(&format!("{path}.{key}"), item, all);
            }
        }
        _ => {}
    }
}

impl FieldFormulas {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Each with the path of its field.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &Formula)> {
        self.0.iter().map(|(path, own)| (path.as_str(), &*own.formula))
    }

    pub(crate) fn get(&self, path: &str) -> Option<&Formula> {
        self.0.get(path).map(|own| &*own.formula)
    }

    /// The result of a field before rounding, which must not decide a check.
    pub(crate) fn exact(&self, path: &str) -> Option<f64> {
        self.0.get(path).map(|own| own.size)
    }

    /// A value for a path, with each formula in the place of its result.
    fn restored(&self, path: &str, mut value: Value) -> Value {
        let mut within = self.0.range::<str, _>((Bound::Included(path), Bound::Unbounded));
        while let Some((own_path, own)) = within.next()
            && own_path.starts_with(path)
        {
            let (Ok(Path(above)), Ok(Path(steps))) = (Path::parse(path), Path::parse(own_path)) else { continue };
            if steps.starts_with(&above)
                && let Some(field) = field_in(&mut value, &steps[above.len()..])
                && Some(&*field) == own.result.as_ref()
            {
                *field = own.formula.text().into();
            }
        }
        value
    }

    fn restored_in(&self, mut edit: Edit) -> Edit {
        if let Edit::Set { path, value } | Edit::Place { path, value, .. } = &mut edit {
            *value = self.restored(path, value.clone());
        }
        edit
    }

    /// Moves the formulas along with an entity that is renamed, or with the rows behind one that is removed.
    fn follow(&mut self, edit: &Edit) {
        let mut moved = std::collections::BTreeMap::new();
        for (path, own) in std::mem::take(&mut self.0) {
            match edit {
                Edit::Rename { path: from, to } => match below(&path, from).zip(from.rsplit_once('.')) {
                    Some((rest, (table, _))) => moved.insert(format!("{table}.{to}{rest}"), own),
                    None => moved.insert(path, own),
                },
                Edit::Unset { path: gone } if below(&path, gone).is_some() => None,
                Edit::Unset { path: gone } => moved.insert(without_row(&path, gone).unwrap_or(path), own),
                _ => moved.insert(path, own),
            };
        }
        self.0 = moved;
    }
}

fn field_in<'v>(mut value: &'v mut Value, steps: &[Step]) -> Option<&'v mut Value> {
    for step in steps {
        value = match step {
            Step::Key(key) => value.get_mut(key)?,
            Step::Index(place) => value.get_mut(*place)?,
        };
    }
    Some(value)
}

/// The path of a field after an earlier row of its list is removed.
fn without_row(path: &str, row: &str) -> Option<String> {
    let (list, removed) = row.strip_suffix(']')?.rsplit_once('[')?;
    let (own, rest) = path.strip_prefix(list)?.strip_prefix('[')?.split_once(']')?;
    let own: usize = own.parse().ok()?;
    if own > removed.parse().ok()? { Some(format!("{list}[{}]{rest}", own - 1)) } else { None }
}

impl Brief {
    /// Like [`Self::get`], with formulas in the place of their results.
    pub(crate) fn get_written(&self, path: &str) -> Option<Value> {
        Some(self.formulas.restored(path, self.get(path)?))
    }

    /// The whole brief as its file has it.
    pub(crate) fn written_value(&self) -> Value {
        let mut whole = record_value(self);
        if let Value::Table(tables) = &mut whole
            && !self.formulas.is_empty()
        {
            for (name, table) in tables {
                *table = self.formulas.restored(name, std::mem::replace(table, Value::Boolean(false)));
            }
        }
        whole
    }
}

/// The same edits, except that none replaces a formula by its result. A card or a fix may write a whole table.
pub(in crate::model::brief) fn keeping_formulas(brief: &Brief, edits: &[Edit]) -> Vec<Edit> {
    let mut file = brief.as_filed().clone();
    let mut kept = Vec::new();
    for edit in edits {
        kept.push(file.formulas.restored_in(edit.clone()));
        // An edit that fails here fails in the text too, with its message.
        let _ = apply_plainly(&mut file, std::slice::from_ref(edit));
    }
    kept
}

/// Applies one edit, keeps the formulas and their results in step, and returns the inverse.
pub(in crate::model::brief) fn tracked(brief: &mut Brief, edit: &Edit) -> Result<Vec<Edit>, Vec<Problem>> {
    let mut new = Vec::new();
    match edit {
        Edit::Set { path, value } | Edit::Place { path, value, .. } if holds_formula(value) => {
            gather(path, value, &mut new);
        }
        Edit::Append { path, value } if holds_formula(value) => {
            let rows = brief.get(path).and_then(|list| list.as_array().map(Vec::len)).unwrap_or(0);
            gather(&format!("{path}[{rows}]"), value, &mut new);
        }
        _ => {}
    }
    let table = edit.path().split('[').next().unwrap_or_default();
    let is_touched = |path: &String| below(table, "values").is_some() || below(path, table).is_some();
    if new.is_empty() && !brief.formulas.0.keys().any(is_touched) {
        return one(brief, edit);
    }

    let mut after = brief.clone();
    let mut inverse = one(&mut after, edit)?.into_iter().map(|back| brief.formulas.restored_in(back)).collect_vec();
    let mut formulas = std::mem::take(&mut after.formulas);
    formulas.follow(edit);
    formulas.0.retain(|path, own| after.get(path) == own.result);
    after.formulas = formulas;
    let mistakes = read_formulas(&mut after, &new);
    if !mistakes.is_empty() {
        return Err(mistakes.into_iter().map(Located::problem).collect_vec());
    }
    for (path, _) in &new {
        // Writing the same number back would keep the formula.
        if let Some(number) = brief.get(path)
            && brief.formulas.get(path).is_none()
            && after.get(path).as_ref() == Some(&number)
        {
            inverse.extend([Edit::unset(path), Edit::set(path, number)]);
        }
    }
    *brief = after;
    Ok(inverse)
}

/// Takes new formulas, each with the path of its field, and writes the results of all into their fields.
pub(in crate::model::brief) fn read_formulas(brief: &mut Brief, new: &[(String, String)]) -> Vec<Located> {
    let mut formulas = std::mem::take(&mut brief.formulas);
    let mut mistakes = Vec::new();
    for (path, text) in new {
        match Formula::parse(text) {
            Ok(formula) => {
                formulas.0.insert(path.clone(), FieldFormula { formula: Arc::new(formula), result: None, size: 0.0 });
            }
            Err(mistake) => mistakes.push(Located::new(path, text, mistake)),
        }
    }
    let mut results = Vec::new();
    let only_values = OnlyValues(&brief.values, Map::default());
    let mut calculation = Calculation::new(&only_values);
    for (path, formula) in formulas.iter() {
        match calculation.value(formula) {
            Ok(quantity) => results.push((as_field(path, &quantity), quantity.size)),
            Err(failure) => {
                mistakes.push(not_calculated(brief, path, formula, &failure));
                results.push((Err(None), 0.0));
            }
        }
    }
    for ((path, own), (result, size)) in formulas.0.iter_mut().zip(results) {
        own.size = size;
        let written = match result {
            Ok(value) if Some(&value) == own.result.as_ref() => Ok(()),
            Ok(value) => one(brief, &Edit::set(path, value)).map(drop).map_err(|problems| out_of_range(&problems)),
            Err(mistake) => Err(mistake),
        };
        match written {
            Ok(()) => own.result = brief.get(path),
            Err(mistake) => mistakes.extend(mistake.map(|mistake| Located::new(path, own.formula.text(), mistake))),
        }
    }
    brief.formulas = formulas;
    mistakes
}

fn out_of_range(problems: &[Problem]) -> Option<Mistake> {
    let first = problems.first()?;
    Some(Mistake::new(0, format!("a formula that gives {}", first.found), first.expected.clone()))
}

/// A field cannot depend on the brief, whose facts differ from one scenario to the next.
struct OnlyValues<'a>(&'a Values, Map<crate::model::brief::OwnCheck>);

impl Names for OnlyValues<'_> {
    fn meaning(&self, name: &str) -> Meaning<'_> {
        Sheet { values: self.0, checks: &self.1 }.meaning(name).unwrap_or(Meaning::Missing)
    }
}

fn not_calculated(brief: &Brief, path: &str, formula: &Formula, failure: &Failure) -> Located {
    let Failure::Missing(name) = failure else { return explained(Sheet::of(brief), path, formula.text(), failure) };
    let offset = formula.names().iter().find(|own| own.key == *name).map_or(0, |own| own.span.start);
    let mistake = if brief.values.get(name).is_some() {
        Mistake::new(offset, format!("`{name}`, which is not known yet"), "a value with a number")
    } else if Term::of(brief, name).is_some() || Sheet::of(brief).meaning(name).is_some() {
        let help = "state that number in `[values]`, and use it in both places";
        Mistake::new(offset, format!("a field that depends on `{name}`"), "a formula over `[values]` alone").help(help)
    } else {
        unknown(brief, name, offset)
    };
    Located::new(path, formula.text(), mistake)
}

/// A result as the value of a field.
fn as_field(path: &str, quantity: &Quantity) -> Result<Value, Option<Mistake>> {
    let types = types_at(path);
    let found = || format!("a formula that gives {quantity}");
    if quantity.is_never() {
        return Err(Some(Mistake::new(0, found(), "a number").help("it divides by zero, or by a negative rate")));
    }
    if let Some(value) = types.iter().find_map(|ty| of_type(ty, quantity)) {
        return Ok(value);
    }
    let mistake = Mistake::new(0, found(), crate::text::join(types.iter().map(Ty::words), "or"));
    if matches!(types[..], [Ty::Int, ..]) && quantity.dimension == Some(Dimension::NUMBER) {
        return Err(Some(mistake.help("round it with `ceil(...)` or `floor(...)`")));
    }
    Err(Some(mistake))
}

fn of_type(ty: &Ty, quantity: &Quantity) -> Option<Value> {
    let is = |dimension: Dimension| quantity.dimension.is_none_or(|own| own == dimension);
    let size = quantity.size;
    let with_unit = |number: f64, unit: &str| Value::String(format!("{}{unit}", show_number(rounded(number, DIGITS))));
    let name = match ty {
        Ty::Int if is(Dimension::NUMBER) && (size - size.round()).abs() < 1e-9 && size.abs() < 9e15 => {
            return Some(Value::Integer(size.round() as i64));
        }
        Ty::Number if is(Dimension::NUMBER) => return Some(rounded(size, DIGITS).value()),
        Ty::Form { .. } => return price(quantity),
        Ty::Quantity { name, .. } => *name,
        _ => return None,
    };
    // A number that the author wrote in a unit of the field keeps that unit.
    let as_written = quantity.to_string();
    if quantity.is_stated()
        && let Some((_, text)) = crate::model::brief::units::reading(name, &as_written)
    {
        return Some(text.into());
    }
    Some(match name {
        SpanDim::NAME if is(Dimension::TIME) => {
            let span = Span::natural(1000.0 * size);
            span.with_number(rounded(span.number(), DIGITS)).value()
        }
        RateDim::NAME if is(Dimension::RATE) => {
            let rate = if size < 0.1 { Rate::natural(size) } else { Rate::base(size) };
            rate.with_number(rounded(rate.number(), DIGITS)).value()
        }
        SizeDim::NAME if is(Dimension::BYTES) => {
            let bytes = Size::natural(size);
            bytes.with_number(rounded(bytes.number(), DIGITS)).value()
        }
        BandwidthDim::NAME if is(Dimension::BANDWIDTH) => with_unit(size / 1e6, " MB/s"),
        DataGrowthDim::NAME if is(Dimension::BANDWIDTH) => with_unit(size * 86_400.0 / 1e9, " GB/d"),
        // Shares have to add up to 1, and an objective keeps its nines.
        FractionDim::NAME if is(Dimension::NUMBER) => format!("{}%", show_number(rounded(100.0 * size, 10))).into(),
        DriftDim::NAME if is(Dimension::NUMBER) => with_unit(size * 1e6, "ppm"),
        GrowthDim::NAME if is(Dimension::NUMBER) => with_unit(100.0 * size, "%/y"),
        GrowthDim::NAME if is(Dimension::RATE) => with_unit(100.0 * size * 365.0 * 86_400.0, "%/y"),
        _ => return None,
    })
}

/// Prices are stated for a gigabyte, and those of storage for a month.
fn price(quantity: &Quantity) -> Option<Value> {
    let (factor, per) = match quantity.dimension? {
        Dimension { money: 1, bytes: -1, time: 0 } => (1e9, "GB"),
        Dimension { money: 1, bytes: -1, time: -1 } => (1e9 * 30.0 * 86_400.0, "GB/month"),
        _ => return None,
    };
    Some(format!("{} {}/{per}", show_number(rounded(quantity.size * factor, DIGITS)), quantity.currency()?).into())
}
