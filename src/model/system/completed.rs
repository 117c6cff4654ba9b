//! The values that stand in for those which a brief does not state, for tables, rules and the simulation alike.
//!
//! A result that another ordinary value would change names the field, as a condition or as a question. The defaults in the
//! table of fields only suggest an answer, and let a rule ask for one.

use super::facts::{CacheView, CallView, ServiceView, WorkloadView};
use crate::model::brief::{Fraction, RetryOn};

impl CallView<'_> {
    /// Its attempts one after the other, without those of proxies. It makes one, unless the brief says that it retries.
    pub(crate) fn attempts_made(&self) -> u32 {
        if self.retries() { self.retry().attempts } else { 1 }
    }

    /// Whether it sends a request again after its timeout. A call that retries does, unless `retry_on` leaves that out.
    pub(crate) fn retries_timeouts(&self) -> bool {
        let has_attempts = self.attempts_made() * self.retry().behind > 1;
        has_attempts && self.raw.retry_on.as_ref().is_none_or(|on| on.contains(&RetryOn::Timeout))
    }

    /// Whether its time adds to that of the other calls of its caller. Calls overlap unless the brief says otherwise, so
    /// that times are lower bounds.
    pub(crate) fn is_in_turn(&self) -> bool {
        self.stated_in_turn() == Some(true)
    }

    /// The same as far as the call or the steps of a flow say so.
    pub(crate) fn stated_in_turn(&self) -> Option<bool> {
        match self.raw.parallel {
            Some(parallel) => Some(!parallel),
            None if self.system().is_called_in_turn(self.at) => Some(true),
            None => None,
        }
    }

    /// The timeout of one attempt, ms. A default ends no call, because the client may have none.
    pub(crate) fn stated_timeout_ms(&self) -> Option<f64> {
        Some(self.raw.timeout.as_ref()?.value()?.get())
    }

    /// Whether the threads of its caller are counted from a time that lacks most of the wait for it.
    pub(crate) fn holds_thread_untimed(&self) -> bool {
        let (Some(caller), Some(callee)) = (self.caller(), self.callee()) else { return false };
        let is_counted = caller.busy_time().is_some()
            && caller.stated().latency().is_none()
            && self.system().threads_of(caller.id).is_some();
        self.is_awaited() && is_counted && callee.busy_time().is_none() && self.latency().p50.is_none()
    }
}

impl WorkloadView<'_> {
    /// The attempts of a client for one request.
    pub(crate) fn attempts_made(&self) -> u32 {
        self.raw.attempts.map_or(1, |attempts| u32::try_from(attempts).unwrap_or(u32::MAX))
    }
}

impl ServiceView<'_> {
    pub(crate) fn has_one_active(&self) -> bool {
        self.raw.single_active == Some(true)
    }

    /// The stated instances that share its load.
    pub(crate) fn active_instances(&self) -> Option<u64> {
        if self.has_one_active() { Some(1) } else { self.raw.replicas }
    }
}

impl CacheView<'_> {
    /// The share of its lookups that it answers: none without a stated hit ratio, so that loads are upper bounds.
    pub(crate) fn hits(&self) -> f64 {
        self.raw.hit_ratio.map_or(0.0, Fraction::get)
    }
}
