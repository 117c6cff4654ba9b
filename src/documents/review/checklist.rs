//! The review checklist: statements that no rule can check, which a person confirms before a brief is ready.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Item {
    /// Stable code, kept in the file.
    pub id: &'static str,
    /// The statement; *yes* means that it holds.
    pub text: &'static str,
    /// Why no rule can check it.
    pub why: &'static str,
    /// The related path in the brief.
    pub about: &'static str,
}

/// Every item, in the order of the brief.
pub static ITEMS: [Item; 12] = [
    Item {
        id: "H01",
        text: "Future users of the system have read the goals and agree with them.",
        why: "A measurable goal can still be the wrong one.",
        about: "goal",
    },
    Item {
        id: "H02",
        text: "A simpler design was considered, and the brief explains why it is not sufficient.",
        why: "The fields describe only the chosen design, not fewer replicas, a single region or a managed service.",
        about: "brief.non_goals",
    },
    Item {
        id: "H03",
        text: "Loads, sizes and growth were measured, or the person who estimated them is named.",
        why: "A stated number looks the same whether it was measured or guessed.",
        about: "workload",
    },
    Item {
        id: "H04",
        text: "The failure modes include every failure that this team has had.",
        why: "Rules cannot detect a failure mode that is missing from the list.",
        about: "failure",
    },
    Item {
        id: "H05",
        text: "The product owner accepts what users see in degraded mode.",
        why: "Stale, rejected and queued requests affect users differently.",
        about: "dataset.*.degraded_mode",
    },
    Item {
        id: "H06",
        text: "The invariants are complete, and the people who repair data manually were consulted.",
        why: "An invariant that is not written down is not enforced.",
        about: "dataset.*.invariants",
    },
    Item {
        id: "H07",
        text: "The owners of all dependencies know and accept what this design requires of them.",
        why: "The brief states availability, limits and semantics, but other teams must deliver them.",
        about: "service",
    },
    Item {
        id: "H08",
        text: "One on-call engineer can run every rollback alone, at night, with the documentation available.",
        why: "A rollback with a stated time may still need several people.",
        about: "phase.*.rollback",
    },
    Item {
        id: "H09",
        text: "Every page reaches a person who can act on it and has a tested runbook.",
        why: "An alert can exist without anyone responding to it.",
        about: "alert",
    },
    Item {
        id: "H10",
        text: "Everyone affected by an experiment knows when it runs and how to stop it.",
        why: "The stated blast radius is an estimate until the affected teams have confirmed it.",
        about: "experiment",
    },
    Item {
        id: "H11",
        text: "The person responsible for compliance has checked where data is stored and for how long.",
        why: "Residency and retention depend on laws and contracts.",
        about: "dataset.*.residency",
    },
    Item {
        id: "H12",
        text: "Each waiver was approved by a person who is accountable for the risk.",
        why: "A name and a date alone do not show accountability.",
        about: "waiver",
    },
];

/// Looks up an item by its code, ignoring case.
pub fn item(id: &str) -> Option<&'static Item> {
    ITEMS.iter().find(|i| i.id.eq_ignore_ascii_case(id))
}
