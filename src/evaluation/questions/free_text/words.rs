//! Turns stated values back into the free text that would be typed under "Other": the inverse of the parsers.

use crate::collect::CollectVec;
use crate::evaluation::questions::{condition::Facts, facts::Known, record::EntryKind, step::Step, writes::same};
use crate::model::brief::entry::shown;
use crate::model::brief::{Fraction, Value};

use super::{Subject, entry, read};
use crate::order::Order;
use crate::text::number::show_number;

/// Free text that parses to the stated answer of a question; `None` if this kind of text cannot express it.
pub fn words(known: &Known, step: &Step) -> Option<String> {
    let at = Subject { known, step, text: "" };
    let words = if step.is_follow_up() { follow_up(&at) } else { (super::form(step.question.other.parses)?.2)(&at) }?;
    read(known, step, &words).is_ok().then_some(words)
}

pub(super) fn round_trips(at: &Subject) -> Option<String> {
    entry::typed(EntryKind::RoundTrips, &at.value("topology.rtt")?)
}

pub(super) fn datasets(at: &Subject) -> Option<String> {
    Some(format!("{} {}", at.step.names.dataset, at.stated_text("dataset.{dataset}.class")?))
}

fn follow_up(at: &Subject) -> Option<String> {
    let operation = |field: &str| at.stated_text(&format!("dataset.{{dataset}}.operation.{{operation}}.{field}"));
    match at.step.question.id {
        "Q01" => at.stated_text("brief.trigger"),
        "Q05" => mix(&at.value("workload.{workload}.mix")?),
        "Q28" => at.stated_text("call.{call}.deadline.value"),
        "Q18" => operation("under_partition"),
        "Q30" => operation("idempotent"),
        _ => None,
    }
}

impl Subject<'_> {
    /// The value at a path; if the pattern matches several paths, the value that they share.
    pub(super) fn value(&self, path: &str) -> Option<Value> {
        let pick = (path == "slo.*.measured_at").then_some(r#"workload = "{workload}""#);
        let pick = pick.or((path == "call.*.idempotency.window").then_some("touches({dataset})"));
        let mut values = self.paths(path, pick).into_iter().map(|p| self.known.brief.get(&p));
        let first = values.next()??;
        values.all(|v| v.is_some_and(|v| same(&v, &first))).then_some(first)
    }

    pub(super) fn stated_text(&self, path: &str) -> Option<String> {
        self.value(path).map(|v| shown(&v)).filter(|t| !t.is_empty())
    }

    /// The value of the one field that the question reads free text for.
    pub(super) fn first(&self) -> Option<String> {
        self.stated_text(self.field())
    }
}

pub(super) fn text(at: &Subject) -> Option<String> {
    match at.step.question.id {
        "Q03" => {
            let mut goals = at.known.brief.goal.values();
            let (goal, None) = (goals.next()?, goals.next()) else { return None };
            let rest: Vec<&str> = [&goal.measure, &goal.target].into_iter().filter_map(|t| t.as_deref()).collect_vec();
            let text = goal.text.clone()?;
            Some(if rest.is_empty() { text } else { format!("{text}: {}", rest.join(", ")) })
        }
        "Q21" => {
            let Value::Array(rules) = at.value("dataset.{dataset}.invariants")? else { return None };
            let [Value::Table(rule)] = rules.as_slice() else { return None };
            let text = rule.get("text")?.as_str()?;
            let scope = rule.get("scope").and_then(Value::as_str);
            Some(scope.map_or_else(|| text.to_owned(), |scope| format!("{text}: {scope}")))
        }
        "Q46" => at.stated_text("validation.correlation_id"),
        "Q49" => at.stated_text("brief.purpose"),
        "Q79" => at.stated_text("brief.title"),
        "Q48" => at.known.brief.review_note.last()?.prompt.clone(),
        _ => None,
    }
}

/// Shares as parts of a hundred: `70/30`.
fn mix(value: &Value) -> Option<String> {
    let table = value.as_table()?;
    let share = |key: &str| table.get(key).map(share_of);
    let mut parts = vec![share("read")??, share("write")??];
    if let Some(cas) = share("cas") {
        parts.push(cas?);
    }
    Some(parts.iter().map(|p| show_number(p * 100.0)).collect_vec().join("/"))
}

fn share_of(value: &Value) -> Option<f64> {
    shown(value).parse::<Fraction>().ok().map(Fraction::get)
}

pub(super) fn rate_and_mix(at: &Subject) -> Option<String> {
    let rate = at.stated_text("workload.{workload}.rate_peak")?.replace(' ', "");
    let mix = at.value("workload.{workload}.mix").and_then(|v| mix(&v));
    Some(mix.map_or(rate.clone(), |mix| format!("{rate} {mix}")))
}

pub(super) fn percentile(at: &Subject) -> Option<String> {
    let share = share_of(&at.value("slo.{latency_slo}.objective")?)?;
    Some(format!("p{} {}", show_number(share * 100.0), at.stated_text("slo.{latency_slo}.threshold")?))
}

pub(super) fn consistency(at: &Subject) -> Option<String> {
    let value = at.value("dataset.{dataset}.operation.{operation}.consistency")?;
    match &value {
        Value::Table(t) => Some(format!("bounded {}", shown(t.get("bounded")?))),
        _ => Some(shown(&value)),
    }
}

