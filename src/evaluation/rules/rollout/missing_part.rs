//! ROL-08: a part runs while one that it needs is removed, or not added yet.

use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;

rule!("ROL-08" "needed-part-is-absent" Error Justified Outage, "a part needs one that is not there", topic Rollout, breaks [Load]);

fn entity(path: &str) -> FieldRef {
    let (kind, id) = path.split_once('.').unwrap_or_default();
    FieldRef::entity(Id::from(kind).text(), &Id::from(id))
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    for (phase, orphan, is_brief) in course(w).iter().flat_map(|course| &course.orphans) {
        let (user, absent) = (entity(&orphan.user), entity(&orphan.absent));
        let call = user.id.and_then(|id| w.written().as_filed().call.get(&id)).filter(|_| user.kind == "call");
        let is_optional = call.is_some_and(|call| call.critical == Some(false) && call.queue.is_none());
        let severity = if *is_brief || is_optional { Severity::Warn } else { Severity::Error };
        out.report_at(severity, rule, &[&user, &absent], out.trace(), |f| {
            let who = call.and_then(|call| call.from.as_ref()).map_or_else(|| Phrase::of(user.named()), Phrase::of);
            let (state, field, repair) = match (orphan.is_removed, is_brief) {
                (true, false) => ("is removed", "removed", "end that use in an earlier phase"),
                (true, true) => ("can be removed first", "removed", "end that use in an earlier phase"),
                (false, _) => ("is not added yet", "added", "begin that use in a later phase"),
            };
            f.says(phrase!("{who} needs the {} {}, which {state}", absent.kind, absent.name()))
                .in_phase(*phase)
                .because(absent.field(field))
                .advise(repair)
        });
    }
}
