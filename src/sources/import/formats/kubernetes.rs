//! Kubernetes: what runs, how often, and which addresses it gets.

use super::balancers::{self, Serving};
use super::lookup::Lookup;
use super::{Format, disruption, name_of, pods, policies, volumes};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::address::possible;
use crate::sources::import::doc::Node;
use crate::sources::import::merge::EVERY_ZONE;
use crate::sources::import::resources::{
    About, Behind, Entry, Fact, Host, InUse, Name, Party, Port, Rank, Resources, Scaled, Text, Use, Variables, Workload,
};
use crate::sources::import::source::Source;
use crate::sources::import::units::{size, span};

pub const FORMAT: Format = Format {
    name: "Kubernetes",
    kinds: &[
        "apps/Deployment",
        "apps/StatefulSet",
        "apps/DaemonSet",
        "apps/ReplicaSet",
        "extensions/Deployment",
        "apps.openshift.io/DeploymentConfig",
        "argoproj.io/Rollout",
        "serving.knative.dev/Service",
        "batch/Job",
        "batch/CronJob",
        "/ReplicationController",
        "/Pod",
        "/Service",
        "/ConfigMap",
        "/Secret",
        "/PersistentVolumeClaim",
        "/PersistentVolume",
        "storage.k8s.io/StorageClass",
        "route.openshift.io/Route",
        "traefik.io/IngressRoute",
        "traefik.containo.us/IngressRoute",
        "projectcontour.io/HTTPProxy",
        "autoscaling/HorizontalPodAutoscaler",
        "keda.sh/ScaledObject",
        "policy/PodDisruptionBudget",
        "networking.k8s.io/Ingress",
        "extensions/Ingress",
    ],
    fits: super::never,
    read,
    values: policies::leases,
};

fn read(node: Node<'_>, out: &mut Resources) {
    match node.text_at("kind").unwrap_or_default() {
        "Service" if node.at("spec.template").is_none() => {
            out.kept.extend(balancers::note(node));
            host(node, out);
        }
        "ConfigMap" => out.maps.extend(variables(node, &["data"])),
        "Secret" => out.maps.extend(secret(node)),
        "HorizontalPodAutoscaler" | "ScaledObject" => out.scaled.extend(disruption::autoscaler(node)),
        "PodDisruptionBudget" => out.kept.extend(disruption::budget(node)),
        "PersistentVolumeClaim" | "PersistentVolume" | "StorageClass" => out.kept.extend(volumes::read(node)),
        "Ingress" => ingress(node, out),
        "Route" | "IngressRoute" | "HTTPProxy" => route(node, out),
        _ => workload(node, out),
    }
}

/// The routes of OpenShift, Traefik and Contour.
fn route(node: Node<'_>, out: &mut Resources) {
    let routes = node.at("spec.routes").into_iter().flat_map(Node::items);
    for to in routes.filter_map(|route| route.get("services")).flat_map(Node::items).chain(node.at("spec.to")) {
        let space = to.text_at("namespace").map_or_else(|| name_of(node).space, ToOwned::to_owned);
        let entry = |name| Entry { to: Party::Name(Name::new(&space, name)), place: to.place(), rank: 1 };
        out.entries.extend(to.text_at("name").map(entry));
    }
}

fn replicas(node: Node<'_>, pod: Node<'_>) -> Option<(u64, Source)> {
    let stated = match node.text_at("kind")? {
        // A DaemonSet has one pod for each node, and no file states the number of nodes.
        "DaemonSet" => return None,
        // Knative starts pods on demand.
        "Service" => {
            let notes = pod.at("metadata.annotations")?;
            let least = ["min-scale", "minScale"]
                .iter()
                .find_map(|key| notes.get(&format!("autoscaling.knative.dev/{key}")))?;
            return Some((least.whole().filter(|n| *n > 0)?, Source::at(least.place())));
        }
        _ => node.find("spec.replicas"),
    };
    match stated {
        Lookup::Stated(count, place) => Some((count.whole()?, Source::at(place))),
        Lookup::Absent => Some((1, Source::Default { product: "Kubernetes", because: node.place() })),
        Lookup::Open(_) => None,
    }
}

