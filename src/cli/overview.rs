//! The list of commands in `dsbench help`, grouped by the task that people come with.

use std::fmt::Write as _;

/// Each task with its commands, the main ones first.
const TASKS: [(&str, &[&str]); 4] = [
    ("From a brief to its document", &["new", "check", "fix", "export"]),
    ("Test and improve a design", &["simulate", "verify", "plan", "review"]),
    ("Start from a running system", &["import", "scan", "diagnose"]),
    ("Learn", &["demo", "explain", "reference"]),
];

const FIRST_STEPS: &str = "\
Run `dsbench` and fill in one card for each part of your distributed system.
Your answers are kept in one text file, the brief. The document goes to docs/.
`dsbench reference tutorial` shows each step, in ten minutes.";

/// The width of the help.
const WIDTH: usize = 100;

/// The root command with its commands in groups. Those without a task are only named.
pub(super) fn grouped(root: clap::Command) -> clap::Command {
    let heading = root.get_styles().get_header();
    let mut text = String::new();
    for (task, names) in TASKS {
        let _ = writeln!(text, "{heading}{task}:{heading:#}");
        for command in names.iter().filter_map(|name| root.find_subcommand(name)) {
            let _ = writeln!(text, "  {:<10} {}", command.get_name(), command.get_about().cloned().unwrap_or_default());
        }
        text.push('\n');
    }
    let _ = write!(text, "{heading}More commands{heading:#} (`dsbench help COMMAND` describes each):\n ");
    let others = root.get_subcommands().map(clap::Command::get_name);
    for name in others.filter(|name| !TASKS.iter().any(|(_, names)| names.contains(name))) {
        let is_full = text.lines().last().is_some_and(|line| line.len() + name.len() >= WIDTH - 20);
        let _ = write!(text, "{} {name}", if is_full { "\n " } else { "" });
    }
    let options = format!("{heading}Options:{heading:#}\n{{positionals}}\n{{options}}");
    root.help_template(format!(
        "{{about-with-newline}}\n{FIRST_STEPS}\n\n{{usage-heading}} {{usage}}\n\n{text}\n\n{options}{{after-help}}"
    ))
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;
    use crate::cli::args::Cli;

    #[test]
    fn the_help_names_every_command_and_describes_the_main_ones_by_task() {
        let help = grouped(Cli::command()).render_help().to_string();
        for command in Cli::command().get_subcommands() {
            assert!(help.split_whitespace().any(|word| word == command.get_name()), "{}\n{help}", command.get_name());
        }
        let place = |text: &str| help.find(text).unwrap_or_else(|| panic!("{text}\n{help}"));
        let main_job =
            ["Describe a system", "reference tutorial", "  check  ", "  fix  ", "  export  ", "Test and improve"];
        assert!(main_job.map(place).is_sorted() && place("Test and improve") < place("  plan  "), "{help}");
        assert!(!help.contains("roff") && help.lines().all(|line| line.len() <= WIDTH), "{help}");
    }
}
