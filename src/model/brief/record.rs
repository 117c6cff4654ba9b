//! Records: their field tables, and reading, writing and access by name. The `record!` macro turns one declaration into
//! the typed struct, its field table and its defaults, from which help, schema, paths and export are generated.

use toml::de::DeValue;

use super::effect::{Effect, Omitted};
use super::reader::{Node, Reader, describe};
use super::{Value, mistakes};
use crate::collect::CollectVec;

/// How necessary it is to state a field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// Has to be stated, skipped as not applicable, or waived.
    H,
    /// The default is accepted and listed under assumptions.
    D,
    /// Optional.
    O,
}

/// One field of a record: everything that help, schema, entry and export need to know about it.
#[derive(Debug)]
pub struct Field {
    /// Its name in the file.
    pub name: &'static str,
    /// One line on what it means.
    pub doc: &'static str,
    /// How much a brief needs it.
    pub need: Need,
    /// When `need` is H only under a condition, the condition in words.
    pub when: &'static str,
    /// Smallest value in base units, or smallest length.
    pub lo: f64,
    /// Largest value in base units, or largest length.
    pub hi: f64,
    /// The first version of the file format that has the field.
    pub since: u64,
    /// The smallest and largest value of format 1, where they were narrower.
    pub was: Option<(f64, f64)>,
    /// The default, as a value or a description; "-" if there is none.
    pub unstated: &'static str,
    /// A remark on the default: what it depends on, or the consequence of not stating the field.
    pub remark: &'static str,
    /// The default as a TOML value where it does not depend on anything else; empty otherwise.
    pub default: &'static str,
    /// A typical value with its source, shown beside the entry. Questions offer the value at its start as an option.
    pub suggested: &'static str,
    /// Whether it holds entities or rows, each a separate table in the file.
    pub repeated: bool,
    pub ty: fn() -> Ty,
    /// For a table, that of its fields counts.
    pub effect: Effect,
    pub omitted: Omitted,
    /// Its bearing on whether requests are served. It covers the fields of a table.
    pub served: Option<super::effect::Bearing>,
}

impl Field {
    /// The default, as a value or a description; empty if there is none.
    pub fn used(&self) -> &'static str {
        if self.unstated == "-" { "" } else { self.unstated }
    }

    /// Whether no number, finding about the design or simulation depends on it.
    pub(crate) fn is_only_recorded(&self) -> bool {
        self.effect == Effect::Recorded && (self.ty)().inner_fields().is_none()
    }

    /// Its effect, for help; `None` for a table.
    pub(crate) fn effect_in_words(&self) -> Option<String> {
        let effect = match self.effect {
            _ if (self.ty)().inner_fields().is_some() => return None,
            Effect::Recorded => "no number, finding about the design or simulation depends on it",
            Effect::Calculated => "used by numbers or rules",
            Effect::Simulated => "used by the simulation; numbers and rules may use it too",
        };
        Some(match self.omitted {
            Omitted::Only([]) => effect.to_owned(),
            Omitted::Only(values) => format!("{effect}, except for {}", crate::text::join(values, "and")),
            Omitted::Except(_) => format!("{effect}; a simulation names it as not modelled"),
        })
    }

    /// The default with its remark, for help; `None` if there is neither.
    pub fn when_unstated(&self) -> Option<String> {
        match (self.used(), self.remark) {
            ("", "") => None,
            ("", remark) => Some(format!("no default; {remark}")),
            (used, "") => Some(used.to_owned()),
            (used, remark) => Some(format!("{used}; {remark}")),
        }
    }
}

