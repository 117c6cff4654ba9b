//! The calls of an edge for one request of its caller.

use crate::collect::CollectVec;
use crate::model::brief::Fraction;
use crate::model::system::System;
use crate::model::system::facts::{CallView, ServiceView, WorkloadView};
use crate::model::system::network::Edge;

#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Use {
    pub warm: f64,
    /// With empty caches.
    pub cold: f64,
    pub writes: f64,
}

impl Use {
    /// For a request of a workload with its place in the file, or else for a message from outside. Caches answer the share
    /// `hits` of the reads.
    pub(super) fn of(w: &System<'_>, edge: Edge, workload: Option<(usize, &WorkloadView<'_>)>, hits: f64) -> Self {
        let mix = || match workload {
            Some((_, x)) if !applies_writes(w, edge) => {
                (x.mix_writes().value.map_or(0.0, Fraction::get) / enqueuing(w, edge)).min(1.0)
            }
            _ => 1.0,
        };
        let Some((call, number)) = edge.call.and_then(|number| Some((w.call_at(number)?, number))) else {
            let to = w.network().parts[edge.to];
            if let Some(((place, _), id)) = workload.zip(to.id)
                && to.kind == "dataset"
                && !w.graph.reach[place].datasets.contains(&id)
            {
                return Self::default();
            }
            let writes = mix();
            return Self { warm: 1.0 - hits * (1.0 - writes), cold: 1.0, writes };
        };
        let stated = call.stated().per_request().unwrap_or(1.0);
        let (warm, cold) = match workload.and_then(|(place, _)| w.graph.flow_of(place)) {
            Some(flow) => (flow.calls.made[number], flow.calls.cold[number]),
            None if workload.is_some_and(|(_, x)| !call.made_for(x.id)) => (0.0, 0.0),
            None => (stated, stated),
        };
        let writes = writing_share(&call).unwrap_or_else(mix);
        Self { warm, cold, writes: (cold * writes).min(warm) }
    }

    pub fn without_caches(self) -> Self {
        Self { warm: self.cold, ..self }
    }

    pub(super) fn times(self, share: f64) -> Self {
        Self { warm: self.warm * share, cold: self.cold * share, writes: self.writes * share }
    }
}

/// 1 if the stated operations of a call all write, and 0 if they all read.
fn writing_share(call: &CallView<'_>) -> Option<f64> {
    call.stated().operations().as_ref()?;
    let named = call.carried();
    let writes = named.first()?.writes();
    let are_alike = named.iter().all(|o| o.stated().kind().is_some() && o.writes() == writes);
    are_alike.then_some(f64::from(u8::from(writes)))
}

/// Whether the caller of an edge consumes a queue whose stated operations on the callee all write.
fn applies_writes(w: &System<'_>, edge: Edge) -> bool {
    let [from, to] = [edge.from, edge.to].map(|part| w.network().parts[part]);
    let Some(consumer) = from.id.filter(|_| from.kind == "service" && to.kind == "dataset") else { return false };
    let inboxes = w.queues_on(&consumer).filter(|q| q.worker().is_some());
    let named = inboxes.filter_map(|q| q.stated().operations().clone()).flatten().collect_vec();
    let mut own = named.iter().filter_map(|name| w.operation(name)).filter(|o| o.dataset.at == to).peekable();
    own.peek().is_some() && own.all(|o| o.stated().kind().is_some() && o.writes())
}

/// For the call of a consumer, the share of the requests that send it a message. Those that write do so first.
fn enqueuing(w: &System<'_>, edge: Edge) -> f64 {
    let consumer = edge.call.and_then(|number| w.call_at(number)?.caller()).filter(ServiceView::only_consumes);
    let shares =
        consumer.iter().flat_map(|own| w.calls_to(own.id)).map(|call| call.stated().per_request().unwrap_or(1.0));
    shares.reduce(f64::max).filter(|share| *share > 0.0).map_or(1.0, |share| share.min(1.0))
}
