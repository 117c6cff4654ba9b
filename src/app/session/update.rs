//! Routes each message to the focused screen or dialog.

use super::action::Action;
use super::dialog::{Confirm, Consequence, Dialog, Pager};
use super::export::panel::Written;
use super::filters::move_among;
use super::msg::{Effect, Msg};
use super::status::Status;
use super::{Paper, Screen, Session, Side, lists};
use crate::collect::CollectVec;
use crate::text::{agree, count};

/// Rows of a page up or down in a list.
pub(super) const PAGE: isize = 10;

impl Session {
    /// Handles a message, and returns the effects for the shell.
    pub fn update(&mut self, msg: Msg) -> Vec<Effect> {
        let mut effects = self.dispatch(msg);
        // A filter applies to one dialog only.
        let layers = self.dialogs.iter().filter(|d| !matches!(d, Dialog::Entry(e) if e.filters())).count();
        if std::mem::replace(&mut self.dialog_state.depth, layers) != layers {
            self.over_filter.clear();
        }
        effects.extend(self.ask_steps());
        effects.extend(self.simulate_if_due());
        effects.extend(self.search_flows_if_due());
        self.settle_guide();
        effects
    }

    fn dispatch(&mut self, msg: Msg) -> Vec<Effect> {
        match msg {
            Msg::Do(action) => return self.act(action),
            Msg::Draft(text) if self.is_editing_flow() => return self.type_flow_text(text),
            Msg::FlowsSearched { ticket, searched } => self.receive_flows(ticket, searched),
            Msg::Draft(text) => self.draft(text),
            Msg::Select(item) => return self.map_click(item),
            Msg::Point(row) => return self.point(row),
            Msg::NotSaved(why) => (self.save_failed, self.status) = (true, Status::problem(why)),
            Msg::Saved => {
                self.save_failed = false;
                self.doc.mark_saved();
                self.status = Status::good(format!("Saved {}", self.name));
            }
            Msg::Trouble(why) => self.status = Status::problem(why),
            Msg::Exported(Written { path, beside }) => {
                let pictures = match beside {
                    0 => String::new(),
                    n => format!(" and {}", count(n, "diagram")),
                };
                self.status =
                    Status::good(format!("Exported to {}{pictures}{}", path.display(), self.generated_in_words()));
            }
            Msg::Replaced(text) => match self.doc.replace("external change", &text) {
                Ok(changed) => {
                    self.doc.mark_saved();
                    self.refresh();
                    let what = if changed {
                        "loaded the changed file. Press z to restore the previous state."
                    } else {
                        "nothing changed"
                    };
                    self.status = Status::good(what);
                }
                Err(problems) => {
                    let first = problems.first().map(ToString::to_string).unwrap_or_default();
                    self.status = Status::problem(format!("not applied: {first} ({} in total)", problems.len()));
                }
            },
            Msg::Merged(text) => {
                self.save_failed = false;
                // The text was validated before it was saved.
                let _ = self.doc.replace("changes by another program", &text);
                self.doc.mark_saved();
                self.refresh();
                self.status = Status::good(format!("Saved {}, with the changes that another program made", self.name));
            }
            Msg::Conflict => self.ask_conflict(true),
            Msg::ExportBlocked(why) => {
                self.status = Status::problem(why);
                return self.request_export_targets();
            }
            Msg::ExportSeen(targets) => self.show_export_targets(targets),
            Msg::FilesMissing(files) => self.missing_files = files,
            Msg::ChartDrawn { chart, at, key, picture } => self.charts.receive(chart, at, key, picture.map(|p| *p)),
            Msg::Influence { figure, found } => self.show_influence(&figure, &found),
            Msg::Steps { state, figure, found } => self.receive_steps(state, &figure, found),
            Msg::Theirs(theirs) => self.show_file_difference(&theirs),
            Msg::Exploring { ticket, done, millis } => self.lab.note_progress(ticket, done, millis),
            Msg::Explored { ticket, outcome } => self.explored(ticket, outcome),
            Msg::Verifying { ticket, done, of } => self.search_progress(ticket, done, of),
            Msg::Verified { ticket, found } => self.searched(ticket, found),
            Msg::Simulated { ticket, step } => self.simulation.receive(ticket, *step),
            Msg::Tick => self.simulation.next_frame(),
            Msg::Found { edits } => self.dialogs.push(Dialog::Confirm(Confirm {
                title: "The last session ended unexpectedly".into(),
                text: format!(
                    "{} {} not saved. Restore {}? If you choose No, you are asked again next time.",
                    count(edits, "answer"),
                    agree(edits, "was", "were"),
                    agree(edits, "it", "them")
                ),
                yes: Consequence::Recover,
            })),
            Msg::Recovered(changes) => {
                let answers = changes.iter().filter(|edits| !super::flows::continues_typing(edits)).count().max(1);
                let mut lost = 0;
                for edits in &changes {
                    if self.doc.apply_filed("recovered answer", edits).is_err() {
                        lost += 1;
                    }
                }
                self.refresh();
                changes.iter().flatten().last().into_iter().for_each(|edit| self.show_row_of(edit.path()));
                let back = format!("{} restored", count(answers.saturating_sub(lost), "answer"));
                self.status = match lost {
                    0 => Status::good(back),
                    n => Status::problem(format!("{back}; {n} no longer {} the file", agree(n, "fits", "fit"))),
                };
            }
            Msg::Unreadable(problems) => {
                let list: Vec<String> = problems.iter().map(|p| format!("- {p}")).collect_vec();
                let text = format!(
                    "The file contains errors. This session and the file are both unchanged. Correct the file (press E \
                      to open the editor), or save to overwrite it with this session.\n\n{}\n",
                    list.join("\n")
                );
                self.dialogs.push(Dialog::Pager(Pager { title: count(problems.len(), "problem"), text }));
            }
            Msg::ChangedOutside if self.dialogs.is_empty() => self.ask_conflict(false),
            Msg::ChangedOutside => {}
            Msg::Briefs(briefs) => self.ask_another(briefs),
            Msg::Traced(traced) => return self.receive_traces(*traced),
            Msg::Imported { name, found } => self.receive_import(name, *found),
            Msg::Opened { name, text } => {
                if let Err(problems) = self.open(&name, &text) {
                    let list: Vec<String> = problems.iter().map(|p| format!("- {p}")).collect_vec();
                    let text = format!(
                        "{name} contains errors. Correct them and open the file again.\n\n{}\n",
                        list.join("\n")
                    );
                    self.dialogs.push(Dialog::Pager(Pager { title: count(problems.len(), "problem"), text }));
                } else {
                    self.start_then();
                    self.mention_incident();
                }
            }
        }
        Vec::new()
    }