/// The type of a field, for pickers, schema and errors.
#[derive(Debug, Clone)]
pub enum Ty {
    /// Free text; `lo..hi` bound its length.
    Text,
    Int,
    Number,
    Bool,
    Date,
    /// An RFC 3339 date and time.
    DateTime,
    /// A number with a unit: name, example, suffixes, whether a bare number is one.
    Quantity {
        name: &'static str,
        example: &'static str,
        units: Vec<&'static str>,
        bare: bool,
    },
    /// One of these words.
    Words(&'static [&'static str]),
    /// The id of an entity of one of these kinds.
    Id(&'static [&'static str]),
    /// Free text with a fixed form: its name and an example.
    Form {
        name: &'static str,
        example: &'static str,
    },
    List(Box<Ty>),
    /// The first type or the second.
    Either(Box<Ty>, Box<Ty>),
    /// A table with fixed keys.
    Record(&'static [Field]),
    /// A table of entities named by id.
    Map(&'static [Field]),
    /// A table from names to values.
    Shares(Box<Ty>),
}

impl Ty {
    /// Describes the type for an error or a help line.
    pub fn words(&self) -> String {
        match self {
            Ty::Text => "text".to_owned(),
            Ty::Int => "a whole number".to_owned(),
            Ty::Number => "a number".to_owned(),
            Ty::Bool => "true or false".to_owned(),
            Ty::Date => "a date such as 2026-11-24".to_owned(),
            Ty::DateTime => "a date and time such as 2026-11-24T10:00:00Z".to_owned(),
            Ty::Quantity { name, example, units, .. } => {
                let units = units.iter().map(|u| if u.is_empty() { "bare" } else { u }).collect_vec();
                format!("{name} such as \"{example}\" ({})", units.join(", "))
            }
            Ty::Words([only]) => format!("\"{only}\""),
            Ty::Words(words) => format!("one of {}", words.join(", ")),
            Ty::Id(kinds) => format!("the id of a {}", kinds.join(" or ")),
            Ty::Form { name, example } => format!("{name} such as \"{example}\""),
            Ty::List(of) => format!("a list of: {}", of.words()),
            Ty::Either(a, b) => format!("{}, or {}", a.words(), b.words()),
            Ty::Record(fields) => {
                format!("a table with the fields {}", fields.iter().map(|f| f.name).collect_vec().join(", "))
            }
            Ty::Map(_) => "a table of entities".to_owned(),
            Ty::Shares(of) => format!("a table that maps names to {}", of.words()),
        }
    }

    /// The fields of a record, or of each entity or row of a table.
    pub(crate) fn inner_fields(&self) -> Option<&'static [Field]> {
        match self {
            Ty::Map(fields) => Some(fields),
            Ty::List(of) => of.fields(),
            other => other.fields(),
        }
    }

    /// The fields of a record type, including one that is an alternative to a keyword.
    pub fn fields(&self) -> Option<&'static [Field]> {
        match self {
            Ty::Record(fields) => Some(fields),
            Ty::Either(a, b) => a.fields().or_else(|| b.fields()),
            _ => None,
        }
    }
}

/// A type that a field can have.
pub trait FieldValue: Clone + std::fmt::Debug + PartialEq + 'static {
    fn ty() -> Ty;
    /// Reads a value; on failure records a problem and returns `None`.
    fn read(node: &Node<'_>, field: &Field, reader: &mut Reader) -> Option<Self>;
    fn value(&self) -> Value;
    /// Its fields (records only).
    fn enter(&self) -> Option<&dyn Fields> {
        None
    }
    /// Mutable version of `enter`.
    fn enter_mut(&mut self) -> Option<&mut dyn Fields> {
        None
    }
    /// An empty record, created when a path names one of its fields (records only).
    fn empty() -> Option<Self> {
        None
    }
}

