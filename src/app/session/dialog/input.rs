//! Keys in dialogs. Only the top dialog receives an action.

use super::{Consequence, Dialog, Entry, Pick, Purpose};
use crate::app::session::action::Action;
use crate::app::session::filters::move_among;
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::update::PAGE;
use crate::app::session::view_model::Reply;
use crate::app::session::{Screen, Session, lists};
use crate::collect::CollectVec;

impl Session {
    pub(in crate::app::session) fn in_dialog(&mut self, dialog: Dialog, action: Action) -> Vec<Effect> {
        match (dialog, action) {
            (Dialog::Entry(entry), Action::Accept | Action::Down | Action::NextField) if entry.filters() => {
                self.dialogs.pop();
            }
            (Dialog::Entry(entry), Action::Close) if entry.filters() => {
                self.set_filter(String::new());
                self.dialogs.pop();
            }
            (Dialog::Entry(entry), Action::Accept) => return self.enter(&entry),
            (Dialog::Entry(entry @ Entry { purpose: Purpose::Other { .. }, .. }), _) => {
                return self.leave_field(&entry.draft, action);
            }
            (Dialog::Entry(entry), Action::PrevField) => {
                self.keep_draft();
                self.dialogs.pop();
                self.back_to_reason(&entry);
            }
            (Dialog::Entry(entry), Action::Close | Action::NextField) => {
                // A rejected value is not offered again, but paragraphs are too much work to lose.
                if entry.error.is_none() || entry.area {
                    self.keep_draft();
                } else {
                    self.drop_draft(&entry);
                }
                self.dialogs.pop();
                self.outline.preview = None;
                if matches!(entry.purpose, Purpose::Trial(_)) {
                    self.map.stop_typing();
                }
            }
            // The filter hides every row, also the highlighted one.
            (
                Dialog::Pick(_) | Dialog::Answers { .. } | Dialog::History { .. } | Dialog::Explored { .. },
                Action::Accept | Action::Toggle,
            ) if self.rows_over().is_empty() => {}
            (Dialog::Pick(pick), Action::Accept) => return self.picked(&pick),
            (Dialog::Pick(_), Action::Toggle) => self.tick(),
            (Dialog::Compare { .. }, Action::Back) => self.compare_move(-1),
            (Dialog::Compare { .. }, Action::Forward) => self.compare_move(1),
            (Dialog::Compare { .. }, Action::Accept) => return self.compare_keep(),
            (Dialog::Compare { .. }, Action::Remove) => self.compare_drop(),
            (Dialog::Compare { .. }, Action::Options) => self.ask_options(),
            (Dialog::Explored { cursor }, Action::Accept) => self.explored_take(cursor),
            (Dialog::Explored { .. }, Action::Explore | Action::ExploreAll) => {
                self.dialogs.pop();
                self.ask_explore(action == Action::ExploreAll);
            }
            (Dialog::History { cursor }, Action::Accept) => return self.history_go(cursor),
            (Dialog::Export(_), Action::Accept) => return self.export_write(false),
            (Dialog::Export(_), Action::Apply) => return self.export_write(true),
            (Dialog::Export(_), Action::Toggle) => return self.export_pictures(),
            (Dialog::Export(_), Action::Other) => self.ask_export_file(),
            (Dialog::Export(_), Action::PageUp) => self.export_scroll(-PAGE),
            (Dialog::Export(_), Action::PageDown) => self.export_scroll(PAGE),
            (Dialog::Confirm(confirm), Action::Accept) => {
                self.dialogs.pop();
                return self.confirmed(confirm.yes);
            }
            (Dialog::Palette { query, cursor }, Action::Accept) => return self.palette_go(&query, cursor),
            (Dialog::Answers { cursor }, Action::Accept) => {
                if let Some(key) = self.guide.steps.get(cursor).map(|s| s.key.clone()) {
                    self.go_to_question(&key);
                }
            }
            (_, Action::Close) if self.filter().is_some_and(|f| !f.is_empty()) => self.set_filter(String::new()),
            (Dialog::Help, Action::Help) | (_, Action::Close | Action::Quit) => {
                self.dialogs.pop();
            }
            (_, Action::Help) => self.dialogs.push(Dialog::Help),
            (_, Action::Search) => self.ask_filter(),
            // A key that was just looked up works at once.
            (Dialog::Help, action) if action.needs_screen() => {
                self.dialogs.pop();
                return self.act(action);
            }
            (_, action) if action.needs_screen() => self.status = Status::plain("Close this dialog first: press Esc."),
            (_, action) => self.move_in_dialog(action),
        }
        Vec::new()
    }

