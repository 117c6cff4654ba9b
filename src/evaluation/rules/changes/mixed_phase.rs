//! CHG-03: a phase mixes schema, quorum and client changes.

use crate::evaluation::rules::prelude::*;

rule!("CHG-03" "phase-mixes-changes" Warn Justified Operations, "a phase mixes schema, quorum and client changes", topic Changes);

/// A phase with what its changes touch.
struct Phase {
    name: Phrase,
    touches: Vec<Touches>,
    changes: Vec<FieldRef>,
    inputs: Provenance,
}

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let last = w.phases().last().map(|p| *p.id);
    let mut phases: Vec<Phase> = Vec::new();
    for c in w.changes() {
        let mut inputs = out.trace();
        let Some(touches) = inputs.take(c.touches()) else { continue };
        let phase = c.stated().phase().as_ref().map(|p| p.id).or(last);
        let name = phase.map_or_else(|| phrase!("the rollout"), |p| phrase!("phase {p}"));
        match phases.iter_mut().find(|p| p.name == name) {
            Some(p) => {
                p.touches.extend(touches);
                p.changes.push(c.at);
                p.inputs.extend(&inputs);
            }
            None => phases.push(Phase { name, touches, changes: vec![c.at], inputs }),
        }
    }
    for Phase { name, mut touches, changes, inputs } in phases {
        touches.sort();
        touches.dedup();
        if touches.len() < 2 {
            continue;
        }
        let at: Vec<&FieldRef> = changes.iter().collect_vec();
        out.report(rule, &at, inputs, |finding| {
            let what: Vec<&str> = touches.iter().map(|t| t.word()).collect_vec();
            let text = phrase!("{name} changes {} together: if it fails, the cause is unclear", what.joined(" and "));
            let finding = changes.iter().fold(finding.says(text), |finding, at| finding.because(at.field("touches")));
            finding.advise("move each to its own phase, schema first")
        });
    }
}
