//! All that is known about an incident: symptoms, a description, numbers, traces, the status of members, answers and the brief.

use super::answers::Answers;
use super::members::Comparison;
use super::shedding::{Load, Shedding};
use super::stores::{self, PRODUCT};
use super::table::prompts::{KIND, Prompt};
use super::traced::Traced;
use super::{Diagnosis, Tree, commands, description, diagnose, incident, symptoms};
use crate::collect::{CollectVec, OptionalList};
use crate::model::brief::catalogue::IncidentKind;
use crate::model::brief::{Brief, StoreProduct, Symptom};
use crate::sources::secrets::Masked;

/// The tree that every description opens.
pub(crate) const COMMON: &str = "5.9";

/// The input of a diagnosis.
#[derive(Debug, Clone, Default)]
pub(crate) struct Observations {
    /// Ids and descriptions.
    pub symptoms: Vec<String>,
    pub answers: Answers,
    pub load: Load,
    pub traced: Option<Traced>,
    pub compared: Option<Comparison>,
    /// The names that were given.
    pub products: Vec<String>,
}

impl Observations {
    /// Those that a brief keeps.
    pub fn of(brief: &Brief) -> Self {
        let stated = incident::incident(brief);
        let ids = stated.iter().flat_map(|i| i.symptoms.elements()).map(|symptom| symptom.word().to_owned());
        let symptoms = ids.chain(stated.and_then(|i| i.description.clone())).collect_vec();
        Self { symptoms, answers: incident::answers(brief), load: Load::of(brief), ..Self::default() }
    }
}

/// The observations with what follows from them.
#[derive(Debug, Clone)]
pub(crate) struct Situation {
    pub answers: Answers,
    pub load: Load,
    pub traced: Option<Traced>,
    pub compared: Option<Comparison>,
    pub diagnosis: Diagnosis,
    /// The kind that was stated, or that the status of the members proves.
    pub kind: Option<IncidentKind>,
    /// Whether only the words of a description give the kind.
    pub(super) is_kind_read: bool,
    /// The stores that may be the failing one.
    pub(super) stores: Vec<StoreProduct>,
    /// The rate to shed to, if the numbers or the design show an overload.
    pub shedding: Option<Shedding>,
    pub(super) products: Vec<&'static str>,
    /// The descriptions as one text.
    pub(super) description: String,
    /// Whether the class of the problem is named, so that no triage is needed.
    pub(super) is_named: bool,
    /// Whether no answer confirms that a change came before the incident.
    pub(super) is_change_guessed: bool,
}

/// The kind whose causes a tree holds.
pub(super) fn kind_of(tree: &str) -> Option<IncidentKind> {
    Prompt::find(KIND)?.choices.iter().find(|choice| choice.opens == [tree])?.word.parse().ok()
}

/// The kind that answers or ids of symptoms state. One that endangers data comes first.
fn stated_kind(answers: &Answers, symptoms: &[String]) -> Option<IncidentKind> {
    let decided = answers.choices().filter(|(_, choice)| choice.decides).map(|(_, choice)| choice.opens[0]);
    // An exhausted resource shares the tree of a backlog, but not its first aid.
    let ids =
        symptoms.iter().filter(|text| symptoms::is_id(text) && text.replace('-', "_") != Symptom::ResourceLimit.word());
    let named = ids.flat_map(|id| symptoms::find(id)).map(|tree| tree.id);
    decided.chain(named).filter_map(kind_of).min_by_key(|kind| !kind.endangers_data())
}

impl Situation {
    pub fn new(observed: Observations, brief: Option<&Brief>) -> Self {
        let Observations { symptoms: said, mut answers, load, traced, compared, products: given } = observed;
        let described: Vec<&str> = said.iter().map(String::as_str).filter(|text| !symptoms::is_id(text)).collect_vec();
        let description = described.join(". ");
        let load = load.or(description::load(&description));
        let is_open = !description.is_empty()
            || traced.is_some()
            || compared.is_some()
            || load != Load::default()
            || answers.choices().next().is_some();
        let is_named = described.len() < said.len() || !is_open && !answers.is_empty();
        let is_change_guessed = answers.choice("changed").is_none()
            && answers.all().all(|(asked, _)| !["5.9.q1", "5.9.h1"].contains(&asked.id().as_str()));
        let proven = compared.iter().filter_map(|own| Some((KIND, own.kind?.word())));
        // A kind from an id or an answer outranks the words of a description.
        let is_settled = stated_kind(&answers, &said).is_some();
        let is_unanswered = !is_settled && proven.clone().next().is_none();
        let stated = description::answers(&description).into_iter().filter(|(id, _)| !is_settled || *id != KIND);
        let implied = traced.iter().flat_map(Traced::answers).chain(proven).chain(stated);
        implied.for_each(|(id, word)| answers.imply(id, word));
        let has_more_users = answers.choice("changed") == Some("traffic");
        load.answers(has_more_users)
            .into_iter()
            .for_each(|(id, yes)| answers.imply(id, if yes { "yes" } else { "no" }));
        answers.follow_choices();

        let kind = stated_kind(&answers, &said);
        // A description may hold a pasted command with its password.
        let shown = |text: &str| Masked::text(text).to_string();
        let opening = said.iter().filter(|text| kind.is_none() || symptoms::is_id(text));
        let mut seen: Vec<(String, Vec<&Tree>)> = opening.map(|text| (shown(text), symptoms::find(text))).collect_vec();
        seen.extend(
            described
                .first()
                .filter(|_| kind.is_none())
                .map(|text| (shown(text), symptoms::tree(COMMON).into_iter().collect_vec())),
        );
        let measured = Shedding::measured(load, has_more_users);
        seen.extend(
            measured
                .as_ref()
                .map(|_| ("the numbers".to_owned(), symptoms::tree(super::shedding::TREE).into_iter().collect_vec())),
        );

        let datasets = brief.iter().flat_map(|brief| brief.dataset.values());
        let answered = answers.choice(PRODUCT).and_then(StoreProduct::named).map(|store| vec![store]);
        let named = stores::Named {
            answered: answered
                .unwrap_or_else(|| given.iter().filter_map(|name| StoreProduct::named(name)).collect_vec()),
            compared: compared.as_ref().map(|own| own.product),
            described: description::stores(&description),
            designed: datasets.flat_map(|own| [own.product, own.engine]).flatten().collect_vec(),
        };
        let of_stores = named.all().map(StoreProduct::word).filter_map(commands::product);
        let of_flags = given.iter().filter_map(|name| commands::product(name));
        let products = of_stores.chain(of_flags).chain(description::products(&description)).collect_vec();
        let stores = named.candidates(kind);
        let shedding = measured.or_else(|| Shedding::designed(brief.filter(|_| load.completes.is_none())?));
        let diagnosis = diagnose(&seen, &answers);
        let refuted = diagnosis.trees.iter().filter(|opened| opened.ranking.none_fits());
        let refuted: Vec<IncidentKind> = refuted.filter_map(|opened| kind_of(opened.ranking.tree.id)).collect_vec();
        Self {
            diagnosis,
            answers,
            load,
            traced,
            compared,
            kind: kind.filter(|kind| kind.endangers_data() || !refuted.contains(kind)),
            is_kind_read: kind.is_some() && is_unanswered,
            stores,
            shedding,
            products,
            description,
            is_named,
            is_change_guessed,
        }
    }

    /// That of the incident of a brief.
    pub fn of(brief: &Brief) -> Self {
        Self::new(Observations::of(brief), Some(brief))
    }
}
