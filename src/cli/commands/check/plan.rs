//! The result of `dsbench fix --rule`, without writing it.

use crate::evaluation::assessment::Assessment;
use crate::evaluation::assessment::fixing::{self, Which};
use crate::evaluation::numbers::Figure;
use crate::evaluation::rules::{Finding, Fix};
use crate::model::brief::{Date, Edit};

pub(super) struct Plan {
    pub edits: Vec<Edit>,
    /// The numbers after the edits.
    pub after: Vec<Figure>,
}

impl Plan {
    /// For the rule of a finding.
    pub fn for_rule(facts: &Assessment, finding: &Finding, today: Date) -> Self {
        let fixed = fixing::fixed(facts.clone(), Which::Rule(finding.rule.id), Some(today));
        Self { edits: fixed.edits(), after: fixed.after.figures }
    }

    pub fn makes(&self, fix: &Fix) -> bool {
        !fix.edits.is_empty() && fix.edits.iter().all(|edit| self.edits.contains(edit))
    }
}
