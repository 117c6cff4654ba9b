//! IDM-07: a client that repeats a request changes money or stock twice.

use crate::evaluation::rules::prelude::*;

rule!("IDM-07" "critical-write-without-key" Warn Justified Data, "a repeated request changes money or stock twice", topic RepeatedRequest; looks_back);

fn check(rule: &'static Rule, d: &DatasetView<'_>, out: &mut Out<'_>) {
    let class = *d.stated().class();
    if !matches!(class, Some(DataClass::Money | DataClass::Inventory)) || d.system().workloads().next().is_none() {
        return;
    }
    let retried: Vec<FieldRef> = out.so_far(rule).filter(|f| f.rule().id == "RTY-01").map(|f| f.at()[0]).collect_vec();
    let unsafe_writes = d.operations().filter(|o| o.writes() && *o.stated().idempotent() == Some(Idempotent::No));
    let open: Vec<_> = unsafe_writes
        .filter(|o| {
            let mut carrying = d.system().calls().filter(|c| c.carried().iter().any(|x| x.at == o.at));
            // RTY-01 and IDM-05 check the retries and redeliveries that the brief describes.
            let queued = d.system().queues().any(|q| q.carried().iter().any(|x| x.at == o.at));
            !queued
                && !carrying
                    .any(|c| c.idempotency_mode().value == Some(IdempotencyMode::Keyed) || retried.contains(&c.at))
        })
        .collect_vec();
    if open.is_empty() {
        return;
    }
    let mut t = out.trace();
    for o in &open {
        t.note(o.at.field("idempotent"), Origin::Stated, Shown::Word("no"));
    }
    if is_left_to_steps(d.system(), &d.at, &t) {
        return;
    }
    out.report(rule, &[&d.at], t, |finding| {
        let names: Vec<Phrase> = open.iter().map(|o| phrase!("`{}`", o.id)).collect_vec();
        let text =
            phrase!("a client that repeats {} after a timeout executes it twice", Phrase::separated(&names, " or "));
        let mut edits = Vec::new();
        for c in d.system().calls().filter(|c| c.carried().iter().any(|x| open.iter().any(|o| o.at == x.at))) {
            edits.push(set(&c.at, "idempotency.mode", "keyed"));
            edits.push(set(&c.at, "idempotency.key_source", "client_intent"));
            edits.push(set(&c.at, "idempotency.window", "24h"));
            edits.push(set(&c.at, "idempotency.store", d.id.as_ref()));
            edits.push(set(&c.at, "idempotency.atomic_with_effect", true));
        }
        let mut finding = finding.about(text).fields(["class"]);
        for o in &open {
            finding = finding.because(o.at.field("idempotent"));
        }
        let words = "send a key that the client creates once per user action, and store it with the effect";
        if edits.is_empty() { finding.advise(words) } else { finding.fix(2, words, edits) }
    });
}
