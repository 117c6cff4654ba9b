//! The worksheet as text: each limit with its arithmetic and its other scenarios, and the values.

use super::output::wrapped;
use super::prelude::*;
use crate::evaluation::assessment::tables::limits::{Limit, Limits};
use crate::evaluation::numbers::checks::live::values_at_peak;
use crate::evaluation::numbers::checks::worksheet;
use crate::model::system::System;
use crate::text::{Phrase, capital};

/// The lines below the name of a limit, each with its label.
pub(super) fn details(w: &System<'_>, limits: &Limits, row: &Limit) -> Vec<(String, String)> {
    let [need, limit] = row.sides.clone().map(Phrase::into_string);
    let mut all =
        vec![("needs".to_owned(), need), ("has".to_owned(), limit), ("reached at".to_owned(), row.threshold.clone())];
    if let Some(check) = worksheet(w).checks.iter().find(|check| check.at == row.at) {
        all.extend(check.other_outcomes().map(|outcome| ("also".to_owned(), outcome.line())));
    }
    if row.is_open || row.at.kind != "check" {
        all.push((if row.is_open { "because" } else { "also" }.to_owned(), row.remark.replace('`', "")));
    }
    for (variant, cell) in limits.variants.iter().zip(&row.in_variants).filter(|(_, cell)| !cell.text.is_empty()) {
        all.push(match &variant.option {
            Some(name) => ("option".to_owned(), format!("{name}: {}", cell.text)),
            None => ("changed".to_owned(), cell.text.to_string()),
        });
    }
    all.retain(|(_, text)| !text.is_empty());
    all
}

/// "Threads: 117% without one machine".
pub(super) fn heading(row: &Limit) -> String {
    let scenario = if row.is_open { "" } else { &row.scenario };
    format!("{}: {} {scenario}", row.name, row.usage_in_words()).trim_end().to_owned()
}

pub(super) fn write(w: &System<'_>, limits: &Limits, out: &mut Out) -> io::Result<()> {
    const INDENT: usize = 16;
    if !limits.rows.is_empty() {
        out.heading("Limits")?;
    }
    for row in &limits.rows {
        let style = if row.is_exceeded() {
            Style::Red
        } else if row.is_open {
            Style::Yellow
        } else {
            Style::Green
        };
        for line in wrapped(2, heading(row).split(' ')) {
            writeln!(out, "{}", out.paint(style, &line))?;
        }
        for (label, text) in details(w, limits, row) {
            let lines = wrapped(INDENT, text.split(' ')).join("\n");
            writeln!(out, "    {label:<width$}{}", lines.trim_start(), width = INDENT - 4)?;
        }
    }
    for variant in &limits.variants {
        writeln!(out, "{}", wrapped(2, format!("{}.", capital(&variant.sentence())).split(' ')).join("\n"))?;
    }
    let mut table = Table::new();
    for ((_, value), result) in w.written().values.iter().zip(values_at_peak(w)) {
        table.row([value.name.as_str(), result.as_deref().unwrap_or("not known")]);
    }
    if !table.is_empty() {
        if !limits.rows.is_empty() {
            writeln!(out)?;
        }
        out.heading("Values at the peak")?;
        table.write(out, 2, Some((1, Style::Cyan)))?;
    }
    Ok(())
}
