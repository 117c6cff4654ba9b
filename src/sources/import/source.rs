//! Where a value comes from, and how sure it is.

use std::fmt;
use std::sync::Arc;

use crate::model::brief::{Confidence, Value};

/// A line of a file.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Place {
    /// The file as it is named in the brief.
    pub file: Arc<str>,
    /// From 1; 0 for a text without lines that a reader could look up.
    pub line: u32,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line == 0 { f.write_str(&self.file) } else { write!(f, "{}:{}", self.file, self.line) }
    }
}

/// The origin of a value.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Source {
    /// Written in these lines.
    Files(Vec<Place>),
    /// The default of a product; `because` is the line that shows that the product is in use.
    Default { product: &'static str, because: Place },
    /// Measured while the system ran.
    Measured(Place),
}

impl Source {
    /// Written in one line.
    pub fn at(place: Place) -> Self {
        Self::Files(vec![place])
    }

    /// The first line that it names.
    pub fn place(&self) -> Option<&Place> {
        match self {
            Self::Files(places) => places.first(),
            Self::Default { because, .. } | Self::Measured(because) => Some(because),
        }
    }
}

/// Most places that are listed; the others are counted.
const LISTED: usize = 3;

impl fmt::Display for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Files(places) => {
                for (i, place) in places.iter().take(LISTED).enumerate() {
                    write!(f, "{}{place}", if i > 0 { ", " } else { "" })?;
                }
                match places.len().saturating_sub(LISTED) {
                    0 => Ok(()),
                    more => write!(f, " and {more} more"),
                }
            }
            Self::Measured(place) => write!(f, "{place}"),
            Self::Default { product, because } => write!(f, "default of {product}, used in {because}"),
        }
    }
}

/// A value for the brief.
#[derive(Debug, Clone, PartialEq)]
pub struct Imported {
    /// The field: `service.front.replicas`.
    pub path: String,
    pub value: Value,
    pub source: Source,
    pub confidence: Confidence,
}
