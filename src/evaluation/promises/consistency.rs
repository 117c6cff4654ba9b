//! Promises about what operations see: their consistency, bounds on staleness, and invariants.

use super::data::lag_within;
use super::judge::{Evidence, Judge, Subject, is_about};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::isolation::{asked, gives, strength};
use crate::evaluation::rules::{FindingSummary, PromiseKind, forks};

fn transactions_of<'a>(o: &OperationView<'a>) -> Vec<TransactionView<'a>> {
    o.system().transactions().filter(|x| x.carried().iter().any(|own| own.at == o.at)).collect()
}

/// Whether a finding is about a cache that may answer reads of a dataset.
fn is_about_cache(finding: &FindingSummary, d: &DatasetView<'_>, read: Option<&OperationView<'_>>) -> bool {
    let caches = finding.at.iter().filter(|at| at.kind == "cache").filter_map(|at| d.system().cache(&at.id?));
    let serves = |cache: CacheView<'_>| match (cache.stated().operations(), read) {
        (Some(names), Some(read)) => {
            names.iter().any(|name| d.system().operation(name).is_some_and(|o| o.at == read.at))
        }
        _ => {
            cache.stated().store().as_ref().is_none_or(|store| store.id == *d.id || d.system().dataset(store).is_none())
        }
    };
    read.is_none_or(OperationView::reads) && caches.into_iter().any(serves)
}

pub(super) fn operations(judge: &mut Judge<'_>) {
    for o in judge.system.datasets().flat_map(|d| d.operations()) {
        let Some(claim) = o.stated().consistency() else { continue };
        let transactions = transactions_of(&o);
        let searched = judge.searched(&o.at, |_| true);
        let (slug, text, evidence) = match claim {
            // Eventual consistency promises something only where replicas can disagree for good.
            Consistency::Level(Level::Eventual) => match searched {
                Some(searched) => ("converges", "converges".to_owned(), searched),
                None => continue,
            },
            Consistency::Bounded(bound) => {
                ("bounded-age", format!("is at most {bound} stale"), fresh(&o.dataset, Some(&o), bound.get()))
            }
            Consistency::Session(list) => {
                let beyond = list.iter().any(|g| matches!(g, Guarantee::Mw | Guarantee::Wfr));
                // The other guarantees constrain only reads.
                let text = if o.reads() || beyond { "provides" } else { "is ordered for" };
                ("session", format!("{text} {}", claim.in_prose()), ordered(&o, searched, beyond))
            }
            Consistency::Level(Level::Causal) => {
                ("session", "is causally consistent".to_owned(), ordered(&o, searched, true))
            }
            Consistency::Level(Level::Sequential) => {
                ("one-order", "is sequentially consistent".to_owned(), ordered(&o, None, true))
            }
            Consistency::Level(Level::Linearizable) => {
                ("one-order", "is linearizable".to_owned(), ordered(&o, searched, false))
            }
            Consistency::Level(level) => {
                let isolated = isolated(judge, &o, claim, &transactions);
                let slug = if matches!(level, Level::ReadCommitted | Level::ReadUncommitted | Level::Mav) {
                    "isolation"
                } else {
                    "one-order"
                };
                (
                    slug,
                    format!("has the isolation level {}", claim.in_prose()),
                    searched.into_iter().fold(isolated, Evidence::and),
                )
            }
        };
        let subject = Subject {
            kind: PromiseKind::Consistency,
            slug,
            at: o.at,
            text: format!("{}.{} {text}", o.dataset.id, o.id),
        };
        let concerns = |finding: &FindingSummary| {
            is_about(finding, &o.at)
                || transactions.iter().any(|x| is_about(finding, &x.at))
                || is_about_cache(finding, &o.dataset, Some(&o))
        };
        judge.add(subject, evidence, &concerns);
    }
}

