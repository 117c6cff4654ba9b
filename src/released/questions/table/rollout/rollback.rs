//! Q43: How quickly can the change be rolled back?

use crate::released::questions::table::prelude::*;

pub static QUESTION: Question = Question {
    id: "Q43",
    slug: "rollback",
    header: "Rollback",
    text: "How quickly can the change be rolled back?",
    asked_when: r#"not (brief.trigger is "change") and not exists(move.*)"#,
    settled: "stated(phase.canary.rollback.time) or phase.canary.rollback.point_of_no_return is true",
    creates: Some("phase.canary"),
    why: "Rollback time multiplied by the share of users is the cost of a bad change.",
    shows: &["D01", "D50", "D51"],
    rules: &["ROL-01", "ROL-02", "ROL-03", "ROL-05"],
    recommend: &[Recommend::always(&["Flag in seconds"])],
    options: &[
        Choice::new("Flag in seconds", "A flag disables the canary within 1min; the old code can still read the data.")
            .writes(&[
                text("brief.reversibility", "two_way"),
                text("phase.canary.kind", "canary"),
                text("phase.canary.rollback.how", "disable the flag"),
                text("phase.canary.rollback.time", "1min"),
                set("phase.canary.rollback.data_safe", Bool(true)),
            ]),
        Choice::new("Redeploy in minutes", "The previous version is redeployed to the canary within 15min.").writes(&[
            text("brief.reversibility", "two_way"),
            text("phase.canary.kind", "canary"),
            text("phase.canary.rollback.how", "redeploy the previous version"),
            text("phase.canary.rollback.time", "15min"),
        ]),
        Choice::new("Restore in hours", "After a bad canary, the backup is restored within 4h; later data is lost.")
            .writes(&[
                text("phase.canary.kind", "canary"),
                text("phase.canary.rollback.how", "restore the backup"),
                text("phase.canary.rollback.time", "4h"),
                set("phase.canary.rollback.data_safe", Bool(false)),
            ]),
        Choice::new("One way", "Even the canary cannot be rolled back; problems are fixed forward.").writes(&[
            text("brief.reversibility", "one_way"),
            text("phase.canary.kind", "canary"),
            text("phase.canary.rollback.how", "none: fix forward"),
            set("phase.canary.rollback.point_of_no_return", Bool(true)),
        ]),
    ],
    uses: &[
        text("brief.reversibility", "two_way"),
        text("phase.canary.rollback.how", "redeploy"),
        text("phase.canary.rollback.time", "10min"),
        set("phase.canary.rollback.data_safe", Bool(false)),
    ],
    cost_if_wrong: "A bad canary then uses error budget for ten minutes, and data may stay wrong.",
    other: Other { parses: "duration", hint: "5min", writes: &["phase.canary.rollback.time"] },
    ..super::PLAIN
};
