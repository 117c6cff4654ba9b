//! The servers of a service as one pool with a shared queue.

use crate::formulas::queueing::{MAX_SERVERS, Mmc, mmc};
use crate::formulas::{OutOfDomain, Result};
use crate::numbers::prelude::*;

/// The servers of a service as one pool.
pub(in crate::numbers) struct Pool {
    /// Peak arrivals per second.
    pub arrivals: f64,
    /// Mean service time, ms.
    pub service: f64,
    /// Servers: capacity times service time.
    pub servers: u32,
    /// The steady state.
    pub queue: Result<Mmc>,
}

/// The pool of a service: None without capacity, service time or load.
pub(in crate::numbers) fn pool(s: &ServiceView<'_>, t: &mut Provenance) -> Option<Pool> {
    let (capacity, service) = ((*s.stated().capacity())?, s.service_time_mean().value?.get());
    let mut arrivals = s.take_admitted(t)?;
    t.take(s.capacity());
    t.take(s.service_time_mean());
    let servers = (capacity.get() * service / 1000.0).round().max(1.0);
    if servers > f64::from(MAX_SERVERS) {
        return None;
    }
    if let Some(stated) = *s.stated().util_peak() {
        // A stated peak overrides one derived from rates.
        t.take(s.util_peak());
        arrivals = stated.get() * servers * 1000.0 / service;
    }
    let servers = servers as u32;
    let queue = if service > 0.0 {
        mmc(arrivals, service, servers)
    } else {
        Err(OutOfDomain::new("the mean service time", service, "more than 0"))
    };
    Some(Pool { arrivals, service, servers, queue })
}
