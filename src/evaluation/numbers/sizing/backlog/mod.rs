//! The messages that wait in a queue after an outage or a burst, and how long they wait.

mod bursts;

use super::cases::Cases;
use super::drain;
use super::measure::{HOUR_MS, Measure, PEAK_MS, bytes, number, rate, time};
use super::row::{Resource, Row, Weight};
use super::services::Partitions;
use super::stores::HOT;
use super::{Member, Subject};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::numbers::served::Gate;
use crate::model::system::load::exceeds;
use crate::text::count;
use crate::text::number::{roughly, rounded};

/// One queue with one of its consumers.
pub(super) struct Flow<'a> {
    cases: &'a Cases<'a>,
    part: usize,
    q: &'a QueueView<'a>,
    consumer: usize,
    /// Messages per second: at the peak, at the mean rate or else the peak, and the most that can be processed.
    peak: f64,
    mean: f64,
    done: Option<f64>,
    /// The rate of the consumers alone, and the lowest that a limit behind them allows.
    consumed: Option<f64>,
    behind: Option<(f64, &'a Row)>,
    /// A lower rate at which the instance with the most partitions is full.
    busiest: Option<f64>,
    /// Those rates hold after autoscaling. These are `done` and `busiest` before it, and its delay in ms.
    unscaled: Option<([f64; 2], f64)>,
    /// The largest bulk work of an earlier queue, as it arrives in this one.
    passed_on: Option<Outflow>,
}

/// The messages that leave a queue while it has a backlog.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Outflow {
    pub queue: FieldRef,
    pub per_s: f64,
    /// The most that leave at this rate because of bulk work.
    bulk: f64,
}

/// The load on a part behind a queue while its consumers work off bulk work.
pub(super) struct BulkLoad {
    queue: Id,
    part: usize,
    /// The multiple of its usual peak.
    times: f64,
    /// The rate of the consumers.
    per_s: f64,
}

impl BulkLoad {
    /// A stated limit slows the consumers down instead, which the wait behind the bulk work shows.
    pub fn raise(&self, by_part: &mut [Vec<Row>]) {
        for row in by_part[self.part].iter_mut().filter(|row| row.resource == Resource::Requests && row.has.is_none()) {
            let Some(need) = row.usual.map(|usual| usual * self.times) else { continue };
            if Some(need) > row.need {
                row.need = Some(need);
                row.because = phrase!("while the bulk work of {} drains at {}", self.queue, rate(self.per_s));
            }
        }
    }
}

/// "the threads of worker allow", for the part or the gate that a row is about.
fn allows(row: &Row) -> Phrase {
    match row.subject {
        Subject::Gate { noun, .. } if noun.ends_with('s') => phrase!("the {noun} of {} allow", row.name()),
        Subject::Gate { noun, .. } => phrase!("the {noun} of {} allows", row.name()),
        _ => phrase!("{} allows", row.name()),
    }
}

impl<'a> Flow<'a> {
    pub fn new(
        cases: &'a Cases<'a>,
        part: usize,
        q: &'a QueueView<'a>,
        by_part: &'a [Vec<Row>],
        earlier: &[Outflow],
    ) -> Option<Self> {
        let (network, peak) = (cases.w.network(), cases.peak().parts[part].admitted);
        let consumer =
            network.edges[network.leaving(part).next().filter(|_| peak > 0.0 || q.stated().bulk().is_some())?].to;
        let scaling = cases.w.service_at(consumer).and_then(|s| s.scale_out(&mut Provenance::new()));
        let grown = scaling.map_or(1.0, |(factor, _)| factor);
        let consumed = drain::of_consumers(cases, part, consumer, q, grown);
        let behind = drain::downstream(cases, part, consumer, by_part, grown);
        let (mean, done) = (
            cases.mean.parts[part].admitted,
            behind.map(|(most, _)| most).into_iter().chain(consumed).reduce(f64::min),
        );
        let busiest =
            drain::of_busiest(cases, consumer, q, grown).filter(|own| done.is_some_and(|all| exceeds(all, *own)));
        let unscaled = scaling.and_then(|(_, delay_ms)| {
            let behind = drain::downstream(cases, part, consumer, by_part, 1.0).map(|(most, _)| most);
            let all =
                drain::of_consumers(cases, part, consumer, q, 1.0).into_iter().chain(behind).fold(done?, f64::min);
            let slowest = drain::of_busiest(cases, consumer, q, 1.0).map_or(all, |own| own.min(all));
            (exceeds(done?, all) || exceeds(busiest.or(done)?, slowest)).then_some(([all, slowest], delay_ms))
        });
        let arriving = |own: &Outflow| {
            let from = network.part(&own.queue).filter(|_| own.bulk > 0.0)?;
            let each = drain::shares(cases, from)[part] * peak / cases.peak().parts[from].admitted;
            (each > 0.0).then_some(Outflow { per_s: each * own.per_s, bulk: each * own.bulk, ..*own })
        };
        let passed_on = earlier.iter().filter_map(arriving).max_by(|a, b| a.bulk.total_cmp(&b.bulk));
        Some(Self { cases, part, q, consumer, peak, mean, done, consumed, behind, busiest, unscaled, passed_on })
    }

