//! The search that is part of every verdict: small models within a fixed number of states, so that its result is the same
//! on every machine. Results are cached by model, because most edits change none.

use std::sync::{Mutex, PoisonError};

use super::{Checked, Machine, Size, check_with, sized};
use crate::evaluation::model_check::models::{Outcome, Properties, Verdict};
use crate::evaluation::numbers::prelude::*;

/// A claim whose model has more states than this stays undecided.
const STATES: usize = 200_000;
/// The most searches that are cached; the oldest is dropped first.
const CACHED: usize = 256;

static CACHE: Mutex<Vec<(Machine, Properties, Outcome)>> = Mutex::new(Vec::new());

/// The claims of a brief with their results.
#[derive(Debug)]
pub(crate) struct Bounded {
    pub claims: Vec<Checked>,
    /// Whether a search was deferred; its claims are undecided.
    pub is_pending: bool,
}

pub(crate) fn bounded<'a>(system: &'a System<'_>, figures: &[Figure]) -> &'a Bounded {
    system.searches.claims.get_or_init(|| {
        let mut is_pending = false;
        let claims = check_with(sized(system, figures, Size::Small), &mut |machine, asked, _| {
            cached(machine, asked).unwrap_or_else(|| {
                is_pending |= system.defers_searches;
                if system.defers_searches { undecided(asked) } else { searched(machine, asked) }
            })
        });
        Bounded { claims, is_pending }
    })
}

fn cached(machine: &Machine, asked: Properties) -> Option<Outcome> {
    let cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    cache
        .iter()
        .find(|(known, properties, _)| *properties == asked && known == machine)
        .map(|(.., outcome)| outcome.clone())
}

fn undecided(asked: Properties) -> Outcome {
    Outcome { states: 0, verdicts: asked.each().map(|property| (property, Verdict::Inconclusive)).collect_vec() }
}

fn searched(machine: &Machine, asked: Properties) -> Outcome {
    let outcome = super::scenes::search(machine, asked, STATES, &|| false);
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if cache.len() == CACHED {
        cache.remove(0);
    }
    cache.push((machine.clone(), asked, outcome.clone()));
    outcome
}

/// Fields whose default is their safest value: a counterexample under it exists under the others too.
const SAFEST: &[&str] = &[
    "replication.acks",
    "replication.n",
    "replication.read_path",
    "replication.read_repair",
    "replication.reconfig",
    "replication.replica_order",
    "replication.sloppy_quorum",
    "replication.term_start_barrier",
    "replication.unclean_election",
    "replication.vote_rule",
    "semantics",
    "auto_retry",
    "on_loss",
];

/// Fields whose default is their weakest value: a claim that holds under it holds under the others too.
const WEAKEST: &[&str] = &[
    "replication.commit_wait",
    "replication.failover.fence_old",
    "replication.failover.promote_rule",
    "replication.in_sync.min",
    "replication.lease_recheck_after_read",
    "replication.rejoin",
    "idempotency.atomic_with_effect",
    "max_pause",
    "attempts",
];

/// Fields that a published consensus protocol settles, whatever the size of the group.
const PROTOCOL: &[&str] = &[
    "replication.election_quorum",
    "replication.term_start_barrier",
    "replication.vote_rule",
    "replication.voters",
    "replication.w",
];

impl Checked {
    /// The inputs of its verdict; only those whose other values could change it decide.
    pub(crate) fn inputs(&self, system: &System<'_>) -> Provenance {
        let is_violated = self.steps().is_some();
        let mut settled = Vec::from(if is_violated { SAFEST } else { WEAKEST });
        let dataset = self.claim.at.id.filter(|_| self.claim.at.kind == "dataset").and_then(|id| system.dataset(&id));
        let scheme = dataset.as_ref().and_then(|d| match self.claim.at.sub {
            Some(operation) => d.operation(&operation)?.scheme().value,
            None => d.replication().scheme().value,
        });
        match scheme {
            Some(Scheme::ConsensusCustom) | None => {}
            Some(scheme) if scheme.is_consensus() => settled.extend(PROTOCOL),
            // Whichever replica is promoted, it may lack the last writes.
            Some(Scheme::SingleLeaderAsync) if is_violated => {
                settled.extend(["replication.failover.promote_rule", "replication.failover.fence_old"]);
            }
            // With fewer replicas, each of them acknowledges a write.
            Some(Scheme::SingleLeaderSemisync | Scheme::SingleLeaderSyncall) => {
                settled.retain(|field| *field != "replication.n");
            }
            Some(_) => {}
        }
        // The model stands for every group that tolerates a failure, and these schemes settle their write quorum.
        let (mut inputs, mut t) = (Provenance::new(), Provenance::new());
        let is_settled = matches!(scheme, Some(Scheme::SingleLeaderAsync | Scheme::SingleLeaderSyncall));
        let sizes: &[&str] = if is_settled { &["replication.w"] } else { &["replication.voters"] };
        inputs.extend_without(&self.claim.trace, if is_violated { sizes } else { &[] });
        t.extend_except(&inputs, &settled);
        if let Some(d) = dataset.filter(|d| is_violated && d.replication().may_be_one_instance()) {
            t.wait_for(d.at.field("replication.n"));
        }
        t
    }
}
