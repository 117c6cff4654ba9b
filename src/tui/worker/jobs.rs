//! Runs the slow effects of the session, such as exports, sweeps and model checks. Progress and results are messages.

use std::io;
use std::ops::ControlFlow;
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::{Duration, Instant};

use super::{Mailbox, Source, Thread};
use crate::app::session::Msg;
use crate::app::session::export_plan::Sheet;
use crate::collect::CollectVec;
use crate::evaluation::assessment::claims;
use crate::evaluation::model_check::models::CAP;
use crate::evaluation::numbers::charts::Chart;
use crate::evaluation::numbers::{Figure, sensitivity};
use crate::evaluation::whatif::{self, Plan};
use crate::model::brief::{Brief, Date};
use crate::model::system::{FieldRef, System};
use crate::tui::exports::{self, Task};
use crate::tui::imports;
use crate::tui::input::Event;

/// Short enough for a progress bar to move, long enough for a slow connection.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(200);

/// The time for which the map shows one moment of a simulation.
const FRAME_INTERVAL: Duration = Duration::from_millis(120);

/// Public because it is the type of the released field `Files::worker`.
#[derive(Debug)]
pub struct Jobs {
    mailbox: Mailbox<Msg>,
    /// Separate, so that a simulation, a search of flows and a sweep do not supersede each other.
    simulations: Mailbox<Msg>,
    flows: Mailbox<Msg>,
    /// Exports are queued here, because two of them may write the same file.
    thread: Option<Thread>,
    /// Signals the end of the last export.
    exported: Option<Receiver<()>>,
}

impl Default for Jobs {
    fn default() -> Self {
        let mailbox = || Mailbox::new(Source::Jobs, None);
        Self { mailbox: mailbox(), simulations: mailbox(), flows: mailbox(), thread: None, exported: None }
    }
}

impl Jobs {
    /// Sets the shared thread and the event loop to wake; call it before submitting a job.
    pub(crate) fn connect(&mut self, thread: Thread, events: Sender<Event>) {
        self.simulations.events = Some(events.clone());
        self.flows.events = Some(events.clone());
        (self.thread, self.mailbox.events) = (Some(thread), Some(events));
    }

    /// Removes and returns the messages for the session, oldest first.
    pub(crate) fn receive(&self) -> Vec<Msg> {
        self.mailbox.receive().into_iter().chain(self.simulations.receive()).chain(self.flows.receive()).collect_vec()
    }

    /// The released name of `receive`.
    #[doc(hidden)]
    pub fn take(&self) -> Vec<Msg> {
        self.receive()
    }

    /// Cancels the running sweep or model check.
    pub fn stop(&mut self) {
        self.mailbox.cancel();
    }

    pub fn export(&mut self, sheet: Sheet, brief: PathBuf, task: Task) {
        let Some(thread) = &self.thread else { return };
        let (done, exported) = mpsc::channel();
        self.exported = Some(exported);
        self.mailbox.job().run_on(thread, move |job| {
            job.send(exports::run(&sheet, &brief, task));
            // The receiver is dropped when a later export is queued.
            let _ = done.send(());
        });
    }

    /// Waits for all queued exports.
    pub fn finish(&mut self) {
        if let Some(exported) = self.exported.take() {
            // An error means that the thread has ended, so no export is pending.
            let _ = exported.recv();
        }
    }

    /// Reads configuration files; `base` is the folder of the brief.
    pub fn import(&self, path: PathBuf, base: PathBuf) -> io::Result<()> {
        self.mailbox.job().spawn("import", move |job| job.send(imports::run(path, base)))
    }

    pub fn read_traces(&self, now: PathBuf, baseline: Vec<PathBuf>) -> io::Result<()> {
        self.mailbox.job().spawn("traces", move |job| job.send(imports::traces(now, baseline)))
    }

    /// Calculates a chart that takes longer than a frame.
    pub fn draw(&self, brief: Brief, id: &'static str, at: FieldRef, key: u64) -> io::Result<()> {
        self.mailbox.job().spawn("chart", move |job| {
            let picture = Chart::named(id).and_then(|chart| chart.draw(&System::new(&brief), &at)).map(Box::new);
            job.send(Msg::ChartDrawn { chart: id, at, key, picture });
        })
    }

    /// Finds the inputs to which a number is most sensitive.
    pub fn influence(&self, brief: Brief, figure: Figure) -> io::Result<()> {
        self.mailbox.job().spawn("influence", move |job| {
            let found = sensitivity::sensitivity(&brief, &figure);
            job.send(Msg::Influence { figure: Box::new(figure), found });
        })
    }

    /// Finds the effect of one step of each input on a number.
    pub fn steps(&self, brief: Brief, figure: Figure, state: u64) {
        let Some(thread) = &self.thread else { return };
        self.mailbox.job().run_on(thread, move |job| {
            let found = whatif::steps::steps(&brief, &figure);
            job.send(Msg::Steps { state, figure: Box::new(figure), found });
        });
    }

    /// Searches for counterexamples to the claims, superseding the running sweep or model check.
    pub fn verify(&mut self, ticket: u64, brief: Brief) -> io::Result<()> {
        self.mailbox.superseding_job().spawn("verify", move |job| {
            let (stale, mut progress) = (|| job.is_stale(), |done, of| job.send(Msg::Verifying { ticket, done, of }));
            let found = claims::verified(&brief, claims::all(&brief), CAP, &stale, &mut progress);
            if !stale() {
                job.send(Msg::Verified { ticket, found });
            }
        })
    }

