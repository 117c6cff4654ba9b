//! The decisions of a design: the one that its worst finding calls for, its key decisions, and its stated options.

use super::options::{Considered, change, compare};
use crate::collect::CollectVec;
use crate::documents::decision::options::options;
use crate::documents::decision::prose::{capital, list, sentence};
use crate::documents::decision::typeset::{self, consequence};
use crate::documents::decision::{Choice, Design, every_choice};
use crate::evaluation::model_check::models::Verdict;
use crate::evaluation::rules::{Fix, Trial};
use crate::model::brief::escape::{code, markdown};
use crate::model::brief::{DesignOption, Edit, OptionVerdict, TxnProtocol};

const PRESENT: &str = "Keep the present design";
const ONE_SIDE: &str = "Accept writes on one side only";
const BOTH_SIDES: &str = "Accept writes on both sides";
/// The most calculated variants of a replication.
const VARIANTS: usize = 3;

#[derive(Clone, Copy)]
pub(super) enum Status {
    /// The brief contains it.
    Decided,
    /// It needs a decision, or a finding calls for its change.
    Open,
    Rejected,
}

/// All texts are Markdown.
pub(super) struct Decision {
    pub title: String,
    pub status: Status,
    /// The question, behind the situation that raises it.
    pub problem: String,
    pub drivers: Vec<String>,
    /// The chosen one first.
    pub options: Vec<Considered>,
    /// The end of "Chosen option: X, because".
    pub because: String,
    /// The decision in whole sentences.
    pub details: String,
    /// The disadvantage that the chosen option has by its nature; may be empty.
    pub price: &'static str,
    pub confirmation: Vec<String>,
}

pub(super) fn all(design: &Design<'_>) -> Vec<Decision> {
    let choices = every_choice(design);
    let mut all: Vec<Decision> = choices.iter().filter_map(|choice| of_choice(design, choice)).collect_vec();
    all.extend(needed(design));
    all.extend(design.system().stated().option().iter().filter_map(|option| of_option(design, option)));
    for decision in &mut all {
        compare(&mut decision.options);
    }
    all
}

/// The words for a key decision.
struct Topic {
    title: String,
    question: String,
    chosen: String,
    /// The name of the weaker variant.
    weaker: &'static str,
    price: &'static str,
    /// The path of the entity whose claims confirm it.
    entity: String,
}

/// Recognises a key decision by its first field; `None` for one that only defaults make.
fn topic(design: &Design<'_>, choice: &Choice) -> Option<Topic> {
    let system = design.system();
    let mut steps = choice.fields.first()?.split('.');
    let (kind, id, field) = (steps.next()?, steps.next()?, steps.next()?);
    let name = code(id);
    let (title, question, (chosen, weaker, price)) = match (kind, field) {
        ("dataset", "replication") if system.dataset(id)?.replication().scheme().stated() => (
            format!("Replication of {name}"),
            format!("How should {name} be replicated, and when is a write acknowledged?"),
            (PRESENT.to_owned(), "", ""),
        ),
        ("dataset", "cap_on_partition") => {
            let data = system.dataset(id)?;
            if !data.cap_on_partition().stated() && !data.operations().any(|o| o.under_partition().stated()) {
                return None;
            }
            (
                format!("Behaviour of {name} during a network partition"),
                format!("Which requests should {name} serve while its replicas cannot reach each other?"),
                if choice.weaker.is_empty() {
                    (BOTH_SIDES.to_owned(), ONE_SIDE, "the replicas diverge, and their conflicts must be resolved")
                } else {
                    (
                        ONE_SIDE.to_owned(),
                        BOTH_SIDES,
                        "writes on the minority side wait or fail until the partition ends",
                    )
                },
            )
        }
        ("call", _) => (
            "Retries of calls that write".to_owned(),
            "How should a retry be kept from executing a write twice?".to_owned(),
            if field == "idempotency" {
                let price = "the callee must store each key for as long as a retry can arrive";
                ("Send an idempotency key".to_owned(), "Retry after timeouts without a key", price)
            } else {
                let price = "a call that times out fails, and its outcome stays unknown";
                ("Retry only calls that were not executed".to_owned(), "Also retry after timeouts", price)
            },
        ),
        ("transaction", _) => {
            let protocol = (*system.transaction(id)?.stated().protocol()).filter(|p| *p != TxnProtocol::None)?;
            (
                format!("Protocol of {name}"),
                format!("How should the participants of {name} stay consistent if one of them fails?"),
                (capital(&protocol.in_prose()), "No protocol", price_of(protocol)),
            )
        }
        ("lock", _) => {
            let price = "the protected resource must check the token on each write";
            (
                format!("Fencing of {name}"),
                format!("How should a former holder of {name} be kept from writing?"),
                ("Check a fencing token".to_owned(), "No fencing token", price),
            )
        }
        _ => return None,
    };
    Some(Topic { title, question, chosen, weaker, price, entity: format!("{kind}.{id}") })
}

