//! The inner loops of `dsbench`: formulas, state models, the machine of flows and the event simulation, all on plain arguments.
//!
//! They are a crate of their own so that every build optimises them. It has no stable interface.

pub mod flows;
pub mod formulas;
pub mod geography;
pub mod model_check;
pub mod order;
pub mod parallel;
pub mod simulation;
pub mod text;