fn workload(node: Node<'_>, out: &mut Resources) {
    let kind = node.text_at("kind").unwrap_or_default();
    let name = name_of(node);
    let pod = match kind {
        "Pod" => Some(node),
        "CronJob" => node.at("spec.jobTemplate.spec.template"),
        _ => node.at("spec.template"),
    };
    // A Rollout may take its pods from a Deployment, which it then scales to zero.
    if let (Some(other), Lookup::Stated(n, place)) =
        (node.text_at("spec.workloadRef.name"), node.count("spec.replicas"))
    {
        out.scaled.push(Scaled {
            workload: Name::new(&name.space, other),
            least: Some((n, Source::at(place))),
            most: None,
        });
    }
    let Some(pod) = pod else { return };
    let mut workload = Workload::new(name.clone(), node.place());
    // A hook of Helm runs once, at an installation or a test.
    let hook = kind == "Pod" && node.at("metadata.annotations").is_some_and(|all| all.get("helm.sh/hook").is_some());
    let once = kind == "Pod" && matches!(node.text_at("spec.restartPolicy"), Some("Never" | "OnFailure"));
    workload.job = hook || once || matches!(kind, "Job" | "CronJob");
    workload.labels = labels(pod.at("metadata.labels"));
    workload.replicas = replicas(node, pod);
    let Some(spec) = pod.get("spec") else { return };
    for container in spec.get("containers").into_iter().flat_map(Node::items) {
        self::container(container, &mut workload);
    }
    // An init container that restarts is a sidecar.
    let inits = spec.get("initContainers").into_iter().flat_map(Node::items);
    let sidecars = inits.filter(|container| container.text_at("restartPolicy") == Some("Always"));
    workload.images.extend(sidecars.filter_map(|container| container.text_at("image")).map(ToOwned::to_owned));
    pods::read(node, spec, &mut workload);
    workload.serving = Serving::of(spec);
    // The first volume of a store holds its data.
    let claims = node.at("spec.volumeClaimTemplates").into_iter().flat_map(Node::items);
    let mut sizes = claims.filter_map(|c| c.at("spec.resources.requests.storage"));
    workload.volume = sizes.find_map(|n| Some((n.parsed(size)?, n.place())));
    if let Some(place) = pods::in_every_zone(spec, &workload) {
        let about = About::Service(Party::Name(name.clone()));
        let zones = Value::Array(vec![EVERY_ZONE.into()]);
        out.facts.push(Fact::stated(about, "placement", zones, place, Rank::Service));
    }
    // A mounted settings file is read by the program.
    for map in spec.get("volumes").into_iter().flat_map(Node::items) {
        let sources = map.at("projected.sources").into_iter().flat_map(Node::items).chain([map]);
        for source in sources {
            let named = source.text_at("configMap.name").or_else(|| source.text_at("secret.secretName"));
            if let Some(map) = named {
                workload.uses.push(Use {
                    map: map.to_owned(),
                    key: None,
                    place: source.place(),
                    trust: Confidence::Med,
                });
            }
        }
    }
    let about = || About::Service(Party::Name(name.clone()));
    for label in ["team", "owner"] {
        if let Some(team) = node
            .at("metadata.labels")
            .and_then(|l| l.get(label))
            .filter(|n| n.text().is_some_and(|t| !t.trim().is_empty()))
        {
            out.facts.push(Fact::stated(
                about(),
                "owner",
                team.text().unwrap_or_default(),
                team.place(),
                Rank::Service,
            ));
        }
    }
    if kind == "Service" {
        // A Knative service is its own host.
        out.hosts.push(Host {
            name: name.clone(),
            place: node.place(),
            behind: Behind::Workload(name.name.clone()),
            ports: Vec::new(),
            layered: false,
        });
    }
    mesh(pod, out);
    if let Some(title) = pod.at("metadata.labels").and_then(|l| l.get("app.kubernetes.io/part-of")).and_then(Node::text)
    {
        out.titles.push(title.to_owned());
    }
    out.workloads.push(workload);
}

/// Labels and annotations of a pod that put it into a mesh.
fn mesh(pod: Node<'_>, out: &mut Resources) {
    for (part, sure) in [("labels", Confidence::High), ("annotations", Confidence::Med)] {
        for (key, value) in pod.at("metadata").and_then(|m| m.get(part)).map(Node::entries).unwrap_or_default() {
            if key.starts_with("sidecar.istio.io/") && value.flag() != Some(false) {
                let confidence = if key.ends_with("/inject") { Confidence::High } else { sure.max(Confidence::Med) };
                out.products.push(InUse { product: "istio", place: value.place(), confidence });
            }
        }
    }
}

