//! Fixes as changes of single values in the source files, and their unified diff.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use super::checks::Check;
use super::quote::{Token, token};
use super::reach::Reach;
use super::{Files, Scan};
use crate::brief::{Edit, Span, Value, apply};
use crate::import::render::Texts;
use crate::import::secrets::masked;
use crate::import::{Found, Imported, Place, Source};
use crate::rules::{self, Touches};

/// One value of a file with its replacement.
#[derive(Debug, Clone)]
pub(super) struct Change {
    token: Token,
    value: String,
    /// The same change in the brief, if it has one.
    edit: Option<Edit>,
}

impl Change {
    pub(super) fn shown(&self) -> String {
        format!("{}{}{}", self.token.key, self.token.sign, self.value)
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
pub(super) fn changes(check: &Check, finding: &rules::Finding, files: &Files<'_>) -> Option<Vec<Change>> {
    let tokens = |value: &Imported| {
        stated_in(value).iter().filter_map(|place| token(&value.value, place, files.texts)).collect::<Vec<_>>()
    };
    let swapped = files.inputs(finding).into_iter().flat_map(tokens).find_map(|token| {
        let fits = |(key, old, _): &&(&str, &str, &str)| {
            token.key.to_ascii_lowercase().contains(key) && token.value.eq_ignore_ascii_case(old)
        };
        let value = check.swaps.iter().find(fits)?.2.to_owned();
        Some(vec![Change { token, value, edit: None }])
    });
    let by_edit = |edit: &Edit| {
        let Edit::Set { path, value: new } = edit else { return None };
        let old = files.values.get(path.as_str())?;
        if old.value == *new {
            return Some(None);
        }
        let token = tokens(old).into_iter().next()?;
        Some(Some(Change { value: replacement(&token, &old.value, new)?, token, edit: Some(edit.clone()) }))
    };
    let by_fix = || {
        let fix = finding.fixes.first().filter(|fix| fix.touches != Touches::Promise)?;
        let all: Option<Vec<Option<Change>>> = fix.edits.iter().map(by_edit).collect();
        Some(all?.into_iter().flatten().collect::<Vec<_>>()).filter(|all| !all.is_empty())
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
    /// Changes that are left out because their lines may hold a secret.
    pub withheld: Vec<String>,
}

/// One fix can cause another finding, such as a second pod with its pool.
const ROUNDS: usize = 3;

impl Patch {
    /// The patch for the findings that a scan lists.
    pub(crate) fn new(scan: &Scan, found: &Found, texts: &Texts) -> Self {
        let (files, reach, mut brief) = (Files::new(found, texts), Reach::new(found), scan.brief.clone());
        let listed: HashSet<&str> = scan.findings.iter().map(|finding| finding.key.as_str()).collect();
        let mut all: BTreeMap<Arc<str>, BTreeMap<(u32, usize), Change>> = BTreeMap::new();
        let (mut out, mut first, mut fixed) = (Self::default(), HashSet::new(), HashSet::new());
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
                if let Some(change) = changes.iter().find(|change| shows_a_secret(&change.token.place, texts)) {
                    out.withheld.extend((round == 0).then(|| format!("{}: {}", change.token.place, change.shown())));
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
        out.fixed = HashSet::<&str>::len(&fixed);
        for (file, changes) in &all {
            out.diff += &diff(file, texts.get(file).map_or("", String::as_str), changes);
        }
        out
    }
}

/// Whether a line may hold a credential: by its key, its form, or a long word that looks generated.
fn is_secret(line: &str) -> bool {
    let line = line.trim_end();
    let generated =
        |word: &str| word.len() >= 16 && word.contains(char::is_numeric) && word.contains(char::is_alphabetic);
    let key = line.split([':', '=']).next().unwrap_or_default().trim_matches([' ', '"', '-']).to_ascii_lowercase();
    let named = ["key", "salt", "dsn", "auth", "secret", "passw"].iter().any(|word| key.contains(word))
        && !line.ends_with([':', '{']);
    named || masked(line) != line || line.split(|c: char| !c.is_ascii_alphanumeric()).any(generated)
}

/// `git apply` needs the line after a change as well.
fn shows_a_secret(place: &Place, texts: &Texts) -> bool {
    let lines = texts.get(&place.file).into_iter().flat_map(|text| text.lines());
    lines.skip(place.line as usize - 1).take(2).any(is_secret)
}

fn diff(file: &str, text: &str, changes: &BTreeMap<(u32, usize), Change>) -> String {
    let old: Vec<&str> = text.split_inclusive('\n').collect();
    let mut new: BTreeMap<usize, String> = BTreeMap::new();
    for ((line, _), change) in changes.iter().rev() {
        let at = *line as usize - 1;
        new.entry(at).or_insert_with(|| old[at].to_owned()).replace_range(change.token.bytes.clone(), &change.value);
    }
    let mut hunks: Vec<(usize, usize)> = Vec::new();
    for at in new.keys().copied() {
        let harmless = |before: &usize| !is_secret(old[*before]) && !old[*before].contains("value");
        let (start, end) = (at.checked_sub(1).filter(harmless).unwrap_or(at), (at + 2).min(old.len()));
        match hunks.last_mut() {
            Some(last) if start <= last.1 => last.1 = end,
            _ => hunks.push((start, end)),
        }
    }
    // A tab ends a name that has spaces.
    let end = if file.contains(' ') { "\t" } else { "" };
    let mut out = format!("--- a/{file}{end}\n+++ b/{file}{end}\n");
    for (start, end) in hunks {
        out += &format!("@@ -{0},{1} +{0},{1} @@\n", start + 1, end - start);
        for (at, line) in old.iter().enumerate().take(end).skip(start) {
            let rows = new.get(&at).map_or_else(|| vec![(' ', *line)], |new| vec![('-', *line), ('+', new.as_str())]);
            for (sign, line) in rows {
                out.push(sign);
                out += line;
                out += if line.ends_with('\n') { "" } else { "\n\\ No newline at end of file\n" };
            }
        }
    }
    out
}
