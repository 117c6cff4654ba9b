//! FLW-03: a field claims a protection that the steps do not have.

use crate::evaluation::flows::{Excerpt, Spot};
use crate::evaluation::rules::prelude::*;
use crate::model::system::flows::Use;

rule!("FLW-03" "steps-contradict-field" Error Justified Data, "the steps contradict a field", topic Contradiction, breaks [Once, Exclusion, Atomicity, Consistency]);

/// The field, the words for its claim and for the step, and the repair.
type Contradiction = (FieldRef, Phrase, &'static str);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let mut reported = Vec::new();
    for step in w.uses() {
        let found = [key, token, outbox, replica].iter().find_map(|test| test(w, step));
        let Some((field, words, repair)) = found.filter(|(field, ..)| !reported.contains(field)) else { continue };
        reported.push(field);
        let spot =
            Spot { field: FieldRef::entity("flow", &step.flow).field("steps"), offset: step.item.line.at.offset };
        out.report(rule, &[&field.field("")], out.trace(), |f| {
            f.about(words)
                .quoting(Excerpt { spot, story: None })
                .because(field)
                .advise(phrase!("{repair}, or correct {}", crate::model::brief::field_names::fields_in_words([field])))
        });
    }
}

fn key(w: &System<'_>, step: &Use) -> Option<Contradiction> {
    let call = w
        .call(&step.calls.first()?.id?)
        .filter(|call| call.callee().is_some_and(|to| to.is_external() && to.at == step.part))?;
    let is_keyless = || w.uses().iter().all(|other| other.calls != step.calls || other.has_key() != Some(true));
    let (words, repair) = match (call.stated().idempotency().as_ref()?.mode?, step.has_key()?) {
        (IdempotencyMode::Keyed, false) if is_keyless() => {
            (phrase!("it is stated as keyed, but {} sends no key", step.flow), "add `key = ...` to the step")
        }
        (IdempotencyMode::None, true) => {
            (phrase!("it is stated as not idempotent, but {} relies on a key", step.flow), "remove the key")
        }
        _ => return None,
    };
    Some((call.at.field("idempotency.mode"), words, repair))
}

fn token(w: &System<'_>, step: &Use) -> Option<Contradiction> {
    let token = w.lock(&step.part.id?).filter(|lock| lock.at == step.part)?.fencing_token();
    (token.value == Some(FencingToken::Monotonic) && step.item.binds.is_empty()).then(|| {
        let words = phrase!("it is stated as fenced, but {} takes it without its token", step.flow);
        (token.at, words, "write `token = lock ...` and compare the token in each write")
    })
}

/// A request that publishes by itself, while no relay publishes to that queue.
fn outbox(w: &System<'_>, step: &Use) -> Option<Contradiction> {
    let queue = step.part.id.filter(|_| step.part.kind == "queue")?;
    let is_direct = w.uses().iter().filter(|other| other.part == step.part).all(|other| other.is_in_request)
        && w.uses().iter().any(|other| other.flow == step.flow && other.is_write());
    let takes_part = |id: Id| id == queue || Some(id) == step.service;
    let transaction = w.transactions().filter(|_| is_direct).find(|x| {
        *x.stated().protocol() == Some(TxnProtocol::Outbox)
            && x.stated().participants().elements().any(|part| takes_part(part.id))
    })?;
    let words = phrase!("it is stated as an outbox, but {} publishes to {queue} itself", step.flow);
    Some((transaction.at.field("protocol"), words, "insert the message in the transaction and publish it from a timer"))
}

fn replica(w: &System<'_>, step: &Use) -> Option<Contradiction> {
    let reads =
        w.dataset(&step.part.id.filter(|_| step.is_at_replica())?)?.operations().filter(|o| !o.writes()).collect_vec();
    let are_strong = reads.iter().all(|o| o.stated().consistency().as_ref().is_some_and(Consistency::linearizable));
    let words = phrase!("it is stated as linearizable, but {} reads the replica", step.flow);
    Some((reads.first().filter(|_| are_strong)?.at.field("consistency"), words, "read from the leader"))
}
