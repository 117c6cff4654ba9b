//! The stated outages that stop the consumers of a queue, and how long the queue keeps its messages.

use super::fact::{FieldRef, Known, Origin};
use super::facts::{FailureView, QueueView, ServiceView, answers_without};
use super::provenance::Provenance;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::{Delivery, FailureMode, Id, Or, QueueKind, Span, Stance};

/// A time in which no message is processed.
#[derive(Debug, Clone)]
pub(crate) struct Outage {
    pub ms: f64,
    /// The service or dataset that is down.
    pub of: Id,
    /// Whether the consumers still run and each delivery fails.
    pub of_dependency: bool,
    /// The field that states its length.
    pub at: FieldRef,
    /// Whether a failure table names it, as opposed to only the recovery time of a service.
    pub expected: bool,
    pub trace: Provenance,
}

fn as_stated(at: FieldRef, value: Option<Span>) -> Known<Span> {
    Known { value, at, origin: if value.is_some() { Origin::Stated } else { Origin::Missing } }
}

impl FailureView<'_> {
    /// Whether its scope names an entity.
    pub(crate) fn names(&self, entity: &FieldRef) -> bool {
        self.raw.scope.elements().any(|named| entity.reads(named))
    }

    /// Whether it has no scope or names an entity, and is not out of scope.
    pub(crate) fn is_expected_of(&self, entity: &FieldRef) -> bool {
        self.raw.stance != Some(Stance::OutOfScope) && (self.raw.scope.is_none() || self.names(entity))
    }

    /// Its magnitude as a factor or a share.
    pub(crate) fn factor(&self) -> Option<f64> {
        match self.raw.magnitude? {
            Or::A(_) => None,
            // A value in per cent is read as a drift, in parts per million.
            Or::B(Or::A(drift)) => Some(drift.get() / 1e6),
            Or::B(Or::B(Or::A(share))) => Some(share.get()),
            Or::B(Or::B(Or::B(number))) => Some(number),
        }
    }

    /// Whether it stops all instances of a service.
    fn stops(&self, s: &ServiceView<'_>) -> bool {
        use FailureMode as M;
        let (named, instances) = (self.names(&s.at), s.raw.replicas);
        let one_zone = || s.raw.placement.as_ref().is_some_and(|zones| self.system().zones_of(zones).len() == 1);
        let all = match self.raw.mode {
            Some(M::DepDown) => true,
            Some(M::ConfigPush | M::OperatorError | M::DnsFail | M::PartitionFull | M::RegionLoss) => named,
            Some(M::ZoneLoss) => one_zone(),
            Some(M::ProcessCrash | M::OsCrash | M::PowerLoss | M::NodeLoss | M::ProcessPause) => {
                instances.map_or(named, |n| n <= self.raw.concurrent_max.unwrap_or(1))
            }
            _ => false,
        };
        all && self.is_expected_of(&s.at)
    }

    /// The longest of its stated duration, and of detection plus recovery where no duration includes them.
    pub(crate) fn length(&self, recovery: Option<Known<Span>>) -> Option<(f64, FieldRef, Provenance)> {
        let stated = |known: Known<Span>| {
            let (at, mut t) = (known.at, Provenance::new());
            known.stated().then(|| t.num(known)).flatten().map(|ms| (ms, at, t))
        };
        let detect = stated(as_stated(self.at.field("detect"), self.raw.detect));
        let recovery = recovery.and_then(stated);
        match (stated(self.duration_p99()).or_else(|| stated(self.duration_p50())), detect, recovery) {
            (None, Some((first, at, mut t)), Some((then, _, inputs))) => {
                t.extend(&inputs);
                Some((first + then, at, t))
            }
            (duration, detect, recovery) => {
                [recovery, detect, duration].into_iter().flatten().max_by(|a, b| a.0.total_cmp(&b.0))
            }
        }
    }
}

/// A service and its transitive hard dependencies.
fn needed_by<'a>(s: &ServiceView<'a>) -> Vec<ServiceView<'a>> {
    let w = s.system();
    let Some(&start) = w.graph.index.get(s.id) else { return vec![s.clone()] };
    let hard = |call: usize, _| w.call_at(call).is_some_and(|c| c.is_awaited() && !answers_without(c.raw));
    w.graph.reachable(start, hard).into_iter().filter_map(|visit| w.service_at(visit.service)).collect_vec()
}

