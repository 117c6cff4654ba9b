//! The questions with a choice of answers: the triage, and the conditions of first actions.

use crate::evaluation::diagnose::answers::Answer::{self, No, Yes};

#[derive(Debug)]
pub(crate) struct Prompt {
    pub id: &'static str,
    pub text: &'static str,
    pub look: &'static str,
    /// Each prompt also takes `unknown`.
    pub choices: &'static [Choice],
}

#[derive(Debug)]
pub(crate) struct Choice {
    pub word: &'static str,
    pub label: &'static str,
    /// The ids of trees, the most likely first.
    pub opens: &'static [&'static str],
    /// The questions of the trees that it answers too.
    pub implies: &'static [(&'static str, Answer)],
    /// Whether it settles that the problem is of the first tree, which ends the triage.
    pub decides: bool,
}

const fn choice(word: &'static str, label: &'static str) -> Choice {
    Choice { word, label, opens: &[], implies: &[], decides: false }
}

impl Choice {
    const fn opens(self, opens: &'static [&'static str]) -> Self {
        Self { opens, ..self }
    }

    const fn decides(self, opens: &'static [&'static str]) -> Self {
        Self { opens, decides: true, ..self }
    }

    const fn implies(self, implies: &'static [(&'static str, Answer)]) -> Self {
        Self { implies, ..self }
    }
}

pub(crate) static UNKNOWN: Choice = choice("unknown", "Not known");

const YES_OR_NO: &[Choice] = &[choice("yes", "Yes"), choice("no", "No")];
const CHANGE: &[(&str, Answer)] = &[("5.9.q1", Yes)];
const NO_CHANGE: &[(&str, Answer)] = &[("5.9.q1", No)];

const fn condition(id: &'static str, text: &'static str, look: &'static str) -> Prompt {
    Prompt { id, text, look, choices: YES_OR_NO }
}

/// The ids of the triage, in the order of asking.
pub(crate) const TRIAGE: [&str; 5] = ["changed", "error", "where", "load", "trigger-gone"];

/// The id of the question for the kind of incident. Its answers are the words of `IncidentKind`.
pub(crate) const KIND: &str = "kind";

