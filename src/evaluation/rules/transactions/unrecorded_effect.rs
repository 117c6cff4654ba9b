//! TXN-12: a service calls a provider and writes money or stock, and no transaction says how the two stay consistent.

use crate::evaluation::rules::prelude::*;
use crate::model::system::hazards::uncoordinated_provider;

rule!("TXN-12" "effect-without-record" Warn Justified Data, "an effect at a provider may never be recorded", topic UnrecordedEffect);

fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let Some((call, store)) = uncoordinated_provider(s) else { return };
    // The transaction of a call and its record has the name of the call.
    let protocol = FieldRef::entity("transaction", call.id).field("protocol");
    let Some(provider) = call.callee().filter(|_| !crate::evaluation::rules::required::skipped(s.system(), &protocol))
    else {
        return;
    };
    let mut t = out.trace();
    t.take(s.datasets());
    t.wait_for(protocol);
    if is_left_to_steps(s.system(), &call.at, &t) {
        return;
    }
    out.report(rule, &[&call.at], t, |finding| {
        finding
            .says(phrase!("{} can fail between its call to {} and its write to {store}", s.id, provider.id))
            .fields(["to"])
            .condition(phrase!("the call changes something at {}", provider.id))
            .advise(phrase!(
                "store the intent in {store} before the call, and reconcile open intents with {}",
                provider.id
            ))
    });
}
