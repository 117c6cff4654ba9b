//! Distributions of times as weighted points, and the ways in which the times of a request combine.
//!
//! Small distributions are exact. A large sum is rounded to eight points for each doubling of the time, which keeps its mean
//! and moves a percentile by at most 6%.

use dsbench_core::order::Order;

/// The points that a sum keeps without rounding.
const EXACT: usize = 64;
/// The bits of a time that choose its bin: the exponent and three of the mantissa.
const BIN_SHIFT: u32 = 49;
/// Times below this share of the median share one bin, and so do those above this multiple.
const SHORTEST: f64 = 1.0 / 32.0;
const LONGEST: f64 = 65_536.0;
/// Neighbours that differ by more than this factor are different kinds of requests, with no times between them.
const CLOSE: f64 = 1.2;
/// Rounding errors of shares stay below this.
const TOLERANCE: f64 = 1e-12;

/// The steps of the standard normal between the points of a fitted distribution. The p99 is at step 24, and the p99.9 at
/// step 32, so that stated percentiles are points.
const STEP: f64 = 2.326_347_874 / 24.0;
const STEPS: std::ops::RangeInclusive<i32> = -24..=52;

/// One possible time.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Point {
    /// Infinite for a time without a known bound.
    pub ms: f64,
    /// The share of the requests that take it.
    pub share: f64,
}

/// The times of many requests. The points ascend, and their shares add up to 1.
#[derive(Debug, Clone, PartialEq)]
pub struct Distribution(Vec<Point>);

impl Default for Distribution {
    fn default() -> Self {
        Self::constant(0.0)
    }
}

impl Distribution {
    /// Every request takes this time.
    pub fn constant(ms: f64) -> Self {
        Self(vec![Point { ms, share: 1.0 }])
    }

    /// From points in any order, whose shares add up to 1.
    pub fn of(mut points: Vec<Point>) -> Self {
        points.retain(|point| point.share > 0.0);
        points.order_by(|a, b| a.ms.total_cmp(&b.ms));
        points.dedup_by(|later, first| {
            let is_same = later.ms == first.ms;
            if is_same {
                first.share += later.share;
            }
            is_same
        });
        if points.is_empty() { Self::default() } else { Self(points) }
    }

    /// Lognormal through a positive median and a p99. With a p99.9, the times above the p99 follow that.
    pub fn lognormal(p50: f64, p99: f64, p999: Option<f64>) -> Self {
        let p99 = p99.max(p50);
        let body = (p99 / p50).ln() / 24.0;
        let tail = p999.map_or(body, |p999| (p999.max(p99) / p99).ln() / 8.0);
        let mut points = Vec::with_capacity(STEPS.count());
        let mut left = 1.0;
        for step in STEPS {
            let ms = match step {
                ..24 => p50 * (body * f64::from(step)).exp(),
                _ => p99 * (tail * f64::from(step - 24)).exp(),
            };
            let edge = (f64::from(step) + 0.5) * STEP;
            let above = if step == *STEPS.end() { 0.0 } else { libm::erfc(edge / std::f64::consts::SQRT_2) / 2.0 };
            points.push(Point { ms, share: left - above });
            left = above;
        }
        Self::of(points)
    }

    /// Requests of several kinds, each with its share.
    pub fn mixture(kinds: &[(f64, &Self)]) -> Self {
        let all: f64 = kinds.iter().map(|(share, _)| share).sum();
        let mut points = Vec::new();
        for (share, kind) in kinds {
            for point in &kind.0 {
                points.push(Point { ms: point.ms, share: point.share * share / all });
            }
        }
        Self::of(points)
    }

    /// Only a share of the requests takes this time, and the others none.
    #[must_use]
    pub fn for_share(&self, share: f64) -> Self {
        if share >= 1.0 { self.clone() } else { Self::mixture(&[(share, self), (1.0 - share, &Self::default())]) }
    }

    /// The shortest time that at most `1 - level` of the requests exceed.
    pub fn percentile(&self, level: f64) -> f64 {
        let mut above = 0.0;
        for point in self.0.iter().rev() {
            above += point.share;
            if above > 1.0 - level + TOLERANCE {
                return point.ms;
            }
        }
        self.0[0].ms
    }

    /// The percentile of the smooth distribution that close points stand for. It has none of the error of their spacing.
    pub fn estimate(&self, level: f64) -> f64 {
        let mut above = 0.0;
        for pair in self.0.windows(2).rev() {
            let (shorter, longer) = (pair[0], pair[1]);
            // Each point is at the middle of its share, and between two of them the share of longer times decays evenly.
            let (fewer, more) = (above + longer.share / 2.0, above + longer.share + shorter.share / 2.0);
            if (fewer..=more).contains(&(1.0 - level)) && longer.ms <= CLOSE * shorter.ms && longer.ms.is_finite() {
                let part = (more / (1.0 - level)).ln() / (more / fewer).ln();
                return shorter.ms + (longer.ms - shorter.ms) * part;
            }
            above += longer.share;
        }
        self.percentile(level)
    }

