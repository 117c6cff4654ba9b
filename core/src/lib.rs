//! The inner loops of `dsbench`: formulas, state models, flows and the event simulation, all on plain arguments.
//!
//! They are a crate of their own so that every build optimises them. It has no stable interface; `dsbench` exports each
//! module at the same path.

pub mod flows;
pub mod formulas;
pub mod geography;
pub mod model_check;
pub mod order;
pub mod parallel;
pub mod simulation;
pub mod text;
