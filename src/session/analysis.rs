//! The numbers and findings of a brief, their rows on screen, and the difference between two briefs.

use std::fmt::Write;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use super::view_model::{Delta, Difference, Fix, Found, Number, Severity};
use crate::brief::{Brief, Date};
use crate::numbers::staleness::{self, Question};
use crate::numbers::{self, Figure};
use crate::questions::facts::entity_of;
use crate::questions::free_text::services;
use crate::questions::skeleton;
use crate::rules::{self, Finding, FindingSummaries, FindingSummary, Listed, Report};
use crate::system::graph::CallGraph;
use crate::system::product_defaults::Running;
use crate::system::{Origin, System};

pub use crate::rules::UNSTATED;

/// The numbers and findings of one state of a brief. The text of a finding is calculated on demand.
#[derive(Debug, Clone, Default)]
pub struct Facts {
    pub figures: Vec<Figure>,
    /// Numbers that need sampling, which is too slow for a keystroke and runs on a worker.
    pub unsampled: Vec<Question>,
    /// The findings, without their text.
    pub keys: FindingSummaries,
    brief: Arc<Brief>,
    running: Option<Arc<Running>>,
    /// Each frame needs it, and copying it is much faster than building it.
    graph: Option<CallGraph>,
    today: Option<Date>,
    report: OnceLock<Report>,
    /// The finding whose fixes were tried last, with those that work.
    fixes: Arc<Mutex<(String, Vec<rules::Fix>)>>,
    counts: OnceLock<Counts>,
    overview: OnceLock<super::overview::Overview>,
    scene: OnceLock<super::map::Scene>,
    losses: OnceLock<Vec<(Vec<String>, super::overview::losses::Consequence)>>,
}

/// Facts with fewer figures take well under a megabyte.
const SMALL: usize = 1_000;

/// The counts in the header.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Counts {
    /// Numbers based on defaults.
    pub assumed: usize,
    /// Required answers that are not stated.
    pub to_state: usize,
    /// Other gaps of the review, such as an experiment or an alert.
    pub absent: usize,
    /// Gaps of either kind that fail `check`.
    pub required: usize,
    pub errors: usize,
    pub warnings: usize,
    /// Open points.
    pub on_defaults: usize,
}

impl Counts {
    /// All gaps of the review, required or not.
    pub fn missing(&self) -> usize {
        self.to_state + self.absent
    }
}

/// Calculates numbers and findings. `today` is for rules that compare dates.
pub fn of(brief: &Brief, today: Option<Date>) -> Facts {
    of_own(brief.clone(), today)
}

/// Like [`of`], without copying a shared brief.
pub fn of_shared(brief: Arc<Brief>, today: Option<Date>) -> Facts {
    analyse(brief, today, false)
}

/// Like [`of`], without copying an owned brief.
pub fn of_own(brief: Brief, today: Option<Date>) -> Facts {
    analyse(Arc::new(brief), today, false)
}

/// Like [`of_own`], on a single thread, so that a core stays free for the interface.
pub fn of_beside(brief: Brief, today: Option<Date>) -> Facts {
    analyse(Arc::new(brief), today, true)
}

fn analyse(brief: Arc<Brief>, today: Option<Date>, alone: bool) -> Facts {
    let mut system = System::new(&brief);
    system.alone = alone;
    let (figures, unsampled) = staleness::split(&system);
    let keys = rules::keys(&system, &figures, today);
    let (running, graph) = (system.running, Some(system.graph));
    Facts { figures, unsampled, keys, brief, running, graph, today, ..Facts::default() }
}

/// Beyond seven nines, further digits describe the formula and not the system.
const NEGLIGIBLE: f64 = 1e-7;

/// The value of a figure without digits that mean nothing.
fn rounded(figure: &Figure) -> String {
    match figure.amount {
        numbers::Amount::Availability { down, .. } if down > 0.0 && down < NEGLIGIBLE => "over 99.99999%".to_owned(),
        numbers::Amount::Share(share) if share > 0.0 && share < NEGLIGIBLE => "under 0.00001%".to_owned(),
        _ => figure.shown(),
    }
}

/// A figure as a row.
pub fn number(figure: &Figure) -> Number {
    let record = numbers::number(figure.id);
    Number {
        key: figure.key(),
        id: figure.id.to_owned(),
        place: figure.at.to_string(),
        name: figure.label.to_owned(),
        group: record.map(|n| n.group.to_owned()).unwrap_or_default(),
        value: rounded(figure),
        assumed: figure.assumed(),
        // A distance counts how far beyond the target a value is; slack is its opposite.
        slack: figure.distance().map(|d| -d),
    }
}

