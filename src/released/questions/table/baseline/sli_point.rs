//! Q11: Where is the success of {workload} measured?

use crate::released::questions::table::prelude::*;

const fn measured_at(point: &'static str) -> Write {
    text("slo.*.measured_at", point).pick(r#"workload = "{workload}""#)
}

pub static QUESTION: Question = Question {
    id: "Q11",
    slug: "sli-point",
    header: "SLI point",
    text: "Where is the success of {workload} measured?",
    scope: Scope::Workload,
    asked_when: "exists(slo.*)",
    settled: r#"any(slo.*; workload is "{workload}" and stated(measured_at))"#,
    why: "Failures that the measuring point cannot see do not use the error budget, although users notice them.",
    shows: &["D01", "D02"],
    rules: &["SLO-08"],
    recommend: &[Recommend::always(&["Edge load balancer"])],
    options: &[
        Choice::new("Client", "Most accurate but noisy: includes users' bad connections.")
            .writes(&[measured_at("client")]),
        Choice::new("Edge load balancer", "Sees all requests that arrive, but not those that fail before.")
            .writes(&[measured_at("edge_lb")]),
        Choice::new("Server", "Cheapest; network and load-balancer failures are invisible.")
            .writes(&[measured_at("server")]),
        Choice::new(
            "Synthetic probe",
            "Works without traffic, but detects an outage only at the next probe and covers only the probed path.",
        )
        .writes(&[measured_at("synthetic")]),
    ],
    uses: &[measured_at("edge_lb")],
    cost_if_wrong: "An outage before the measuring point is never counted.",
    other: Other { parses: "list of measuring points", hint: "client, or edge LB", writes: &["slo.*.measured_at"] },
    ..Question::PLAIN
};
