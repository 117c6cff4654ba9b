//! The attempts of a call, defined once for numbers, rules, models and diagrams.

use super::fact::{FieldRef, Origin};
use super::facts::CallView;
use super::product_defaults::Running;
use super::provenance::Provenance;
use super::unanswered::Unanswered;
use crate::model::brief::record::Defaults;
use crate::model::brief::units::Quantity;
use crate::model::brief::{Call, Hedge, Id, Or, RetryBudget, RetryBudgetKind, RetryOn};

/// The attempts of a call.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Retry {
    /// Attempts one after the other, the first included; 1 where attempts are not applicable.
    pub attempts: u32,
    /// Requests per call when all fail: the attempts, their hedged requests, and the retries of proxies.
    pub requests: u32,
    /// Requests for each attempt while a hedging budget holds.
    pub hedged: f64,
    /// Retries that a retry budget allows for each first attempt; None without a budget.
    pub budget: Option<f64>,
    /// Attempts that proxies, such as a mesh, make for each request of the caller.
    pub behind: u32,
}

impl Retry {
    pub(super) fn new(id: Id, call: &Call, running: Option<&Running>, unanswered: &Unanswered) -> Self {
        let skipped =
            |field| unanswered.origin(&FieldRef::entity("call", &id).field(field)) == Some(Origin::NotApplicable);
        let attempts = match call.attempts {
            None if skipped("attempts") => 1,
            attempts => attempts.or(*Defaults::<Call>::attempts()).unwrap_or(1).max(1),
        };
        // Only a stated number of peers limits the attempts.
        let attempts = attempts.min(call.peers.unwrap_or(attempts).max(1));
        let hedges = call.hedge.as_ref().map_or(0, |h| h.max.or(*Defaults::<Hedge>::max()).unwrap_or(1));
        let share = call.hedge.as_ref().and_then(|h| match h.budget {
            Some(Or::A(share)) => Some(share.get()),
            _ => None,
        });
        let hedged = 1.0 + share.map_or(hedges as f64, |share| share.min(hedges as f64));
        let behind = running.map_or(1, |r| r.behind(&id));
        let small = |n: u64| u32::try_from(n).unwrap_or(u32::MAX);
        let requests = attempts.saturating_mul(1 + hedges).saturating_mul(behind.into());
        Self { attempts: small(attempts), requests: small(requests), hedged, budget: budget(call), behind }
    }

    /// Whether a budget limits its retries or its hedged requests.
    pub fn is_limited(&self) -> bool {
        self.budget.is_some() || self.within_budget() < f64::from(self.requests)
    }

    /// Requests per call when all fail and its budgets hold. The budgets do not limit proxies.
    pub fn within_budget(&self) -> f64 {
        let requests = f64::from(self.attempts) * f64::from(self.behind) * self.hedged;
        self.budget.map_or(requests, |b| requests.min((1.0 + b) * f64::from(self.behind)))
    }
}

/// A token bucket allows no more than its refill in the long run; the refill is the fraction.
fn budget(call: &Call) -> Option<f64> {
    // Ten retries in flight are negligible at full load.
    if call.max_retries.is_some_and(|most| most <= 10) {
        return Some(0.0);
    }
    let budget = call.retry_budget.as_ref().filter(|b| b.kind.is_some_and(|k| k != RetryBudgetKind::None))?;
    budget.fraction.or(*Defaults::<RetryBudget>::fraction()).map(Quantity::get)
}

impl CallView<'_> {
    pub fn retry(&self) -> Retry {
        Retry::new(*self.id, self.raw, self.system().running.as_deref(), &self.system().unanswered)
    }

    /// Whether the brief states that it retries; default attempts alone are a missing answer.
    pub fn retries(&self) -> bool {
        let c = self.raw;
        // A stated retry condition or backoff implies retries.
        let configured = c.attempts.is_some() || c.retry_on.is_some() || c.backoff.is_some();
        configured && self.retry().attempts > 1
    }

    /// Whether it may send a request again that was executed already.
    pub fn repeats_requests(&self) -> bool {
        let unsure = |on: &RetryOn| matches!(on, RetryOn::Timeout | RetryOn::UnavailableAfterSend);
        self.retry().attempts > 1 && self.raw.retry_on.as_ref().is_none_or(|on| on.iter().any(unsure))
    }

    /// Like [`Self::retry`], and records the inputs.
    pub fn take_retry(&self, t: &mut Provenance) -> Retry {
        t.take(self.attempts());
        if self.raw.peers.is_some() {
            t.take(self.peers());
        }
        if self.raw.hedge.is_some() {
            t.take(self.hedge_max());
        }
        if self.retry().behind > 1 {
            t.take(self.via());
        }
        self.retry()
    }

    /// The sequential attempts, without hedged requests; records the inputs.
    pub fn take_attempts(&self, t: &mut Provenance) -> u32 {
        t.take(self.attempts());
        if self.raw.peers.is_some() {
            t.take(self.peers());
        }
        self.retry().attempts
    }

    /// Notes the inputs of its retry budget.
    pub fn take_budget(&self, t: &mut Provenance) {
        if self.raw.max_retries.is_some() {
            t.take(self.max_retries());
        }
        let kind = t.take(self.retry_budget_kind());
        if !matches!(kind, None | Some(RetryBudgetKind::None)) {
            t.take(self.retry_budget_fraction());
        }
        if kind == Some(RetryBudgetKind::Ratio) && self.retry_budget_min_rate().stated() {
            t.take(self.retry_budget_min_rate());
            t.mention(self.clients());
        }
    }
}
