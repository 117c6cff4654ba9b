//! The results of commands as typed documents, in the shapes that `reference/json.md` describes.
//!
//! A shell gathers the inputs, calls the function of a command and serialises its result. Nothing here uses a terminal,
//! a clock, the environment or a file system. The order of the fields of a struct is the order of its keys.

// One module for each command.
pub(crate) mod answer;
pub(crate) mod ask;
pub(crate) mod calc;
pub(crate) mod capacity;
pub(crate) mod check;
pub(crate) mod counterexample;
pub(crate) mod derive;
pub(crate) mod diagnose;
pub(crate) mod diff;
pub(crate) mod dismissals;
pub(crate) mod explain;
pub(crate) mod explore;
pub(crate) mod export;
pub(crate) mod fix;
pub(crate) mod generate;
pub(crate) mod handoff;
pub(crate) mod new;
pub(crate) mod plan;
pub(crate) mod presets;
pub(crate) mod promise;
pub(crate) mod reference;
pub(crate) mod replay;
pub(crate) mod review;
pub(crate) mod scan;
pub(crate) mod simulate;
pub(crate) mod verify;

// Parts that several commands share.
pub(crate) mod difference;
pub(crate) mod failure;
pub(crate) mod figure;
pub(crate) mod files;
pub(crate) mod finding;
pub(crate) mod input;
pub(crate) mod limits;
mod list;

/// A report as a JSON tree, for the public functions that return one.
pub(crate) fn to_value(report: &impl serde::Serialize) -> serde_json::Value {
    // This fails only for a map whose keys are not strings, and no report has one.
    serde_json::to_value(report).unwrap_or_default()
}
