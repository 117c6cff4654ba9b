//! The export, with the document as topics.

pub mod page;

pub use crate::documents::export::*;
