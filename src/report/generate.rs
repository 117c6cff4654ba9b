//! The result of `dsbench generate`.

use serde::Serialize;

use crate::generate::Missing;

#[derive(Serialize)]
pub(crate) struct GenerateReport {
    schema: &'static str,
    kind: &'static str,
    brief: String,
    pub files: Vec<GeneratedFile>,
    pub missing: Vec<Missing>,
    pub notes: Vec<String>,
    /// The command that uses the files.
    pub next: Option<String>,
}

#[derive(Serialize)]
pub(crate) struct GeneratedFile {
    pub file: String,
    pub state: State,
    /// Its content in one line; empty for an obsolete file.
    pub about: String,
}

/// The first three states follow writing, and the next six follow `--check`.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum State {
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

impl State {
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

impl GenerateReport {
    pub(crate) fn new(kind: &'static str, brief: String, missing: Vec<Missing>, notes: Vec<String>) -> Self {
        Self { schema: "dsbench/generate/1", kind, brief, files: Vec::new(), missing, notes, next: None }
    }
}
