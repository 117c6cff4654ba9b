//! The texts that are written for others.
//!
//! Texts from an assessment; nothing here writes a file. `export` renders the document and its record, and `decision`
//! chooses their opening. `generate` makes files for other tools. `review` holds decisions about findings, and the
//! requests to external reviewers.

pub mod decision;
pub mod export;
pub(crate) mod generate;
pub mod review;