impl QueueView<'_> {
    /// Whether the messages of a queue are meant to wait for their consumers.
    pub(crate) fn is_durable(&self) -> bool {
        let broker = self.stated().kind().is_some_and(|kind| kind != QueueKind::InMemory);
        let implied = self.stated().delivery().is_some() || self.stated().dlq().is_some();
        (broker || !self.is_awaited() || implied && self.stated().kind().is_none())
            && *self.stated().delivery() != Some(Delivery::AtMostOnce)
    }

    /// The time in which the average arrivals fill the bound of a queue, with their rate.
    pub(crate) fn time_to_fill(&self, t: &mut Provenance) -> Option<(f64, f64)> {
        let items = match (*self.stated().bound())? {
            Or::B(Or::A(items)) => items as f64,
            Or::B(Or::B(Or::A(size))) => size.get() / self.message_bytes(t)?,
            _ => return None,
        };
        let load = self.arrivals().filter(|load| load.proven > 0.0)?;
        let rate = load.average.min(load.proven);
        t.take(self.bound());
        t.mention_all(&load.trace);
        (rate > 0.0).then(|| (items / rate * 1000.0, rate))
    }

    /// The outages of its consumer and of the consumer's dependencies.
    pub(crate) fn outages(&self) -> Vec<Outage> {
        let Some(consumer) = self.consumer() else { return Vec::new() };
        let (w, mut all) = (self.system(), Vec::new());
        let is_worker = self.worker().is_some();
        let down = |f: &FailureView<'_>| f.raw.mode == Some(FailureMode::DepDown);
        let follow = is_worker && w.failures().any(|f| down(&f));
        let needed = if follow { needed_by(&consumer) } else { vec![consumer.clone()] };
        let mut add = |length: Option<(f64, FieldRef, Provenance)>, of: &Id, of_dependency, expected| {
            all.extend(length.map(|(ms, at, trace)| Outage { ms, of: *of, of_dependency, at, expected, trace }));
        };
        for f in w.failures() {
            for s in needed.iter().filter(|s| f.stops(s) && (is_worker || f.names(&s.at))) {
                add(f.length(Some(s.recovery())), s.id, s.id != consumer.id, true);
            }
            if follow && down(&f) {
                let datasets = needed.iter().flat_map(|s| s.raw.datasets.elements()).filter_map(|d| w.dataset(d));
                for d in datasets.filter(|d| f.names(&d.at) && f.is_expected_of(&d.at)) {
                    add(f.length(None), d.id, true, true);
                }
            }
        }
        if let Some(recovery) = consumer.raw.recovery.filter(|_| is_worker) {
            let mut t = Provenance::new();
            t.take(consumer.recovery());
            add(Some((recovery.get(), consumer.at.field("recovery"), t)), consumer.id, false, false);
        }
        all
    }

    /// The stated limits on the age of a message: its own, and the retention of its topic.
    pub(crate) fn retentions(&self) -> Vec<Known<Span>> {
        let own = |at: FieldRef, span: Span| as_stated(at, Some(span));
        let age = if let Some(Or::A(age)) = self.raw.max_age { Some(own(self.at.field("max_age"), age)) } else { None };
        let bound = match (self.raw.kind, &self.raw.bound) {
            (Some(QueueKind::BrokerLog), Some(Or::A(time))) => Some(own(self.at.field("bound"), *time)),
            _ => None,
        };
        let kept = self.topic().and_then(|d| match d.raw.retention {
            Some(Or::A(time)) => Some(own(d.at.field("retention"), time)),
            _ => None,
        });
        [age, bound, kept].into_iter().flatten().collect_vec()
    }

    /// The stated time after which a message is deleted.
    pub(crate) fn retention(&self) -> Option<Known<Span>> {
        let ms = |known: &Known<Span>| known.value.map_or(0.0, Span::get);
        self.retentions().into_iter().min_by(|a, b| ms(a).total_cmp(&ms(b)))
    }

    /// The stated size of a message: that of an item of its topic, else that of a request of the only workload.
    pub(crate) fn message_bytes(&self, t: &mut Provenance) -> Option<f64> {
        let only = self.system().workloads().next().filter(|_| self.system().brief.workload.len() == 1);
        let sizes = self.topic().map(|d| d.item_bytes_p50()).into_iter().chain(only.map(|x| x.req_bytes_p50()));
        sizes.filter(Known::stated).find_map(|size| t.num(size)).filter(|bytes| *bytes > 0.0)
    }

    /// The time until a message that keeps failing leaves the queue, ms; None unless its deliveries are limited.
    pub(crate) fn redelivery_ms(&self, t: &mut Provenance) -> Option<f64> {
        if self.raw.retry_span.is_some() {
            return t.num(self.retry_span());
        }
        let Or::A(deliveries) = self.raw.max_receives? else { return None };
        t.take(self.max_receives());
        Some(deliveries as f64 * t.num(self.visibility())?)
    }

    /// The same if stated values then move it to a dead-letter queue.
    pub(crate) fn dead_letter_ms(&self) -> Option<f64> {
        let is_timed = self.visibility().stated() || self.raw.retry_span.is_some();
        self.redelivery_ms(&mut Provenance::new()).filter(|_| self.raw.dlq == Some(true) && is_timed)
    }
}
