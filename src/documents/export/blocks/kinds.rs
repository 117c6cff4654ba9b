//! The kinds of block, one record each. A new document has the sections; any of their members can be placed by itself, and
//! then leaves its section.

use super::parts;
use crate::documents::export::page::{
    self, Page, capacity, changes, course, design, failures, flows, goals, incident, limits, options, paragraphs,
    proposals, recovery, risks, rollout, sites, verdict, words,
};
use crate::evaluation::assessment::failures::{Kind, Row};
use crate::evaluation::assessment::tables::Cell;
use crate::evaluation::assessment::tables::goals::Heading;
use crate::evaluation::numbers::sizing::Resource;

type Writer = fn(&Page<'_>) -> String;
type Chooser = fn(&Page<'_>, &str) -> Result<String, String>;

pub(in crate::documents::export) struct BlockKind {
    pub name: &'static str,
    pub(super) content: Content,
    /// The words in bold at its start, or its heading inside a section.
    label: &'static str,
    is_heading: bool,
    /// Its name in the variable `topics` of a template; may be empty.
    pub(super) variable: &'static str,
    /// The content for one part of the system, such as `call.shop-orders`.
    pub(super) of_part: Option<fn(&Page<'_>, &str) -> String>,
    /// The content for a choice of rows and columns, or the fault of that choice.
    pub(super) of_choice: Option<Chooser>,
    /// Whether an export names it where a file lacks it.
    pub(super) is_expected: bool,
    /// The text of one of the five sections while it has no content.
    pub(super) if_empty: &'static str,
}

#[derive(Clone, Copy)]
pub(super) enum Content {
    Own(Writer),
    /// The names of its members.
    Section(&'static [&'static str]),
    OnlyOfPart,
}

const fn kind(name: &'static str, content: Content) -> BlockKind {
    BlockKind {
        name,
        content,
        label: "",
        is_heading: false,
        variable: "",
        of_part: None,
        of_choice: None,
        is_expected: false,
        if_empty: "",
    }
}

const fn block(name: &'static str, write: Writer) -> BlockKind {
    kind(name, Content::Own(write))
}

const fn section(name: &'static str, members: &'static [&'static str]) -> BlockKind {
    kind(name, Content::Section(members)).expected()
}

impl BlockKind {
    const fn expected(self) -> Self {
        Self { is_expected: true, ..self }
    }

    const fn label(self, label: &'static str) -> Self {
        Self { label, ..self }
    }

    const fn heading(self, label: &'static str) -> Self {
        Self { label, is_heading: true, ..self }
    }

    const fn variable(self, variable: &'static str) -> Self {
        Self { variable, ..self }
    }

    const fn of_part(self, write: fn(&Page<'_>, &str) -> String) -> Self {
        Self { of_part: Some(write), ..self }
    }

    const fn of_choice(self, write: Chooser) -> Self {
        Self { of_choice: Some(write), ..self }
    }

    const fn if_empty(self, if_empty: &'static str) -> Self {
        Self { if_empty, ..self }
    }

    pub(super) fn labelled(&self, text: String) -> String {
        match self.label {
            _ if text.is_empty() => text,
            "" => text,
            label if text.starts_with(['|', '-']) || text.starts_with("```") => format!("**{label}**\n\n{text}"),
            label => format!("**{label}.** {text}"),
        }
    }

    pub(super) fn inside_section(&self, text: String) -> String {
        if self.is_heading && !text.is_empty() { format!("### {}\n\n{text}", self.label) } else { self.labelled(text) }
    }
}

pub(super) fn named(name: &str) -> Option<&'static BlockKind> {
    let name = name.replace('_', "-").to_ascii_lowercase();
    let name = match &*name {
        "capacity" => "overload",
        "questions" => "inputs",
        other => other,
    };
    BLOCKS.iter().find(|kind| kind.name == name)
}

fn of_kinds(p: &Page<'_>, kinds: &[Kind]) -> String {
    failures::failures(p, |row: &Row| row.causes.iter().any(|(kind, _)| kinds.contains(kind)))
}

pub(in crate::documents::export) static BLOCKS: &[BlockKind] = &[
    // The blocks of a new document, in its order.
    block("title", words::title),
    section("introduction", &["incident", "summary", "recommendation", "change"]),
    block("status", risks::status).expected(),
    section("architecture", &["problem", "goals", "promises", "cap-stance", "alternatives"])
        .if_empty("No goal is stated."),
    block("diagram", course::diagrams).variable("diagram"),
    section(
        "design",
        &[
            "diagram",
            "path",
            "flows",
            "limits",
            "options",
            "replication",
            "sites",
            "shard-keys",
            "timeouts",
            "idempotency",
            "locks",
        ],
    )
    .if_empty("No store and no call is stated."),
    section("failure-modes", &["calculated-risks", "risks", "outages", "inputs"])
        .if_empty("No failure can be calculated yet."),
    section("rollout", &["phases", "tests", "alerts"]).if_empty("No phases are stated."),
    block("changes", changes::changes)
        .variable("change_list")
        .expected()
        .if_empty("No change is stated, and none is proposed."),
    block("record", page::footer),
    // The members of the sections.
    block("incident", |p| incident::note(p).unwrap_or_default()),
    block("summary", words::summary),
    block("recommendation", verdict::recommendation),
    block("problem", words::problem),
    block("change", course::change),
    block("goals", goals::scope).variable("goals"),
    block("promises", goals::stated).variable("promises").of_part(parts::promises),
    block("cap-stance", goals::cap_stance).label("CAP stance").variable("cap_stance"),
    block("alternatives", words::alternatives),
    block("path", words::path),
    block("flows", flows::flows).heading("Flows").variable("flows"),
    block("replication", |p| design::stores(p, |_| true))
        .heading("Replication and quorums")
        .variable("replication")
        .of_part(parts::replication),
    block("sites", sites::sites).variable("sites"),
    block("shard-keys", proposals::shard_keys).heading("Shard keys"),
    block("timeouts", |p| paragraphs([design::calls(p, |_| true), design::request_times(p)]))
        .heading("Timeouts, retries and idempotency")
        .variable("timeouts_retries")
        .of_part(parts::timeouts),
    block("idempotency", design::transactions).variable("idempotency_transactions"),
    block("locks", design::locks).heading("Locks").variable("locks"),
    block("limits", limits::limits).heading("Limits").variable("limits").of_choice(limits::chosen),
    block("options", options::options).heading("Options"),
    block("calculated-risks", |p| paragraphs([risks::further(p), recovery::simulation(p)])),
    block("outages", failures::notable).of_part(parts::outages),
    block("risks", words::risks),
    block("inputs", failures::questions).label("Open questions"),
    block("phases", rollout::phases).variable("phases"),
    block("tests", rollout::tests).variable("test_plan"),
    block("alerts", rollout::alerts).variable("metrics_alerts"),
    // Some rows of those tables, for a file that places them.
    block("overload", capacity::capacity).label("Capacity").variable("overload"),
    block("worst-problem", risks::worst),
    block("decisions", design::decisions).label("Key decisions"),
    block("consistency", |p| goals::of(p, |goal| matches!(goal.heading, Heading::Consistency | Heading::Invariant)))
        .label("Consistency model")
        .variable("consistency_model"),
    block("failures", |p| goals::of(p, |goal| goal.heading == Heading::Survives))
        .label("Failure assumptions")
        .variable("failure_assumptions"),
    block("slo-impact", |p| goals::of(p, |goal| goal.heading == Heading::Availability))
        .label("SLO impact")
        .variable("slo_impact"),
    block("partitioning", |p| {
        paragraphs([
            design::stores(p, |store| store.is_sharded),
            capacity::rows(p, |row| row.resource == Resource::Partition),
        ])
    })
    .label("Partitioning")
    .variable("partitioning"),
    block("queues", |p| {
        let caches = design::stores(p, |store| p.system().cache(store.at.name()).is_some());
        paragraphs([
            design::calls(p, |row| row.at.kind == "queue"),
            capacity::rows(p, |row| row.at.kind == "queue"),
            caches,
        ])
    })
    .label("Queues and caches")
    .variable("queues_caches"),
    block("backups", |p| design::stores(p, |store| !store.backup.is_empty())).label("Backups"),
    block("request", |p| of_kinds(p, &[Kind::Hangs, Kind::Instance]))
        .label("Failures during a request")
        .variable("request"),
    block("partitions", |p| paragraphs([goals::cap_stance(p), of_kinds(p, &[Kind::ZoneCut, Kind::RegionCut])]))
        .label("Partition handling")
        .variable("partition_handling"),
    block("split-brain", |p| design::stores(p, |store| store.is_described && store.machine_loss != Cell::NotStated))
        .label("Failover")
        .variable("split_brain"),
    block("degraded-modes", |p| of_kinds(p, &[Kind::Down, Kind::TwoMachines, Kind::Zone, Kind::Region]))
        .label("Degraded modes")
        .variable("degraded_modes"),
    block("proposed-calls", proposals::calls),
    kind("numbers", Content::OnlyOfPart).of_part(parts::numbers),
];