/// The model check. A guarantee `beyond` the model also needs one leader that orders all reads and writes.
fn ordered(o: &OperationView<'_>, searched: Option<Evidence>, beyond: bool) -> Evidence {
    if o.scheme().value == Some(Scheme::ExternalManaged) {
        return managed(o);
    }
    let (mut t, unmodelled) = (Provenance::new(), "no model covers the order of writes across replicas");
    let is_led = t.require(o.scheme()).is_some_and(|scheme| {
        (scheme.has_leader() || scheme == Scheme::None) && forks(scheme, &o.dataset, &mut t).is_none()
    });
    let order = if is_led && (!o.reads() || !reads_replicas(&o.dataset, Some(o), &mut t)) {
        Evidence::Shown("one leader orders all reads and writes".to_owned(), t)
    } else {
        Evidence::NoMethod(unmodelled.to_owned())
    };
    match searched {
        Some(searched) if beyond => searched.and(order),
        Some(searched) => searched,
        None => order,
    }
}

/// A managed store has no model, but a read can ask it for the latest value.
fn managed(o: &OperationView<'_>) -> Evidence {
    let mut t = Provenance::new();
    let product = t.require(o.dataset.product());
    if !o.reads() {
        return Evidence::Shown("its provider orders the writes of each item".to_owned(), t);
    }
    if o.read_path().origin != Origin::Stated {
        if let Some(product) = product.filter(|product| product.reads_latest_by_default()) {
            return Evidence::Shown(format!("{} returns the latest write by default", product.in_prose()), t);
        }
        return Evidence::needs(o.at.field("replication.read_path"));
    }
    let how = match o.read_path().value {
        Some(ReadPath::FollowerSession) => "a replica answers after it has caught up with the session",
        _ => "it asks its provider for the latest value",
    };
    Evidence::Shown(how.to_owned(), t)
}

/// Whether a replica other than the leader may answer a read.
fn reads_replicas(d: &DatasetView<'_>, read: Option<&OperationView<'_>>, t: &mut Provenance) -> bool {
    let r = d.replication();
    match t.take(read.map_or_else(|| r.scheme(), OperationView::scheme)) {
        Some(Scheme::None) => false,
        Some(scheme) if scheme.is_multi_writer() => true,
        _ => matches!(
            t.take(read.map_or_else(|| r.read_path(), OperationView::read_path)),
            Some(ReadPath::Follower | ReadPath::FollowerSession | ReadPath::Nearest)
        ),
    }
}

fn isolated(
    judge: &Judge<'_>,
    o: &OperationView<'_>,
    claim: &Consistency,
    transactions: &[TransactionView<'_>],
) -> Evidence {
    let one = |x: &TransactionView<'_>| {
        let mut t = Provenance::new();
        let level = t.require(x.isolation()).filter(|level| asked(claim).is_some_and(|claim| gives(*level, claim)));
        let stated = match level {
            Some(level) => Evidence::Shown(format!("{} runs at {}", x.id, level.in_prose()), t),
            None => Evidence::needs(x.at.field("isolation")),
        };
        judge.searched(&x.at, |c| c.claim.property != Property::TornFree).into_iter().fold(stated, Evidence::and)
    };
    let is_single = matches!(
        o.stated().kind(),
        Some(OperationKind::Read | OperationKind::Write | OperationKind::Cas | OperationKind::Delete)
    );
    let is_current = !o.reads() || !reads_replicas(&o.dataset, Some(o), &mut Provenance::new());
    let is_weak = asked(claim).is_some_and(|claim| gives(Isolation::ReadCommitted, claim));
    let unlisted = || match o.dataset.stated().product().filter(|_| is_weak && o.dataset.reads_only_committed()) {
        Some(product) => Evidence::Shown(format!("{} has no weaker level", product.in_prose()), Provenance::new()),
        // An operation on one item cannot be interleaved with another.
        None if is_single && o.scheme().stated() && is_current => ordered(o, None, true),
        None => Evidence::needs(FieldRef::entity("transaction", o.id).field("isolation")),
    };
    transactions.iter().map(one).reduce(Evidence::and).unwrap_or_else(unlisted)
}

/// The age of what a read returns, against a bound.
fn fresh(d: &DatasetView<'_>, read: Option<&OperationView<'_>>, bound: f64) -> Evidence {
    let mut t = Provenance::new();
    if !reads_replicas(d, read, &mut t) {
        return Evidence::Shown("the leader answers the reads".to_owned(), t);
    }
    lag_within(d, bound, t)
}

