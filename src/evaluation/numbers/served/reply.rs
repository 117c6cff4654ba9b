//! The responses of a part to the requests of one workload: how many are good, and how long they take.

use crate::evaluation::numbers::needs::at_least_one;

/// Requests that take much longer than the others.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Stall {
    pub share: f64,
    /// Infinite if no timeout ends it.
    pub ms: f64,
    /// The share of them that wait again, for a retry or a second call, and the time that those take beyond the mean.
    pub retried: (f64, f64),
    /// The share of them that gets a good response in the end.
    pub good: f64,
    /// Whether chance decides which requests they are.
    pub is_random: bool,
    /// The edge at which they wait.
    pub edge: usize,
}

/// A stall by chance yields to a shorter one if it adds less than this share of that one to the mean time.
const NEGLIGIBLE_STALL: f64 = 0.05;

impl Stall {
    /// Its part of the mean time of all requests.
    fn mean_ms(&self) -> f64 {
        if self.share > 0.0 { self.share * self.ms } else { 0.0 }
    }

    /// Gives the union of two stalls the mean time of both, one after the other.
    fn add_in_turn(&mut self, long: Self, short: Self) {
        let mean = long.share * long.ms + short.share * short.ms;
        self.ms = long.ms.max(mean / self.share);
        self.share = mean / self.ms;
        let both = long.share + short.share - 1.0;
        if both > 0.0 && self.retried.0 == 0.0 {
            self.retried = (both / self.share, long.ms + short.ms - self.ms);
        }
    }
}

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Reply {
    /// The share that fails at every attempt.
    pub failed: f64,
    /// The share of the others that fails at one attempt, and may succeed at the next.
    pub flaky: f64,
    /// The mean time without the stall.
    pub ms: f64,
    /// The mean of the longest exponential part of that time.
    pub spread: f64,
    pub stall: Stall,
}

/// The share that at least one of two independent causes affects.
pub(super) fn either(a: f64, b: f64) -> f64 {
    a + b - a * b
}

impl Reply {
    pub const FAILED: Self = Self {
        failed: 1.0,
        flaky: 0.0,
        ms: 0.0,
        spread: 0.0,
        stall: Stall { share: 0.0, ms: 0.0, good: 0.0, retried: (0.0, 0.0), is_random: false, edge: 0 },
    };

    pub fn good(&self) -> f64 {
        (1.0 - self.failed) * (1.0 - self.flaky)
    }

    /// The mean time in flight.
    pub fn held_ms(&self) -> f64 {
        self.ms + self.stall.mean_ms()
    }

    /// The share that takes longer than some time, apart from the stall.
    pub fn beyond(&self, ms: f64) -> f64 {
        let rest = ms - (self.ms - self.spread);
        if rest <= 0.0 {
            1.0
        } else if ms.is_infinite() || rest > 20.0 * self.spread {
            0.0
        } else {
            (-rest / self.spread).exp()
        }
    }

    /// The same responses with all their time in the stall, if every one has it. A caller that makes the call for only
    /// some requests then does not spread that time over the others.
    pub fn stalled_throughout(self) -> Self {
        if self.stall.share < 1.0 {
            return self;
        }
        Self { ms: 0.0, spread: 0.0, stall: Stall { ms: self.stall.ms + self.ms, ..self.stall }, ..self }
    }

    /// Adds a stall. Of two that differ much in length, the shorter one becomes a part of the mean time.
    pub fn add_stall(&mut self, new: Stall, in_turn: bool) {
        if new.share <= 0.0 || new.ms <= 0.0 {
            return;
        }
        let (long, short) =
            if self.stall.share > 0.0 && self.stall.ms >= new.ms { (self.stall, new) } else { (new, self.stall) };
        // A few retries by chance must not take the place of a wait that holds most of the threads.
        if long.is_random && !short.is_random && long.mean_ms() < NEGLIGIBLE_STALL * short.mean_ms() {
            self.stall = short;
            return self.add_time(long.mean_ms(), in_turn);
        }
        self.stall = long;
        if short.share > 0.0 && 2.0 * short.ms >= long.ms {
            self.stall.share = either(long.share, short.share);
            if short.share > long.share {
                self.stall.edge = short.edge;
            }
            self.stall.good = long.good.max(short.good);
            self.stall.is_random = long.is_random && short.is_random;
            if in_turn && long.ms.is_finite() {
                self.stall.add_in_turn(long, short);
            }
        } else if short.share > 0.0 {
            // Beside the long one, it delays only the other requests.
            let delayed = if in_turn { short.share } else { short.share * (1.0 - long.share.min(1.0)) };
            self.add_time(delayed * short.ms, in_turn);
        }
    }

    fn add_time(&mut self, ms: f64, in_turn: bool) {
        self.ms = if in_turn { self.ms + ms } else { self.ms.max(ms) };
    }

    /// Adds the result of a call that each request makes `made` times, for those of its `lookups` that no cache answers.
    pub fn add_call(
        &mut self,
        call: &Self,
        edge: usize,
        (made, lookups): (f64, f64),
        is_optional: bool,
        in_turn: bool,
    ) {
        let affected = |share: f64| at_least_one(made * share, lookups);
        if !is_optional {
            // Both shares are of the requests that make the call.
            let failed = affected(call.failed);
            let flaky = if lookups <= 1.0 && made < 1.0 {
                made * (1.0 - call.failed) * call.flaky / (1.0 - failed)
            } else {
                affected(call.flaky)
            };
            (self.failed, self.flaky) = (either(self.failed, failed), either(self.flaky, flaky));
        }
        let turns = if in_turn { made.max(1.0) } else { 1.0 };
        let good = |own: f64| if is_optional { 1.0 } else { own };
        if made < 1.0 && call.stall.share <= 0.0 {
            return self.add_stall(
                Stall {
                    share: made,
                    ms: call.ms,
                    good: good(call.good()),
                    retried: (0.0, 0.0),
                    is_random: false,
                    edge,
                },
                in_turn,
            );
        }
        self.add_time(call.ms * turns * made.min(1.0), in_turn);
        self.spread = self.spread.max(if made < 1.0 { 0.0 } else { call.spread });
        let (share, good) = (affected(call.stall.share), good(call.stall.good));
        // Of several calls in turn, a request waits for each that stalls, until one fails and ends it.
        let stalling = if turns > 1.0 && share > 0.0 { (turns * call.stall.share / share).max(1.0) } else { 1.0 };
        let stall = Stall { share, ms: call.stall.ms * (1.0 + (stalling - 1.0) * good), good, edge, ..call.stall };
        self.add_stall(stall, in_turn);
    }
}

/// The share of the times above a limit, between stated percentiles. Nothing is assumed beyond the last one.
pub(super) fn beyond_percentiles(points: &[(f64, f64)], limit: f64) -> f64 {
    match points.iter().position(|(ms, _)| *ms > limit) {
        None => 0.0,
        Some(0) => points[0].1,
        Some(next) => {
            let ((from, more), (to, fewer)) = (points[next - 1], points[next]);
            more * (fewer / more).powf((limit / from).ln() / (to / from).ln())
        }
    }
}
