//! The result of `dsbench fix --rule`, without writing it.

use crate::brief::{Date, Edit, apply, misfits};
use crate::numbers::Figure;
use crate::rules::{Finding, Fix, new_errors};
use crate::session::facts::{self, Facts};
use crate::session::fixing::{self, Which};

pub(super) struct Plan {
    pub edits: Vec<Edit>,
    /// The numbers after the edits.
    pub after: Vec<Figure>,
}

impl Plan {
    /// For the rule of a finding.
    pub fn of(facts: &Facts, finding: &Finding, today: Date) -> Self {
        Self::at_once(facts, finding, today).unwrap_or_else(|| {
            let fixed = fixing::fixed(facts.clone(), Which::Rule(finding.rule.id), Some(today));
            Self { edits: fixed.edits(), after: fixed.after.figures }
        })
    }

    /// The first fix, if it settles the only finding of its rule: `fixed` would take five times as long to describe it.
    fn at_once(facts: &Facts, finding: &Finding, today: Date) -> Option<Self> {
        let left = |facts: &Facts| facts.keys.open.iter().filter(|k| k.rule == finding.rule).count();
        let edits = &finding.fixes.iter().find(|fix| !fix.edits.is_empty()).filter(|_| left(facts) == 1)?.edits;
        let mut brief = facts.brief().clone();
        let fits = apply(&mut brief, edits).is_ok() && misfits(&brief, edits).is_empty();
        let after = fits.then(|| facts::of_own(brief, Some(today)))?;
        let settled = left(&after) == 0 && new_errors(&facts.keys, &after.keys, finding.rule, edits).is_empty();
        settled.then(|| Self { edits: edits.clone(), after: after.figures })
    }

    pub fn makes(&self, fix: &Fix) -> bool {
        !fix.edits.is_empty() && fix.edits.iter().all(|edit| self.edits.contains(edit))
    }
}
