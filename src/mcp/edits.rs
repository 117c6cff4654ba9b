//! Edits of a brief from the JSON of a call, and the notes that record where their values come from.

use serde_json::Value as Json;

use super::arguments::Object;
use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::model::brief::path::{Named, named};
use crate::model::brief::{self, Brief, Edit, NoteSource, Problem, Ty, Value, entry};

/// The longest text of a note or a skipped row.
const NOTE_LENGTH: usize = 280;
/// The key under which reports write a TOML date.
const DATE_KEY: &str = "$__toml_private_datetime";

/// Reads an object from paths to values, then a list of edits as reports print them. All problems are reported at once.
pub(super) fn read(brief: &Brief, values: Option<&Object>, listed: &[Json]) -> Result<Vec<Edit>, Failure> {
    let mut given = Vec::new();
    for (path, value) in values.into_iter().flatten() {
        merge(brief, path, value, &mut given);
    }
    given.extend(listed.iter().map(edit));
    let (mut work, mut edits, mut wrong) = (brief.clone(), Vec::new(), Vec::new());
    for edit in given {
        let applied = edit.map_err(|why| vec![why]).and_then(|edit| {
            let all: Vec<Edit> = superseded(&work, &edit).into_iter().chain([edit]).collect_vec();
            brief::apply(&mut work, &all).map_err(|problems| words(&problems))?;
            Ok(all)
        });
        match applied {
            Ok(all) => edits.extend(all),
            Err(why) => wrong.extend(why),
        }
    }
    if wrong.is_empty() {
        wrong = words(&brief::misfits(&work, &edits));
    }
    if wrong.is_empty() {
        return Ok(edits);
    }
    // Each field of an entity repeats a mistake in its name.
    wrong.dedup();
    Err(Failure::at(wrong).hint("nothing was changed; the tool explain describes the fields of a table, such as call"))
}

fn words(problems: &[Problem]) -> Vec<String> {
    problems.iter().map(Problem::words).collect_vec()
}

/// An object sets its keys one by one, so that the other fields of an entity stay.
fn merge(brief: &Brief, path: &str, json: &Json, out: &mut Vec<Result<Edit, String>>) {
    let has_fields = || match named(path) {
        Ok(Named::Entity { .. }) => true,
        Ok(Named::Field(field)) => matches!((field.ty)(), Ty::Record(_) | Ty::Map(_)) || path == "values",
        _ => false,
    };
    // A file lists the zones of a region in this short form.
    if let (["region", region, "zones"], Json::Array(zones)) = (&path.split('.').collect_vec()[..], json)
        && let Some(names) = zones.iter().map(Json::as_str).collect::<Option<Vec<_>>>()
    {
        let stated = brief.region.get(region).into_iter().flat_map(|region| region.zone.keys());
        let removed = stated.filter(|zone| !names.contains(&zone.text())).map(|zone| (zone.to_string(), Json::Null));
        let tables = names.iter().map(|name| ((*name).to_owned(), Json::Object(Object::new()))).chain(removed);
        return merge(brief, &format!("region.{region}.zone"), &Json::Object(tables.collect()), out);
    }
    match json {
        Json::Null => out.push(writable(path).map(Edit::unset)),
        Json::Object(keys) if has_fields() => {
            if keys.is_empty() && !brief.has(path) {
                out.push(writable(path).map(Edit::create));
            }
            keys.iter().for_each(|(key, inner)| merge(brief, &format!("{path}.{key}"), inner, out));
        }
        _ => out.push(writable(path).and_then(|path| Ok(Edit::set(path, value(path, json)?)))),
    }
}

fn edit(json: &Json) -> Result<Edit, String> {
    let text = |key: &str| json[key].as_str().ok_or_else(|| format!("edits: {json} needs the string \"{key}\""));
    let path = writable(text("path")?)?;
    match text("op")? {
        "set" => Ok(Edit::set(path, value(path, &json["value"])?)),
        "append" => Ok(Edit::append(path, value(&format!("{path}[0]"), &json["value"])?)),
        "unset" => Ok(Edit::unset(path)),
        "rename" => Ok(Edit::Rename { path: path.to_owned(), to: text("to")?.to_owned() }),
        other => Err(format!("edits: found the op \"{other}\", expected set, append, unset or rename")),
    }
}

/// Rejects unknown fields. A call cannot write notes either, so that it cannot pass off its value as that of another source.
fn writable(path: &str) -> Result<&str, String> {
    match path.trim_start_matches('"').split(['.', '[', '"']).next() {
        Some("notes") => Err(format!("{path}: notes are written from the arguments source and reason")),
        _ if matches!(named(path), Err(brief::Error::UnknownField { .. })) => Err(super::fields::unknown(path)),
        _ => Ok(path),
    }
}

