//! The burst calculator: backlog, and requests rejected by a limit.

use crate::app::tasks::calc::prelude::*;
use crate::formulas::queueing::{burst, held, limited};

/// `calc burst`.
pub static BURST: Calculator = Calculator {
    name: "burst",
    about: "Calculate the backlog, wait and drain time after a burst, and how much a rate limit rejects",
    flags: &[
        required("rate", Rate, "Arrival rate at the peak"),
        required("capacity", Rate, "Processing rate of the service"),
        with_default("ratio", Number, "2", "Burst rate relative to the peak"),
        with_default("length", Span, "10s", "Duration of the burst"),
        optional("limit", Rate, "Sustained rate of the limiter (refill rate of a token bucket)"),
        with_default("tokens", Count, "0", "Bucket size in tokens (with --limit)"),
        optional("concurrent", Count, "Maximum concurrent requests (with --service)"),
        optional("service", Span, "Mean service time of a request"),
    ],
    results: &[
        ("burst_rate", "/s", "arrival rate during the burst"),
        ("backlog", "count", "backlog at the end of the burst, without a limit"),
        ("wait_ms", "ms", "maximum wait"),
        ("drain_ms", "ms", "drain time"),
        ("tokens_needed", "count", "tokens or slots required to accept the whole burst"),
        ("turned_away", "fraction", "rejected during the burst"),
        ("recovery_ms", "ms", "time until the limiter has recovered"),
    ],
    numbers: &["D59"],
    example: "--rate 600/s --capacity 1000/s --ratio 3 --length 10s --limit 1000/s --tokens 5000",
    run: burst_of,
};

fn burst_of(x: &Inputs, out: &mut Results) -> Result<(), Failure> {
    let (rate, ratio, length, capacity) = (x.num("rate")?, x.num("ratio")?, x.num("length")?, x.num("capacity")?);
    let found = burst(rate, ratio, length, capacity)?;
    out.put("burst_rate", found.rate_per_s);
    out.put("backlog", found.backlog);
    out.put("wait_ms", found.wait_ms);
    if let Ok(ms) = found.drain_ms {
        out.put("drain_ms", ms);
    }
    let limit = match (x.opt("limit"), x.has("concurrent")) {
        (Some(_), true) => return Err(Failure::new("--limit, --concurrent: a limiter is one or the other")),
        (Some(limit), false) => Some((limit, f64::from(x.count("tokens")?))),
        (None, true) => {
            let Some(busy) = x.opt("service").filter(|x| *x > 0.0) else {
                return Err(Failure::new("--concurrent requires --service, the mean service time of a request"));
            };
            Some(held(f64::from(x.count("concurrent")?), busy, rate, capacity))
        }
        (None, false) => None,
    };
    if let Some((passes, room)) = limit {
        let l = limited(rate, ratio, length, passes, room)?;
        out.put("tokens_needed", l.needed);
        out.put("turned_away", l.turned_away);
        if let Ok(ms) = l.recovery_ms {
            out.put("recovery_ms", ms);
        }
    }
    Ok(())
}
