//! Reviews of a brief: decisions on findings, the checklist and readiness. Decisions are ordinary edits of the brief,
//! so a review has no separate state. This module uses no files, terminal or clock.

mod checklist;
mod decide;
pub mod handoff;
mod report;
mod status;

pub use checklist::{ITEMS, Item, item};
pub use decide::{Choice, Error, Reviewer, decide, judge, verdict, waiver};
pub(crate) use report::markdown_of;
pub use report::{file_name, markdown, missing_files};
pub use status::{Decision, Entry, Point, Readiness, Review, State, Ticked, review};