    /// The percentile at 50%.
    pub fn median(&self) -> f64 {
        self.percentile(0.5)
    }

    /// The mean time.
    pub fn mean(&self) -> f64 {
        self.0.iter().map(|point| point.ms * point.share).sum()
    }

    /// The share of the requests that take longer than a time.
    pub fn share_above(&self, ms: f64) -> f64 {
        self.0.iter().filter(|point| point.ms > ms).map(|point| point.share).sum()
    }

    /// Every time longer by so many ms.
    #[must_use]
    pub fn delayed(&self, ms: f64) -> Self {
        Self(self.0.iter().map(|point| Point { ms: point.ms + ms, ..*point }).collect())
    }

    /// Every time multiplied by a positive factor.
    #[must_use]
    pub fn scaled(&self, factor: f64) -> Self {
        Self(self.0.iter().map(|point| Point { ms: point.ms * factor, ..*point }).collect())
    }

    /// No time beyond a timeout.
    #[must_use]
    pub fn capped(&self, ms: f64) -> Self {
        Self::of(self.0.iter().map(|point| Point { ms: point.ms.min(ms), ..*point }).collect())
    }

    /// One time after another, independent one.
    #[must_use]
    pub fn plus(&self, other: &Self) -> Self {
        match (&self.0[..], &other.0[..]) {
            ([only], _) => other.delayed(only.ms),
            (_, [only]) => self.delayed(only.ms),
            (own, others) if own.len() * others.len() <= EXACT => {
                let mut points = Vec::with_capacity(EXACT);
                for a in own {
                    points.extend(others.iter().map(|b| Point { ms: a.ms + b.ms, share: a.share * b.share }));
                }
                Self::of(points)
            }
            _ => self.rounded_sum(other),
        }
    }

    fn rounded_sum(&self, other: &Self) -> Self {
        let bin = |ms: f64| (ms.to_bits() >> BIN_SHIFT) as usize;
        // A long call that few requests make must not blur the time of the others.
        let (medians, usual) = (self.median() + other.median(), self.usual_ms() + other.usual_ms());
        let shortest = SHORTEST * if medians > 0.0 { medians.min(usual) } else { usual };
        let (first, last) = (bin(shortest), bin(usual * LONGEST));
        // Each bin sums its shares, and its times by their shares.
        let mut bins = vec![Point { ms: 0.0, share: 0.0 }; last - first + 1];
        let mut endless = 0.0;
        for a in &self.0 {
            for b in &other.0 {
                let (ms, share) = (a.ms + b.ms, a.share * b.share);
                if ms.is_infinite() {
                    endless += share;
                    continue;
                }
                let own = &mut bins[bin(ms).clamp(first, last) - first];
                own.ms += ms * share;
                own.share += share;
            }
        }
        bins.retain(|own| own.share > 0.0);
        for own in &mut bins {
            own.ms /= own.share;
        }
        if endless > 0.0 {
            bins.push(Point { ms: f64::INFINITY, share: endless });
        }
        Self(bins)
    }

    /// The median, or the shortest positive time where most requests take none.
    fn usual_ms(&self) -> f64 {
        let median = self.median();
        let usual = self.0.iter().find(|point| point.ms >= median && point.ms > 0.0 && point.ms.is_finite());
        usual.map_or(0.0, |point| point.ms)
    }

    /// So many independent times, one after the other.
    #[must_use]
    pub fn repeated(&self, mut count: u64) -> Self {
        let (mut sum, mut doubled) = (Self::default(), self.clone());
        loop {
            if count % 2 == 1 {
                sum = sum.plus(&doubled);
            }
            count /= 2;
            if count == 0 {
                return sum;
            }
            doubled = doubled.plus(&doubled);
        }
    }

    /// The slowest of so many independent times.
    #[must_use]
    pub fn slowest_of(&self, count: f64) -> Self {
        let mut points = self.0.clone();
        let (mut above, mut any_above) = (0.0_f64, 0.0);
        for point in points.iter_mut().rev() {
            above = (above + point.share).min(1.0);
            let any = -(count * (-above).ln_1p()).exp_m1();
            point.share = any - any_above;
            any_above = any;
        }
        Self::of(points)
    }

    /// The slower of two independent times.
    #[must_use]
    pub fn slower(&self, other: &Self) -> Self {
        self.by_shares_above(other, |a, b| a + b - a * b)
    }

    /// The quicker of two independent times.
    #[must_use]
    pub fn quicker(&self, other: &Self) -> Self {
        self.by_shares_above(other, |a, b| a * b)
    }

    /// The slower of two times that are long for the same requests: each percentile is the higher of both.
    #[must_use]
    pub fn at_least(&self, other: &Self) -> Self {
        self.by_shares_above(other, f64::max)
    }

