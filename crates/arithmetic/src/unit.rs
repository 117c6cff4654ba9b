//! The unit in which a quantity is printed. A formula can read every printed figure again.

use dsbench_core::text::number::{rounded, show_number};

use crate::literal::literal;
use crate::mistake::{Mistake, quoted};
use crate::quantity::{Dimension, Notation, Quantity};
use crate::vocabulary::{
    BINARY_BYTES, BITS, DAY, DECIMAL_BYTES, HOUR, MICROSECOND, MILLISECOND, MINUTE, MONTH, Measure, SECOND, YEAR,
};

/// The significant digits of a calculated figure.
pub const DIGITS: i32 = 3;

/// Those of a stated one, and the most that are ever printed.
pub(crate) const ALL_DIGITS: i32 = 12;

#[derive(Debug, Clone, PartialEq)]
pub struct Unit {
    dimension: Dimension,
    notation: Notation,
    time: &'static Measure,
    bytes: &'static Measure,
    /// Whether only the number is printed, with the sign of its currency.
    is_hidden: bool,
}

impl Quantity {
    /// The unit that it was written in, or else one in which its number is easy to read.
    pub fn unit(&self) -> Unit {
        let dimension = self.dimension.unwrap_or_default();
        let notation = self.notation.clone();
        let time = match notation.time {
            Some(time) if notation.is_stated => time,
            _ if dimension == Dimension::TIME => duration(self.size),
            // A bill is not read by the second.
            None if dimension.money > 0 && dimension.time < 0 => &MONTH,
            Some(time) if dimension.money > 0 && dimension.time < 0 && time == &SECOND => &MONTH,
            Some(time) if dimension.time < 0 => time,
            None if dimension == Dimension::RATE => period(self.size),
            _ => &SECOND,
        };
        let bytes = match notation.bytes {
            Some(bytes) if notation.is_stated || dimension.bytes < 0 => bytes,
            written => amount(self.size / time.size.powi(dimension.time), written),
        };
        Unit { dimension, notation, time, bytes, is_hidden: false }
    }
}

fn duration(seconds: f64) -> &'static Measure {
    match seconds.abs() {
        0.0 | f64::INFINITY => &SECOND,
        ..1e-3 => &MICROSECOND,
        ..1.0 => &MILLISECOND,
        ..120.0 => &SECOND,
        ..7200.0 => &MINUTE,
        ..259_200.0 => &HOUR,
        ..63_072_000.0 => &DAY,
        _ => &YEAR,
    }
}

fn period(per_s: f64) -> &'static Measure {
    let is_readable = |period: &&Measure| per_s == 0.0 || per_s.abs() * period.size >= 0.1;
    [&SECOND, &MINUTE, &HOUR, &DAY].into_iter().find(is_readable).unwrap_or(&YEAR)
}

/// The largest unit that is not above a size, from the family of the one that was written.
fn amount(bytes: f64, written: Option<&'static Measure>) -> &'static Measure {
    let family: &'static [Measure] = match written {
        Some(written) if BINARY_BYTES[1..].contains(written) => &BINARY_BYTES,
        Some(written) if BITS.contains(written) => &BITS,
        _ => &DECIMAL_BYTES,
    };
    family.iter().rfind(|measure| bytes.is_finite() && measure.size <= bytes.abs()).unwrap_or(&family[0])
}