    fn move_in_dialog(&mut self, action: Action) {
        let by = match action {
            Action::Up => -1,
            Action::Down => 1,
            Action::PageUp => -PAGE,
            Action::PageDown => PAGE,
            Action::First => isize::MIN / 2,
            Action::Last => isize::MAX / 2,
            _ => return,
        };
        self.move_by(by);
    }

    fn move_by(&mut self, by: isize) {
        let shown = self.rows_over();
        let lines = match self.dialogs.last() {
            Some(Dialog::Palette { query, .. }) => self.palette_lines(query).len(),
            _ => 0,
        };
        match self.dialogs.last_mut() {
            Some(Dialog::Palette { cursor, .. }) => *cursor = lists::moved(*cursor, by, lines),
            Some(Dialog::Compare { .. }) => self.compare_scroll(by),
            Some(Dialog::Export(_)) => self.export_move(by),
            over => over.and_then(Dialog::row).into_iter().for_each(|cursor| *cursor = move_among(&shown, *cursor, by)),
        }
    }

    /// Handles a click: moves the cursor to the row, or accepts the row if the cursor is there already.
    pub(in crate::app::session) fn point(&mut self, row: usize) -> Vec<Effect> {
        if self.dialogs.is_empty() && matches!(self.screen, Screen::Overview | Screen::Simulate) {
            self.map_point(row);
            return Vec::new();
        }
        if self.dialogs.is_empty() && self.screen == Screen::Guide {
            return self.guide_point(row);
        }
        let before = self.cursor();
        let Some(at) = before else { return Vec::new() };
        if at == row {
            // Where several can be chosen a click ticks, and Enter accepts.
            let ticks =
                self.dialogs.is_empty() && self.screen == Screen::Diagnose && self.diagnose_works(Action::Toggle);
            return self.act(if ticks { Action::Toggle } else { Action::Accept });
        }
        let by = row as isize - at as isize;
        if self.dialogs.is_empty() {
            self.step(by);
        } else {
            self.move_by(by);
        }
        Vec::new()
    }

    /// The cursor of the focused list.
    fn cursor(&self) -> Option<usize> {
        match self.dialogs.last() {
            Some(
                Dialog::Pick(Pick { cursor, .. })
                | Dialog::Answers { cursor }
                | Dialog::History { cursor }
                | Dialog::Explored { cursor },
            ) => Some(self.rows_over().iter().position(|row| row == cursor).unwrap_or(*cursor)),
            Some(Dialog::Palette { cursor, .. }) => Some(*cursor),
            Some(Dialog::Export(panel)) => Some(panel.cursor),
            Some(_) => None,
            None => match self.screen {
                Screen::Start => self.start.shown().iter().position(|i| *i == self.start.cursor),
                Screen::Workbench => Some(self.outline.cursor),
                Screen::Numbers => Some(self.numbers.cursor),
                Screen::Findings => Some(self.findings.cursor),
                Screen::Lab => Some(self.lab.cursor),
                Screen::Reference => Some(self.reference.cursor),
                Screen::Review => Some(self.review.cursor),
                Screen::Diagnose => Some(self.diagnose.cursor),
                Screen::Overview | Screen::Simulate | Screen::Brief | Screen::Flows | Screen::Guide => None,
            },
        }
    }

