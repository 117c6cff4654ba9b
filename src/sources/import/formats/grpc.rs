//! The service config of gRPC: retries, hedging and timeouts that a client applies to the methods of a service.

use std::sync::Arc;

use super::lookup::{Lookup, Open};
use super::open::Writer;
use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::formulas::backoff::{Backoff, Growth, Jitter};
use crate::model::brief::{Confidence, Value};
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{About, Name, Party, Rank, Resources};
use crate::sources::import::units::{backoff, deadline, kebab, span, table, whole};

pub const FORMAT: Format = Format { name: "gRPC service config", kinds: &[], fits, read, values: nothing_more };

/// Clients treat a larger `maxAttempts` as this one.
const MOST_ATTEMPTS: u64 = 5;

fn fits(node: Node<'_>) -> bool {
    node.get("methodConfig").is_some() || node.get("method_config").is_some()
}

/// Only the most specific entry applies to a method, as a whole.
fn read(node: Node<'_>, out: &mut Resources) {
    let (owner, node) = (Party::Owner(Arc::from(node.file())), node.any_case());
    let part = |name: Node<'_>, key: &str| name.text_at(key).unwrap_or_default().to_owned();
    let entries = node.list("methodConfig").flat_map(|config| config.list("name").map(move |name| (name, config)));
    let entries = entries.map(|(name, config)| (part(name, "service"), part(name, "method"), config)).collect_vec();
    let has = |wanted: &str| entries.iter().any(|(service, method, _)| service == wanted && method.is_empty());
    for (service, method, config) in entries.iter().filter(|(service, method, _)| method.is_empty() || !has(service)) {
        let replaces = !service.is_empty() && has("");
        for about in about(&owner, Some(service)) {
            let rank = if replaces { Rank::Service } else { Rank::Client };
            let fields = Writer::new(&mut out.facts, about, rank, "gRPC", config.place());
            // Other methods of the service have other settings.
            let fields = fields.confidence(if method.is_empty() { Confidence::High } else { Confidence::Med });
            // A mesh retries also where the client does not.
            let mut fields = fields.defaults_at(if replaces { rank } else { Rank::Program });
            let mut set = |field: &'static str, value: Lookup<Value>| match value {
                Lookup::Absent if replaces => fields.without(field),
                value => fields.set(field, value),
            };
            let policy = config.find("retryPolicy");
            let hedging = config.find("hedgingPolicy").and_then(|policy, _| Lookup::combined(|| hedge(policy)));
            let repeats = !policy.is_absent() || !hedging.is_absent();
            set("deadline", config.millis("timeout").map(deadline));
            set("hedge", hedging);
            set("backoff", policy.clone().and_then(|policy, _| Lookup::combined(|| delays(policy))));
            set("retry_on", policy.find("retryableStatusCodes").known(|codes| codes_of(codes).map(Into::into)));
            set(
                "retry_budget",
                node.find("retryThrottling")
                    .filter(|_| repeats)
                    .and_then(|bucket, _| Lookup::combined(|| budget(bucket))),
            );
            let attempts = policy.and_then(|policy, place| {
                policy.count("maxAttempts").unless(Some(Open::new(place, "maxAttempts is missing")))
            });
            fields.set_or("attempts", attempts.map(|n| n.clamp(1, MOST_ATTEMPTS)).whole(), 1);
        }
    }
}

/// The calls to a service: `shop.v1.CartService` may run as `cartservice`, `cart-service` or `cart`. An empty name
/// means all.
fn about(owner: &Party, service: Option<&str>) -> Vec<About> {
    let Some(service) = service.filter(|s| !s.is_empty()) else { return vec![About::CallsOf(owner.clone())] };
    let last = service.rsplit('.').next().unwrap_or(service);
    let long = kebab(last);
    let short = long.trim_end_matches("-service").to_owned();
    let mut names = vec![last.to_ascii_lowercase(), long, short];
    names.dedup();
    let calls = |name: String| About::Calls { from: Some(owner.clone()), to: Party::Name(Name::new("", &name)) };
    names.into_iter().map(calls).collect_vec()
}

/// The status codes in the order of their numbers, with the words of a brief.
const CODES: [(&str, &str); 17] = [
    ("OK", "other"),
    ("CANCELLED", "other"),
    ("UNKNOWN", "other"),
    ("INVALID_ARGUMENT", "permanent"),
    ("DEADLINE_EXCEEDED", "timeout"),
    ("NOT_FOUND", "permanent"),
    ("ALREADY_EXISTS", "permanent"),
    ("PERMISSION_DENIED", "permanent"),
    ("RESOURCE_EXHAUSTED", "throttled"),
    ("FAILED_PRECONDITION", "permanent"),
    ("ABORTED", "conflict"),
    ("OUT_OF_RANGE", "permanent"),
    ("UNIMPLEMENTED", "permanent"),
    ("INTERNAL", "unavailable_after_send"),
    ("UNAVAILABLE", "unavailable"),
    ("DATA_LOSS", "other"),
    ("UNAUTHENTICATED", "permanent"),
];

fn codes_of(codes: Node<'_>) -> Option<Vec<&'static str>> {
    let mut words = Vec::new();
    for code in codes.items().filter_map(Node::text) {
        let by_number = code.parse().ok().and_then(|n: usize| CODES.get(n));
        let (_, word) = by_number.or_else(|| CODES.iter().find(|(name, _)| name.eq_ignore_ascii_case(code)))?;
        if !words.contains(word) {
            words.push(*word);
        }
    }
    Some(words)
}

fn hedge(policy: Node<'_>) -> Result<Lookup<Value>, Open> {
    let most = policy.count("maxAttempts").value_or(2)?.clamp(2, MOST_ATTEMPTS);
    let after = policy.millis("hedgingDelay").value_or(0.0)?;
    Ok(Lookup::Stated(table([("after", span(after).into()), ("max", whole(most - 1))]), policy.place()))
}

fn delays(policy: Node<'_>) -> Result<Lookup<Value>, Open> {
    let times = policy.millis("initialBackoff").get()?.zip(policy.millis("maxBackoff").get()?);
    let Some(((base_ms, cap_ms), factor)) = times.zip(policy.decimal("backoffMultiplier").get()?) else {
        return Ok(Lookup::Absent);
    };
    let delays = Backoff { growth: Growth::Exponential, base_ms, factor, cap_ms, jitter: Jitter::PlusMinus(20) };
    Ok(Lookup::Stated(backoff(&delays), policy.place()))
}

fn budget(bucket: Node<'_>) -> Result<Lookup<Value>, Open> {
    let Some((tokens, ratio)) = bucket.decimal("maxTokens").get()?.zip(bucket.decimal("tokenRatio").get()?) else {
        return Ok(Lookup::Absent);
    };
    let values = [
        ("kind", "token_bucket".into()),
        ("tokens", whole(tokens as u64)),
        ("fraction", ratio.into()),
        ("cost", 1.into()),
    ];
    Ok(Lookup::Stated(table(values), bucket.place()))
}
