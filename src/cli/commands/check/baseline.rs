//! Reading and writing the baseline file.

use crate::app::report::check::baseline::Baseline;
use crate::app::store;
use crate::cli::output::escaped_json;
use crate::cli::prelude::*;

pub(in crate::cli::commands) fn read(path: &Path) -> Result<Baseline, Failure> {
    Baseline::parse(&store::load::read(path)?.body).map_err(|error| {
        Failure::at(vec![format!("{}: {error}", shown(path))]).hint("recreate it with --update-baseline")
    })
}

pub(in crate::cli::commands) fn write(baseline: &Baseline, path: &Path) -> Result<(), Failure> {
    let json = serde_json::to_string_pretty(baseline)? + "\n";
    Ok(store::write_atomic(path, escaped_json(&json).as_bytes())?)
}
