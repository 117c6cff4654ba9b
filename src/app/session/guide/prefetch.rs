//! Prefetches the preview of each answer on a worker, so that moving the highlight is instant. A missing preview is
//! calculated on demand; for a large brief, the screen waits for the worker.

use std::sync::Arc;

use super::ask::Asking;
use crate::app::session::view_model::Reply;
use crate::app::session::{Error, Screen, Session};
use crate::evaluation::assessment::difference::Difference;
use crate::evaluation::assessment::{self, Assessment};
use crate::model::brief::{Brief, Date};
use crate::order::Order;

/// The effect of an answer, or why it is invalid.
pub type Preview = Result<Difference, Error>;

/// Identifies a question and the state of the brief that previews are valid for.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Place {
    state: u64,
    key: String,
    ticks: Vec<bool>,
}

/// The inputs that a worker needs to calculate previews.
#[derive(Debug)]
pub struct Outlook {
    pub place: Place,
    /// The answers: the one that the screen waits for, then those nearest to the highlight.
    pub replies: Vec<Reply>,
    /// The brief is so large that the screen may wait for any of them.
    pub large: bool,
    awaited: Option<Reply>,
    asking: Asking,
    facts: Arc<Assessment>,
    today: Option<Date>,
}

impl Outlook {
    /// Calculates the preview of one answer.
    pub fn look(&self, reply: &Reply) -> Seen {
        // While the screen waits for this preview, both cores are free for it.
        let follow = if self.awaited.as_ref() == Some(reply) { assessment::of_own } else { assessment::of_beside };
        let tried = self.asking.tried(self.facts.brief(), &self.facts, &self.place.key, reply);
        Seen::new(reply.clone(), &self.facts, tried.map(|next| follow(next, self.today)))
    }
}

/// The preview of one answer.
#[derive(Debug, Clone)]
pub struct Seen {
    reply: Reply,
    pub(in crate::app::session) preview: Preview,
    /// The full results, reused if the answer is submitted; not kept for a large brief.
    facts: Option<Arc<Assessment>>,
}

impl Seen {
    pub(in crate::app::session) fn new(reply: Reply, now: &Assessment, then: Result<Assessment, Error>) -> Self {
        let preview = then.as_ref().map(|then| assessment::difference(now, then)).map_err(Clone::clone);
        Self { reply, preview, facts: then.ok().filter(Assessment::is_small).map(Arc::new) }
    }
}

/// The calculated previews of one question.
#[derive(Debug, Clone, Default)]
pub(in crate::app::session) struct PreviewCache {
    place: Place,
    seen: Vec<Seen>,
}

impl PreviewCache {
    /// The preview of an answer, when it is known for that state.
    pub(in crate::app::session) fn find(&self, state: u64, key: &str, reply: &Reply) -> Option<&Preview> {
        let here = self.place.state == state && self.place.key == key;
        self.seen.iter().filter(|_| here).find(|seen| seen.reply == *reply).map(|seen| &seen.preview)
    }

    fn insert(&mut self, seen: Seen) {
        self.seen.retain(|known| known.reply != seen.reply);
        self.seen.push(seen);
    }

    /// The cached results of a brief, if a previewed answer produced it.
    pub(in crate::app::session) fn facts(&self, state: u64, brief: &Brief) -> Option<Arc<Assessment>> {
        let known = self.seen.iter().filter(|_| self.place.state == state).filter_map(|seen| seen.facts.as_ref());
        known.into_iter().find(|facts| facts.brief() == brief).map(Arc::clone)
    }
}

impl Session {
    /// The question on screen; `None` without one, or while results are pending.
    pub fn place(&self) -> Option<Place> {
        let step = self.guide.step().filter(|_| self.screen == Screen::Guide && self.open && !self.old)?;
        Some(Place { state: self.state, key: step.key.clone(), ticks: self.guide.ticks.clone() })
    }

