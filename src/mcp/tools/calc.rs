//! The tool `calc`: one formula, or one calculator.

use super::prelude::*;
use crate::app::tasks::calc::line::Line;
use crate::app::tasks::calc::{CALCULATORS, Calculator, Inputs, Need};
use crate::mcp::arguments::Object;
use crate::model::brief::Brief;
use crate::model::brief::reader::did_you_mean;
use crate::text::clip::clip;

pub(super) static CALC: Tool = Tool {
    name: "calc",
    title: "Run one calculation",
    description: "Calculate a `formula` with units, or run a calculator: quorums, retry amplification, error budgets, \
                  queues, tail latency, leases, hot keys and more. Without `inputs` it describes the calculator; \
                  without `calculator` it lists all.",
    access: Access::Reads,
    parameters: &[
        optional(
            "formula",
            Kind::Text,
            "Such as 150/s x 12 s, or a test with <=; several on a line each. See explain worksheet.",
        ),
        optional("brief", Kind::Text, "The brief whose names the formula uses."),
        optional("calculator", Kind::Word(|| CALCULATORS.iter().map(|c| c.name).collect_vec()), "The calculator."),
        optional("inputs", Kind::Object, "Inputs by name, with units. For quorum: {\"n\": 3, \"r\": 1, \"w\": 1}."),
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let loaded = if call.arguments.text("brief").is_some() { Some(call.load()?) } else { None };
    if let Some(formula) = call.arguments.text("formula") {
        return done(json!({ "results": results_of(formula, loaded.as_ref().map(|loaded| &loaded.brief))? }));
    }
    if loaded.is_some() {
        return Err(Failure::new("only a formula uses a brief").hint("give `formula`, or leave out `brief`"));
    }
    let Some(calculator) = CALCULATORS.iter().find(|c| Some(c.name) == call.arguments.text("calculator")) else {
        let all: Object = CALCULATORS.iter().map(|c| (c.name.to_owned(), c.about.into())).collect();
        return done(json!({ "calculators": all }));
    };
    let Some(given) = call.arguments.object("inputs") else {
        return done(
            json!({ "about": calculator.about, "inputs": described(calculator), "example": example(calculator) }),
        );
    };
    // The messages of calculators name an input as a flag.
    let with_help = |mut failure: Failure| {
        failure.lines.iter_mut().chain(&mut failure.hints).for_each(|line| *line = line.replace("--", ""));
        let names: Vec<&str> = calculator.flags.iter().map(|flag| flag.name).collect_vec();
        failure.hint(format_args!("the inputs are {}; for example {}", names.join(", "), example(calculator)))
    };
    let inputs = read(calculator, given).map_err(with_help)?;
    let results = calculator.results(&inputs).map_err(with_help)?;
    let rows: Vec<String> =
        results.rows().map(|(label, value)| format!("{label}: {}", clip(&value, 400))).collect_vec();
    let unused: Vec<&str> = inputs.unused().collect_vec();
    done(
        json!({ "results": rows, "unused_inputs": unused, "assumptions": report::calc::assumptions(calculator.numbers), "pages": calculator.numbers }),
    )
}

/// The lines of the result of one formula, or a line for each of several.
fn results_of(formulas: &str, brief: Option<&Brief>) -> Result<Vec<String>, Failure> {
    let calculate = |formula: &str| Line::parse(formula)?.calculate(brief);
    if !formulas.trim().contains('\n') {
        return Ok(calculate(formulas)?.text.lines().map(str::to_owned).collect_vec());
    }
    let mut results = Vec::new();
    for formula in formulas.lines().map(str::trim).filter(|line| !line.is_empty()) {
        // One mistake does not cost the other results.
        let result = match calculate(formula) {
            Ok(report) => report.text.replace('\n', "; "),
            Err(failure) => [failure.lines, failure.hints].concat().join("\n"),
        };
        results.push(clip(&format!("{formula}: {result}"), 400));
    }
    Ok(first(results, 2 * LISTED))
}

fn read(calculator: &Calculator, given: &Object) -> Result<Inputs, Failure> {
    let typed: Vec<(String, String)> =
        given.iter().map(|(name, value)| (name.trim_start_matches('-').replace('_', "-"), text(value))).collect_vec();
    let names = || calculator.flags.iter().map(|flag| flag.name);
    let unknown = typed.iter().filter(|(name, _)| names().all(|known| known != name)).map(|(name, _)| {
        format!(
            "{name}: unknown input{}",
            did_you_mean(name, names()).map(|hint| format!("; {hint}")).unwrap_or_default()
        )
    });
    let missing =
        calculator.flags.iter().filter(|f| f.need == Need::Required && typed.iter().all(|(name, _)| name != f.name));
    let wrong: Vec<String> =
        unknown.chain(missing.map(|flag| format!("{} is missing: {}", flag.name, flag.doc))).collect_vec();
    if wrong.is_empty() { Inputs::read(calculator.flags, &typed) } else { Err(Failure::at(wrong)) }
}

fn text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(text).collect_vec().join(","),
        other => other.to_string(),
    }
}

fn described(calculator: &Calculator) -> Object {
    let flags = calculator.flags.iter().map(|flag| {
        let list = if flag.list { "; one or a list" } else { "" };
        let need = match flag.need {
            Need::Required => "; required".to_owned(),
            Need::Optional => String::new(),
            Need::Default(value) => format!("; default {value}"),
        };
        (flag.name.to_owned(), format!("{} ({}{list}{need})", flag.doc.replace("--", ""), flag.kind.words()).into())
    });
    flags.collect()
}

/// The example of the command line as inputs.
fn example(calculator: &Calculator) -> Value {
    let flags = calculator.example.split("--").filter_map(|flag| flag.trim().split_once(' '));
    flags.map(|(name, value)| (name.to_owned(), value.trim_matches(['\'', '"']).into())).collect::<Object>().into()
}
