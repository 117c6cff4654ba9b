//! The part of the simulation that needs no brief.

pub mod engine;