/// JSON has no dates, and models often quote numbers, so a string is read as the type of its field.
fn value(path: &str, json: &Json) -> Result<Value, String> {
    Ok(match json {
        Json::Null => return Err(format!("{path}: found no value")),
        Json::Bool(flag) => Value::Boolean(*flag),
        Json::Number(n) => n.as_i64().map_or_else(|| Value::Float(n.as_f64().unwrap_or(f64::NAN)), Value::Integer),
        Json::String(text) => {
            let ty = match named(path) {
                Ok(Named::Field(field)) => (field.ty)(),
                Ok(Named::Element(ty)) => ty,
                _ => Ty::Text,
            };
            let scalar = !matches!(ty, Ty::Text | Ty::List(_) | Ty::Record(_) | Ty::Map(_));
            scalar.then(|| entry::parse(&ty, text).ok()).flatten().unwrap_or_else(|| text.as_str().into())
        }
        Json::Array(items) => {
            let items = items.iter().enumerate().map(|(i, item)| value(&format!("{path}[{i}]"), item));
            Value::Array(items.collect::<Result<_, _>>()?)
        }
        Json::Object(keys) if keys.contains_key(DATE_KEY) => value(path, &keys[DATE_KEY])?,
        Json::Object(keys) => {
            let keys = keys.iter().map(|(key, inner)| Ok((key.clone(), value(&format!("{path}.{key}"), inner)?)));
            Value::Table(keys.collect::<Result<_, String>>()?)
        }
    })
}

/// Removes the notes about a value that an edit replaces, and the rows that list its field as open or skipped.
fn superseded(brief: &Brief, edit: &Edit) -> Vec<Edit> {
    let (Edit::Set { path, .. } | Edit::Unset { path }) = edit else { return Vec::new() };
    let below = |of: &str| of.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']));
    let mut gone: Vec<String> = brief.notes.keys().filter(|of| below(of)).map(|of| note_path(of)).collect_vec();
    let open = brief.open_question.iter().position(|row| row.path.as_deref() == Some(path));
    let skipped = brief.skipped.iter().position(|row| row.path.as_deref() == Some(path));
    gone.extend(open.map(|i| format!("open_question[{i}]")));
    gone.extend(skipped.map(|i| format!("skipped[{i}]")));
    gone.into_iter().map(Edit::unset).collect_vec()
}

fn note_path(path: &str) -> String {
    format!("notes.\"{path}\"")
}

/// The fields that edits write.
pub(super) fn written(edits: &[Edit]) -> Vec<String> {
    let mut out = Vec::new();
    for edit in edits.iter().filter(|edit| !edit.path().starts_with("notes.")) {
        match edit {
            Edit::Set { path, value } => out.extend(brief::path::fields_in(path, value)),
            Edit::Append { path, .. } => out.push(path.clone()),
            _ => {}
        }
    }
    out
}

/// Appends a note for each written value. A value without a note counts as the user's, so theirs need none.
pub(super) fn attribute(brief: &Brief, edits: &mut Vec<Edit>, source: NoteSource, reason: &str) {
    let mut after = brief.clone();
    if (source == NoteSource::User && reason.is_empty()) || brief::apply(&mut after, edits).is_err() {
        return;
    }
    let mut note = toml::Table::from_iter([("source".to_owned(), source.word().into())]);
    if !reason.is_empty() {
        note.insert("text".into(), reason.into());
    }
    let noted = |path: &str| after.notes.get(path).is_some_and(|note| note.source == Some(source));
    let bookkeeping =
        |path: &str| matches!(path, "schema" | "open_question" | "skipped") || path.starts_with("dismissal");
    // The entries of a `set` have no path of their own.
    let field = |path: String| match path.split_once(".set.") {
        Some((entity, _)) if !after.has(&path) => format!("{entity}.set"),
        _ => path,
    };
    let fields =
        written(edits).into_iter().map(field).filter(|path| after.has(path) && !noted(path) && !bookkeeping(path));
    edits.extend(fields.map(|path| Edit::set(note_path(&path), note.clone())));
}

/// Rewrites the edits of answers, which credit the user, for answers that an agent chose.
pub(super) fn chosen_by_agent(brief: &Brief, edits: &mut Vec<Edit>) {
    for edit in edits.iter_mut() {
        match edit {
            Edit::Set { path, value: Value::Table(note) } if path.starts_with("notes.") => {
                note.insert("source".into(), NoteSource::Agent.word().into());
                note.remove("confidence");
            }
            Edit::Append { path, value: Value::Table(row) } if path == "skipped" => {
                let text = format!("Skipped by an agent. {}", row.get("text").and_then(Value::as_str).unwrap_or(""));
                row.insert("text".into(), text.trim_end().chars().take(NOTE_LENGTH).collect::<String>().into());
            }
            _ => {}
        }
    }
    attribute(brief, edits, NoteSource::Agent, "");
}

pub(super) fn check_reason(reason: &str) -> Result<(), Failure> {
    match reason.chars().count() {
        0..=NOTE_LENGTH => Ok(()),
        n => Err(Failure::new(format_args!("reason: found {n} characters, expected at most {NOTE_LENGTH}"))),
    }
}
