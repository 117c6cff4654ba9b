//! The overview: load against capacity, objectives, and what to fix first.

mod cursor;
mod load;
pub mod losses;

pub use cursor::{Cursor, Pane};
pub use load::{Measured, Service};

use foldhash::{HashMap, HashSet};

use crate::collect::CollectVec;
use crate::documents::decision::{Design, lost_at_once, most_important};
use crate::evaluation::assessment::Assessment;
use crate::evaluation::assessment::difference::Delta;
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::numbers::Figure;
use crate::evaluation::numbers::achievable::{Verdict, achievable};
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::{self, Finding, FindingSummary, Group, Listed, Report, UNSTATED, Unchecked};
use crate::model::system::{FieldRef, System};
use crate::text::{agree, count};

/// An objective and what the design can deliver.
#[derive(Debug, Clone, PartialEq)]
pub struct Objective {
    pub at: FieldRef,
    pub verdict: Verdict,
    pub text: String,
    /// The error budget, where there is one.
    pub budget: String,
}

/// Everything on the overview.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Overview {
    /// In the order of their calls.
    pub services: Vec<Service>,
    pub objectives: Vec<Objective>,
    /// The most harmful finding, with a fix that works.
    pub first: Option<Found>,
    /// The two most relevant changes that the fix causes, bad news first.
    pub effect: Vec<Delta>,
    /// Other open errors.
    pub more: usize,
    /// Gaps of the review other than required fields.
    pub absent: usize,
    /// Open points, and the topics that could not be checked as a sentence.
    pub open_points: usize,
    pub unchecked: String,
    pub next: Option<Next>,
    /// The place whose loss stops the main dataset, shown when there is nothing to fix.
    pub risk: Option<String>,
    /// The service that retries endanger most.
    pub amplified: Option<FieldRef>,
}

/// The most useful missing answer.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Next {
    pub text: String,
    /// The fields that it states.
    pub fields: Vec<String>,
}

impl Assessment {
    /// Calculated on first use.
    pub fn overview(&self) -> &Overview {
        self.views.overview.get_or_init(|| of(self))
    }

    /// Does some work while another thread calculates the overview, unless that is known already.
    pub(crate) fn beside_overview<T>(&self, work: impl FnOnce() -> T) -> T {
        if self.views.overview.is_set() { work() } else { crate::parallel::beside(|| _ = self.overview(), work) }
    }
}

pub fn of(facts: &Assessment) -> Overview {
    let system = facts.system();
    let services = load::services(&system, &facts.figures);
    let first = facts.worst_problem();
    let (found, effect) = facts.lead(&system).unzip();
    // Open points decide which answer comes next; the other findings count only for the largest risk.
    let report = match first {
        _ if !facts.is_small() => Report::default(),
        None => facts.first_of_each_rule(&system, usize::MAX),
        Some(_) => {
            let assumed: Vec<&FindingSummary> =
                facts.keys.open.iter().filter(|k| k.group() == Group::Defaults).collect_vec();
            Report { open: facts.in_full_of(&system, &assumed), ..Report::default() }
        }
    };
    let needed = facts.is_small() && (first.is_none_or(|k| !k.grade().is_proven()) || facts.counts().missing() > 0);
    let design = needed.then(|| Design::new(&system, &facts.figures, &report, &[], None));
    Overview {
        services,
        effect: effect.unwrap_or_default(),
        objectives: objectives(&system, &facts.figures, facts.promises_in(&system)),
        more: facts.keys.contradictions().filter(|k| Some(*k) != first).count(),
        absent: facts.counts().absent,
        open_points: facts.counts().on_defaults,
        unchecked: Unchecked::sentences(&rules::unchecked(&system, &[])),
        first: found,
        next: design
            .as_ref()
            .filter(|_| facts.counts().missing() > 0)
            .and_then(most_important_answer)
            .or_else(|| next_answer(facts, &report)),
        amplified: amplified(&system),
        risk: design
            .as_ref()
            .filter(|_| first.is_none())
            .and_then(lost_at_once)
            .map(|text| text.replace(['`', '\\'], "")),
    }
}

/// By the worst-case load relative to the capacity, then by the amplification.
fn amplified(w: &System<'_>) -> Option<FieldRef> {
    let loads = w.graph.loads.as_ref()?;
    let retried = w.services().zip(loads.worst.iter().zip(&loads.base)).filter(|(_, (worst, base))| worst > base);
    let ranked =
        retried.map(|(s, (worst, base))| ((s.stated().capacity().map(|c| worst / c.get()), worst / base), s.at));
    ranked.reduce(|a, b| if b.0 > a.0 { b } else { a }).map(|(_, at)| at)
}

/// The answer that the document asks for first.
fn most_important_answer(design: &Design<'_>) -> Option<Next> {
    // Fields with an open question are not asked for again.
    let open = |path: &String| {
        let questions = design.system().stated().open_question().iter();
        !questions.filter_map(|q| q.path.as_ref()).any(|of| of.id.as_ref() == path.as_str())
    };
    let first = most_important(design, usize::MAX).into_iter().find(|g| g.paths.iter().any(open))?;
    let reason = first.reason.map_or_else(String::new, |r| format!(" {r}"));
    let text = format!("{}.{reason}", first.name).replace('`', "");
    Some(Next { text, fields: first.paths.into_iter().filter(open).collect_vec() })
}

