//! The effect of the highlighted or typed answer, before it is accepted.

use std::sync::Arc;

use crate::app::cards::{Answer, Card, Row, Subject};
use crate::app::session::Session;
use crate::collect::CollectVec;
use crate::evaluation::assessment::Assessment;

#[derive(Debug)]
pub(crate) struct Trial {
    text: String,
    pub facts: Arc<Assessment>,
    /// The card with the table that it adds.
    pub card: Option<Card>,
    /// Its effects that no row shows, or why it cannot be taken.
    pub remark: String,
    /// How the typed text is read, where the value would not show it.
    pub reading: String,
    /// The part that an unfinished formula lacks. The results are then those of the last finished one.
    pub hint: String,
    /// The results of the rows that it changes, by their keys, and whether each is a problem.
    pub results: foldhash::HashMap<String, (String, bool)>,
}

impl Trial {
    fn new(text: &str, facts: Arc<Assessment>) -> Self {
        let (remark, reading, hint) = Default::default();
        Self { text: text.to_owned(), facts, card: None, remark, reading, hint, results: foldhash::HashMap::default() }
    }
}

impl Session {
    /// A unit that is half typed leaves the picture as it was. That of a large brief follows Enter.
    pub(super) fn try_answer(&mut self) {
        let Some(row) = self.cards.row().filter(|row| !self.works_beside() && !row.takes_paragraphs()) else { return };
        let highlighted = self.cards.highlight.and_then(|place| row.options().get(place));
        let label = highlighted.filter(|choice| choice.asks.is_none()).map(|choice| choice.label.as_str());
        let text = self.line().map(|entry| entry.draft.trim()).or(label).unwrap_or_default().to_owned();
        // The words of a decision change no figure.
        if text.is_empty() || row.is_decision && self.line().is_some() {
            self.cards.trial = None;
            return;
        }
        if self.cards.trial.as_ref().is_some_and(|trial| trial.text == text) {
            return;
        }
        let row = row.clone();
        let is_typed = self.line().is_some();
        let ends_in_name = row.takes_formula && !row.completions(self.doc.brief(), &text, text.len()).names.is_empty();
        let is_template = row.is_adder && !text.contains(' ');
        self.cards.trial =
            match row.answer(self.doc.brief(), &text) {
                _ if is_typed && ends_in_name && !is_template => Some(self.unfinished(&text, String::new())),
                Ok(answer) if answer.edits.is_empty() => None,
                Ok(answer) => Some(self.tried(&row, &text, answer)),
                Err(why) if is_typed && row.takes_formula => Some(self.unfinished(&text, why.to_string())),
                Err(_) if is_typed => self.cards.trial.take().filter(|trial| {
                    text.strip_prefix(&trial.text).is_some_and(|rest| !rest.contains(char::is_numeric))
                }),
                Err(why) => {
                    let remark = crate::text::capital(&why.to_string());
                    Some(Trial { remark, ..Trial::new(&text, Arc::clone(&self.facts)) })
                }
            };
    }

    fn unfinished(&mut self, text: &str, hint: String) -> Trial {
        let last = self.cards.trial.take().unwrap_or_else(|| Trial::new(text, Arc::clone(&self.facts)));
        Trial { text: text.to_owned(), reading: String::new(), hint, ..last }
    }

    fn tried(&mut self, row: &Row, text: &str, answer: Answer) -> Trial {
        let id = self.cards.card.id.clone();
        let mut trial = Trial::new(text, Arc::new(self.assess(Arc::new(answer.brief))));
        trial.reading = answer.reading;
        if id.subject == Subject::Limits {
            let rows = Card::new(trial.facts.brief(), &trial.facts, id).rows;
            trial.results.extend(rows.into_iter().map(|own| (own.key(), (own.result, own.is_bad))));
        } else if row.adds_rows {
            let mut card = Card::new(trial.facts.brief(), &trial.facts, id.clone());
            let anchor = self.cards.anchor(&id);
            self.cards.layout(&id).clone().arrange(&mut card.rows, anchor.as_ref());
            if row.is_proposal {
                let unseen = card.without_row(&answer.edits);
                trial.remark = answer.remarks.into_iter().chain(unseen).collect_vec().join(" ");
            }
            trial.card = Some(card);
        }
        trial
    }

    /// The results of the trial, if the brief has just become that one.
    pub(in crate::app::session) fn tried_results(&mut self) -> Option<Arc<Assessment>> {
        self.cards.trial.take().map(|trial| trial.facts).filter(|facts| facts.brief() == self.doc.brief())
    }
}
