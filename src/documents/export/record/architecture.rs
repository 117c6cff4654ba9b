//! Section 1: summary, goals, CAP stance, consistency model and failure assumptions.

use super::Source;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::prose::lower_first;
use crate::documents::export::block::{Block, Table};
use crate::documents::export::cell::{field, known, stated};
use crate::documents::export::escape::{code, markdown};
use crate::documents::export::rest::Place;
use crate::evaluation::questions::record::{Act, Literal};
use crate::evaluation::rules::Severity;
use crate::evaluation::rules::required::state;
use crate::model::brief::record::in_prose;
use crate::released::questions::QUESTIONS;
use crate::text::count;

/// The summary table, below a banner that counts the missing answers and errors of a draft.
pub fn summary(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let awaited = s.report.open.iter().flat_map(crate::evaluation::rules::Finding::waits_for).collect();
    let required = crate::evaluation::rules::required::required_for(w, &awaited);
    let is_incomplete = required.iter().any(|r| !r.met);
    let blocking = s
        .report
        .open
        .iter()
        .filter(|f| f.severity == Severity::Error && f.rule.id != crate::evaluation::rules::UNSTATED);
    let (missing, errors): (Vec<_>, Vec<_>) = blocking.partition(|f| f.rule.reports_missing());
    let state = state(w, missing.len() + errors.len());
    if state == "draft" {
        let mut parts = Vec::new();
        if is_incomplete || !missing.is_empty() {
            parts.push("required answers missing".to_owned());
        }
        if !errors.is_empty() {
            parts.push(count(errors.len(), "open error"));
        }
        block.text(format!("> **Draft:** {}.", parts.join(", ")));
    }
    let mut table = Table::new(&["", ""]);
    // A stated title is already in the heading.
    let title = field(s, "brief.title");
    table.pair("Title", if w.written().has("brief.title") { String::new() } else { title });
    table.pair("Owner", field(s, "brief.owner"));
    table.pair("Reviewers", field(s, "brief.reviewers"));
    table.pair("Reason", why_now(s));
    table.pair("Criticality", known(s, &w.head().criticality()));
    table.pair("Reversibility", known(s, &w.head().reversibility()));
    table.pair("Revision", stated(s, "brief.revision"));
    table.pair("State", state.to_owned());
    let approved = [stated(s, "brief.approval.by"), stated(s, "brief.approval.on")];
    table.pair("Approved", approved.into_iter().filter(|t| !t.is_empty()).collect_vec().join(", "));
    block.table(&table);
    if let Some(incident) = w.stated().brief().as_ref().and_then(|b| b.incident.as_ref()) {
        let reference =
            incident.r#ref.as_ref().map_or_else(|| "an incident".to_owned(), |r| format!("incident {}", markdown(r)));
        let symptoms: Vec<String> = incident.symptoms.elements().map(|s| s.in_prose()).collect_vec();
        let what = if symptoms.is_empty() { String::new() } else { format!(": {}", symptoms.join(", ")) };
        block.text(format!("This brief responds to {reference}{what}."));
    }
    block.rest([Place::one("brief")]);
    block
}

/// Every promise with its state and its evidence.
pub(super) fn promises(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    block.text(s.promises().tally().sentence());
    block.table(&crate::documents::export::promises::table(
        s.promises().all().iter(),
        crate::evaluation::promises::Promise::reason,
    ));
    block
}

/// The reason for the brief, in the wording of the two answers that set its trigger.
fn why_now(s: &Source<'_>) -> String {
    let trigger = s.system.head().trigger();
    let in_words = || {
        let word = trigger.value.filter(|_| trigger.stated())?.word();
        let asked = QUESTIONS.iter().find(|q| q.slug == "trigger")?;
        let choice = asked
            .options
            .iter()
            .find(|o| o.writes.iter().any(|w| matches!(w.act, Act::Set(Literal::Text(t)) if t == word)))?;
        let set = asked.sets.iter().find(|set| choice.sets.contains(&set.name))?;
        Some(markdown(&format!("{}: {}", set.after.first()?, lower_first(choice.label))))
    };
    let cell = known(s, &trigger);
    in_words().unwrap_or(cell)
}

/// Goals and non-goals.
pub fn goals(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().goal().is_empty() {
        block.text(if w.slos().next().is_some() {
            "The objectives below are the goals."
        } else {
            "**not stated** (Q03): without goals, the effect of the design cannot be measured."
        });
    }
    let mut table = Table::new(&["Goal", "Measure", "Target", "Priority"]);
    for id in w.stated().goal().keys() {
        let cell = |f: &str| field(s, &format!("goal.{id}.{f}"));
        table.row(vec![cell("text"), cell("measure"), cell("target"), cell("priority")]);
    }
    block.table(&table);
    block.rest([Place::each("goal")]);
    if let Some(non_goals) = w.stated().brief().as_ref().and_then(|b| b.non_goals.as_ref()).filter(|g| !g.is_empty()) {
        s.mark_printed("brief.non_goals");
        block.text("Non-goals:");
        block.list(&non_goals.iter().map(|g| markdown(g)).collect_vec());
    }
    block
}

/// The CAP and PACELC choices of each dataset, with its RPO and RTO.
pub fn cap_stance(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().dataset().is_empty() {
        block.text("**not stated** (Q18): no datasets, so behaviour during partitions is undefined.");
        return block;
    }
    let mut table = Table::new(&[
        "Dataset",
        "Class",
        "During a partition (CAP)",
        "Otherwise (PACELC)",
        "Degraded mode",
        "Maximum data loss (RPO)",
        "Recovery time (RTO)",
    ]);
    for d in w.datasets() {
        table.row(vec![
            code(d.id),
            known(s, &d.class()),
            known(s, &d.cap_on_partition()),
            known(s, &d.pacelc_else()),
            known(s, &d.degraded_mode()),
            known(s, &d.rpo()),
            known(s, &d.rto()),
        ]);
    }
    block.table(&table);
    block
}

