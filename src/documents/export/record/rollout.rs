//! Section 4: phases, chaos and test plan, metrics and alerts, SLO impact.

use super::Source;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::export::block::{Block, Table};
use crate::documents::export::cell::{field, known, stated};
use crate::documents::export::escape::code;
use crate::documents::export::figures;
use crate::documents::export::rest::Place;
use crate::model::system::Shown;
use crate::order::Order;
use crate::text::number::show_number;

/// The phases in their order.
pub fn phases(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().phase().is_empty() {
        block.text("**not stated** (Q44): no phases, so the change would reach all users at once.");
    }
    let mut phases = w.phases().collect_vec();
    phases.order_by_key(|p| p.order().value.unwrap_or(u64::MAX));
    let mut table = Table::new(&[
        "Phase",
        "Order",
        "Kind",
        "Traffic",
        "Bake time",
        "Flag",
        "Rehearsed",
        "Backup first",
        "Entry gate",
        "Exit gate",
        "Rollback",
        "Rollback time",
        "Data kept on rollback",
        "Point of no return",
    ]);
    for p in phases {
        let cell = |f: &str| field(s, &format!("{}.{f}", p.at));
        let written = |f: &str| stated(s, &format!("{}.{f}", p.at));
        let undone = p.stated().rollback().is_some();
        table.row(vec![
            code(p.id),
            written("order"),
            known(s, &p.kind()),
            known(s, &p.share()),
            known(s, &p.bake()),
            written("flag"),
            written("dry_run"),
            written("backup_taken"),
            written("entry_gate"),
            cell("exit_gate"),
            if undone { cell("rollback.how") } else { cell("rollback") },
            written("rollback.time"),
            if undone { known(s, &p.rollback_data_safe()) } else { String::new() },
            written("rollback.point_of_no_return"),
        ]);
    }
    block.table(&table);
    block.rest([Place::each("phase"), Place::each("move")]);
    block
}

/// Experiments, load tests and model checks.
pub fn test_plan(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().experiment().is_empty() {
        block.text("**not stated** (Q45): no experiments, so no failure mode is tested.");
    }
    for e in w.experiments() {
        let cell = |f: &str| field(s, &format!("{}.{f}", e.at));
        let written = |f: &str| stated(s, &format!("{}.{f}", e.at));
        let title = Some(written("catalogue")).filter(|t| !t.is_empty()).map_or(String::new(), |c| format!(" ({c})"));
        let mut table = Table::new(&["Experiment", &format!("{}{title}", code(e.id))]);
        table.row(vec!["Failure modes".into(), cell("failure")]);
        table.row(vec!["Hypothesis".into(), cell("hypothesis")]);
        table.row(vec!["Fault".into(), cell("inject")]);
        table.row(vec!["Target".into(), cell("target")]);
        table.pair("Magnitude", written("magnitude"));
        table.pair("Duration", written("duration"));
        table.pair("Tool", written("tool"));
        table.row(vec!["Steady state".into(), cell("steady_state")]);
        table.row(vec!["Abort condition".into(), cell("abort_when")]);
        table.row(vec!["Blast radius".into(), known(s, &e.blast_radius())]);
        table.row(vec!["Environment".into(), known(s, &e.env())]);
        table.pair("Last run", written("last_run"));
        block.table(&table);
    }
    block.rest([Place::each("experiment")]);
    let mut tests = Table::new(&[
        "Load test",
        "Workload",
        "Shape",
        "Load relative to peak",
        "Duration",
        "Tests recovery",
        "Last run",
    ]);
    for t in w.load_tests() {
        let cell = |f: &str| field(s, &format!("{}.{f}", t.at));
        tests.row(vec![
            code(t.id),
            cell("workload"),
            cell("shape"),
            known(s, &t.rate_multiple()),
            known(s, &t.duration()),
            known(s, &t.metastability_probe()),
            cell("last_run"),
        ]);
    }
    block.table(&tests);
    block.rest([Place::each("load_test")]);
    let mut checks = Table::new(&["Model check", "Dataset", "Lock", "Property", "Copies", "Operations", "Faults"]);
    for id in w.stated().model_check().keys() {
        let cell = |f: &str| stated(s, &format!("model_check.{id}.{f}"));
        let fields = ["dataset", "lock", "property", "scope.replicas", "scope.operations", "scope.faults"];
        checks.row([code(id)].into_iter().chain(fields.map(cell)).collect_vec());
    }
    block.table(&checks);
    block.rest([Place::each("model_check")]);
    block
}

