//! Outbox relays and change data capture in a line of parts. A relay has no requests of its own: its messages are those
//! of the service that writes to its store.

use super::{Edge, Graph, Kind, kinds};
use crate::collect::CollectVec;
use crate::model::brief::Error;

/// Messages that reach their queues through the store of their writer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Outbox {
    pub writer: String,
    pub store: String,
    pub queues: Vec<String>,
}

impl Graph {
    fn callees(&self, node: usize) -> impl Iterator<Item = usize> {
        self.edges.iter().filter(move |edge| edge.from == node).map(|edge| edge.to)
    }

    fn callers(&self, node: usize) -> impl Iterator<Item = usize> {
        self.edges.iter().filter(move |edge| edge.to == node).map(|edge| edge.from)
    }

    /// The store of `db -> relay -> queue` or `relay -> db, queue`, if the relay has no other neighbour.
    fn relayed_store(&self, node: usize) -> Option<usize> {
        let own = &self.nodes[node];
        let is_queue = |to: &usize| self.nodes[*to].kind == Kind::Queue;
        let mut others = self.callers(node).chain(self.callees(node).filter(|to| !is_queue(to)));
        let store = others.next().filter(|store| self.nodes[*store].kind == Kind::Dataset)?;
        // A poller that calls a store may as well be a scheduler.
        let is_named = kinds::is_relay(&own.name)
            && (!own.name.ends_with("poller") || own.name.contains("outbox") || self.callers(node).next().is_some());
        let is_written = self.callers(store).any(|caller| caller != node);
        let is_relay = own.kind == Kind::Service && is_named && self.callees(node).any(|to| is_queue(&to));
        (is_relay && is_written && others.all(|other| other == store)).then_some(store)
    }

    /// The only user of a store that does not consume these queues.
    fn writer(&self, store: usize, queues: &[usize]) -> Option<usize> {
        let uses = |node: &usize| {
            self.nodes[*node].kind.takes_calls() && self.callees(*node).any(|to| self.behind(to) == store)
        };
        let consumes = |node: &usize| self.callers(*node).any(|from| queues.contains(&from));
        let mut all = (0..self.nodes.len()).filter(|node| uses(node) && !consumes(node));
        all.next().filter(|_| all.next().is_none())
    }

    /// Replaces each relay, and each arrow from a store to a queue, by an arrow from the writer. A name that `stays` is a
    /// service.
    pub(super) fn fold_relays(&mut self, stays: &dyn Fn(&str) -> bool) -> Result<Vec<Outbox>, Error> {
        for relay in (0..self.nodes.len()).rev() {
            let Some(store) = self.relayed_store(relay).filter(|_| !stays(&self.nodes[relay].name)) else { continue };
            self.edges
                .iter_mut()
                .filter(|edge| edge.from == relay && edge.to != store)
                .for_each(|edge| edge.from = store);
            self.remove(relay);
        }
        let mut all = Vec::new();
        while let Some(store) =
            self.edges.iter().map(|edge| edge.from).find(|from| self.nodes[*from].kind == Kind::Dataset)
        {
            let queues: Vec<usize> = self.callees(store).collect::<indexmap::IndexSet<_>>().into_iter().collect_vec();
            let name = |node: usize| self.nodes[node].name.clone();
            if queues.iter().any(|to| self.nodes[*to].kind != Kind::Queue) {
                return Err(Error::malformed(
                    name(store),
                    "holds data and makes no calls; a relay leads only to queues",
                ));
            }
            let writer = self.writer(store, &queues).ok_or_else(|| {
                let hint = format!("whose writes are relayed? Write `NAME -> {}`, without the relay", name(queues[0]));
                Error::malformed(name(store), hint)
            })?;
            all.push(Outbox {
                writer: name(writer),
                store: name(store),
                queues: queues.iter().copied().map(name).collect_vec(),
            });
            self.edges.retain(|edge| edge.from != store && !(edge.from == writer && queues.contains(&edge.to)));
            self.edges.extend(queues.into_iter().map(|to| Edge { from: writer, to, attempts: None }));
        }
        Ok(all)
    }
}