    /// `None` without the rate of the consumers.
    pub fn outflow(&self) -> Option<Outflow> {
        let per_s = self.consumed.and(self.busiest.or(self.done))?;
        let own = self.q.stated().bulk().as_ref().filter(|bulk| bulk.service_time.is_none());
        let own = own.and_then(|bulk| bulk.messages).unwrap_or(0) as f64;
        let passed_on = self.passed_on.filter(|earlier| earlier.per_s >= per_s).map_or(0.0, |earlier| earlier.bulk);
        Some(Outflow { queue: self.q.at, per_s, bulk: own.max(passed_on) })
    }

    pub fn bulk_loads(&self) -> Vec<BulkLoad> {
        let Some(outflow) = self.outflow().filter(|own| own.bulk > 0.0 && self.peak > 0.0) else { return Vec::new() };
        let mut all = Vec::new();
        for (part, share) in drain::shares(self.cases, self.part).into_iter().enumerate() {
            if part != self.consumer && share > 0.0 {
                let times = 1.0 + share * (outflow.per_s / self.peak - 1.0);
                all.push(BulkLoad { queue: *self.q.id, part, times, per_s: outflow.per_s });
            }
        }
        all
    }

    /// A provider that the consumers exceed while they work off a backlog, with a remark for its row.
    pub fn overrun(&self) -> Option<(usize, Phrase)> {
        let ((most, row), consumed, cases) = (self.behind?, self.consumed?, self.cases);
        let part = cases.w.network().part(&row.at).filter(|_| row.is_of_provider() && exceeds(consumed, most))?;
        let edges = cases.incoming[part].iter().flat_map(|edge| cases.model.gates_of_edge(*edge));
        let is_limited = edges.chain(cases.model.gates(self.consumer)).any(Gate::is_rate_limiter);
        let (name, consumed, most) = (self.q.id, rate(consumed), rate(most));
        (!is_limited)
            .then(|| (part, phrase!("a backlog of {name} leaves at {consumed}; limit its consumers to {most}")))
    }

    pub fn rows(&self) -> Vec<Row> {
        if self.peak <= 0.0 {
            // Without a rate, the load that a message causes behind its consumer is not known.
            let unstated = Some(self.q.at.field("rate_in"));
            return Vec::from_iter(self.burst().map(|row| Row { doubt: row.doubt.or(unstated), ..row }));
        }
        let burst = self.overflow().or_else(|| self.burst());
        let all = [self.partition(), self.outage(), self.dead_letters(), burst, self.batch()];
        all.into_iter().flatten().chain(self.rebuilds()).collect_vec()
    }

    fn row(&self, resource: Resource, subject: Subject, measure: Measure, field: FieldRef) -> Row {
        let (trace, doubt) = self.cases.inputs(self.part);
        Row { doubt, trace, ..Row::new(self.q.at, resource, subject, measure, field) }
    }

    /// The same row against the objective on the age of messages, or else against their retention.
    fn delay(&self, subject: Subject, ms: Option<f64>, because: Phrase) -> Row {
        let target = self.cases.freshness(self.part).map(|(slo, ms)| (ms, slo.at.field("threshold")));
        let kept = self.q.retention().and_then(|known| Some((known.value?.get(), known.at)));
        let has = target.into_iter().chain(kept).min_by(|a, b| a.0.total_cmp(&b.0));
        let mut row =
            self.row(Resource::Delay, subject, Measure::Time, has.map_or(self.q.at.field("max_age"), |(_, at)| at));
        if let Some((ms, at)) = has {
            row.trace.note(at, Origin::Stated, Shown::Ms(ms));
        }
        Row { need: ms, has: has.map(|(ms, _)| ms), because, ..row }
    }

