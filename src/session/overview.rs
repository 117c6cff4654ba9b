//! The overview: load against capacity, objectives, and what to fix first.

use std::collections::{HashMap, HashSet};

use super::facts::{self, Facts, UNSTATED};
use super::rows::Found;
use super::status::Status;
use super::{Effect, Session};
use crate::decision::{Design, Wanted, lost_at_once, most_important};
use crate::export::diagram::{self, Calls};
use crate::numbers::achievable::{Verdict, achievable};
use crate::numbers::capacity::{arrivals, utilisation};
use crate::numbers::{Amount, At, Figure, Trace, World};
use crate::rules::{self, Finding, Group, Key, Listed, Severity};

/// From so many services on, a tree would not fit: those closest to their limit are listed.
const TREE: usize = 12;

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
    /// Without a capacity: the one that the peak needs while a zone is down.
    pub needs: Option<String>,
    /// Only retry budgets keep the worst case below the capacity.
    pub budgeted: bool,
    /// Load if every call fails and is retried.
    pub worst: Option<Measured>,
    /// Its datasets, with what they tolerate.
    pub data: Vec<String>,
}

/// An objective and what the design can deliver.
#[derive(Debug, Clone, PartialEq)]
pub struct Objective {
    pub verdict: Verdict,
    pub text: String,
    /// The error budget, where there is one.
    pub budget: String,
}

/// Everything on the overview.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Overview {
    /// In the order of their calls; of a large system those closest to their limit first.
    pub services: Vec<Service>,
    pub objectives: Vec<Objective>,
    /// The most harmful finding, with a fix that works.
    pub first: Option<Found>,
    /// Numbers beyond their target that the fix changes: "orders: worst-case load 2700/s -> 900/s".
    pub effect: Vec<String>,
    /// Other open errors.
    pub more: usize,
    pub next: Option<Next>,
    /// The failure that reaches everything, where there is nothing to fix.
    pub risk: Option<String>,
    /// The service that retries endanger most.
    pub amplified: Option<At>,
}

/// The answer that is most worth giving.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Next {
    pub text: String,
    /// The fields that it states.
    pub fields: Vec<String>,
}

impl Overview {
    /// The services that a filter leaves.
    pub fn listed(&self, filter: &str) -> Vec<&Service> {
        self.services.iter().filter(|s| super::lists::matches(filter, &[&s.name])).collect()
    }
}

impl Service {
    /// Whether the peak, a lost zone or retries can overload it.
    pub fn endangered(&self) -> bool {
        self.used.is_some_and(|(used, _)| used > 1.0) || self.zone_down.iter().chain(&self.worst).any(|m| m.missed)
    }
}

/// The overview of a brief and its results.
pub fn of(facts: &Facts) -> Overview {
    let world = World::new(facts.brief());
    let services = services(&world, &facts.figures);
    // A value that is only missing or unknown belongs to the next answer.
    let harmful = |k: &&Key| match k.group() {
        Group::Missing => k.rule.id != UNSTATED && k.severity == Severity::Error,
        Group::Defaults => k.rule.severity == Severity::Error,
        Group::Stated => k.severity != Severity::Info,
    };
    let first = rules::worst(facts.keys.open.iter().filter(harmful));
    let mut effect = Vec::new();
    let found = first.map(|key| {
        let Some(finding) = facts.in_full(&[key]).pop() else { return facts::named(key, false) };
        let fix = facts.first_fix(&finding).map(|(fix, after)| {
            effect = improved(facts, &after);
            super::rows::Fix { text: fix.text.clone(), edits: fix.edits.clone(), touches: fix.touches }
        });
        Found { fix, ..facts::found(&finding, false) }
    });
    Overview {
        services,
        effect,
        objectives: objectives(&world, &facts.figures),
        more: facts.keys.contradictions().filter(|k| Some(*k) != first).count(),
        first: found,
        next: next(&world, facts),
        amplified: amplified(&world),
        risk: first.is_none().then(|| risk(&world, facts)).flatten(),
    }
}

/// By the worst-case load relative to the capacity, then by the amplification.
fn amplified(w: &World<'_>) -> Option<At> {
    let loads = w.graph.loads.as_ref()?;
    let retried = w.services().zip(loads.worst.iter().zip(&loads.base)).filter(|(_, (worst, base))| worst > base);
    let ranked =
        retried.map(|(s, (worst, base))| ((s.stated().capacity().map(|c| worst / c.get()), worst / base), s.at));
    ranked.reduce(|a, b| if b.0 > a.0 { b } else { a }).map(|(_, at)| at)
}

