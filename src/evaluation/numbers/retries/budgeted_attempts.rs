//! D22: the attempts of a call that its retry budget allows when all of them fail.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::retry::budget;

number! {
    "D22" "budget-limited-amplification" "attempts with budget", compute;
    formula "product of (1 + b_i), where b = fraction + min_rate x clients / load";
    assumes "steady state; every client sends enough traffic for its retry ratio to be meaningful";
    Upper "SREBOOK, FINAGLE";
    VALUE = "" "attempts with budget" Lower "Maximum attempts per call, on average, while the retry budget is enforced.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    // Only the call graph knows the load, against which the minimum of a budget counts.
    let with_minimum: foldhash::HashMap<usize, _> = w.graph.links.iter().map(|link| (link.call, link.retry)).collect();
    for (place, c) in w.calls().enumerate().filter(|(_, c)| c.retry().budget.is_some()) {
        let mut t = w.trace();
        let retry = c.take_retry(&mut t);
        c.take_budget(&mut t);
        let held = Amount::Factor(with_minimum.get(&place).unwrap_or(&retry).within_budget());
        let f = out.push(&VALUE, &c.at, held, &t);
        if c.retry_budget_kind().value == Some(RetryBudgetKind::TokenBucket) {
            // gRPC stops at half of its tokens.
            let spent = if c.client().is_some_and(|p| p.name == "grpc") { 2 } else { 1 };
            let burst = c.retry_budget_tokens().value.map(|tokens| tokens / spent).zip(c.retry_budget_cost().value);
            if let Some(Ok(n)) = burst.map(|(tokens, cost)| budget::bucket_retries(tokens, cost)) {
                f.tell(|| format!("a full token bucket first allows a burst of {n} retries"));
            }
        }
    }
}
