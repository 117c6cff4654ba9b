//! FLW-01: some order of steps, with or without a fault, violates an invariant.

use crate::evaluation::flows::{Excerpt, Flows, Judged, Repair, Way, bounded};
use crate::evaluation::rules::FixWords;
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::{Fix, Touches};
use crate::text::clip::{clip, head};

rule!("FLW-01" "invariant-violated" Error Justified Data, "the steps can violate an invariant", topic Flows, breaks [Invariant]);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    report(rule, bounded(w), out, &|invariant, mut finding| {
        let repairs = bounded(w).repairs_in(w, invariant);
        // The bounds that follow these words are no part of the task.
        for repair in &repairs {
            finding.trace.attach(FixWords { action: Phrase::from(repair.words()), ..FixWords::default() });
        }
        Finding { fixes: fixes_of_repairs(w, invariant, repairs), ..finding }
    });
}

pub(crate) fn fixes_of_repairs(w: &System<'_>, invariant: &Judged, repairs: Vec<Repair>) -> Vec<Fix> {
    if repairs.iter().all(|repair| repair.edits.is_empty()) {
        let none = if invariant.is_cut_off {
            "the search is too large to test fixes; set `runs = 1` in the other flows, and check again"
        } else {
            "no small edit was found, so change the steps until this sequence of events does no harm"
        };
        let text = repairs.first().map_or_else(
            || none.to_owned(),
            |partial| format!("for the race without a fault: {}. Other ways to fail remain", partial.words()),
        );
        return vec![Fix { text, edits: Vec::new(), weight: 3, touches: Touches::Design }];
    }
    repairs.into_iter().map(|repair| fix(w.written(), invariant, repair)).collect_vec()
}

/// The longest text of a change.
const LONGEST: usize = 199;

/// With its row in the change list, since the code has yet to follow the steps.
fn fix(brief: &Brief, invariant: &Judged, repair: Repair) -> Fix {
    let words = repair.words();
    let Repair { mut edits, cost, .. } = repair;
    let parts: Vec<Vec<&str>> = edits.iter().map(|edit| edit.path().split('.').collect_vec()).collect_vec();
    let service = |flow: &str| brief.flow.get(flow).and_then(|flow| flow.service.as_deref());
    let targets: indexmap::IndexSet<&str> =
        parts.iter().map(|path| service(path[1]).filter(|_| path[0] == "flow").unwrap_or(path[1])).collect();
    let (kind, rollback) = match parts[0][2] {
        "steps" => ("code", "deploy the previous version"),
        "tables" if cost == dsbench_flows::rewrites::Cost::Default => ("schema", "restore the default"),
        "tables" => ("schema", "drop the index"),
        _ => ("config", "restore the setting"),
    };
    let name = head(invariant.at.name(), 50).trim_end_matches('-');
    let mut paths = std::iter::once(String::new())
        .chain((2..99).map(|n| format!("-{n}")))
        .map(|end| format!("change.keep-{name}{end}"));
    let row: [(&str, Value); 5] = [
        ("target", Vec::from_iter(targets).into()),
        ("kind", kind.into()),
        ("after", clip(&words.replace('`', "\""), LONGEST).into()),
        ("guardrail", clip(&invariant.text, LONGEST).into()),
        ("rollback", rollback.into()),
    ];
    let owner = brief.brief.as_ref().and_then(|about| about.owner.as_deref()).map(|owner| ("owner", owner.into()));
    let path = paths.find(|path| !brief.has(path));
    let row: toml::Table = row.into_iter().chain(owner).map(|(field, value)| (field.to_owned(), value)).collect();
    edits.extend(path.map(|path| Edit::set(path, row)));
    Fix {
        text: format!("{words} (checked with {}, on your rows only)", invariant.bounds),
        edits,
        weight: 2,
        touches: Touches::Design,
    }
}

/// The findings of a deep search, with the waivers of the brief applied.
pub(crate) fn violations(flows: &Flows, brief: &Brief, today: Option<Date>) -> Report {
    let mut out = Out::new(&[], today);
    report(&RULE, flows, &mut out, &|_, finding| finding.advise("`dsbench check` searches for a fix"));
    let (open, waived) = crate::evaluation::rules::merge::settle(out.findings, brief, &[], today);
    Report { open, waived, not_judged: Vec::new() }
}

fn report(rule: &'static Rule, flows: &Flows, out: &mut Out<'_>, with_fixes: &dyn Fn(&Judged, Finding) -> Finding) {
    let mut ways: Vec<(&Judged, &Way)> =
        flows.invariants.iter().flat_map(|own| own.ways().iter().map(move |way| (own, way))).collect_vec();
    crate::order::Order::order_by_key(&mut ways[..], |(_, way)| way.faults.len());
    for (invariant, way) in ways {
        // A lease that can expire only adds ways to fail.
        let mut inputs = out.trace();
        inputs.extend_without(&invariant.inputs, if invariant.is_eventual { &[] } else { &["ttl"] });
        let mut words = vec![phrase!("\"{}\" is violated {}", invariant.text, way.cause)];
        words.extend(invariant.sql_remarks.iter().map(Phrase::from));
        out.report(rule, &[&invariant.at, &way.key], inputs, |f| {
            with_fixes(invariant, f)
                .says(words.joined("; "))
                .quoting(Excerpt { spot: way.spot, story: Some(way.story.clone()) })
                .condition("a store behaves like PostgreSQL, and a lock ends with its holder")
        });
    }
}
