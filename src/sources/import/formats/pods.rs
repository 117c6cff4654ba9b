//! Settings of a Kubernetes workload that decide how its pods start, stop and spread.

use super::lookup::Lookup;
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{Own, Workload};
use crate::sources::import::source::{Place, Source};
use crate::sources::import::units::{self, go_duration, per_cent, span, whole};

const HOSTNAME: &str = "kubernetes.io/hostname";

/// A number of pods or a share of them, as `IntOrString` fields have it.
pub(super) fn amount(text: &str) -> Option<Value> {
    match units::share(text) {
        Some(share) => Some(per_cent((share * 100.0).round()).into()),
        None => units::count(text).map(whole),
    }
}

fn default(because: Place) -> Source {
    Source::Default { product: "Kubernetes", because }
}

/// Reads the resource `node`, whose pods have the given `spec`.
pub(super) fn read(node: Node<'_>, spec: Node<'_>, workload: &mut Workload) {
    let spread = spread(node, spec, workload);
    let mut add = |field, value: Value, source| {
        workload.own.push(Own { field, value, source, confidence: Confidence::High });
    };
    update(node, &mut add);
    probes(node, spec, &mut add);
    shutdown(spec, &mut add);
    if let Some((word, source)) = spread {
        add("spread", word.into(), source);
    }
    let listens = |container: &Node<'_>| container.list("ports").next().is_some();
    workload.own.extend(server(spec).filter(listens).and_then(super::servers::keep_alive));
    let probe = |key: &str| server(spec)?.get(key).filter(|probe| probe.is_map());
    let time = |probe: Node<'_>, delay: f64| Some((span(delay + acts_after(probe)?.0), Source::at(probe.place())));
    workload.unready = probe("readinessProbe").and_then(|probe| time(probe, 0.0));
    workload.startup = probe("startupProbe").and_then(|probe| time(probe, initial_delay(probe)?));
    workload.is_for_development = server(spec).is_some_and(is_local);
    // Pods that must share a node can all mount its volume.
    let shares_node = spec
        .list("affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution")
        .any(|rule| rule.text_at("topologyKey") == Some(HOSTNAME) && selects_own(rule, workload))
        || has_one_node(spec);
    for volume in spec.list("volumes").filter(|_| !shares_node) {
        let claim = volume.text_at("persistentVolumeClaim.claimName");
        workload.claims.extend(claim.map(ToOwned::to_owned));
    }
}

/// Whether a container needs the machine of a developer: for its image, an emulator or another program.
fn is_local(container: Node<'_>) -> bool {
    const HOSTS: [&str; 4] = ["host.minikube.internal", "host.docker.internal", "host.k3d.internal", "//localstack"];
    let shows_it = |variable: Node<'_>| {
        let [name, value] = ["name", "value"].map(|key| variable.text_at(key).unwrap_or_default());
        // A list of hosts that are allowed or excluded often has these too.
        name.ends_with("_EMULATOR_HOST") && !value.is_empty()
            || !value.contains(',') && HOSTS.iter().any(|host| value.contains(host))
    };
    container.text_at("imagePullPolicy") == Some("Never") || container.list("env").any(shows_it)
}

fn update(node: Node<'_>, add: &mut impl FnMut(&'static str, Value, Source)) {
    // Other kinds and older versions of the API have other defaults.
    if super::kind_of(node).as_deref() != Some("apps/Deployment") {
        return;
    }
    match node.word("spec.strategy.type") {
        Lookup::Stated(word, place) if word == "Recreate" => {
            add("update.surge", whole(0), Source::at(place.clone()));
            return add("update.unavailable", "100%".into(), Source::at(place));
        }
        Lookup::Open(_) => return,
        _ => {}
    }
    for (key, field) in [("maxSurge", "update.surge"), ("maxUnavailable", "update.unavailable")] {
        match node.read(&format!("spec.strategy.rollingUpdate.{key}"), amount) {
            Lookup::Stated(value, place) => add(field, value, Source::at(place)),
            Lookup::Absent => add(field, "25%".into(), default(node.place())),
            Lookup::Open(_) => {}
        }
    }
}

/// The time of failed checks after which a probe acts, in ms.
fn acts_after(probe: Node<'_>) -> Option<(f64, Source)> {
    // The API server replaces 0 by the default.
    let [threshold, period, timeout] =
        ["failureThreshold", "periodSeconds", "timeoutSeconds"].map(|key| probe.decimal(key).filter(|n| *n > 0.0));
    // The kubelet starts a check only after the one before it has ended.
    let period = if timeout.value_or(1.0).ok()? > period.value_or(10.0).ok()? { timeout } else { period };
    let ms = threshold.value_or(3.0).ok()? * period.value_or(10.0).ok()? * 1000.0;
    let places: Vec<Place> = [threshold.place(), period.place()].into_iter().flatten().cloned().collect_vec();
    Some((ms, if places.is_empty() { default(probe.place()) } else { Source::Files(places) }))
}

