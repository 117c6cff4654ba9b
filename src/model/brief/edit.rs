//! Edits: the one way to change a brief, typed and validated, each with its inverse. The same edits rewrite the text
//! ([`super::rewrite()`]) and fill the journal.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::callee;
use super::effect::{Effect, Omitted};
use super::format::{needed, reread};
use super::path::{Named, Path, Step, named};
use super::read::SCHEMA;
use super::reader::{Problem, Reader};
use super::record::{Field, Need, Slot, Ty};
use super::rewrite::is_table;
use super::worksheet::tracked;
use super::{Brief, Value, links};
use crate::collect::CollectVec;

/// One change of a brief.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", tag = "op")]
pub enum Edit {
    /// Writes a value; an empty table creates an entity. Tables on the way are created.
    Set { path: String, value: Value },
    /// Removes a value, an entity or a row; does nothing if the path is not set.
    Unset { path: String },
    /// Adds an element at the end of a list or a row to a `[[table]]`, unless an equal one is there.
    Append { path: String, value: Value },
    /// Gives an entity another id; every reference to it follows.
    Rename { path: String, to: String },
    /// Puts an entity at a place among its kind: one that is moved, or one whose removal is undone.
    Place { path: String, value: Value, index: usize },
}

impl Edit {
    pub fn set(path: impl Into<String>, value: impl Into<Value>) -> Self {
        Self::Set { path: path.into(), value: value.into() }
    }

    pub fn unset(path: impl Into<String>) -> Self {
        Self::Unset { path: path.into() }
    }

    pub fn append(path: impl Into<String>, value: impl Into<Value>) -> Self {
        Self::Append { path: path.into(), value: value.into() }
    }

    /// Creates an empty entity.
    pub fn create(path: impl Into<String>) -> Self {
        Self::Set { path: path.into(), value: Value::Table(toml::Table::new()) }
    }

    /// Its path, then each table above it.
    pub fn paths(&self) -> impl Iterator<Item = &str> {
        std::iter::successors(Some(self.path()), |path| Some(path.rsplit_once('.')?.0))
    }

    pub fn path(&self) -> &str {
        match self {
            Self::Set { path, .. }
            | Self::Unset { path }
            | Self::Append { path, .. }
            | Self::Rename { path, .. }
            | Self::Place { path, .. } => path,
        }
    }
}

impl Edit {
    pub(crate) fn is_of_code(&self) -> bool {
        matches!(self.path().rsplit('.').next(), Some("steps" | "tables"))
    }

    /// For an edit of steps or tables: the lines that go, behind `-`, and those that come, behind `+`.
    pub(crate) fn changed_lines(&self, brief: &Brief) -> Option<Vec<String>> {
        let Self::Set { path, value: Value::String(new) } = self else { return None };
        let old = brief.get(path).filter(|_| self.is_of_code())?;
        let all = crate::text::diff::difference(old.as_str()?, new);
        Some(all.lines().filter(|line| line.starts_with(['-', '+'])).map(str::to_owned).collect_vec())
    }

    /// Like its line, but without a long value.
    pub(crate) fn headline(&self) -> String {
        match self {
            Self::Set { path, value: Value::String(_) } if self.is_of_code() => path.clone(),
            Self::Set { path, value: Value::Table(_) } if path.starts_with("change.") => format!("added {path}"),
            _ => self.to_string(),
        }
    }
}

impl fmt::Display for Edit {
    /// As a line: `slo.main.objective = "99.9%"`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Set { path, value } if value.as_table().is_some_and(toml::Table::is_empty) => {
                write!(f, "added {path}")
            }
            Self::Set { path, value } | Self::Place { path, value, .. } => write!(f, "{path} = {value}"),
            Self::Unset { path } => write!(f, "removed {path}"),
            Self::Append { path, value } => write!(f, "added {value} to {path}"),
            Self::Rename { path, to } => write!(f, "renamed {path} to {to}"),
        }
    }
}

/// Applies edits in order, all or none. Returns the edits that undo them, in the order to apply. In a brief of a
/// change, they go into the state that it shows.
pub fn apply(brief: &mut Brief, edits: &[Edit]) -> Result<Vec<Edit>, Vec<Problem>> {
    super::states::apply(brief, edits)
}

