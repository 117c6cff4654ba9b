//! Checks whether the numbers of a brief make a hypothesis possible. Only a measurement from the incident can confirm
//! it.

use super::record::{Check, Hypothesis, When};
use crate::evaluation::numbers::Figure;
use crate::order::Order;

/// The evidence that a calculated number gives for a hypothesis.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Says {
    /// The design allows it.
    For,
    /// Inconclusive without a measured value to compare.
    Compare,
    /// Unlikely by this number, although the running system may differ from the brief.
    Against,
}

impl Says {
    /// The word in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::For => "for",
            Self::Compare => "compare",
            Self::Against => "against",
        }
    }

    /// The phrase shown to users.
    pub fn text(self) -> &'static str {
        match self {
            Self::For => "possible with this design",
            Self::Compare => "compare with the measured value",
            Self::Against => "unlikely according to this number",
        }
    }
}

/// A calculated number with its evidence for a hypothesis.
#[derive(Debug, Clone)]
pub struct Bearing<'a> {
    pub figure: &'a Figure,
    pub says: Says,
}

/// The numbers that are relevant to a hypothesis, supporting ones first.
pub fn confirm<'a>(hypothesis: &Hypothesis, figures: &'a [Figure]) -> Vec<Bearing<'a>> {
    let mut found: Vec<Bearing<'a>> = Vec::new();
    for check in hypothesis.checks {
        for figure in figures.iter().filter(|f| f.id == check.number && f.part == check.part) {
            // A number based only on defaults is no evidence about the running system.
            let says = if figure.trace.only_assumed() { Says::Compare } else { says(check, figure) };
            found.push(Bearing { figure, says });
        }
    }
    found.order_by_key(|b| b.says);
    found
}

fn says(check: &Check, figure: &Figure) -> Says {
    let answer = match check.when {
        When::Shown => None,
        When::MissesTarget => figure.distance().map(|d| d > 0.0),
        When::Over(x) => figure.amount.number().map(|n| n > x),
        When::AtLeast(x) => figure.amount.number().map(|n| n >= x),
        When::Under(x) => figure.amount.number().map(|n| n < x),
        When::AtMost(x) => figure.amount.number().map(|n| n <= x),
    };
    match answer {
        Some(true) => Says::For,
        Some(false) => Says::Against,
        None => Says::Compare,
    }
}
