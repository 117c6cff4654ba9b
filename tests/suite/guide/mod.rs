//! The guide, on systems that users bring.

pub mod keys;
mod limits;
mod options;
mod parts;
mod queues;
mod requests;
mod review;
mod risks;
mod sparse;
mod still;
mod tasks;
mod typing;
pub mod walks;
