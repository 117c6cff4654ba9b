//! Loads the briefs of a command, and prints their warnings to stderr.

use std::io::Write;
use std::path::Path;

use super::briefs::{self, Loaded, Unread};
use super::error::Failure;
use super::output::clean;

/// Reads a brief; `-` is stdin.
pub(crate) fn load(path: &Path) -> Result<Loaded, Failure> {
    briefs::load(path).inspect(|loaded| warn(&loaded.warnings()))
}

/// Reads several briefs: those that can be read, each with its path, and the others.
pub(crate) fn load_each<P: AsRef<Path>>(paths: &[P]) -> (Vec<(&Path, Loaded)>, Vec<Unread>) {
    let (loaded, unread) = briefs::load_each(paths);
    for (_, one) in &loaded {
        warn(&one.warnings());
    }
    (loaded, unread)
}

/// Errors are ignored, because a closed stderr must not stop a command.
pub(super) fn warn(lines: &[String]) {
    for line in lines {
        let _ = writeln!(std::io::stderr().lock(), "{}", clean(line));
    }
}
