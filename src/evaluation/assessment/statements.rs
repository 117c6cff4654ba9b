//! The calculated statements of a brief by their ids, and the state of each dismissal.
//!
//! Each table leaves out its own dismissed rows. This module only finds them again, for those who list or add dismissals.

use super::failures::{self, Row};
use super::open_questions::{all_questions, open_questions};
use super::ranking::entries;
use super::risks::Risk;
use super::tables::capacity::AllLimits;
use super::tables::limits::limits;
use super::tables::own_goals::names_promise;
use super::tables::partitions::{all_stances, stance_id};
use super::tables::{calls, request_paths, request_times, stores, test_plan};
use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::numbers::Figure;
use crate::evaluation::promises::{Promises, State};
use crate::evaluation::rules::dismissed::{dismissed, findings_named, inputs_of_findings, inputs_of_rows, rows};
use crate::evaluation::rules::{Finding, Listed, PromiseKind};
use crate::evaluation::simulation::evidence::evidence;
use crate::model::brief::reader::{did_you_mean, nearest};
use crate::model::brief::{Brief, Dismissal, Edit, names_finding};
use crate::model::system::System;
use crate::model::system::dismissals::Fingerprint;
use crate::text::{Phrase, phrase};

/// A picture of the document.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Picture {
    Diagram,
    Sites,
    Simulation,
}

impl Picture {
    const ALL: [Self; 3] = [Self::Diagram, Self::Sites, Self::Simulation];

    /// Its id, its description, and the tables that it is drawn from.
    fn record(self) -> (&'static str, &'static str, [&'static str; 2]) {
        match self {
            Self::Diagram => ("picture/diagram", "the diagram of the parts and their calls", ["service", "call"]),
            Self::Sites => ("picture/sites", "the picture of the replicas in their regions", ["dataset", "region"]),
            Self::Simulation => ("picture/simulation", "the chart of a simulated fault", ["workload", "call"]),
        }
    }

    fn exists(self, w: &System<'_>) -> bool {
        match self {
            Self::Diagram => !w.network().edges.is_empty(),
            Self::Sites => w.datasets().any(|d| d.replication().spans_regions()),
            Self::Simulation => evidence(w).collapse().is_some(),
        }
    }

    fn inputs(self, w: &System<'_>) -> String {
        let mut inputs = Fingerprint::default();
        for table in self.record().2 {
            inputs.add(&w.written().get(table).map(|values| values.to_string()).unwrap_or_default());
        }
        inputs.hash()
    }

    pub fn is_dismissed(self, w: &System<'_>) -> bool {
        w.dismisses(self.record().0, || self.inputs(w))
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Statement {
    pub id: String,
    pub text: Phrase,
    /// The hash of its inputs.
    pub inputs: String,
}

impl Statement {
    fn of_words(id: String, text: Phrase) -> Self {
        Self { id, inputs: Fingerprint::of_words(&text), text }
    }
}

/// A group in the list of what can be dismissed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Section {
    Risks,
    Limits,
    Failures,
    Goals,
    Design,
    Questions,
    Tests,
    Pictures,
}

impl Section {
    pub fn heading(self) -> &'static str {
        match self {
            Self::Risks => "Risks",
            Self::Limits => "Limits",
            Self::Failures => "Failures",
            Self::Goals => "Goals",
            Self::Design => "Design",
            Self::Questions => "Questions",
            Self::Tests => "Tests",
            Self::Pictures => "Pictures",
        }
    }
}

/// A line in the list of what can be dismissed.
#[derive(Debug, Clone)]
pub(crate) struct Offer {
    pub section: Section,
    pub id: String,
    pub text: Phrase,
}

/// A dismissal of the brief with its statement.
#[derive(Debug, Clone)]
pub(crate) struct Dismissed {
    pub id: String,
    pub because: String,
    /// Empty if it names nothing.
    pub text: Phrase,
    pub is_in_effect: bool,
    /// Its fault, if it has one.
    pub notice: Option<Notice>,
}

/// A name in the brief that no longer fits the results, or never did.
#[derive(Debug, Clone)]
pub(crate) struct Notice {
    pub path: String,
    pub text: String,
}

/// The results of a brief that statements are printed from.
#[derive(Clone, Copy)]
pub(crate) struct Results<'a> {
    pub w: &'a System<'a>,
    pub figures: &'a [Figure],
    pub open: &'a [Finding],
    pub waived: &'a [(Finding, usize)],
    pub promises: &'a Promises,
    pub risks: &'a [Risk],
}