    pub(super) fn act(&mut self, action: Action) -> Vec<Effect> {
        let again = std::mem::replace(&mut self.cancelled, false);
        if action == Action::Cancel {
            return self.cancel(again);
        }
        self.status = Status::default();
        self.catch_up(action);
        if let Some(screen) = action.screen() {
            let typed = self.line().map(|entry| entry.draft.clone());
            let effects = typed.map(|text| self.leave_field(&text, action)).unwrap_or_default();
            self.go(screen);
            return effects;
        }
        match action {
            Action::Suspend => return vec![Effect::Suspend],
            Action::Redraw => return vec![Effect::Redraw],
            Action::Palette => {
                self.keep_draft();
                self.open_palette();
                return Vec::new();
            }
            _ => {}
        }
        match self.dialogs.last().cloned() {
            Some(_) if self.is_editing_flow() => self.flow_editor_on(action),
            Some(dialog) => self.in_dialog(dialog, action),
            None => self.on_screen(action),
        }
    }

    fn cancel(&mut self, again: bool) -> Vec<Effect> {
        if again {
            return vec![Effect::Quit { discard: false }];
        }
        if let Some(effects) = self.stop_exploring().or_else(|| self.stop_searching()) {
            return effects;
        }
        self.cancelled = true;
        self.keep_draft();
        self.dialogs.pop();
        self.status = Status::plain(match (self.doc.dirty() && self.doc.worked_on(), self.save_failed) {
            (true, true) => "Saving failed. Ctrl-C tries it again; :quit! leaves without saving.",
            (true, false) => "Press Ctrl-C again to save and quit",
            (false, _) => "Press Ctrl-C again to quit",
        });
        Vec::new()
    }

