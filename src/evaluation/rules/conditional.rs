//! Conditional findings: those that the rules prove once the defaults of the stack are confirmed.
//!
//! The rules judge a copy of the brief that states those defaults, so no figure of the brief itself depends on them.

use super::keys::{Ids, unsettled, with_text};
use super::merge::Located;
use super::{Finding, FindingSummary, Grade, Judged, Listed, Method, Severity, Topic};
use crate::collect::CollectVec;
use crate::evaluation::flows;
use crate::evaluation::model_check::claims::bounded;
use crate::evaluation::simulation::evidence::evidence;
use crate::model::brief::Brief;
use crate::model::brief::catalogue::stack::{Aspect, ComponentKind};
use crate::model::system::resolved::Simulates;
use crate::model::system::stack::{Presumed, by_component, with_defaults};
use crate::model::system::{FieldRef, System};
use crate::text::{Phrase, phrase};

/// The results of a brief with its defaults confirmed.
#[derive(Debug, Default)]
struct WithDefaults {
    /// Its errors and warnings that depend on a default, each made conditional.
    findings: Vec<Finding>,
    /// All its findings; `None` if the defaults do not fit the brief.
    all: Option<Vec<FindingSummary>>,
    is_pending: bool,
}

/// The evidence of a conditional finding.
#[derive(Debug)]
struct Condition {
    /// Without the condition. Only the confirmed brief has all the entities that it names.
    headline: Phrase,
    defaults: Vec<Presumed>,
}

impl Finding {
    /// The harm in a few words.
    pub(crate) fn headline(&self, w: &System<'_>) -> Phrase {
        match self.trace.attached::<Condition>() {
            Some(own) => phrase!("{}, with default settings", own.headline),
            None => self.rule.headline_for(&self.at, w),
        }
    }

    /// The same behind another finding, with the defaults that this one has not named.
    pub(crate) fn headline_after(&self, first: &Self, w: &System<'_>) -> Phrase {
        let Some(own) = self.trace.attached::<Condition>() else { return self.headline(w) };
        let is_new = |default: &&Presumed| first.defaults().iter().all(|named| named.at != default.at);
        let new = own.defaults.iter().filter(is_new).collect_vec();
        if new.is_empty() { own.headline.clone() } else { phrase!("if {}: {}", in_words(&new), own.headline) }
    }

    /// The question that settles a finding on a guessed client, with the harm that depends on it.
    pub(crate) fn question_on_client(&self) -> Option<Phrase> {
        let own = self.trace.attached::<Condition>()?;
        let (client, values) = by_component(&own.defaults.iter().collect_vec()).into_iter().next()?;
        let values = if values.is_empty() { String::new() } else { format!(" ({values})") };
        Some(phrase!("Does {} use {} with its default{values}? Then {}", client.by, client.title(), own.headline))
    }

    /// The defaults on which it depends; none unless it is conditional.
    pub(crate) fn defaults(&self) -> &[Presumed] {
        self.trace.attached::<Condition>().map_or(&[], |own| &own.defaults)
    }
}

impl FindingSummary {
    /// That of its finding.
    pub(crate) fn headline(&self, w: &System<'_>) -> Phrase {
        let is_same = |own: &&Finding| self.is_conditional() && self.id() == (own.rule.id, &own.at[..]);
        match judged(w).findings.iter().find(is_same) {
            Some(finding) => finding.headline(w),
            None => self.rule.headline_for(&self.at, w),
        }
    }
}

/// The confirmed brief as a system, which has no defaults left to judge.
pub(crate) fn confirmed<'b>(brief: &'b Brief, like: &System<'_>, simulates: Simulates) -> Judged<'b> {
    let mut judged = Judged::new(brief, Method::new(None, simulates));
    judged.system.defers_searches = like.defers_searches;
    judged.system.alone = like.alone;
    judged.system.memo.presumed.get_or_init(Vec::new);
    judged
}

fn judged<'a>(w: &'a System<'_>) -> &'a WithDefaults {
    w.memo.with_defaults.get_or_init(|| {
        let Some(brief) = with_defaults(w) else { return WithDefaults::default() };
        let judged = confirmed(&brief, w, w.simulates);
        let all = unsettled(&judged.system, judged.figures());
        let proven = all.iter().filter(|key| key.grade().is_proven()).collect_vec();
        let mut findings = Vec::new();
        for finding in with_text(&judged.system, judged.figures(), &all, &proven) {
            let defaults = defaults_behind(&finding, w.presumed());
            if !defaults.is_empty() && !is_wait_of_proxy(&finding, &defaults) {
                findings.push(made_conditional(finding, &defaults, w, &judged.system));
            }
        }
        let is_pending = evidence(&judged.system).is_pending
            || bounded(&judged.system, judged.figures()).is_pending
            || flows::bounded(&judged.system).is_pending;
        WithDefaults { findings, all: Some(all), is_pending }
    })
}

/// Whether the confirmed brief is yet to be simulated or searched.
pub(crate) fn is_pending(w: &System<'_>) -> bool {
    judged(w).is_pending
}

