//! The promises of a brief, each with its state and its evidence: the one verdict that every output shows.
//!
//! A promise is kept only if named evidence shows it from stated values. The absence of a finding keeps none, and neither
//! does a default that another plausible value would overturn. `reference/verdict.md` lists the evidence for each kind.

mod caches;
mod checks;
mod conditions;
mod consistency;
mod data;
mod dismissed;
mod effects;
mod failures;
mod flows;
mod invariants;
mod judge;
mod moves;
mod objectives;
mod peak;
mod recovery;
mod rto;
mod staleness;
mod stores;
mod tally;

pub(crate) use failures::tolerated_event;
pub(crate) use tally::Tally;

use crate::evaluation::model_check::claims::{Checked, bounded};
use crate::evaluation::numbers::Figure;
use crate::evaluation::rules::{FindingSummaries, FindingSummary, Judged, PromiseKind, Report};
use crate::model::system::{FieldRef, System};
use crate::order::Order;
use crate::text::{Phrase, phrase};
use judge::Judge;

use crate::collect::CollectVec;

/// The state of a promise, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum State {
    /// A finding proves the opposite.
    Broken,
    /// It depends on an answer, or its evidence leaves out a part.
    Open,
    /// No method covers this design.
    NotChecked,
    /// Named evidence shows it.
    Kept,
}

impl State {
    pub(crate) fn words(self) -> &'static str {
        match self {
            Self::Broken => "broken",
            Self::Open => "open",
            Self::NotChecked => "not checked",
            Self::Kept => "kept",
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Promise {
    /// Its kind and its entity: `no-loss/dataset.orders`.
    pub id: String,
    /// The first part of its id.
    pub slug: &'static str,
    pub kind: PromiseKind,
    pub at: FieldRef,
    /// As a sentence without a full stop: "orders loses no acknowledged write".
    pub text: Phrase,
    pub state: State,
    /// The reason for its state: the evidence, the harm, the answer to give, or the method that is missing.
    pub evidence: Phrase,
    /// The findings that break it or leave it open.
    pub findings: Vec<FindingSummary>,
    /// The fields that an open promise waits for.
    pub waits_for: Vec<FieldRef>,
    /// The conditions under which it then holds, where they are known: "a restore takes at most 1h".
    pub conditions: Vec<Phrase>,
    /// Whether waivers accept all findings that break it.
    pub is_waived: bool,
    /// Its earlier state and statement, if its calculation is dismissed.
    pub withdrawn: Option<(State, Phrase)>,
}

impl Promise {
    /// The evidence, and for a broken promise the rule that reports it.
    pub fn reason(&self) -> Phrase {
        match self.findings.first().filter(|_| self.state == State::Broken) {
            Some(first) => {
                phrase!("{} ({}{})", self.evidence, first.rule.id, if self.is_waived { ", waived" } else { "" })
            }
            None => self.evidence.clone(),
        }
    }
}

/// The functions that find and judge the promises of each kind, in the order of listing within a state.
const KINDS: &[fn(&mut Judge<'_>)] = &[
    moves::moves,
    checks::checks,
    flows::invariants,
    data::no_loss,
    consistency::operations,
    staleness::staleness,
    invariants::invariants,
    effects::once,
    effects::locks,
    effects::transactions,
    data::residency,
    objectives::objectives,
    peak::peak,
    rto::recovery,
    failures::failures,
];

/// All promises of a brief, the worst state first.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Promises(Vec<Promise>);

impl Promises {
    pub fn new(system: &System<'_>, figures: &[Figure], findings: &FindingSummaries, claims: &[Checked]) -> Self {
        // The dismissed findings are judged too, because their absence would keep a promise.
        let dismissed = dismissed::findings(system);
        let mut judge = Judge::new(system, figures, findings, &dismissed, claims);
        for kind in KINDS {
            kind(&mut judge);
        }
        let mut all = judge.promises;
        if system.has_dismissals() {
            dismissed::withdraw(system, &mut all, &dismissed);
        }
        all.order_by_key(|promise| promise.state);
        Self(all)
    }

    /// Like [`Self::new`], for findings in full.
    pub fn of_report(system: &System<'_>, figures: &[Figure], report: &Report) -> Self {
        let waived = report.waived.iter().map(|(finding, row)| (FindingSummary::of(finding), *row)).collect_vec();
        let findings = FindingSummaries { open: report.open.iter().map(FindingSummary::of).collect_vec(), waived };
        Self::searched(system, figures, &findings)
    }

    pub fn of_variant(judged: &Judged<'_>) -> Self {
        Self::searched(&judged.system, judged.figures(), judged.findings())
    }

    /// Like [`Self::new`], with the bounded search for its claims.
    pub fn searched(system: &System<'_>, figures: &[Figure], findings: &FindingSummaries) -> Self {
        Self::new(system, figures, findings, &bounded(system, figures).claims)
    }

    pub fn all(&self) -> &[Promise] {
        &self.0
    }

    pub fn tally(&self) -> Tally {
        Tally::new(&self.0)
    }

    /// The first promise of a kind that an entity makes.
    pub fn of(&self, kind: PromiseKind, at: &FieldRef) -> Option<&Promise> {
        self.0.iter().find(|promise| promise.kind == kind && promise.at == *at)
    }

    /// The promises that a finding breaks, or would break if it is an open point.
    pub fn broken_by<'a>(&'a self, rule: &'a str, at: &'a [FieldRef]) -> impl Iterator<Item = &'a Promise> {
        let affected = self.0.iter().take_while(|promise| promise.state <= State::Open);
        affected.filter(move |promise| promise.findings.iter().any(|finding| finding.id() == (rule, at)))
    }
}
