//! ROL-02: an irreversible step has no backup or rehearsal.

use crate::evaluation::rules::prelude::*;

rule!("ROL-02" "one-way-without-rehearsal" Error Justified Data, "an irreversible step has no backup or rehearsal", topic PhaseRollback, asks "Is the phase {part} prepared? It cannot be undone, which is a risk if {condition}");

fn check(rule: &'static Rule, w: &System<'_>, out: &mut Out<'_>) {
    let phases = super::in_order(w);
    let ends = |c: &Change, p: &PhaseView<'_>| {
        c.reversible == Some(false) && c.phase.as_ref().is_some_and(|phase| phase.id == *p.id)
    };
    let marked = |p: &PhaseView<'_>| {
        p.stated().rollback().as_ref().and_then(|r| r.point_of_no_return) == Some(true)
            || w.stated().change().values().any(|c| ends(c, p))
    };
    let mut head = out.trace();
    let one_way = head.take(w.head().reversibility()) == Some(Reversibility::OneWay);
    // Without a marked phase, the last phase of an irreversible brief is the point of no return.
    let some_marked = phases.iter().any(marked);
    for (i, p) in phases.iter().enumerate() {
        let mut t = out.trace();
        if marked(p) {
            t.take(p.rollback_point_of_no_return());
        } else if one_way && !some_marked && i + 1 == phases.len() {
            t.extend(&head);
        } else {
            continue;
        }
        let (Some(saved), Some(tried)) = (t.take(p.backup_taken()), t.take(p.dry_run())) else { continue };
        let bare = w.datasets().find(|d| {
            d.system_of_record().value == Some(true)
                && d.stated().backup().as_ref().is_some_and(|b| b.kind == Some(BackupKind::None))
        });
        if let Some(d) = &bare {
            t.take(d.backup_kind());
        }
        if saved && tried && bare.is_none() {
            continue;
        }
        if bare.is_some() || [*p.stated().backup_taken(), *p.stated().dry_run()].contains(&Some(false)) {
            t.settle();
        }
        out.report(rule, &[&p.at], t, |mut finding| {
            let mut lacks = Vec::new();
            let mut edits = Vec::new();
            if !saved {
                lacks.push(phrase!("no backup is taken"));
                finding = finding.fields(["backup_taken"]);
                edits.push(set(&p.at, "backup_taken", true));
            }
            if !tried {
                lacks.push(phrase!("it is not rehearsed"));
                finding = finding.fields(["dry_run"]);
                edits.push(set(&p.at, "dry_run", true));
            }
            if let Some(d) = bare {
                lacks.push(phrase!("{} has no backups", d.id));
                finding = finding.because(d.at.field("backup.kind"));
                edits.push(set(&d.at, "backup.kind", "pitr"));
            }
            let harm = if finding.grade().is_proven() {
                lacks.iter().joined(" and ")
            } else {
                phrase!("its preparation is not fully stated")
            };
            finding = finding
                .condition(lacks.iter().joined(" or "))
                .says(phrase!("phase {} is irreversible, but {harm}", p.id))
                .fix(2, "take a backup, test a restore, and rehearse on a copy", edits);
            if marked(p) && !one_way {
                finding = finding.set(
                    2,
                    "keep the old format for one more release, so that a rollback remains possible",
                    "rollback.point_of_no_return",
                    false,
                );
            }
            finding
        });
    }
}
