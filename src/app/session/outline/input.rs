//! Keys of the outline: editing and skipping fields, and adding, copying, renaming and removing entities and rows.

use super::{Outline, Typed};
use crate::app::session::dialog::{Confirm, Consequence, Dialog, Pick, Purpose};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::view_model::{Row, RowKind};
use crate::app::session::{Action, Error, Screen, Session, entry, lists};
use crate::collect::CollectVec;
use crate::evaluation::questions::facts::{entity_of, ids};
use crate::model::brief::Values;
use crate::model::brief::{self, Brief, Edit, Field, Ty, Value};
use crate::text::some_of;

impl Outline {
    pub(in crate::app::session) fn move_by(&mut self, by: isize) {
        self.cursor = lists::moved(self.cursor, by, self.rows.len());
    }

    /// Opens or closes the section under the cursor; closing on a closed row goes up to its parent.
    fn fold(&mut self, brief: &Brief, open: Option<bool>) {
        let Some(row) = self.row().cloned() else { return };
        if row.kind == RowKind::Field || (open == Some(false) && !row.open) {
            if open == Some(false) {
                let above = self.rows[..self.cursor].iter().rposition(|r| r.depth < row.depth);
                self.cursor = above.unwrap_or(self.cursor);
            }
            return;
        }
        if open.unwrap_or(!row.open) {
            self.open.insert(row.path);
        } else {
            self.open.remove(&row.path);
        }
        self.rebuild(brief);
    }
}

/// The field at a path; each of the author's values counts as one.
fn editable(path: &str) -> Option<&'static Field> {
    if Values::is_path(path) { Some(&Values::ENTRY_FIELD) } else { brief::field_at(path) }
}

