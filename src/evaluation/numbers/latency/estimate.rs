//! D62: the estimated median and p99 of the requests of each workload.

use super::budget::{Range, budgets};
use crate::evaluation::numbers::prelude::*;
use crate::model::system::load::exceeds;
use crate::text::number::rounded;

number! {
    "D62" "request-time" "time of a request", compute;
    formula "the distribution of: client RTT + own time + the calls in turn + the slowest of the parallel calls";
    assumes "times are independent, and lognormal through their stated percentiles; times that are not stated are 0; no queueing, no retries";
    Estimate "TAIL";
    MEDIAN = "" "median request time" Lower "With parallel calls where no order is stated.";
    LONG_MEDIAN = "long" "median request time, at most" Lower "With those calls in turn, and a p99 of five times the median where no tail is stated.";
    P99 = "p99" "p99 request time" Lower "With parallel calls where no order is stated, and without a tail where none is stated.";
    LONG_P99 = "p99_long" "p99 request time, at most" Lower "With those calls in turn, and a p99 of five times the median where no tail is stated.";
}

fn two_digits(ms: f64) -> f64 {
    rounded(ms, 2)
}

fn compute(w: &System<'_>, out: &mut Figures) {
    for budget in budgets(w) {
        let ranges: [(Range, _); 2] = [(budget.median, [&MEDIAN, &LONG_MEDIAN]), (budget.p99, [&P99, &LONG_P99])];
        for (Range { short, long }, [of_short, of_long]) in ranges {
            out.push(of_short, &budget.workload, Amount::Ms(two_digits(short)), &budget.trace);
            // A part without a time can take any.
            if exceeds(two_digits(long), two_digits(short)) && budget.untimed.is_empty() {
                out.push(of_long, &budget.workload, Amount::Ms(two_digits(long)), &budget.trace);
            }
        }
    }
}
