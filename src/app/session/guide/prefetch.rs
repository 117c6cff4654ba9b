//! The effect of each option of a row, for clients of earlier releases that calculate it on their own worker.

use std::sync::Arc;

use crate::app::cards::Row;
use crate::app::session::view_model::{Difference, Reply};
use crate::app::session::{Error, Screen, Session};
use crate::collect::CollectVec;
use crate::evaluation::assessment::{self, Assessment};

/// The effect of an answer, or why it is invalid.
pub type Preview = Result<Difference, Error>;

/// A row, and the state of the brief that previews are valid for.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Place {
    state: u64,
    key: String,
}

/// The inputs that a worker needs.
#[derive(Debug)]
pub struct Outlook {
    pub place: Place,
    /// One for each option.
    pub replies: Vec<Reply>,
    pub large: bool,
    row: Row,
    facts: Arc<Assessment>,
}

/// The preview of one answer.
#[derive(Debug, Clone)]
pub struct Seen {
    text: String,
    preview: Preview,
}

impl Reply {
    /// As a row takes it.
    pub(in crate::app::session) fn text(&self) -> String {
        match self {
            Self::Labels { labels, .. } => labels.join(", "),
            Self::Other(text) => text.clone(),
            Self::Unsure => "unsure".to_owned(),
            Self::Skip { later: true, text } => format!("skip: later {text}"),
            Self::Skip { later: false, text } => format!("n/a: {text}"),
        }
    }
}

impl Outlook {
    pub fn look(&self, reply: &Reply) -> Seen {
        let after = self
            .row
            .answer(self.facts.brief(), &reply.text())
            .map(|answer| assessment::of_beside(answer.brief, self.facts.today()));
        Seen {
            text: reply.text(),
            preview: after.map(|after| assessment::difference(&self.facts, &after)).map_err(Error::from),
        }
    }
}

impl Session {
    /// The row with the cursor; `None` without one, or while results are pending.
    pub fn place(&self) -> Option<Place> {
        let row = self.cards.row().filter(|_| self.screen == Screen::Guide && !self.old)?;
        Some(Place { state: self.state, key: row.key() })
    }

    pub fn outlook(&self, place: Place) -> Outlook {
        let row = self.cards.row().cloned().unwrap_or_default();
        let reply = |label: &String| Reply::Labels { labels: vec![label.clone()], entries: Vec::new(), preset: false };
        let replies = row.options().iter().map(|option| reply(&option.label)).collect_vec();
        Outlook { place, replies, large: self.works_beside(), row, facts: Arc::clone(&self.facts) }
    }

    /// Keeps the preview of the highlighted option, and returns whether it is that one.
    pub fn foresee(&mut self, place: Place, seen: Seen) -> bool {
        let highlighted = self.cards.row().zip(self.cards.highlight).and_then(|(row, place)| row.options().get(place));
        let is_shown = self.place() == Some(place) && highlighted.is_some_and(|option| option.label == seen.text);
        if is_shown {
            self.guide.preview = Some(seen.preview);
        }
        is_shown
    }
}
