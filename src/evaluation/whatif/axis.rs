//! Parses `PATH=RANGE` into the values to try for one field. The field table defines the type of the values.

use dsbench_arithmetic::{Dimension, Formula, Quantity, Unit};

use super::Error;
use crate::collect::CollectVec;
use crate::model::brief::Values;
use crate::model::brief::path::{Named, Path, Step, named};
use crate::model::brief::record::Record;
use crate::model::brief::worksheet::NamedValue;
use crate::model::brief::{self, Brief, Field, Ty, Value, entry, split_number};
use crate::text::number::show_number;

/// The default number of steps in a range that is not of whole numbers.
const STEPS: u32 = 8;
/// More values of one field than this are a mistake.
const MOST: usize = 10_000;

/// One field and its values.
#[derive(Debug, Clone, PartialEq)]
pub struct Axis {
    pub path: String,
    /// The value in the brief, if it is stated.
    pub stated: Option<Value>,
    /// The values to try; `None` leaves the field unchanged.
    pub values: Vec<Option<Value>>,
}

impl Axis {
    /// Puts the present value first and removes duplicates.
    pub fn new(brief: &Brief, path: &str, tried: Vec<Value>) -> Axis {
        let stated = brief.get(path);
        let mut values = vec![None];
        for value in tried {
            let known = |v: &Option<Value>| v.as_ref().or(stated.as_ref()) == Some(&value);
            if !values.iter().any(known) {
                values.push(Some(value));
            }
        }
        Axis { path: path.to_owned(), stated, values }
    }

    /// Formats a value; `None` shows the present one.
    pub fn shown(&self, value: Option<&Value>) -> String {
        value.or(self.stated.as_ref()).map_or_else(|| "not stated".to_owned(), entry::shown)
    }
}

/// Reads `PATH=RANGE`. A range is a list (`1,2,3`), `FROM..TO`, `FROM..TO:STEP`, `FROM..TO:x2`, or `*` for every word
/// of a field that is one of some words. Values that hold commas are separated by `|`.
pub fn read(brief: &Brief, text: &str) -> Result<Axis, Error> {
    let Some((path, range)) = text.split_once('=') else {
        return Err(Error::malformed(text, "expected PATH=RANGE, as in call.a-b.timeout=100ms..500ms"));
    };
    let (path, range) = (path.trim(), range.trim());
    if let Some((_, value)) =
        brief.values.iter().find(|(key, _)| Values::name_in(path).unwrap_or(path).to_lowercase() == *key)
    {
        let tried = of_value(value, range).map_err(|why| Error::Values { path: value.path(), why: Box::new(why) })?;
        return Ok(Axis::new(brief, &value.path(), tried));
    }
    if let Some(name) = Values::name_in(path) {
        let names = brief.values.iter().map(|(_, value)| value.name.as_str()).collect_vec();
        let hint = brief::reader::did_you_mean(name, names).unwrap_or_else(|| "state it in `[values]`".to_owned());
        return Err(Error::Unknown { name: path.to_owned(), what: " is not a value of this brief".to_owned(), hint });
    }
    let field = field(brief, path)?;
    let ty = (field.ty)();
    match values(&ty, range) {
        Ok(values) => Ok(Axis::new(brief, path, values)),
        Err(why) => Err(Error::Values { path: path.to_owned(), why: Box::new(why) }),
    }
}

