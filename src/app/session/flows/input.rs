//! Keys of the screen Flows and of its editor.

use crate::app::session::dialog::{Confirm, Consequence, Dialog, Entry, Purpose};
use crate::app::session::status::Status;
use crate::app::session::{Action, Effect, Session};
use crate::collect::CollectVec;
use crate::evaluation::rules::VIOLATED;
use crate::model::brief::Edit;
use crate::model::brief::flows::with_implied_parts;

impl Session {
    /// Whether a key would do anything now.
    pub(crate) fn flows_work(&self, action: Action) -> bool {
        let (screen, brief) = (&self.flows, self.doc.brief());
        let kind = self.flow_text().map(|(field, _)| field.kind);
        match action {
            Action::Apply => screen.fix().is_some_and(|fix| !fix.edits.is_empty()),
            Action::OtherFixes => screen.fixes().is_some_and(|all| all.len() > 1),
            Action::Down | Action::Data => screen.way().is_some(),
            Action::Waive => screen.is_current() && screen.way().is_some() && !brief.invariant.is_empty(),
            Action::NextMatch => screen.way_number().1 > 1,
            Action::Yes => brief.flow.values().any(|flow| flow.proposed == Some(true)),
            Action::AddInvariant => !brief.flow.is_empty(),
            Action::Remove => kind.is_some_and(|kind| kind != "dataset"),
            Action::Variables | Action::Trigger => kind == Some("flow"),
            Action::Accept | Action::Forward | Action::Back | Action::Rename | Action::AllFields => kind.is_some(),
            Action::Close => screen.step.is_some() || self.is_editing_flow(),
            Action::NextPane | Action::Search => false,
            _ => true,
        }
    }

    pub(in crate::app::session) fn flows_on(&mut self, action: Action) -> Vec<Effect> {
        let Some((field, _)) = self.flow_text().filter(|_| action != Action::Add) else {
            if matches!(action, Action::Add | Action::Accept) {
                self.ask_pattern();
            }
            return Vec::new();
        };
        let entity = field.field("").to_string();
        match action {
            Action::Apply => return self.apply_flow_fix(),
            _ if !self.flows_work(action) => {}
            Action::Accept => self.edit_flow_text(),
            Action::Forward | Action::Back => self.turn_flow_text(action == Action::Forward),
            Action::OtherFixes => (self.flows.fix, self.flows.step) = (self.flows.fix + 1, None),
            Action::NextMatch => {
                (self.flows.way, self.flows.step, self.flows.draws_flow) = (self.flows.way + 1, None, false);
            }
            Action::Data => (self.flows.draws_flow, self.flows.step) = (!self.flows.draws_flow, None),
            Action::AddInvariant => self.ask_claim(),
            Action::Variables => self.edit_field(&format!("{entity}.with")),
            Action::Trigger => self.edit_field(&format!("{entity}.on")),
            Action::AllFields => self.go_to_field(&field.to_string()),
            Action::Yes => return self.confirm_flows(),
            Action::Waive => {
                let key =
                    self.flows.way().map(|(invariant, way)| format!("{}/{}+{}", VIOLATED.id, invariant.at, way.key));
                self.ask_reason(key.unwrap_or_default());
            }
            Action::Rename => {
                let name = field.id.map(|id| id.to_string()).unwrap_or_default();
                let entry = self.entry(
                    format!("Rename {entity}"),
                    "All references are updated".into(),
                    name,
                    Purpose::Rename(entity),
                );
                self.dialogs.push(Dialog::Entry(entry));
            }
            Action::Remove => self.dialogs.push(Dialog::Confirm(Confirm {
                title: format!("Remove {entity}?"),
                text: "The parts that it uses stay in the brief.".into(),
                yes: Consequence::Edit { what: format!("removal of {entity}"), edits: vec![Edit::unset(entity)] },
            })),
            _ => {}
        }
        Vec::new()
    }

    pub(in crate::app::session) fn turn_flow_text(&mut self, forward: bool) {
        let (all, shown) = (self.flow_texts(), self.flow_text().map(|(field, _)| field));
        let place = all.iter().position(|field| Some(*field) == shown);
        self.flows.selected = place.map(|place| all[(place + if forward { 1 } else { all.len() - 1 }) % all.len()]);
        self.flows.step = None;
    }

