//! ROL-07: a change is rolled out before one that it depends on.

use crate::evaluation::rules::prelude::*;

rule!("ROL-07" "change-before-dependency" Warn Justified Operations, "a change is rolled out before one that it depends on", topic Rollout);

fn phase_of<'a>(c: &ChangeView<'a>) -> Option<(PhaseView<'a>, u64)> {
    let phase = c.system().phase(c.stated().phase().as_ref()?)?;
    let order = phase.order().value?;
    Some((phase, order))
}

fn check(rule: &'static Rule, c: &ChangeView<'_>, out: &mut Out<'_>) {
    let Some((own, position)) = phase_of(c) else { return };
    let needed = c.stated().depends_on().elements().filter_map(|id| c.system().change(id));
    let later = needed.filter_map(|other| Some((phase_of(&other)?, other))).filter(|((_, order), _)| *order > position);
    let Some(((phase, _), other)) = later.max_by_key(|((_, order), _)| *order) else { return };
    let mut t = out.trace();
    t.take(c.depends_on());
    // Without stated positions, the order of the file is the order of the phases.
    t.mention(own.order());
    t.mention(phase.order());
    out.report(rule, &[&c.at], t, |finding| {
        finding
            .about(phrase!(
                "it is part of phase {}, but needs {}, which follows in phase {}",
                own.id,
                other.id,
                phase.id
            ))
            .fields(["phase", "depends_on"])
            .because(other.at.field("phase"))
            .set(0, phrase!("move it to phase {}", phase.id), "phase", phase.id.text())
    });
}
