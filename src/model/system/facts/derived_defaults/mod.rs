//! Defaults that depend on other fields.

mod calls;
mod data;
mod load;

pub use calls::answers_without;
pub use data::majority;
