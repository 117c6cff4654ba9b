//! `dsbench mcp`: the server for coding agents, on stdin and stdout.

use std::io::IsTerminal;

use crate::cli::prelude::*;
use crate::cli::today::today;

/// Serve coding agents over the Model Context Protocol
///
/// A client such as Claude Code starts this command and talks to it on stdin and stdout. The server reads and writes only
/// below its folder. `dsbench reference mcp` describes the setup and the tools.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Folder of the project.
    #[arg(default_value = ".", value_name = "DIR")]
    pub folder: PathBuf,
}

/// The examples and exit codes at the end of the help.
pub(crate) fn help() -> String {
    crate::cli::args::usage(&["mcp", "mcp services/checkout"], "")
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    context.today()?;
    if io::stdin().is_terminal() {
        context.say("Waiting for an MCP client on stdin; Ctrl-C stops. For the setup, see `dsbench reference mcp`.");
    }
    let as_of = context.as_of.clone();
    crate::mcp::serve(&args.folder, Box::new(move || today(as_of.as_deref())))?;
    Ok(Verdict::Yes)
}
