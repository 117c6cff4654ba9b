//! Decides the state of a promise from its evidence and from the findings about it.

use crate::text::{Detail, Phrase, phrase};
use foldhash::HashMap;

use super::{Promise, State};
use crate::collect::CollectVec;
use crate::evaluation::model_check::claims::{Checked, NoModel};
use crate::evaluation::model_check::models::Verdict;
use crate::evaluation::numbers::Figure;
use crate::evaluation::numbers::served::Lacking;
use crate::evaluation::rules::{
    CONTRADICTED, FindingSummaries, FindingSummary, Grade, Listed, PromiseKind, Rule, disproves,
};
use crate::model::system::facts::DatasetView;
use crate::model::system::{FieldRef, Provenance, System};
use crate::order::Order;
use crate::text::number::thousands;

/// The result of a method, whatever the findings say.
#[derive(Debug)]
pub(super) enum Evidence {
    /// It shows the promise, if no default among its inputs decides.
    Shown(Phrase, Provenance),
    /// It shows the opposite, with the same reservation. The rule reports that for the entities, unless another does.
    Refuted { text: Phrase, inputs: Provenance, rule: &'static Rule, entities: Vec<FieldRef> },
    /// The method is missing, for this reason.
    NoMethod(Phrase),
    /// It leaves out a part that the promise depends on, which the text names.
    Gap(Phrase),
}

impl Evidence {
    /// Evidence that waits for the deciding inputs.
    pub fn pending(inputs: Provenance) -> Self {
        Self::Shown(Phrase::new(), inputs)
    }

    pub fn needs(field: FieldRef) -> Self {
        let mut inputs = Provenance::new();
        inputs.wait_for(field);
        Self::pending(inputs)
    }

    /// Evidence for a promise that needs both: a refutation first, then a gap, then a missing method.
    pub fn and(self, other: Self) -> Self {
        match (self, other) {
            (Self::Refuted { inputs, .. }, second @ Self::Refuted { .. }) if !inputs.is_proven() => second,
            (refuted @ Self::Refuted { .. }, _) | (_, refuted @ Self::Refuted { .. }) => refuted,
            (gap @ Self::Gap(_), _) | (_, gap @ Self::Gap(_)) => gap,
            (none @ Self::NoMethod(_), _) | (_, none @ Self::NoMethod(_)) => none,
            (Self::Shown(first, mut inputs), Self::Shown(second, more)) => {
                inputs.extend(&more);
                let both = !first.is_empty() && !second.is_empty() && first != second;
                Self::Shown(
                    if both {
                        phrase!("{first}; {second}")
                    } else if first.is_empty() {
                        second
                    } else {
                        first
                    },
                    inputs,
                )
            }
        }
    }

    /// Extends it over more parts of the path of its promise; each adds its evidence or its gap, unless it cannot matter.
    pub fn over<P>(self, parts: impl IntoIterator<Item = P>, of: impl FnMut(P) -> Option<Self>) -> Self {
        parts.into_iter().filter_map(of).fold(self, Self::and)
    }

    /// The same evidence with more inputs.
    pub fn with(self, inputs: Provenance) -> Self {
        self.and(Self::pending(inputs))
    }
}

/// A promise before it is judged.
pub(super) struct Subject {
    pub kind: PromiseKind,
    /// The first part of its id.
    pub slug: &'static str,
    pub at: FieldRef,
    pub text: Phrase,
}

pub(super) struct Judge<'a> {
    pub system: &'a System<'a>,
    pub figures: &'a [Figure],
    /// The problems, each with whether it is waived. A waiver accepts a broken promise, but does not keep it.
    problems: Vec<(&'a FindingSummary, bool)>,
    /// The positions in `problems` of those that break each kind, or may.
    by_kind: HashMap<PromiseKind, Vec<usize>>,
    claims: HashMap<FieldRef, Vec<&'a Checked>>,
    pub promises: Vec<Promise>,
}

impl<'a> Judge<'a> {
    pub fn new(
        system: &'a System<'a>,
        figures: &'a [Figure],
        findings: &'a FindingSummaries,
        dismissed: &'a [FindingSummary],
        checked: &'a [Checked],
    ) -> Self {
        let all = findings
            .open
            .iter()
            .chain(dismissed)
            .map(|f| (f, false))
            .chain(findings.waived.iter().map(|(f, _)| (f, true)));
        let problems = all.filter(|(f, _)| f.grade().is_problem()).collect_vec();
        let mut by_kind: HashMap<PromiseKind, Vec<usize>> = HashMap::default();
        for (i, (finding, _)) in
            problems.iter().enumerate().filter(|(_, (f, _))| disproves(*f) || f.grade() == Grade::Open)
        {
            finding.rule.breaks.iter().for_each(|kind| by_kind.entry(*kind).or_default().push(i));
        }
        let mut claims: HashMap<FieldRef, Vec<&Checked>> = HashMap::default();
        for c in checked {
            claims.entry(c.claim.at).or_default().push(c);
        }
        Self { system, figures, problems, by_kind, claims, promises: Vec::new() }
    }

