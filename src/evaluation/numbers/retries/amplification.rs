//! D20: the load that the retries of all layers can cause on a service.

use std::fmt::Write as _;

use super::path::{PathInputs, Paths};
use super::timeline;
use crate::evaluation::numbers::prelude::*;
use crate::model::system::resolved::entity;

number! {
    "D20" "worst-case-amplification" "worst-case amplification", compute;
    formula "load_in(service) = sum over calls of load(caller) x share of requests that make the call x attempts, in topological order";
    assumes "every attempt at every layer fails and is retried";
    Upper "SREBOOK";
    WORST = "worst" "worst-case amplification" Lower "Calls that reach this service per user request when every attempt fails.";
    EXPECTED = "expected" "expected amplification" Lower "Calls per user request at the stated availability.";
    BUDGETED = "budgeted" "budgeted amplification" Lower "Calls per user request when every attempt fails and retry budgets are enforced.";
    LOAD = "load" "worst-case load" Lower "Requests per second on this service when every attempt fails.";
    HANG = "hang" "calls while it hangs" Lower "Calls per user request that reach this service when it accepts requests but never answers.";
}

fn compute(w: &System<'_>, out: &mut Figures) {
    let g = &w.graph;
    if let Some(first) = g.cycle.first() {
        let why = format!("no bound: the calls form a cycle ({})", g.cycle_text());
        let at = entity("service", &g.services[*first]);
        out.push(&WORST, &at, Amount::Undefined(why), &w.trace());
        return;
    }
    let Some(paths) = Paths::new(w) else { return };
    let worst = |v: usize| g.amplified(v).map_or(0.0, |(l, _)| l.worst[v] / l.base[v]);
    let deepest = (0..g.services.len()).max_by(|a, b| worst(*a).total_cmp(&worst(*b)).then(b.cmp(a)));
    let (mut plain, mut held) = (PathInputs::new(w, false), PathInputs::new(w, true));
    let mut ends = Vec::new();
    for (v, id) in g.services.iter().enumerate() {
        let path = paths.to(v);
        let Some((loads, entered)) = g.amplified(v).filter(|_| path.last.is_some()) else { continue };
        let (base, at, calls) = (loads.base[v], entity("service", id), paths.calls(w, v));
        if g.outgoing[v].is_empty() {
            ends.push(timeline::Path { service: v, calls: calls.clone(), factor: path.factor });
        }
        let t = plain.to(v, &paths, &calls);
        let factor = Amount::Factor(loads.worst[v] / base);
        let f = out.push(&WORST, &at, factor, &t);
        f.tell(|| shown_path(w, &calls));
        let hidden =
            |c: &crate::model::brief::Call| c.attempts.is_some() && c.hidden_retries != Some(CallHiddenRetries::Known);
        if calls.iter().filter_map(|n| w.stated().call().get_index(*n)).any(|(_, c)| hidden(c)) {
            f.say("higher if an SDK, mesh or proxy also retries");
        }
        if deepest == Some(v) {
            let worst = g.worst_paths(5);
            if worst.len() > 1 {
                let lines: Vec<String> = worst.iter().map(|(calls, x)| worst_line(w, calls, *x)).collect_vec();
                f.tell(|| format!("worst paths: {}", lines.join(", ")));
            }
        }
        let expected = Amount::Factor(loads.expected[v] / base);
        let mut e = t.clone();
        if let Some(s) = w.service(id) {
            e.take(s.availability());
        }
        out.push(&EXPECTED, &at, expected, &e);
        let b = held.to(v, &paths, &calls);
        let within = Amount::Factor(loads.budgeted[v] / base);
        out.push(&BUDGETED, &at, within, &b);
        if entered {
            let mut t = t;
            let Some(s) = w.service_at(v) else { continue };
            s.take_admitted(&mut t);
            let load = Amount::PerSecond(s.worst_load(loads.worst[v]));
            let f = out.push(&LOAD, &at, load, &t);
            let retried = w.graph.budgeted_at(id).is_some() && loads.worst[v] > base;
            f.aim(
                w.service(id)
                    .filter(|_| retried)
                    .and_then(|s| *s.stated().capacity())
                    .map(|c| Amount::PerSecond(c.get())),
            );
        }
    }
    timeline::push(w, ends, out);
}

fn shown_path(w: &System<'_>, calls: &[usize]) -> String {
    let mut text = String::new();
    // The end of a long path is the most informative part.
    let skip = calls.len().saturating_sub(6);
    if skip > 0 {
        text.push_str("... ");
    }
    for (i, number) in calls[skip..].iter().enumerate() {
        let (Some(c), Some((from, to))) = (w.call_at(*number), w.graph.ends[*number]) else { continue };
        if i == 0 {
            text.push_str(&w.graph.services[from]);
        }
        let _ = write!(text, " > {} x{}", w.graph.services[to], c.retry().requests);
    }
    text
}

fn worst_line(w: &System<'_>, calls: &[usize], attempts: f64) -> String {
    format!("{} ({}x)", w.graph.path_text(calls), show_short(attempts))
}
