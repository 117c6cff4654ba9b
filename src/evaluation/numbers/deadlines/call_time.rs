//! D24: how long a call with all of its retries can take.

use crate::evaluation::numbers::prelude::*;
use crate::model::system::wait::{hard_limit, left_for, must_fit, waits};
use crate::text;

number! {
    "D24" "worst-case-call-time" "worst-case call time", compute;
    formula "sum of timeouts + sum of min(cap, base x factor^(i-1)) between attempts";
    assumes "attempts run one after the other, each until its timeout; the timeout includes connecting";
    Upper "AWSTRJ, AWSJIT";
    WORST = "worst" "worst-case call time" Lower "Time until the caller gives up when every attempt times out.";
    MEAN = "mean" "call time, mean backoff" Lower "The same with backoff delays at their mean instead of their maximum.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for (c, known) in w.calls().zip(waits(w)) {
        let Some((wait, t)) = known else { continue };
        let Some(longest) = wait.worst_ms() else {
            // An inherited deadline ends the call when its caller gives up.
            let inherits = c.deadline_source().value == Some(DeadlineSource::Inherit);
            let above = left_for(w, &c, &mut Provenance::new()).filter(|(ms, _)| inherits && *ms > 0.0);
            let mut t = t.clone();
            let amount = match &above {
                Some((ms, _)) => Amount::Ms(*ms),
                None => Amount::Undefined("no timeout and no deadline: a call may never end".to_owned()),
            };
            if let Some((_, limit)) = above {
                left_for(w, &c, &mut t);
                let f = out.push(&WORST, &c.at, amount, &t);
                f.tell(|| limit.describe(w).into_string());
            } else {
                out.push(&WORST, &c.at, amount, &t);
            }
            continue;
        };
        let amount = or_undefined(longest.map(Amount::Ms));
        let f = out.push(&WORST, &c.at, amount, t);
        f.tell(|| text::count(wait.attempts, "attempt"));
        if let Some((ms, limit)) = hard_limit(w, &c, &mut Provenance::new()).filter(|(ms, _)| *ms > 0.0) {
            f.aim(must_fit(w, &c).then_some(Amount::Ms(ms))).tell(|| limit.describe(w).into_string());
        }
        if let (Some(Ok(time)), true) = (wait.attempts_ms(), wait.attempts > 1) {
            let mean = Amount::Ms(time.mean_ms.min(wait.deadline.unwrap_or(f64::MAX)));
            out.push(&MEAN, &c.at, mean, t);
        }
    }
}
