//! The flows of a brief as a design for the search. Only stated fields, and the facts of named products, have an effect.

mod caveats;
mod stores;
mod uses;

pub(crate) use caveats::Caveat;
pub(crate) use uses::Use;

use dsbench_flows::design::{self, Channel, Design};
use dsbench_flows::{Fault, Source};

use super::facts::{CallView, DatasetView, LockView, QueueView};
use super::{FieldRef, System};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::Kind;
use crate::model::brief::{
    Delivery, FlowInvariant, FlowSteps, Id, Literal, LockProvider, Or, QueueDiscipline, QueueKind, QueueOrdering,
    RetryOn, Span, StoreProduct,
};

const RUNS: u64 = 2;
/// A hundred years, far below the range of the clock.
const LONGEST_MS: f64 = 3.2e12;

fn ms(span: Span) -> i64 {
    span.get().min(LONGEST_MS).ceil() as i64
}

fn bounded<T: Copy, Word>(value: Option<&Or<T, Word>>) -> Option<T> {
    if let Some(Or::A(bound)) = value { Some(*bound) } else { None }
}

fn literal(value: &Literal) -> design::Literal {
    match value {
        Or::A(flag) => design::Literal::Bool(*flag),
        Or::B(Or::A(number)) => design::Literal::Int(*number),
        Or::B(Or::B(text)) => design::Literal::Text(text.clone()),
    }
}

impl System<'_> {
    /// `None` for a brief without flows, invariants and tables.
    pub(crate) fn flow_design(&self) -> Option<Design> {
        let brief = self.written();
        let invariants = self.searched_invariants().map(|(id, own)| invariant(*id, own)).collect_vec();
        if brief.flow.is_empty() && invariants.is_empty() && brief.dataset.values().all(|d| d.tables.is_none()) {
            return None;
        }
        let is_used = |at: FieldRef| self.uses().iter().any(|step| step.part == at || step.calls.contains(&at));
        let has_data = |d: &DatasetView<'_>| {
            let holds_lock = || self.locks().any(|lock| is_used(lock.at) && lock.raw.store.as_deref() == Some(d.id));
            d.raw.tables.is_some() || d.raw.keys.is_some() || is_used(d.at) || holds_lock()
        };
        let (searched, others): (Vec<_>, Vec<_>) = self.datasets().partition(has_data);
        // Other datasets only lend their names to errors, so that editing them starts no new search.
        let others = others
            .iter()
            .take(NAMED_STORES)
            .map(|d| design::Store { name: d.id.to_string(), ..design::Store::default() });
        let stores: Vec<design::Store> = searched.iter().map(DatasetView::for_flows).chain(others).collect_vec();
        let comparison = brief.flow.keys().next().filter(|_| invariants.is_empty());
        let comparison = comparison.map(|id| design::Invariant {
            name: id.to_string(),
            claim: design::Claim::Sequential,
            ..design::Invariant::default()
        });
        Some(Design {
            queues: self.queues().map(|queue| queue.for_flows()).collect_vec(),
            services: self
                .services()
                .map(|s| design::Service { name: s.id.to_string(), is_external: s.is_external() })
                .collect_vec(),
            calls: self.calls().filter(|call| is_used(call.at)).filter_map(|call| call.for_flows()).collect_vec(),
            locks: self.locks().map(|lock| lock.for_flows(&stores)).collect_vec(),
            flows: brief.flow.iter().map(|(id, flow)| self.flow_for_search(*id, flow)).collect_vec(),
            invariants: invariants.into_iter().chain(comparison).collect_vec(),
            max_delay: bounded(self.clock().raw.max_msg_delay.as_ref()).map(ms),
            max_pause: bounded(self.clock().raw.max_pause.as_ref()).map(ms),
            stores,
        })
    }

    fn flow_for_search(&self, id: Id, flow: &FlowSteps) -> design::Flow {
        let queue = flow.source().and_then(|name| self.queue(&self.written().part("queue", &name)?));
        let handlers = queue.and_then(|queue| Some(queue.raw.consumers?.saturating_mul(queue.raw.batch.unwrap_or(1))));
        let values = |values: &Or<Vec<Literal>, Literal>| match values {
            Or::A(all) => all.iter().map(literal).collect_vec(),
            Or::B(one) => vec![literal(one)],
        };
        design::Flow {
            name: id.to_string(),
            service: flow.service.as_ref().map_or(id, |service| service.id).to_string(),
            on: flow.on.clone(),
            with: flow.with.iter().flat_map(|all| &all.0).map(|(name, own)| (name.clone(), values(own))).collect_vec(),
            runs: flow.runs.unwrap_or(handlers.unwrap_or(RUNS).min(RUNS)) as usize,
            steps: flow.steps.clone().unwrap_or_default(),
        }
    }

    /// The field that holds a text of the design.
    pub(crate) fn field_of(design: &Design, source: Source) -> FieldRef {
        let (kind, name, field) = match source {
            Source::Tables(i) => ("dataset", &design.stores[i].name, "tables"),
            Source::Keys(i) => ("dataset", &design.stores[i].name, "keys"),
            Source::Trigger(i) => ("flow", &design.flows[i].name, "on"),
            Source::With(i) => ("flow", &design.flows[i].name, "with"),
            Source::Steps(i) => ("flow", &design.flows[i].name, "steps"),
            Source::Condition(i) => ("invariant", &design.invariants[i].name, design.invariants[i].claim.word()),
        };
        FieldRef::entity(kind, &Id::from(name.as_str())).field(field)
    }

    /// An invariant that is only a sentence gives the search nothing to test.
    fn searched_invariants(&self) -> impl Iterator<Item = (&Id, &FlowInvariant)> {
        self.written().invariant.iter().filter(|(_, own)| own.conditions().next().is_some())
    }

    /// The sentence of each invariant that is searched, or else its name.
    pub(crate) fn invariant_texts(&self) -> impl Iterator<Item = (FieldRef, String)> {
        self.searched_invariants().map(|(id, own)| {
            let words: Vec<&str> =
                own.text.as_deref().unwrap_or(id).trim_end_matches('.').split_whitespace().collect_vec();
            (FieldRef::entity("invariant", id), words.join(" "))
        })
    }
}

