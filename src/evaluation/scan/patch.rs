//! Fixes as changes of single values in the source files, and their unified diff.

use std::collections::{BTreeMap, HashSet};
use std::ops::Range;
use std::sync::Arc;

use super::Files;
use super::harmless::is_harmless;
use super::quote::{Token, token};
use super::reach::Reach;
use super::survey::Survey;
use crate::collect::CollectVec;
use crate::evaluation::rules::in_files::InFiles;
use crate::evaluation::rules::{self, Touches};
use crate::model::brief::{Brief, Edit, Span, Value, apply};
use crate::sources::import::render::Texts;
use crate::sources::import::{Found, Imported, Place, Source};

/// One value of a file with its replacement.
#[derive(Debug, Clone)]
pub(super) struct Change {
    token: Token,
    value: String,
    /// The same change in the brief, if it has one.
    edit: Option<Edit>,
    form: Form,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Form {
    Replaced,
    /// A new line below that of the token.
    Added,
    /// Other parts have the same line, so this one needs its own.
    Shared(String),
    /// A new setting whose place is not known.
    ByHand,
}

/// The settings for times whose defaults a fix changes: the product, the end of the field, and the key in Terraform and
/// in other files. All count seconds.
const SETTINGS: [(&str, &str, [&str; 2]); 5] = [
    ("Amazon SQS", ".visibility", ["visibility_timeout_seconds", "VisibilityTimeout"]),
    ("AWS Lambda", ".time_limit", ["timeout", "Timeout"]),
    ("Pub/Sub", ".visibility", ["ack_deadline_seconds", ""]),
    ("gunicorn", ".keep_alive", ["--keep-alive"; 2]),
    ("uvicorn", ".keep_alive", ["--timeout-keep-alive"; 2]),
];

/// The highest values that products accept.
const LIMITS: [(&str, f64); 3] =
    [("ack_deadline_seconds", 600.0), ("visibility_timeout_seconds", 43_200.0), ("VisibilityTimeout", 43_200.0)];

/// A fix asks for six times the longest work, so the limit still covers that work unless it is further below.
fn within_limit(key: &str, value: String) -> Option<String> {
    match (LIMITS.iter().find(|(own, _)| *own == key), value.parse::<f64>()) {
        (Some((_, most)), Ok(wanted)) if wanted > *most => (wanted < 6.0 * most).then(|| most.to_string()),
        _ => Some(value),
    }
}

/// The line to add in place of a default.
fn addition(old: &Imported, new: &Value, texts: &Texts) -> Option<(Token, String, Form)> {
    let Source::Default { product, because: place } = &old.source else { return None };
    let (.., [terraform, template]) =
        SETTINGS.iter().find(|(own, field, _)| own == product && old.path.ends_with(field))?;
    let seconds = (Span::parse(new.as_str()?).ok()?.get() / 1000.0).ceil();
    let line = texts.get(&place.file)?.lines().nth((place.line as usize).checked_sub(1)?)?;
    let (key, sign) = if place.file.ends_with(".tf") { (terraform, " = ") } else { (template, ": ") };
    let sign = if key.starts_with("--") { " " } else { sign };
    let form = if line.starts_with("resource ") && line.ends_with('{') { Form::Added } else { Form::ByHand };
    let token = Token {
        place: place.clone(),
        key: (*key).to_owned(),
        sign,
        value: String::new(),
        bytes: line.len()..line.len(),
    };
    Some((token, seconds.to_string(), form))
}

impl Change {
    pub(super) fn shown(&self) -> String {
        let own = if let Form::Shared(part) = &self.form { format!(" for {part} alone") } else { String::new() };
        format!("{}{}{}{own}", self.token.key, self.token.sign, self.value)
    }
}

fn stated_in(value: &Imported) -> &[Place] {
    if let Source::Files(places) = &value.source { places } else { &[] }
}

/// The text that gives a value in place of the one that a token gives.
fn replacement(token: &Token, old: &Value, new: &Value) -> Option<String> {
    let ms = |value: &Value| Some(Span::parse(value.as_str()?).ok()?.get());
    if let (Some(old), Some(new)) = (ms(old).filter(|ms| *ms > 0.0), ms(new)) {
        // A time is proportional to its number, whatever the unit, and to each factor of a probe.
        let (number, unit) = token.number()?;
        let exact = number * new / old;
        let rounded = if new > old { (exact - 1e-9).ceil() } else { (exact + 1e-9).floor() };
        return (rounded >= 1.0).then(|| format!("{rounded}{unit}"));
    }
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned);
    (token.value == text(old) && new.is_integer()).then(|| text(new))
}

