//! `dsbench calc`: one calculation, as a table or as JSON.

mod args;
mod line;
mod list;

pub use args::Args;

use crate::app::report::calc;
pub use crate::app::tasks::calc::{
    CALCULATORS, Calculator, Cell, Flag, Inputs, Kind, Need, Results, optional, required, with_default,
};
use crate::cli::prelude::*;

pub fn run(args: &Args, context: &mut Context) -> Outcome {
    if !args.formula.is_empty() {
        return line::run(&args.formula, args.brief.as_deref(), args.json, context);
    }
    let Some(calculator) = args.calculator else {
        list::write(args.json, context)?;
        return Ok(Verdict::Yes);
    };
    let inputs = Inputs::read(calculator.flags, &args.values)?;
    let results = calculator.results(&inputs)?;
    for flag in inputs.unused() {
        context.say(&format!("--{flag} has no effect here; see `dsbench calc {} --help`", calculator.name));
    }
    write(calculator, &inputs, &results, args.json, context)?;
    Ok(Verdict::Yes)
}

fn write(c: &Calculator, inputs: &Inputs, results: &Results, json: bool, context: &mut Context) -> io::Result<()> {
    let out = &mut context.out;
    if json {
        let results = results.all.iter().map(|(key, cell)| (*key, cell.for_report())).collect();
        return out.json(&calc::report(c.name, c.numbers, inputs.for_report(), results));
    }
    let mut table = Table::new();
    for (label, value) in results.rows() {
        table.row([label, &value]);
    }
    table.write(out, 0, Some((1, Style::Cyan)))?;
    if let [first, others @ ..] = c.numbers {
        let others = if others.is_empty() { String::new() } else { format!(" (also {})", others.join(", ")) };
        writeln!(out, "\nFormulas, assumptions and sources: dsbench reference {first}{others}")?;
    }
    Ok(())
}
