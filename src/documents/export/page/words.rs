//! The blocks with the words of the author. Nothing that is stated is left out or shortened.

use super::{Page, line, paragraphs};
use crate::collect::CollectVec;
use crate::documents::decision::prose::sentence;
use crate::documents::export::blocks::stated;
use crate::documents::export::escape::{code, markdown};
use crate::evaluation::assessment::tables::request_paths::request_paths;
use crate::evaluation::rules::{Listed, VIOLATED};
use crate::model::brief::{DesignOption, Head, Waiver};

fn head<'a>(p: &Page<'a>) -> Option<&'a Head> {
    p.system().written().brief.as_ref()
}

pub fn problem(p: &Page<'_>) -> String {
    head(p).and_then(|head| head.problem.as_deref()).map(|text| stated("**Problem.**", text)).unwrap_or_default()
}

pub fn title(p: &Page<'_>) -> String {
    format!("# {}", markdown(head(p).and_then(|head| head.title.as_deref()).unwrap_or("Untitled")))
}

pub fn summary(p: &Page<'_>) -> String {
    let purpose = head(p).filter(|head| head.purpose != head.title).and_then(|head| head.purpose.as_deref());
    purpose.map(|purpose| stated("", &ended(purpose))).unwrap_or_default()
}

/// The owner and the reviewers.
pub fn people(p: &Page<'_>) -> String {
    let reviewers =
        head(p).and_then(|head| head.reviewers.as_ref()).filter(|all| !all.is_empty()).map(|all| all.join(", "));
    let named = [("Owner", head(p).and_then(|head| head.owner.clone())), ("Reviewers", reviewers)];
    line(named.into_iter().filter_map(|(role, names)| Some(format!("{role}: {}.", markdown(&names?)))))
}

/// How the design works: in the words of its author, or else the path of a request.
pub fn path(p: &Page<'_>) -> String {
    if let Some(text) = head(p).and_then(|head| head.design.as_deref()) {
        return stated("", text);
    }
    let paths = request_paths(p.system());
    line(paths.iter().filter(|(id, text)| !p.system().dismisses_words(id, text)).map(|(_, text)| p.sentence(text)))
}

pub fn alternatives(p: &Page<'_>) -> String {
    let own = head(p).and_then(|head| head.alternatives.as_deref());
    let options = p.system().written().option.iter().map(option).collect_vec();
    let compared = if p.places("design") || p.places("options") { String::new() } else { super::options::of_store(p) };
    paragraphs([with_items("Alternatives", own, options), compared])
}

fn option(option: &DesignOption) -> String {
    let name = markdown(option.name.as_deref().unwrap_or("Option without a name"));
    let verdict = option.verdict.map_or_else(String::new, |verdict| format!(" ({})", verdict.word()));
    match &option.because {
        Some(reason) => stated(&format!("**{name}**{verdict}:"), &ended(reason)),
        None => format!("**{name}**{verdict}"),
    }
}

pub fn risks(p: &Page<'_>) -> String {
    let own = head(p).and_then(|head| head.risks.as_deref());
    let known = paragraphs([with_items("Known risks", own, Vec::new()), super::risks::register(p)]);
    let waivers = p.system().stated().waiver().iter().enumerate().filter_map(|(row, waiver)| accepted(p, row, waiver));
    paragraphs([known, with_items("Accepted risks", None, waivers.collect_vec())])
}

/// A waiver with the finding that it accepts. An accepted way to fail stands beside its flow instead.
fn accepted(p: &Page<'_>, row: usize, waiver: &Waiver) -> Option<String> {
    let key = waiver.finding.as_ref().filter(|key| !key.starts_with(VIOLATED.id))?;
    let waived = p.design.report.waived.iter().find(|(_, own)| *own == row).map(|(finding, _)| finding);
    let what = match waived {
        Some(finding) if finding.grade().is_proven() || !finding.text.is_empty() => p.sentence(&finding.text),
        _ => {
            let rule = key.split('/').next().and_then(crate::evaluation::rules::rule);
            let is_open = p.design.report.open.iter().any(|finding| finding.key() == **key);
            let state = if is_open { " This waiver is not valid." } else { "" };
            rule.map_or_else(|| format!("{}.", code(key)), |rule| p.sentence(rule.title)) + state
        }
    };
    Some(line([what, terms(waiver)]))
}

/// "Accepted by ops until 2027-03-01: ...".
pub(super) fn terms(waiver: &Waiver) -> String {
    let by = waiver.approver.as_deref().map_or_else(String::new, |by| format!(" by {}", markdown(by)));
    let until = waiver.expires.map_or_else(String::new, |day| format!(" until {day}"));
    let reason =
        waiver.justification.as_deref().map_or_else(|| ".".to_owned(), |reason| format!(": {}", sentence(reason)));
    format!("Accepted{by}{until}{reason}")
}

/// A label with free text, and a list below it.
fn with_items(label: &str, text: Option<&str>, items: Vec<String>) -> String {
    let first = match text {
        Some(text) => stated(&format!("**{label}.**"), text),
        None if items.is_empty() => return String::new(),
        None => format!("**{label}**"),
    };
    let items: Vec<String> = items
        .into_iter()
        .map(|item| format!("- {}", item.replace('\n', "\n  ").replace("\n  \n", "\n\n")))
        .collect_vec();
    // Code in one text can pair with that of the next, so the whole is made safe again.
    stated("", &paragraphs([first, items.join("\n")]))
}

/// A phrase in one line gets its full stop.
pub(super) fn ended(text: &str) -> String {
    let text = text.trim();
    let is_open = !text.contains('\n') && text.ends_with(|c: char| c.is_alphanumeric() || ")`%".contains(c));
    format!("{text}{}", if is_open { "." } else { "" })
}