/// The same without regard to phases.
pub(super) fn apply_plainly(brief: &mut Brief, edits: &[Edit]) -> Result<Vec<Edit>, Vec<Problem>> {
    let mut undo: Vec<Edit> = Vec::new();
    for edit in edits {
        match step(brief, edit) {
            Ok(inverse) => undo.extend(inverse.into_iter().rev()),
            Err(problems) => {
                for back in undo.iter().rev() {
                    // Undoing a successful edit cannot fail.
                    let _ = tracked(brief, back);
                }
                return Err(problems);
            }
        }
    }
    if let Some(before) = brief.schema.filter(|before| *before < callee::FORMAT)
        && callee::may_redirect(edits)
        && !undo.is_empty()
        && brief.calls_a_store()
    {
        undo.push(Edit::set("schema", i64::try_from(before).unwrap_or(1)));
        brief.schema = Some(callee::FORMAT);
    }
    undo.reverse();
    Ok(undo)
}

/// A copy of the brief with the edits applied.
pub(crate) fn with_edits(brief: &Brief, edits: &[Edit]) -> Result<Brief, Vec<Problem>> {
    let mut after = brief.clone();
    apply(&mut after, edits)?;
    Ok(after)
}

/// Dangling references in the values of `edits`, which would make the saved file unreadable. `brief` has the edits
/// applied already.
pub fn unresolved(brief: &Brief, edits: &[Edit]) -> Vec<Problem> {
    let (brief, mut problems) = (brief.as_filed(), Vec::new());
    for edit in edits {
        let (Edit::Set { path, value } | Edit::Append { path, value } | Edit::Place { path, value, .. }) = edit else {
            continue;
        };
        let value = match edit {
            Edit::Append { .. } => Value::Array(vec![value.clone()]),
            // A later edit may have overwritten, renamed or removed the value, so check the current one.
            Edit::Set { .. } => match brief.get(path) {
                Some(now) => now,
                None => continue,
            },
            _ => value.clone(),
        };
        let Some(reader) = reread(path, value) else { continue };
        for reference in &reader.references {
            if let Some((expected, help)) = links::dangling(brief, reference) {
                let found = format!("\"{}\"", reference.target);
                problems.push(Problem::new(&reference.path, found, expected, help));
            }
        }
    }
    problems
}

fn fail(path: &str, found: impl Into<String>, expected: impl Into<String>) -> Vec<Problem> {
    vec![Problem::new(path, found, expected, None)]
}

/// One edit, with the version of the file format that its value needs.
fn step(brief: &mut Brief, edit: &Edit) -> Result<Vec<Edit>, Vec<Problem>> {
    let before = brief.schema;
    let mut inverse = tracked(brief, edit)?;
    // A value that was there already was accepted under the version that the file has.
    if let Some(before) = before.filter(|v| *v < SCHEMA && edit.path() != "schema" && inverse.iter().ne([edit])) {
        let (after, back) = (needed(edit), inverse.iter().map(needed).max().unwrap_or(1));
        if after.max(back) > before {
            inverse.push(Edit::set("schema", i64::try_from(before).unwrap_or(1)));
        }
        brief.schema = Some(before.max(after));
    }
    Ok(inverse)
}

/// One edit of the typed fields alone.
pub(super) fn one(brief: &mut Brief, edit: &Edit) -> Result<Vec<Edit>, Vec<Problem>> {
    let path = edit.path();
    let named = named(path).map_err(|why| fail(path, why.to_string(), "a path of the brief"))?;
    match edit {
        Edit::Set { value, .. } => set(brief, path, value),
        Edit::Unset { .. } => unset(brief, path, &named),
        Edit::Append { value, .. } => {
            let mut list = match brief.get(path) {
                None => Vec::new(),
                Some(Value::Array(list)) => list,
                Some(single) => vec![single],
            };
            if list.contains(value) {
                return Ok(Vec::new());
            }
            list.push(value.clone());
            set(brief, path, &Value::Array(list))
        }
        Edit::Rename { to, .. } => rename(brief, path, to),
        Edit::Place { value, index, .. } => {
            let replaced = unset(brief, path, &named)?;
            let inverse = set(brief, path, value).inspect_err(|_| drop(apply_plainly(brief, &replaced)))?;
            let inverse = if replaced.is_empty() { inverse } else { replaced };
            if let Some((parent, id)) = parent_of(brief, path) {
                parent.reposition(&id, *index);
            }
            Ok(inverse)
        }
    }
}