    /// The busiest partition, where no dataset has the partitions.
    fn partition(&self) -> Option<Row> {
        let is_of_topic = self.q.topic().is_some_and(|d| d.partitioning().stated().shards().is_some());
        let own = Partitions::of(self.cases, self.part, self.q).filter(|own| own.hot > 0.0 && !is_of_topic)?;
        let (need, times) = (self.peak * own.share(1.0), own.share(1.0) * own.count);
        let because = phrase!(
            "{} of one key + {} / {}",
            rate(self.peak * own.hot),
            rate(self.peak * (1.0 - own.hot)),
            count(number(own.count), "partition")
        );
        Some(Row {
            usual: Some(need),
            need: Some(need),
            because,
            remarks: vec![phrase!("{} times the mean", number(rounded(times, 2)))],
            is_risk: exceeds(times, HOT) && self.consumed.is_none(),
            ..self.row(
                Resource::Partition,
                Subject::Busiest(Member::Partition),
                Measure::Rate,
                self.q.at.field("rate_out"),
            )
        })
    }

    /// The field that would state the rate of the consumers, unless that is known.
    fn unstated_rate(&self) -> Option<FieldRef> {
        self.consumed.is_none().then(|| self.q.at.field("rate_out"))
    }

    /// The time until a backlog is gone, in words. `uneven` is its size if all instances were like the busiest.
    fn drain(&self, [messages, uneven]: [f64; 2]) -> Option<Phrase> {
        let taken = |messages: f64, per_s: f64| {
            let ms = 1000.0 * messages / (per_s - self.mean);
            if ms < HOUR_MS { roughly(ms) } else { show_ms(ms) }
        };
        let Some(done) = self.done else {
            return exceeds(self.peak, self.mean)
                .then(|| phrase!("it drains in {} if the consumers handle the peak", taken(messages, self.peak)));
        };
        let lower = self.behind.filter(|(most, _)| self.consumed.is_none_or(|own| exceeds(own, *most)));
        let limit = lower.map(|(_, row)| {
            let own = self
                .consumed
                .map_or_else(Phrase::new, |own| phrase!(" of the {} that the consumers can process", rate(own)));
            phrase!(", because {} {}{own}", allows(row), rate(done).replace('/', " messages/"))
        });
        Some(if exceeds(done, self.mean) {
            let best = if self.consumed.is_none() { " at best," } else { "" };
            let later = self.busiest.map_or_else(Phrase::new, |own| {
                let time =
                    if exceeds(own, self.mean) { phrase!("in {}", taken(uneven, own)) } else { phrase!("never") };
                phrase!(", but {time} at the busiest instance")
            });
            let (time, spare, limit) = (taken(messages, done), rate(done - self.mean), limit.unwrap_or_default());
            let when = if exceeds(self.peak, self.mean) { "at the mean rate " } else { "" };
            let scaled = if self.unscaled.is_some() { " after autoscaling" } else { "" };
            phrase!("{when}it drains in {time}{best} with {spare} to spare{scaled}{limit}{later}")
        } else if done <= 0.0
            && let Some((_, shared)) = lower
        {
            phrase!("it does not drain while other requests take all that {}", allows(shared))
        } else {
            phrase!(
                "it never drains{}",
                limit.unwrap_or_else(|| phrase!(", because the consumers process {}", rate(done)))
            )
        })
    }

    /// The longest stated time in which no message is processed, with its failure and the part that is down.
    fn longest_outage(&self) -> Option<(f64, FieldRef, Id)> {
        let (cases, q, consumer) = (self.cases, self.q, self.cases.model.at(self.consumer));
        let stopping =
            cases.all.iter().filter(|case| case.left(self.consumer).is_none() && case.left(self.part).is_some());
        let failures = stopping.filter_map(|case| cases.w.failure(&case.failure?.id?));
        let own = failures.filter_map(|f| Some((f.length(None)?.0, f.at, consumer.id?)));
        // A message that keeps failing leaves the queue after its last delivery.
        let tried = q.redelivery_ms(&mut Provenance::new()).unwrap_or(f64::INFINITY);
        let is_first = q.consumer().is_some_and(|s| s.at == consumer);
        let named = q
            .outages()
            .into_iter()
            .filter(|o| is_first && o.at.kind == "failure" && !(o.of_dependency && tried < o.ms));
        own.chain(named.map(|o| (o.ms, o.at.field(""), o.of))).max_by(|a, b| a.0.total_cmp(&b.0))
    }

