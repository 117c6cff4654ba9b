//! Prometheus: alerting rules and recorded objectives, in rule files and in resources of its operator.

use std::collections::{BTreeMap, HashMap};

use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::model::brief::{Sli, Span, Value};
use crate::sources::import::doc::Node;
use crate::sources::import::ids::draft;
use crate::sources::import::resources::{About, Fact, Rank, Remark, RemarkKind, Resources};
use crate::sources::import::source::Place;
use crate::sources::import::units::{go_duration, kebab, per_cent, span, table};
use crate::sources::secrets::Masked;
use crate::text::{agree, count};

pub const FORMAT: Format = Format {
    name: "Prometheus rules",
    kinds: &["monitoring.coreos.com/PrometheusRule", "monitoring.rhobs/PrometheusRule"],
    fits,
    read,
    values: nothing_more,
};

fn fits(node: Node<'_>) -> bool {
    node.get("groups").is_some_and(|groups| groups.items().any(|g| g.get("rules").is_some()))
}

fn read(node: Node<'_>, out: &mut Resources) {
    let groups = node.get("spec").unwrap_or(node).get("groups").into_iter().flat_map(Node::items);
    let rules: Vec<Node<'_>> = groups.filter_map(|g| g.get("rules")).flat_map(Node::items).collect_vec();
    let objectives = objectives(&rules, out);
    // A burn-rate alert is a pair of its objective, not a separate alert.
    let others = rules
        .into_iter()
        .filter(|rule| pair(*rule).is_none() || slo_of(*rule).is_none_or(|id| !objectives.contains(&id)));
    let alerts: Vec<(&str, Node<'_>)> = others.filter_map(|rule| Some((rule.text_at("alert")?, rule))).collect_vec();
    // An alert is often repeated for each severity.
    let mut names: BTreeMap<&str, usize> = BTreeMap::new();
    for (name, _) in &alerts {
        *names.entry(name).or_default() += 1;
    }
    let mut taken: BTreeMap<String, usize> = BTreeMap::new();
    for (name, rule) in alerts {
        let severity = rule.at("labels.severity").or_else(|| rule.at("labels.priority"));
        let word = severity.and_then(Node::text).unwrap_or_default();
        let mut words = kebab(name);
        if names[name] > 1 && !word.is_empty() {
            words = format!("{words}-{word}");
        }
        let times = taken.entry(words.clone()).or_default();
        *times += 1;
        if *times > 1 {
            words = format!("{words}-{times}");
        }
        let id = draft(&words);
        alert(&id, rule, out);
        out.severities.extend(severity.map(|node| (Masked::text(word).into(), id, node.place())));
    }
}

/// Reads the objectives that the rules of `generate alerts` and of Sloth record, and returns their ids.
fn objectives(rules: &[Node<'_>], out: &mut Resources) -> Vec<String> {
    let mut ids = Vec::new();
    for rule in rules {
        let (Some(id), Some((node, share))) = (slo_of(*rule), constant(*rule, "slo:objective:ratio")) else { continue };
        let mut add = |field: &'static str, value: Value, node: Node<'_>| {
            out.facts.push(Fact::stated(About::Entity(format!("slo.{id}")), field, value, node.place(), Rank::Service));
        };
        add("objective", per_cent(share * 100.0).into(), node);
        let own = || rules.iter().copied().filter(|other| slo_of(*other).as_ref() == Some(&id));
        if let Some((node, days)) = own().find_map(|other| constant(other, "slo:time_period:days")) {
            add("window", span((days * 86_400.0).round() * 1000.0).into(), node);
        }
        if let Some((node, sli)) = rule.at("labels.sli").and_then(|n| Some((n, n.text()?.parse::<Sli>().ok()?))) {
            add("sli", sli.word().into(), node);
        }
        if let Some((node, time)) = rule.at("labels.threshold").and_then(|n| Some((n, n.text()?.parse::<Span>().ok()?)))
        {
            add("threshold", time.to_string().into(), node);
        }
        if let Some(first) = own().find(|other| pair(*other).is_some()) {
            add("alert_pairs", Value::Array(own().filter_map(pair).collect_vec()), first);
        }
        ids.push(id);
    }
    ids
}

/// The id of the objective that a rule belongs to.
fn slo_of(rule: Node<'_>) -> Option<String> {
    rule.text_at("labels.slo").or_else(|| rule.text_at("labels.sloth_id")).map(draft)
}

/// The number that a rule records under this name as `vector(NUMBER)`.
fn constant<'d>(rule: Node<'d>, name: &str) -> Option<(Node<'d>, f64)> {
    let expr = rule.get("expr").filter(|_| rule.text_at("record") == Some(name))?;
    Some((expr, expr.text()?.trim().strip_prefix("vector(")?.strip_suffix(')')?.parse().ok()?))
}

/// The burn rate and the windows in the labels of an alert.
fn pair(rule: Node<'_>) -> Option<Value> {
    let window = |label: &str| rule.at(label)?.parsed(go_duration).map(|ms| Value::from(span(ms)));
    let burn = rule.at("labels.burn_rate")?.number()?;
    Some(table([
        ("burn", burn.into()),
        ("long", window("labels.long_window")?),
        ("short", window("labels.short_window")?),
    ]))
}

/// Sets the severity of alerts; `words` maps the team's non-standard labels.
pub fn severities(found: &mut Resources, words: &HashMap<String, String>) {
    let mut unknown: BTreeMap<String, Vec<(String, Place)>> = BTreeMap::new();
    for (word, id, place) in std::mem::take(&mut found.severities) {
        match words.get(&word).map(String::as_str).or_else(|| urgency(&word)) {
            Some(known) => {
                let about = About::Entity(format!("alert.{id}"));
                found.facts.push(Fact::stated(about, "severity", known, place, Rank::Service));
            }
            None => unknown.entry(word).or_default().push((id, place)),
        }
    }
    for (word, alerts) in unknown {
        let (first, place) = &alerts[0];
        let text = format!(
            "{} {} it, first in {place}. Add it to [severity] in import.map.toml",
            count(alerts.len(), "alert"),
            agree(alerts.len(), "uses", "use")
        );
        let question = format!("Does an alert with severity \"{word}\" page someone?");
        let question = Some((format!("alert.{first}.severity"), question));
        found.remarks.push(Remark { kind: RemarkKind::Unclear, what: format!("severity \"{word}\""), text, question });
    }
}

/// The severity that a common label means.
fn urgency(word: &str) -> Option<&'static str> {
    match word.to_ascii_lowercase().as_str() {
        "critical" | "page" | "emergency" | "fatal" | "p1" => Some("page"),
        "warning" | "warn" | "ticket" => Some("ticket"),
        "info" | "information" | "none" | "debug" => Some("info"),
        _ => None,
    }
}