fn defaults_behind<'p>(finding: &Finding, all: &'p [Presumed]) -> Vec<&'p Presumed> {
    let mut found: Vec<&Presumed> = Vec::new();
    for at in finding.trace.inputs.iter().map(|input| &input.at).chain(&finding.paths) {
        let Some(own) = all.iter().find(|own| own.gives(at)) else { continue };
        // A timeout says little without the attempts that each take it, and a detail nothing without its subject.
        let is_main = |other: &&Presumed| match own.aspect {
            Some(Aspect::Timeout) => {
                other.aspect == Some(Aspect::Attempts) && other.value.as_integer() > Some(1) && own.is_finite()
            }
            None => matches!(other.aspect, Some(Aspect::Attempts | Aspect::Threads)),
            Some(_) => false,
        };
        let beside = all.iter().filter(|other| (other.at.kind, other.at.id) == (own.at.kind, own.at.id)).find(is_main);
        for one in beside.into_iter().chain([own]) {
            if found.iter().all(|known| known.at != one.at) {
                found.push(one);
            }
        }
    }
    found
}

/// A proxy ends its request when its caller leaves, so its long timeout holds nothing.
fn is_wait_of_proxy(finding: &Finding, defaults: &[&Presumed]) -> bool {
    let is_own = |own: &&Presumed| own.of.component.kind == ComponentKind::Proxy && own.at.field("") == finding.at[0];
    finding.rule.topic == Topic::LongWait && defaults.iter().any(|own| is_own(own) && own.is_finite())
}

fn made_conditional(mut finding: Finding, defaults: &[&Presumed], w: &System<'_>, confirmed: &System<'_>) -> Finding {
    let headline = finding.rule.headline_for(&finding.at, confirmed);
    for fix in &mut finding.fixes {
        let is_changed = |own: &&Presumed| fix.edits.iter().any(|edit| own.at.reads(edit.path()));
        let mut tables = Vec::new();
        for own in w.presumed().iter().filter(is_changed).filter(|own| !own.table.is_empty()) {
            tables.extend(own.table.iter().cloned());
            // A new limit on threads would otherwise reject the requests that its server queues.
            let waits = w.presumed().iter().filter(|other| other.at == own.at.field("waits"));
            tables.extend(waits.flat_map(Presumed::edits));
        }
        fix.edits.splice(0..0, tables);
    }
    let is_unstated = |at: &FieldRef| at.kind == "limit" && !w.written().limit.contains_key(at.name());
    finding.trace = finding.trace.presuming(&|at| defaults.iter().any(|own| own.gives(at)), &is_unstated);
    // A limit can be the cause of a finding without being among its inputs.
    for own in defaults.iter().filter(|own| finding.paths.contains(&own.at)) {
        if finding.trace.inputs.iter().all(|input| input.at != own.at) {
            finding.trace.presume(own.at);
        }
    }
    if defaults.iter().all(|own| own.of.is_guessed()) {
        finding.trace.mark_as_guessed();
    }
    // The author does not know the id of such a limit, and the headline names its service.
    if finding.at.first().is_some_and(is_unstated) {
        finding = finding.without_subject();
    }
    finding.severity = finding.severity.min(Severity::Warn);
    finding.trace.attach(Condition { headline, defaults: defaults.iter().copied().cloned().collect_vec() });
    let condition = in_words(defaults);
    finding.at_time(phrase!("if {condition}")).condition(condition)
}

/// "api keeps the default of OpenAI's client (3 x 600s), and alb keeps the default of ALB (a timeout of 60s)".
pub(crate) fn in_words(defaults: &[&Presumed]) -> Phrase {
    let mut clauses = Vec::new();
    for (used, values) in by_component(defaults) {
        let values = if values.is_empty() { String::new() } else { format!(" ({values})") };
        clauses.push(if used.is_implied {
            phrase!("{} uses {} with its default{values}", used.by, used.title())
        } else {
            phrase!("{} keeps the default of {}{values}", used.by, used.title())
        });
    }
    Phrase::separated(clauses, ", and ")
}

/// Adds the conditional findings to those of a brief, each in place of an open point on the same matter.
/// Drops the open points and the advice that the defaults settle.
pub(super) fn join_to<T: Located>(w: &System<'_>, found: &mut Vec<T>, convert: fn(&Finding) -> T) {
    if w.presumed().is_empty() {
        return;
    }
    let WithDefaults { findings, all: Some(all), .. } = judged(w) else { return };
    let problems: Ids<'_> = all.iter().filter(|key| key.grade().is_problem()).map(FindingSummary::id).collect();
    let stays: Ids<'_> = all.iter().map(FindingSummary::id).collect();
    let is_proven = |own: &Finding| {
        found.iter().any(|known| known.rule() == own.rule && known.at() == own.at && known.grade().is_proven())
    };
    let new = findings.iter().filter(|own| !is_proven(own)).collect_vec();
    found.retain(|known| {
        let is_replaced = new.iter().any(|own| known.rule() == own.rule && known.at() == own.at);
        let awaited = known.waits_for();
        // An open point that keeps a promise open stays, because a default is no evidence.
        let is_answered = known.rule().breaks.is_empty()
            && !awaited.is_empty()
            && awaited.iter().all(|at| w.presumed().iter().any(|own| own.gives(at)))
            && !problems.contains(&(known.rule().id, known.at()));
        let is_needless_advice = known.grade() == Grade::Advice && !stays.contains(&(known.rule().id, known.at()));
        !is_replaced && !is_answered && !is_needless_advice
    });
    found.extend(new.into_iter().map(convert));
}
