//! The briefs of the repository with their results, calculated once for all tests.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use dsbench::brief::{self, Brief, Date};
use dsbench::numbers::{Figure, derive_in};
use dsbench::rules::{FindingSummaries, Report, check, keys};
use dsbench::system::System;

use super::sweep::sample;
use crate::numbers_wide::large;

pub struct Checked {
    /// Its path as one word, such as `rules-RTY-02-fires`.
    pub name: String,
    pub brief: Brief,
    pub figures: Vec<Figure>,
    pub summaries: FindingSummaries,
    pub report: Report,
}

pub fn today() -> Option<Date> {
    "2026-11-24".parse().ok()
}

/// The readable briefs of the templates, the rules and `tests/data/briefs`, and two generated ones.
pub static BRIEFS: LazyLock<Vec<Checked>> = LazyLock::new(|| {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut paths = Vec::new();
    for dir in ["tests/data/briefs", "tests/data/rules", "templates"] {
        files(&root.join(dir), &mut paths);
    }
    paths.sort();
    let name = |path: &Path| {
        let short = path.strip_prefix(root.join("tests/data")).or_else(|_| path.strip_prefix(root)).unwrap();
        short.to_string_lossy().trim_end_matches(".brief.toml").replace(['/', '\\'], "-")
    };
    let read = |path: &PathBuf| Some((name(path), brief::read(&fs::read_to_string(path).unwrap()).ok()?));
    let mut all: Vec<(String, Brief)> = paths.iter().filter_map(read).collect();
    for (name, extent) in [("generated-ordinary", large::ORDINARY), ("generated-large", large::LARGE)] {
        all.push((name.to_owned(), brief::read(&large::brief(extent)).unwrap()));
    }
    assert!(all.len() > 250, "only {} briefs were found", all.len());
    sample(all, 60).into_iter().map(|(name, brief)| checked(name, brief)).collect()
});

fn checked(name: String, brief: Brief) -> Checked {
    let system = System::new(&brief);
    let figures = derive_in(&system);
    let (summaries, report) = (keys(&system, &figures, today()), check(&system, &figures, today()));
    drop(system);
    Checked { name, brief, figures, summaries, report }
}

fn files(dir: &Path, out: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(dir).unwrap().map(|e| e.unwrap().path()) {
        if entry.is_dir() {
            files(&entry, out);
        } else if entry.to_string_lossy().ends_with(".brief.toml") {
            out.push(entry);
        }
    }
}