    /// Starts the runs of a simulation, superseding those that are running.
    pub(crate) fn simulate(&self, ticket: u64, runs: crate::app::session::simulate::Job) -> io::Result<()> {
        self.simulations.superseding_job().spawn("simulation", move |job| {
            runs.run(&|| job.is_stale(), &|step| job.send(Msg::Simulated { ticket, step: Box::new(step) }));
        })
    }

    /// Starts the search of flows, superseding the one that is running.
    pub(crate) fn search_flows(&self, ticket: u64, search: crate::app::session::flows::Job) -> io::Result<()> {
        self.flows.superseding_job().spawn("flows", move |job| {
            search.run(&|| !job.is_stale(), &mut |searched| job.send(Msg::FlowsSearched { ticket, searched }));
        })
    }

    /// Sends a tick after the time for one frame. Without a thread for it, the run only stops playing.
    pub(crate) fn tick(&self) {
        let _ = self.simulations.job().spawn("tick", |job| {
            std::thread::sleep(FRAME_INTERVAL);
            job.send(Msg::Tick);
        });
    }

    /// Starts a sweep, superseding the running sweep or model check.
    pub fn explore(&mut self, ticket: u64, brief: Brief, plan: Plan, today: Option<Date>) -> io::Result<()> {
        self.mailbox.superseding_job().spawn("sweep", move |job| {
            let start = Instant::now();
            let mut reported = start;
            let outcome = whatif::run(&brief, &plan, today, &mut |done, _| {
                if job.is_stale() {
                    return ControlFlow::Break(());
                }
                if reported.elapsed() >= PROGRESS_INTERVAL {
                    reported = Instant::now();
                    job.send(Msg::Exploring { ticket, done, millis: start.elapsed().as_millis() as u64 });
                }
                ControlFlow::Continue(())
            });
            if let Some(outcome) = outcome.filter(|_| !job.is_stale()) {
                job.send(Msg::Explored { ticket, outcome });
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::session::Session;
    use std::sync::mpsc::channel;

    const TEXT: &str = include_str!("../../../tests/data/briefs/example.brief.toml");

    #[test]
    fn a_job_sends_its_outcome_and_wakes_the_loop() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let plan = Plan::read(&brief, &["dataset.cart.replication.w=1..3".into()], &[], 10).unwrap();
        let (sender, receiver) = channel();
        let mut worker = Jobs::default();
        worker.connect(Thread::start("test").unwrap(), sender);
        worker.explore(7, brief, plan, None).unwrap();
        loop {
            assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Jobs)));
            let messages = worker.receive();
            if let Some(Msg::Explored { ticket, outcome }) = messages.last() {
                assert_eq!((*ticket, outcome.points.len()), (7, 3));
                return;
            }
        }
    }

    #[test]
    fn a_model_check_sends_progress_and_its_result() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let (sender, receiver) = channel();
        let mut worker = Jobs::default();
        worker.connect(Thread::start("test").unwrap(), sender);
        worker.verify(3, brief).unwrap();
        let mut progress = Vec::new();
        loop {
            assert_eq!(receiver.recv(), Ok(Event::Worker(Source::Jobs)));
            for msg in worker.receive() {
                match msg {
                    Msg::Verifying { ticket: 3, done, of } => progress.push((done, of)),
                    Msg::Verified { ticket: 3, found } => {
                        assert!(found.iter().any(|c| c.claim.id == "order/lock.settlement"));
                        assert!(progress.iter().all(|(done, of)| done <= of) && !progress.is_empty());
                        return;
                    }
                    other => panic!("{other:?}"),
                }
            }
        }
    }

    #[test]
    fn finish_waits_for_all_queued_exports() {
        let mut session = Session::new(Date::from_days(20_000), &[], None, &[]);
        session.open("a.brief.toml", TEXT).unwrap();
        let (sender, receiver) = channel();
        let mut worker = Jobs::default();
        worker.connect(Thread::start("test").unwrap(), sender);
        for _ in 0..3 {
            worker.export(session.sheet_of_paper(), PathBuf::new(), Task::Look);
        }
        worker.finish();
        let messages = worker.receive();
        assert_eq!((messages.len(), receiver.try_iter().count()), (3, 3));
        assert!(
            messages.iter().all(|m| matches!(m, Msg::ExportSeen(t) if t.len() == 2 + crate::documents::generate::KINDS.len() && t[0].path.ends_with("a.md")))
        );
    }

    #[test]
    fn a_stopped_job_sends_no_outcome() {
        let brief = crate::model::brief::read(TEXT).unwrap();
        let vary = ["workload.place-order.fan_out=1..1000".to_owned()];
        let plan = Plan::read(&brief, &vary, &[], 1001).unwrap();
        let (sender, receiver) = channel();
        let mut worker = Jobs::default();
        worker.connect(Thread::start("test").unwrap(), sender);
        worker.explore(1, brief, plan, None).unwrap();
        worker.stop();
        drop((worker.mailbox.events.take(), worker.simulations.events.take(), worker.flows.events.take()));
        // The channel closes when the thread has gone; no outcome came before that.
        while receiver.recv().is_ok() {}
        assert!(!worker.receive().iter().any(|m| matches!(m, Msg::Explored { .. })));
    }
}
