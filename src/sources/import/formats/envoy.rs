//! Envoy: routes to clusters with their timeouts and retries, and the defaults of Envoy.

use std::collections::HashMap;
use std::sync::Arc;

use super::lookup::{Lookup, Open};
use super::open::Writer;
use super::{Format, nothing_more};
use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::doc::Node;
use crate::sources::import::resources::{About, Entry, Link, Name, Party, Rank, Resources};
use crate::sources::import::source::Place;
use crate::sources::import::units::{count, deadline, exponential, go_duration, number, per_cent, span, table, whole};

pub const FORMAT: Format = Format { name: "Envoy", kinds: &[], fits, read, values: nothing_more };

/// The fields of `RetryPolicy` and `CircuitBreakers.Thresholds`.
const RETRY_KEYS: &str = "retry_on num_retries per_try_timeout per_try_idle_timeout retry_priority retry_host_predicate \
    retry_options_predicates host_selection_retry_max_attempts retriable_status_codes retry_back_off \
    rate_limited_retry_back_off retriable_headers retriable_request_headers";
const THRESHOLD_KEYS: &str = "priority max_connections max_pending_requests max_requests max_retries retry_budget track_remaining max_connection_pools";

/// The default limit on connections, requests and waiting requests.
const LIMIT: u64 = 1024;

fn fits(node: Node<'_>) -> bool {
    let resources = node.get("static_resources").or_else(|| node.get("staticResources"));
    resources.is_some_and(|r| r.get("clusters").is_some() || r.get("listeners").is_some())
}

fn read(node: Node<'_>, out: &mut Resources) {
    let owner = Party::Owner(Arc::from(node.file()));
    let Some(resources) = node.any_case().get("static_resources") else { return };
    let clusters: HashMap<&str, Node<'_>> =
        resources.list("clusters").filter_map(|c| Some((c.text_at("name")?, c))).collect();
    for listener in resources.list("listeners") {
        out.entries.push(Entry { to: owner.clone(), place: listener.place(), rank: 3 });
        let chains = listener.list("filter_chains").chain(listener.get("default_filter_chain"));
        for filter in chains.flat_map(|chain| chain.list("filters")) {
            let Some(config) = filter.get("typed_config").or_else(|| filter.get("config")) else { continue };
            let targets = |action| {
                let weighted = Node::list(action, "weighted_clusters.clusters").filter_map(|c| c.text_at("name"));
                action.text_at("cluster").into_iter().chain(weighted).filter_map(|name| clusters.get(name).copied())
            };
            for host in config.list("route_config.virtual_hosts") {
                for route in host.list("routes").filter_map(|r| r.get("route")) {
                    targets(route).for_each(|cluster| one(&owner, route, host, cluster, out));
                }
            }
            // A TCP proxy forwards bytes and retries no request.
            for cluster in targets(config) {
                out.links.extend(hosts(cluster).iter().map(|to| link(&owner, to, cluster.place())));
            }
        }
    }
}

fn link(from: &Party, to: &Party, place: Place) -> Link {
    Link { from: from.clone(), to: to.clone(), port: None, place, confidence: Confidence::High }
}

/// The hosts behind a cluster.
fn hosts(cluster: Node<'_>) -> Vec<Party> {
    let endpoints = cluster.list("load_assignment.endpoints").flat_map(|e| e.list("lb_endpoints"));
    let addresses = endpoints.filter_map(|e| e.text_at("endpoint.address.socket_address.address"));
    // Version 2 of the configuration named them directly.
    let old = cluster.list("hosts").filter_map(|h| h.text_at("socket_address.address"));
    let mut all: Vec<Party> = addresses.chain(old).map(|host| Party::Name(Name::new("", host))).collect_vec();
    all.dedup();
    all
}