/// Metrics, alerts and tracing.
pub fn metrics_alerts(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let mut metrics = Table::new(&["Metric", "Expression", "Unit", "Catalogue entry", "Measured on", "Detects"]);
    for m in w.metrics() {
        let at = |f: &str| format!("{}.{f}", m.at);
        let cell = |f: &str| field(s, &at(f));
        let missing = cell("expr");
        let expr = m.stated().expr().as_deref().map_or(missing, code);
        let (unit, listed) = (stated(s, &at("unit")), stated(s, &at("catalogue")));
        metrics.row(vec![code(m.id), expr, unit, listed, cell("on"), cell("detects")]);
    }
    block.table(&metrics);
    block.rest([Place::each("metric")]);
    let mut alerts = Table::new(&["Alert", "Measured on", "Objective", "Threshold", "Duration", "Severity", "Runbook"]);
    for a in w.alerts() {
        let cell = |f: &str| field(s, &format!("{}.{f}", a.at));
        alerts.row(vec![
            code(a.id),
            cell("metric"),
            cell("slo"),
            cell("threshold"),
            cell("for"),
            known(s, &a.severity()),
            cell("runbook"),
        ]);
    }
    block.table(&alerts);
    block.rest([Place::each("alert")]);
    burn_alerts(s, &mut block);
    if metrics.rows.is_empty() && alerts.rows.is_empty() {
        block.text("**not stated**: no metrics or alerts, so users would notice a failure first.");
    }
    let v = w.validation();
    let mut tracing = Table::new(&["Tracing", ""]);
    tracing.row(vec!["Trace header".into(), known(s, &v.propagation())]);
    tracing.row(vec!["Correlation id".into(), field(s, "validation.correlation_id")]);
    tracing.row(vec!["Attempt number recorded".into(), known(s, &v.attempt_number_recorded())]);
    tracing.pair("Hedged calls recorded", stated(s, "validation.hedge_recorded"));
    tracing.row(vec!["Queues linked to traces".into(), known(s, &v.span_links_async())]);
    tracing.pair("Trace sampling", stated(s, "validation.sample_head"));
    tracing.pair("Error traces always kept", stated(s, "validation.sample_tail_on_error"));
    block.table(&tracing);
    block.rest([Place::one("validation")]);
    block
}

/// The burn-rate alerts of the objectives that state them.
fn burn_alerts(s: &Source<'_>, block: &mut Block) {
    let mut table = Table::new(&["Objective", "Burn rate", "Long window", "Short window", "Budget used"])
        .caption("Burn-rate alerts:");
    for slo in s.system.slos().filter(|slo| slo.stated().alert_pairs().is_some()) {
        s.mark_rows_printed(&slo.at.field("alert_pairs").to_string(), slo.stated().alert_pairs().as_ref());
        for pair in slo.stated().alert_pairs().elements() {
            let time = |t: Option<crate::model::brief::Span>| t.map_or_else(String::new, |t| t.to_string());
            table.row(vec![
                code(slo.id),
                pair.burn.map_or_else(String::new, |x| format!("{}x", show_number(x))),
                time(pair.long),
                time(pair.short),
                pair.budget.map_or_else(String::new, |x| Shown::Share(x.get()).to_string()),
            ]);
        }
    }
    block.table(&table);
}

/// The share of each error budget that the rollout and the expected failures use.
pub fn slo_impact(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().slo().is_empty() {
        block.text("No objectives, so there is no error budget to spend during the rollout.");
        return block;
    }
    for slo in w.slos() {
        let caption = format!("{}:", code(&slo.at.to_string()));
        figures::table(&mut block, &caption, &figures::for_entity(s.figures, &slo.at, &["D01", "D02", "D03", "D50"]));
    }
    for d in w.datasets() {
        let caption = format!("Failovers of {}:", code(&d.at.to_string()));
        figures::table(&mut block, &caption, &figures::for_entity(s.figures, &d.at, &["D03"]));
    }
    for p in w.phases() {
        let caption = format!("Canary analysis of {}:", code(&p.at.to_string()));
        figures::table(&mut block, &caption, &figures::for_entity(s.figures, &p.at, &["D50"]));
    }
    super::impact::steps(s, &mut block);
    if block.is_empty() {
        block.text("The brief does not state enough to calculate the impact.");
    }
    block
}
