//! Sweeps in the Lab: the fields and the goal, the progress, and the results. A worker of the shell runs them.

use super::Lab;
use crate::app::session::dialog::{Dialog, Purpose};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Error, Session};
use crate::collect::CollectVec;
use crate::evaluation::whatif::nudge::around;
use crate::evaluation::whatif::{self, Axis, LIMIT, Outcome, Plan, Point, cost};
use crate::model::brief::Edit;
use crate::order::Order;

/// More fields than this at once are too many to read.
const MOST_FIELDS: usize = 3;
/// Rows of a finished sweep that are shown.
pub const MOST_ROWS: usize = 200;

/// A sweep and its progress.
#[derive(Debug, Clone)]
pub struct Job {
    /// Identifies the sweep, so that late messages of an earlier one are ignored.
    pub ticket: u64,
    pub plan: Plan,
    /// Version of the brief it was started for.
    pub version: u64,
    pub state: Progress,
}

#[derive(Debug, Clone)]
pub enum Progress {
    /// The points evaluated, and the elapsed time.
    Running {
        done: usize,
        millis: u64,
    },
    Stopped,
    Done(Outcome),
}

impl Job {
    pub fn running(&self) -> bool {
        matches!(self.state, Progress::Running { .. })
    }

    pub fn total(&self) -> usize {
        self.plan.points()
    }

    /// The changes that reach the goal, cheapest first; if none does, the closest ones.
    pub fn rows(&self) -> Vec<&Point> {
        let Progress::Done(outcome) = &self.state else { return Vec::new() };
        let mut rows = outcome.front();
        if rows.is_empty() {
            rows = outcome.points.iter().filter(|p| p.result.is_ok()).collect_vec();
            // By distance from the goal, then by findings, then by cost.
            let far = |p: &Point| {
                let short = p.result.as_ref().map_or(f64::INFINITY, |c| c.goals.iter().map(|g| g.short).sum::<f64>());
                (short, p.result.as_ref().ok().map(|c| (c.errors, c.warnings, c.worse)), p.cost.fields)
            };
            rows.order_by(|a, b| {
                let (a, b) = (far(a), far(b));
                a.0.total_cmp(&b.0).then((a.1, a.2).cmp(&(b.1, b.2)))
            });
        }
        rows.truncate(MOST_ROWS);
        rows
    }

    /// The changes of a row and their cost, as text.
    pub fn words(&self, point: &Point) -> (String, String) {
        let changed = self.plan.axes.iter().zip(&point.values).filter(|(_, v)| v.is_some());
        let parts: Vec<String> =
            changed.map(|(a, v)| format!("{} {}", short(&a.path), a.shown(v.as_ref()))).collect_vec();
        if parts.is_empty() {
            return ("current design".to_owned(), String::new());
        }
        (parts.join(", "), cost::words(point.cost.weight).to_owned())
    }
}

/// A path without its kind: `orders.replication.w` for `dataset.orders.replication.w`.
fn short(path: &str) -> &str {
    path.split_once('.').map_or(path, |(_, rest)| rest)
}

impl Lab {
    pub(in crate::app::session) fn note_progress(&mut self, ticket: u64, done: usize, millis: u64) {
        if let Some(job) = self.job.as_mut().filter(|j| j.ticket == ticket && j.running()) {
            job.state = Progress::Running { done, millis };
        }
    }
}

impl Session {
    /// The fields of the next sweep: the marked ones, else the highlighted one.
    fn sweep_fields(&self) -> Vec<String> {
        let marked: Vec<String> = self.lab.knobs.iter().filter(|k| k.marked).map(|k| k.path.clone()).collect_vec();
        if !marked.is_empty() {
            return marked;
        }
        self.lab_field().map(|k| k.path.clone()).into_iter().collect_vec()
    }

