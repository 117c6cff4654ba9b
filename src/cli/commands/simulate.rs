//! `dsbench simulate`.

use crate::cli::prelude::*;

/// Simulate a fault and report whether the system recovers
#[derive(Debug, clap::Args)]
pub struct Args {}

/// The examples and exit codes at the end of the help.
pub(crate) fn help() -> String {
    crate::cli::args::usage(&["simulate"], "")
}

pub fn run(_: &Args, _: &mut Context) -> Outcome {
    Err(Failure::new("this build has no command simulate"))
}
