//! Model checking of the brief's claims: starts a search on a worker, and shows its results as a page.

use std::fmt::Write;

use crate::app::session::Session;
use crate::app::session::dialog::{Dialog, Pager};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::collect::CollectVec;
use crate::documents::export::escape_markdown;
use crate::evaluation::flows::Flows;
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::model_check::lifelines;
use crate::evaluation::model_check::models::Verdict;
use crate::text::count;

/// A search for counterexamples, and its results.
#[derive(Debug, Clone)]
pub struct Search {
    /// Identifies the search, so that late messages of an earlier one are ignored.
    pub ticket: u64,
    /// Version of the brief it was started for.
    pub version: u64,
    /// The models checked and their total; `None` once the search has ended.
    pub running: Option<(usize, usize)>,
    pub found: Vec<Checked>,
}

impl Session {
    /// Starts a search, or shows the last results if the brief is unchanged.
    pub(in crate::app::session) fn verify(&mut self) -> Vec<Effect> {
        let version = self.doc.version();
        match &self.search {
            Some(s) if s.version == version && s.running.is_none() => {
                self.show_search();
                Vec::new()
            }
            Some(s) if s.version == version => Vec::new(),
            _ => {
                self.tickets += 1;
                let ticket = self.tickets;
                self.search = Some(Search { ticket, version, running: Some((0, 0)), found: Vec::new() });
                self.status = Status::plain("Searching for counterexamples");
                vec![Effect::Verify { ticket, brief: Box::new(self.doc.brief().clone()) }]
            }
        }
    }

    /// Stops the running search; `None` if there is none.
    pub(in crate::app::session) fn stop_searching(&mut self) -> Option<Vec<Effect>> {
        self.search.take_if(|s| s.running.is_some())?;
        self.status = Status::plain("Search stopped");
        Some(vec![Effect::Stop])
    }

    pub(in crate::app::session) fn search_progress(&mut self, ticket: u64, done: usize, of: usize) {
        if let Some(search) = self.search.as_mut().filter(|s| s.ticket == ticket && s.running.is_some()) {
            search.running = Some((done, of));
            self.status = Status::plain(format!("Searching for counterexamples: {done} of {of} models checked"));
        }
    }

    pub(in crate::app::session) fn searched(&mut self, ticket: u64, found: Vec<Checked>) {
        let Some(search) = self.search.as_mut().filter(|s| s.ticket == ticket && s.running.is_some()) else { return };
        (search.running, search.found) = (None, found);
        let broken = search.found.iter().filter(|c| c.steps().is_some()).count()
            + self.facts.flows().invariants.iter().filter(|own| !own.ways().is_empty()).count();
        let stale = if search.version == self.doc.version() { "" } else { ", for an earlier version of the brief" };
        self.status = match broken {
            0 => Status::good(format!("No violations found{stale}")),
            n => Status::problem(format!("{} violated{stale}", count(n, "claim"))),
        };
        if self.dialogs.is_empty() && stale.is_empty() {
            self.show_search();
        }
    }

    /// A violated claim that is about the entity of a finding, and the steps that violate it.
    pub(crate) fn violation_at(&self, key: &crate::evaluation::rules::FindingSummary) -> Option<(&str, &[String])> {
        let search = self.search.as_ref().filter(|search| search.version == self.doc.version())?;
        let is_about = |c: &&Checked| key.at.iter().any(|at| (at.kind, at.id) == (c.claim.at.kind, c.claim.at.id));
        let is_data = key.rule.id.split('-').next().is_some_and(|family| CLAIMED.contains(&family));
        search.found.iter().filter(|_| is_data).filter(is_about).find_map(|c| Some((c.claim.text.as_str(), c.steps()?)))
    }

    fn show_search(&mut self) {
        let Some(search) = &self.search else { return };
        let mut text = invariants(self.facts.flows());
        if text.is_empty() || !search.found.is_empty() {
            text += &page(&search.found);
        }
        self.dialogs.push(Dialog::Pager(Pager { title: "Model check of claims".into(), text }));
    }
}

/// The families of rules whose harm is the violation of a claim.
const CLAIMED: [&str; 6] = ["CON", "QUO", "FLV", "LCK", "TXN", "IDM"];

