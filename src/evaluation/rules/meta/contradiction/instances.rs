//! The instances of a service against the limit of its autoscaling.

use super::report;
use crate::evaluation::rules::prelude::*;

pub(super) fn check(rule: &'static Rule, s: &ServiceView<'_>, out: &mut Out<'_>) {
    let both = s.stated().replicas().zip(*s.stated().max_replicas());
    let Some((now, most)) = both.filter(|(now, most)| most < now) else { return };
    let at = s.at.field("max_replicas");
    let both = [(&at, Shown::Count(most)), (&s.at.field("replicas"), Shown::Count(now))];
    report(rule, &at, both, out, |finding| {
        let edits = vec![set(&s.at, "max_replicas", whole(now))];
        let finding = finding.says(phrase!("{} runs {now} instances, but may scale to at most {most}", s.id));
        finding.fix(0, format!("allow {now} instances"), edits)
    });
}
