//! Findings for people, in the order of the Findings screen: as many as fit on one screen, or all of them.

use indexmap::{IndexMap, IndexSet};
use unicode_width::UnicodeWidthStr;

use super::plan::Plan;
use super::summary;
use super::{Checked, Seen, place};
use crate::brief::Date;
use crate::cli::output::{WIDTH, clipped, wrapped};
use crate::cli::prelude::*;
use crate::numbers::{Figure, by_distance, changes};
use crate::rules::{Counts, Finding, Group, Key, Listed, Severity, UNPLANNED, UNSTATED, by_rule};
use crate::session::findings::Part;

/// Rows for a file with errors: a terminal of 24 rows, less the prompt.
const SCREEN: usize = 23;
/// Rows for a file without errors.
const PAGE: usize = 40;
/// Edits that the short text lists for a rule.
const EDITS: usize = 6;
/// From so many calls on, trying all fixes of a rule takes many times as long as the check.
const LARGE: usize = 200;

/// Lines without colour, so that they can be measured before they are printed.
#[derive(Debug, Default)]
pub(super) struct Page(Vec<String>);

impl Page {
    pub fn say(&mut self, indent: usize, text: &str) {
        text.lines().for_each(|line| self.words(indent, line.split(' ')));
    }

    /// Wraps only between the given pieces.
    pub fn words<S: AsRef<str>>(&mut self, indent: usize, pieces: impl IntoIterator<Item = S>) {
        self.0.extend(wrapped(indent, pieces));
    }

    pub fn gap(&mut self) {
        if self.0.last().is_some_and(|line| !line.is_empty()) {
            self.0.push(String::new());
        }
    }

    fn rows(&self) -> usize {
        self.0.iter().map(|line| line.width().div_ceil(WIDTH).max(1)).sum()
    }

    /// A line that is not indented is set off up to its colon.
    fn print(&self, out: &mut Out) -> io::Result<()> {
        for line in &self.0 {
            let (head, rest) =
                line.split_at(if line.starts_with(' ') { 0 } else { line.find(':').unwrap_or(line.len()) });
            let severity = head.split(' ').next().and_then(|word| word.parse().ok());
            let head =
                if head.is_empty() { String::new() } else { out.paint(severity.map_or(Style::Bold, style), head) };
            writeln!(out, "{head}{rest}")?;
        }
        Ok(())
    }
}

/// How a severity is set off.
pub fn style(severity: Severity) -> Style {
    match severity {
        Severity::Error => Style::Red,
        Severity::Warn => Style::Yellow,
        Severity::Info => Style::Cyan,
    }
}

/// One file ends with its counts. Of several, each starts with its counts, and the total ends the text.
pub(super) fn write(seen: &Seen<'_>, (all, denied): (bool, Severity), today: Date, out: &mut Out) -> io::Result<()> {
    let files = seen.checked.len() + seen.unread.len();
    let mut every = Vec::new();
    for c in seen.checked {
        let keys = seen.new_keys(c);
        let mut parts = summary::words(&Counts::of(&keys));
        let set_aside =
            [(c.facts.keys.waived.len(), "waived"), (c.facts.keys.open.len() - keys.len(), "in the baseline")];
        parts.extend(set_aside.iter().filter(|(n, _)| *n > 0).map(|(n, word)| format!("{n} {word}")));
        let counts = sum(c.name, parts, files == 1 && !all && !keys.is_empty());
        let file = File { c, today, all, denied };
        let mut body = if all { file.everything(&seen.new_in(c)) } else { file.short(&keys, counts.rows()) };
        if files == 1 {
            body.print(out)?;
            return counts.print(out);
        }
        counts.print(out)?;
        body.gap();
        body.print(out)?;
        every.extend(keys);
    }
    let mut parts = summary::words(&Counts::of(&every));
    parts.extend((!seen.unread.is_empty()).then(|| count(seen.unread.len(), "invalid file")));
    if files > 1 { sum(&count(files, "file"), parts, !all && !every.is_empty()).print(out) } else { Ok(()) }
}

