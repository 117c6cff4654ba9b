//! Calculates the effect of each answer to the current question before it is highlighted. After a change to a large brief,
//! its analysis comes first.

use std::sync::Arc;
use std::sync::mpsc::Sender;

use super::{Job, Mailbox, Source, Thread};
use crate::app::session::Session;
use crate::app::session::prefetch::{Outlook, Place, Seen};
use crate::app::session::view_model::Reply;
use crate::evaluation::assessment::Assessment;
use crate::tui::input::Event;

#[derive(Debug)]
#[allow(clippy::large_enum_variant)] // At most one or two at a time.
enum Prefetched {
    Answer(Place, Seen),
    /// The analysis of a session state.
    Analysis(u64, Arc<Assessment>),
}

#[derive(Debug, PartialEq)]
enum Request {
    /// The answers to a question, starting with the one that the screen waits for.
    Answers(Place, Option<Reply>),
    /// The analysis of a session state.
    Analysis(u64),
}

impl Request {
    /// Whether this request makes `next` unnecessary; without an awaited answer, the order of answers does not matter.
    fn includes(&self, next: &Self) -> bool {
        match (self, next) {
            (Self::Answers(place, _), Self::Answers(other, None)) => place == other,
            _ => self == next,
        }
    }
}

#[derive(Debug)]
pub(crate) struct Prefetch {
    thread: Thread,
    mailbox: Mailbox<Prefetched>,
    submitted: Option<Request>,
}

impl Prefetch {
    pub(crate) fn new(thread: Thread, events: Sender<Event>) -> Self {
        Self { thread, mailbox: Mailbox::new(Source::Prefetch, Some(events)), submitted: None }
    }

    /// Submits the outdated analysis, or else the current question, unless the previous request covers it.
    pub(crate) fn submit(&mut self, session: &Session) {
        let changed = session.changed();
        let request = match (&changed, session.place()) {
            (Some(changed), _) => Some(Request::Analysis(changed.state)),
            (None, place) => place.map(|place| Request::Answers(place, session.guide.awaited.clone())),
        };
        if self.submitted.as_ref().zip(request.as_ref()).is_some_and(|(last, next)| last.includes(next)) {
            return;
        }
        if let Some(changed) = changed {
            let job = self.mailbox.superseding_job();
            job.run_on(&self.thread, move |job| job.send(Prefetched::Analysis(changed.state, changed.results())));
        } else if let Some(Request::Answers(place, _)) = &request {
            let job = self.mailbox.superseding_job();
            let outlook = session.outlook(place.clone());
            job.run_on(&self.thread, move |job| try_answers(&outlook, job));
        } else {
            self.mailbox.cancel();
        }
        self.submitted = request;
    }

    /// Passes the results to the session; returns whether the screen waited for one of them.
    pub(crate) fn receive(&self, session: &mut Session) -> bool {
        let mut awaited = false;
        for result in self.mailbox.receive() {
            awaited |= match result {
                Prefetched::Answer(place, effect) => session.foresee(place, effect),
                Prefetched::Analysis(state, facts) => {
                    // Freeing the results of a large brief takes as long as a frame.
                    let old = Arc::clone(&session.facts);
                    let taken = session.take_results(state, facts);
                    self.thread.enqueue(move || drop(old));
                    taken
                }
            };
        }
        awaited
    }
}

fn try_answers(outlook: &Outlook, job: &Job<Prefetched>) {
    for reply in outlook.replies.iter().take_while(|_| !job.is_stale()) {
        let result = Prefetched::Answer(outlook.place.clone(), outlook.look(reply));
        // The screen waits for answers only in a large brief; otherwise the next event collects them.
        if outlook.large {
            job.send(result);
        } else {
            job.store(result);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::channel;

    use super::*;
    use crate::model::brief::{Date, Edit};

    /// Changes to a large brief do not wait for the analysis, and the final analysis includes all of them.
    #[test]
    fn results_of_a_large_brief_follow_its_changes() {
        let call = |i: u32| format!("[call.many-{i}]\nfrom = \"gateway\"\nto = \"orders\"\n");
        let calls = (0..200).map(call).collect::<String>();
        let text = include_str!("../../../tests/data/briefs/example.brief.toml");
        let mut session = Session::new(Date::from_days(20_000), &[], None, &[]);
        session.beside = true;
        session.open("large.brief.toml", &format!("{text}\n{calls}")).unwrap();
        let (events, receiver) = channel();
        let mut prefetch = Prefetch::new(Thread::start("test").unwrap(), events);
        let before = session.facts.figures.clone();
        for attempts in 2..6 {
            let edits = [Edit::set(format!("call.many-{attempts}.attempts"), attempts)];
            session.change("attempts", &edits).unwrap();
            assert!(
                session.old && session.facts.figures == before,
                "the last results stay until the new ones are there"
            );
            prefetch.submit(&session);
        }
        while session.old {
            assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Prefetch)));
            prefetch.receive(&mut session);
        }
        let anew = session.facts_of(session.doc.brief());
        assert!(anew.figures != before);
        assert!(session.facts.figures == anew.figures && session.facts.keys == anew.keys);
        assert_eq!(session.doc.at(), 4);
    }
}
