//! `dsbench review`: prints the report of a review, and applies the decisions of its flags, all or none.

mod decisions;

use crate::app::report::review::ReviewedFile;
use crate::app::store::source_of;
use crate::app::tasks::files;
use crate::cli::briefs::{Behind, document_name, missing_targets};
use crate::cli::prelude::*;
use crate::documents::export::wrap;
use crate::documents::review::{self, Readiness};
use crate::evaluation::assessment;
use crate::evaluation::assessment::difference::Difference;
use crate::model::brief::Date;

/// Review a brief: show decisions, open findings and readiness
///
/// Prints a Markdown report. Decisions are written to the brief, all or none; each needs --by, and most need a --note.
/// The brief may use an older format, or be identified by a document exported from it.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief, or a document exported from it.
    #[arg(add = complete::briefs_and_documents())]
    pub file: PathBuf,

    /// Write the report to this folder instead of printing it.
    #[arg(long, value_name = "DIR")]
    pub out: Option<PathBuf>,

    /// Overwrite a report that was edited by hand or not created by dsbench.
    #[arg(long, requires = "out")]
    pub force: bool,

    /// Exit with 1 unless the brief is ready.
    #[arg(long)]
    pub check: bool,

    /// Print one JSON document.
    #[arg(long, conflicts_with = "out")]
    pub json: bool,

    #[command(flatten)]
    pub decisions: Decisions,
}

/// The flags that record decisions.
#[derive(Debug, Default, clap::Args)]
#[command(next_help_heading = "Decisions")]
pub struct Decisions {
    /// Name of the reviewer.
    #[arg(long, value_name = "NAME")]
    pub by: Option<String>,

    /// Apply the suggested fix of this finding.
    #[arg(long, value_name = "KEY", add = complete::findings())]
    pub fix: Vec<String>,

    /// Waive this finding until a date; --note is the justification, at least 40 characters.
    #[arg(long, value_name = "KEY", add = complete::findings())]
    pub waive: Vec<String>,

    /// Dispute this finding; --note explains why it is wrong here.
    #[arg(long, value_name = "KEY", add = complete::findings())]
    pub dispute: Vec<String>,

    /// Defer this finding; --note explains what it waits for.
    #[arg(long, value_name = "KEY", add = complete::findings())]
    pub defer: Vec<String>,

    /// Answer a checklist item: yes, no or moot.
    #[arg(long, value_name = "ID=ANSWER")]
    pub item: Vec<String>,

    /// Reason for all decisions of this command.
    #[arg(long, value_name = "TEXT")]
    pub note: Option<String>,

    /// Expiry date of a waiver or deferral.
    #[arg(long, value_name = "DATE")]
    pub until: Option<Date>,

    /// Import the reply of another reviewer as comments to accept or reject; - reads stdin.
    #[arg(long, value_name = "PATH")]
    pub reply: Option<PathBuf>,

    /// Accept a comment: the number of the note and of the comment, such as 1.2.
    #[arg(long, value_name = "N.M")]
    pub accept: Vec<String>,

    /// Reject a comment.
    #[arg(long, value_name = "N.M")]
    pub reject: Vec<String>,

    /// Record the verdict: agree, object or unsure.
    #[arg(long, value_name = "VERDICT")]
    pub verdict: Option<String>,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let today = Some(context.today()?);
    let behind = Behind::of(&args.file)?;
    let path = behind.path.as_path();
    let loaded = load(path)?;
    let reply = args.decisions.reply.as_deref().map(decisions::reply_text).transpose()?;
    let (now, (made, before)) = change(loaded, path, context, |loaded| {
        let made = decisions::from_flags(&args.decisions, reply.as_deref(), loaded, today)?;
        if made.is_empty() {
            return Ok((loaded.edited(&[])?, (made, None)));
        }
        not_stdin(path)?;
        let mut now = loaded.edited(&made[0].edits)?;
        for one in &made[1..] {
            now = now.edited(&one.edits)?;
        }
        Ok((now, (made, Some(assessment::of(&loaded.brief, today)))))
    })?;
    if let Some(old) = now.migrated.as_ref().filter(|_| made.is_empty()) {
        context.say(&format!(
            "{} uses schema {}; it is converted in memory, and the file is unchanged",
            now.name, old.from
        ));
    }
    let facts = assessment::of(&now.brief, today);
    if let Some(before) = before.filter(|_| !args.json) {
        write_decisions(&made, &assessment::difference(&before, &facts), path, &mut context.out)?;
    }
    let found = facts.offered();
    let review = review::review(&now.brief, &found, today);
    let missing_targets = missing_targets(path, &now.brief);
    if args.json {
        let migrated_from = now.migrated.as_ref().map(|old| old.from);
        let file =
            ReviewedFile { name: &now.name, migrated_from, changed: behind.changed(&now.brief), missing_targets };
        context.out.json(&report::review::report(file, &review, facts.promises()))?;
    } else if made.is_empty() || args.out.is_some() {
        let mut body = review::markdown_of(&facts, &review, behind.changed(&now.brief));
        let files: Vec<(String, String)> = missing_targets.into_iter().map(|m| (m.change, m.target)).collect_vec();
        body.push_str(&review::missing_files(&files));
        write_markdown(args, &now, path, &body, context)?;
    } else {
        writeln!(context.out, "{}: {}", clean(&now.name), review.readiness().word())?;
    }
    let ready = review.readiness() == Readiness::Ready;
    Ok(if args.check && !ready { Verdict::No } else { Verdict::Yes })
}

/// Prints the decisions and their effect.
fn write_decisions(
    made: &[decisions::AppliedDecision],
    effect: &Difference,
    path: &Path,
    out: &mut Out,
) -> std::io::Result<()> {
    for one in made {
        writeln!(out, "{}", clean(&one.text))?;
        for edit in one.edits.iter().filter(|e| !e.path().starts_with("review")) {
            writeln!(out, "  {}", clean(&edit.to_string()))?;
        }
    }
    effects::write(effect, out)?;
    writeln!(out, "wrote {}", shown(path))
}

fn write_markdown(args: &Args, now: &Loaded, path: &Path, body: &str, context: &mut Context) -> Result<(), Failure> {
    let Some(folder) = &args.out else { return Ok(context.out.markdown(body)?) };
    let text = wrap(&now.brief, &source_of(folder, path), body);
    let name = review::file_name(&document_name(path));
    for (written, _) in files::write(&files::plan(path, [(name, text)]), folder, args.force, context)? {
        writeln!(context.out, "wrote {}", clean(&shown(&written)))?;
    }
    Ok(())
}
