//! The charts of the Numbers screen: their list, the current one, and pictures from a worker.

use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::Arc;

use crate::app::session::action::Action;
use crate::app::session::lists::{self, List};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::update::PAGE;
use crate::app::session::{Screen, Session};
use crate::collect::CollectVec;
use crate::evaluation::numbers::charts::{Chart, Listed, Picture, listed};
use crate::model::system::{FieldRef, System};

/// The scroll limit of a table.
const MOST_LINES: usize = 400;

/// The name of the line that shows the suggested fix.
const FIXED: &str = "after the fix (f)";

/// The view of the numbers as charts.
#[derive(Debug, Default)]
pub struct Charts {
    /// Shown instead of the table of numbers.
    pub open: bool,
    /// The chart on screen, and a filter on their titles.
    pub list: List,
    /// Its values as a table.
    pub values: bool,
    /// First row of that table.
    pub top: usize,
    /// The charts of a state of the brief.
    listed: RefCell<Option<(u64, Arc<Listed>)>>,
    /// Slow charts from the worker, each with a key of its inputs.
    done: HashMap<ChartKey, (u64, Option<Picture>)>,
    /// Requests that the worker has not answered yet.
    asked: HashMap<ChartKey, u64>,
}

/// A chart, or a placeholder for it.
#[derive(Debug, Clone, PartialEq)]
pub enum Shown {
    Picture(Box<Picture>),
    /// It takes longer than a keystroke; a worker draws it.
    Drawing,
}

