//! Finds the services where requests enter, and the services that are not part of the system.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::join::System;
use super::products;
use super::report::listed;
use super::resources::{Remark, RemarkKind, Resources, Workload};
use super::source::Place;
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::order::Order;

/// Words of the names of services that people or browsers reach first.
const FRONT: &[&str] =
    &["frontend", "front", "web", "www", "gateway", "edge", "proxy", "ingress", "nginx", "ui", "router", "bff"];

/// The callees and the callers of each service.
struct Edges {
    callees: Vec<Vec<usize>>,
    callers: Vec<Vec<usize>>,
}

impl Edges {
    fn without(system: &System, out: &BTreeMap<usize, Reason>) -> Self {
        let none = vec![Vec::new(); system.services.len()];
        let mut edges = Self { callees: none.clone(), callers: none };
        for call in system.calls.iter().filter(|c| !out.contains_key(&c.from) && !out.contains_key(&c.to)) {
            edges.callees[call.from].push(call.to);
            edges.callers[call.to].push(call.from);
        }
        edges
    }
}

/// The rank of the entries that are reached from outside for certain: routes and load balancers.
const PUBLIC: u8 = 2;

/// The services where requests enter. The first is one that no service calls, then one with a common name, then the one
/// with most callees. A service that an earlier entry reaches is not listed. `hosts` holds the host names of each
/// service; one without any is unreachable.
fn entries(
    found: &Resources,
    system: &System,
    hosts: &[Vec<usize>],
    out: &BTreeMap<usize, Reason>,
) -> Vec<(usize, Place, Confidence)> {
    let Edges { callees, callers } = Edges::without(system, out);
    let front = |i: usize| system.services[i].id.split('-').any(|word| FRONT.contains(&word));
    let serves = |i: usize| system.services[i].store.is_none() && !out.contains_key(&i);
    let named = found.entries.iter().filter_map(|e| Some((e.rank, system.party(&e.to)?, e.place.clone())));
    let mut all = named.filter(|(_, i, _)| serves(*i)).collect_vec();
    let mut confidence = Confidence::High;
    if all.is_empty() {
        // No file names an entry, so requests enter at the services that can be called and have no reachable caller.
        let first = |i: &usize| serves(*i) && !hosts[*i].is_empty() && callers[*i].iter().all(|c| hosts[*c].is_empty());
        let first: Vec<usize> = (0..system.services.len()).filter(first).collect_vec();
        let calling: Vec<usize> = first.iter().copied().filter(|i| !callees[*i].is_empty()).collect_vec();
        let only = calling.len() == 1;
        confidence = if only { Confidence::High } else { Confidence::Low };
        // Compose gives a host name to every service, and a Service of a cluster may only expose metrics.
        let answers = |i: &usize| {
            let service = &system.services[*i];
            let of_requests = |h: &usize| {
                !found.hosts[*h].name.name.contains("metrics")
                    && found.hosts[*h].ports.iter().any(|p| !p.name.contains("metrics"))
            };
            !service.composed && hosts[*i].iter().any(of_requests)
        };
        let guessed = if only { calling } else { first.into_iter().filter(answers).collect_vec() };
        all.extend(guessed.into_iter().map(|i| (PUBLIC, i, system.services[i].place.clone())));
    }
    all.order_by_cached_key(|(rank, i, place)| {
        (*rank, !callers[*i].is_empty(), !front(*i), Reverse(callees[*i].len()), place.clone())
    });
    let (mut reached, mut chosen) = (vec![false; system.services.len()], Vec::new());
    for (rank, i, place) in all {
        if reached[i] || rank > PUBLIC && !chosen.is_empty() {
            continue;
        }
        chosen.push((i, place, confidence));
        let mut open = vec![i];
        while let Some(next) = open.pop() {
            if !std::mem::replace(&mut reached[next], true) {
                open.extend(&callees[next]);
            }
        }
    }
    chosen
}

