//! Loads behind a fork. Without stated shares each request is counted on every branch, so such a load is an upper bound.

use foldhash::HashSet;

use super::facts::{CallView, ServiceView};
use crate::collect::CollectVec;

impl<'a> ServiceView<'a> {
    /// Whether its load counts requests that may take another branch of a fork above it.
    pub(crate) fn load_is_upper_bound(&self) -> bool {
        let w = self.system();
        // Once any call states its requests, the others are meant to take all of them.
        if w.brief.call.values().any(|call| call.workloads.is_some() || call.per_request.is_some()) {
            return false;
        }
        self.calls_above(|_| true)
            .any(|call| is_branch(&call) && call.caller().is_some_and(|caller| caller.forks_undivided()))
    }

    /// The calls on all paths that end here, back to the first call that does not count.
    pub(crate) fn calls_above(
        &self,
        counts: fn(&CallView<'_>) -> bool,
    ) -> impl Iterator<Item = CallView<'a>> + use<'a> {
        let (w, mut seen) = (self.system(), HashSet::default());
        let mut open = w.calls_to(self.id).filter(counts).collect_vec();
        std::iter::from_fn(move || {
            let call = open.pop()?;
            if let Some(caller) = call.caller().filter(|caller| seen.insert(*caller.id)) {
                open.extend(w.calls_to(caller.id).filter(counts));
            }
            Some(call)
        })
    }

    /// Whether it has several branches and each of them gets its whole load.
    fn forks_undivided(&self) -> bool {
        let Some(all) = self.load_peak() else { return false };
        let branches = self.system().calls_from(self.id).filter(is_branch).collect_vec();
        branches.len() > 1 && branches.iter().all(|call| call.load().is_some_and(|load| load >= all * (1.0 - 1e-9)))
    }
}

fn is_branch(call: &CallView<'_>) -> bool {
    call.is_awaited() && call.callee().is_some_and(|callee| !callee.is_external())
}