/// The id of a chart, and its entity.
type ChartKey = (&'static str, FieldRef);

impl Charts {
    pub(in crate::app::session) fn receive(
        &mut self,
        id: &'static str,
        at: FieldRef,
        key: u64,
        picture: Option<Picture>,
    ) {
        self.asked.remove(&(id, at));
        self.done.insert((id, at), (key, picture));
    }

    /// Only a table can have more rows than the screen.
    fn scroll(&mut self, by: isize) {
        if self.values {
            self.top = self.top.saturating_add_signed(by).min(MOST_LINES);
        }
    }
}

impl Session {
    /// The charts of the brief, cached for each state.
    pub fn charts_listed(&self) -> Arc<Listed> {
        let mut cached = self.charts.listed.borrow_mut();
        match &*cached {
            Some((state, listed)) if *state == self.state => Arc::clone(listed),
            _ => {
                let found = Arc::new(listed(&System::new(self.doc.brief())));
                *cached = Some((self.state, Arc::clone(&found)));
                found
            }
        }
    }

    /// The charts that match the filter.
    pub fn charts_shown(&self) -> Vec<(&'static Chart, FieldRef)> {
        let filter = &self.charts.list.filter;
        let found = self.charts_listed();
        let all = found.shown.iter().filter_map(|(id, at)| Some((Chart::named(id)?, *at)));
        all.filter(|(chart, at)| lists::matches(filter, &[&chart.title_of(at)])).collect_vec()
    }

    /// Draws a chart of the current brief; `None` if an input is missing.
    pub fn sheet(&self, chart: &'static Chart, at: &FieldRef) -> Option<Shown> {
        let system = if self.old { System::new(self.doc.brief()) } else { self.facts.system() };
        if !chart.slow {
            let mut picture = chart.draw(&system, at)?;
            self.add_fix(chart, &mut picture);
            return Some(Shown::Picture(Box::new(picture)));
        }
        let key = chart.key(&system, at)?;
        match self.charts.done.get(&(chart.id, *at)) {
            Some((known, picture)) if *known == key => picture.clone().map(|p| Shown::Picture(Box::new(p))),
            _ => Some(Shown::Drawing),
        }
    }

    /// Adds the line after the overview's fix. Skipped for a large brief, where it takes longer than a frame.
    fn add_fix(&self, chart: &Chart, picture: &mut Picture) {
        if !self.facts.is_small() {
            return;
        }
        let Some(fix) = self.facts.overview().first.as_ref().and_then(|f| f.fix.as_ref()) else { return };
        if let Ok(fixed) = crate::model::brief::with_edits(self.doc.brief(), &fix.edits)
            && let Some(mut then) = chart.draw(&System::new(&fixed), &picture.at)
        {
            // The last line of retries is the one with all budgets; another would compare unlike with unlike.
            if let (crate::evaluation::numbers::charts::Drawn::Lines(lines), "amplification") =
                (&mut then.drawn, chart.id)
            {
                lines.drain(..lines.len().saturating_sub(1));
            }
            picture.compare(&then, FIXED);
        }
    }

    /// Shows the chart of the highlighted number or of the question on screen, else the first one.
    pub(in crate::app::session) fn open_charts(&mut self) -> Vec<Effect> {
        let wanted = match self.screen {
            Screen::Numbers => self.numbers_shown().get(self.numbers.cursor).map(|f| (f.id, f.at)),
            _ => self.chart_beside().map(|(chart, picture)| (chart.number, picture.at)),
        };
        self.charts.list = List::default();
        let shown = self.charts_shown();
        if shown.is_empty() {
            self.status = Status::plain("No chart: no number changes within its range");
            return Vec::new();
        }
        let place = wanted.and_then(|(id, at)| shown.iter().position(|(chart, of)| chart.number == id && *of == at));
        self.go(Screen::Numbers);
        (self.charts.open, self.charts.values, self.charts.top) = (true, false, 0);
        self.charts.list.cursor = place.unwrap_or(0);
        self.draw_slow()
    }

    /// Handles a key while charts are shown; `None` if it has no special meaning there.
    pub(in crate::app::session) fn charts_on(&mut self, action: Action) -> Option<Vec<Effect>> {
        match action {
            Action::Charts => self.charts.open = false,
            Action::Close if self.charts.list.filter.is_empty() => self.charts.open = false,
            Action::Forward => return Some(self.charts_turn(true)),
            Action::Back => return Some(self.charts_turn(false)),
            Action::Table => (self.charts.values, self.charts.top) = (!self.charts.values, 0),
            Action::Up => self.charts.scroll(-1),
            Action::Down => self.charts.scroll(1),
            Action::PageUp => self.charts.scroll(-PAGE),
            Action::PageDown => self.charts.scroll(PAGE),
            Action::First => self.charts.scroll(isize::MIN / 2),
            Action::Last => self.charts.scroll(isize::MAX / 2),
            Action::Apply => {
                let effects = self.fix_first();
                if self.dialogs.is_empty() {
                    self.screen = Screen::Numbers;
                    self.charts.open = true;
                }
                return Some(effects);
            }
            Action::Influence => return Some(self.chart_influence()),
            _ => return None,
        }
        Some(Vec::new())
    }

    /// The inputs with the largest effect on the number behind the chart.
    fn chart_influence(&mut self) -> Vec<Effect> {
        let Some((chart, at)) = self.chart_on_screen() else { return Vec::new() };
        // The number behind the chart of an objective is about its workload.
        let workload = self.doc.brief().get(&format!("{at}.workload"));
        let about = workload.and_then(|w| w.as_str().map(|id| format!("workload.{id}"))).unwrap_or_default();
        let of = |f: &&crate::evaluation::numbers::Figure| f.id == chart.number && (f.at == at || f.at.reads(&about));
        let figure = self.facts.figures.iter().filter(of).max_by_key(|f| f.target.is_some()).cloned();
        figure.map_or_else(Vec::new, |figure| self.ask_influence(figure))
    }

    pub fn chart_on_screen(&self) -> Option<(&'static Chart, FieldRef)> {
        let shown = self.charts_shown();
        shown.get(self.charts.list.cursor.min(shown.len().saturating_sub(1))).copied()
    }

    /// Requests the current chart from a worker, if it is slow and outdated.
    fn draw_slow(&mut self) -> Vec<Effect> {
        let Some((chart, at)) = self.chart_on_screen().filter(|(c, _)| c.slow) else { return Vec::new() };
        let Some(key) = chart.key(&System::new(self.doc.brief()), &at) else { return Vec::new() };
        let name = (chart.id, at);
        let known = self.charts.done.get(&name).is_some_and(|(k, _)| *k == key);
        if known || self.charts.asked.get(&name) == Some(&key) {
            return Vec::new();
        }
        self.charts.asked.insert(name, key);
        vec![Effect::Draw { brief: Box::new(self.doc.brief().clone()), chart: chart.id, at, key }]
    }

    /// Moves to the next or previous chart.
    fn charts_turn(&mut self, forward: bool) -> Vec<Effect> {
        let total = self.charts_shown().len();
        let at = self.charts.list.cursor.min(total.saturating_sub(1));
        let to = lists::moved(at, if forward { 1 } else { -1 }, total);
        if to == at {
            self.status = Status::plain(if forward { "This is the last chart" } else { "This is the first chart" });
        }
        (self.charts.list.cursor, self.charts.top) = (to, 0);
        self.draw_slow()
    }

    /// False: each card has its own pictures.
    #[doc(hidden)]
    pub fn has_chart(&self) -> bool {
        false
    }

    #[doc(hidden)]
    pub fn chart_beside(&self) -> Option<(&'static Chart, Picture)> {
        None
    }
}
