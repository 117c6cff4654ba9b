//! The stated percentiles of a time. Those of a call take the place of those of its callee.

use super::fact::{FieldRef, Known};
use super::facts::{CallView, ServiceView, resolve};
use super::held::Held;
use super::provenance::Provenance;
use crate::formulas::tail::{Distribution, Point};
use crate::model::brief::{Latency, Span};

/// In ms.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) struct Percentiles {
    pub p50: Option<f64>,
    pub p99: Option<f64>,
    pub p999: Option<f64>,
}

impl Percentiles {
    pub fn of(latency: Option<&Latency>) -> Self {
        let Some(latency) = latency else { return Self::default() };
        let ms = |time: Option<Span>| time.map(Span::get).filter(|ms| *ms > 0.0);
        Self { p50: ms(latency.p50), p99: ms(latency.p99), p999: ms(latency.p999) }
    }

    pub fn is_empty(self) -> bool {
        self == Self::default()
    }

    pub fn has_tail(self) -> bool {
        self.p99.is_some() || self.p999.is_some()
    }

    /// Each stated time with the share of the requests that take longer.
    pub fn points(self) -> Vec<(f64, f64)> {
        let mut points = Vec::new();
        for (ms, share) in [(self.p50, 0.5), (self.p99, 0.01), (self.p999, 0.001)] {
            points.extend(ms.map(|ms| (ms, share)));
        }
        points
    }

    /// The median, unless the tail alone proves a longer mean. No time counts beyond a limit.
    pub fn usual_ms(self, limit: f64) -> Option<f64> {
        Some(self.p50?.min(limit).max(least_mean(&self.points(), limit)))
    }

    /// The times without an assumption on their shape: the median, and each stated tail for its share of the requests.
    pub fn least(self) -> Distribution {
        // Slightly more than 1% take at least the p99, so that it is the p99 of the result too.
        const JUST_ABOVE: f64 = 1.0 + 1e-6;
        let mut points = Vec::new();
        let mut slower = 0.0;
        for (ms, share) in [(self.p999, 0.001), (self.p99, 0.01)] {
            if let Some(ms) = ms {
                points.push(Point { ms, share: share * JUST_ABOVE - slower });
                slower = share * JUST_ABOVE;
            }
        }
        points.push(Point { ms: self.p50.unwrap_or(0.0), share: 1.0 - slower });
        Distribution::of(points)
    }
}

/// The least mean that stated percentiles allow, where no time counts beyond a limit.
pub(crate) fn least_mean(points: &[(f64, f64)], limit: f64) -> f64 {
    let fewer = points.iter().skip(1).map(|(_, share)| *share).chain([0.0]);
    points.iter().zip(fewer).map(|((ms, share), fewer)| ms.min(limit) * (share - fewer)).sum()
}

impl<'a> CallView<'a> {
    /// Whether it states a latency that differs from that of the other calls to its callee.
    pub(crate) fn has_own_latency(&self) -> bool {
        !Percentiles::of(self.raw.latency.as_ref()).is_empty()
    }

    /// Its own latency, else that of its callee.
    pub(crate) fn latency(&self) -> Percentiles {
        if self.has_own_latency() {
            return Percentiles::of(self.raw.latency.as_ref());
        }
        self.callee().map(|callee| callee.latency()).unwrap_or_default()
    }

    /// The call or the callee, whichever states that latency or would.
    pub(crate) fn latency_owner(&self) -> FieldRef {
        match self.callee() {
            Some(callee) if !self.has_own_latency() => callee.at,
            _ => self.at,
        }
    }

    pub(crate) fn latency_p50(&self) -> Known<Span> {
        self.percentile("latency.p50", |own| own.p50, ServiceView::latency_p50)
    }

    pub(crate) fn latency_p99(&self) -> Known<Span> {
        self.percentile("latency.p99", |own| own.p99, ServiceView::latency_p99)
    }

    pub(crate) fn latency_p999(&self) -> Known<Span> {
        self.percentile("latency.p999", |own| own.p999, ServiceView::latency_p999)
    }

    fn percentile(
        &self,
        field: &'static str,
        own: fn(&Latency) -> Option<Span>,
        of_callee: fn(&ServiceView<'a>) -> Known<Span>,
    ) -> Known<Span> {
        match self.callee() {
            Some(callee) if !self.has_own_latency() => of_callee(&callee),
            _ => resolve(self.system(), self.at.field(field), self.raw.latency.as_ref().and_then(own), || None),
        }
    }

    /// The median that it states itself.
    pub(crate) fn own_median(&self) -> Option<Held> {
        self.raw.latency.as_ref()?.p50?;
        let mut trace = Provenance::new();
        trace.num(self.latency_p50()).filter(|ms| *ms > 0.0).map(|ms| Held { ms, trace })
    }
}

impl ServiceView<'_> {
    pub(crate) fn latency(&self) -> Percentiles {
        Percentiles::of(self.raw.latency.as_ref())
    }
}
