//! Formulas with units: `payments.rate x 1.95 s <= connector.instances x 50 threads`.
//!
//! A [`Formula`] is parsed once. A [`Calculation`] gives it a [`Quantity`] from some [`Names`], and prints its arithmetic
//! with numbers. Time, bytes and money must fit together; any other noun is a label. The crate knows nothing of briefs.

mod calculation;
mod literal;
mod mistake;
mod printing;
mod quantity;
mod syntax;
mod tokens;
mod unit;
mod vocabulary;

#[cfg(test)]
mod tests;

pub use calculation::{Calculation, Failure, Meaning, Names};
pub use mistake::Mistake;
pub use quantity::{Dimension, Quantity};
pub use syntax::{Formula, MOST_CHARACTERS, Name, Test, check_name};
pub use unit::{DIGITS, Unit};
