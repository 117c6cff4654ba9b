//! An option of a decision, calculated as a changed brief and compared with the chosen one.

use indexmap::{IndexMap, IndexSet};

use crate::collect::CollectVec;
use crate::documents::decision::{Design, violated};
use crate::evaluation::numbers::{Amount, Figure, changes};
use crate::evaluation::rules::{FindingSummaries, FindingSummary, Severity, moved};
use crate::model::brief::Edit;
use crate::model::brief::escape::{code, markdown};
use crate::model::system::FieldRef;
use crate::model::system::resolved::Simulates;
use crate::order::Order;

/// The most numbers in the table, and the most points for or against an option.
const NUMBERS: usize = 8;
const POINTS: usize = 4;

/// The numbers that reviewers compare, besides any that crosses its target: availability, fault tolerance, staleness,
/// commit latency, failover time, lost writes, retry load, call time and traffic between regions.
const COMPARED: [&str; 9] = ["D04", "D10", "D11", "D12", "D14", "D16", "D20", "D24", "D56"];
/// The factor from which a difference counts.
const SIGNIFICANT: f64 = 1.25;

/// An argument for or against an option, worded for the option and, in reverse, for the chosen one.
struct Point {
    text: String,
    reversed: String,
}

/// An option with the results of its brief.
pub(super) struct Considered {
    /// In Markdown.
    pub name: String,
    pub edits: Vec<Edit>,
    /// A sentence from the brief or from the comparison of the document.
    pub remark: Option<String>,
    /// The requirements that it violates and the present design meets.
    pub violates: Vec<String>,
    /// `None` for an option that states no values.
    results: Option<(Vec<Figure>, FindingSummaries)>,
    good: Vec<Point>,
    bad: Vec<Point>,
}

impl Considered {
    /// An option that is described only in words.
    pub(super) fn in_words(name: String, remark: Option<String>) -> Self {
        Self { name, edits: Vec::new(), remark, violates: Vec::new(), results: None, good: Vec::new(), bad: Vec::new() }
    }

    /// The design after some edits; `None` if they do not fit the brief.
    pub(super) fn tried(design: &Design<'_>, name: String, edits: &[Edit], remark: Option<String>) -> Option<Self> {
        design.try_change(edits, Simulates::Fully, |tried| {
            let violates = violated(design, &tried, edits);
            let findings = tried.findings().clone();
            let results = Some((tried.into_figures(), findings));
            Self { edits: edits.to_vec(), violates, results, ..Self::in_words(name, remark) }
        })
    }
}

/// Finds the points for and against each option, relative to the first.
pub(super) fn compare(options: &mut [Considered]) {
    let Some((Considered { results: Some((figures, findings)), .. }, others)) = options.split_first_mut() else {
        return;
    };
    for option in others {
        let Some((own_figures, own_findings)) = &option.results else { continue };
        let (appear, go) = moved(findings, own_findings);
        let name = &option.name;
        let removes = |title| Point {
            text: format!("it removes the finding {title}"),
            reversed: format!("it has the finding {title}"),
        };
        let adds = |title| Point {
            text: format!("it has the finding {title}"),
            reversed: format!("it avoids the finding {title}"),
        };
        let violates = |r: &String| Point {
            text: format!("it breaks the promise {r}"),
            reversed: format!("it keeps the promise {r}"),
        };
        let mut good: Vec<Point> = titles(&go).into_iter().map(removes).collect_vec();
        let mut bad: Vec<Point> = option.violates.iter().map(violates).collect_vec();
        if bad.is_empty() {
            bad.extend(titles(&appear).into_iter().map(adds));
        }
        for (before, after, better) in differences(figures, own_figures) {
            let (label, before, after) = (label(after), shown(before), shown(after));
            let reversed = format!("{label} is {before}, against {after} with \"{name}\"");
            let points = if better { &mut good } else { &mut bad };
            points.push(Point { text: format!("{label} is {after} instead of {before}"), reversed });
        }
        good.truncate(POINTS);
        bad.truncate(POINTS);
        (option.good, option.bad) = (good, bad);
    }
}

/// The numbers that differ enough to matter, with whether the second is better: at most two of each kind, and first
/// those that cross their target.
fn differences<'f>(first: &'f [Figure], second: &'f [Figure]) -> Vec<(&'f Figure, &'f Figure, bool)> {
    let size = |figure: &Figure| match figure.amount {
        Amount::Availability { down, .. } => down,
        ref other => other.number().unwrap_or_default(),
    };
    let missed = |figure: &Figure| figure.distance().is_some_and(|distance| distance > 0.0);
    let all = changes(first, second).into_iter().filter_map(|c| Some((c.before?, c.after?, c.improved()?)));
    let mut all: Vec<_> = all
        .filter(|(a, b, _)| {
            let large = size(a).max(size(b)) >= size(a).min(size(b)) * SIGNIFICANT;
            a.any_stated() && shown(a) != shown(b) && (missed(a) != missed(b) || (large && COMPARED.contains(&a.id)))
        })
        .collect_vec();
    all.order_by_key(|(a, b, _)| (missed(a) == missed(b), a.target.is_none()));
    let mut kept: Vec<(&Figure, &Figure, bool)> = Vec::new();
    for (a, b, better) in all {
        let alike: Vec<FieldRef> =
            kept.iter().filter(|(known, ..)| known.id == a.id).map(|(known, ..)| known.at).collect_vec();
        if alike.len() < 2 && !alike.contains(&a.at) {
            kept.push((a, b, better));
        }
    }
    kept
}