/// The texts to try for one of the author's values.
fn of_value(stated: &NamedValue, range: &str) -> Result<Vec<Value>, Error> {
    let now = stated.formula.as_ref().and_then(Formula::as_number);
    let mut tried = Vec::new();
    if let Some((from, rest)) = range.split_once("..") {
        let (to, step) = rest.split_once(':').map_or((rest, None), |(to, step)| (to, Some(step.trim())));
        let from = amount(from, now)?;
        let to = amount(to, now)?;
        let unit = to.unit();
        let in_unit = |quantity: &Quantity| -> Result<String, Error> {
            quantity.fit(&to, 0).map_err(|mistake| Error::malformed(range, mistake.to_string()))?;
            Ok(show_number(quantity.size / unit.one().size))
        };
        let step = match step {
            Some(step) if !step.starts_with('x') => Some(in_unit(&amount(step, Some(&to))?)?),
            factor => factor.map(str::to_owned),
        };
        let is_count = |end: &Quantity| {
            end.size.fract() == 0.0 && unit.one().size == 1.0 && end.dimension == Some(Dimension::NUMBER)
        };
        let is_few = to.size - from.size <= 4.0 * f64::from(STEPS);
        let ty = if is_count(&from) && is_count(&to) && is_few { Ty::Int } else { Ty::Number };
        for text in stepped(&ty, &in_unit(&from)?, &in_unit(&to)?, step.as_deref())? {
            tried.push(times(number(&text)?.0, &unit));
        }
    } else {
        for text in range.split(if range.contains('|') { '|' } else { ',' }) {
            tried.push(amount(text, now)?);
        }
    }
    // The present value is on every axis already.
    tried.retain(|quantity| now.is_none_or(|now| quantity.exceeds(now) || now.exceeds(quantity)));
    Ok(tried.iter().map(|quantity| Value::String(quantity.to_string())).collect_vec())
}

/// A number with its unit. One without a unit takes that of another number, but not its factor.
fn amount(text: &str, other: Option<&Quantity>) -> Result<Quantity, Error> {
    let formula = Formula::parse(text).map_err(|mistake| Error::malformed(text, mistake.to_string()))?;
    let Some(own) = formula.as_number() else { return Err(brief::Error::unexpected(text, "a number").into()) };
    let is_bare = own.dimension.unwrap_or_default() == Dimension::NUMBER && !text.contains('%');
    let Some(other) = other else { return Ok(own.clone()) };
    let quantity = if is_bare { times(own.size, &other.unit()) } else { own.clone() };
    quantity.fit(other, 0).map_err(|mistake| Error::malformed(text, mistake.to_string()))?;
    Ok(quantity)
}

fn times(number: f64, unit: &Unit) -> Quantity {
    let mut quantity = unit.one();
    quantity.size *= number;
    quantity
}

/// The field at a path whose entity exists.
fn field(brief: &Brief, path: &str) -> Result<&'static Field, Error> {
    let field = match named(path)? {
        Named::Field(field) if !matches!((field.ty)(), Ty::Map(_) | Ty::Record(_)) => field,
        Named::Field(_) | Named::Entity { .. } => {
            return Err(Error::Table { path: path.to_owned(), field: first_field(path) });
        }
        Named::Element(_) => {
            return Err(Error::malformed(path, "a list element cannot be varied; vary the whole list"));
        }
    };
    let parsed = Path::parse(path)?;
    for n in 1..parsed.0.len() {
        let above = Path(parsed.0[..n].to_vec()).to_string();
        if let (Ok(Named::Entity { kind, .. }), false) = (named(&above), brief.has(&above)) {
            let kin = Path(parsed.0[..n - 1].to_vec()).to_string();
            let ids: Vec<&str> = brief.ids(&kin).map(AsRef::as_ref).collect_vec();
            let Some(Step::Key(id)) = parsed.0.get(n - 1) else { continue };
            let near = crate::model::brief::reader::nearest(id, ids.iter().copied());
            let hint = match near {
                Some(near) => format!("did you mean `{near}`?"),
                None if ids.is_empty() => "the brief has none".to_owned(),
                None => format!("there are {}", ids[..ids.len().min(6)].join(", ")),
            };
            return Err(Error::Unknown { name: path.to_owned(), what: format!(": there is no {kind} `{id}`"), hint });
        }
    }
    Ok(field)
}

fn first_field(path: &str) -> &'static str {
    let fields: &'static [Field] = match named(path) {
        Ok(Named::Entity { fields, .. }) => fields,
        Ok(Named::Field(field)) => match (field.ty)() {
            Ty::Record(fields) => fields,
            _ => &[],
        },
        _ => Brief::fields(),
    };
    fields.first().map_or("NAME", |f| f.name)
}

