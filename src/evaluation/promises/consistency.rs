//! Promises about what operations see: their consistency and isolation.

use super::judge::{Evidence, Judge, Subject, is_about};
use super::staleness::fresh;
use super::{caches, stores};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::outcome::{Event, Lost, Outcome, cases};
use crate::evaluation::numbers::prelude::*;
use crate::evaluation::rules::isolation::{asked, gives};
use crate::evaluation::rules::{FindingSummary, PromiseKind, forks};
use crate::model::brief::catalogue::Ability;

pub(super) fn transactions_of<'a>(o: &OperationView<'a>) -> Vec<TransactionView<'a>> {
    o.system().transactions().filter(|x| x.carried().iter().any(|own| own.at == o.at)).collect_vec()
}

/// Whether a finding is about a cache that may answer reads of a dataset.
pub(super) fn is_about_cache(finding: &FindingSummary, d: &DatasetView<'_>, read: Option<&OperationView<'_>>) -> bool {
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
        let searched = judge.searched(&o.at, |_| !is_guaranteed(&o));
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
        let is_ordered = matches!(slug, "session" | "one-order");
        let evidence = evidence
            .over(is_ordered.then(|| caches::before(&o.dataset, Some(&o))).into_iter().flatten(), |cache| {
                Some(caches::old_entry(&cache))
            });
        let evidence = evidence.over(is_ordered.then_some(&o), |o| unrefreshed(o).or_else(|| by_lagging_index(o)));
        let is_pinned = slug == "session"
            && o.dataset.replication().counts_in_region()
            && o.dataset.workloads().any(|x| x.pinned().value == Some(true));
        let evidence = evidence
            .over(is_pinned.then_some("as long as a user is not rerouted to another region"), |limit| {
                Some(Evidence::Shown(limit.into(), Provenance::new()))
            });
        let subject = Subject {
            kind: PromiseKind::Consistency,
            slug,
            at: o.at,
            text: phrase!("{} {text}", Named(format!("{}.{}", o.dataset.id, o.id))),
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
    if o.scheme().value == Some(Scheme::ExternalManaged) || is_guaranteed(o) {
        return managed(o);
    }
    let (mut t, unmodelled) = (Provenance::new(), "no model covers the order of writes across replicas");
    let is_led = t.require(o.scheme()).is_some_and(|scheme| {
        (scheme.has_leader() || scheme == Scheme::None) && forks(scheme, &o.dataset, &mut t).is_none()
    });
    let order = if is_led && (!o.reads() || !reads_replicas(&o.dataset, Some(o), &mut t)) {
        Evidence::Shown(phrase!("one leader orders all reads and writes"), t)
    } else if is_led
        && searched.is_some()
        && o.read_path().value == Some(ReadPath::FollowerSession)
        && o.dataset.partitioning().shards().value <= Some(1)
        && o.dataset.replication().replica_order().value == Some(ReplicaOrder::SameAsLeader)
    {
        Evidence::Shown(phrase!("replicas apply the log of one leader, and wait for the session"), t)
    } else {
        Evidence::NoMethod(unmodelled.into())
    };
    match searched {
        Some(searched) if beyond => searched.and(order),
        Some(searched) => searched,
        None => order,
    }
}

/// Whether a provider guarantees the order, by clocks and leases that its customers cannot state.
fn is_guaranteed(o: &OperationView<'_>) -> bool {
    let r = o.dataset.replication();
    let is_altered = [r.version_source().origin, r.commit_wait().origin].contains(&Origin::Stated);
    r.can(Ability::NoInstances)
        && o.scheme().value.is_some_and(Scheme::is_consensus)
        && !is_altered
        && !reads_replicas(&o.dataset, Some(o), &mut Provenance::new())
}

/// A managed store has no model, but a read can ask it for the latest value.
fn managed(o: &OperationView<'_>) -> Evidence {
    let mut t = Provenance::new();
    let product = t.require(o.dataset.product());
    if let Some(gap) = forgetful(&o.dataset) {
        return gap;
    }
    if !o.reads() {
        return Evidence::Shown(phrase!("its provider orders the writes of each item"), t);
    }
    if o.read_path().origin != Origin::Stated {
        if let Some(product) = product.filter(|product| product.can(Ability::LatestReads)) {
            return Evidence::Shown(
                phrase!("{} returns the latest write by default, as its provider documents", product.title()),
                t,
            );
        }
        return Evidence::needs(o.dataset.at.field("replication.read_path"));
    }
    let how = match o.read_path().value {
        Some(ReadPath::FollowerSession) => "a replica answers after it has caught up with the session",
        Some(ReadPath::Follower | ReadPath::Nearest) => {
            return Evidence::Gap(phrase!("it reads a replica that can lag"));
        }
        Some(ReadPath::LeaderLocal) => "it reads from the leader, which has the latest write",
        _ => "it asks its provider for the latest value",
    };
    Evidence::Shown(how.into(), t)
}

/// The gap of a store that can lose acknowledged writes, and with them the order or the guard that they were part of.
pub(super) fn forgetful(d: &DatasetView<'_>) -> Option<Evidence> {
    let is_lossy = |outcome: &Outcome| outcome.lost == Lost::Recent && outcome.loss_inputs.is_proven();
    let one = Event::Machines(1);
    let tolerated = cases(d).iter().find(|case| is_lossy(&case.outcome)).map(|case| &case.event);
    let event =
        tolerated.or_else(|| (d.replication().is_described() && is_lossy(&Outcome::of(d, &one))).then_some(&one))?;
    Some(Evidence::Gap(phrase!("{}, {} can lose acknowledged writes", event.opening(), d.id)))
}

/// Whether a replica other than the leader may answer a read.
pub(super) fn reads_replicas(d: &DatasetView<'_>, read: Option<&OperationView<'_>>, t: &mut Provenance) -> bool {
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
            Some(level) => Evidence::Shown(phrase!("{} runs at {}", x.id, level.in_prose()), t),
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
    let unlisted = || match o
        .dataset
        .stated()
        .product()
        .filter(|_| is_weak && o.dataset.ability(Ability::OnlyCommittedReads) == Some(true))
    {
        Some(product) => Evidence::Shown(phrase!("{} has no weaker level", product.in_prose()), Provenance::new()),
        // An operation on one item cannot be interleaved with another.
        None if is_single && o.scheme().stated() && is_current => ordered(o, None, true),
        None => Evidence::needs(FieldRef::entity("transaction", o.id).field("isolation")),
    };
    transactions
        .iter()
        .map(one)
        .reduce(Evidence::and)
        .unwrap_or_else(unlisted)
        .over(transactions.first(), |_| stores::lacking(&o.dataset, Ability::Transactions))
}

pub(super) fn unrefreshed(o: &OperationView<'_>) -> Option<Evidence> {
    let is_search =
        *o.stated().kind() == Some(OperationKind::Scan) && o.dataset.replication().can(Ability::DelayedSearch);
    is_search.then(|| Evidence::Gap(phrase!("a search of {} sees a write only after a refresh", o.dataset.id)))
}

fn by_lagging_index(o: &OperationView<'_>) -> Option<Evidence> {
    let lags = *o.dataset.partitioning().stated().secondary_index() == Some(PartitioningSecondaryIndex::GlobalAsync);
    (lags && *o.stated().kind() == Some(OperationKind::Scan))
        .then(|| Evidence::Gap(phrase!("it may use an index that is updated asynchronously")))
}
