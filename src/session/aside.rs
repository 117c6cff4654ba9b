//! Questions about a few fields in between: asked from the findings, answered once for all entities, and back.

use super::error::Error;
use super::msg::Effect;
use super::rows::{Reply, Step};
use super::status::Status;
use super::{Screen, Session};

/// Whether a reply says that the value is not known yet.
fn left_open(reply: &Reply) -> bool {
    matches!(reply, Reply::Labels { labels, .. } if labels.iter().any(|l| l == crate::questions::fields::UNKNOWN))
}

impl Session {
    /// Asks about a few fields, then leads back to the findings.
    pub(super) fn ask_about(&mut self, fields: Vec<String>) {
        let Some(first) = fields.first().cloned() else {
            self.status = Status::plain("No answer settles this. Press Enter to go to the field.");
            return;
        };
        self.asked_on = self.screen;
        self.go(Screen::Guide);
        self.guide.aside = Some(self.guide.at);
        self.guide.asking.fields = fields;
        self.refresh_steps();
        self.guide.at = 0;
        self.settle();
        if self.guide.step().is_none() {
            self.go_to_field(&first);
        }
    }

    /// Returns to the path that was left for a few fields.
    pub(super) fn end_aside(&mut self) {
        if let Some(at) = self.guide.aside.take() {
            self.guide.asking.fields.clear();
            self.refresh_steps();
            self.guide.at = at.min(self.guide.steps.len());
            self.settle();
        }
    }

    /// Gives an answer about a few fields; after the last one come the findings.
    pub(super) fn give_aside(&mut self, step: &Step, reply: &Reply) -> Result<Vec<Effect>, Error> {
        let before = self.facts.keys.open.len();
        let (effects, _, problems) = self.give_to_all(step, reply)?;
        self.guide.drafts.remove(&step.key);
        self.guide.at = self.guide.open_from(0);
        self.settle();
        if self.guide.step().is_none() {
            self.go(self.asked_on);
        }
        let settled = before.saturating_sub(self.facts.keys.open.len());
        self.status = match problems.first() {
            Some(why) => Status::problem(format!("{}: not applied everywhere: {why}", step.header)),
            None if left_open(reply) => Status::plain(format!("{}: left open. Press z to undo.", step.header)),
            None if settled == 0 => Status::good(format!("{}: stated. Press z to undo.", step.header)),
            None => Status::good(format!(
                "{}: {} fewer. Press z to undo.",
                step.header,
                if settled == 1 { "1 finding".to_owned() } else { format!("{settled} findings") }
            )),
        };
        Ok(effects)
    }

    /// The other entities that get the same answer.
    pub fn answered_too(&self) -> Vec<&str> {
        self.guide.step().map(|step| self.guide.asking.others(&step.key)).unwrap_or_default()
    }

    /// The other entities that get an answer of their own when the recommended one is accepted: "redis: Nothing critical".
    pub fn answered_apart(&self) -> Vec<(&str, String)> {
        let preset = matches!(self.guide.reply_at(self.guide.cursor), Some(Reply::Labels { preset: true, .. }));
        let Some(step) = self.guide.step().filter(|_| preset) else { return Vec::new() };
        self.guide.asking.differing(self.doc.brief(), &self.facts, &step.key)
    }
}
