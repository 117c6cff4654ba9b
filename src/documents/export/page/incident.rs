//! The incident note at the top of a document: symptoms, cause, mitigation and changes.

use super::Page;
use crate::collect::{CollectVec, OptionalList};
use crate::documents::decision::prose::{Paragraph, list, lower_first, sentence};
use crate::documents::export::escape::markdown;
use crate::evaluation::diagnose::shedding;
use crate::evaluation::diagnose::situation::Situation;
use crate::evaluation::diagnose::{Answer, Asked, Ranking, incident as stored};

/// None unless the brief describes an incident.
pub(in crate::documents::export) fn note(p: &Page<'_>) -> Option<String> {
    let brief = p.system().written();
    let incident = stored::incident(brief)?;
    let symptoms: Vec<String> = incident.symptoms.elements().map(|s| s.in_prose()).collect_vec();
    let situation = Situation::of(brief);
    let diagnosis = &situation.diagnosis;
    let rankings = || diagnosis.trees.iter().map(|tree| &tree.ranking);
    let likely = situation.advice().cause.and_then(Asked::find).and_then(|(asked, _)| match asked {
        Asked::Number(_, hypothesis) => Some(hypothesis),
        _ => None,
    });
    let found = stored::cause(brief).or(likely);
    let first = rankings().filter(|r| !r.none_fits()).find_map(Ranking::leader).map(|standing| standing.hypothesis);
    let cause = found.or(first.filter(|_| incident.cause.is_none()));
    if symptoms.is_empty() && incident.description.is_none() && cause.is_none() && incident.cause.is_none() {
        return None;
    }
    let mut seen = Paragraph::default();
    seen.say(if symptoms.is_empty() { String::new() } else { format!("Symptoms: {}.", list(&symptoms)) });
    seen.say(
        incident
            .description
            .as_deref()
            .map_or_else(String::new, |text| format!("Reported: \"{}\".", markdown(text.trim_end_matches('.')))),
    );
    seen.say(situation.load.sentence().unwrap_or_default());
    seen.say(incident.started.as_ref().map_or_else(String::new, |at| format!("It began at {at}.")));
    seen.say(incident.ended.as_ref().map_or_else(String::new, |at| format!("It ended at {at}.")));
    seen.say(
        incident.r#ref.as_deref().map_or_else(String::new, |name| format!("See {} for the timeline.", markdown(name))),
    );
    let storm = diagnosis.trees.iter().any(|t| t.ranking.tree.id == shedding::TREE);
    let shed = situation.shedding.as_ref().filter(|_| storm).map(|s| markdown(&s.sentence()));
    let Some(cause) = cause else {
        let head = incident.cause.as_deref().map_or_else(|| "the cause is not known yet.".to_owned(), sentence);
        let head = format!("**Incident: {head}** {}", seen.end()).trim_end().to_owned();
        return Some(shed.map_or_else(|| head.clone(), |shed| format!("{head}\n\n**Mitigation.** {shed}")));
    };
    let measured =
        Asked::find(cause.id).is_some_and(|(asked, _)| stored::answers(brief).get(&asked) == Some(Answer::Yes));
    let certainty = if measured {
        "A measurement confirmed it.".to_owned()
    } else {
        format!("It is not confirmed yet. To confirm it: {}", sentence(&lower_first(cause.confirmed_by)))
    };
    let said = |text: &str| crate::documents::decision::prose::capital(&sentence(text));
    let name = markdown(&lower_first(cause.name));
    let (head, lead, condition) = if found.is_some() {
        (name, String::new(), "")
    } else {
        ("the cause is not known yet".to_owned(), format!("The first hypothesis is {name}. "), "If it is confirmed: ")
    };
    let mitigation = match (shed, found) {
        (Some(shed), None) => shed,
        (shed, _) => format!("{condition}{} {}", said(cause.first), shed.unwrap_or_default()),
    };
    let parts = [
        format!("**Incident: {head}.** {}", seen.end()),
        format!("**Cause.** {lead}{} {certainty}", said(cause.meaning)),
        format!("**Mitigation.** {mitigation}"),
        format!("**Changes.** {condition}{}", said(cause.lasting)),
    ];
    Some(parts.map(|part| part.trim_end().to_owned()).join("\n\n"))
}
