//! Reading and writing the plain field types: text, numbers, dates, quantities, words, lists, alternatives.

use std::collections::BTreeMap;
use std::fmt;

use toml::de::DeValue;
use toml::value::Datetime;

use super::edit::Edit;
use super::format::reread;
use super::reader::{Node, RawProblem, Reader, clip, describe, did_you_mean};
use super::record::{Field, FieldValue, Fields, Ty};
use super::typed::padded;
use super::units::{Dimension, Money, Quantity, split_number};
use super::{Error, Value};
use crate::collect::CollectVec;

/// Reads a word as its index in `words`; reports an unknown word with the nearest valid one.
pub fn read_word(node: &Node<'_>, words: &'static [&'static str], reader: &mut Reader) -> Option<usize> {
    let text = node.get_ref().as_str();
    if let Some(place) = text.and_then(|t| words.iter().position(|w| *w == t)) {
        return Some(place);
    }
    // The long name of an abbreviation is nearer to it than to its own first word.
    let initials: String =
        text.unwrap_or_default().to_lowercase().split(['_', '-', ' ']).filter_map(|word| word.chars().next()).collect();
    let short = words.contains(&initials.as_str()).then(|| format!("did you mean `{initials}`?"));
    let help = short.or_else(|| did_you_mean(&text?.to_lowercase(), words.iter().copied()));
    let other = "write product = \"other\", which has no defaults";
    let help = match help {
        _ if words != super::StoreProduct::WORDS => help,
        Some(near) => Some(format!("{near} Otherwise {other}")),
        None => Some(other.to_owned()),
    };
    reader.wrong(node.span(), describe(node), Ty::Words(words).words(), help);
    None
}

fn wrong<T: FieldValue>(node: &Node<'_>, reader: &mut Reader) -> Option<T> {
    not(node, &T::ty(), reader);
    None
}

/// Reports a node of the wrong type.
fn not(node: &Node<'_>, ty: &Ty, reader: &mut Reader) {
    // Spreadsheets put numbers, dates and booleans in quotes.
    let text = node.get_ref().as_str().unwrap_or_default();
    let bare = matches!(ty, Ty::Int | Ty::Number | Ty::Bool | Ty::Date | Ty::DateTime);
    let plain = bare && format!("v = {text}").parse::<toml::Table>().is_ok_and(|table| !table["v"].is_str());
    let help = plain.then(|| format!("write {text} without quotes"));
    reader.wrong(node.span(), describe(node), ty.words(), help);
}

/// The most characters of a field that holds Markdown; no other text is as long.
pub(crate) const MARKDOWN: f64 = 50_000.0;

impl Field {
    /// Whether the document prints the text as Markdown.
    pub(crate) fn is_markdown(&self) -> bool {
        self.hi == MARKDOWN && matches!((self.ty)(), Ty::Text)
    }
}

impl FieldValue for String {
    fn ty() -> Ty {
        Ty::Text
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        let Some(text) = node.get_ref().as_str() else { return wrong::<Self>(node, reader) };
        reader.needs(super::flows::format_of_text(field.name, text));
        let length = text.chars().count() as f64;
        if !reader.fits(field, length) {
            let expected = match (field.lo.max(0.0), field.hi) {
                (lo, hi) if hi.is_infinite() => format!("at least {lo} characters"),
                (lo, hi) => format!("{lo} to {hi} characters"),
            };
            reader.wrong(node.span(), format!("{length} characters"), expected, None);
            return None;
        }
        Some(text.to_owned())
    }
    fn value(&self) -> Value {
        Value::String(self.clone())
    }
}

impl FieldValue for bool {
    fn ty() -> Ty {
        Ty::Bool
    }
    fn read(node: &Node<'_>, _: &Field, reader: &mut Reader) -> Option<Self> {
        node.get_ref().as_bool().or_else(|| wrong::<Self>(node, reader))
    }
    fn value(&self) -> Value {
        Value::Boolean(*self)
    }
}

/// The number of a node, whether written as an integer or as a float.
fn number(node: &Node<'_>) -> Option<f64> {
    match node.get_ref() {
        DeValue::Integer(i) => i64::from_str_radix(i.as_str(), i.radix()).ok().map(|n| n as f64),
        DeValue::Float(x) => x.as_str().parse::<f64>().ok().filter(|x| x.is_finite()),
        _ => None,
    }
}

/// The value of a field until its formula is calculated. It has to be valid, because a list is read anew for each of its formulas.
fn stand_in(field: &Field) -> f64 {
    1f64.max(field.lo).min(field.hi)
}

impl FieldValue for f64 {
    fn ty() -> Ty {
        Ty::Number
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        if reader.takes_formula(node) {
            return Some(stand_in(field));
        }
        let Some(x) = number(node) else { return wrong::<Self>(node, reader) };
        reader.in_range(node, field, x).then_some(x)
    }
    fn value(&self) -> Value {
        if self.fract() == 0.0 && self.abs() < 1e15 { Value::Integer(*self as i64) } else { Value::Float(*self) }
    }
}

impl FieldValue for i64 {
    fn ty() -> Ty {
        Ty::Int
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        if reader.takes_formula(node) {
            return Some(stand_in(field) as i64);
        }
        let DeValue::Integer(i) = node.get_ref() else { return wrong::<Self>(node, reader) };
        let Ok(n) = i64::from_str_radix(i.as_str(), i.radix()) else { return wrong::<Self>(node, reader) };
        reader.in_range(node, field, n as f64).then_some(n)
    }
    fn value(&self) -> Value {
        Value::Integer(*self)
    }
}

impl FieldValue for u64 {
    fn ty() -> Ty {
        Ty::Int
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        let n = i64::read(node, field, reader)?;
        u64::try_from(n).ok().or_else(|| wrong::<Self>(node, reader))
    }
    fn value(&self) -> Value {
        Value::Integer(i64::try_from(*self).unwrap_or(i64::MAX))
    }
}

impl<D: Dimension> FieldValue for Quantity<D> {
    fn ty() -> Ty {
        let units = D::UNITS.iter().map(|u| u.suffix).collect_vec();
        Ty::Quantity { name: D::NAME, example: D::EXAMPLE, units, bare: D::BARE }
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        if reader.takes_formula(node) {
            return Some(Self::base(stand_in(field)));
        }
        let parsed = match (node.get_ref(), number(node)) {
            (DeValue::String(text), _) => Self::parse(text).inspect(|_| {
                if let Some(Error::Ambiguous { decimal, thousands, .. }) = padded::<D>(text) {
                    let expected = format!(
                        "{} that is not ambiguous: \"{decimal}\" for a decimal point or \"{thousands}\" for thousands",
                        D::NAME
                    );
                    let help = format!("it is read as {decimal}");
                    reader.doubt(node.span(), describe(node), expected, help);
                }
            }),
            (_, Some(x)) if D::BARE => Ok(Self::base(x)),
            (_, Some(_)) => Self::parse(&describe(node).replace("the number ", "")),
            _ => Err(Self::ty().words()),
        };
        match parsed {
            Ok(q) => {
                // A share of 99.9 was meant in per cent.
                let share = q.get() / 100.0;
                let bare = D::BARE && !matches!(node.get_ref(), DeValue::String(text) if text.contains('%'));
                let meant = (bare && q.get() > 1.0 && share >= field.lo && share <= field.hi)
                    .then(|| format!("did you mean \"{}%\"?", super::units::show_number(q.get())));
                let told = if D::BARE { (100.0, "%") } else { (1.0, D::UNITS[0].suffix) };
                reader.in_range_or(node, field, q.get(), told, meant).then_some(q)
            }
            Err(expected) => {
                reader.wrong(node.span(), describe(node), expected, None);
                None
            }
        }
    }
    fn value(&self) -> Value {
        let text = self.to_string();
        match split_number(&text) {
            Some((x, "")) if D::BARE => Value::Float(x),
            _ => Value::String(text),
        }
    }
}

impl Money {
    /// The name of the type.
    pub(super) const NAME: &'static str = "an amount of money";
}

impl FieldValue for Money {
    fn ty() -> Ty {
        Ty::Form { name: Self::NAME, example: "0.02 USD/GB" }
    }
    fn read(node: &Node<'_>, _: &Field, reader: &mut Reader) -> Option<Self> {
        if reader.takes_formula(node) {
            return Some(Self { amount: 0.0, per: "USD".to_owned() });
        }
        let parsed = node.get_ref().as_str().and_then(split_number);
        match parsed {
            Some((amount, rest)) if amount >= 0.0 && !rest.trim().is_empty() => {
                Some(Self { amount, per: rest.trim().to_owned() })
            }
            _ => wrong::<Self>(node, reader),
        }
    }
    fn value(&self) -> Value {
        Value::String(self.to_string())
    }
}

/// A calendar date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Date(pub toml::value::Date);

const EPOCH: time::Date = time::UtcDateTime::UNIX_EPOCH.date();
/// From 0000-01-01 to 9999-12-31, in days after [`EPOCH`].
const TOML_DAYS: (i64, i64) = (-719_528, 2_932_896);

impl Date {
    /// Days since 1970-01-01, for differences between dates.
    pub fn days(self) -> i64 {
        let month = self.0.month.try_into();
        let date = month.and_then(|month| time::Date::from_calendar_date(self.0.year.into(), month, self.0.day));
        date.map_or(0, |date| (date - EPOCH).whole_days())
    }

    /// The date that many days after 1970-01-01, within the years 0 to 9999 of TOML.
    pub fn from_days(days: i64) -> Self {
        let date = EPOCH + time::Duration::days(days.clamp(TOML_DAYS.0, TOML_DAYS.1));
        Self(toml::value::Date { year: date.year() as u16, month: date.month().into(), day: date.day() })
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::str::FromStr for Date {
    type Err = String;
    fn from_str(s: &str) -> Result<Self, String> {
        let date = s.parse::<Datetime>().ok().filter(|d| d.time.is_none()).and_then(|d| d.date);
        date.map(Date).ok_or_else(|| format!("\"{}\" is not a date such as 2026-11-24", clip(s)))
    }
}

impl FieldValue for Date {
    fn ty() -> Ty {
        Ty::Date
    }
    fn read(node: &Node<'_>, _: &Field, reader: &mut Reader) -> Option<Self> {
        match node.get_ref() {
            DeValue::Datetime(Datetime { date: Some(date), time: None, .. }) => Some(Self(*date)),
            _ => wrong::<Self>(node, reader),
        }
    }
    fn value(&self) -> Value {
        Value::Datetime(Datetime { date: Some(self.0), time: None, offset: None })
    }
}

impl FieldValue for Datetime {
    fn ty() -> Ty {
        Ty::DateTime
    }
    fn read(node: &Node<'_>, _: &Field, reader: &mut Reader) -> Option<Self> {
        match node.get_ref() {
            DeValue::Datetime(d) if d.date.is_some() && d.time.is_some() => Some(*d),
            _ => wrong::<Self>(node, reader),
        }
    }
    fn value(&self) -> Value {
        Value::Datetime(*self)
    }
}

impl<T: FieldValue> FieldValue for Vec<T> {
    fn ty() -> Ty {
        Ty::List(Box::new(T::ty()))
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        let Some(array) = node.get_ref().as_array() else { return wrong::<Self>(node, reader) };
        let mut items = Vec::with_capacity(array.len());
        let mut whole = true;
        for (i, item) in array.iter().enumerate() {
            let keep = reader.enter(&format!("[{i}]"));
            match T::read(item, field, reader) {
                Some(value) => items.push(value),
                None => whole = false,
            }
            reader.leave(keep);
        }
        whole.then_some(items)
    }
    fn value(&self) -> Value {
        Value::Array(self.iter().map(FieldValue::value).collect_vec())
    }
}

/// One of two types: the first that reads.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Or<A, B> {
    /// The usual type.
    A(A),
    /// The other one, often a word such as "unbounded".
    B(B),
}

impl<A, B> Or<A, B> {
    /// The usual value, when it is one.
    pub fn value(&self) -> Option<&A> {
        match self {
            Or::A(a) => Some(a),
            Or::B(_) => None,
        }
    }
    /// The other value, when it is one.
    pub fn other(&self) -> Option<&B> {
        match self {
            Or::A(_) => None,
            Or::B(b) => Some(b),
        }
    }
}

impl<A: fmt::Display, B: fmt::Display> fmt::Display for Or<A, B> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Or::A(a) => a.fmt(f),
            Or::B(b) => b.fmt(f),
        }
    }
}