fn values(ty: &Ty, range: &str) -> Result<Vec<Value>, Error> {
    let typed = if range == "*" {
        let needs = "a field with a fixed set of values";
        entry::words(ty).ok_or_else(|| Error::WrongType { range: "`*`", needs, found: ty.words() })?
    } else if let Some((from, rest)) = range.split_once("..") {
        let (to, step) = rest.split_once(':').map_or((rest, None), |(to, step)| (to, Some(step)));
        stepped(ty, from.trim(), to.trim(), step.map(str::trim))?
    } else {
        let mark = if range.contains('|') { '|' } else { ',' };
        range.split(mark).map(str::trim).filter(|p| !p.is_empty()).map(str::to_owned).collect_vec()
    };
    if typed.is_empty() {
        return Err(Error::malformed(range, format!("expected {}", ty.words())));
    }
    let read = |text: &String| -> Result<Value, Error> {
        let value = entry::parse(ty, text)?;
        if has_unit(ty, &value) { Ok(value) } else { Err(brief::Error::unexpected(text, ty.words()).into()) }
    };
    typed.iter().map(read).collect()
}

/// The values of a range as they would be typed.
fn stepped(ty: &Ty, from: &str, to: &str, step: Option<&str>) -> Result<Vec<String>, Error> {
    let wrong = |why| Error::malformed(&format!("{from}..{to}"), why);
    let whole =
        whole(ty).ok_or_else(|| Error::WrongType { range: "a range", needs: "a numeric field", found: ty.words() })?;
    let ((a, unit_a), (b, unit_b)) = (number(from)?, number(to)?);
    let (unit_a, unit) = (unit_a.trim(), unit_b.trim());
    if !unit_a.is_empty() && unit_a != unit {
        return Err(wrong("the range mixes two units; use the same unit for both ends"));
    }
    if b < a {
        return Err(wrong("the range is reversed; put the smaller value first"));
    }
    let numbers = match step {
        None if whole => linear(a, b, 1.0).map_err(wrong)?,
        // Availabilities use geometric steps of the unavailability, so each nine gets the same number.
        None if unit == "%" && a > 50.0 && b < 100.0 => {
            let factor = ((100.0 - b) / (100.0 - a)).powf(1.0 / f64::from(STEPS));
            (0..=STEPS).map(|i| 100.0 - (100.0 - a) * factor.powi(i as i32)).collect_vec()
        }
        None => (0..=STEPS).map(|i| a + (b - a) * f64::from(i) / f64::from(STEPS)).collect_vec(),
        Some(step) => {
            if let Some(factor) = step.strip_prefix('x') {
                geometric(a, b, number(factor)?.0).map_err(wrong)?
            } else {
                let (size, step_unit) = number(step)?;
                if !step_unit.trim().is_empty() && step_unit.trim() != unit {
                    return Err(wrong("the step has another unit than the range"));
                }
                linear(a, b, size).map_err(wrong)?
            }
        }
    };
    Ok(numbers.into_iter().map(|x| format!("{}{unit}", show_number(tidy(x)))).collect_vec())
}

/// Checks the unit early, because a missing one would be rejected at every point.
fn has_unit(ty: &Ty, value: &Value) -> bool {
    match (ty, value) {
        // Rates may have a prefix, as in "10k/s".
        (Ty::Quantity { units, .. }, Value::String(text)) => split_number(text).is_none_or(|(_, rest)| {
            let rest = rest.trim();
            units.contains(&rest) || units.contains(&rest.trim_start_matches(['k', 'K', 'M', 'G']))
        }),
        (Ty::Either(a, b), _) => has_unit(a, value) && has_unit(b, value),
        _ => true,
    }
}

fn number(text: &str) -> Result<(f64, &str), Error> {
    split_number(text).ok_or_else(|| brief::Error::unexpected(text, "a number").into())
}

/// Rounds to six significant digits, or between 50 and 100 to four digits of the distance from 100.
fn tidy(x: f64) -> f64 {
    let (near, digits) = if (50.0..100.0).contains(&x) { (100.0 - x, 3) } else { (x, 5) };
    if near == 0.0 {
        return x;
    }
    let scale = 10_f64.powi((digits - near.abs().log10().floor() as i32).clamp(0, 15));
    (x * scale).round() / scale
}

