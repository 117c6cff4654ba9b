//! The subcommands, each with its arguments and its `run` function in one module.

pub mod answer;
pub mod ask;
pub mod check;
pub mod completions;
pub mod demo;
pub mod derive;
pub mod diagnose;
pub mod diff;
pub(crate) mod dismiss;
pub mod explain;
pub mod explore;
pub mod export;
pub mod fix;
pub mod generate;
#[cfg(test)]
mod generated;
pub mod handoff;
pub mod import;
pub(crate) mod limit;
pub mod man;
#[cfg(feature = "mcp")]
pub mod mcp;
pub mod new;
pub(crate) mod plan;
pub mod presets;
pub mod reference;
pub mod review;
pub mod scan;
pub mod schema;
pub(super) mod session;
pub mod simulate;
pub mod verify;

use super::Context;
use super::args::{Cli, Command};
use super::error::Outcome;

/// Runs the subcommand, or the interactive session if there is none.
pub fn dispatch(cli: Cli, context: &mut Context) -> Outcome {
    if cli.command.as_ref().is_some_and(Command::renders) {
        crate::app::store::programs::stop_on_signals();
    }
    match cli.command {
        None => session::run(cli.file.as_deref(), cli.plain, context),
        Some(Command::Demo(args)) => demo::run(&args, context),
        Some(Command::New(args)) => new::run(&args, context),
        Some(Command::Import(args)) => import::run(&args, context),
        Some(Command::Plan(args)) => plan::run(&args, context),
        Some(Command::Ask(args)) => ask::run(&args, context),
        Some(Command::Answer(args)) => answer::run(&args, context),
        Some(Command::Check(args)) => check::run(&args, context),
        Some(Command::Dismiss(args)) => dismiss::run(&args, context),
        Some(Command::Limit(args)) => limit::run(&args, context),
        Some(Command::Fix(args)) => fix::run(&args, context),
        Some(Command::Export(args)) => export::run(&args, context),
        Some(Command::Diff(args)) => diff::run(&args, context),
        Some(Command::Diagnose(args)) => diagnose::run(&args, context),
        Some(Command::Review(args)) => review::run(&args, context),
        Some(Command::Handoff(args)) => handoff::run(&args, context),
        Some(Command::Derive(args)) => derive::run(&args, context),
        Some(Command::Verify(args)) => verify::run(&args, context),
        Some(Command::Explain(args)) => explain::run(&args, context),
        Some(Command::Explore(args)) => explore::run(&args, context),
        Some(Command::Calc(args)) => super::calc::run(&args, context),
        Some(Command::Reference(args)) => reference::run(&args, context),
        Some(Command::Presets(args)) => presets::run(&args, context),
        Some(Command::Schema(args)) => schema::run(&args, context),
        Some(Command::Completions(args)) => completions::run(&args, context),
        Some(Command::Scan(args)) => scan::run(&args, context),
        Some(Command::Simulate(args)) => simulate::run(&args, context),
        Some(Command::Generate(args)) => generate::run(&args, context),
        #[cfg(feature = "mcp")]
        Some(Command::Mcp(args)) => mcp::run(&args, context),
        Some(Command::Man(args)) => man::run(&args, context),
    }
}

impl Command {
    /// Whether it can run `helm` or `kustomize`.
    fn renders(&self) -> bool {
        match self {
            Self::Scan(_) | Self::Import(_) => true,
            #[cfg(feature = "mcp")]
            Self::Mcp(_) => true,
            _ => false,
        }
    }
}