/// Why a service is left out, and why several are.
type Reason = [&'static str; 2];

const OBSERVES: Reason = ["only observes the others", "only observe the others"];
const TESTS: Reason = ["only creates test traffic", "only create test traffic"];
const ADD_ON: Reason = ["is an add-on of the cluster", "are add-ons of the cluster"];
const TOOL: Reason = ["is a tool for development", "are tools for development"];
const ENTRY: Reason =
    ["calls only the entry service and cannot be called", "call only the entry service and cannot be called"];
const JOB: Reason = ["runs to an end and serves no requests", "run to an end and serve no requests"];

/// Namespaces of the cluster itself and of its usual add-ons.
const ADD_ON_SPACES: &str = "kube-system cert-manager flux-system argocd metallb-system longhorn-system kyverno velero \
    gatekeeper-system external-secrets external-dns calico-system tigera-operator rook-ceph cnpg-system keda karpenter \
    monitoring observability logging loki datadog local-path-storage \
    kubernetes-dashboard linkerd knative-serving tekton-pipelines";

/// Starts of the names of images that manage a cluster.
const ADD_ONS: &str = "cert-manager sealed-secrets external-dns external-secrets cluster-autoscaler argocd kured coredns \
    aws-load-balancer-controller local-path-provisioner descheduler reloader csi- velero kyverno metallb watchtower \
    autoheal vector: kustomize-controller source-controller helm-controller";

/// Starts of the names of images that replace a real service, or show its data, on the machine of a developer.
const TOOLS: &str = "localstack azurite mailhog mailpit maildev mailcatcher smtp4dev wiremock mockserver fake-gcs \
    dynamodb-local elasticmq adminer pgadmin phpmyadmin mongo-express redis-commander redisinsight kafka-ui kafdrop \
    selenium ngrok";

fn is_among(names: &str, image: &str) -> bool {
    let name = image.rsplit('/').next().unwrap_or(image);
    names.split_whitespace().any(|start| name.starts_with(start))
}

/// Why a workload is no part of the product, judging by its name and images.
fn aside(workload: &Workload) -> Option<Reason> {
    let images =
        || workload.images.iter().filter(|image| !products::helps(image) && !image.contains("kube-rbac-proxy"));
    let all = |test: &dyn Fn(&str) -> bool| images().next().is_some() && images().all(|image| test(image));
    let in_space = !workload.layered && ADD_ON_SPACES.split_whitespace().any(|space| space == workload.name.space);
    match () {
        () if all(&products::telemetry) => Some(OBSERVES),
        () if products::test_client(&workload.name.name) || images().any(|image| products::test_image(image)) => {
            Some(TESTS)
        }
        () if in_space || all(&|image| is_among(ADD_ONS, image)) => Some(ADD_ON),
        () if all(&|image| {
            is_among(TOOLS, image) || image.contains("emulator") || image.contains("devcontainers/")
        }) =>
        {
            Some(TOOL)
        }
        () => None,
    }
}

/// Charts that run a cluster, beside those whose names are also those of images.
const ADD_ON_CHARTS: &str = "argo cilium ingress-nginx traefik metrics-server kube- prometheus grafana loki istio linkerd flux \
    reflector karpenter keda longhorn rook- aws-ebs aws-efs datadog";

/// Whether a chart is an add-on of the cluster, by its name and its namespace.
pub(super) fn is_add_on(chart: &str, namespace: &str) -> bool {
    let by_name = is_among(ADD_ONS, chart) || is_among(ADD_ON_CHARTS, chart) || chart.ends_with("operator");
    by_name || products::telemetry(chart) || ADD_ON_SPACES.split_whitespace().any(|space| space == namespace)
}

/// Whether a workload can be a part of the product.
pub(super) fn counts(workload: &Workload) -> bool {
    aside(workload).is_none()
}

/// Observers with their stores, add-ons, tools, and services that only create test traffic.
fn beside(found: &Resources, system: &System) -> BTreeMap<usize, Reason> {
    let mut out = BTreeMap::new();
    for (i, service) in system.services.iter().enumerate() {
        let reasons: Option<Vec<Reason>> = service.workloads.iter().map(|w| aside(&found.workloads[*w])).collect();
        let reason = reasons.and_then(|all| all.first().copied());
        out.extend(reason.or_else(|| products::test_client(&service.id).then_some(TESTS)).map(|reason| (i, reason)));
    }
    // If all services are observers or add-ons, they are the system.
    if out.len() == system.services.len() {
        return BTreeMap::new();
    }
    let Edges { callers, .. } = Edges::without(system, &BTreeMap::new());
    for (i, _) in system.services.iter().enumerate().filter(|(_, s)| s.store.is_some()) {
        for reason in [OBSERVES, ADD_ON] {
            if !callers[i].is_empty() && callers[i].iter().all(|caller| out.get(caller) == Some(&reason)) {
                out.insert(i, reason);
            }
        }
    }
    out
}

/// Finds the entries and removes observers and test clients.
pub fn leave_out(found: &mut Resources, system: &mut System, hosts: &[Vec<usize>]) {
    let mut out = beside(found, system);
    system.entries = entries(found, system, hosts, &out);
    let entry = system.entries.first().filter(|(.., sure)| *sure == Confidence::High).map(|(entry, ..)| *entry);
    let Edges { callees, callers } = Edges::without(system, &BTreeMap::new());
    for (i, service) in system.services.iter().enumerate() {
        // Every service of a compose file has a host name; one without a port answers nothing at it.
        let silent = service.composed && service.ports.is_empty() && callers[i].is_empty();
        let only_entry = !callees[i].is_empty() && callees[i].iter().all(|to| Some(*to) == entry);
        if (hosts[i].is_empty() || silent) && only_entry {
            out.entry(i).or_insert(ENTRY);
        }
    }
    let mut reasons: BTreeMap<Reason, Vec<&str>> = BTreeMap::new();
    for (i, why) in &out {
        reasons.entry(*why).or_default().push(&system.services[*i].id);
    }
    for job in found.workloads.iter().filter(|w| w.job) {
        reasons.entry(JOB).or_default().push(&job.name.name);
    }
    for ([one, many], names) in reasons {
        found.remarks.push(Remark {
            kind: RemarkKind::LeftOut,
            what: listed(&names),
            text: if names.len() > 1 { many } else { one }.to_owned(),
            question: None,
        });
    }
    system.keep(|i| !out.contains_key(&i));
}
