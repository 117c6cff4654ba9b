//! Searches for small edits, one and then two, after which the invariants hold and the flows still do their work.

mod candidates;

use std::collections::{BTreeSet, HashSet};
use std::sync::{Mutex, OnceLock, PoisonError};

use dsbench_flows::rewrites::Cost;
use dsbench_flows::{Ending, Options, Outcome, Program, Verdict, compile, good_endings, search};

use super::searches::{Depth, may_search, uncached};
use super::{Flows, Judged, story};
use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit, with_edits};
use crate::model::system::flows::Caveat;
use crate::model::system::{FieldRef, System};

const OFFERED: usize = 3;
/// The states of all tries together, so that every machine offers the same.
const BUDGET: usize = 300_000;
/// Compiling a design takes as long as this many states.
const STATES_PER_TRY: usize = 600;
const ENDING_STATES: usize = 2_000;
const BATCH: usize = 4;

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Repair {
    /// The flow whose steps the first action changes.
    flow: Option<String>,
    actions: String,
    /// Empty if it only ends the race that needs no fault.
    pub edits: Vec<Edit>,
    pub cost: Cost,
}

impl Repair {
    pub fn words(&self) -> String {
        match &self.flow {
            Some(flow) => format!("in {flow}, {}", self.actions),
            None => self.actions.clone(),
        }
    }
}

/// The violations that one repair must end.
#[derive(Debug, Clone, PartialEq)]
struct Goal {
    flows: Vec<usize>,
    /// Each way to fail that may stay, with the number of its invariant: it is waived, or in other flows.
    tolerated: Vec<(usize, FieldRef)>,
    /// Instead of all that: the invariant that must hold without faults.
    only_race: Option<usize>,
}

impl Goal {
    fn new(brief: &Brief, all: &Flows, violated: &Judged) -> Self {
        let is_related = |other: &Judged| other.flows.iter().any(|flow| violated.flows.contains(flow));
        let related = all.invariants.iter().filter(|other| is_related(other));
        let flows: BTreeSet<usize> = related.flat_map(|other| other.flows.iter().copied()).collect();
        let ways = all.invariants.iter().enumerate().flat_map(|(number, own)| {
            own.ways()
                .iter()
                .filter(move |way| !is_related(own) || own.waiver(way, brief).is_some())
                .map(move |way| (number, way.key))
        });
        Self { flows: flows.into_iter().collect_vec(), tolerated: ways.collect_vec(), only_race: None }
    }
}

/// The repairs of one design, as far as they were asked for.
#[derive(Debug, Default)]
pub(super) struct Known(Mutex<Vec<(FieldRef, Goal, Vec<Repair>)>>);

impl Flows {
    /// The least costly first; `None` if `proceed` ends the search.
    pub fn repairs(
        &self,
        brief: &Brief,
        violated: &Judged,
        proceed: &(dyn Fn() -> bool + Sync),
    ) -> Option<Vec<Repair>> {
        if violated.ways().iter().all(|way| violated.waiver(way, brief).is_some()) {
            return Some(Vec::new());
        }
        let (results, goal) = (self.results.as_ref()?, Goal::new(brief, self, violated));
        let known = || results.repairs.0.lock().unwrap_or_else(PoisonError::into_inner);
        // A whole repair serves all invariants of the same flows.
        let fits = |(at, own, found): &&(FieldRef, Goal, Vec<Repair>)| {
            *own == goal && (*at == violated.at || found.iter().any(|one| !one.edits.is_empty()))
        };
        if let Some((.., found)) = known().iter().find(fits) {
            return Some(found.clone());
        }
        let has_no_whole = known().iter().any(|(_, own, _)| *own == goal);
        let found = match proceed().then(|| self.part(brief, &goal, proceed))? {
            Some((brief, part)) => part.search_repairs(&brief, violated.at, has_no_whole, proceed),
            None => self.search_repairs(brief, violated.at, has_no_whole, proceed),
        }?;
        known().push((violated.at, goal, found.clone()));
        Some(found)
    }

    /// The brief without the flows and invariants that no edit for the goal can affect, if it has any.
    fn part(&self, brief: &Brief, goal: &Goal, proceed: &dyn Fn() -> bool) -> Option<(Brief, Self)> {
        let is_related = |own: &&Judged| own.flows.iter().any(|flow| goal.flows.contains(flow));
        let queues = self
            .invariants
            .iter()
            .filter(is_related)
            .flat_map(|own| &own.parts)
            .filter(|part| part.kind == "queue")
            .collect_vec();
        let (kept, others): (Vec<_>, Vec<_>) = self
            .invariants
            .iter()
            .partition(|own| is_related(own) || queues.iter().any(|queue| own.parts.contains(*queue)));
        let flows =
            brief.flow.keys().enumerate().filter(|(number, _)| kept.iter().all(|own| !own.flows.contains(number)));
        let paths = flows.map(|(_, id)| format!("flow.{id}")).chain(others.iter().map(|own| own.at.to_string()));
        let part = (!others.is_empty()).then(|| with_edits(brief, &paths.map(Edit::unset).collect_vec()))?.ok()?;
        let flows = uncached(&System::new(&part), proceed).filter(|own| own.mistake.is_none())?;
        Some((part, flows))
    }

