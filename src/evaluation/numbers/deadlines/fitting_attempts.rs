//! D26: how many attempts of a call fit into its deadline.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::deadline::attempts_that_fit;
use crate::model::system::wait::{Wait, backoff_of, hard_limit, must_fit, waits};

number! {
    "D26" "attempts-that-fit" "attempts within deadline", compute;
    formula "largest a with D24(a) <= deadline";
    assumes "every attempt takes its full timeout; every backoff delay takes its full length";
    Lower "AWSTRJ";
    VALUE = "" "attempts within deadline" Higher "Attempts that finish before the deadline when each of them times out.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for (c, known) in w.calls().zip(waits(w)) {
        let mut t = w.trace();
        let Some((ms, _)) = hard_limit(w, &c, &mut t) else { continue };
        let Some((Wait { attempts, timeout: Some(timeout), backoff, .. }, inputs)) = known else { continue };
        t.extend(inputs);
        // A single attempt has no delays, but further ones would have those of a stated backoff.
        let unused =
            (*attempts == 1 && c.backoff_kind().stated() && 2.0 * timeout <= ms).then(|| backoff_of(&c, &mut t));
        let backoff = unused.flatten().unwrap_or(*backoff);
        let fit = attempts_that_fit(ms, *timeout, &backoff, (*attempts).max(10)).map(|n| Amount::Count(f64::from(n)));
        let f = out.push(&VALUE, &c.at, or_undefined(fit), &t);
        f.aim(must_fit(w, &c).then_some(Amount::Count(f64::from(*attempts))));
    }
}
