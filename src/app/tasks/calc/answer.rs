//! The results of a calculator.

use crate::app::report::calc::{self, OneOrMany};
use crate::app::report::figure::Scalar;
use crate::collect::CollectVec;
use crate::evaluation::numbers::Amount;
use crate::formulas::availability::Availability;

/// One result.
#[derive(Debug, Clone, PartialEq)]
pub enum Cell {
    /// A value with its unit.
    One(Amount),
    /// Several.
    Many(Vec<Amount>),
    /// Words.
    Texts(Vec<String>),
}

impl Cell {
    /// Whether every number in it is finite.
    pub fn finite(&self) -> bool {
        match self {
            Self::One(a) => a.number().is_none_or(f64::is_finite),
            Self::Many(all) => all.iter().all(|a| a.number().is_none_or(f64::is_finite)),
            Self::Texts(_) => true,
        }
    }

    fn shown(&self) -> String {
        match self {
            Self::One(a) => a.to_string(),
            Self::Many(all) => all.iter().map(ToString::to_string).collect_vec().join(", "),
            Self::Texts(all) => all.join("; "),
        }
    }

    pub(crate) fn for_report(&self) -> OneOrMany<'_> {
        match self {
            Self::One(a) => OneOrMany::One(calc::amount(a)),
            Self::Many(all) => OneOrMany::Many(all.iter().map(calc::amount).collect_vec()),
            Self::Texts(all) => OneOrMany::Many(all.iter().map(|text| Scalar::Text(text)).collect_vec()),
        }
    }
}

/// A value that gets the unit of its result; nothing where there is none.
pub trait Given {
    /// The value in a unit.
    fn amount(self, unit: &str) -> Option<Amount>;
}

impl Given for f64 {
    fn amount(self, unit: &str) -> Option<Amount> {
        Some(match unit {
            "ms" => Amount::Ms(self),
            "/s" => Amount::PerSecond(self),
            "fraction" => Amount::Share(self),
            "factor" => Amount::Factor(self),
            "bytes" => Amount::Bytes(self),
            _ => Amount::Count(self),
        })
    }
}

impl Given for bool {
    fn amount(self, _: &str) -> Option<Amount> {
        Some(Amount::Word(if self { "yes" } else { "no" }))
    }
}

impl Given for &'static str {
    fn amount(self, _: &str) -> Option<Amount> {
        Some(Amount::Word(self))
    }
}

impl Given for Amount {
    fn amount(self, _: &str) -> Option<Amount> {
        Some(self)
    }
}

impl Given for Availability {
    fn amount(self, _: &str) -> Option<Amount> {
        Some(self.into())
    }
}

impl<T: Given> Given for Option<T> {
    fn amount(self, unit: &str) -> Option<Amount> {
        self?.amount(unit)
    }
}

/// A value, or in words why there is none.
impl<T: Given> Given for Result<T, &'static str> {
    fn amount(self, unit: &str) -> Option<Amount> {
        self.map_or_else(|why| why.amount(unit), |value| value.amount(unit))
    }
}

/// The results by key, in the order of the table.
#[derive(Debug)]
pub struct Results {
    /// Declared results: key, unit, label.
    pub declared: &'static [(&'static str, &'static str, &'static str)],
    /// Results so far.
    pub all: Vec<(&'static str, Cell)>,
}

impl Results {
    fn unit(&self, key: &str) -> &'static str {
        self.declared.iter().find(|r| r.0 == key).map_or("", |r| r.1)
    }

    /// The label of each result, with its value in words.
    pub(crate) fn rows(&self) -> impl Iterator<Item = (&'static str, String)> {
        let label = |key: &'static str| self.declared.iter().find(|r| r.0 == key).map_or(key, |r| r.2);
        self.all.iter().map(move |(key, cell)| (label(key), cell.shown()))
    }

    /// Adds a value, if there is one.
    pub fn put(&mut self, key: &'static str, value: impl Given) {
        self.all.extend(value.amount(self.unit(key)).map(|amount| (key, Cell::One(amount))));
    }

    /// Adds several values.
    pub fn many(&mut self, key: &'static str, values: impl IntoIterator<Item = impl Given>) {
        let unit = self.unit(key);
        self.all.push((key, Cell::Many(values.into_iter().filter_map(|value| value.amount(unit)).collect_vec())));
    }

    /// Adds words.
    pub fn texts(&mut self, key: &'static str, texts: Vec<String>) {
        self.all.push((key, Cell::Texts(texts)));
    }
}
