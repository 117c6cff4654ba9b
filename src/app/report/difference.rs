//! The effect of a change to a brief: changed numbers, new findings and resolved findings.

use serde::Serialize;

use crate::collect::CollectVec;
use crate::evaluation::assessment::difference::Delta;
use crate::evaluation::assessment::rows::{Found, Severity};

/// The keys `numbers` and `findings`, to be flattened into a report.
#[derive(Serialize)]
pub(crate) struct Difference {
    pub numbers: Vec<NumberChange>,
    pub findings: FindingChanges,
}

#[derive(Serialize)]
pub(crate) struct NumberChange {
    key: String,
    id: String,
    entity: String,
    name: String,
    before: Option<String>,
    after: Option<String>,
    improved: Option<bool>,
}

#[derive(Serialize)]
pub(crate) struct FindingChanges {
    appear: Vec<ChangedFinding>,
    go: Vec<ChangedFinding>,
}

#[derive(Serialize)]
struct ChangedFinding {
    key: String,
    rule: String,
    severity: &'static str,
    title: String,
    text: String,
}

impl Difference {
    pub fn new(difference: &crate::evaluation::assessment::difference::Difference) -> Self {
        Self {
            numbers: difference.numbers.iter().map(NumberChange::new).collect_vec(),
            findings: FindingChanges {
                appear: difference.appear.iter().map(ChangedFinding::new).collect_vec(),
                go: difference.go.iter().map(ChangedFinding::new).collect_vec(),
            },
        }
    }
}

impl NumberChange {
    fn new(delta: &Delta) -> Self {
        let non_empty = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        Self {
            key: delta.key.clone(),
            id: delta.id.clone(),
            entity: delta.place.clone(),
            name: delta.name.clone(),
            before: non_empty(&delta.before),
            after: non_empty(&delta.after),
            improved: delta.improved,
        }
    }
}

impl ChangedFinding {
    fn new(finding: &Found) -> Self {
        Self {
            key: finding.key.clone(),
            rule: finding.rule.clone(),
            severity: match finding.severity {
                Severity::Error => "error",
                Severity::Warn => "warn",
                Severity::Info => "info",
            },
            title: finding.title.clone(),
            text: finding.text.clone(),
        }
    }
}
