//! LCK-01: a correctness lock has no fencing token.

use super::{fence, for_correctness, for_efficiency, protected};
use crate::evaluation::rules::prelude::*;

rule!(
    "LCK-01" "lock-without-fence" Error Never Data, "a correctness lock has no fencing token", topic TwoHolders, breaks [Exclusion],
    headline "two holders of {part} can write at the same time"
);

fn check(rule: &'static Rule, l: &LockView<'_>, out: &mut Out<'_>) {
    let mut t = out.trace();
    if !for_correctness(l, &mut t) || t.take(l.fencing_token()) != Some(FencingToken::None) {
        return;
    }
    if is_left_to_steps(l.system(), &l.at, &t) {
        return;
    }
    out.report(rule, &[&l.at], t, |finding| {
        let protects = protected(l);
        let what = if protects.is_empty() { "the protected resource".to_owned() } else { protects.join(", ") };
        let cause = match (*l.system().clock().stated().max_pause(), *l.stated().ttl()) {
            (Some(Or::A(pause)), Some(Or::A(ttl))) if pause.get() >= ttl.get() => {
                format!("a pause of {pause} outlasts the ttl of {ttl}, and the old holder")
            }
            _ => "a holder that pauses past the ttl".to_owned(),
        };
        finding
            .about(format!("without a fencing token, {cause} can still write to {what}"))
            .fields(["fencing.token", "purpose"])
            .fix(2, format!("add a monotonic fencing token, checked by {what}"), fence(l, &protects))
            .fix(1, "declare it an efficiency lock, if two concurrent holders are harmless", for_efficiency(l))
    });
}
