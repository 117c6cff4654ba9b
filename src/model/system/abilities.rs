//! The changes that a named product or a provider does not allow, so that no fix suggests them.

use super::facts::{DatasetView, ServiceView};
use super::resolved::System;
use crate::model::brief::catalogue::Ability;
use crate::model::brief::{Edit, QueueKind, StoreProduct as P};

/// Whether a product has a setting with this value. `field` is the path below its dataset or operation.
fn has_setting(product: P, field: &str, word: Option<&str>) -> bool {
    match (field, word) {
        ("replication.scheme", Some(word)) => word.parse().ok().is_none_or(|scheme| product.offers(scheme)),
        ("conflict_policy", Some("vector_clock_siblings")) | ("replication.version_source", Some("vector_clock")) => {
            product.keeps_versions()
        }
        ("replication.session_token", _) | ("replication.read_path", Some("follower_session")) => {
            product.ability(Ability::SessionReads) != Some(false)
        }
        ("replication.ack_level", Some("leader_fsync" | "k_fsync")) => product.ability(Ability::Flush) != Some(false),
        _ if field.starts_with("replication.failover") => product.ability(Ability::Failover) != Some(false),
        _ => true,
    }
}

/// The reason why an edit is not available.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unavailable {
    /// The product lacks the setting.
    Product(P),
    /// Another company runs the part.
    Provider(&'static str),
}

impl DatasetView<'_> {
    /// Whether it names a product of the catalogue, whose protocol no setting replaces.
    pub(crate) fn has_known_product(&self) -> bool {
        self.raw.product.is_some_and(|product| product != P::Other)
    }
}

impl System<'_> {
    /// Whether the product behind a setting leaves it to the application.
    pub(crate) fn needs_code(&self, edit: &Edit) -> bool {
        let Some(id) = edit.path().strip_prefix("queue.").and_then(|rest| rest.strip_suffix(".dlq")) else {
            return false;
        };
        let broker = self.dataset(id).or_else(|| self.queue(id)?.topic());
        broker.and_then(|d| d.raw.product).is_some_and(|product| product.ability(Ability::DeadLetters) == Some(false))
    }

    /// Why the owner of the brief cannot make an edit; `None` if it is possible.
    pub(crate) fn unavailable(&self, edit: &Edit) -> Option<Unavailable> {
        let Edit::Set { path, value } = edit else { return None };
        let mut steps = path.splitn(3, '.');
        let (kind, id, field) = (steps.next()?, steps.next()?, steps.next()?);
        match kind {
            "dataset" => {
                let product = self.brief.dataset.get(id)?.product?;
                let own = field.strip_prefix("operation.").and_then(|rest| rest.split_once('.'));
                let field = own.map_or(field, |(_, field)| field);
                (!has_setting(product, field, value.as_str())).then_some(Unavailable::Product(product))
            }
            "service" if matches!(field, "replicas" | "placement" | "spread") => {
                self.service(id).filter(ServiceView::is_external).map(|s| Unavailable::Provider(s.id.text()))
            }
            "queue" => {
                let queue = self.queue(id)?;
                // A queue that we fill in front of a provider is ours.
                let ours =
                    queue.raw.kind == Some(QueueKind::DbOutbox) || queue.senders().iter().any(|c| !c.is_awaited());
                let host = self.service(queue.raw.on.as_ref()?).filter(|s| s.is_external() && !ours)?;
                Some(Unavailable::Provider(host.id.text()))
            }
            _ => None,
        }
    }
}