fn sum(name: &str, mut parts: Vec<String>, hint: bool) -> Page {
    parts.iter_mut().rev().skip(1).for_each(|part| part.push(','));
    parts.insert(0, format!("{name}:"));
    parts.extend(hint.then(|| "(--all lists everything)".to_owned()));
    Page(wrapped(0, parts))
}

/// The line above the findings of one rule.
fn heading<T: Listed>(of: &[T]) -> String {
    format!("{} {}", of[0].severity().word(), titled(of))
}

/// The same without the severity.
pub(super) fn titled<T: Listed>(of: &[T]) -> String {
    let rule = of[0].rule();
    let based = if of[0].group() == Group::Defaults { ", on defaults" } else { "" };
    let more = if of.len() > 1 { format!(" ({} findings)", of.len()) } else { String::new() };
    format!("{}{based}: {}{more}", rule.id, rule.title)
}

/// The text of one file.
struct File<'a> {
    c: &'a Checked<'a>,
    today: Date,
    all: bool,
    denied: Severity,
}

impl File<'_> {
    /// The findings on stated values and a summary of the others, leaving `taken` rows for the counts.
    fn short(&self, keys: &[&Key], taken: usize) -> Page {
        let of = |group| keys.iter().copied().filter(move |k| k.group() == group && k.rule.id != UNPLANNED);
        let defaults = self.c.facts.in_full(&of(Group::Defaults).collect::<Vec<_>>());
        let defaults: Vec<&Finding> = defaults.iter().collect();
        let (counts, mut end, mut rules) = (Counts::of(keys), Page::default(), by_rule(of(Group::Stated)));
        self.gone(&mut end);
        if counts.errors > 0 {
            // Until the errors are fixed, the rest is one sentence.
            rules.retain(|of| of[0].severity > Severity::Info);
            summary::next(&mut end, &self.argument(), &defaults, &counts);
        } else {
            // Without a finding on stated values, the most harmful one on defaults leads, as on the overview.
            if rules.iter().all(|of| of[0].severity == Severity::Info) {
                let harmful = by_rule(of(Group::Defaults).filter(|k| k.rule.severity == Severity::Error));
                rules.splice(..0, harmful.into_iter().take(1));
            }
            summary::on_defaults(&mut end, &defaults);
            summary::missing(&mut end, &self.argument(), &of(Group::Missing).collect::<Vec<_>>(), self.denied);
        }
        let rows = if counts.errors > 0 { SCREEN } else { PAGE };
        let mut page = self.fitted(&rules, rows.saturating_sub(taken + end.rows()));
        page.0.extend(end.0);
        page
    }

    /// Rules in `room` rows: the first in full, the others with their place or only named, and then in full while they fit.
    fn fitted(&self, rules: &[Vec<&Key>], room: usize) -> Page {
        let first: Vec<&Key> = rules.iter().take(room / 2 + 1).map(|of| of[0]).collect();
        let first = self.c.facts.in_full(&first);
        let block = |i: usize, whole: bool| {
            let mut page = Page::default();
            page.say(0, &heading(&rules[i]));
            if whole {
                self.findings(&mut page, &[&first[i]], true);
            } else {
                self.place(&mut page, &first[i]);
            }
            page
        };
        let joined = |blocks: &[Page]| {
            let mut page = Page(blocks.iter().flat_map(|block| block.0.clone()).collect());
            if let rest @ [_, ..] = &rules[blocks.len()..] {
                page.say(0, &format!("{}: {}", count(rest.len(), "more rule"), summary::counted(rest)));
            }
            page.gap();
            page
        };
        let mut blocks: Vec<Page> = (0..first.len()).map(|i| block(i, i == 0)).collect();
        while blocks.len() > 1 && joined(&blocks).rows() > room {
            blocks.pop();
        }
        for i in 1..blocks.len() {
            // A finding in full takes at least three rows more, and trying its fixes takes time.
            if blocks.len() < rules.len() || joined(&blocks).rows() + 3 > room {
                break;
            }
            let placed = std::mem::replace(&mut blocks[i], block(i, true));
            if joined(&blocks).rows() > room {
                blocks[i] = placed;
                break;
            }
        }
        joined(&blocks)
    }

    fn everything(&self, findings: &[&Finding]) -> Page {
        let mut page = Page::default();
        for group in findings.chunk_by(|a, b| a.group() == b.group()) {
            page.say(0, Part::Open(group[0].group()).title());
            page.gap();
            for of in group.chunk_by(|a, b| a.rule == b.rule) {
                page.say(0, &heading(of));
                if of[0].rule.id == UNSTATED {
                    self.unanswered(&mut page, of);
                } else {
                    self.findings(&mut page, of, of[0].group() == Group::Stated);
                }
            }
        }
        self.waived(&mut page);
        self.not_checked(&mut page);
        self.gone(&mut page);
        page
    }

    /// Findings of one rule; with `tried`, also the changes that `dsbench fix` makes for the rule and their effect.
    fn findings(&self, page: &mut Page, of: &[&Finding], tried: bool) {
        let (facts, rule) = (&self.c.facts, of[0].rule.id);
        let tried = tried && of.iter().any(|f| f.fixes.iter().any(|fix| !fix.edits.is_empty()));
        let plan = (tried && facts.brief().call.len() < LARGE).then(|| Plan::of(facts, of[0], self.today));
        for (i, f) in of.iter().enumerate() {
            self.place(page, f);
            page.say(2, &f.text);
            if let Some(plan) = plan.as_ref().filter(|_| i == 0) {
                effect(page, &facts.figures, &plan.after);
            }
            let fixes = if self.all {
                page.words(2, [format!("key: {}", f.key())]);
                let paths: Vec<String> = f.paths.iter().map(ToString::to_string).collect();
                for (label, paths) in [("caused by", paths), ("defaults used", f.rests_on())] {
                    if !paths.is_empty() {
                        page.say(2, &format!("{label}: {}", paths.join(", ")));
                    }
                }
                f.fixes.clone()
            } else {
                let made = f.fixes.iter().find(|fix| plan.as_ref().is_some_and(|plan| plan.makes(fix))).cloned();
                Vec::from_iter(made.or_else(|| facts.fixes(&f.key()).into_iter().next()))
            };
            for (i, fix) in fixes.iter().enumerate() {
                page.say(2, &format!("{}: {}", if i == 0 { "fix" } else { "or" }, fix.says()));
            }
            if of.len() > 1 {
                page.gap();
            }
        }
        let command = format!("dsbench fix {} --rule {rule}", self.argument());
        match &plan {
            Some(plan) if !plan.edits.is_empty() => page.words(2, [&format!("`{command}`"), "changes:"]),
            None if tried => page.words(2, [&format!("`{command} --dry-run`"), "lists the changes"]),
            _ => {}
        }
        let edits = plan.map(|plan| plan.edits).unwrap_or_default();
        let listed = if self.all || edits.len() <= EDITS { edits.len() } else { EDITS - 1 };
        for edit in &edits[..listed] {
            let at = self.c.lines.line(edit.path()).map_or_else(String::new, |n| format!("line {n}: "));
            page.say(4, &format!("{at}{edit}"));
        }
        if listed < edits.len() {
            page.say(4, &format!("and {} more", edits.len() - listed));
        }
        page.gap();
    }

    /// File, line, column and source line of a finding.
    fn place(&self, page: &mut Page, f: &Finding) {
        if let Some((line, column)) = place(f, &self.c.lines) {
            page.0
                .push(clipped(&format!("  --> {}:{line}:{column} | ", clean(self.c.name)), self.c.lines.source(line)));
        }
    }

    /// The file as an argument of a command.
    fn argument(&self) -> String {
        match self.c.name {
            "<stdin>" => "FILE".to_owned(),
            name if name.chars().all(|c| c.is_alphanumeric() || "_./-".contains(c)) => name.to_owned(),
            name => format!("'{}'", name.replace('\'', "'\\''")),
        }
    }

    /// Required answers, those of one place together.
    fn unanswered(&self, page: &mut Page, of: &[&Finding]) {
        let mut places: IndexMap<_, Vec<&Finding>> = IndexMap::new();
        for f in of {
            places.entry(place(f, &self.c.lines)).or_default().push(f);
        }
        // Those without a place come first, where they cannot be taken for part of another.
        places.sort_keys();
        for of in places.values() {
            self.place(page, of[0]);
            let paths: Vec<String> = of.iter().flat_map(|f| &f.at).map(ToString::to_string).collect();
            page.say(2, &paths.join(", "));
        }
        page.say(2, &format!("fix: run `dsbench ask {}`", self.argument()));
        page.gap();
    }

    fn waived(&self, page: &mut Page) {
        let one = |(f, row): &(Finding, usize)| {
            let waiver = self.c.facts.brief().waiver.get(*row);
            let by = waiver.and_then(|w| w.approver.as_deref());
            let by = by.map_or_else(|| "(approver not stated)".to_owned(), |name| format!("by {name}"));
            let until = waiver.and_then(|w| w.expires).map_or_else(String::new, |d| format!(", until {d}"));
            format!("{} {by}{until}", f.key())
        };
        list(page, "Waived", self.c.report.waived.iter().map(one));
    }

    fn not_checked(&self, page: &mut Page) {
        let mut rules: IndexMap<&str, IndexSet<String>> = IndexMap::new();
        for n in &self.c.report.not_judged {
            rules.entry(n.rule.id).or_default().extend(n.needs.iter().map(ToString::to_string));
        }
        let one = |(rule, needs): (&str, IndexSet<String>)| {
            let more = if needs.len() > 4 { format!(" and {} more", needs.len() - 4) } else { String::new() };
            format!("{rule} needs {}{more}", needs.into_iter().take(4).collect::<Vec<_>>().join(", "))
        };
        list(page, "Not checked because an input is not stated", rules.into_iter().map(one));
    }

    fn gone(&self, page: &mut Page) {
        let gone = self.c.gone.iter().map(|m| format!("{} of change.{}", m.target, m.change));
        list(page, "Files listed in changes that do not exist", gone);
    }
}

