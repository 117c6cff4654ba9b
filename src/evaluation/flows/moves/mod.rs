//! A move of data: whether it is complete, ends in time, and has a way back.

mod model;
mod times;

pub(crate) use times::Times;

use crate::text::{Phrase, phrase};
use std::sync::Arc;

use super::Story;
use crate::model::brief::states::Timeline;
use crate::model::brief::{Consistency, Id, Level, PhaseKind};
use crate::model::system::{FieldRef, Provenance, System};
use model::{Claim, Method};

use crate::collect::CollectVec;

/// The result for one promise of a move.
#[derive(Debug, Clone)]
pub(crate) enum Shown {
    /// It holds, unless an input decides that is not stated.
    Holds(Phrase, Provenance),
    Fails(Box<Failure>),
    /// The phases are not enough to tell.
    Gap(Phrase),
}

#[derive(Debug, Clone)]
pub(crate) struct Failure {
    pub text: Phrase,
    pub phase: Id,
    pub inputs: Provenance,
    pub repair: Phrase,
    pub story: Option<Arc<Story>>,
}

#[derive(Debug, Clone)]
pub(crate) struct Move {
    pub at: FieldRef,
    /// The source and the target in words.
    pub names: [Phrase; 2],
    pub complete: Shown,
    pub in_time: Shown,
    /// The first phase whose rollback loses data.
    pub no_return: Option<Failure>,
    pub times: Times,
    pub switches_writes: bool,
}

/// A move with its phases, and the system at both ends.
struct Subject<'a> {
    timeline: &'a Timeline<'a>,
    today: &'a System<'a>,
    target: &'a System<'a>,
    id: Id,
    ends: (Id, Id),
    names: [Phrase; 2],
    /// With the removal of the source as a cleanup.
    steps: Vec<(usize, PhaseKind)>,
}

impl Move {
    pub fn judged(timeline: &Timeline<'_>, id: Id, today: &System<'_>, target: &System<'_>) -> Self {
        let (at, mut steps) = (FieldRef::entity("move", &id), timeline.steps_of(id));
        let names = timeline.names_of(id);
        let Some(ends) = timeline.ends_of(id).filter(|_| !steps.is_empty()) else {
            let gap = Shown::Gap(if steps.is_empty() {
                phrase!("no phase moves its data; dsbench plan --rollout proposes some")
            } else {
                phrase!("state {at}.from and {at}.to")
            });
            return Self {
                at,
                names,
                complete: gap.clone(),
                in_time: gap,
                no_return: None,
                times: Times::default(),
                switches_writes: false,
            };
        };
        if let Some(end) = timeline.end_of_source(id) {
            steps.retain(|(_, kind)| *kind != PhaseKind::Cleanup);
            steps.insert(steps.partition_point(|(place, _)| *place < end), (end, PhaseKind::Cleanup));
        }
        let subject = Subject { timeline, today, target, id, ends, names: names.clone(), steps };
        let (times, in_time) = subject.times();
        Self {
            at,
            names,
            complete: subject.complete(),
            in_time,
            no_return: subject.no_return(),
            times,
            switches_writes: subject.first(PhaseKind::SwitchWrites).is_some(),
        }
    }
}

