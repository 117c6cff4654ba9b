//! MET-02: a required answer is missing.

use crate::evaluation::rules::essential::has_own_rule;
use crate::evaluation::rules::merge::{is_set_aside, merged_into};
use crate::evaluation::rules::prelude::*;
use crate::evaluation::rules::required::{Awaited, each};

rule!("MET-02" "required-answer-missing" Error Justified Review, "a required answer is missing", topic Brief; looks_back);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let before = out.so_far(rule).collect_vec();
    let open =
        before.iter().zip(merged_into(&before)).filter(|(f, merged)| merged.is_none() && f.grade() == Grade::Open);
    let awaited: Awaited =
        open.filter(|(f, _)| !is_set_aside(**f, w.written(), out.today)).flat_map(|(f, _)| f.waits_for()).collect();
    each(w, false, &mut |missing| {
        if !missing.is_required(w, &awaited) || has_own_rule(&missing.at) {
            return;
        }
        out.report(rule, &[&missing.at], Provenance::new(), |finding| {
            let path = missing.at.to_string();
            let covers = |p: &str| path == p || path.strip_prefix(p).is_some_and(|rest| rest.starts_with('.'));
            let question = w.stated().open_question().iter().find(|q| q.path.as_ref().is_some_and(|p| covers(p)));
            let deferred = w.stated().skipped().iter().any(|s| s.path.as_ref().is_some_and(|p| covers(p)));
            let text = match question.map(|q| q.asked_of.as_deref()) {
                Some(Some(who)) => format!("{path} is not stated: open question for {who}"),
                Some(None) => format!("{path} is not stated: open question"),
                None if deferred => format!("{path} is not stated: deferred"),
                None if !path.contains('.') => format!("no {path} is stated"),
                None => format!("{path} is not stated"),
            };
            let advice = if missing.usual.is_empty() {
                "state an estimate and its source, or skip the field as not applicable".to_owned()
            } else {
                format!("typical value: {}", missing.usual)
            };
            finding.says(text).because(missing.at).advise(advice)
        });
    });
}
