//! Checks the claims of a brief: maps each to a model from `models`, searches its states, and reports violations as
//! findings.
//!
//! A claim is checked against the guarantee that the design gives: write order rather than exclusion for a fenced lock,
//! and one leader per term rather than one at a time for consensus. A claim that no model covers is reported with the
//! reason.

mod case;
mod claim;
mod data;
mod finding;
mod leader;
mod leaderless;
mod locks;
mod once;
mod remedy;
mod scope;
mod settings;
mod transactions;

pub use case::{Case, Machine};
pub use claim::{Claim, NoModel};
pub use finding::findings;
pub use remedy::{Remedy, all_hold, remedies};
pub use scope::Size;

use crate::model_check::models::{Outcome, Properties, Verdict};
use crate::numbers::prelude::*;

/// A claim and its verdict.
#[derive(Debug, Clone, PartialEq)]
pub struct Checked {
    pub claim: Claim,
    /// The verdict and the number of states visited; `None` if no model covers the claim.
    pub found: Option<(Verdict, usize)>,
    /// Fixes for a violated claim; empty until they have been searched for.
    pub remedies: Vec<Remedy>,
}

impl Checked {
    /// The counterexample, if the claim is violated.
    pub fn steps(&self) -> Option<&[String]> {
        match &self.found {
            Some((Verdict::Broken(way), _)) => Some(&way.steps),
            _ => None,
        }
    }
}

/// Every claim of a brief that a model could check, in the order of the file.
pub fn claims(system: &System<'_>, figures: &[Figure]) -> Vec<Claim> {
    sized(system, figures, Size::Full)
}

/// The same with models of the given size.
pub fn sized(system: &System<'_>, figures: &[Figure], size: Size) -> Vec<Claim> {
    let mut all = data::claims(system, size);
    all.extend(locks::claims(system, figures));
    all.extend(transactions::claims(system));
    all.extend(once::claims(system, figures));
    all
}

/// Searches for each claim. Claims about one model share a search; `told` receives the number of finished searches.
pub fn check(
    claims: Vec<Claim>,
    cap: usize,
    cancelled: &dyn Fn() -> bool,
    told: &mut dyn FnMut(usize, usize),
) -> Vec<Checked> {
    let mut searches: Vec<(Machine, Properties)> = Vec::new();
    for claim in &claims {
        let Ok(case) = &claim.case else { continue };
        match searches.iter_mut().find(|(machine, _)| *machine == case.machine) {
            Some((_, asked)) => *asked = asked.with(claim.judged),
            None => searches.push((case.machine.clone(), Properties::of(&[claim.judged]))),
        }
    }
    let mut outcomes: Vec<Outcome> = Vec::new();
    for (done, (machine, asked)) in searches.iter().enumerate() {
        told(done, searches.len());
        outcomes.push(machine.search(*asked, cap, cancelled));
    }
    told(searches.len(), searches.len());
    let found = |claim: &Claim| {
        let case = claim.case.as_ref().ok()?;
        let place = searches.iter().position(|(machine, _)| *machine == case.machine)?;
        let outcome = &outcomes[place];
        Some((outcome.of(claim.judged)?.clone(), outcome.states))
    };
    claims.into_iter().map(|claim| Checked { found: found(&claim), claim, remedies: Vec::new() }).collect()
}
