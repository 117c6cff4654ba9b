//! Objectives: whether they exist, are achievable and have working alerts (SLO).

mod alert_pairs;
mod budget_use;
mod commit_time;
mod entry_latency;
mod fan_out;
mod fragile_dependency;
mod lag_above_rpo;
mod no_alert;
mod no_margin;
mod no_objective;
mod one_failure;
mod other_window;
mod request_time;
mod server_only;
mod shared_service;
mod slow_steering;
mod unknown_provider;
mod unreachable;

use foldhash::HashMap;

use super::claims::set;
use super::{Out, Rule};
use crate::evaluation::rules::prelude::*;

/// In the order in which findings are listed.
pub(super) const RULES: &[&Rule] = &[
    &no_objective::RULE,
    &unreachable::RULE,
    &fragile_dependency::RULE,
    &commit_time::RULE,
    &fan_out::RULE,
    &budget_use::RULE,
    &no_alert::RULE,
    &server_only::RULE,
    &no_margin::RULE,
    &shared_service::RULE,
    &entry_latency::RULE,
    &other_window::RULE,
    &one_failure::RULE,
    &slow_steering::RULE,
    &lag_above_rpo::RULE,
    &unknown_provider::RULE,
    &request_time::RULE,
];

/// Availability objectives with their workloads.
fn availability<'a>(w: &'a System<'a>) -> impl Iterator<Item = (SloView<'a>, WorkloadView<'a>)> {
    objectives(w, |sli| sli.is_none_or(|sli| sli == Sli::Availability))
}

/// Latency objectives with their workloads.
fn latency<'a>(w: &'a System<'a>) -> impl Iterator<Item = (SloView<'a>, WorkloadView<'a>)> {
    objectives(w, |sli| sli == Some(Sli::Latency))
}

fn objectives<'a>(
    w: &'a System<'a>,
    wanted: fn(Option<Sli>) -> bool,
) -> impl Iterator<Item = (SloView<'a>, WorkloadView<'a>)> {
    w.slos()
        .filter(move |s| wanted(*s.stated().sli()))
        .filter_map(|s| Some((w.workload(s.stated().workload().as_ref()?)?, s)))
        .map(|(x, s)| (s, x))
}

/// Whether callers could respond without a service: all its calls are known to read only.
fn spares(w: &System<'_>, service: &ServiceView<'_>) -> bool {
    w.calls_to(service.id).all(|c| {
        let carried = c.carried();
        !carried.is_empty() && !carried.iter().any(crate::model::system::facts::OperationView::writes)
    })
}

/// Makes a service a soft dependency of all its callers, which then respond without it.
fn soften(w: &System<'_>, service: &ServiceView<'_>) -> Vec<Edit> {
    let mut edits = Vec::new();
    for c in w.calls_to(service.id) {
        edits.push(set(&c.at, "client_avail_dependency", "soft"));
        if c.stated().fallback().is_none_or(|f| matches!(f, Fallback::Block | Fallback::FailFast)) {
            edits.push(set(&c.at, "fallback", "degrade"));
        }
    }
    edits
}

/// The values of one number and part, by entity.
fn figures<'f>(rule: &Rule, out: &Out<'f>, id: &str, part: &str) -> HashMap<&'f str, &'f Figure> {
    out.figures_of(rule, id, part).filter_map(|f| Some((f.at.id.as_deref()?, f))).collect()
}
