//! Section 2: the tables of stores, quorums, calls, transactions and locks.

use super::missing::Missing;
use super::{Page, line, paragraphs, table};
use crate::collect::CollectVec;
use crate::documents::export::block::Table;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::risks::{Risk, is_unsafe_repeat};
use crate::evaluation::assessment::tables::calls::{self, CallRow, Repeat};
use crate::evaluation::assessment::tables::quorums::{Comparison, comparisons};
use crate::evaluation::assessment::tables::stores::{self, Store};
use crate::evaluation::assessment::tables::{coordination, request_times};
use crate::evaluation::rules::Topic;
use crate::model::brief::catalogue::stack::Aspect;
use crate::model::system::FieldRef;
use crate::model::system::stack::{Presumed, by_component};
use crate::order::Order;
use crate::text::phrase;

const STORES: usize = 12;
const CALLS: usize = 16;
const WORKLOADS: usize = 3;
const QUORUMS: usize = 2;

/// The first rows of a long table, in their order. Those with a risk are kept before others.
pub(super) fn worst<T>(p: &Page<'_>, rows: Vec<T>, most: usize, at: impl Fn(&T) -> FieldRef) -> (Vec<T>, usize) {
    // A single row takes no more room than its count.
    let omitted = if rows.len() > most + 1 && !p.is_unabridged { rows.len() - most } else { 0 };
    let mut rows: Vec<(usize, T)> = rows.into_iter().enumerate().collect_vec();
    if omitted > 0 {
        let risks = p.design.risks();
        rows.order_by_cached_key(|(_, row)| {
            risks.iter().position(|risk| risk.concerns(&at(row), |_| true)).unwrap_or(usize::MAX)
        });
        rows.truncate(most);
        rows.order_by_key(|(place, _)| *place);
    }
    (rows.into_iter().map(|(_, row)| row).collect_vec(), omitted)
}

/// The stores that are `wanted`, and their quorums beside the alternatives.
pub(in crate::documents::export) fn stores(p: &Page<'_>, wanted: impl Fn(&Store) -> bool) -> String {
    let is_known = |store: &Store| {
        store.is_described
            || !store.backup.is_empty()
            || p.system().written().flow.is_empty()
            || !p.system().stated().workload().is_empty()
            || p.places("replication")
    };
    let mut all = stores::stores(p.system());
    all.retain(|store| is_known(store) && wanted(store));
    if p.system().written().ranks_risks() && !p.is_unabridged && !p.places("replication") {
        let has_risk = |store: &Store| p.design.risks().iter().any(|risk| risk.concerns(&store.at, |_| true));
        all.retain(|store| !store.is_routine || has_risk(store));
    }
    let (shown, omitted) = worst(p, all, STORES, |store| store.at);
    let mut rows = Vec::new();
    let mut missing = Missing::new("store");
    for store in &shown {
        let name = code(store.at.name());
        missing.row();
        let [runs_as, waits] =
            [&store.runs_as, &store.write_waits_for].map(|own| missing.cell(p, "the replication", &name, own));
        let value = if store.is_described { "the failover" } else { "the replication" };
        let loss = missing.cell(p, value, &name, &store.machine_loss);
        rows.push([name, runs_as, waits, loss, p.cell(&store.backup)]);
    }
    rows.retain(|row| row[1..].iter().any(|cell| !cell.is_empty()));
    let list = table(["Store", "Runs as", "A write waits for", "If a machine fails", "Backup"], rows);
    let compared = comparisons(p.system()).into_iter().filter(|own| shown.iter().any(|store| store.at == own.at));
    let quorums = compared.take(QUORUMS).map(|own| quorums(p, &own, shown.len() > 1));
    paragraphs(
        [list, line([missing.line(), p.more(omitted, "store", "replication-and-quorums")])].into_iter().chain(quorums),
    )
}

fn quorums(p: &Page<'_>, own: &Comparison, is_named: bool) -> String {
    let cells = |row: &Vec<String>| row.iter().map(|text| p.cell(text)).collect_vec();
    let mut table =
        Table { caption: String::new(), head: cells(&own.head), rows: own.rows.iter().map(cells).collect_vec() };
    let origin = if own.is_default { "default" } else { "chosen" };
    table.rows[0][0] = format!("**{} ({origin})**", table.rows[0][0]);
    let caption = if is_named { format!("The quorums of {}:", code(own.at.name())) } else { String::new() };
    paragraphs([caption, table.compact()])
}

