//! All parts of a system and every arrow between them: the calls, the datasets that services list, and the queues.

use foldhash::HashMap;

use super::callees::EdgeKind;
use super::fact::FieldRef;
use super::facts::{CallView, QueueView, ServiceView};
use super::resolved::System;
use crate::collect::{CollectVec, OptionalList};
use crate::order::Order;

#[derive(Debug, Clone, Copy)]
pub(crate) struct Edge {
    pub from: usize,
    pub to: usize,
    pub kind: EdgeKind,
    /// Its call, by place in the file; none for an arrow that `datasets` or `on` implies.
    pub call: Option<usize>,
}

#[derive(Debug, Default)]
pub(crate) struct Network {
    /// The services with their numbers in the call graph, the datasets, the caches, and each queue once for each consumer.
    pub parts: Vec<FieldRef>,
    /// Ordered by their caller.
    pub edges: Vec<Edge>,
    /// The parts, callers first. Those in a cycle or behind one are missing.
    pub order: Vec<usize>,
    index: HashMap<FieldRef, usize>,
    /// The part of each queue and consumer.
    queues: HashMap<(FieldRef, Option<usize>), usize>,
}

impl<'a> System<'a> {
    pub(crate) fn network(&'a self) -> &'a Network {
        self.memo.network.get_or_init(|| Network::new(self))
    }
}

impl<'a> ServiceView<'a> {
    /// The broker's queue that takes the messages for it which name no queue.
    fn inbox(&self) -> Option<QueueView<'a>> {
        let is_own = |q: &QueueView<'_>| q.senders().is_empty() && !q.is_awaited() && q.worker().is_some();
        self.system().queues_on(self.id).find(is_own)
    }
}

impl CallView<'_> {
    /// Whether its messages go through the outbox of its caller, so that no request waits for the broker.
    /// That transaction has the name of the caller. A relay that the brief names makes its own call.
    pub(crate) fn is_relayed(&self) -> bool {
        let own = self.caller().and_then(|caller| self.system().used().transaction.get(caller.id));
        own.is_some_and(|own| {
            own.protocol == Some(crate::model::brief::TxnProtocol::Outbox)
                && own.outbox.as_ref().is_none_or(|outbox| outbox.via.is_none())
                && self.broker().is_some_and(|q| own.participants.elements().any(|part| part.id == *q.id))
        })
    }
}

impl Network {
    fn new(w: &System<'_>) -> Self {
        let mut own = Self::default();
        for at in w.services().map(|s| s.at).chain(w.datasets().map(|d| d.at)).chain(w.caches().map(|c| c.at)) {
            own.add(at);
        }
        for link in w.graph.callers_first() {
            if let Some((call, callee)) = w.call_at(link.call).zip(w.service_at(link.to)) {
                own.add_call(&call, link.call, link.from, &callee);
            }
        }
        for q in w.queues().filter(|q| q.senders().is_empty() && !q.is_awaited()) {
            let host = q.stated().on().as_ref().and_then(|on| own.part(&w.service(on)?.at));
            let consumer = host.filter(|_| q.worker().is_some());
            let queue = own.queue(&q, consumer);
            if let Some(producer) = host.filter(|_| consumer.is_none()) {
                own.link(producer, queue, EdgeKind::Waits, None);
            }
        }
        own.add_listed_datasets(w);
        own.sort();
        own
    }

    pub fn part(&self, at: &FieldRef) -> Option<usize> {
        self.index.get(at).copied()
    }

    /// The part at which the requests for a service arrive: its queue, if it has one.
    pub fn entry(&self, s: &ServiceView<'_>) -> Option<usize> {
        let service = self.part(&s.at)?;
        Some(s.inbox().and_then(|q| self.queues.get(&(q.at, Some(service))).copied()).unwrap_or(service))
    }

    fn add(&mut self, at: FieldRef) -> usize {
        self.index.entry(at).or_insert(self.parts.len());
        self.parts.push(at);
        self.parts.len() - 1
    }

    fn link(&mut self, from: usize, to: usize, kind: EdgeKind, call: Option<usize>) {
        self.edges.push(Edge { from, to, kind, call });
    }

    fn queue(&mut self, q: &QueueView<'_>, consumer: Option<usize>) -> usize {
        if let Some(known) = self.queues.get(&(q.at, consumer)) {
            return *known;
        }
        let part = self.add(q.at);
        self.queues.insert((q.at, consumer), part);
        if let Some(consumer) = consumer {
            self.link(part, consumer, EdgeKind::Message, None);
        }
        part
    }

