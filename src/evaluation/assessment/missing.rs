//! The answers that a brief still lacks, and the proposals that questions offer.

use super::Assessment;
use crate::collect::CollectVec;
use crate::evaluation::questions::{self, Known};
use crate::evaluation::rules::{Severity, UNSTATED};
use crate::model::brief::{Brief, Edit};

/// The fields of open points, the worst first, that have a say in the choice of questions.
const AWAITED: usize = 64;

impl Assessment {
    /// The context in which the conditions of questions are evaluated.
    pub(crate) fn known<'a>(&'a self, brief: &'a Brief, figure: questions::facts::FigureOf<'a>) -> Known<'a> {
        Known { brief, figure, errors: Some(self.keys.count(Severity::Error)), missing: Some(self) }
    }

    /// The required fields without an answer, calculated on first use.
    pub(crate) fn required_answers(&self) -> &[String] {
        self.required.get_or_init(|| self.unanswered().0)
    }

    /// Those, and the table or field of each other gap that fails `check`.
    pub(crate) fn review_gaps(&self) -> Vec<String> {
        let gaps = self.keys.open.iter().filter(|key| key.rule.reports_missing() && key.severity == Severity::Error);
        let place = |key: &crate::evaluation::rules::FindingSummary| match key.rule.id {
            "CHA-01" => Some("experiment".to_owned()),
            "OBS-03" => Some("metric".to_owned()),
            "SLO-01" => Some(key.at.first()?.to_string() + ".objective"),
            _ => None,
        };
        self.required_answers()
            .iter()
            .cloned()
            .chain(gaps.filter_map(place))
            .collect::<indexmap::IndexSet<_>>()
            .into_iter()
            .collect_vec()
    }

    /// The fields without an answer: the required ones that are not waived, and the optional ones.
    fn unanswered(&self) -> (Vec<String>, Vec<String>) {
        let awaited = self.keys.open.iter().flat_map(|key| key.waits_for.iter().copied()).collect();
        let (mut required, optional) = crate::evaluation::rules::required::unanswered(&self.system(), &awaited);
        let waived = self.keys.waived.iter().filter(|(key, _)| key.rule.id == UNSTATED);
        let waived = waived.filter_map(|(key, _)| key.at.first()).collect_vec();
        required.retain(|path| !waived.iter().any(|at| at.reads(path)));
        (required, optional)
    }
}

impl questions::Missing for Assessment {
    fn missing(&self) -> Vec<String> {
        self.required_answers().to_vec()
    }

    fn optional(&self) -> Vec<String> {
        self.unanswered().1
    }

    fn gaps(&self) -> Vec<&'static str> {
        let required = |key: &&crate::evaluation::rules::FindingSummary| {
            key.rule.reports_missing() && key.severity == Severity::Error
        };
        self.keys.open.iter().filter(required).map(|key| key.rule.id).filter(|id| *id != UNSTATED).collect_vec()
    }

    fn awaited(&self) -> Vec<String> {
        self.keys.open.iter().flat_map(|key| key.waits_for.iter()).take(AWAITED).map(ToString::to_string).collect_vec()
    }

    fn for_promises(&self) -> Vec<Vec<String>> {
        let open =
            self.promises().all().iter().filter(|promise| promise.state == crate::evaluation::promises::State::Open);
        open.take(AWAITED).map(|promise| promise.waits_for.iter().map(ToString::to_string).collect_vec()).collect_vec()
    }

    fn fixes(&self, rule: &str) -> Vec<Edit> {
        let keys = self.keys.open.iter().filter(|key| key.rule.id == rule).collect_vec();
        let first =
            |finding: crate::evaluation::rules::Finding| finding.fixes.into_iter().find(|fix| !fix.edits.is_empty());
        self.in_full(&keys).into_iter().filter_map(first).flat_map(|fix| fix.edits).collect_vec()
    }

    fn rollout(&self, brief: &Brief) -> (Vec<Edit>, String) {
        match crate::evaluation::plan::rollout::rollout(brief, None) {
            Ok(found) if !found.replaced.is_empty() => {
                let phases = crate::text::join(&found.replaced, "and");
                (
                    Vec::new(),
                    format!(
                        "Not written, because it replaces your {phases}. `dsbench plan --rollout --apply` keeps a copy."
                    ),
                )
            }
            Ok(found) => {
                let all = format!("{}.", crate::text::count(found.summary.phases.len(), "phase"));
                let words: Vec<String> = std::iter::once(all)
                    .chain(found.at_risk)
                    .chain(found.summary.sentences().into_iter().map(crate::text::Phrase::into_string))
                    .take(2)
                    .chain(found.notes)
                    .collect_vec();
                (found.edits, words.join(" "))
            }
            Err(why) => (Vec::new(), why.message),
        }
    }

    fn settings(&self, brief: &Brief, dataset: Option<&str>) -> (Vec<Edit>, String) {
        use crate::evaluation::plan::{calls::calls, shard_keys::shard_keys};
        match if dataset.is_some() { shard_keys(brief, dataset) } else { calls(brief, None) } {
            Ok(sheet) => (
                sheet.choices.into_iter().next().unwrap_or_default(),
                sheet.notes.into_iter().next().unwrap_or_default(),
            ),
            Err(why) => (Vec::new(), format!("{why}; {}", why.hint)),
        }
    }

    fn designs(&self, brief: &Brief, dataset: &str) -> (Vec<String>, Option<String>) {
        let words = |one: &crate::evaluation::plan::Candidate| format!("{}: {}.", one.description, one.in_numbers());
        match &*self.plan(brief, dataset) {
            Ok(plan) => (
                plan.designs.iter().map(words).collect_vec(),
                plan.notes.first().filter(|_| plan.designs.iter().all(|own| own.adds_site)).cloned(),
            ),
            Err(why) => (Vec::new(), Some(format!("{}.", crate::text::capital(&why.message)))),
        }
    }

    fn design(&self, brief: &Brief, dataset: &str, number: usize) -> Option<Vec<Edit>> {
        (*self.plan(brief, dataset)).as_ref().ok()?.edits(brief, number).ok()
    }
}
