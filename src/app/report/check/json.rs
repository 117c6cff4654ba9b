//! The report of `check --json`.

use std::borrow::Cow;
use std::rc::Rc;

use serde::{Serialize, Serializer};

use super::failures::Failure;
use super::{CheckRun, CheckedBrief, MissingTarget, ReadProblem};
use crate::app::report::dismissals::Dismissal;
use crate::app::report::finding::{EditBudget, Finding};
use crate::app::report::limits;
use crate::app::report::list::{LazyList, strings};
use crate::app::report::promise::{Promise, tally};
use crate::collect::CollectVec;
use crate::evaluation::promises::Tally;
use crate::evaluation::rules::{self, Counts, Listed, PromiseKind, Severity};

#[derive(Serialize)]
pub(crate) struct CheckReport<'a> {
    schema: &'static str,
    findings: LazyList<'a, OpenFinding<'a>>,
    waived: LazyList<'a, WaivedFinding<'a>>,
    promises: LazyList<'a, InFile<'a, Promise<'a>>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    checks: Vec<InFile<'a, limits::Check<'a>>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    limits: Vec<InFile<'a, limits::Limit<'a>>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    variants: Vec<InFile<'a, limits::Variant<'a>>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    dismissals: Vec<InFile<'a, Dismissal<'a>>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notices: Vec<InFile<'a, &'a ReadProblem>>,
    not_judged: LazyList<'a, InFile<'a, UncheckedRule>>,
    not_checked: Vec<InFile<'a, UncheckedTopic<'a>>>,
    missing_targets: Vec<InFile<'a, &'a MissingTarget>>,
    unreadable: Vec<InFile<'a, &'a ReadProblem>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    changes: Vec<InFile<'a, rules::course::Summary>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    failures: Option<Vec<InFile<'a, Failure<'a>>>>,
    counts: Totals,
}

impl<'a> CheckReport<'a> {
    /// Adds the table of failures, whose time grows with the product of parts and calls.
    pub fn with_failures(self, run: CheckRun<'a>) -> Self {
        let rows = run.briefs.iter().flat_map(|brief| {
            let system = brief.facts.system();
            let proven = brief.report.open.iter().filter(Listed::is_risk).collect_vec();
            let failure = |row| InFile { file: brief.name, item: Failure::new(row, &proven, &brief.promises, &system) };
            brief.facts.failures().iter().map(failure).collect_vec()
        });
        Self { failures: Some(rows.collect_vec()), ..self }
    }
}

/// It may own its finding, so the keys, which borrow from that, are built during serialisation.
struct OpenFinding<'a> {
    brief: &'a CheckedBrief<'a>,
    finding: Cow<'a, rules::Finding>,
    in_baseline: bool,
    budget: Rc<EditBudget>,
}

impl Serialize for OpenFinding<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Keys<'f> {
            #[serde(flatten)]
            finding: Finding<'f>,
            in_baseline: bool,
            breaks: Vec<&'f str>,
        }
        let finding = Finding::new(&self.finding, self.brief.name, &self.brief.lines).within(&self.budget);
        let breaks = self.brief.broken_by(&self.finding).map(|promise| promise.id.as_str()).collect_vec();
        Keys { finding, in_baseline: self.in_baseline, breaks }.serialize(serializer)
    }
}

#[derive(Serialize)]
struct WaivedFinding<'a> {
    #[serde(flatten)]
    finding: Finding<'a>,
    waiver: String,
}

/// Puts the key `file` in front of the keys of an item.
#[derive(Serialize)]
struct InFile<'a, T> {
    file: &'a str,
    #[serde(flatten)]
    item: T,
}

#[derive(Serialize)]
struct UncheckedRule {
    rule: &'static str,
    entities: Vec<String>,
    needs: Vec<String>,
}

#[derive(Serialize)]
struct UncheckedTopic<'a> {
    topic: &'static str,
    needs: &'a [&'static str],
    partly: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<&'a str>,
}

#[derive(Serialize)]
struct Totals {
    error: usize,
    warn: usize,
    info: usize,
    waived: usize,
    groups: Counts,
    promises: Tally,
}

