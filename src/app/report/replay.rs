//! The result of a counterexample on a real PostgreSQL.

use serde::Serialize;

#[derive(Debug, Default, Serialize)]
pub(crate) struct Replay {
    /// That of its finding, or for a random schedule the id of its claim.
    pub key: String,
    pub result: ReplayResult,
    pub why: Option<String>,
    pub version: Option<String>,
    pub steps: Vec<ReplayedStep>,
    pub tables: Vec<ReplayedTable>,
}

#[derive(Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ReplayResult {
    AsPredicted,
    Differs,
    #[default]
    NotReplayed,
}

#[derive(Debug, Serialize)]
pub(crate) struct ReplayedStep {
    pub number: usize,
    pub run: Option<String>,
    /// `None` for a step that the model plays.
    pub sql: Option<String>,
    pub result: String,
    /// Whether an earlier step has sent the statement.
    #[serde(skip)]
    pub goes_on: bool,
}

#[derive(Debug, Serialize)]
pub(crate) struct ReplayedTable {
    pub name: String,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<Option<String>>>,
}
