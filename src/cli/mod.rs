//! The command line, with one file for each subcommand under `commands`. Results go to stdout, and everything else to
//! stderr. Exit 0 means done; 1 means a negative result, or a failure after files were written; 2 means invalid input,
//! with nothing changed.
//!
//! A command gathers its inputs, calls `report` and prints the result.

pub mod args;
pub mod calc;
mod capacity;
pub mod commands;
pub mod complete;
pub mod effects;
pub mod error;
mod limits;
mod loading;
pub mod output;
mod overview;
mod phases;
pub mod plain;
pub mod table;
pub mod today;

use std::ffi::OsString;
use std::io::Write;
use std::path::Path;
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Subcommand};

pub use crate::app::tasks::{asking, briefs, progress};
use crate::text::count;
use args::Cli;
use error::{Failure, Outcome, Verdict};
use output::{Out, Style, clean};
use progress::Progress;
use table::Table;

use crate::collect::CollectVec;
use crate::order::Order;

/// Imports that all commands share.
mod prelude {
    pub use super::briefs::{Loaded, change, not_stdin};
    pub(crate) use super::loading::{load, load_each};
    pub use super::*;
    pub(crate) use crate::app::report;
    pub use crate::app::store::error::shown;
    pub(crate) use crate::collect::CollectVec;
    pub use std::io::{self, Write};
    pub use std::path::{Path, PathBuf};
}

/// The output stream and the global options of a command.
#[derive(Debug)]
pub struct Context {
    /// Buffered stdout.
    pub out: Out,
    /// `--as-of`, unparsed: most commands never look at a date.
    pub as_of: Option<String>,
    /// Whether `--color never` was given; the session reads the environment itself.
    pub no_color: bool,
    /// The files written so far.
    written: Vec<String>,
}

impl Context {
    /// Notes a file that was written, so that a later failure names it.
    pub fn wrote(&mut self, path: &Path) {
        self.written.push(crate::app::store::error::shown(path));
    }

    /// Prints a note to stderr, and ignores write errors.
    pub fn say(&mut self, text: &str) {
        let _ = writeln!(std::io::stderr().lock(), "{}", clean(text));
    }
}

impl briefs::WriteLog for Context {
    fn wrote(&mut self, path: &Path) {
        Self::wrote(self, path);
    }

    fn backed_up(&mut self, copy: &Path) {
        let name = copy.file_name().unwrap_or_default().to_string_lossy();
        self.say(&format!("note: the former text is kept beside the document, as {name}"));
    }
}

/// Runs the program on its arguments, the program's name first.
pub fn run(args: impl IntoIterator<Item = OsString>) -> ExitCode {
    let args: Vec<OsString> = args.into_iter().collect_vec();
    let choice = output::choice_in(&args);
    let mut out = Out::stdout(choice);
    if let Some(answered) = complete::answer(&args, &mut out) {
        return finish(answered.and_then(|verdict| Ok(out.flush().map(|()| verdict)?)));
    }
    let parse =
        |args: &[OsString]| overview::grouped(Cli::command()).color(choice.for_clap()).try_get_matches_from(args);
    let matches = match parse(&args) {
        Err(e) if e.kind() == clap::error::ErrorKind::MissingRequiredArgument => {
            let briefs = brief_names();
            let completed = briefs.first().map(|name| with_brief(&args, name)).unwrap_or_default();
            match completed.iter().find_map(|args| parse(args).ok()) {
                Some(_) if briefs.len() > 1 => {
                    let failure = several_briefs(&briefs);
                    print_json_failure(&failure, &args, &mut out);
                    return finish(Err(failure));
                }
                Some(matches) => Ok(matches),
                None => Err(e),
            }
        }
        matches => matches,
    };
    let cli = match matches.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => cli,
        Err(e) => {
            // A misspelt command with arguments looks like a file with a command behind it.
            let first = args.get(1).filter(|a| e.use_stderr() && !a.to_string_lossy().starts_with('-'));
            return match first.map(|a| commands::session::before_arguments(Path::new(a))) {
                Some(Err(failure)) if e.kind() == clap::error::ErrorKind::ArgumentConflict => finish(Err(failure)),
                _ if e.use_stderr() => {
                    let text = e.render().to_string();
                    let reason = text.split("\n\n").next().unwrap_or_default().split_whitespace();
                    print_json_failure(&Failure::at(vec![reason.collect_vec().join(" ")]), &args, &mut out);
                    usage(&e)
                }
                _ => usage(&e),
            };
        }
    };
    let mut context =
        Context { out, as_of: cli.as_of.clone(), no_color: choice == output::ColorChoice::Never, written: Vec::new() };
    let outcome = commands::dispatch(cli, &mut context).and_then(|verdict| {
        context.out.flush()?;
        Ok(verdict)
    });
    // A worker of the session or of the server may still be rendering.
    crate::app::store::programs::stop_all();
    let outcome = outcome.map_err(|failure| failure.after(&context.written));
    finish(outcome.inspect_err(|failure| print_json_failure(failure, &args, &mut context.out)))
}

