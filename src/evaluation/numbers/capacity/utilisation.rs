//! A stated utilisation against the stated rates.

use crate::evaluation::numbers::prelude::*;
use crate::order::Order;

/// A stated utilisation and the stated rates to compare it with.
pub(crate) struct UtilisationCheck {
    /// As stated.
    pub stated: f64,
    /// Arrivals at the peak, per second.
    pub arrivals: f64,
    /// Capacity, per second.
    pub capacity: f64,
}

impl UtilisationCheck {
    /// The utilisation that the rates imply.
    pub fn by_rates(&self) -> f64 {
        self.arrivals / self.capacity
    }

    /// Whether the two utilisations differ by more than a tenth of the larger.
    pub fn contradicts(&self) -> bool {
        let rates = self.by_rates();
        (rates - self.stated).abs() > 0.1 * rates.max(self.stated)
    }
}

/// The stated utilisation of a service with its capacity and arrival rate. None where one of the three is not stated.
pub(crate) fn beside(s: &ServiceView<'_>, t: &mut Provenance) -> Option<UtilisationCheck> {
    let (stated, capacity) = ((*s.stated().util_peak())?.get(), (*s.stated().capacity())?.get());
    let place = *s.system().graph.index.get(s.id)?;
    let reaching = || s.system().workloads().zip(&s.system().graph.reach).filter(|(_, reach)| reach.services[place]);
    let arrivals =
        s.load().admitted.filter(|_| capacity > 0.0 && reaching().all(|(x, _)| x.stated().rate_peak().is_some()))?;
    t.take(s.util_peak());
    t.take(s.capacity());
    for (x, _) in reaching() {
        t.take(x.rate_peak());
    }
    Some(UtilisationCheck { stated, arrivals, capacity })
}

/// The services by their utilisation at the peak, the highest first.
pub(crate) fn busiest_first<'w>(w: &'w System<'w>) -> impl Iterator<Item = ServiceView<'w>> {
    let mut all = w.services().map(|s| (s.util_peak().value.unwrap_or(0.0), s)).collect_vec();
    all.order_by(|a, b| b.0.total_cmp(&a.0));
    all.into_iter().map(|(_, s)| s)
}
