//! The searches behind the screen Flows: first the verdict, then the fixes.

use std::collections::HashMap;
use std::sync::Arc;

use crate::collect::CollectVec;
use crate::evaluation::flows::{Flows, Repair, bounded_while};
use crate::evaluation::rules::{Fix, fixes_of_repairs};
use crate::model::brief::Brief;
use crate::model::system::{FieldRef, System};

/// Work for a worker.
#[derive(Debug, Clone, PartialEq)]
pub struct Job {
    pub(super) brief: Arc<Brief>,
}

/// One result of a job.
#[derive(Debug, Clone)]
pub struct Searched {
    pub(crate) brief: Arc<Brief>,
    pub(crate) flows: Arc<Flows>,
    /// For each violated invariant; only the last result has them.
    pub(super) fixes: Option<HashMap<FieldRef, Vec<Offer>>>,
}

impl PartialEq for Searched {
    fn eq(&self, other: &Self) -> bool {
        self.brief == other.brief && self.fixes == other.fixes
    }
}

impl Job {
    /// Sends each result as soon as it is known, while `proceed` is true.
    pub fn run(&self, proceed: &(dyn Fn() -> bool + Sync), send: &mut dyn FnMut(Searched)) {
        let system = System::new(&self.brief);
        let verdict =
            Searched { brief: Arc::clone(&self.brief), flows: Arc::new(bounded_while(&system, proceed)), fixes: None };
        if verdict.flows.is_pending {
            return;
        }
        send(verdict.clone());
        let violated = verdict.flows.invariants.iter().filter(|own| !own.ways().is_empty());
        let fixes = violated.map(|own| {
            let repairs = verdict.flows.repairs(&self.brief, own, proceed)?;
            let mut tasks = repairs.iter().map(Repair::words).collect_vec().into_iter();
            let offer = |fix| Offer { fix, task: tasks.next().unwrap_or_default() };
            Some((own.at, fixes_of_repairs(&system, own, repairs).into_iter().map(offer).collect_vec()))
        });
        if let fixes @ Some(_) = fixes.collect() {
            send(Searched { fixes, ..verdict });
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Offer {
    pub fix: Fix,
    /// Its edit in words, without the bounds of the search that has tested it.
    pub task: String,
}