impl<A: FieldValue, B: FieldValue> FieldValue for Or<A, B> {
    fn ty() -> Ty {
        Ty::Either(Box::new(A::ty()), Box::new(B::ty()))
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        let mark = (reader.problems.len(), reader.references.len(), reader.format);
        if let Some(a) = A::read(node, field, reader) {
            return Some(Or::A(a));
        }
        let first = reader.problems.drain(mark.0..).collect_vec();
        reader.references.truncate(mark.1);
        reader.format = mark.2;
        if let Some(b) = B::read(node, field, reader) {
            return Some(Or::B(b));
        }
        reader.problems.truncate(mark.0);
        neither(node, first, (A::ty(), B::ty()), reader);
        None
    }
    fn value(&self) -> Value {
        match self {
            Or::A(a) => a.value(),
            Or::B(b) => b.value(),
        }
    }
    fn enter(&self) -> Option<&dyn Fields> {
        match self {
            Or::A(a) => a.enter(),
            Or::B(b) => b.enter(),
        }
    }
    fn enter_mut(&mut self) -> Option<&mut dyn Fields> {
        match self {
            Or::A(a) => a.enter_mut(),
            Or::B(b) => b.enter_mut(),
        }
    }
    fn empty() -> Option<Self> {
        A::empty().map(Or::A)
    }
}