    /// The previews that a worker should calculate for this question.
    pub fn outlook(&self, place: Place) -> Outlook {
        let here = self.guide.cursor;
        let options = self.guide.step().map_or(0, |s| s.options.len());
        let mut cursors: Vec<usize> = (0..options).collect();
        cursors.order_by_key(|c| (c.abs_diff(here), *c < here));
        let awaited = self.guide.awaited.clone();
        // The current answer changes nothing and needs no preview.
        let new = |reply: &Reply| {
            self.guide.previews.find(self.state, &place.key, reply).is_none() && !self.guide.keeps(reply)
        };
        let others = cursors.into_iter().filter_map(|c| self.guide.reply_at(c)).filter(new);
        let others = others.filter(|reply| awaited.as_ref() != Some(reply));
        let replies = awaited.clone().into_iter().chain(others).collect();
        let (asking, facts) = (self.guide.asking.clone(), Arc::clone(&self.facts));
        Outlook { place, replies, large: self.works_beside(), awaited, asking, facts, today: self.today }
    }

    /// Stores a preview from a worker, and returns whether the screen was waiting for it. A late preview of another
    /// question or state is dropped, so that it cannot evict current ones.
    pub fn foresee(&mut self, place: Place, seen: Seen) -> bool {
        if self.place().as_ref() != Some(&place) {
            return false;
        }
        let ahead = &mut self.guide.previews;
        if ahead.place != place {
            *ahead = PreviewCache { place, seen: Vec::new() };
        }
        ahead.insert(seen);
        let awaited = self.guide.awaited.is_some();
        if awaited {
            self.refresh_preview();
        }
        awaited && self.guide.awaited.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::session::{Action, Msg};

    /// The example at its first question.
    fn open() -> Session {
        let text = include_str!("../../../../tests/data/briefs/example.brief.toml");
        let mut session = Session::new(Date::from_days(20_000), &[], None, &[]);
        session.open("example.brief.toml", text).unwrap();
        session.guide.at = 0;
        session.guide.show_question(session.doc.brief(), &session.facts);
        session.preview_if_due();
        session
    }

    /// Puts the highlight on the first answer that would change something.
    fn highlight_a_change(session: &mut Session) {
        let options = session.guide.step().unwrap().options.len();
        let other = |c: &usize| !session.guide.keeps(&session.guide.reply_at(*c).unwrap());
        session.guide.cursor = (0..options).find(other).unwrap();
        session.refresh_preview();
    }

    /// Prefetched previews equal those calculated on demand, for every option.
    #[test]
    fn what_is_foreseen_is_what_is_shown() {
        let (mut slow, mut quick) = (open(), open());
        for _ in 0..slow.guide.steps.len().min(12) {
            let outlook = quick.outlook(quick.place().unwrap());
            for reply in &outlook.replies {
                quick.foresee(outlook.place.clone(), outlook.look(reply));
            }
            let here = quick.guide.cursor;
            for cursor in (0..=outlook.replies.len()).filter(|c| *c != here) {
                let reply = quick.guide.reply_at(cursor).unwrap();
                let key = quick.guide.step().unwrap().key.clone();
                assert!(quick.guide.previews.find(quick.state, &key, &reply).is_some(), "{key}: option {cursor}");
                (slow.guide.cursor, quick.guide.cursor) = (cursor, cursor);
                slow.refresh_preview();
                quick.refresh_preview();
                assert_eq!(slow.guide.preview, quick.guide.preview, "{key}: option {cursor}");
            }
            for session in [&mut slow, &mut quick] {
                session.guide_turn(true);
                session.preview_if_due();
            }
        }
    }

    #[test]
    fn what_was_foreseen_of_another_state_is_not_shown() {
        let mut session = open();
        let place = session.place().unwrap();
        let reply = session.guide.reply_at(0).unwrap();
        let old = Seen::new(reply.clone(), &Assessment::default(), Err(Error::Empty("of old")));
        session.foresee(place.clone(), old);
        assert!(session.guide.previews.find(session.state, &place.key, &reply).is_some());
        session.refresh();
        assert!(session.guide.previews.find(session.state, &place.key, &reply).is_none());
    }

    #[test]
    fn what_comes_late_does_not_push_out_what_is_known() {
        let mut session = open();
        let first = session.outlook(session.place().unwrap());
        session.guide_turn(true);
        session.preview_if_due();
        highlight_a_change(&mut session);
        let place = session.place().unwrap();
        let reply = session.guide.reply_at(session.guide.cursor).unwrap();
        assert!(session.guide.previews.find(session.state, &place.key, &reply).is_some());
        session.foresee(first.place.clone(), first.look(&first.replies[0]));
        assert!(session.guide.previews.find(session.state, &place.key, &reply).is_some());
    }

    /// Reused results equal those calculated from scratch.
    #[test]
    fn what_follows_from_a_foreseen_answer_is_what_follows() {
        let mut session = open();
        let mut taken = 0;
        while session.guide.step().is_some() && taken < 200 {
            let outlook = session.outlook(session.place().unwrap());
            for reply in &outlook.replies {
                session.foresee(outlook.place.clone(), outlook.look(reply));
            }
            session.update(Msg::Do(Action::Down));
            session.update(Msg::Do(Action::Accept));
            while let Some(crate::app::session::dialog::Dialog::Entry(entry)) = session.dialogs.last() {
                // Text that does not fit stays in its field, so the question is left open instead.
                if entry.error.is_some() {
                    session.dialogs.clear();
                    session.update(Msg::Do(Action::Unsure));
                    break;
                }
                if entry.draft.is_empty() {
                    let example = entry.example.clone();
                    session.update(Msg::Draft(example));
                }
                session.update(Msg::Do(Action::Accept));
            }
            let anew = session.facts_of(session.doc.brief());
            assert_eq!(session.facts.figures, anew.figures);
            assert_eq!(session.facts.keys, anew.keys);
            taken += 1;
        }
        assert!(taken > 5, "the walk ended after {taken}");
    }

    /// A brief large enough to need the worker, open at an answered question.
    fn large() -> Session {
        let call = |i: u32| format!("[call.many-{i}]\nfrom = \"gateway\"\nto = \"orders\"\n");
        let calls = (0..400).map(call).collect::<String>();
        let text = include_str!("../../../../tests/data/briefs/example.brief.toml");
        let mut session = Session { beside: true, ..Session::new(Date::from_days(20_000), &[], None, &[]) };
        session.open("large.brief.toml", &format!("{text}\n{calls}")).unwrap();
        session.guide.at = session.guide.steps.iter().position(|s| s.id == "Q02").unwrap();
        session.guide.show_question(session.doc.brief(), &session.facts);
        session.preview_if_due();
        session
    }

    /// The screen has no preview until the worker delivers it.
    #[test]
    fn the_preview_of_a_large_brief_is_waited_for() {
        let mut session = open();
        session.beside = true;
        session.refresh_preview();
        assert!(session.guide.awaited.is_none(), "a small one is worked out at once");
        let mut session = large();
        assert_eq!(session.guide.preview, Some(Ok(Difference::default())), "what stands changes nothing");
        highlight_a_change(&mut session);
        assert!(session.guide.awaited.is_some() && session.guide.preview.is_none());
        let outlook = session.outlook(session.place().unwrap());
        assert!(outlook.large);
        let here = session.guide.reply_at(session.guide.cursor);
        assert_eq!(outlook.replies.first(), here.as_ref(), "the one that is waited for comes first");
        assert!(!session.foresee(outlook.place.clone(), outlook.look(&outlook.replies[1])), "nobody waits for that");
        assert!(session.guide.awaited.is_some(), "another one does not do");
        assert!(session.foresee(outlook.place.clone(), outlook.look(&outlook.replies[0])));
        assert!(session.guide.awaited.is_none() && session.guide.preview.is_some());
    }

    /// A typed answer is validated at once, and previewed by the worker.
    #[test]
    fn a_typed_answer_to_a_large_brief_is_waited_for() {
        let mut session = large();
        session.guide.path = "full".into();
        session.refresh_steps();
        session.guide.at = session.guide.steps.iter().position(|s| s.id == "Q05").unwrap();
        session.guide.show_question(session.doc.brief(), &session.facts);
        session.update(Msg::Do(Action::Other));
        session.update(Msg::Draft("many".into()));
        assert!(matches!(session.guide.preview, Some(Err(_))) && session.guide.awaited.is_none());
        session.update(Msg::Draft("4321/s".into()));
        assert!(session.guide.preview.is_none());
        let outlook = session.outlook(session.place().unwrap());
        assert_eq!(outlook.replies.first(), Some(&Reply::Other("4321/s".into())));
        assert!(session.foresee(outlook.place.clone(), outlook.look(&outlook.replies[0])));
        assert!(matches!(&session.guide.preview, Some(Ok(difference)) if !difference.numbers.is_empty()));
    }
}
