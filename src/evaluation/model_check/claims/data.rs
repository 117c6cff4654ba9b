//! Claims about data: guarantees of operations, durability of datasets, and one leader per term.

use super::case::Case;
use super::claim::{Claim, NoModel};
use super::scope::{Scope, Size};
use super::settings::{Settings, of_dataset, of_operation};
use super::{leader, leaderless};
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::prelude::*;
use crate::model::brief::Property as Word;

/// Every claim about a dataset or one of its operations.
pub(super) fn claims(w: &System<'_>, size: Size) -> Vec<Claim> {
    let mut out: Vec<Claim> = Vec::new();
    for d in w.datasets() {
        let scope = Scope::about(w.written(), |row| about(row, &d));
        for o in d.operations() {
            for property in promised(&o) {
                let mut claim = Claim::new(&o.at, &format!("{}.{}", d.id, o.id), property);
                claim.paths = vec![o.at.field("consistency"), settles(&o, property)];
                claim.trace.take(o.consistency());
                let settings = of_operation(&o, &mut claim.trace);
                out.push(judged(claim, settings, &d, (scope, size)));
            }
        }
        for property in kept(&d) {
            out.push(whole(&d, property, (scope, size)));
        }
        for row in w.stated().model_check().iter().map(|(_, row)| row).filter(|row| about(row, &d)) {
            let Some(property) = row.property.and_then(asked) else { continue };
            let claim = whole(&d, property, (Scope::of_row(row), size));
            if !out.iter().any(|c| c.id == claim.id) {
                out.push(claim);
            }
        }
    }
    out
}

fn about(row: &ModelCheck, d: &DatasetView<'_>) -> bool {
    row.dataset.as_ref().is_some_and(|r| r.id == *d.id)
}

/// The checkable guarantees of an operation. Only stated values make a claim.
fn promised(o: &OperationView<'_>) -> Vec<Property> {
    match o.stated().consistency().as_ref() {
        Some(Consistency::Level(Level::Linearizable | Level::StrictSerializable)) => vec![Property::Linearizable],
        Some(Consistency::Level(Level::Causal)) => vec![Property::ReadYourWrites, Property::MonotonicReads],
        Some(Consistency::Level(Level::Eventual)) if o.scheme().value.is_some_and(writes_on_its_own) => {
            vec![Property::Convergence]
        }
        Some(Consistency::Session(list)) => {
            let one = |g: &Guarantee| match g {
                Guarantee::Ryw => Some(Property::ReadYourWrites),
                Guarantee::Mr => Some(Property::MonotonicReads),
                Guarantee::Mw | Guarantee::Wfr => None,
            };
            list.iter().filter_map(one).collect_vec()
        }
        _ => Vec::new(),
    }
}

/// Whether each site accepts writes without coordination.
fn writes_on_its_own(scheme: Scheme) -> bool {
    matches!(scheme, Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt)
}

/// The properties claimed for a dataset as a whole.
fn kept(d: &DatasetView<'_>) -> Vec<Property> {
    let mut out = Vec::new();
    if matches!(*d.stated().rpo(), Some(Or::A(rpo)) if rpo.get() <= 0.0) {
        out.push(Property::NoLoss);
    }
    if d.stated().replication().as_ref().and_then(|r| r.scheme).is_some_and(Scheme::is_consensus) {
        out.push(Property::OneLeaderPerTerm);
    }
    let sites = d.stated().replication().as_ref().and_then(|r| r.scheme).is_some_and(writes_on_its_own);
    let bounded = d.stated().invariants().elements().any(|i| i.kind == Some(InvariantKind::NonNegative));
    if sites && bounded {
        out.push(Property::NonNegative);
    }
    out
}

fn whole(d: &DatasetView<'_>, property: Property, scope: (Scope, Size)) -> Claim {
    let mut claim = Claim::new(&d.at, d.id, property);
    claim.paths = vec![d.at.field("replication.scheme")];
    if property == Property::NoLoss {
        claim.paths.insert(0, d.at.field("rpo"));
        claim.trace.take(d.rpo());
    }
    let settings = of_dataset(d, &mut claim.trace);
    judged(claim, settings, d, scope)
}

fn judged(mut claim: Claim, settings: Option<Settings>, d: &DatasetView<'_>, (scope, size): (Scope, Size)) -> Claim {
    let mut trace = std::mem::take(&mut claim.trace);
    let about_writes = settings.as_ref().is_some_and(|s| s.reads.is_none());
    let case = match settings {
        Some(s) => {
            let small = (size == Size::Small).then(|| {
                let mut rests = trace.clone();
                (case(&mut claim, &s, d, scope.small(), &mut rests), rests)
            });
            match small {
                // Other quorums than majorities need the real number of replicas.
                Some((Ok(found), rests)) => {
                    trace = rests;
                    Ok(found)
                }
                _ => case(&mut claim, &s, d, scope, &mut trace),
            }
        }
        None => Err(NoModel::NotStated("its replication")),
    };
    claim.trace = trace;
    claim.case(case.map(|case| {
        let note = if about_writes { "  (write order only: no reads have this guarantee)" } else { "" };
        Case { bounds: format!("{}{note}", case.bounds), ..case }
    }))
}

fn case(
    claim: &mut Claim,
    s: &Settings,
    d: &DatasetView<'_>,
    scope: Scope,
    t: &mut Provenance,
) -> Result<Case, NoModel> {
    match s.scheme {
        Scheme::LeaderlessQuorum => leaderless::quorum(claim.judged, s, d, scope, t),
        Scheme::Chain => leader::chain(s, d, scope, t),
        Scheme::MultiLeaderLww | Scheme::MultiLeaderVc | Scheme::Crdt => leaderless::sites(claim, d, scope, t),
        Scheme::None => leader::alone(claim.judged, s, d, scope, t),
        scheme if scheme.is_consensus() => leader::consensus(claim.judged, s, d, scope, t),
        scheme if scheme.is_single_leader() => leader::single(claim.judged, s, d, scope, t),
        other => Err(NoModel::NotCovered(other.word().into())),
    }
}

/// The setting that most directly decides an operation's guarantee.
fn settles(o: &OperationView<'_>, property: Property) -> crate::model::system::FieldRef {
    let scheme = o.scheme().at;
    match property {
        Property::ReadYourWrites | Property::MonotonicReads if o.reads() => o.read_path().at,
        _ => scheme,
    }
}

/// A property by its word in a `[model_check]` row.
pub(super) fn asked(word: Word) -> Option<Property> {
    Property::ALL.iter().copied().find(|p| p.word() == word.word())
}
