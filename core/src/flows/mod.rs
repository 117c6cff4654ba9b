//! Flows: the steps of requests, messages and jobs, and a search of all their orders and faults.
//!
//! A [`Design`] holds texts and settings. [`compile()`] turns it into a [`Program`], the machine lists the successors of a
//! state, and [`search_all`] judges the invariants. `reference/flows.md` defines the language.

mod compile;
pub mod design;
mod error;
mod fixed_time;
pub mod limits;
mod machine;
mod program;
pub mod rewrites;
mod schema;
mod search;
mod sql;
pub mod syntax;
mod texts;
mod value;

pub use compile::{compile, printing};
pub use design::Design;
pub use error::{Error, Position, Source};
pub use machine::{Actor, Assumption, Cause, Ending, Event, Fault, Place, Reductions, script};
pub use program::{Program, Step, StepId};
pub use search::{
    Bounds, Counterexample, Gap, OneWay, Options, Outcome, TableRows, Verdict, good_endings, sample_schedules, search,
    search_all, verdict,
};
