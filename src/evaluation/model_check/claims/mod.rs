//! Checks the claims of a brief: maps each to a model from `models`, and searches its states.
//!
//! A claim is checked against the guarantee that the design gives: write order rather than exclusion for a fenced lock,
//! and one leader per term rather than one at a time for consensus. A claim that no model covers is reported with the
//! reason.

mod bounded;
mod case;
mod claim;
mod data;
mod leader;
mod leaderless;
mod locks;
mod once;
pub(crate) mod remedy;
mod scenes;
mod scope;
mod settings;
mod transactions;

pub(crate) use bounded::{Bounded, bounded};
pub use case::{Case, Machine};
pub use claim::{Claim, NoModel};
pub use remedy::{Remedy, all_hold};
pub use scope::Size;

use crate::evaluation::model_check::models::{Outcome, Properties, Verdict};
use crate::evaluation::numbers::prelude::*;

/// Numbers by their entity and part.
type Numbers<'a> = foldhash::HashMap<(FieldRef, &'static str), &'a Figure>;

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
    // A large brief has thousands of numbers, and these claims need two of them.
    let figures: Numbers<'_> =
        figures.iter().filter(|f| matches!(f.id, "D40" | "D46")).map(|f| ((f.at, f.part), f)).collect();
    let figures = &figures;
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
    check_with(claims, &mut |machine, asked, (done, all)| {
        told(done, all);
        let outcome = scenes::search(machine, asked, cap, cancelled);
        if done + 1 == all {
            told(all, all);
        }
        outcome
    })
}

/// A search of one model for some properties; it also receives the number of finished searches and their total.
type Search<'a> = dyn FnMut(&Machine, Properties, (usize, usize)) -> Outcome + 'a;

fn check_with(claims: Vec<Claim>, search: &mut Search<'_>) -> Vec<Checked> {
    let mut searches: Vec<(Machine, Properties)> = Vec::new();
    for claim in &claims {
        let Ok(case) = &claim.case else { continue };
        match searches.iter_mut().find(|(machine, _)| *machine == case.machine) {
            Some((_, asked)) => *asked = asked.with(claim.judged),
            None => searches.push((case.machine.clone(), Properties::of(&[claim.judged]))),
        }
    }
    let numbered = searches.iter().enumerate();
    let outcomes: Vec<Outcome> =
        numbered.map(|(done, (machine, asked))| search(machine, *asked, (done, searches.len()))).collect_vec();
    let found = |claim: &Claim| {
        let case = claim.case.as_ref().ok()?;
        let place = searches.iter().position(|(machine, _)| *machine == case.machine)?;
        let outcome = &outcomes[place];
        Some((outcome.of(claim.judged)?.clone(), outcome.states))
    };
    claims.into_iter().map(|claim| Checked { found: found(&claim), claim, remedies: Vec::new() }).collect_vec()
}

// Names of earlier releases.
#[doc(hidden)]
pub use crate::evaluation::rules::{counterexamples as findings, remedies};