/// Leads the first advice of a finding that has no fix to apply.
pub(crate) const TO_DO: &str = "To do: ";

/// A finding as a row.
pub fn found(finding: &Finding, waived: bool) -> Found {
    let mut text = finding.text.clone();
    let rests = finding.rests_on();
    let rests = if rests.is_empty() { String::new() } else { format!("Based on defaults: {}.", rests.join(", ")) };
    if let Some(condition) = finding.holds_if() {
        let _ = write!(text, "\nOnly if {condition}.");
    }
    let doable = finding.fixes.iter().find(|f| !f.edits.is_empty());
    for (i, advice) in finding.fixes.iter().filter(|f| f.edits.is_empty()).enumerate() {
        let lead = if i == 0 && doable.is_none() { TO_DO } else { "Or: " };
        let _ = write!(text, "\n{lead}{}.", advice.text.trim_end_matches('.'));
    }
    Found {
        key: finding.key(),
        rule: finding.rule.id.to_owned(),
        place: finding.at.first().map(ToString::to_string).unwrap_or_default(),
        severity: severity(finding.severity),
        group: finding.group(),
        title: finding.rule.title.to_owned(),
        text,
        rests,
        paths: finding.paths.iter().map(ToString::to_string).collect(),
        fix: doable.map(|f| Fix { text: f.text.clone(), edits: f.edits.clone(), touches: f.touches }),
        waived,
        unwaivable: finding.waivable == rules::Waivable::Never,
        guessed: finding.only_assumed(),
    }
}

/// A finding as a row, without its text.
pub fn named(key: &FindingSummary, waived: bool) -> Found {
    Found {
        key: key.text(),
        rule: key.rule.id.to_owned(),
        place: key.at.first().map(ToString::to_string).unwrap_or_default(),
        severity: severity(key.severity),
        group: key.group(),
        title: key.rule.title.to_owned(),
        waived,
        unwaivable: key.waivable == rules::Waivable::Never,
        guessed: key.guessed,
        ..Found::default()
    }
}

fn severity(severity: rules::Severity) -> Severity {
    match severity {
        rules::Severity::Error => Severity::Error,
        rules::Severity::Warn => Severity::Warn,
        rules::Severity::Info => Severity::Info,
    }
}

impl Facts {
    pub fn brief(&self) -> &Brief {
        &self.brief
    }

    /// The brief, without copying it.
    pub fn shared(&self) -> Arc<Brief> {
        Arc::clone(&self.brief)
    }