pub(super) fn staleness(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let Some(Or::A(bound)) = *d.stated().staleness_bound() else { continue };
        let reads =
            d.operations().filter(|o| o.reads() && !matches!(o.stated().consistency(), Some(Consistency::Bounded(_))));
        let evidence = reads
            .map(|o| fresh(&d, Some(&o), bound.get()))
            .reduce(Evidence::and)
            .unwrap_or_else(|| fresh(&d, None, bound.get()));
        let subject = Subject {
            kind: PromiseKind::Staleness,
            slug: "bounded-age",
            at: d.at,
            text: format!("reads of {} are at most {bound} stale", d.id),
        };
        judge.add(subject, evidence, &|finding| is_about(finding, &d.at) || is_about_cache(finding, &d, None));
    }
}

pub(super) fn invariants(judge: &mut Judge<'_>) {
    for d in judge.system.datasets() {
        let all =
            d.stated().invariants().iter().flatten().enumerate().filter(|(_, i)| i.kind != Some(InvariantKind::None));
        for (n, invariant) in all {
            let named = |o: &OperationView<'_>| {
                invariant.operations.as_ref().map_or(o.writes(), |names| names.iter().any(|name| name.id == *o.id))
            };
            let writes: Vec<OperationView<'_>> = d.operations().filter(named).collect();
            let transactions: Vec<_> = writes.iter().flat_map(transactions_of).collect();
            let searched = judge.searched(&d.at, |c| {
                c.claim.property == Property::NonNegative && invariant.kind == Some(InvariantKind::NonNegative)
            });
            let evidence = searched.into_iter().fold(guarded(&d, invariant, &writes, &transactions), Evidence::and);
            let text = format!(
                "{}: {}",
                d.id,
                invariant.text.as_deref().unwrap_or("its invariant holds").trim_end_matches('.')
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
        return Evidence::Shown("each site spends only its share (escrow)".to_owned(), t);
    }
    let schemes = writes.iter().map(OperationView::scheme).chain(writes.is_empty().then(|| d.replication().scheme()));
    for scheme in schemes.filter_map(|scheme| t.require(scheme)).collect::<Vec<_>>() {
        let splits = if scheme == Scheme::LeaderlessQuorum {
            Some("no leader decides between writes")
        } else {
            forks(scheme, d, &mut t)
        };
        if let Some(why) = splits.filter(|_| t.is_proven()) {
            return Evidence::NoMethod(format!("it holds only while no write is lost: {why}"));
        }
    }
    let is_wide = matches!(invariant.scope, Some(InvariantScope::CrossShard | InvariantScope::Global));
    let is_sharded = d.partitioning().shards().value > Some(1);
    match guard {
        InvariantGuard::Cas | InvariantGuard::SingleKey if is_wide => {
            Evidence::NoMethod("its guard covers only one key".to_owned())
        }
        InvariantGuard::UniqueIndex
            if is_wide
                && is_sharded
                && d.partitioning().secondary_index().value != Some(PartitioningSecondaryIndex::GlobalSync) =>
        {
            Evidence::needs(d.at.field("partitioning.secondary_index"))
        }
        InvariantGuard::Cas | InvariantGuard::SingleKey | InvariantGuard::UniqueIndex => {
            Evidence::Shown(format!("one place enforces it: {}", guard.in_prose()), t)
        }
        _ if transactions.is_empty() => Evidence::needs(d.at.field(if guard == InvariantGuard::None {
            "invariants.guard"
        } else {
            "invariants.operations"
        })),
        _ => {
            let one = |x: &TransactionView<'_>| {
                let mut t = t.clone();
                if *x.stated().locking_reads() == Some(true) {
                    return Evidence::Shown(format!("{} locks the rows that it reads", x.id), t);
                }
                // Snapshot isolation aborts the second writer of a key, which is enough for an invariant on one key.
                let least = if invariant.scope == Some(InvariantScope::Key) {
                    Isolation::Snapshot
                } else {
                    Isolation::Serializable
                };
                match t.take(x.isolation()) {
                    Some(level) if strength(level) >= strength(least) => {
                        Evidence::Shown(format!("{} runs at {}", x.id, level.in_prose()), t)
                    }
                    _ if !t.is_proven() => Evidence::pending(t),
                    _ => Evidence::NoMethod(format!(
                        "it depends on the statements of {}, which is not serializable",
                        x.id
                    )),
                }
            };
            transactions.iter().map(one).fold(Evidence::pending(t.clone()), Evidence::and)
        }
    }
}