/// The answer that settles most open points, or else the missing one that most numbers depend on.
fn next_answer(facts: &Assessment, report: &Report) -> Option<Next> {
    let found: Vec<&Finding> = report.open.iter().filter(|f| f.group() == Group::Defaults).collect_vec();
    if let Some(answer) = rules::answers(&found, 1).first.first() {
        let n = answer.findings.len();
        let settles = format!("{} {} on it", count(n, "finding"), agree(n, "depends", "depend"));
        let text = format!("Most useful: {}; {settles}.", field_phrase(answer.field, &answer.entities()));
        return Some(Next { text, fields: answer.places.iter().map(ToString::to_string).collect_vec() });
    }
    if facts.counts().missing() == 0 {
        return None;
    }
    let mut used: HashMap<(&str, &str), usize> = HashMap::default();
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
        n => format!("; {} {} on it", count(n, "number"), agree(n, "depends", "depend")),
    };
    Some(Next { text: format!("Start with {}{depend}.", field_phrase(field, &entities)), fields: places })
}

/// "the retry budget of 3 calls".
fn field_phrase(field: &str, entities: &str) -> String {
    let name = crate::model::brief::record::in_prose(field.rsplit('.').next().unwrap_or(field));
    if entities.is_empty() { format!("the {name}") } else { format!("the {name} of {entities}") }
}

fn objectives(w: &System<'_>, figures: &[Figure], promises: &Promises) -> Vec<Objective> {
    let judged = achievable(w, figures);
    let rows = w.slos().zip(judged).filter_map(|(slo, judged)| {
        let objective = slo.stated().objective().as_ref()?;
        let what = slo.stated().sli().map_or_else(|| "availability".to_owned(), crate::model::brief::Sli::in_prose);
        let within = slo.stated().threshold().as_ref().map_or_else(String::new, |t| format!(" within {t}"));
        let promise = promises.of(rules::PromiseKind::Objective, &slo.at)?;
        let verdict = match promise.state {
            State::Kept => Verdict::Achievable,
            State::Broken => Verdict::NotAchievable,
            State::Open | State::NotChecked => Verdict::Unknown,
        };
        let gives = match &judged.gives {
            Some(gives)
                if judged.verdict != Verdict::Unknown && (verdict == judged.verdict || promise.findings.is_empty()) =>
            {
                format!("expected {}", gives.words(judged.trace.any_assumed()))
            }
            _ if promise.findings.is_empty() => judged.cause.clone(),
            _ => promise.reason().into_string(),
        };
        let budget = figures.iter().find(|f| f.id == "D01" && f.part == "time" && f.at == slo.at);
        let budget = budget.map_or_else(String::new, |f| {
            format!(
                "; error budget {} per {}",
                f.amount,
                slo.window().value.map_or_else(String::new, |w| w.to_string())
            )
        });
        Some(Objective { at: slo.at, verdict, text: format!("{what} {objective}{within}: {gives}"), budget })
    });
    rows.collect_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn overview(text: &str) -> Overview {
        of(&crate::evaluation::assessment::of(&crate::model::brief::read(text).unwrap(), None))
    }

    #[test]
    fn the_demo_shows_its_load_and_its_mistake() {
        let seen = overview(crate::model::templates::DEMO);
        let names: Vec<(&str, usize)> = seen.services.iter().map(|s| (s.name.as_str(), s.depth)).collect();
        assert_eq!(names, [("gateway", 0), ("orders", 1), ("payments", 2)]);
        let orders = &seen.services[1];
        assert_eq!((orders.load.as_str(), orders.capacity.as_str()), ("900/s", "3000/s"));
        assert!(orders.worst.as_ref().is_some_and(|w| !w.missed && w.text == "2700/s"), "{orders:?}");
        let payments = &seen.services[2];
        assert!(payments.worst.as_ref().is_some_and(|w| w.missed && w.text == "2430/s"), "{payments:?}");
        assert_eq!(orders.notes, ["data of orders: 3 replicas, tolerates the loss of 1"]);
        let first = seen.first.expect("a finding");
        assert_eq!(first.rule, "RTY-02");
        assert!(first.fix.is_some() && seen.more == 0);
        let effect: Vec<String> = seen.effect.iter().map(Delta::words).collect();
        assert_eq!(effect, ["payments: worst-case load 2430/s to 810/s", "payments: retry-storm load 2.03x to 0.675x"]);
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
        let listed = Cursor::default().listed(&seen);
        assert_eq!(listed.len(), 30);
        assert_eq!(listed[0].name, "s39");
        let names: Vec<&str> = Cursor { filter: "s12".into(), ..Cursor::default() }
            .listed(&seen)
            .iter()
            .map(|s| s.name.as_str())
            .collect();
        assert_eq!(names, ["s12"]);
    }
}
