//! The choices of a session that the file cannot show, so that another answer can take one back.

use std::collections::BTreeMap;

/// The answers of a session, by step key.
#[derive(Debug, Clone, Default)]
pub struct Walk {
    records: BTreeMap<String, Record>,
}

/// The last answer to a step: what was chosen and what it changed.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Record {
    pub labels: Vec<String>,
    pub done: Vec<Done>,
    /// Entities that the answer renamed first: path and new id.
    pub renames: Vec<(String, String)>,
}

/// One path that an answer changed, with its value before and after.
#[derive(Debug, Clone, PartialEq)]
pub struct Done {
    pub path: String,
    pub before: Option<crate::model::brief::Value>,
    pub after: Option<crate::model::brief::Value>,
}

impl Walk {
    pub fn remember(&mut self, key: &str, record: Record) {
        self.records.insert(key.to_string(), record);
    }

    pub fn get(&self, key: &str) -> Option<&Record> {
        self.records.get(key)
    }
}
