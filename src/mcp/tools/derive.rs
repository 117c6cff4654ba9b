//! The tool `derive`: the numbers that follow from a brief.

use super::prelude::*;
use crate::evaluation::assessment::tables::limits::limits;
use crate::evaluation::numbers::checks::LIMITS;
use crate::evaluation::numbers::sizing::{CAPACITY, MINIMUMS, Row, sizing};
use crate::evaluation::numbers::{self, Figure, NUMBERS, by_distance, derive_whole_telling};
use crate::model::system::System;
use crate::order::Order;
use crate::text::Phrase;

pub(super) static DERIVE: Tool = Tool {
    name: "derive",
    title: "Calculate the numbers of a brief",
    description: "Calculate what each part needs and has, availability, latency, retry amplification and the other \
                  numbers of a brief, missed targets first. ~ marks a number that is based on defaults. With `only`, \
                  each comes with its formula and inputs.",
    access: Access::Reads,
    parameters: &[
        BRIEF,
        optional(
            "only",
            Kind::Texts,
            "Ids of numbers (D22), entities (service.orders), words of a name (availability), capacity or limits.",
        ),
        WHAT_IF,
        OFFSET,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let loaded = call.load_tried()?;
    let (system, only) = (System::new(&loaded.brief), call.arguments.texts("only"));
    let table = sizing(&system);
    let mut figures = derive_whole_telling(&system, &|_| !(call.cancelled)());
    let is_row = |row: &Row, name: &str| name.eq_ignore_ascii_case(CAPACITY) || row.at.to_string() == name;
    let shows_limits = only.is_empty() || only.iter().any(|name| name.eq_ignore_ascii_case(LIMITS));
    let mut own_limits = Vec::new();
    if shows_limits && call.arguments.count("offset").unwrap_or(0) == 0 {
        own_limits = first(
            limits(&system, &figures, Some(call.today)).lines().map(Phrase::into_string),
            if only.is_empty() { LISTED } else { 4 * LISTED },
        );
    }
    let is_known = |name: &str| {
        name.eq_ignore_ascii_case(LIMITS)
            || figures.iter().any(|figure| is_named(figure, name))
            || table.rows.iter().any(|row| is_row(row, name))
    };
    if let Some(name) = only.iter().find(|name| !is_known(name)) {
        return Err(nothing_named(name, &figures));
    }
    figures.retain(|figure| only.is_empty() || only.iter().any(|name| is_named(figure, name)));
    figures.order_by(by_distance);
    // The rows that `only` names share the pages with the numbers, and follow them.
    let named: Vec<&Row> = table.rows.iter().filter(|row| only.iter().any(|name| is_row(row, name))).collect_vec();
    let offset = call.arguments.count("offset").unwrap_or(0);
    let places: Vec<usize> = (0..figures.len() + named.len()).collect_vec();
    let (mut numbers, mut following) = call.page(&places, |place| match figures.get(*place) {
        Some(figure) if only.is_empty() => line(figure).into(),
        Some(figure) => in_full(figure),
        None => named[place - figures.len()].sentence().as_str().into(),
    })?;
    let mut rows = numbers.split_off(figures.len().saturating_sub(offset).min(numbers.len()));
    if places.is_empty() && own_limits.is_empty() {
        following.push(next(
            "ask",
            json!({ "brief": loaded.name }),
            "numbers need a request rate, an objective or replicas",
        ));
    }
    let missed = figures.iter().filter(|figure| is_missed(figure)).count();
    let summary = format!("{}, {} missed", count(figures.len(), "number"), count(missed, "target"));
    if only.is_empty() && offset == 0 {
        rows.extend(
            first(table.rows.iter().map(Row::sentence).map(Phrase::into_string), LISTED).into_iter().map(Value::from),
        );
        let all = json!({ "brief": loaded.name, "only": [CAPACITY] });
        following.extend((table.rows.len() > LISTED).then(|| next("derive", all, "list the needs of all parts")));
    }
    done(json!({
        "summary": summary,
        "first_limit": table.first_limit.as_ref().filter(|_| !rows.is_empty()),
        "limits": own_limits,
        "capacity": rows,
        "note": (!rows.is_empty()).then_some(MINIMUMS),
        "numbers": numbers,
        "next": following,
    }))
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