pub(crate) static PROMPTS: &[Prompt] = &[
    Prompt {
        id: KIND,
        text: "Which kind of incident is it?",
        look: "",
        choices: &[
            choice("split_brain", "Two nodes act as the leader").decides(&["5.1"]),
            choice("quorum_loss", "No leader, or all hangs since a node failed").decides(&["5.6"]),
            choice("divergence", "Copies of the data differ, or one lacks some").decides(&["5.5"]),
            choice("hot_key", "One key, shard or node is far busier").decides(&["5.2"]),
            choice("backlog", "A queue or a lag grows, or no consumer runs").decides(&["5.8"]),
            choice("retry_storm", "The load stays high after its cause is gone").decides(&["5.3"]),
            choice("thundering_herd", "Many clients arrive at the same moment").decides(&["5.7"]),
            choice("tail_latency", "The p99 is high, and the median normal").decides(&["5.4"]),
        ],
    },
    Prompt {
        id: "changed",
        text: "What changed within the hour before, or is still under way?",
        look: "The change log, also of flags, automatic updates and other teams.",
        choices: &[
            choice("deploy", "A release of code").implies(CHANGE),
            choice("setting", "A setting, a flag or a certificate").implies(CHANGE),
            choice("infrastructure", "Hosts, the network or the platform").opens(&["5.6", "5.8"]).implies(CHANGE),
            choice("migration", "A schema, or a move of data").opens(&["5.4"]).implies(CHANGE),
            choice("failover", "A failover, a restart or the loss of a node")
                .opens(&["5.6", "5.7", "5.5", "5.1"])
                .implies(NO_CHANGE),
            choice("traffic", "The traffic").opens(&["5.3", "5.2", "5.7"]).implies(NO_CHANGE),
            choice("nothing", "Nothing that is known").opens(&["5.9"]).implies(NO_CHANGE),
        ],
    },
    Prompt {
        id: "error",
        text: "Which is the first of these that errors, alerts or users report?",
        look: "Its log and its last restart.",
        choices: &[
            choice("leader", "There is no leader or no quorum").decides(&["5.6"]),
            choice("leaders", "Two nodes act as the leader").decides(&["5.1"]),
            choice("data", "Data is missing or differs, or replication fails").decides(&["5.5"]),
            choice("hot", "One shard or node is throttled or far busier").decides(&["5.2"]),
            choice("certificate", "A certificate or credential is rejected").implies(&[("5.9.q2", Yes)]),
            choice("dns", "A name does not resolve").implies(&[("5.9.q3", Yes)]),
            choice("disk", "A disk is full").implies(&[("5.9.q4", Yes)]),
            choice("memory", "It has run out of memory").implies(&[("5.9.q8", Yes)]),
            choice("quota", "A provider rejects it for a quota").implies(&[("5.9.q5", Yes)]),
            choice("limit", "No connection, thread or file is free").implies(&[("5.8.q6", Yes)]),
            choice("lock", "It waits for a lock").implies(&[("5.4.q8", Yes)]),
            choice("timeout", "Timeouts, or refused connections").opens(&["5.4", "5.3", "5.8"]),
            choice("other", "Something else").opens(&["5.9"]),
        ],
    },
    Prompt {
        id: "where",
        text: "Where does it fail?",
        look: "Errors and latency by host, zone, tenant and callee.",
        choices: &[
            choice("host", "On one of several hosts or shards").opens(&["5.4", "5.2"]),
            choice("zone", "In one zone, for several services").implies(&[("5.9.q6", Yes)]),
            choice("key", "For one key or tenant").opens(&["5.2", "5.4"]).implies(&[("5.9.q6", No)]),
            choice("dependency", "In the calls to one service or store").opens(&["5.8", "5.4", "5.9"]),
            choice("everywhere", "Everywhere").opens(&["5.9", "5.3", "5.8"]).implies(&[("5.4.q3", No)]),
        ],
    },
    Prompt {
        id: "load",
        text: "Does that host get more requests than the others?",
        look: "Requests per host or shard.",
        choices: &[
            choice("yes", "Yes").decides(&["5.2"]).implies(&[("5.4.h3", No)]),
            choice("no", "No").implies(&[("5.4.q3", Yes), ("5.2.q1", No), ("5.2.q2", No), ("5.2.q3", No)]),
        ],
    },
    Prompt {
        id: "trigger-gone",
        text: "Do the errors continue although their trigger is over?",
        look: "The end of that trigger and the error rate on one timeline.",
        choices: &[
            choice("yes", "Yes").opens(&["5.3", "5.7"]).implies(&[("5.3.q1", Yes)]),
            choice("no", "No").implies(&[("5.3.q1", No)]),
        ],
    },
    Prompt {
        id: "writes",
        text: "Which of the two leaders do the clients write to?",
        look: "The rate of writes on both nodes, not the record of the failover manager.",
        choices: &[choice("old", "The old leader"), choice("new", "The new leader"), choice("both", "Both")],
    },
    condition(
        "migrated",
        "Has the change altered stored data, so that the previous version cannot read it?",
        "The migrations of the release.",
    ),
    condition(
        "replaceable",
        "Can other hosts serve the requests of that host?",
        "Whether it is a primary, or holds the only copy of a shard.",
    ),
    condition(
        "droppable",
        "Have the callers of the waiting requests given up, or do they send them again?",
        "The deadline of the callers.",
    ),
    condition(
        "repeatable",
        "Can the statement that holds the lock be cancelled, and run again later?",
        "Its text and its age.",
    ),
    condition("within-grace", "Was each replica back within the tombstone grace period?", "The outages of each node."),
    condition("fenced", "Is the old leader stopped, or cut off from the clients?", "Its process, checked on its host."),
    condition(
        "reorderable",
        "May later messages be processed before this one?",
        "Whether consumers rely on the order of a key.",
    ),
    condition("spare", "Can the other zones carry the full load?", "Their utilisation."),
    condition("optional", "Can requests do without that dependency?", "Whether its caller has a fallback or a switch."),
];

impl Prompt {
    pub fn find(id: &str) -> Option<&'static Self> {
        PROMPTS.iter().find(|prompt| prompt.id.eq_ignore_ascii_case(id.trim()))
    }

    pub fn all_choices(&'static self) -> impl Iterator<Item = &'static Choice> {
        self.choices.iter().chain([&UNKNOWN])
    }

    /// The question for the kind has taken over the first answers to `error`, which programs may still give.
    pub fn offered(&'static self) -> impl Iterator<Item = &'static Choice> {
        self.all_choices().filter(|choice| self.id != "error" || !choice.decides)
    }

    /// The error lists the words that it takes.
    pub fn choice(&'static self, word: &str) -> Result<&'static Choice, String> {
        let word = word.trim().parse::<Answer>().map_or(word.trim(), |answer| answer.word());
        self.all_choices().find(|choice| choice.word.eq_ignore_ascii_case(&word.replace(['-', ' '], "_"))).ok_or_else(
            || {
                format!(
                    "found \"{word}\", expected {}",
                    crate::text::join(self.all_choices().map(|choice| choice.word), "or")
                )
            },
        )
    }
}
