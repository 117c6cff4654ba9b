//! The load of each service, in the order of the calls.

use std::collections::BTreeSet;

use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::numbers::capacity::MAX_AFTER_FAILURE;
use crate::evaluation::numbers::{Amount, Figure};
use crate::model::system::facts::{CallView, ServiceView};
use crate::model::system::{Provenance, System};
use crate::text::count;
use crate::text::number::whole_percent;

/// A value as it is shown, and how it compares with its limit.
#[derive(Debug, Clone, PartialEq)]
pub struct Measured {
    pub text: String,
    /// Beyond its target.
    pub missed: bool,
    /// Based on a default.
    pub assumed: bool,
}

/// A service with its load.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Service {
    pub name: String,
    /// Calls between the entry and the service.
    pub depth: usize,
    pub load: String,
    pub capacity: String,
    /// Load as a share of the capacity at the peak.
    pub used: Option<(f64, bool)>,
    /// The same with one zone down.
    pub zone_down: Option<Measured>,
    /// Without a capacity: the one that the peak needs while a zone is down, with headroom.
    pub needs: Option<String>,
    /// Only retry budgets keep the worst case below the capacity.
    pub budgeted: bool,
    /// Load if every call fails and is retried.
    pub worst: Option<Measured>,
    /// Its other callers, its queues, and its datasets with what they tolerate.
    pub notes: Vec<String>,
    /// The timeout and the attempts of the call from its parent in the tree; empty if not stated.
    pub call: [String; 2],
}

impl Service {
    /// Whether the peak, a lost zone or retries can overload or stop it.
    pub fn endangered(&self) -> bool {
        self.used.is_some_and(|(used, _)| used > 1.0) || self.zone_down.iter().chain(&self.worst).any(|m| m.missed)
    }
}

pub(super) fn services(w: &System<'_>, figures: &[Figure]) -> Vec<Service> {
    let of_load = figures.iter().filter(|f| matches!(f.id, "D19" | "D20" | "D23") && f.at.kind == "service");
    let known: foldhash::HashMap<_, &Figure> = of_load.map(|f| ((f.id, f.part, f.at), f)).collect();
    let measured = |id, part, at| {
        known.get(&(id, part, at)).filter(|f| !matches!(f.amount, Amount::Undefined(_))).map(|f| Measured {
            text: match f.amount {
                Amount::Share(x) => format!("{}{}", if f.assumed() { "~" } else { "" }, whole_percent(x)),
                _ => f.shown(),
            },
            missed: f.distance().is_some_and(|d| d > 0.0),
            assumed: f.assumed(),
        })
    };
    let all: Vec<Service> = w
        .services()
        .map(|s| {
            let (load, measured_here) = (s.load().admitted, s.load().is_known || s.load().capacity.is_some());
            let used = s.load().known_utilisation().map(|used| (used, s.load().inputs.any_assumed()));
            let spare = known.get(&("D19", "factor", s.at)).and_then(|f| f.amount.number()).filter(|_| !measured_here);
            let worst = measured("D20", "load", s.at);
            let data = s.stated().datasets().elements().filter_map(|d| w.dataset(d));
            let queues = w.queues().filter(|q| q.stated().on().as_ref().is_some_and(|on| on.id == *s.id));
            let queues = queues.map(|q| format!("takes its messages from {}", q.id));
            let data = data.filter_map(|d| {
                let quorums = d.quorums(&mut Provenance::new())?;
                let tolerates = match quorums.tolerance() {
                    0 => "stops if one is lost".to_owned(),
                    n => format!("tolerates the loss of {n}"),
                };
                Some(format!("data of {}: {}, {tolerates}", d.id, count(quorums.count, "replica")))
            });
            Service {
                load: load.map(|x| Amount::PerSecond(x).to_string()).unwrap_or_default(),
                needs: load
                    .zip(spare)
                    .map(|(load, factor)| format!("{}/s", (load * factor / MAX_AFTER_FAILURE).ceil())),
                budgeted: worst.as_ref().is_some_and(|m| m.missed)
                    && measured("D23", "storm", s.at).is_some_and(|m| !m.missed),
                capacity: s.stated().capacity().map_or_else(String::new, |c| c.to_string()),
                used,
                zone_down: measured("D19", "lost", s.at).filter(|_| measured_here).or_else(|| down(&s)),
                worst,
                notes: queues.chain(data).collect_vec(),
                name: s.id.to_string(),
                ..Service::default()
            }
        })
        .collect_vec();
    as_tree(w, all)
}

/// The mark of a service that has all its instances in one of several zones.
fn down(s: &ServiceView<'_>) -> Option<Measured> {
    let several = s.system().stated().region().values().map(|r| r.zone.len()).sum::<usize>() > 1;
    let mut inputs = Provenance::new();
    let zones = several.then(|| s.zones(&mut inputs))??.len() as u64;
    let gone = s.growth_without(1, zones, &mut inputs).is_infinite();
    gone.then(|| Measured { text: "down".into(), missed: true, assumed: inputs.any_assumed() })
}

/// Each service below the first one that calls it.
fn as_tree(w: &System<'_>, all: Vec<Service>) -> Vec<Service> {
    // The stores that calls name follow the services in the graph, and have no row.
    let index = |id| w.graph.index.get(&id).copied().filter(|i| *i < w.stated().service().len());
    let entries = w.workloads().filter_map(|x| index(x.stated().entry_service().as_ref()?.id));
    let roots = entries.chain((0..all.len()).filter(|i| w.graph.incoming[*i].is_empty())).chain(0..all.len());
    let mut unlisted: Vec<Option<Service>> = all.into_iter().map(Some).collect_vec();
    let mut tree = Vec::new();
    for root in roots {
        let mut stack: Vec<(usize, usize, Option<CallView<'_>>)> = vec![(root, 0, None)];
        while let Some((at, depth, call)) = stack.pop() {
            let Some(mut service) = unlisted[at].take() else { continue };
            let caller = |c: &CallView<'_>| c.caller().map(|s| s.id.text());
            let parent = call.as_ref().and_then(caller);
            let callers = w.calls_to(&service.name).filter_map(|c| caller(&c));
            let others: BTreeSet<&str> = callers.filter(|name| Some(*name) != parent).collect();
            if !others.is_empty() {
                service.notes.insert(0, format!("also called by {}", Vec::from_iter(others).join(", ")));
            }
            tree.push(Service { depth, call: call.as_ref().map(labels).unwrap_or_default(), ..service });
            let calls = w.graph.outgoing[at].iter().rev().filter_map(|n| w.call_at(*n));
            stack.extend(calls.filter_map(|c| Some((index(*c.callee()?.id)?, depth + 1, Some(c)))));
        }
    }
    tree
}

fn labels(call: &CallView<'_>) -> [String; 2] {
    let wait = match call.stated().timeout() {
        _ if *call.stated().r#async() == Some(true) => "async".to_owned(),
        timeout => timeout.as_ref().map(ToString::to_string).unwrap_or_default(),
    };
    let attempts = call.attempts().value.filter(|n| *n > 1 && call.attempts().stated());
    [wait, attempts.map(|n| format!("x{n}")).unwrap_or_default()]
}