/// The unconstrained field for paths that name a list element or an entity.
pub(super) const ANY: Field = Field {
    name: "",
    doc: "",
    need: Need::O,
    when: "",
    lo: f64::NEG_INFINITY,
    hi: f64::INFINITY,
    since: 1,
    was: None,
    unstated: "-",
    remark: "",
    default: "",
    suggested: "",
    repeated: false,
    effect: Effect::Recorded,
    served: None,
    omitted: Omitted::Only(&[]),
    ty: || Ty::Text,
};

/// The slot that holds the value at a path, and the remaining steps inside that value.
pub(super) fn holder<'a>(
    brief: &'a mut Brief,
    path: &Path,
    create: bool,
) -> Option<(&'a mut dyn Slot, &'static Field, Vec<Step>)> {
    let (keys, rest) = path.split_at_index();
    let mut depth = keys.len();
    // Descend through slots as far as possible; the remaining steps are inside a value.
    while depth > 0 {
        let text = Path(keys[..depth].iter().map(|k| Step::Key((*k).to_owned())).collect_vec()).to_string();
        let field = match named(&text) {
            Ok(Named::Field(field)) => field,
            Ok(Named::Entity { .. }) => &ANY,
            _ => {
                depth -= 1;
                continue;
            }
        };
        if reach(brief, &keys[..depth], create) {
            let inner =
                keys[depth..].iter().map(|k| Step::Key((*k).to_owned())).chain(rest.iter().cloned()).collect_vec();
            let mut slot: &mut dyn Slot = brief;
            for key in &keys[..depth] {
                slot = slot.child_mut(key, create)?;
            }
            return Some((slot, field, inner));
        }
        depth -= 1;
    }
    None
}

fn reach(brief: &mut Brief, keys: &[&str], create: bool) -> bool {
    let mut slot: &mut dyn Slot = brief;
    for key in keys {
        match slot.child_mut(key, create) {
            Some(next) => slot = next,
            None => return false,
        }
    }
    true
}

/// Writes a value through the file reader, so that an edit is validated exactly like a file.
fn write(slot: &mut dyn Slot, field: &Field, path: &str, value: &Value) -> Result<(), Vec<Problem>> {
    let text = format!("v = {value}");
    let table = toml::de::DeTable::parse(&text).map_err(|e| fail(path, e.message().to_owned(), "a TOML value"))?;
    let Some((_, node)) = table.get_ref().iter().next() else { return Err(fail(path, "nothing", "a value")) };
    let mut reader = Reader::default();
    reader.within(path, |r| slot.read_into(node, field, r));
    if reader.problems.is_empty() { Ok(()) } else { Err(reader.problems.into_iter().map(|p| p.problem).collect_vec()) }
}

/// Replaces a text by one of any length.
pub(super) fn replace_text(brief: &mut Brief, path: &str, text: &str) -> Option<()> {
    let (slot, _, inner) = holder(brief, &Path::parse(path).ok()?, false)?;
    let whole = put(slot.value(), &inner, &text.into())?;
    write(slot, &ANY, path, &whole).ok()
}

/// The first table on the way that setting a path would create; unsetting it undoes the creation.
fn first_new(brief: &Brief, path: &Path) -> Option<String> {
    let (keys, _) = path.split_at_index();
    (1..=keys.len()).map(|n| Path(keys[..n].iter().map(|k| Step::Key((*k).to_owned())).collect_vec()).to_string()).find(
        |p| {
            // A map exists only through its entities, so name the first entity instead.
            !brief.has(p) && !matches!(named(p), Ok(Named::Field(f)) if matches!((f.ty)(), Ty::Map(_)))
        },
    )
}