/// Reports a node that fits neither type; `first` holds the problems from trying the first.
fn neither(node: &Node<'_>, first: Vec<RawProblem>, (a, b): (Ty, Ty), reader: &mut Reader) {
    // A value of the right type but out of range keeps its message; otherwise name both types.
    let has_range = !matches!(a, Ty::Bool | Ty::List(_));
    let out_of_range =
        has_range && first.len() == 1 && !first[0].problem.expected.contains("such as") && number(node).is_some();
    if out_of_range || node.get_ref().as_table().is_some() || node.get_ref().as_array().is_some() {
        reader.problems.extend(first);
        return;
    }
    let hint = first.first().map(|p| p.problem.expected.clone());
    let words = match (a, hint) {
        (Ty::Quantity { .. }, Some(hint)) => format!("{hint}, or {}", b.words()),
        (a, _) => Ty::Either(Box::new(a), Box::new(b)).words(),
    };
    reader.wrong(node.span(), describe(node), words, None);
}

/// A table from names to fractions; a `true` parameter says that the names are regions.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Shares<const REGIONS: bool>(pub BTreeMap<String, super::units::Fraction>);

impl<const REGIONS: bool> Shares<REGIONS> {
    /// The sum of all shares.
    pub fn total(&self) -> f64 {
        self.0.values().map(|f| f.get()).sum()
    }
}

