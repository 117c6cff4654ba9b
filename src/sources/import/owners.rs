//! Resources that another one creates, as `kubectl get all` lists them: a Deployment, its ReplicaSets and their Pods
//! run once.

use std::collections::{HashMap, HashSet};

use super::Part;
use super::doc::Node;
use super::resources::{Name, Party};
use crate::collect::CollectVec;

/// The resource that `ownerReferences` names.
pub(super) struct Owner {
    kind: String,
    name: String,
    /// The name of the resource that created the owner, where the name of the owner shows it.
    above: Option<String>,
}

/// Kinds that are named after their owner, with one more word at the end.
const BETWEEN: [&str; 5] = ["ReplicaSet", "ReplicationController", "Job", "Revision", "StrimziPodSet"];

/// Kinds whose pods are replicas of one program.
const CONTROLLERS: [&str; 7] =
    ["Deployment", "Rollout", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job"];

impl Owner {
    pub(super) fn from_resource(node: Node<'_>) -> Option<Self> {
        let all = node.at("metadata.ownerReferences")?;
        let controls = |one: &Node<'_>| one.get("controller").and_then(Node::flag) == Some(true);
        let owner = all.items().find(controls).or_else(|| all.items().next())?;
        let (kind, name) = (owner.text_at("kind")?, owner.text_at("name")?);
        let above = name.rsplit_once('-').filter(|_| BETWEEN.contains(&kind)).map(|(above, _)| above.to_owned());
        Some(Self { kind: kind.to_owned(), name: name.to_owned(), above })
    }
}

/// Removes resources that their owner describes already. Those whose owner is in no file become one workload with its
/// name.
pub(super) fn fold(parts: &mut Vec<Part>) {
    if parts.iter().all(|part| part.owner.is_none()) {
        return;
    }
    let mut running: HashMap<&str, Vec<(&Part, &Name)>> = HashMap::new();
    for part in parts.iter() {
        for workload in part.found.workloads.iter().filter(|w| !w.layered) {
            running.entry(&workload.name.name).or_default().push((part, &workload.name));
        }
    }
    let described = |part: &Part| {
        let (Some(owner), Some(own)) = (&part.owner, part.found.workloads.first()) else { return false };
        let named = |name: &str| {
            let all = running.get(name).into_iter().flatten();
            all.filter(|(other, name)| other.defines != part.defines && name.near(&own.name)).map(|(other, _)| *other)
        };
        named(&owner.name).any(|other| other.defines.split(' ').next() == Some(&owner.kind))
            || owner.above.as_deref().is_some_and(|above| named(above).next().is_some())
    };
    let mut keep: Vec<bool> = parts.iter().map(|part| !described(part)).collect_vec();
    let (mut firsts, mut counted) = (HashMap::<Name, usize>::new(), HashSet::new());
    for i in 0..parts.len() {
        let Some(name) = keep[i].then(|| adopt(&mut parts[i])).flatten() else { continue };
        let again = !counted.insert(parts[i].defines.clone());
        let first = *firsts.entry(name.clone()).or_insert(i);
        if first == i {
            continue;
        }
        let count = |part: &Part| part.found.workloads[0].replicas.as_ref().map_or(0, |(n, _)| *n);
        // An earlier revision is kept with no replicas, and its settings no longer apply.
        if count(&parts[first]) == 0 {
            keep[first] = false;
            firsts.insert(name, i);
            continue;
        }
        let more = if again { 0 } else { count(&parts[i]) };
        let workload = &mut parts[first].found.workloads[0];
        if let Some((n, source)) = &mut workload.replicas {
            (*n, *source) = (n.saturating_add(more), super::Source::at(workload.place.clone()));
        }
        keep[i] = false;
    }
    let mut keep = keep.into_iter();
    parts.retain(|_| keep.next().unwrap_or(true));
}

/// Names a workload after its controller, and returns that name.
fn adopt(part: &mut Part) -> Option<Name> {
    let owner = part.owner.as_ref().filter(|owner| CONTROLLERS.contains(&owner.kind.as_str()))?;
    let workload = part.found.workloads.first_mut()?;
    let of_deployment = workload.labels.iter().any(|(key, _)| key.ends_with("pod-template-hash"));
    let name = Name::new(&workload.name.space, owner.above.as_ref().filter(|_| of_deployment).unwrap_or(&owner.name));
    let own = Party::Name(std::mem::replace(&mut workload.name, name.clone()));
    workload.job |= owner.kind == "Job";
    for party in part.found.facts.iter_mut().flat_map(|fact| fact.about.parties()).filter(|party| **party == own) {
        *party = Party::Name(name.clone());
    }
    Some(name)
}
