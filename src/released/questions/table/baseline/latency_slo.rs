//! Q10: Which tail latency must {workload} meet?

use crate::released::questions::table::prelude::*;

const fn within(threshold: &'static str) -> [Write; 4] {
    [
        text("slo.{latency_slo}.workload", "{workload}"),
        text("slo.{latency_slo}.sli", "latency"),
        text("slo.{latency_slo}.threshold", threshold),
        text("slo.{latency_slo}.objective", "99%"),
    ]
}

pub static QUESTION: Question = Question {
    id: "Q10",
    slug: "latency-slo",
    header: "Latency SLO",
    text: "Which tail latency must {workload} meet?",
    scope: Scope::Workload,
    asked_when: "exists(workload.*)",
    settled: "stated(slo.{latency_slo}.threshold)",
    creates: Some("slo.{latency_slo}"),
    why: "Replicated writes have a physical minimum latency; the objective must be above it.",
    shows: &["D12", "D13", "D33"],
    rules: &["SLO-04", "SLO-05", "OVL-03", "MET-02"],
    recommend: &[Recommend::always(&["p99 300 ms"])],
    options: &[
        Choice::new("p99 100 ms", "Interactive, within one region; too short for a cross-region commit.")
            .writes(&within("100ms")),
        Choice::new("p99 300 ms", "Typical for a page or an API call; allows one short cross-region round trip.")
            .writes(&within("300ms")),
        Choice::new("p99 1 s", "Allows synchronous writes across regions.").writes(&within("1s")),
        Choice::new("No latency objective", "Batch work: only throughput and data age matter.")
            .skips("slo.{latency_slo}", "Batch: no latency objective."),
    ],
    uses: &[
        text("slo.{latency_slo}.workload", "{workload}"),
        text("slo.{latency_slo}.sli", "latency"),
        text("slo.{latency_slo}.threshold", "300ms"),
        text("slo.{latency_slo}.objective", "99%"),
        text("slo.{latency_slo}.window", "30d"),
    ],
    cost_if_wrong: "Timeouts, quorums and regions are then chosen for a guessed limit.",
    other: Other {
        parses: "percentile and duration",
        hint: "p99.9 200ms",
        writes: &["slo.{latency_slo}.objective", "slo.{latency_slo}.threshold"],
    },
    ..Question::PLAIN
};