impl Session {
    pub(in crate::app::session) fn outline_on(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Accept => self.outline_accept(),
            Action::Add => return self.outline_add(),
            Action::Rename => self.outline_rename(),
            Action::Note => self.outline_note(),
            Action::Duplicate => return self.outline_duplicate(),
            Action::Remove => return self.outline_remove(),
            Action::Unsure => return self.outline_unsure(),
            Action::Skip => self.outline_skip(),
            Action::Same => return self.outline_same(),
            Action::Expand => self.outline.fold(self.doc.brief(), Some(true)),
            Action::Collapse => self.outline.fold(self.doc.brief(), Some(false)),
            _ => {}
        }
        Vec::new()
    }

    pub(in crate::app::session) fn go_to_field(&mut self, path: &str) {
        self.go(Screen::Workbench);
        self.outline.show(self.doc.brief(), path);
    }

    fn outline_accept(&mut self) {
        match self.outline.row().cloned() {
            Some(row) if row.kind == RowKind::Field => self.edit_field(&row.path),
            Some(_) => self.outline.fold(self.doc.brief(), None),
            None => {}
        }
    }

    /// Opens the entry that fits the type of the field at a path.
    pub(crate) fn edit_field(&mut self, path: &str) {
        let Some(field) = editable(path) else { return };
        let value = self.doc.brief().get_written(path);
        let purpose = Purpose::Field(path.to_owned());
        if let Some(pick) = self.picker(path, field, value.as_ref(), &purpose) {
            self.dialogs.push(Dialog::Pick(pick));
            return;
        }
        let kept = self.dialog_state.drafts.get(path).cloned();
        let draft = kept.unwrap_or_else(|| value.as_ref().map(entry::shown).unwrap_or_default());
        let mut hint = format!("{} {}", field.doc.trim(), entry::hint(field));
        if !field.suggested.is_empty() {
            hint = format!("{hint}; suggestion: {}", field.suggested);
        }
        let area = matches!((field.ty)(), Ty::Text) && (field.hi > 200.0 || draft.contains('\n'));
        let mut entry = self.entry(path.to_owned(), hint, draft, purpose);
        entry.area = area;
        self.dialogs.push(Dialog::Entry(entry));
    }

    /// A choice for a field that takes fixed words or existing ids; a multiple choice for a list.
    fn picker(&self, path: &str, field: &Field, value: Option<&Value>, purpose: &Purpose) -> Option<Pick> {
        let ty = (field.ty)();
        let (of, many) = match &ty {
            Ty::List(of) => (&**of, true),
            other => (other, false),
        };
        let items: Vec<(String, String)> = match of {
            Ty::Id(kinds) => kinds
                .iter()
                .flat_map(|kind| {
                    brief::links::ids(self.doc.brief(), kind).into_iter().map(|id| (id, (*kind).to_owned()))
                })
                .collect_vec(),
            other => entry::words(other)?.into_iter().map(|w| (w, String::new())).collect_vec(),
        };
        if items.is_empty() {
            return None;
        }
        let now: Vec<String> = match value {
            Some(Value::Array(list)) => list.iter().map(entry::shown).collect_vec(),
            Some(one) => vec![entry::shown(one)],
            None => Vec::new(),
        };
        // A name that is not among them would be lost by accepting the choice.
        if many && now.iter().any(|n| !items.iter().any(|(label, _)| label == n)) {
            return None;
        }
        let ticks = many.then(|| items.iter().map(|(label, _)| now.contains(label)).collect_vec());
        Some(Pick {
            title: path.to_owned(),
            hint: field.doc.trim().to_owned(),
            cursor: items.iter().position(|(w, _)| now.contains(w)).unwrap_or(0),
            items,
            ticks,
            barred: Vec::new(),
            purpose: purpose.clone(),
        })
    }

    /// Previews a typed value, and returns its error, if any.
    pub(in crate::app::session) fn preview_field(&mut self, path: &str, text: &str) -> Option<String> {
        let read = self.field_edits(path, text);
        let typed = match read {
            // Validation is fast; the effect is left to the worker.
            Ok(edits) if self.works_beside() => match brief::apply(&mut self.doc.brief().clone(), &edits) {
                Ok(_) => Typed::Reads(edits),
                Err(problems) => Typed::Tried(Err(problems.into())),
            },
            read => Typed::Tried(read.and_then(|edits| self.difference_of(&edits))),
        };
        let why = match &typed {
            Typed::Tried(Err(why)) => Some(why.to_string()),
            _ => None,
        };
        self.outline.preview = Some(typed);
        why
    }

    pub(in crate::app::session) fn field_edits(&self, path: &str, text: &str) -> Result<Vec<Edit>, Error> {
        let field = editable(path).ok_or_else(|| brief::Error::Missing(path.to_owned()))?;
        let edit = if text.trim().is_empty() {
            Edit::unset(path)
        } else {
            // The current value is always accepted as the file spells it.
            if self.doc.brief().get_written(path).is_none_or(|now| entry::shown(&now) != text.trim()) {
                brief::typed::certain(field, text)?;
            }
            Edit::set(path, entry::parse(&(field.ty)(), text)?)
        };
        let mut edits = vec![edit];
        edits.extend(self.clear_open_rows(path));
        Ok(edits)
    }

    /// Accepts an entered text for a field. An error stays under the entry.
    pub(in crate::app::session) fn set_field(&mut self, path: &str, text: &str) -> Result<Vec<Effect>, Error> {
        let edits = self.field_edits(path, text)?;
        self.outline.preview = None;
        let effects = self.change(path, &edits)?;
        self.dialog_state.drafts.remove(path);
        Ok(effects)
    }

    /// Edits that remove the open question and the skip of a field, which a stated value supersedes.
    pub(in crate::app::session) fn clear_open_rows(&self, path: &str) -> Vec<Edit> {
        let brief = self.doc.brief();
        let open = brief.open_question.iter().position(|q| q.path.as_deref() == Some(path));
        let skip = brief.skipped.iter().position(|s| s.path.as_deref() == Some(path));
        let rows = [open.map(|i| format!("open_question[{i}]")), skip.map(|i| format!("skipped[{i}]"))];
        rows.into_iter().flatten().map(Edit::unset).collect_vec()
    }

    fn outline_add(&mut self) -> Vec<Effect> {
        let Some(row) = self.outline.row().cloned() else { return Vec::new() };
        if matches!(row.kind, RowKind::List | RowKind::Item) {
            let list =
                row.path.strip_suffix(']').and_then(|p| p.rsplit_once('[')).map_or(row.path.as_str(), |(l, _)| l);
            return self.add_item(list);
        }
        let section = match row.kind {
            RowKind::Section { entities: true } => row.path,
            RowKind::Entity => row.path.rsplit_once('.').map(|(s, _)| s.to_owned()).unwrap_or_default(),
            _ => {
                let above = |r: &&Row| {
                    matches!(r.kind, RowKind::Section { entities: true } | RowKind::List) && inside(&row.path, &r.path)
                };
                let Some(r) = self.outline.rows[..self.outline.cursor].iter().rev().find(above) else {
                    self.status = Status::problem("Nothing can be added here. Select a section such as dataset.");
                    return Vec::new();
                };
                if r.kind == RowKind::List {
                    let list = r.path.clone();
                    return self.add_item(&list);
                }
                r.path.clone()
            }
        };
        if section == "notes" {
            self.status = Status::plain("Notes belong to fields. Select a field, then press n to record its source.");
            return Vec::new();
        }
        let hint = "Lower-case letters, digits and hyphens, for example orders".to_owned();
        let entry = self.entry(format!("New {section}"), hint, String::new(), Purpose::Add(section));
        self.dialogs.push(Dialog::Entry(entry));
        Vec::new()
    }

    /// Adds an empty row to a list and opens it.
    fn add_item(&mut self, list: &str) -> Vec<Effect> {
        let n = match self.doc.brief().get(list) {
            Some(Value::Array(items)) => items.len(),
            _ => 0,
        };
        let item = format!("{list}[{n}]");
        let edits = [Edit::set(item.clone(), Value::Table(toml::Table::new()))];
        let effects = self.change_or_report(&format!("new row of {list}"), &edits);
        if !effects.is_empty() && self.doc.brief().get(&item).is_some() {
            self.outline.open.extend([list.to_owned(), item.clone()]);
            self.outline.show(self.doc.brief(), &item);
        }
        effects
    }

    fn outline_rename(&mut self) {
        match self.outline.row().cloned() {
            Some(row) if row.kind == RowKind::Entity => {
                let hint = "All references are updated".to_owned();
                let entry = self.entry(format!("Rename {}", row.path), hint, row.label, Purpose::Rename(row.path));
                self.dialogs.push(Dialog::Entry(entry));
            }
            _ => {
                self.status = Status::problem("Only entities can be renamed. Select one, for example dataset.main.");
            }
        }
    }

    /// Asks for the name of a copy of the entity under the cursor; a row of a list is copied at once.
    fn outline_duplicate(&mut self) -> Vec<Effect> {
        let Some(row) = self.outline.row().cloned() else { return Vec::new() };
        match row.kind {
            RowKind::Entity if !row.path.starts_with("notes.") => {
                let hint =
                    "Lower-case letters, digits and hyphens; references to the original are not changed".to_owned();
                let (title, draft) = (format!("Copy of {}", row.path), format!("{}-2", row.label));
                let entry = self.entry(title, hint, draft, Purpose::Duplicate(row.path));
                self.dialogs.push(Dialog::Entry(entry));
                Vec::new()
            }
            RowKind::Item => {
                let Some((list, _)) = row.path.rsplit_once('[') else { return Vec::new() };
                let (Some(Value::Array(items)), Some(value)) =
                    (self.doc.brief().get(list), self.doc.brief().get(&row.path))
                else {
                    return Vec::new();
                };
                let edits = [Edit::set(format!("{list}[{}]", items.len()), value)];
                self.change_or_report(&format!("copy of a row of {list}"), &edits)
            }
            _ => {
                self.status =
                    Status::problem("Only entities and rows can be copied. Select one, for example dataset.main.");
                Vec::new()
            }
        }
    }

    pub(in crate::app::session) fn duplicate_entity(&mut self, path: &str, name: &str) -> Result<Vec<Effect>, Error> {
        let to = self.free_path(path.rsplit_once('.').map_or("", |(s, _)| s), name)?;
        let value = self.doc.brief().get_written(path).unwrap_or_else(|| Value::Table(toml::Table::new()));
        let effects = self.change(&format!("copy of {path}"), &[Edit::set(to.clone(), value)])?;
        self.outline.show(self.doc.brief(), &to);
        Ok(effects)
    }

    /// The path of a new entity, if its name is valid and unused.
    pub(in crate::app::session) fn free_path(&self, section: &str, name: &str) -> Result<String, Error> {
        let path = format!("{section}.{}", brief::id(name.trim())?);
        if self.doc.brief().has(&path) { Err(brief::Error::Exists(path).into()) } else { Ok(path) }
    }

    fn outline_remove(&mut self) -> Vec<Effect> {
        let Some(row) = self.outline.row().cloned() else { return Vec::new() };
        if !self.doc.brief().has(&row.path) || matches!(row.kind, RowKind::Section { .. }) {
            self.status = Status::plain(format!("{}: nothing to remove", row.path));
            return Vec::new();
        }
        let mut edits = brief::links::without(self.doc.brief(), &row.path);
        let named: Vec<String> = edits.iter().map(|e| e.path().to_owned()).collect_vec();
        edits.push(Edit::unset(row.path.clone()));
        let what = format!("removal of {}", row.path);
        if row.kind == RowKind::Field {
            return self.change_or_report(&what, &edits);
        }
        let text = match named.as_slice() {
            [] => "Removes all its fields. Press z to undo.".to_owned(),
            some => {
                let list = some_of(some, 6);
                format!("Used by {list}. Removes these references and all its fields. Press z to undo.")
            }
        };
        self.dialogs.push(Dialog::Confirm(Confirm {
            title: format!("Remove {}?", row.path),
            text,
            yes: Consequence::Edit { what, edits },
        }));
        Vec::new()
    }

    /// Opens a question about the field under the cursor.
    fn outline_unsure(&mut self) -> Vec<Effect> {
        let Some(row) = self.outline.row().cloned().filter(|r| r.kind == RowKind::Field) else { return Vec::new() };
        let mut table = toml::Table::new();
        table.insert("path".into(), row.path.clone().into());
        table.insert("text".into(), format!("What is {}?", row.path).into());
        if !row.assumed.is_empty() {
            table.insert("default_used".into(), row.assumed.clone().into());
        }
        let mut edits = vec![Edit::unset(row.path.clone())];
        edits.push(Edit::append("open_question", Value::Table(table)));
        self.change_or_report(&format!("open question about {}", row.path), &edits)
    }

    /// States the value under the cursor for all entities of its kind that do not state the field.
    fn outline_same(&mut self) -> Vec<Effect> {
        let Some(row) = self.outline.row().filter(|r| r.kind == RowKind::Field).cloned() else { return Vec::new() };
        let brief = self.doc.brief();
        let (Some(value), Some(entity)) = (brief.get_written(&row.path), entity_of(&row.path)) else {
            self.status = Status::plain("Select a stated value of an entity first.");
            return Vec::new();
        };
        let (table, field) = (entity.rsplit_once('.').map_or("", |(t, _)| t), &row.path[entity.len()..]);
        let paths = ids(brief, table).into_iter().map(|id| format!("{table}.{id}{field}"));
        let edits: Vec<Edit> =
            paths.filter(|p| brief.get(p).is_none()).map(|path| Edit::set(path, value.clone())).collect_vec();
        if edits.is_empty() {
            self.status = Status::plain(format!("Every {table} states {} already.", field.trim_start_matches('.')));
            return Vec::new();
        }
        let n = edits.len();
        let effects = self.change_or_report(&format!("{} for {n} more", row.path), &edits);
        if effects.iter().any(|e| matches!(e, Effect::Journal(_))) {
            self.status = Status::good(format!("Same value stated for {n} more. Press z to undo."));
        }
        effects
    }

    fn outline_skip(&mut self) {
        if let Some(row) = self.outline.row().cloned().filter(|r| !matches!(r.kind, RowKind::Section { .. })) {
            self.ask_skip(Some(row.path));
        }
    }

    pub(in crate::app::session) fn skip_path(
        &mut self,
        path: &str,
        later: bool,
        text: &str,
    ) -> Result<Vec<Effect>, Error> {
        let mut table = toml::Table::new();
        table.insert("path".into(), path.into());
        table.insert("reason".into(), if later { "later" } else { "not_applicable" }.into());
        if !text.is_empty() {
            table.insert("text".into(), text.into());
        }
        let edits = [Edit::unset(path), Edit::append("skipped", Value::Table(table))];
        self.change(&format!("skipping {path}"), &edits)
    }

    /// Asks where the value of the field under the cursor comes from.
    fn outline_note(&mut self) {
        let field = self.outline.row().filter(|r| r.kind == RowKind::Field && !r.path.starts_with("notes."));
        let Some(path) = field.filter(|r| !r.value.is_empty()).map(|r| r.path.clone()) else {
            self.status = Status::plain("Sources belong to stated values. Select a field that has one.");
            return;
        };
        // Only an import can set these two sources.
        let sources = || brief::NoteSource::WORDS.iter().filter(|w| !matches!(**w, "import" | "default"));
        let items = sources().map(|w| ((*w).to_owned(), String::new())).collect_vec();
        let now = self.doc.brief().get(&format!("notes.\"{path}\".source"));
        let now = now.as_ref().map(entry::shown).unwrap_or_default();
        self.dialogs.push(Dialog::Pick(Pick {
            title: format!("Source of {path}"),
            hint: "Where does this value come from?".into(),
            cursor: sources().position(|w| *w == now).unwrap_or(0),
            items,
            ticks: None,
            barred: Vec::new(),
            purpose: Purpose::NoteSource(path),
        }));
    }

    /// Asks for the text of a note.
    pub(in crate::app::session) fn ask_note(&mut self, path: &str, source: &str) {
        let hint =
            "Details, for example: peak hour in October, edge logs. Leave empty to record only the source.".to_owned();
        let draft = self.doc.brief().get(&format!("notes.\"{path}\".text"));
        let draft = draft.as_ref().map(entry::shown).unwrap_or_default();
        let purpose = Purpose::Note { path: path.to_owned(), source: source.to_owned() };
        let entry = self.entry(format!("{path}: {source}"), hint, draft, purpose);
        self.dialogs.push(Dialog::Entry(entry));
    }

    pub(in crate::app::session) fn note(&mut self, path: &str, source: &str, text: &str) -> Result<Vec<Effect>, Error> {
        let at = |field: &str| format!("notes.\"{path}\".{field}");
        let text = match text.trim() {
            "" => Edit::unset(at("text")),
            words => Edit::set(at("text"), words),
        };
        self.change(&format!("note on {path}"), &[Edit::set(at("source"), source), text])
    }

    /// Adds an entity and puts the cursor on it.
    pub(in crate::app::session) fn add_entity(&mut self, section: &str, name: &str) -> Result<Vec<Effect>, Error> {
        let path = self.free_path(section, name)?;
        let effects = self.change(&format!("new {path}"), &[Edit::create(path.clone())])?;
        self.outline.open.insert(path.clone());
        self.outline.show(self.doc.brief(), &path);
        Ok(effects)
    }

    pub(in crate::app::session) fn rename_entity(&mut self, path: &str, to: &str) -> Result<Vec<Effect>, Error> {
        let to = brief::id(to.trim())?;
        let mut edits = vec![Edit::Rename { path: path.to_owned(), to: to.to_owned() }];
        // The map does not show the names of calls, so they follow their ends.
        if self.screen == Screen::Overview {
            edits.extend(crate::app::session::map::call_renames(self.doc.brief(), path, to));
        }
        let effects = self.change(&format!("rename of {path}"), &edits)?;
        if let Some((section, _)) = path.rsplit_once('.') {
            self.outline.show(self.doc.brief(), &format!("{section}.{to}"));
            if self.screen == Screen::Overview {
                self.map_select_path(format!("{section}.{to}"));
            }
        }
        Ok(effects)
    }
}

/// Whether a path lies below another.
fn inside(path: &str, above: &str) -> bool {
    path.strip_prefix(above).is_some_and(|rest| rest.starts_with(['.', '[']))
}
