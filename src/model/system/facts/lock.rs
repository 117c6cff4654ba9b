//! Facts of lock tables whose default depends on nothing else.

use super::prelude::*;

facts! { LockView of Lock {
    purpose: LockPurpose = {purpose} "purpose";
    store: Ref<ToDataset> = {store} "store";
    scope: LockScope = {scope} "scope";
    hot_path: bool = {hot_path} "hot_path";
    hold_p99: Span = {hold_p99} "hold_p99";
    contenders: u64 = {contenders} "contenders";
    protects: Vec<Ref<ToResource>> = {protects} "protects";
    ttl: Or<Span, UnboundedWord> = {ttl} "ttl";
    renew: Span = {renew} "renew";
    retry: Span = {retry} "retry";
    retry_jitter: f64 = {retry_jitter} "retry_jitter";
    lock_delay: Span = {lock_delay} "lock_delay";
    client_margin: Span = {client_margin} "client_margin";
    measure_from: LockMeasureFrom = {measure_from} "measure_from";
    fencing_token: FencingToken = {fencing[Fencing].token} "fencing.token";
    fencing_checked_by: Vec<Ref<ToResource>> = {fencing[Fencing].checked_by} "fencing.checked_by";
    on_loss: LockOnLoss = {on_loss} "on_loss";
    cas_suffices: bool = {cas_suffices} "cas_suffices";
} }

impl LockView<'_> {
    /// The kind of store that grants it: stated, else that of the product of its store.
    pub fn provider(&self) -> Known<LockProvider> {
        let store = self.raw.store.as_ref().and_then(|id| self.system().dataset(id));
        let by_product = store.and_then(|d| d.replication().fact(|fact| fact.lock)).map(|provider| provider.0);
        match by_product.filter(|_| self.raw.provider.is_none()) {
            Some(provider) => Known::derived(provider, self.at.field("store")),
            None => {
                resolve(self.system(), self.at.field("provider"), self.raw.provider, || *Defaults::<Lock>::provider())
            }
        }
    }

    /// Whether the lock is a row or an advisory lock in the database that it protects: the transaction that writes holds it, and
    /// both end together.
    pub fn in_the_transaction(&self) -> bool {
        let in_database = matches!(self.raw.provider, Some(LockProvider::DbRow | LockProvider::DbAdvisory));
        // A lease outlasts transactions, and can expire while its holder pauses.
        let is_lease = self.raw.renew.is_some() || matches!(self.raw.ttl, Some(Or::A(_)));
        let Some(store) = self.raw.store.as_ref().filter(|_| in_database && !is_lease) else { return false };
        let protects = self.raw.protects.as_deref().unwrap_or_default();
        !protects.is_empty() && protects.iter().all(|p| p.id.strip_prefix("dataset.").unwrap_or(&p.id) == &*store.id)
    }

    /// Whether it is stated never to expire, in a store that does not release it with the session of its holder.
    pub(crate) fn outlives_its_holder(&self) -> bool {
        use LockProvider::{Cloud, RedisMulti, RedisSingle};
        matches!(self.raw.ttl, Some(Or::B(_))) && matches!(self.raw.provider, Some(RedisSingle | RedisMulti | Cloud))
    }
}
