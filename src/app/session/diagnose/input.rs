//! Keys of the diagnosis: ticking symptoms, answering questions and adding the result to the brief.

use super::{About, CONFIRMED, Line, unknown_cause_question};
use crate::app::session::dialog::{Confirm, Consequence, Dialog, Pager};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Action, Screen, Session};
use crate::collect::CollectVec;
use crate::evaluation::diagnose::table::prompts::Prompt;
use crate::evaluation::diagnose::{Answer, Asked, edits, incident};
use crate::model::brief::Edit;

impl Session {
    pub(in crate::app::session) fn open_diagnose(&mut self) {
        self.go(Screen::Diagnose);
        if self.screen == Screen::Diagnose {
            self.diagnose_focus_next();
        }
    }

    /// Points to the diagnosis, because a brief about an incident opens in the guide.
    pub(in crate::app::session) fn mention_incident(&mut self) {
        let begun = incident::incident(self.doc.brief())
            .is_some_and(|i| [i.symptoms.is_some(), i.evidence.is_some(), i.description.is_some()].contains(&true));
        if begun && self.screen == Screen::Guide && self.status.text.is_empty() {
            self.status = Status::plain("This brief responds to an incident. Press D to open its diagnosis.");
        }
    }

    /// Whether an action would do something on the row under the cursor, for the footer.
    pub fn diagnose_works(&self, action: Action) -> bool {
        let about = self.diagnose_row().map(|r| r.about);
        if matches!(&about, Some(About::Question(id)) if Self::is_entered(id)) {
            return !matches!(
                action,
                Action::Yes | Action::No | Action::Unsure | Action::Toggle | Action::Apply | Action::Why
            );
        }
        match action {
            Action::Yes | Action::No | Action::Unsure => {
                matches!(about, Some(About::Question(_) | About::Hypothesis(_)))
            }
            Action::Toggle | Action::Accept => matches!(about, Some(About::Symptom(_))),
            Action::Apply => matches!(about, Some(About::Hypothesis(_) | About::Nothing(_))),
            Action::Why => matches!(about, Some(About::Question(_) | About::Hypothesis(_))),
            _ => true,
        }
    }

    pub(in crate::app::session) fn diagnose_on(&mut self, action: Action) -> Vec<Effect> {
        let Some(row) = self.diagnose_row() else { return Vec::new() };
        match (action, &row.about) {
            (Action::Accept | Action::Toggle, About::Question(id)) if Self::is_entered(id) => self.diagnose_enter(id),
            // Enter on a ticked symptom moves on; only Space removes a tick.
            (Action::Accept, About::Symptom(_)) if row.marked => {
                self.diagnose_focus_next();
                Vec::new()
            }
            (Action::Toggle | Action::Accept, About::Symptom(s)) => {
                let edits = incident::symptom(self.doc.brief(), *s);
                let effects = self.with_first_aid(|own| own.change_or_report("symptom", &edits));
                // Keep the cursor on the symptom, because rows may have been added above it.
                let about = About::Symptom(*s);
                self.diagnose_to(|l| l.about == about);
                if action == Action::Accept {
                    self.diagnose_focus_next();
                }
                if !effects.is_empty() {
                    let state = if row.marked { "not observed" } else { "seen" };
                    self.status = Status::good(format!("{}: {state}. Press z to undo.", s.in_prose()));
                }
                effects
            }
            (Action::Yes, _) => self.diagnose_answer(&row, Answer::Yes),
            (Action::No, _) => self.diagnose_answer(&row, Answer::No),
            (Action::Unsure, _) => self.diagnose_answer(&row, Answer::Unknown),
            (Action::Accept, About::Question(_)) => {
                self.status = Status::plain("y yes, n no, u unknown");
                Vec::new()
            }
            (Action::Accept | Action::Apply, About::Hypothesis(id)) => {
                self.ask_write(id);
                Vec::new()
            }
            (Action::Accept | Action::Apply, About::Nothing(tree)) => {
                self.ask_unknown(tree);
                Vec::new()
            }
            (Action::Why, About::Question(id)) => self.diagnose_page(id, &row),
            (Action::Why, About::Hypothesis(id)) => self.diagnose_page(id, &row),
            _ => Vec::new(),
        }
    }

    /// Opens the page of a question, or of a hypothesis with its current evidence.
    fn diagnose_page(&mut self, id: &str, row: &Line) -> Vec<Effect> {
        let body = match Asked::find(id) {
            Some((Asked::Entry(_) | Asked::Number(..), _)) | None => Some(as_markdown(&row.detail)),
            // The heading of the page names the id, which only the command line needs.
            _ => crate::evaluation::diagnose::explain(id).and_then(|page| Some(page.split_once("\n\n")?.1.to_owned())),
        };
        let text = format!("# {}\n\n{}", row.label, body.unwrap_or_default());
        self.dialogs.push(Dialog::Pager(Pager { title: row.group.clone(), text }));
        Vec::new()
    }

