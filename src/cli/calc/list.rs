//! `dsbench calc --list`: each calculator with its flags, units and result keys.

use std::io::{self, Write};

use super::{CALCULATORS, Calculator, Flag, Kind, Need};
use crate::app::report::calc::{self, CalculatorEntry, FlagEntry, ResultEntry};
use crate::cli::Context;
use crate::cli::output::Style;
use crate::cli::table::Table;
use crate::collect::CollectVec;

pub fn write(json: bool, context: &mut Context) -> io::Result<()> {
    let out = &mut context.out;
    if json {
        return out.json(&calc::list(CALCULATORS.iter().map(|c| calculator_entry(c)).collect_vec()));
    }
    for c in CALCULATORS {
        let name = out.paint(Style::Bold, c.name);
        writeln!(out, "{name}  {}", c.about)?;
        let mut table = Table::new();
        for flag in c.flags {
            let left = format!("--{} {}", flag.name, flag.value_name());
            let need = match flag.need {
                Need::Required => "required".to_owned(),
                Need::Optional => String::new(),
                Need::Default(value) => format!("default {value}"),
            };
            table.row([left, flag.doc.to_owned(), need]);
        }
        table.write(out, 2, Some((0, Style::Cyan)))?;
        let keys: Vec<String> = c.results.iter().map(|(key, unit, _)| format!("{key} ({unit})")).collect_vec();
        writeln!(out, "  results: {}", keys.join(", "))?;
        writeln!(out, "  dsbench calc {} {}\n", c.name, c.example)?;
    }
    Ok(())
}

fn calculator_entry(c: &Calculator) -> CalculatorEntry {
    CalculatorEntry {
        name: c.name,
        about: c.about,
        flags: c.flags.iter().map(flag_entry).collect_vec(),
        results: c.results.iter().map(|&(key, unit, label)| ResultEntry { key, unit, label }).collect_vec(),
        numbers: c.numbers,
        example: c.example,
    }
}

fn flag_entry(f: &Flag) -> FlagEntry {
    let (required, default) = match f.need {
        Need::Required => (true, None),
        Need::Optional => (false, None),
        Need::Default(value) => (false, Some(value)),
    };
    let words = if let Kind::Words(words) = f.kind { Some(words) } else { None };
    FlagEntry {
        name: f.name,
        unit: f.unit(),
        list: f.list,
        required,
        default,
        words,
        expects: f.kind.words(),
        doc: f.doc,
    }
}
