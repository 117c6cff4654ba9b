//! Section 3: partition handling, split-brain prevention, degraded modes and the risk register.

use super::Source;
use super::appendix::MOST;
use crate::collect::CollectVec;
use crate::documents::export::block::{Block, Table};
use crate::documents::export::cell::{entity, field, known, stated};
use crate::documents::export::escape::{code, markdown};
use crate::documents::export::rest::Place;
use crate::evaluation::rules::{Finding, Topic};
use crate::model::brief::{CapStance, PromoteRule, UnderPartition};
use crate::model::system::facts::ReplicationView;
use crate::order::Order;

/// The behaviour of each dataset's operations during a network partition.
pub fn partition_handling(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    if w.stated().dataset().is_empty() {
        block.text("**not stated**: no datasets.");
    }
    let mut table = Table::new(&[
        "Dataset",
        "Stance",
        "Rejected",
        "Stale reads",
        "Queued writes",
        "Accepted on both sides",
        "Not stated",
    ]);
    for d in w.datasets() {
        let named = |wanted: Option<UnderPartition>| {
            let list: Vec<String> = d
                .operations()
                .filter(|o| match wanted {
                    Some(u) => *o.stated().under_partition() == Some(u),
                    None => o.stated().under_partition().is_none(),
                })
                .map(|o| code(o.id))
                .collect_vec();
            list.join(", ")
        };
        table.row(vec![
            code(d.id),
            known(s, &d.cap_on_partition()),
            named(Some(UnderPartition::Fail)),
            named(Some(UnderPartition::StaleRead)),
            named(Some(UnderPartition::QueueWrite)),
            named(Some(UnderPartition::AcceptDiverge)),
            named(None),
        ]);
    }
    block.table(&table);
    let merging: Vec<String> = w
        .datasets()
        .filter(|d| d.cap_stance() == Some(CapStance::Ap))
        .map(|d| {
            format!(
                "{}: both sides keep accepting writes. Conflict resolution: {}. Reconciliation: {}.",
                entity(&d.at),
                known(s, &d.conflict_policy()),
                known(s, &d.reconcile())
            )
        })
        .collect_vec();
    block.list(&merging);
    let figures = s.figures.iter().filter(|f| f.id == "D54" && f.any_stated()).collect_vec();
    crate::documents::export::figures::table(&mut block, "Cost of a partition:", &figures);
    open(
        s,
        &mut block,
        &[Topic::BothClaimed, Topic::Conflicts, Topic::TradeOff, Topic::LostPlace, Topic::QuorumOverlap],
    );
    block
}

/// The protection against two active leaders or lock holders.
pub fn split_brain(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let mut table = Table::new(&["Dataset", "Promotion rule", "Old leader", "Quorum overlap", "Replica rejoin"]);
    for d in w.datasets() {
        let r = d.replication();
        let Some(scheme) = r.scheme().value.filter(|s| s.has_leader()) else { continue };
        let arithmetic = match (r.n().value, r.w().value, r.election_quorum().value) {
            (Some(n), Some(q), Some(e)) if scheme.is_consensus() => {
                let assumed = r.n().origin.assumed() || r.election_quorum().origin.assumed();
                let holds = q + e > n && 2 * e > n;
                format!(
                    "{}commit {q} + election {e} {} {n}, 2 x {e} {} {n}{}",
                    if assumed { "~" } else { "" },
                    if q + e > n { ">" } else { "&lt;=" },
                    if 2 * e > n { ">" } else { "&lt;=" },
                    if holds { "" } else { ": two leaders are possible" }
                )
            }
            _ => String::new(),
        };
        let promoted = known(s, &r.failover_promote_rule());
        let fenced = fenced(s, &r);
        table.row(vec![
            code(d.id),
            promoted,
            fenced,
            arithmetic,
            if scheme.is_consensus() { known(s, &r.rejoin()) } else { String::new() },
        ]);
    }
    if table.rows.is_empty() {
        block.text("No dataset can have two leaders.");
    }
    block.table(&table);
    let locks: Vec<String> = w
        .locks()
        .map(|l| {
            format!(
                "{}: fencing token: {}; the holder stops {} before its lease ends",
                entity(&l.at),
                known(s, &l.fencing_token()),
                known(s, &l.client_margin())
            )
        })
        .collect_vec();
    block.list(&locks);
    open(
        s,
        &mut block,
        &[
            Topic::Elections,
            Topic::Fencing,
            Topic::LostInFailover,
            Topic::StaleLeader,
            Topic::TwoHolders,
            Topic::LeaseMargin,
        ],
    );
    block
}

