//! Importing configuration files: asks for a path, lists the values that a worker read, and writes the ticked ones as
//! one change.

use std::collections::{BTreeMap, HashSet};
use std::path::PathBuf;

use super::{Dialog, Pick, Purpose};
use crate::app::session::msg::Effect;
use crate::app::session::status::Status;
use crate::app::session::{Error, Session};
use crate::collect::CollectVec;
use crate::model::brief::schema::with_directive;
use crate::model::brief::{Brief, Value};
use crate::order::Order;
use crate::sources::import::merge::State;
use crate::sources::import::report::listed;
use crate::sources::import::{Choices, Found, Merge, Source, merge, new_brief};
use crate::text::{agree, count};

/// Values that were read and wait for a selection.
#[derive(Debug, Clone, PartialEq)]
pub struct Importing {
    found: Found,
    /// A name for a new brief.
    name: String,
    rows: Vec<Row>,
    /// The brief with all ticked values, for its map.
    preview: Option<Brief>,
}

/// One line of the list.
#[derive(Debug, Clone, PartialEq)]
enum Row {
    /// A new entity with all its values.
    Entity(String),
    /// A value of an entity that the brief has.
    Value(String, State),
    /// An open question, by its text.
    Question(String),
}

impl Session {
    /// Asks for the files, or lists values that were read while another dialog was open.
    pub(in crate::app::session) fn ask_import(&mut self) {
        // A list that was closed is not offered again.
        if self.dialog_state.import.take_if(|i| !i.rows.is_empty()).is_none() && self.dialog_state.import.is_some() {
            return self.show_import();
        }
        let hint = "A folder or file, such as deploy/ or compose.yaml. Known: Kubernetes, docker compose, Istio, Envoy, \
                    Spring and others. Files are only read.";
        let mut entry =
            self.entry("Import configuration files".into(), hint.into(), String::new(), Purpose::ImportFiles);
        entry.example = "deploy/".into();
        self.dialogs.push(Dialog::Entry(entry));
    }

    pub(super) fn start_import(&mut self, text: &str) -> Result<Vec<Effect>, Error> {
        let text = text.trim();
        if text.is_empty() {
            return Err(Error::Empty("a folder or a file"));
        }
        self.status = Status::plain(format!("Reading {text}"));
        Ok(vec![Effect::Import { path: PathBuf::from(text) }])
    }

    /// Lists the values that a worker read, unless another dialog is open.
    pub(in crate::app::session) fn receive_import(&mut self, name: String, found: Found) {
        self.dialog_state.import = Some(Importing { found, name, rows: Vec::new(), preview: None });
        if self.dialogs.is_empty() {
            self.show_import();
        } else {
            self.status = Status::plain("The files are read. Press I to choose what to import.");
        }
    }

    /// The brief as the import on screen proposes it.
    pub(crate) fn import_preview(&self) -> Option<&Brief> {
        self.dialog_state.import.as_ref()?.preview.as_ref()
    }

    fn show_import(&mut self) {
        let Some(importing) = &mut self.dialog_state.import else { return };
        self.status = Status::default();
        let brief = if self.open { self.doc.brief() } else { &Brief::default() };
        let merged = merge(brief, &importing.found, &Choices::default());
        let mut all = lines(brief, &merged, &importing.found);
        // Rows that need a decision come first.
        all.order_by_key(|line| line.ticked && !matches!(line.row, Row::Value(..)));
        let unread = importing.found.not_read().map(|remark| remark.what.as_str()).collect_vec();
        let unread =
            (!unread.is_empty()).then(|| format!("Not read: {}; dsbench import --dry-run says why.", listed(&unread)));
        if all.is_empty() {
            self.dialog_state.import = None;
            self.status = match unread {
                Some(unread) => Status::problem(format!("Nothing to import. {unread}")),
                None => Status::good("The brief already says what the files say."),
            };
            return;
        }
        let differ = all.iter().filter(|line| !line.ticked).count();
        let mut hint = format!(
            "{}, {}. Space ticks a row, Enter writes the ticked ones.",
            count(importing.found.files.len(), "file"),
            count(merged.rows.len(), "value")
        );
        if differ > 0 {
            let (differs, is) = (agree(differ, "differs", "differ"), agree(differ, "is", "are"));
            hint += &format!(" {} {differs} from the brief and {is} not ticked.", count(differ, "value"));
        }
        if let Some(unread) = unread {
            hint += &format!(" {unread}");
        }
        importing.preview = crate::model::brief::with_edits(brief, &merged.edits).ok();
        importing.rows = all.iter().map(|line| line.row.clone()).collect_vec();
        self.dialogs.push(Dialog::Pick(Pick {
            title: "Import".into(),
            hint,
            ticks: Some(all.iter().map(|line| line.ticked).collect_vec()),
            items: all.into_iter().map(|line| (line.label, line.text)).collect_vec(),
            cursor: 0,
            barred: Vec::new(),
            purpose: Purpose::Import,
        }));
    }