    /// Sets the text of the focused field.
    pub(in crate::app::session) fn draft(&mut self, text: String) {
        self.cancelled = false;
        match self.dialogs.last_mut() {
            Some(Dialog::Palette { query, cursor }) => {
                *query = text;
                *cursor = 0;
            }
            Some(Dialog::Entry(entry)) => {
                entry.draft.clone_from(&text);
                entry.error = None;
                match entry.purpose.clone() {
                    Purpose::Other { .. } => self.guide.drafts.extend(self.cards.row().map(|row| (row.key(), text))),
                    Purpose::Field(path) => {
                        let why = self.preview_field(&path, &text);
                        self.set_entry_error(why);
                    }
                    Purpose::Trial(path) => {
                        let why = self.map_typed(&path, &text);
                        self.set_entry_error(why);
                    }
                    Purpose::Filter => self.set_filter(text),
                    _ => {}
                }
            }
            _ => {}
        }
    }

    /// Keeps text that was not accepted for the next time the field opens.
    pub(in crate::app::session) fn keep_draft(&mut self) {
        match self.dialogs.last() {
            Some(Dialog::Entry(Entry { purpose: Purpose::Field(path), draft, .. })) => {
                self.dialog_state.drafts.insert(path.clone(), draft.clone());
            }
            Some(Dialog::Entry(Entry { purpose: Purpose::Waive(finding), draft, .. })) => {
                self.dialog_state
                    .drafts
                    .insert(crate::app::session::findings::waive::draft_key(finding), draft.clone());
            }
            _ => {}
        }
    }

    fn drop_draft(&mut self, entry: &Entry) {
        if let Purpose::Field(path) = &entry.purpose {
            self.dialog_state.drafts.remove(path);
        }
    }

    fn set_entry_error(&mut self, why: Option<String>) {
        if let Some(Dialog::Entry(entry)) = self.dialogs.last_mut() {
            entry.error = why;
        }
    }

    /// Accepts an entry; an error stays below it, and the entry stays open.
    fn enter(&mut self, entry: &Entry) -> Vec<Effect> {
        let text = entry.draft.as_str();
        if matches!(entry.purpose, Purpose::Other { .. }) && self.ask_for_words(text) {
            return Vec::new();
        }
        let here = self.dialogs.len();
        let result = match &entry.purpose {
            Purpose::Other { .. } => self.submit(text),
            Purpose::Skip { path: None, later } => {
                self.submit(&Reply::Skip { later: *later, text: text.trim().to_owned() }.text())
            }
            Purpose::Skip { path: Some(path), later } => self.skip_path(path, *later, text.trim()),
            Purpose::Field(path) => self.set_field(path, text),
            Purpose::Trial(path) => self.map_enter(path, text),
            Purpose::NameFlow => self.add_flow(text),
            Purpose::Sentence(field) => self.add_invariant(field, text),
            Purpose::NameRegion => self.sites_add_region(text),
            Purpose::NamePart(addition) => self.map_create(addition, text),
            Purpose::OwnFault => self.simulation.start_fault(&self.facts, text),
            Purpose::Rename(path) => self.rename_entity(path, text),
            Purpose::Add(section) => self.add_entity(section, text),
            Purpose::Explore { all } => self.explore(text, *all),
            Purpose::Note { path, source } => self.note(path, source, text),
            Purpose::Duplicate(path) => self.duplicate_entity(path, text),
            Purpose::ReviewFile => self.start.open_for_review(text),
            Purpose::ImportFiles => self.start_import(text),
            Purpose::ExportFile => Ok(self.export_to(text.trim())),
            Purpose::Describe => self.describe_incident(text),
            Purpose::TraceFiles => self.start_traces(text),
            Purpose::Waive(key) => self.enter_reason(key, text.trim()),
            Purpose::Approve { finding, reason } => self.waive(finding, reason, text.trim()),
            Purpose::Another(_)
            | Purpose::Import
            | Purpose::Filter
            | Purpose::SkipKind { .. }
            | Purpose::Conflict { .. }
            | Purpose::NoteSource(_) => Ok(Vec::new()),
            purpose => self.review_enter(purpose, text),
        };
        match result {
            Ok(effects) => {
                let at = self.dialogs.iter().position(|d| matches!(d, Dialog::Entry(e) if e.id == entry.id));
                if let Some(at) = at.filter(|at| *at < here) {
                    self.dialogs.remove(at);
                }
                effects
            }
            Err(why) => {
                self.set_entry_error(Some(why.to_string()));
                Vec::new()
            }
        }
    }

