//! The consumers of a queue and the rate that they reach together.

use super::fact::{FieldRef, Known};
use super::facts::{CallView, DatasetView, QueueView, ServiceView};
use super::provenance::Provenance;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::Kind as ProductKind;
use crate::model::brief::{
    DataClass, Or, QueueKind, QueueOrdering, Rate, ResourceLimitKind, Semantics, SkewKind, StoreProduct,
};

/// The limit on the number of concurrent consumers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Bottleneck {
    Consumers,
    Partitions,
    TotalOrder,
    /// Messages are ordered by key, and there are few keys.
    Keys,
}

/// Consumers that work at the same time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Active {
    pub count: u64,
    pub by: Bottleneck,
    /// Time for one message, ms.
    pub ms: f64,
}

/// Messages per second that all consumers process.
#[derive(Debug, Clone)]
pub(crate) struct Throughput {
    pub per_s: f64,
    /// The field that limits it.
    pub at: FieldRef,
    /// None where a stated rate or capacity is the limit.
    pub active: Option<Active>,
    pub trace: Provenance,
}

impl<'a> QueueView<'a> {
    /// The service that consumes its messages; None if the service that it belongs to only produces them.
    pub(crate) fn consumer(&self) -> Option<ServiceView<'a>> {
        if let Some(callee) = self.senders().first().and_then(CallView::callee) {
            return Some(callee).filter(|callee| !callee.is_store());
        }
        let service = self.system().service(self.raw.on.as_ref()?)?;
        (self.works_on_data_of(&service) != Some(false)).then_some(service)
    }

    /// Whether its operations are on the datasets of a service; None unless both are stated.
    fn works_on_data_of(&self, s: &ServiceView<'_>) -> Option<bool> {
        let operations = self.raw.operations.as_ref().filter(|all| !all.is_empty())?;
        let datasets = s.raw.datasets.as_ref()?;
        let own = |o: &str| datasets.iter().any(|d| o.split_once('.').is_some_and(|(dataset, _)| **d == *dataset));
        Some(operations.iter().any(|o| own(o)))
    }

    /// The consumer, unless its times may be those of other requests: a service that answers callers also sends to brokers.
    pub(crate) fn worker(&self) -> Option<ServiceView<'a>> {
        let (w, s) = (self.system(), self.consumer()?);
        if !self.senders().is_empty() || self.raw.kind == Some(QueueKind::InMemory) {
            return Some(s);
        }
        let answers = self.raw.kind.is_some() && w.calls_to(s.id).any(|c| c.is_awaited());
        let sends = w.calls_from(s.id).any(|c| !c.is_awaited() && c.buffer().is_none());
        let produces = self.raw.kind == Some(QueueKind::DbOutbox) || answers || sends;
        (!produces).then_some(s)
    }

    /// Whether a caller waits until its messages are processed.
    pub(crate) fn is_awaited(&self) -> bool {
        let senders = self.senders();
        match self.raw.kind {
            Some(QueueKind::BrokerLog | QueueKind::DbOutbox) => false,
            Some(QueueKind::BrokerQueue) => senders.iter().any(CallView::is_awaited),
            _ => senders.is_empty() || senders.iter().any(CallView::is_awaited),
        }
    }

    /// The times that its bound exists: each instance of a service has its own queue of requests.
    pub(crate) fn copies(&self, t: &mut Provenance) -> f64 {
        let is_own = self.is_awaited() && self.raw.kind != Some(QueueKind::BrokerQueue);
        let host = self.raw.on.as_ref().filter(|_| is_own).and_then(|on| self.system().service_behind(on));
        host.filter(|s| s.active_instances() > Some(1)).and_then(|s| t.take(s.replicas())).map_or(1.0, |n| n as f64)
    }

    /// The dataset that stores its messages: a log of the same name, else the only log that its consumer reads.
    pub(crate) fn topic(&self) -> Option<DatasetView<'a>> {
        let w = self.system();
        let is_log = |d: &DatasetView<'_>| match d.raw.product {
            Some(product) => {
                product.carries_messages()
                    || d.raw.class == Some(DataClass::Log) && d.raw.semantics == Some(Semantics::AppendLog)
            }
            None => {
                d.raw.class == Some(DataClass::Log)
                    || matches!(d.raw.semantics, Some(Semantics::AppendLog | Semantics::Queue))
            }
        };
        if let Some(namesake) = w.dataset(self.id).filter(is_log) {
            return Some(namesake);
        }
        let effects = self.carried();
        let read = |d: &DatasetView<'_>| !effects.iter().any(|o| o.dataset.id == d.id && o.writes());
        // A log that its consumer calls gets the results.
        let consumer = self.consumer()?;
        let listed = consumer.raw.datasets.elements().filter(|d| !consumer.calls_dataset(d.id));
        let datasets = listed.filter_map(|d| w.dataset(d));
        let mut logs = datasets.filter(is_log).filter(read).filter(|d| w.queue(d.id).is_none());
        logs.next().filter(|_| logs.next().is_none() && self.raw.kind != Some(QueueKind::InMemory))
    }

    /// Whether it has the names of its topic and its consumer, which the line of parts gives to a consumer group.
    pub(crate) fn is_named_as_group(&self) -> bool {
        self.topic()
            .zip(self.consumer())
            .is_some_and(|(topic, consumer)| self.id.text() == format!("{}-{}", topic.id, consumer.id))
    }

    /// Whether it is a partitioned log, by its kind or else by the product of its topic.
    pub(crate) fn is_log(&self) -> bool {
        let by_product = || self.topic().and_then(|d| d.raw.product).map(StoreProduct::kind) == Some(ProductKind::Log);
        self.raw.kind.map_or_else(by_product, |kind| kind == QueueKind::BrokerLog)
    }

    /// Its partitions: stated, else the shards of its topic, else a partition limit of its consumer.
    fn partitions_read(&self, worker: &ServiceView<'_>) -> Option<Known<u64>> {
        if self.raw.partitions.is_some() {
            return Some(self.partitions());
        }
        // The consumers of other brokers share a queue.
        if !self.is_log() {
            return None;
        }
        let of_limit = || {
            let mut all = self.system().limits_of(worker.id);
            let limit = all.find(|l| l.raw.kind == Some(ResourceLimitKind::Partition) && l.raw.peak_use.is_none())?;
            let Or::A(count) = limit.raw.limit? else { return None };
            Some(limit.limit().map(|_| count))
        };
        self.topic().map(|d| d.partitioning().shards()).filter(Known::stated).or_else(of_limit)
    }

    /// The keys of the only workload that reaches its consumer, if messages are stated to be ordered by key.
    fn keys(&self, worker: &ServiceView<'_>) -> Option<Known<u64>> {
        self.raw.ordering.filter(|order| *order == QueueOrdering::PerKey)?;
        let w = self.system();
        let mut reaching = w.workloads().enumerate().filter(|(place, _)| w.graph.reaches(*place, worker.id));
        let (_, only) = reaching.next().filter(|_| reaching.next().is_none())?;
        let single = only.skew_kind().value == Some(SkewKind::SingleKey)
            && only.raw.skew.as_ref().and_then(|skew| skew.hot_share).is_none_or(|share| share.get() >= 1.0);
        Some(if single { only.skew_kind().map(|_| 1) } else { only.key_count() })
    }

    /// The stated limits on the consumers that work at the same time.
    pub(crate) fn parallelism(&self) -> Vec<(Bottleneck, Known<u64>)> {
        let Some(worker) = self.worker() else { return Vec::new() };
        let total = (self.raw.ordering == Some(QueueOrdering::Total)).then(|| self.ordering().map(|_| 1));
        // On a tie the first wins, because more consumers cannot raise it.
        let counts = [
            (Bottleneck::TotalOrder, total),
            (Bottleneck::Keys, self.keys(&worker)),
            (Bottleneck::Partitions, self.partitions_read(&worker)),
            (Bottleneck::Consumers, Some(self.consumers())),
        ];
        counts.into_iter().filter_map(|(by, count)| Some((by, count.filter(Known::stated)?))).collect_vec()
    }

    /// The fewest of consumers, partitions and ordered streams, over the service time.
    pub(crate) fn calculated(&self) -> Option<Throughput> {
        let (by, count) = self.parallelism().into_iter().min_by_key(|(_, count)| count.value)?;
        self.rate_of(by, count)
    }

    /// The rate that the threads of its consumer allow on the most instances, if they have no other work.
    pub(crate) fn thread_rate(&self) -> Option<Throughput> {
        self.worker().filter(ServiceView::only_consumes)?;
        self.most_thread_rate()
    }

    /// The same for all work of its consumer, which may also get requests.
    pub(crate) fn most_thread_rate(&self) -> Option<Throughput> {
        let (w, worker) = (self.system(), self.worker()?);
        super::backing::only(w.queues().filter(|q| q.worker().is_some_and(|s| s.at == worker.at)))?;
        let limit = w.threads_of(worker.id)?;
        let all = *limit.raw.limit?.value()? as f64 * limit.copies(&mut Provenance::new())?.most;
        self.rate_of(Bottleneck::Consumers, limit.limit().map(|_| all as u64)).filter(|_| all.is_finite())
    }

    fn rate_of(&self, by: Bottleneck, count: Known<u64>) -> Option<Throughput> {
        let worker = self.worker()?;
        // A consumer waits for its calls, unless a stated rate says that it does more than that allows.
        let is_measured = self.raw.rate_out.is_some() || worker.raw.capacity.is_some() || worker.raw.latency.is_some();
        // A capacity from a load test includes the batches that the brief does not mention.
        let waited = || worker.held().filter(|_| worker.raw.capacity.is_none() || self.raw.batch.is_some());
        let held = match worker.busy_time().filter(|_| is_measured) {
            // A thread is blocked during its calls, also if the stated time leaves them out.
            Some(_) if self.raw.rate_out.is_none() && self.system().threads_of(worker.id).is_some() => worker.held(),
            busy => busy.or_else(waited),
        }?;
        let (at, mut trace) = (count.at, held.trace);
        let count = trace.take(count)?;
        let batch = self.raw.batch.and_then(|_| trace.take(self.batch())).unwrap_or(1);
        let active = Active { count, by, ms: held.ms / batch as f64 };
        Some(Throughput { per_s: count as f64 * 1000.0 / active.ms, at, active: Some(active), trace })
    }

    /// The lower of the stated rate and the rate that its consumers can reach.
    pub(crate) fn throughput(&self) -> Option<Throughput> {
        let stated = |known: Known<Rate>| {
            let (at, mut trace) = (known.at, Provenance::new());
            trace.num(known).map(|per_s| Throughput { per_s, at, active: None, trace })
        };
        // The capacity of a service that workloads reach is compared with them instead.
        let capacity = self.worker().filter(|s| s.load_peak().is_none()).and_then(|s| stated(s.capacity()));
        let all = [stated(self.claimed_rate_out()), self.calculated(), capacity];
        all.into_iter().flatten().reduce(|a, b| if super::load::exceeds(a.per_s, b.per_s) { b } else { a })
    }

    /// `rate_out`: the stated rate, but at most the rate that its consumers can reach.
    pub fn rate_out(&self) -> Known<Rate> {
        let claimed = self.claimed_rate_out();
        match self.throughput() {
            Some(found) if found.at != claimed.at => Known::derived(Rate::base(found.per_s), claimed.at),
            _ => claimed,
        }
    }

    /// The throughput, unless it is that of another service which reads the same messages.
    pub(crate) fn throughput_of(&self, consumer: &ServiceView<'_>) -> Option<Throughput> {
        self.consumer().filter(|first| first.at == consumer.at).and_then(|_| self.throughput())
    }

    /// The larger of its stated backlog and its bulk work, as the number of ordinary messages that are as much work.
    pub(crate) fn backlog_work(&self) -> f64 {
        let bulk = self.raw.bulk.clone().unwrap_or_default();
        let slower = bulk.service_time.and_then(|own| Some(own.get() / self.worker()?.busy_time()?.ms));
        f64::max(self.raw.backlog.unwrap_or(0) as f64, bulk.messages.unwrap_or(0) as f64 * slower.unwrap_or(1.0))
    }

    /// The processing rate, with its inputs.
    pub(crate) fn take_rate_out(&self, t: &mut Provenance) -> Option<f64> {
        let Some(found) = self.throughput() else { return t.num(self.claimed_rate_out()) };
        t.extend(&found.trace);
        Some(found.per_s)
    }
}

