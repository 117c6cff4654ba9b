//! OVL-08: queued messages expire before they are processed.

use super::slow_consumers::speed_up;
use super::{error_if, outage};
use crate::evaluation::rules::prelude::*;
use crate::formulas::queueing::{drain_ms, oldest_ms};

rule!("OVL-08" "backlog-expires" Error Justified Data, "queued messages expire before they are processed", topic Queues, breaks [Disruption]);

/// A backlog with its rates per second.
struct Backlog {
    messages: f64,
    arrive: f64,
    leave: f64,
    /// New messages are processed before old ones, so only the spare rate works on the backlog.
    new_first: bool,
    bounded: bool,
}

impl Backlog {
    /// The longest wait of a message in milliseconds; None if it grows without limit.
    fn longest_wait(&self) -> Option<f64> {
        if self.new_first {
            drain_ms(self.messages, self.arrive, self.leave).ok()
        } else if self.arrive >= self.leave && !self.bounded {
            None
        } else {
            oldest_ms(self.messages, self.arrive, self.leave).ok()
        }
    }

    /// Whether the first message is the oldest, because the backlog built up more slowly than it is processed.
    fn first_is_oldest(&self) -> bool {
        !self.new_first && self.arrive > 0.0 && self.arrive < self.leave
    }

    /// Messages per second of waiting time.
    fn per_s(&self) -> f64 {
        match (self.new_first, self.arrive > 0.0) {
            (true, _) => self.leave - self.arrive,
            (false, true) => self.arrive.min(self.leave),
            (false, false) => self.leave,
        }
    }

    fn describe(&self, wait: Option<f64>, age: f64) -> String {
        let messages = self.messages;
        let wait = match wait.map(show_ms) {
            None => {
                let (arrive, leave) = (show_short(self.arrive), show_short(self.leave));
                return format!(
                    "{arrive}/s arrive and {leave}/s are processed, so the backlog grows until messages expire"
                );
            }
            Some(wait) if self.new_first => format!("a backlog of {messages} messages drains in {wait}"),
            Some(wait) if self.first_is_oldest() => format!("the oldest of {messages} queued messages is {wait} old"),
            Some(wait) => format!("the last of {messages} queued messages waits {wait}"),
        };
        format!("{wait}, but messages expire after {}", show_ms(age))
    }
}

/// The messages of a full queue, unless its bound is the retention of a log.
fn room(q: &QueueView<'_>) -> Option<u64> {
    match *q.stated().bound() {
        Some(Or::B(Or::A(items))) => Some(items),
        Some(Or::A(wait)) if *q.stated().kind() != Some(QueueKind::BrokerLog) => {
            Some((wait.get() / 1000.0 * q.rate_out().value?.get()) as u64)
        }
        _ => None,
    }
}

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    // These disciplines process the newest messages first or drop expired ones, so a backlog delays no new message.
    if matches!(*q.stated().discipline(), Some(QueueDiscipline::AdaptiveLifo | QueueDiscipline::Codel)) {
        return;
    }
    let lost = outage::loss(q);
    let reported = !lost.as_ref().is_some_and(outage::Loss::is_expected) && backlog(rule, q, out);
    if let Some(loss) = lost.filter(|_| !reported) {
        loss.report(rule, q, out);
    }
}

/// Reports a backlog that outlasts its messages, and returns whether there is one.
fn backlog(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) -> bool {
    let mut t = out.trace();
    let Some((kept_by, Some(age))) = q.retention().map(|known| (known.at, t.num(known))) else { return false };
    let (bound, stated) = (room(q), *q.stated().backlog());
    let messages = stated.into_iter().chain(bound).min();
    if stated.is_some() || bound.is_none() {
        t.take(q.backlog());
    }
    if bound.is_some() {
        t.take(q.bound());
    }
    let (arrive, leave) = (q.take_rate_in(&mut t), q.take_rate_out(&mut t));
    let timed = stated.is_none() && matches!(*q.stated().bound(), Some(Or::A(_)));
    // A bound in time is the wait of a full queue, whatever arrives.
    let arrive = if timed { Some(0.0) } else { arrive };
    let (Some(messages), Some(arrive), Some(leave)) = (messages, arrive, leave) else {
        out.unjudged(rule, std::slice::from_ref(&q.at), &t);
        return false;
    };
    // First in, first out gives the shortest wait for the oldest message.
    let Some(discipline) = t.mention(q.discipline()) else { return false };
    let new_first = matches!(discipline, QueueDiscipline::Lifo | QueueDiscipline::Priority);
    let backlog = Backlog { messages: messages as f64, arrive, leave, new_first, bounded: bound.is_some() };
    let wait = backlog.longest_wait();
    if wait.is_some_and(|ms| ms <= age) {
        return false;
    }
    // Without a stated backlog, only an overload that the brief does not mention fills the queue.
    out.report_at(error_if(stated.is_some() || arrive >= leave), rule, &[&q.at], t, |finding| {
        let newest = vec![set(&q.at, "discipline", "adaptive_lifo")];
        let mut finding = finding
            .about(backlog.describe(wait, age))
            .because(kept_by)
            .condition(format!("{} arrive", per_s(arrive)))
            .because(q.at.field(if backlog.first_is_oldest() { "rate_in" } else { "rate_out" }))
            .fix(3, "accept the loss: drop expired messages and process the newest first", newest);
        if let Some(wait) = wait.filter(|_| !q.is_awaited()) {
            let longer = rounded_up(2.0 * wait).to_string();
            finding = finding.fix(0, format!("keep messages for {longer}"), outage::keep_for(q, 2.0 * wait));
        }
        let seconds = age / 1000.0;
        // More consumers do not help messages that are too old before their turn comes.
        let late = !new_first && backlog.messages > arrive * seconds;
        if !late && !timed && seconds > 0.0 {
            let spare = if new_first { arrive } else { 0.0 };
            let faster = (spare + backlog.messages / seconds).max(arrive).ceil() + 1.0;
            finding = speed_up(finding, q, faster);
        }
        let useful = (backlog.per_s() * seconds).floor();
        if useful >= 1.0 {
            finding = finding.set(2, format!("limit the queue to {useful:.0} messages"), "bound", useful as i64);
        }
        finding
    });
    true
}