/// Whether the old leader is fenced after a failover.
fn fenced(s: &Source<'_>, r: &ReplicationView<'_>) -> String {
    let fact = r.failover_fence_old();
    let Some(yes) = fact.value else { return known(s, &fact) };
    let word = if yes { "fenced" } else { "not fenced" };
    let word = if fact.origin.assumed() { format!("~{word} (default)") } else { word.to_owned() };
    let deposed = !yes && r.failover_promote_rule().value == Some(PromoteRule::MajorityElection);
    if deposed { format!("replaced by election, {word}") } else { word }
}

/// The degraded modes of datasets and the fallbacks of calls.
pub fn degraded_modes(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let data: Vec<String> =
        w.datasets().map(|d| format!("{}: {}", entity(&d.at), known(s, &d.degraded_mode()))).collect_vec();
    block.list(&data);
    let mut table = Table::new(&["Call", "Fallback", "Dependency", "Critical"]);
    for c in w.calls() {
        table.row(vec![
            code(c.id),
            known(s, &c.fallback()),
            known(s, &c.client_avail_dependency()),
            known(s, &c.critical()),
        ]);
    }
    block.table(&table);
    if data.is_empty() && table.rows.is_empty() {
        block.text("**not stated**: no datasets or calls with a degraded mode.");
    }
    block
}

/// The registered risks, ordered by likelihood times impact.
pub fn register(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    let w = s.system;
    let mut rows = w.stated().risk().iter().collect_vec();
    rows.order_by_key(|(_, r)| std::cmp::Reverse(r.likelihood.unwrap_or(3) * r.impact.unwrap_or(3)));
    let mut table = Table::new(&[
        "Risk",
        "Kind",
        "Description",
        "Likelihood x impact",
        "Mitigation",
        "Detection",
        "Owner",
        "Residual risk",
    ]);
    for (id, _) in rows {
        let cell = |f: &str| field(s, &format!("risk.{id}.{f}"));
        let of_five = |f: &str| {
            let cell = stated(s, &format!("risk.{id}.{f}"));
            if cell.is_empty() { "~3".to_owned() } else { cell }
        };
        let weight = format!("{} x {}", of_five("likelihood"), of_five("impact"));
        table.row(vec![
            code(id),
            stated(s, &format!("risk.{id}.kind")),
            cell("text"),
            weight,
            cell("mitigation"),
            cell("detection"),
            cell("owner"),
            cell("residual"),
        ]);
    }
    if table.rows.is_empty() {
        block.text("No risks listed. Open findings are in appendix B.");
    }
    block.table(&table);
    block.rest([Place::each("risk")]);
    block
}

/// Adds the open findings of these rules.
fn open(s: &Source<'_>, block: &mut Block, topics: &[Topic]) {
    let of: Vec<&Finding> = s.report.open.iter().filter(|f| topics.contains(&f.rule.topic)).collect_vec();
    let mut list: Vec<String> = of.iter().take(MOST).map(|f| line(f)).collect_vec();
    if of.len() > MOST {
        list.push(format!("{} more: run {}", of.len() - MOST, code("check")));
    }
    if !list.is_empty() {
        block.text("Open:");
        block.list(&list);
    }
}

fn line(f: &Finding) -> String {
    format!("**{}** {} ({})", f.severity.word(), markdown(&f.text), code(&f.key()))
}