    fn search_repairs(
        &self,
        brief: &Brief,
        at: FieldRef,
        has_no_whole: bool,
        proceed: &(dyn Fn() -> bool + Sync),
    ) -> Option<Vec<Repair>> {
        let (number, violated) = self.invariants.iter().enumerate().find(|(_, own)| own.at == at)?;
        let (program, before, goal) =
            (self.program()?, &self.results.as_ref()?.outcomes, Goal::new(brief, self, violated));
        let reaching = |goal: &Goal| {
            Search {
                brief,
                program,
                before,
                goal,
                left_out: left_out(&System::new(brief)),
                work: OnceLock::new(),
                proceed,
            }
            .run()
        };
        let whole = if has_no_whole { Vec::new() } else { reaching(&goal)? };
        let first = violated.ways().iter().find(|way| violated.waiver(way, brief).is_none())?;
        if !whole.is_empty() || !first.faults.is_empty() {
            return Some(whole);
        }
        let partial = reaching(&Goal { only_race: Some(number), ..goal })?;
        Some(partial.into_iter().take(1).map(|repair| Repair { edits: Vec::new(), ..repair }).collect_vec())
    }

    /// Empty while a key press waits and they are not known.
    pub fn repairs_in(&self, system: &System<'_>, violated: &Judged) -> Vec<Repair> {
        let may_search = may_search(system);
        self.repairs(system.written(), violated, &|| may_search).unwrap_or_default()
    }

    /// Searches the repairs of all violations, and tells whether they are known.
    pub fn find_repairs(&self, brief: &Brief, proceed: &(dyn Fn() -> bool + Sync)) -> bool {
        self.invariants.iter().all(|own| own.ways().is_empty() || self.repairs(brief, own, proceed).is_some())
    }
}

/// The behaviour of the steps that the search does not model.
fn left_out(system: &System<'_>) -> HashSet<Caveat> {
    system
        .uses()
        .iter()
        .flat_map(|step| system.caveats(step))
        .filter(|own| !matches!(own, Caveat::Unstated(_) | Caveat::Spelling(_) | Caveat::Assumption(_)))
        .collect()
}

struct Search<'a> {
    brief: &'a Brief,
    program: &'a Program,
    before: &'a [(usize, Outcome)],
    goal: &'a Goal,
    left_out: HashSet<Caveat>,
    /// The good endings of the unchanged flows.
    work: OnceLock<BTreeSet<Ending>>,
    proceed: &'a (dyn Fn() -> bool + Sync),
}

impl Search<'_> {
    fn run(&self) -> Option<Vec<Repair>> {
        let (singles, mut spent) = (candidates::single(self.brief, &self.goal.flows), 0);
        let mut found = self.working(singles.iter().cloned(), OFFERED, &mut spent);
        if found.is_empty() && self.goal.only_race.is_none() {
            found = self.working(candidates::pairs(self.brief, &self.goal.flows, &singles), 1, &mut spent);
        }
        (self.proceed)().then_some(found)
    }

    fn working(&self, mut candidates: impl Iterator<Item = Repair>, most: usize, spent: &mut usize) -> Vec<Repair> {
        let mut found = Vec::new();
        while found.len() < most && *spent < BUDGET && (self.proceed)() {
            let batch: Vec<Repair> = candidates.by_ref().take(BATCH).collect_vec();
            if batch.is_empty() {
                break;
            }
            let tried = crate::parallel::map(batch.len(), crate::parallel::cores(), |place| {
                let mut states = STATES_PER_TRY;
                (
                    self.compiled(&batch[place])
                        .is_some_and(|program| self.is_repaired(&program, batch[place].cost, &mut states)),
                    states,
                )
            });
            *spent += tried.iter().map(|(_, states)| states).sum::<usize>();
            found.extend(batch.into_iter().zip(tried).filter_map(|(repair, (works, _))| works.then_some(repair)));
        }
        found.truncate(most);
        found
    }

    fn compiled(&self, repair: &Repair) -> Option<Program> {
        let changed = with_edits(self.brief, &repair.edits).ok()?;
        let system = System::new(&changed);
        compile(&system.flow_design().filter(|_| left_out(&system).is_subset(&self.left_out))?).ok()
    }

    fn is_repaired(&self, program: &Program, cost: Cost, states: &mut usize) -> bool {
        let (violated, others): (Vec<_>, Vec<_>) =
            self.before.iter().partition(|(_, old)| matches!(old.verdict, Verdict::Violated(_)));
        // Most candidates fail in the small search without faults.
        let searches = violated
            .iter()
            .map(|own| (own, 0))
            .chain(violated.iter().chain(&others).map(|own| (own, Depth::CHECK.faults)));
        let mut searches = searches
            .filter(|((number, _), faults)| self.goal.only_race.is_none_or(|only| only == *number && *faults == 0));
        let holds = searches.all(|((number, old), faults)| {
            let stops_early = self.goal.tolerated.iter().all(|(own, _)| own != number);
            let options = Options { faults, stops_early, ..Depth::CHECK.options(1) };
            let new = search(program, *number, &options, &mut |_| (self.proceed)());
            *states += new.states;
            match &new.verdict {
                // A race that becomes a deadlock is not repaired, though a higher level works by failing requests.
                _ if old.deadlocks.is_empty() && !new.deadlocks.is_empty() && cost != Cost::Level => false,
                Verdict::Held => {
                    faults == 0 || new.gaps.iter().all(|gap| old.gaps.contains(gap) || !gap.can_hide_violation())
                }
                Verdict::Violated(ways) => {
                    new.is_complete
                        && ways
                            .iter()
                            .all(|way| self.goal.tolerated.contains(&(*number, story::key(program, way.cause))))
                }
                Verdict::Inconclusive(_) | Verdict::Mistake(_) => false,
            }
        });
        let endings =
            |program, states| good_endings(program, &self.goal.flows, &Options { states, ..Depth::CHECK.options(1) });
        holds
            && self
                .work
                .get_or_init(|| endings(self.program, ENDING_STATES))
                .is_subset(&endings(program, 10 * ENDING_STATES))
    }
}
