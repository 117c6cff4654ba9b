//! The machine that runs flows, and the search of all their orders and faults.
//!
//! `dsbench-flows` compiles a [`design::Design`] into a [`program::Program`]. The machine lists the successors of a state,
//! and the search judges the invariants.

pub mod caption;
pub mod design;
pub mod error;
pub mod fixed_time;
pub mod limits;
pub mod machine;
pub mod piece;
pub mod program;
pub mod search;
pub mod sql;
pub mod texts;
pub mod value;
