//! The parts of a brief that its flows name.

mod format;
mod implied;
pub(crate) mod patterns;
mod renaming;

pub(super) use format::format_of_text;
pub(crate) use implied::implied_parts;
pub use implied::with_implied_parts;
pub(super) use renaming::renamed_in_steps;

use dsbench_flows::design::{Claim, identifier};
use dsbench_flows::syntax::{self, Block};

use super::{Brief, FlowInvariant, FlowSteps, Id};

impl FlowSteps {
    /// Empty if the steps have a syntax error, which a rule reports.
    pub(crate) fn body(&self) -> Block {
        syntax::parse(self.steps.as_deref().unwrap_or_default(), 0).unwrap_or_default()
    }

    /// The part whose messages, webhooks or changes it handles, as steps write it.
    pub(crate) fn source(&self) -> Option<String> {
        Some(identifier(self.on.as_ref()?.split_once('.')?.0.trim()))
    }
}

impl FlowInvariant {
    /// The fields that state its condition; a valid brief has at most one.
    pub(crate) fn conditions(&self) -> impl Iterator<Item = (Claim, &String)> {
        [
            (Claim::Always, &self.always),
            (Claim::Eventually, &self.eventually),
            (Claim::Once, &self.once),
            (Claim::Final, &self.r#final),
            (Claim::Temporary, &self.temporary),
            (Claim::Copy, &self.copy),
        ]
        .into_iter()
        .filter_map(|(claim, text)| Some((claim, text.as_ref()?)))
    }
}

impl Brief {
    /// The entity of a kind that steps write as `name`.
    pub(crate) fn part(&self, kind: &str, name: &str) -> Option<Id> {
        self.ids(kind).find(|id| identifier(id) == name).map(|id| Id::from(&**id))
    }
}