    /// Moves through the diagram; above its first row, the walk ends.
    pub(in crate::app::session) fn walk_flow(&mut self, by: isize) {
        let rows = self.flow_diagram().rows;
        let reached = self.flows.step.map_or(0, |step| step + 1).saturating_add_signed(by);
        self.flows.step = reached.min(rows.len()).checked_sub(1);
        self.flows.selected = self.flows.step.and_then(|step| Some(rows[step].spot?.field)).or(self.flows.selected);
    }

    fn apply_flow_fix(&mut self) -> Vec<Effect> {
        let Some(fix) = self.flows.fix().filter(|fix| !fix.edits.is_empty()).cloned() else {
            self.status = Status::plain("No fix is on offer now.");
            return Vec::new();
        };
        self.dialogs.clear();
        let changed =
            self.flow_texts().into_iter().find(|field| fix.edits.iter().any(|edit| edit.path() == field.to_string()));
        self.flows.selected = changed.or(self.flows.selected);
        self.change_flows(
            &fix.text,
            &fix.edits,
            "Fixed here, and added to the change list for your code. z takes it back.",
        )
    }

    fn confirm_flows(&mut self) -> Vec<Effect> {
        let proposed = self.doc.brief().flow.iter().filter(|(_, flow)| flow.proposed.is_some());
        let edits: Vec<Edit> = proposed.map(|(id, _)| Edit::unset(format!("flow.{id}.proposed"))).collect_vec();
        self.change_flows("confirmation of the flows", &edits, "Confirmed: the steps now count as evidence.")
    }

    pub(super) fn change_flows(&mut self, what: &str, edits: &[Edit], done: &str) -> Vec<Effect> {
        let effects = self.change_or_report(what, edits);
        if effects.iter().any(|effect| matches!(effect, Effect::Journal(_))) {
            self.status = Status::good(done);
        }
        effects
    }

    pub(super) fn edit_flow_text(&mut self) {
        if let Some((field, text)) = self.flow_text() {
            let entry = self.entry(field.to_string(), String::new(), text, Purpose::FlowText(field.to_string()));
            self.flows.step = None;
            self.dialogs.push(Dialog::Entry(Entry { area: true, ..entry }));
        }
    }

    pub(in crate::app::session) fn flow_editor_on(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Apply => return self.apply_flow_fix(),
            Action::Save => return vec![Effect::Save { over: false }],
            Action::Close => drop(self.dialogs.pop()),
            _ => {}
        }
        Vec::new()
    }

    /// Each key goes into the brief and the journal. It takes back the key before it, so that a half-typed name leaves no part behind.
    pub(in crate::app::session) fn type_flow_text(&mut self, text: String) -> Vec<Effect> {
        let Some(Dialog::Entry(Entry { purpose: Purpose::FlowText(path), draft, .. })) = self.dialogs.last_mut() else {
            return Vec::new();
        };
        draft.clone_from(&text);
        let undone = self.flows.typed.filter(|version| *version == self.doc.version()).and_then(|_| self.doc.undo());
        let edits = with_implied_parts(self.doc.brief(), vec![Edit::set(&*path, text)]);
        let edits = self.doc.brief().filed(&edits);
        let applied = self.doc.apply_filed(&format!("edit of {path}"), &edits);
        (self.cancelled, self.flows.is_refresh_due, self.status) = (false, true, Status::default());
        // Results that are on their way belong to the text before.
        (self.old, self.state) = (false, self.state + 1);
        match applied {
            Ok(has_changed) => {
                self.flows.typed = has_changed.then(|| self.doc.version());
                vec![Effect::Journal(undone.into_iter().flat_map(|(_, back)| back).chain(edits).collect_vec())]
            }
            Err(problems) => {
                self.flows.typed = undone.and_then(|_| self.doc.redo()).map(|_| self.doc.version());
                self.status = Status::problem(format!("Not kept: {}", crate::app::session::Error::from(problems)));
                Vec::new()
            }
        }
    }
}
