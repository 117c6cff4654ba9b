//! OVL-20: a queue starts more consumers than their concurrency limit admits.

use crate::evaluation::rules::prelude::*;

rule!("OVL-20" "consumer-throttled" Error Justified Outage, "a queue starts more consumers than their limit admits", topic Protection, scan IN_FILES, breaks [Load]);

const IN_FILES: InFiles = InFiles {
    one: "the consumer of {} is throttled",
    many: "the consumers of {} queues are throttled",
    ..InFiles::new(30, Proof::Files)
};

fn check(rule: &'static Rule, q: &QueueView<'_>, out: &mut Out<'_>) {
    let Some(s) = q.consumer() else { return };
    for l in q.system().limiters_on(s.id) {
        let shared = *l.stated().scope() == Some(LimitScope::Fleet);
        let fixed = *l.stated().kind() == Some(LimiterKind::FixedConcurrency);
        let (true, Some(Or::A(limit))) = (shared && fixed, *l.stated().limit()) else { continue };
        let started = q.stated().consumers().filter(|started| *started > limit);
        if limit > 0 && started.is_none() {
            continue;
        }
        let mut t = out.trace();
        t.take(l.limit());
        if limit > 0 {
            t.take(q.consumers());
        }
        out.report_at(super::error_if(limit == 0), rule, &[&q.at], t, |finding| {
            let (enough, at) = (started.unwrap_or(5), l.at.field("limit"));
            let finding = if limit == 0 {
                finding.says(phrase!("{} has a concurrency limit of 0, so no message of {} is processed", s.id, q.id))
            } else {
                let text = phrase!(
                    "{} starts {enough} consumers, but {} admits {limit}; rejected messages use up their deliveries",
                    q.id,
                    s.id
                );
                finding.says(text).fields(["consumers"])
            };
            let words = phrase!("raise the limit of {} to {enough}", s.id);
            finding.because(at).fix(0, words, vec![set(&l.at, "limit", enough as i64)])
        });
        return;
    }
}