/// The changes that resolve a finding; None unless the files state every value that its fix changes.
pub(super) fn changes(check: &InFiles, finding: &rules::Finding, files: &Files<'_>) -> Option<Vec<Change>> {
    let tokens = |value: &Imported| {
        stated_in(value).iter().filter_map(|place| token(&value.value, place, files.texts)).collect_vec()
    };
    let swapped = files.inputs(finding).into_iter().flat_map(tokens).find_map(|token| {
        let fits = |(key, old, _): &&(&str, &str, &str)| {
            token.key.to_ascii_lowercase().contains(key) && token.value.eq_ignore_ascii_case(old)
        };
        let value = check.swaps.iter().find(fits)?.2.to_owned();
        Some(vec![Change { token, value, edit: None, form: Form::Replaced }])
    });
    let by_edit = |edit: &Edit| {
        let Edit::Set { path, value: new } = edit else { return None };
        let old = files.values.get(path.as_str())?;
        if old.value == *new {
            return Some(None);
        }
        let (token, value, form) = addition(old, new, files.texts).or_else(|| {
            let token = tokens(old).into_iter().next()?;
            let value = replacement(&token, &old.value, new)?;
            Some((token, value, Form::Replaced))
        })?;
        let value = within_limit(&token.key, value)?;
        let (entity, field) = crate::sources::import::merge::split(path);
        let inputs = files.inputs(finding);
        let shares = |other: &&Imported| {
            let is_beside = crate::sources::import::merge::split(&other.path).1 == field
                && !inputs.iter().any(|own| own.path == other.path);
            is_beside && other.path != *path && other.source == old.source
        };
        let is_shared = files.by_place.get(&old.source.place()).is_some_and(|all| all.iter().any(shares));
        let form = if is_shared { Form::Shared(entity.split_once('.')?.1.to_owned()) } else { form };
        Some(Some(Change { token, value, edit: Some(edit.clone()), form }))
    };
    let by_fix = || {
        let fix = finding.fixes.first().filter(|fix| fix.touches != Touches::Promise)?;
        let all: Option<Vec<Option<Change>>> = fix.edits.iter().map(by_edit).collect();
        Some(all?.into_iter().flatten().collect_vec()).filter(|all| !all.is_empty())
    };
    swapped.or_else(by_fix)
}

/// The patch of a scan.
#[derive(Debug, Default)]
pub(crate) struct Patch {
    /// A unified diff for `git apply`.
    pub diff: String,
    /// The findings that it resolves.
    pub fixed: usize,
    /// Changes that are left out, each with the reason.
    pub withheld: Vec<(Withheld, String)>,
}

/// Why a change is not part of a patch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Withheld {
    /// Its line or the next one is not known to be harmless.
    Secret,
    /// The bytes of these lines differ from the text that was read, so `git apply` would reject the patch.
    Encoding,
    /// The line is that of other parts too.
    Shared,
}

/// The texts of the files, as they were read and as they are stored.
#[derive(Clone, Copy)]
struct Lines<'t> {
    texts: &'t Texts,
    stored: &'t dyn Fn(&str) -> Option<Vec<u8>>,
}

impl Lines<'_> {
    /// Why one of these lines cannot be printed. `changed` is the setting that the patch changes in the first.
    fn obstacle(self, file: &str, rows: Range<usize>, changed: Option<&Token>) -> Option<Withheld> {
        let all = self.texts.get(file).into_iter().flat_map(|text| text.split_inclusive('\n'));
        let lines: Vec<&str> = all.skip(rows.start).take(rows.len()).collect_vec();
        let known = |i: usize| changed.filter(|_| i == 0).map(|token| token.bytes.clone());
        if !lines.iter().enumerate().all(|(i, line)| is_harmless(line, known(i), file)) {
            return Some(Withheld::Secret);
        }
        let bytes = (self.stored)(file)?;
        let stored = bytes.split_inclusive(|byte| *byte == b'\n').skip(rows.start).take(rows.len());
        (!stored.eq(lines.iter().map(|line| line.as_bytes()))).then_some(Withheld::Encoding)
    }

    /// `git apply` needs the line after a change as well.
    fn withholds(self, token: &Token) -> Option<Withheld> {
        let at = token.place.line as usize - 1;
        self.obstacle(&token.place.file, at..at + 2, Some(token).filter(|token| !token.bytes.is_empty()))
    }
}

/// By file, line and column.
type Changes = BTreeMap<Arc<str>, BTreeMap<(u32, usize), Change>>;

/// One fix can cause another finding, such as a second pod with its pool.
const ROUNDS: usize = 3;