fn risk(world: &World<'_>, facts: &Facts) -> Option<String> {
    if !facts.is_small() {
        return None;
    }
    let design = Design::new(world, &facts.figures, facts.report(), &[], None);
    lost_at_once(&design).map(|text| text.replace('`', ""))
}

/// The answer that the document asks for first; if none is missing, the one that settles most findings on defaults. Of a
/// large brief the missing answer that most numbers depend on.
fn next(world: &World<'_>, facts: &Facts) -> Option<Next> {
    let missing = facts.counts().missing();
    if facts.is_small() && missing > 0 {
        let design = Design::new(world, &facts.figures, facts.report(), &[], None);
        // Values that were left open on purpose are not asked for again.
        let open = |path: &String| {
            let questions = facts.brief().open_question.iter();
            !questions.filter_map(|q| q.path.as_ref()).any(|of| of.id.as_ref() == path.as_str())
        };
        let groups = most_important(&design, usize::MAX).into_iter();
        if let Some(first) = groups
            .map(|g| Wanted { paths: g.paths.into_iter().filter(open).collect(), ..g })
            .find(|g| !g.paths.is_empty())
        {
            let reason = first.reason.map_or_else(String::new, |r| format!(" {r}"));
            let text = format!("{}.{reason}", first.name).replace('`', "");
            return Some(Next { text, fields: first.paths });
        }
    }
    let found = if facts.is_small() {
        let keys: Vec<&Key> = facts.keys.open.iter().filter(|k| k.group() == Group::Defaults).collect();
        facts.in_full(&keys)
    } else {
        Vec::new()
    };
    let found: Vec<&Finding> = found.iter().collect();
    if let Some(answer) = rules::answers(&found, 1).first.first() {
        let settles = match answer.findings.len() {
            1 => "1 finding depends on it".to_owned(),
            n => format!("{n} findings depend on it"),
        };
        let text = format!("Most useful: {}; {settles}.", about(answer.field, &answer.entities()));
        return Some(Next { text, fields: answer.places.iter().map(ToString::to_string).collect() });
    }
    if missing == 0 {
        return None;
    }
    let mut used: HashMap<(&str, &str), usize> = HashMap::new();
    for figure in &facts.figures {
        let fields: HashSet<_> = figure.trace.assumed().map(|input| (input.at.kind, input.at.field)).collect();
        for field in fields {
            *used.entry(field).or_default() += 1;
        }
    }
    let mut fields: Vec<((&str, &str), Vec<String>)> = Vec::new();
    for at in facts.keys.open.iter().filter(|k| k.rule.id == UNSTATED).filter_map(|k| k.at.first()) {
        match fields.iter_mut().find(|(of, _)| *of == (at.kind, at.field)) {
            Some((_, places)) => places.push(at.to_string()),
            None => fields.push(((at.kind, at.field), vec![at.to_string()])),
        }
    }
    let worth = |(field, places): &((&str, &str), Vec<String>)| (used.get(field).copied().unwrap_or(0), places.len());
    let most = fields.iter().map(worth).max()?;
    let ((kind, field), places) = fields.into_iter().find(|f| worth(f) == most)?;
    let entities = match places.len() {
        1 => places[0].split('.').nth(1).unwrap_or_default().to_owned(),
        n => format!("{n} {kind}s"),
    };
    let depend = match most.0 {
        0 => String::new(),
        1 => "; 1 number depends on it".to_owned(),
        n => format!("; {n} numbers depend on it"),
    };
    Some(Next { text: format!("Start with {}{depend}.", about(field, &entities)), fields: places })
}

/// "the retry budget of 3 calls".
fn about(field: &str, entities: &str) -> String {
    let name = crate::brief::record::in_prose(field.rsplit('.').next().unwrap_or(field));
    if entities.is_empty() { format!("the {name}") } else { format!("the {name} of {entities}") }
}

/// The numbers that miss their targets and that a fix changes.
fn improved(facts: &Facts, after: &[Figure]) -> Vec<String> {
    let beyond = |f: &Figure| f.distance().is_some_and(|d| d > 0.0);
    let changes = crate::numbers::changes(&facts.figures, after);
    let missed = changes.iter().filter_map(|c| Some((c.before.filter(|f| beyond(f))?, c.after?)));
    missed
        .map(|(before, after)| {
            let target = if beyond(after) { "; still beyond its target" } else { "" };
            let name = before.at.id.map_or_else(String::new, |id| id.to_string());
            format!("{name}: {} {} to {}{target}", before.label, before.shown(), after.shown())
        })
        .collect()
}