pub(super) fn stance(at: &Subject) -> Option<String> {
    let partition = at.stated_text("dataset.{dataset}.cap_on_partition")?;
    Some(match at.stated_text("dataset.{dataset}.pacelc_else") {
        Some(otherwise) => format!("{partition}/{otherwise}"),
        None => partition,
    })
}

pub(super) fn backoff(at: &Subject) -> Option<String> {
    let field = |name: &str| at.stated_text(&format!("call.{{call}}.backoff.{name}"));
    let mut out = field("base")?;
    for (before, text) in [(" x", field("factor")), (" up to ", field("cap")), (" ", field("jitter"))] {
        if let Some(text) = text {
            out.push_str(before);
            out.push_str(&text);
        }
    }
    Some(out)
}

pub(super) fn quorum(at: &Subject) -> Option<String> {
    let field = |name: &str| at.stated_text(&format!("dataset.{{dataset}}.replication.{name}"));
    if let (Some(reads), Some(writes)) = (field("quorum.reads"), field("quorum.writes")) {
        return Some(format!("reads {reads} writes {writes}"));
    }
    let mut out: Vec<String> = field("voters").map(|n| format!("{n} voters")).into_iter().collect_vec();
    for (letter, name) in [("N", "n"), ("W", "w"), ("R", "r"), ("K", "k"), ("E", "election_quorum")] {
        out.extend(field(name).map(|n| format!("{letter}{n}")));
    }
    (!out.is_empty()).then(|| out.join(" "))
}

pub(super) fn chain(at: &Subject) -> Option<String> {
    let ids = at.step.names.lookup(at.known.brief, "chain_calls");
    let attempts = |id: &String| at.stated_text(&format!("call.{id}.attempts"));
    // If one call states its attempts, the others make one attempt.
    let said = ids.iter().filter_map(attempts).any(|n| n != "1");
    let mut out = String::new();
    for id in &ids {
        let call = at.known.brief.call.get(id.as_str())?;
        if out.is_empty() {
            out.push_str(call.from.as_deref()?);
        }
        if let Some(attempts) = attempts(id).filter(|n| !said || n != "1") {
            out = format!("{out} x{attempts}");
        }
        out = format!("{out} > {}", call.to.as_deref()?);
    }
    Some(out)
}

pub(super) fn fields_and_scheme(at: &Subject) -> Option<String> {
    let field = |name: &str| at.value(&format!("dataset.{{dataset}}.partitioning.{name}"));
    let Value::Array(fields) = field("shard_key")? else { return None };
    let fields = fields.iter().map(shown).collect_vec().join(" ");
    Some(field("scheme").map_or(fields.clone(), |scheme| format!("{fields}, {}", shown(&scheme))))
}

pub(super) fn shard_limits(at: &Subject) -> Option<String> {
    let cap = |name: &str| at.stated_text(&format!("dataset.{{dataset}}.partitioning.shard_cap.{name}"));
    let parts = [cap("rps_r").map(|r| format!("{r} reads")), cap("rps_w").map(|r| format!("{r} writes")), cap("bytes")];
    listed(parts.into_iter().flatten())
}

pub(super) fn regions_with_zones(at: &Subject) -> Option<String> {
    let region = |id: &String| {
        let zones = at.known.ids(&format!("region.{id}.zone"));
        if zones.is_empty() { id.clone() } else { format!("{id}: {}", zones.join(" ")) }
    };
    listed(at.known.ids("region").iter().map(region))
}

pub(super) fn clients(at: &Subject) -> Option<String> {
    let shares = at.known.brief.workload.get(at.step.names.workload.as_str())?.client_regions.as_ref()?;
    let percent = |share: f64| crate::text::number::exact_percent(share);
    listed(shares.0.iter().map(|(region, share)| format!("{region} {}", percent(share.get()))))
}

pub(super) fn phases(at: &Subject) -> Option<String> {
    let mut phases = at.known.brief.phase.iter().collect_vec();
    phases.order_by_key(|(_, phase)| phase.order);
    let words = |id: &str| {
        let field = |name: &str| at.stated_text(&format!("phase.{id}.{name}"));
        let kind = field("kind")?;
        Some([Some(kind), field("share"), field("bake")].into_iter().flatten().collect_vec().join(" "))
    };
    listed(phases.into_iter().map(|(id, _)| words(id)).collect::<Option<Vec<_>>>()?)
}

pub(super) fn owners(at: &Subject) -> Option<String> {
    let ids = at.known.ids("change");
    let owner = |id: &String| at.stated_text(&format!("change.{id}.owner"));
    listed(ids.iter().filter_map(|id| owner(id).map(|o| format!("{id} {o}"))))
}

/// One field of every entity of a table, each value once.
pub(super) fn each(at: &Subject, table: &str, field: &str) -> Option<String> {
    let mut out: Vec<String> = Vec::new();
    for id in at.known.ids(table) {
        let text = at.stated_text(&format!("{table}.{id}.{field}")).filter(|t| !out.contains(t));
        out.extend(text);
    }
    listed(out)
}

fn listed(parts: impl IntoIterator<Item = String>) -> Option<String> {
    let parts: Vec<String> = parts.into_iter().collect_vec();
    (!parts.is_empty()).then(|| parts.join(", "))
}