/// The children of a slot.
pub enum Inside<'a> {
    /// Nothing that a path can name.
    Leaf,
    /// The fields of a record.
    Fields(&'a dyn Fields),
    /// Entities by name.
    Entities(&'a dyn Entities),
}

/// Mutable version of [`Inside`].
pub enum InsideMut<'a> {
    /// Nothing that a path can name.
    Leaf,
    /// The fields of a record.
    Fields(&'a mut dyn Fields),
    /// Entities by name.
    Entities(&'a mut dyn Entities),
}

/// A place in the brief that a path can name. Hundreds of types implement it, so shared code is in methods of `dyn
/// Slot`, which are compiled once.
pub trait Slot {
    fn is_set(&self) -> bool;
    fn clear(&mut self);
    /// Reads a node into it; keeps the old value when the node is wrong.
    fn read_into(&mut self, node: &Node<'_>, field: &Field, reader: &mut Reader);
    /// The value, if set.
    fn value(&self) -> Option<Value>;
    /// The children of the slot.
    fn inside(&self) -> Inside<'_> {
        Inside::Leaf
    }
    /// Mutable version of `inside`; `create` adds an empty table where none is set.
    fn inside_mut(&mut self, _create: bool) -> InsideMut<'_> {
        InsideMut::Leaf
    }
}

/// The fields of one record.
pub trait Fields {
    /// The field table, in file order.
    fn table(&self) -> &'static [Field];
    /// The index of a field in the table.
    fn index_of(&self, name: &str) -> Option<usize> {
        self.table().iter().position(|f| f.name == name)
    }
    fn slot(&self, i: usize) -> &dyn Slot;
    fn slot_mut(&mut self, i: usize) -> &mut dyn Slot;
}

/// Entities by name, in file order.
pub trait Entities {
    /// The ids; `None` if the keys are not ids.
    fn ids(&self) -> Option<&super::map::Ids>;
    /// The position of the entity with this key.
    fn find(&self, key: &str) -> Option<usize>;
    fn nth(&self, i: usize) -> &dyn Slot;
    fn nth_mut(&mut self, i: usize) -> &mut dyn Slot;
    /// Appends an empty entity and returns its position; `None` if the key is invalid.
    fn create(&mut self, key: &str) -> Option<usize>;
    fn remove_at(&mut self, i: usize);
    /// Moves an entity to another position.
    fn shift(&mut self, from: usize, to: usize);
    /// Renames the entity at a position; false if that is not possible.
    fn rename_at(&mut self, i: usize, to: &str) -> bool;
}

impl dyn Slot + '_ {
    /// One step down.
    pub fn child(&self, key: &str) -> Option<&dyn Slot> {
        match self.inside() {
            Inside::Leaf => None,
            Inside::Fields(record) => Some(record.slot(record.index_of(key)?)),
            Inside::Entities(all) => Some(all.nth(all.find(key)?)),
        }
    }
    /// One step down, creating tables on the way when asked.
    pub fn child_mut(&mut self, key: &str, create: bool) -> Option<&mut dyn Slot> {
        match self.inside_mut(create) {
            InsideMut::Leaf => None,
            InsideMut::Fields(record) => {
                let i = record.index_of(key)?;
                Some(record.slot_mut(i))
            }
            InsideMut::Entities(all) => {
                let i = match all.find(key) {
                    Some(i) => i,
                    None if create => all.create(key)?,
                    None => return None,
                };
                Some(all.nth_mut(i))
            }
        }
    }
    /// One step down, by the place of the field in its table (records only).
    pub fn at(&self, field: usize) -> Option<&dyn Slot> {
        match self.inside() {
            Inside::Fields(record) => Some(record.slot(field)),
            _ => None,
        }
    }
    /// The entities of a map, in file order.
    pub fn entities(&self) -> impl Iterator<Item = (&super::Id, &dyn Slot)> {
        let all = match self.inside() {
            Inside::Entities(all) => Some(all),
            _ => None,
        };
        let named = all.and_then(|all| Some((all, all.ids()?)));
        named.into_iter().flat_map(|(all, ids)| ids.iter().enumerate().map(move |(i, id)| (id, all.nth(i))))
    }
    fn map(&mut self) -> Option<&mut dyn Entities> {
        match self.inside_mut(false) {
            InsideMut::Entities(all) => Some(all),
            _ => None,
        }
    }
    /// Removes an entity of a map; false when there is none.
    pub fn remove(&mut self, key: &str) -> bool {
        let Some(all) = self.map() else { return false };
        all.find(key).is_some_and(|i| {
            all.remove_at(i);
            true
        })
    }
    /// Renames an entity of a map in place; false if that is not possible.
    pub fn rename(&mut self, from: &str, to: &str) -> bool {
        let Some(all) = self.map() else { return false };
        all.find(to).is_none() && all.find(from).is_some_and(|i| all.rename_at(i, to))
    }
    /// Moves an entity of a map to a position (used to undo a removal).
    pub fn reposition(&mut self, key: &str, index: usize) {
        let Some(all) = self.map() else { return };
        if let Some(i) = all.find(key) {
            all.shift(i, index);
        }
    }
    /// The position of an entity in its map.
    pub fn position(&self, key: &str) -> Option<usize> {
        match self.inside() {
            Inside::Entities(all) => all.find(key),
            _ => None,
        }
    }
}

