//! The table of numbers: one record each, from which listing, help, JSON and pages follow.

use super::fact::FieldRef;
use super::figure::{Amount, Better, Figure};
use super::provenance::Provenance;
use super::resolved::System;
use crate::formulas::OutOfDomain;
use crate::parallel::{self, PAIR};

/// Whether a number bounds the true value, and from which side.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// Exact under its assumptions.
    Exact,
    /// The true value is at most this.
    Upper,
    /// The true value is at least this.
    Lower,
    /// Could be off either way.
    Estimate,
}

impl Direction {
    /// In words, for tables and JSON.
    pub fn words(self) -> &'static str {
        match self {
            Self::Exact => "exact under its assumptions",
            Self::Upper => "an upper bound",
            Self::Lower => "a lower bound",
            Self::Estimate => "an estimate",
        }
    }
}

/// One derived number.
#[derive(Debug)]
pub struct Number {
    /// Stable code: `D20`.
    pub id: &'static str,
    /// Readable name in links: `worst-case-amplification`.
    pub slug: &'static str,
    /// Its name within a sentence: lower case, unless it begins with a proper name.
    pub name: &'static str,
    /// The group it is listed under.
    pub group: &'static str,
    /// The formula, in plain text.
    pub formula: &'static str,
    /// Its assumptions.
    pub assumes: &'static str,
    /// Whether it bounds the true value.
    pub direction: Direction,
    /// Citation keys.
    pub source: &'static str,
    /// The long page.
    pub page: &'static str,
    /// Its values.
    pub parts: &'static [Part],
    /// Computes every value of it.
    pub compute: fn(&System<'_>, &mut Figures),
}

impl Number {
    /// Its name as a title: capitalised, unless the first word is a one-letter symbol.
    pub fn title(&self) -> String {
        let mut letters = self.name.chars();
        match (letters.next(), letters.clone().next()) {
            (Some(first), Some(second)) if second.is_alphabetic() => first.to_uppercase().chain(letters).collect(),
            _ => self.name.to_owned(),
        }
    }
}

/// One of the values of a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Part {
    /// The number: `D20`.
    pub id: &'static str,
    /// Its key within the number: `worst`; empty for the main value.
    pub key: &'static str,
    /// Its name beside the value.
    pub label: &'static str,
    /// Which direction is better.
    pub better: Better,
    /// Its meaning in one sentence.
    pub meaning: &'static str,
}

/// Declares `NUMBER`, the record of a file, with a constant for each of its values. The page is that of its id, the
/// group that of its folder. The function takes the whole brief, or one entity: then it is called for each of that
/// kind.
#[doc(hidden)]
#[macro_export]
macro_rules! number {
    ($id:literal $slug:literal $name:literal, $compute:ident;
     formula $formula:literal; assumes $assumes:literal; $direction:ident $source:literal;
     $($PART:ident = $key:literal $label:literal $better:ident $meaning:literal;)+) => {
        $(
            #[doc = concat!($label, ".")]
            pub(in $crate::evaluation::numbers) const $PART: $crate::evaluation::numbers::Part = $crate::evaluation::numbers::Part {
                id: $id,
                key: $key,
                label: $label,
                better: $crate::evaluation::numbers::Better::$better,
                meaning: $meaning,
            };
        )+

        #[doc = concat!($id, ": ", $name, ".")]
        pub static NUMBER: $crate::evaluation::numbers::Number = $crate::evaluation::numbers::Number {
            id: $id,
            slug: $slug,
            name: $name,
            group: super::GROUP,
            formula: $formula,
            assumes: $assumes,
            direction: $crate::evaluation::numbers::Direction::$direction,
            source: $source,
            page: include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/reference/numbers/", $id, ".md")),
            parts: &[$($PART),+],
            compute: |w, out| $crate::model::system::resolved::Each::each(w, |x| $compute(x, out)),
        };
    };
}

/// Collects numbers while they are computed.
#[derive(Debug, Default)]
pub struct Figures {
    /// The numbers computed so far.
    pub all: Vec<Figure>,
}

impl Figures {
    /// Adds a value with its inputs.
    pub fn push(&mut self, part: &Part, at: &FieldRef, amount: Amount, trace: &Provenance) -> &mut Figure {
        self.all.push(Figure {
            id: part.id,
            part: part.key,
            at: *at,
            label: part.label,
            amount,
            better: part.better,
            target: None,
            trace: trace.clone(),
            remark: None,
        });
        let last = self.all.len() - 1;
        &mut self.all[last]
    }
}

/// The value of a formula, or why it has none.
pub fn or_undefined(result: Result<Amount, OutOfDomain>) -> Amount {
    result.unwrap_or_else(|why| Amount::Undefined(why.to_string()))
}

/// Every number of a brief, in the order of the table.
pub fn derive_in(system: &System<'_>) -> Vec<Figure> {
    // Estimate the count from the size of the brief, to avoid reallocation.
    let most =
        8 * system.stated().call().len() + 8 * (system.stated().service().len() + system.stated().dataset().len()) + 64;
    let run = |number: &Number, before: Vec<Figure>| {
        let mut figures = Figures { all: before };
        (number.compute)(system, &mut figures);
        figures.all
    };
    if system.alone || system.stated().call().len() + system.stated().service().len() < MANY {
        return super::NUMBERS.iter().fold(Vec::with_capacity(most), |all, number| run(number, all));
    }
    // Numbers are independent; shared inputs are computed on first use.
    parallel::flat_map(super::NUMBERS.len(), PAIR, |i| run(super::NUMBERS[i], Vec::new()))
}

/// The number of calls and services from which a second thread pays off.
const MANY: usize = 64;

/// Every number of a brief.
pub fn derive(brief: &crate::model::brief::Brief) -> Vec<Figure> {
    derive_in(&System::new(brief))
}

/// The record of a number by id or slug.
pub fn number(name: &str) -> Option<&'static Number> {
    super::NUMBERS.iter().copied().find(|n| n.id.eq_ignore_ascii_case(name) || n.slug == name)
}
