//! One brief, several states. The file states today's system and what each phase changes; all other code sees the
//! ordinary brief of one state, which remembers its file.

mod alterations;
mod filing;
mod halfway;
mod movers;
mod projection;
mod rows;
mod validity;

pub(crate) use alterations::{Alteration, Timeline, entity_of};
pub(super) use filing::apply;
pub(crate) use halfway::{Halfway, members};
pub(crate) use projection::Orphan;
pub(crate) use rows::{Row, RowKind};
pub(super) use validity::broken;

use std::any::Any;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, OnceLock};

use super::reader::did_you_mean;
use super::{Brief, Id};
use crate::collect::CollectVec;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Stage {
    Today,
    /// Once that phase is complete.
    After(Id),
    #[default]
    Target,
}

/// The origin of a state; none for one that only serves a calculation, and takes edits as they are.
#[derive(Debug, Clone, PartialEq)]
pub struct Staged(Option<Origin>);

impl Staged {
    const DETACHED: Self = Self(None);
}

#[derive(Clone)]
struct Origin {
    file: Arc<File>,
    stage: Stage,
}

struct File {
    brief: Brief,
    /// The verdict on all its states, whose type this layer cannot name.
    verdict: OnceLock<Box<dyn Any + Send + Sync + RefUnwindSafe>>,
}

impl RefUnwindSafe for File {}

impl PartialEq for Origin {
    fn eq(&self, other: &Self) -> bool {
        self.stage == other.stage && self.file.brief == other.file.brief
    }
}

impl std::fmt::Debug for Origin {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.stage.fmt(f)
    }
}

#[derive(Debug, thiserror::Error)]
#[error("the brief has no state \"{name}\"; {help}")]
pub(crate) struct UnknownStage {
    name: String,
    help: String,
}

impl Brief {
    fn origin(&self) -> Option<&Origin> {
        self.staged.as_ref()?.0.as_ref()
    }

    /// A copy of this state alone.
    pub(crate) fn detached(&self) -> Self {
        Self { staged: self.staged.as_ref().map(|_| Staged::DETACHED), ..self.clone() }
    }

    /// Whether it is a state of a change.
    pub(crate) fn is_of_change(&self) -> bool {
        self.staged.is_some()
    }

    /// With the values of today and the parts of all times.
    pub fn as_filed(&self) -> &Self {
        self.origin().map_or(self, |staged| &staged.file.brief)
    }

    /// `None` for a brief that changes nothing.
    pub(crate) fn stage(&self) -> Option<Stage> {
        self.origin().map(|staged| staged.stage)
    }

    /// A brief that changes nothing is the same at every stage.
    pub(crate) fn at(self, stage: Stage) -> Self {
        let file = match self.origin() {
            Some(staged) if staged.stage != stage => Arc::clone(&staged.file),
            None if self.staged.is_none() && alterations::is_change(&self) => {
                Arc::new(File { brief: self, verdict: OnceLock::new() })
            }
            _ => return self,
        };
        let timeline = Timeline::new(&file.brief);
        let stage = Some(stage).filter(|stage| timeline.stages().contains(stage)).unwrap_or_default();
        let (state, _) = timeline.state(&timeline.done_at(stage));
        Self { staged: Some(Staged(Some(Origin { file, stage }))), ..state }
    }

    /// The states before the target of a change, the latest first. Any other brief has none.
    pub(crate) fn earlier_states(&self) -> impl Iterator<Item = Self> {
        let stages = if self.stage() == Some(Stage::Target) { Timeline::new(self).stages() } else { Vec::new() };
        stages.into_iter().rev().skip(1).map(|stage| self.clone().at(stage))
    }

    /// For `today`, `target` or the name of a phase.
    pub(crate) fn at_named(self, name: Option<&str>) -> Result<Self, UnknownStage> {
        let Some(name) = name else { return Ok(self) };
        let phases = self.phase.keys().map(|id| (id.text(), Stage::After(*id)));
        let all = [("today", Stage::Today)].into_iter().chain(phases).chain([("target", Stage::Target)]).collect_vec();
        let names = || all.iter().map(|(name, _)| *name);
        let help =
            || did_you_mean(name, names()).unwrap_or_else(|| format!("use {}", crate::text::join(names(), "or")));
        let (_, stage) = all
            .iter()
            .find(|(own, _)| *own == name)
            .ok_or_else(|| UnknownStage { name: name.to_owned(), help: help() })?;
        Ok(self.at(*stage))
    }

    /// A result that all states of one file share. `make` can decline to calculate it.
    pub(crate) fn shared_verdict<T: Any + Send + Sync + RefUnwindSafe>(
        &self,
        make: impl FnOnce() -> Option<T>,
    ) -> Option<&T> {
        let cell = &self.origin()?.file.verdict;
        let known = match cell.get() {
            Some(known) => known,
            None => make().map(|new| cell.get_or_init(|| Box::new(new)))?,
        };
        (&**known as &dyn Any).downcast_ref()
    }
}
