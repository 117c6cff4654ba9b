//! `dsbench handoff`: writes the package for an external reviewer, and on request runs a read-only client on it. The
//! reply is saved unchanged; `review --reply` imports it.

mod process;

use std::time::Duration;

use clap::ValueEnum;

use crate::app::store::export_target::OutDir;
use crate::app::store::{Dirs, config};
use crate::app::tasks::escape::escaped_json;
use crate::app::tasks::handoff::{PreparedPackage, Request, default_folder, write_package};
use crate::cli::briefs::{Behind, judge};
use crate::cli::prelude::*;
use crate::documents::review::handoff::{self, About, CLIENTS, Role};
use crate::model::brief::Span;

/// Prepare a brief for an external reviewer; with --run, start a read-only client
///
/// The package contains the request for the tool, the prompt as text, the brief, its findings and a reply form.
/// `dsbench review FILE --reply PATH` imports the reply as comments that you accept or reject.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief.
    #[arg(add = complete::briefs_and_documents())]
    pub file: PathBuf,

    /// Tool that will read the package.
    #[arg(long, value_enum)]
    pub to: To,

    /// Client that the tool starts.
    #[arg(long, value_name = "NAME", default_value = CLIENTS[0].name)]
    pub cli: String,

    /// Role of the reviewer: default, planner or codereviewer; by default it follows from --about.
    #[arg(long, value_name = "ROLE")]
    pub role: Option<String>,

    /// Scope of the review: algorithm, design or changes.
    #[arg(long, value_name = "WHAT", default_value = "design")]
    pub about: String,

    /// Output folder [default: handoff/NAME].
    #[arg(long, value_name = "DIR")]
    pub out: Option<PathBuf>,

    /// Start the client, read-only and without a shell, and save its reply in the package.
    #[arg(long)]
    pub run: bool,

    /// Time limit for the client (with --run).
    #[arg(long, value_name = "TIME", default_value = "30min")]
    pub timeout: Span,
}

/// The tools a package can be for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum To {
    /// A tool that starts other command-line reviewers.
    Clink,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let about = parse_choice("--about", &args.about, About::ALL.iter().map(|(a, w)| (*w, *a)))?;
    let role = match &args.role {
        Some(text) => parse_choice("--role", text, Role::ALL.iter().map(|r| (r.word(), *r)))?,
        None => about.role(),
    };
    let client = parse_choice("--cli", &args.cli, CLIENTS.iter().map(|c| (c.name, c)))?;
    let path = Behind::of(&args.file)?.path;
    not_stdin(&path)?;
    let loaded = load(&path)?;
    let folder = args.out.clone().unwrap_or_else(|| default_folder(&path));
    let request = Request {
        about,
        role,
        cli: &args.cli,
        folder,
        today: context.today()?,
        if_taken: "choose another folder with --out, or move this one away",
    };
    let prepared = write_package(&loaded, &path, request, context)?;
    writeln!(context.out, "wrote {}", clean(&shown(&prepared.folder)))?;
    for (name, _) in &prepared.package.files {
        writeln!(context.out, "  {}", clean(name))?;
    }
    let file = shown(&path);
    if args.run {
        let command = configured_command(client.name)?
            .unwrap_or_else(|| client.command.iter().map(|w| (*w).to_owned()).collect_vec());
        return run_client(&command, &prepared, (client.name, role), (&file, args.timeout), context);
    }
    writeln!(context.out, "In a host that provides clink, enter:\n  {}", clean(&prepared.package.sentence))?;
    let reply = shown(&prepared.folder.join("reply.json"));
    writeln!(context.out, "To import the reply: dsbench review {} --reply {}", clean(&file), clean(&reply))?;
    Ok(Verdict::Yes)
}

/// The command that the user configured for a client.
fn configured_command(name: &str) -> Result<Option<Vec<String>>, Failure> {
    let (config, problems) = config::read(&Dirs::from_env()?);
    if !problems.is_empty() {
        return Err(Failure::at(problems.iter().map(ToString::to_string).collect_vec()));
    }
    Ok(config.handoff.get(name).cloned())
}

fn run_client(
    command: &[String],
    prepared: &PreparedPackage,
    (name, role): (&str, Role),
    (file, timeout): (&str, Span),
    context: &mut Context,
) -> Outcome {
    let limit = Duration::from_secs_f64((timeout.get() / 1000.0).clamp(1.0, 86_400.0));
    context.say(&format!("running {} with a limit of {timeout}", command.join(" ")));
    let ended = process::run(command, &prepared.folder, &prepared.package.prompt, limit)
        .map_err(|e| Failure::new(e).hint("set the command under [handoff] in the configuration"))?;
    let dir = OutDir::make(&prepared.folder)?;
    let envelope = ended.envelope(name, role.word(), command);
    let (path, _) =
        dir.write(Path::new(file), "reply.json", &escaped_json(&envelope), true, |old| judge("reply.json", old))?;
    writeln!(context.out, "wrote {}", clean(&shown(&path)))?;
    if let Some(why) = ended.failed(timeout) {
        return Err(Failure::new(why).hint(format_args!("its output is in {}", shown(&path))));
    }
    let reply = handoff::parse(&ended.output);
    if let Some(why) = &reply.error {
        return Err(Failure::new(format_args!("the client failed: {}", clean(why)))
            .hint(format_args!("its output is in {}", shown(&path))));
    }
    for (i, point) in reply.points.iter().enumerate() {
        let severity = point.severity.map_or("comment", |s| s.word());
        let place = if point.place.is_empty() { String::new() } else { format!(" {}", point.place) };
        writeln!(context.out, "  {}. {severity}{}: {}", i + 1, clean(&place), clean(&point.text))?;
    }
    let verdict = reply.verdict.map_or("no verdict", |v| v.word());
    writeln!(context.out, "{} comments, {verdict}; the brief is unchanged", reply.points.len())?;
    writeln!(context.out, "To import them: dsbench review {} --reply {}", clean(file), clean(&shown(&path)))?;
    Ok(Verdict::Yes)
}

fn parse_choice<'a, T>(flag: &str, text: &str, all: impl Iterator<Item = (&'a str, T)>) -> Result<T, Failure> {
    let mut words = Vec::new();
    for (name, value) in all {
        if name == text {
            return Ok(value);
        }
        words.push(name);
    }
    Err(Failure::new(format_args!("{flag}: found \"{text}\", expected one of {}", words.join(", "))))
}
