//! Gateway API: where requests enter, and timeouts and retries of routes between services.

use super::lookup::Open;
use super::open::Writer;
use super::{Format, name_of, nothing_more};
use crate::collect::CollectVec;
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{About, Entry, Name, Party, Rank, Resources};
use crate::sources::import::units::deadline;

pub const FORMAT: Format = Format {
    name: "Gateway API",
    kinds: &[
        "gateway.networking.k8s.io/HTTPRoute",
        "gateway.networking.k8s.io/GRPCRoute",
        "policy.linkerd.io/HTTPRoute",
    ],
    fits: super::never,
    read,
    values: nothing_more,
};

fn named(route: Node<'_>, reference: Node<'_>) -> Option<Party> {
    let space = reference.text_at("namespace").map_or_else(|| name_of(route).space, ToOwned::to_owned);
    Some(Party::Name(Name::new(&space, reference.text_at("name")?)))
}

/// The services among the parents of a route, which make it a route of a mesh.
pub(super) fn services(route: Node<'_>) -> Vec<Party> {
    route
        .list("spec.parentRefs")
        .filter(|p| p.text_at("kind") == Some("Service"))
        .filter_map(|p| named(route, p))
        .collect_vec()
}

fn is_foreign(route: Node<'_>, parent: Node<'_>) -> bool {
    let own = name_of(route).space;
    parent.text_at("kind") == Some("Service")
        && !own.is_empty()
        && parent.text_at("namespace").is_some_and(|space| space != own)
}

fn takes_all(rule: Node<'_>) -> bool {
    let whole = |one: Node<'_>| {
        one.unknown_key("path").is_none()
            && one.text_at("path.type") != Some("Exact")
            && one.text_at("path.value").is_none_or(|path| path == "/")
    };
    rule.list("matches").next().is_none() || rule.list("matches").any(whole)
}

fn read(node: Node<'_>, out: &mut Resources) {
    if node.list("spec.parentRefs").any(|parent| parent.text_at("kind").is_none_or(|kind| kind == "Gateway")) {
        for rule in node.list("spec.rules") {
            let entry = |backend| {
                Some(Entry { to: named(node, backend)?, place: backend.place(), rank: u8::from(!takes_all(rule)) })
            };
            out.entries
                .extend(rule.list("backendRefs").filter(|to| to.count("weight").stated() != Some(0)).filter_map(entry));
        }
    }
    // Rules for some requests say nothing about the others, if one rule takes the rest.
    let rest = node.list("spec.rules").any(takes_all);
    for rule in node.list("spec.rules").filter(|rule| !rest || takes_all(*rule)) {
        for to in services(node) {
            let mut fields =
                Writer::new(&mut out.facts, About::Calls { from: None, to }, Rank::Route, "Gateway API", rule.place());
            // The proxy applies a route of another namespace only to the callers there.
            if let Some(parent) = node.list("spec.parentRefs").find(|parent| is_foreign(node, *parent)) {
                fields.open("deadline", Open::new(parent.place(), "it applies only to some callers"));
                continue;
            }
            fields.set("deadline", rule.millis("timeouts.request").map(deadline));
            fields.set("timeout", rule.millis("timeouts.backendRequest").filter(|ms| *ms > 0.0).span());
            fields.set("attempts", rule.count("retry.attempts").map(|n| n + 1).whole());
        }
    }
}
