//! `dsbench generate`.

use crate::cli::prelude::*;

/// Write alert rules, a load test, chaos experiments or decision records
#[derive(Debug, clap::Args)]
pub struct Args {}

/// The examples and exit codes at the end of the help.
pub(crate) fn help() -> String {
    crate::cli::args::usage(&["generate"], "")
}

pub fn run(_: &Args, _: &mut Context) -> Outcome {
    Err(Failure::new("this build has no command generate"))
}
