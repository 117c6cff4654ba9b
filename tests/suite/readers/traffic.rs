//! Histograms, spans and objectives.

use super::read;

fn series(labels: &str, counts: [u32; 4]) -> String {
    let bucket = |(le, n)| format!("traces_service_graph_request_server_seconds_bucket{{{labels},le=\"{le}\"}} {n}\n");
    let buckets: String = ["0.01", "0.1", "1", "+Inf"].into_iter().zip(counts).map(bucket).collect();
    format!("traces_service_graph_request_total{{{labels}}} {}\n{buckets}", counts[3])
}

#[test]
fn a_histogram_is_summed_by_its_bounds_and_ends_at_its_highest_one() {
    let labels = |failed: bool| format!("client=\"user\",virtual_server=\"x\",server=\"shop\",failed=\"{failed}\"");
    let text = series(&labels(false), [900, 1000, 1000, 1000]) + &series(&labels(true), [1; 4]);
    read(&[("a.prom", &text)]).of("service.shop.latency", "p50 = 5.55ms; p99 = 91ms");
    read(&[("a.prom", &series(&labels(false), [0, 0, 950, 1000]))])
        .of("service.shop.latency", "p50 = 574ms; p99 = open");
}

#[test]
fn a_producer_does_not_wait_for_its_consumer() {
    let span = |service: &str, id: u32, kind: u32| {
        let parent = if id > 1 { (id - 1).to_string() } else { String::new() };
        format!(
            r#"{{"resource": {{"attributes": [{{"key": "service.name", "value": {{"stringValue": "{service}"}} }}]}}, "scopeSpans": [{{"spans":
            [{{"spanId": "{id}", "parentSpanId": "{parent}", "kind": {kind}, "startTimeUnixNano": "0", "endTimeUnixNano": "80000000"}}]}}]}}"#
        )
    };
    let text =
        format!(r#"{{"resourceSpans": [{}, {}, {}]}}"#, span("shop", 1, 2), span("shop", 2, 4), span("mailer", 3, 5));
    read(&[("a.json", &text)])
        .has("call.shop-mailer.critical = false; service.shop.latency.p50 = 80ms; service.mailer.latency.p50 = absent");
}

#[test]
fn a_window_of_openslo_may_be_a_month_or_a_quarter() {
    for (duration, want) in [("1Q", "90d"), ("1M", "30d"), ("4w", "28d")] {
        let text = format!(
            "apiVersion: openslo/v1\nkind: SLO\nmetadata: {{name: pay}}\nspec:\n  timeWindow: [{{duration: {duration}}}]\n  objectives: [{{target: 0.99}}]"
        );
        read(&[("slo.yaml", &text)]).has(&format!("slo.pay.window = {want}"));
    }
}
