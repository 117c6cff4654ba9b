//! Section 1: workloads, their objectives, and whether the design meets them.

use super::Source;
use crate::collect::CollectVec;
use crate::documents::export::block::{Block, Table};
use crate::documents::export::cell::{assumed, entity, field, known, stated};
use crate::documents::export::escape::{code, markdown};
use crate::documents::export::figures;
use crate::documents::export::rest::Place;
use crate::evaluation::numbers::achievable::achievable;
use crate::evaluation::promises::State;
use crate::evaluation::rules::PromiseKind;
use crate::model::brief::{self, Sli};
use crate::model::system::Shown;
use crate::model::system::facts::WorkloadView;
use crate::text::number::show_number;

pub fn objectives(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    workloads(s, &mut block);
    slos(s, &mut block);
    reached(s, &mut block);
    for slo in s.system.slos() {
        let of = figures::for_entity(s.figures, &slo.at, &["D01", "D06"]);
        let asks = if of.iter().any(|f| f.id == "D06") {
            ", and the availability it requires of its dependencies"
        } else {
            ""
        };
        figures::table(&mut block, &format!("Error budget of {}{asks}:", entity(&slo.at)), &of);
    }
    block
}

fn workloads(s: &Source<'_>, block: &mut Block) {
    let w = s.system;
    if w.stated().workload().is_empty() {
        block.text("**not stated**: no workloads.");
    }
    let mut table = Table::new(&[
        "Workload",
        "Entry service",
        "Datasets",
        "Peak rate",
        "Average rate",
        "Mix",
        "Distinct keys",
        "Fan-out",
        "Deadline",
    ]);
    let mut shape = Table::new(&[
        "Workload",
        "Growth",
        "Bursts",
        "Arrival pattern",
        "Client regions",
        "Key popularity",
        "Multi-key requests",
        "Service time",
    ])
    .caption("Load characteristics:");
    for l in w.workloads() {
        let at = |f: &'static str| l.at.field(f).to_string();
        table.row(vec![
            code(l.id),
            field(s, &at("entry_service")),
            stated(s, &at("datasets")),
            known(s, &l.rate_peak()),
            known(s, &l.rate_avg()),
            mix(s, &l),
            field(s, &at("key_count")),
            field(s, &at("fan_out")),
            field(s, &at("deadline")),
        ]);
        let fields = ["growth", "burst", "arrival", "client_regions", "skew", "multi_key_ops", "service_time"];
        let mut cells = fields.map(|f| stated(s, &at(f)));
        if let Some(brief::Burst { ratio: Some(ratio), length: Some(length) }) = l.stated().burst() {
            cells[1] = format!("{} x peak for {length}", show_number(*ratio));
        }
        if cells.iter().any(|c| !c.is_empty()) {
            shape.row([code(l.id)].into_iter().chain(cells).collect_vec());
        }
    }
    block.table(&table);
    block.table(&shape);
    block.rest([Place::each("workload")]);
}

/// The request mix of a workload: "70% read, 20% write".
fn mix(s: &Source<'_>, l: &WorkloadView<'_>) -> String {
    let path = l.at.field("mix").to_string();
    let Some(mix) = l.stated().mix() else { return field(s, &path) };
    s.mark_printed(&path);
    let shares =
        [("read", mix.read), ("write", mix.write), ("cas", mix.cas), ("scan", mix.scan), ("delete", mix.delete)];
    let said = shares.iter().filter_map(|(name, share)| share.map(|x| (x.get(), *name)));
    let said = said.filter(|(x, _)| *x > 0.0).map(|(x, name)| format!("{} {name}", Shown::Share(x)));
    said.collect_vec().join(", ")
}

fn slos(s: &Source<'_>, block: &mut Block) {
    let w = s.system;
    if w.stated().slo().is_empty() {
        block.text("**not stated** (Q09): no objectives, so there is no error budget.");
    }
    let mut table = Table::new(&[
        "Objective",
        "Workload",
        "SLI",
        "Target",
        "Threshold",
        "Window",
        "Good event",
        "Measured at",
        "Accounting",
        "External SLA",
        "Budget split",
        "When the budget is exhausted",
    ]);
    for slo in w.slos() {
        let at = |f: &'static str| slo.at.field(f).to_string();
        table.row(vec![
            code(slo.id),
            field(s, &at("workload")),
            known(s, &slo.sli()),
            known(s, &slo.objective()),
            match *slo.stated().sli() {
                Some(Sli::Availability) => stated(s, &at("threshold")),
                _ => known(s, &slo.threshold()),
            },
            known(s, &slo.window()),
            stated(s, &at("good_event")),
            field(s, &at("measured_at")),
            stated(s, &at("accounting")),
            stated(s, &at("sla_external")),
            stated(s, &at("budget_split")),
            known(s, &slo.policy_on_exhaust()),
        ]);
    }
    block.table(&table);
    block.rest([Place::each("slo")]);
}

/// Compares each objective with the calculated result.
fn reached(s: &Source<'_>, block: &mut Block) {
    let mut table = Table::new(&["Objective", "Target", "Calculated", "Met", "Reason"])
        .caption("Calculated result against each objective, based on the stated parts:");
    let judged = achievable(s.system, s.figures);
    for (slo, a) in s.system.slos().zip(&judged) {
        let mark = |assumed: bool| if assumed { "~" } else { "" };
        let (objective, threshold) = (slo.objective(), slo.threshold());
        let timed = *slo.stated().sli() != Some(Sli::Availability);
        let guess = objective.origin.assumed() || (timed && threshold.origin.assumed());
        let within = threshold.value.filter(|_| timed);
        let within = within.map_or_else(String::new, |t| format!(" within {}{t}", mark(threshold.origin.assumed())));
        let asks = objective.value.map_or_else(String::new, |o| {
            format!("{}{}{within}", mark(objective.origin.assumed()), Shown::Share(o.get()))
        });
        let guessed = a.trace.any_assumed();
        let gives = a.gives.as_ref().map_or_else(String::new, |g| g.words(guessed));
        let number = match *slo.stated().sli() {
            None | Some(Sli::Availability) if a.gives.is_some() => " (D04)",
            _ => "",
        };
        let verdict = match s.promises().of(PromiseKind::Objective, &slo.at).map(|promise| promise.state) {
            Some(State::Broken) => "**no**",
            Some(State::Kept) => "yes",
            _ => "unknown",
        }
        .to_owned();
        let gives = format!("{}{number}", markdown(&gives).replace("\\~", "~"));
        let because = if guess { "its target is not stated".to_owned() } else { markdown(&a.cause) };
        table.row(vec![code(slo.id), asks, gives, verdict, because]);
    }
    block.table(&table);
    block.text(assumed(judged.iter().filter(|a| a.gives.is_some()).flat_map(|a| a.trace.assumed())));
}
