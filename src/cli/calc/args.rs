//! The command line of the calculators, made from their records: one subcommand each.

use std::path::PathBuf;

use clap::{Arg, ArgAction, ArgMatches, Command};

use super::{CALCULATORS, Calculator, Need};
use crate::cli::args::usage;
use crate::collect::CollectVec;

/// The arguments after `calc`.
#[derive(Debug, Clone, Default)]
pub struct Args {
    /// Which calculator; none lists them.
    pub calculator: Option<&'static Calculator>,
    /// Flags and their text.
    pub values: Vec<(String, String)>,
    /// One JSON document.
    pub json: bool,
    /// The words of a formula, in the place of a calculator.
    pub formula: Vec<String>,
    /// The brief whose names that formula uses.
    pub brief: Option<PathBuf>,
}

fn json_flag() -> Arg {
    Arg::new("json").long("json").action(ArgAction::SetTrue).help("Print one JSON document instead of a table")
}

fn command_of(c: &'static Calculator) -> Command {
    let mut command = Command::new(c.name).about(c.about).arg(json_flag());
    for flag in c.flags {
        let mut help = flag.doc.to_owned();
        if flag.list {
            help.push_str("; separated by commas");
        }
        let mut arg = Arg::new(flag.name).long(flag.name).value_name(flag.value_name()).allow_hyphen_values(true);
        match flag.need {
            Need::Required => arg = arg.required(true),
            Need::Optional => {}
            Need::Default(value) => help = format!("{help} [default: {value}]"),
        }
        command = command.arg(arg.help(help));
    }
    command.after_help(usage(&[&format!("calc {} {}", c.name, c.example)], ""))
}

fn in_full(command: Command) -> Command {
    let list = Arg::new("list").long("list").action(ArgAction::SetTrue);
    let formula = Arg::new("formula").value_name("FORMULA").num_args(1..).allow_negative_numbers(true);
    let brief = Arg::new("brief").long("brief").value_name("FILE").value_parser(clap::value_parser!(PathBuf));
    command
        .arg(
            formula
                .conflicts_with("list")
                .help("One line of arithmetic with units; `dsbench explain worksheet` describes it"),
        )
        .arg(brief.requires("formula").help("The brief whose names it uses [default: the only one of this folder]"))
        .arg(list.help("List the calculators with their flags and results"))
        .arg(json_flag())
        .args_conflicts_with_subcommands(true)
        .arg_required_else_help(true)
        .subcommand_value_name("NAME")
        .subcommand_help_heading("Calculators")
        .disable_help_subcommand(true)
        .subcommands(CALCULATORS.iter().map(|c| command_of(c)))
}

impl clap::FromArgMatches for Args {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let Some((name, sub)) = matches.subcommand() else {
            let formula = matches.get_many::<String>("formula").into_iter().flatten().cloned().collect_vec();
            let brief = matches.get_one::<PathBuf>("brief").cloned();
            return Ok(Self { json: matches.get_flag("json"), formula, brief, ..Self::default() });
        };
        let calculator = CALCULATORS.iter().copied().find(|c| c.name == name);
        let flags = calculator.map_or(&[][..], |c| c.flags);
        let values = flags
            .iter()
            .filter_map(|f| sub.get_one::<String>(f.name).map(|v| (f.name.to_owned(), v.clone())))
            .collect_vec();
        Ok(Self { calculator, values, json: sub.get_flag("json"), ..Self::default() })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl clap::Args for Args {
    fn augment_args(command: Command) -> Command {
        // Building the calculators takes longer than most commands do.
        command
            .about("Calculate one formula with units, or run a calculator: quorums, retries, queues, leases")
            .defer(in_full)
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}
