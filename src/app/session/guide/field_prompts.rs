//! Field prompts: questions about a few fields that interrupt the path. Each answer applies to all entities.

use crate::app::session::error::Error;
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::view_model::{Reply, Step};
use crate::app::session::{Screen, Session};
use crate::text::count;

/// Whether a reply says that the value is not known yet.
fn is_unknown(reply: &Reply) -> bool {
    matches!(reply, Reply::Labels { labels, .. } if labels.iter().any(|l| l == crate::evaluation::questions::fields::UNKNOWN))
}

impl Session {
    /// Asks about a few fields, then returns to the current screen.
    pub(in crate::app::session) fn ask_about(&mut self, fields: Vec<String>) {
        let Some(first) = fields.first().cloned() else {
            return self.ask_for_review("No answer settles this. Press Enter to go to the field.");
        };
        self.guide.return_to = self.screen;
        self.go(Screen::Guide);
        self.guide.aside = Some(self.guide.at);
        self.guide.asking.fields = fields;
        self.guide.closed_text_field.clear();
        self.refresh_steps();
        self.guide.at = 0;
        self.guide.show_question(self.doc.brief(), &self.facts);
        if self.guide.step().is_none() {
            self.go_to_field(&first);
        }
    }

    /// Resumes the interrupted path.
    pub(in crate::app::session) fn end_field_prompts(&mut self) {
        if let Some(at) = self.guide.aside.take() {
            self.guide.asking.fields.clear();
            self.refresh_steps();
            self.guide.at = at.min(self.guide.steps.len());
            self.guide.return_to_new_question();
            self.guide.show_question(self.doc.brief(), &self.facts);
        }
    }

    /// Answers a field prompt, and returns to the previous screen after the last one.
    pub(super) fn submit_field_prompt(&mut self, step: &Step, reply: &Reply) -> Result<Vec<Effect>, Error> {
        let (before, asked) = (self.facts.counts(), self.guide.asking.fields_of(&step.key));
        let (effects, _, problems) = self.submit_to_all(step, reply)?;
        // Entities that the answer left out are not asked about again at once.
        self.guide.asking.fields.retain(|field| !asked.contains(field));
        if self.guide.asking.fields.is_empty() {
            self.guide.steps.clear();
        } else {
            self.refresh_steps();
        }
        self.guide.drafts.remove(&step.key);
        self.guide.at = self.guide.open_from(0);
        self.guide.show_question(self.doc.brief(), &self.facts);
        if self.guide.step().is_none() {
            self.go(self.guide.return_to);
        }
        let after = self.facts.counts();
        // In the text field of the next question, z is a letter.
        let undo = if self.screen == Screen::Guide { "" } else { " Press z to undo." };
        let said = |what: String| format!("{}: {what}.{undo}", step.header);
        let (errors, settled) =
            (after.errors.saturating_sub(before.errors), before.on_defaults.saturating_sub(after.on_defaults));
        self.status = match problems.first() {
            Some(why) => Status::problem(format!("{}: not applied everywhere: {why}", step.header)),
            None if is_unknown(reply) => Status::plain(said("recorded as an open question".into())),
            None if errors > 0 => Status::plain(said(format!("stated; this shows {}", count(errors, "error")))),
            None if settled > 0 => Status::good(said(format!("{} fewer", count(settled, "finding")))),
            None => Status::good(said("stated".into())),
        };
        Ok(effects)
    }

    /// The other entities that get the same answer.
    pub fn answered_too(&self) -> Vec<&str> {
        self.guide.step().map(|step| self.guide.asking.others(&step.key)).unwrap_or_default()
    }

    /// Empty: entities with different recommendations get separate questions. It remains for earlier releases.
    #[doc(hidden)]
    pub fn answered_apart(&self) -> Vec<(&str, String)> {
        Vec::new()
    }
}
