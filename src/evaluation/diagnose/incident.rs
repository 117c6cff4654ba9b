//! The incident stored in a brief: symptoms, answers and the cause that was acted on. The diagnosis is recalculated
//! from them each time.

use super::Diagnosis;
use super::answers::{Answer, Answers, Asked};
use super::record::Hypothesis;
use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit, Incident, Symptom, Trigger, Value};

pub fn incident(brief: &Brief) -> Option<&Incident> {
    brief.brief.as_ref()?.incident.as_ref()
}

/// The answers stored in a brief; other evidence is ignored.
pub fn answers(brief: &Brief) -> Answers {
    let mut out = Answers::default();
    for text in incident(brief).and_then(|i| i.evidence.as_ref()).into_iter().flatten() {
        text.split_once('=').and_then(|(id, word)| out.read(id, word));
    }
    out
}

/// The diagnosis of the brief's incident.
pub fn of(brief: &Brief) -> Diagnosis {
    super::situation::Situation::of(brief).diagnosis
}

/// The cause that was acted on.
pub fn cause(brief: &Brief) -> Option<&'static Hypothesis> {
    match Asked::find(incident(brief)?.cause.as_deref()?) {
        Some((Asked::Number(_, hypothesis), _)) => Some(hypothesis),
        _ => None,
    }
}

/// The edit that stores an answer, replacing an earlier one to the same question.
pub fn answered(brief: &Brief, asked: &Asked, answer: Answer) -> Edit {
    with_evidence(brief, vec![format!("{}={}", asked.id(), answer.word())])
}

/// The edit that adds to the evidence: sentences, and answers as `ID=WORD`, which replace those to the same questions.
pub(crate) fn with_evidence(brief: &Brief, new: Vec<String>) -> Edit {
    let key = |text: &str| {
        let id = text.split_once('=').map_or(text, |(id, _)| id);
        Asked::find(id).map_or_else(|| id.to_owned(), |(asked, _)| asked.id())
    };
    let old = incident(brief).and_then(|i| i.evidence.as_ref()).into_iter().flatten();
    let kept: Vec<String> = old.filter(|old| new.iter().all(|text| key(text) != key(old))).cloned().collect_vec();
    Edit::set("brief.incident.evidence", Value::from([kept, new].concat()))
}

/// Toggles a symptom. The first symptom also sets the trigger of the brief, unless another reason is stated.
pub fn symptom(brief: &Brief, symptom: Symptom) -> Vec<Edit> {
    let old = incident(brief).and_then(|i| i.symptoms.clone()).unwrap_or_default();
    let mut new: Vec<Symptom> = old.iter().copied().filter(|s| *s != symptom).collect_vec();
    if new.len() == old.len() {
        new.push(symptom);
    }
    let path = "brief.incident.symptoms";
    if new.is_empty() {
        return vec![Edit::unset(path)];
    }
    let words = new.iter().map(|s| s.word().into()).collect_vec();
    let mut edits = vec![Edit::set(path, Value::Array(words))];
    let trigger = brief.brief.as_ref().and_then(|b| b.trigger);
    if old.is_empty() && trigger.is_none_or(|t| t == Trigger::IncidentDivergence) {
        edits.push(Edit::set("brief.trigger", trigger_of(symptom).word()));
    }
    edits
}

fn trigger_of(symptom: Symptom) -> Trigger {
    match symptom {
        Symptom::TwoLeaders => Trigger::SplitBrain,
        Symptom::DivergedData => Trigger::IncidentDivergence,
        Symptom::HotShard => Trigger::HotPartition,
        Symptom::LoadStaysHigh => Trigger::RetryStorm,
        Symptom::TailSpike => Trigger::SloMissTail,
        Symptom::QuorumLost => Trigger::IncidentQuorumLoss,
        Symptom::Herd => Trigger::IncidentHerd,
        Symptom::Backlog => Trigger::SloMissBacklog,
        Symptom::ResourceLimit => Trigger::SloMissSaturation,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::brief;

    fn with(edits: &[Edit], brief: &Brief) -> Brief {
        let mut next = brief.clone();
        brief::apply(&mut next, edits).unwrap();
        next
    }

    #[test]
    fn answers_are_kept_once_each_and_read_back() {
        let empty = brief::read("schema = 1\n[brief]\n").unwrap();
        let (asked, _) = Asked::find("5.3.q2").unwrap();
        let yes = with(&[answered(&empty, &asked, Answer::Yes)], &empty);
        let no = with(&[answered(&yes, &asked, Answer::No)], &yes);
        assert_eq!(incident(&no).unwrap().evidence.as_deref().unwrap(), ["5.3.q2=no"]);
        assert_eq!(answers(&no).get(&asked), Some(Answer::No));
        assert_eq!(of(&no).trees.len(), 1, "an answer opens its tree");
    }

    #[test]
    fn the_first_symptom_says_why_the_brief_is_written_and_a_stated_reason_stays() {
        let empty = brief::read("schema = 1\n[brief]\n").unwrap();
        let one = with(&symptom(&empty, Symptom::LoadStaysHigh), &empty);
        assert_eq!(one.brief.as_ref().unwrap().trigger, Some(Trigger::RetryStorm));
        let two = with(&symptom(&one, Symptom::TailSpike), &one);
        assert_eq!(two.brief.as_ref().unwrap().trigger, Some(Trigger::RetryStorm));
        let none = with(&symptom(&one, Symptom::LoadStaysHigh), &one);
        assert_eq!(incident(&none).and_then(|i| i.symptoms.clone()), None);
        let lock = brief::read("schema = 1\n[brief]\ntrigger = \"pre_lock\"\n").unwrap();
        let kept = with(&symptom(&lock, Symptom::TwoLeaders), &lock);
        assert_eq!(kept.brief.as_ref().unwrap().trigger, Some(Trigger::PreLock));
    }
}