    /// The messages that arrive in some time, of which `peak_ms` are at the peak, with their arithmetic.
    fn arrivals(&self, ms: f64, peak_ms: f64) -> (f64, String) {
        let peak_ms = match self.cases.unstated_mean(self.part) {
            Some(_) => {
                return (self.mean * ms / 1000.0, format!("{} x {} at the peak rate", rate(self.mean), time(ms)));
            }
            None if exceeds(self.peak, self.mean) => peak_ms.min(ms),
            None => 0.0,
        };
        let terms = [(self.peak, peak_ms, "peak"), (self.mean, ms - peak_ms, "mean")];
        let named = terms.iter().filter(|(_, ms, _)| *ms > 0.0);
        let named = named.map(|(per_s, ms, which)| format!("{} x {} at the {which} rate", rate(*per_s), time(*ms)));
        (terms.iter().map(|(per_s, ms, _)| per_s * ms / 1000.0).sum(), named.collect_vec().join(" + "))
    }

    /// The messages that fit on a node of a broker which keeps only those that wait, with that in words.
    fn on_disk(&self, t: &mut Provenance) -> Option<(f64, FieldRef, String)> {
        let d = self.cases.w.dataset(self.q.id).filter(|d| !self.q.is_log() && d.stated().disk().is_some())?;
        let size = t.num(Some(d.item_bytes_p50()).filter(Known::stated)?).filter(|size| *size > 0.0)?;
        let all = t.num(d.node_disk())? * d.partitioning().stated().shards().unwrap_or(1) as f64;
        let free = (all - d.stated().size().map_or(0.0, Size::get)).max(0.0);
        let text = format!("its room is {} of {} / {} a message", bytes(free), d.medium(), bytes(size));
        Some(((free / size).floor(), d.node_disk().at, text))
    }

    /// The messages that fit, by that or by the bound of the queue. Adds the inputs to a row.
    fn room(&self, row: &mut Row) -> Option<(f64, FieldRef)> {
        let bound = self.q.time_to_fill(&mut row.trace).map(|(ms, usual)| ms * usual / 1000.0);
        let disk = self.on_disk(&mut row.trace).filter(|(most, ..)| bound.is_none_or(|bound| *most < bound));
        let Some((most, at, text)) = disk else { return bound.map(|most| (most, self.q.at.field("bound"))) };
        row.remarks.push(text.into());
        Some((most, at))
    }

    /// The backlog of that outage, which may begin with the peak; else that of an average hour.
    fn outage(&self) -> Option<Row> {
        let (cases, q, stated) = (self.cases, self.q, self.longest_outage());
        q.is_durable().then_some(())?;
        let (ms, down) = stated.map_or((HOUR_MS, cases.model.at(self.consumer).id?), |(ms, _, down)| (ms, down));
        let peak_ms = if stated.is_some() { PEAK_MS } else { 0.0 };
        let (need, sum) = Some(self.arrivals(ms, peak_ms)).filter(|(messages, _)| *messages >= 1.0)?;
        let mut row = self.row(Resource::Backlog, Subject::Outage(ms), Measure::Count, q.at.field("bound"));
        let full = self.room(&mut row);
        let kept = q.retention().and_then(|known| Some((known.at, row.trace.num(known)?)));
        let has = full
            .into_iter()
            .chain(kept.map(|(at, ms)| (self.arrivals(ms, peak_ms).0, at)))
            .min_by(|a, b| a.0.total_cmp(&b.0));
        // Any backlog grows further if the consumers are too slow, so no size is enough.
        let has =
            has.filter(|(messages, _)| need > *messages || self.done.is_none_or(|done| !exceeds(self.mean, done)));
        let average = self.mean * ms / 1000.0;
        let is_tight = |(most, _): &(f64, FieldRef)| exceeds(self.peak * ms / 1000.0, *most) && average <= *most;
        row.remarks.splice(..0, exceeds(need, average).then(|| phrase!("{} on average", number(average))));
        row.remarks.extend(
            full.filter(is_tight)
                .map(|(messages, _)| phrase!("at the peak it is full in {}", roughly(1000.0 * messages / self.peak))),
        );
        row.remarks.extend(self.drain([need; 2]));
        row.remarks.extend(kept.map(|(_, ms)| phrase!("messages are kept for {}", show_ms(ms))));
        let is_averaged = cases.unstated_mean(self.part).is_none();
        Some(Row {
            need: Some(need),
            has: has.map(|(messages, _)| messages),
            field: has.map_or(row.field, |(_, at)| at),
            because: phrase!("while {down} is down, {sum}"),
            failure: stated.map(|(_, at, _)| at),
            drains_at_best: self.done.is_some() && self.consumed.is_none(),
            drains_in: Some(self.done.unwrap_or(self.peak))
                .filter(|per_s| exceeds(*per_s, self.mean) && self.busiest.is_none())
                .map(|per_s| 1000.0 * need / (per_s - self.mean)),
            is_endless: is_averaged && self.busiest.or(self.done).is_some_and(|done| !exceeds(done, self.mean)),
            weight: if stated.is_some() { Weight::Warning } else { Weight::Advice },
            ..row
        })
    }

