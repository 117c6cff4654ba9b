//! Shell completion: the script calls the program with the words typed so far. An unreadable file yields no candidates
//! instead of an error.

use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::path::PathBuf;

use clap::{Command, CommandFactory};
use clap_complete::engine::{ArgValueCandidates, ArgValueCompleter, CompletionCandidate, PathCompleter};
use clap_complete::env::Shells;

use super::args::Cli;
use super::briefs::load;
use super::commands::explain::with_names;
use super::error::{Outcome, Verdict};
use super::output::Out;
use crate::app::store::is_brief;
use crate::collect::CollectVec;
use crate::evaluation::assessment;
use crate::evaluation::numbers::NUMBERS;
use crate::evaluation::reference::{PAGES, glossary};
use crate::evaluation::rules::{FindingSummary, RULES, Severity};
use crate::model::brief::path::{Named, named};
use crate::model::brief::{Brief, Field, Symptom, Trigger, Ty};
use crate::model::templates::PRESETS;
use crate::released::questions::table::QUESTIONS;

/// The variable by which a script asks for completions; it holds the name of the shell.
pub const VARIABLE: &str = "DSBENCH_COMPLETE";

/// Writes the completions; `None` if the program was not called by a completion script.
pub fn answer(args: &[OsString], out: &mut Out) -> Option<Outcome> {
    let shell = std::env::var(VARIABLE).ok()?;
    let words = typed(args.iter().cloned());
    let shells = Shells::builtins();
    let completer = shells.completer(&shell).filter(|_| !words.is_empty())?;
    let folder = std::env::current_dir().ok();
    let dash = words.last().is_some_and(|word| word.to_string_lossy().starts_with('-'));
    let mut command = if dash { Cli::command() } else { without_options(Cli::command()) };
    let written = completer.write_complete(&mut command, words, folder.as_deref(), out);
    Some(written.map(|()| Verdict::Yes).map_err(Into::into))
}

/// The words of the command line. Bash, zsh and fish pass them with the quotes and backslashes that were typed.
fn typed(args: impl Iterator<Item = OsString>) -> Vec<OsString> {
    let quoting = std::env::var(VARIABLE).is_ok_and(|shell| matches!(shell.as_str(), "bash" | "zsh" | "fish"));
    let plain = |word: OsString| word.to_str().filter(|_| quoting).map(unquoted).map_or(word, OsString::from);
    args.skip_while(|a| a != "--").skip(1).map(plain).collect_vec()
}

fn unquoted(word: &str) -> String {
    if let Some(quote) = word.chars().next().filter(|c| matches!(c, '"' | '\'')) {
        return word.trim_matches(quote).to_owned();
    }
    word.split("\\\\").map(|part| part.replace('\\', "")).collect_vec().join("\\")
}

/// Hides the options, so that names are suggested until a dash is typed.
fn without_options(command: Command) -> Command {
    let command = command.disable_help_flag(true).disable_version_flag(true);
    command.mut_args(|arg| arg.hide(true)).mut_subcommands(without_options)
}

/// A candidate with an optional description.
fn candidate(name: impl Into<OsString>, about: &str) -> CompletionCandidate {
    CompletionCandidate::new(name).help((!about.is_empty()).then(|| about.to_owned().into()))
}

/// Names that do not depend on a brief.
fn names(all: impl Fn() -> Vec<CompletionCandidate> + Send + Sync + 'static) -> ArgValueCandidates {
    ArgValueCandidates::new(all)
}

/// Briefs and folders.
pub fn briefs() -> ArgValueCompleter {
    ArgValueCompleter::new(PathCompleter::any().filter(is_brief))
}

/// Briefs and documents exported from them.
pub fn briefs_and_documents() -> ArgValueCompleter {
    ArgValueCompleter::new(PathCompleter::any().filter(|p| is_brief(p) || p.extension().is_some_and(|e| e == "md")))
}

pub fn presets() -> ArgValueCandidates {
    names(|| PRESETS.iter().map(|p| candidate(p.name, p.about)).collect_vec())
}

pub fn triggers() -> ArgValueCandidates {
    names(|| Trigger::WORDS.iter().map(|word| candidate(*word, "")).collect_vec())
}

pub fn symptoms() -> ArgValueCandidates {
    names(|| Symptom::WORDS.iter().map(|word| candidate(word.replace('_', "-"), "")).collect_vec())
}

pub fn numbers() -> ArgValueCandidates {
    names(|| NUMBERS.iter().map(|n| candidate(n.id, &n.title())).collect_vec())
}

/// Rules; those with an open finding, where the command names a brief.
pub fn rules() -> ArgValueCandidates {
    names(|| {
        let open = brief().map(|brief| assessment::of_own(brief, None).keys);
        let found = |k: &FindingSummary, id| k.rule.id == id && k.severity > Severity::Info;
        let fits = |id| open.as_ref().is_none_or(|keys| keys.open.iter().any(|k| found(k, id)));
        RULES.iter().filter(|r| fits(r.id)).map(|r| candidate(r.id, r.title)).collect_vec()
    })
}

