//! The Guide screen: one question at a time, with a preview of the highlighted answer.

pub mod ask;
mod field_prompts;
mod input;
pub mod prefetch;
mod text_field;

use std::collections::{BTreeMap, BTreeSet};

use super::Screen;
use super::view_model::{Reply, State, Step, Stop};
use ask::Asking;
use prefetch::PreviewCache;

/// The path from the first answers to a review.
const REQUIRED: &str = "required";

/// The state of the Guide screen.
#[derive(Debug, Clone, Default)]
pub struct Guide {
    /// The name of the path that is walked (`quick`, `full`, a trigger).
    pub path: String,
    pub steps: Vec<Stop>,
    /// Index of the question on screen; past the last one the path is done.
    pub at: usize,
    /// The topics that a review waits for, on the path to it and at the end of another.
    pub(crate) topics_left: Option<String>,
    /// That question in full.
    pub(super) now: Option<Step>,
    /// Index of the highlighted option; past the last option it is Other.
    pub cursor: usize,
    /// The ticked options of a multi-select.
    pub ticks: Vec<bool>,
    /// The effect of the highlighted answer, or why it is invalid.
    pub preview: Option<prefetch::Preview>,
    /// Whether the preview is outdated.
    pub(super) preview_due: bool,
    /// Whether the questions are outdated, because the brief changed while no screen showed them.
    pub(super) steps_due: bool,
    /// Prefetched previews of the answers.
    pub(super) previews: PreviewCache,
    /// The answer on screen, while a worker calculates its preview.
    pub awaited: Option<Reply>,
    /// The labels and the values entered so far for an answer that asks for several.
    pub(super) pending: Option<PendingAnswer>,
    pub(super) asking: Asking,
    /// Text that was typed and not accepted, by question.
    pub drafts: BTreeMap<String, String>,
    /// Skip questions that have an answer.
    pub(super) open_only: bool,
    /// The question whose text field was closed in favour of its list.
    pub(super) closed_text_field: String,
    /// The questions that were on screen.
    pub(super) visited: BTreeSet<String>,
    /// The last answered question, while its results are pending: they can change which question comes next.
    pub(super) answered: Option<String>,
    /// The position in the path, while field prompts interrupt it.
    pub aside: Option<usize>,
    /// The screen to return to after the field prompts.
    pub(super) return_to: Screen,
}

/// An answer whose values are still being asked for.
#[derive(Debug, Clone, Default)]
pub(super) struct PendingAnswer {
    pub(super) labels: Vec<String>,
    /// Path and text of the values entered so far.
    pub(super) entries: Vec<(String, String)>,
    pub(super) preset: bool,
}

impl PendingAnswer {
    pub(super) fn reply(self) -> Reply {
        Reply::Labels { labels: self.labels, entries: self.entries, preset: self.preset }
    }
}

impl Guide {
    pub fn step(&self) -> Option<&Step> {
        self.now.as_ref()
    }

    /// Whether the highlight is on Other.
    pub fn on_other(&self) -> bool {
        self.step().is_some_and(|s| self.cursor >= s.options.len())
    }

    /// The number of answered or skipped questions, and the total.
    pub fn progress(&self) -> (usize, usize) {
        let counted = || self.steps.iter().filter(|s| !s.follow_up);
        (counted().filter(|s| s.state != State::Open).count(), counted().count())
    }

    /// The first open question from there on; the end of the path when there is none.
    pub(super) fn open_from(&self, from: usize) -> usize {
        let open = self.steps.iter().skip(from).position(|s| s.state == State::Open);
        open.map_or(self.steps.len(), |i| from + i)
    }

