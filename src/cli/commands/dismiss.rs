//! `dsbench dismiss`: lists the calculated statements of a brief, or dismisses one with a reason.

use crate::cli::output::wrapped;
use crate::cli::prelude::*;
use crate::evaluation::assessment::{self, Assessment};
use crate::text::clip::clip;

/// Dismiss a calculated statement that does not apply to your system
///
/// Without a statement it lists them with their ids. A dismissed one leaves the document and `check`, stays in the record, and
/// returns when its inputs change. To live with a real risk, accept it instead: `dsbench explain decisions` has both.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The brief.
    #[arg(add = complete::briefs())]
    file: PathBuf,
    /// The id of a statement, or the number of a risk.
    #[arg(requires = "because")]
    statement: Option<String>,
    /// Why it does not apply.
    #[arg(long, value_name = "REASON", requires = "statement")]
    because: Option<String>,
    /// Print one JSON document.
    #[arg(long)]
    json: bool,
}

/// The most characters of a statement in the list.
const LONGEST: usize = 150;

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let today = Some(context.today()?);
    let mut loaded = load(&args.file)?;
    let mut edits = Vec::new();
    let mut offered = Vec::new();
    if let Some((name, because)) = args.statement.as_deref().zip(args.because.as_deref()) {
        not_stdin(&args.file)?;
        (loaded, (edits, offered)) = change(loaded, &args.file, context, |loaded| {
            let facts = assessment::of(&loaded.brief, today);
            let edits = facts.with_results(|results| results.dismiss(name, because)).map_err(Failure::new)?;
            Ok((loaded.edited(&edits)?, (edits, facts.offers())))
        })?;
    }
    let facts = assessment::of(&loaded.brief, today);
    let offers = facts.offers();
    let out = &mut context.out;
    if args.json {
        out.json(&report::dismissals::report(&loaded.name, &edits, &offers, &facts.dismissals().0))?;
    } else if edits.is_empty() {
        for group in offers.chunk_by(|a, b| a.section == b.section) {
            out.heading(group[0].section.heading())?;
            for offer in group {
                entry(out, &offer.id, &clip(&offer.text, LONGEST))?;
            }
        }
        dismissed(&facts, out)?;
    } else {
        offered.retain(|old| offers.iter().all(|own| own.id != old.id));
        let effect = if offered.is_empty() { "had already left it out" } else { "no longer says:" };
        writeln!(out, "wrote {}; the document {effect}", clean(&loaded.name))?;
        for gone in offered {
            entry(out, &gone.id, &clip(&gone.text, LONGEST))?;
        }
    }
    Ok(Verdict::Yes)
}

fn entry(out: &mut Out, id: &str, text: &str) -> io::Result<()> {
    let id = out.paint(Style::Cyan, &clean(id));
    writeln!(out, "  {id}\n{}", wrapped(4, text.split(' ')).join("\n"))
}

fn dismissed(facts: &Assessment, out: &mut Out) -> io::Result<()> {
    let all = &facts.dismissals().0;
    if !all.is_empty() {
        out.heading("Dismissed")?;
    }
    for own in all {
        entry(out, &own.id, own.notice.as_ref().map_or(&own.because, |notice| &notice.text))?;
    }
    Ok(())
}
