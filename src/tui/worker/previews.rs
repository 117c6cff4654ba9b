//! Renders the document and tries fixes and edits for a view that needs more than a frame for them. The view shows its
//! previous content until the result arrives.

use std::sync::Arc;
use std::sync::mpsc::Sender;

use super::{Mailbox, Source, Thread};
use crate::app::session::findings::Plan;
use crate::app::session::prefetch;
use crate::tui::app::{App, Preview};
use crate::tui::input::Event;

/// The session state and the page width for which a document is rendered.
pub(crate) type PreviewKey = (u64, usize);

/// Runs at most one job of each kind, so that holding a key down does not fill the queue.
#[derive(Debug)]
pub(crate) struct Previews {
    thread: Thread,
    mailbox: Mailbox<Prepared>,
    rendering: Option<PreviewKey>,
    /// An edit or the fixes of one finding are being tried.
    trying: bool,
    /// The fixes of all findings of a rule are being tried.
    planning: bool,
}

#[derive(Debug)]
enum Prepared {
    Document(Preview),
    /// The session state, the key of the edits, and their effect.
    Effect(u64, String, prefetch::Preview),
    /// The fixes of a finding are now cached in the analysis.
    Fixes,
    Plan(Box<Plan>),
}

impl Previews {
    pub(crate) fn new(thread: Thread, events: Sender<Event>) -> Self {
        let mailbox = Mailbox::new(Source::Previews, Some(events));
        Self { thread, mailbox, rendering: None, trying: false, planning: false }
    }

    /// Submits the previews that the last frame lacked.
    pub(crate) fn submit(&mut self, app: &mut App) {
        // Previews depend on the analysis, and the frame that shows the new one requests them again.
        if app.session.old {
            return;
        }
        if let Some(key) = app.paper_missed.take().filter(|_| self.rendering.is_none()) {
            let (sheet, theme) = (app.session.sheet_of_paper(), app.theme.clone());
            self.start(move || Prepared::Document(Preview::new(&crate::tui::exports::preview(&sheet), key, &theme)));
            self.rendering = Some(key);
        }
        if let Some(key) = app.session.untried().filter(|_| !self.trying) {
            let facts = Arc::clone(&app.session.facts);
            self.start(move || {
                facts.fixes(&key);
                Prepared::Fixes
            });
            self.trying = true;
        }
        if let Some((version, key, edits)) = app.effect_missed.take().filter(|_| !self.trying) {
            let trial = app.session.trial(&edits);
            self.start(move || Prepared::Effect(version, key, trial.run(true)));
            self.trying = true;
        }
        if let Some(rule) = app.plan_missed.take().filter(|_| !self.planning) {
            let (facts, today) = (Arc::clone(&app.session.facts), app.session.today());
            let state = app.session.state();
            self.start(move || Prepared::Plan(Box::new(Plan::of(&facts, state, rule, today))));
            self.planning = true;
        }
    }

    fn start(&self, work: impl FnOnce() -> Prepared + Send + 'static) {
        self.mailbox.job().run_on(&self.thread, move |job| job.send(work()));
    }

