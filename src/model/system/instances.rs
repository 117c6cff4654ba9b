//! The instances of a service during rollouts and maintenance, and whether requests wait for them.

use super::fact::Known;
use super::facts::ServiceView;
use super::provenance::Provenance;
use crate::model::brief::{Fraction, Or};

/// A number, or a share of `all` that `round` makes whole.
fn instances(amount: Or<u64, Fraction>, all: u64, round: fn(f64) -> f64) -> u64 {
    match amount {
        Or::A(count) => count,
        // 10% of 30 is slightly more than 3 in binary fractions.
        Or::B(share) => round((share.get() * all as f64 * 1e6).round() / 1e6) as u64,
    }
}

fn stated(known: Known<Or<u64, Fraction>>, t: &mut Provenance) -> Option<Or<u64, Fraction>> {
    known.value.and_then(|_| t.take(known))
}

impl ServiceView<'_> {
    /// The instances that a rollout adds to `all`; None if that is not stated.
    pub(crate) fn surge(&self, all: u64, t: &mut Provenance) -> Option<u64> {
        Some(instances(stated(self.update_surge(), t)?, all, f64::ceil))
    }

    /// The instances of `all` that a rollout stops before a replacement is ready.
    pub(crate) fn stopped_first(&self, all: u64, t: &mut Provenance) -> Option<u64> {
        let stopped = instances(stated(self.update_unavailable(), t)?, all, f64::floor);
        // A rollout that may neither add nor stop an instance stops one.
        let stuck = stopped == 0 && self.surge(all, t) == Some(0);
        Some(if stuck { 1 } else { stopped.min(all) })
    }

    /// The instances of `all` that its disruption budget lets maintenance evict at once.
    pub(crate) fn evictable(&self, all: u64, t: &mut Provenance) -> Option<u64> {
        let most = stated(self.max_unavailable(), t).map(|most| instances(most, all, f64::ceil).min(all));
        let spare = stated(self.min_available(), t).map(|least| all.saturating_sub(instances(least, all, f64::ceil)));
        most.into_iter().chain(spare).min()
    }

    /// Whether it only stores data.
    pub(crate) fn stores_data(&self) -> bool {
        self.raw.datasets.as_ref().is_some_and(|all| !all.is_empty())
            && self.system().calls_from(self.id).next().is_none()
    }
}
