//! `dsbench plan`: the designs that keep some requirements. It exits with 1 if there is none.

mod rollout;
mod settings;

use clap::{Arg, ArgMatches, Command};

use crate::app::tasks::plan::{NEW_FILE, Task};
use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::evaluation::plan::requirements::REQUIREMENTS;
use crate::evaluation::plan::{Candidate, Plan, Recovery, Request};
use crate::text::number::whole_percent;

/// Propose regions and replicas, timeouts, a shard key or a rollout
#[derive(Debug, clap::Args)]
pub struct Args {
    /// A brief with the requirements. Without one, the flags state them, or else the only brief of the folder.
    #[arg(add = complete::briefs())]
    file: Option<PathBuf>,

    /// Write the design with this number, and the others as options. Without a file, to design.brief.toml.
    #[arg(long, value_name = "N", num_args = 0..=1, default_missing_value = "1")]
    apply: Option<usize>,

    /// Propose the phases between today and the target of the brief; --apply writes them.
    #[arg(long, conflicts_with_all = REQUIREMENTS.iter().map(|one| one.name).chain(["dataset", "provider"]))]
    rollout: bool,

    /// Propose the timeout, attempts, retry budget and pool of every call.
    #[arg(long, conflicts_with_all = REQUIREMENTS.iter().map(|one| one.name).chain(["dataset", "provider", "rollout"]))]
    calls: bool,

    /// Compare the candidate shard keys of a dataset.
    #[arg(long, conflicts_with_all = REQUIREMENTS.iter().map(|one| one.name).chain(["provider", "rollout", "calls"]))]
    shards: bool,

    /// The dataset to place. Default: the first system of record.
    #[arg(long, value_name = "ID")]
    dataset: Option<String>,

    /// Search all regions of this provider.
    #[arg(long, value_name = "NAME", value_parser = crate::geography::PROVIDERS)]
    provider: Option<String>,

    /// Print one JSON document.
    #[arg(long)]
    json: bool,

    #[command(flatten)]
    requirements: Given,
}

/// One flag for each requirement.
#[derive(Debug)]
struct Given(Vec<(String, String)>);

impl clap::FromArgMatches for Given {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let given = |name: &str| Some((name.to_owned(), matches.get_one::<String>(name)?.clone()));
        Ok(Self(REQUIREMENTS.iter().filter_map(|one| given(one.name)).collect_vec()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|given| *self = given)
    }
}

impl clap::Args for Given {
    fn augment_args(command: Command) -> Command {
        let flags =
            REQUIREMENTS.iter().map(|one| Arg::new(one.name).long(one.name).value_name(one.value_name).help(one.doc));
        command.args(flags.map(|flag| flag.help_heading("Requirements")))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

pub(crate) fn run(args: &Args, context: &mut Context) -> Outcome {
    let request =
        Request { dataset: args.dataset.as_deref(), provider: args.provider.as_deref(), today: Some(context.today()?) };
    let only = || crate::app::store::only_brief(std::path::Path::new("")).filter(|_| args.requirements.0.is_empty());
    let file = args.file.clone().or_else(|| Some(only()?.file_name()?.into()));
    if args.rollout || args.calls || args.shards {
        let file =
            file.ok_or_else(|| Failure::new("this proposal needs a brief").hint("name its file behind `plan`"))?;
        return if args.rollout {
            rollout::run(args, &file, context)
        } else {
            settings::run(args, &file, request, context)
        };
    }
    let task = Task { file: file.as_deref(), requirements: args.requirements.0.clone(), request, apply: args.apply };
    let (plan, written) = task.run(context)?;
    let (written, out) = (written.map(shown), &mut context.out);
    match (args.apply, &written) {
        _ if args.json => out.json(&report::plan::report(&plan, written.as_deref(), true))?,
        (Some(number), Some(file)) => {
            write_design(number, &plan.designs[number - 1], out)?;
            paragraph(0, &format!("wrote {file}: this design, and the others as options"), out)?;
        }
        _ => write_plan(&plan, &file.as_deref().map_or(NEW_FILE.to_owned(), shown), out)?,
    }
    Ok(if plan.designs.is_empty() { Verdict::No } else { Verdict::Yes })
}

fn paragraph(indent: usize, text: &str, out: &mut Out) -> io::Result<()> {
    writeln!(out, "{}", wrapped(indent, text.split(' ')).join("\n"))
}

fn write_design(number: usize, design: &Candidate, out: &mut Out) -> io::Result<()> {
    let lines = wrapped(3, design.description.split(' ')).join("\n").replace("\n  ", "\n");
    let title = out.paint(Style::Bold, &format!("{number}{}", &lines[1..]));
    writeln!(out, "{title}")?;
    let mut table = crate::cli::table::Table::new();
    let after = if design.recovery == Recovery::None { "" } else { "write, after a failover" };
    table.row(["clients", "", "  write", "   read", after]);
    for times in &design.times {
        let ms =
            |ms: f64| format!("{:>7}", format!("{}{}ms", if times.estimated { "~" } else { "" }, ms.round().max(1.0)));
        let cells = [ms(times.write_ms), ms(times.read_ms), times.write_after_loss_ms.map(ms).unwrap_or_default()];
        table.row([times.region.clone(), format!("{:>4}", whole_percent(times.share))].into_iter().chain(cells));
    }
    table.write(out, 5, None)?;
    report::plan::remarks(design).iter().try_for_each(|text| paragraph(3, text, out))?;
    writeln!(out)
}

fn write_plan(plan: &Plan, file: &str, out: &mut Out) -> io::Result<()> {
    if !plan.designs.is_empty() {
        paragraph(0, &format!("Requirements: {}.", plan.requirements.join("; ")), out)?;
    }
    plan.notes.iter().try_for_each(|text| paragraph(0, text, out))?;
    writeln!(out)?;
    (1..).zip(&plan.designs).try_for_each(|(number, design)| write_design(number, design, out))?;
    if !plan.relaxations.is_empty() {
        out.heading("A design exists with any one of these changes")?;
        plan.relaxations.iter().try_for_each(|text| paragraph(2, &format!("- {text}"), out))?;
        writeln!(out)?;
    }
    if !plan.rejected.is_empty() {
        out.heading("Rejected")?;
    }
    for one in &plan.rejected {
        let rule = one.rule.map(|id| format!(" ({id})")).unwrap_or_default();
        paragraph(2, &format!("- {}: {}{rule}", one.name, one.reason), out)?;
    }
    if plan.designs.is_empty() {
        return Ok(());
    }
    let is_estimated = plan.designs.iter().flat_map(|design| &design.times).any(|times| times.estimated);
    let estimates = if is_estimated { "; ~ marks estimated round trips" } else { "" };
    writeln!(out)?;
    paragraph(0, &format!("Times are medians{estimates}. Add --apply 1 to write that design to {file}."), out)
}
