//! `dsbench limit`: lists the templates of checks, shows one, or adds one to a brief.

use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::evaluation::numbers::checks::{Standing, worksheet};
use crate::model::brief::worksheet::templates::{Filled, TEMPLATES, Template};
use crate::model::brief::{self, Brief, Problem};
use crate::model::system::System;
use crate::text::{capital, listed};

/// Add a limit of your own to a brief, from a template
///
/// Without arguments it lists the templates, and with a template alone it shows its questions. An answer is a number, a formula
/// or a name of the brief. `dsbench explain worksheet` describes formulas, checks and scenarios.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The template, such as quota, threads or job.
    template: Option<String>,
    /// The brief that gets the check.
    #[arg(add = complete::briefs())]
    file: Option<PathBuf>,
    /// Answers; repeat one for each term of a sum.
    #[arg(value_name = "QUESTION=ANSWER")]
    answers: Vec<String>,
    /// Name of the new check [default: that of the template]
    #[arg(long, value_name = "NAME", requires = "file")]
    name: Option<String>,
    /// Print one JSON document.
    #[arg(long)]
    json: bool,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let template =
        args.template.as_deref().map(|name| Template::named(name).ok_or_else(|| unknown(name))).transpose()?;
    let out = &mut context.out;
    match (template, &args.file) {
        (Some(template), Some(file)) => add(template, file, args, context)?,
        (one, _) if args.json => out.json(&report::limits::templates(one))?,
        (Some(template), None) => describe(template, out)?,
        (None, _) => {
            let mut table = Table::new();
            for template in TEMPLATES.iter() {
                table.row([template.name.as_str(), &template.title]);
            }
            table.write(out, 0, Some((0, Style::Cyan)))?;
        }
    }
    Ok(Verdict::Yes)
}

fn unknown(name: &str) -> Failure {
    let names = TEMPLATES.iter().map(|template| template.name.as_str());
    Failure::new(format_args!("unknown template \"{name}\"")).near(
        name,
        names,
        "the template comes first; `dsbench limit` lists them",
    )
}

fn describe(template: &Template, out: &mut Out) -> io::Result<()> {
    out.heading(&template.title)?;
    writeln!(out, "  {}\n", template.test)?;
    let mut table = Table::new();
    let mut example = vec![format!("dsbench limit {} FILE", template.name)];
    for question in &template.questions {
        let default = question.default.as_ref().map_or_else(String::new, |default| format!(" [{default}]"));
        table.row([question.name.clone(), format!("{}{default}", question.ask)]);
        example.extend(question.example.iter().map(|answer| format!("{}='{answer}'", question.name)));
    }
    table.write(out, 2, Some((0, Style::Cyan)))?;
    writeln!(out, "\nThis example needs {} of {}:", template.example.need, template.example.limit)?;
    writeln!(out, "{}", wrapped(2, example).join(" \\\n  "))
}

fn add(template: &'static Template, file: &Path, args: &Args, context: &mut Context) -> Result<(), Failure> {
    not_stdin(file)?;
    let mut answers = Vec::new();
    for answer in &args.answers {
        let Some((question, text)) = answer.split_once('=') else {
            let failure = Failure::new(format_args!("found \"{answer}\", expected QUESTION=ANSWER"));
            return Err(failure.hint("put an answer with spaces in quotes, as in time='1.5 s'"));
        };
        answers.push((question.trim().to_lowercase(), text.trim().to_owned()));
    }
    let (after, filled) = change(load(file)?, file, context, |loaded| {
        let filled = template.fill(&loaded.brief, args.name.as_deref(), &answers).map_err(Failure::new)?;
        refuse_mistakes(&loaded.brief, &filled)?;
        Ok((loaded.edited(&filled.edits)?, filled))
    })?;
    let w = System::new(&after.brief);
    let Some(check) = worksheet(&w).check(&filled.check) else { return Ok(()) };
    let out = &mut context.out;
    if args.json {
        return Ok(out.json(&report::limits::added(&after.name, &filled.edits, check))?);
    }
    writeln!(out, "wrote {}", clean(&after.name))?;
    let mut lines = filled.edits.iter().map(|edit| (2, edit.to_string())).collect_vec();
    if let Standing::Open(why) = &check.standing {
        lines.push((0, format!("The check is open: {why}.")));
    } else if let Some(worst) = &check.worst {
        lines.push((0, format!("{}.", capital(&worst.comparison()))));
    }
    for (question, value) in &filled.open {
        let candidates = question.candidates(&after.brief);
        let choice =
            if candidates.is_empty() { String::new() } else { format!(" The brief has {}.", listed(candidates, 4)) };
        lines.push((2, format!("{value}: {}{choice}", question.ask)));
    }
    for (indent, text) in lines {
        writeln!(out, "{}", wrapped(indent, text.split(' ')).join("\n"))?;
    }
    Ok(())
}

/// Names a wrong answer by its value, since the lines of a file that is not written would mislead.
fn refuse_mistakes(before: &Brief, filled: &Filled<'_>) -> Result<(), Failure> {
    let problems = match brief::with_edits(before, &filled.edits) {
        Ok(after) => brief::misfits(&after, &filled.edits),
        Err(problems) => problems,
    };
    if problems.is_empty() {
        return Ok(());
    }
    let lines = problems.iter().map(Problem::words).map(|words| format!("error: {words}"));
    Err(Failure::at(lines.collect_vec()).hint("nothing was changed; the template alone shows an example"))
}
