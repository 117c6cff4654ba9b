//! `dsbench` without a subcommand: opens the interactive session, or names the alternatives if there is no terminal.

use clap::CommandFactory;

use crate::cli::args::Cli;
use crate::cli::plain;
use crate::cli::prelude::*;
use crate::model::brief::reader::nearest;

pub fn run(file: Option<&Path>, plain: bool, context: &mut Context) -> Outcome {
    if let Some(path) = file {
        not_a_command(path)?;
        // A symbolic link that cannot be resolved, such as a loop, is an error and not a new brief.
        if let (true, Err(error)) = (path.is_symlink(), std::fs::metadata(path))
            && error.kind() != std::io::ErrorKind::NotFound
        {
            return Err(crate::app::store::Error::io("read", path, error).into());
        }
    }
    if plain {
        let Some(path) = file else {
            return Err(Failure::new("--plain requires a file").hint("dsbench --plain NAME.brief.toml"));
        };
        return plain::run(path, None, context);
    }
    full(file, context)
}

#[cfg(feature = "tui")]
fn full(file: Option<&Path>, context: &mut Context) -> Outcome {
    use crate::cli::error::Verdict;
    use crate::tui::{run, terminal};
    if let Some(why) = terminal::refusal() {
        return Err(instead(Failure::new(why.lines().next().unwrap_or_default()), file));
    }
    let options = run::Options {
        dirs: crate::app::store::Dirs::from_env()?,
        file: file.map(Path::to_path_buf),
        today: context.today()?,
        no_color: context.no_color,
        hint: None,
    };
    Ok(Verdict::Session(run::run(options)))
}

#[cfg(not(feature = "tui"))]
fn full(file: Option<&Path>, _: &mut Context) -> Outcome {
    Err(instead(Failure::new("this build does not include the interactive session"), file))
}

/// The commands that do the same without a terminal.
fn instead(failure: Failure, file: Option<&Path>) -> Failure {
    let name = file.map_or_else(|| "FILE".to_owned(), shown);
    failure.hint(format_args!(
        "without a terminal, use dsbench ask {name}, dsbench derive {name}, dsbench check {name}, dsbench export {name}"
    ))
}

/// Rejects a misspelt command, which would otherwise become the name of a new brief.
pub fn not_a_command(path: &Path) -> Result<(), Failure> {
    let Some(word) = path.to_str().filter(|w| !w.contains(['.', '/', '\\'])) else { return Ok(()) };
    if path.exists() {
        return Ok(());
    }
    let command = Cli::command();
    match nearest(word, command.get_subcommands().map(clap::Command::get_name)) {
        Some(near) if near != word => Err(Failure::new(format_args!("unknown command or file \"{word}\""))
            .hint(format_args!("did you mean `dsbench {near}`?"))),
        _ => Ok(()),
    }
}

/// The same for a word that arguments follow, which only a command or an existing file can be.
pub(crate) fn before_arguments(path: &Path) -> Result<(), Failure> {
    not_a_command(path)?;
    match path.to_str() {
        Some(word)
            if !word.contains(['.', '/', '\\']) && !path.exists() && Cli::command().find_subcommand(word).is_none() =>
        {
            Err(Failure::new(format_args!("unknown command \"{word}\"")).hint("`dsbench --help` lists the commands"))
        }
        _ => Ok(()),
    }
}
