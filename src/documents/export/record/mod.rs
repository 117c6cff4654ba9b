//! The parts of the record, one function each. The templates set their order and their headings.

pub mod appendix;
mod architecture;
mod calls;
mod changes;
mod claims;
mod data;
mod flows;
pub mod impact;
mod incident;
mod limits;
mod mermaid;
mod objectives;
pub mod options;
mod overload;
mod pictures;
mod reviews;
mod risks;
mod rollout;
mod searches;
mod tables;

use std::collections::BTreeMap;

use super::block::Block;
use super::rest::Rest;
pub use super::source::Source;
use crate::collect::CollectVec;

type Part = fn(&Source<'_>) -> Block;

/// The parts by the name under which a template places them.
pub static PARTS: &[(&str, Part)] = &[
    ("summary", architecture::summary),
    ("incident", incident::incident),
    ("goals", architecture::goals),
    ("promises", architecture::promises),
    ("objectives", objectives::objectives),
    ("cap_stance", architecture::cap_stance),
    ("consistency_model", architecture::consistency_model),
    ("failure_assumptions", architecture::failure_assumptions),
    ("topology", data::topology),
    ("replication", data::replication),
    ("partitioning", data::partitioning),
    ("timeouts_retries", calls::timeouts_retries),
    ("idempotency_transactions", calls::idempotency_transactions),
    ("flows", flows::flows),
    ("locks", calls::locks),
    ("overload", overload::overload),
    ("capacity", tables::capacity),
    ("limits", limits::limits),
    ("options", options::options),
    ("inputs", options::inputs),
    ("failures", tables::failures),
    ("partition_handling", risks::partition_handling),
    ("split_brain", risks::split_brain),
    ("degraded_modes", risks::degraded_modes),
    ("register", risks::register),
    ("phases", rollout::phases),
    ("test_plan", rollout::test_plan),
    ("claims", claims::claims),
    ("searches", searches::searches),
    ("metrics_alerts", rollout::metrics_alerts),
    ("slo_impact", rollout::slo_impact),
    ("change_list", changes::change_list),
    ("files", changes::files),
    ("change_paths", changes::change_paths),
    ("numbers", appendix::numbers),
    ("findings", appendix::findings),
    ("reviews", reviews::reviews),
    ("open_questions", appendix::open_questions),
    ("references", appendix::references),
    ("pictures", pictures::pictures),
];

/// All parts as Markdown. Rendering comes last, because the fields that no table prints are known only then.
pub fn all(source: &Source<'_>) -> BTreeMap<&'static str, String> {
    let blocks: Vec<(&str, Block)> = PARTS.iter().map(|(name, part)| (*name, part(source))).collect_vec();
    let rest = Rest::new(source, blocks.iter().flat_map(|(_, block)| block.places()));
    blocks.into_iter().map(|(name, block)| (name, block.render(&rest))).collect()
}