fn linear(a: f64, b: f64, step: f64) -> Result<Vec<f64>, &'static str> {
    if step <= 0.0 {
        return Err("the step must be greater than 0");
    }
    let n = ((b - a) / step + 1e-9).floor();
    if n >= MOST as f64 {
        return Err("the range has too many values; use larger steps");
    }
    Ok((0..=n as usize).map(|i| a + step * i as f64).collect_vec())
}

fn geometric(a: f64, b: f64, factor: f64) -> Result<Vec<f64>, &'static str> {
    if factor <= 1.0 || a <= 0.0 {
        return Err("a factor such as x2 must be greater than 1, and the range must start above 0");
    }
    let mut out = vec![a];
    while let Some(next) = out.last().map(|x| x * factor).filter(|x| *x <= b * (1.0 + 1e-9)) {
        if out.len() >= MOST {
            return Err("the range has too many values; use a larger factor");
        }
        out.push(next);
    }
    Ok(out)
}

/// Whether a numeric type is an integer; `None` for other types.
fn whole(ty: &Ty) -> Option<bool> {
    match ty {
        Ty::Int => Some(true),
        Ty::Number | Ty::Quantity { .. } => Some(false),
        Ty::Either(a, b) => whole(a).or_else(|| whole(b)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = include_str!("../../../tests/data/briefs/example.brief.toml");

    fn shown(text: &str) -> Result<Vec<String>, Error> {
        let brief = crate::model::brief::read(TEXT).unwrap();
        read(&brief, text).map(|a| a.values.iter().map(|v| a.shown(v.as_ref())).collect())
    }

    #[test]
    fn ranges_are_lists_steps_factors_and_words_and_hold_the_present_value_first() {
        assert_eq!(shown("dataset.cart.replication.w=1..3").unwrap(), ["2", "1", "3"]);
        assert_eq!(
            shown("call.gateway-orders.timeout=100ms..300ms:100ms").unwrap(),
            ["250ms", "100ms", "200ms", "300ms"]
        );
        assert_eq!(shown("call.gateway-orders.timeout=100ms..400ms:x2").unwrap(), ["250ms", "100ms", "200ms", "400ms"]);
        assert_eq!(shown("dataset.cart.replication.sloppy_quorum=*").unwrap(), ["true", "false"]);
        assert_eq!(
            shown("slo.checkout-success.objective=99%..99.99%").unwrap()[..4],
            ["99.95%", "99%", "99.4377%", "99.6838%"]
        );
        assert_eq!(shown("dataset.cart.replication.w=3, 1").unwrap(), ["2", "3", "1"]);
    }

    #[test]
    fn mistakes_are_said_with_the_nearest_right_name() {
        let wrong = |text: &str| shown(text).unwrap_err().to_string();
        assert!(
            wrong("dataset.cart.replication.ww=1").contains("did you mean `w`"),
            "{}",
            wrong("dataset.cart.replication.ww=1")
        );
        assert!(wrong("dataset.carts.replication.w=1").contains("did you mean `cart`"));
        assert!(wrong("dataset.cart=1").contains("is a table"));
        assert!(
            wrong("call.gateway-orders.timeout=3..5").contains("bare number")
                || wrong("call.gateway-orders.timeout=3..5").contains("duration")
        );
        assert!(wrong("call.gateway-orders.timeout=300ms..100ms").contains("is reversed"));
        assert!(wrong("call.gateway-orders.timeout=100ms..1s").contains("mixes two units"));
        assert!(wrong("dataset.cart.replication.scheme=1..3").contains("requires a numeric field"));
        assert!(wrong("dataset.cart.replication.w").contains("PATH=RANGE"));
        assert!(wrong("dataset.cart.replication.w=1..3:0").contains("greater than 0"));
        assert!(wrong("workload.place-order.key_count=1..50000000").contains("larger steps"));
    }
}
