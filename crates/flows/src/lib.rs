//! Flows: the steps of requests, messages and jobs, and a search of all their orders and faults.
//!
//! A [`Design`] holds texts and settings. [`compile()`] turns it into a [`Program`], and [`search_all`] judges its
//! invariants. `reference/flows.md` defines the language.
//!
//! This crate reads the texts, which is quick even without optimisation. The machine and the search are inner loops, so
//! they are in `dsbench-core`; clients find them here too. Neither crate has a stable interface.

mod compile;
mod compiled;
pub mod rewrites;
mod schema;
pub mod syntax;

pub use compile::{compile, printing};
pub use compiled::Program;
pub use dsbench_core::flows::caption::Caption;
pub use dsbench_core::flows::error::{Error, Position, Source};
pub use dsbench_core::flows::machine::{Actor, Assumption, Cause, Ending, Event, Fault, Place, Reductions, script};
pub use dsbench_core::flows::program::{Step, StepId};
pub use dsbench_core::flows::search::{
    Bounds, Counterexample, Gap, OneWay, Options, Outcome, TableRows, Verdict, good_endings, sample_schedules, search,
    search_all, verdict,
};
pub use dsbench_core::flows::{design, design::Design, limits};
use dsbench_core::flows::{error, fixed_time, machine, program, sql, texts, value};
use dsbench_core::{order, text};