/// In ms from the start of the container.
fn initial_delay(probe: Node<'_>) -> Option<f64> {
    Some(probe.decimal("initialDelaySeconds").value_or(0.0).ok()? * 1000.0)
}

/// The check of a probe, without its timing.
fn check_of(probe: Node<'_>) -> Option<(&'static str, u64)> {
    let kind = ["httpGet", "exec", "grpc", "tcpSocket"].into_iter().find(|key| probe.get(key).is_some())?;
    // One port can be written as a name or as a number.
    let check = match kind {
        "httpGet" => probe.at("httpGet.path"),
        "grpc" => probe.at("grpc.service"),
        _ => probe.at("exec.command"),
    };
    Some((kind, check.map_or(0, Node::hash)))
}

/// The container that serves the requests. The order of the containers has no meaning, so it decides only a tie.
fn server(spec: Node<'_>) -> Option<Node<'_>> {
    let is_helper = |c: &Node<'_>| c.text_at("image").is_some_and(crate::sources::import::products::helps);
    let is_probed = |c: &Node<'_>| c.get("readinessProbe").and_then(check_of).is_some();
    spec.list("containers").min_by_key(|c| (!is_probed(c), is_helper(c), c.list("ports").next().is_none()))
}

fn probes(node: Node<'_>, spec: Node<'_>, add: &mut impl FnMut(&'static str, Value, Source)) {
    let containers = || spec.get("containers").into_iter().flat_map(Node::items);
    let probe = |container, key: &str| Node::get(container, key).filter(|probe: &Node<'_>| check_of(*probe).is_some());
    let Some(main) = server(spec) else { return };
    let readiness = probe(main, "readinessProbe");
    if let Some((ms, source)) = readiness.and_then(acts_after) {
        add("readiness.after", span(ms).into(), source);
    }
    // A startup probe and a readiness gate also keep requests away, and Knative adds its own probe.
    let none = |c: Node<'_>| c.find("readinessProbe").is_absent() && c.find("startupProbe").is_absent();
    if containers().chain(spec.list("initContainers")).all(none)
        && spec.find("readinessGates").is_absent()
        && node.text_at("kind") != Some("Service")
    {
        add("readiness.enabled", false.into(), default(main.place()));
    }
    let Some(liveness) = probe(main, "livenessProbe") else { return };
    let Some((ms, source)) = acts_after(liveness) else { return };
    add("liveness.after", span(ms).into(), source);
    if readiness.is_some_and(|readiness| check_of(readiness) != check_of(liveness)) {
        add("liveness.separate", true.into(), Source::at(liveness.place()));
    }
    let first = probe(main, "startupProbe");
    let started = first.map_or(Some(0.0), |probe| Some(initial_delay(probe)? + acts_after(probe)?.0));
    if let Some(ms) = started.zip(initial_delay(liveness)).map(|(a, b)| a.max(b)).filter(|ms| *ms > 0.0) {
        add("liveness.delay", span(ms).into(), Source::at(first.unwrap_or(liveness).place()));
    }
}

/// The time for which a `preStop` hook sleeps, in ms.
fn sleep(container: Node<'_>) -> Option<(f64, Place)> {
    let hook = container.at("lifecycle.preStop")?;
    if let Lookup::Stated(seconds, place) = hook.decimal("sleep.seconds") {
        return Some((seconds * 1000.0, place));
    }
    let parts = hook.at("exec.command")?.items();
    let split = |c: char| c.is_whitespace() || c == ';';
    let words = parts.flat_map(|part| part.text().unwrap_or_default().split(split).map(move |word| (word, part)));
    let words = words.filter(|(word, _)| !word.is_empty()).collect_vec();
    // In a loop or a branch, the sleep says nothing about the length of the hook.
    if words.iter().any(|(word, _)| matches!(*word, "while" | "until" | "for" | "if" | "||")) {
        return None;
    }
    let (time, part) = words.windows(2).find(|pair| pair[0].0.rsplit('/').next() == Some("sleep"))?[1];
    Some((units::number(time).map(|seconds| seconds * 1000.0).or_else(|| go_duration(time))?, part.place()))
}

fn shutdown(spec: Node<'_>, add: &mut impl FnMut(&'static str, Value, Source)) {
    // A sidecar may sleep in order to stop after the server.
    let Some((ms, place)) = server(spec).and_then(sleep).filter(|(ms, _)| *ms > 0.0) else { return };
    add("shutdown.delay", span(ms).into(), Source::at(place));
    match spec.decimal("terminationGracePeriodSeconds") {
        Lookup::Stated(seconds, place) => add("shutdown.grace", span(seconds * 1000.0).into(), Source::at(place)),
        Lookup::Absent => add("shutdown.grace", "30s".into(), default(spec.place())),
        Lookup::Open(_) => {}
    }
}

/// Whether a rule counts the pods of this workload. Without a selector it counts none.
fn selects_own(rule: Node<'_>, workload: &Workload) -> bool {
    let own = |key: &str| workload.labels.iter().find(|(own, _)| own == key).map(|(_, text)| text.as_str());
    // Labels that are in another file cannot be compared.
    let differs =
        |key: &str, wanted: &[&str]| own(key).map_or(!workload.labels.is_empty(), |text| !wanted.contains(&text));
    let fails = |test: Node<'_>| {
        let values: Vec<&str> = test.list("values").filter_map(Node::text).collect_vec();
        test.text_at("operator") == Some("In") && test.text_at("key").is_some_and(|key| differs(key, &values))
    };
    let wanted = super::kubernetes::labels(rule.at("labelSelector.matchLabels"));
    !rule.find("labelSelector").is_absent()
        && !wanted.iter().any(|(key, value)| differs(key, &[value]))
        && !rule.list("labelSelector.matchExpressions").any(fails)
}

/// Whether a selector or a required affinity limits the pods to some zones.
fn is_pinned(spec: Node<'_>) -> bool {
    let terms = spec.list("affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms");
    let tested = terms.flat_map(|term| term.list("matchExpressions")).filter_map(|test| test.text_at("key"));
    let selected = spec.get("nodeSelector").map(Node::entries).unwrap_or_default();
    tested.chain(selected.into_iter().map(|(key, _)| key)).any(|key| key.ends_with("/zone"))
}

/// The place of the rule that forces the pods into every zone.
pub(super) fn in_every_zone(spec: Node<'_>, workload: &Workload) -> Option<Place> {
    let spread = workload.own.iter().find(|own| own.field == "spread" && own.value.as_str() == Some("zones"))?;
    spread.source.place().filter(|_| !is_pinned(spec)).cloned()
}

/// The strongest rule that keeps the pods apart.
fn spread(node: Node<'_>, spec: Node<'_>, workload: &Workload) -> Option<(&'static str, Source)> {
    let constraints = spec.find("topologySpreadConstraints");
    let apart = spec.find("affinity.podAntiAffinity");
    if matches!(constraints, Lookup::Open(_)) || matches!(apart, Lookup::Open(_)) {
        return None;
    }
    let required = apart.find("requiredDuringSchedulingIgnoredDuringExecution").stated();
    let preferred = apart.find("preferredDuringSchedulingIgnoredDuringExecution").stated();
    let rules = constraints.stated().into_iter().chain(required).chain(preferred).flat_map(Node::items);
    let rules = rules.filter(|rule| selects_own(rule.get("podAffinityTerm").unwrap_or(*rule), workload));
    let fewest = workload.replicas.as_ref().map_or(0, |(n, _)| *n);
    let takes_port = spec.list("containers").flat_map(|c| c.list("ports")).any(|port| port.get("hostPort").is_some());
    let strength = |rule: Node<'_>| match rule.text_at("topologyKey") {
        _ if rule.text_at("whenUnsatisfiable") == Some("ScheduleAnyway") => 0,
        // That many pods may share one place while the others are empty.
        _ if rule.count("maxSkew").stated().is_some_and(|skew| skew > 1 && skew >= fewest) => 0,
        Some(key) => 1 + usize::from(key.ends_with("/zone")),
        None => 0,
    };
    match rules.max_by_key(|rule| strength(*rule)) {
        Some(rule) => Some((["preferred", "nodes", "zones"][strength(rule)], Source::at(rule.place()))),
        // Pods of a DaemonSet, and pods that take a port of their node, never share one.
        None if node.text_at("kind") == Some("DaemonSet")
            || takes_port
            || spec.get("hostNetwork").and_then(Node::flag) == Some(true) =>
        {
            None
        }
        None => Some(("none", default(node.place()))),
    }
}

/// Whether the pods can run on only one node.
fn has_one_node(spec: Node<'_>) -> bool {
    let terms = || spec.list("affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms");
    let names_one = |test: Node<'_>| {
        test.text_at("key") == Some(HOSTNAME)
            && test.text_at("operator") == Some("In")
            && test.list("values").count() == 1
    };
    spec.text_at("nodeName").is_some_and(|name| !name.is_empty())
        || spec.get("nodeSelector").is_some_and(|all| all.get(HOSTNAME).is_some())
        || terms().count() == 1 && terms().flat_map(|term| term.list("matchExpressions")).any(names_one)
}
