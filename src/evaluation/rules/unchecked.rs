//! The topics that a verdict does not cover, so that "no problems" is not overstated.

use indexmap::{IndexMap, IndexSet};

use super::out::NotJudged;
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::stack::Component;
use crate::model::system::System;
use crate::text::join;

/// A topic that could not be checked, or only in part.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub(crate) struct Unchecked {
    pub topic: &'static str,
    /// The missing inputs: "peak rate", or the names of fields.
    pub needs: Vec<&'static str>,
    /// Whether other checks of the topic ran.
    pub partly: bool,
    /// A sentence of its own, where an input is stated but not understood.
    pub text: Option<String>,
}

/// A topic that cannot be checked at all without one thing.
struct Basis {
    topic: &'static str,
    needs: &'static str,
    stated: fn(&System<'_>) -> bool,
}

const BASES: [Basis; 4] = [
    Basis { topic: "overload", needs: "peak rate", stated: |w| w.workloads().any(|x| x.rate_peak().stated()) },
    Basis { topic: "objectives", needs: "objective", stated: |w| w.slos().next().is_some() },
    Basis { topic: "calls", needs: "call", stated: |w| w.calls().next().is_some() },
    Basis { topic: "replication", needs: "dataset", stated: |w| w.datasets().next().is_some() },
];

/// The topic of a family of rules.
fn topic(rule: &str) -> &'static str {
    match &rule[..3] {
        "SLO" => "objectives",
        "RTY" => "retries",
        "DDL" => "timeouts",
        "OVL" | "PRT" | "LIM" => "overload",
        "IDM" => "duplicates",
        "TXN" => "transactions",
        "LCK" => "locks",
        "CLK" => "clocks",
        "LIF" => "restarts",
        "CON" | "QUO" | "FLV" | "DUR" => "replication",
        _ => "rollouts",
    }
}

/// The topics of the design that lack an input: first those that were not checked at all.
pub(crate) fn unchecked(w: &System<'_>, not_judged: &[NotJudged]) -> Vec<Unchecked> {
    let lacking = BASES.iter().filter(|basis| !(basis.stated)(w));
    let mut all: Vec<Unchecked> =
        lacking.map(|b| Unchecked { topic: b.topic, needs: vec![b.needs], partly: false, text: None }).collect_vec();
    let mut fields: IndexMap<&str, IndexSet<&str>> = IndexMap::new();
    for n in not_judged.iter().filter(|n| !n.rule.reports_missing()) {
        fields.entry(topic(n.rule.id)).or_default().extend(n.needs.iter().map(|at| at.field));
    }
    fields.retain(|topic, _| all.iter().all(|whole| whole.topic != *topic));
    all.extend(fields.into_iter().map(|(topic, needs)| Unchecked {
        topic,
        needs: Vec::from_iter(needs),
        partly: true,
        text: None,
    }));
    all.extend(unknown_stack(w));
    all
}

/// A misspelt name in `built_with` would otherwise hide the risks of its defaults without any sign.
fn unknown_stack(w: &System<'_>) -> Option<Unchecked> {
    let mut unknown = IndexSet::new();
    for name in w.stated().service().values().flat_map(|own| own.built_with.elements()) {
        if Component::named(name).is_none() {
            let near = Component::nearest(name).map(|near| format!(" (did you mean {near}?)"));
            unknown.insert(format!("{name}{}", near.unwrap_or_default()));
        }
    }
    if unknown.is_empty() {
        return None;
    }
    let text = format!("No defaults are known for {}.", join(unknown, "or"));
    Some(Unchecked { topic: "defaults", needs: vec!["built_with"], partly: true, text: Some(text) })
}

/// Fields that are named for a topic that was checked in part.
const FIELDS: usize = 2;

impl Unchecked {
    /// "Not checked: overload, because no peak rate is stated."; empty if everything was checked.
    pub fn sentences(all: &[Self]) -> String {
        let (partly, whole): (Vec<_>, Vec<_>) = all.iter().filter(|u| u.text.is_none()).partition(|u| u.partly);
        let mut sentences = Vec::new();
        if !whole.is_empty() {
            let topics = join(whole.iter().map(|u| u.topic), "and");
            sentences.push(format!(
                "Not checked: {topics}, because no {} is stated.",
                join(whole.iter().map(|u| u.needs[0]), "or")
            ));
        }
        if !partly.is_empty() {
            let one = |u: &&Self| format!("{} ({})", u.topic, join(u.needs.iter().copied().take(FIELDS), "or"));
            sentences
                .push(format!("Some checks need more values: {}.", partly.iter().map(one).collect_vec().join(", ")));
        }
        sentences.extend(all.iter().filter_map(|u| u.text.clone()));
        sentences.join(" ")
    }
}