/// The briefs of the current folder, in alphabetical order.
fn brief_names() -> Vec<OsString> {
    let briefs = crate::app::store::briefs(Path::new(""));
    let mut names = briefs.iter().filter_map(|path| path.file_name()).map(ToOwned::to_owned).collect_vec();
    names.order();
    names
}

/// The arguments with a brief behind the command, and with it at their end.
fn with_brief(args: &[OsString], name: &OsString) -> Vec<Vec<OsString>> {
    let command = args.iter().skip(1).position(|word| word.to_str().is_some_and(args::Command::has_subcommand));
    let Some(at) = command.map(|place| place + 1) else { return Vec::new() };
    // These create a brief, or compare two.
    if ["new", "import", "diff"].iter().any(|command| args[at] == *command) {
        return Vec::new();
    }
    let name = std::slice::from_ref(name);
    [at, args.len() - 1].map(|at| [&args[..=at], name, &args[at + 1..]].concat()).into()
}

fn several_briefs(names: &[OsString]) -> Failure {
    let names = names.iter().map(|name| name.to_string_lossy()).collect_vec();
    Failure::new(format_args!("this folder has several briefs: {}", crate::text::listed(&names, 4)))
        .hint("name one of them behind the command")
}

/// Prints a failure as JSON if JSON was requested and none was printed. It reads the raw arguments, because parsing
/// them may have failed.
fn print_json_failure(failure: &Failure, args: &[OsString], out: &mut Out) {
    let words: Vec<&str> = args.iter().skip(1).filter_map(|a| a.to_str()).take_while(|a| *a != "--").collect_vec();
    let asked = words.iter().any(|word| matches!(*word, "--json" | "--format=json"))
        || words.windows(2).any(|pair| pair == ["--format", "json"]);
    let command = words.iter().find(|word| args::Command::has_subcommand(word));
    if let Some(command) = command.filter(|_| asked && !out.has_json) {
        // The failure itself is reported on stderr, also where stdout is closed.
        let _ = out
            .json(&crate::app::report::failure::report(command, &failure.lines, &failure.hints))
            .and_then(|()| out.flush());
    }
}

fn finish(outcome: Outcome) -> ExitCode {
    match outcome {
        Ok(Verdict::Yes) => ExitCode::SUCCESS,
        Ok(Verdict::No) => ExitCode::from(1),
        Ok(Verdict::Session(code)) => code,
        Err(failure) => {
            failure.report(&mut std::io::stderr().lock());
            failure.code()
        }
    }
}

/// Help and version go to stdout and succeed; everything else is a wrong usage.
fn usage(e: &clap::Error) -> ExitCode {
    match e.print() {
        Err(io) if io.kind() != std::io::ErrorKind::BrokenPipe => finish(Err(Failure::from(io))),
        _ if e.use_stderr() => ExitCode::from(2),
        _ => ExitCode::SUCCESS,
    }
}
