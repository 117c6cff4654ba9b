//! A promise whose calculation the author has dismissed is not checked. No dismissal keeps one.

use super::{Promise, Promises, State};
use crate::collect::CollectVec;
use crate::evaluation::numbers::sizing::{Resource, Row};
use crate::evaluation::rules::dismissed::{dismissed, is_dismissed_by_id, is_row_dismissed, rows};
use crate::evaluation::rules::{FindingSummary, Listed, PromiseKind};
use crate::model::system::{FieldRef, System};
use crate::order::Order;
use crate::text::{Detail, Phrase, phrase};

pub(super) fn findings(w: &System<'_>) -> Vec<FindingSummary> {
    dismissed(w).iter().map(FindingSummary::of).collect_vec()
}

pub(super) fn withdraw(w: &System<'_>, all: &mut [Promise], dismissed: &[FindingSummary]) {
    let rows = rows(w).filter(|row| is_row_dismissed(w, row)).collect_vec();
    // The result of a check is the statement of its author.
    for promise in all.iter_mut().filter(|promise| promise.kind != PromiseKind::Check) {
        let count = promise.findings.len();
        promise.findings.retain(|finding| dismissed.iter().all(|own| own.id() != finding.id()));
        let lost_finding = promise.findings.len() < count;
        if let Some(proven) = promise.findings.iter().find(|finding| finding.grade().is_proven()) {
            if lost_finding {
                promise.evidence = Phrase::of(Detail(proven.rule.title));
            }
        } else if lost_finding && promise.findings.is_empty()
            || w.dismisses_words(&promise.id, &promise.statement())
            || rows.iter().any(|row| promise.relies_on(w, row))
        {
            promise.withdraw();
        }
    }
}

impl Promise {
    /// Its text, its state and its evidence, whatever is dismissed.
    pub fn statement(&self) -> Phrase {
        match &self.withdrawn {
            Some((_, statement)) => statement.clone(),
            None => phrase!("{}: {} ({})", self.text, self.state.words(), self.evidence),
        }
    }

    fn withdraw(&mut self) {
        let statement = self.statement();
        self.withdrawn.get_or_insert((self.state, statement));
        self.state = State::NotChecked;
        self.evidence = phrase!("its calculation is dismissed");
        self.is_waived = false;
        self.findings.clear();
        self.waits_for.clear();
        self.conditions.clear();
    }

    fn relies_on(&self, w: &System<'_>, row: &Row) -> bool {
        let is_of_kind = match row.resource {
            Resource::Recovery => self.kind == PromiseKind::Recovery && self.at.id == row.at.id,
            Resource::DataLoss => self.kind == PromiseKind::NoLoss && self.at.id == row.at.id,
            _ => matches!(self.kind, PromiseKind::Load | PromiseKind::Objective) || self.kind.is_failure(),
        };
        // A promise that was kept beside a shortage does not depend on that row.
        is_of_kind
            && if self.state == State::Kept { is_dismissed_by_id(w, row) } else { self.evidence.names(row.name()) }
    }
}

impl Promises {
    /// Withdraws the promises to tolerate these failures, unless a finding breaks them.
    pub fn withdraw_failures(&mut self, failures: &[FieldRef]) {
        for promise in &mut self.0 {
            if failures.contains(&promise.at) && promise.findings.iter().all(|finding| !finding.grade().is_proven()) {
                promise.withdraw();
            }
        }
        self.0.order_by_key(|promise| promise.state);
    }
}
