//! ROL-12: the target of a move gets all reads without planner statistics and with empty caches.

use crate::evaluation::rules::course;
use crate::evaluation::rules::prelude::*;
use crate::model::brief::catalogue::Kind;
use crate::model::brief::states::Timeline;

rule!("ROL-12" "target-not-warmed-up" Error Justified Outage, "a new store gets its load without being prepared", topic Rollout);

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let Some(timeline) = course(w).map(|_| Timeline::new(w.written())) else { return };
    for (id, own) in timeline.file.r#move.iter().filter(|(_, own)| own.warmed_up != Some(true)) {
        let switch = timeline.steps_of(*id).into_iter().find(|(_, kind)| *kind == PhaseKind::SwitchReads);
        let Some(((place, _), target)) = switch.zip(own.to.as_ref().and_then(|to| w.dataset(to))) else { continue };
        if target.stated().product().is_some_and(|product| product.kind() != Kind::Relational) {
            continue;
        }
        let (at, mut t) = (FieldRef::entity("move", id), out.trace());
        if own.warmed_up.is_none() {
            t.wait_for(at.field("warmed_up"));
        }
        out.report(rule, &[&at], t, |f| {
            let (lacks, first) = if target.stated().product().is_some() {
                ("no planner statistics and ", "run ANALYZE and ")
            } else {
                ("", "")
            };
            f.says(phrase!("{} gets all reads, but a copy brings {lacks}no warm cache", target.id))
                .in_phase(timeline.phases[place])
                .fields(["warmed_up"])
                .condition("no step prepares it")
                .set(2, format!("{first}replay real reads before the switch"), "warmed_up", true)
        });
    }
}
