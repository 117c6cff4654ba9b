//! `dsbench answer`: applies the output of AskUserQuestion, and lists the invalid answers and the effect of the others.

use crate::app::store::load;
use crate::cli::asking::read_answers;
use crate::cli::commands::ask::load_or_say;
use crate::cli::prelude::*;
use crate::documents::review::handoff;
use crate::evaluation::assessment;
use crate::evaluation::assessment::difference::Difference;
use crate::evaluation::questions::askuser::Applied;

/// Apply answers from AskUserQuestion output
///
/// Applies every valid answer; exits with 1 if others are invalid, and with 2 if nothing was written.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief.
    #[arg(add = complete::briefs())]
    pub file: PathBuf,

    /// JSON file with the answers; - or no file reads stdin.
    #[arg(default_value = "-")]
    pub answers: PathBuf,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    not_stdin(&args.file)?;
    let today = context.today()?;
    let loaded = load_or_say(&args.file)?;
    let stdin = Path::new("-");
    let (name, text) = if args.answers == stdin {
        ("<stdin>".to_owned(), load::read_from(io::stdin().lock(), Path::new("<stdin>"))?)
    } else {
        (crate::app::store::error::shown(&args.answers), load::read(&args.answers)?)
    };
    let document: serde_json::Value = serde_json::from_str(&text.body).or_else(|e| {
        handoff::document(&text.body).ok_or_else(|| {
            Failure::at(vec![format!("{name}:{}:{}: not JSON: {}", e.line(), e.column(), reason(&e))])
                .hint("expected {\"answers\": {question: answer}}")
        })
    })?;
    let (after, (before, applied)) = change(loaded, &args.file, context, |loaded| {
        let (before, applied) = read_answers(loaded, &document, today)
            .map_err(|all| Failure::at(all.iter().map(|p| format!("{name}: {p}")).collect_vec()))?;
        Ok((loaded.edited(&applied.edits)?, (before, applied)))
    })?;
    let difference = assessment::difference(&before, &assessment::of(&after.brief, Some(today)));
    let unchanged = format!("no question was answered; {} is unchanged", after.name);
    // Answers that change nothing must fail, or a client that loops until nothing is open would never end.
    let given = document["answers"].as_object().is_some_and(|answers| !answers.is_empty());
    let failed = applied.answered.is_empty() && given;
    if !args.json {
        print(&applied, &difference, &mut context.out)?;
    } else if !failed {
        context.out.json(&report::answer::report(&after.name, &applied, &difference))?;
    }
    context.out.flush()?;
    for text in &applied.says {
        context.say(text);
    }
    let refused: Vec<String> = applied.refused.iter().map(|why| format!("{name}: {why}")).collect_vec();
    if failed {
        return Err(Failure::at(refused).and(Failure::new(unchanged)));
    }
    for line in &refused {
        context.say(line);
    }
    if applied.answered.is_empty() {
        context.say(&unchanged);
    }
    Ok(if applied.refused.is_empty() { Verdict::Yes } else { Verdict::No })
}

fn print(applied: &Applied, difference: &Difference, out: &mut Out) -> io::Result<()> {
    for (key, header, answered) in &applied.answered {
        let header = out.paint(Style::Bold, header);
        writeln!(out, "{header} ({})", clean(key))?;
        for edit in answered.edits.iter().filter(|e| !e.path().starts_with("notes.")) {
            writeln!(out, "  {}", clean(&edit.to_string()))?;
        }
    }
    for text in &applied.unanswered {
        writeln!(out, "not answered: {}", clean(text))?;
    }
    effects::write(difference, out)
}

/// The message without its position, which the caller prints first.
fn reason(e: &serde_json::Error) -> String {
    let text = e.to_string();
    text.split(" at line ").next().unwrap_or(&text).to_owned()
}