    /// The messages that use up their deliveries in the longest stated outage of a part that the consumers need.
    fn dead_letters(&self) -> Option<Row> {
        let tried = self.q.dead_letter_ms()?;
        let longer = self.q.outages().into_iter().filter(|own| own.of_dependency && tried < own.ms);
        let outage = longer.max_by(|a, b| a.ms.total_cmp(&b.ms))?;
        let (messages, sum) = self.arrivals(outage.ms - tried, PEAK_MS);
        let because = phrase!(
            "while {} is down for {}, a message uses up its deliveries in {}: up to {sum} = {} to replay",
            outage.of,
            time(outage.ms),
            time(tried),
            number(messages)
        );
        let row = self.row(Resource::Backlog, "dead letters".into(), Measure::Count, self.q.at.field("dlq"));
        Some(Row { because, ..row })
    }

    /// The time in which the instance with the fewest messages fills a batch.
    fn batch(&self) -> Option<Row> {
        let (cases, w) = (self.cases, self.cases.w);
        let calls = w
            .network()
            .leaving(self.consumer)
            .filter_map(|edge| *w.call_at(w.network().edges[edge].call?)?.stated().batch());
        let size = calls
            .chain(*self.q.stated().batch())
            .max()
            .filter(|size| *size > 1 && cases.freshness(self.part).is_some())? as f64;
        let instances = (*w.service_at(self.consumer)?.stated().replicas())? as f64;
        let share = Partitions::of(cases, self.part, self.q)
            .filter(|own| own.count > 1.0)
            .map_or(1.0 / instances, |own| (1.0 - own.hot) * (own.count / instances).floor().max(1.0) / own.count);
        let per_s = Some(self.mean * share).filter(|per_s| *per_s > 0.0)?;
        let because = phrase!("{} messages / {} of one instance, unless it sends earlier", number(size), rate(per_s));
        let row = self.delay(Subject::BatchWait, Some(1000.0 * size / per_s), because);
        Some(Row { weight: Weight::Advice, doubt: cases.unstated_mean(self.part), ..row })
    }

    /// The time in which the consumers fill a derived store again, beside their usual work.
    fn rebuilds(&self) -> Vec<Row> {
        let w = self.cases.w;
        let of_store = |edge: usize| {
            let at = w.network().parts[w.network().edges[edge].to];
            let d = w.dataset(&at.id?).filter(|d| d.at == at && *d.stated().system_of_record() == Some(false))?;
            let (done, mut trace) = (self.done.filter(|done| exceeds(*done, self.mean))?, Provenance::new());
            (d.stated().size().is_some() && d.item_bytes_p50().stated()).then_some(())?;
            let items =
                Some(trace.num(d.size())? / trace.num(d.item_bytes_p50())?).filter(|items| items.is_finite())?;
            let kept = self.q.retention().and_then(|known| Some((known.at, trace.num(known)?)));
            Some(Row {
                need: Some(1000.0 * items / (done - self.mean)),
                has: kept.map(|(_, ms)| ms),
                because: phrase!("{} items / {} that the consumers have spare", number(items), rate(done - self.mean)),
                remarks: Vec::from_iter(
                    kept.map(|(_, ms)| phrase!("{} keeps its messages for {}", self.q.id, show_ms(ms))),
                ),
                weight: Weight::Advice,
                doubt: self.unstated_rate(),
                trace,
                ..Row::new(
                    d.at,
                    Resource::Delay,
                    Subject::Rebuild,
                    Measure::Time,
                    kept.map_or(self.q.at.field("max_age"), |(at, _)| at),
                )
            })
        };
        w.network().leaving(self.consumer).filter_map(of_store).collect_vec()
    }
}