/// The number furthest beyond its target that the fixes change; numbers based on defaults come last.
fn effect(page: &mut Page, before: &[Figure], after: &[Figure]) {
    let missed = |f: &Figure| f.distance().is_some_and(|d| d > 0.0);
    let changed = changes(before, after);
    let changed = changed.iter().filter_map(|c| Some((c.before.filter(|f| missed(f))?, c.after?)));
    let changed = changed.filter(|(before, after)| before.shown() != after.shown());
    let worst = changed.min_by(|(a, _), (b, _)| a.assumed().cmp(&b.assumed()).then_with(|| by_distance(a, b)));
    let Some((before, after)) = worst else { return };
    let name = before.at.id.map_or_else(|| before.at.kind.to_owned(), |id| id.to_string());
    let limit = if (before.id, before.part) == ("D20", "load") { "capacity" } else { "target" };
    let target = |f: &Figure| f.target.as_ref().map_or_else(String::new, |target| format!(", {limit} {target}"));
    let moved = if after.target == before.target { String::new() } else { target(after) };
    let still = if missed(after) { "still " } else { "" };
    let now = format!("{name}: {} {}{};", before.label, before.shown(), target(before));
    page.words(2, [now, format!("after the fix {still}{}{moved}", after.shown())]);
}

/// A heading with its items; nothing without items.
fn list(page: &mut Page, heading: &str, items: impl ExactSizeIterator<Item = String>) {
    if items.len() > 0 {
        page.say(0, heading);
        items.for_each(|item| page.say(2, &item));
        page.gap();
    }
}
