//! The usual time of a request: one number for each step, so that the steps of a waterfall add up to the time of a thread.
//!
//! A call takes its stated median, and a service its mean service time. Medians do not add up where a request waits for
//! several calls, so the distributions of the path give the difference.

use super::path::{Path, Site, Target, Wait};
use crate::formulas::tail::Distribution;
use crate::model::system::facts::ServiceView;
use crate::order::Order;
use crate::text::number::rounded;

/// An estimate replaces the plain arithmetic of the medians if it is longer by this share.
const NOTICEABLE: f64 = 0.05;

/// The times of one wait, ms.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct UsualWait {
    /// One call, with its round trip to another region.
    pub each_ms: f64,
    /// All calls of a request that makes any: their sum, or the slowest of them.
    pub all_ms: f64,
}

/// The times of a request at one site, ms.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct UsualTime {
    pub ms: f64,
    /// The mean wait for its steps.
    pub waits_ms: f64,
    /// The time that slow responses and round trips within the region add to that.
    pub rest_ms: f64,
}

impl UsualTime {
    /// The part of the time in which it waits for nothing.
    pub fn own_ms(self) -> f64 {
        let own = self.ms - self.waits_ms - self.rest_ms;
        // A difference of equal sums leaves a rounding error.
        if own > 1e-9 * self.ms { own } else { 0.0 }
    }
}

impl Wait {
    /// Its usual time, spread over all requests.
    pub fn mean_ms(&self) -> f64 {
        self.usual.all_ms * self.count.min(1.0)
    }
}

/// The times of the calls that every request makes.
#[derive(Default)]
struct Certain {
    /// The own work and the calls in turn, and the sum of their usual times, ms.
    sum: Distribution,
    sum_ms: f64,
    /// The slowest parallel call, the same with the rare calls of the callees, and the longest usual time, ms.
    slowest: Distribution,
    slowest_mixed: Distribution,
    slowest_ms: f64,
}

/// The time by which an estimate exceeds plain arithmetic, if that matters beside a time.
fn noticeable(more_ms: f64, beside_ms: f64) -> f64 {
    if beside_ms > 0.0 && more_ms > NOTICEABLE * beside_ms { more_ms } else { 0.0 }
}

/// The time that rare calls add to the slowest of several calls. Among many, one is likely to make them.
fn rare_ms(typical: &Distribution, mixed: &Distribution) -> f64 {
    (mixed.mean() - typical.mean()).max(0.0)
}

impl Path<'_> {
    pub(super) fn usual_site(&self, s: &ServiceView<'_>, own: &Distribution, mut waits: Vec<Wait>) -> Site {
        // The service time of a consumer is that of the whole job, with its calls.
        let service_ms = self.mean_work(s).unwrap_or(0.0);
        let (work, work_ms) = if s.is_consumer() { (&Distribution::default(), 0.0) } else { (own, service_ms) };
        // A measured time of the service is better than an estimate from the tails of its calls.
        let measured = s.latency().p50;
        let mut certain = Certain { sum: work.clone(), sum_ms: work_ms, ..Certain::default() };
        for wait in &mut waits {
            let each_ms = self.usual_ms_of_one(wait);
            let all_ms = if wait.in_turn { each_ms * wait.count.max(1.0) } else { each_ms };
            wait.usual = UsualWait { each_ms, all_ms };
            if wait.count >= 1.0 && measured.is_none() {
                self.add_certain(wait, &mut certain);
            }
        }
        let waits_ms = mean_wait(&waits);
        let plain_ms = work_ms + waits_ms;
        if let Some(median) = measured {
            let ms = plain_ms.max(service_ms).max(median);
            let time = self.reading.times(s.latency()).delayed(ms - median);
            let usual = UsualTime { ms, waits_ms, rest_ms: 0.0 };
            return Site { usual, ..Site::new(time, own.clone(), waits) };
        }

        let time = certain.sum.plus(&certain.slowest).delayed(rare_ms(&certain.slowest, &certain.slowest_mixed));
        let certain_ms = certain.sum_ms + certain.slowest_ms;
        let rest_ms = rounded(noticeable(time.estimate(0.5) - certain_ms, plain_ms), 2);
        let usual = UsualTime { ms: service_ms.max(plain_ms + rest_ms), waits_ms, rest_ms };
        let typical = time.delayed(plain_ms - certain_ms).at_least(own);
        if waits.iter().any(|wait| wait.count.fract() > 0.0 || self.typical_callee(wait).is_some()) {
            let mixed = self.combined(work, &waits).at_least(own);
            return Site { usual, typical: Some(typical), ..Site::new(mixed, own.clone(), waits) };
        }
        Site { usual, ..Site::new(typical, own.clone(), waits) }
    }

    /// Also raises the time of parallel calls to that of the slowest.
    fn add_certain(&self, wait: &mut Wait, certain: &mut Certain) {
        let count = wait.count.floor();
        let typical = self.typical_callee(wait);
        let one = typical.as_ref().unwrap_or(&wait.one);
        if wait.in_turn {
            certain.sum = certain.sum.plus(&one.repeated(count as u64));
            certain.sum_ms += count * wait.usual.each_ms;
            return;
        }
        let all = one.slowest_of(count);
        // With one mean for a single call, the two differ only by the choice of the slowest.
        let scale = if wait.one.mean() > 0.0 { one.mean() / wait.one.mean() } else { 1.0 };
        let mixed = wait.one.scaled(scale).slowest_of(count);
        if count > 1.0 {
            let slowest_ms = rounded(all.estimate(0.5) + rare_ms(&all, &mixed), 2);
            wait.usual.all_ms += noticeable(slowest_ms - wait.usual.each_ms, wait.usual.each_ms);
        }
        certain.slowest = certain.slowest.slower(&all);
        certain.slowest_mixed = certain.slowest_mixed.slower(&mixed);
        certain.slowest_ms = certain.slowest_ms.max(wait.usual.all_ms);
    }

    /// The typical time of one call, if its callee makes calls for only some requests.
    fn typical_callee(&self, wait: &Wait) -> Option<Distribution> {
        let Target::Call { call, site: Some(site) } = wait.target else { return None };
        let time = self.site(site).typical.as_ref()?.delayed(wait.trip_ms);
        Some(time.capped(self.w.call_at(call)?.stated_timeout_ms().unwrap_or(f64::INFINITY)))
    }

    fn usual_ms_of_one(&self, wait: &Wait) -> f64 {
        let trip_ms = if wait.is_remote { wait.trip_ms } else { 0.0 };
        let Target::Call { call, site } = wait.target else { return trip_ms };
        let Some(call) = self.w.call_at(call) else { return trip_ms };
        let timeout = call.stated_timeout_ms().unwrap_or(f64::INFINITY);
        let of_callee = site.map_or(0.0, |site| self.site(site).usual.ms);
        let stated = call.latency().usual_ms(timeout).unwrap_or(0.0);
        (of_callee.max(stated) + trip_ms).min(timeout)
    }
}

/// The mean time for which a request waits: for the calls in turn, and then for the slowest other one that it makes.
fn mean_wait(waits: &[Wait]) -> f64 {
    let mut ms = 0.0;
    let mut parallel = Vec::new();
    for wait in waits {
        if wait.in_turn {
            ms += wait.mean_ms();
        } else {
            parallel.push(wait);
        }
    }
    parallel.order_by(|a, b| b.usual.all_ms.total_cmp(&a.usual.all_ms));
    let mut without_slower = 1.0;
    for wait in parallel {
        ms += without_slower * wait.mean_ms();
        without_slower *= 1.0 - wait.count.min(1.0);
    }
    ms
}
