//! How long a call or a message can be repeated: retries, queues, redeliveries, replays and clients that were offline.
//! D46 counts defaults as well, IDM-01 only what is stated.

use super::facts::{CallView, QueueView};
use super::provenance::Provenance;
use super::resolved::System;
use crate::formulas::dedup::{Redelivery, window_ms};
use crate::model::brief::{Idempotency, IdempotencyMode, Or, Span};
use crate::model::system::wait::Wait;
use crate::model::system::{Known, Origin};

/// Milliseconds, or why there is no end.
pub(crate) type Horizon = Result<f64, String>;

/// Whether something relies on idempotency keys: stated, or it states how long they are kept.
pub(crate) fn keyed(stated: Option<&Idempotency>, mode: impl Fn() -> Known<IdempotencyMode>) -> bool {
    let keyed = Some(IdempotencyMode::Keyed);
    stated.is_some_and(|i| i.mode == keyed || i.mode.is_none() && i.window.is_some() && mode().value == keyed)
}

/// Collects the sources of repeated deliveries.
struct RepeatSources<'t> {
    parts: Redelivery,
    /// Defaults do not count.
    only_stated: bool,
    t: &'t mut Provenance,
}

impl RepeatSources<'_> {
    fn counts<T>(&self, known: &Known<T>) -> bool {
        known.stated() || !self.only_stated
    }

    fn ms(&mut self, known: Known<Span>) -> f64 {
        if self.counts(&known) { self.t.num(known).unwrap_or(0.0) } else { 0.0 }
    }

    fn skew(&mut self, w: &System<'_>) {
        let skew = w.clock().skew_bound();
        if skew.stated() || w.set_aside(&skew.at) != Some(Origin::NotApplicable) {
            self.parts.skew_ms = self.ms(skew);
        }
    }

    fn queue(&mut self, q: &QueueView<'_>) -> Result<(), String> {
        let (age, receives) = (q.max_age(), q.max_receives());
        let age_is_stated = age.stated();
        if self.counts(&age) {
            match self.t.take(age) {
                Some(Or::A(age)) => self.parts.queue_age_ms = age.get(),
                _ => return Err("no window is long enough: messages can wait indefinitely".to_owned()),
            }
        }
        if q.stated().retry_span().is_some() {
            self.parts.queue_age_ms += self.ms(q.retry_span());
        } else if self.counts(&receives) {
            match self.t.take(receives) {
                Some(Or::A(n)) => self.parts.redeliveries = n.saturating_sub(1) as f64,
                // A message that has expired is not delivered again.
                _ if age_is_stated => {}
                _ => {
                    let kept =
                        q.retention().ok_or("no window is long enough: messages are redelivered without limit")?;
                    self.parts.queue_age_ms = self.ms(kept);
                }
            }
        }
        self.parts.visibility_ms = self.ms(q.visibility());
        if q.dlq_replay().stated() || q.dlq().value != Some(false) {
            self.parts.replay_ms = self.ms(q.dlq_replay());
        }
        Ok(())
    }

    fn sum(&self) -> Horizon {
        window_ms(&self.parts).map_err(|why| why.to_string())
    }
}

/// How long a message of a queue can be redelivered.
pub(crate) fn of_queue(w: &System<'_>, q: &QueueView<'_>, only_stated: bool, t: &mut Provenance) -> Horizon {
    let mut again = RepeatSources { parts: Redelivery::default(), only_stated, t };
    again.skew(w);
    again.queue(q)?;
    again.sum()
}

/// The queue that the caller consumes and whose stated redeliveries repeat a call for the longest time.
pub(crate) fn consumed_queue<'a>(c: &CallView<'a>) -> Option<QueueView<'a>> {
    let (w, caller) = (c.system(), c.caller().filter(|_| c.stated().queue().is_none())?);
    let read = w.calls_to(caller.id).filter_map(|call| w.queue(call.stated().queue().as_ref()?));
    let lasts = |q: &QueueView<'_>| of_queue(w, q, true, &mut Provenance::new()).unwrap_or(f64::INFINITY);
    read.filter(QueueView::is_durable).max_by(|a, b| lasts(a).total_cmp(&lasts(b)))
}

/// How long a call can be repeated; None if its retry settings are unknown.
pub(crate) fn of_call(
    w: &System<'_>,
    c: &CallView<'_>,
    (wait, inputs): &(Wait, Provenance),
    only_stated: bool,
    t: &mut Provenance,
) -> Option<Horizon> {
    let mut again = RepeatSources { parts: Redelivery::default(), only_stated, t };
    if !only_stated || inputs.any_stated() {
        again.t.extend(inputs);
        let Some(retries) = wait.worst_ms() else {
            return Some(Err("no window is long enough: attempts never time out".to_owned()));
        };
        again.parts.retries_ms = retries.ok()?;
    }
    again.skew(w);
    if let Some(q) = c.stated().queue().as_ref().and_then(|q| w.queue(q))
        && let Err(why) = again.queue(&q)
    {
        return Some(Err(why));
    }
    // The defaults of that queue are asked for by its own keys, not by those of each call of its consumer.
    again.only_stated = true;
    if let Some(Err(why)) = consumed_queue(c).map(|q| again.queue(&q)) {
        return Some(Err(why));
    }
    again.only_stated = only_stated;
    let from = c.stated().from().as_ref().and_then(|f| w.graph.index.get(&f.id).copied());
    for (x, reach) in w.workloads().zip(&w.graph.reach) {
        if from.is_some_and(|v| reach.services[v]) {
            again.parts.offline_ms = again.parts.offline_ms.max(again.ms(x.client_offline()));
        }
    }
    Some(again.sum())
}
