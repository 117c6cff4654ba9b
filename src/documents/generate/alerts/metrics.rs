//! The request metrics of meshes and libraries, as Prometheus stores them.

use super::promql::Matcher;
use crate::model::brief::MetricNames;

/// The metrics of one product.
pub(super) struct Metrics {
    pub product: &'static str,
    /// The counter of requests.
    pub requests: &'static str,
    /// The label with the HTTP status code.
    pub status: &'static str,
    /// The labels of a successful request.
    pub success: &'static [(&'static str, &'static str)],
    /// Each matcher selects failed requests: its label, its pattern, and a value that matches.
    pub errors: &'static [(&'static str, &'static str, &'static str)],
    pub errors_in_words: &'static str,
    /// The histogram of latencies, and the milliseconds in its unit.
    pub latency: (&'static str, f64),
    /// The default bounds of its buckets in milliseconds; empty where a setting must add each bound.
    pub bounds_ms: &'static [f64],
    /// The matchers for requests that a service reports itself, and the matcher for its name.
    pub at_server: Side,
    /// The same for requests that its callers report; `None` if they do not.
    pub at_caller: Option<Side>,
    /// Whether the callers count the requests that find no instance.
    pub counts_outage: bool,
    /// The label with the namespace of the service, at the service and at its callers.
    pub namespace: [&'static str; 2],
}

pub(super) struct Side {
    pub fixed: fn() -> Vec<Matcher>,
    pub service: fn(&str) -> Matcher,
}

pub(super) fn of(names: MetricNames) -> &'static Metrics {
    match names {
        MetricNames::Istio => &ISTIO,
        MetricNames::Linkerd => &LINKERD,
        MetricNames::OpenTelemetry => &OPENTELEMETRY,
        MetricNames::Spring => &SPRING,
    }
}

/// Both proxies report each request, so a rule without `reporter` would count it twice. The label of the service
/// stays set when no instance is left, unlike `destination_workload`.
static ISTIO: Metrics = Metrics {
    product: "Istio",
    counts_outage: true,
    namespace: ["destination_service_namespace"; 2],
    requests: "istio_requests_total",
    status: "response_code",
    success: &[("response_code", "200")],
    errors: &[("response_code", "5..|0", "503"), ("grpc_response_status", "2|4|12|13|14|15", "14")],
    errors_in_words: "status 5xx, no response, or a gRPC server error",
    latency: ("istio_request_duration_milliseconds", 1.0),
    bounds_ms: &[
        0.5, 1.0, 5.0, 10.0, 25.0, 50.0, 100.0, 250.0, 500.0, 1000.0, 2500.0, 5000.0, 10000.0, 30000.0, 60000.0,
        300000.0, 600000.0,
    ],
    at_server: Side {
        fixed: || vec![Matcher::equal("reporter", "destination")],
        service: |name| Matcher::equal("destination_service_name", name),
    },
    at_caller: Some(Side {
        fixed: || vec![Matcher::equal("reporter", "source")],
        service: |name| Matcher::equal("destination_service_name", name),
    }),
};

/// The caller's proxy counts by endpoint, so it has no series while no pod is ready.
static LINKERD: Metrics = Metrics {
    product: "Linkerd",
    counts_outage: false,
    namespace: ["namespace", "dst_namespace"],
    requests: "response_total",
    status: "status_code",
    success: &[("classification", "success"), ("status_code", "200")],
    errors: &[("classification", "failure", "failure")],
    errors_in_words: "a response that Linkerd classifies as a failure",
    latency: ("response_latency_ms", 1.0),
    bounds_ms: &[
        1.0, 2.0, 3.0, 4.0, 5.0, 10.0, 20.0, 30.0, 40.0, 50.0, 100.0, 200.0, 300.0, 400.0, 500.0, 1000.0, 2000.0,
        3000.0, 4000.0, 5000.0, 10000.0, 20000.0, 30000.0, 40000.0, 50000.0,
    ],
    at_server: Side {
        fixed: || vec![Matcher::equal("direction", "inbound")],
        service: |name| Matcher::equal("deployment", name),
    },
    at_caller: Some(Side {
        fixed: || vec![Matcher::equal("direction", "outbound")],
        service: |name| Matcher::equal("dst_deployment", name),
    }),
};

/// `job` is NAMESPACE/NAME for a service that has a namespace.
static OPENTELEMETRY: Metrics = Metrics {
    product: "OpenTelemetry",
    counts_outage: false,
    namespace: [""; 2],
    requests: "http_server_request_duration_seconds_count",
    status: "http_response_status_code",
    success: &[("http_response_status_code", "200")],
    errors: &[("http_response_status_code", "5..", "503"), ("error_type", ".+", "timeout")],
    errors_in_words: "status 5xx, or an error type",
    latency: ("http_server_request_duration_seconds", 1000.0),
    bounds_ms: &[5.0, 10.0, 25.0, 50.0, 75.0, 100.0, 250.0, 500.0, 750.0, 1000.0, 2500.0, 5000.0, 7500.0, 10000.0],
    at_server: Side { fixed: Vec::new, service: |name| Matcher::like("job", &format!("(.+/)?{name}"), name) },
    at_caller: None,
};

/// Probes and scrapes of the actuator would dilute the errors.
static SPRING: Metrics = Metrics {
    product: "Spring",
    counts_outage: false,
    namespace: [""; 2],
    requests: "http_server_requests_seconds_count",
    status: "status",
    success: &[("outcome", "SUCCESS"), ("status", "200")],
    errors: &[("outcome", "SERVER_ERROR", "SERVER_ERROR")],
    errors_in_words: "status 5xx",
    latency: ("http_server_requests_seconds", 1000.0),
    bounds_ms: &[],
    at_server: Side {
        fixed: || vec![Matcher::unlike("uri", "/actuator.*", "/")],
        service: |name| Matcher::equal("job", name),
    },
    at_caller: None,
};
