//! The file format: typed records, units, paths, reading and editing. Holds no derived values.

pub(crate) mod callee;
pub(crate) mod catalogue;
pub(crate) mod comments;
pub mod constraints;
mod decisions;
mod declaration;
mod differences;
pub mod edit;
pub mod effect;
pub mod entry;
mod error;
pub mod escape;
pub(crate) mod field_names;
pub(crate) mod flows;
pub mod format;
pub mod links;
pub mod map;
pub mod migrate;
mod mistakes;
pub mod model;
pub mod names;
mod order;
pub mod path;
mod prose;
pub mod read;
pub mod reader;
pub mod record;
pub mod refs;
pub mod rewrite;
pub mod scalars;
pub mod schema;
mod short_forms;
pub(crate) mod stated;
pub(crate) mod states;
pub mod typed;
pub mod units;
pub mod validate_edits;
pub mod words;
pub(crate) mod worksheet;

pub(crate) use decisions::names_finding;
pub use differences::{Difference, differences};
pub(crate) use edit::with_edits;
pub use edit::{Edit, apply, unresolved};
pub use error::Error;
#[doc(hidden)]
pub use flows::with_implied_parts;
pub use map::{Map, Notes, Rows, id, is_id, to_id};
pub use migrate::{Migrated, migrate};
pub use model::*;
pub use names::Id;
pub use path::{Path, field_at};
pub use read::read;
pub use reader::Problem;
pub use record::{Field, Need, Ty};
pub use validate_edits::misfits;

pub use rewrite::rewrite;
pub use scalars::{Changes, Date, Or, Shares};
pub use schema::{SCHEMA, json_schema};
pub use units::{Bandwidth, DataGrowth, Drift, Fraction, Growth, Money, Rate, Size, Span, split_number};
pub use worksheet::{CheckTest, Values};

/// A value of any field, as TOML knows it.
pub type Value = toml::Value;

// Names of earlier releases.
#[doc(hidden)]
pub use {constraints as sums, validate_edits as fits};
