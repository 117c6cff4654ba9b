//! A model with its bounds.

pub use crate::evaluation::model_check::models::Machine;

/// A model and its bounds.
#[derive(Debug, Clone, PartialEq)]
pub struct Case {
    pub machine: Machine,
    /// Its bounds in words: "3 replicas, 4 operations, 1 fault".
    pub bounds: String,
}
