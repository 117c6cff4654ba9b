//! `dsbench reference`: the pages that come with the program.

use crate::app::report::reference::report;
use crate::cli::commands::explain;
use crate::cli::{Context, Outcome, Style, Table, Verdict, complete};
use crate::evaluation::reference::PAGES;

/// List the pages of the manual, or print one
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Page or folder: tutorial, rules/RTY-01, patterns.
    #[arg(add = complete::pages())]
    pub name: Option<String>,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let report = report(args.name.as_deref());
    let out = &mut context.out;
    if report.pages.is_empty() {
        let name = args.name.as_deref().unwrap_or_default();
        return Err(explain::nearest(name, PAGES.iter().flat_map(|p| [p.name(), p.kind()])));
    }
    if args.json {
        out.json(&report)?;
        return Ok(Verdict::Yes);
    }
    if let Some(text) = &report.pages[0].text {
        out.markdown(text)?;
        return Ok(Verdict::Yes);
    }
    for pages in report.pages.chunk_by(|a, b| a.folder == b.folder) {
        if args.name.is_none() {
            let heading = if pages[0].folder.is_empty() { "pages" } else { pages[0].folder };
            out.heading(heading)?;
        }
        let mut table = Table::new();
        for page in pages {
            table.row([page.name, page.title]);
        }
        table.write(out, 2, Some((0, Style::Cyan)))?;
    }
    Ok(Verdict::Yes)
}