pub(crate) fn report(run: CheckRun<'_>) -> CheckReport<'_> {
    // Findings in the baseline are marked here instead of hidden.
    let findings = LazyList::new(move || {
        run.briefs.iter().flat_map(move |brief| {
            let in_scope = brief.complete_findings().filter(move |f| run.in_scope(f));
            let budget = Rc::<EditBudget>::default();
            in_scope.map(move |finding| OpenFinding {
                brief,
                in_baseline: run.in_baseline(brief, &finding),
                finding,
                budget: Rc::clone(&budget),
            })
        })
    });
    let waived_findings = LazyList::new(move || {
        let budget = EditBudget::default();
        waived(run).map(move |(brief, (f, row))| WaivedFinding {
            finding: Finding::new(f, brief.name, &brief.lines).within(&budget),
            waiver: format!("waiver[{row}]"),
        })
    });
    let not_judged = LazyList::new(move || {
        run.briefs.iter().flat_map(|brief| {
            brief.report.not_judged.iter().map(|n| InFile {
                file: brief.name,
                item: UncheckedRule { rule: n.rule.id, entities: strings(&n.at), needs: strings(&n.needs) },
            })
        })
    });
    let not_checked = run.briefs.iter().flat_map(|brief| {
        let topics = brief.unchecked.iter().map(|u| UncheckedTopic {
            topic: u.topic,
            needs: &u.needs,
            partly: u.partly,
            text: u.text.as_deref(),
        });
        topics.map(|item| InFile { file: brief.name, item })
    });
    let missing_targets =
        run.briefs.iter().flat_map(|brief| brief.missing_targets.iter().map(|item| InFile { file: brief.name, item }));
    let unreadable =
        run.unreadable.iter().flat_map(|file| file.problems.iter().map(|item| InFile { file: &file.name, item }));
    let open = || run.briefs.iter().flat_map(|brief| &brief.report.open).filter(move |f| run.in_scope(f));
    let count = |severity: Severity| open().filter(|f| f.severity == severity).count();
    let mut checks = Vec::new();
    let mut built_in = Vec::new();
    let mut variants = Vec::new();
    let mut dismissals = Vec::new();
    let mut notices = Vec::new();
    for brief in run.briefs {
        let file = brief.name;
        dismissals.extend(brief.facts.dismissals().0.iter().map(|own| InFile { file, item: Dismissal::new(own) }));
        notices.extend(brief.notices.iter().map(|item| InFile { file, item }));
        let sheet = brief.facts.worksheet();
        for check in &sheet.checks {
            let mut item = limits::Check::new(check);
            // A phase of a change can break a check that holds at the target.
            item.state = brief.promises.of(PromiseKind::Check, &check.at).map_or(item.state, |promise| promise.state);
            checks.push(InFile { file, item });
        }
        built_in.extend(limits::Limit::all(sheet).into_iter().map(|item| InFile { file, item }));
        variants
            .extend(brief.facts.limits().variants.iter().map(|own| InFile { file, item: limits::Variant::new(own) }));
    }
    CheckReport {
        checks,
        limits: built_in,
        variants,
        dismissals,
        notices,
        schema: "dsbench/check/1",
        findings,
        waived: waived_findings,
        promises: LazyList::new(move || {
            run.briefs.iter().flat_map(|brief| {
                brief.promises.all().iter().map(|p| InFile { file: brief.name, item: Promise::new(p) })
            })
        }),
        not_judged,
        not_checked: not_checked.collect_vec(),
        missing_targets: missing_targets.collect_vec(),
        unreadable: unreadable.collect_vec(),
        changes: run
            .briefs
            .iter()
            .filter_map(|brief| Some(InFile { file: brief.name, item: brief.change()? }))
            .collect_vec(),
        failures: None,
        counts: Totals {
            error: count(Severity::Error),
            warn: count(Severity::Warn),
            info: count(Severity::Info),
            waived: waived(run).count(),
            groups: Counts::of(open()),
            promises: tally(run.briefs.iter().map(|brief| &brief.promises)),
        },
    }
}

/// Each finding comes with the index of its waiver.
fn waived(run: CheckRun<'_>) -> impl Iterator<Item = (&CheckedBrief<'_>, &(rules::Finding, usize))> {
    let all = run.briefs.iter().flat_map(|brief| brief.report.waived.iter().map(move |waived| (brief, waived)));
    all.filter(move |(_, (f, _))| run.in_scope(f))
}
