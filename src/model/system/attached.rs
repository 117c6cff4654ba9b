//! The tables that name a service or a call, indexed by it, so that rules stay linear in the size of a brief.

use foldhash::HashMap;

use super::facts::{CacheView, CallView, LimitView, LimiterView, QueueView, ServiceView, ShedView};
use super::resolved::System;
use crate::collect::{CollectVec, Opaque};
use crate::model::brief::{Id, ShedKind};

type Index = HashMap<Id, Vec<Id>>;

#[derive(Debug, Default)]
pub(crate) struct Attached {
    limiters: Index,
    limits: Index,
    sheds: Index,
    caches: Index,
    queues: Index,
    /// The calls that send to each queue.
    senders: Index,
}

fn index<'a>(pairs: impl Iterator<Item = (Option<Id>, &'a Id)>) -> Index {
    let mut index = Index::default();
    for (place, id) in pairs {
        if let Some(place) = place {
            index.entry(place).or_default().push(*id);
        }
    }
    index
}

impl<'a> System<'a> {
    fn attached(&'a self, of: fn(&Attached) -> &Index, place: &str) -> impl Iterator<Item = &'a Id> + use<'a> {
        let all = self.memo.attached.get_or_init(|| {
            let brief = self.used();
            Attached {
                limiters: index(brief.limiter.iter().map(|(id, x)| (x.on.as_ref().map(|on| on.id), id))),
                limits: index(brief.limit.iter().map(|(id, x)| (x.service.as_ref().map(|on| on.id), id))),
                sheds: index(brief.shed.iter().map(|(id, x)| (x.on.as_ref().map(|on| on.id), id))),
                caches: index(brief.cache.iter().map(|(id, x)| (x.on.as_ref().map(|on| on.id), id))),
                queues: index(brief.queue.iter().map(|(id, x)| (x.on.as_ref().map(|on| on.id), id))),
                senders: index(brief.call.iter().map(|(id, x)| (x.queue.as_ref().map(|q| q.id), id))),
            }
        });
        of(all).get(place).into_iter().flatten()
    }

    pub(crate) fn limiters_on(&'a self, place: &str) -> impl Iterator<Item = LimiterView<'a>> + use<'a> {
        Opaque(self.attached(|all| &all.limiters, place).filter_map(|id| self.limiter(id)))
    }

    pub(crate) fn limits_of(&'a self, service: &str) -> impl Iterator<Item = LimitView<'a>> + use<'a> {
        Opaque(self.attached(|all| &all.limits, service).filter_map(|id| self.limit(id)))
    }

    pub(crate) fn threads_of(&'a self, service: &str) -> Option<LimitView<'a>> {
        self.limits_of(service).find(|l| l.raw.kind == Some(crate::model::brief::ResourceLimitKind::Threads))
    }

    pub(crate) fn caches_on(&'a self, place: &str) -> impl Iterator<Item = CacheView<'a>> + use<'a> {
        self.attached(|all| &all.caches, place).filter_map(|id| self.cache(id))
    }

    pub(crate) fn queues_on(&'a self, place: &str) -> impl Iterator<Item = QueueView<'a>> + use<'a> {
        Opaque(self.attached(|all| &all.queues, place).filter_map(|id| self.queue(id)))
    }

    /// The load shedding policy of a service or call, if it has a kind.
    pub(crate) fn shed_on(&'a self, place: &str) -> Option<ShedView<'a>> {
        let mut all = self.attached(|all| &all.sheds, place).filter_map(|id| self.shed(id));
        all.find(|shed| shed.raw.kind.is_some_and(|kind| kind != ShedKind::None))
    }

    /// The service of that name, or the callee of the call of that name.
    pub(crate) fn service_behind(&'a self, place: &str) -> Option<ServiceView<'a>> {
        self.service(place).or_else(|| self.call(place)?.callee())
    }
}

impl<'a> QueueView<'a> {
    /// The calls that send to it: those that name it, else the one that it belongs to.
    pub(crate) fn senders(&self) -> Vec<CallView<'a>> {
        let w = self.system();
        let named = w.attached(|all| &all.senders, self.id).filter_map(|id| w.call(id)).collect_vec();
        if named.is_empty() { self.raw.on.iter().filter_map(|on| w.call(on)).collect_vec() } else { named }
    }
}

impl<'a> CallView<'a> {
    /// The limiters in its client. A name that a service has too means that service.
    pub(crate) fn limiters(&self) -> impl Iterator<Item = LimiterView<'a>> + use<'a> {
        let (w, id) = (self.system(), *self.id);
        w.limiters_on(&id).filter(move |_| w.service(&id).is_none())
    }

    /// The attempts, if it is stated that there are several.
    pub(crate) fn stated_retries(&self) -> Option<u32> {
        (self.attempts().stated() && self.retries()).then(|| self.retry().attempts).filter(|n| *n > 1)
    }

    /// Whether its client retries until a time is up, and not a number of times.
    pub(crate) fn retries_by_time(&self) -> bool {
        self.attempts().origin != super::fact::Origin::Stated
            && self
                .client()
                .is_some_and(|client| client.defaults.attempts.is_none() && client.defaults.deadline_ms.is_some())
    }

    /// Whether the caller waits for the result.
    pub(crate) fn is_awaited(&self) -> bool {
        self.raw.r#async != Some(true)
    }

    /// The queue between caller and callee.
    pub(crate) fn buffer(&self) -> Option<QueueView<'a>> {
        let named = self.raw.queue.as_ref().and_then(|q| self.system().queue(q));
        named.or_else(|| self.system().queues_on(self.id).next())
    }
}