    fn on_screen(&mut self, action: Action) -> Vec<Effect> {
        if let Some(what) = self.action_needing_brief(action) {
            self.needs_brief(what);
            return Vec::new();
        }
        if self.screen == Screen::Guide
            && let Some(effects) = self.guide_on(action)
        {
            return effects;
        }
        if self.focus() == super::Focus::Charts
            && let Some(effects) = self.charts_on(action)
        {
            return effects;
        }
        match action {
            Action::Undo => return self.undo_or_redo(true),
            Action::Redo => return self.undo_or_redo(false),
            Action::New => return vec![Effect::LookBriefs],
            Action::Import => self.ask_import(),
            Action::Save => return vec![Effect::Save { over: false }],
            Action::Export => return vec![Effect::Export { force: false }],
            Action::Editor => return vec![Effect::Editor],
            Action::Answers => self.open_answers(),
            Action::Help => self.dialogs.push(Dialog::Help),
            Action::History => self.dialogs.push(Dialog::History { cursor: self.doc.at() }),
            Action::Charts => return self.open_charts(),
            Action::Verify => return self.verify(),
            Action::Quit => return vec![Effect::Quit { discard: false }],
            Action::Search => self.ask_filter(),
            Action::Copy => return self.copy(),
            Action::NextPane | Action::PrevPane => self.turn_side(action == Action::NextPane),
            Action::Close => {
                if let Some(effects) = self.stop_exploring().or_else(|| self.stop_searching()) {
                    return effects;
                }
                self.step_back();
            }
            Action::Up => self.step(-1),
            Action::Down => self.step(1),
            Action::PageUp => self.step(-PAGE),
            Action::PageDown => self.step(PAGE),
            Action::First => self.step(isize::MIN / 2),
            Action::Last => self.step(isize::MAX / 2),
            _ => return self.route_to_screen(action),
        }
        Vec::new()
    }

    /// One step back: clears the filter, then leaves the view.
    fn step_back(&mut self) {
        if matches!(self.screen, Screen::Overview | Screen::Simulate) && self.map_back() {
            return;
        }
        if self.filter().is_some_and(|f| !f.is_empty()) {
            return self.set_filter(String::new());
        }
        match self.screen {
            Screen::Start | Screen::Overview => {}
            Screen::Flows if self.flows.step.is_some() => self.flows.step = None,
            _ if !self.open => self.go(Screen::Start),
            Screen::Review | Screen::Diagnose => self.go(self.back),
            Screen::Guide if self.cards.shows_more => self.cards.shows_more = false,
            Screen::Guide => self.leave_guide(),
            _ => self.go(Screen::Overview),
        }
    }