/// Rejects a path that names an entity with an invalid id, at its end or on the way. The keys of notes are paths.
fn check_names(path: &Path) -> Result<(), Vec<Problem>> {
    let (keys, _) = path.split_at_index();
    for (i, key) in keys.iter().enumerate().filter(|(_, key)| keys[0] != "notes" && !super::is_id(key)) {
        let entity = Path(path.0[..=i].to_vec()).to_string();
        if matches!(named(&entity), Ok(Named::Entity { .. })) {
            let help = Some(super::to_id(key)).filter(|id| !id.is_empty()).map(|id| format!("did you mean `{id}`?"));
            let expected = "lower case letters, digits and `-`, at most 64";
            return Err(vec![Problem::new(&entity, format!("the name `{key}`"), expected, help)]);
        }
    }
    Ok(())
}

fn set(brief: &mut Brief, path: &str, value: &Value) -> Result<Vec<Edit>, Vec<Problem>> {
    let parsed = Path::parse(path).map_err(|why| fail(path, why.to_string(), "a path"))?;
    check_names(&parsed)?;
    let old = brief.get(path);
    let inverse = match (&old, first_new(brief, &parsed)) {
        (Some(old), _) => vec![Edit::set(path, old.clone())],
        (None, Some(new)) => vec![Edit::unset(new)],
        (None, None) => vec![Edit::unset(path)],
    };
    let created = inverse.clone();
    let result = match holder(brief, &parsed, true) {
        None => Err(fail(path, "unknown path", "a path of the brief")),
        Some((slot, field, inner)) if inner.is_empty() => {
            // A non-empty table replaces the old value; an empty one keeps an existing entity.
            if old.is_some() && matches!(value, Value::Table(t) if !t.is_empty()) {
                slot.clear();
            }
            write(slot, field, path, value).inspect_err(|_| restore(slot, field, path, old.as_ref()))
        }
        Some((slot, field, inner)) => match put(slot.value(), &inner, value) {
            Some(whole) => {
                let keep = slot.value();
                write(slot, field, path, &whole).inspect_err(|_| restore(slot, field, path, keep.as_ref()))
            }
            None => Err(fail(path, "unknown list element", "an index within the list")),
        },
    };
    if let Err(problems) = result {
        if old.is_none() {
            for back in &created {
                let _ = one(brief, back);
            }
        }
        return Err(problems);
    }
    Ok(inverse)
}

/// Restores a slot after a rejected value, because a list may have been read in part.
fn restore(slot: &mut dyn Slot, field: &Field, path: &str, before: Option<&Value>) {
    if let Some(before) = before {
        slot.clear();
        let _ = write(slot, field, path, before);
    }
}

/// A value with something set inside it.
pub(super) fn put(value: Option<Value>, steps: &[Step], new: &Value) -> Option<Value> {
    let Some((step, rest)) = steps.split_first() else { return Some(new.clone()) };
    match (step, value) {
        (Step::Key(key), None) => Some(Value::Table([(key.clone(), put(None, rest, new)?)].into_iter().collect())),
        (Step::Key(key), Some(Value::Table(mut table))) => {
            let inner = put(table.get(key).cloned(), rest, new)?;
            table.insert(key.clone(), inner);
            Some(Value::Table(table))
        }
        (Step::Index(i), Some(Value::Array(mut list))) if *i <= list.len() => {
            let inner = put(list.get(*i).cloned(), rest, new)?;
            if *i < list.len() {
                list[*i] = inner;
            } else {
                list.push(inner);
            }
            Some(Value::Array(list))
        }
        (Step::Index(0), None) => Some(Value::Array(vec![put(None, rest, new)?])),
        _ => None,
    }
}

