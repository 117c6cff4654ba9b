//! The peak arrivals and the utilisation of a service.

use crate::numbers::prelude::*;
use crate::system::memo::Utilisation;

/// Peak utilisation of a service with its origin: stated, else load over capacity, else the default.
pub(crate) fn utilisation(s: &ServiceView<'_>, t: &mut Provenance) -> Option<(f64, Origin)> {
    let busy = busy_of(s)?;
    t.extend(&busy.inputs);
    busy.peak
}

/// Peak arrivals of a service, with the workloads they come from.
pub(crate) fn arrivals(s: &ServiceView<'_>, t: &mut Provenance) -> Option<f64> {
    let busy = busy_of(s)?;
    t.extend(&busy.sources);
    busy.arrivals
}

/// The utilisation of a service, with its inputs kept separately.
pub(in crate::numbers) fn busy_of<'a>(s: &ServiceView<'a>) -> Option<&'a Utilisation> {
    let place = *s.system().graph.index.get(s.id)?;
    s.system().memo.utilisation.get_or_init(|| s.system().services().map(|s| busy(&s)).collect()).get(place)
}

fn busy(s: &ServiceView<'_>) -> Utilisation {
    let mut found = Utilisation { arrivals: s.load_peak(), ..Utilisation::default() };
    let place = s.system().graph.index.get(s.id).filter(|_| found.arrivals.is_some());
    for (x, reach) in s.system().workloads().zip(&s.system().graph.reach) {
        if place.is_some_and(|v| reach.services[*v]) {
            found.sources.take(x.rate_peak());
        }
    }
    if s.stated().util_peak().is_none()
        && let (Some(capacity), Some(load)) = (*s.stated().capacity(), found.arrivals)
        && capacity.get() > 0.0
    {
        found.inputs.take(s.capacity());
        found.inputs.extend(&found.sources);
        found.peak = Some((load / capacity.get(), Origin::Derived));
    } else {
        let known = s.util_peak();
        let origin = known.origin;
        found.peak = found.inputs.take(known.map(Fraction::base)).map(|u| (u.get(), origin));
    }
    found
}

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
        s.load_peak().filter(|_| capacity > 0.0 && reaching().all(|(x, _)| x.stated().rate_peak().is_some()))?;
    t.take(s.util_peak());
    t.take(s.capacity());
    for (x, _) in reaching() {
        t.take(x.rate_peak());
    }
    Some(UtilisationCheck { stated, arrivals, capacity })
}

/// The services by their utilisation at the peak, the highest first.
pub(crate) fn busiest_first<'w>(w: &'w System<'w>) -> impl Iterator<Item = ServiceView<'w>> {
    let mut all: Vec<_> = w.services().map(|s| (s.util_peak().value.unwrap_or(0.0), s)).collect();
    all.sort_by(|a, b| b.0.total_cmp(&a.0));
    all.into_iter().map(|(_, s)| s)
}