fn one(owner: &Party, route: Node<'_>, host: Node<'_>, cluster: Node<'_>, out: &mut Resources) {
    for to in hosts(cluster) {
        out.links.push(link(owner, &to, route.place()));
        let about = About::Calls { from: Some(owner.clone()), to: to.clone() };
        // Routes to one cluster that differ leave the field open, also where one of them has the default.
        let mut fields =
            Writer::new(&mut out.facts, about.clone(), Rank::Route, "Envoy", route.place()).defaults_at(Rank::Route);
        fields.set_or("deadline", route_deadline(route).map(deadline), deadline(15_000.0));
        retries(route, host, &mut fields);
        let mut fields =
            Writer::new(&mut out.facts, about, Rank::Route, "Envoy", cluster.place()).defaults_at(Rank::Route);
        fields.set_or("connect_timeout", cluster.millis("connect_timeout").span(), "5s");
        fields.set("outlier_ejection", cluster.find("outlier_detection").and_then(|block, _| outliers(block)));
        thresholds(route, cluster, fields);
        let policy = cluster.word("lb_policy").known(|policy| balancing(&policy));
        let newer = cluster
            .find("load_balancing_policy")
            .and_then(|_, place| Lookup::Open(Open::new(place, "this policy is not read")));
        let mut fields = Writer::new(&mut out.facts, About::Service(to), Rank::Service, "Envoy", cluster.place());
        fields = fields.defaults_at(Rank::Service);
        fields.set_or("balancing", newer.or(|| policy), "round_robin");
    }
}

pub(super) fn balancing(policy: &str) -> Option<&'static str> {
    Some(match policy.to_ascii_uppercase().as_str() {
        "ROUND_ROBIN" => "round_robin",
        "LEAST_REQUEST" | "LEAST_CONN" => "two_choices",
        "RANDOM" => "random",
        "RING_HASH" | "MAGLEV" => "hash",
        _ => return None,
    })
}

/// The shorter of the timeout and the maximum duration of a stream; 0 is none.
fn route_deadline(route: Node<'_>) -> Lookup<f64> {
    let by_client = route
        .find("max_grpc_timeout")
        .and_then(|_, place| Lookup::Open(Open::new(place, "the client sets the timeout")));
    let (timeout, stream) =
        (route.millis("timeout"), route.millis("max_stream_duration.max_stream_duration").filter(|ms| *ms > 0.0));
    by_client.or(|| {
        Lookup::combined(|| {
            let most = timeout.value_or(15_000.0)?;
            Ok(if stream.get()?.is_some_and(|ms| most == 0.0 || ms < most) { stream } else { timeout })
        })
    })
}

fn thresholds(route: Node<'_>, cluster: Node<'_>, fields: Writer<'_>) {
    let priority =
        |node: Node<'_>| node.text_at("priority").is_some_and(|p| p == "1" || p.eq_ignore_ascii_case("high"));
    let own = |all: Node<'_>| all.items().position(|one| priority(one) == priority(route));
    let block = cluster.find("circuit_breakers.thresholds").and_then(|all, _| {
        own(all).and_then(|i| all.items().nth(i)).map_or(Lookup::Absent, |one| Lookup::Stated(one, one.place()))
    });
    let mut fields = fields.unless(block.clone().stated().and_then(|block| block.unknown_key(THRESHOLD_KEYS)));
    let limit = |key: &str| block.find(key).parse(count);
    // A connection of HTTP/1.1 carries one request at a time.
    let multiplexed =
        ["http2_protocol_options", "typed_extension_protocol_options"].iter().any(|key| cluster.get(key).is_some());
    let requests = limit("max_requests");
    let connections =
        limit("max_connections").filter(|n| !multiplexed && requests.value_or(LIMIT).is_ok_and(|most| *n < most));
    fields.set_or("max_concurrency", connections.or(|| requests).whole(), whole(LIMIT));
    fields.set_or("max_pending", limit("max_pending_requests").whole(), whole(LIMIT));
    // A budget replaces the limit on retries.
    let budget = block.find("retry_budget");
    if budget.is_absent() {
        fields.set_or("max_retries", limit("max_retries").whole(), 3);
    }
    fields.set("retry_budget", budget.and_then(|budget, place| ratio(&budget.decimal("budget_percent.value"), place)));
}

/// A retry budget in per cent, which is 20 by default.
pub(super) fn ratio(percent: &Lookup<f64>, place: Place) -> Lookup<Value> {
    Lookup::combined(|| {
        let fraction = percent.value_or(20.0)? / 100.0;
        Ok(Lookup::Stated(table([("kind", "ratio".into()), ("fraction", fraction.into())]), place))
    })
}

fn outliers(block: Node<'_>) -> Lookup<Value> {
    Lookup::combined(|| {
        let errors = |key: &str, enforced: u64| -> Result<u64, Open> {
            let enforced = block.count(&format!("enforcing_{key}")).value_or(enforced)?;
            Ok(if enforced > 0 { block.count(key).value_or(5)? } else { 0 })
        };
        ejection(
            block,
            [errors("consecutive_5xx", 100)?, errors("consecutive_gateway_failure", 0)?],
            &block.decimal("max_ejection_percent"),
        )
    })
}