fn services(w: &World<'_>, figures: &[Figure]) -> Vec<Service> {
    let of_load = figures.iter().filter(|f| matches!(f.id, "D19" | "D20" | "D23") && f.at.kind == "service");
    let known: foldhash::HashMap<_, &Figure> = of_load.map(|f| ((f.id, f.part, f.at), f)).collect();
    let measured = |id, part, at| {
        known.get(&(id, part, at)).filter(|f| !matches!(f.amount, Amount::Undefined(_))).map(|f| Measured {
            text: match f.amount {
                Amount::Share(x) => format!("{}{:.0}%", if f.assumed() { "~" } else { "" }, (100.0 * x).round()),
                _ => f.shown(),
            },
            missed: f.distance().is_some_and(|d| d > 0.0),
            assumed: f.assumed(),
        })
    };
    let all: Vec<Service> = w
        .services()
        .map(|s| {
            let mut inputs = Trace::new();
            // Nobody knows the utilisation of a service of which neither it nor the capacity is stated.
            let measured_here = s.stated().util_peak().is_some() || s.stated().capacity().is_some();
            let used = utilisation(&s, &mut inputs).filter(|_| measured_here);
            let used = used.map(|(used, _)| (used, inputs.any_assumed()));
            let load = arrivals(&s, &mut Trace::new());
            let spare = known.get(&("D19", "factor", s.at)).and_then(|f| f.amount.number()).filter(|_| !measured_here);
            let worst = measured("D20", "load", s.at);
            let data = s.stated().datasets().iter().flatten().filter_map(|d| w.dataset(d));
            let queues = w.queues().filter(|q| q.stated().on().as_ref().is_some_and(|on| on.id == *s.id));
            let queues = queues.map(|q| format!("takes its messages from {}", q.id));
            let data = data.filter_map(|d| {
                let quorums = d.quorums(&mut Trace::new())?;
                let tolerates = match quorums.tolerance() {
                    0 => "stops if one is lost".to_owned(),
                    n => format!("tolerates the loss of {n}"),
                };
                let replicas = if quorums.count == 1 { "replica" } else { "replicas" };
                Some(format!("data of {}: {} {replicas}, {tolerates}", d.id, quorums.count))
            });
            Service {
                load: load.map(|x| Amount::PerSecond(x).to_string()).unwrap_or_default(),
                needs: load.zip(spare).map(|(load, factor)| Amount::PerSecond(load * factor).to_string()),
                budgeted: worst.as_ref().is_some_and(|m| m.missed)
                    && measured("D23", "storm", s.at).is_some_and(|m| !m.missed),
                capacity: s.stated().capacity().map_or_else(String::new, |c| c.to_string()),
                used,
                zone_down: measured("D19", "lost", s.at).filter(|_| measured_here),
                worst,
                data: queues.chain(data).collect(),
                name: s.id.to_string(),
                depth: 0,
            }
        })
        .collect();
    if all.len() > TREE {
        let mut busiest = all;
        busiest.sort_by(|a, b| b.used.map_or(0.0, |u| u.0).total_cmp(&a.used.map_or(0.0, |u| u.0)));
        return busiest;
    }
    ordered(diagram::calls(w, usize::MAX).as_ref(), &all)
}

/// The services in the order of their calls, each below the first that calls it.
fn ordered(calls: Option<&Calls>, all: &[Service]) -> Vec<Service> {
    fn visit(calls: &Calls, at: usize, depth: usize, seen: &mut HashSet<usize>, out: &mut Vec<(usize, usize)>) {
        if seen.insert(at) {
            out.push((at, depth));
            for call in calls.edges.iter().filter(|e| e.from == at) {
                visit(calls, call.to, depth + 1, seen, out);
            }
        }
    }
    let (mut seen, mut order) = (HashSet::new(), Vec::new());
    if let Some(calls) = calls {
        let called: HashSet<usize> = calls.edges.iter().map(|e| e.to).collect();
        let entries = calls.entries.iter().map(|e| e.to);
        for start in entries.chain(calls.nodes.keys().copied().filter(|n| !called.contains(n))) {
            visit(calls, start, 0, &mut seen, &mut order);
        }
    }
    let rest = (0..all.len()).filter(|n| !seen.contains(n)).map(|n| (n, 0));
    let order: Vec<(usize, usize)> = order.iter().copied().chain(rest).collect();
    order.into_iter().filter_map(|(n, depth)| Some(Service { depth, ..all.get(n)?.clone() })).collect()
}

