//! A soft dependency that the caller waits for.

use super::report;
use crate::evaluation::rules::prelude::*;

pub(super) fn check(rule: &'static Rule, c: &CallView<'_>, out: &mut Out<'_>) {
    let soft = *c.stated().client_avail_dependency() == Some(CallClientAvailDependency::Soft);
    let (waits, critical) = (*c.stated().fallback() == Some(Fallback::Block), *c.stated().critical() == Some(true));
    if !soft || !(waits || critical) {
        return;
    }
    let at = c.at.field("client_avail_dependency");
    let other = if waits { ("fallback", "block") } else { ("critical", "true") };
    let both = [(&at, Shown::Word("soft")), (&c.at.field(other.0), Shown::Word(other.1))];
    report(rule, &at, both, out, |finding| {
        let callee = c.stated().to().as_ref().map_or("the callee", |to| to);
        let why = if waits { "waits for it" } else { "cannot respond without it" };
        let answer = if waits { set(&c.at, "fallback", "degrade") } else { set(&c.at, "critical", false) };
        let mut edits = vec![answer];
        if waits && critical {
            edits.push(set(&c.at, "critical", false));
        }
        finding
            .says(phrase!("{}: {callee} is a soft dependency, but the caller {why}", c.at.named()))
            .fix(1, "respond without it", edits)
            .fix(0, "declare it a hard dependency", vec![set(&c.at, "client_avail_dependency", "hard")])
    });
}