pub(super) fn labels(node: Option<Node<'_>>) -> Vec<(String, String)> {
    let entries = node.map(Node::entries).unwrap_or_default();
    entries.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value.text()?.to_owned()))).collect_vec()
}

pub(super) fn container(node: Node<'_>, out: &mut Workload) {
    out.images.extend(node.text_at("image").map(ToOwned::to_owned));
    for port in node.get("ports").into_iter().flat_map(Node::items) {
        out.ports.push(Port {
            number: port.get("containerPort").and_then(Node::whole).and_then(|n| n.try_into().ok()),
            name: port.text_at("name").unwrap_or_default().to_owned(),
            protocol: String::new(),
        });
    }
    for variable in node.get("env").into_iter().flat_map(Node::items) {
        let name = variable.text_at("name").unwrap_or_default().to_owned();
        if let Some(value) = variable.get("value") {
            out.texts.extend(text(&name, value, Confidence::High));
        }
        for reference in ["configMapKeyRef", "secretKeyRef"] {
            let Some(from) = variable.get("valueFrom").and_then(|v| v.get(reference)) else { continue };
            if let (Some(map), Some(key)) = (from.text_at("name"), from.text_at("key")) {
                let key = Some((key.to_owned(), name.clone()));
                out.uses.push(Use { map: map.to_owned(), key, place: from.place(), trust: Confidence::High });
            }
        }
    }
    // A program gets every variable of the map, and may use a few.
    for from in node.get("envFrom").into_iter().flat_map(Node::items) {
        let map = from.text_at("configMapRef.name").or_else(|| from.text_at("secretRef.name"));
        out.uses.extend(map.map(|map| Use {
            map: map.to_owned(),
            key: None,
            place: from.place(),
            trust: Confidence::Low,
        }));
    }
    for words in ["command", "args"] {
        let words = node.get(words).into_iter().flat_map(Node::one_or_more);
        out.texts.extend(words.filter_map(|word| text("", word, Confidence::High)));
    }
}

fn text(name: &str, value: Node<'_>, trust: Confidence) -> Option<Text> {
    let text = value.text().filter(|text| possible(text) || text.contains("connections"))?.to_owned();
    Some(Text { name: name.to_owned(), text, place: value.place(), trust })
}

fn variables(node: Node<'_>, keys: &[&str]) -> Option<Variables> {
    let entries = keys.iter().filter_map(|key| node.get(key)).flat_map(Node::entries);
    let texts: Vec<Text> = entries.filter_map(|(name, value)| text(name, value, Confidence::High)).collect_vec();
    (!texts.is_empty()).then(|| Variables { name: name_of(node), secret: false, texts })
}

/// Addresses are often kept secret because a password is part of them.
fn secret(node: Node<'_>) -> Option<Variables> {
    let mut all = variables(node, &["stringData", "data"])?;
    all.secret = true;
    let encoded = node.get("data").map(Node::entries).unwrap_or_default();
    for text in all.texts.iter_mut().filter(|t| encoded.iter().any(|(name, _)| *name == t.name)) {
        text.text = base64(&text.text).unwrap_or_default();
    }
    Some(all)
}

/// Decodes Base64.
fn base64(text: &str) -> Option<String> {
    let (mut out, mut bits, mut count) = (Vec::with_capacity(text.len()), 0_u32, 0);
    for letter in text.bytes().filter(|b| !b.is_ascii_whitespace() && *b != b'=') {
        let value = match letter {
            b'A'..=b'Z' => letter - b'A',
            b'a'..=b'z' => letter - b'a' + 26,
            b'0'..=b'9' => letter - b'0' + 52,
            b'+' => 62,
            b'/' => 63,
            _ => return None,
        };
        bits = bits << 6 | u32::from(value);
        count += 6;
        if count >= 8 {
            count -= 8;
            out.push((bits >> count) as u8);
            bits &= (1 << count) - 1;
        }
    }
    String::from_utf8(out).ok()
}

