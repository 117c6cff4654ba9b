//! Paths: the only way to name a field from outside its type. `dataset.orders.replication.w`,
//! `slo.main.alert_pairs[0].burn`, `open_question[2]`, `notes."workload.main.rate_peak"`.

use std::fmt;

use super::reader::nearest;
use super::record::{Field, Record, Ty};
use super::record::{Inside, Slot};
use super::{Brief, Error, Id, Value};
use crate::collect::{CollectVec, Opaque};

/// One step of a path.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Step {
    /// A key of a table, or the id of an entity.
    Key(String),
    /// An element of a list, from 0.
    Index(usize),
}

/// A parsed path.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Path(pub Vec<Step>);

/// A step that borrows its key from the text.
#[derive(Clone, Copy)]
enum Segment<'t> {
    Key(&'t str),
    Index(usize),
}

fn segments(text: &str) -> Result<Vec<Segment<'_>>, Error> {
    let mut steps = Vec::with_capacity(6);
    let mut rest = text;
    let bad = |why| Err(Error::Path { path: text.to_owned(), why });
    if text.is_empty() {
        return bad("it is empty");
    }
    loop {
        if let Some(quoted) = rest.strip_prefix('"') {
            let Some(end) = quoted.find('"') else { return bad("a quotation mark is not closed") };
            steps.push(Segment::Key(&quoted[..end]));
            rest = &quoted[end + 1..];
        } else {
            let end = rest.bytes().position(|c| matches!(c, b'.' | b'[')).unwrap_or(rest.len());
            if end == 0 {
                return bad("a path segment is empty");
            }
            steps.push(Segment::Key(&rest[..end]));
            rest = &rest[end..];
        }
        while let Some(bracket) = rest.strip_prefix('[') {
            let Some(end) = bracket.find(']') else { return bad("a bracket is not closed") };
            let Ok(i) = bracket[..end].parse() else { return bad("a list index must be a number") };
            steps.push(Segment::Index(i));
            rest = &bracket[end + 1..];
        }
        if rest.is_empty() {
            return Ok(steps);
        }
        let Some(next) = rest.strip_prefix('.') else { return bad("path segments must be separated by dots") };
        rest = next;
    }
}

impl Path {
    /// Splits a text into its steps.
    pub fn parse(text: &str) -> Result<Self, Error> {
        let step = |segment| match segment {
            Segment::Key(key) => Step::Key(key.to_owned()),
            Segment::Index(i) => Step::Index(i),
        };
        Ok(Self(segments(text)?.into_iter().map(step).collect_vec()))
    }

    /// The keys before the first index, and what follows them.
    pub fn split_at_index(&self) -> (Vec<&str>, &[Step]) {
        let mut keys = Vec::new();
        for (i, step) in self.0.iter().enumerate() {
            match step {
                Step::Key(key) => keys.push(key.as_str()),
                Step::Index(_) => return (keys, &self.0[i..]),
            }
        }
        (keys, &[])
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, step) in self.0.iter().enumerate() {
            match step {
                Step::Key(key) if key.contains('.') => write!(f, "{}\"{key}\"", if i > 0 { "." } else { "" })?,
                Step::Key(key) => write!(f, "{}{key}", if i > 0 { "." } else { "" })?,
                Step::Index(n) => write!(f, "[{n}]")?,
            }
        }
        Ok(())
    }
}