    /// The brief with its defaults and its call graph.
    pub fn system(&self) -> System<'_> {
        let known = |graph| System::with_graph(&self.brief, self.running.clone(), graph);
        self.graph.clone().map_or_else(|| System::new(&self.brief), known)
    }

    /// The name of [`Self::system`] in earlier releases.
    #[doc(hidden)]
    pub fn world(&self) -> System<'_> {
        self.system()
    }

    /// Whether the results are small enough to cache for a preview.
    pub fn is_small(&self) -> bool {
        self.figures.len() < SMALL
    }

    /// Every finding with its text, calculated on first use.
    pub fn report(&self) -> &Report {
        self.report.get_or_init(|| rules::check(&self.system(), &self.figures, self.today))
    }

    /// Every finding with the fixes that work on this brief.
    pub fn offered(&self) -> Report {
        let mut report = self.report().clone();
        rules::keep_working(&self.brief, &mut report, self.today);
        report
    }

    /// The fixes of one finding that work on this brief.
    pub fn fixes(&self, key: &str) -> Vec<rules::Fix> {
        if let Some(known) = self.tried(key) {
            return known;
        }
        let finding = self.keys.open.iter().find(|k| k.text() == key).and_then(|k| self.in_full(&[k]).pop());
        let trial = rules::Trial::new(&self.brief, &self.keys, self.today);
        let fixes = finding.map_or_else(Vec::new, |f| trial.offered(&f));
        *self.fixes.lock().unwrap_or_else(PoisonError::into_inner) = (key.to_owned(), fixes.clone());
        fixes
    }

    /// The first fix of a finding that works on this brief, with the numbers after it.
    pub fn first_fix<'f>(&self, finding: &'f Finding) -> Option<(&'f rules::Fix, Vec<Figure>)> {
        rules::Trial::new(&self.brief, &self.keys, self.today).first(finding)
    }

    /// The same as `fixes`, if this is the finding whose fixes were tried last.
    pub fn tried(&self, key: &str) -> Option<Vec<rules::Fix>> {
        let known = self.fixes.lock().unwrap_or_else(PoisonError::into_inner);
        (known.0 == key).then(|| known.1.clone())
    }

    /// The findings that the document prints. They are not cached, because those of a large brief take much memory.
    pub fn for_paper(&self, system: &System<'_>) -> Report {
        let mut report = crate::export::report_of(system, &self.figures, self.today, &self.keys);
        rules::keep_working(&self.brief, &mut report, self.today);
        report
    }

    /// The given findings with their text, in the given order.
    pub fn in_full(&self, wanted: &[&FindingSummary]) -> Vec<Finding> {
        if wanted.is_empty() { Vec::new() } else { self.in_full_of(&self.system(), wanted) }
    }

    /// Like [`Self::in_full`], for a caller that has resolved the brief already.
    pub(super) fn in_full_of(&self, system: &System<'_>, wanted: &[&FindingSummary]) -> Vec<Finding> {
        rules::in_full(system, &self.figures, self.today, &self.keys, wanted)
    }

    /// Calculated on first use.
    pub fn overview(&self) -> &super::overview::Overview {
        self.overview.get_or_init(|| super::overview::of(self))
    }

    /// Does some work while another thread calculates the overview, unless that is known already.
    pub(crate) fn beside_overview<T>(&self, work: impl FnOnce() -> T) -> T {
        if self.overview.get().is_some() { work() } else { crate::parallel::beside(|| _ = self.overview(), work) }
    }

    /// The map, calculated on first use.
    pub(crate) fn scene(&self) -> &super::map::Scene {
        self.scene.get_or_init(|| super::map::Scene::new(self))
    }

    /// The effect of each loss, calculated on first use.
    pub fn losses(&self) -> &[(Vec<String>, super::overview::losses::Consequence)] {
        self.losses.get_or_init(|| super::overview::losses::summary(self))
    }

    pub fn counts(&self) -> Counts {
        *self.counts.get_or_init(|| {
            let n = rules::Counts::of(&self.keys.open);
            Counts {
                assumed: self.figures.iter().filter(|f| f.assumed()).count(),
                to_state: n.missing_answers,
                absent: n.other_gaps,
                required: n.required,
                errors: n.errors,
                warnings: n.warnings,
                on_defaults: n.open_points,
            }
        })
    }

    /// Open findings of a severity, required answers not counted.
    pub fn count(&self, severity: rules::Severity) -> usize {
        self.keys.open.iter().filter(|k| k.severity == severity && k.rule.id != UNSTATED).count()
    }

    /// Required answers that are not stated.
    pub fn to_state(&self) -> usize {
        self.counts().to_state
    }

    /// Formula, inputs, assumptions and source of a number, as markdown.
    pub fn provenance(&self, figure: &Figure) -> String {
        let number = number(figure);
        let mut out = format!("# {} ({})\n\n**{}** for `{}`\n\n", number.name, number.id, figure.shown(), number.place);
        if let Some(target) = &figure.target {
            let _ = writeln!(out, "Target: {target}\n");
        }
        if let Some(remark) = &figure.remark {
            let _ = writeln!(out, "{remark}\n");
        }
        out.push_str("| input | value | from |\n|---|---|---|\n");
        for input in &figure.trace.inputs {
            let tilde = if matches!(input.origin, Origin::Assumed | Origin::Unsure) { "~" } else { "" };
            let _ = writeln!(out, "| `{}` | {tilde}{} | {} |", input.at, input.shown, input.origin.words());
        }
        // Below the inputs, so that they stay in their rows from one number to the next.
        let _ = writeln!(out, "\n{}", figure.meaning());
        if let Some(record) = numbers::number(figure.id) {
            let _ = write!(
                out,
                "\nFormula: `{}`\n\nAssumptions: {}.\n\nAccuracy: {}. Source: {}.\n",
                record.formula,
                record.assumes.trim_end_matches('.'),
                record.direction.words(),
                record.source
            );
        }
        out
    }

    /// The value behind a number, for conditions of questions.
    pub fn figure(&self, id: &str, place: &str) -> Option<f64> {
        crate::questions::facts::figure_in(&self.figures)(id, place)
    }

    /// The page of a number or a rule.
    pub fn page(id: &str) -> Option<&'static str> {
        numbers::number(id).map(|n| n.page).or_else(|| rules::rule(id).map(|r| r.page))
    }
}

