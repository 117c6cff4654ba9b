//! The part of model checking that needs no brief.

pub mod models;