/// The target of a path in the field tables, whether or not it is set.
#[derive(Debug, Clone)]
pub enum Named {
    Field(&'static Field),
    /// An entity of a map: its kind (`dataset`, `operation`) and id.
    Entity {
        kind: &'static str,
        id: String,
        fields: &'static [Field],
    },
    /// An element of a list.
    Element(Ty),
}

/// Looks a path up in the field tables. The error names the unknown step and the nearest valid one.
pub fn named(text: &str) -> Result<Named, Error> {
    let mut fields = Brief::fields();
    let mut at: Option<Named> = None;
    let mut steps = segments(text)?.into_iter().peekable();
    while let Some(step) = steps.next() {
        match step {
            Segment::Key(key) => {
                let Some(field) = fields.iter().find(|f| f.name == key) else {
                    let near = nearest(key, fields.iter().map(|f| f.name));
                    return Err(Error::UnknownField { path: text.to_owned(), key: key.to_owned(), near });
                };
                if steps.peek().is_none() {
                    return Ok(Named::Field(field));
                }
                let ty = record_of((field.ty)());
                match ty {
                    Ty::Map(inner) => {
                        if let Some(&Segment::Key(id)) = steps.peek() {
                            steps.next();
                            if steps.peek().is_none() {
                                return Ok(Named::Entity { kind: field.name, id: id.to_owned(), fields: inner });
                            }
                            (at, fields) = (None, inner);
                            continue;
                        }
                    }
                    Ty::Record(inner) => fields = inner,
                    Ty::Shares(of) => {
                        at = Some(Named::Field(field));
                        if steps.next().is_some() {
                            at = Some(Named::Element(*of));
                        }
                        fields = &[];
                        continue;
                    }
                    _ => fields = &[],
                }
                at = Some(Named::Field(field));
            }
            Segment::Index(_) => {
                let list = if let Some(Named::Field(field)) = &at { list_of((field.ty)()) } else { None };
                let of = list.ok_or_else(|| Error::unexpected(text, "a path: only a list has an index"))?;
                if let Ty::Record(inner) = of {
                    fields = inner;
                }
                at = Some(Named::Element(of));
            }
        }
    }
    at.ok_or_else(|| Error::Missing(text.to_owned()))
}

/// The tables that have a field of this name, as a file names them: `brief`, `call.ID`, `dataset.ID.replication`.
pub fn tables_with(key: &str) -> Vec<String> {
    fn look(fields: &[Field], at: &str, key: &str, out: &mut Vec<String>) {
        for field in fields {
            if field.name == key {
                out.push(at.to_owned());
            }
            let at = if at.is_empty() { field.name.to_owned() } else { format!("{at}.{}", field.name) };
            match record_of((field.ty)()) {
                Ty::Record(inner) => look(inner, &at, key, out),
                Ty::Map(inner) => look(inner, &format!("{at}.ID"), key, out),
                _ => {}
            }
        }
    }
    let mut out = Vec::new();
    look(Brief::fields(), "", key, &mut out);
    out
}

/// The table behind a type that may also be a word ("none").
fn record_of(ty: Ty) -> Ty {
    match ty {
        Ty::Either(a, b) => match record_of(*a) {
            Ty::Record(fields) => Ty::Record(fields),
            other => {
                if let Ty::Record(fields) = record_of(*b) {
                    Ty::Record(fields)
                } else {
                    other
                }
            }
        },
        ty => ty,
    }
}

fn list_of(ty: Ty) -> Option<Ty> {
    match ty {
        Ty::List(of) => Some(*of),
        Ty::Either(a, b) => list_of(*a).or_else(|| list_of(*b)),
        _ => None,
    }
}

/// The field a path names, when it names one.
pub fn field_at(path: &str) -> Option<&'static Field> {
    match named(path) {
        Ok(Named::Field(field)) => Some(field),
        _ => None,
    }
}

impl Brief {
    /// The value at a path, if set.
    pub fn get(&self, path: &str) -> Option<Value> {
        let path = Path::parse(path).ok()?;
        let (keys, rest) = path.split_at_index();
        let mut slot: &dyn Slot = self;
        for (i, key) in keys.iter().enumerate() {
            match slot.child(key) {
                Some(next) => slot = next,
                // A missing entity or field is known without converting its siblings to values.
                None if !matches!(slot.inside(), Inside::Leaf) => return None,
                // A key inside a value that is no record (a share of a map).
                None => {
                    return into_value(
                        slot.value()?,
                        keys[i..].iter().map(|k| Step::Key((*k).to_owned())).chain(rest.iter().cloned()),
                    );
                }
            }
        }
        into_value(slot.value()?, rest.iter().cloned())
    }

    /// Whether a path is set.
    pub fn has(&self, path: &str) -> bool {
        let Ok(steps) = segments(path) else { return false };
        let mut slot: &dyn Slot = self;
        for step in steps {
            match step {
                Segment::Key(key) if !matches!(slot.inside(), Inside::Leaf) => match slot.child(key) {
                    Some(next) => slot = next,
                    None => return false,
                },
                _ => return self.get(path).is_some(),
            }
        }
        slot.is_set()
    }

    /// The ids in a table of entities (`dataset`, `dataset.orders.operation`), in file order.
    pub fn ids(&self, table: &str) -> impl Iterator<Item = &Id> {
        let top: &dyn Slot = self;
        let found = table.split('.').try_fold(top, |slot, key| slot.child(key));
        Opaque(found.into_iter().flat_map(<dyn Slot>::entities).map(|(id, _)| id))
    }
}

fn into_value(mut value: Value, steps: impl Iterator<Item = Step>) -> Option<Value> {
    for step in steps {
        value = match (step, value) {
            (Step::Key(key), Value::Table(mut table)) => table.remove(&key)?,
            (Step::Index(i), Value::Array(mut list)) if i < list.len() => list.swap_remove(i),
            _ => return None,
        };
    }
    Some(value)
}

/// The paths of the single fields in a value. A table of shares is one field.
pub(crate) fn fields_in(path: &str, value: &Value) -> Vec<String> {
    let is_shares = matches!(named(path), Ok(Named::Field(field)) if matches!((field.ty)(), Ty::Shares(_)));
    match value {
        Value::Table(table) if !is_shares => {
            let mut all = Vec::new();
            for (key, inner) in table {
                all.extend(fields_in(&format!("{path}.{key}"), inner));
            }
            all
        }
        _ => vec![path.to_owned()],
    }
}