/// The ejection of failing hosts, with the defaults that Envoy and Istio share. 0 errors switch a check off.
pub(super) fn ejection(block: Node<'_>, errors: [u64; 2], most: &Lookup<f64>) -> Result<Lookup<Value>, Open> {
    let Some(consecutive) = errors.into_iter().filter(|n| *n > 0).min() else { return Ok(Lookup::Absent) };
    let time = |key: &str, usual: f64| block.any_case().millis(key).value_or(usual).map(|ms| span(ms).into());
    let (interval, base) = (time("interval", 10_000.0)?, time("base_ejection_time", 30_000.0)?);
    let most = per_cent(most.value_or(10.0)?).into();
    Ok(Lookup::Stated(
        table([("consecutive", whole(consecutive)), ("interval", interval), ("base", base), ("max", most)]),
        block.place(),
    ))
}

/// The policies of a route replace those of its virtual host as a whole.
fn retries(route: Node<'_>, host: Node<'_>, fields: &mut Writer<'_>) {
    let (policy, place) = match route.find("retry_policy").or(|| host.find("retry_policy")) {
        Lookup::Stated(policy, place) => (policy, place),
        other => return fields.set_or("attempts", other.map(|_| 1), 1),
    };
    let per_try = policy.millis("per_try_timeout").filter(|ms| *ms > 0.0);
    fields.set("timeout", per_try.clone().span());
    let unknown = policy.unknown_key(RETRY_KEYS);
    let conditions = policy.word("retry_on").unless(unknown.clone());
    if conditions.is_absent() {
        return fields.stated("attempts", 1, place);
    }
    let number = policy.count("num_retries").unless(unknown.clone()).or(|| Lookup::Stated(1, place.clone()));
    fields.set("attempts", conditions.clone().and_then(|_, _| number.map(|n| n + 1).whole()));
    let codes: Vec<&str> = policy.list("retriable_status_codes").filter_map(Node::text).collect_vec();
    fields
        .set("retry_on", conditions.known(|text| retry_on(&text.replace("retriable-status-codes", &codes.join(",")))));
    let hedges = route.find("hedge_policy").or(|| host.find("hedge_policy")).find("hedge_on_per_try_timeout");
    let hedge = |ms: f64| {
        table([("after", span(ms).into()), ("max", whole(policy.count("num_retries").stated().unwrap_or(1).max(1)))])
    };
    fields.set(
        "hedge",
        hedges.parse(crate::sources::import::units::flag).filter(|on| *on).and_then(|_, _| per_try.map(hedge)),
    );
    let wait = policy.find("retry_back_off").unless(unknown);
    let delays = Lookup::combined(|| {
        let base = wait.find("base_interval").parse(go_duration).value_or(25.0)?;
        let cap = wait.find("max_interval").parse(go_duration).value_or(base * 10.0)?;
        Ok(Lookup::Stated(exponential(base, cap), wait.place().cloned().unwrap_or(place)))
    });
    fields.set("backoff", delays);
}

/// The retry conditions as values of `retry_on`; none if one is unknown.
pub(super) fn retry_on(text: &str) -> Option<Vec<&'static str>> {
    let mut out = Vec::new();
    for word in text.split(',').map(str::trim).filter(|word| !word.is_empty()) {
        let words: &[&'static str] = match word {
            "connect-failure" => &["connect_fail"],
            "refused-stream" | "unavailable" => &["unavailable"],
            "reset-before-request" => &["connect_fail", "unavailable"],
            // These also retry where the upstream does not answer at all.
            "5xx" | "gateway-error" | "reset" => &["connect_fail", "unavailable", "unavailable_after_send", "timeout"],
            "internal" | "http3-post-connect-failure" => &["unavailable_after_send"],
            "deadline-exceeded" => &["timeout"],
            "resource-exhausted" | "envoy-ratelimited" | "429" => &["throttled"],
            "retriable-4xx" | "409" => &["conflict"],
            "retriable-status-codes" => &[],
            "retriable-headers" | "cancelled" => &["other"],
            code if number(code)? >= 500.0 => &["unavailable_after_send"],
            _ => &["other"],
        };
        for word in words {
            if !out.contains(word) {
                out.push(*word);
            }
        }
    }
    Some(out)
}