fn price_of(protocol: TxnProtocol) -> &'static str {
    match protocol {
        TxnProtocol::SagaOrchestrated | TxnProtocol::SagaChoreo | TxnProtocol::Tcc => {
            "others see the state between two steps, and a failed step needs compensation"
        }
        TxnProtocol::TwoPcXa => "participants hold their locks while the coordinator is down",
        TxnProtocol::Outbox | TxnProtocol::ListenToYourself => {
            "the other participants follow later, and can receive a message twice"
        }
        _ => "",
    }
}

fn of_choice(design: &Design<'_>, choice: &Choice) -> Option<Decision> {
    let topic = topic(design, choice)?;
    let mut all = vec![Considered::tried(design, topic.chosen, &[], None)?];
    if topic.weaker.is_empty() {
        replication(design, &topic.entity, &mut all);
    } else if choice.weaker.is_empty() {
        all.extend(one_side(design, &topic.entity));
    } else {
        all.extend(
            choice.weaker.iter().filter_map(|edits| Considered::tried(design, topic.weaker.to_owned(), edits, None)),
        );
    }
    let mut drivers: Vec<String> = Vec::new();
    let otherwise = Some(&choice.otherwise).filter(|reason| !reason.is_empty());
    // The fallback reason of a partition repeats the decision, so it counts only without another.
    let otherwise =
        otherwise.filter(|_| topic.weaker.is_empty() || all.iter().all(|option| option.violates.is_empty()));
    for reason in all.iter().flat_map(|option| &option.violates).chain(otherwise) {
        if !drivers.contains(reason) {
            drivers.push(reason.clone());
        }
    }
    let because = match (&choice.stated, drivers.as_slice()) {
        (Some(stated), _) => markdown(stated.trim_end_matches('.')),
        (None, []) => "the brief states it; no stated requirement excludes the other options".to_owned(),
        (None, [only]) if *only == choice.otherwise => only.clone(),
        (None, reasons) => {
            let promises: Vec<&String> =
                reasons.iter().filter(|reason| **reason != choice.otherwise).take(2).collect_vec();
            format!("a weaker option breaks {}", list(&promises))
        }
    };
    let warning = design.risks().first().filter(|_| choice.changes).map(|risk| {
        let headline = typeset::typeset(design.system(), risk.headline(design.system()));
        format!("\n\n**This decision should change: {headline}.** {}", consequence(design.system(), risk))
    });
    Some(Decision {
        title: topic.title,
        status: if choice.changes { Status::Open } else { Status::Decided },
        problem: topic.question,
        drivers,
        options: all,
        because,
        details: choice.text.clone() + &warning.unwrap_or_default(),
        price: topic.price,
        confirmation: confirmation(design, &topic.entity),
    })
}

/// Names the present replication, and adds the variants that the document compares it with.
fn replication(design: &Design<'_>, entity: &str, all: &mut Vec<Considered>) {
    let Some(data) = design.system().datasets().find(|data| data.at.reads(entity)) else { return };
    let compared = options(design, &data);
    let rows = compared.rows();
    if let (Some(first), Some(row)) = (all.first_mut(), rows.get(1)) {
        first.name.clone_from(&row[0]);
    }
    for (edits, assessment) in compared.assessed().take(VARIANTS) {
        let listed = edits.iter().map(|edit| code(&edit.to_string())).collect_vec().join(", ");
        let Some(row) = rows.iter().find(|row| row[1] == listed) else { continue };
        all.extend(Considered::tried(design, row[0].clone(), edits, Some(format!("Assessment: {assessment}."))));
    }
}

/// The alternative to accepting writes on both sides.
fn one_side(design: &Design<'_>, entity: &str) -> Option<Considered> {
    let data = design.system().datasets().find(|data| data.at.reads(entity))?;
    let mut edits = vec![Edit::set(data.at.field("cap_on_partition").to_string(), "CP")];
    edits.extend(data.operations().map(|o| Edit::set(o.at.field("under_partition").to_string(), "fail")));
    Considered::tried(design, ONE_SIDE.to_owned(), &edits, None)
}