/// The rules of errors and warnings, the errors first.
fn titles(findings: &[&FindingSummary]) -> Vec<String> {
    let mut serious = findings
        .iter()
        .filter(|f| f.severity >= Severity::Warn && !f.guessed && !f.rule.reports_missing())
        .collect_vec();
    serious.order_by_key(|finding| std::cmp::Reverse(finding.severity));
    let titles: IndexMap<&str, &str> = serious.iter().map(|finding| (finding.rule.id, finding.rule.title)).collect();
    titles.iter().take(2).map(|(id, title)| format!("{id} ({})", markdown(title))).collect_vec()
}

fn label(figure: &Figure) -> String {
    let of = figure.at.sub.or(figure.at.id).map(|id| format!(" ({})", code(&id))).unwrap_or_default();
    format!("{}{of}", markdown(figure.label))
}

fn shown(figure: &Figure) -> String {
    markdown(&figure.shown())
}

/// The gains and the price of the first option, which are the losses and the gains of the others.
pub(super) fn consequences(options: &[Considered], price: &str) -> Vec<String> {
    let others = || options.iter().skip(1);
    let good =
        others().flat_map(|option| option.bad.iter().take(2)).map(|point| format!("Good, because {}.", point.reversed));
    let bad = others().filter_map(|option| option.good.first()).map(|point| point.reversed.as_str());
    let bad = bad.chain(Some(price).filter(|price| !price.is_empty())).map(|text| format!("Bad, because {text}."));
    good.chain(bad).collect::<IndexSet<String>>().into_iter().collect_vec()
}

/// The values that an option sets, as a sentence; empty if there are none.
pub(super) fn change(edits: &[Edit]) -> String {
    let set = edits.iter().filter(|edit| !matches!(edit, Edit::Unset { .. })).map(|edit| code(&edit.headline()));
    let set = set.collect_vec().join(", ");
    if set.is_empty() { set } else { format!("Change: {set}.") }
}

/// The changes of an option with its points.
pub(super) fn assessment(option: &Considered) -> String {
    let change = Some(change(&option.edits)).filter(|text| !text.is_empty());
    let good = option.good.iter().map(|point| format!("* Good, because {}.", point.text));
    let mut points: Vec<String> =
        good.chain(option.bad.iter().map(|point| format!("* Bad, because {}.", point.text))).collect_vec();
    if points.is_empty() {
        let why = if option.results.is_some() {
            "no finding differs, and no number by much"
        } else {
            "the brief states no values for it, so nothing is calculated"
        };
        points.push(format!("* Neutral, because {why}."));
    }
    change.into_iter().chain(option.remark.clone()).chain([points.join("\n")]).collect_vec().join("\n\n")
}

/// The numbers in which the options differ; `None` if there are none.
pub(super) fn table(options: &[Considered]) -> Option<String> {
    let calculated: Vec<(&str, &[Figure])> =
        options.iter().filter_map(|o| Some((o.name.as_str(), o.results.as_ref()?.0.as_slice()))).collect_vec();
    let (_, first) = calculated.first()?;
    let mut rows: IndexMap<String, &Figure> = IndexMap::new();
    for (_, figures) in &calculated[1..] {
        rows.extend(differences(first, figures).into_iter().map(|(figure, ..)| (figure.key(), figure)));
    }
    rows.truncate(NUMBERS);
    if rows.is_empty() {
        return None;
    }
    let targets = rows.values().any(|figure| figure.target.is_some());
    let line = |number: String, target: String, cells: Vec<String>| {
        let cells: Vec<String> = [number].into_iter().chain(targets.then_some(target)).chain(cells).collect_vec();
        format!("| {} |", cells.join(" | "))
    };
    let names = calculated.iter().map(|(name, _)| (*name).to_owned()).collect_vec();
    let rule = line("---".into(), "---".into(), vec!["---".into(); calculated.len()]);
    let mut lines = vec![line("Number".into(), "Target".into(), names), rule];
    for figure in rows.values() {
        let same = |f: &&Figure| (f.id, f.part, f.at) == (figure.id, figure.part, figure.at);
        let cells = calculated.iter().map(|(_, all)| all.iter().find(same).map_or("not applicable".to_owned(), shown));
        let target = figure.target.as_ref().map(|target| markdown(&target.to_string())).unwrap_or_default();
        lines.push(line(format!("{} {}", figure.id, label(figure)), target, cells.collect_vec()));
    }
    let defaults = lines.iter().any(|line| line.contains("\\~")).then_some("\n\n`~` marks values based on defaults.");
    Some(lines.join("\n") + defaults.unwrap_or_default())
}
