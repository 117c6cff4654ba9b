//! Loads behind a fork. Without stated shares each request is counted on every branch, so such a load is an upper bound.

use foldhash::HashSet;

use super::facts::{CallView, ServiceView};

impl ServiceView<'_> {
    /// Whether its load counts requests that may take another branch of a fork above it.
    pub(crate) fn load_is_upper_bound(&self) -> bool {
        let w = self.system();
        // Once any call states its requests, the others are meant to take all of them.
        if w.brief.call.values().any(|call| call.workloads.is_some() || call.per_request.is_some()) {
            return false;
        }
        let (mut seen, mut open) = (HashSet::default(), vec![*self.id]);
        while let Some(service) = open.pop() {
            for call in w.calls_to(&service) {
                let Some(caller) = call.caller() else { continue };
                if is_branch(&call) && caller.forks_undivided() {
                    return true;
                }
                if seen.insert(*caller.id) {
                    open.push(*caller.id);
                }
            }
        }
        false
    }

    /// Whether it has several branches and each of them gets its whole load.
    fn forks_undivided(&self) -> bool {
        let Some(all) = self.load_peak() else { return false };
        let branches: Vec<_> = self.system().calls_from(self.id).filter(is_branch).collect();
        branches.len() > 1 && branches.iter().all(|call| call.load().is_some_and(|load| load >= all * (1.0 - 1e-9)))
    }
}

fn is_branch(call: &CallView<'_>) -> bool {
    call.is_awaited() && call.callee().is_some_and(|callee| !callee.is_external())
}
