//! The only file I/O below the shells: briefs, journals, locks, exports, recent files, configuration.
//!
//! | what | where | written by |
//! |---|---|---|
//! | a brief | where its owner put it | `document` (through `atomic`), after `watch` has looked for other writers |
//! | accepted, unsaved edits | `STATE/journal/KEY.SLOT.jsonl` | `journal`, removed on save and clean quit |
//! | who has a brief open | `STATE/lock/KEY.lock` | `lock` |
//! | recent files | `STATE/recent.json` | `recent` |
//! | pages read, hints seen | `STATE/read.json` | `marks` |
//! | what the user configured | `CONFIG/config.toml` | the user; `config` only reads |
//! | exported files | the folder the user named | `export_target` |
//!
//! `KEY` is the SHA-256 of the brief's canonical path, so that a read-only folder and a clean `git status` are no
//! problem. Nothing here knows what an edit means: journal entries are opaque JSON values of the caller.

pub mod atomic;
pub mod config;
mod config_sample;
pub mod dirs;
pub mod document;
pub mod error;
pub mod export_target;
mod helm;
pub(crate) mod history;
pub mod identity;
mod ignored;
pub mod imports;
pub mod journal;
pub(crate) mod listing;
pub mod load;
pub mod lock;
pub mod marks;
pub(crate) mod programs;
pub mod recent;
pub mod recovery;
pub(crate) mod render;
pub mod source_link;
pub mod sources;
pub(crate) mod staged;
mod state_file;
pub(crate) mod status;
mod syncer;
pub mod targets;
pub mod templates;
pub(crate) mod traces;
pub mod watch;
pub mod write_new;

use std::path::{Path, PathBuf};

use crate::collect::CollectVec;

pub use atomic::write_atomic;
pub use config::Config;
pub use dirs::Dirs;
pub use document::{Document, Opened};
pub use error::Error;
pub use identity::{Identity, sha256};
pub use journal::Journal;
pub use load::Text;
pub use lock::saving;
pub use recovery::Found;
pub use source_link::{brief_of, source_of};
pub use watch::{Change, Stamp};
pub use write_new::{backup, create_new, schema_beside};

/// Whether a file is named like a brief: `shop.brief.toml`, in any letter case.
pub fn is_brief(path: &std::path::Path) -> bool {
    path.file_name().is_some_and(|name| name.to_string_lossy().to_lowercase().ends_with(".brief.toml"))
}

// Names of earlier releases.
#[doc(hidden)]
pub use source_link as beside;

/// The only brief of a folder, when there is exactly one.
pub fn only_brief(folder: &Path) -> Option<PathBuf> {
    let mut found = briefs(folder);
    found.pop().filter(|_| found.is_empty())
}

/// The briefs of a folder.
pub(crate) fn briefs(folder: &Path) -> Vec<PathBuf> {
    let folder = if folder.as_os_str().is_empty() { Path::new(".") } else { folder };
    let entries = std::fs::read_dir(folder).into_iter().flatten().filter_map(Result::ok);
    let brief = |p: &PathBuf| p.is_file() && is_brief(p);
    entries.map(|e| e.path()).filter(brief).collect_vec()
}
