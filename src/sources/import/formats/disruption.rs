//! Resources of Kubernetes that apply to a workload elsewhere: disruption budgets, autoscalers and volume claims.

use std::collections::HashMap;

use super::kubernetes::labels;
use super::lookup::Lookup;
use super::name_of;
use super::pods::amount;
use super::policies::{chosen, index};
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{Kept, Name, Own, Resources, Scaled, Setting};
use crate::sources::import::source::Source;

const BUDGET: &str = "PodDisruptionBudget";

/// The keys of a budget with their fields.
const LIMITS: [(&str, &str); 2] =
    [("minAvailable", "disruption.min_available"), ("maxUnavailable", "disruption.max_unavailable")];

pub(super) fn budget(node: Node<'_>) -> Option<Kept> {
    let spec = node.get("spec")?;
    let mut selector = labels(spec.at("selector.matchLabels"));
    for test in spec.at("selector.matchExpressions").into_iter().flat_map(Node::items) {
        // Any other expression could select pods of several workloads.
        let values: Vec<Node<'_>> = test.get("values")?.items().collect_vec();
        let (Some("In"), [value]) = (test.text_at("operator"), values.as_slice()) else { return None };
        selector.push((test.text_at("key")?.to_owned(), value.text()?.to_owned()));
    }
    let limit = |key: &str| {
        let value = spec.get(key)?;
        Some(Setting { key: key.to_owned(), text: value.text()?.to_owned(), place: value.place() })
    };
    let label = |(key, text)| Setting { key: format!("label {key}"), text, place: node.place() };
    let settings = LIMITS.iter().filter_map(|(key, _)| limit(key)).chain(selector.into_iter().map(label)).collect_vec();
    Some(Kept { kind: BUDGET, name: name_of(node), place: node.place(), settings })
}

/// A HorizontalPodAutoscaler, or a ScaledObject of KEDA.
pub(super) fn autoscaler(node: Node<'_>) -> Option<Scaled> {
    let workload = Name::new(&name_of(node).space, node.text_at("spec.scaleTargetRef.name")?);
    let (product, keys, most) = match node.text_at("kind")? {
        "ScaledObject" => ("KEDA", ["spec.minReplicaCount", "spec.maxReplicaCount"], Some(100)),
        _ => ("Kubernetes", ["spec.minReplicas", "spec.maxReplicas"], None),
    };
    let count = |key: &str, default: Option<u64>| match node.count(key) {
        // One pod serves the first requests after a scale to zero.
        Lookup::Stated(n, place) => Some((n.max(1), Source::at(place))),
        Lookup::Absent => Some((default?, Source::Default { product, because: node.place() })),
        Lookup::Open(_) => None,
    };
    let annotations = node.at("metadata.annotations");
    if let Some(paused) = annotations.and_then(|all| all.get("autoscaling.keda.sh/paused-replicas")) {
        let fixed = paused.whole().map(|n| (n, Source::at(paused.place())));
        return Some(Scaled { workload, least: fixed.clone(), most: fixed });
    }
    Some(Scaled { workload, least: count(keys[0], Some(1)), most: count(keys[1], most) })
}

/// Gives each workload the values of the resources that select it.
pub(super) fn apply(found: &mut Resources) {
    let mut named: HashMap<String, Vec<usize>> = HashMap::new();
    for (i, workload) in found.workloads.iter().enumerate().filter(|(_, w)| !w.layered) {
        named.entry(workload.name.name.clone()).or_default().push(i);
    }
    for scaled in std::mem::take(&mut found.scaled) {
        let mut all = named.get(&scaled.workload.name).into_iter().flatten();
        if let Some(i) = all.find(|i| found.workloads[**i].name.near(&scaled.workload)) {
            (found.workloads[*i].replicas, found.workloads[*i].max_replicas) = (scaled.least, scaled.most);
        }
    }
    let own = |field, value, place| Own { field, value, source: Source::at(place), confidence: Confidence::High };
    let (index, mut values) = (index(&found.workloads), Vec::new());
    for kept in found.kept.iter().filter(|k| k.kind == BUDGET) {
        let mut selected = chosen(kept, "label ", &index, &found.workloads);
        selected.retain(|i| !found.workloads[*i].job);
        // A budget for several workloads counts their pods together.
        let [one] = selected[..] else { continue };
        let limit = |(key, field): &(&str, &'static str)| {
            let setting = kept.get(key)?;
            Some((one, own(*field, amount(&setting.text)?, setting.place.clone())))
        };
        values.extend(LIMITS.iter().filter_map(limit));
    }
    let mut claims: HashMap<&str, Vec<&Kept>> = HashMap::new();
    for kept in super::volumes::exclusive(&found.kept) {
        claims.entry(&kept.name.name).or_default().push(kept);
    }
    for (i, workload) in found.workloads.iter().enumerate() {
        let mut all = workload.claims.iter().filter_map(|name| claims.get(name.as_str())).flatten();
        let claim = all.find(|claim| claim.name.near(&workload.name));
        values.extend(claim.map(|claim| (i, own("exclusive_volume", true.into(), claim.place.clone()))));
    }
    for (i, value) in values {
        found.workloads[i].own.push(value);
    }
}
