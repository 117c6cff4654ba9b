//! The workloads and the messages from outside, each with the calls that one of its requests makes.

use super::model::Link;
use super::policy::Policy;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::callees::EdgeKind;
use crate::model::system::network::{Edge, Network};

/// The calls of an edge for one request of its caller.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Use {
    pub warm: f64,
    /// With empty caches.
    pub cold: f64,
    pub writes: f64,
}

/// A workload, or the messages of a queue that come from outside the brief.
#[derive(Debug)]
pub(super) struct Source {
    pub at: FieldRef,
    pub entry: usize,
    /// The rate that stated values prove; 0 if there is none.
    pub per_s: f64,
    /// Its stated mean rate.
    pub mean_per_s: Option<f64>,
    pub policy: Policy,
    /// The coefficient of variation of its service times.
    pub variation: f64,
    /// Its own service time at its entry, unless that service states one.
    pub work_ms: Option<f64>,
    /// By edge.
    pub uses: Vec<Use>,
    /// By part: whether its requests arrive there, and whether they fail without it.
    pub reaches: Vec<bool>,
    pub needs: Vec<bool>,
}

pub(super) fn sources(w: &System<'_>, network: &Network, links: &[Link], hits: &[f64]) -> Vec<Source> {
    let mut all = Vec::new();
    for (place, x) in w.workloads().enumerate() {
        let Some(entry) = w.graph.reach[place].entry.and_then(|entry| network.entry(&w.service_at(entry)?)) else {
            continue;
        };
        let used = |(link, hits): (&Link, &f64)| {
            let mut caches = link.caches.iter().filter_map(|cache| w.cache(network.parts[*cache].name()));
            usage(w, link.edge, Some((place, &x)), if caches.any(|cache| cache.serves(*x.id)) { *hits } else { 0.0 })
        };
        let uses = links.iter().zip(hits).map(used).collect_vec();
        let per_s = x.stated().rate_peak().or(*x.stated().rate_avg()).map_or(0.0, Rate::get);
        let variation = x.service_cv().value.unwrap_or(1.0);
        let own = Source::new(x.at, entry, per_s, uses, network, links);
        let has_own =
            w.service_at(entry).is_some_and(|s| s.at == network.parts[entry] && !s.service_time_mean().stated());
        let work_ms = x.service_time_mean().value.filter(|_| has_own).map(Span::get);
        let mean_per_s = x.stated().rate_avg().map(Rate::get);
        all.push(Source { policy: Policy::waiting_for(*x.stated().deadline()), mean_per_s, variation, work_ms, ..own });
    }
    for (entry, at) in network.parts.iter().enumerate().filter(|(_, at)| at.kind == "queue") {
        let Some(q) = at.id.and_then(|id| w.queue(&id)) else { continue };
        let per_s = q.stated().rate_in().map_or(0.0, |rate| rate.get() - q.sent().map_or(0.0, |load| load.proven));
        if per_s > 0.0 {
            let uses = links.iter().zip(hits).map(|(link, hits)| usage(w, link.edge, None, *hits)).collect_vec();
            all.push(Source::new(*at, entry, per_s, uses, network, links));
        }
    }
    all
}

impl Source {
    pub fn is_workload(&self) -> bool {
        self.at.kind == "workload"
    }

    fn new(at: FieldRef, entry: usize, per_s: f64, uses: Vec<Use>, network: &Network, links: &[Link]) -> Self {
        let spread = |follows: &dyn Fn(&Link) -> bool| {
            let (mut found, mut open) = (vec![false; network.parts.len()], vec![entry]);
            while let Some(part) = open.pop() {
                if !std::mem::replace(&mut found[part], true) {
                    let made = network.leaving(part).filter(|edge| uses[*edge].cold > 0.0).map(|edge| &links[edge]);
                    open.extend(made.filter(|link| follows(link)).map(|link| link.edge.to));
                }
            }
            found
        };
        let (reaches, needs) =
            (spread(&|_| true), spread(&|link| link.edge.kind == EdgeKind::Waits && !link.policy.is_optional));
        Self {
            at,
            entry,
            per_s,
            mean_per_s: None,
            policy: Policy::default(),
            variation: 1.0,
            work_ms: None,
            uses,
            reaches,
            needs,
        }
    }
}

/// The calls of an edge for one request of a workload, or for one message from outside.
fn usage(w: &System<'_>, edge: Edge, workload: Option<(usize, &WorkloadView<'_>)>, hits: f64) -> Use {
    let to = w.network().parts[edge.to];
    let mix = || {
        workload
            .filter(|_| !applies_writes(w, edge))
            .map_or(1.0, |(_, x)| (x.mix_writes().value.map_or(0.0, Fraction::get) / enqueuing(w, edge)).min(1.0))
    };
    let call = edge.call.and_then(|number| w.call_at(number));
    // A queue that states a lower rate than its senders have gets a message from only a part of the requests.
    let published = || {
        let q = w
            .queue(&to.id.filter(|_| {
                to.kind == "queue" && call.as_ref().is_none_or(|c| c.stated().per_request().is_none())
            })?)?;
        Some((q.stated().rate_in().as_ref()?.get() / q.sent()?.peak).min(1.0))
    };
    let share = published().unwrap_or(1.0);
    let Some((call, number)) = call.as_ref().zip(edge.call) else {
        let is_used = to.kind != "dataset"
            || workload.zip(to.id).is_none_or(|((place, _), id)| w.graph.reach[place].datasets.contains(&id));
        let cold = if is_used { share } else { 0.0 };
        return Use { warm: cold * (1.0 - hits * (1.0 - mix())), cold, writes: cold * mix() };
    };
    let (warm, cold) = match workload.and_then(|(place, _)| w.graph.flow_of(place)) {
        Some(flow) => (flow.calls.made[number], flow.calls.cold[number]),
        None if workload.is_some_and(|(_, x)| !call.made_for(x.id)) => (0.0, 0.0),
        None => (call.stated().per_request().unwrap_or(1.0), call.stated().per_request().unwrap_or(1.0)),
    };
    let named = if call.stated().operations().is_some() { call.carried() } else { Vec::new() };
    let writing = named.iter().filter(|o| o.writes()).count();
    let writes = match () {
        () if named.is_empty() || named.iter().any(|o| o.stated().kind().is_none()) => mix(),
        () if writing == 0 || writing == named.len() => f64::from(u8::from(writing > 0)),
        () => mix(),
    };
    Use { warm: warm * share, cold: cold * share, writes: (cold * writes).min(warm) * share }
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
