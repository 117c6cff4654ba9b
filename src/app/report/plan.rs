//! The report of `plan`: the designs, the rejected shapes, and the sentences on each.

use serde::Serialize;

use crate::collect::CollectVec;
use crate::evaluation::numbers::show_ms;
use crate::evaluation::plan::{Candidate, Plan, Recovery, Shards, Times};
use crate::model::brief::Edit;
use crate::text::count;
use crate::text::number::{per_s, roughly, thousands};

#[derive(Serialize)]
pub(crate) struct PlanReport<'a> {
    schema: &'static str,
    /// The file that was written.
    written: Option<&'a str>,
    dataset: &'a str,
    requirements: &'a [String],
    designs: Vec<Design<'a>>,
    rejected: Vec<Rejected<'a>>,
    notes: &'a [String],
    relaxations: &'a [String],
}

#[derive(Serialize)]
struct Design<'a> {
    number: usize,
    shape: &'static str,
    description: &'a str,
    replicas: usize,
    regions: &'a [String],
    clients: &'a [Times],
    loses_writes_with_region: bool,
    shards: Option<&'a Shards>,
    remarks: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    edits: Option<&'a [Edit]>,
}

#[derive(Serialize)]
struct Rejected<'a> {
    name: &'a str,
    reason: &'a str,
    rule: Option<&'static str>,
}

pub(crate) fn report<'a>(plan: &'a Plan, written: Option<&'a str>, with_edits: bool) -> PlanReport<'a> {
    let design = |(number, one): (usize, &'a Candidate)| Design {
        number,
        shape: one.shape,
        description: &one.description,
        replicas: one.replicas,
        regions: &one.regions,
        clients: &one.times,
        loses_writes_with_region: one.loses_writes,
        shards: one.shards.as_ref(),
        remarks: remarks(one),
        edits: with_edits.then_some(&one.edits[..]),
    };
    PlanReport {
        schema: "dsbench/plan/1",
        written,
        dataset: &plan.dataset,
        requirements: &plan.requirements,
        designs: (1..).zip(&plan.designs).map(design).collect_vec(),
        rejected: plan
            .rejected
            .iter()
            .map(|one| Rejected { name: &one.name, reason: &one.reason, rule: one.rule })
            .collect_vec(),
        notes: &plan.notes,
        relaxations: &plan.relaxations,
    }
}

/// The sentences below the times of a design.
pub(crate) fn remarks(design: &Candidate) -> Vec<String> {
    let writes = match design.recovery {
        Recovery::Automatic(ms) if ms > 0.0 => format!("writes are back within about {}", roughly(ms)),
        Recovery::Automatic(_) => "the other regions go on".to_owned(),
        Recovery::ByHand => "a person has to promote a standby".to_owned(),
        Recovery::None => "its data is unavailable".to_owned(),
    };
    let lost = match (design.recovery, design.loses_writes) {
        (Recovery::None, _) => "",
        (_, true) => ", and the latest writes are lost",
        (_, false) => ", and none is lost",
    };
    let mut all =
        vec![format!("{}. Without {}, {writes}{lost}.", count(design.replicas, "replica"), design.regions[0])];
    all.extend(design.shards.iter().map(|shards| {
        let salts =
            if shards.salts > 1 { format!(", the hottest key split in {}", shards.salts) } else { String::new() };
        let hottest =
            shards.hottest_writes_per_s.map(|rate| format!(" The hottest shard gets {} of writes.", per_s(rate)));
        let moving = shards.rebalance_ms.map(|ms| format!(" Filling a new node takes at least {}.", show_ms(ms)));
        let (scheme, more) =
            (shards.scheme.replace('_', " "), hottest.unwrap_or_default() + &moving.unwrap_or_default());
        format!("{} by {scheme}{salts}, each with these replicas.{more}", count(shards.count, "shard"))
    }));
    all.extend(
        design
            .price
            .iter()
            .map(|(price, unit)| format!("Traffic and storage cost {} {unit} in 30 days.", thousands(price.round()))),
    );
    all.extend(Some(design.condition).filter(|text| !text.is_empty()).map(|text| format!("Only if {text}.")));
    all.extend(design.caveats.iter().map(|text| format!("Caution: {text}.")));
    all.extend(Some(&design.setup).filter(|text| !text.is_empty()).map(|text| format!("Setup: {text}.")));
    all
}

/// A proposal of `plan` that is no list of designs.
#[derive(Serialize)]
pub(crate) struct Proposal<'a, T> {
    pub schema: &'static str,
    pub written: Option<String>,
    #[serde(flatten)]
    pub content: &'a T,
}
