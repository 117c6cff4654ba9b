//! The tables of transactions and of locks.

use super::Cell;
use crate::evaluation::numbers::prelude::*;

#[derive(Debug)]
pub(crate) struct Transaction {
    pub at: FieldRef,
    pub participants: Phrase,
    pub protocol: Cell,
    /// Whether one store commits it at its usual isolation, so that there is nothing to review.
    pub is_plain: bool,
    pub steps: Vec<Step>,
}

/// A step of a saga, in the words of the author.
#[derive(Debug)]
pub(crate) struct Step {
    pub name: String,
    pub compensation: Option<String>,
    pub is_pivot: bool,
}

#[derive(Debug)]
pub(crate) struct Lock {
    pub at: FieldRef,
    pub protects: Phrase,
    pub store: Phrase,
    pub lease: Phrase,
    pub has_ttl: bool,
    pub fencing: Cell,
}

/// The name of a part that may be written with its kind.
fn part(id: &str) -> Phrase {
    phrase!("`{}`", id.rsplit_once('.').map_or(id, |(_, name)| name))
}

pub(crate) fn transactions(w: &System<'_>) -> Vec<Transaction> {
    let row = |t: TransactionView<'_>| {
        let stated = t.stated();
        let step = |step: &crate::model::brief::Step| {
            let name = step.id.clone()?;
            let is_pivot = stated.pivot_step().as_ref().is_some_and(|pivot| pivot.id.text() == name);
            Some(Step { name, compensation: step.compensation.clone().filter(|how| how != "none"), is_pivot })
        };
        let isolation = stated.isolation().map_or_else(String::new, |level| format!(", {}", level.in_prose()));
        Transaction {
            at: t.at,
            participants: Phrase::join(stated.participants().elements().map(|own| part(own)), "and"),
            protocol: Cell::stated(stated.protocol().map(|own| format!("{}{isolation}", protocol_name(own)))),
            is_plain: *stated.protocol() == Some(TxnProtocol::LocalAcid) && isolation.is_empty(),
            steps: stated.steps().elements().filter_map(step).collect_vec(),
        }
    };
    w.transactions().map(row).collect_vec()
}

fn protocol_name(protocol: TxnProtocol) -> &'static str {
    match protocol {
        TxnProtocol::Cas => "compare-and-set",
        TxnProtocol::LocalAcid => "a local transaction",
        TxnProtocol::TwoPcDbInternal => "the two-phase commit of its store",
        TxnProtocol::TwoPcXa => "two-phase commit (XA)",
        TxnProtocol::Percolator => "Percolator",
        TxnProtocol::Calvin => "Calvin",
        TxnProtocol::SagaOrchestrated => "an orchestrated saga",
        TxnProtocol::SagaChoreo => "a choreographed saga",
        TxnProtocol::Tcc => "try, confirm and cancel (TCC)",
        TxnProtocol::Outbox => "an outbox",
        TxnProtocol::ListenToYourself => "events that the writer also consumes",
        TxnProtocol::Custom => "a custom protocol",
        TxnProtocol::None => "none",
    }
}

pub(crate) fn locks(w: &System<'_>, figures: &[Figure]) -> Vec<Lock> {
    let row = |l: LockView<'_>| {
        let stated = l.stated();
        let needed = figures.iter().find(|f| (f.id, f.part, f.at) == ("D40", "needed", l.at) && !f.assumed());
        let needed = needed
            .and_then(|f| f.amount.number())
            .map_or_else(Phrase::new, |ms| phrase!(", of {} needed", show_ms(ms)));
        let lease = [
            stated.ttl().as_ref().map(|ttl| ttl.value().map_or(phrase!("unlimited"), Phrase::of)),
            stated.hold_p99().map(|held| phrase!("held for {held} (p99)")),
            stated.client_margin().map(|margin| phrase!("margin {margin}{needed}")),
        ];
        let fencing = stated.fencing().as_ref().and_then(|fencing| {
            let checkers = Phrase::join(fencing.checked_by.elements().map(|own| part(own)), "and");
            Some(match fencing.token? {
                FencingToken::None => phrase!("none"),
                FencingToken::Monotonic if checkers.is_empty() => phrase!("a token"),
                FencingToken::Monotonic => phrase!("a token, checked by {checkers}"),
            })
        });
        Lock {
            at: l.at,
            protects: Phrase::join(stated.protects().elements().map(|own| part(own)), "and"),
            store: stated
                .store()
                .as_ref()
                .map(|store| part(store))
                .or(stated.provider().map(|provider| provider.in_prose().into()))
                .unwrap_or_default(),
            lease: lease.into_iter().flatten().joined("; "),
            has_ttl: stated.ttl().is_some(),
            fencing: Cell::stated(fencing),
        }
    };
    w.locks().map(row).collect_vec()
}