impl Subject<'_> {
    fn first(&self, kind: PhaseKind) -> Option<usize> {
        self.steps.iter().find(|(_, own)| *own == kind).map(|(place, _)| *place)
    }

    fn failure(&self, place: usize, text: Phrase, repair: impl Into<Phrase>) -> Failure {
        Failure {
            text,
            phase: self.timeline.phases[place],
            inputs: Provenance::new(),
            repair: repair.into(),
            story: None,
        }
    }

    fn method(&self) -> Method {
        let own = self.timeline.file.r#move.get(&self.id).cloned().unwrap_or_default();
        let [versions, tombstones, repair] = [own.versions, own.tombstones, own.repair].map(|flag| flag == Some(true));
        Method { kinds: self.steps.iter().map(|(_, kind)| *kind).collect_vec(), versions, tombstones, repair }
    }

    /// The counterexample, and the place of the phase in which its harm begins.
    fn searched(&self, claim: Claim, end: &str) -> Result<Option<(usize, Arc<Story>)>, String> {
        let phases: Vec<Id> = self.steps.iter().map(|(place, _)| self.timeline.phases[*place]).collect_vec();
        let found = model::search(&self.method(), claim)?;
        Ok(found
            .map(|run| (self.steps[run.harm.min(phases.len() - 1)].0, Arc::new(run.story(&self.names, &phases, end)))))
    }

    fn out_of_order(&self) -> Option<Failure> {
        let [from, to] = &self.names;
        let added = self
            .timeline
            .file
            .dataset
            .get(&self.ends.1)?
            .added
            .as_ref()
            .and_then(|phase| self.timeline.place(phase.id));
        if let Some((place, _)) = self.steps.iter().find(|(place, kind)| {
            Some(*place) < added && !matches!(kind, PhaseKind::Replicate | PhaseKind::PauseWrites)
        }) {
            return Some(self.failure(
                *place,
                phrase!("{to} does not exist yet"),
                phrase!("add {to} in an earlier phase"),
            ));
        }
        let end = self.first(PhaseKind::Cleanup)?;
        let uses = [(PhaseKind::SwitchWrites, "writes"), (PhaseKind::SwitchReads, "reads")];
        let (kind, what) = uses.into_iter().find(|(kind, _)| self.first(*kind).is_none_or(|place| place >= end))?;
        Some(self.failure(
            end,
            phrase!("{from} goes away while it still serves {what}"),
            phrase!("switch the {what} to {to} first (a phase `{}`)", kind.word()),
        ))
    }

    /// Whether reads must see the latest write, or the field that would tell.
    fn needs_fresh_reads(&self) -> Result<bool, FieldRef> {
        let datasets = [self.today.dataset(&self.ends.0), self.target.dataset(&self.ends.1)];
        let reads = datasets
            .iter()
            .flatten()
            .flat_map(crate::model::system::facts::DatasetView::operations)
            .filter(|own| !own.writes())
            .collect_vec();
        let stated = reads.iter().filter_map(|read| read.stated().consistency().as_ref());
        let unstated = || {
            reads.last().map_or(FieldRef::entity("dataset", &self.ends.0).field("operation"), |read| {
                read.at.field("consistency")
            })
        };
        stated.map(|own| !own.is(Level::Eventual) && !matches!(own, Consistency::Bounded(_))).max().ok_or_else(unstated)
    }

    /// The flaw of a method that has a counterexample, with its repair.
    fn flaw(&self) -> (&'static str, &'static str) {
        use PhaseKind::{Backfill, CatchUp, DualWrite, PauseWrites, Replicate, SwitchReads, SwitchWrites};
        let method = self.method();
        let place = |kind| self.first(kind).unwrap_or(usize::MAX);
        let (switch, is_dual) = (place(SwitchReads).min(place(SwitchWrites)), self.first(DualWrite).is_some());
        let is_drained =
            self.steps.iter().any(|&(own, kind)| kind == CatchUp && own > place(PauseWrites) && own < switch);
        let last_copy = self.steps.iter().rfind(|(_, kind)| *kind == Backfill).map_or(usize::MAX, |(own, _)| *own);
        let flaws = [
            (
                place(Backfill) > switch,
                "the existing rows are not copied before the switch",
                "put a backfill before the switch, while changes are replicated or writes pause",
            ),
            (
                place(Replicate).min(place(DualWrite)).min(place(PauseWrites)) > last_copy,
                "nothing carries a change that follows the copy of its row",
                "start to replicate before the backfill",
            ),
            (
                is_dual && !method.versions,
                "the copy or a slower write can overwrite a newer value",
                "replicate from the log of the source, or make dual writes safe with versions, tombstones and a repair",
            ),
            (
                is_dual && !method.tombstones,
                "a deleted row can come back",
                "keep tombstones in both stores, and copy them too",
            ),
            (
                is_dual && !method.repair,
                "a second write that fails is not repeated",
                "repair it before the client gets its answer",
            ),
            (
                !is_dual && !is_drained && self.first(Replicate).is_some(),
                "the log is not applied to its end before the switch",
                "pause the writes, catch up, and only then switch",
            ),
        ];
        let otherwise =
            ("reads and writes go to different stores", "switch the reads, and then the writes, within the pause");
        flaws.into_iter().find(|(applies, ..)| *applies).map_or(otherwise, |(_, flaw, repair)| (flaw, repair))
    }

    /// A phase that leads requests to the target before the move switches to it.
    fn early_switch(&self) -> Option<Failure> {
        let [from, to] = &self.names;
        let switch =
            [PhaseKind::SwitchReads, PhaseKind::SwitchWrites].into_iter().filter_map(|kind| self.first(kind)).min();
        let is_early = |place: usize| {
            switch.map_or_else(
                || self.first(PhaseKind::Backfill).is_none_or(|copy| place <= copy),
                |switch| place < switch,
            )
        };
        let (place, one) = self.timeline.switches_of(self.id).into_iter().find(|(place, _)| is_early(*place))?;
        let entity = one.entity();
        let who = entity.strip_prefix("service.").unwrap_or(&entity);
        let text = phrase!("{who} uses {to} before that has the data of {from}, and its writes never reach {from}");
        Some(self.failure(*place, text, phrase!("switch {who} together with the writes (the phase `switch_writes`)")))
    }

    fn complete(&self) -> Shown {
        if let Some(failure) = self.out_of_order().or_else(|| self.early_switch()) {
            return Shown::Fails(Box::new(failure));
        }
        let (to, fresh) = (&self.names[1], self.needs_fresh_reads());
        let claims = [
            (Claim::Converges, phrase!("{to} can lose a write from this phase")),
            (Claim::FreshReads, phrase!("a read can miss an acknowledged write")),
        ];
        for (claim, harm) in claims.into_iter().take(if fresh == Ok(false) { 1 } else { 2 }) {
            let (place, story) = match self.searched(claim, "then a read misses the last acknowledged write") {
                Ok(Some(found)) => found,
                Ok(None) => continue,
                Err(why) => return Shown::Gap(why.into()),
            };
            let (flaw, repair) = self.flaw();
            let mut failure =
                Failure { story: Some(story), ..self.failure(place, phrase!("{harm}, because {flaw}"), repair) };
            if let (Claim::FreshReads, Err(field)) = (claim, fresh) {
                failure.inputs.wait_for(field);
            }
            return Shown::Fails(Box::new(failure));
        }
        match [PhaseKind::SwitchReads, PhaseKind::SwitchWrites].into_iter().find(|kind| self.first(*kind).is_none()) {
            Some(kind) => Shown::Gap(phrase!("no phase has the kind {}", kind.word())),
            None => Shown::Holds(
                phrase!("a model check finds no lost write in these phases, if the move ends in time"),
                Provenance::new(),
            ),
        }
    }

    fn no_return(&self) -> Option<Failure> {
        let [from, to] = &self.names;
        let lost = self.first(PhaseKind::SwitchWrites).and_then(|place| {
            let (_, story) =
                self.searched(Claim::WayBack, &phrase!("then a rollback to {from} loses that write")).ok()??;
            let (text, repair) = if self.first(PhaseKind::ReplicateBack).is_some_and(|back| back < place) {
                (
                    phrase!("both stores take writes, and an older one of {to} can overwrite a newer one in {from}"),
                    phrase!("pause the writes for the switch"),
                )
            } else {
                (
                    phrase!("new writes reach only {to}, and a rollback to {from} loses them"),
                    phrase!("replicate from {to} back to {from} before the writes switch (a phase `replicate_back`)"),
                )
            };
            Some(Failure { story: Some(story), ..self.failure(place, text, repair) })
        });
        lost.or_else(|| {
            Some(self.failure(
                self.first(PhaseKind::Cleanup)?,
                phrase!("{from} is gone"),
                phrase!("keep {from} for longer"),
            ))
        })
    }
}
