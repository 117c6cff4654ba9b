//! One decision record in the format MADR 4 for each decision of a design.

mod decisions;
mod options;

use serde_json::{Map, Value};

use super::syntax::{line, yaml_value};
use super::{Input, Kind, Output, Question};
use crate::documents::decision;
use crate::documents::decision::Design;
use crate::documents::export;
use crate::evaluation::assessment;
use crate::evaluation::assessment::tables::goals::{Heading, goals};
use crate::model::brief::escape::markdown;
use crate::model::system::System;
use decisions::{Decision, Status};

use crate::collect::CollectVec;

pub(super) const KIND: Kind = Kind {
    name: "adr",
    title: "decision records",
    about: "One MADR 4 record for each decision, with its options and numbers",
    topic: "change_list",
    command: "",
    write,
};

fn write(input: &Input<'_>, out: &mut Output) {
    let system = input.system;
    let assessment = assessment::of(system.written(), None);
    let report = assessment.first_of_each_rule(system, export::LISTED);
    let design = Design::of(&assessment, system, &report);
    let decisions = decisions::all(&design);
    if decisions.is_empty() {
        let question = "Which decisions does the design contain? State the replication of a dataset, a transaction, a \
                        lock, or an option that you considered.";
        let example = r#"[{ name = "One database for all services", verdict = "rejected", because = "releases would be coupled" }]"#;
        return out.ask(Question::new("option", question, example), None);
    }
    // A record keeps its number, and a new one continues the numbers of the folder.
    let numbered: Vec<(u64, &str)> = input
        .existing
        .iter()
        .filter_map(|name| name.split_once('-'))
        .filter_map(|(n, rest)| Some((n.parse().ok()?, rest)))
        .collect_vec();
    let mut last = numbered.iter().map(|(number, _)| *number).max().unwrap_or(0);
    let (context, mut slugs) = (context(&design), Vec::<String>::new());
    for decision in &decisions {
        let first = export::document_name(&decision.title);
        let mut names = (1..=slugs.len() + 1)
            .map(|n| if n == 1 { first.clone() } else { format!("{}-{n}.md", first.trim_end_matches(".md")) });
        let slug = names.find(|name| !slugs.contains(name)).unwrap_or_default();
        let number = numbered.iter().find(|(_, rest)| *rest == slug).map_or_else(
            || {
                last = last.saturating_add(1);
                last
            },
            |(number, _)| *number,
        );
        let status = status(system, decision.status);
        let about = format!("{status}, {}", crate::text::count(decision.options.len(), "option"));
        out.file(
            format!("{number:04}-{slug}"),
            about,
            front_matter(system, status) + &body(system, decision, &context),
        );
        slugs.push(slug);
    }
}

/// The purpose of the system, and its load and objectives.
fn context(design: &Design<'_>) -> String {
    let w = design.system();
    let goals = goals(w, design.figures, design.promises());
    let goals = goals
        .iter()
        .filter(|goal| matches!(goal.heading, Heading::PeakLoad | Heading::Availability | Heading::Latency))
        .take(4);
    let goals = goals.map(|goal| decision::typeset::sentence(w, format!("{}: {}", goal.heading.words(), goal.target)));
    let purpose = w.head().stated().purpose().as_deref().map(decision::prose::sentence);
    purpose.into_iter().chain(goals).collect_vec().join(" ")
}

/// A decision is accepted once the brief is approved.
fn status(system: &System<'_>, status: Status) -> &'static str {
    let approval = system.head().stated().approval().as_ref();
    match status {
        Status::Rejected => "rejected",
        Status::Decided if approval.is_some_and(|a| a.by.is_some() && a.on.is_some()) => "accepted",
        Status::Decided | Status::Open => "proposed",
    }
}

fn front_matter(system: &System<'_>, status: &str) -> String {
    let head = system.head();
    let approval = head.stated().approval().clone().unwrap_or_default();
    let people = |names: Vec<String>| {
        let mut names: Vec<String> = names.iter().map(|name| line(name)).collect_vec();
        names.dedup();
        Some(names.join(", ")).filter(|names| !names.is_empty())
    };
    let keys = [
        ("status", Some(status.to_owned())),
        ("date", approval.on.filter(|_| status != "proposed").map(|date| date.to_string())),
        ("decision-makers", people(head.owner().value.into_iter().chain(approval.by).collect_vec())),
        ("consulted", people(head.reviewers().value.unwrap_or_default())),
    ];
    let keys: Map<String, Value> =
        keys.into_iter().filter_map(|(key, text)| Some((key.to_owned(), text?.into()))).collect();
    format!("---\n{}---\n\n", yaml_value(&keys.into()))
}

fn body(system: &System<'_>, d: &Decision, context: &str) -> String {
    let bullets = |items: &[String]| items.iter().map(|item| format!("* {item}")).collect_vec().join("\n");
    let mut parts = vec![format!("# {}", d.title)];
    let mut section = |heading: &str, text: String| {
        if !text.trim().is_empty() {
            parts.push(format!("{heading}\n\n{}", text.trim()));
        }
    };
    section("## Context and Problem Statement", format!("{context}\n\n{}", d.problem));
    let drivers: Vec<String> = d.drivers.iter().map(|driver| decision::prose::capital(driver)).collect_vec();
    section("## Decision Drivers", bullets(&drivers));
    section("## Considered Options", bullets(&d.options.iter().map(|o| o.name.clone()).collect_vec()));
    let chosen = d.options.first().map_or("", |option| option.name.as_str());
    section("## Decision Outcome", format!("Chosen option: \"{chosen}\", because {}.\n\n{}", d.because, d.details));
    section("### Consequences", bullets(&options::consequences(&d.options, d.price)));
    section("### Confirmation", bullets(&d.confirmation));
    let each = d.options.iter().skip(1).map(|option| format!("### {}\n\n{}", option.name, options::assessment(option)));
    let compared: Vec<String> = options::table(&d.options).into_iter().chain(each).collect_vec();
    section("## Pros and Cons of the Options", compared.join("\n\n"));
    let title = system.head().title().value.map(|title| format!(" \"{}\"", markdown(&title))).unwrap_or_default();
    let source = format!("This record is generated from the brief{title}. To change the decision, change the brief.");
    section("## More Information", source);
    parts.join("\n\n") + "\n"
}