    fn diagnose_answer(&mut self, row: &Line, answer: Answer) -> Vec<Effect> {
        let id = match &row.about {
            About::Question(id) => id.clone(),
            About::Hypothesis(id) => (*id).to_owned(),
            _ => return Vec::new(),
        };
        if Prompt::find(&id).is_some() {
            return self.diagnose_record(vec![format!("{id}={}", answer.word())]);
        }
        let Some((asked, _)) = Asked::find(&id) else { return Vec::new() };
        let mut changes = vec![incident::answered(self.doc.brief(), &asked, answer)];
        // An answer before any tree opens one; it needs no symptom.
        if let (Asked::Number(_, h), Answer::Yes) = (&asked, answer) {
            changes.push(Edit::set("brief.incident.cause", h.id));
        }
        let effects = self.change_or_report(&format!("answer {} to \"{}\"", answer.word(), asked.text()), &changes);
        self.diagnose_focus_next();
        if !effects.is_empty() {
            self.status = match (&asked, answer) {
                (Asked::Number(_, h), Answer::Yes) => {
                    Status::good(format!("{} is confirmed. Press f to add it to the brief.", h.name))
                }
                (Asked::Number(_, h), Answer::No) => Status::good(format!("{} is ruled out. Press z to undo.", h.name)),
                _ => Status::good(format!("Answered {}. Press z to undo.", answer.word())),
            };
        }
        effects
    }

    /// Asks before the failure, the risk and the change of a hypothesis are written.
    fn ask_write(&mut self, id: &str) {
        let Some((Asked::Number(_, hypothesis), _)) = Asked::find(id) else { return };
        let mut changes = edits(hypothesis, self.doc.brief());
        if changes.is_empty() {
            self.status = Status::plain(format!("The brief already contains the changes for {}", hypothesis.name));
            return;
        }
        let new: Vec<&str> = changes
            .iter()
            .filter(|e| matches!(e, Edit::Set { value: crate::model::brief::Value::Table(_), .. }))
            .map(Edit::path)
            .collect_vec();
        let text = format!(
            "{}. Adds {}. Complete the owner, rollback and exact targets yourself.",
            hypothesis.name,
            new.join(", ")
        );
        changes.push(Edit::set("brief.incident.cause", hypothesis.id));
        self.dialogs.push(Dialog::Confirm(Confirm {
            title: "Add to the brief?".into(),
            text,
            yes: Consequence::Edit { what: format!("changes for {}", hypothesis.name), edits: changes },
        }));
    }

    /// Asks before an unknown cause and the observations are recorded as an open question.
    fn ask_unknown(&mut self, tree: &str) {
        let diagnosis = incident::of(self.doc.brief());
        let Some(opened) = diagnosis.trees.iter().find(|t| t.ranking.tree.id == tree) else { return };
        let answers = incident::answers(self.doc.brief());
        let text = unknown_cause_question(&opened.ranking, &answers);
        let mut row = toml::Table::new();
        row.insert("path".into(), "brief.incident.cause".into());
        row.insert("text".into(), text.clone().into());
        self.dialogs.push(Dialog::Confirm(Confirm {
            title: "Add an open question to the brief?".into(),
            text,
            yes: Consequence::Edit {
                what: "open question about the cause".into(),
                edits: vec![Edit::append("open_question", crate::model::brief::Value::Table(row))],
            },
        }));
    }

    /// Moves the cursor to the first matching row, and returns whether there is one.
    fn diagnose_to(&mut self, fits: impl Fn(&Line) -> bool) -> bool {
        let at = self.diagnose_rows().iter().position(fits);
        if let Some(at) = at {
            self.diagnose.cursor = at;
        }
        at.is_some()
    }

    /// Moves the cursor to the next question, else to the result, else to the symptoms.
    pub(super) fn diagnose_focus_next(&mut self) {
        self.diagnose.filter.clear();
        let _ = self.diagnose_to(|l| l.next)
            || self.diagnose_to(|l| l.state == CONFIRMED)
            || self.diagnose_to(|l| l.marked && matches!(l.about, About::Nothing(_)))
            || self.diagnose_to(|l| matches!(l.about, About::Symptom(_)));
    }
}

/// Turns the lines after the first of each paragraph into a Markdown list.
fn as_markdown(detail: &str) -> String {
    let paragraph = |p: &str| match p.split_once('\n') {
        Some((first, rest)) => format!("{first}\n\n- {}", rest.replace('\n', "\n- ")),
        None => p.to_owned(),
    };
    detail.split("\n\n").map(paragraph).collect_vec().join("\n\n")
}
