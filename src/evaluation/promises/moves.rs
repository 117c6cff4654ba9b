//! The promises of a move of data: it is complete, it ends in time, and it has a way back.

use super::judge::{Evidence, Judge, Subject};
use crate::evaluation::flows::moves::{Move, Shown};
use crate::evaluation::rules::{INCOMPLETE_MOVE, LATE_MOVE, PromiseKind, UNSAFE_ROLLBACK, course};
use crate::model::system::{Provenance, System};
use crate::text::{Phrase, phrase};

fn way_back(system: &System<'_>, own: &Move) -> (Phrase, Shown) {
    let (from, mut inputs) = (&own.names[0], Provenance::new());
    let end = own.no_return.as_ref().and_then(|failure| Some((failure, system.phase(&failure.phase)?)));
    if !own.switches_writes && !matches!(own.complete, Shown::Gap(_)) {
        return (Phrase::new(), Shown::Gap(phrase!("no phase has the kind switch_writes")));
    }
    match (&end, &own.complete) {
        (Some((failure, phase)), _) if phase.rollback_data_safe().value == Some(true) => {
            return (phrase!(" in phase {}", phase.id), Shown::Fails(Box::new((*failure).clone())));
        }
        (None, gap @ Shown::Gap(_)) => return (Phrase::new(), gap.clone()),
        // Losing the way back while the source still exists is a decision.
        (Some((failure, phase)), _)
            if failure.story.is_some()
                && !phase.rollback_data_safe().stated()
                && phase.rollback_point_of_no_return().value != Some(true) =>
        {
            inputs.wait_for(phase.at.field("rollback.point_of_no_return"));
        }
        _ => {}
    }
    let until = end.map(|(_, phase)| phrase!(" before phase {}", phase.id)).unwrap_or_default();
    (until, Shown::Holds(phrase!("each write reaches {from}; a rollback must wait for the last ones"), inputs))
}

pub(super) fn moves(judge: &mut Judge<'_>) {
    for own in course(judge.system).iter().flat_map(|course| &course.moves) {
        let ((until, back), to) = (way_back(judge.system, own), &own.names[1]);
        let promises = [
            ("complete", phrase!("the move to {to} misses no write"), own.complete.clone(), &INCOMPLETE_MOVE),
            ("in-time", phrase!("the move to {to} ends in time"), own.in_time.clone(), &LATE_MOVE),
            ("way-back", phrase!("the move to {to} can be rolled back{until}"), back, &UNSAFE_ROLLBACK),
        ];
        for (slug, text, shown, rule) in promises {
            let evidence = match shown {
                Shown::Holds(text, inputs) => Evidence::Shown(text, inputs),
                Shown::Gap(why) => Evidence::Gap(why),
                Shown::Fails(failure) => {
                    Evidence::Refuted { text: failure.text, inputs: failure.inputs, rule, entities: vec![own.at] }
                }
            };
            let subject = Subject { kind: PromiseKind::Move, slug, at: own.at, text };
            judge.add(subject, evidence, &|finding| finding.rule == rule && finding.at[0] == own.at);
        }
    }
}