/// The guarantees of each operation, the invariants and conflict resolution.
pub fn consistency_model(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let mut table = Table::new(&[
        "Operation",
        "Kind",
        "Consistency",
        "During a partition",
        "Read path",
        "Idempotent",
        "User-facing",
        "Share",
    ]);
    for d in w.datasets() {
        for o in d.operations() {
            let cell = |f: &str| stated(s, &format!("{}.{f}", o.at));
            table.row(vec![
                code(&format!("{}.{}", d.id, o.id)),
                known(s, &o.kind()),
                known(s, &o.consistency()),
                known(s, &o.under_partition()),
                if o.reads() || o.stated().kind().is_none() { known(s, &o.read_path()) } else { String::new() },
                if o.writes() { known(s, &o.idempotent()) } else { cell("idempotent") },
                cell("hot_path"),
                cell("share"),
            ]);
        }
    }
    if table.rows.is_empty() {
        block.text("**not stated** (Q17): no operations, so no consistency guarantees can be listed.");
    }
    block.table(&table);
    block.rest(w.datasets().map(|d| Place::within(format!("{}.operation", d.at), d.id)));
    let mut rules = Table::new(&["Dataset", "Invariant", "Type", "Scope", "Operations at risk", "Enforced by"])
        .caption("Invariants:");
    for d in w.datasets() {
        s.mark_rows_printed(&d.at.field("invariants").to_string(), d.stated().invariants().as_ref());
        for invariant in d.stated().invariants().elements() {
            rules.row(vec![
                code(d.id),
                invariant.text.as_deref().map_or_else(|| "**not stated**".to_owned(), markdown),
                invariant.kind.map_or_else(String::new, |v| in_prose(v.word())),
                invariant.scope.map_or_else(|| "**not stated**".to_owned(), |v| in_prose(v.word())),
                invariant.operations.elements().map(|o| code(o)).collect_vec().join(", "),
                invariant.guard.map_or_else(|| "~none (default)".to_owned(), |v| in_prose(v.word())),
            ]);
        }
    }
    block.table(&rules);
    let mut conflicts =
        Table::new(&["Dataset", "Concurrent writers", "Conflict resolution", "Version source", "Reconciliation"])
            .caption("Concurrent writes:");
    for d in w.datasets().filter(|d| {
        d.replication().scheme().value.is_some_and(crate::model::brief::Scheme::is_multi_writer)
            || d.stated().concurrent_writers().is_some()
    }) {
        conflicts.row(vec![
            code(d.id),
            known(s, &d.concurrent_writers()),
            known(s, &d.conflict_policy()),
            known(s, &d.replication().version_source()),
            known(s, &d.reconcile()),
        ]);
    }
    block.table(&conflicts);
    block
}

/// The failure modes with their expected behaviour, tests and metrics, and the clock assumptions.
pub fn failure_assumptions(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().failure().is_empty() {
        block.text("**not stated** (Q13): no failure modes, so the design tolerates none explicitly.");
    }
    let mut table = Table::new(&[
        "Failure",
        "Mode",
        "Scope",
        "Expected behaviour",
        "Rate",
        "Max concurrent",
        "Correlated with",
        "Duration",
        "Detection time",
        "Repair time",
        "Tested by",
        "Detected by",
    ]);
    for f in w.failures() {
        let cell = |name: &str| stated(s, &format!("{}.{name}", f.at));
        let tests: Vec<String> =
            w.experiments()
                .filter(|e| {
                    e.stated().failure().as_ref().is_some_and(|t| {
                        crate::evaluation::rules::required::tests_of(t).iter().any(|t| t == f.id.as_ref())
                    })
                })
                .map(|e| code(e.id))
                .collect_vec();
        let metrics: Vec<String> = w
            .metrics()
            .filter(|m| m.stated().detects().elements().any(|d| d.id == *f.id))
            .map(|m| code(m.id))
            .collect_vec();
        let or_nothing = |list: Vec<String>| if list.is_empty() { "nothing".to_owned() } else { list.join(", ") };
        table.row(vec![
            code(f.id),
            known(s, &f.mode()),
            cell("scope"),
            known(s, &f.stance()),
            known(s, &f.rate()),
            known(s, &f.concurrent_max()),
            cell("correlated_with"),
            cell("duration"),
            cell("detect"),
            cell("repair"),
            or_nothing(tests),
            or_nothing(metrics),
        ]);
    }
    block.table(&table);
    block.rest([Place::each("failure")]);
    let c = w.clock();
    let mut clock = Table::new(&["Clocks and pauses", ""]);
    clock.row(vec!["Time synchronisation".into(), known(s, &c.sync())]);
    clock.row(vec!["Maximum clock skew".into(), known(s, &c.skew_bound())]);
    clock.pair("Mean clock skew", stated(s, "clock.skew_mean"));
    clock.pair("Node shuts itself down at", self_stop(s));
    clock.row(vec!["Maximum clock drift".into(), known(s, &c.drift())]);
    clock.row(vec!["Longest process pause".into(), known(s, &c.max_pause())]);
    clock.row(vec!["Longest message delay".into(), known(s, &c.max_msg_delay())]);
    block.table(&clock);
    block.rest([Place::one("clock")]);
    block
}

/// The share of the bound at which a node stops itself.
fn self_stop(s: &Source<'_>) -> String {
    let cell = stated(s, "clock.self_stop");
    if cell.ends_with('%') { format!("{cell} of the maximum skew") } else { cell }
}
