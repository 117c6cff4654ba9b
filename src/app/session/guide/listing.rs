//! The rows of all cards as one list: for the list of answers, the palette, and the clients of earlier releases.

use std::collections::BTreeMap;

use super::prefetch::Preview;
use crate::app::cards::interview::all_rows;
use crate::app::cards::{CardId, Row, Subject};
use crate::app::session::dialog::Dialog;
use crate::app::session::view_model::{Opt, Reply, State, Step, Stop};
use crate::app::session::{Screen, Session};
use crate::collect::CollectVec;
use crate::model::brief::Brief;

/// The most rows in the list; the palette finds every field.
const MOST: usize = 3000;

/// The guide as a list of questions. A session with a worker fills it only when a list is opened.
#[derive(Debug, Clone, Default)]
pub struct Guide {
    pub path: String,
    pub steps: Vec<Stop>,
    /// Index of the question on screen; past the last one, the cards are done.
    pub at: usize,
    /// Index of the highlighted option; past the last option it is Other.
    pub cursor: usize,
    /// The option that is the answer.
    pub ticks: Vec<bool>,
    /// The effect of the highlighted answer.
    pub preview: Option<Preview>,
    pub awaited: Option<Reply>,
    /// Text that was typed and not accepted, by the key of its row.
    pub drafts: BTreeMap<String, String>,
    /// The position in the list, while another screen has opened a card.
    pub aside: Option<usize>,
    now: Option<Step>,
    rows: Vec<(CardId, Row)>,
    /// The state of the session that the list is from.
    state: u64,
}

/// The choices on the last card.
pub const END: [(&str, &str); 3] = [
    ("Export", "Write the Markdown document to docs/."),
    ("Read", "Show the document first."),
    ("Complete", "Give the answers that a review needs."),
];

impl Guide {
    pub fn step(&self) -> Option<&Step> {
        self.now.as_ref()
    }

    pub fn on_other(&self) -> bool {
        self.step().is_some_and(|step| self.cursor >= step.options.len())
    }

    /// The number of answered or skipped questions, and the total, without those under "More".
    pub fn progress(&self) -> (usize, usize) {
        let counted = || self.steps.iter().filter(|stop| !stop.follow_up);
        (counted().filter(|stop| stop.state != State::Open).count(), counted().count())
    }

    /// The steps in order, with how many of their questions are open.
    pub fn groups(&self) -> Vec<(&'static str, usize)> {
        let open = |stops: &[Stop]| stops.iter().filter(|stop| stop.state == State::Open && !stop.follow_up).count();
        self.steps.chunk_by(|a, b| a.group == b.group).map(|stops| (stops[0].group, open(stops))).collect_vec()
    }

    pub(in crate::app::session) fn rows(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().map(|(_, row)| row)
    }
}

fn state(row: &Row, brief: &Brief) -> State {
    match row.set_aside(brief) {
        Some("unsure") => State::Unsure,
        Some(_) => State::Skipped,
        None if row.value.is_empty() => State::Open,
        None => State::Stated,
    }
}

impl Session {
    pub(in crate::app::session) fn list_rows(&mut self) {
        if self.open && std::mem::replace(&mut self.guide.state, self.state) != self.state {
            let brief = self.doc.brief();
            self.guide.rows = all_rows(self.facts_brief(), &self.facts).take(MOST).collect_vec();
            let stop = |(id, row): &(CardId, Row)| Stop {
                key: row.key(),
                id: "",
                group: id.step().name(),
                header: row.header,
                about: match &row.cell {
                    Some((_, line)) => line.replace('→', "to"),
                    None if row.title.is_empty() || row.is_adder => id.title(brief),
                    None => row.title.clone(),
                },
                state: state(row, brief),
                follow_up: !row.is_visited(),
            };
            self.guide.steps = self.guide.rows.iter().map(stop).collect_vec();
        }
        let key = self.cards.row().map(Row::key);
        let behind_card = || self.guide.rows.iter().rposition(|(id, _)| *id == self.cards.card.id);
        let here = self.guide.steps.iter().position(|stop| Some(&stop.key) == key.as_ref());
        self.guide.at = here.or_else(behind_card).unwrap_or(self.guide.steps.len());
    }

    pub(in crate::app::session) fn open_answers(&mut self) {
        self.list_rows();
        self.dialogs.push(Dialog::Answers { cursor: self.guide.at.min(self.guide.steps.len().saturating_sub(1)) });
    }

    pub(in crate::app::session) fn go_to_question(&mut self, key: &str) {
        let Some((id, _)) = self.guide.rows.iter().find(|(_, row)| row.key() == key).cloned() else { return };
        self.go(Screen::Guide);
        self.show_card(id);
        self.cards.select(self.cards.card.rows.iter().position(|row| row.key() == key).unwrap_or(0));
    }

    /// The value of a row of the list.
    pub fn answer_words(&self, stop: &Stop) -> String {
        let place = self.guide.steps.iter().position(|own| own.key == stop.key);
        place.and_then(|place| self.guide.rows.get(place)).map(|(_, row)| row.value.clone()).unwrap_or_default()
    }

    /// Shows the cursor of the card in the fields of [`Guide`]. The end of a card is a question without options.
    pub(super) fn mirror_guide(&mut self) {
        self.list_rows();
        let (cards, group) = (&self.cards, self.cards.card.id.step().name().to_owned());
        let step = cards.row().map_or_else(Step::default, |row| {
            let option = |(place, own): (usize, &crate::app::cards::Choice)| Opt {
                label: own.label.clone(),
                description: own.effect.clone(),
                recommended: row.recommended == Some(place),
                chosen: row.chosen() == Some(place),
                ..Opt::default()
            };
            Step {
                key: row.key(),
                header: row.header.to_owned(),
                text: row.question.clone(),
                options: row.options().iter().enumerate().map(option).collect_vec(),
                hint: row.other(),
                state: state(row, self.doc.brief()),
                answer: row.value.clone(),
                words: if row.chosen().is_some() { String::new() } else { row.value.clone() },
                ..Step::default()
            }
        });
        self.guide.cursor = cards.highlight.unwrap_or(step.options.len());
        self.guide.ticks = step.options.iter().map(|option| option.chosen).collect_vec();
        self.guide.aside = cards.origin.as_ref().map(|_| self.guide.at);
        self.guide.preview =
            cards.trial.as_ref().map(|trial| Ok(crate::evaluation::assessment::difference(&self.facts, &trial.facts)));
        self.guide.now = (cards.card.id.subject != Subject::Export).then_some(Step { group, ..step });
    }

    /// The work that is left before a review.
    pub fn guide_done(&self) -> String {
        crate::documents::decision::left_for_review(&self.facts)
    }

    /// Empty: an answer is about one part.
    #[doc(hidden)]
    pub fn answered_too(&self) -> Vec<&str> {
        Vec::new()
    }

    #[doc(hidden)]
    pub fn answered_apart(&self) -> Vec<(&str, String)> {
        Vec::new()
    }
}
