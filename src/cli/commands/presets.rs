//! `dsbench presets`: the published systems that a brief can start from.

use crate::cli::prelude::*;
use crate::model::templates::{PRESETS, preset};

/// List the presets or print one
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The preset to print.
    #[arg(add = complete::presets())]
    pub name: Option<String>,

    /// Print one JSON document.
    #[arg(long)]
    pub json: bool,
}

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    let one = args.name.as_ref().map(|name| preset(name).ok_or_else(|| unknown(name))).transpose()?;
    let out = &mut context.out;
    if args.json {
        out.json(&report::presets::report(one))?;
    } else if let Some(preset) = one {
        out.write_all(preset.text.as_bytes())?;
    } else {
        let mut table = Table::new();
        for preset in PRESETS {
            table.row([preset.name, preset.about]);
        }
        table.write(out, 0, Some((0, Style::Cyan)))?;
    }
    Ok(Verdict::Yes)
}

/// The failure for an unknown preset.
pub fn unknown(name: &str) -> Failure {
    Failure::new(format_args!("unknown preset \"{name}\"")).near(
        name,
        PRESETS.iter().map(|p| p.name),
        "`dsbench presets` lists them",
    )
}
