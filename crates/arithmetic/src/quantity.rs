//! Numbers with a dimension, and the operations on them.

use std::fmt;
use std::sync::Arc;

use crate::mistake::Mistake;
use crate::vocabulary::{Currency, Measure, differ_by_prefix};

/// The powers of time, bytes and money.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Dimension {
    pub time: i32,
    pub bytes: i32,
    pub money: i32,
}

/// A higher power of a unit is a mistake.
const HIGHEST_POWER: i32 = 6;

/// Binary fractions can miss a round number by this share.
const NOISE: f64 = 1e-9;

impl Dimension {
    pub const NUMBER: Self = Self { time: 0, bytes: 0, money: 0 };
    pub const TIME: Self = Self { time: 1, ..Self::NUMBER };
    pub const RATE: Self = Self { time: -1, ..Self::NUMBER };
    pub const BYTES: Self = Self { bytes: 1, ..Self::NUMBER };
    pub const BANDWIDTH: Self = Self { time: -1, ..Self::BYTES };
    pub const MONEY: Self = Self { money: 1, ..Self::NUMBER };

    /// "a duration", "an amount of money per time".
    pub fn words(self) -> &'static str {
        match (self.time, self.bytes, self.money) {
            (0, 0, 0) => "a plain number",
            (1, 0, 0) => "a duration",
            (-1, 0, 0) => "a rate",
            (0, 1, 0) => "a size",
            (-1, 1, 0) => "a size per time",
            (0, 0, 1) => "an amount of money",
            (-1, 0, 1) => "money per time",
            _ => "a compound unit",
        }
    }

    fn times(self, other: Self, power: i32) -> Self {
        Self {
            time: self.time + other.time * power,
            bytes: self.bytes + other.bytes * power,
            money: self.money + other.money * power,
        }
    }

    pub(crate) fn is_plausible(self) -> bool {
        [self.time, self.bytes, self.money].iter().all(|power| power.abs() <= HIGHEST_POWER)
    }
}

/// How the author wrote the numbers behind a quantity, which decides how it is printed.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Notation {
    pub time: Option<&'static Measure>,
    pub bytes: Option<&'static Measure>,
    pub currency: Option<&'static Currency>,
    pub label: Option<Arc<str>>,
    pub is_share: bool,
    /// A stated number keeps its units and all its digits.
    pub is_stated: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Quantity {
    /// In seconds, bytes and units of money. Infinite for "never".
    pub size: f64,
    /// `None` fits any unit, as a bare 0 does.
    pub dimension: Option<Dimension>,
    pub(crate) notation: Notation,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Power,
}

impl Quantity {
    pub fn new(size: f64, dimension: Dimension) -> Self {
        Self { size, dimension: Some(dimension), notation: Notation::default() }
    }

    /// One that fits any unit.
    pub fn unitless(size: f64) -> Self {
        Self { size, dimension: None, notation: Notation::default() }
    }

    /// A number that is printed in per cent.
    pub fn share(size: f64) -> Self {
        Self { notation: Notation { is_share: true, ..Notation::default() }, ..Self::new(size, Dimension::NUMBER) }
    }

    /// A multiple in the same units.
    #[must_use]
    pub fn scaled(mut self, factor: f64) -> Self {
        self.size *= factor;
        self.notation.is_stated &= factor == 1.0;
        self
    }

    /// The same, to be printed with three digits.
    #[must_use]
    pub fn calculated(mut self) -> Self {
        self.notation.is_stated = false;
        self
    }

    pub fn is_never(&self) -> bool {
        self.size.is_infinite()
    }

