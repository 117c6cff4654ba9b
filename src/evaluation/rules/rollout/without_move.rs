//! ROL-13: data changes its place, and no move says how.

use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;

rule!("ROL-13" "data-moves-unchecked" Warn Justified Data, "data changes its place, and no move says how", topic Rollout);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let file = w.written().as_filed();
    let mut report = |at: FieldRef, phase: Id, text: Phrase| {
        let mut t = out.trace();
        t.wait_for(FieldRef::single("move", ""));
        out.report(rule, &[&at], t, |f| {
            f.says(text)
                .in_phase(phase)
                .condition("nothing keeps both places in step")
                .advise("describe it as a move of data, whose phases are then searched")
        });
    };
    let moving = w.phases().filter_map(|phase| Some(((*phase.stated().kind())?, phase)));
    let moving = moving.filter(|(kind, _)| kind.moves_data() && *kind != PhaseKind::Cleanup && file.r#move.is_empty());
    if let Some((kind, phase)) = moving.min_by_key(|(kind, _)| *kind != PhaseKind::DualWrite) {
        let time = phase.stated().bake().map(|bake| phrase!(" for {bake}")).unwrap_or_default();
        let text = match kind {
            PhaseKind::DualWrite => {
                phrase!("each write goes to two stores{time}; they differ once the second write fails or is overtaken")
            }
            _ => phrase!("a write during the copy can be lost"),
        };
        return report(phase.at, *phase.id, text);
    }
    for (phase, before, after) in course(w).iter().flat_map(|course| course.steps()) {
        for (id, old) in
            before.dataset.iter().filter(|(id, _)| file.r#move.values().all(|own| own.from.as_deref() != Some(id)))
        {
            let is_replaced = || {
                file.dataset.values().any(|other| other.added.is_some())
                    && crate::model::system::hazards::is_record(old)
            };
            match after.dataset.get(id) {
                Some(new) if old.needs_move_to(new) => report(
                    FieldRef::entity("dataset", id),
                    phase,
                    phrase!("the rows of {id} get another place, and a write meanwhile can be lost"),
                ),
                None if is_replaced() && !file.queue.contains_key(id) => report(
                    FieldRef::entity("dataset", id),
                    phase,
                    phrase!("{id} is removed, and nothing copies its data"),
                ),
                _ => {}
            }
        }
    }
}
