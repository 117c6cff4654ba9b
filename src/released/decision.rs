//! The opening page as one text, from before it consisted of blocks.

pub use crate::documents::decision::*;
use crate::documents::export::page::{self, Page};

/// `source` is the name of the brief, and `record` the path of the record relative to the document.
pub fn opening(argument: &Argument<'_>, source: &str, record: &str) -> String {
    page::opening::opening(&Page::new(argument, source, record)) + "\n"
}