/// Whether a brief names any statement, so that its results have to be searched.
pub(crate) fn has_references(brief: &Brief) -> bool {
    !brief.dismissal.is_empty()
        || brief.risk.values().any(|risk| risk.findings.is_some())
        || brief.goal.values().any(|goal| goal.promises.is_some())
}

impl Results<'_> {
    /// The statements that do not record their inputs, dismissed or not, each with its section.
    fn in_words(self, failures: &[Row]) -> Vec<(Section, Statement)> {
        let w = self.w;
        let mut all = Vec::new();
        let mut add = |section, id, text| all.push((section, Statement::of_words(id, text)));
        for promise in self.promises.all() {
            let is_of_findings = promise.state == State::Broken && !promise.findings.is_empty();
            if promise.kind != PromiseKind::Check && !is_of_findings {
                add(Section::Goals, promise.id.clone(), promise.statement());
            }
        }
        for (at, text) in all_stances(w) {
            add(Section::Design, stance_id(&at), text);
        }
        for (id, text) in request_paths::request_paths(w).into_iter().chain(request_times::all_times(w)) {
            add(Section::Design, id, text);
        }
        for store in stores::all_stores(w).iter().filter(|store| store.is_described) {
            add(Section::Design, store.id(), store.statement());
        }
        for call in calls::calls(w).iter().filter(|call| !call.factors.is_empty()) {
            add(Section::Design, call.amplification_id(), Phrase::from(&call.amplification));
        }
        for question in all_questions(w, self.open, self.risks) {
            add(Section::Questions, question.id, question.text);
        }
        for test in test_plan::all_tests(w, &entries(w, self.risks), failures).iter().filter(|test| !test.is_stated) {
            add(Section::Tests, test.id(), test.statement());
        }
        for picture in Picture::ALL.into_iter().filter(|picture| picture.exists(w)) {
            let (id, text, _) = picture.record();
            all.push((
                Section::Pictures,
                Statement { id: id.to_owned(), text: text.into(), inputs: picture.inputs(w) },
            ));
        }
        all
    }

    /// The statement with each id, dismissed or not.
    fn find(self, ids: &[&str]) -> Vec<Option<Statement>> {
        let w = self.w;
        let in_words = self.in_words(&failures::main_rows(w));
        let of_failures = failures::dismissed::with_ids(w, ids);
        let mut all = Vec::new();
        for (id, findings) in ids.iter().zip(findings_named(w, self.figures, ids)) {
            let is_same = |other: &str| other.eq_ignore_ascii_case(id);
            let id = (*id).to_owned();
            all.push(if let Some(first) = findings.first() {
                let others =
                    if findings.len() > 1 { format!(" (and {} more)", findings.len() - 1) } else { String::new() };
                Some(Statement { id, text: first.message() + &others, inputs: inputs_of_findings(w, &findings) })
            } else if let Some(row) = rows(w).find(|row| is_same(&row.id())) {
                Some(Statement { inputs: inputs_of_rows(w, &id), id, text: row.comparison() })
            } else if let Some(row) = of_failures.iter().find(|row| is_same(&row.ids[0])) {
                Some(Statement::of_words(id, row.sentence()))
            } else {
                in_words.iter().map(|(_, own)| own).find(|own| is_same(&own.id)).cloned()
            });
        }
        all
    }

    /// The ids that dismiss a risk: a rule where the risk has all its findings, else their keys.
    fn ids_of(self, risk: &Risk) -> Vec<String> {
        let mut ids = indexmap::IndexSet::new();
        for finding in risk.findings.iter().filter(|finding| finding.rule.can_be_dismissed()) {
            let here = risk.findings.iter().filter(|own| own.rule == finding.rule).count();
            let in_all = self.open.iter().filter(|own| own.rule == finding.rule).count();
            ids.insert(if here > 1 && here == in_all { finding.rule.id.to_owned() } else { finding.key() });
        }
        ids.into_iter().collect_vec()
    }

    /// The statements of the document that are not dismissed, in the order of its sections.
    pub fn offers(self) -> Vec<Offer> {
        let w = self.w;
        let mut all = Vec::new();
        for risk in self.risks {
            for id in self.ids_of(risk) {
                let Some(finding) = risk.findings.iter().find(|own| names_finding(&id, &own.key())) else { continue };
                let text = phrase!("risk {}: {}", risk.number, finding.rule.headline_for(&finding.at, w));
                all.push(Offer { section: Section::Risks, id, text });
            }
        }
        let limits = AllLimits::new(w, limits(w, self.figures, None));
        for row in limits.main.iter().chain(&limits.unconfirmed).flat_map(|limit| &limit.row) {
            all.push(Offer { section: Section::Limits, id: row.id(), text: row.comparison() });
        }
        let failures = failures::main_rows(w);
        for row in failures.iter().filter(|row| row.is_notable) {
            let text = phrase!("if {}: {}", row.condition(), row.effect.users);
            all.push(Offer { section: Section::Failures, id: row.ids[0].clone(), text });
        }
        let asked = open_questions(w, self.open, self.risks);
        let entries = entries(w, self.risks);
        let tests = test_plan::suggested(w, &entries, &failures, test_plan::general_tests(w, &entries));
        for (section, Statement { id, text, inputs }) in self.in_words(&failures) {
            let is_printed = match section {
                Section::Questions => asked.iter().any(|question| question.id == id),
                Section::Tests => tests.iter().any(|test| test.id() == id),
                _ => true,
            };
            if is_printed && !w.dismisses(&id, || inputs.clone()) {
                all.push(Offer { section, id, text });
            }
        }
        all
    }

    fn nearest(self, id: &str) -> String {
        let mut known = self.offers().into_iter().map(|offer| offer.id).collect_vec();
        let mut findings = self.open.iter().filter(|finding| !finding.rule.reports_missing());
        if findings.clone().any(|own| !own.rule.can_be_dismissed() && names_finding(id, &own.key())) {
            return "a check of your own cannot be dismissed: change its test, or accept its risk".to_owned();
        }
        if let Some(broken) = self.promises.all().iter().find(|promise| promise.id.eq_ignore_ascii_case(id))
            && let Some(first) = broken.findings.first()
        {
            return format!("that goal follows from the finding `{}`; name that", first.text());
        }
        known.extend(findings.by_ref().map(Finding::key));
        known.extend(rows(self.w).map(crate::evaluation::numbers::sizing::Row::id));
        hint(id, &known, "`dsbench dismiss` lists the statements")
    }

    /// The dismissals of the brief, in their order.
    pub fn dismissals(self) -> Vec<Dismissed> {
        let stated = &self.w.written().dismissal;
        if stated.is_empty() {
            return Vec::new();
        }
        let found = self.find(&stated.iter().map(Dismissal::id).collect_vec());
        let mut all = Vec::new();
        for (place, (dismissal, statement)) in stated.iter().zip(found).enumerate() {
            let id = dismissal.id();
            let is_in_effect = statement.as_ref().is_some_and(|own| self.w.upholds(dismissal, || own.inputs.clone()));
            let fault = match &statement {
                None => Some(format!("`{id}` names no statement, or one that is gone; {}", self.nearest(id))),
                Some(_) if !dismissal.has_reason() => Some(format!("`{id}` stays until `because` gives a reason")),
                Some(own) if !is_in_effect => Some(format!(
                    "`{id}` has returned, because its inputs have changed; dismiss it again, or write inputs = \"{}\"",
                    own.inputs
                )),
                Some(own) if dismissal.inputs.is_none() => {
                    Some(format!("`{id}` cannot return when its inputs change; add inputs = \"{}\"", own.inputs))
                }
                Some(_) => None,
            };
            all.push(Dismissed {
                id: id.to_owned(),
                because: dismissal.because.clone().unwrap_or_default(),
                text: statement.map(|own| own.text).unwrap_or_default(),
                is_in_effect,
                notice: fault.map(|text| Notice { path: format!("dismissal[{place}].statement"), text }),
            });
        }
        all
    }

    /// The findings of a risk and the promises of a goal that do not exist.
    pub fn dangling(self) -> Vec<Notice> {
        let brief = self.w.written();
        let mut all = Vec::new();
        let findings = self.open.iter().chain(self.waived.iter().map(|(finding, _)| finding)).chain(dismissed(self.w));
        let keys = findings.filter(|finding| finding.grade().is_problem()).map(Finding::key).collect_vec();
        for (id, risk) in &brief.risk {
            // It only held the place of a risk that has been fixed since.
            if brief.only_ranks(*id) {
                continue;
            }
            for name in risk.findings.elements().filter(|name| keys.iter().all(|key| !names_finding(name, key))) {
                let help = hint(name, &keys, "remove it if it is fixed; `dsbench dismiss` lists the others");
                all.push(Notice {
                    path: format!("risk.{id}.findings"),
                    text: format!("`{name}` names no finding; {help}"),
                });
            }
        }
        let ids = self.promises.all().iter().flat_map(|own| [own.id.clone(), own.at.to_string()]).collect_vec();
        for (id, goal) in &brief.goal {
            let is_unknown = |name: &str| self.promises.all().iter().all(|promise| !names_promise(name, promise));
            for name in goal.promises.elements().filter(|name| is_unknown(name)) {
                let help = hint(name, &ids, "`dsbench check --json` lists the promises");
                all.push(Notice {
                    path: format!("goal.{id}.promises"),
                    text: format!("`{name}` names no promise; {help}"),
                });
            }
        }
        all
    }

    /// The edits that dismiss a statement, or all findings of the risk with that number. They renew an earlier dismissal.
    pub fn dismiss(self, name: &str, because: &str) -> Result<Vec<Edit>, String> {
        let name = name.trim();
        if because.trim().is_empty() {
            return Err(format!("give the reason why `{name}` does not apply"));
        }
        let ids = match name.parse::<usize>() {
            Ok(number) => self.risks.iter().find(|risk| risk.number == number).map(|risk| self.ids_of(risk)),
            Err(_) => Some(vec![name.to_owned()]),
        };
        let Some(ids) = ids.filter(|ids| !ids.is_empty()) else {
            return Err(format!("risk {name} has nothing to dismiss; `dsbench dismiss` lists the statements"));
        };
        let mut edits = Vec::new();
        for (id, statement) in ids.iter().zip(self.find(&ids.iter().map(String::as_str).collect_vec())) {
            let statement = statement.ok_or_else(|| format!("`{id}` names no statement; {}", self.nearest(id)))?;
            let fields = [("statement", id.as_str()), ("because", because.trim()), ("inputs", &statement.inputs)];
            if let Some(place) = self.w.written().dismissal.iter().position(|own| own.id().eq_ignore_ascii_case(id)) {
                edits.extend(fields.map(|(key, text)| Edit::set(format!("dismissal[{place}].{key}"), text)));
            } else {
                let row = toml::Table::from_iter(fields.map(|(key, text)| (key.to_owned(), text.into())));
                edits.push(Edit::append("dismissal", row));
            }
        }
        Ok(edits)
    }
}

/// The nearest id, else one about the same entity, else some advice.
fn hint(name: &str, known: &[String], advice: &str) -> String {
    let entity = |id: &str| id.split_once('/').map_or(id, |(_, entity)| entity).to_owned();
    let of_entity = || known.iter().find(|id| entity(id) == entity(name)).map(|id| format!("did you mean `{id}`?"));
    let ids = known.iter().map(String::as_str);
    let near = if nearest(name, ids.clone()).is_some() { did_you_mean(name, ids) } else { of_entity() };
    near.unwrap_or_else(|| advice.to_owned())
}