fn host(node: Node<'_>, out: &mut Resources) {
    let (name, spec) = (name_of(node), node.get("spec"));
    let kind = spec.and_then(|s| s.text_at("type")).unwrap_or_default();
    let behind = match spec.and_then(|s| s.text_at("externalName")) {
        Some(target) if kind == "ExternalName" => Behind::Alias(target.to_owned()),
        _ => Behind::Labels(labels(spec.and_then(|s| s.get("selector")))),
    };
    let ports = spec.and_then(|s| s.get("ports")).into_iter().flat_map(Node::items);
    let ports = ports.map(|port| Port {
        number: port.get("port").and_then(Node::whole).and_then(|n| n.try_into().ok()),
        name: port.text_at("name").unwrap_or_default().to_owned(),
        protocol: port.text_at("appProtocol").unwrap_or_default().to_owned(),
    });
    if let Some(rank) = ["LoadBalancer", "NodePort"].iter().position(|k| *k == kind) {
        out.entries.push(Entry { to: Party::Name(name.clone()), place: node.place(), rank: 2 + rank as u8 });
    }
    let target =
        |port: Node<'_>| port.text_at("targetPort").filter(|to| to.parse::<u16>().is_err()).map(ToOwned::to_owned);
    let targets = node.list("spec.ports").map(target).collect::<Option<Vec<String>>>();
    out.named_ports.extend(targets.map(|targets| (name.clone(), targets)));
    out.hosts.push(Host { name, place: node.place(), behind, ports: ports.collect_vec(), layered: false });
}

fn ingress(node: Node<'_>, out: &mut Resources) {
    let space = name_of(node).space;
    proxied(node, out);
    out.kept.extend(balancers::note(node));
    let mut add = |backend: Node<'_>, rank| {
        let service = backend.text_at("service.name").or_else(|| backend.text_at("serviceName"));
        out.entries.extend(service.map(|s| Entry {
            to: Party::Name(Name::new(&space, s)),
            place: backend.place(),
            rank,
        }));
    };
    for key in ["spec.defaultBackend", "spec.backend"] {
        if let Some(backend) = node.at(key) {
            add(backend, 0);
        }
    }
    let rules = node.at("spec.rules").into_iter().flat_map(Node::items);
    for path in rules.filter_map(|r| r.at("http.paths")).flat_map(Node::items) {
        let whole = path.text_at("path").is_none_or(|p| matches!(p, "/" | "/*" | "/(.*)"));
        if let Some(backend) = path.get("backend") {
            add(backend, u8::from(!whole));
        }
    }
}

/// Settings of ingress-nginx for the calls of its controller, where that is among the files.
fn proxied(node: Node<'_>, out: &mut Resources) {
    let Some(notes) = node.at("metadata.annotations") else { return };
    let set = |key: &str| notes.get(&format!("nginx.ingress.kubernetes.io/{key}"));
    let controller = Party::Name(Name::new("", "ingress-nginx-controller"));
    let rules = node.at("spec.rules").into_iter().flat_map(Node::items);
    for path in rules.filter_map(|r| r.at("http.paths")).flat_map(Node::items) {
        let Some(to) = path.at("backend").and_then(|b| b.text_at("service.name")) else { continue };
        let about =
            About::Calls { from: Some(controller.clone()), to: Party::Name(Name::new(&name_of(node).space, to)) };
        for (key, field) in [("proxy-read-timeout", "timeout"), ("proxy-connect-timeout", "connect_timeout")] {
            if let Some((seconds, n)) = set(key).and_then(|n| Some((n.number()?, n))) {
                out.facts.push(Fact::stated(about.clone(), field, span(seconds * 1000.0), n.place(), Rank::Route));
            }
        }
        // 0 tries means no limit.
        let never = set("proxy-next-upstream").filter(|n| matches!(n.text(), Some("off" | "false"))).map(|n| (1, n));
        let tries = || set("proxy-next-upstream-tries").and_then(|n| Some((n.whole().filter(|tries| *tries > 0)?, n)));
        if let Some((tries, n)) = never.or_else(tries) {
            out.facts.push(Fact::stated(
                about,
                "attempts",
                crate::sources::import::units::whole(tries),
                n.place(),
                Rank::Route,
            ));
        }
    }
}
