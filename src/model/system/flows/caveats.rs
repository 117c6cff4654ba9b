//! The fields that bear on a step and that the search does not reflect.

use dsbench_flows::syntax::{Item, flatten};
use indexmap::IndexSet;

use super::{Use, bounded};
use crate::collect::CollectVec;
use crate::model::brief::catalogue::Kind;
use crate::model::brief::{Fallback, IdempotencyKeySource, QueueDiscipline, ReadPath, Scheme, StoreProduct};
use crate::model::system::facts::{CallView, DatasetView};
use crate::model::system::{FieldRef, System};

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Caveat {
    /// The brief states it.
    Field(FieldRef),
    /// The product behaves so: "the replication of Cassandra".
    Product(String),
    /// Its value decides how the step behaves.
    Unstated(FieldRef),
    /// The search follows the intent of the step, which the product spells in another way.
    Spelling(&'static str),
    /// A limit of the product that the search takes as never reached.
    Assumption(String),
}

fn stated<const N: usize>(at: FieldRef, fields: [(&'static str, bool); N]) -> impl Iterator<Item = Caveat> {
    fields.into_iter().filter(|(_, applies)| *applies).map(move |(field, _)| Caveat::Field(at.field(field)))
}

impl System<'_> {
    /// The remarks on the spelling of all steps, also of those that no invariant is about.
    pub(crate) fn spellings(&self) -> IndexSet<&'static str> {
        let all = self.uses().iter().flat_map(|step| self.caveats(step));
        all.filter_map(|caveat| if let Caveat::Spelling(remark) = caveat { Some(remark) } else { None }).collect()
    }

    pub(crate) fn caveats(&self, step: &Use) -> Vec<Caveat> {
        let calls = step.calls.iter().filter_map(|at| self.call(&at.id?));
        let mut all: Vec<Caveat> = calls.flat_map(|call| of_call(&call, step)).collect_vec();
        let id = step.part.id.map_or("", |id| id.text());
        match step.part.kind {
            "dataset" => {
                if let Some(dataset) = self.dataset(id) {
                    all.extend(of_dataset(&dataset, step));
                    all.extend(spelling(dataset.raw.product, step).map(Caveat::Spelling));
                }
            }
            "queue" => {
                let drops = self.queue(id).is_some_and(|queue| queue.raw.discipline == Some(QueueDiscipline::Codel));
                all.extend(stated(step.part, [("discipline", drops)]));
            }
            "lock" if self.lock(id).is_some_and(|lock| lock.raw.ttl.is_none() && !lock.is_in_database()) => {
                all.push(Caveat::Unstated(step.part.field("ttl")));
            }
            _ => {}
        }
        all
    }
}

/// The conditional commands that Redis 8.8 and Valkey 9.1 do not run as written. For other stores of keys, the commands
/// are only a notation.
fn spelling(product: Option<StoreProduct>, step: &Use) -> Option<&'static str> {
    let is_like_redis = product.is_none_or(|product| product.engine().unwrap_or(product).kind() == Kind::InMemory);
    let request = step.item.request().filter(|_| is_like_redis)?;
    let has_condition = request.text.words().iter().skip(2).any(|word| word.name() == "ifeq");
    match request.verb().as_str() {
        "del" if has_condition => Some(
            "`del KEY ifeq VALUE` deletes the key whatever its value: write `delex KEY ifeq VALUE`, or \
             `delifeq KEY VALUE` for Valkey before 9.2",
        ),
        "expire" if has_condition => {
            Some("Redis and Valkey reject `expire` with `ifeq`: write `set KEY VALUE ifeq VALUE ex SECONDS`")
        }
        _ => None,
    }
}

fn of_call(call: &CallView<'_>, step: &Use) -> Vec<Caveat> {
    let (raw, is_call) = (call.raw, step.part.kind == "service");
    let key_source = raw.idempotency.as_ref().and_then(|keys| keys.key_source);
    let fields = [
        ("hedge", raw.hedge.is_some()),
        ("async", is_call && raw.r#async == Some(true)),
        ("fallback", raw.fallback.is_some_and(|own| !matches!(own, Fallback::Block | Fallback::FailFast))),
        ("via", !call.repeating_behind().is_empty()),
        ("idempotency.key_source", key_source.is_some_and(|source| source != IdempotencyKeySource::ClientIntent)),
        ("attempts", (step.is_write() || step.part.kind == "queue") && call.attempts_after_sending() > 1),
    ];
    let has_window = call.for_flows().is_some_and(|own| own.key_window.is_some());
    let provider = call.callee().filter(|to| to.is_external() && step.has_key() == Some(true) && !has_window);
    let assumption = provider.and_then(|to| to.provider()).and_then(|own| {
        let hours = own.keys_ms? / crate::model::system::providers::HOUR_MS;
        Some(Caveat::Assumption(format!(
            "assumes that each repeat comes within {hours} h, after which {} can forget its key",
            own.title
        )))
    });
    stated(call.at, fields).chain(assumption).collect_vec()
}

fn of_dataset(d: &DatasetView<'_>, step: &Use) -> Vec<Caveat> {
    let written = d.written_replication();
    let diverges =
        |scheme: Option<Scheme>| scheme.is_some_and(|scheme| scheme.is_multi_writer() || scheme == Scheme::Custom);
    let is_relational = d.raw.product.is_some_and(|product| product.kind() == Kind::Relational);
    let fields = [
        ("replication.scheme", diverges(written.and_then(|own| own.scheme))),
        ("replication.read_path", written.is_some_and(|own| own.read_path == Some(ReadPath::FollowerSession))),
        ("replication.sync_degrade", written.is_some_and(|own| own.sync_degrade == Some(true))),
        ("retention", bounded(d.raw.retention.as_ref()).is_some()),
        ("partitioning.shards", is_relational && step.is_transaction() && d.partitioning().raw.shards > Some(1)),
    ];
    let mut all: Vec<Caveat> = stated(d.at, fields).collect_vec();
    if all.is_empty() && diverges(d.replication().raw.scheme) {
        all.push(Caveat::Product(format!("the replication of {}", d.product_title())));
    }
    if d.forgets_in_restart() && !d.for_flows().restarts {
        all.push(Caveat::Assumption(format!("assumes that {} never restarts, which would lose its last writes", d.id)));
    }
    let mut inside = step.item.blocks().into_iter().flat_map(|block| flatten(block)).filter_map(Item::request);
    if step.is_transaction()
        && d.raw.product.is_some_and(|product| product.kind() == Kind::KeyValue)
        && inside.any(|own| own.verb() == "select")
    {
        all.push(Caveat::Product(format!("reads within a transaction of {}, which is one request", d.product_title())));
    }
    if step.is_transaction() && d.default_isolation().is_none() {
        all.push(match d.raw.engine.or(d.raw.product) {
            None => Caveat::Unstated(d.at.field("product")),
            Some(product)
                if is_relational
                    && std::iter::successors(Some(product), |own| own.engine())
                        .all(crate::model::brief::StoreProduct::is_hosted) =>
            {
                Caveat::Unstated(d.at.field("engine"))
            }
            Some(_) => Caveat::Product(format!("the isolation of {}", d.product_title())),
        });
    }
    all
}
