//! Model checking: state models of replication, leases and transactions, and the claims of a brief that they check.

pub mod claims;

pub use dsbench_core::model_check::models;
pub(crate) use dsbench_core::model_check::{lifelines, scene};