/// A diagram that is wider does not fit a terminal of eighty columns.
const MOST_WIDE: usize = 70;

/// The results of the search that is part of the verdict.
fn invariants(flows: &Flows) -> String {
    let mut out = String::new();
    for judged in &flows.invariants {
        let _ = write!(out, "## {}\n\n", escape_markdown(&judged.text));
        if judged.ways().is_empty() {
            let result = judged.reservation().map_or_else(|| judged.evidence(), |why| format!("undecided: {why}"));
            let _ = write!(out, "{}.\n\n", escape_markdown(&crate::text::capital(&result)));
        }
        for way in judged.ways() {
            let _ = write!(out, "Violated {}:\n\n```\n{}\n```\n\n", way.cause, way.story.columns(MOST_WIDE).join("\n"));
        }
    }
    out
}

/// The results as Markdown, violations first.
fn page(found: &[Checked]) -> String {
    if found.is_empty() {
        return "The brief has no claims that can be model-checked. Such claims are: consistency of operations, an rpo \
          of 0s, consensus, correctness locks, transaction isolation and keyed idempotency.\n"
            .to_owned();
    }
    let verdict = |c: &Checked| c.found.as_ref().map(|(v, _)| v.clone());
    let held = found.iter().filter(|c| verdict(c) == Some(Verdict::Held)).count();
    let broken = found.iter().filter(|c| c.steps().is_some()).count();
    let open = found.len() - held - broken;
    let mut out = format!(
        "{broken} violated, {held} without violation within their bounds, {open} undecided. A bounded check is not a proof.\n"
    );
    // One counterexample often violates several claims, and is printed once.
    let mut runs: Vec<(&[String], Vec<&Checked>)> = Vec::new();
    for (c, steps) in found.iter().filter_map(|c| Some((c, c.steps()?))) {
        match runs.iter_mut().find(|(told, of)| *told == steps && of[0].claim.case == c.claim.case) {
            Some((_, of)) => of.push(c),
            None => runs.push((steps, vec![c])),
        }
    }
    for (steps, of) in runs {
        let claims: Vec<String> = of.iter().map(|c| escape_markdown(&c.claim.text)).collect_vec();
        let bounds = of[0].claim.case.as_ref().map_or("", |case| case.bounds.as_str());
        let _ = write!(out, "\n## Violated: {}\n\nWithin {bounds}:\n\n", claims.join("; "));
        for (n, step) in steps.iter().enumerate() {
            let _ = writeln!(out, "{}. {}", n + 1, escape_markdown(step));
        }
        if let Some(diagram) = of[0].scenes().and_then(|scenes| lifelines::diagram(&scenes, MOST_WIDE)) {
            let _ = write!(out, "\n```\n{diagram}```\n");
        }
        let mut paths: Vec<String> = of.iter().flat_map(|c| &c.claim.paths).map(|p| format!("`{p}`")).collect_vec();
        let mut seen = std::collections::HashSet::new();
        paths.retain(|path| seen.insert(path.clone()));
        let _ = writeln!(out, "\nCaused by {}.", paths.join(", "));
        for remedy in &of[0].remedies {
            let _ = writeln!(out, "\nNo violation with `{}` (all {} states checked).", remedy.text(), remedy.states);
        }
    }
    let mut list = |heading: &str, which: &dyn Fn(&Checked) -> Option<String>| {
        let lines: Vec<String> = found.iter().filter_map(which).collect_vec();
        if !lines.is_empty() {
            let _ = write!(out, "\n## {heading}\n\n{}\n", lines.join("\n"));
        }
    };
    list("No violation within the bounds", &|c| match (&c.found, &c.claim.case) {
        (Some((Verdict::Held, states)), Ok(case)) => {
            Some(format!("- {}: {} ({states} states)", escape_markdown(&c.claim.text), case.bounds))
        }
        _ => None,
    });
    list("Undecided", &|c| match (&c.found, &c.claim.case) {
        (Some((Verdict::Inconclusive, states)), Ok(case)) => {
            Some(format!("- {}: {states} states of {} checked", escape_markdown(&c.claim.text), case.bounds))
        }
        (None, Err(why)) => Some(format!("- {}: {why}", escape_markdown(&c.claim.text))),
        _ => None,
    });
    out
}
