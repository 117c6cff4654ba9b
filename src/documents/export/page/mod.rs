//! The document for a design review: an opening page and five sections in short prose. It links to the record for all
//! other details.

mod architecture;
pub(super) mod calls;
mod changes;
pub(super) mod course;
pub(super) mod design;
mod differences;
mod flows;
mod focus;
mod grid;
mod incident;
pub(crate) mod opening;
pub(super) mod outages;
mod promises;
pub(super) mod proposals;
mod queues;
mod request;
mod risks;
mod rollout;
mod scope;
mod sequence;
mod sites;
mod subject;
pub(super) mod words;

use std::collections::{BTreeMap, HashMap};

pub use differences::{Changed, changed};

use crate::documents::decision::Argument;
use crate::documents::decision::prose::others;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::numbers::Figure;
use crate::evaluation::rules::{Report, Topic};
use crate::model::system::{FieldRef, System};

/// The inputs of the document.
pub struct Page<'a> {
    /// The name of [`Self::system`] in earlier releases.
    #[doc(hidden)]
    pub world: &'a System<'a>,
    pub figures: &'a [Figure],
    pub report: &'a Report,
    /// The analysis behind the opening page.
    pub argument: &'a Argument<'a>,
    /// The path of the record, relative to the document; empty for a file that has none.
    pub record: &'a str,
    /// The name of the brief.
    pub source: &'a str,
    by_number: HashMap<&'static str, HashMap<FieldRef, Vec<&'a Figure>>>,
    by_entity: std::cell::OnceCell<HashMap<String, Vec<&'a Figure>>>,
}

impl<'a> Page<'a> {
    /// The brief with its defaults.
    #[inline]
    pub fn system(&self) -> &'a System<'a> {
        self.world
    }

    pub fn new(argument: &'a Argument<'a>, source: &'a str, record: &'a str) -> Self {
        let (system, figures, report) = (argument.design.system(), argument.design.figures, argument.design.report);
        let mut by_number: HashMap<&str, HashMap<FieldRef, Vec<&Figure>>> = HashMap::new();
        for f in figures {
            by_number.entry(f.id).or_default().entry(f.at).or_default().push(f);
        }
        Self {
            world: system,
            figures,
            report,
            argument,
            record,
            source,
            by_number,
            by_entity: std::cell::OnceCell::new(),
        }
    }

    /// The claims of the brief that were searched for violations; none while no search has run.
    pub fn checked(&self) -> &'a [Checked] {
        self.argument.design.checked
    }

    /// Whether basic answers about the design are missing.
    pub fn draft(&self) -> bool {
        self.argument.design.is_draft()
    }

    /// A calculated number by its code, its part and its entity.
    pub fn figure(&self, id: &str, part: &str, at: &FieldRef) -> Option<&'a Figure> {
        self.by_number.get(id)?.get(at)?.iter().copied().find(|f| f.part == part)
    }

    /// Like [`Self::figure`], but only the numeric value.
    pub fn value(&self, id: &str, part: &str, at: &FieldRef) -> Option<f64> {
        self.figure(id, part, at)?.amount.number()
    }

    /// The numbers of an entity, by its path.
    pub(super) fn figures_of(&self, entity: &str) -> &[&'a Figure] {
        let by_entity = self.by_entity.get_or_init(|| {
            let mut all: HashMap<String, Vec<&Figure>> = HashMap::new();
            for figure in self.figures {
                all.entry(figure.at.to_string()).or_default().push(figure);
            }
            all
        });
        by_entity.get(entity).map_or(&[], Vec::as_slice)
    }

    /// A link to the record, or to one of its headings.
    pub fn link(&self, heading: &str) -> String {
        if self.record.is_empty() {
            return "the record that `dsbench export` writes".to_owned();
        }
        let hash = if heading.is_empty() { "" } else { "#" };
        format!("[the record]({}{hash}{heading})", self.record)
    }

    /// A sentence that counts the omitted items and links to them in the record.
    pub fn more(&self, n: usize, one: &str, many: &str, heading: &str) -> String {
        let (one, many) = (format!("{one} is"), format!("{many} are"));
        if n == 0 { String::new() } else { format!("{} in {}.", others(n, &one, &many), self.link(heading)) }
    }
}

