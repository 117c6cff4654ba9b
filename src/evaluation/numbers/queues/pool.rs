//! The servers of a service and their queues.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::queueing::{MAX_SERVERS, Mmc, mmc};
use crate::formulas::{OutOfDomain, Result};

/// The servers of a service.
pub(in crate::evaluation::numbers) struct Pool {
    /// Peak arrivals per second.
    pub arrivals: f64,
    /// Mean service time, ms.
    pub service: f64,
    /// Servers: capacity times service time.
    pub servers: u32,
    /// The queues among which the load is divided at random.
    pub queues: u32,
    /// The steady state of one queue.
    pub queue: Result<Mmc>,
}

/// The queues of a service with so many servers. A balancer that looks at the load or takes turns keeps the queues of the
/// instances level, so that they are nearly one.
pub(crate) fn separate_queues(s: &ServiceView<'_>, servers: u32, t: &mut Provenance) -> u32 {
    let replicas = s.active_instances().unwrap_or(1).min(servers.into());
    // Consumers take their messages from one queue, unless partitions divide it.
    let shares_queue = s.stated().balancing().is_none() && s.only_consumes() && s.most_readers().is_none();
    if replicas < 2 || shares_queue || !matches!(t.take(s.balancing()), Some(Balancing::Random | Balancing::Hash)) {
        return 1;
    }
    t.take(s.replicas());
    replicas as u32
}

/// The steady state of one of some equal queues. Its servers are whole, and keep their utilisation.
pub(crate) fn one_queue(arrivals: f64, service_ms: f64, servers: u32, queues: u32) -> Result<Mmc> {
    let each = (f64::from(servers) / f64::from(queues)).round().max(1.0);
    mmc(arrivals * each / f64::from(servers), service_ms, each as u32)
}

/// The pool of a service: None without capacity, service time or load.
pub(in crate::evaluation::numbers) fn pool(s: &ServiceView<'_>, t: &mut Provenance) -> Option<Pool> {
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
    let (servers, queues) = (servers as u32, separate_queues(s, servers as u32, t));
    let queue = if service > 0.0 {
        one_queue(arrivals, service, servers, queues)
    } else {
        Err(OutOfDomain::new("the mean service time", service, "more than 0"))
    };
    Some(Pool { arrivals, service, servers, queues, queue })
}