    /// `combine` gets the shares of both that take at least some time, and returns that of the result.
    fn by_shares_above(&self, other: &Self, combine: fn(f64, f64) -> f64) -> Self {
        let mut rests = [&self.0[..], &other.0[..]];
        let (mut above, mut combined) = ([0.0; 2], 0.0);
        let mut points = Vec::with_capacity(self.0.len() + other.0.len());
        while let Some(ms) = rests.iter().filter_map(|rest| Some(rest.last()?.ms)).reduce(f64::max) {
            for (rest, above) in rests.iter_mut().zip(&mut above) {
                while let [shorter @ .., last] = *rest
                    && last.ms == ms
                {
                    *above += last.share;
                    *rest = shorter;
                }
            }
            let share = combine(above[0], above[1]) - combined;
            if share > TOLERANCE * combined {
                points.push(Point { ms, share });
                combined += share;
            }
        }
        points.reverse();
        Self(points)
    }

    /// The sum of two times that are long for the same requests: the percentiles add up.
    #[must_use]
    pub fn plus_together(&self, other: &Self) -> Self {
        let (mut own, mut others) = (self.0.clone(), other.0.clone());
        let mut points = Vec::with_capacity(own.len() + others.len());
        while let (Some(a), Some(b)) = (own.last_mut(), others.last_mut()) {
            let share = a.share.min(b.share);
            points.push(Point { ms: a.ms + b.ms, share });
            a.share -= share;
            b.share -= share;
            for rest in [&mut own, &mut others] {
                rest.pop_if(|last| last.share <= TOLERANCE * share);
            }
        }
        Self::of(points)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn close(found: f64, expected: f64, share: f64) {
        assert!((found / expected - 1.0).abs() <= share, "{found} is not {expected}");
    }

    fn rarely_slow() -> Distribution {
        Distribution::of(vec![Point { ms: 5000.0, share: 0.01 }, Point { ms: 200.0, share: 0.99 }])
    }

    #[test]
    fn stated_percentiles_come_back_unchanged() {
        let time = Distribution::lognormal(20.0, 100.0, Some(800.0));
        for (level, ms) in [(0.5, 20.0), (0.99, 100.0), (0.999, 800.0)] {
            close(time.percentile(level), ms, 1e-9);
        }
    }

    #[test]
    fn the_slowest_of_a_hundred_calls_is_slow_for_63_per_cent() {
        // Dean and Barroso, "The Tail at Scale".
        close(rarely_slow().slowest_of(100.0).share_above(200.0), 0.634, 1e-3);
        close(rarely_slow().slower(&rarely_slow()).share_above(200.0), 0.0199, 1e-9);
        close(rarely_slow().quicker(&rarely_slow()).share_above(200.0), 1e-4, 1e-9);
    }

    #[test]
    fn a_rounded_sum_keeps_its_mean() {
        let one = Distribution::lognormal(10.0, 90.0, None);
        close(one.repeated(1000).mean(), 1000.0 * one.mean(), 1e-6);
        assert_eq!(Distribution::constant(65.0).repeated(4), Distribution::constant(260.0));
    }

    #[test]
    fn an_estimate_lies_between_close_points_and_never_in_a_gap() {
        // Sampled with 2 million draws.
        close(Distribution::lognormal(90.0, 150.0, None).repeated(6).estimate(0.5), 550.9, 0.01);
        close(Distribution::lognormal(90.0, 150.0, None).slowest_of(6.0).estimate(0.5), 117.9, 0.01);
        assert_eq!(rarely_slow().estimate(0.9), 200.0);
        assert_eq!(Distribution::constant(7.0).estimate(0.5), 7.0);
    }

    #[test]
    fn a_rare_long_call_leaves_the_median_alone() {
        let rare = Distribution::lognormal(400.0, 900.0, None).for_share(0.02);
        close(Distribution::lognormal(5.0, 10.0, None).plus(&rare).median(), 5.0, 0.06);
    }

    #[test]
    fn times_that_are_long_together_add_their_percentiles() {
        let both = rarely_slow().plus_together(&rarely_slow());
        assert_eq!((both.percentile(0.99), both.percentile(0.995)), (400.0, 10_000.0));
        assert_eq!(rarely_slow().plus(&rarely_slow()).percentile(0.99), 5200.0);
        assert_eq!(rarely_slow().at_least(&Distribution::constant(300.0)).percentile(0.99), 300.0);
    }

    #[test]
    fn a_time_without_a_bound_stays_in_its_share() {
        let open = Distribution::of(vec![Point { ms: 1.0, share: 0.99 }, Point { ms: f64::INFINITY, share: 0.01 }]);
        let sum = open.plus(&Distribution::lognormal(10.0, 20.0, None));
        close(sum.share_above(1e9), 0.01, 1e-9);
        assert_eq!(open.capped(50.0).percentile(0.999), 50.0);
    }
}