    fn add_call(&mut self, call: &CallView<'_>, number: usize, from: usize, callee: &ServiceView<'_>) {
        let to = self.part(&callee.at);
        // The sender of a message waits for the broker, and not for the consumer.
        if let Some(q) = call.broker().or_else(|| callee.inbox().filter(|_| !call.is_awaited())) {
            let queue = self.queue(&q, to.filter(|_| callee.at.kind != "queue"));
            self.link(from, queue, if call.is_relayed() { EdgeKind::Message } else { EdgeKind::Waits }, Some(number));
        } else if let Some(to) = to {
            self.link(from, to, call.kind(), Some(number));
        }
    }

    fn add_listed_datasets(&mut self, w: &System<'_>) {
        let lists = |s: &ServiceView<'_>, at: &FieldRef| s.stated().datasets().elements().any(|d| Some(d.id) == at.id);
        let users = |q: QueueView<'_>| {
            let (topic, producers) = (q.topic()?.at, q.senders().into_iter().filter(|call| call.broker().is_some()));
            let all = producers.filter_map(|call| call.caller()).chain(q.consumer());
            Some(all.map(|s| (s.at, topic)).collect_vec())
        };
        let topics = w.queues().filter_map(users).flatten().collect_vec();
        for (from, s) in w.services().enumerate() {
            let listed = s.stated().datasets().elements().filter(|d| !s.calls_dataset(d.id));
            for at in listed.map(|d| FieldRef::entity("dataset", &d.id)) {
                // A service may list the data of the server that it calls, or the topic that it consumes or sends to.
                let passes_on = |call: CallView<'_>| {
                    call.is_awaited()
                        && call.callee().is_some_and(|to| {
                            lists(&to, &at) && (to.stores_data() || call.share() >= 1.0 && !call.is_optional())
                        })
                };
                if let Some(to) =
                    self.part(&at).filter(|_| !topics.contains(&(s.at, at)) && !w.calls_from(s.id).any(passes_on))
                {
                    self.link(from, to, EdgeKind::Waits, None);
                }
            }
        }
        // The entry of a workload uses those of its datasets that no service on its path lists.
        for (x, reach) in w.workloads().zip(&w.graph.reach) {
            for at in x.stated().datasets().elements().map(|d| FieldRef::entity("dataset", &d.id)) {
                let is_listed = w.services().zip(&reach.services).any(|(s, is_reached)| *is_reached && lists(&s, &at));
                let ends = reach.entry.zip(self.part(&at)).filter(|_| !is_listed);
                if let Some((from, to)) =
                    ends.filter(|ends| self.edges.iter().all(|edge| (edge.from, edge.to) != *ends))
                {
                    self.link(from, to, EdgeKind::Waits, None);
                }
            }
        }
    }

    fn sort(&mut self) {
        self.edges.order_by_key(|edge| edge.from);
        let mut callers = vec![0_usize; self.parts.len()];
        self.edges.iter().for_each(|edge| callers[edge.to] += 1);
        let mut order: Vec<usize> = (0..callers.len()).filter(|part| callers[*part] == 0).collect_vec();
        let mut next = 0;
        while let Some(&part) = order.get(next) {
            for edge in &self.edges[self.leaving(part)] {
                callers[edge.to] -= 1;
                order.extend((callers[edge.to] == 0).then_some(edge.to));
            }
            next += 1;
        }
        self.order = order;
    }

    /// The places in `edges` of those that leave a part.
    pub fn leaving(&self, part: usize) -> std::ops::Range<usize> {
        self.edges.partition_point(|edge| edge.from < part)..self.edges.partition_point(|edge| edge.from <= part)
    }
}

impl super::facts::DatasetView<'_> {
    /// Whether it is the target of a move, and all requests still go to the source.
    pub(crate) fn awaits_move(&self) -> bool {
        let (w, network) = (self.system(), self.system().network());
        let is_used = |id: &str| network.edges.iter().any(|edge| network.parts[edge.to].name() == id);
        let mut ends = w.written().r#move.values().filter_map(|own| own.from.as_ref().zip(own.to.as_ref()));
        ends.any(|(from, to)| to.id == *self.id && is_used(from) && !is_used(to))
    }
}