    pub fn errors(&self) -> impl Iterator<Item = &'a FindingSummary> {
        self.problems.iter().map(|(finding, _)| *finding).filter(|finding| finding.grade() == Grade::Error)
    }

    pub fn is_waived(&self, at: &[FieldRef]) -> bool {
        self.problems.iter().any(|(finding, is_waived)| *is_waived && finding.id().1 == at)
    }

    /// The result of the model checks on an entity that are `wanted`; `None` if there is none.
    pub fn searched(&self, at: &FieldRef, wanted: impl Fn(&Checked) -> bool) -> Option<Evidence> {
        let one = |c: &&Checked| match (&c.found, &c.claim.case) {
            (Some((Verdict::Held, states)), Ok(case)) => Evidence::Shown(
                Phrase::of(Detail(format!(
                    "no violation in a model with {} ({} states)",
                    case.bounds,
                    thousands(*states as f64)
                ))),
                c.inputs(self.system),
            ),
            (Some((Verdict::Broken(run), _)), _) => Evidence::Refuted {
                text: Phrase::of(Detail(run.steps.join("; "))),
                inputs: c.inputs(self.system),
                rule: &CONTRADICTED,
                entities: vec![*at],
            },
            (_, Err(NoModel::NotStated(_))) if !c.claim.trace.missing.is_empty() => {
                Evidence::needs(c.claim.trace.missing[0])
            }
            (_, Err(why)) => Evidence::NoMethod(Phrase::of(why)),
            _ => Evidence::NoMethod(phrase!("its model is too large for the bounded search; run `dsbench verify`")),
        };
        self.claims.get(at)?.iter().filter(|c| wanted(c)).map(one).reduce(Evidence::and)
    }

    /// Judges a promise. `concerns` selects, among the findings that break its kind, those that are about it.
    pub fn add(&mut self, subject: Subject, evidence: Evidence, concerns: &dyn Fn(&FindingSummary) -> bool) {
        self.add_for(None, subject, evidence, concerns);
    }

    /// The same where a refutation is for a part that lacks something.
    pub fn add_for(
        &mut self,
        lacks: Option<Lacking>,
        subject: Subject,
        evidence: Evidence,
        concerns: &dyn Fn(&FindingSummary) -> bool,
    ) {
        let explains = |finding: &FindingSummary| lacks.is_none_or(|lacks| finding.rule.topic.explains(lacks));
        let evidence = super::flows::outranking(self, &subject).into_iter().fold(evidence, Evidence::and);
        let of_kind = self.by_kind.get(&subject.kind).into_iter().flatten().map(|i| self.problems[*i]);
        let mut findings = of_kind.filter(|(finding, _)| concerns(finding)).collect_vec();
        let is_proven = |findings: &[(&FindingSummary, bool)]| findings.iter().any(|(f, _)| f.grade().is_proven());
        if let Evidence::Refuted { inputs, rule, entities, .. } = &evidence
            && (findings.is_empty() || inputs.is_proven() && !is_proven(&findings))
        {
            // The worst finding explains a counterexample; others about that store, such as on its connections, do not.
            let most = if rule.id == CONTRADICTED.id { 1 } else { usize::MAX };
            findings.extend(self.reporting(subject.kind, rule, entities, inputs.is_proven()).into_iter().take(most));
        }
        if let Evidence::Refuted { inputs, rule, entities, .. } = &evidence
            && inputs.is_proven()
            && let Some(first) = entities.first()
            && findings
                .iter()
                .all(|(finding, _)| !finding.grade().is_proven() || !is_about(finding, first) || !explains(finding))
        {
            // The first finding is named beside the evidence, so it has to be about the same part.
            let mut own = self.reporting(subject.kind, rule, &entities[..1], true);
            if own.is_empty() && findings.iter().all(|(finding, _)| entities.iter().all(|at| !is_about(finding, at))) {
                own = self.reporting(subject.kind, rule, entities, true);
            }
            findings.splice(..0, own);
        } else if let Evidence::Refuted { entities, .. } = &evidence
            && let Some(first) = entities.first()
        {
            findings.order_by_key(|(finding, _)| !(is_about(finding, first) && explains(finding)));
        }
        // A finding about a failure does not explain the peak, even if it is about the same part.
        let is_of_load = |finding: &FindingSummary| finding.rule.breaks.contains(&PromiseKind::Load);
        if subject.kind == PromiseKind::Load && findings.iter().any(|(f, _)| is_of_load(f) && f.grade().is_proven()) {
            findings.retain(|(f, _)| is_of_load(f) || !f.rule.breaks.iter().any(|kind| kind.is_failure()));
        }
        let refuted = matches!(&evidence, Evidence::Refuted { inputs, .. } if inputs.is_proven());
        let (mut waits_for, mut conditions) = (Vec::new(), Vec::new());
        let (state, evidence) = if refuted || is_proven(&findings) {
            findings.retain(|(f, _)| f.grade().is_proven());
            match evidence {
                Evidence::Refuted { text, .. } if refuted => (State::Broken, text),
                _ => (State::Broken, Phrase::of(Detail(findings.first().map_or("", |(f, _)| f.rule.title)))),
            }
        } else {
            waits_for.extend(findings.iter().flat_map(|(f, _)| &f.waits_for));
            if let Evidence::Shown(_, inputs) | Evidence::Refuted { inputs, .. } = &evidence {
                waits_for.extend(inputs.deciding().iter().map(|input| input.at));
            }
            let mut seen = foldhash::HashSet::default();
            for field in &mut waits_for {
                *field = open_field(self.system, *field);
            }
            waits_for.retain(|field| seen.insert(*field));
            match evidence {
                Evidence::Gap(gap) if findings.is_empty() => (State::Open, gap),
                // The conditions of an objective read as sufficient, but no answer closes a gap.
                Evidence::Gap(gap) if subject.kind == PromiseKind::Objective => {
                    waits_for.clear();
                    (State::Open, gap)
                }
                Evidence::NoMethod(why) if findings.is_empty() => (State::NotChecked, why),
                Evidence::Shown(text, _) if waits_for.is_empty() && findings.is_empty() => (State::Kept, text),
                _ => {
                    let reason;
                    (reason, conditions) = super::conditions::reason(self.system, &subject, &waits_for);
                    (State::Open, reason)
                }
            }
        };
        let Subject { kind, slug, at, text } = subject;
        let is_waived = !findings.is_empty() && findings.iter().all(|(_, waived)| *waived);
        let findings = findings.into_iter().map(|(finding, _)| finding.clone()).collect_vec();
        self.promises.push(Promise {
            id: format!("{slug}/{at}"),
            slug,
            kind,
            at,
            text,
            state,
            evidence,
            findings,
            waits_for,
            conditions,
            is_waived,
            withdrawn: None,
        });
    }

