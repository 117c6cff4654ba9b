//! Keys of the list of findings: opening rows, and settling them with a fix or an answer.

use super::{ANSWERS, About, Part, Plan, Row};
use crate::app::session::dialog::{Dialog, Pager};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Action, Session};
use crate::collect::CollectVec;
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::reference::with_sources;
use crate::evaluation::rules::{self, Group, UNSTATED};

impl Session {
    /// Whether an action would do something on the row under the cursor, for the footer.
    pub fn finding_works(&self, action: Action) -> bool {
        let Some(row) = self.finding_row() else { return action == Action::Help };
        let one = row.of.len() == 1 && row.about != About::Part;
        match action {
            Action::Apply => match (row.part, row.about) {
                (Part::Waived, _) | (Part::Open(Group::Stated), About::Part) => false,
                (Part::Open(Group::Defaults), _) | (_, About::Part | About::Field) => true,
                _ => self.worst_of(row).is_some_and(|f| f.fix.is_some()),
            },
            Action::OtherFixes => {
                row.about != About::Part
                    && row.part != Part::Waived
                    && self.worst_of(row).is_some_and(|f| self.with_tried_fix(f).fix.is_some())
            }
            Action::Waive => one && row.part != Part::Waived && row.about == About::Finding,
            Action::Why => row.about != About::Part,
            Action::Expand => row.open == Some(false),
            Action::Collapse => row.open == Some(true),
            _ => true,
        }
    }

    pub(in crate::app::session) fn findings_on(&mut self, action: Action) -> Vec<Effect> {
        let Some(row) = self.finding_row().cloned() else { return Vec::new() };
        match action {
            Action::Accept => match (row.open, row.about) {
                (Some(open), _) => self.turn(!open),
                (None, About::Field) => self.ask_about(self.places_of(&row)),
                (None, _) => {
                    let place = |f: Found| f.paths.first().cloned().or_else(|| Some(f.place).filter(|p| !p.is_empty()));
                    if let Some(path) = self.finding().and_then(place) {
                        self.go_to_field(&path);
                    }
                }
            },
            Action::Expand => self.turn(true),
            Action::Collapse => self.turn(false),
            Action::Apply => return self.settle_row(&row),
            Action::OtherFixes => {
                if let Some(found) = self.finding() {
                    self.ask_fixes(&found.key);
                }
            }
            Action::Waive if row.of.len() > 1 => {
                self.status = Status::plain("A waiver is about one finding. Press Enter to list them.");
            }
            Action::Waive => self.ask_waive(),
            Action::Why => {
                let page = self.keys_of(&row).first().map(|k| (k.rule.id, k.rule.page));
                if let Some((title, text)) = page.filter(|_| row.about != About::Part) {
                    self.dialogs.push(Dialog::Pager(Pager { title: title.to_owned(), text: with_sources(text) }));
                }
            }
            _ => {}
        }
        Vec::new()
    }

    /// Settles proven findings with a fix, and all others with an answer.
    fn settle_row(&mut self, row: &Row) -> Vec<Effect> {
        match (row.part, row.about) {
            (Part::Waived, _) | (Part::Open(Group::Stated), About::Part) => {
                self.status = Status::plain("Select a rule or a finding first.");
                Vec::new()
            }
            _ if row.asks() => {
                self.ask_about(self.places_of(row));
                Vec::new()
            }
            (_, About::Rule) => self.fix_all(row),
            _ => self.fix(),
        }
    }

    /// The fields whose answers would settle the findings of a row.
    fn places_of(&self, row: &Row) -> Vec<String> {
        let keys = self.keys_of(row);
        if row.part == Part::Open(Group::Missing) {
            let unstated = keys.iter().filter(|k| k.rule.id == UNSTATED);
            return unstated.filter_map(|k| k.at.first()).map(ToString::to_string).collect_vec();
        }
        let full = self.facts.in_full(&keys);
        let found = rules::answers(&full.iter().collect_vec(), ANSWERS);
        found.first.iter().flat_map(|a| &a.places).map(ToString::to_string).collect_vec()
    }

    /// Applies the fix of the finding under the cursor.
    fn fix(&mut self) -> Vec<Effect> {
        let Some(found) = self.finding().map(|f| self.with_fix(f)) else { return Vec::new() };
        let Some(fix) = found.fix else {
            self.status =
                Status::plain(format!("{} has no automatic fix. Press Enter to go to the field.", found.rule));
            return Vec::new();
        };
        self.take_fix(&format!("fix of {}", found.key), &fix.text, fix.edits)
    }

    /// Applies the fixes of all findings of a rule as one change.
    fn fix_all(&mut self, row: &Row) -> Vec<Effect> {
        let Some(rule) = self.keys_of(row).first().map(|k| k.rule.id) else { return Vec::new() };
        let plan = self.plan_for(rule);
        if plan.edits.is_empty() {
            self.status = Status::plain(format!("{rule} has no automatic fix. Press Enter to list its findings."));
            return Vec::new();
        }
        let (all, fixed) = (row.of.len(), plan.fixed);
        let says =
            if fixed < all { format!("{fixed} of {all} findings fixed") } else { format!("{all} findings fixed") };
        self.take_fix(&format!("fixes of {rule}"), &format!("{rule}: {says}"), plan.edits)
    }

    /// The fixes of a rule, cached for one state of the brief.
    fn plan_for(&mut self, rule: &'static str) -> Plan {
        let state = self.state;
        match &self.plan {
            Some(plan) if plan.state == state && plan.rule == rule => plan.clone(),
            _ => Plan::of(&self.facts, state, rule, self.today),
        }
    }
}
