//! The report of `export`: the state of each file.

use serde::Serialize;

use super::files::FileState;
use crate::collect::CollectVec;
use crate::documents::export::blocks::ChangedBlock;

#[derive(Serialize)]
pub(crate) struct ExportReport<'a> {
    schema: &'static str,
    files: Vec<&'a ExportedFile>,
}

#[derive(Serialize)]
pub(crate) struct ExportedFile {
    pub brief: String,
    pub file: String,
    pub state: FileState,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub blocks: Vec<ChangedBlock>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub false_claims: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub wrong_figures: Vec<String>,
}

pub(crate) fn report<'a>(files: impl Iterator<Item = &'a ExportedFile>) -> ExportReport<'a> {
    ExportReport { schema: "dsbench/export/1", files: files.collect_vec() }
}