    /// Passes the results to the application; the next frame requests an outdated one again.
    pub(crate) fn receive(&mut self, app: &mut App) {
        for result in self.mailbox.receive() {
            match result {
                Prepared::Document(preview) => {
                    self.rendering = None;
                    let shown = app.preview.take().and_then(|p| p.shown);
                    app.preview = Some(Preview { shown, ..preview });
                }
                Prepared::Fixes => self.trying = false,
                Prepared::Plan(plan) => {
                    self.planning = false;
                    app.session.plan = Some(*plan);
                }
                Prepared::Effect(version, key, difference) => {
                    self.trying = false;
                    app.effect = Some((version, key, difference));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::channel;

    use super::*;
    use crate::app::session::{Action, Msg, Session};
    use crate::model::brief::Date;
    use crate::tui::keymap::Keymap;
    use crate::tui::theme::{Abilities, Palette, Theme};
    use crate::tui::view;
    use ratatui::Terminal;
    use ratatui::backend::TestBackend;

    fn screen(app: &mut App) -> String {
        let mut terminal = Terminal::new(TestBackend::new(80, 24)).unwrap();
        terminal.draw(|frame| view::draw(app, frame)).unwrap();
        terminal.backend().to_string()
    }

    /// A brief so large that its previews run on a worker.
    fn large() -> App {
        let call = |i: u32| format!("[call.many-{i}]\nfrom = \"gateway\"\nto = \"orders\"\n");
        let calls = (0..200).map(call).collect::<String>();
        let text = include_str!("../../../tests/data/briefs/example.brief.toml");
        let mut session = Session::new(Date::from_days(20_000), &[], None, &[]);
        session.beside = true;
        session.open("large.brief.toml", &format!("{text}\n{calls}")).unwrap();
        App::new(session, Keymap::default(), Theme::new(Palette::Mono, &Abilities::default()))
    }

    /// The Brief screen keeps the previous document until the worker is done.
    #[test]
    fn the_document_of_a_large_brief_comes_from_the_worker() {
        let mut app = large();
        let (events, receiver) = channel();
        let mut previews = Previews::new(Thread::start("test").unwrap(), events);
        previews.submit(&mut app);
        assert_eq!(previews.rendering, None, "the Guide asks for no document");

        app.update(Msg::Do(Action::Screen6));
        assert!(screen(&mut app).contains("Creating the document"));
        previews.submit(&mut app);
        assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Previews)));
        previews.receive(&mut app);
        assert!(screen(&mut app).contains(" a decision.") && app.paper_missed.is_none());
        let first = app.session.markdown();
        let first = crate::documents::export::unwrapped(&first);
        assert!(app.preview.as_ref().is_some_and(|p| p.source == first), "the worker writes what would be exported");

        let edit = crate::model::brief::Edit::set("brief.title", "Another title");
        app.session.change("title", &[edit]).unwrap();
        previews.submit(&mut app);
        assert_eq!(previews.rendering, None, "the results come first");
        let changed = app.session.changed().unwrap();
        assert!(app.session.take_results(changed.state, changed.results()));
        assert!(screen(&mut app).contains(" a decision."), "the one before stands until the new one is there");
        previews.submit(&mut app);
        assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Previews)));
        previews.receive(&mut app);
        screen(&mut app);
        assert!(app.paper_missed.is_none() && app.preview.is_some_and(|p| p.source.contains("Another title")));
    }

    #[test]
    fn what_a_fix_changes_in_a_large_brief_comes_from_the_worker() {
        let mut app = large();
        let (events, receiver) = channel();
        let mut previews = Previews::new(Thread::start("test").unwrap(), events);
        app.update(Msg::Do(Action::Screen4));
        for _ in 0..40 {
            screen(&mut app);
            if app.effect_missed.is_some() {
                break;
            }
            previews.submit(&mut app);
            if !previews.trying && !previews.planning {
                app.update(Msg::Do(Action::Down));
            }
            while previews.trying || previews.planning {
                assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Previews)));
                previews.receive(&mut app);
            }
        }
        while receiver.try_recv().is_ok() {}
        let (_, key, edits) = app.effect_missed.clone().expect("a fix to be tried");
        app.plan_missed = None;
        let want = app.session.difference_of(&edits).unwrap();
        previews.submit(&mut app);
        assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Previews)));
        previews.receive(&mut app);
        screen(&mut app);
        assert!(app.effect_missed.is_none(), "it is asked for again");
        assert!(app.effect.is_some_and(|(_, k, found)| k == key && found == Ok(want)));
    }

    /// This holds for a brief of any size.
    #[test]
    fn the_fixes_of_a_rule_come_from_the_worker() {
        let text = include_str!("../../../tests/data/briefs/example.brief.toml");
        let mut session = Session::new(Date::from_days(20_000), &[], None, &[]);
        session.beside = true;
        session.open("small.brief.toml", text).unwrap();
        let mut app = App::new(session, Keymap::default(), Theme::new(Palette::Mono, &Abilities::default()));
        let (events, receiver) = channel();
        let mut previews = Previews::new(Thread::start("test").unwrap(), events);
        // Among the missing protections are several of one kind.
        for action in [Action::Screen4, Action::Last, Action::Expand] {
            app.update(Msg::Do(action));
        }
        for _ in 0..40 {
            screen(&mut app);
            if app.plan_missed.is_some() {
                break;
            }
            app.update(Msg::Do(Action::Down));
        }
        let rule = app.plan_missed.expect("a rule with several findings");
        app.effect_missed = None;
        previews.submit(&mut app);
        assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Previews)));
        previews.receive(&mut app);
        screen(&mut app);
        assert!(app.plan_missed.is_none() && app.session.plan.is_some_and(|p| p.rule == rule));
    }

    #[test]
    fn what_a_nudge_moves_in_a_large_brief_comes_from_the_worker() {
        let mut app = large();
        let (events, receiver) = channel();
        let mut previews = Previews::new(Thread::start("test").unwrap(), events);
        app.update(Msg::Do(Action::Screen5));
        screen(&mut app);
        assert!(app.effect_missed.is_none(), "nothing is nudged");
        app.update(Msg::Do(Action::Forward));
        assert!(screen(&mut app).contains("Calculating ..."));
        previews.submit(&mut app);
        assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Previews)));
        previews.receive(&mut app);
        assert!(!screen(&mut app).contains("Calculating ...") && app.effect_missed.is_none());
        let want = app.session.difference_of(&app.session.nudges()).unwrap();
        assert!(!want.numbers.is_empty() && app.effect.is_some_and(|(_, _, found)| found == Ok(want)));
    }
    /// A parse error appears at once, without the worker.
    #[test]
    fn what_a_typed_value_changes_in_a_large_brief_comes_from_the_worker() {
        let mut app = large();
        let (events, receiver) = channel();
        let mut previews = Previews::new(Thread::start("test").unwrap(), events);
        app.update(Msg::Do(Action::Screen2));
        app.session.edit_field("call.gateway-orders.timeout");
        app.update(Msg::Draft("30".into()));
        let seen = screen(&mut app);
        assert!(seen.contains("once the value") && app.effect_missed.is_none(), "{seen}");
        app.update(Msg::Draft("300ms".into()));
        assert!(screen(&mut app).contains("Calculating ..."));
        previews.submit(&mut app);
        assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Previews)));
        previews.receive(&mut app);
        assert!(!screen(&mut app).contains("Calculating ...") && app.effect_missed.is_none());
        assert!(matches!(&app.effect, Some((_, _, Ok(found))) if !found.numbers.is_empty()));
    }
}
