//! Usual words and short forms in a brief that a person or an agent wrote. They are expanded in the text, so the rest of
//! the program knows one spelling, and a brief that is saved again has that spelling.

mod keys;
mod parts;
mod table;
mod values;

use toml_edit::{DocumentMut, TableLike};

use super::path::{Path, Step};
use super::record::{Field, Record, Ty};
use super::rewrite::{set, unset};
use super::{Brief, Value};
use crate::collect::CollectVec;

pub(super) use {keys::advice, values::fits};

/// A short form can stand inside another, such as a word in a renamed table.
const MOST_ROUNDS: usize = 12;

/// One short form, and what replaces it.
#[derive(Debug, Clone)]
pub(super) struct Expansion {
    pub from: String,
    /// It stays where it is if `from` is among these paths.
    pub to: Vec<(String, Value)>,
    /// The meaning that was chosen, where the word has others.
    pub assumed: Option<String>,
}

impl Expansion {
    fn new(from: &str, to: Vec<(String, Value)>) -> Self {
        Self { from: from.to_owned(), to, assumed: None }
    }

    fn in_place(path: &str, value: Value) -> Self {
        Self::new(path, vec![(path.to_owned(), value)])
    }
}

/// A text without short forms.
pub(super) struct Expanded {
    pub text: String,
    pub done: Vec<Expansion>,
}

impl Expanded {
    /// The path in the expanded text of a value that the author wrote.
    pub(super) fn moved(&self, path: &str) -> String {
        let mut path = path.to_owned();
        for one in &self.done {
            if let (Some(rest), Some((to, _))) = (below(&path, &one.from), one.to.first()) {
                path = format!("{to}{rest}");
            }
        }
        path
    }

    /// The path at which the author wrote a value of the expanded text.
    pub(super) fn written(&self, path: &str) -> String {
        self.written_before(self.done.len(), path)
    }

    /// The same for a path as it was after the first expansions.
    pub(super) fn written_before(&self, count: usize, path: &str) -> String {
        self.done[..count].iter().rev().fold(path.to_owned(), |path, one| {
            let rest = one.to.iter().find_map(|(to, _)| below(&path, to));
            rest.map_or_else(|| path.clone(), |rest| format!("{}{rest}", one.from))
        })
    }
}

/// The rest of a path that is `above` or lies below it.
pub(super) fn below<'p>(path: &'p str, above: &str) -> Option<&'p str> {
    path.strip_prefix(above).filter(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

/// The text with all short forms expanded; `None` if it has none.
pub(super) fn expand(text: &str) -> Option<Expanded> {
    let mut out = Expanded { text: text.to_owned(), done: Vec::new() };
    for _ in 0..MOST_ROUNDS {
        let root = Value::Table(out.text.parse().ok()?);
        let mut found = Found { root: &root, all: Vec::new() };
        found.record("", "", &root, Brief::fields());
        if found.all.is_empty() {
            parts::find(&mut found);
        }
        if found.all.is_empty() {
            break;
        }
        let mut document: DocumentMut = out.text.parse().ok()?;
        for one in &found.all {
            apply(&mut document, one, at(&root, &one.from))?;
        }
        out.text = document.to_string();
        out.done.extend(found.all);
    }
    (!out.done.is_empty()).then_some(out)
}

/// Whether a text may have a word whose meaning is assumed.
pub(super) fn may_assume(text: &str) -> bool {
    table::WORDS.iter().filter(|word| word.is_assumed).flat_map(|word| word.written.split(' ')).any(|word| {
        text.match_indices(word)
            .any(|(i, _)| text[..i].ends_with(['"', '\'']) && text[i + word.len()..].starts_with(['"', '\'']))
    })
}

fn at<'v>(root: &'v Value, path: &str) -> Option<&'v Value> {
    Path::parse(path).ok()?.0.iter().try_fold(root, |value, step| match step {
        Step::Key(key) => value.get(key),
        Step::Index(i) => value.get(i),
    })
}

fn joined(above: &str, key: &str) -> String {
    if above.is_empty() { key.to_owned() } else { format!("{above}.{key}") }
}

/// The expansions of one round, which do not touch each other.
struct Found<'v> {
    root: &'v Value,
    all: Vec<Expansion>,
}