    /// The findings that report a refutation: those of its rule, else those that made this rule redundant.
    fn reporting(
        &self,
        kind: PromiseKind,
        rule: &Rule,
        entities: &[FieldRef],
        is_proven: bool,
    ) -> Vec<(&'a FindingSummary, bool)> {
        let about = |finding: &FindingSummary, exactly: bool| {
            let same = |a: &FieldRef, b: &FieldRef| if exactly { a == b } else { (a.kind, a.id) == (b.kind, b.id) };
            // A stale read of the same store does not explain requests that fail, nor a slow recovery lost writes.
            let is_unrelated = rule == &crate::evaluation::rules::STOPPED
                && finding.rule.breaks == [PromiseKind::Consistency]
                || rule.breaks.contains(&PromiseKind::NoLoss) && finding.rule.breaks == [PromiseKind::Recovery];
            !is_unrelated
                && !kind.is_smaller_than(finding.rule.breaks)
                && finding.grade().is_proven() == is_proven
                && finding.at.iter().any(|at| entities.iter().any(|own| same(at, own)))
        };
        let those = |wanted: &dyn Fn(&FindingSummary) -> bool| -> Vec<_> {
            self.problems.iter().filter(|(f, _)| wanted(f)).copied().collect_vec()
        };
        let own = those(&|f| f.rule == rule && about(f, true));
        if !own.is_empty() {
            return own;
        }
        let mut others = those(&|f| !f.rule.breaks.is_empty() && about(f, false));
        // The cause of a simulated collapse is a better match than another problem of the same part.
        if rule.topic.is_simulated() && others.iter().any(|(f, _)| f.rule.topic.is_simulated()) {
            others.retain(|(f, _)| f.rule.topic.is_simulated());
        }
        others
    }
}

/// Whether a finding is about an entity, about the dataset of that operation, or about an operation of that dataset.
pub(super) fn is_about(finding: &FindingSummary, entity: &FieldRef) -> bool {
    let same = |at: &FieldRef| {
        (at.kind, at.id) == (entity.kind, entity.id) && at.sub.zip(entity.sub).is_none_or(|(a, b)| a == b)
    };
    finding.at.iter().any(same)
}

/// The field to ask for in place of another. The stated replicas of a product give its voters, once the scheme is known.
fn open_field(w: &System<'_>, field: FieldRef) -> FieldRef {
    let is_counted = |d: DatasetView<'_>| d.stated().product().is_some() && d.replication().stated().n().is_some();
    let has_replicas = w.dataset(field.name()).is_some_and(is_counted);
    if field.field == "replication.voters" && has_replicas { field.field("replication.scheme") } else { field }
}