    /// Writes the ticked rows as one change, or begins a brief with them.
    pub(super) fn import_apply(&mut self, ticks: &[bool]) -> Vec<Effect> {
        let Some(Importing { mut found, name, rows, .. }) = self.dialog_state.import.take() else { return Vec::new() };
        let mut choices = Choices::default();
        let mut without = HashSet::new();
        let mut asked = HashSet::new();
        for (row, on) in rows.into_iter().zip(ticks) {
            match (row, on) {
                (Row::Entity(entity), false) => drop(without.insert(entity)),
                (Row::Value(path, State::Differs), true) => choices.take.push(path),
                (Row::Value(path, State::New), false) => found.values.retain(|v| v.path != path),
                (Row::Value(path, _), false) => drop(choices.keep.insert(path)),
                (Row::Question(text), false) => drop(asked.insert(text)),
                (_, true) => {}
            }
        }
        found.leave_out(&without);
        found.remarks.retain(|r| r.question.as_ref().is_none_or(|(_, text)| !asked.contains(text)));
        if !self.open {
            return match new_brief(&found, &name) {
                Ok(text) => vec![Effect::Begin { name, text: with_directive(&text) }],
                Err(why) => {
                    self.status = Status::problem(why);
                    Vec::new()
                }
            };
        }
        let merged = merge(self.doc.brief(), &found, &choices);
        let effects = self.change_or_report("import", &merged.edits);
        if !effects.is_empty() {
            let written = merged.rows.iter().filter(|r| matches!(r.state, State::New | State::Updated)).count();
            self.status = Status::good(format!("Imported {}. Press z to undo.", count(written, "value")));
        }
        effects
    }
}

/// A row as it is shown.
struct Line {
    row: Row,
    label: String,
    text: String,
    ticked: bool,
}

/// The longest list of values beside the name of an entity.
const BESIDE: usize = 48;

fn lines(brief: &Brief, merged: &Merge, found: &Found) -> Vec<Line> {
    let mut out: Vec<Line> = Vec::new();
    let mut entities: BTreeMap<String, usize> = BTreeMap::new();
    for row in &merged.rows {
        let (Some(value), Some(source)) = (&row.value, &row.source) else { continue };
        let mut parts = row.path.splitn(3, '.');
        let entity = [parts.next().unwrap_or_default(), parts.next().unwrap_or_default()].join(".");
        let field = parts.next().unwrap_or_default();
        if row.state == State::New && !brief.has(&entity) {
            let at = *entities.entry(entity.clone()).or_insert_with(|| {
                let (label, row) = (entity.replacen('.', " ", 1), Row::Entity(entity));
                out.push(Line { row, label, text: place(source), ticked: true });
                out.len() - 1
            });
            // The name of a call already contains its caller and callee.
            if !matches!(field, "from" | "to" | "") {
                let line = &mut out[at];
                let said = format!("{field} {}", shown(value));
                line.text = format!("{said}, {}", line.text);
                if line.label.len() + said.len() < BESIDE {
                    line.label += &format!("{} {said}", if line.label.contains(": ") { "," } else { ":" });
                }
            }
            continue;
        }
        let (value, source) = (shown(value), place(source));
        let text = match (row.state, row.before.as_ref().map(shown)) {
            (State::Same | State::Gone, _) => continue,
            (State::Differs, None) => format!("skipped, files {value}"),
            (State::Differs, Some(before)) => format!("brief {before}, files {value}"),
            (_, Some(before)) => format!("{before} -> {value}"),
            (_, None) => value,
        };
        let (label, ticked) = (format!("{}: {text}", row.path), row.state != State::Differs);
        out.push(Line { label, row: Row::Value(row.path.clone(), row.state), text: source, ticked });
    }
    let new = |text: &str| !brief.open_question.iter().any(|q| q.text.as_deref() == Some(text));
    for (path, text) in found.remarks.iter().filter_map(|r| r.question.as_ref()).filter(|(_, text)| new(text)) {
        if !brief.has(path) {
            let label = format!("question: {text}");
            out.push(Line { row: Row::Question(text.clone()), label, text: path.clone(), ticked: true });
        }
    }
    out
}

fn place(source: &Source) -> String {
    match source {
        Source::Default { product, .. } => format!("default of {product}"),
        Source::Files(_) | Source::Measured(_) => source.to_string(),
    }
}

/// A value in a few words: the fields of a table are named, the elements of a list counted where there are many.
fn shown(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => listed(&items.iter().map(shown).collect_vec().iter().map(String::as_str).collect_vec()),
        Value::Table(table) => table.values().map(shown).collect_vec().join(" "),
        other => other.to_string(),
    }
}
