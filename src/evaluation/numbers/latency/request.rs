//! D60: the time of a request along its path, for the clients that its objective has to cover.

use super::objective::floors;
use crate::evaluation::numbers::prelude::*;

number! {
    "D60" "request-latency" "least request latency", compute;
    formula "client RTT + own time + calls (RTT + time of the callee; the slowest if parallel, the sum if in sequence) + commit";
    assumes "each time is its median, or a stated tail for that share of the requests; each caller uses the nearest instance; times that are not stated are 0; no queueing, no retries";
    Lower "TAIL";
    LEAST = "" "least request latency" Lower "The time that more requests reach than the latency objective allows.";
    SEQUENTIAL = "sequential" "latency, calls in sequence" Lower "The same if calls whose order is not stated run one after the other.";
}

fn compute(slo: &SloView<'_>, out: &mut Figures) {
    let Some(floors) = floors(slo).filter(|floors| floors.are_known()) else { return };
    let (least, sequential) = (&floors.least, &floors.sequential);
    let threshold = slo.stated().threshold().map(|limit| Amount::Ms(limit.get()));
    out.push(&LEAST, &slo.at, Amount::Ms(least.ms), &least.trace())
        .aim(threshold)
        .tell(|| least.cause(slo.system()).into_string());
    if sequential.ms > least.ms {
        out.push(&SEQUENTIAL, &slo.at, Amount::Ms(sequential.ms), &sequential.trace())
            .tell(|| sequential.cause(slo.system()).into_string());
    }
}
