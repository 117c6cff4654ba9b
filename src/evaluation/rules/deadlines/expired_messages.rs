//! DDL-06: messages are processed after their sender has given up.

use foldhash::HashMap;

use super::{down, timeout_ms, waits};
use crate::evaluation::rules::prelude::*;
use crate::model::system::wait::left_for;

rule!("DDL-06" "queue-outlives-caller" Warn Justified Latency, "messages are processed after their sender has given up", topic Deadlines);

/// The calls that wait for the processing of a queue's messages.
fn waiting<'a>(w: &'a System<'a>, q: &QueueView<'a>, by_queue: &HashMap<&str, Vec<usize>>) -> Vec<CallView<'a>> {
    let filled = by_queue.get(q.id.as_ref()).into_iter().flatten();
    let mut found: Vec<CallView<'a>> = filled.filter_map(|n| w.call_at(*n)).collect_vec();
    if let Some(on) = q.stated().on() {
        found.extend(w.call(on));
        // A queue in memory holds the requests to its service; a broker holds what the service sends.
        if *q.stated().kind() == Some(QueueKind::InMemory) && w.service(on).is_some() {
            found.extend(w.calls_to(on));
        }
    }
    found.retain(waits);
    found
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    if w.stated().queue().is_empty() {
        return;
    }
    let mut by_queue: HashMap<&str, Vec<usize>> = HashMap::default();
    for (i, call) in w.stated().call().values().enumerate() {
        if let Some(q) = &call.queue {
            by_queue.entry(q).or_default().push(i);
        }
    }
    for q in w.queues() {
        let mut longest: Option<(f64, String, Provenance)> = None;
        let mut keep = |ms: f64, who: &str, t: Provenance| {
            if longest.as_ref().is_none_or(|(most, ..)| ms > *most) {
                longest = Some((ms, who.to_owned(), t));
            }
        };
        let mut lacking = out.trace();
        let found = waiting(w, &q, &by_queue);
        for c in &found {
            let mut t = out.trace();
            let mut above = left_for(w, c, &mut t).map(|(ms, _)| ms);
            let own = if c.stated().timeout().is_some() { timeout_ms(c) } else { None };
            // A default further up does not shorten a stated timeout.
            if own.is_some() && !t.is_proven() {
                above = None;
            }
            if own.is_some_and(|own| above.is_none_or(|ms| own < ms)) {
                t = out.trace();
                t.take(c.timeout());
            }
            match [own, above].into_iter().flatten().min_by(f64::total_cmp) {
                Some(ms) => keep(ms, c.id, t),
                None => lacking.missing.push(c.at.field("timeout")),
            }
        }
        let entry = q.stated().on().as_ref().filter(|_| *q.stated().kind() == Some(QueueKind::InMemory));
        let place = entry.and_then(|on| w.graph.index.get(&on.id).copied());
        for (x, _) in w.workloads().zip(&w.graph.reach).filter(|(_, r)| r.entry.is_some() && r.entry == place) {
            let mut t = out.trace();
            match t.num(x.deadline()) {
                Some(ms) => keep(ms, x.id, t),
                None => lacking.extend(&t),
            }
        }
        let Some((limit, who, mut t)) = out.needed(longest, rule, &q.at, &lacking) else { continue };
        let age = match t.take(q.max_age()) {
            Some(Or::A(age)) if age.get() > limit => format!("up to {age}"),
            Some(Or::B(_)) => "without a limit".to_owned(),
            _ => continue,
        };
        let others = t.inputs.iter().map(|i| i.at).filter(|at| *at != q.at.field("max_age")).collect_vec();
        out.report(rule, &[&q.at], t, |finding| {
            let text = format!("messages wait {age}, but {who} gives up after {}", show_ms(limit));
            let finding = finding
                .about(text)
                .fields(["max_age"])
                .condition(format!("messages can wait longer than {}", show_ms(limit)));
            let mut finding = others.iter().fold(finding, |finding, at| finding.because(*at));
            if let Some(short) = down(limit) {
                finding = finding.set(
                    0,
                    format!("drop messages older than {short} instead of processing them"),
                    "max_age",
                    short.to_string(),
                );
            }
            let released: Vec<Edit> = found.iter().map(|c| set(&c.at, "async", true)).collect_vec();
            if released.is_empty() || place.is_some() {
                return finding;
            }
            finding.fix(2, "respond to the caller without waiting for the queue", released)
        });
    }
}
