//! The path of a request, in one sentence for each of the busiest workloads.

use indexmap::{IndexMap, IndexSet};

use crate::evaluation::numbers::prelude::*;
use crate::model::system::callees::EdgeKind;
use crate::model::system::network::Edge;
use crate::order::Order;

const WORKLOADS: usize = 2;
/// The parts whose calls one sentence follows, and the callees that it names for each.
const STEPS: usize = 5;
const NAMED: usize = 4;

/// Each with its id as a statement.
pub(crate) fn request_paths(w: &System<'_>) -> Vec<(String, Phrase)> {
    let mut workloads = w.workloads().collect_vec();
    let peak = |x: &WorkloadView<'_>| x.stated().rate_peak().map_or(0.0, Rate::get);
    workloads.order_by(|a, b| peak(b).total_cmp(&peak(a)).then(a.id.text().cmp(b.id.text())));
    let mut all: Vec<(String, Phrase)> = Vec::new();
    let mut told = IndexSet::new();
    for x in workloads {
        let Some((entry, steps)) = steps(&x) else { continue };
        if all.len() == WORKLOADS || !told.insert(steps.clone()) {
            continue;
        }
        let requests =
            if w.stated().workload().len() > 1 { phrase!("requests of {}", x.id) } else { "requests".into() };
        all.push((format!("path/{}", x.at), phrase!("{requests} enter at {}, which {steps}", entry.name())));
    }
    all
}

/// The entry of a workload and what follows it; `None` if it makes no call.
fn steps(x: &WorkloadView<'_>) -> Option<(FieldRef, Phrase)> {
    let w = x.system();
    let network = x.system().network();
    let entry = network.entry(&w.service(x.stated().entry_service().as_ref()?)?)?;
    let is_taken = |edge: &&Edge| {
        edge.kind != EdgeKind::Webhook
            && edge.call.and_then(|call| w.call_at(call)).is_none_or(|own| own.made_for(x.id))
    };
    let mut reached = IndexSet::from([entry]);
    let mut clauses = Vec::new();
    let mut next = 0;
    while let Some(&part) = reached.get_index(next) {
        let at = network.parts[part];
        let mut by_verb: IndexMap<&str, IndexSet<&Name>> = IndexMap::new();
        for edge in network.edges[network.leaving(part)].iter().filter(is_taken) {
            let to = network.parts[edge.to];
            reached.insert(edge.to);
            // A queue and the store that holds it have one name.
            if to.id != at.id {
                by_verb.entry(verb(&at, edge, &to)).or_default().insert(to.name());
            }
        }
        let actions = by_verb.iter().map(|(verb, names)| phrase!("{verb} {}", Phrase::listed(names, NAMED)));
        if next == 0 && by_verb.is_empty() {
            return None;
        } else if next == 0 {
            clauses.push(actions.joined(", and "));
        } else if !by_verb.is_empty() {
            clauses.push(phrase!("{} {}", at.name(), actions.joined(", and ")));
        }
        next += 1;
    }
    if clauses.len() > STEPS {
        clauses.truncate(STEPS - 1);
        clauses.push(phrase!("in all, they reach {} parts", reached.len()));
    }
    Some((network.parts[entry], clauses.joined("; ")))
}

fn verb(from: &FieldRef, edge: &Edge, to: &FieldRef) -> &'static str {
    match (from.kind, to.kind, edge.kind) {
        ("queue", "service", _) => "delivers to",
        (_, "queue", _) | (_, _, EdgeKind::Message) => "sends to",
        (_, "service", _) => "calls",
        _ => "uses",
    }
}
