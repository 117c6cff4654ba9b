//! DDL-02: the attempts take longer than the deadline.

use super::fit::with_fixes;
use super::{checks_remaining, waits};
use crate::evaluation::rules::prelude::*;
use crate::model::system::wait::{Wait, hard_limit, waits as waits_of};

rule!(
    "DDL-02" "attempts-exceed-deadline" Error Justified Latency, "the attempts take longer than the deadline", suppressed_by ["DDL-01"], topic LongWait, scan IN_FILES,
    headline "the attempts to reach {callee} take longer than the deadline"
);

const IN_FILES: InFiles = InFiles::new(170, Proof::Stated);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (c, known) in w.calls().zip(waits_of(w)).filter(|(c, _)| waits(c) && !checks_remaining(c)) {
        let Some((wait @ Wait { attempts, timeout: Some(timeout), .. }, inputs)) = known else { continue };
        let (attempts, timeout, mut t) = (*attempts, *timeout, out.trace());
        t.extend(inputs);
        let mut above = out.trace();
        let Some((left, whose)) = hard_limit(w, &c, &mut above) else {
            without_deadline(rule, w, &c, out);
            continue;
        };
        // A client that ends its attempts itself makes only those that fit.
        if above.inputs.iter().any(|i| i.at == c.at.field("deadline.value") && i.origin != Origin::Stated) {
            continue;
        }
        t.extend(&above);
        let Some(Ok(worst)) = wait.attempts_ms().map(|time| time.map(|x| x.worst_ms)) else { continue };
        let known = c.stated().timeout().is_some() && c.attempts().stated() && !above.any_assumed();
        if worst <= left * (1.0 + 1e-9) || !known {
            continue;
        }
        if timeout * f64::from(attempts) > left {
            // The delays between the attempts change nothing then.
            t = out.trace();
            t.take(c.attempts());
            t.take(c.timeout());
            t.extend(&above);
        }
        out.report(rule, &[&c.at], t, |finding| {
            let all = if attempts > 1 { format!(" for {attempts} attempts") } else { String::new() };
            let (needed, worst, has) = (worst, show_ms(worst), show_ms(left));
            let text = phrase!("{} needs up to {worst}{all}, but has only {has} ({})", c.at.named(), whose.describe(w));
            let mut finding = finding.says(text).fields(["attempts", "timeout"]).condition(format!(
                "the delays between the attempts add up to more than {}",
                show_ms((left - timeout * f64::from(attempts)).max(0.0))
            ));
            for input in &above.inputs {
                finding = finding.because(input.at);
            }
            let finding = with_fixes(finding, w, &c, timeout);
            if attempts == 1 || finding.paths.iter().all(|at| *at != c.at.field("deadline.value")) {
                return finding;
            }
            let longer = rounded_up(needed);
            finding.set(
                1,
                format!("extend the deadline to {longer}, so that all {attempts} attempts fit"),
                "deadline.value",
                longer.to_string(),
            )
        });
    }
}

/// Notes that no caller or workload above a call has a deadline, and names the field that would be needed.
fn without_deadline(rule: &'static Rule, w: &System<'_>, c: &CallView<'_>, out: &mut Out<'_>) {
    let place = c.stated().from().as_ref().and_then(|f| w.graph.index.get(&f.id).copied());
    let reach = w.graph.reach.iter().position(|r| place.is_some_and(|v| r.services[v]));
    // The deadline of a workload ends at a queue.
    let workload = reach.and_then(|i| w.workloads().nth(i)).filter(|x| x.stated().deadline().is_none()).map(|x| x.at);
    let mut t = out.trace();
    t.missing.push(workload.map_or_else(|| c.at.field("deadline.value"), |x| x.field("deadline")));
    out.unjudged(rule, std::slice::from_ref(&c.at), &t);
}