    /// The name of an action that cannot run because no brief is open.
    fn action_needing_brief(&self, action: Action) -> Option<&'static str> {
        if self.open {
            return None;
        }
        match action {
            Action::Undo | Action::Redo => Some("Undo"),
            Action::Save => Some("Saving"),
            Action::Export => Some("Export"),
            Action::Editor => Some("The editor"),
            Action::Answers => Some("The list of answers"),
            Action::History => Some("The list of changes"),
            Action::OpenCoverage => Some("The list of promises"),
            Action::Lose => Some("Losing a part"),
            Action::Fix => Some("A fix"),
            Action::Charts => Some("A chart"),
            Action::Verify | Action::Explore | Action::ExploreAll => Some("A search"),
            _ => None,
        }
    }

    fn route_to_screen(&mut self, action: Action) -> Vec<Effect> {
        match (self.screen, action) {
            (_, Action::Fix) => self.go_to_fix(),
            (_, Action::Lose) => self.ask_loss(),
            (_, Action::OpenReview) => self.open_review(),
            (_, Action::OpenDiagnose) => self.open_diagnose(),
            (_, Action::OpenCoverage) => self.open_coverage(),
            (Screen::Review, action) => return self.review_on(action),
            (Screen::Diagnose, action) => return self.diagnose_on(action),
            (_, Action::Explore | Action::ExploreAll) => {
                self.go(Screen::Lab);
                self.ask_explore(action == Action::ExploreAll);
            }
            (Screen::Workbench, Action::Why) => {
                self.side = if self.side == Side::Why { Side::Follows } else { Side::Why };
            }
            (Screen::Start, action) => return self.start_on(action),
            (Screen::Overview, action) => return self.map_on(action),
            (Screen::Simulate, action) => return self.simulate_on(action),
            (Screen::Flows, action) => return self.flows_on(action),
            (Screen::Workbench, action) => return self.outline_on(action),
            (Screen::Numbers, action) => return self.numbers_on(action),
            (Screen::Findings, action) => return self.findings_on(action),
            (Screen::Lab, action) => return self.lab_on(action),
            (Screen::Reference, action) => return self.reference_on(action),
            (Screen::Brief, Action::Files) => return self.request_export_targets(),
            (Screen::Brief | Screen::Guide, _) => {}
        }
        Vec::new()
    }

    pub(super) fn step(&mut self, by: isize) {
        match self.screen {
            Screen::Start => self.start.cursor = move_among(&self.start.shown(), self.start.cursor, by),
            Screen::Overview | Screen::Simulate => self.map_step_rows(by),
            Screen::Flows => self.walk_flow(by),
            Screen::Workbench => self.outline.move_by(by),
            Screen::Lab => self.lab_move(by),
            Screen::Findings => self.findings.step(by),
            Screen::Review => self.review.cursor = lists::moved(self.review.cursor, by, self.review_rows().len()),
            Screen::Diagnose => {
                self.diagnose.cursor = lists::moved(self.diagnose.cursor, by, self.diagnose_rows().len());
            }
            _ => {
                if let Some((list, len)) = self.list_mut() {
                    list.cursor = lists::moved(list.cursor, by, len);
                }
            }
        }
    }

    fn turn_side(&mut self, forward: bool) {
        if matches!(self.screen, Screen::Overview | Screen::Simulate) {
            return self.map_turn(forward);
        }
        if self.screen == Screen::Flows {
            return self.turn_flow_text(forward);
        }
        if self.screen == Screen::Brief {
            let at = Paper::ALL.iter().position(|p| *p == self.paper).unwrap_or(0);
            self.paper = Paper::ALL[(at + if forward { 1 } else { 2 }) % 3];
            return;
        }
        let order = [Side::Follows, Side::Findings, Side::Why];
        let at = order.iter().position(|s| *s == self.side).unwrap_or(0);
        self.side = order[(at + if forward { 1 } else { order.len() - 1 }) % order.len()];
    }

    fn undo_or_redo(&mut self, back: bool) -> Vec<Effect> {
        let done = if back { self.doc.undo() } else { self.doc.redo() };
        let Some((what, edits)) = done else {
            self.status = Status::plain(if back { "Nothing to undo" } else { "Nothing to redo" });
            return Vec::new();
        };
        self.touched = edits.first().map(|e| e.path().to_owned());
        self.refresh();
        edits.iter().rfind(|edit| edit.path() != "schema").into_iter().for_each(|edit| self.show_row_of(edit.path()));
        self.status = Status::plain(format!("{}: {what}", if back { "Undone" } else { "Redone" }));
        if edits.is_empty() { Vec::new() } else { vec![Effect::Journal(edits)] }
    }

    fn copy(&mut self) -> Vec<Effect> {
        let text = match self.screen {
            Screen::Numbers => self
                .numbers_shown()
                .get(self.numbers.cursor)
                .map(|f| format!("{} {} = {} ({})", f.id, f.label, f.shown(), f.at)),
            Screen::Findings => self.finding().map(|f| format!("{}: {}\n{}", f.key, f.title, f.text)),
            Screen::Workbench => self.outline.row().map(|r| r.path.clone()),
            Screen::Lab => self.lab_field().map(|k| k.path.clone()),
            Screen::Guide => self.cards.row().map(|row| row.question.clone()),
            Screen::Brief => Some(self.markdown()),
            Screen::Review => self.review_rows().get(self.review.cursor).map(|r| format!("{}\n{}", r.label, r.detail)),
            Screen::Diagnose => {
                self.diagnose_rows().get(self.diagnose.cursor).map(|r| format!("{}\n{}", r.label, r.detail))
            }
            Screen::Overview => {
                self.facts.overview().first.as_ref().map(|f| format!("{}: {}\n{}", f.key, f.title, f.text))
            }
            Screen::Simulate => self.simulation.as_markdown(),
            Screen::Flows => self.flows.way().map(|(_, way)| way.story.columns(100).join("\n")),
            Screen::Start | Screen::Reference => None,
        };
        match text {
            Some(text) => {
                self.status = Status::good("Copied");
                vec![Effect::Copy(text)]
            }
            None => Vec::new(),
        }
    }
}