impl<T: FieldValue> Slot for Option<T> {
    fn is_set(&self) -> bool {
        self.is_some()
    }
    fn clear(&mut self) {
        *self = None;
    }
    fn read_into(&mut self, node: &Node<'_>, field: &Field, reader: &mut Reader) {
        if let Some(value) = T::read(node, field, reader) {
            *self = Some(value);
        }
    }
    fn value(&self) -> Option<Value> {
        self.as_ref().map(FieldValue::value)
    }
    fn inside(&self) -> Inside<'_> {
        self.as_ref().and_then(FieldValue::enter).map_or(Inside::Leaf, Inside::Fields)
    }
    fn inside_mut(&mut self, create: bool) -> InsideMut<'_> {
        if self.is_none() && create {
            *self = T::empty();
        }
        self.as_mut().and_then(FieldValue::enter_mut).map_or(InsideMut::Leaf, InsideMut::Fields)
    }
}

/// The stated values of a record. Fields that have a meaning only in combination are left out; `System` resolves those.
#[derive(Debug)]
pub struct Stated<'a, R>(pub(crate) &'a R);

impl<R> Clone for Stated<'_, R> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<R> Copy for Stated<'_, R> {}

/// One accessor for each field of [`Record::defaults`].
#[derive(Debug)]
pub struct Defaults<R>(std::marker::PhantomData<R>);

/// A record: a table with fixed keys.
pub trait Record: Fields + Default + Clone + std::fmt::Debug + PartialEq + 'static {
    /// Its fields, in file order.
    fn fields() -> &'static [Field];
    /// The defaults that do not depend on other fields.
    fn defaults() -> &'static Self;
}

/// Reads a table into a record and reports unknown keys. False if the node is not a table.
pub fn read_record(into: &mut dyn Fields, node: &Node<'_>, reader: &mut Reader) -> bool {
    let fields = into.table();
    let Some(table) = node.get_ref().as_table() else {
        let help = mistakes::as_table(node, fields, reader.path());
        reader.wrong(node.span(), describe(node), Ty::Record(fields).words(), help);
        return false;
    };
    for (key, value) in table {
        let name: &str = key.get_ref();
        if let Some(i) = into.index_of(name) {
            reader.needs(fields[i].since);
            reader.within(name, |r| into.slot_mut(i).read_into(value, &fields[i], r));
        } else {
            mistakes::unknown_key(name, key.span(), value.get_ref(), fields, reader);
        }
    }
    true
}

/// A record as a TOML table, fields in order, unset ones left out.
pub fn record_value(record: &dyn Fields) -> Value {
    let mut table = toml::Table::new();
    for (i, field) in record.table().iter().enumerate() {
        if let Some(value) = record.slot(i).value() {
            table.insert(field.name.to_owned(), value);
        }
    }
    Value::Table(table)
}

/// Reads all machine-readable defaults of a record into it.
pub fn read_defaults(record: &mut dyn Fields) {
    for (i, field) in record.table().iter().enumerate().filter(|(_, field)| !field.default.is_empty()) {
        read_default(record.slot_mut(i), field);
    }
}

/// Reads the machine-readable default of one field.
pub fn read_default(slot: &mut dyn Slot, field: &Field) {
    if let Ok(node) = DeValue::parse(field.default) {
        slot.read_into(&node, field, &mut Reader::default());
    }
}

/// The index of a word in an enumeration; the error lists the allowed words.
pub fn word_at(words: &[&str], word: &str) -> Result<usize, String> {
    words.iter().position(|w| *w == word).ok_or_else(|| format!("one of {}", words.join(", ")))
}

pub use super::prose::in_prose;

/// The index of a field among the names of its record.
#[doc(hidden)]
#[inline]
pub fn position(names: &[&str], name: &str) -> Option<usize> {
    let mut at = 0;
    while at < names.len() {
        if names[at].len() == name.len() && names[at] == name {
            return Some(at);
        }
        at += 1;
    }
    None
}

/// A field name without the `r#` that Rust keywords need.
pub const fn plain(name: &'static str) -> &'static str {
    let bytes = name.as_bytes();
    if bytes.len() > 2 && bytes[0] == b'r' && bytes[1] == b'#' { name.split_at(2).1 } else { name }
}
