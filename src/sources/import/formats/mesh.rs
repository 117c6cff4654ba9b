//! Service meshes: their settings act in the proxy of the caller, and only on traffic that the proxy can read.

use std::collections::HashMap;

use super::name_of;
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::join::{Call, System};
use crate::sources::import::resources::{About, Fact, Kept, Resources, Setting};

/// Separates the mesh and the port from the field of a setting that [`release`] has not yet checked.
const HELD: char = '\u{1d}';

/// Names of ports whose bytes a proxy only forwards.
const OPAQUE: [&str; 5] = ["https", "grpcs", "wss", "tls", "smtp"];

/// Marks facts as settings of a mesh or a client library, which apply only to some calls; for one port or for all.
pub(super) fn hold(facts: &mut [Fact], mesh: &str, port: Option<u64>) {
    for fact in facts {
        fact.field = format!("{mesh}{HELD}{}{HELD}{}", port.unwrap_or_default(), fact.field).into();
    }
}

/// The settings of a mesh, each with its port.
pub(super) fn release(facts: &mut Vec<Fact>, mesh: &str) -> Vec<(Option<u16>, Fact)> {
    let held = facts.extract_if(.., |fact| fact.field.split_once(HELD).is_some_and(|(name, _)| name == mesh));
    let plain = |mut fact: Fact| {
        let parts: Vec<String> = fact.field.splitn(3, HELD).map(ToOwned::to_owned).collect_vec();
        fact.field = parts.last().cloned().unwrap_or_default().into();
        (parts.get(1).and_then(|port| port.parse().ok()).filter(|port| *port > 0), fact)
    };
    held.map(plain).collect_vec()
}

/// The calls to each service.
pub(super) fn by_callee(system: &System) -> HashMap<usize, Vec<&Call>> {
    let mut out: HashMap<usize, Vec<&Call>> = HashMap::new();
    for call in &system.calls {
        out.entry(call.to).or_default().push(call);
    }
    out
}

/// A fact about the calls to a service as one about a single call.
pub(super) fn for_call(fact: &Fact, call: &Call, sure: Confidence) -> Fact {
    Fact { about: About::Entity(format!("call.{}", call.id)), confidence: fact.confidence.max(sure), ..fact.clone() }
}

/// The service that a fact about calls is for.
pub(super) fn callee(system: &System, fact: &Fact) -> Option<usize> {
    if let About::Calls { to, .. } = &fact.about { system.party(to) } else { None }
}

/// Records whether a namespace or the pods of a workload ask for the proxy of a mesh.
pub(super) fn note_injection(mesh: &'static str, node: Node<'_>, injected: Option<bool>, out: &mut Resources) {
    let namespace = node.text_at("kind") == Some("Namespace");
    if namespace || injected.is_some() {
        let key = if namespace { "namespace" } else { "workload" }.to_owned();
        let setting = Setting { key, text: injected.map(|on| on.to_string()).unwrap_or_default(), place: node.place() };
        out.kept.push(Kept { kind: mesh, name: name_of(node), place: node.place(), settings: vec![setting] });
    }
}

/// For each service, how sure it is that it has the proxy of a mesh; none if it has not.
pub(super) fn members(mesh: &str, system: &System, found: &Resources) -> Vec<Option<Confidence>> {
    let notes = |key: &'static str| {
        let all = found.kept.iter().filter(|kept| kept.kind == mesh);
        all.filter_map(move |kept| Some((&kept.name, kept.get(key)?.text.parse::<bool>().ok())))
    };
    let spaces: HashMap<&str, Option<bool>> = notes("namespace").map(|(name, on)| (name.name.as_str(), on)).collect();
    let workloads: HashMap<_, Option<bool>> = notes("workload").collect();
    let any_space = spaces.values().any(|on| *on == Some(true));
    let any_workload = workloads.values().any(|on| *on == Some(true));
    let member = |service: &crate::sources::import::join::Service| {
        let name = &found.workloads[*service.workloads.first()?].name;
        let space = spaces.get(name.space.as_str()).copied();
        match workloads.get(name).copied().flatten().or(space.flatten()) {
            _ if service.composed => None,
            // The webhook of Istio skips such a namespace, whatever its pods ask for.
            _ if mesh == "istio" && space == Some(Some(false)) => None,
            Some(injected) => injected.then_some(Confidence::High),
            // Other namespaces ask for the proxy, and this one does not.
            None if any_space && !name.space.is_empty() => space.is_none().then_some(Confidence::Med),
            None if !any_space && (any_workload || space.is_some()) => Some(Confidence::Med),
            None => Some(Confidence::High),
        }
    };
    system.services.iter().map(member).collect_vec()
}

/// How sure it is that the proxy sees the requests of a call. It cannot read TLS or other protocols.
pub(super) fn sees_requests(system: &System, call: &Call) -> Option<Confidence> {
    let callee = &system.services[call.to];
    let ports = callee.ports.iter().filter(|port| call.port.is_none() || port.number == call.port);
    let words = ports.map(|port| if port.protocol.is_empty() { &port.name } else { &port.protocol });
    let is_opaque =
        |word: &&String| word.to_ascii_lowercase().split('-').next().is_some_and(|first| OPAQUE.contains(&first));
    let (opaque, others): (Vec<_>, Vec<_>) = words.filter(|word| !word.is_empty()).partition(is_opaque);
    // The HTTP port of a store is that of its console or its metrics.
    let to_store = callee.store.is_some() && call.port.is_none();
    let hidden = to_store || others.is_empty() && (!opaque.is_empty() || call.port == Some(443));
    let sure = system.http(call.to, call.port).filter(|_| !hidden)?;
    Some(if opaque.is_empty() { sure } else { sure.max(Confidence::Med) })
}
