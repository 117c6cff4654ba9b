//! Fields with an open question or a skip.

use foldhash::HashMap;

use super::fact::{FieldRef, Origin};
use crate::model::brief::{Brief, SkippedReason};

/// The paths that are marked as unsure, skipped for now or not applicable.
#[derive(Debug, Default)]
pub struct Unanswered {
    /// By the second step of the path, the name of an entity or of a field, so that a lookup formats nothing.
    paths: HashMap<String, Vec<(String, Origin)>>,
}

impl Unanswered {
    /// Reads the open questions and skips of a brief.
    pub fn new(brief: &Brief) -> Self {
        let mut found = Self::default();
        for path in brief.open_question.iter().filter_map(|row| row.path.as_ref()) {
            found.add(path, Origin::Unsure);
        }
        for row in brief.skipped.iter() {
            let later = row.reason != Some(SkippedReason::NotApplicable);
            if let Some(path) = &row.path {
                found.add(path, if later { Origin::Assumed } else { Origin::NotApplicable });
            }
        }
        found
    }

    fn add(&mut self, path: &str, origin: Origin) {
        let name = path.split('.').nth(1).unwrap_or_default();
        self.paths.entry(name.to_owned()).or_default().push((path.to_owned(), origin));
    }

    /// The origin given by the most specific path that covers a field.
    pub fn origin(&self, at: &FieldRef) -> Option<Origin> {
        let name = at.id.map_or_else(|| at.field.split('.').next().unwrap_or_default(), |id| id.text());
        let above = self.paths.get(name)?.iter().filter(|(path, _)| at.is_within(path));
        above.max_by_key(|(path, _)| path.len()).map(|(_, origin)| *origin)
    }
}
