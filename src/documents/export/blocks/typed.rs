//! A figure that an author has typed, beside the formula that is to take its place.

use dsbench_arithmetic::{Formula, Quantity};

use super::live::query;
use crate::evaluation::numbers::checks::live::answers;
use crate::model::system::System;

/// "1,000" may stand for 1,040, but not for 1,400.
const MOST_ROUNDING: f64 = 0.05;

#[derive(Debug)]
pub(super) struct Figure {
    text: String,
    quantity: Quantity,
}

impl Figure {
    /// `None` unless the Markdown is one number with its unit.
    pub fn read(markdown: &str) -> Option<Self> {
        let text = markdown.replace(['\\', '*'], "").trim_start_matches(['~', '≈', ' ']).to_owned();
        let quantity = Formula::parse(&text).ok()?.as_number()?.clone();
        Some(Self { text, quantity })
    }

    /// The argument of its marker with the unit of this figure, so that the sentence keeps its words. `None` if the marker has
    /// a format of its own, or if the formula has another kind of unit.
    pub fn with_its_unit(&self, w: &System<'_>, argument: &str) -> Option<String> {
        let (currency, number) = self.text.split_at(self.text.find(|c: char| c.is_ascii_digit())?);
        let unit = number.trim_start_matches(|c: char| c.is_ascii_digit() || c == ',' || c == '.').trim();
        // In "518 million pings", the first word belongs to the number.
        let without_factor = unit.split_once(' ').map_or("", |(_, rest)| rest);
        if query(w, argument).ok()?.unit_offset < argument.len() {
            return None;
        }
        for unit in [unit, without_factor].into_iter().filter(|unit| !unit.is_empty()) {
            let with_unit = format!("{argument} as {currency}{unit}");
            if query(w, &with_unit).is_ok() {
                return Some(with_unit);
            }
        }
        None
    }

    /// The words for a formula whose result does not round to this figure.
    pub fn contradiction(&self, w: &System<'_>, argument: &str) -> Option<String> {
        let result = answers(w, &query(w, argument).ok()?).ok()?.into_iter().next()?;
        if self.quantity.fit(&result.quantity, 0).is_err() {
            let help = "put the whole unit between the markers";
            return Some(format!("`{}` cannot be compared with {}; {help}", self.text, result.in_full()));
        }
        let distance = (result.quantity.size - self.quantity.size).abs();
        if distance <= self.rounding() * self.quantity.size.abs() {
            return None;
        }
        Some(format!("the text says {}, but the result is {}", self.text, result.in_full()))
    }

    /// Half a unit of its last significant digit, as a share of the figure.
    fn rounding(&self) -> f64 {
        let number = self.text.trim_start_matches(|c: char| !c.is_ascii_digit());
        let number = number.split(|c: char| !c.is_ascii_digit() && c != ',' && c != '.').next().unwrap_or_default();
        let number = if number.contains('.') { number } else { number.trim_end_matches(['0', ',']) };
        let digits: f64 = number.replace([',', '.'], "").parse().unwrap_or(1.0);
        // An exact half may be rounded either way.
        (0.500_001 / digits).min(MOST_ROUNDING)
    }
}
