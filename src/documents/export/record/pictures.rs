//! Links to the exported pictures, each with its alternative text.

use super::Source;
use crate::documents::export::block::Block;
use crate::documents::export::escape::markdown;

/// A link to each picture; nothing where none is written.
pub fn pictures(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    for p in s.pictures {
        block.text(format!("![{}]({})", markdown(&p.alt), p.path));
    }
    block
}
