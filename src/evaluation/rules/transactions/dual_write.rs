//! TXN-02: one change is written to two stores without an outbox.

use foldhash::HashSet;

use super::outbox;
use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::Ability;

rule!(
    "TXN-02" "dual-write" Error Never Data, "one change is written to two stores without an outbox", topic TornChange, breaks [Atomicity],
    headline "a crash can leave a change half done"
);

fn check(rule: &'static Rule, x: &TransactionView<'_>, out: &mut Out<'_>) {
    let w = x.system();
    let bare = matches!(*x.stated().protocol(), Some(TxnProtocol::None | TxnProtocol::LocalAcid));
    if !bare || x.stated().outbox().as_ref().is_some_and(|o| o.via.is_some()) {
        return;
    }
    let (mut stores, mut services, mut brokers) = (Vec::new(), Vec::new(), Vec::new());
    for name in x.stated().participants().elements().map(|p| p.id.as_ref()) {
        if w.service(name).is_some() {
            services.push(name);
        } else if w.dataset(name).is_some() {
            stores.push(name);
        } else if w.queue(name).is_some_and(|q| *q.stated().kind() != Some(QueueKind::DbOutbox)) {
            brokers.push(name);
        }
    }
    let touched = x.stated().operations().elements().filter_map(|o| o.split_once('.').map(|(d, _)| d)).collect_vec();
    for name in touched {
        if !stores.contains(&name) {
            stores.push(name);
        }
    }
    // Two datasets can be tables of one store; a stated span decides.
    let pair = match *x.stated().span() {
        Some(TxnSpan::CrossService) => {
            let mut all: Vec<&str> = services.iter().chain(&stores).chain(&brokers).copied().collect_vec();
            let mut seen = HashSet::default();
            all.retain(|name| seen.insert(*name));
            Some(if all.len() > 1 { all } else { Vec::new() })
        }
        Some(_) => None,
        None => [&services, &stores].into_iter().find(|names| names.len() > 1).cloned(),
    };
    // A broker is always separate from the store.
    let broker = brokers.first().zip(stores.first().or(services.first())).map(|(b, s)| vec![*s, *b]);
    let Some(pair) = pair.or(broker) else { return };
    let mut t = out.trace();
    t.take(x.protocol());
    // Only two datasets can be in one store.
    if x.span().stated() || brokers.is_empty() && services.len() < 2 {
        t.take(x.span());
    }
    t.take(x.participants());
    out.report(rule, &[&x.at], t, |finding| {
        // A provider reads no outbox.
        let is_provider = |name: &&&str| w.service(name).is_some_and(|s| s.is_external());
        if let (Some(provider), Some(own)) = (pair.iter().find(is_provider), pair.iter().find(|n| !is_provider(n))) {
            let [provider, own] = [provider, own].map(Named);
            return finding
                .says(phrase!(
                    "a crash between the call to {provider} and the write of {own} leaves an effect without a record"
                ))
                .fields(["protocol", "participants"])
                .advise(phrase!("store the intent before the call, and reconcile open intents with {provider}"));
        }
        if let [store, broker] = pair[..]
            && let Some(d) = w.dataset(store)
            && w.queue(broker).is_some()
        {
            let [store, broker] = [store, broker].map(Named);
            let text = phrase!("{} writes to {store} and sends to {broker} separately", x.id);
            let finding = finding
                .says(phrase!("{text}; after a crash in between, only one of the two has happened"))
                .fields(["protocol", "participants"]);
            if d.ability(Ability::Transactions) == Some(false) {
                return finding.advise(phrase!(
                    "{store} has no transactions: send from its change events, or keep an outbox in a store that has them"
                ));
            }
            return finding
                .fix(
                    2,
                    phrase!("store the message in {store} in the same transaction, and relay it (outbox)"),
                    outbox(x),
                );
        }
        let stores = match pair.as_slice() {
            [one, other] => phrase!("{} and {}", Named(one), Named(other)),
            [] => "several services".into(),
            all => all.iter().map(Named).joined(", "),
        };
        let text = phrase!("{} writes to {stores} separately; a crash in between leaves them inconsistent", x.id);
        finding
            .says(text)
            .fields(["protocol", "participants"])
            .fix(2, "write the event in the same transaction, and relay it", outbox(x))
            .set(2, "publish the event first, and update the store from it", "protocol", "listen_to_yourself")
    });
}