type Writer = fn(&Page<'_>) -> String;

/// The topics by the names under which the templates place them, with the topics of the rules whose waivers belong there.
pub static TOPICS: &[(&str, Writer, &[Topic])] = &[
    (OPENING, opening::opening, &[]),
    (
        "goals",
        architecture::goals,
        &[
            Topic::Objectives,
            Topic::MissedObjective,
            Topic::WeakDependency,
            Topic::UnknownProvider,
            Topic::Brief,
            Topic::Contradiction,
        ],
    ),
    ("promises", promises::promises, &[]),
    ("diagram", course::diagrams, &[]),
    ("flows", flows::flows, &[Topic::Flows]),
    ("sites", sites::sites, &[]),
    ("request", request::request, &[]),
    ("cap_stance", architecture::cap_stance, &[Topic::BothClaimed, Topic::TradeOff, Topic::NeedsQuorum]),
    (
        "consistency_model",
        architecture::consistency_model,
        &[
            Topic::Consistency,
            Topic::Clocks,
            Topic::MissedWrites,
            Topic::OwnWrites,
            Topic::Invariants,
            Topic::Conflicts,
        ],
    ),
    ("failure_assumptions", architecture::failure_assumptions, &[Topic::LostPlace, Topic::LostMachine]),
    (
        "replication",
        design::replication,
        &[
            Topic::Replication,
            Topic::QuorumOverlap,
            Topic::Elections,
            Topic::PowerFailure,
            Topic::InSyncSet,
            Topic::Backup,
        ],
    ),
    (
        "timeouts_retries",
        calls::timeouts_retries,
        &[
            Topic::Retries,
            Topic::RetriedWrite,
            Topic::MultipliedRetries,
            Topic::RetryLoad,
            Topic::Deadlines,
            Topic::LongWait,
            Topic::Lifecycle,
        ],
    ),
    (
        "idempotency_transactions",
        calls::idempotency_transactions,
        &[
            Topic::Idempotency,
            Topic::AppliedTwice,
            Topic::RepeatedRequest,
            Topic::CalledTwice,
            Topic::Transactions,
            Topic::TwoPhaseCommit,
            Topic::TornChange,
            Topic::LostMessage,
            Topic::SeveralWriters,
            Topic::UnrecordedEffect,
        ],
    ),
    ("partitioning", design::partitioning, &[Topic::Partitioning, Topic::Survivors]),
    ("locks", design::locks, &[Topic::Locks, Topic::TwoHolders, Topic::LeaseMargin]),
    ("queues_caches", design::queues_caches, &[Topic::Queues, Topic::Backlog, Topic::ColdCache]),
    ("overload", design::overload, &[Topic::Protection, Topic::OverCapacity, Topic::Shortage, Topic::NoRecovery]),
    ("partition_handling", risks::partition_handling, &[]),
    (
        "split_brain",
        risks::split_brain,
        &[
            Topic::Failover,
            Topic::Fencing,
            Topic::LostInFailover,
            Topic::StaleLeader,
            Topic::SlowFailover,
            Topic::Recovery,
            Topic::NoticedFailover,
        ],
    ),
    ("degraded_modes", risks::degraded_modes, &[]),
    ("phases", rollout::phases, &[Topic::Rollout, Topic::PhaseRollback]),
    ("test_plan", rollout::test_plan, &[Topic::Experiments, Topic::Untested]),
    ("metrics_alerts", rollout::metrics_alerts, &[Topic::Monitoring, Topic::Undetected, Topic::Tracing]),
    ("slo_impact", rollout::slo_impact, &[]),
    ("change_list", changes::change_list, &[Topic::Changes, Topic::ChangeRollback]),
];

/// All topics as Markdown, each with its waivers and a final newline.
pub fn topics(page: &Page<'_>) -> BTreeMap<&'static str, String> {
    let mut all = sections(page);
    all.insert(OPENING, opening::opening(page) + "\n");
    all
}

/// The topic that only the templates of users place; the built-in ones place its blocks.
pub(super) const OPENING: &str = "opening";

/// The topics of the five sections.
pub(super) fn sections(page: &Page<'_>) -> BTreeMap<&'static str, String> {
    let (mut waived, omitted) = (waivers(page), scope::Omitted::new(page));
    let place = |rule: &str| {
        let topic = crate::evaluation::rules::rule(rule).map_or(Topic::Changes, |rule| rule.topic);
        TOPICS.iter().find(|(.., topics)| topics.contains(&topic)).map_or("change_list", |(name, ..)| *name)
    };
    let mut ended = |(name, topic, _): &(&'static str, Writer, &[Topic])| {
        let mut text = if omitted.has(name) { String::new() } else { topic(page) };
        if *name == "goals" {
            text = opening::paragraphs([text].into_iter().chain(omitted.sentence()));
        }
        let (here, later) = std::mem::take(&mut waived).into_iter().partition(|(rule, _)| place(rule) == *name);
        waived = later;
        for (_, waiver) in here as Vec<(String, String)> {
            let gap = if text.contains("\n\n") { "\n\n" } else { " " };
            text = if text.is_empty() { waiver } else { text + gap + &waiver };
        }
        (*name, if text.is_empty() { text } else { text + "\n" })
    };
    TOPICS.iter().filter(|(name, ..)| *name != OPENING).map(&mut ended).collect()
}

/// The waivers of the brief as sentences, each with its rule.
fn waivers(page: &Page<'_>) -> Vec<(String, String)> {
    let told = page.system().stated().waiver().iter().filter_map(|waiver| {
        // An accepted way to fail stands beside its invariant.
        let finding = waiver.finding.as_ref().filter(|key| !key.starts_with(crate::evaluation::rules::VIOLATED.id))?;
        let (rule, about) = finding.split_once('/').unwrap_or((finding, ""));
        let title = crate::evaluation::rules::rule(rule).map_or_else(|| code(rule), |r| r.title.to_owned());
        let names: Vec<&str> = about.split('+').filter_map(|at| at.split_once('.')).map(|(_, name)| name).collect();
        let of = if names.is_empty() {
            String::new()
        } else {
            format!(" ({})", crate::documents::decision::prose::codes(&names))
        };
        let until = waiver.expires.map_or_else(String::new, |d| format!(" until {d}"));
        let by = waiver.approver.as_deref().map_or_else(String::new, |by| format!(" by {}", markdown(by)));
        let why = waiver.justification.as_deref().map_or_else(
            || "not stated.".to_owned(),
            |text| {
                let end = if text.trim_end().ends_with(['.', '!', '?']) { "" } else { "." };
                format!("\"{}{end}\"", markdown(text.trim_end()))
            },
        );
        Some((rule.to_owned(), format!("Waived{until}{by}: {title}{of}. Reason: {why}")))
    });
    told.collect()
}
