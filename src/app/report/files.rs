//! The state of a file that a command writes.

use serde::Serialize;

/// The first three states follow writing, and the others follow a comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum FileState {
    Created,
    Replaced,
    Unchanged,
    UpToDate,
    OutOfDate,
    Missing,
    Edited,
    Foreign,
    OtherBrief,
    /// Generated from this brief earlier, but no longer.
    Obsolete,
}

impl FileState {
    pub(crate) fn words(self) -> &'static str {
        match self {
            Self::Created | Self::Replaced => "wrote",
            Self::Unchanged => "unchanged",
            Self::UpToDate => "up to date",
            Self::OutOfDate => "out of date",
            Self::Missing => "not written yet",
            Self::Edited => "edited by hand",
            Self::Foreign => "not created by dsbench",
            Self::OtherBrief => "generated from another brief",
            Self::Obsolete => "no longer generated; delete it",
        }
    }
}
