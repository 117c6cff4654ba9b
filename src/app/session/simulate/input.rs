//! The keys of the Simulate screen. Selecting and trying values work as on the map.

use std::fmt::Write;

use super::Simulation;
use crate::app::session::dialog::{Dialog, Pager, Pick, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Action, Effect, Error, Session};
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::escape_markdown;
use crate::evaluation::assessment::Assessment;
use crate::evaluation::simulation::{self, Fault, Fix};

impl Simulation {
    pub(in crate::app::session) fn start_fault(
        &mut self,
        facts: &Assessment,
        text: &str,
    ) -> Result<Vec<Effect>, Error> {
        let fault = Fault::parse(&facts.system(), text.trim());
        self.fault = Some(fault.map_err(|why| Error::Fault(format!("{why}. {}", why.hint())))?);
        self.forget_runs();
        Ok(Vec::new())
    }

    /// The result as Markdown.
    pub(in crate::app::session) fn as_markdown(&self) -> Option<String> {
        let run = self.run.as_ref()?;
        let sentences = [&run.headline, &run.cause].into_iter().chain(&self.limit).filter(|text| !text.is_empty());
        let mut out: String = sentences.map(|text| escape_markdown(text) + "\n\n").collect();
        let fixes = self.fixes.elements().map(|fix| format!("{}: {}", fix.text, fix.outcome)).collect_vec();
        for (heading, lines) in [("Changes that recover", &fixes), ("Notes on the model", &run.notes)] {
            if !lines.is_empty() {
                let _ = writeln!(out, "## {heading}\n");
                out.extend(lines.iter().map(|line| format!("- {}\n", escape_markdown(line))).chain(["\n".to_owned()]));
            }
        }
        let _ = writeln!(out, "With more runs: `dsbench simulate --fault {}`", run.fault);
        Some(out)
    }
}

impl Session {
    pub(in crate::app::session) fn simulate_on(&mut self, action: Action) -> Vec<Effect> {
        let is_editing = self.map.trial.is_some() || self.in_fields();
        let state = &mut self.simulation;
        match action {
            Action::Accept if !is_editing => self.ask_fault(),
            Action::Apply => return self.simulate_fix(),
            Action::Why => self.show_study(),
            Action::Stability => {
                state.shows_stability = !state.shows_stability;
                state.is_due = state.shows_stability && state.stability.is_none();
            }
            Action::Toggle => {
                state.second = if state.second == state.last_second() { 0 } else { state.second };
                state.playing = !state.playing && state.run.is_some();
            }
            Action::Later => (state.playing, state.second) = (false, (state.second + 1).min(state.last_second())),
            Action::Earlier => (state.playing, state.second) = (false, state.second.saturating_sub(1)),
            _ => return self.map_on(action),
        }
        Vec::new()
    }

    /// Lists the faults of the selection, or those of the whole system.
    fn ask_fault(&mut self) {
        let w = self.facts.system();
        let own = self.selected().map_or_else(Vec::new, |part| simulation::faults_for(&w, part));
        let faults = if own.is_empty() { simulation::default_faults(&w).0 } else { own };
        let mut items: Vec<(String, String)> = faults.iter().map(|fault| (fault.title(), String::new())).collect_vec();
        items.push(("another fault, or another length".to_owned(), String::new()));
        let purpose = Purpose::Fault(faults.iter().map(ToString::to_string).collect_vec());
        self.dialogs.push(Dialog::Pick(Pick { title: "Fault".into(), items, purpose, ..Pick::default() }));
    }

    pub(in crate::app::session) fn fault_picked(&mut self, faults: &[String], at: usize) -> Vec<Effect> {
        if let Some(fault) = faults.get(at) {
            if let Err(why) = self.simulation.start_fault(&self.facts, fault) {
                self.status = Status::problem(why);
            }
        } else {
            let draft = self.simulation.fault.as_ref().map(ToString::to_string).unwrap_or_default();
            let hint = format!("KIND[:PART][,key=value...]\n{}", simulation::kinds_help().join("\n"));
            let entry = self.entry("Fault".into(), hint, draft, Purpose::OwnFault);
            self.dialogs.push(Dialog::Entry(entry));
        }
        Vec::new()
    }

    /// The smallest change with which the system recovers, and whether it is being tried.
    pub(crate) fn simulation_fix(&self) -> Option<(&Fix, bool)> {
        let fix = self.simulation.fixes.as_ref()?.first()?;
        Some((fix, self.map.trial.as_ref().is_some_and(|trial| trial.edits == fix.edits)))
    }

    /// Tries the fix, so that both runs are shown; the second time, keeps it.
    fn simulate_fix(&mut self) -> Vec<Effect> {
        let fails = self.simulation.run.as_ref().is_some_and(|run| run.verdict.fails());
        match self.simulation_fix().map(|(fix, tried)| (fix.edits.clone(), tried)) {
            Some((_, true)) => return self.map_keep(),
            Some((edits, false)) => self.status = self.map_try(edits).err().map(Status::problem).unwrap_or_default(),
            None if fails && self.simulation.fixes.is_none() => {
                self.status = Status::plain("The search for a change that recovers is still running.");
            }
            None => self.go_to_fix(),
        }
        Vec::new()
    }

    fn show_study(&mut self) {
        let pager = self.simulation.as_markdown().map(|text| Pager { title: "Result of the simulation".into(), text });
        self.dialogs.extend(pager.map(Dialog::Pager));
    }

    /// The word for an action in the footer; `None` while it does nothing.
    pub(crate) fn simulate_hint(&self, action: Action, usual: &'static str) -> Option<&'static str> {
        let (state, is_editing) = (&self.simulation, self.map.trial.is_some() || self.in_fields());
        match action {
            Action::Accept if !is_editing => Some("fault"),
            Action::Apply => self.simulation_fix().filter(|(_, tried)| !tried).map(|_| "try the fix"),
            Action::Toggle => state.run.as_ref().map(|_| if state.playing { usual } else { "play" }),
            Action::Stability if state.shows_stability => Some("charts"),
            Action::Stability | Action::Why => state.run.as_ref().map(|_| usual),
            Action::NextPane => self.map_item().map(|_| if self.in_fields() { "map" } else { "values" }),
            Action::Close if !is_editing => None,
            _ => self.map_hint(action, usual),
        }
    }
}
