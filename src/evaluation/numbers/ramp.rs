//! A backlog in front of a service that scales out.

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

    /// The longest wait among messages that arrive at a rate, ms: that of the last one, or of the last before the rise.
    pub fn longest_wait(self, messages: f64, per_s: f64) -> f64 {
        let early = messages.min(self.before * self.delay_s);
        let waited = |count: f64, rate: f64| if count > 0.0 { (count / rate - count / per_s).max(0.0) } else { 0.0 };
        1000.0 * (waited(early, self.before) + waited(messages - early, self.after))
    }
}