    /// The groups of the path in order, with how many of their questions are open.
    pub fn groups(&self) -> Vec<(&'static str, usize)> {
        let mut out: Vec<(&'static str, usize)> = Vec::new();
        for step in &self.steps {
            let open = usize::from(step.state == State::Open);
            match out.iter_mut().find(|(name, _)| *name == step.group) {
                Some((_, n)) => *n += open,
                None => out.push((step.group, open)),
            }
        }
        out
    }

    /// The number of choices at the end of the path.
    fn ends(&self) -> usize {
        END.len() + usize::from(self.topics_left.is_some())
    }

    /// Highlights the current answer (Other if no option matches), else the recommendation.
    fn highlight(&mut self) {
        let Some(step) = &self.now else {
            (self.cursor, self.ticks) = (0, Vec::new());
            return;
        };
        let answered = !step.words.is_empty() || step.options.iter().any(|o| o.chosen);
        let pick = |o: &super::view_model::Opt| if answered { o.chosen } else { o.recommended };
        self.ticks = step.options.iter().map(pick).collect();
        let none = if answered { step.options.len() } else { 0 };
        self.cursor = step.options.iter().position(pick).unwrap_or(none);
    }

    /// Whether a reply equals the current answer.
    pub(super) fn keeps(&self, reply: &Reply) -> bool {
        let Some(step) = self.step().filter(|s| s.state != State::Open) else { return false };
        match reply {
            Reply::Labels { labels, entries, .. } => {
                let chosen = step.options.iter().filter(|o| o.chosen);
                let wanted = chosen.clone().flat_map(|o| &o.entries).map(|w| w.suggested.as_str());
                !labels.is_empty()
                    && chosen.map(|o| &o.label).eq(labels)
                    && wanted.eq(entries.iter().map(|(_, text)| text.as_str()))
            }
            Reply::Other(text) => !step.words.is_empty() && *text == step.words,
            Reply::Unsure | Reply::Skip { .. } => false,
        }
    }

    /// The ticks with one toggled; an exclusive option clears the others, and any other clears the exclusive ones.
    fn toggled(&self, index: usize) -> Vec<bool> {
        let Some(step) = self.step() else { return Vec::new() };
        let mut ticks = self.ticks.clone();
        let on = !ticks.get(index).copied().unwrap_or(false);
        if let Some(tick) = ticks.get_mut(index) {
            *tick = on;
        }
        if on {
            let alone = step.options[index].exclusive;
            for (i, tick) in ticks.iter_mut().enumerate() {
                if i != index && (alone || step.options[i].exclusive) {
                    *tick = false;
                }
            }
        }
        ticks
    }

    fn labels(&self, ticks: &[bool], cursor: usize) -> Vec<String> {
        let Some(step) = self.step() else { return Vec::new() };
        let ticked = |i: usize| ticks.get(i).copied().unwrap_or(false);
        if step.multi {
            step.options.iter().enumerate().filter(|(i, _)| ticked(*i)).map(|(_, o)| o.label.clone()).collect()
        } else {
            step.options.get(cursor).map(|o| o.label.clone()).into_iter().collect()
        }
    }

    /// Whether these labels are exactly the recommended ones.
    fn preset(&self, labels: &[String]) -> bool {
        self.step().is_some_and(|step| {
            let want: BTreeSet<&str> =
                step.options.iter().filter(|o| o.recommended).map(|o| o.label.as_str()).collect();
            !want.is_empty() && want == labels.iter().map(String::as_str).collect()
        })
    }

    /// The highlighted answer, with suggested values where it needs some.
    fn highlighted(&self) -> Option<Reply> {
        self.reply_at(self.cursor)
    }

    /// The answer with the highlight at `cursor`.
    pub(super) fn reply_at(&self, cursor: usize) -> Option<Reply> {
        let step = self.step()?;
        if cursor >= step.options.len() {
            let draft = self.drafts.get(&step.key).map_or("", |d| d.trim());
            let words = if draft.is_empty() { step.words.as_str() } else { draft };
            return (!words.is_empty()).then(|| Reply::Other(words.to_owned()));
        }
        let mut ticks = if step.multi { self.toggled(cursor) } else { Vec::new() };
        // An empty selection is no answer, so preview the ticks that Enter would accept.
        if step.multi && !ticks.contains(&true) {
            ticks.clone_from(&self.ticks);
        }
        let labels = self.labels(&ticks, cursor);
        let entries = self.required_values(&labels).into_iter().map(|w| (w.path, w.suggested)).collect();
        Some(Reply::Labels { preset: self.preset(&labels), labels, entries })
    }

    fn required_values(&self, labels: &[String]) -> Vec<super::view_model::Wanted> {
        let Some(step) = self.step() else { return Vec::new() };
        step.options.iter().filter(|o| labels.contains(&o.label)).flat_map(|o| o.entries.clone()).collect()
    }
}

/// The choices at the end of the path.
pub const END: [(&str, &str); 3] = [
    ("Export the brief", "Write the Markdown document to docs/."),
    ("Review the findings", "Problems, open points and missing answers."),
    ("Continue with the full path", "All remaining questions, by topic."),
];