impl Unit {
    /// Reads a unit without its number: `%`, `/h`, `GB`, `tokens/min`, `$/month`.
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let text = text.trim();
        let one = match text.strip_prefix(['/', '%']) {
            Some(_) => format!("1{text}"),
            None => format!("1 {text}"),
        };
        match literal(&one, 0) {
            Ok((quantity, end)) if end == one.len() && !text.is_empty() => {
                let unit = quantity.unit();
                if (quantity.size / unit.size() - 1.0).abs() < 1e-9 {
                    return Ok(unit);
                }
            }
            Ok(_) => {}
            Err(mistake) => return Err(Mistake { offset: 0, ..mistake }),
        }
        Err(Mistake::new(0, quoted(text), "a unit or a noun, such as `%`, `min`, `/h` or `tokens/min`"))
    }

    /// The same for a cell below a heading that names the unit.
    #[must_use]
    pub fn hidden(self) -> Self {
        Self { is_hidden: true, ..self }
    }

    /// One of this unit.
    pub fn one(&self) -> Quantity {
        let notation =
            Notation { time: Some(self.time), bytes: Some(self.bytes), is_stated: true, ..self.notation.clone() };
        Quantity { size: self.size(), dimension: Some(self.dimension), notation }
    }

    fn size(&self) -> f64 {
        let share = if self.is_share() { 0.01 } else { 1.0 };
        share * self.time.size.powi(self.dimension.time) * self.bytes.size.powi(self.dimension.bytes)
    }

    /// Whether a figure in it is printed with an operator, as `2 s x 1 s` is.
    pub(crate) fn is_product(&self) -> bool {
        let Dimension { time, bytes, money } = self.dimension;
        money < 0 || time.max(0) + bytes.max(0) + money > 1
    }

    fn is_share(&self) -> bool {
        self.notation.is_share && self.dimension.bytes == 0 && self.dimension.money == 0 && self.dimension.time <= 0
    }

    /// The unit for a quantity that is compared with one in this unit: this one, unless its number would be hard to read.
    #[must_use]
    pub fn shared_with(&self, other: &Quantity) -> Self {
        let number = (other.size / self.size()).abs();
        let has_many_units = self.dimension.time > 0 || self.dimension.bytes > 0;
        if has_many_units && number.is_normal() && !(0.1..10_000.0).contains(&number) {
            return other.unit();
        }
        let mut unit = self.clone();
        if other.notation.label.is_some() {
            unit.notation.label.clone_from(&other.notation.label);
        }
        // A limit of 1 beside a utilisation is 100%.
        unit.notation.is_share |= other.notation.is_share;
        unit
    }

    /// A quantity in this unit: a stated one with all its digits, and any other with three.
    pub fn show(&self, quantity: &Quantity) -> String {
        self.show_at_least(quantity, DIGITS)
    }

    pub fn show_at_least(&self, quantity: &Quantity, digits: i32) -> String {
        let number = quantity.size / self.size();
        let is_as_written = quantity.is_stated() && quantity.unit().size() == self.size();
        // 1,204 connections are not 1,200.
        let is_count = self.dimension == Dimension::NUMBER && number.fract() == 0.0 && number.abs() < 10_000.0;
        let digits = if is_as_written || is_count {
            ALL_DIGITS
        } else if self.is_share() && number > 99.0 && number < 100.0 {
            // An availability is read by its distance from 100%.
            digits.max(3 - (100.0 - number).log10().floor() as i32)
        } else {
            digits
        };
        self.show_exactly(quantity, digits)
    }

    /// With so many significant digits, less the zeros at the end.
    pub fn show_exactly(&self, quantity: &Quantity, digits: i32) -> String {
        if quantity.is_never() {
            return if quantity.size > 0.0 { "never" } else { "-never" }.to_owned();
        }
        let digits = digits.clamp(1, ALL_DIGITS);
        let number = quantity.size / self.size();
        let mut text = if number < 0.0 { "-".to_owned() } else { String::new() };
        let mut powers = self.dimension;
        let currency = self.notation.currency;
        let money = |amount: &str| match currency {
            Some(currency) => match currency.sign {
                Some(sign) => format!("{sign}{amount}"),
                None => format!("{amount} {}", currency.code),
            },
            None => format!("${amount}"),
        };
        let mut figure = grouped(number.abs(), digits, self.is_share());
        if powers.money > 0 && figure.split_once('.').is_some_and(|(_, cents)| cents.len() == 1) {
            figure.push('0');
        }
        if self.is_hidden {
            return text + &if powers.money > 0 { money(&figure) } else { figure };
        }
        // A number has room for one unit above the slash.
        if powers.money > 0 {
            powers.money -= 1;
            text += &money(&figure);
        } else if powers.bytes > 0 {
            powers.bytes -= 1;
            text += &format!("{figure} {}", self.bytes.symbol);
        } else if powers.time > 0 {
            powers.time -= 1;
            text += &format!("{figure} {}", if figure == "1" { self.time.symbol } else { self.time.plural });
        } else if self.is_share() {
            text += &format!("{figure}%");
        } else if let Some(label) = &self.notation.label {
            text += &format!("{figure} {label}");
        } else {
            text += &figure;
        }
        for (power, measure) in [(powers.bytes, self.bytes), (powers.time, self.time)] {
            text += &format!("/{}", measure.symbol).repeat(usize::try_from(-power).unwrap_or(0));
        }
        for (power, measure) in [(powers.bytes, self.bytes), (powers.time, self.time)] {
            text += &format!(" x 1 {}", measure.symbol).repeat(usize::try_from(power).unwrap_or(0));
        }
        let operator = if powers.money > 0 { 'x' } else { '/' };
        text + &format!(" {operator} {}", money("1")).repeat(powers.money.unsigned_abs() as usize)
    }
}

/// A number that is not negative: "0.25", "12,500", "15 million".
fn grouped(number: f64, digits: i32, is_share: bool) -> String {
    if !(1e-9..1e15).contains(&number) {
        return if number == 0.0 { "0".to_owned() } else { format!("{number:.*e}", digits as usize - 1) };
    }
    let number = rounded(number, digits);
    for (size, word) in [(1e12, "trillion"), (1e9, "billion"), (1e6, "million")] {
        if number >= size && !is_share {
            return format!("{} {word}", show_number(number / size));
        }
    }
    if number < 1e-4 {
        let places = (digits - 1 - number.log10().floor() as i32) as usize;
        return format!("{number:.places$}").trim_end_matches('0').to_owned();
    }
    let mut text = show_number(number);
    let mut end = text.find(['.', 'e']).unwrap_or(text.len());
    while end > 3 {
        end -= 3;
        text.insert(end, ',');
    }
    text
}
