//! A claim: a property promised for an entity, its inputs, and the model that checks it.

use std::borrow::Cow;

use super::case::Case;
use crate::evaluation::model_check::models::Property;
use crate::evaluation::numbers::prelude::*;

/// Why no model checks a claim.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NoModel {
    #[error("no model covers {0}")]
    NotCovered(Cow<'static, str>),
    #[error("no model of this kind checks whether it {}", .0.says())]
    NotChecked(Property),
    #[error("{0} is not stated")]
    NotStated(&'static str),
    #[error("{size} exceed the model's limit of {most} replicas")]
    TooLarge { size: String, most: u64 },
    #[error("its quorums exceed the number of replicas")]
    Impossible,
}

/// A promise in a brief that a model can check.
#[derive(Debug, Clone, PartialEq)]
pub struct Claim {
    /// Stable name: the property and the entity, as in `linearizable/dataset.orders.operation.place`.
    pub id: String,
    /// The entity.
    pub at: FieldRef,
    /// The claimed property.
    pub property: Property,
    /// The property checked in the model: the claimed one or its equivalent there.
    pub judged: Property,
    /// In words: "orders.place is linearizable".
    pub text: String,
    /// The field that claims it, and the settings that decide it, the one to change first.
    pub paths: Vec<FieldRef>,
    /// Every field that the model is derived from.
    pub trace: Provenance,
    /// The model, or why there is none.
    pub case: Result<Case, NoModel>,
}

impl Claim {
    /// A claim about an entity, displayed as `name`, with no model yet.
    pub(super) fn new(at: &FieldRef, name: &str, property: Property) -> Self {
        let text = format!("{name} {}", property.says());
        Self {
            id: format!("{}/{at}", property.name()),
            at: *at,
            property,
            judged: property,
            text,
            paths: Vec::new(),
            trace: Provenance::new(),
            case: Err(NoModel::NotCovered("it".into())),
        }
    }

    /// Sets the model, unless it cannot check the claimed property.
    pub(super) fn case(mut self, case: Result<Case, NoModel>) -> Self {
        self.case = case.and_then(|case| {
            if case.machine.judges().has(self.judged) { Ok(case) } else { Err(NoModel::NotChecked(self.property)) }
        });
        self
    }

    /// Whether a command-line name selects this claim: by its id, its entity or a parent of the entity.
    pub fn is_named(&self, name: &str) -> bool {
        let at = self.at.to_string();
        let below = |whole: &str| whole.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
        self.id == name || below(&at)
    }
}
