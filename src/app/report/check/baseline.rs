//! The baseline: known findings by file and key, so that a pipeline fails only on new ones.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::CheckedBrief;
use crate::collect::CollectVec;
use crate::evaluation::rules::FindingSummary;

const SCHEMA: &str = "dsbench/baseline/1";

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Baseline {
    schema: String,
    findings: BTreeMap<String, Vec<String>>,
}

impl Baseline {
    pub fn new(briefs: &[CheckedBrief<'_>]) -> Self {
        let mut findings = BTreeMap::new();
        for brief in briefs {
            let mut keys: Vec<String> = brief.facts.keys.open.iter().map(FindingSummary::text).collect_vec();
            keys.sort();
            findings.insert(brief.name.to_owned(), keys);
        }
        Self { schema: SCHEMA.to_owned(), findings }
    }

    /// The baseline of findings that belong to no single file.
    pub fn of_keys(name: &str, keys: impl Iterator<Item = String>) -> Self {
        let mut keys: Vec<String> = keys.collect_vec();
        keys.sort();
        Self { schema: SCHEMA.to_owned(), findings: BTreeMap::from([(name.to_owned(), keys)]) }
    }

    pub fn parse(text: &str) -> Result<Self, BaselineError> {
        let baseline: Self = serde_json::from_str(text)?;
        if baseline.schema == SCHEMA { Ok(baseline) } else { Err(BaselineError::Schema { found: baseline.schema }) }
    }

    pub fn contains(&self, file: &str, key: &str) -> bool {
        self.findings.get(file).is_some_and(|keys| keys.iter().any(|k| k == key))
    }
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum BaselineError {
    #[error("not a baseline: {0}")]
    Syntax(#[from] serde_json::Error),
    #[error("found schema \"{found}\", expected \"{SCHEMA}\"")]
    Schema { found: String },
}
