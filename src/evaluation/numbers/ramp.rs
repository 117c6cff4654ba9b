//! A backlog in front of a service that scales out.

use super::bisection::highest_that;

/// A rate of messages per second that autoscaling raises some time after a backlog begins.
#[derive(Debug, Clone, Copy)]
pub(super) struct Ramp {
    pub before: f64,
    pub after: f64,
    pub delay_s: f64,
}

impl Ramp {
    /// The largest backlog while messages arrive at a rate for some time.
    pub fn backlog(self, per_s: f64, seconds: f64) -> f64 {
        let early = seconds.min(self.delay_s);
        (per_s - self.before).max(0.0) * early + (per_s - self.after).max(0.0) * (seconds - early)
    }

    /// The backlog when those arrivals end. It shrinks before that if the later rate is above theirs.
    pub fn left_at_end(self, per_s: f64, seconds: f64) -> f64 {
        let drained = (self.after - per_s).max(0.0) * (seconds - self.delay_s).max(0.0);
        (self.backlog(per_s, seconds) - drained).max(0.0)
    }

    /// The highest rate of arrivals for some time at which no message waits longer than a limit.
    pub fn highest_load(self, seconds: f64, limit_ms: f64) -> f64 {
        let most = self.after * (1.0 + limit_ms / 1000.0 / seconds);
        highest_that(most, |per_s| self.longest_wait(per_s * seconds, per_s) <= limit_ms)
    }

    /// The longest wait among messages that arrive at a rate, ms: that of the last one, or of the last before the rise.
    pub fn longest_wait(self, messages: f64, per_s: f64) -> f64 {
        let early = messages.min(self.before * self.delay_s);
        let waited = |count: f64, rate: f64| if count > 0.0 { (count / rate - count / per_s).max(0.0) } else { 0.0 };
        1000.0 * (waited(early, self.before) + waited(messages - early, self.after))
    }

    /// The rate after the rise that keeps that wait within a limit; `None` if the rise comes too late for any.
    pub fn rate_for(self, messages: f64, per_s: f64, limit_ms: f64) -> Option<f64> {
        let early = messages.min(self.before * self.delay_s);
        let (rest, left_s) = (messages - early, (limit_ms - self.longest_wait(early, per_s)) / 1000.0);
        (left_s > 0.0).then(|| rest / (left_s + rest / per_s))
    }
}
