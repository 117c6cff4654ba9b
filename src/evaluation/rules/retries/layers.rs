//! RTY-02: retries multiply across layers.

use indexmap::IndexSet;

use super::storm;
use super::without_budget::budget_for;
use crate::evaluation::rules::prelude::*;

rule!(
    "RTY-02" "retries-multiply" Error Justified Overload, "retries multiply across layers", topic MultipliedRetries, scan IN_FILES, breaks [Disruption],
    headline "retries multiply the load on {callee}"
);

const IN_FILES: InFiles = InFiles { worse: &[(".attempts", 1.0)], ..InFiles::new(190, Proof::Stated) };

/// The most amplified paths that are looked at; of a large system, one for each eight calls.
const PATHS: usize = 16;

/// A layer of a path that retries.
struct Layer {
    /// The field with the number of attempts.
    at: FieldRef,
    factor: u64,
    /// Turns its retries off; nothing for the deliveries of a queue, without which one crash would lose a message.
    off: Option<Edit>,
    name: Phrase,
    /// Whether its attempts are stated, or those of a named product.
    stated: bool,
}

/// The layers of one call: its attempts, its hedged requests, the products behind it, and the deliveries of its queue.
fn layers(w: &System<'_>, c: &CallView<'_>, t: &mut Provenance) -> Vec<Layer> {
    let mut found = Vec::new();
    let attempts = c.take_attempts(t);
    if c.retries() && !c.is_to_broker() {
        let at = c.at.field("attempts");
        found.push(Layer {
            factor: attempts.into(),
            off: Some(set(&c.at, "attempts", 1)),
            name: Phrase::of(c.at.named()),
            at,
            stated: c.attempts().stated(),
        });
    }
    if c.stated().hedge().is_some()
        && let Some(extra) = t.take(c.hedge_max())
    {
        let off = Edit::unset(c.at.field("hedge").to_string());
        let name = phrase!("the hedging of {}", c.at.named());
        found.push(Layer { factor: 1 + extra, off: Some(off), name, at: c.at.field("hedge.max"), stated: true });
    }
    for (product, attempts) in c.repeating_behind() {
        t.take(c.via());
        let left: Vec<Value> = c
            .stated()
            .via()
            .elements()
            .filter(|p| p.word() != product.name)
            .map(|p| Value::from(p.word()))
            .collect_vec();
        let off = Edit::set(c.at.field("via").to_string(), Value::Array(left));
        let name = phrase!("{} on {}", product.title, c.at.named());
        found.push(Layer { factor: attempts.into(), off: Some(off), name, at: c.at.field("via"), stated: true });
    }
    // Only a stated number of deliveries counts; otherwise every queue would be a layer.
    let queue = c.stated().queue().as_ref().and_then(|q| w.queue(q));
    if let Some(q) = queue.filter(|q| q.delivery().value == Some(Delivery::AtLeastOnce))
        && let Some(Or::A(receives)) = q.stated().max_receives().filter(|r| *r != Or::A(1))
    {
        t.take(q.max_receives());
        let at = q.at.field("max_receives");
        found.push(Layer { factor: receives, off: None, name: Phrase::of(q.id), at, stated: true });
    }
    found
}

/// The clients that make the most attempts, among those whose requests take a path.
fn clients(w: &System<'_>, calls: &[usize], t: &mut Provenance) -> Option<Layer> {
    let (entry, _) = w.graph.ends[*calls.first()?]?;
    let takes_path = |x: &WorkloadView<'_>| calls.iter().filter_map(|call| w.call_at(*call)).all(|c| c.made_for(x.id));
    let entering = w.workloads().zip(&w.graph.reach).filter(|(_, reach)| reach.entry == Some(entry)).map(|(x, _)| x);
    let x = entering.filter(|x| x.attempts_made() > 1 && takes_path(x)).max_by_key(WorkloadView::attempts_made)?;
    Some(Layer {
        at: x.at.field("attempts"),
        factor: t.take(x.attempts())?,
        off: Some(set(&x.at, "attempts", 1)),
        name: phrase!("the clients of {}", x.id),
        stated: true,
    })
}

/// The layers of one call with their inputs. Paths share most of their calls, so each call is read once.
struct CallLayers {
    layers: Vec<Layer>,
    /// The calls and queues that the layers belong to, by their index in the set of all such entities.
    entities: Vec<usize>,
    inputs: Provenance,
}

