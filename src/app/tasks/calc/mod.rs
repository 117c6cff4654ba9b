//! Calculators: one question answered without a brief. A calculator is one record: its flags, its results, the
//! numbers whose pages explain it, and a function that calls `formulas`. Command line, help, `--list`, completion and
//! JSON follow from the records.

mod answer;
mod burst;
mod compare;
mod data;
mod delay;
mod distance;
mod flag;
mod inputs;
pub(crate) mod line;
mod overload;
mod quorum;
mod reliability;
mod retry;
mod shards;
mod staleness;
mod strategy;
mod tail;
mod timing;

pub use answer::{Cell, Results};
pub use flag::{Flag, Kind, Need, optional, required, with_default};
pub use inputs::Inputs;

use super::failure::Failure;
use crate::formulas::OutOfDomain;

/// Imports that all calculators share.
mod prelude {
    pub use super::Kind::{Count, Drift, Number, PerYear, Rate, Share, Size, Span, Text, Words};
    pub use super::*;
    pub use crate::app::tasks::progress::Progress;
    pub(crate) use crate::collect::CollectVec;
    pub use crate::evaluation::numbers::Amount;
}

/// A calculator.
#[derive(Debug)]
pub struct Calculator {
    /// Its name: `quorum`.
    pub name: &'static str,
    /// One line on what it answers.
    pub about: &'static str,
    /// Its flags.
    pub flags: &'static [Flag],
    /// Its possible results: key in JSON, unit, label in the table. Which of them depends on the flags.
    pub results: &'static [(&'static str, &'static str, &'static str)],
    /// The numbers it computes; their pages give formula, assumptions and source.
    pub numbers: &'static [&'static str],
    /// Flags that work, for help and tests.
    pub example: &'static str,
    /// Runs the calculation.
    pub run: fn(&Inputs, &mut Results) -> Result<(), Failure>,
}

impl Calculator {
    /// The results for some inputs.
    pub(crate) fn results(&self, inputs: &Inputs) -> Result<Results, Failure> {
        let mut results = Results { declared: self.results, all: Vec::new() };
        (self.run)(inputs, &mut results)?;
        Ok(results)
    }
}

/// Every calculator, in the order of the list.
pub static CALCULATORS: &[&Calculator] = &[
    &quorum::QUORUM,
    &strategy::SEARCH,
    &compare::COMPARE,
    &staleness::STALENESS,
    &reliability::SLO,
    &reliability::AVAILABILITY,
    &retry::RETRY,
    &retry::BACKOFF,
    &retry::DEADLINE,
    &tail::TAIL,
    &tail::PATH,
    &tail::HEDGE,
    &tail::QUEUE,
    &burst::BURST,
    &tail::CONCURRENCY,
    &tail::USL,
    &shards::HOT_KEY,
    &shards::RING,
    &shards::BINS,
    &shards::REBALANCE,
    &timing::LEASE,
    &timing::FAILOVER,
    &reliability::DURABILITY,
    &overload::BUDGET,
    &overload::TIMELINE,
    &overload::CONTENTION,
    &overload::METASTABLE,
    &overload::EJECTION,
    &overload::HERD,
    &overload::CACHE,
    &overload::BREAKER,
    &distance::RTT,
    &distance::COMMIT,
    &distance::SUSPICION,
    &distance::ZONES,
    &distance::PARTITION,
    &distance::REGIONS,
    &data::RPO,
    &data::CONFLICT,
    &data::REPAIR,
    &data::FOLLOWER,
    &data::LOG,
    &data::TRANSACTION,
    &data::DEDUP,
    &data::CANARY,
];

impl From<OutOfDomain> for Failure {
    fn from(e: OutOfDomain) -> Self {
        Self::new(e)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_runs_and_gives_only_declared_results() {
        for c in CALCULATORS {
            let inputs = inputs::tests::from_example(c);
            let results = c.results(&inputs).unwrap_or_else(|e| panic!("{}: {:?}", c.name, e.lines));
            assert!(!results.all.is_empty(), "{} gives nothing for its example", c.name);
            for (key, cell) in &results.all {
                assert!(c.results.iter().any(|r| r.0 == *key), "{}: {key} is not among its results", c.name);
                assert!(cell.finite(), "{}: {key} is not finite", c.name);
            }
        }
    }

    #[test]
    fn names_are_unique_and_pages_exist() {
        for (i, c) in CALCULATORS.iter().enumerate() {
            assert!(CALCULATORS[..i].iter().all(|o| o.name != c.name), "two calculators are called {}", c.name);
            for id in c.numbers {
                assert!(crate::evaluation::reference::page(id).is_some(), "{}: no page for {id}", c.name);
            }
            for (j, flag) in c.flags.iter().enumerate() {
                assert!(c.flags[..j].iter().all(|o| o.name != flag.name), "{}: two flags --{}", c.name, flag.name);
                assert!(
                    !flag.doc.is_empty() && !flag.doc.ends_with('.'),
                    "{} --{}: one line, no full stop",
                    c.name,
                    flag.name
                );
            }
        }
    }
}
