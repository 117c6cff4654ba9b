//! Q45: Which failures will you inject before the full rollout?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q45",
    slug: "chaos",
    header: "Chaos",
    text: "Which failures will you inject before the full rollout?",
    multi: true,
    settled: "exists(experiment.*)",
    creates: Some("experiment.{new}"),
    why: "A tolerated failure that was never tested is only an assumption.",
    rules: &["CHA-02", "CHA-03", "CHA-04"],
    recommend: &[
        Recommend::when(
            r#"exists(lock.*) or dataset.*.replication.read_path = "leader_lease""#,
            &["Kill a node", "Network partition", "Clock or pause"],
        ),
        Recommend::always(&["Kill a node", "Network partition", "Slow dependency and overload"]),
    ],
    options: &[
        Choice::new("Kill a node", "The most likely failure; shows that recovery meets the time limit (E02).").writes(
            &[
                text("failure.node.mode", "node_loss").when("not exists(failure.node)"),
                text("experiment.kill-node.failure", "node"),
                text("experiment.kill-node.catalogue", "E02"),
                text("experiment.kill-node.inject", "stop one node of the replicated store"),
                text(
                    "experiment.kill-node.steady_state",
                    "success rate: success objective met for 10 minutes before and during",
                ),
                text(
                    "experiment.kill-node.hypothesis",
                    "no acknowledged write is lost and requests recover within the recovery time",
                ),
                text("experiment.kill-node.abort_when", "budget burn above 14.4 over 5 minutes, or any wrong answer"),
            ],
        ),
        Choice::new(
            "Network partition",
            "The minority side must reject writes, and no acknowledged write may be lost (E05).",
        )
        .writes(&[
            text("failure.partition.mode", "partition_full").when("not exists(failure.partition)"),
            text("experiment.partition.failure", "partition"),
            text("experiment.partition.catalogue", "E05"),
            text("experiment.partition.inject", "split the network into a majority and a minority"),
            text(
                "experiment.partition.steady_state",
                "acknowledged writes on each side: success objective met for 10 minutes before and during",
            ),
            text("experiment.partition.hypothesis", "the minority refuses writes and no acknowledged write is lost"),
            text("experiment.partition.abort_when", "budget burn above 14.4 over 5 minutes, or any wrong answer"),
        ]),
        Choice::new(
            "Slow dependency and overload",
            "Twice the load for ten minutes, then normal load: the system must recover by itself (E15).",
        )
        .writes(&[
            text("failure.slow.mode", "dep_slow").when("not exists(failure.slow)"),
            text("failure.overload.mode", "overload").when("not exists(failure.overload)"),
            set("experiment.overload.failure", List(&[Text("slow"), Text("overload")])),
            text("experiment.overload.catalogue", "E15"),
            text(
                "experiment.overload.inject",
                "twice the peak load for 10 minutes with a slowed dependency then the usual load",
            ),
            text("experiment.overload.steady_state", "goodput: success objective met for 10 minutes before and during"),
            text("experiment.overload.hypothesis", "goodput is back at its baseline within 2 minutes"),
            text("experiment.overload.abort_when", "no recovery within 5 minutes: cut retries"),
        ]),
        Choice::new(
            "Clock or pause",
            "A lock holder pauses beyond its lease and a clock jumps; the fencing token must block its writes (E11).",
        )
        .writes(&[
            text("failure.pause.mode", "process_pause").when("not exists(failure.pause)"),
            text("failure.clock-step.mode", "clock_step").when("not exists(failure.clock-step)"),
            set("experiment.pause.failure", List(&[Text("pause"), Text("clock-step")])),
            text("experiment.pause.catalogue", "E11"),
            text("experiment.pause.inject", "pause the holder for longer than its lease, and step its clock"),
            text("experiment.pause.steady_state", "stale writes accepted: none"),
            text("experiment.pause.hypothesis", "a write with an old token is refused"),
            text("experiment.pause.abort_when", "any stale write is accepted"),
        ]),
    ],
    open_at: Some("experiment"),
    cost_if_wrong: "Each tolerated failure without an experiment remains a finding.",
    other: Other {
        parses: "list of experiments",
        hint: "ids of experiments: E04, E12",
        writes: &["experiment.{new}.catalogue"],
    },
    ..super::PLAIN
};
