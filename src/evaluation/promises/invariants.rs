//! Promises about the invariants of datasets. A declared guard can show a gap, but only a flow keeps a sentence.

use super::consistency::{forgetful, transactions_of};
use super::judge::{Evidence, Judge, Subject};
use super::stores;
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::isolation::strength;
use crate::evaluation::rules::{FindingSummary, PromiseKind, forks};
use crate::model::brief::catalogue::Ability;

pub(super) fn invariants(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let all = d.stated().invariants().elements().enumerate().filter(|(_, i)| i.kind != Some(InvariantKind::None));
        for (n, invariant) in all {
            let named = |o: &OperationView<'_>| {
                invariant.operations.as_ref().map_or(o.writes(), |names| names.iter().any(|name| name.id == *o.id))
            };
            let writes: Vec<OperationView<'_>> = d.operations().filter(named).collect_vec();
            let transactions = writes.iter().flat_map(transactions_of).collect_vec();
            let searched = judge.searched(&d.at, |c| {
                c.claim.property == Property::NonNegative && invariant.kind == Some(InvariantKind::NonNegative)
            });
            let evidence = searched.into_iter().fold(guarded(&d, invariant, &writes, &transactions), Evidence::and);
            let evidence = match evidence {
                Evidence::Shown(guard, inputs) if inputs.is_proven() => {
                    Evidence::NoMethod(phrase!("as declared, {guard}; write its steps as a flow to check it"))
                }
                other => other,
            };
            let text = phrase!(
                "{}{}",
                crate::text::Detail(format!("{}: ", d.id)),
                crate::text::Authored(invariant.text.as_deref().unwrap_or("its invariant holds").trim_end_matches('.'))
            );
            let concerns = |finding: &FindingSummary| {
                finding.at.contains(&d.at)
                    || writes
                        .iter()
                        .map(|o| o.at)
                        .chain(transactions.iter().map(|x| x.at))
                        .any(|at| finding.at.contains(&at))
            };
            judge.add(Subject { kind: PromiseKind::Invariant, slug: "invariant", at: d.at, text }, evidence, &concerns);
            if let Some(promise) = judge.promises.last_mut() {
                promise.id += &format!(".invariants[{n}]");
            }
        }
    }
}

/// A guard holds where one place decides, and where that place does not forget.
fn guarded(
    d: &DatasetView<'_>,
    invariant: &Invariant,
    writes: &[OperationView<'_>],
    transactions: &[TransactionView<'_>],
) -> Evidence {
    let (mut t, guard) = (Provenance::new(), invariant.guard.unwrap_or(InvariantGuard::None));
    if guard == InvariantGuard::Escrow {
        // A promoted replica that lacks a withdrawal spends that share again.
        let led = Some(d).filter(|d| !d.replication().scheme().value.is_some_and(Scheme::is_multi_writer));
        return Evidence::Shown(phrase!("each site spends only its share (escrow)"), t).over(led, forgetful);
    }
    let schemes = writes.iter().map(OperationView::scheme).chain(writes.is_empty().then(|| d.replication().scheme()));
    for scheme in schemes.filter_map(|scheme| t.require(scheme)).collect_vec() {
        let splits = if scheme == Scheme::LeaderlessQuorum {
            Some("no leader decides between writes")
        } else {
            forks(scheme, d, &mut t)
        };
        if let Some(why) = splits.filter(|_| t.is_proven()) {
            return Evidence::NoMethod(phrase!("it holds only while no write is lost: {why}"));
        }
    }
    let needed = match guard {
        InvariantGuard::UniqueIndex if invariant.scope != Some(InvariantScope::Key) => Ability::UniqueColumns,
        InvariantGuard::Transaction | InvariantGuard::None => Ability::Transactions,
        _ => Ability::ConditionalWrites,
    };
    let by_consensus = |o: &OperationView<'_>| o.scheme().value != d.replication().scheme().value;
    if let Some(gap) = stores::lacking(d, needed)
        .filter(|_| invariant.guard.is_some())
        .or_else(|| forgetful(d).filter(|_| !writes.iter().any(by_consensus)))
    {
        return gap;
    }
    let is_wide = matches!(invariant.scope, Some(InvariantScope::CrossShard | InvariantScope::Global));
    let is_sharded = d.partitioning().shards().value > Some(1);
    match guard {
        InvariantGuard::UniqueIndex if invariant.kind.is_some_and(|kind| kind != InvariantKind::Uniqueness) => {
            Evidence::Gap(phrase!("a unique index enforces only uniqueness"))
        }
        InvariantGuard::Cas | InvariantGuard::SingleKey
            if is_wide || guard == InvariantGuard::Cas && invariant.scope == Some(InvariantScope::Shard) =>
        {
            Evidence::NoMethod(phrase!("its guard covers only one key"))
        }
        InvariantGuard::UniqueIndex
            if is_wide
                && is_sharded
                && d.partitioning().secondary_index().value != Some(PartitioningSecondaryIndex::GlobalSync) =>
        {
            Evidence::needs(d.at.field("partitioning.secondary_index"))
        }
        InvariantGuard::Cas | InvariantGuard::SingleKey | InvariantGuard::UniqueIndex => {
            let is = |o: &OperationView<'_>, kind| *o.stated().kind() == Some(kind);
            let compares = guard == InvariantGuard::Cas && writes.iter().any(|o| is(o, OperationKind::Cas));
            let blind = writes.iter().filter(|o| compares && is(o, OperationKind::Write));
            Evidence::Shown(phrase!("one place enforces it: {}", guard.in_prose()), t)
                .over(blind, |o| Some(Evidence::Gap(phrase!("{}.{} writes without comparing", d.id, o.id))))
        }
        _ if transactions.is_empty() && invariant.guard == Some(InvariantGuard::None) => {
            Evidence::Gap(phrase!("nothing guards it"))
        }
        _ if transactions.is_empty() => Evidence::needs(d.at.field(if guard == InvariantGuard::None {
            "invariants.guard"
        } else {
            "invariants.operations"
        })),
        _ => {
            let one = |x: &TransactionView<'_>| {
                let mut t = t.clone();
                // A row that does not exist yet cannot be locked.
                let has_phantoms = invariant.kind == Some(InvariantKind::Uniqueness)
                    || x.carried().iter().any(|o| *o.stated().kind() == Some(OperationKind::Scan));
                if *x.stated().locking_reads() == Some(true) && !has_phantoms {
                    return Evidence::Shown(phrase!("{} locks the rows that it reads", x.id), t);
                }
                // Snapshot isolation aborts the second writer of a key, which is enough for an invariant on one key.
                let least = if invariant.scope == Some(InvariantScope::Key) {
                    Isolation::Snapshot
                } else {
                    Isolation::Serializable
                };
                match t.take(x.isolation()) {
                    Some(level) if strength(level) >= strength(least) => {
                        Evidence::Shown(phrase!("{} runs at {}", x.id, level.in_prose()), t)
                    }
                    _ if !t.is_proven() => Evidence::pending(t),
                    _ => Evidence::NoMethod(phrase!(
                        "it depends on the statements of {}, which is not serializable",
                        x.id
                    )),
                }
            };
            let outside = |o: &OperationView<'_>| {
                (o.writes() && transactions_of(o).is_empty())
                    .then(|| Evidence::Gap(phrase!("{}.{} is in no transaction", d.id, o.id)))
            };
            transactions.iter().map(one).fold(Evidence::pending(t.clone()), Evidence::and).over(writes, outside)
        }
    }
}
