//! A workbench for the design of distributed systems.
//!
//! A *brief* is one TOML file that states a design: its services, calls, datasets and objectives. From it, `dsbench` calculates
//! *numbers*, reports *findings*, searches for counterexamples to its *claims*, and writes a document for a design review.
//!
//! | function | result |
//! |---|---|
//! | [`api::read`] | a brief from its text |
//! | [`api::import`] | the text of a brief from the configuration files of a system |
//! | [`api::derive`] | the numbers, each with its inputs |
//! | [`api::check`] | the findings, each with its suggested fixes |
//! | [`api::promises`] | the promises, each with its state and its evidence |
//! | [`api::verify`] | the claims, each with the result of a bounded search |
//! | [`api::export`] | the document and its record, as Markdown |
//!
//! ```
//! use dsbench::api;
//!
//! let brief = api::read(r#"
//!     schema = 2
//!     workload.checkout.entry_service = "gateway"
//!     service = { gateway = {}, orders = {}, payments = {} }
//!     call.gateway-orders = { from = "gateway", to = "orders", attempts = 3 }
//!     call.orders-payments = { from = "orders", to = "payments", attempts = 3 }
//! "#)?;
//! let report = api::check(&brief, None);
//! let retries = report.open.iter().find(|finding| finding.rule.id == "RTY-02").unwrap();
//! assert_eq!(
//!     retries.text,
//!     "gateway > orders > payments: one request can cause up to 9 calls (3 x 3); \
//!      payments recovers only below 11.1% utilisation"
//! );
//! # Ok::<(), api::Error>(())
//! ```
//!
//! The default features add the interactive session (`tui`) and the server for agents (`mcp`). [`api`] needs neither.

// Parts of the session are only drawn by the terminal; the default build reports what is really unused.
#![cfg_attr(not(feature = "tui"), allow(dead_code, unused_imports))]

pub mod api;

// The shells, and below them the wings that CONTRIBUTING.md describes.
#[doc(hidden)]
pub mod cli;
#[cfg(feature = "mcp")]
mod mcp;
#[cfg(feature = "tui")]
#[doc(hidden)]
pub mod tui;

mod app;
mod documents;
mod evaluation;
mod model;
mod sources;

mod collect;
mod released;
mod text;

#[cfg(test)]
#[path = "../tests/suite/support/sweep.rs"]
mod sweep;

use dsbench_core::{geography, order, parallel};
#[doc(hidden)]
pub use dsbench_formulas as formulas;
#[doc(hidden)]
pub use released::*;