/// The changed numbers that pass `wanted`, in the order of `after`; removed ones come last.
pub(super) fn deltas(before: &[Figure], after: &[Figure], wanted: fn(&numbers::Change<'_>) -> bool) -> Vec<Delta> {
    let beyond = |f: &Figure| f.distance().unwrap_or_default().max(0.0);
    // The worst-case load ignores retry budgets; the load of a storm counts them.
    let storms = after.iter().filter(|f| f.id == "D23" && f.part == "storm" && beyond(f) == 0.0);
    let budgeted: foldhash::HashSet<_> = storms.map(|f| f.at).collect();
    numbers::changes(before, after)
        .into_iter()
        .filter(wanted)
        // A preview skips sampling, so a missing sampled number is no change.
        .filter(|change| change.after.is_some() || !change.before.is_some_and(numbers::staleness::is_sampled))
        .filter_map(|change| {
            let shown = |f: Option<&Figure>| f.map(rounded).unwrap_or_default();
            let (was, is) = (shown(change.before), shown(change.after));
            // Ignore changes that rounding hides.
            (was != is).then(|| {
                let (figure, missed) = (change.figure(), change.after.is_some_and(|f| beyond(f) > 0.0));
                let retried = missed && figure.id == "D20" && !budgeted.contains(&figure.at);
                Delta {
                    id: figure.id.to_owned(),
                    place: figure.at.to_string(),
                    name: figure.label.to_owned(),
                    key: figure.key(),
                    before: was,
                    after: is,
                    improved: change.improved(),
                    target: change.after.and_then(|f| f.target.as_ref()).map(ToString::to_string).unwrap_or_default(),
                    missed,
                    beyond: change.before.map_or(0.0, beyond),
                    needs: retried.then_some("a retry budget or more capacity"),
                }
            })
        })
        .collect()
}

/// The numbers and findings that differ between two results; findings have no text.
pub(crate) fn effect(before: &Facts, after: &Facts) -> Difference {
    let numbers = deltas(&before.figures, &after.figures, |_| true);
    let (appear, go) = rules::moved(&before.keys, &after.keys);
    let count = |list: &[&FindingSummary]| list.iter().filter(|k| k.rule.id == UNSTATED).count();
    let (asked, settled) = (count(&appear), count(&go));
    let rows = |list: Vec<&FindingSummary>| {
        list.into_iter().filter(|k| k.rule.id != UNSTATED).map(|k| named(k, false)).collect()
    };
    Difference { numbers, appear: rows(appear), go: rows(go), settled, asked, ..Difference::default() }
}

/// The difference between two results, with the fields and the calls that differ; findings have no text.
pub fn difference(before: &Facts, after: &Facts) -> Difference {
    let (old, new) = (before.brief(), after.brief());
    let (mut writes, mut tree) = (Vec::new(), Vec::new());
    if before.is_small() && after.is_small() {
        writes = written(old, new);
        let graph = services::graph(new);
        if !graph.same(&services::graph(old)) {
            tree = graph.lines();
        }
    }
    let mapped = (!tree.is_empty()).then(|| after.shared());
    Difference { writes, tree, mapped, ..effect(before, after) }
}

/// The fields that differ, except for notes on sources.
fn written(before: &Brief, after: &Brief) -> Vec<(String, String)> {
    let fields = crate::brief::differences(before, after).into_iter();
    // The removal of an untouched placeholder entity is not listed.
    let begun = |path: &str| entity_of(path).is_some_and(|of| !after.has(of) && skeleton::untouched(before, of));
    let fields = fields.filter(|d| d.path != "schema" && !d.path.starts_with("notes.") && !begun(&d.path));
    let shown = |value: Option<String>| match value.unwrap_or_default().replace('"', "") {
        rows if rows.starts_with("[{") => format!("{} rows", rows.matches('{').count()),
        value => value,
    };
    fields.map(|d| (d.path, shown(d.after))).collect()
}

/// Like [`difference`], with the text of the findings.
pub fn difference_in_full(before: &Facts, after: &Facts) -> Difference {
    let mut difference = difference(before, after);
    let (appear, go) = rules::moved(&before.keys, &after.keys);
    let rows = |facts: &Facts, mut keys: Vec<&FindingSummary>| {
        keys.retain(|k| k.rule.id != UNSTATED);
        facts.in_full(&keys).iter().map(|f| found(f, false)).collect()
    };
    (difference.appear, difference.go) = (rows(after, appear), rows(before, go));
    difference
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A large brief is analysed on two threads.
    #[test]
    fn two_threads_find_what_one_finds() {
        let call = |i: u32| format!("[call.many-{i}]\nfrom = \"gateway\"\nto = \"orders\"\n");
        let calls = (0..400).map(call).collect::<String>();
        let text = include_str!("../../tests/data/briefs/example.brief.toml");
        let brief = crate::brief::read(&format!("{text}\n{calls}")).unwrap();
        let today = Some(Date::from_days(20_000));
        let (two, one) = (of(&brief, today), of_beside(brief.clone(), today));
        assert!(!two.is_small());
        assert!(two.figures == one.figures, "other figures");
        assert!(two.keys == one.keys, "other findings");
    }
}