impl CallLayers {
    fn new(w: &System<'_>, call: usize, entities: &mut IndexSet<FieldRef>) -> Self {
        let mut inputs = Provenance::new();
        let layers = w.call_at(call).map_or_else(Vec::new, |c| layers(w, &c, &mut inputs));
        let entities = layers.iter().map(|layer| entities.insert_full(layer.at.field("")).0).collect_vec();
        Self { layers, entities, inputs }
    }
}

/// The reported paths, indexed by entity so that a new path is compared with few of them.
struct ReportedPaths {
    /// For each entity, the ranks of the reported paths that contain it, ascending.
    by_entity: Vec<Vec<usize>>,
}

impl ReportedPaths {
    /// Whether one reported path contains all these entities.
    fn covers(&self, entities: &[usize]) -> bool {
        let lists = || entities.iter().map(|entity| &self.by_entity[*entity]);
        let Some(shortest) = lists().min_by_key(|ranks| ranks.len()) else { return false };
        shortest.iter().any(|rank| lists().rev().all(|ranks| ranks.binary_search(rank).is_ok()))
    }

    /// Adds a path and returns its entities without duplicates.
    fn insert(&mut self, rank: usize, mut entities: Vec<usize>) -> Vec<usize> {
        entities.retain(|entity| {
            let ranks = &mut self.by_entity[*entity];
            let new = ranks.last() != Some(&rank);
            if new {
                ranks.push(rank);
            }
            new
        });
        entities
    }
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let call_count = w.stated().call().len();
    let paths = w.graph.worst_paths(PATHS.max(call_count / 8));
    let mut entities = IndexSet::new();
    let mut by_call: Vec<Option<CallLayers>> = (0..call_count).map(|_| None).collect_vec();
    for call in paths.iter().flat_map(|(calls, _)| calls) {
        by_call[*call].get_or_insert_with(|| CallLayers::new(w, *call, &mut entities));
    }
    let mut reported = ReportedPaths { by_entity: vec![Vec::new(); entities.len()] };
    for (rank, (calls, _)) in paths.iter().enumerate() {
        let path = || calls.iter().filter_map(|call| by_call[*call].as_ref());
        let mut inputs = out.trace();
        let clients = clients(w, calls, &mut inputs);
        let found: Vec<&Layer> = clients.iter().chain(path().flat_map(|call| &call.layers)).collect_vec();
        let product = times(found.iter().copied());
        if found.len() < 2 || product <= 3.0 {
            continue;
        }
        let on_path: Vec<usize> = path().flat_map(|call| &call.entities).copied().collect_vec();
        // A worse path with the same layers has already been reported.
        if reported.covers(&on_path) {
            continue;
        }
        let at: Vec<&FieldRef> =
            reported.insert(rank, on_path).into_iter().map(|entity| &entities[entity]).collect_vec();
        path().for_each(|call| inputs.extend(&call.inputs));
        let stated: Vec<&Layer> = found.iter().copied().filter(|l| l.stated).collect_vec();
        let proven = stated.len() > 1 && times(stated.iter().copied()) > 3.0;
        let mut t = out.trace();
        t.include(&inputs, !proven);
        let callee = calls.last().and_then(|call| w.call_at(*call)?.callee());
        let peak = storm::stated_peak(callee.as_ref(), &mut t);
        // Redeliveries are spread over time, and budgets cap the attempts.
        let at_once = times(found.iter().copied().filter(|l| l.off.is_some() && (l.stated || !proven)));
        let factor =
            callee.as_ref().and_then(|s| w.graph.budgeted_at(s.id)).map_or(at_once, |budgeted| budgeted.min(at_once));
        let severity = match storm::persists(factor, peak) {
            Some(true) if factor > 3.0 => Severity::Error,
            None if factor > 3.0 => Severity::Warn,
            // Budgets are kept by each client, so clients that have just started can still make every attempt.
            _ if peak.is_some_and(|peak| peak * at_once >= 1.0) && at_once > 3.0 => Severity::Warn,
            _ => Severity::Info,
        };
        let simulated = storm::Simulated::of(w, callee.as_ref());
        // So many attempts stay a risk for the next change, even where a protection holds today.
        let severity = simulated.severity(severity, factor > 3.0).max(severity.min(Severity::Warn));
        out.report_at(severity, rule, &at, t, |finding| {
            let finding = finding.condition("more than one of these calls retries");
            let factors = found.iter().map(|l| l.factor).collect_vec();
            let mut text = phrase!(
                "{}: one request can cause up to {product:.0} calls ({})",
                w.graph.path_text(calls),
                factors.joined(" x ")
            );
            let views = calls.iter().filter_map(|call| w.call_at(*call));
            let fan: f64 = views.filter_map(|c| *c.stated().per_request()).filter(|n| *n > 1.0).product();
            if fan > 1.0 {
                text = phrase!("{text}, multiplied by a fan-out of {}", show_short(fan));
            }
            let load = calls.last().and_then(|call| stated_load(&w.call_at(*call)?));
            if let Some(load) = load.filter(|_| factor >= at_once && at_once == product) {
                text = phrase!("{text}, which turns {} into {}", per_s(load), per_s(load * at_once));
            }
            let is_for_conflicts =
                |c: &CallView<'_>| c.retries() && c.stated().retry_on().as_deref() == Some(&[RetryOn::Conflict]);
            if let Some(c) = calls.iter().filter_map(|call| w.call_at(*call)).find(is_for_conflicts) {
                text = phrase!("{text}, if each attempt of {} ends in a conflict", c.at.named());
            }
            match callee {
                Some(callee) if factor > 3.0 => text = phrase!("{text}; {}", simulated.clause(callee.id, factor, peak)),
                _ if factor < at_once => text = phrase!("{text}; only retry budgets keep it at {}", show_short(factor)),
                _ => {}
            }
            let only = |keep: usize| -> Option<Vec<Edit>> {
                found.iter().enumerate().filter(|(i, _)| *i != keep).map(|(_, l)| l.off.clone()).collect()
            };
            let last = found.len() - 1;
            let mut finding = found.iter().fold(finding.says(text), |finding, layer| finding.because(layer.at));
            // Clients that have just started ignore a budget, so it is no repair for a callee that they can overload.
            if peak.is_none() {
                finding = with_budgets(finding, w, &found, load);
            }
            // The layer closest to the failure knows best whether a retry helps; the edge knows how long the user
            // waits.
            let first = if w.queue(&found[0].name).is_some() { "by redelivery" } else { "at the edge" };
            for (keep, place) in [(last, "closest to the failing service"), (0, first)] {
                let (Some(mut edits), kept) = (only(keep), found[keep]) else { continue };
                let mut text = phrase!("retry only at {}, {place}", kept.name);
                // One layer is still too many for a callee without room for its attempts.
                let overloads = peak.is_some_and(|peak| peak * kept.factor as f64 >= 1.0)
                    && !matches!(simulated, storm::Simulated::Recovers(_));
                if let Some(call) = unbudgeted_call(w, kept).filter(|_| overloads) {
                    let (budget, more) = budget_for(&call, simulated);
                    text += &phrase!(", with {budget}");
                    edits.extend(more);
                }
                finding = finding.fix(0, text, edits);
            }
            let Some(queue) = found.iter().position(|l| l.off.is_none()).filter(|i| *i > 0 && *i < last) else {
                return finding;
            };
            match only(queue) {
                Some(edits) => finding.fix(0, phrase!("let only {} deliver again", found[queue].name), edits),
                None => finding,
            }
        });
    }
}

