//! `dsbench diagnose`: ranks hypotheses by symptoms and answers, and suggests the next question and action.

mod text;

use crate::cli::prelude::*;
use crate::diagnose::{Answers, Asked, Hypothesis, diagnose, edits};
use crate::report::diagnose::AffectedSystem;
use crate::tasks::diagnosis::{observe, set_answer, stated_symptoms, suggestion};

/// Find the likely causes of an incident, and what to check and do next
///
/// Symptoms open trees of hypotheses, and your answers rank them. With a brief, its numbers and findings are shown for
/// each hypothesis.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Brief of the affected system; adds its numbers and findings.
    #[arg(add = complete::briefs())]
    pub file: Option<PathBuf>,

    /// Observed symptom: an id, a tree or a description; can be repeated.
    #[arg(long, value_name = "ID", add = complete::symptoms())]
    pub symptom: Vec<String>,

    /// Answer to a question, such as 5.3.q2=yes (yes, no or unknown); can be repeated.
    #[arg(long, value_name = "ID=ANSWER")]
    pub answer: Vec<String>,

    /// Add the failure mode, the risk and the change of this hypothesis to the brief.
    #[arg(long, value_name = "ID", requires = "file", conflicts_with = "json")]
    pub apply: Option<String>,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let answers = parse_answers(&args.answer)?;
    let mut observed = observe(&args.symptom, "`dsbench diagnose` lists the symptoms")?;
    let to_apply = args.apply.as_deref().map(hypothesis).transpose()?;
    let mut system = None;
    if let Some(path) = &args.file {
        if let Some(hypothesis) = to_apply {
            return apply(hypothesis, path, context);
        }
        let loaded = load(path)?;
        if observed.is_empty() {
            observed = stated_symptoms(&loaded.brief);
        }
        system = Some(AffectedSystem::analyse(loaded.brief, context.today()?));
    }
    let diagnosis = diagnose(&observed, &answers);
    if args.json {
        context.out.json(&report::diagnose::report(&diagnosis, system.as_ref(), &answers))?;
    } else {
        text::write(&diagnosis, system.as_ref(), &answers, &mut context.out)?;
    }
    Ok(Verdict::Yes)
}

/// Reports all invalid answers at once.
fn parse_answers(given: &[String]) -> Result<Answers, Failure> {
    let mut answers = Answers::default();
    let mut wrong = Vec::new();
    for text in given {
        let Some((id, word)) = text.split_once('=') else {
            wrong.push(format!("error: --answer {text}: expected ID=ANSWER, such as 5.3.q2=yes"));
            continue;
        };
        wrong.extend(set_answer(&mut answers, id, word).err().map(|why| format!("error: --answer {text}: {why}")));
    }
    if wrong.is_empty() {
        return Ok(answers);
    }
    Err(Failure::at(wrong).hint("`dsbench diagnose --symptom ID` lists the questions of its trees"))
}

fn hypothesis(id: &str) -> Result<&'static Hypothesis, Failure> {
    match Asked::find(id) {
        Some((Asked::Number(_, hypothesis), _)) => Ok(hypothesis),
        _ => Err(Failure::new(format_args!("unknown hypothesis \"{id}\"{}", suggestion(id)))
            .hint("a hypothesis id looks like 5.3.h1")),
    }
}

/// Adds the failure mode, the risk and the change of a hypothesis to the brief.
fn apply(hypothesis: &Hypothesis, path: &std::path::Path, context: &mut Context) -> Outcome {
    not_stdin(path)?;
    let (_, edits) = change(load(path)?, path, context, |loaded| {
        let edits = edits(hypothesis, &loaded.brief);
        Ok((loaded.edited(&edits)?, edits))
    })?;
    if edits.is_empty() {
        writeln!(context.out, "{}: the changes for {} are already there", shown(path), hypothesis.id)?;
        return Ok(Verdict::Yes);
    }
    for edit in &edits {
        if let crate::brief::Edit::Set { path, value: crate::brief::Value::Table(_) } = edit {
            writeln!(context.out, "wrote {}", clean(path))?;
        }
    }
    writeln!(context.out, "Complete the owner, the rollback and the targets of the change.")?;
    Ok(Verdict::Yes)
}
