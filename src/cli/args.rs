//! The root of the command line. Doc comments are the help texts; each subcommand declares its arguments in its file
//! under `commands`.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Parser, Subcommand};

use super::commands as c;
use super::complete;
use super::output::ColorChoice;

/// Describe a system, fix its risks, and export the design document.
#[derive(Debug, Parser)]
#[command(name = "dsbench", version, max_term_width = 100, args_conflicts_with_subcommands = true)]
#[command(after_help = usage(
    &["", "check --design checkout.brief.toml", "export checkout.brief.toml", "explain promise"],
    "done, and the answer is no; or failed after a file was written, which the error names",
))]
pub struct Cli {
    /// The brief to open in the interactive session.
    #[arg(add = complete::briefs())]
    pub file: Option<PathBuf>,

    /// Ask the questions line by line instead of in the full-screen interface.
    #[arg(long)]
    pub plain: bool,

    /// When to use colour.
    #[arg(long, global = true, value_name = "WHEN", value_enum, default_value_t, help_heading = "Global options")]
    pub color: ColorChoice,

    /// Date to use instead of today, for example 2026-11-24.
    #[arg(long, global = true, value_name = "DATE", help_heading = "Global options")]
    pub as_of: Option<String>,

    #[command(subcommand)]
    pub command: Option<Command>,
}

impl Cli {
    /// Parses a command line that has no options. It remains for users of the first release.
    #[doc(hidden)]
    pub fn without_options(args: &[OsString]) -> Option<Self> {
        let has_option = args.iter().any(|arg| arg.to_string_lossy().starts_with('-'));
        if has_option { None } else { Self::try_parse_from(args).ok() }
    }
}

/// Exit code 1 of a command that writes files.
const LATE: &str = "failed after a file was written; the error names the file";

/// The end of the help of a command: examples, given without the program's name, and exit codes. `no` is the meaning of
/// 1, empty for a command that never exits with 1.
pub fn usage(examples: &[&str], no: &str) -> String {
    let mut out = String::from("Examples:");
    for example in examples {
        out.push_str("\n  ");
        out.push_str(format!("dsbench {example}").trim_end());
    }
    out.push_str("\n\nExit codes:\n  0  done");
    if !no.is_empty() {
        out.push_str("\n  1  ");
        out.push_str(no);
    }
    out.push_str("\n  2  wrong input; nothing was changed");
    out
}

