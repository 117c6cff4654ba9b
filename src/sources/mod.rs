//! What runs?
//!
//! `import` turns configuration files into values of a brief, each with its line. `traces` finds the calls between
//! services, and the signs of a fault, in distributed traces. Neither judges a design.

pub mod import;
pub(crate) mod traces;
