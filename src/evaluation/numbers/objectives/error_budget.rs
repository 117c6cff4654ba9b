//! D01: how much may fail within the window of an objective.

use crate::evaluation::numbers::prelude::*;
use crate::formulas::slo;

number! {
    "D01" "error-budget" "error budget", compute;
    formula "(1 - SLO) x window; (1 - SLO) x requests";
    assumes "requests are spread evenly over the window; an outage at the peak costs more requests than its duration suggests";
    Exact "SREBOOK";
    TIME = "time" "error budget" Higher "Downtime that the objective allows within its window.";
    REQUESTS = "requests" "allowed failed requests" Higher "Requests that may fail within the window without breaking the objective.";
}

fn compute(s: &SloView<'_>, out: &mut Figures) {
    let mut t = s.system().trace();
    let (Some(objective), Some(window)) = (t.num(s.objective()), t.num(s.window())) else { return };
    let amount = or_undefined(slo::budget_ms(objective, window).map(Amount::Ms));
    out.push(&TIME, &s.at, amount, &t);
    let workload = s.stated().workload().as_ref().and_then(|id| s.system().workload(id));
    let Some(workload) = workload else { return };
    if let Some(rate) = t.num(workload.rate_avg()) {
        let requests = rate * window / 1000.0;
        let amount = or_undefined(slo::budget_requests(objective, requests).map(Amount::Count));
        out.push(&REQUESTS, &s.at, amount, &t);
    }
}
