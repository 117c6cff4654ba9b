//! The tool `diagnose`: likely causes of an incident, and the observations that separate them.

use super::prelude::*;
use crate::app::report::diagnose::{AffectedSystem, Traces};
use crate::app::tasks::briefs::Loaded;
use crate::app::tasks::diagnosis::{Given, set_answer};
use crate::evaluation::diagnose::advice::Advice;
use crate::evaluation::diagnose::shedding::{self, Shedding};
use crate::evaluation::diagnose::situation::Situation;
use crate::evaluation::diagnose::{Answers, Asked, Diagnosis, Opened, Standing, TREES, confirm, edits};
use crate::mcp::arguments::Object;

/// Supported causes that come with their mitigation and fix.
const IN_FULL: usize = 2;
/// Numbers of the brief for one cause.
const NUMBERS: usize = 3;

pub(super) static DIAGNOSE: Tool = Tool {
    name: "diagnose",
    title: "Diagnose an incident",
    description: "First aid for an incident and its cause, from a description, the status of members, three rates or \
                  traces. Returns the steps and traps of the product, the leading cause and the next question. It keeps no state: repeat all arguments and \
                  answers in each call.",
    access: Access::Reads,
    parameters: &[
        optional(
            "symptoms",
            Kind::Texts,
            "Each a short description or an id such as retry_storm. Without any, the ids are listed.",
        ),
        optional(
            "answers",
            Kind::Object,
            "By question id: {\"kind\": \"split_brain\", \"5.3.q2\": \"yes\"}. Any can be unknown.",
        ),
        optional("status", Kind::Texts, "Files with the status of each member of PostgreSQL, MySQL or Redis."),
        optional("traces", Kind::Texts, "Files with traces of the incident: OTLP, Jaeger or Zipkin JSON."),
        optional("baseline", Kind::Texts, "Files with healthy traces."),
        optional("rate", Kind::Text, "What the overloaded service receives now, such as 4200/s."),
        optional("usual", Kind::Text, "What it usually receives."),
        optional("completes", Kind::Text, "What it completes."),
        optional("products", Kind::Texts, "Such as postgres or kubernetes; adds their first aid and commands."),
        optional("brief", Kind::Text, "Brief of the affected system; adds its numbers and findings."),
        OFFSET,
    ],
    run,
};

fn run(call: &Call) -> Outcome {
    let files =
        |name: &str| call.arguments.texts(name).iter().map(|path| call.root.admit(path)).collect::<Result<Vec<_>, _>>();
    let given = Given {
        symptoms: call.arguments.texts("symptoms"),
        answers: answers(call.arguments.object("answers"))?,
        rates: ["rate", "usual", "completes"].map(|name| call.arguments.text(name)),
        products: call.arguments.texts("products"),
        traces: files("traces")?,
        baseline: files("baseline")?,
        status: files("status")?,
        border: Some(call.root.path()),
    };
    let ids = TREES.iter().map(|tree| tree.slug).collect_vec().join(", ");
    let loaded = call.arguments.text("brief").map(|_| call.load()).transpose()?;
    let situation = given.situation(loaded.as_ref().map(|loaded| &loaded.brief), &format!("use one of {ids}"))?;
    let (diagnosis, advice) = (&situation.diagnosis, situation.advice());
    let result =
        json!({ "advice": compact(json!(advice)), "traces": Traces::of(&situation), "status": situation.compared });
    if diagnosis.trees.is_empty() {
        let symptoms: Object = TREES.iter().map(|tree| (tree.slug.to_owned(), tree.looks.join(" ").into())).collect();
        return done(merged(
            result,
            json!({ "symptoms": symptoms, "general_questions": general_questions(diagnosis) }),
        ));
    }
    let system = loaded.as_ref().map(|loaded| AffectedSystem::analyse(loaded.brief.clone(), call.today));
    let affected = loaded.as_ref().zip(system.as_ref());
    let (trees, more) = call.page(&diagnosis.trees, |opened| tree(opened, &situation, &advice, affected))?;
    let mut following = Vec::new();
    if advice.next.is_some() {
        let same = call.arguments.with("answers", call.arguments.object("answers").cloned().unwrap_or_default());
        following.push(next("diagnose", same, "add the answers that you can observe; ask the user for the others"));
    }
    let is_storm = diagnosis.trees[0].ranking.tree.id == shedding::TREE;
    if is_storm && situation.shedding.is_none() {
        let why = "for the load to shed to, add the inputs capacity, load and amplification (attempts per request)";
        following.push(next("calc", json!({ "calculator": "metastable" }), why));
    }
    following.extend(more);
    done(merged(
        result,
        json!({
            "trees": trees,
            "general_questions": diagnosis.none_fits().then(|| general_questions(diagnosis)),
            "caveat": "Scores are estimates, and not comparable between trees. Only a measurement confirms a cause.",
            "next": following,
        }),
    ))
}