/// The results of the model check for an entity, and the check that keeps the decision.
fn confirmation(design: &Design<'_>, entity: &str) -> Vec<String> {
    let about = |at: String| at == entity || at.starts_with(&format!("{entity}."));
    let claims = design.checked.iter().filter(|checked| about(checked.claim.at.to_string()));
    let (mut hold, mut broken) = (Vec::new(), Vec::new());
    for checked in claims {
        match &checked.found {
            Some((Verdict::Held, _)) => hold.push(markdown(&checked.claim.text)),
            Some((Verdict::Broken(_), _)) => broken.push(markdown(&checked.claim.text)),
            _ => {}
        }
    }
    let mut all = Vec::new();
    if !broken.is_empty() {
        all.push(format!("**A model check (`dsbench verify`) found a counterexample to: {}.**", broken.join("; ")));
    }
    if !hold.is_empty() {
        all.push(format!("A check of a small model (`dsbench verify`) found no violation of: {}.", hold.join("; ")));
    }
    let system = design.system();
    let names = |target: &str| target == entity || entity.split_once('.').is_some_and(|(_, id)| id == target);
    let tests = system.experiments().filter(|e| e.target().value.is_some_and(|target| names(&target)));
    let tests: Vec<String> = tests.map(|experiment| code(experiment.id)).collect_vec();
    if !tests.is_empty() {
        all.push(format!("Experiments: {}.", list(&tests)));
    }
    all.push("`dsbench check` reports changes of the brief that violate a requirement.".to_owned());
    all
}

/// The decision that the worst finding calls for, with the recommended fix as the chosen option.
fn needed(design: &Design<'_>) -> Option<Decision> {
    let (w, risk) = (design.system(), design.risks().first()?);
    let (fix, headline) = (risk.fix.as_ref()?, typeset::sentence(w, risk.headline(w)));
    let offered = Trial::new(w.written(), design.findings(), design.today).offered(risk.lead());
    let other = offered.iter().find(|other| other.text != fix.text && !other.edits.is_empty());
    let considered = |fix: &Fix| {
        let name = capital(&typeset::task(w, risk, fix));
        let price = risk.words_of(fix).price;
        let price = (!price.is_empty()).then(|| typeset::sentence(w, price + fix.touches.says()));
        let tried = (!fix.edits.is_empty()).then(|| Considered::tried(design, name.clone(), &fix.edits, price.clone()));
        tried.flatten().unwrap_or_else(|| Considered::in_words(name, price))
    };
    let mut all: Vec<Considered> = [fix].into_iter().chain(other).map(considered).collect_vec();
    let details = [
        Some("This is a recommendation; the brief does not contain it yet.".to_owned()),
        all[0].remark.clone(),
        Some(change(&fix.edits)),
    ];
    all.extend(Considered::tried(design, PRESENT.to_owned(), &[], Some(headline.clone())));
    let broken = design.promises().broken_by(risk.lead().rule.id, &risk.lead().at);
    let drivers: Vec<String> =
        broken.map(|promise| format!("\"{}\"", typeset::typeset(w, &promise.text))).collect_vec();
    Some(Decision {
        title: headline.trim_end_matches('.').to_owned(),
        status: Status::Open,
        problem: format!("{headline} {}", consequence(w, risk)),
        because: drivers
            .first()
            .map_or("it resolves this problem".to_owned(), |promise| format!("it keeps the promise {promise}")),
        drivers,
        options: all,
        details: details.into_iter().flatten().collect_vec().join(" "),
        price: "",
        confirmation: vec![
            "`dsbench check` no longer reports the problem once the brief contains the change.".to_owned(),
        ],
    })
}

/// An option of the brief against the present design.
fn of_option(design: &Design<'_>, stated: &DesignOption) -> Option<Decision> {
    let name = capital(&markdown(stated.name.as_deref()?));
    let reason = stated.because.as_deref().map(|because| markdown(because.trim_end_matches('.')));
    let chosen = stated.verdict == Some(OptionVerdict::Chosen);
    let remark =
        stated.because.as_deref().filter(|_| !chosen).map(|because| format!("The brief says: {}", sentence(because)));
    let edits = stated.set.as_ref().map(crate::model::brief::Changes::edits).unwrap_or_default();
    let tried = (!edits.is_empty()).then(|| Considered::tried(design, name.clone(), &edits, remark.clone()));
    let option = tried.flatten().unwrap_or_else(|| Considered::in_words(name.clone(), remark));
    let drivers = option.violates.clone();
    let present = Considered::tried(design, PRESENT.to_owned(), &[], None)?;
    let unexplained = || "the brief states this verdict, without a reason".to_owned();
    let (status, options, because) = match stated.verdict {
        // The brief contains a chosen option, so there is nothing to calculate against it.
        Some(OptionVerdict::Chosen) => (Status::Decided, vec![option], reason.unwrap_or_else(unexplained)),
        Some(OptionVerdict::Rejected) => (Status::Rejected, vec![present, option], reason.unwrap_or_else(unexplained)),
        _ => (Status::Open, vec![present, option], "the other option is possible but has not been chosen".to_owned()),
    };
    Some(Decision {
        problem: format!("Should the design adopt the option \"{name}\"?"),
        title: name,
        status,
        drivers,
        options,
        because,
        details: String::new(),
        price: "",
        confirmation: Vec::new(),
    })
}
