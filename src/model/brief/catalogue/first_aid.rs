//! The first aid of a product: for each kind of incident, the steps in their order, and the traps.

use serde::{Deserialize, Serialize};

use super::record::Parsed;
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;

crate::words! {
    /// The kind of an incident, the most harmful first.
    IncidentKind {
        SplitBrain = "split_brain", QuorumLoss = "quorum_loss", Divergence = "divergence", HotKey = "hot_key",
        RetryStorm = "retry_storm", ThunderingHerd = "thundering_herd", Backlog = "backlog", TailLatency = "tail_latency"
    }
}

impl IncidentKind {
    /// Whether a wrong step can lose acknowledged writes.
    pub(crate) fn endangers_data(self) -> bool {
        self <= Self::Divergence
    }
}

/// The place of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Turn {
    First,
    Then,
    Never,
}

impl Turn {
    pub fn label(self) -> &'static str {
        match self {
            Self::First => "First",
            Self::Then => "Then",
            Self::Never => "Do not",
        }
    }
}

#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AidStep {
    #[serde(skip_serializing)]
    pub kind: Parsed<IncidentKind>,
    pub step: Turn,
    /// A trap begins with "Do not".
    pub says: String,
    #[serde(default)]
    pub commands: Vec<String>,
    pub because: Option<String>,
    pub source: String,
    /// The product and the version on which it was run.
    pub run: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct StatusCommands {
    pub commands: Vec<String>,
    source: String,
    run: Option<String>,
}

impl AidStep {
    /// The sentence that follows the label of its turn.
    pub fn after_label(&self) -> &str {
        self.says.strip_prefix("Do not ").filter(|_| self.step == Turn::Never).unwrap_or(&self.says)
    }

    pub fn compares_members(&self) -> bool {
        self.commands.last().is_some_and(|command| command.ends_with(COMPARE))
    }

    /// Whether it was run, and its source.
    pub fn provenance(&self) -> String {
        let run = self.run.as_ref().map_or_else(|| "Not tested".to_owned(), |on| format!("Tested on {on}"));
        format!("{run}. Source: {}", self.source)
    }

    pub fn markdown(&self) -> String {
        let commands = (!self.commands.is_empty()).then(|| format!("```\n{}\n```", self.commands.join("\n")));
        let colon = if self.step == Turn::Never { "" } else { ":" };
        let head = format!("**{}{colon}** {}", self.step.label(), self.after_label());
        let head = self.because.iter().fold(head, |head, reason| format!("{head} {reason}"));
        [Some(head), commands].into_iter().flatten().collect_vec().join("\n\n")
    }
}

const COMPARE: &str = "--status *.txt";

impl StoreProduct {
    pub(crate) fn status(self) -> Option<&'static StatusCommands> {
        self.records().find_map(|record| record.status.as_ref())
    }

    /// Empty if it has none. A product that replicates in its own way, or whose hosts belong to a provider, takes only
    /// the steps against load from its engine.
    pub(crate) fn first_aid(self, kind: IncidentKind) -> Vec<AidStep> {
        let is_like_engine = !kind.endangers_data() || self.record().replicates_like_engine && !self.is_hosted();
        let records = std::iter::once(self).chain(self.engine().filter(|_| is_like_engine)).map(Self::record);
        let own = |record: &super::Product| -> Vec<AidStep> {
            record.first_aid.iter().filter(|step| step.kind.0 == kind).cloned().collect_vec()
        };
        let mut steps = records.map(own).find(|steps| !steps.is_empty()).unwrap_or_default();
        if let Some(status) = self.status().filter(|_| kind.endangers_data() && !steps.is_empty()) {
            // The output of PostgreSQL does not show its Patroni.
            let product = if self.record().status.is_some() { String::new() } else { format!("--product {self} ") };
            let compare = AidStep {
                kind: Parsed(kind),
                step: Turn::Then,
                says: "Ask every member about itself, one file each.".to_owned(),
                commands: status
                    .commands
                    .iter()
                    .cloned()
                    .chain([format!("dsbench diagnose {product}{COMPARE}")])
                    .collect_vec(),
                because: None,
                source: status.source.clone(),
                run: status.run.clone(),
            };
            steps.insert(1, compare);
        }
        steps
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_aid_begins_with_one_first_step_and_ends_with_a_trap() {
        for (product, kind) in StoreProduct::ALL.iter().flat_map(|p| IncidentKind::ALL.iter().map(move |k| (*p, *k))) {
            let steps = product.first_aid(kind);
            assert!(product != StoreProduct::Other || !steps.is_empty(), "no general advice for {kind}");
            let mut turns: Vec<Turn> = steps.iter().map(|step| step.step).collect();
            turns.dedup();
            assert!(
                matches!(turns[..], [] | [Turn::First, Turn::Then, Turn::Never] | [Turn::First, Turn::Never]),
                "{product} {kind}"
            );
            for (i, step) in steps.iter().enumerate() {
                assert_eq!(step.step == Turn::First, i == 0, "{product}: {}", step.says);
                assert_eq!(step.says.starts_with("Do not "), step.step == Turn::Never, "{product}: {}", step.says);
                assert!(step.step == Turn::Then || step.because.is_some(), "{product}: {}", step.says);
                assert!(step.source.contains('/'), "{product}: {}", step.says);
            }
        }
    }
}
