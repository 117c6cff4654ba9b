//! The rows that only some reasons for a brief begin with: the symptoms of an incident, and the pattern of a flow.

use super::prelude::*;
use crate::app::cards::trigger;
use crate::model::brief::flows::patterns::{CACHE, HOLD, JOBS, KEY, LOCK, OUTBOX, SAGA, VERSION, WEBHOOK};
use crate::model::brief::units::listed;
use crate::model::brief::{Symptom, Trigger, links};

const SYMPTOMS: &str = "brief.incident.symptoms";

/// The label of each option, its description, and its symptoms.
const SEEN: [(&str, &str, &[Symptom]); 4] = [
    ("Data or leaders disagree", "Two leaders, diverged data", &[Symptom::TwoLeaders, Symptom::DivergedData]),
    ("One shard hot", "At its limit, while the average is low", &[Symptom::HotShard]),
    ("Errors outlive the fault", "Load stays high, herd", &[Symptom::LoadStaysHigh, Symptom::Herd]),
    ("Slow or waiting", "Tail spike, backlog", &[Symptom::TailSpike, Symptom::Backlog]),
];

/// The screen Diagnose goes on from them.
pub(super) fn symptoms(b: &Brief) -> Option<Row> {
    let is_incident = matches!(
        trigger(b)?,
        Trigger::IncidentDivergence
            | Trigger::IncidentQuorumLoss
            | Trigger::IncidentHerd
            | Trigger::HotPartition
            | Trigger::SplitBrain
            | Trigger::RetryStorm
            | Trigger::SloMissBacklog
            | Trigger::SloMissSaturation
            | Trigger::SloMissTail
    );
    if !is_incident {
        return None;
    }
    let mut choices = Vec::new();
    for (label, effect, symptoms) in SEEN {
        let words = symptoms.iter().map(|symptom| symptom.word()).collect_vec();
        choices.push(Choice::new(label, effect).sets(SYMPTOMS, words));
    }
    let row = Row::field(b, SYMPTOMS, "Symptom", "Which symptoms did you see first?")
        .takes("symptoms by name, such as quorum lost, resource limit", enter_symptoms);
    Some(row.choosing(b, choices).ranked(Rank::Key))
}

/// Several labels or symptoms, with commas.
fn enter_symptoms(draft: &mut Draft, text: &str) -> Result<(), Error> {
    let mut words = indexmap::IndexSet::new();
    for part in listed(text) {
        let name = typed::bare(part);
        if let Some((_, _, symptoms)) = SEEN.iter().find(|(label, ..)| typed::bare(label) == name) {
            words.extend(symptoms.iter().map(|symptom| symptom.word()));
        } else if let Some(symptom) = Symptom::ALL.iter().find(|symptom| typed::bare(symptom.word()) == name) {
            words.insert(symptom.word());
        } else {
            let all = Symptom::ALL.iter().map(|symptom| symptom.word().replace('_', " "));
            return Err(Error::unexpected(part, crate::text::join(all, "or")));
        }
    }
    draft.set(SYMPTOMS, words.into_iter().collect_vec())
}

/// A flow to begin with, for a brief about a lock, a transaction or an idempotency key.
pub(super) fn pattern(b: &Brief) -> Option<Row> {
    let patterns = match trigger(b)? {
        _ if b.service.is_empty() => return None,
        Trigger::PreLock => [LOCK, HOLD, VERSION],
        Trigger::PreTxn => [OUTBOX, SAGA, CACHE],
        Trigger::PreIdempotency => [KEY, WEBHOOK, JOBS],
        _ => return None,
    };
    let row = Row::new("flow", "Steps", "Which of these mechanisms is nearest to yours?")
        .showing(Some(links::ids(b, "flow").join(", ")))
        .offers(&patterns.map(|pattern| (pattern.title, pattern.about.trim_end_matches('.'))))
        .owning([]);
    Some(row.takes("", move |draft, text| {
        let Some(pattern) = patterns.iter().find(|pattern| pattern.title == text) else {
            return Err(Error::unexpected(text, "an option; the screen Flows has all patterns"));
        };
        let edits = pattern.edits(&draft.brief).map_err(|taken| Error::Syntax(taken.to_string()))?;
        draft.remarks.push("The steps are a proposal. Adapt and confirm them on the screen Flows.".to_owned());
        draft.apply(edits)
    }))
}