impl Found<'_> {
    /// Adds an expansion unless it would replace a stated value; the reader then reports its key.
    fn add(&mut self, one: Expansion) {
        let is_free = |path: &String| {
            let in_a_value =
                path.match_indices('.').any(|(i, _)| at(self.root, &path[..i]).is_some_and(|v| !v.is_table()));
            !in_a_value && (below(path, &one.from).is_some() || at(self.root, path).is_none())
        };
        if one.to.iter().all(|(path, _)| is_free(path)) {
            self.replace(one);
        }
    }

    /// Adds an expansion, unless one of this round writes the same path.
    fn replace(&mut self, one: Expansion) {
        let overlaps = |a: &str, b: &str| below(a, b).or(below(b, a)).is_some();
        let mut earlier = self.all.iter().flat_map(|other| &other.to);
        if !earlier.any(|(taken, _)| one.to.iter().any(|(path, _)| overlaps(path, taken))) {
            self.all.push(one);
        }
    }

    /// `kind` is the name of the field that holds the table.
    fn record(&mut self, kind: &str, path: &str, table: &Value, fields: &'static [Field]) {
        for (key, value) in table.as_table().into_iter().flatten().filter(|(key, _)| !key.contains(['.', '[', '"'])) {
            match fields.iter().find(|field| field.name == key) {
                Some(field) if field.name == "notes" => {}
                Some(field) => self.value(kind, field.name, &joined(path, key), value, &(field.ty)()),
                None => {
                    let place = keys::Place { kind, path, table, fields };
                    if let Some(one) = keys::expansion(&place, key, value) {
                        self.add(one);
                    }
                }
            }
        }
    }

    fn value(&mut self, kind: &str, name: &'static str, path: &str, value: &Value, ty: &Ty) {
        if let Some(one) = values::expansion(kind, name, path, value, ty) {
            return self.add(one);
        }
        match (value, ty) {
            (Value::Table(all), Ty::Map(fields)) => {
                for (id, entity) in all.iter().filter(|(id, _)| super::is_id(id)) {
                    self.record(name, &joined(path, id), entity, fields);
                }
            }
            (Value::Table(_), _) => ty.fields().into_iter().for_each(|fields| self.record(name, path, value, fields)),
            (Value::Array(all), _) => {
                let Some(of) = values::element(ty) else { return };
                all.iter().enumerate().for_each(|(i, one)| self.value(kind, name, &format!("{path}[{i}]"), one, of));
            }
            _ => {}
        }
    }
}

/// Writes one expansion.
fn apply(document: &mut DocumentMut, one: &Expansion, old: Option<&Value>) -> Option<()> {
    let from = Path::parse(&one.from).ok()?;
    let stays = one.to.iter().any(|(path, _)| *path == one.from);
    if let [(path, value)] = &one.to[..]
        && old == Some(value)
        && rename(document, &from, &Path::parse(path).ok()?).is_some()
    {
        return Some(());
    }
    if !stays {
        unset(document.as_table_mut(), &from.0);
    }
    for (path, value) in &one.to {
        set(document, path, value).ok()?;
    }
    Some(())
}

/// The table that holds the last key of a path without an index.
fn holder<'d, 'p>(document: &'d mut DocumentMut, path: &'p Path) -> Option<(&'d mut dyn TableLike, &'p str)> {
    let (keys, []) = path.split_at_index() else { return None };
    let (last, above) = keys.split_last()?;
    let root: &mut dyn TableLike = document.as_table_mut();
    Some((above.iter().try_fold(root, |table, key| table.get_mut(key)?.as_table_like_mut())?, last))
}

/// Gives a key another name in the same table, with its place among the other keys.
fn rename(document: &mut DocumentMut, from: &Path, to: &Path) -> Option<()> {
    let (Step::Key(name), above) = to.0.split_last()? else { return None };
    (from.0.split_last()?.1 == above).then_some(())?;
    let (table, old) = holder(document, from)?;
    let keys = table.iter().filter_map(|(key, _)| table.key(key).cloned()).collect_vec();
    for key in keys.into_iter().skip_while(|key| key.get() != old) {
        let item = table.remove(key.get())?;
        let key =
            if key.get() == old { toml_edit::Key::new(name).with_leaf_decor(key.leaf_decor().clone()) } else { key };
        table.entry_format(&key).or_insert(item);
    }
    Some(())
}
