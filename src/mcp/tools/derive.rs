//! The tool `derive`: the numbers that follow from a brief.

use super::prelude::*;
use crate::evaluation::numbers::{self, Figure, NUMBERS, by_distance, derive_whole_telling};
use crate::model::system::System;
use crate::order::Order;

pub(super) static DERIVE: Tool = Tool {
    name: "derive",
    title: "Calculate the numbers of a brief",
    description: "Calculate availability, latency, load, retry amplification, quorum overlap and the other numbers of a \
                  brief, missed targets first. ~ marks a number that is based on defaults. With `only`, each comes with \
                  its formula and inputs.",
    access: Access::Reads,
    parameters: &[
        BRIEF,
        optional(
            "only",
            Kind::Texts,
            "Ids of numbers (D22), entities (service.orders) or words of a name (availability).",
        ),
        WHAT_IF,
        OFFSET,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let loaded = call.load_tried()?;
    let mut figures = derive_whole_telling(&System::new(&loaded.brief), &|_| !(call.cancelled)());
    let only = call.arguments.texts("only");
    if let Some(name) = only.iter().find(|name| !figures.iter().any(|figure| is_named(figure, name))) {
        return Err(nothing_named(name, &figures));
    }
    figures.retain(|figure| only.is_empty() || only.iter().any(|name| is_named(figure, name)));
    figures.order_by(by_distance);
    let (numbers, mut following) =
        call.page(&figures, |f| if only.is_empty() { line(f).into() } else { in_full(f) })?;
    if figures.is_empty() {
        following.push(next(
            "ask",
            json!({ "brief": loaded.name }),
            "numbers need a request rate, an objective or replicas",
        ));
    }
    let missed = figures.iter().filter(|figure| is_missed(figure)).count();
    let summary = format!("{}, {} missed", count(figures.len(), "number"), count(missed, "target"));
    done(json!({ "summary": summary, "numbers": numbers, "next": following }))
}

fn is_named(figure: &Figure, name: &str) -> bool {
    if let Some(number) = numbers::number(name) {
        return number.id == figure.id;
    }
    let words = name.to_lowercase();
    let title = numbers::number(figure.id).map(numbers::Number::title).unwrap_or_default();
    figure.key() == name
        || figure.at.to_string() == name
        || [figure.label, &title].iter().any(|text| text.to_lowercase().contains(&words))
}

fn nothing_named(name: &str, figures: &[Figure]) -> Failure {
    let failure = Failure::new(format_args!("only: this brief has no number for \"{name}\""));
    if let Some(number) = numbers::number(name) {
        return failure.hint(format_args!("the tool explain names the inputs that {} needs", number.id));
    }
    let present = NUMBERS.iter().filter(|number| figures.iter().any(|figure| figure.id == number.id));
    failure.near(name, present.map(|number| number.slug), "leave out only to list all numbers")
}

fn is_missed(figure: &Figure) -> bool {
    figure.distance().is_some_and(|distance| distance > 0.0)
}

/// "D20 service.payments worst-case load: 2430/s (target 1200/s missed)".
pub(super) fn line(figure: &Figure) -> String {
    let state = if is_missed(figure) { " missed" } else { "" };
    let target = figure.target.as_ref().map(|target| format!(" (target {target}{state})")).unwrap_or_default();
    let remark = figure.remark.as_ref().map(|remark| format!("; {remark}")).unwrap_or_default();
    format!("{} {} {}: {}{target}{remark}", figure.id, figure.at, figure.label, figure.shown())
}

fn in_full(figure: &Figure) -> Value {
    let inputs = figure.trace.inputs.iter().map(|input| {
        let origin = if input.origin.assumed() { " (default)" } else { "" };
        format!("{} = {}{origin}", input.at, input.shown)
    });
    let number = numbers::number(figure.id);
    compact(json!({
        "number": line(figure),
        "formula": number.map(|number| number.formula),
        "assumptions": number.map(|number| number.assumes),
        "inputs": first(inputs, LISTED),
    }))
}
