//! `dsbench mcp`.

use crate::cli::prelude::*;

/// Serve coding agents over the Model Context Protocol
#[derive(Debug, clap::Args)]
pub struct Args {}

/// The examples and exit codes at the end of the help.
pub(crate) fn help() -> String {
    crate::cli::args::usage(&["mcp"], "")
}

pub fn run(_: &Args, _: &mut Context) -> Outcome {
    Err(Failure::new("this build has no command mcp"))
}
