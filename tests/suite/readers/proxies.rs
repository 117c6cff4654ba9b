//! Envoy, nginx and HAProxy.

use super::{Read, at_edge};
use crate::support::random::Dice;

const CALL: &str = "call.edge-stock";

fn envoy(route: &str, cluster: &str) -> Read {
    let text = format!(
        "static_resources:\n  listeners:\n  - filter_chains: [{{filters: [{{typed_config: {{route_config: {{virtual_hosts: \
         [{{routes: [{{route: {{cluster: c, {route}}}}}]}}]}}}}}}]}}]\n  clusters:\n  - {{name: c, hosts: \
         [{{socket_address: {{address: stock}}}}], {cluster}}}\n"
    );
    at_edge("", &[("envoy.yaml", &text)])
}

#[test]
fn envoy_retries_as_its_route_says() {
    for (route, want) in [
        ("retry_policy: {num_retries: 4}", "attempts = 1"),
        (
            "retry_policy: {retry_on: 5xx}",
            "attempts = 2; retry_on = [connect_fail, unavailable, unavailable_after_send, timeout]",
        ),
        ("retryPolicy: {retryOn: 5xx, numRetries: 3.0}", "attempts = 4"),
        ("retry_policy: {retry_on: 5xx, retries: 3}", "attempts = open"),
        ("retry_policy: {retry_on: 5xx, num_retries: $N}", "attempts = open"),
        ("retry_policy: {retry_on: retriable-status-codes, retriable_status_codes: [429]}", "retry_on = [throttled]"),
        (
            "retry_policy: {retry_on: 5xx, per_try_timeout: 0.2s}, hedge_policy: {hedge_on_per_try_timeout: true}",
            "hedge.after = 200ms",
        ),
        ("timeout: 0s, max_stream_duration: {max_stream_duration: 9s}", "deadline.value = 9s"),
        ("timeout: soon", "deadline = open"),
    ] {
        envoy(route, "").of(CALL, want);
    }
}

#[test]
fn envoy_limits_a_cluster_by_the_thresholds_of_the_priority() {
    let both = "circuit_breakers: {thresholds: [{priority: HIGH, max_requests: 900}, {max_requests: 50}]}";
    envoy("priority: HIGH", both).of(CALL, "max_concurrency = 900");
    for (cluster, want) in [
        (both, "max_concurrency = 50; max_retries = 3"),
        ("circuit_breakers: {thresholds: [{max_connections: 8}]}", "max_concurrency = 8"),
        (
            "circuit_breakers: {thresholds: [{max_connections: 8}]}, http2_protocol_options: {}",
            "max_concurrency = 1024",
        ),
        ("circuit_breakers: {thresholds: [{retry_budget: {}}]}", "retry_budget.fraction = 0.2; max_retries = absent"),
        ("outlier_detection: {enforcing_consecutive_5xx: 0}", "outlier_ejection = absent"),
    ] {
        envoy("retry_policy: {retry_on: reset}", cluster).of(CALL, want);
    }
}

#[test]
fn nginx_counts_live_servers_and_knows_its_stream_module() {
    let site = |upstream: &str, location: &str| {
        format!(
            "upstream pool {{ server stock:1; server stock:2; {upstream} }}\nserver {{ location / {{ proxy_pass http://pool; {location} }} }}"
        )
    };
    for (text, want) in [
        (site("server stock:3 down;", ""), "attempts = 2; peers = 2; timeout = 1min"),
        (site("server stock:3 backup;", ""), "attempts = 3"),
        (site("", "proxy_next_upstream off;"), "attempts = 1"),
        (site("", "proxy_next_upstream timeout;"), "retry_on = [timeout]"),
        (site("", "proxy_read_timeout ${WAIT};"), "timeout = open"),
        (site("", "include snippets/proxy.conf;"), "attempts = open; timeout = absent"),
        (site("", "} location /export { proxy_pass http://pool; proxy_read_timeout 1h;"), "timeout = 1min"),
        ("stream { server { proxy_pass stock:80; } }".to_owned(), "timeout = 10min"),
    ] {
        at_edge("", &[("nginx.conf", &text)]).of(CALL, want);
    }
}

#[test]
fn nginx_passes_settings_on_to_included_files() {
    for (pattern, file) in [
        ("site.conf", "site.conf"),
        ("/etc/nginx/conf.d/*.conf", "conf.d/a.conf"),
        ("/etc/nginx/conf.d/*.conf", "a.conf"),
    ] {
        let main = format!("http {{ proxy_read_timeout 5s; include mime.types; include {pattern}; }}");
        at_edge("", &[("nginx.conf", &main), (file, "server { location / { proxy_pass http://stock; } }")])
            .of(CALL, "timeout = 5s");
    }
    at_edge(
        "",
        &[
            ("a.conf", "include b.conf; include b.conf; proxy_pass http://stock;"),
            ("b.conf", "include *.conf; include *.conf;"),
        ],
    );
}

#[test]
fn haproxy_has_the_retries_and_limits_of_its_manual() {
    for (defaults, backend, want) in [
        ("", "", "timeout = none; attempts = 4; retry_on = [connect_fail]"),
        ("timeout connect 200", "", "connect_timeout = 200ms; backoff.base = 200ms"),
        ("timeout server 5s\ndefaults", "", "timeout = none"),
        ("timeout server \"${WAIT-3s}\"", "", "timeout = 3s"),
        ("timeout server \"$WAIT\"", "", "timeout = open"),
        (".if defined(SLOW)\nretries 9\n.endif", "", "attempts = open"),
        ("mode http", "retry-on none", "attempts = 1"),
        ("mode http", "retry-on response-timeout", "retry_on = [timeout]"),
        ("mode tcp", "retry-on response-timeout", "retry_on = [connect_fail]"),
        (
            "default-server maxconn 10",
            "server b stock:81 maxconn 5\nserver c stock:82 disabled",
            "max_concurrency = 15",
        ),
    ] {
        let text = format!(
            "defaults\n{defaults}\nfrontend in\n bind :80\n default_backend app\nbackend app\n{backend}\n server a stock:80 check\n\
             backend unused\n server o old:80\n"
        );
        at_edge("", &[("haproxy.cfg", &text)]).of(CALL, want).has("call.edge-old.to = absent");
    }
}

#[test]
fn servers_of_haproxy_without_a_name_are_reported() {
    at_edge("", &[("haproxy.cfg", "listen app\n  server a 10.0.0.4:80")])
        .says("edge/haproxy.cfg:2: servers of HAProxy");
}

#[test]
fn the_most_specific_setting_of_haproxy_counts() {
    let mut dice = Dice::new(3);
    for _ in 0..100 {
        // The levels are the named defaults, those that inherit from them, and the backend.
        let levels = [(); 3].map(|()| (0..dice.below(3)).map(|_| 1 + dice.below(50)).collect::<Vec<_>>());
        let [base, inner, own] = levels
            .clone()
            .map(|all| all.iter().map(|n| format!("  timeout server {n}s\n")).collect::<Vec<_>>().concat());
        let text = format!(
            "defaults base\n{base}defaults inner from base\n{inner}defaults\n  timeout server 59s\nlisten app from inner\n{own}  server a stock:80\n"
        );
        let want = levels.concat().last().map_or("none".to_owned(), |n| format!("{n}s"));
        at_edge("", &[("haproxy.cfg", &text)]).of(CALL, &format!("timeout = {want}"));
    }
}