impl Patch {
    /// The patch for the findings that a scan lists. `stored` gives the bytes of a file, if it has any.
    pub(crate) fn new(
        survey: &Survey,
        systems: &[&Found],
        texts: &Texts,
        stored: &dyn Fn(&str) -> Option<Vec<u8>>,
    ) -> Self {
        let (lines, mut out, mut all) = (Lines { texts, stored }, Self::default(), Changes::new());
        for (system, source) in survey.sources.iter().enumerate() {
            let own = survey.findings.iter().filter(|finding| finding.system == system);
            let listed = own.filter_map(|finding| finding.key.split('@').next()).collect();
            out.add(systems[*source], survey.systems[system].brief.clone(), &listed, lines, &mut all);
        }
        out.diff = all.iter().map(|(file, changes)| diff(file, lines, changes)).collect();
        out
    }

    /// Adds the changes for the findings of one system, whose keys are `listed`.
    fn add(&mut self, found: &Found, mut brief: Brief, listed: &HashSet<&str>, lines: Lines<'_>, all: &mut Changes) {
        let (files, reach) = (Files::new(found, lines.texts), Reach::new(found));
        let (mut first, mut fixed) = (HashSet::new(), HashSet::new());
        for round in 0..ROUNDS {
            let mut edits = Vec::new();
            for (check, _, finding) in files.judge(&brief, &reach) {
                let key = finding.key();
                if round == 0 {
                    first.insert(key.clone());
                }
                // A finding of the baseline stays as it is.
                let wanted = listed.contains(key.as_str()) || !first.contains(&key);
                let Some(changes) = changes(check, &finding, &files).filter(|_| wanted) else { continue };
                if changes.iter().any(|change| change.form == Form::ByHand) {
                    continue;
                }
                let shared =
                    changes.iter().any(|change| matches!(change.form, Form::Shared(_))).then_some(Withheld::Shared);
                if let Some(why) = shared.or_else(|| changes.iter().find_map(|change| lines.withholds(&change.token))) {
                    let told =
                        changes.iter().map(|change| (why, format!("{}: {}", change.token.place, change.shown())));
                    self.withheld.extend(told.filter(|_| round == 0));
                    continue;
                }
                fixed.extend(listed.get(key.as_str()));
                for change in changes {
                    edits.extend(change.edit.clone());
                    let Place { file, line } = change.token.place.clone();
                    all.entry(file).or_default().insert((line, change.token.bytes.start), change);
                }
            }
            if edits.is_empty() || apply(&mut brief, &edits).is_err() {
                break;
            }
        }
        self.fixed += HashSet::<&str>::len(&fixed);
    }
}

fn diff(file: &str, lines: Lines<'_>, changes: &BTreeMap<(u32, usize), Change>) -> String {
    let old: Vec<&str> = lines.texts.get(file).into_iter().flat_map(|text| text.split_inclusive('\n')).collect_vec();
    let mut new: BTreeMap<usize, String> = BTreeMap::new();
    for ((line, _), change) in changes.iter().rev() {
        let at = *line as usize - 1;
        let text = match change.form {
            Form::Added => format!("{}  {}", &old[at][change.token.bytes.end..], change.shown()),
            _ => change.value.clone(),
        };
        new.entry(at).or_insert_with(|| old[at].to_owned()).replace_range(change.token.bytes.clone(), &text);
    }
    let mut hunks: Vec<(usize, usize)> = Vec::new();
    for at in new.keys().copied() {
        let harmless = |before: &usize| lines.obstacle(file, *before..at, None).is_none();
        let (start, end) = (at.checked_sub(1).filter(harmless).unwrap_or(at), (at + 2).min(old.len()));
        match hunks.last_mut() {
            Some(last) if start <= last.1 => last.1 = end,
            _ => hunks.push((start, end)),
        }
    }
    // A tab ends a name that has spaces.
    let end = if file.contains(' ') { "\t" } else { "" };
    let mut out = format!("--- a/{file}{end}\n+++ b/{file}{end}\n");
    let mut added = 0;
    for (start, end) in hunks {
        let more: usize = new.range(start..end).map(|(_, text)| text.lines().count() - 1).sum();
        out += &format!("@@ -{},{} +{},{} @@\n", start + 1, end - start, start + 1 + added, end - start + more);
        added += more;
        for (at, line) in old.iter().enumerate().take(end).skip(start) {
            let rows = match new.get(&at).map(|new| (new, new.strip_prefix(line).filter(|_| line.ends_with('\n')))) {
                None => vec![(' ', *line)],
                Some((_, Some(below))) => {
                    [(' ', *line)].into_iter().chain(below.split_inclusive('\n').map(|one| ('+', one))).collect_vec()
                }
                Some((new, None)) => vec![('-', *line), ('+', new.as_str())],
            };
            for (sign, line) in rows {
                out.push(sign);
                out += line;
                out += if line.ends_with('\n') { "" } else { "\n\\ No newline at end of file\n" };
            }
        }
    }
    out
}
