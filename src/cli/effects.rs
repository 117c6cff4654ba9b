//! Prints the effect of a change for `answer`, `fix` and `diff`: changed numbers, new findings and resolved findings.

use std::io::{self, Write};

use serde_json::Value;

use super::count;
use super::output::{Out, Style};
use super::table::Table;
use crate::app::report;
use crate::evaluation::assessment::difference::Difference;
use crate::evaluation::assessment::rows::Found;
use crate::evaluation::rules::Group;

/// More changed numbers than this are counted, not listed.
const MOST_NUMBERS: usize = 24;

/// Writes nothing for an empty difference.
pub fn write(d: &Difference, out: &mut Out) -> io::Result<()> {
    if !d.numbers.is_empty() {
        out.heading("Changed numbers")?;
        let mut table = Table::new();
        for n in d.numbers.iter().take(MOST_NUMBERS) {
            let word = match n.improved {
                Some(true) => "better",
                Some(false) => "worse",
                None => "",
            };
            let change = match (n.before.as_str(), n.after.as_str()) {
                ("", after) => format!("new: {after}"),
                (before, "") => format!("removed: {before}"),
                (before, after) => format!("{before} -> {after}"),
            };
            table.row([n.id.as_str(), &n.place, &n.name, &change, word]);
        }
        table.write(out, 2, Some((3, Style::Cyan)))?;
        if d.numbers.len() > MOST_NUMBERS {
            writeln!(out, "  and {} more", d.numbers.len() - MOST_NUMBERS)?;
        }
    }
    findings("New findings", Style::Red, &d.appear, out)?;
    findings("Resolved findings", Style::Green, &d.go, out)?;
    if d.settled > 0 {
        writeln!(out, "{} no longer missing", count(d.settled, "required answer"))?;
    }
    if d.asked > 0 {
        writeln!(out, "{} newly missing", count(d.asked, "required answer"))?;
    }
    Ok(())
}

fn findings(heading: &str, style: Style, found: &[Found], out: &mut Out) -> io::Result<()> {
    if found.is_empty() {
        return Ok(());
    }
    out.heading(heading)?;
    for f in found {
        let key = out.paint(style, &f.key);
        let title = out.paint(Style::Dim, &f.title);
        let word = match (f.group, f.severity) {
            (Group::Missing, _) => "missing",
            (Group::Defaults, _) => "open",
            (_, crate::evaluation::assessment::rows::Severity::Info) => "advice",
            (_, severity) => severity.word(),
        };
        writeln!(out, "  {word} {key}  {title}")?;
    }
    Ok(())
}

/// The values of the JSON keys `numbers` and `findings`.
pub fn json(d: &Difference) -> (Value, Value) {
    let difference = report::difference::Difference::new(d);
    (report::to_value(&difference.numbers), report::to_value(&difference.findings))
}