/// A value with something taken out of it.
fn take(value: Value, steps: &[Step]) -> Value {
    match (steps, value) {
        ([Step::Key(key)], Value::Table(mut table)) => {
            table.remove(key);
            Value::Table(table)
        }
        ([Step::Index(i)], Value::Array(mut list)) if *i < list.len() => {
            list.remove(*i);
            Value::Array(list)
        }
        ([Step::Key(key), rest @ ..], Value::Table(mut table)) => {
            if let Some(inner) = table.remove(key) {
                table.insert(key.clone(), take(inner, rest));
            }
            Value::Table(table)
        }
        ([Step::Index(i), rest @ ..], Value::Array(mut list)) if *i < list.len() => {
            let inner = list.remove(*i);
            list.insert(*i, take(inner, rest));
            Value::Array(list)
        }
        (_, value) => value,
    }
}

fn parent_of<'a>(brief: &'a mut Brief, path: &str) -> Option<(&'a mut dyn Slot, String)> {
    let parsed = Path::parse(path).ok()?;
    let (keys, rest) = parsed.split_at_index();
    let (last, above) = keys.split_last().filter(|_| rest.is_empty())?;
    let mut slot: &mut dyn Slot = brief;
    for key in above {
        slot = slot.child_mut(key, false)?;
    }
    Some((slot, (*last).to_owned()))
}

fn unset(brief: &mut Brief, path: &str, what: &Named) -> Result<Vec<Edit>, Vec<Problem>> {
    let Some(old) = brief.get(path) else {
        // An empty table has no value, but can still be removed.
        if brief.has(path)
            && matches!(what, Named::Field(_))
            && let Some((parent, key)) = parent_of(brief, path)
            && let Some(slot) = parent.child_mut(&key, false)
        {
            slot.clear();
        }
        return Ok(Vec::new());
    };
    if matches!(what, Named::Entity { .. }) {
        let Some((parent, id)) = parent_of(brief, path) else { return Ok(Vec::new()) };
        let index = parent.position(&id);
        parent.remove(&id);
        return Ok(vec![match index {
            Some(index) => Edit::Place { path: path.to_owned(), value: old, index },
            None => Edit::set(path, old),
        }]);
    }
    let parsed = Path::parse(path).map_err(|why| fail(path, why.to_string(), "a path"))?;
    let Some((slot, field, inner)) = holder(brief, &parsed, false) else { return Ok(Vec::new()) };
    if inner.is_empty() {
        slot.clear();
        // As in the text, removing the last value removes the inline table.
        if let Some((above, _)) = path.rsplit_once('.')
            && let Ok(Named::Field(_)) = named(above)
            && !is_table(above)
            && brief.get(above).is_none_or(|left| left.as_table().is_some_and(toml::Table::is_empty))
        {
            unset(brief, above, &named(above).map_err(|why| fail(above, why.to_string(), "a path"))?)?;
        }
        return Ok(vec![Edit::set(path, old)]);
    }
    let Some(whole) = slot.value() else { return Ok(Vec::new()) };
    let at = Path(parsed.0[..parsed.0.len() - inner.len()].to_vec()).to_string();
    let left = take(whole.clone(), &inner);
    slot.clear();
    if !matches!(&left, Value::Array(a) if a.is_empty()) && !matches!(&left, Value::Table(t) if t.is_empty()) {
        write(slot, field, path, &left)?;
    }
    Ok(vec![Edit::set(at, whole)])
}

fn rename(brief: &mut Brief, path: &str, to: &str) -> Result<Vec<Edit>, Vec<Problem>> {
    let follow = links::following(brief, path, to)
        .map_err(|why| fail(path, why.to_string(), "an entity that can take another name"))?;
    let Some((parent, id)) = parent_of(brief, path) else { return Err(fail(path, "cannot be renamed", "an entity")) };
    if !parent.rename(&id, to) {
        return Err(fail(path, format!("the name `{to}`"), "an unused name of lower-case letters, digits and `-`"));
    }
    let renamed = format!("{}.{to}", path.rsplit_once('.').map_or("", |(above, _)| above));
    let mut undo = vec![Edit::Rename { path: renamed, to: id }];
    for edit in follow {
        let mut inverse = one(brief, &edit)?;
        inverse.extend(undo);
        undo = inverse;
    }
    // References follow a rename by themselves, so undoing the rename alone brings them back.
    undo.retain(|e| matches!(e, Edit::Rename { .. }));
    Ok(undo)
}
