//! Applies answers to a brief.

use std::path::Path;

use super::briefs::Loaded;
pub use crate::app::cards::interview::PathName;
use crate::app::cards::interview::apply_answers;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::questions::askuser::Applied;
use crate::model::brief::Date;
#[doc(hidden)]
pub use crate::released::routes::{known, route, seen};

/// Reads a document in the shape of AskUserQuestion output. Returns the facts before the answers, and their edits.
pub(crate) fn read_answers(
    loaded: &Loaded,
    document: &serde_json::Value,
    today: Date,
) -> Result<(Assessment, Applied), Vec<crate::evaluation::questions::Error>> {
    let before = assessment::of(&loaded.brief, Some(today));
    let applied = apply_answers(&before, document)?;
    Ok((before, applied))
}

/// The hint for a brief that does not exist.
pub fn start(path: &Path) -> String {
    format!("to start one: dsbench new {}", crate::app::store::error::shown(path))
}