fn objectives(w: &World<'_>, figures: &[Figure]) -> Vec<Objective> {
    let judged = achievable(w, figures);
    let rows = w.slos().zip(judged).filter_map(|(slo, judged)| {
        let objective = slo.stated().objective().as_ref()?;
        let what = slo.stated().sli().map_or_else(|| "availability".to_owned(), crate::brief::Sli::in_prose);
        let within = slo.stated().threshold().as_ref().map_or_else(String::new, |t| format!(" within {t}"));
        let gives = match &judged.gives {
            Some(gives) if judged.verdict != Verdict::Unknown => {
                format!("expected {}", gives.words(judged.trace.any_assumed()))
            }
            _ => judged.cause.clone(),
        };
        let budget = figures.iter().find(|f| f.id == "D01" && f.part == "time" && f.at == slo.at);
        let budget = budget.map_or_else(String::new, |f| {
            format!(
                "; error budget {} per {}",
                f.amount,
                slo.window().value.map_or_else(String::new, |w| w.to_string())
            )
        });
        Some(Objective { verdict: judged.verdict, text: format!("{what} {objective}{within}: {gives}"), budget })
    });
    rows.collect()
}

impl Session {
    /// Applies the fix that is shown.
    pub(super) fn fix_first(&mut self) -> Vec<Effect> {
        let facts = std::sync::Arc::clone(&self.facts);
        let Some(fix) = facts.overview().first.as_ref().and_then(|f| f.fix.as_ref()) else {
            self.status = Status::plain("No automatic fix. Press Enter for the finding.");
            return Vec::new();
        };
        match self.change(&fix.text, &fix.edits) {
            Ok(effects) => {
                self.status = Status::good(format!("{}. Press z to undo.", fix.text));
                effects
            }
            Err(why) => {
                self.status = Status::problem(why.to_string());
                Vec::new()
            }
        }
    }

    /// Goes to the finding shown first, or else asks for the next answer.
    pub(super) fn go_to_first(&mut self) {
        let facts = std::sync::Arc::clone(&self.facts);
        match &facts.overview().first {
            Some(found) => self.show_finding(&found.key),
            None => self.answer_next(),
        }
    }

    /// Asks for the answer that matters most.
    pub(super) fn answer_next(&mut self) {
        let facts = std::sync::Arc::clone(&self.facts);
        match &facts.overview().next {
            Some(next) => self.ask_about(next.fields.clone()),
            None => self.status = Status::plain("No answer is missing"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn overview(text: &str) -> Overview {
        of(&facts::of(&crate::brief::read(text).unwrap(), None))
    }

    #[test]
    fn the_demo_shows_its_load_and_its_mistake() {
        let seen = overview(crate::templates::DEMO);
        let names: Vec<(&str, usize)> = seen.services.iter().map(|s| (s.name.as_str(), s.depth)).collect();
        assert_eq!(names, [("gateway", 0), ("orders", 1), ("payments", 2)]);
        let orders = &seen.services[1];
        assert_eq!((orders.load.as_str(), orders.capacity.as_str()), ("900/s", "2400/s"));
        assert!(orders.worst.as_ref().is_some_and(|w| w.missed && w.text == "2700/s"), "{orders:?}");
        assert_eq!(orders.data, ["data of orders: 3 replicas, tolerates the loss of 1"]);
        let first = seen.first.expect("a finding");
        assert_eq!(first.rule, "RTY-02");
        assert!(first.fix.is_some() && seen.more == 0);
        assert!(seen.objectives[0].text.starts_with("availability 99.9%: expected "), "{:?}", seen.objectives);
    }

    #[test]
    fn lost_data_comes_before_waiting_users() {
        let text = "schema = 1\n[workload.w]\nentry_service = \"a\"\nrate_peak = \"100/s\"\n[service.a]\n[service.b]\ncapacity = \"10/s\"\n\
                    [call.ab]\nfrom = \"a\"\nto = \"b\"\n[dataset.d]\n[dataset.d.replication]\nscheme = \"consensus_raft\"\nn = 3\nw = 1\nvoters = 3\n\
                    [dataset.d.operation.put]\nkind = \"write\"\nconsistency = \"linearizable\"\n";
        let first = overview(text).first.expect("a finding");
        assert_eq!(&first.rule[..3], "QUO", "{first:?}");
    }

    #[test]
    fn a_large_system_lists_the_busiest_services() {
        let service = |n: usize| format!("[service.s{n}]\nutil_peak = 0.{n:02}\n");
        let seen = overview(&format!("schema = 1\n{}", (10..40).map(service).collect::<String>()));
        let listed = seen.listed("");
        assert_eq!(listed.len(), 30);
        assert_eq!(listed[0].name, "s39");
        let names: Vec<&str> = seen.listed("s12").iter().map(|s| s.name.as_str()).collect();
        assert_eq!(names, ["s12"]);
    }
}