/// The subcommands, in the order of the help, each with its examples and exit codes.
#[derive(Debug, Subcommand)]
pub enum Command {
    #[command(after_help = usage(&["demo", "demo --out example"], LATE))]
    Demo(c::demo::Args),
    #[command(after_help = usage(
        &[
            "new checkout.brief.toml \"web -> orders -> postgres\"",
            "new example.brief.toml queue lock",
            "new cart.brief.toml --preset dynamo-cart",
        ],
        "",
    ))]
    New(c::new::Args),
    #[command(after_help = usage(
        &["import deploy/ --brief checkout.brief.toml", "import deploy/ --brief checkout.brief.toml --check"],
        "with --check, the files differ from the brief",
    ))]
    Import(c::import::Args),
    #[command(after_help = c::scan::help())]
    Scan(c::scan::Args),
    #[command(after_help = usage(
        &[
            "plan --clients us-east-1=60%,eu-west-1=40% --survive region --product postgres",
            "plan checkout.brief.toml --apply 1",
        ],
        "no design keeps the requirements; nothing was changed",
    ))]
    Plan(c::plan::Args),
    #[command(after_help = usage(&["ask checkout.brief.toml", "ask checkout.brief.toml --json --limit 2"], LATE))]
    Ask(c::ask::Args),
    #[command(after_help = usage(
        &["answer checkout.brief.toml answers.json"],
        "some answers are invalid; the others were applied",
    ))]
    Answer(c::answer::Args),
    #[command(after_help = usage(
        &["limit", "limit job", "limit threads checkout.brief.toml time=2s threads=50"],
        "",
    ))]
    Limit(c::limit::Args),
    #[command(after_help = usage(&["derive checkout.brief.toml", "derive checkout.brief.toml --only D20 --sensitivity"], ""))]
    Derive(c::derive::Args),
    #[command(after_help = usage(
        &[
            "check checkout.brief.toml",
            "check checkout.brief.toml --deny warn --format github",
            "check checkout.brief.toml --baseline known.json --update-baseline",
        ],
        "a finding has the severity of --deny or a higher one; a missing required answer is an error",
    ))]
    Check(c::check::Args),
    #[command(after_help = usage(
        &["verify checkout.brief.toml", "verify checkout.brief.toml --claim dataset.orders"],
        "a claim is violated",
    ))]
    Verify(c::verify::Args),
    #[command(after_help = c::simulate::help())]
    Simulate(c::simulate::Args),
    #[command(after_help = usage(&["fix checkout.brief.toml --dry-run", "fix checkout.brief.toml --rule RTY-02"], ""))]
    Fix(c::fix::Args),
    #[command(after_help = usage(
        &["dismiss checkout.brief.toml", "dismiss checkout.brief.toml 1 --because \"The gateway drops duplicates\""],
        "",
    ))]
    Dismiss(c::dismiss::Args),
    #[command(after_help = usage(
        &["export checkout.brief.toml", "export checkout.brief.toml --with svg", "export checkout.brief.toml --check"],
        "with --check, a document is missing or out of date, or a claim is false; otherwise, only some documents were written",
    ))]
    Export(c::export::Args),
    #[command(after_help = c::generate::help())]
    Generate(c::generate::Args),
    #[command(after_help = usage(&["diff old.brief.toml checkout.brief.toml"], ""))]
    Diff(c::diff::Args),
    #[command(after_help = usage(
        &[
            "explore checkout.brief.toml --goal \"no errors\"",
            "explore checkout.brief.toml --vary call.gateway-orders.attempts=1..5 --goal \"D20 <= 3x\"",
        ],
        "no combination reaches the goal",
    ))]
    Explore(c::explore::Args),
    #[command(after_help = usage(
        &[
            "review docs/checkout.md --check",
            "review checkout.brief.toml --reply reply.json",
            "review checkout.brief.toml --by Kim --defer RTY-02 --note \"after the load test\" --until 2027-01-31",
        ],
        "with --check, the brief is not ready",
    ))]
    Review(c::review::Args),
    #[command(after_help = usage(
        &["diagnose --symptom retry-storm --answer 5.3.q2=yes", "diagnose checkout.brief.toml"],
        "",
    ))]
    Diagnose(c::diagnose::Args),
    #[command(after_help = usage(
        &["handoff checkout.brief.toml --to clink"],
        "with --run, the client failed; the package was written",
    ))]
    Handoff(c::handoff::Args),
    #[cfg(feature = "mcp")]
    #[command(after_help = c::mcp::help())]
    Mcp(c::mcp::Args),
    #[command(after_help = usage(&["explain RTY-02", "explain call.gateway-orders.timeout"], ""))]
    Explain(c::explain::Args),
    #[command(after_help = usage(&["calc \"150/s x 12 s\"", "calc \"orders.load x 2 s\" --brief checkout.brief.toml", "calc --list", "calc quorum --n 5 --r 2 --w 4"], "the line is a test or a claim, and it does not hold"))]
    Calc(super::calc::Args),
    #[command(after_help = usage(&["reference", "reference patterns"], ""))]
    Reference(c::reference::Args),
    #[command(after_help = usage(&["presets", "presets dynamo-cart"], ""))]
    Presets(c::presets::Args),
    #[command(after_help = usage(&["schema"], ""))]
    Schema(c::schema::Args),
    #[command(after_help = usage(&["completions bash"], ""))]
    Completions(c::completions::Args),
    #[command(after_help = usage(&["man"], ""))]
    Man(c::man::Args),
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::{Command, CommandFactory};

    /// Collects a command and its subcommands, except the `help` that clap adds.
    fn collect_commands(command: &Command, name: &str, out: &mut Vec<(String, Command)>) {
        out.push((name.to_owned(), command.clone()));
        for sub in command.get_subcommands().filter(|s| s.get_name() != "help") {
            collect_commands(sub, format!("{name} {}", sub.get_name()).trim_start(), out);
        }
    }

    /// A line as a shell splits it; only double quotes are used.
    fn shell_split(line: &str) -> Vec<String> {
        let parts = line.split('"').enumerate();
        let words = parts.map(|(i, part)| if i % 2 == 1 { vec![part] } else { part.split_whitespace().collect() });
        words.flatten().map(ToOwned::to_owned).collect()
    }

    #[test]
    fn every_help_has_exit_codes_and_examples_that_parse() {
        let mut commands = Vec::new();
        let mut root = Cli::command();
        root.build();
        collect_commands(&root, "", &mut commands);
        assert!(commands.len() > 60, "{}", commands.len());
        for (name, mut command) in commands {
            let help = command.render_long_help().to_string();
            assert!(help.contains("Exit codes:\n  0  done") && help.contains("\n  2  "), "{name}: {help}");
            let after = command.get_after_help().unwrap().to_string();
            let examples: Vec<&str> = after.lines().filter_map(|l| l.trim().strip_prefix("dsbench")).collect();
            assert!(!examples.is_empty(), "{name}: no example");
            for example in examples {
                assert!(example.trim().starts_with(&name), "{name}: {example}");
                let line = std::iter::once("dsbench".to_owned()).chain(shell_split(example));
                match Cli::try_parse_from(line) {
                    Err(e) if e.use_stderr() => panic!("{name}: {example}: {e}"),
                    _ => {}
                }
            }
        }
    }
}
