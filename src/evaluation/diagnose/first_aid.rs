//! The kind of an incident and its product, and the first aid that follows from them.

use serde::Serialize;

use super::advice::{Action, Inquiry, Offered};
use super::commands::Command;
use super::situation::Situation;
use super::stores::{self, PRODUCT};
use super::table::prompts::UNKNOWN;
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::model::brief::catalogue::{AidStep, IncidentKind, Turn};
use crate::text::{capital, join};

#[derive(Debug, Clone, Serialize)]
pub(crate) struct FirstAid {
    /// "Split brain on Redis with Sentinel".
    pub title: String,
    kind: &'static str,
    /// The product whose steps these are; `other` for the general ones.
    pub product: &'static str,
    pub steps: Vec<AidStep>,
    /// Whether the steps are general, and whether they were run.
    pub remark: String,
}

impl FirstAid {
    /// Its first step, with the traps as its danger.
    pub(super) fn action(&self) -> Option<Action> {
        let first = self.steps.first()?;
        let traps = self.steps.iter().filter(|step| step.step == Turn::Never);
        let danger: Vec<&str> =
            traps.flat_map(|trap| [Some(&*trap.says), trap.because.as_deref()]).flatten().collect_vec();
        let look_for = first.because.as_deref().unwrap_or_default().trim_end_matches('.');
        let command = |command: &String| Command {
            product: self.product,
            command: command.clone().into(),
            look_for: look_for.to_owned().into(),
        };
        Some(Action::new(first.says.clone(), danger.join(" "), first.commands.iter().map(command).collect_vec()))
    }

    pub fn is_general(&self) -> bool {
        self.product == StoreProduct::Other.word()
    }

    /// Whether a step is marked, because it was not run while others were. A trap is nothing to run.
    pub fn is_marked(&self, step: &AidStep) -> bool {
        step.step != Turn::Never && step.run.is_none() && self.steps.iter().any(|other| other.run.is_some())
    }
}

fn runs(steps: &[AidStep]) -> String {
    let all = || steps.iter().filter(|step| step.step != Turn::Never).map(|step| step.run.as_deref());
    // "PostgreSQL 18, Patroni 4.1" covers "PostgreSQL 18".
    let is_covered = |own: &&str| all().flatten().any(|other| other != *own && other.contains(own));
    let on: indexmap::IndexSet<&str> = all().flatten().filter(|own| !is_covered(own)).collect();
    match (on.is_empty(), all().all(|run| run.is_some())) {
        (true, _) => "These steps were not tested on a real cluster.".to_owned(),
        (false, true) => format!("Tested on {}.", join(on, "and")),
        (false, false) => format!("Tested on {}, except the steps with *.", join(on, "and")),
    }
}

impl Situation {
    /// The store, if only one is in question.
    pub(super) fn store(&self) -> Option<StoreProduct> {
        if let [only] = self.stores[..] { Some(only).filter(|own| *own != StoreProduct::Other) } else { None }
    }

    pub(super) fn title(&self, kind: IncidentKind) -> String {
        let on = self.store().map(|store| format!(" on {}", store.title())).unwrap_or_default();
        format!("{}{on}", capital(&kind.in_prose()))
    }

    pub(super) fn first_aid(&self, kind: IncidentKind) -> FirstAid {
        let own = self.store().map(|store| (store, store.first_aid(kind))).filter(|(_, steps)| !steps.is_empty());
        let (product, mut steps) = own.unwrap_or_else(|| (StoreProduct::Other, StoreProduct::Other.first_aid(kind)));
        // Files that leave the fork open are worth making again.
        steps.retain(|step| {
            !(step.compares_members() && self.compared.as_ref().is_some_and(|own| own.commands.is_empty()))
        });
        let remark = match self.store() {
            _ if product != StoreProduct::Other => runs(&steps) + " Capitals are placeholders.",
            Some(store) if store.is_hosted() && kind.endangers_data() => {
                format!(
                    "This is general advice. The hosts of {} are its provider's: call their support now.",
                    store.title()
                )
            }
            Some(store) => format!("This is general advice, and not for {} alone.", store.title()),
            None => "This is general advice.".to_owned(),
        };
        // Someone who says "Redis" may run Sentinel.
        let is_built_on = |own: &StoreProduct| {
            own.record().replicates_like_engine && own.engine().is_some() && own.engine() == self.store()
        };
        let other = stores::with_first_aid(kind).filter(is_built_on);
        let remark = other.fold(remark, |text, own| format!("{text} For {}, choose the product {own}.", own.title()));
        let doubt = if self.is_kind_read { " If it is another kind, answer kind=unknown." } else { "" };
        let remark = remark + doubt;
        FirstAid { title: self.title(kind), kind: kind.word(), product: product.word(), steps, remark }
    }

    /// The question for the product; `None` if no product has its own steps.
    pub fn product_question(&self, kind: IncidentKind) -> Option<Inquiry> {
        let known: Vec<StoreProduct> = stores::with_first_aid(kind).collect_vec();
        let named = self.stores.iter().copied().filter(|own| *own != StoreProduct::Other);
        let others = known.iter().copied().filter(|own| self.stores.iter().all(|named| named.title() != own.title()));
        let stores = named.chain(others).chain([StoreProduct::Other]);
        let choices = stores.map(|store| Offered { answer: store.word(), meaning: store.title() });
        (!known.is_empty()).then(|| Inquiry {
            id: PRODUCT.to_owned(),
            text: "Which product is it?".to_owned(),
            look: "",
            why: "each product has its own commands, and its own trap",
            choices: choices.chain([Offered { answer: UNKNOWN.word, meaning: UNKNOWN.label }]).collect_vec(),
            commands: Vec::new(),
        })
    }
}
