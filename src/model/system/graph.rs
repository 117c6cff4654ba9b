//! The call graph of a brief and the load that flows through it.

use foldhash::HashMap;
use indexmap::IndexSet;

use super::call_shares::CallShares;
use super::flow::{Calls, Flow, Link};
use super::product_defaults::Running;
use super::retry::Retry;
use super::unanswered::Unanswered;
use crate::collect::{CollectVec, OptionalList};
use crate::formulas::retry::{Edge, Graph, GraphError, Loads};
use crate::model::brief::record::Defaults;
use crate::model::brief::units::Quantity;
use crate::model::brief::{Brief, Call, Id, RetryBudgetKind, Service, Workload};
use crate::order::Order;

/// The services, the calls between them and their load. Services and calls are numbered by their position in the file.
#[derive(Debug, Clone)]
pub struct CallGraph {
    /// Services in file order, then the stores that calls name.
    pub services: Vec<Id>,
    /// The position of each service.
    pub index: HashMap<Id, usize>,
    /// Calls between services that exist, callers first; in file order where they form a cycle.
    pub links: Vec<Link>,
    /// Services that call each other in a cycle, in the direction of the calls; empty without a cycle.
    pub cycle: Vec<usize>,
    /// The reach of each workload, in file order.
    pub reach: Vec<Reach>,
    /// Whether a call above each service retries by default only, which leaves its amplification unknown.
    retries_by_default: Vec<bool>,
    /// One flow for each group of workloads that make the same calls; empty where the calls form a cycle.
    pub flows: Vec<Flow>,
    /// Requests per second on each service with all workloads at their peak; None where the calls form a cycle.
    pub loads: Option<Loads>,
    /// Caller and callee of each call of the file, as numbers of services, where both exist.
    pub ends: Vec<Option<(usize, usize)>>,
    /// The calls that leave each service, by their number in the file.
    pub outgoing: Vec<Vec<usize>>,
    /// The calls that reach each service.
    pub incoming: Vec<Vec<usize>>,
}

/// Whether a call is made for requests of a workload.
pub fn made_for(call: &Call, workload: &Id) -> bool {
    call.workloads.as_ref().is_none_or(|list| list.iter().any(|r| r.id == *workload))
}

/// The services and datasets that one workload reaches.
#[derive(Debug, Clone)]
pub struct Reach {
    /// The entry, when it is stated and exists.
    pub entry: Option<usize>,
    /// The peak rate, stated or default.
    pub rate: f64,
    /// Whether each service is reached.
    pub services: Vec<bool>,
    /// The stated datasets, else every dataset of the reached services.
    pub datasets: Vec<Id>,
}

/// The probability that one attempt of a call fails: the unavailability of its callee.
fn failure_of(brief: &Brief, callee: usize) -> f64 {
    let callee = brief.service.get_index(callee).and_then(|(_, s)| s.availability);
    callee.or(*Defaults::<Service>::availability()).map_or(0.0, |a| 1.0 - a.get())
}

/// The peak rate used for a workload: stated, three times the average, or the upper end of a medium load.
pub fn peak_of(workload: &Workload) -> f64 {
    workload.rate_peak.map(Quantity::get).or_else(|| workload.rate_avg.map(|r| 3.0 * r.get())).unwrap_or(10_000.0)
}

/// Sorts the links topologically. If that is impossible, leaves them as they are and returns the services of a cycle.
fn sort_links(services: usize, links: &mut [Link]) -> Vec<usize> {
    let edges = links.iter().map(|l| Edge::new(l.from, l.to, 1)).collect_vec();
    match Graph::new(services, edges) {
        Ok(graph) => {
            let ranks = graph.topological_ranks();
            links.order_by_key(|l| (ranks[l.from], l.call));
            Vec::new()
        }
        Err(GraphError::Cycle(nodes)) => nodes,
        Err(GraphError::Domain(_)) => Vec::new(),
    }
}

