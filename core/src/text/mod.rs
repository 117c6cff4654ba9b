//! The part of the notation that formulas need for their errors.

pub mod number;
