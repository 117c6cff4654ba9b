//! The document as topics, from before it consisted of blocks.

use std::collections::BTreeMap;

pub use crate::documents::export::page::{Changed, changed};

use crate::documents::export::blocks::Contents;
use crate::documents::export::page;
use crate::evaluation::model_check::claims::Checked;
use crate::evaluation::numbers::Figure;
use crate::evaluation::rules::{Report, Topic};
use crate::model::system::{FieldRef, System};
use crate::released::decision::Argument;

/// The inputs of the document.
pub struct Page<'a> {
    pub world: &'a System<'a>,
    pub figures: &'a [Figure],
    pub report: &'a Report,
    pub argument: &'a Argument<'a>,
    /// The path of the record, relative to the document; empty for a file that has none.
    pub record: &'a str,
    /// The name of the brief.
    pub source: &'a str,
}

impl<'a> Page<'a> {
    pub fn new(argument: &'a Argument<'a>, source: &'a str, record: &'a str) -> Self {
        let design = argument.design;
        Self { world: design.system(), figures: design.figures, report: design.report, argument, record, source }
    }

    pub fn system(&self) -> &'a System<'a> {
        self.world
    }

    /// The claims of the brief that were searched for violations.
    pub fn checked(&self) -> &'a [Checked] {
        self.argument.design.checked
    }

    /// Whether basic answers about the design are missing.
    pub fn draft(&self) -> bool {
        self.argument.design.is_draft()
    }

    /// A calculated number by its code, its part and its entity.
    pub fn figure(&self, id: &str, part: &str, at: &FieldRef) -> Option<&'a Figure> {
        self.argument.design.figure(id, part, at)
    }

    pub fn value(&self, id: &str, part: &str, at: &FieldRef) -> Option<f64> {
        self.argument.design.number(id, part, at)
    }

    /// A link to the record, or to one of its headings.
    pub fn link(&self, heading: &str) -> String {
        self.present().link(heading)
    }

    /// A sentence that counts the omitted items and links to them in the record.
    pub fn more(&self, n: usize, one: &str, many: &str, heading: &str) -> String {
        let others = super::super::decision::prose::others(n, &format!("{one} is"), &format!("{many} are"));
        if n == 0 { String::new() } else { format!("{others} in {}.", self.link(heading)) }
    }

    fn present(&self) -> page::Page<'a> {
        page::Page::new(self.argument.design, self.source, self.record)
    }
}

/// All topics as Markdown, each with a final newline.
pub fn topics(page: &Page<'_>) -> BTreeMap<&'static str, String> {
    Contents::topics(&page.present(), &[])
}

type Writer = fn(&Page<'_>) -> String;

macro_rules! topics {
    ($($name:literal: [$($topic:ident)*])*) => {
        &[$(($name, |page| topics(page).remove($name).unwrap_or_default(), &[$(Topic::$topic),*])),*]
    };
}

/// The topics by the names under which templates place them, with the topics of their rules.
pub static TOPICS: &[(&str, Writer, &[Topic])] = topics! {
    "opening": []
    "goals": [Objectives MissedObjective WeakDependency UnknownProvider Brief Contradiction]
    "promises": []
    "diagram": []
    "flows": [Flows]
    "sites": []
    "request": []
    "cap_stance": [BothClaimed TradeOff NeedsQuorum]
    "consistency_model": [Consistency Clocks MissedWrites OwnWrites Invariants Conflicts]
    "failure_assumptions": [LostPlace LostMachine]
    "replication": [Replication QuorumOverlap Elections PowerFailure InSyncSet Backup]
    "timeouts_retries": [Retries RetriedWrite MultipliedRetries RetryLoad Deadlines LongWait Lifecycle]
    "idempotency_transactions": [Idempotency AppliedTwice RepeatedRequest CalledTwice Transactions TwoPhaseCommit TornChange LostMessage SeveralWriters UnrecordedEffect]
    "partitioning": [Partitioning Survivors]
    "locks": [Locks TwoHolders LeaseMargin]
    "queues_caches": [Queues Backlog ColdCache]
    "overload": [Protection OverCapacity Shortage NoRecovery OwnLimit]
    "partition_handling": []
    "split_brain": [Failover Fencing LostInFailover StaleLeader SlowFailover Recovery NoticedFailover]
    "degraded_modes": []
    "phases": [Rollout PhaseRollback]
    "test_plan": [Experiments Untested]
    "metrics_alerts": [Monitoring Undetected Tracing]
    "slo_impact": []
    "change_list": [Changes ChangeRollback]
};