impl CallGraph {
    /// Reads the graph of a brief. Calls whose ends are not stated are left out.
    pub fn new(brief: &Brief, running: Option<&Running>, unanswered: &Unanswered) -> Self {
        let brief = running.map_or(brief, |r| &r.brief);
        let services: Vec<Id> = brief.service.keys().copied().collect_vec();
        let index: HashMap<Id, usize> = services.iter().copied().enumerate().map(|(i, id)| (id, i)).collect();
        let place = |call: &Call| {
            let (from, to) = call.from.as_ref().zip(call.to.as_ref())?;
            Some((*index.get(&from.id)?, *index.get(&to.id)?))
        };
        let ends: Vec<Option<(usize, usize)>> = brief.call.values().map(place).collect_vec();
        let (mut outgoing, mut incoming) = (vec![Vec::new(); services.len()], vec![Vec::new(); services.len()]);
        let mut links = Vec::new();
        for (number, ((id, call), ends)) in brief.call.iter().zip(&ends).enumerate() {
            let Some((from, to)) = *ends else { continue };
            outgoing[from].push(number);
            incoming[to].push(number);
            let (retry, failure) = (Retry::new(*id, call, running, unanswered), failure_of(brief, to));
            let is_to_broker = running.is_some_and(|running| running.to_brokers.contains(id));
            let retry = if is_to_broker {
                Retry { attempts: 1, requests: 1, hedged: 1.0, budget: None, behind: 1 }
            } else {
                retry
            };
            links.push(Link { call: number, from, to, retry, failure, stated: call.attempts.is_some() });
        }
        let mut cycle = sort_links(services.len(), &mut links);
        // No caller waits for an asynchronous call, so it does not close a cycle.
        let sent = |l: &Link| brief.call.get_index(l.call).is_some_and(|(_, call)| call.r#async == Some(true));
        let is_own = |l: &Link| !brief.service.get_index(l.from).is_some_and(|(_, from)| from.is_external());
        // A webhook is left out first, because the load of the other messages is known.
        let closing = |links: &[Link], cycle: &[usize]| {
            let closes = |l: &Link| sent(l) && cycle.contains(&l.from) && cycle.contains(&l.to);
            (0..links.len()).filter(|i| closes(&links[*i])).min_by_key(|i| is_own(&links[*i]))
        };
        while let Some(back) = closing(&links, &cycle) {
            links.remove(back);
            cycle = sort_links(services.len(), &mut links);
        }
        let mut retries_by_default = vec![false; services.len()];
        for link in &links {
            retries_by_default[link.to] |= retries_by_default[link.from] || !link.stated && link.retry.requests > 1;
        }
        let mut graph = Self {
            retries_by_default,
            services,
            index,
            links,
            cycle,
            reach: Vec::new(),
            flows: Vec::new(),
            loads: None,
            ends,
            outgoing,
            incoming,
        };
        graph.reach = brief.workload.iter().map(|(id, workload)| graph.reach_of(brief, *id, workload)).collect_vec();
        if graph.cycle.is_empty() {
            graph.flows = graph.build_flows(brief);
            graph.loads = Some(graph.total_loads());
            if graph.add_minimum_retries(brief) {
                graph.flows = graph.build_flows(brief);
                graph.loads = Some(graph.total_loads());
            }
        }
        graph
    }

    /// Adds the stated `min_rate` of each client to the budget of its call, as a share of the load. Returns whether any has one.
    fn add_minimum_retries(&mut self, brief: &Brief) -> bool {
        let share = |link: &Link| {
            let (_, call) = brief.call.get_index(link.call)?;
            let budget = call.retry_budget.as_ref().filter(|b| b.kind == Some(RetryBudgetKind::Ratio))?;
            let each = budget.min_rate.filter(|_| call.max_retries.is_none())?.get();
            let clients = call.clients.or_else(|| brief.service.get_index(link.from)?.1.replicas).unwrap_or(1);
            Some(each * clients as f64 / self.load_of(link.call).filter(|load| *load > 0.0)?)
        };
        let shares: Vec<Option<f64>> = self.links.iter().map(share).collect_vec();
        for (link, share) in self.links.iter_mut().zip(&shares) {
            link.retry.budget = link.retry.budget.map(|budget| budget + share.unwrap_or(0.0));
        }
        shares.iter().any(Option::is_some)
    }

    /// The flows of all workloads, and one for the services that no workload reaches.
    fn build_flows(&self, brief: &Brief) -> Vec<Flow> {
        let shares = CallShares::new(brief);
        let ordered = self.callers_first().map(|l| (l.call, (l.from, l.to))).collect_vec();
        let mut groups: Vec<(Calls, Vec<usize>)> = Vec::new();
        for (place, ((id, workload), reach)) in brief.workload.iter().zip(&self.reach).enumerate() {
            let Some(entry) = reach.entry else { continue };
            if shares.is_plain() && !groups.is_empty() {
                groups[0].1.push(place);
                continue;
            }
            let calls =
                if shares.is_plain() { shares.undivided() } else { shares.calls(*id, workload, entry, &ordered) };
            match groups.iter_mut().find(|(same, _)| *same == calls) {
                Some((_, workloads)) => workloads.push(place),
                None => groups.push((calls, vec![place])),
            }
        }
        let entering = |workloads: &[usize]| -> Vec<(usize, f64)> {
            workloads.iter().filter_map(|w| Some((self.reach[*w].entry?, self.reach[*w].rate))).collect_vec()
        };
        let flow = |(calls, workloads): (Calls, Vec<usize>)| {
            let entering = entering(&workloads);
            let mut retried = entering.clone();
            for ((_, rate), place) in retried.iter_mut().zip(&workloads) {
                *rate *= brief.workload.get_index(*place).and_then(|(_, own)| own.attempts).unwrap_or(1) as f64;
            }
            let flow = Flow::new(workloads, calls, self.services.len(), &self.links, &entering).ok()?;
            if retried == entering { Some(flow) } else { flow.with_client_retries(&retried).ok() }
        };
        let mut flows: Vec<Flow> = groups.into_iter().filter_map(flow).collect_vec();
        let reached = |v: usize| self.reach.iter().any(|r| r.services[v]);
        let others: Vec<(usize, f64)> = (0..self.services.len())
            .filter(|v| self.incoming[*v].is_empty() && !self.outgoing[*v].is_empty() && !reached(*v))
            .map(|v| (v, 1.0))
            .collect_vec();
        if !others.is_empty() {
            flows.extend(Flow::new(Vec::new(), shares.undivided(), self.services.len(), &self.links, &others).ok());
        }
        flows
    }

    /// The loads of all workloads together.
    fn total_loads(&self) -> Loads {
        let mut flows = self.flows.iter().filter(|f| !f.workloads.is_empty());
        let Some(first) = flows.next() else {
            let none = || vec![0.0; self.services.len()];
            return Loads { base: none(), worst: none(), expected: none(), budgeted: none(), failure: none() };
        };
        let add = |sum: &mut [f64], more: &[f64]| sum.iter_mut().zip(more).for_each(|(sum, more)| *sum += more);
        flows.fold(first.loads.clone(), |mut sum, flow| {
            add(&mut sum.base, &flow.loads.base);
            add(&mut sum.worst, &flow.loads.worst);
            add(&mut sum.expected, &flow.loads.expected);
            add(&mut sum.budgeted, &flow.loads.budgeted);
            sum
        })
    }

    /// The loads from which the retry amplification of a service is calculated, and whether a workload causes them.
    /// Without a workload, one request per second enters at each service that has no caller.
    pub fn amplified(&self, service: usize) -> Option<(&Loads, bool)> {
        let known = self.loads.as_ref().filter(|l| l.base[service] > 0.0).map(|l| (l, true));
        let other = || self.flows.iter().find(|f| f.workloads.is_empty() && f.loads.base[service] > 0.0);
        known.or_else(|| other().map(|f| (&f.loads, false)))
    }

    /// The retry amplification of a service when every request fails and all retry budgets hold.
    /// None without a caller, or where attempts above it are not stated.
    pub fn budgeted_at(&self, service: &str) -> Option<f64> {
        let service = *self.index.get(service)?;
        if self.retries_by_default[service] {
            return None;
        }
        let (loads, _) = self.amplified(service)?;
        Some(loads.budgeted[service] / loads.base[service])
    }

    /// The largest retry budget of a call, in whole per cent, with which the callee gets at most `most` times its normal load;
    /// None where none of at least 1% is small enough.
    pub fn room_for_retries(&self, call: Option<usize>, most: f64) -> Option<f64> {
        let link = self.links.iter().find(|l| Some(l.call) == call)?;
        let known = |f: &&Flow| !f.workloads.is_empty() || self.amplified(link.to).is_some_and(|(_, known)| !known);
        let (mut all, mut base, mut first) = (0.0, 0.0, 0.0);
        for flow in self.flows.iter().filter(known) {
            all += flow.loads.budgeted[link.to];
            base += flow.loads.base[link.to];
            first += flow.loads.budgeted[link.from] * flow.calls.made[link.call];
        }
        let others = all - first * link.retry.within_budget();
        let room = ((most * base - others) / first - 1.0) * 100.0;
        (room >= 1.0).then(|| (room + 1e-9).floor() / 100.0)
    }

    /// The flow that a workload belongs to.
    pub fn flow_of(&self, workload: usize) -> Option<&Flow> {
        self.flows.iter().find(|f| f.workloads.contains(&workload))
    }

    /// Requests per second that a call carries at the peak, first attempts only; None where the calls form a cycle.
    pub fn load_of(&self, call: usize) -> Option<f64> {
        self.load_by(call, |calls| &calls.made)
    }

    /// Like [`Self::load_of`], with empty caches before the callee.
    pub fn cold_load_of(&self, call: usize) -> Option<f64> {
        self.load_by(call, |calls| &calls.cold)
    }

    fn load_by(&self, call: usize, by: impl Fn(&Calls) -> &Vec<f64>) -> Option<f64> {
        let (from, _) = self.ends[call]?;
        self.loads.as_ref()?;
        let flows = self.flows.iter().filter(|f| !f.workloads.is_empty());
        Some(flows.map(|f| f.loads.base[from] * by(&f.calls)[call]).sum())
    }

    /// Whether the workload at a position in the file reaches a service.
    pub fn reaches(&self, workload: usize, service: &str) -> bool {
        self.index.get(service).is_some_and(|s| self.reach.get(workload).is_some_and(|r| r.services[*s]))
    }

    fn reach_of(&self, brief: &Brief, id: Id, workload: &Workload) -> Reach {
        let entry = workload.entry_service.as_ref().and_then(|s| self.index.get(&s.id).copied());
        let mut services = vec![false; self.services.len()];
        if let Some(entry) = entry {
            self.newly_reachable(entry, &mut services, |call, _| {
                brief.call.get_index(call).is_some_and(|(_, call)| made_for(call, &id))
            });
        }
        let reached = brief.service.values().zip(&services).filter(|(_, reached)| **reached);
        let datasets: IndexSet<Id> = match &workload.datasets {
            Some(stated) => stated.iter().map(|d| d.id).collect(),
            None => reached.flat_map(|(s, _)| s.datasets.elements()).map(|d| d.id).collect(),
        };
        Reach { entry, rate: peak_of(workload), services, datasets: datasets.into_iter().collect_vec() }
    }
}