    /// The code of its currency, such as USD.
    pub fn currency(&self) -> Option<&'static str> {
        self.notation.currency.map(|currency| currency.code)
    }

    /// Whether it was written as a number, and not calculated.
    pub fn is_stated(&self) -> bool {
        self.notation.is_stated
    }

    /// Whether a need is above its limit. One that is "never" is above any.
    pub fn exceeds(&self, limit: &Self) -> bool {
        if self.is_never() || limit.is_never() {
            return self.size == f64::INFINITY || self.size > limit.size;
        }
        self.size > limit.size + NOISE * limit.size.abs()
    }

    /// The share of a limit that a need takes. It is above 100% exactly if the need exceeds the limit.
    #[must_use]
    pub fn use_of(&self, limit: &Self) -> Self {
        Self::share(match self.exceeds(limit) {
            true if self.is_never() || limit.size <= 0.0 => f64::INFINITY,
            true => self.size / limit.size,
            false if self.size <= 0.0 => 0.0,
            false => (self.size / limit.size).min(1.0),
        })
    }

    /// Fails unless both can be added or compared; `offset` is the place of the operator.
    pub fn fit(&self, other: &Self, offset: usize) -> Result<(), Mistake> {
        self.currency_with(other, offset)?;
        if let (Some(own), Some(others)) = (&self.notation.label, &other.notation.label)
            && differ_by_prefix(own, others)
        {
            let mistake = Mistake::new(offset, format!("{self} beside {other}"), "the same noun");
            return Err(mistake.help("a noun is not converted; write a factor as in `2M tokens`"));
        }
        match (self.dimension, other.dimension) {
            (Some(own), Some(others)) if own != others => {
                let found = format!("{self} ({}) beside {other} ({})", own.words(), others.words());
                let mistake = Mistake::new(offset, found, "units that fit together");
                let lacks_time = (own.time - others.time).abs() == 1;
                if lacks_time && (own.bytes, own.money) == (others.bytes, others.money) {
                    return Err(mistake.help("one of them lacks a time, as in `2 s` or `150/s`"));
                }
                Err(mistake)
            }
            _ => Ok(()),
        }
    }

    fn currency_with(&self, other: &Self, offset: usize) -> Result<Option<&'static Currency>, Mistake> {
        match (self.notation.currency, other.notation.currency) {
            (Some(own), Some(others)) if own != others => {
                Err(Mistake::new(offset, format!("{} beside {}", own.code, others.code), "one currency"))
            }
            (own, others) => Ok(own.or(others)),
        }
    }

    pub(crate) fn combined(&self, operator: Operator, other: &Self, offset: usize) -> Result<Self, Mistake> {
        let mut result = match operator {
            Operator::Add => self.plus(other, 1.0, offset)?,
            Operator::Subtract => self.plus(other, -1.0, offset)?,
            Operator::Multiply => self.times(other),
            Operator::Divide => self.over(other),
            Operator::Power => self.to_the(other, offset)?,
        };
        if result.size.is_nan() {
            result.size = f64::INFINITY;
        }
        let dimension = result.dimension.unwrap_or_default();
        if !dimension.is_plausible() {
            return Err(too_high_a_power(offset));
        }
        let currency = self.currency_with(other, offset)?;
        result.notation.currency = if dimension.money == 0 { None } else { currency };
        Ok(result)
    }

    fn plus(&self, other: &Self, sign: f64, offset: usize) -> Result<Self, Mistake> {
        self.fit(other, offset)?;
        if self.notation.label.is_some() && other.notation.is_share && other.is_stated() {
            let mistake = Mistake::new(offset, format!("{self} beside {other}"), "units that fit together");
            return Err(mistake.help(format!(
                "to change it by that share, write `x (1 {} {other})`",
                if sign > 0.0 { '+' } else { '-' }
            )));
        }
        let mut size = self.size + sign * other.size;
        // A rate minus an equal one has to be 0, or dividing by it would give a finite time.
        if size.is_finite() && size.abs() < 4.0 * f64::EPSILON * self.size.abs() {
            size = 0.0;
        }
        let label = match (&self.notation.label, &other.notation.label) {
            (Some(own), Some(others)) if own != others => None,
            (own, others) => own.as_ref().or(others.as_ref()).cloned(),
        };
        // 1 - 20% is a share, and 100 + 20% is none.
        let is_like_share = |own: &Self| own.notation.is_share || own.size.abs() <= 1.0;
        let has_share = self.notation.is_share || other.notation.is_share;
        let is_share = label.is_none() && has_share && is_like_share(self) && is_like_share(other);
        let notation = Notation { label, is_share, ..self.units_with(other) };
        Ok(Self { size, dimension: self.dimension.or(other.dimension), notation })
    }

    fn times(&self, other: &Self) -> Self {
        // Only these products count the same things. Threads times a rate are no "threads/s".
        let keeps_label = |own: &Self, factor: &Self| {
            let is_total = own.dimension == Some(Dimension::RATE) && factor.dimension == Some(Dimension::TIME);
            factor.notation.label.is_none() && (is_total || factor.dimension.unwrap_or_default() == Dimension::NUMBER)
        };
        let mut notation = self.units_with(other);
        if keeps_label(self, other) {
            notation.label.clone_from(&self.notation.label);
        }
        if notation.label.is_none() && keeps_label(other, self) {
            notation.label.clone_from(&other.notation.label);
        }
        notation.is_share = self.notation.is_share && other.notation.is_share;
        Self { size: self.size * other.size, dimension: self.dimension_with(other, 1), notation }
    }

    fn over(&self, other: &Self) -> Self {
        let dimension = self.dimension_with(other, -1);
        let is_rate = other.dimension.is_some_and(|own| own.time < 0);
        // A backlog that grows is not worked off in a negative time.
        let never_ends = other.size < 0.0 && (is_rate || dimension == Some(Dimension::TIME));
        let size = if other.size == 0.0 || never_ends { f64::INFINITY } else { self.size / other.size };
        let is_share = self.notation.is_share && dimension == Some(Dimension::NUMBER);
        Self { size, dimension, notation: Notation { is_share, ..self.units_with(other) } }
    }

    fn to_the(&self, exponent: &Self, offset: usize) -> Result<Self, Mistake> {
        if exponent.dimension.unwrap_or_default() != Dimension::NUMBER {
            return Err(Mistake::new(offset, format!("the exponent {exponent}"), "a plain number"));
        }
        let mut dimension = self.dimension;
        if let Some(own) = dimension.filter(|own| *own != Dimension::NUMBER) {
            if exponent.size.abs() > f64::from(HIGHEST_POWER) {
                return Err(too_high_a_power(offset));
            }
            if exponent.size.fract() != 0.0 {
                let found = format!("{self} to the power of {exponent}");
                return Err(Mistake::new(offset, found, "a whole exponent for a number with a unit"));
            }
            dimension = Some(Dimension::NUMBER.times(own, exponent.size as i32));
        }
        let notation = Notation { is_share: self.notation.is_share, ..Notation::default() };
        Ok(Self { size: self.size.powf(exponent.size), dimension, notation })
    }

    fn dimension_with(&self, other: &Self, power: i32) -> Option<Dimension> {
        Some(self.dimension?.times(other.dimension?, power))
    }

    /// The units that a result takes from its operands: the period of a rate, and the family of a size.
    fn units_with(&self, other: &Self) -> Notation {
        let period = |own: &Self| if own.dimension?.time < 0 { own.notation.time } else { None };
        let bytes = self.notation.bytes.or(other.notation.bytes);
        Notation { time: period(self).or(period(other)), bytes, ..Notation::default() }
    }

    /// `round` is the ceiling or the floor, and `name` its name in a formula.
    pub(crate) fn whole(&self, round: fn(f64) -> f64, name: &str, offset: usize) -> Result<Self, Mistake> {
        if self.dimension.unwrap_or_default() != Dimension::NUMBER {
            let mistake = Mistake::new(offset, format!("{name} of {self}"), "a plain number");
            return Err(mistake.help(format!("divide by the unit first, as in `{name}(wait / 1 s) x 1 s`")));
        }
        let nearest = self.size.round();
        let size = if (self.size - nearest).abs() < NOISE { nearest } else { round(self.size) };
        let notation = Notation { label: self.notation.label.clone(), ..Notation::default() };
        Ok(Self { size, dimension: self.dimension, notation })
    }
}

pub(crate) fn too_high_a_power(offset: usize) -> Mistake {
    Mistake::new(offset, "a high power of a unit", format!("at most the power of {HIGHEST_POWER}"))
}

impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.unit().show(self))
    }
}