fn alert(id: &str, rule: Node<'_>, out: &mut Resources) {
    let about = About::Entity(format!("alert.{id}"));
    let mut add = |about: &About, field: &'static str, value: Value, node: Node<'_>| {
        out.facts.push(Fact::stated(about.clone(), field, value, node.place(), Rank::Service));
    };
    if let Some((expr, text)) = rule.get("expr").and_then(|n| Some((n, n.text()?))) {
        let text = text.split_whitespace().collect_vec().join(" ");
        // A longer expression does not fit the field; the alert keeps its line.
        if (1..=400).contains(&text.chars().count()) {
            if let Some(threshold) = threshold(&text) {
                add(&about, "threshold", threshold.into(), expr);
            }
            add(&About::Entity(format!("metric.{id}")), "expr", text.into(), expr);
            add(&about, "metric", id.into(), expr);
        }
    }
    if let Some((wait, ms)) = rule.get("for").and_then(|n| Some((n, n.parsed(go_duration)?))) {
        add(&about, "for", span(ms).into(), wait);
    }
    let runbook = ["runbook_url", "runbook"].iter().find_map(|key| rule.get("annotations")?.get(key));
    if let Some((node, text)) = runbook.and_then(|n| Some((n, n.text()?))).filter(|(_, t)| t.chars().count() <= 200) {
        add(&about, "runbook", text.into(), node);
    }
}

/// The comparison at the end of an expression: `> 0.9`.
fn threshold(expr: &str) -> Option<&str> {
    let start = expr.rfind(['<', '>', '='])?;
    expr[start + 1..].trim().parse::<f64>().ok()?;
    let operator = expr[..start].trim_end_matches(['<', '>', '=', '!']).len();
    Some(&expr[operator..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_threshold_is_the_comparison_at_the_end() {
        for (expr, want) in [
            ("up == 0", Some("== 0")),
            ("a / b >= 0.95", Some(">= 0.95")),
            ("sum(x) > 5 and y", None),
            ("rate(x{a=\"b\"}[5m])", None),
            ("absent(up)", None),
        ] {
            assert_eq!(threshold(expr), want, "{expr}");
        }
    }
}
