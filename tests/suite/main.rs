//! The one integration binary: a module per area, each listed here.

// Helpers of tests unwrap as tests do: by failing they say what broke.
#![allow(clippy::unwrap_used)]

mod agreement;
mod analysis_edges;
mod answers;
mod asking;
#[cfg(feature = "tui")]
mod bindings;
mod blocks;
mod borders;
mod brief;
mod by_hand;
mod capacity;
#[cfg(all(feature = "tui", unix))]
mod captures;
mod chains;
mod chance;
mod changes;
mod checking;
mod cli;
mod cli_brief;
mod cli_support;
mod comments;
mod consistent;
mod contributing;
mod coverage;
mod deadlines;
mod decisions;
mod dependencies;
mod designs;
mod diagnose;
mod diagnose_cli;
mod document;
mod document_claims;
mod examples;
mod explore;
mod export;
#[cfg(feature = "tui")]
mod export_random;
mod export_stated;
mod external;
mod figure_names;
#[cfg(feature = "tui")]
mod first_aid;
mod first_minute;
#[cfg(feature = "tui")]
mod fixes;
mod flow;
mod flows;
mod frames;
mod generate;
mod golden_harness;
mod guide;
mod handoff;
mod import;
mod import_cli;
mod import_forms;
mod import_random;
mod import_secrets;
mod import_unread;
mod importing;
mod incident_evidence;
mod json_page;
#[cfg(feature = "tui")]
mod keymap;
#[cfg(feature = "tui")]
mod keys;
#[cfg(feature = "tui")]
mod lab;
mod laws;
mod layers;
mod lifecycle;
mod limits;
mod load;
#[cfg(all(feature = "tui", unix))]
mod manuals;
mod map;
mod mistakes;
#[cfg(feature = "tui")]
mod modes;
mod mouse;
mod numbers;
mod numbers_wide;
mod opening;
mod ordinary_documents;
#[cfg(feature = "tui")]
mod overview;
mod page;
mod pages_listed;
mod pairs;
mod pictures;
#[cfg(feature = "tui")]
mod plain;
mod plan;
mod planted_secrets;
mod preset_documents;
mod presets;
mod products;
#[cfg(feature = "tui")]
mod promises;
mod properties;
mod proven;
mod questions;
mod quorum;
mod readers;
mod reference;
mod regions;
mod remedies;
mod request_time;
mod review;
mod role;
mod rule_edges;
mod rule_edges_running;
mod rule_keys;
mod rule_pages;
mod rule_texts;
mod rules;
mod rules_flow;
#[cfg(feature = "tui")]
mod running;
mod saving;
mod scan;
mod served;
#[cfg(feature = "mcp")]
mod server;
mod session;
mod settings;
#[cfg(all(feature = "tui", unix))]
mod shells;
mod short_forms;
mod simulation;
mod stack;
#[cfg(feature = "tui")]
mod standing;
mod status;
mod store;
mod stores;
mod support;
mod targets;
#[cfg(all(feature = "tui", unix))]
mod terminal;
#[cfg(all(feature = "tui", unix))]
mod terminal_files;
mod terminal_rough;
mod terms;
mod times;
mod tree_pages;
mod typed;
mod uncertain_inputs;
mod verify;
mod words;
mod worked_examples;
mod worksheet;
