//! Q27: Must {dataset} stay in certain regions?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q27",
    slug: "residency",
    header: "Residency",
    text: "Must {dataset} stay in certain regions?",
    scope: Scope::Dataset,
    asked_when: "count(region.*) > 1",
    settled: "stated(dataset.{dataset}.residency)",
    why: "Residency rules limit the possible quorums.",
    shows: &["D08", "D12"],
    rules: &["QUO-03", "QUO-04"],
    recommend: &[Recommend::always(&["No"])],
    options: &[
        Choice::new("No", "Replicas may be placed anywhere.").writes(&[text("dataset.{dataset}.residency", "none")]),
        Choice::new("All of it", "The whole dataset stays in the regions that you name; quorums must fit inside them.")
            .writes(&[
                fact("dataset.{dataset}.residency.allow", EntryKind::Ids, Text("{first_region}")),
                text("dataset.{dataset}.residency.per", "dataset"),
            ]),
        Choice::new("By tenant or row", "Each row has a home region; joins and indexes across regions are limited.")
            .writes(&[
                fact("dataset.{dataset}.residency.allow", EntryKind::Ids, Text("{first_region}")),
                text("dataset.{dataset}.residency.per", "row"),
            ]),
        Choice::new("Metadata too", "Indexes, logs and names must stay as well; no global index is possible.").writes(
            &[
                fact("dataset.{dataset}.residency.allow", EntryKind::Ids, Text("{first_region}")),
                text("dataset.{dataset}.residency.per", "row"),
                set("dataset.{dataset}.residency.metadata", Bool(true)),
            ],
        ),
    ],
    uses: &[set("dataset.{dataset}.residency.allow", List(&[Text("{first_region}")]))],
    cost_if_wrong: "Data may be stored where it is not permitted; ask the legal team before choosing regions.",
    other: Other { parses: "list of regions", hint: "eu, uk", writes: &["dataset.{dataset}.residency.allow"] },
    ..super::PLAIN
};
