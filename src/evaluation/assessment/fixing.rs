//! Batches of fixes on an assessment; `rules::trial` plans and judges them.

use super::Assessment;
use crate::collect::CollectVec;
use crate::evaluation::rules::batch::{Analysis, apply_all, distinct_edits};
use crate::evaluation::rules::{Finding, FindingSummaries, FindingSummary, decided_risk};
use crate::model::brief::{Brief, Date, Edit};

pub use crate::evaluation::rules::batch::{Made, Which};
use crate::model::system::System;

impl Analysis for Assessment {
    fn analyse(brief: Brief, today: Option<Date>) -> Self {
        super::of_own(brief, today)
    }

    fn brief(&self) -> &Brief {
        Assessment::brief(self)
    }

    fn system(&self) -> System<'_> {
        Assessment::system(self)
    }

    fn summaries(&self) -> &FindingSummaries {
        &self.keys
    }

    fn findings(&self, summaries: &[&FindingSummary]) -> Vec<Finding> {
        self.in_full(summaries)
    }
}

/// Results of a brief before and after its fixes, and the fixes.
#[derive(Debug)]
pub struct Fixed {
    pub before: Assessment,
    pub after: Assessment,
    pub made: Vec<Made>,
}

/// Edits that remove the source notes of the values that `edits` replace.
pub fn notes_replaced(brief: &Brief, edits: &[Edit]) -> Vec<Edit> {
    let noted = edits.iter().map(Edit::path).filter(|path| brief.notes.contains_key(*path));
    noted.map(|path| Edit::unset(format!("notes.\"{path}\""))).collect_vec()
}

impl Fixed {
    /// The edits of all fixes, in order.
    pub fn edits(&self) -> Vec<Edit> {
        self.made.iter().flat_map(|made| distinct_edits(made.fixes.iter().flat_map(|(.., edits)| edits))).collect_vec()
    }
}

/// Applies every selected fix that works.
pub fn fixed(before: Assessment, which: Which<'_>, today: Option<Date>) -> Fixed {
    let mut after = before.clone();
    let made = apply_all(&mut after, which, today);
    Fixed { before, after, made }
}

/// The rules whose first open finding without a decision still has a fix with edits.
pub fn left(known: &Assessment) -> Vec<&'static str> {
    let keys =
        known.keys.open.iter().filter(|key| decided_risk(known.brief(), key.rule, &key.at).is_none()).collect_vec();
    let first = keys.chunk_by(|a, b| a.rule == b.rule).map(|keys| keys[0]);
    let mut rules: Vec<&'static str> = known
        .in_full(&first.collect_vec())
        .iter()
        .filter(|f| f.fixes.iter().any(|x| !x.edits.is_empty()))
        .map(|f| f.rule.id)
        .collect_vec();
    rules.dedup();
    rules
}