/// Keys of the open findings of the brief.
pub fn findings() -> ArgValueCandidates {
    names(|| {
        let keys = brief().map(|brief| assessment::of_own(brief, None).keys);
        let open = keys.iter().flat_map(|keys| &keys.open);
        open.map(|key: &FindingSummary| candidate(key.text(), key.rule.title)).collect_vec()
    })
}

/// Claims of the brief that can be checked, and their entities.
pub fn claims() -> ArgValueCandidates {
    names(|| {
        let Some(brief) = brief() else { return Vec::new() };
        let claims = assessment::claims::all(&brief);
        let mut all: Vec<String> = claims.iter().flat_map(|c| [c.at.to_string(), c.id.clone()]).collect_vec();
        all.extend(brief.ids("invariant").map(|id| format!("invariant.{id}")));
        all.sort();
        all.dedup();
        all.into_iter().map(|id| candidate(id, "")).collect_vec()
    })
}

/// Topics of `explain`: pages, questions and the glossary, and after a dot the fields and entities of the brief.
pub fn topics() -> ArgValueCompleter {
    ArgValueCompleter::new(|current: &OsStr| {
        let current = current.to_string_lossy();
        if let Some((table, _)) = current.rsplit_once('.') {
            let fields = fields_of(table).iter().filter(|field| !field.is_only_recorded());
            let fields = fields.map(|field| format!("{table}.{}", field.name));
            let paths: BTreeSet<String> = stated().into_iter().chain(fields).collect();
            return paths
                .into_iter()
                .filter(|path| path.starts_with(&*current))
                .map(|p| candidate(p, ""))
                .collect_vec();
        }
        let pages = PAGES.iter().map(|p| candidate(p.name(), p.title()));
        let questions = QUESTIONS.iter().map(|q| candidate(q.id, q.header));
        // `explain` ignores letter case.
        let fits = |c: &CompletionCandidate| {
            c.get_value().to_string_lossy().to_lowercase().starts_with(&current.to_lowercase())
        };
        let words = glossary::names().map(|word| candidate(word.to_lowercase().replace(' ', "-"), ""));
        pages.chain(questions).chain(words).filter(fits).collect_vec()
    })
}

/// The fields of a table, with or without the name of an entity: `call`, `call.a-b`, `call.backoff`.
fn fields_of(table: &str) -> &'static [Field] {
    match named(&with_names(table)) {
        Ok(Named::Entity { fields, .. }) => fields,
        Ok(Named::Field(field)) => match (field.ty)() {
            Ty::Map(fields) => fields,
            other => other.fields().unwrap_or_default(),
        },
        _ => &[],
    }
}

/// Pages and their folders.
pub fn pages() -> ArgValueCandidates {
    names(|| {
        let mut folders: Vec<&str> =
            PAGES.iter().map(crate::evaluation::reference::Page::kind).filter(|k| !k.is_empty()).collect_vec();
        folders.dedup();
        let folders = folders.into_iter().map(|kind| candidate(kind, "folder"));
        folders.chain(PAGES.iter().map(|p| candidate(p.name(), p.title()))).collect_vec()
    })
}

/// Stated fields that `explore` can vary, each followed by `=`.
pub fn varied() -> ArgValueCandidates {
    names(|| {
        let varies = |path: &String| match named(path) {
            Ok(Named::Field(field)) => !matches!((field.ty)(), Ty::Id(_) | Ty::Text | Ty::List(_)),
            _ => false,
        };
        stated().into_iter().filter(varies).map(|path| candidate(path + "=", "")).collect_vec()
    })
}

/// The briefs that the command names, or else those in this folder.
fn files() -> Vec<PathBuf> {
    let typed = typed(std::env::args_os()).into_iter().map(PathBuf::from);
    let typed: Vec<PathBuf> = typed.filter(|word| word.is_file() && is_brief(word)).collect_vec();
    if !typed.is_empty() {
        return typed;
    }
    let here = std::fs::read_dir(".").into_iter().flatten().filter_map(Result::ok);
    here.map(|entry| PathBuf::from(entry.file_name())).filter(|path| is_brief(path)).collect_vec()
}

/// The brief that the command is about.
fn brief() -> Option<Brief> {
    let [file] = &files()[..] else { return None };
    load(file).ok().map(|loaded| loaded.brief)
}

/// Paths of the entities and fields that the briefs state.
fn stated() -> Vec<String> {
    fn walk(table: &toml::Table, at: &str, out: &mut BTreeSet<String>) {
        for (key, value) in table.iter().filter(|(key, _)| *key != "notes") {
            let path = if at.is_empty() { key.clone() } else { format!("{at}.{key}") };
            if let toml::Value::Table(inner) = value {
                walk(inner, &path, out);
            }
            match named(&path) {
                Ok(Named::Field(_)) if value.is_table() => {}
                Ok(_) => {
                    out.insert(path);
                }
                Err(_) => {}
            }
        }
    }
    let mut out = BTreeSet::new();
    for text in files().iter().filter_map(|path| crate::app::store::load::read(path).ok()) {
        walk(&text.body.parse().unwrap_or_default(), "", &mut out);
    }
    out.into_iter().collect_vec()
}
