//! `dsbench plan --rollout`: the phases of a change. It exits with 1 if no order is safe.

use super::{Args, paragraph};
use crate::cli::prelude::*;

pub(super) fn run(args: &Args, file: &Path, context: &mut Context) -> Outcome {
    let (found, is_written) = crate::app::tasks::plan::rollout(file, args.apply.is_some(), context.today()?, context)?;
    let (out, name) = (&mut context.out, shown(file));
    let verdict = if found.at_risk.is_empty() { Verdict::Yes } else { Verdict::No };
    if args.json {
        out.json(&report::plan::Proposal {
            schema: "dsbench/rollout/1",
            written: is_written.then_some(name),
            content: &found,
        })?;
        return Ok(verdict);
    }
    if !found.at_risk.is_empty() {
        out.heading("No safe order was found, so nothing is written")?;
        found.at_risk.iter().try_for_each(|text| paragraph(2, &format!("- {text}"), out))?;
        writeln!(out)?;
    }
    out.heading("Phases")?;
    writeln!(out, "{}\n", crate::cli::phases::lines(&found.summary, true).join("\n"))?;
    if !found.notes.is_empty() {
        out.heading("Your phases")?;
        found.notes.iter().try_for_each(|text| paragraph(2, text, out))?;
        writeln!(out)?;
    }
    if !found.replaces.is_empty() {
        out.heading("Replaced, and kept as comments")?;
        found.replaces.iter().try_for_each(|text| paragraph(2, text, out))?;
        writeln!(out)?;
    }
    if !found.waits_for.is_empty() {
        paragraph(0, &format!("To measure or decide: {}.", found.waits_for.join(", ")), out)?;
    }
    if is_written {
        paragraph(0, &format!("wrote {name}"), out)?;
    } else if found.at_risk.is_empty() {
        paragraph(0, &format!("Add --apply to write these phases to {name}."), out)?;
    }
    Ok(verdict)
}