impl<'a> DatasetView<'a> {
    /// The queue of its name, or else its first consumer group.
    pub(crate) fn queue(&self) -> Option<QueueView<'a>> {
        let w = self.system();
        w.queue(self.id).or_else(|| {
            self.raw.product.filter(|product| product.carries_messages())?;
            w.queues().find(|q| q.topic().is_some_and(|topic| topic.id == self.id))
        })
    }
}

impl ServiceView<'_> {
    /// The partitions of the log that it consumes, if it does nothing else. Further instances stay idle.
    pub(crate) fn most_readers(&self) -> Option<u64> {
        let w = self.system();
        w.calls_to(self.id).all(|call| !call.is_awaited()).then_some(())?;
        let own = super::backing::only(w.queues().filter(|q| q.worker().is_some_and(|s| s.at == self.at)))?;
        own.parallelism().into_iter().find(|(by, _)| *by == Bottleneck::Partitions)?.1.value
    }

    /// Whether all its work comes from queues that no request waits for, so that it takes only as much as it can do.
    pub(crate) fn only_consumes(&self) -> bool {
        let w = self.system();
        let is_entry = w.workloads().any(|x| x.raw.entry_service.as_ref().is_some_and(|entry| entry.id == *self.id));
        let mut inboxes = w.queues().filter(|q| !q.is_awaited() && q.worker().is_some_and(|s| s.at == self.at));
        w.calls_to(self.id).all(|call| !call.is_awaited()) && inboxes.any(|q| !is_entry || q.senders().is_empty())
    }

    pub(crate) fn has_idle_instances(&self) -> bool {
        self.most_readers().is_some_and(|most| Some(most) < self.active_instances())
    }

    /// The share of its capacity that the instances with a partition have. A stated total may have left out the others already.
    pub(crate) fn working_share(&self) -> f64 {
        let readers = self.raw.instance_capacity.and_then(|_| self.most_readers());
        readers.zip(self.active_instances()).map_or(1.0, |(readers, all)| (readers as f64 / all as f64).min(1.0))
    }

    /// The partitions that it needs for a multiple of its capacity, if its log has fewer.
    pub(crate) fn partitions_for(&self, times: f64) -> Option<u64> {
        let needed = (times * self.raw.replicas? as f64 - 1e-9).ceil() as u64;
        (self.most_readers()? < needed).then_some(needed)
    }

    /// The factor by which autoscaling raises its capacity, and the stated time for that, ms.
    pub(crate) fn scale_out(&self, t: &mut Provenance) -> Option<(f64, f64)> {
        let (now, most) = self.raw.replicas.zip(self.raw.max_replicas)?;
        let most = Some(self.most_readers().map_or(most, |readers| readers.min(most))).filter(|most| *most > now)?;
        let delay_ms = self.scale_up_ms(t)?;
        t.take(self.max_replicas());
        Some((most as f64 / now as f64, delay_ms))
    }
}
