//! "Change the brief and judge again", for fixes, sweeps, options and plans alike.

use std::cell::OnceCell;

use crate::evaluation::numbers::{Figure, derive_in, derive_known};
use crate::evaluation::rules::keys::{errors_and, in_full, keys, of_design};
use crate::evaluation::rules::{Finding, FindingSummaries, FindingSummary, Report, Rule, Severity, check, moved};
use crate::model::brief::{Brief, Date, Edit, Problem, with_edits};
use crate::model::system::System;
use crate::model::system::resolved::Simulates;

/// How a variant is judged. Two results are comparable only under the same method.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Method {
    today: Option<Date>,
    simulates: Simulates,
    uses_samples: bool,
    sharing: u64,
}

impl Method {
    pub(crate) fn new(today: Option<Date>, simulates: Simulates) -> Self {
        Self { today, simulates, uses_samples: false, sharing: 1 }
    }

    /// For one of some variants that together simulate only as much as one brief.
    pub(crate) fn among(self, variants: usize) -> Self {
        Self { sharing: variants.max(1) as u64, ..self }
    }

    /// Adds the sampled numbers that are cached. A document does without them, so that its bytes depend only on the brief.
    pub(crate) fn with_samples(self) -> Self {
        Self { uses_samples: true, ..self }
    }
}

/// Applies edits to a copy of a brief, and returns what `read` takes from its results.
pub(crate) fn try_change<T>(
    brief: &Brief,
    edits: &[Edit],
    method: Method,
    read: impl FnOnce(Judged<'_>) -> T,
) -> Result<T, Vec<Problem>> {
    let changed = with_edits(brief, edits)?;
    Ok(read(Judged::new(&changed, method)))
}

/// The results of a variant. Each is calculated on first use, because a search tries hundreds and reads little of each.
pub(crate) struct Judged<'a> {
    pub system: System<'a>,
    method: Method,
    figures: OnceCell<Vec<Figure>>,
    findings: OnceCell<FindingSummaries>,
}

impl<'a> Judged<'a> {
    /// The brief as it is, to compare its variants with.
    pub(crate) fn new(brief: &'a Brief, method: Method) -> Self {
        let mut system = System::new(brief).simulating(method.simulates);
        system.sharing = method.sharing;
        system.is_variant = true;
        Self { system, method, figures: OnceCell::new(), findings: OnceCell::new() }
    }

    pub(crate) fn figures(&self) -> &[Figure] {
        self.figures.get_or_init(|| self.derive())
    }

    pub(crate) fn into_figures(mut self) -> Vec<Figure> {
        self.figures.take().unwrap_or_else(|| self.derive())
    }

    fn derive(&self) -> Vec<Figure> {
        if self.method.uses_samples { derive_known(&self.system) } else { derive_in(&self.system) }
    }

    pub(crate) fn findings(&self) -> &FindingSummaries {
        self.findings.get_or_init(|| keys(&self.system, self.figures(), self.method.today))
    }

    /// The findings without the gaps of the review, which take less time than all findings.
    pub(crate) fn of_design(&self) -> FindingSummaries {
        of_design(&self.system, self.figures(), self.method.today)
    }

    /// The errors and the findings of one rule, which take less time than all findings.
    pub(super) fn errors_and(&self, rule: &Rule, with_promises: bool) -> FindingSummaries {
        errors_and(rule, with_promises, &self.system, self.figures(), self.method.today)
    }

    /// The warnings and errors that the change causes.
    pub(crate) fn new_problems<'k>(&'k self, before: &'k FindingSummaries) -> impl Iterator<Item = &'k FindingSummary> {
        let (appear, _) = moved(before, self.findings());
        appear.into_iter().filter(|key| key.severity >= Severity::Warn && !key.rule.reports_missing())
    }

    /// One finding with its text.
    pub(crate) fn in_full(&self, key: &FindingSummary) -> Option<Finding> {
        in_full(&self.system, self.figures(), self.method.today, self.findings(), &[key]).pop()
    }

    /// All findings with their texts.
    pub(crate) fn report(&self) -> Report {
        check(&self.system, self.figures(), self.method.today)
    }
}