    fn picked(&mut self, pick: &Pick) -> Vec<Effect> {
        let Some((label, why)) = pick.items.get(pick.cursor).cloned() else {
            self.status = Status::plain("Choose one with Up or Down first.");
            return Vec::new();
        };
        if pick.barred.contains(&pick.cursor) {
            self.status = Status::problem(why);
            return Vec::new();
        }
        if let Purpose::Conflict { saving } = pick.purpose {
            return self.resolve_conflict(pick.cursor, saving);
        }
        self.dialogs.pop();
        let label = match &pick.ticks {
            None => label,
            Some(ticks) => {
                let ticked = pick.items.iter().zip(ticks).filter(|(_, on)| **on);
                ticked.map(|((label, _), _)| label.as_str()).collect_vec().join(", ")
            }
        };
        match &pick.purpose {
            Purpose::Field(path) => self.set_field(path, &label).unwrap_or_else(|why| {
                self.status = Status::problem(why);
                Vec::new()
            }),
            Purpose::NoteSource(path) => {
                self.ask_note(path, &label);
                Vec::new()
            }
            Purpose::SkipKind { path } => {
                let later = pick.cursor == 0;
                let purpose = Purpose::Skip { path: path.clone(), later };
                let entry = self.entry(label, "Reason (a few words)".into(), String::new(), purpose);
                self.dialogs.push(Dialog::Entry(entry));
                Vec::new()
            }
            Purpose::Another(briefs) => self.start.open_chosen(briefs, pick.cursor),
            Purpose::Import => self.import_apply(pick.ticks.as_deref().unwrap_or_default()),
            Purpose::AddPart(all) => {
                self.map_ask_name(all[pick.cursor].clone());
                Vec::new()
            }
            Purpose::Design(dataset) => self.take_design(dataset, pick.cursor).unwrap_or_else(|why| {
                self.status = Status::problem(why);
                Vec::new()
            }),
            Purpose::Pattern => self.add_pattern(pick.cursor),
            Purpose::Claim => {
                self.ask_sentence(pick.cursor);
                Vec::new()
            }
            Purpose::Fault(all) => self.fault_picked(all, pick.cursor),
            Purpose::Lose(parts) => {
                self.open_failure(&parts[pick.cursor]);
                Vec::new()
            }
            Purpose::Number(numbers) => {
                self.lab_choose(numbers.get(pick.cursor));
                Vec::new()
            }
            purpose => self.review_picked(purpose, &label),
        }
    }

    fn tick(&mut self) {
        if let Some(Dialog::Pick(Pick { ticks: Some(ticks), cursor, .. })) = self.dialogs.last_mut()
            && let Some(tick) = ticks.get_mut(*cursor)
        {
            *tick = !*tick;
        }
    }

    fn confirmed(&mut self, yes: Consequence) -> Vec<Effect> {
        match yes {
            Consequence::Edit { what, edits } => {
                let effects = self.change_or_report(&what, &edits);
                if effects.iter().any(|e| matches!(e, Effect::Journal(_))) {
                    self.status = Status::good(format!("Done: {what}. Press z to undo."));
                }
                effects
            }
            Consequence::QuitDiscarding => vec![Effect::Quit { discard: true }],
            Consequence::Recover => vec![Effect::Recover],
            Consequence::WriteOptions => self.compare_write(),
        }
    }
}
