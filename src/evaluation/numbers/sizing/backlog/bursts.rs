//! The backlog of a burst or of bulk work, and the wait behind it.

use super::{Flow, allows};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::ramp::Ramp;
use crate::evaluation::numbers::sizing::drain;
use crate::evaluation::numbers::sizing::measure::{Measure, number, rate, time};
use crate::evaluation::numbers::sizing::{Resource, Row, Subject, Weight};
use crate::model::system::admitted::exceeds;
use crate::text::count;

/// Messages that arrive faster than they are processed.
#[derive(Clone, Copy)]
struct Burst {
    messages: f64,
    /// The time of one, where it differs from that of other messages.
    own_ms: Option<f64>,
    /// The rate of all arrivals and its length in seconds, unless they come at once.
    surge: Option<(f64, f64)>,
}

impl Flow<'_> {
    /// The rate of all consumers, and that at which the busiest one is full.
    fn ramps(&self) -> Option<[Ramp; 2]> {
        let after = [self.done?, self.busiest.or(self.done)?];
        let (before, delay_ms) = self.unscaled.unwrap_or((after, 0.0));
        Some([0, 1].map(|i| Ramp { before: before[i], after: after[i], delay_s: delay_ms / 1000.0 }))
    }

    /// The messages that wait here when an earlier queue has passed on its bulk work.
    fn left_over(&self) -> Option<f64> {
        self.passed_on.zip(self.done).map(|(earlier, done)| earlier.bulk * (1.0 - done / earlier.per_s))
    }

    /// The stated backlog, the bulk work, and the excess of the burst of each workload.
    fn bursts(&self) -> impl Iterator<Item = Burst> {
        let (cases, stated) = (self.cases, self.q.stated());
        let excess = move |x: WorkloadView<'_>| {
            let (burst, peak) = (x.stated().burst().as_ref()?, (*x.stated().rate_peak())?.get());
            let more = (burst.ratio? - 1.0) * peak * cases.model.share_of(&x.at, self.part);
            let (per_s, seconds) = (self.peak + more, burst.length?.get() / 1000.0);
            Some(Burst {
                messages: self.ramps()?[0].backlog(per_s, seconds),
                own_ms: None,
                surge: Some((per_s, seconds)),
            })
        };
        let bulk = stated.bulk().as_ref().and_then(|bulk| {
            Some(Burst { messages: bulk.messages? as f64, own_ms: bulk.service_time.map(Span::get), surge: None })
        });
        let waiting = stated.backlog().map(|messages| messages as f64).into_iter().chain(self.left_over());
        cases
            .workloads(self.part)
            .filter_map(excess)
            .chain(waiting.map(|messages| Burst { messages, own_ms: None, surge: None }))
            .chain(bulk)
            .filter(|burst| burst.messages > 0.0)
    }

    /// The largest burst, if the queue cannot hold it.
    pub(super) fn overflow(&self) -> Option<Row> {
        let most = self.bursts().map(|burst| burst.messages).reduce(f64::max)?;
        let mut row = self.row(Resource::Backlog, Subject::BurstBacklog, Measure::Count, self.q.at.field("bound"));
        let (room, field) = self.room(&mut row).filter(|(room, _)| exceeds(most, *room))?;
        Some(Row {
            field,
            need: Some(most),
            has: Some(room),
            because: format!("{} messages do not fit", number(most - room)),
            ..row
        })
    }

    /// The wait behind bulk work whose messages each take `ms`.
    fn wait_behind_slow(&self, messages: f64, ms: f64) -> Row {
        let scaling = self.cases.w.service_at(self.consumer).and_then(|s| s.scale_out(&mut Provenance::new()));
        let (grown, delay_ms) = scaling.unwrap_or((1.0, 0.0));
        let [first, slots] = [1.0, grown].map(|grown| drain::slots(self.cases, self.consumer, self.q, grown));
        let backlog = count(number(messages), "message");
        let Some((first, slots)) = first.zip(slots) else {
            let row = self.delay(Subject::BurstWait, None, format!("{backlog} x {}", time(ms)));
            return Row { doubt: Some(self.q.at.field("consumers")), ..row };
        };
        let (after, sum) = match self.behind.filter(|(most, _)| 1000.0 * slots / ms > *most) {
            Some((most, row)) => (most, format!("{backlog} / the {} that {}", rate(most), allows(row))),
            None => (1000.0 * slots / ms, format!("{backlog} x {} / {}", time(ms), count(number(slots), "worker"))),
        };
        let ramp = Ramp { before: after.min(1000.0 * first / ms), after, delay_s: delay_ms / 1000.0 };
        let early = exceeds(after, ramp.before)
            .then(|| format!(", with only {} in the first {}", count(number(first), "worker"), time(delay_ms)));
        let because = sum + &early.unwrap_or_default();
        Row { doubt: None, ..self.delay(Subject::BurstWait, Some(ramp.longest_wait(messages, f64::INFINITY)), because) }
    }

    /// Without a capacity, the threads of all instances count, although some start only after a time that is not stated.
    fn unstated_delay(&self) -> Option<FieldRef> {
        let s = self.cases.w.service_at(self.consumer)?;
        let is_counted = (*s.stated().replicas())? < (*s.stated().max_replicas())?
            && s.load().capacity.is_none()
            && self.cases.model.gates(self.consumer).iter().any(|gate| gate.copies.most > 1.0);
        (is_counted && s.scale_up_ms(&mut Provenance::new()).is_none()).then(|| s.at.field("scaling.delay"))
    }

    fn wait_behind(&self, Burst { messages, own_ms, surge }: Burst) -> Row {
        if let Some(ms) = own_ms {
            return self.wait_behind_slow(messages, ms);
        }
        let ramp = self.ramps().map(|[_, slowest]| slowest);
        let (all, per_s) = surge.map_or((messages, f64::INFINITY), |(per_s, seconds)| (per_s * seconds, per_s));
        let backlog = count(number(messages), "message");
        let arrivals = surge.map(|(per_s, seconds)| format!("{} for {}", rate(per_s), time(1000.0 * seconds)));
        let because = match (ramp, arrivals) {
            (None, _) => backlog,
            (Some(Ramp { before, after, delay_s }), arrivals) if exceeds(after, before) => format!(
                "{} against {} that autoscaling raises to {} after {}",
                arrivals.unwrap_or(backlog),
                rate(before),
                rate(after),
                time(1000.0 * delay_s)
            ),
            (Some(ramp), Some(arrivals)) if self.busiest.is_some() => {
                format!("{arrivals} against {}", rate(ramp.after))
            }
            (Some(ramp), _) => format!("{backlog} / {}", rate(ramp.after)),
        };
        let row = self.delay(Subject::BurstWait, ramp.map(|ramp| ramp.longest_wait(all, per_s)), because);
        let full = self.busiest.map(|_| "the busiest instance is full at that rate".to_owned());
        let source = self.passed_on.filter(|_| self.left_over() == Some(messages)).and_then(|earlier| {
            Some(format!("{} passes on its bulk work at {}", earlier.queue.id?, rate(earlier.per_s)))
        });
        let remarks = source.into_iter().chain(full).chain(self.drain(messages)).collect();
        Row { remarks, doubt: self.unstated_rate().or(row.doubt), ..row }
    }

    /// The longest wait behind a burst.
    pub(super) fn burst(&self) -> Option<Row> {
        let (q, all) = (self.q, self.bursts().map(|burst| self.wait_behind(burst)));
        let row = all.max_by(|a, b| a.need.unwrap_or(0.0).total_cmp(&b.need.unwrap_or(0.0)))?;
        // Under these disciplines, other messages do not wait behind a burst.
        let is_fifo = matches!(q.stated().discipline(), None | Some(QueueDiscipline::Fifo));
        Some(Row {
            weight: if is_fifo { Weight::Warning } else { Weight::Advice },
            doubt: row.doubt.or(self.unstated_delay()),
            ..row
        })
    }
}