/// The calls that are `wanted`.
pub(in crate::documents::export) fn calls(p: &Page<'_>, wanted: impl Fn(&CallRow) -> bool) -> String {
    let all = calls::calls(p.system()).iter().filter(|row| wanted(row)).cloned().collect_vec();
    let (shown, omitted) = worst(p, if p.is_unabridged { all } else { calls::joined(all) }, CALLS, |row| row.at);
    let mut rows = Vec::new();
    let mut missing = Missing::new("call");
    for row in &shown {
        let remark = if row.remark.is_empty() { String::new() } else { format!(" ({})", row.remark) };
        let is_twin = |other: &CallRow| (other.from, other.to) == (row.from, row.to) && other.at != row.at;
        let ends = format!("{} → {}", code(row.from.name()), code(row.to.name()));
        let (name, title) = if shown.iter().any(is_twin) {
            let name =
                code(row.at.name()) + &if row.alike > 0 { format!(" and {} more", row.alike) } else { String::new() };
            (name.clone(), format!("{ends}, {name}{remark}"))
        } else {
            (ends.clone(), ends + &remark)
        };
        let waits =
            |risk: &Risk| risk.concerns(&row.at, |f| matches!(f.rule.topic, Topic::LongWait | Topic::Deadlines));
        let multiplies = |risk: &Risk| risk.concerns(&row.at, |finding| row.is_amplified_in(finding, p.system()));
        let repeats = |risk: &Risk| risk.concerns(&row.at, is_unsafe_repeat);
        let repeat = if p.risks_named(repeats).is_some() { Repeat::Unsafe } else { row.repeat };
        missing.row();
        let timeout = p.marked(missing.cell(p, "the timeout", &name, &row.timeout), waits);
        let attempts = missing.cell(p, "the attempts", &name, &row.attempts);
        // Whether a repeat is safe matters once something is known to repeat it.
        let is_repeated = row.repeats_writes || row.attempts.known().is_some();
        let repeat = if repeat == Repeat::NotStated && !is_repeated { Repeat::Irrelevant } else { repeat };
        let repeat = p.marked(missing.cell(p, "the idempotency", &name, &repeat.cell()), repeats);
        let amplification = p.marked(p.cell(row.shown_amplification(p.system())), multiplies);
        rows.push([title, p.cell(&row.peak), timeout, attempts, amplification, repeat]);
    }
    // Beside the checks of the author, the load of a call is no reason for a row.
    let first = if p.system().written().check.is_empty() { 1 } else { 2 };
    rows.retain(|row| p.is_unabridged || row[first..].iter().any(|cell| !cell.is_empty()));
    let list = table(["Call", "Peak", "Timeout", "Attempts", "Retry amplification", "Safe to repeat"], rows);
    let more = p.more(omitted, "call", "timeouts-and-retries");
    paragraphs([list, line([missing.line(), more]), defaults(p, &shown)])
}

/// The defaults of the stack for the cells that are empty.
fn defaults(p: &Page<'_>, calls: &[CallRow]) -> String {
    let mut all = Vec::new();
    for row in calls {
        let is_in_table = |own: &&Presumed| {
            own.at.field("") == row.at && matches!(own.aspect, Some(Aspect::Timeout | Aspect::Attempts))
        };
        for (used, values) in by_component(&p.system().presumed().iter().filter(is_in_table).collect_vec()) {
            all.push(p.text(phrase!("{}, {values} ({})", row.at.named(), used.title())));
        }
    }
    if all.is_empty() { String::new() } else { format!("Defaults to confirm: {}.", all.join("; ")) }
}

pub(in crate::documents::export) fn request_times(p: &Page<'_>) -> String {
    paragraphs(request_times::request_times(p.system()).into_iter().take(WORKLOADS).map(|text| p.sentence(text)))
}

/// As a block of its own, also the calls that may be repeated.
pub(in crate::documents::export) fn transactions(p: &Page<'_>) -> String {
    let step = |step: &coordination::Step| {
        let undo = step.compensation.as_deref().map(|how| format!(" (undone by: {})", markdown(how)));
        let pivot = if step.is_pivot { " (no way back after it)" } else { "" };
        format!("{}{pivot}{}", code(&step.name), undo.unwrap_or_default())
    };
    let mut rows = Vec::new();
    let mut missing = Missing::new("transaction");
    for own in coordination::transactions(p.system()) {
        let name = code(own.at.name());
        let is_behind = |risk: &Risk| risk.concerns(&own.at, |_| true);
        if own.is_plain && p.risks_named(is_behind).is_none() && !p.is_unabridged && !p.places("idempotency") {
            continue;
        }
        missing.row();
        let protocol = p.marked(missing.cell(p, "the protocol", &name, &own.protocol), is_behind);
        rows.push([name, p.cell(&own.participants), protocol, own.steps.iter().map(step).collect_vec().join(", ")]);
    }
    let repeated =
        if p.places("idempotency") { calls(p, |row| row.repeat != Repeat::Irrelevant) } else { String::new() };
    paragraphs([repeated, table(["Transaction", "Across", "Protocol", "Steps"], rows), missing.line()])
}

pub(in crate::documents::export) fn locks(p: &Page<'_>) -> String {
    let mut rows = Vec::new();
    let mut missing = Missing::new("lock");
    for own in coordination::locks(p.system(), p.design.figures) {
        let name = code(own.at.name());
        missing.row();
        if !own.has_ttl {
            missing.add("the TTL", &name);
        }
        let fencing = missing.cell(p, "the fencing", &name, &own.fencing);
        let fencing = p.marked(fencing, |risk| risk.concerns(&own.at, |_| true));
        rows.push([name, p.cell(&own.protects), p.cell(&own.store), p.cell(&own.lease), fencing]);
    }
    paragraphs([table(["Lock", "Protects", "Granted by", "Lease", "Fencing"], rows), missing.line()])
}

/// The stores in one line each.
pub(in crate::documents::export) fn decisions(p: &Page<'_>) -> String {
    let described = stores::stores(p.system()).into_iter().filter(|store| store.is_described).take(STORES);
    let item = |store: Store| {
        let waits = store.write_waits_for.known().map(|what| crate::text::phrase!("a write waits for {what}"));
        line([
            format!("- {}: {}.", code(store.at.name()), p.text(&store.runs_as)),
            p.sentence(waits.unwrap_or_default()),
        ])
    };
    described.map(item).collect_vec().join("\n")
}