fn answers(given: Option<&Object>) -> Result<Answers, Failure> {
    let mut answers = Answers::default();
    let mut wrong = Vec::new();
    for (id, value) in given.into_iter().flatten() {
        let word = match value {
            Value::Bool(yes) => if *yes { "yes" } else { "no" }.to_owned(),
            Value::String(word) => word.clone(),
            other => other.to_string(),
        };
        wrong.extend(set_answer(&mut answers, id, &word).err().map(|why| format!("answers.{id}: {why}")));
    }
    if wrong.is_empty() { Ok(answers) } else { Err(Failure::at(wrong)) }
}

fn general_questions(diagnosis: &Diagnosis) -> Object {
    diagnosis.entries.iter().map(|entry| (entry.id.to_owned(), entry.text.into())).collect()
}

fn tree(
    opened: &Opened,
    situation: &Situation,
    advice: &Advice,
    affected: Option<(&Loaded, &AffectedSystem)>,
) -> Value {
    let (ranking, answers) = (&opened.ranking, &situation.answers);
    let leader = ranking.leader().filter(|_| ranking.supported()).map(|leader| leader.hypothesis.name);
    let is_measured = ranking.leader().is_some_and(|leader| leader.number == Some(true));
    let state = match (leader, ranking.second()) {
        _ if ranking.none_fits() => {
            "None of these causes fits. Look at the last change, or try another symptom.".to_owned()
        }
        (None, _) => "The cause is not known yet.".to_owned(),
        (Some(name), _) if is_measured => format!("Confirmed: {name}."),
        (Some(name), Some(second)) if ranking.close() => format!("Close: {name} or {}.", second.hypothesis.name),
        (Some(name), _) => format!("Most likely: {name}."),
    };
    let causes = ranking.standings.iter().enumerate().map(|(place, standing)| {
        if leader.is_some() && place < IN_FULL && standing.supported && !standing.ruled_out() {
            return cause(standing, affected, place == 0 && is_measured);
        }
        let ruled_out = if standing.ruled_out() { ", ruled out" } else { "" };
        format!("{} {}: {}{ruled_out}", standing.hypothesis.id, standing.hypothesis.name, standing.points()).into()
    });
    // Before a cause leads, all questions come at once, because an agent can often answer several from one dashboard.
    let best = opened.next.as_ref().map(|next| next.asked);
    let others = ranking.tree.questions.iter().map(|question| Asked::Question(ranking.tree, question));
    let others = others.filter(|asked| (leader.is_none() || ranking.close()) && answers.get(asked).is_none());
    let question = |asked: Asked| {
        let look = if asked.look().is_empty() { String::new() } else { format!(" Look at: {}", asked.look()) };
        (asked.id(), format!("{}{look}", asked.text()).into())
    };
    let shedding = situation.shedding.as_ref().filter(|_| ranking.tree.id == shedding::TREE);
    compact(json!({
        "name": ranking.tree.name,
        "state": state,
        "safe_first_step": advice.first.as_ref().filter(|_| leader.is_none()).map(|first| &first.action),
        "shed_to": shedding.map(Shedding::sentence),
        "causes": causes.collect::<Vec<Value>>(),
        "questions": best.into_iter().chain(others).map(question).collect::<Object>(),
        "afterwards": leader.map(|_| ranking.tree.afterwards),
    }))
}

fn cause(standing: &Standing, affected: Option<(&Loaded, &AffectedSystem)>, confirmed: bool) -> Value {
    let hypothesis = standing.hypothesis;
    let evidence = |e: &crate::evaluation::diagnose::Evidence| format!("{} {}", e.asked.text(), e.answer.word());
    let numbers = affected.map(|(_, system)| confirm(hypothesis, &system.figures)).unwrap_or_default();
    let numbers = numbers.iter().take(NUMBERS).map(|n| format!("{}; {}", super::derive::line(n.figure), n.says.text()));
    compact(json!({
        "id": hypothesis.id,
        "name": hypothesis.name,
        "score": standing.score,
        "meaning": hypothesis.meaning,
        "mitigation": hypothesis.first,
        "for": standing.speaks_for().map(evidence).collect_vec(),
        "against": standing.speaks_against().map(evidence).collect_vec(),
        "confirmed_by": hypothesis.confirmed_by,
        "numbers": numbers.collect_vec(),
        "findings": affected.map(|(_, system)| first(system.findings(hypothesis).into_iter().map(Into::into), LISTED)),
        "permanent_fix": hypothesis.lasting,
        "edits": affected.filter(|_| confirmed).map(|(loaded, _)| edits(hypothesis, &loaded.brief)),
    }))
}
