//! The store that an incident is about, from its names in flags, in a description and in the brief.

use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::model::brief::catalogue::IncidentKind;

/// The id of the question for the product.
pub(crate) const PRODUCT: &str = "product";

/// The stores that each source names, the most reliable source first.
pub(super) struct Named {
    pub answered: Vec<StoreProduct>,
    pub compared: Option<StoreProduct>,
    pub described: Vec<StoreProduct>,
    pub designed: Vec<StoreProduct>,
}

impl Named {
    pub fn all(&self) -> impl Iterator<Item = StoreProduct> {
        self.answered.iter().chain(&self.compared).chain(&self.described).chain(&self.designed).copied()
    }

    /// The stores that may be the failing one.
    pub fn candidates(&self, kind: Option<IncidentKind>) -> Vec<StoreProduct> {
        if !self.answered.is_empty() {
            return distinct(self.answered.iter().copied(), kind);
        }
        // A storm of retries or a herd is seldom a matter of the store that is mentioned with it.
        if kind.is_some_and(|kind| with_first_aid(kind).next().is_none()) {
            return Vec::new();
        }
        let sources = [self.compared.as_slice(), &self.described, &self.designed];
        let first = sources.into_iter().find(|own| !own.is_empty()).unwrap_or_default();
        // The status of Redis does not show its Sentinels, and "Postgres" may be the brief's Patroni.
        let is_built_on =
            |own: &StoreProduct| own.engine().is_some_and(|engine| first.iter().any(|other| is_same(engine, *other)));
        distinct(first.iter().copied().chain(self.all().filter(is_built_on)), kind)
    }
}

fn is_same(a: StoreProduct, b: StoreProduct) -> bool {
    std::ptr::eq(a.record(), b.record())
}

/// Each store once: "Redis" and "Sentinel" are one. Load is a matter of the engine, and replication one of its host.
fn distinct(all: impl IntoIterator<Item = StoreProduct>, kind: Option<IncidentKind>) -> Vec<StoreProduct> {
    let mut stores: Vec<StoreProduct> = Vec::new();
    for store in all {
        if !stores.iter().any(|own| is_same(*own, store)) {
            stores.push(store);
        }
    }
    let hosts = |engine: StoreProduct, host| engine.record().hosts.iter().any(|own| is_same(own.0, host));
    let is_about_load = kind.is_some_and(|kind| !kind.endangers_data());
    let gives_way = |own: StoreProduct, other: StoreProduct| match (own.engine(), other.engine()) {
        (_, Some(engine)) => is_same(own, engine),
        (None, None) if is_about_load => hosts(other, own),
        _ => hosts(own, other),
    };
    stores.iter().copied().filter(|own| !stores.iter().any(|other| gives_way(*own, *other))).collect_vec()
}

/// The stores whose own record has first aid for a kind.
pub(super) fn with_first_aid(kind: IncidentKind) -> impl Iterator<Item = StoreProduct> {
    StoreProduct::ALL.iter().copied().filter(move |store| {
        let record = store.record();
        *store != StoreProduct::Other
            && record.names.first().is_some_and(|name| name.0 == *store)
            && record.first_aid.iter().any(|step| step.kind.0 == kind)
    })
}
