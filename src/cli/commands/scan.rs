//! `dsbench scan`.

use crate::cli::prelude::*;

/// Report the reliability problems that the configuration in a folder proves
#[derive(Debug, clap::Args)]
pub struct Args {}

/// The examples and exit codes at the end of the help.
pub(crate) fn help() -> String {
    crate::cli::args::usage(&["scan"], "")
}

pub fn run(_: &Args, _: &mut Context) -> Outcome {
    Err(Failure::new("this build has no command scan"))
}
