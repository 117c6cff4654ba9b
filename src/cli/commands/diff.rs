//! `dsbench diff`: decisions, numbers and findings that differ between two briefs.

use crate::app::report::diff::Comparison;
use crate::cli::briefs::all_read;
use crate::cli::prelude::*;

/// Compare the decisions, numbers and findings of two briefs
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Old version of the brief.
    #[arg(add = complete::briefs())]
    pub a: PathBuf,

    /// New version of the brief.
    #[arg(add = complete::briefs())]
    pub b: PathBuf,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let today = Some(context.today()?);
    let files = [&args.a, &args.b];
    let (loaded, unread) = load_each(&files);
    all_read(unread)?;
    let [(_, a), (_, b)] = &loaded[..] else { return Ok(Verdict::Yes) };
    let comparison = report::diff::compare(&a.brief, &b.brief, today).map_err(Failure::new)?;
    let out = &mut context.out;
    if args.json {
        out.json(&report::diff::report(&a.name, &b.name, &comparison))?;
        return Ok(Verdict::Yes);
    }
    let Comparison { decisions, difference, document } = comparison;
    if decisions.is_empty() && difference.numbers.is_empty() && difference.appear.is_empty() && difference.go.is_empty()
    {
        writeln!(out, "The two briefs contain the same decisions.")?;
        return Ok(Verdict::Yes);
    }
    let mut table = Table::new();
    for d in &decisions {
        let change = match (&d.before, &d.after) {
            (Some(before), Some(after)) => format!("{before} -> {after}"),
            (None, Some(after)) => format!("not stated -> {after}"),
            (Some(before), None) => format!("{before} -> not stated"),
            (None, None) => String::new(),
        };
        table.row([d.path.as_str(), &change]);
    }
    if !table.is_empty() {
        out.heading("Different decisions")?;
        table.write(out, 2, Some((1, Style::Cyan)))?;
    }
    effects::write(&difference, out)?;
    if !document.is_empty() {
        out.heading("Changes in the document")?;
    }
    for topic in &document {
        writeln!(out, "  {}", clean(&topic.topic))?;
        for (mark, style, sentences) in [("-", Style::Red, &topic.before), ("+", Style::Green, &topic.after)] {
            for sentence in sentences {
                let line = out.paint(style, &format!("{mark} {}", clean(sentence)));
                writeln!(out, "    {line}")?;
            }
        }
    }
    Ok(Verdict::Yes)
}