fn times<'a>(layers: impl Iterator<Item = &'a Layer>) -> f64 {
    layers.map(|l| l.factor as f64).product()
}

/// The peak rate of a call, if stated rates give it.
fn stated_load(c: &CallView<'_>) -> Option<f64> {
    c.admitted().filter(|load| load.trace.is_proven()).map(|load| load.proven).filter(|per_s| *per_s > 0.0)
}

/// The call whose own attempts are this layer, if no budget limits them.
fn unbudgeted_call<'a>(w: &'a System<'a>, layer: &Layer) -> Option<CallView<'a>> {
    w.call(layer.at.name()).filter(|c| layer.at == c.at.field("attempts") && c.retry().budget.is_none())
}

/// The retries that a budget allows for each first attempt, as in the Google SRE book.
const BUDGET: f64 = 0.1;

/// The fix that gives each layer a retry budget, where the brief states that they have none. It comes first, because it
/// keeps the retries that hide the loss of an instance.
fn with_budgets(finding: Finding, w: &System<'_>, layers: &[&Layer], load: Option<f64>) -> Finding {
    let mut edits = Vec::new();
    for layer in layers {
        let Some(call) = unbudgeted_call(w, layer) else { return finding };
        if call.retry_budget_kind().origin != Origin::Stated {
            return finding;
        }
        edits.extend([set(&call.at, "retry_budget.kind", "ratio"), set(&call.at, "retry_budget.fraction", BUDGET)]);
    }
    let whose = if layers.len() == 2 { "both calls" } else { "each of these calls" };
    let finding = finding.fix(0, format!("set a retry budget of 10% on {whose}"), edits);
    let Some(load) = load else { return finding };
    finding.at_price(format!("that limits the load to {}", per_s(load * (1.0 + BUDGET).powi(layers.len() as i32))))
}
