//! The readings of the times that a brief states: two bounds for verdicts, the two ends of an estimate, and the usual time.

use crate::formulas::tail::{Distribution, Point};
use crate::model::system::distance::RoundTrip;
use crate::model::system::percentiles::Percentiles;

/// A p99 that is not stated is at most this many times the median, and a default at most as many times too short.
pub(crate) const PLAUSIBLE: f64 = 5.0;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Shape {
    /// No time exceeds what the stated percentiles prove.
    Least,
    /// Lognormal through the stated percentiles. A time without a stated tail is constant.
    Short,
    /// The same, but such a time has the longest plausible tail.
    Long,
    /// Like `Short`, for one time that stands for all requests: a call that only some make counts with its share.
    Usual,
    /// Each time is as long as its next stated percentile, and has no bound beyond the last. Different calls are slow
    /// together. The share is that of the requests for which a bound is wanted.
    Most(f64),
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Reading {
    pub shape: Shape,
    /// Whether calls whose order is not stated run one after the other.
    pub in_turn: bool,
    /// The factor on the times that come from defaults; 0 leaves them out.
    pub defaults: f64,
}

impl Reading {
    /// The lower bound from stated values alone.
    pub const PROVEN: Self = Self { shape: Shape::Least, in_turn: false, defaults: 0.0 };
    pub const LEAST: Self = Self { defaults: 1.0, ..Self::PROVEN };
    pub const LEAST_IN_TURN: Self = Self { in_turn: true, ..Self::LEAST };
    pub const SHORT: Self = Self { shape: Shape::Short, ..Self::LEAST };
    pub const LONG: Self = Self { shape: Shape::Long, ..Self::LEAST_IN_TURN };
    /// The time for which a request holds a thread, from stated values alone.
    pub const USUAL: Self = Self { shape: Shape::Usual, ..Self::PROVEN };

    pub fn most(level: f64, defaults: f64) -> Self {
        Self { shape: Shape::Most(level), in_turn: true, defaults }
    }

    pub fn is_upper_bound(self) -> bool {
        matches!(self.shape, Shape::Most(_))
    }

    /// Whether it takes the slowest site of a service for clients whose region is not stated.
    pub fn is_pessimistic(self) -> bool {
        matches!(self.shape, Shape::Long | Shape::Most(_))
    }

    /// The times behind some percentiles.
    pub fn times(self, stated: Percentiles) -> Distribution {
        let is_long = self.shape == Shape::Long;
        match (self.shape, stated.p50, stated.p99.or(stated.p999)) {
            (Shape::Least, ..) => stated.least(),
            (Shape::Most(_), ..) => most(stated),
            (_, Some(p50), Some(_)) => Distribution::lognormal(p50, p99_of(stated, p50), stated.p999),
            (_, Some(p50), None) if is_long => Distribution::lognormal(p50, PLAUSIBLE * p50, None),
            (_, Some(p50), None) => Distribution::constant(p50),
            (Shape::Usual, None, _) | (_, None, None) => Distribution::default(),
            (_, None, Some(tail)) => {
                let spread = Distribution::lognormal(tail / PLAUSIBLE, tail, stated.p99.and(stated.p999));
                if is_long { spread.at_least(&Distribution::constant(tail)) } else { spread }
            }
        }
    }

    /// The percentile of a round trip that counts.
    pub fn of_trip(self, trip: RoundTrip) -> f64 {
        if self.is_upper_bound() { trip.p99 } else { trip.p50 }
    }

    /// One time after another.
    pub fn sum(self, first: &Distribution, second: &Distribution) -> Distribution {
        if self.is_upper_bound() { first.plus_together(second) } else { first.plus(second) }
    }

    /// So many calls of one kind, one after the other.
    pub fn repeated(self, one: &Distribution, count: f64) -> Distribution {
        if self.is_upper_bound() && count > 0.0 { one.scaled(count) } else { one.repeated(count as u64) }
    }

    /// The slower of two different calls.
    pub fn slower(self, a: &Distribution, b: &Distribution) -> Distribution {
        if self.is_upper_bound() { a.at_least(b) } else { a.slower(b) }
    }
}

/// The stated p99, or that of a lognormal time with the stated p99.9.
fn p99_of(stated: Percentiles, p50: f64) -> f64 {
    stated.p99.unwrap_or_else(|| p50 * (stated.p999.unwrap_or(p50) / p50).powf(0.75))
}

fn most(stated: Percentiles) -> Distribution {
    let mut points = Vec::new();
    let mut slower = 1.0;
    for (ms, share) in stated.points() {
        points.push(Point { ms, share: slower - share });
        slower = share;
    }
    points.push(Point { ms: f64::INFINITY, share: slower });
    Distribution::of(points)
}
