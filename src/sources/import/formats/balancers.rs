//! Values that follow from an ALB, a Service and the pods that it selects together.

use std::collections::{HashMap, HashSet};

use super::name_of;
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::doc::Node;
use crate::sources::import::join::System;
use crate::sources::import::resources::{About, Behind, Fact, Kept, Name, Rank, Resources, Setting, Workload};
use crate::sources::import::source::Source;
use crate::sources::import::units::{number, span, whole};

const BALANCED: &str = "behind an ALB";
const BY_NUMBER: &str = "port by number";

/// How the pods of a workload take requests.
#[derive(Debug, Clone, Default)]
pub(crate) struct Serving {
    has_pre_stop: bool,
    is_probed: bool,
}

impl Serving {
    pub(super) fn of(pod: Node<'_>) -> Self {
        let any = |path: &str| pod.list("containers").any(|container| !container.find(path).is_absent());
        Self { has_pre_stop: any("lifecycle.preStop"), is_probed: any("readinessProbe") }
    }
}

/// Notes the Services behind an ALB, and those that send to a port by its number. A named port leaves out the pods
/// that lack it.
pub(super) fn note(node: Node<'_>) -> Vec<Kept> {
    let (name, place) = (name_of(node), node.place());
    if node.text_at("kind") == Some("Service") {
        let by_number = node
            .list("spec.ports")
            .any(|port| port.get("targetPort").is_none_or(|to| to.text().and_then(number).is_some()));
        let is_headless = node.text_at("spec.clusterIP") == Some("None");
        return Vec::from_iter((by_number && !is_headless).then(|| Kept {
            kind: BY_NUMBER,
            name,
            place,
            settings: Vec::new(),
        }));
    }
    let annotation = |key: &str| node.at("metadata.annotations")?.get(&format!("alb.ingress.kubernetes.io/{key}"));
    if node.text_at("spec.ingressClassName") != Some("alb")
        && ["scheme", "target-type"].iter().all(|key| annotation(key).is_none())
    {
        return Vec::new();
    }
    let setting = |key: &str, text: &str, place| Setting { key: key.to_owned(), text: text.to_owned(), place };
    let stated = annotation("load-balancer-attributes").and_then(|all| {
        let seconds = all.text()?.split_once("idle_timeout.timeout_seconds=")?.1.split([',', '\n']).next()?;
        Some(setting("idle", seconds.trim(), all.place()))
    });
    // Another Ingress of the group may set the attributes.
    let idle =
        stated.or_else(|| annotation("group.name").is_none().then(|| setting("default idle", "60", place.clone())));
    let direct = annotation("target-type")
        .filter(|kind| kind.text() == Some("ip"))
        .map(|kind| setting("direct", "", kind.place()));
    let settings: Vec<Setting> = idle.into_iter().chain(direct).collect_vec();
    let backends =
        node.list("spec.rules").flat_map(|rule| rule.list("http.paths")).filter_map(|path| path.get("backend"));
    let services = backends.chain(node.at("spec.defaultBackend")).filter_map(|backend| backend.text_at("service.name"));
    let kept = |service| Kept {
        kind: BALANCED,
        name: Name::new(&name.space, service),
        place: place.clone(),
        settings: settings.clone(),
    };
    services.map(kept).collect_vec()
}

type Field = (&'static str, Value, Source, Confidence);

/// The pods without a port among those that listen. A program may listen on a port that it does not declare.
fn not_listening(pods: &[&Workload]) -> Option<Field> {
    let (silent, serving): (Vec<&Workload>, Vec<_>) =
        pods.iter().partition(|w| w.ports.is_empty() && !w.serving.is_probed);
    let n = silent.iter().map(|w| w.replicas.as_ref().map_or(1, |(n, _)| *n)).fold(0, u64::saturating_add);
    let because = silent.first().filter(|_| n > 0 && !serving.is_empty())?.place.clone();
    Some(("not_listening", whole(n), Source::Default { product: "Kubernetes", because }, Confidence::Med))
}

/// A balancer that sends to the addresses of pods learns late of one that stops.
fn no_delay(balancer: &Kept, pods: &[&Workload]) -> Option<Field> {
    let because = balancer.get("direct").and(pods.iter().find(|w| !w.serving.has_pre_stop))?.place.clone();
    Some(("shutdown.delay", "0s".into(), Source::Default { product: "Kubernetes", because }, Confidence::Med))
}

/// Left out where the files do not give the keep-alive to compare it with.
fn idle_timeout(balancer: &Kept, pods: &[&Workload]) -> Option<Field> {
    pods.iter().flat_map(|w| &w.own).find(|own| own.field == "keep_alive")?;
    let (idle, source) = if let Some(stated) = balancer.get("idle") {
        (stated, Source::at(stated.place.clone()))
    } else {
        let default = balancer.get("default idle")?;
        (default, Source::Default { product: "Elastic Load Balancing", because: default.place.clone() })
    };
    Some(("balancer_idle_timeout", span(number(&idle.text)? * 1000.0).into(), source, Confidence::High))
}

pub(in crate::sources::import) fn values(system: &System, found: &Resources, facts: &mut Vec<Fact>) {
    let mut selectors = HashMap::<&str, Vec<_>>::new();
    for host in &found.hosts {
        if let Behind::Labels(labels) = &host.behind {
            selectors.entry(&host.name.name).or_default().push((&host.name, labels));
        }
    }
    let mut seen = HashSet::new();
    for kept in found.kept.iter().filter(|kept| [BALANCED, BY_NUMBER].contains(&kept.kind)) {
        let labels = selectors.get(&*kept.name.name).and_then(|all| all.iter().find(|(name, _)| name.near(&kept.name)));
        let (Some((_, labels)), Some(service)) = (labels, system.find(&kept.name).map(|i| &system.services[i])) else {
            continue;
        };
        let own = service.workloads.iter().map(|w| &found.workloads[*w]);
        let pods: Vec<&Workload> =
            own.filter(|w| !labels.is_empty() && labels.iter().all(|label| w.labels.contains(label))).collect_vec();
        let fields = if kept.kind == BY_NUMBER {
            [not_listening(&pods).filter(|_| service.store.is_none()), None]
        } else {
            [no_delay(kept, &pods), idle_timeout(kept, &pods)]
        };
        for (field, value, source, confidence) in fields.into_iter().flatten() {
            if seen.insert((&service.id, field)) {
                let about = About::Entity(format!("service.{}", service.id));
                facts.push(Fact { about, field: field.into(), value, source, confidence, rank: Rank::Service });
            }
        }
    }
}
