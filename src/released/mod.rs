//! The paths of earlier releases, for their clients and for the tests. The program itself uses only
//! `questions`, and in exported macros the public paths that they must expand to.

pub mod asking;
pub mod coverage;
pub mod decision;
pub mod export;
pub mod questions;
pub(crate) mod routes;

pub use crate::app::{session, store};
pub use crate::documents::review;
pub use crate::documents::review::handoff;
pub use crate::evaluation::model_check::{claims as machines, models as verify};
pub use crate::evaluation::{
    diagnose, map, model_check, numbers, reference, rules, rules as findings, scan, simulation, whatif,
    whatif as explore,
};
pub use crate::formulas as analysis;
pub use crate::model::{brief, system, templates};
pub use crate::sources::import;
