//! Runs the searches: the bounded one of every verdict, which is cached, and the deep one of `verify`.

use std::sync::{Arc, Mutex, PoisonError};

use dsbench_flows::{Design, Error, Options, Outcome, Program, Reductions, Verdict, compile, search_all};

use super::Flows;
use crate::collect::CollectVec;
use crate::model::system::resolved::Simulates;
use crate::model::system::{FieldRef, System};

/// The limits of a search.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Depth {
    pub faults: u8,
    pub states: usize,
    pub megabytes: usize,
}

impl Depth {
    /// Memory is estimated from counts, so every machine agrees.
    pub const CHECK: Self = Self { faults: 1, states: 100_000, megabytes: 256 };
    pub const VERIFY: Self = Self { faults: 1, states: dsbench_core::model_check::models::CAP, megabytes: 2048 };
    pub const MOST_FAULTS: u8 = 10;

    pub(super) fn options(self, threads: usize) -> Options {
        Options {
            faults: self.faults,
            states: self.states,
            bytes: self.megabytes << 20,
            threads,
            reductions: Reductions::ALL,
            stops_early: false,
        }
    }
}

#[derive(Debug)]
pub(super) struct Results {
    pub program: Result<Program, Error>,
    /// By the number of their invariant.
    pub outcomes: Vec<(usize, Outcome)>,
    pub faults: u8,
    pub repairs: super::repairs::Known,
}

impl Results {
    fn new(
        design: &Design,
        wanted: impl Iterator<Item = usize>,
        options: &Options,
        proceed: &mut dyn FnMut(usize) -> bool,
    ) -> Self {
        let program = compile(design);
        let wanted: Vec<usize> = wanted.collect_vec();
        let outcomes =
            program.as_ref().map(|program| search_all(program, &wanted, options, proceed)).unwrap_or_default();
        Self { program, outcomes, faults: options.faults, repairs: super::repairs::Known::default() }
    }

    pub fn error(&self) -> Option<&Error> {
        let mut verdicts = self.outcomes.iter().map(|(_, outcome)| &outcome.verdict);
        self.program
            .as_ref()
            .err()
            .or_else(|| verdicts.find_map(|own| if let Verdict::Mistake(error) = own { Some(error) } else { None }))
    }
}

const CACHED: usize = 64;

/// Most edits leave the design as it is. The one that was used last comes last.
static CACHE: Mutex<Vec<(Design, Arc<Results>)>> = Mutex::new(Vec::new());

fn cached(design: &Design) -> Option<Arc<Results>> {
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let place = cache.iter().rposition(|(known, _)| known == design)?;
    cache[place..].rotate_left(1);
    cache.last().map(|(_, results)| Arc::clone(results))
}

fn searched(design: &Design, threads: usize, proceed: &dyn Fn() -> bool) -> Option<Arc<Results>> {
    let results = Results::new(design, 0..design.invariants.len(), &Depth::CHECK.options(threads), &mut |_| proceed());
    let results = proceed().then(|| Arc::new(results))?;
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    // Another thread can have finished first, and its results can have repairs.
    if let Some((_, known)) = cache.iter().find(|(known, _)| known == design) {
        return Some(Arc::clone(known));
    }
    if cache.len() == CACHED {
        cache.remove(0);
    }
    cache.push((design.clone(), Arc::clone(&results)));
    Some(results)
}

/// The search of a brief that is only a step on the way to a fix, and not worth a place in the cache.
pub(super) fn uncached(system: &System<'_>, proceed: &dyn Fn() -> bool) -> Option<Flows> {
    let design = system.flow_design()?;
    let results = Results::new(&design, 0..design.invariants.len(), &Depth::CHECK.options(1), &mut |_| proceed());
    Some(Flows::new(system, &design, Some(Arc::new(results))))
}

/// False while a key press waits.
pub(super) fn may_search(system: &System<'_>) -> bool {
    !system.defers_searches && system.simulates != Simulates::IfCached
}

/// The search that is part of every verdict.
pub(crate) fn bounded<'a>(system: &'a System<'_>) -> &'a Arc<Flows> {
    system.searches.flows.get_or_init(|| Arc::new(bounded_while(system, &|| may_search(system))))
}

/// The same search, which stays pending once `proceed` is false.
pub(crate) fn bounded_while(system: &System<'_>, proceed: &dyn Fn() -> bool) -> Flows {
    let Some(design) = system.flow_design() else { return Flows::default() };
    let threads = if system.alone { 1 } else { crate::parallel::cores() };
    Flows::new(system, &design, cached(&design).or_else(|| proceed().then(|| searched(&design, threads, proceed))?))
}

/// Searches the invariants that are wanted. `proceed` gets the states of the current one, and can end the search.
pub(crate) fn deep(
    system: &System<'_>,
    depth: Depth,
    is_wanted: &dyn Fn(&FieldRef) -> bool,
    proceed: &mut dyn FnMut(usize) -> bool,
) -> Flows {
    let Some(design) = system.flow_design() else { return Flows::default() };
    let wanted = system.invariant_texts().enumerate().filter(|(_, (at, _))| is_wanted(at)).map(|(number, _)| number);
    let results = Results::new(&design, wanted, &depth.options(crate::parallel::cores()), proceed);
    let mut flows = Flows::new(system, &design, Some(Arc::new(results)));
    flows.invariants.retain(|judged| is_wanted(&judged.at));
    flows
}
