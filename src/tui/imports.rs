//! Reads configuration files for an import, or traces; the outcome is a message for the session.

use std::path::PathBuf;

use crate::app::session::Msg;
use crate::app::store::imports::{Request, import, name, nothing};
use crate::collect::CollectVec;

/// Reads a file or a folder. `base` is the folder of the brief.
pub fn run(path: PathBuf, base: PathBuf) -> Msg {
    let paths = vec![at_home(path)];
    let name = name(&paths);
    match import(Request { paths: paths.clone(), base, ..Request::default() }) {
        Ok(found) => match nothing(&found, &paths) {
            None => Msg::Imported { name, found: Box::new(found) },
            Some(why) => Msg::Trouble(why),
        },
        Err(error) => Msg::Trouble(format!("{error}; {}", error.hint())),
    }
}

/// Reads the traces of an incident, and those of its baseline.
pub fn traces(now: PathBuf, baseline: Vec<PathBuf>) -> Msg {
    let baseline: Vec<PathBuf> = baseline.into_iter().map(at_home).collect_vec();
    match crate::app::tasks::diagnosis::traced(&[at_home(now)], &baseline, None, &|_| ()) {
        Ok(traced) => Msg::Traced(Box::new(traced)),
        Err(failure) => Msg::Trouble(failure.lines.join("; ").trim_start_matches("error: ").to_owned()),
    }
}

/// Expands a leading `~`.
fn at_home(path: PathBuf) -> PathBuf {
    match (path.strip_prefix("~"), std::env::home_dir()) {
        (Ok(rest), Some(home)) => home.join(rest),
        _ => path,
    }
}