    /// Asks for the goal of a sweep over the marked fields, or over every decision.
    pub(in crate::app::session) fn ask_explore(&mut self, all: bool) {
        let paths = self.sweep_fields();
        if paths.is_empty() && !all {
            self.status = Status::problem("No numbers to vary yet");
            return;
        }
        if paths.len() > MOST_FIELDS && !all {
            let n = paths.len();
            self.status =
                Status::problem(format!("{n} fields are marked; at most {MOST_FIELDS} can be varied at once"));
            return;
        }
        let title = if all {
            "Change one or two decisions until".to_owned()
        } else {
            format!("Vary {} until", paths.iter().map(|p| short(p)).collect_vec().join(", "))
        };
        let hint = "A goal such as `no errors`, `no RTY-02`, `D20 <= 4x` or `write availability >= 99.99 %`. Combine \
          goals with `and`.";
        let draft = if self.lab.goal.is_empty() { "no errors".to_owned() } else { self.lab.goal.clone() };
        let entry = self.entry(title, hint.to_owned(), draft, Purpose::Explore { all });
        self.dialogs.push(Dialog::Entry(entry));
    }

    /// Starts a sweep towards a goal.
    pub(in crate::app::session) fn explore(&mut self, goal: &str, all: bool) -> Result<Vec<Effect>, Error> {
        let brief = self.doc.brief();
        let goals = crate::evaluation::whatif::goal::read(&self.facts.figures, goal)?;
        let plan = if all {
            crate::evaluation::whatif::search::plan(brief, goals)
        } else {
            let axes = self.sweep_fields().into_iter().filter_map(|path| {
                let stated = brief.get(&path)?;
                Some(Axis::new(brief, &path, around(&stated)))
            });
            Plan { axes: axes.collect_vec(), goals, search: false }
        };
        let n = plan.points();
        if n > LIMIT {
            return Err(whatif::Error::TooMany { points: n, limit: LIMIT, how: "mark fewer fields" }.into());
        }
        self.tickets += 1;
        let state = Progress::Running { done: 0, millis: 0 };
        let job = Job { ticket: self.tickets, plan, version: self.doc.version(), state };
        let effect = Effect::Explore {
            ticket: job.ticket,
            brief: Box::new(brief.clone()),
            plan: Box::new(job.plan.clone()),
            today: self.today,
        };
        goal.trim().clone_into(&mut self.lab.goal);
        self.lab.job = Some(job);
        Ok(vec![effect])
    }

    /// Stops the running sweep; `None` if there is none.
    pub(in crate::app::session) fn stop_exploring(&mut self) -> Option<Vec<Effect>> {
        let job = self.lab.job.as_mut().filter(|j| j.running())?;
        job.state = Progress::Stopped;
        self.status = Status::plain("Search stopped");
        Some(vec![Effect::Stop])
    }

    pub(in crate::app::session) fn explored(&mut self, ticket: u64, outcome: Outcome) {
        let Some(job) = self.lab.job.as_mut().filter(|j| j.ticket == ticket && j.running()) else { return };
        let (reached, total) = (outcome.reached(), outcome.points.len());
        job.state = Progress::Done(outcome);
        let stale = if job.version == self.doc.version() { "" } else { ", for an earlier version of the brief" };
        self.status = match reached {
            0 => Status::problem(format!("None of {total} combinations reaches the goal{stale}")),
            n => Status::good(format!("{n} of {total} combinations reach the goal{stale}")),
        };
        if self.dialogs.is_empty() && self.screen == crate::app::session::Screen::Lab {
            self.dialogs.push(Dialog::Explored { cursor: 0 });
        }
    }

    /// Whether the brief has changed since the sweep started.
    pub fn explored_is_stale(&self) -> bool {
        self.lab.job.as_ref().is_some_and(|j| j.version != self.doc.version())
    }

    pub(super) fn open_explored(&mut self) {
        match &self.lab.job {
            Some(job) if matches!(job.state, Progress::Done(_)) => {
                self.dialogs.push(Dialog::Explored { cursor: 0 });
            }
            _ => self.ask_explore(false),
        }
    }

    /// The edits of a row of the finished sweep.
    pub fn explored_edits(&self, row: usize) -> Vec<Edit> {
        let Some(job) = &self.lab.job else { return Vec::new() };
        job.rows().get(row).map(|p| p.edits(&job.plan.axes)).unwrap_or_default()
    }

    /// Loads a row of the sweep as the trial values of the Lab.
    pub(in crate::app::session) fn explored_take(&mut self, row: usize) {
        let edits = self.explored_edits(row);
        self.dialogs.pop();
        if edits.is_empty() {
            self.status = Status::plain("This is the current design");
            return;
        }
        self.lab_take(&edits);
        self.status = Status::plain("Loaded as trial values. Press Enter to keep them, p to pin them.");
    }
}
