//! The backlog of a burst or of bulk work, and the wait behind it.

use super::{Flow, allows};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::ramp::Ramp;
use crate::evaluation::numbers::sizing::drain;
use crate::evaluation::numbers::sizing::measure::{Measure, number, rate, time};
use crate::evaluation::numbers::sizing::{NeededRate, Resource, Row, Subject, Weight};
use crate::model::system::load::exceeds;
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
            // A burst that fits today still decides the load at which an objective is missed.
            .filter(move |burst| {
                let is_surge = burst.surge.is_some_and(|(per_s, seconds)| exceeds(per_s, self.peak) && seconds > 0.0);
                burst.messages > 0.0 || is_surge && cases.freshness(self.part).is_some()
            })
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
            because: phrase!("{} messages do not fit", number(most - room)),
            ..row
        })
    }

    /// The wait behind bulk work whose messages each take `ms`.
    fn wait_behind_slow(&self, messages: f64, ms: f64) -> Row {
        let scaling = self.cases.w.service_at(self.consumer).and_then(|s| s.scale_out(&mut Provenance::new()));
        let (grown, delay_ms) = scaling.unwrap_or((1.0, 0.0));
        let [first, slots] = [1.0, grown].map(|grown| drain::slots(self.cases, self.consumer, self.q, grown));
        let backlog = Phrase::from(count(number(messages), "message"));
        let Some((first, slots)) = first.zip(slots) else {
            let row = self.delay(Subject::BurstWait, None, phrase!("{backlog} x {}", time(ms)));
            return Row { doubt: Some(self.q.at.field("consumers")), ..row };
        };
        let (after, sum) = match self.behind.filter(|(most, _)| 1000.0 * slots / ms > *most) {
            Some((most, row)) => (most, phrase!("{backlog} / the {} that {}", rate(most), allows(row))),
            None => (1000.0 * slots / ms, phrase!("{backlog} x {} / {}", time(ms), count(number(slots), "worker"))),
        };
        let ramp = Ramp { before: after.min(1000.0 * first / ms), after, delay_s: delay_ms / 1000.0 };
        let early = exceeds(after, ramp.before)
            .then(|| phrase!(", with only {} in the first {}", count(number(first), "worker"), time(delay_ms)));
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

    /// The consumer, if more of its instances are all that a rate takes.
    fn only_limit(&self, per_s: f64) -> Option<Id> {
        let s = self.cases.w.service_at(self.consumer).filter(|_| self.cases.only_inbox(self.consumer).is_some())?;
        let grown = per_s / s.stated().capacity().filter(|_| s.stated().util_peak().is_none())?.get();
        let others = [
            drain::of_consumers(self.cases, self.part, self.consumer, self.q, grown),
            drain::of_busiest(self.cases, self.consumer, self.q, grown),
            self.behind.map(|(most, _)| most),
        ];
        others.into_iter().flatten().all(|most| !exceeds(per_s, most)).then_some(*s.id)
    }

    fn needed_rate(&self, ramp: Ramp, (messages, arriving): (f64, f64), limit_ms: f64) -> Option<NeededRate> {
        // Data is fresh only once its message is processed.
        let is_freshness = |(slo, _): (SloView<'_>, f64)| *slo.stated().sli() == Some(Sli::Freshness);
        let counts_work = self.cases.freshness(self.part).is_some_and(is_freshness);
        let limit_ms = limit_ms - if counts_work { self.cases.peak().parts[self.consumer].held_ms } else { 0.0 };
        let scaled = ramp.rate_for(messages, arriving, limit_ms).filter(|_| self.unscaled.is_some());
        let per_s = scaled.or_else(|| Ramp { delay_s: 0.0, ..ramp }.rate_for(messages, arriving, limit_ms))?;
        let behind =
            self.behind.filter(|(most, row)| exceeds(per_s, *most) && row.at != self.cases.model.at(self.consumer));
        let alone = drain::full_at(self.cases, self.consumer, self.q, 1.0).map(|[_, alone]| alone);
        Some(NeededRate {
            per_s,
            behind: behind.and_then(|(_, row)| row.at.id),
            exceeds_partition: alone.is_some_and(|most| exceeds(per_s, most)),
            is_after_scaling: scaled.is_some(),
            consumer: self.only_limit(per_s),
        })
    }

    /// The end of the largest backlog of a burst, in words.
    fn end_of(&self, messages: f64, surge: Option<(f64, f64)>) -> Option<Phrase> {
        let Some(([all, slowest], (per_s, seconds))) = self.ramps().zip(surge) else {
            return self.drain([messages; 2]);
        };
        let (left, spare) = (all.left_at_end(per_s, seconds), all.after - per_s);
        if left > 0.0 {
            return self.drain([left, slowest.left_at_end(per_s, seconds)]);
        }
        (messages > 0.0).then(|| {
            let ms = 1000.0 * messages / spare;
            phrase!("{} messages then drain in {}, with {} to spare", number(messages), time(ms), rate(spare))
        })
    }

    fn wait_behind(&self, Burst { messages, own_ms, surge }: Burst) -> Row {
        if let Some(ms) = own_ms {
            return self.wait_behind_slow(messages, ms);
        }
        let ramp = self.ramps().map(|[_, slowest]| slowest);
        let (all, per_s) = surge.map_or((messages, f64::INFINITY), |(per_s, seconds)| (per_s * seconds, per_s));
        let backlog = Phrase::from(count(number(messages), "message"));
        let arrivals = surge.map(|(per_s, seconds)| phrase!("{} for {}", rate(per_s), time(1000.0 * seconds)));
        // Only the partition of such a key may fall behind, so the backlog is not that of all.
        let has_hot_key = super::Partitions::of(self.cases, self.part, self.q).is_some_and(|own| own.hot > 0.0);
        let because = match (ramp, arrivals) {
            (None, _) => backlog,
            (Some(Ramp { before, after, delay_s }), arrivals) if exceeds(after, before) => phrase!(
                "{} against {} that autoscaling raises to {} after {}",
                arrivals.unwrap_or(backlog),
                rate(before),
                rate(after),
                time(1000.0 * delay_s)
            ),
            (Some(ramp), Some(arrivals)) if self.busiest.is_some() || has_hot_key || messages == 0.0 => {
                phrase!("{arrivals} against {}", rate(ramp.after))
            }
            (Some(ramp), _) => phrase!("{backlog} / {}", rate(ramp.after)),
        };
        let row = self.delay(Subject::BurstWait, ramp.map(|ramp| ramp.longest_wait(all, per_s)), because);
        let full = self.busiest.map(|_| phrase!("the busiest instance is full at that rate"));
        let source = self.passed_on.filter(|_| self.left_over() == Some(messages)).and_then(|earlier| {
            Some(phrase!("{} passes on its bulk work at {}", earlier.queue.id?, rate(earlier.per_s)))
        });
        let remarks = source.into_iter().chain(full).chain(self.end_of(messages, surge)).collect_vec();
        let missed = ramp.zip(row.has).filter(|_| row.is_exceeded());
        let needed_rate = missed.and_then(|(ramp, limit_ms)| self.needed_rate(ramp, (all, per_s), limit_ms));
        let met = ramp.zip(row.has).zip(surge).filter(|_| !row.is_exceeded() && row.trace.is_proven());
        let runs_out_at = met.map(|((ramp, limit_ms), (per_s, seconds))| ramp.highest_load(seconds, limit_ms) / per_s);
        let is_even = self.unscaled.is_none() && self.busiest.is_none() && !has_hot_key;
        // Other workloads are held up for as long, but send no more than usual.
        let is_alone = self.cases.workloads(self.part).count() == 1;
        let burst_ms = surge.filter(|_| is_even).map(|(per_s, seconds)| {
            let during = seconds * if is_alone && self.mean > 0.0 { per_s / self.mean } else { 1.0 };
            // Messages are late until the backlog is gone, also those after the burst.
            let spare = self.done.map(|done| done - self.mean).filter(|spare| *spare > 0.0);
            1000.0 * (during + spare.map_or(0.0, |spare| messages / spare))
        });
        Row { remarks, needed_rate, burst_ms, runs_out_at, doubt: self.unstated_rate().or(row.doubt), ..row }
    }

    /// The longest wait behind a burst.
    pub(super) fn burst(&self) -> Option<Row> {
        let (q, all) = (self.q, self.bursts().map(|burst| self.wait_behind(burst)).collect_vec());
        let runs_out_at = all.iter().filter_map(|row| row.runs_out_at).reduce(f64::min);
        let row = all.into_iter().max_by(|a, b| a.need.unwrap_or(0.0).total_cmp(&b.need.unwrap_or(0.0)))?;
        // Under these disciplines, other messages do not wait behind a burst.
        let is_fifo = matches!(q.stated().discipline(), None | Some(QueueDiscipline::Fifo));
        Some(Row {
            weight: if is_fifo { Weight::Warning } else { Weight::Advice },
            doubt: row.doubt.or(self.unstated_delay()),
            runs_out_at: runs_out_at.filter(|_| is_fifo && !row.is_exceeded()),
            ..row
        })
    }
}
