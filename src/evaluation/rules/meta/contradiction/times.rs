//! Pairs of stated times in the wrong order. Pairs that another rule compares are skipped.

use super::report;
use crate::evaluation::rules::prelude::*;

/// Two stated times; the first must not be longer than the second.
struct Pair {
    short: (FieldRef, Span),
    long: (FieldRef, Span),
    /// The message, with `{a}` for the first and `{b}` for the second.
    text: &'static str,
    repair: Repair,
}

/// How a pair is corrected.
#[derive(PartialEq)]
enum Repair {
    /// Sets the second to twice the first.
    Raise,
    /// Sets the first to the second.
    Lower,
    /// Sets the first to half of the second. Equal times are wrong as well.
    Halve,
    /// Swaps the two.
    Swap,
}

/// Pairs in the wrong order.
struct Pairs(Vec<Pair>);

impl Pairs {
    fn compare(
        &mut self,
        at: &FieldRef,
        short: (&'static str, Option<Span>),
        long: (&'static str, Option<Span>),
        repair: Repair,
        text: &'static str,
    ) {
        self.across((at.field(short.0), short.1), (at.field(long.0), long.1), repair, text);
    }

    /// Compares fields of two entities.
    fn across(
        &mut self,
        short: (FieldRef, Option<Span>),
        long: (FieldRef, Option<Span>),
        repair: Repair,
        text: &'static str,
    ) {
        if let ((short, Some(a)), (long, Some(b))) = (short, long)
            && (a.get() > b.get() || a.get() == b.get() && repair == Repair::Halve)
        {
            self.0.push(Pair { short: (short, a), long: (long, b), text, repair });
        }
    }

    /// Compares a median with its p99.
    fn percentiles(&mut self, at: &FieldRef, fields: [&'static str; 2], pair: Option<&SpanPair>) {
        let Some(pair) = pair else { return };
        let text = "the median ({a}) exceeds the p99 ({b})";
        self.compare(at, (fields[0], pair.p50), (fields[1], pair.p99), Repair::Swap, text);
    }
}

fn bounded(time: Option<&Or<Span, UnboundedWord>>) -> Option<Span> {
    time.and_then(Or::value).copied()
}

pub(super) fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut pairs = Pairs(Vec::new());
    calls(w, &mut pairs);
    waiting(w, &mut pairs);
    datasets(w, &mut pairs);
    others(w, &mut pairs);
    for Pair { short: (short, a), long: (long, b), text, repair } in pairs.0 {
        report(rule, &short, [(&short, Shown::Ms(a.get())), (&long, Shown::Ms(b.get()))], out, |finding| {
            let name = short.id.as_ref().map_or(short.kind, |id| id);
            let text = text.replace("{a}", &a.to_string()).replace("{b}", &b.to_string());
            let finding = finding.says(format!("{name}: {text}"));
            let write = |at: &FieldRef, time: Span| set(&FieldRef { field: "", ..*at }, at.field, time.to_string());
            match repair {
                Repair::Swap => finding.fix(0, "swap them", vec![write(&short, b), write(&long, a)]),
                Repair::Raise => {
                    let longer = rounded_up(2.0 * a.get());
                    finding.fix(
                        0,
                        format!("raise the {} to {longer}", field_names::field_in_words(&long.to_string())),
                        vec![write(&long, longer)],
                    )
                }
                Repair::Lower | Repair::Halve => {
                    let shorter = if repair == Repair::Lower { b } else { exact_span(b.get() / 2.0) };
                    finding.fix(
                        0,
                        format!("lower the {} to {shorter}", field_names::field_in_words(&short.to_string())),
                        vec![write(&short, shorter)],
                    )
                }
            }
        });
    }
}

fn calls(w: &System<'_>, pairs: &mut Pairs) {
    for c in w.calls() {
        let stated = c.stated();
        if let Some(backoff) = stated.backoff() {
            let text = "the first delay ({a}) exceeds the maximum delay ({b})";
            pairs.compare(&c.at, ("backoff.base", backoff.base), ("backoff.cap", backoff.cap), Repair::Raise, text);
        }
        if let Some(Or::A(after)) = stated.hedge().as_ref().and_then(|h| h.after) {
            let timeout = stated.timeout().as_ref().and_then(Or::value).copied();
            let text = "a hedged request is sent after {a}, but the call times out after {b}";
            pairs.compare(&c.at, ("hedge.after", Some(after)), ("timeout", timeout), Repair::Halve, text);
        }
        if let Some(deadline) = stated.deadline() {
            let text = "an attempt starts only with {a} left, but the whole deadline is {b}";
            let value = ("deadline.value", deadline.value);
            pairs.compare(&c.at, ("deadline.min_remaining", deadline.min_remaining), value, Repair::Halve, text);
            let text = "the caller reserves {a}, but the whole deadline is {b}";
            pairs.compare(&c.at, ("deadline.reserve", deadline.reserve), value, Repair::Halve, text);
        }
        kept(w, &c.at, stated.idempotency().as_ref(), pairs);
        // DDL-04 compares a stated latency.
        if let Some(s) = c.callee().filter(|s| s.stated().latency().is_none() && *stated.r#async() != Some(true)) {
            let time = s.stated().service_time().as_ref().and_then(|t| t.mean.or(t.p50));
            let timeout = stated.timeout().as_ref().and_then(Or::value).copied();
            let text = "the callee needs {a} for a request, but the call times out after {b}";
            pairs.across((s.at.field("service_time"), time), (c.at.field("timeout"), timeout), Repair::Raise, text);
        }
    }
}

/// Compares the window of idempotency keys with the retention of their dataset.
fn kept(w: &System<'_>, at: &FieldRef, keys: Option<&Idempotency>, pairs: &mut Pairs) {
    let Some(keys) = keys else { return };
    let Some(store) = keys.store.as_ref().and_then(Or::other).and_then(|d| w.dataset(d)) else { return };
    let window = (at.field("idempotency.window"), keys.window);
    let retention = (store.at.field("retention"), bounded(store.stated().retention().as_ref()));
    pairs.across(
        window,
        retention,
        Repair::Raise,
        "idempotency keys must last {a}, but their dataset deletes them after {b}",
    );
}

fn waiting(w: &System<'_>, pairs: &mut Pairs) {
    for q in w.queues() {
        kept(w, &q.at, q.stated().idempotency().as_ref(), pairs);
        if *q.stated().delivery() == Some(Delivery::AtLeastOnce) {
            let text = "a message is redelivered after {a}, but dropped after {b}";
            let age = ("max_age", bounded(q.stated().max_age().as_ref()));
            pairs.compare(&q.at, ("visibility", *q.stated().visibility()), age, Repair::Raise, text);
        }
    }
    for c in w.caches() {
        let ttl = bounded(c.stated().ttl().as_ref());
        let text = "an entry takes {a} to compute, but expires after {b}";
        pairs.compare(&c.at, ("recompute", *c.stated().recompute()), ("ttl", ttl), Repair::Raise, text);
        // The ttl does not decide the age of an entry whose version each read checks.
        let is_checked = *c.stated().invalidation() == Some(CacheInvalidation::Versioned);
        if let Some(store) = c.stated().store().as_ref().filter(|_| !is_checked).and_then(|s| w.dataset(s)) {
            let fresh = (store.at.field("staleness_bound"), bounded(store.stated().staleness_bound().as_ref()));
            let text = "cached entries can be {a} old, but the staleness bound is {b}";
            pairs.across((c.at.field("ttl"), ttl), fresh, Repair::Lower, text);
        }
    }
    for l in w.locks() {
        let text = "the holder stops {a} before the lock expires, but the lock lasts only {b}";
        let ttl = ("ttl", bounded(l.stated().ttl().as_ref()));
        pairs.compare(&l.at, ("client_margin", *l.stated().client_margin()), ttl, Repair::Halve, text);
    }
}

fn datasets(w: &System<'_>, pairs: &mut Pairs) {
    for d in w.datasets() {
        let rpo = (d.at.field("rpo"), bounded(d.stated().rpo().as_ref()));
        let scheme = d.stated().replication().as_ref().and_then(|r| r.scheme);
        if let Some(backup) = d.stated().backup().as_ref().filter(|b| b.kind != Some(BackupKind::None)) {
            let interval = (d.at.field("backup.interval"), backup.interval);
            let retention = (d.at.field("retention"), bounded(d.stated().retention().as_ref()));
            let text = "backups run every {a}, but data is deleted after {b}, some of it without a backup";
            pairs.across(interval, retention, Repair::Lower, text);
            let is_single = scheme == Some(Scheme::None) || *d.replication().stated().n() == Some(1) && !d.is_opaque();
            // A replica on disk loses nothing unless its machine is lost.
            let is_volatile = || crate::evaluation::rules::durability::volatile_ack(&d).is_some();
            if is_single && (d.restored_interval().is_some() || is_volatile()) {
                let text = "the only replica is backed up every {a}, but the RPO is {b}";
                pairs.across(interval, rpo, Repair::Lower, text);
            } else if w.tolerates(FailureMode::OperatorError, &d.at) {
                let text = "a deletion by mistake reaches every replica, and backups run every {a}, but the RPO is {b}";
                pairs.across(interval, rpo, Repair::Lower, text);
            }
        }
        let Some(r) = d.stated().replication() else { continue };
        pairs.percentiles(&d.at, ["replication.fsync.p50", "replication.fsync.p99"], r.fsync.as_ref());
        let detect = ("replication.failover.detect", r.failover.as_ref().and_then(|f| f.detect));
        let text = "heartbeats are {a} apart, but the leader counts as failed after {b}";
        pairs.compare(&d.at, ("replication.heartbeat", r.heartbeat), detect, Repair::Halve, text);
        let text = "followers measure time in steps of {a}, but the election timeout is {b}";
        let timeout = ("replication.election_timeout", r.election_timeout);
        pairs.compare(&d.at, ("replication.tick", r.tick), timeout, Repair::Halve, text);
        let Some(lag) = &r.async_lag else { continue };
        let (p50, p99) = (("replication.async_lag.p50", lag.p50), ("replication.async_lag.p99", lag.p99));
        pairs.compare(&d.at, p50, p99, Repair::Swap, "the median lag ({a}) exceeds its p99 ({b})");
        let most = ("replication.async_lag.max", bounded(lag.max.as_ref()));
        pairs.compare(&d.at, p99, most, Repair::Raise, "the p99 of the lag is {a}, but its maximum is {b}");
        let takes_over = r.failover.as_ref().is_none_or(|f| f.mode != Some(FailoverMode::None));
        // FLV-02 covers an RPO of 0.
        let some = rpo.1.filter(|ms| ms.get() > 0.0);
        if scheme == Some(Scheme::SingleLeaderAsync) && takes_over {
            let lag = (d.at.field(p99.0), p99.1);
            let text = "replicas lag by {a} at the p99, but the RPO is {b}";
            pairs.across(lag, (rpo.0, some), Repair::Raise, text);
        }
    }
}

fn rto(d: &DatasetView<'_>) -> (FieldRef, Option<Span>) {
    (d.at.field("rto"), bounded(d.stated().rto().as_ref()))
}

fn others(w: &System<'_>, pairs: &mut Pairs) {
    let clock = w.clock();
    let bound = ("skew_bound", *clock.stated().skew_bound());
    let text = "the average clock skew ({a}) exceeds the maximum ({b})";
    pairs.compare(&clock.at, ("skew_mean", *clock.stated().skew_mean()), bound, Repair::Raise, text);
    let topology = w.topology();
    if let Some(steering) = topology.stated().traffic_steering() {
        let drain = ("traffic_steering.drain", steering.drain);
        let text = "clients use an old address for {a}, but a region is drained within {b}";
        pairs.compare(&topology.at, ("traffic_steering.ttl", steering.ttl), drain, Repair::Raise, text);
    }
    for f in w.failures() {
        pairs.percentiles(&f.at, ["duration.p50", "duration.p99"], f.stated().duration().as_ref());
        for d in f.stated().scope().elements().filter_map(|s| w.dataset(s.strip_prefix("dataset.")?)) {
            let text = "it is detected after {a}, but the RTO of the dataset is {b}";
            pairs.across((f.at.field("detect"), *f.stated().detect()), rto(&d), Repair::Raise, text);
        }
    }
    for c in w.change_paths() {
        let stop = ("stop.time", c.stated().stop().as_ref().and_then(|s| s.time));
        let text = "stopping a change takes {a}, but the next step follows after {b}";
        pairs.compare(&c.at, stop, ("bake", *c.stated().bake()), Repair::Raise, text);
    }
    for e in w.experiments() {
        let failure = match e.stated().failure() {
            Some(Or::A(one)) => w.failure(one),
            _ => None,
        };
        if let Some(f) = failure {
            let text = "the failure is detected after {a}, but the experiment ends after {b}";
            let long = (e.at.field("duration"), *e.stated().duration());
            pairs.across((f.at.field("detect"), *f.stated().detect()), long, Repair::Raise, text);
        }
    }
    for s in w.slos() {
        let deadline = s
            .stated()
            .workload()
            .as_ref()
            .and_then(|x| w.workload(x))
            .map(|x| (x.at.field("deadline"), *x.stated().deadline()));
        if let Some(deadline) = deadline.filter(|_| *s.stated().sli() == Some(Sli::Latency)) {
            let text = "responses within {a} count as good, but users give up after {b}";
            pairs.across((s.at.field("threshold"), *s.stated().threshold()), deadline, Repair::Lower, text);
        }
    }
}