impl<const REGIONS: bool> FieldValue for Shares<REGIONS> {
    fn ty() -> Ty {
        Ty::Shares(Box::new(super::units::Fraction::ty()))
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        let Some(table) = node.get_ref().as_table() else { return wrong::<Self>(node, reader) };
        let mut out = BTreeMap::new();
        for (key, item) in table {
            let share = reader.within(key.get_ref(), |r| {
                if REGIONS {
                    r.refer(key.span(), &["region"], key.get_ref());
                }
                super::units::Fraction::read(item, field, r)
            });
            out.insert(key.get_ref().to_string(), share?);
        }
        Some(Self(out))
    }
    fn value(&self) -> Value {
        Value::Table(self.0.iter().map(|(k, v)| (k.clone(), v.value())).collect())
    }
}

/// Fields of the brief with other values, in the order in which they are applied.
#[derive(Debug, Clone, Default)]
pub struct Changes(pub Vec<(String, Value)>);

impl PartialEq for Changes {
    /// A printed table has its inner tables last, so the order does not count.
    fn eq(&self, other: &Self) -> bool {
        self.0.len() == other.0.len() && self.0.iter().all(|own| other.0.contains(own))
    }
}

impl Changes {
    /// The name of the type, by which references in it are found when an entity is renamed.
    pub const NAME: &'static str = "a table from fields to their new values";

    /// The same changes as edits.
    pub fn edits(&self) -> Vec<Edit> {
        self.0.iter().map(|(path, value)| Edit::set(path, value.clone())).collect_vec()
    }
}

impl FieldValue for Changes {
    fn ty() -> Ty {
        Ty::Form { name: Self::NAME, example: "{ \"dataset.orders.replication.voters\" = 5 }" }
    }
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self> {
        let Some(table) = node.get_ref().as_table() else { return wrong::<Self>(node, reader) };
        let mut entries = Vec::new();
        let mut out = Vec::new();
        for (key, item) in table {
            let known = entries.len();
            super::worksheet::set_entries(key.get_ref(), item, field.since >= super::worksheet::FORMAT, &mut entries);
            for (path, _) in &entries[known..] {
                reader.within(&format!("\"{path}\""), |r| r.refer(key.span(), &["path"], path));
            }
        }
        for (path, item) in &entries {
            reader.within(&format!("\"{path}\""), |r| {
                let value = plain(item.get_ref());
                // The value has to be one that the field can have.
                if let Some(inner) = reread(path, value.clone()) {
                    r.needs(inner.format);
                    if let Some(problem) = inner.problems.into_iter().next() {
                        r.wrong(item.span(), problem.problem.found, problem.problem.expected, problem.problem.help);
                    }
                }
                out.push((path.clone(), value));
            });
        }
        Some(Self(out))
    }
    fn value(&self) -> Value {
        Value::Table(self.0.iter().cloned().collect())
    }
}

/// A value without its place in the text.
pub(super) fn plain(value: &DeValue<'_>) -> Value {
    match value {
        DeValue::String(text) => Value::String(text.to_string()),
        DeValue::Integer(i) => Value::Integer(i64::from_str_radix(i.as_str(), i.radix()).unwrap_or(i64::MAX)),
        DeValue::Float(x) => Value::Float(x.as_str().parse().unwrap_or(f64::NAN)),
        DeValue::Boolean(b) => Value::Boolean(*b),
        DeValue::Datetime(d) => Value::Datetime(*d),
        DeValue::Array(all) => Value::Array(all.iter().map(|item| plain(item.get_ref())).collect_vec()),
        DeValue::Table(all) => {
            Value::Table(all.iter().map(|(k, v)| (k.get_ref().to_string(), plain(v.get_ref()))).collect())
        }
    }
}