/// Each store takes one of the tables that a search can have.
const NAMED_STORES: usize = 20;

fn invariant(id: Id, own: &FlowInvariant) -> design::Invariant {
    let is_left_out = |fault: &Fault| own.except.elements().any(|word| word.word() == fault.word());
    design::Invariant {
        name: id.to_string(),
        condition: own.conditions().next().map(|(_, text)| text.clone()).unwrap_or_default(),
        claim: own.conditions().next().map(|(claim, _)| claim).unwrap_or_default(),
        within: own.within.map(ms),
        except: Fault::ALL.into_iter().filter(is_left_out).collect_vec(),
    }
}

impl CallView<'_> {
    /// The attempts of a request that may have arrived; other repeats have no effect.
    fn attempts_after_sending(&self) -> u64 {
        let has_arrived =
            |cause: &RetryOn| !matches!(cause, RetryOn::ConnectFail | RetryOn::Unavailable | RetryOn::Throttled);
        self.raw
            .attempts
            .filter(|_| self.raw.retry_on.as_ref().is_none_or(|all| all.iter().any(has_arrived)))
            .unwrap_or(1)
    }

    fn for_flows(&self) -> Option<design::Call> {
        Some(design::Call {
            from: self.raw.from.as_ref().filter(|_| self.raw.queue.is_none())?.to_string(),
            to: self.raw.to.as_ref()?.to_string(),
            attempts: self.attempts_after_sending(),
            key_window: self.raw.idempotency.as_ref().and_then(|keys| keys.window).map(ms),
        })
    }
}

impl QueueView<'_> {
    /// Unlike a log, such a broker keeps no order unless it is set up to.
    fn has_competing_consumers(&self) -> bool {
        let named = || {
            self.id.split('-').chain([&*design::identifier(self.id)]).find_map(|word| word.parse::<StoreProduct>().ok())
        };
        let product = self.system().written().dataset.get(self.id).and_then(|own| own.product).or_else(named);
        self.raw
            .kind
            .map_or(product.is_some_and(|product| product.kind() == Kind::Queue), |kind| kind == QueueKind::BrokerQueue)
    }

    fn for_flows(&self) -> design::Queue {
        let raw = self.raw;
        let reorders = raw.discipline.is_some_and(|own| !matches!(own, QueueDiscipline::Fifo | QueueDiscipline::Codel));
        let channel = Channel {
            delivery: match raw.delivery {
                Some(Delivery::AtMostOnce) => design::Delivery::AtMostOnce,
                Some(Delivery::EffectivelyOnce) => design::Delivery::EffectivelyOnce,
                Some(Delivery::AtLeastOnce) | None => design::Delivery::AtLeastOnce,
            },
            ordering: match raw.ordering {
                Some(QueueOrdering::Total) if !reorders => design::Ordering::Total,
                None if self.has_competing_consumers() => design::Ordering::None,
                Some(QueueOrdering::PerKey) | None if !reorders => design::Ordering::PerKey,
                _ => design::Ordering::None,
            },
            max_receives: bounded(raw.max_receives.as_ref()),
            max_age: bounded(raw.max_age.as_ref()).map(ms),
            is_volatile: raw.kind == Some(QueueKind::InMemory),
        };
        design::Queue { name: self.id.to_string(), channel }
    }
}

impl LockView<'_> {
    fn is_in_database(&self) -> bool {
        matches!(self.provider().value, Some(LockProvider::DbRow | LockProvider::DbAdvisory))
    }

    fn for_flows(&self, stores: &[design::Store]) -> design::Lock {
        let ttl = bounded(self.raw.ttl.as_ref()).map(|ttl| ms(ttl) + self.raw.lock_delay.map_or(0, ms));
        design::Lock {
            name: self.id.to_string(),
            ttl,
            is_renewed: self.raw.renew.map(ms).zip(ttl).is_some_and(|(renew, ttl)| renew < ttl),
            detects_deadlocks: self.is_in_database(),
            store: stores.iter().position(|store| Some(&*store.name) == self.raw.store.as_deref()),
        }
    }
}
