//! Linkerd: retries and timeouts in annotations of a service or route, or in a profile. By default it never retries.

use std::collections::HashSet;

use super::lookup::{Lookup, Open};
use super::open::Writer;
use super::{Format, gateway, mesh, name_of};
use crate::collect::CollectVec;
use crate::model::brief::Confidence;
use crate::sources::import::doc::Node;
use crate::sources::import::join::{System, in_use};
use crate::sources::import::resources::{About, Fact, InUse, Party, Rank, Resources};
use crate::sources::import::units::{count, deadline, go_duration, number, span, table};

pub const FORMAT: Format = Format {
    name: "Linkerd",
    kinds: &[
        "linkerd.io/ServiceProfile",
        "gateway.networking.k8s.io/HTTPRoute",
        "gateway.networking.k8s.io/GRPCRoute",
        "policy.linkerd.io/HTTPRoute",
        "/Service",
        "/Namespace",
        "apps/Deployment",
        "apps/StatefulSet",
        "apps/DaemonSet",
    ],
    fits: super::never,
    read,
    values,
};

const MESH: &str = "linkerd";
const PROFILE: &str = "linkerd profile";

fn read(node: Node<'_>, out: &mut Resources) {
    let first = out.facts.len();
    match node.text_at("kind").unwrap_or_default() {
        "Service" => annotated(node, Party::Name(name_of(node)), Rank::Service, out),
        "HTTPRoute" | "GRPCRoute" => {
            for to in gateway::services(node) {
                annotated(node, to, Rank::Route, out);
            }
        }
        "ServiceProfile" => {
            profile(node, out);
            return mesh::hold(&mut out.facts[first..], PROFILE, None);
        }
        kind => {
            let at = if kind == "Namespace" { "metadata.annotations" } else { "spec.template.metadata.annotations" };
            let inject = node.at(at).and_then(|all| all.get("linkerd.io/inject"));
            let injected = inject.map(|inject| matches!(inject.text(), Some("enabled" | "ingress")));
            mesh::note_injection(MESH, node, injected, out);
            let used = |inject: Node<'_>| InUse { product: MESH, place: inject.place(), confidence: Confidence::High };
            out.products.extend(inject.filter(|_| injected == Some(true)).map(used));
        }
    }
    mesh::hold(&mut out.facts[first..], MESH, None);
}

fn annotated(node: Node<'_>, to: Party, rank: Rank, out: &mut Resources) {
    let all =
        node.at("metadata.annotations").filter(|all| all.entries().iter().any(|(key, _)| key.contains(".linkerd.io/")));
    let Some(all) = all else { return };
    let mut fields = Writer::new(&mut out.facts, About::Calls { from: None, to }, rank, "Linkerd", all.place());
    let conditions = all.find("retry.linkerd.io/http").or(|| all.find("retry.linkerd.io/grpc"));
    // A timeout or a limit alone makes a policy, which retries timeouts.
    let conditions = conditions.or(|| all.find("retry.linkerd.io/timeout")).or(|| all.find("retry.linkerd.io/limit"));
    if let Some(place) = conditions.place() {
        let limit = all.find("retry.linkerd.io/limit").parse(count).or(|| Lookup::Stated(1, place.clone()));
        fields.set("attempts", conditions.clone().and_then(|_, _| limit.map(|n| n + 1).whole()));
        let timeout = all.millis("retry.linkerd.io/timeout");
        // The retry settings of a route replace those of its service as a whole.
        if timeout.is_absent() && rank == Rank::Route {
            fields.without("timeout");
        }
        // Only the limit of the whole request ends the last attempt.
        let is_bounded = timeout.is_absent() || !limit_of(all).is_absent();
        let open = |_, place| {
            Lookup::Open(Open::new(
                place,
                "this timeout does not end the last attempt; timeout.linkerd.io/request does",
            ))
        };
        fields.set("timeout", if is_bounded { timeout } else { timeout.and_then(open) }.span());
    }
    fields.set("deadline", limit_of(all).map(deadline));
}

fn limit_of(annotations: Node<'_>) -> Lookup<f64> {
    annotations.millis("timeout.linkerd.io/request").or(|| annotations.millis("timeout.linkerd.io/response"))
}

fn profile(node: Node<'_>, out: &mut Resources) {
    let about = About::Calls { from: None, to: Party::Name(name_of(node)) };
    let mut fields = Writer::new(&mut out.facts, about, Rank::Route, "Linkerd", node.place());
    fields.stated("", true, node.place());
    // One call in a brief covers all routes, so a timeout counts only if all routes have the same.
    let times: Vec<Lookup<f64>> = node.list("spec.routes").map(|route| route.millis("timeout")).collect_vec();
    if let Some(first) = times.first().filter(|first| times.iter().all(|other| other.get() == first.get())) {
        fields.set("deadline", first.clone().map(deadline));
    }
    let Some(retried) = node.list("spec.routes").find(|r| r.get("isRetryable").and_then(Node::flag) == Some(true))
    else {
        return;
    };
    let budget = node.find("spec.retryBudget");
    let value = Lookup::combined(|| {
        let values = [
            ("kind", "ratio".into()),
            ("fraction", budget.find("retryRatio").parse(number).value_or(0.2)?.into()),
            ("min_rate", format!("{}/s", budget.find("minRetriesPerSecond").parse(number).value_or(10.0)?).into()),
            ("ttl", span(budget.find("ttl").parse(go_duration).value_or(10_000.0)?).into()),
        ];
        Ok(Lookup::Stated(table(values), budget.place().cloned().unwrap_or_else(|| retried.place())))
    });
    fields.set("retry_budget", value);
}

/// Linkerd ignores the annotations of a service that has a profile, and retries only where one of them allows it.
fn values(system: &System, found: &Resources, out: &mut Vec<Fact>) {
    let (annotations, profiles) = (mesh::release(out, MESH), mesh::release(out, PROFILE));
    let (members, calls) = (mesh::members(MESH, system, found), mesh::by_callee(system));
    let with = |field: &str| -> HashSet<usize> {
        profiles
            .iter()
            .filter(|(_, fact)| fact.field == field)
            .filter_map(|(_, fact)| mesh::callee(system, fact))
            .collect()
    };
    let (profiled, retried) = (with(""), with("retry_budget"));
    let passes = |call: &&crate::sources::import::join::Call| {
        members[call.from].is_some() && mesh::sees_requests(system, call).is_some()
    };
    for (from_profile, (_, fact)) in
        annotations.iter().map(|one| (false, one)).chain(profiles.iter().map(|one| (true, one)))
    {
        let to =
            mesh::callee(system, fact).filter(|to| profiled.contains(to) == from_profile && !fact.field.is_empty());
        let calls = to.and_then(|to| calls.get(&to)).into_iter().flatten().copied().filter(passes);
        out.extend(calls.map(|call| mesh::for_call(fact, call, Confidence::High)));
    }
    let Some(used) = in_use(found, MESH) else { return };
    for call in system.calls.iter().filter(passes).filter(|call| !retried.contains(&call.to)) {
        let fields =
            Writer::new(out, About::Entity(format!("call.{}", call.id)), Rank::Default, "Linkerd", used.place.clone());
        fields.confidence(Confidence::Med).default("attempts", 1);
    }
}
