//! The table `[values]` and the test of a check, each parsed once when it is read.

use std::sync::Arc;

use dsbench_arithmetic::{Formula, Mistake, Test, check_name};
use indexmap::IndexMap;

use super::FORMAT;
use crate::model::brief::Value;
use crate::model::brief::map::ByName;
use crate::model::brief::reader::{Node, Reader, describe};
use crate::model::brief::record::{Field, FieldValue, Slot, Ty};
use crate::model::brief::scalars::plain;
use crate::text::number::show_number;

const MOST_VALUES: usize = 5_000;

/// The text of a value that is not known yet.
pub(crate) const UNKNOWN: &str = "?";

/// The named values of the author, in the order of the file.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Values(IndexMap<Arc<str>, Arc<NamedValue>, ByName>);

#[derive(Debug, PartialEq)]
pub(crate) struct NamedValue {
    /// In the letter case of the file.
    pub name: String,
    pub written: Value,
    /// `None` while it is not known.
    pub formula: Option<Formula>,
}

impl NamedValue {
    pub(super) fn new(name: &str, written: Value) -> Result<Self, Mistake> {
        let formula = match &written {
            Value::String(text) if text.trim() == UNKNOWN => None,
            Value::String(text) => Some(Formula::parse(text)?),
            Value::Integer(number) => Some(Formula::parse(&number.to_string())?),
            Value::Float(number) if number.is_finite() => Some(Formula::parse(&show_number(*number))?),
            other => return Err(Mistake::new(0, format!("a TOML {}", other.type_str()), Values::entry_ty().words())),
        };
        Ok(Self { name: name.to_owned(), written, formula })
    }

    /// Whether it is a single number, which a trial can vary.
    pub fn is_number(&self) -> bool {
        self.formula.as_ref().is_some_and(|formula| formula.as_number().is_some())
    }

    pub fn path(&self) -> String {
        format!("values.{}", self.name)
    }
}

impl Values {
    pub(crate) const ENTRY: &'static str = "a number or a formula";

    /// The description of one value, for an editor of fields.
    pub(crate) const ENTRY_FIELD: Field =
        Field { name: "value", doc: "A value of your own.", ty: Self::entry_ty, ..crate::model::brief::edit::ANY };

    /// The name of the value that a path leads to.
    pub(crate) fn name_in(path: &str) -> Option<&str> {
        path.strip_prefix("values.")
    }

    pub(crate) fn is_path(path: &str) -> bool {
        Self::name_in(path).is_some()
    }

    /// The type of the table.
    pub fn ty() -> Ty {
        Ty::Shares(Box::new(Self::entry_ty()))
    }

    fn entry_ty() -> Ty {
        Ty::Form { name: Self::ENTRY, example: "1.5 s" }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// By its name in lower case.
    pub(crate) fn get(&self, key: &str) -> Option<&NamedValue> {
        self.0.get(key).map(|value| &**value)
    }

    /// Each with its name in lower case.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &NamedValue)> {
        self.0.iter().map(|(key, value)| (&**key, &**value))
    }

    pub(super) fn insert(&mut self, value: NamedValue) {
        self.0.insert(value.name.to_lowercase().into(), Arc::new(value));
    }
}

impl Slot for Values {
    fn is_set(&self) -> bool {
        !self.is_empty()
    }

    fn clear(&mut self) {
        self.0.clear();
    }

    fn read_into(&mut self, node: &Node<'_>, _: &Field, reader: &mut Reader) {
        reader.needs(FORMAT);
        let Some(table) = node.get_ref().as_table() else {
            return reader.wrong(node.span(), describe(node), Self::ty().words(), None);
        };
        if table.len() > MOST_VALUES {
            return reader.wrong(
                node.span(),
                format!("{} values", table.len()),
                format!("at most {MOST_VALUES}"),
                None,
            );
        }
        self.0.clear();
        for (key, item) in table {
            let name: &str = key.get_ref();
            let keep = reader.enter(name);
            if let Err(mistake) = check_name(name) {
                reader.wrong(key.span(), mistake.found, mistake.expected, None);
            } else if let Some(other) = self.get(&name.to_lowercase()) {
                let help = "formulas do not tell letter cases apart".to_owned();
                reader.wrong(key.span(), format!("a second `{}`", other.name), "each name once", Some(help));
            } else {
                match NamedValue::new(name, plain(item.get_ref())) {
                    Ok(value) => self.insert(value),
                    Err(mistake) => {
                        reader.wrong_within(item, mistake);
                        // Its name stays known, so that a `set` of it is no second mistake.
                        self.insert(NamedValue { name: name.to_owned(), written: UNKNOWN.into(), formula: None });
                    }
                }
            }
            reader.leave(keep);
        }
    }

    fn value(&self) -> Option<Value> {
        if self.is_empty() {
            return None;
        }
        Some(Value::Table(self.0.values().map(|value| (value.name.clone(), value.written.clone())).collect()))
    }
}

/// The test of a check.
#[derive(Debug, Clone, PartialEq)]
pub struct CheckTest(pub(crate) Arc<Test>);

impl CheckTest {
    pub(in crate::model::brief) const NAME: &'static str = "a test";

    pub fn text(&self) -> &str {
        self.0.text()
    }
}

impl FieldValue for CheckTest {
    fn ty() -> Ty {
        Ty::Form { name: Self::NAME, example: "web.rate x 200 ms <= api.instances x 50 threads" }
    }

    fn read(node: &Node<'_>, _: &Field, reader: &mut Reader) -> Option<Self> {
        let Some(text) = node.get_ref().as_str() else {
            reader.wrong(node.span(), describe(node), Self::ty().words(), None);
            return None;
        };
        match Test::parse(text) {
            Ok(test) => Some(Self(Arc::new(test))),
            Err(mistake) => {
                reader.wrong_within(node, mistake);
                None
            }
        }
    }

    fn value(&self) -> Value {
        self.text().into()
    }
}
