//! The result of `dsbench generate`.

use serde::Serialize;

use super::files::FileState;
use crate::documents::generate::Missing;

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
    pub state: FileState,
    /// Its content in one line; empty for an obsolete file.
    pub about: String,
}

impl GenerateReport {
    pub(crate) fn new(kind: &'static str, brief: String, missing: Vec<Missing>, notes: Vec<String>) -> Self {
        Self { schema: "dsbench/generate/1", kind, brief, files: Vec::new(), missing, notes, next: None }
    }
}
