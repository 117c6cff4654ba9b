//! A scan as lines for people. Findings of one rule share a block, so that the result fits a screen.

use super::Finding;
use super::survey::Survey;
use crate::collect::CollectVec;
use crate::evaluation::rules::Grade;
use crate::text::{count, some_of};

/// The role of a line, which decides its style and whether it may be wrapped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    System,
    Title(Grade),
    /// A place with its setting; it is never wrapped.
    Evidence,
    Detail,
    Plain,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Line {
    pub kind: Kind,
    pub text: String,
}

/// The lines for findings, after which each further rule gets only its title.
const ROOM: usize = 24;

/// The most places in one block, and the most errors of one rule that get a block each.
const PLACES: usize = 4;
const ERRORS: usize = 2;

/// A text in the words of Kubernetes. The names of parts stay as they are.
pub(super) fn in_cluster(text: &str, is_name: &dyn Fn(&str) -> bool) -> String {
    let word = |word: &str| {
        let bare = word.trim_end_matches([',', ';']);
        let other = match bare {
            _ if is_name(bare) => bare,
            "instance" => "pod",
            "instances" => "pods",
            "machine" => "node",
            "machines" => "nodes",
            _ => bare,
        };
        format!("{other}{}", &word[bare.len()..])
    };
    text.split(' ').map(word).collect_vec().join(" ").replace("an pod", "a pod")
}

fn line(kind: Kind, text: impl Into<String>) -> Line {
    Line { kind, text: text.into() }
}

fn title(group: &[Finding]) -> Line {
    let first = &group[0];
    let many = first.many;
    let text = match group.len() {
        1 => first.title.clone(),
        n if many.is_empty() => format!("{}, in {n} places", first.rule.title),
        n if first.in_pods => in_cluster(many, &|_| false).replace("{}", &n.to_string()),
        n => many.replace("{}", &n.to_string()),
    };
    line(Kind::Title(first.grade), format!("{} {}: {text}", first.grade.word(), first.rule.id))
}

fn block(group: &[Finding], most: usize) -> Vec<Line> {
    let first = &group[0];
    let rows: Vec<(String, String)> = match group {
        [one] => one.evidence.iter().map(|e| (e.place.to_string(), e.quote.clone())).collect_vec(),
        _ => group
            .iter()
            .map(|f| (f.evidence[0].place.to_string(), format!("{}: {}", f.name(), f.evidence[0].quote)))
            .collect_vec(),
    };
    let shown = if rows.len() > most { most - 1 } else { most };
    let width = rows.iter().take(shown).map(|(place, _)| place.chars().count()).max().unwrap_or(0);
    let mut out = vec![title(group)];
    out.extend(
        rows.iter().take(shown).map(|(place, quote)| line(Kind::Evidence, format!("--> {place:<width$}  {quote}"))),
    );
    if rows.len() > shown {
        let rest = match group {
            [_] => count(rows.len() - shown, "more setting"),
            _ => some_of(group[shown..].iter().map(Finding::name), 2),
        };
        out.push(line(Kind::Detail, format!("also {rest}")));
    }
    let of_first = |same: bool| if same { String::new() } else { format!("{}: ", first.name()) };
    if !first.detail.is_empty() {
        out.push(line(Kind::Detail, of_first(group.iter().all(|f| f.detail == first.detail)) + &first.detail));
    }
    if group.len() == 1 && first.path.len() > 1 {
        out.push(line(Kind::Detail, first.path.join(" > ")));
    }
    let of = if group.iter().all(|f| f.fix == first.fix) { String::new() } else { format!(" for {}", first.name()) };
    out.push(line(Kind::Detail, format!("fix{of}: {}", first.fix)));
    out
}

fn totals<'f>(findings: impl Iterator<Item = &'f Finding>) -> Option<String> {
    let grades: Vec<Grade> = findings.map(|finding| finding.grade).collect_vec();
    let total = |(grade, noun): (Grade, &str)| match grades.iter().filter(|own| **own == grade).count() {
        0 => None,
        n if grade == Grade::Advice => Some(format!("{n} advice")),
        n => Some(count(n, noun)),
    };
    let all = [(Grade::Error, "error"), (Grade::Warning, "warning"), (Grade::Advice, "")].map(total);
    Some(all.into_iter().flatten().collect_vec().join(", ")).filter(|text| !text.is_empty())
}

/// The report: what was not read, the findings of the worst system, and a line for each other one. With `all`, every
/// finding has its own block.
pub(crate) fn lines(survey: &Survey, all: bool) -> Vec<Line> {
    let unread = if all { survey.not_read.len() } else { 2 };
    let mut out: Vec<Line> = survey
        .not_read
        .iter()
        .take(unread)
        .map(|one| line(Kind::Title(Grade::Warning), format!("Not read: {}", one.text)))
        .collect_vec();
    if survey.not_read.len() > unread {
        out.push(line(Kind::Plain, format!("Not read: {} more; --all lists them.", survey.not_read.len() - unread)));
    }
    out.extend((!out.is_empty()).then(|| line(Kind::Plain, "")));
    // A baseline or an earlier commit may have taken all findings of the first system.
    let worst = survey.findings.iter().min_by_key(|finding| finding.grade).map_or(0, |finding| finding.system);
    let of = |system: usize| survey.findings.iter().filter(move |finding| finding.system == system);
    let (scan, findings): (_, Vec<Finding>) = (&survey.systems[worst], of(worst).cloned().collect_vec());
    out.push(line(Kind::System, &scan.system));
    let most = if all { usize::MAX } else { 1 };
    if !scan.commands.is_empty() {
        out.push(line(Kind::Plain, format!("Rendered with: {}", some_of(&scan.commands, most))));
    }
    let same = |a: &Finding, b: &Finding| !all && a.rule == b.rule && a.grade == b.grade && a.many == b.many;
    let groups = findings.chunk_by(same).flat_map(|group| {
        group.chunks(if group[0].grade == Grade::Error && group.len() <= ERRORS { 1 } else { group.len() })
    });
    let (mut short, mut hidden) = (false, false);
    for group in groups {
        let mut lines = block(group, if all { usize::MAX } else { PLACES + usize::from(group.len() == 1) });
        if !short {
            out.push(line(Kind::Plain, ""));
        }
        short |= !all && out.len() + lines.len() > ROOM + 3;
        if short {
            lines.truncate(1);
        }
        hidden |= short || group.len() > 1;
        out.extend(lines);
    }
    out.push(line(Kind::Plain, ""));
    for (system, other) in survey.systems.iter().enumerate().filter(|(system, _)| *system != worst) {
        let text = format!("{}; {}", other.system, totals(of(system)).as_deref().unwrap_or("no findings"));
        out.push(line(Kind::System, text));
        out.extend(of(system).filter(|_| all).flat_map(|finding| block(std::slice::from_ref(finding), most)));
        hidden |= !all && of(system).next().is_some();
    }
    let totals = totals(survey.findings.iter()).unwrap_or_else(|| "No findings in the files that were read".to_owned());
    out.push(line(Kind::Plain, format!("{totals}.{}", if hidden { " --all lists each with its fix." } else { "" })));
    let notes = scan.notes.iter().chain(&survey.notes);
    out.extend(notes.map(|text| line(Kind::Plain, format!("Note: {text}."))));
    if !survey.others.is_empty() {
        let others = some_of(&survey.others, most.max(2));
        out.push(line(Kind::Plain, format!("Other systems or environments: {others}")));
    }
    out
}
