//! The values of Terraform and CloudFormation, which may be known only in part.
//!
//! A reference to a resource is a mark within a text, so that it survives every function that builds texts.

use std::borrow::Cow;
use std::rc::Rc;

use crate::collect::CollectVec;
use crate::sources::import::doc::{DEPTH, Doc, Node, UNKNOWN};
use crate::sources::import::formats::lookup::{Lookup, Open};
use crate::sources::import::source::Place;
use crate::sources::import::units::{self, same_letters};

/// The characters around the number of a resource; both are for private use in Unicode.
const MARKS: [char; 2] = ['\u{e000}', '\u{e001}'];

/// The limit on the bytes and elements of a value, because a few lines can double it many times.
const HEAVIEST: usize = 1 << 20;

#[derive(Debug, Clone)]
pub(crate) struct Val {
    pub data: Data,
    /// The line of the literal, which may be far from its use.
    pub place: Place,
    weight: usize,
    depth: usize,
}

#[derive(Debug, Clone)]
pub(crate) enum Data {
    Null,
    Bool(bool),
    Number(f64),
    Text(Rc<str>),
    List(Rc<[Val]>),
    Map(Rc<[(String, Val)]>),
    /// A whole resource, by its number.
    Resource(usize),
    /// The outputs of a module, by its number.
    Module(usize),
    Unknown(Rc<Unknown>),
}

#[derive(Debug)]
pub(crate) struct Unknown {
    why: Cow<'static, str>,
    /// The resources that the value may refer to.
    mentions: Vec<usize>,
    /// Whether the expression certainly fails, so that `try` takes the next one.
    pub fails: bool,
}

impl Val {
    pub(crate) fn new(data: Data, place: Place) -> Self {
        let sum = |all: &mut dyn Iterator<Item = &Self>| {
            all.fold((1, 0), |(weight, depth), one| (weight + one.weight, depth.max(one.depth + 1)))
        };
        let (weight, depth) = match &data {
            Data::Text(text) => (1 + text.len(), 0),
            Data::List(items) => sum(&mut items.iter()),
            Data::Map(pairs) => sum(&mut pairs.iter().map(|(_, value)| value)),
            _ => (1, 0),
        };
        if weight > HEAVIEST || depth > DEPTH {
            return Self::unknown("the value is too large", place);
        }
        Self { data, place, weight, depth }
    }

    pub(crate) fn text(text: impl Into<Rc<str>>, place: Place) -> Self {
        Self::new(Data::Text(text.into()), place)
    }

    pub(crate) fn list(items: impl IntoIterator<Item = Self>, place: Place) -> Self {
        Self::new(Data::List(items.into_iter().collect()), place)
    }

    /// Of equal keys, the last counts.
    pub(crate) fn map(pairs: impl IntoIterator<Item = (impl Into<String>, Self)>, place: Place) -> Self {
        let pairs: indexmap::IndexMap<String, Self> = pairs.into_iter().map(|(k, v)| (k.into(), v)).collect();
        Self::new(Data::Map(pairs.into_iter().collect()), place)
    }

    /// Any attribute of a resource that only the provider knows, such as its ARN.
    pub(crate) fn reference(resource: usize, place: Place) -> Self {
        Self::text(mark(resource), place)
    }

    pub(crate) fn unknown(why: impl Into<Cow<'static, str>>, place: Place) -> Self {
        Self::new(Data::Unknown(Rc::new(Unknown { why: why.into(), mentions: Vec::new(), fails: false })), place)
    }

    pub(crate) fn failure(place: Place) -> Self {
        let why = "the expression has no value".into();
        Self::new(Data::Unknown(Rc::new(Unknown { why, mentions: Vec::new(), fails: true })), place)
    }

    /// The unknown result of an operation. It keeps the references of its inputs, and the first cause among them.
    pub(crate) fn derived(inputs: &[Self], place: Place) -> Self {
        let mut mentions: Vec<usize> = inputs.iter().flat_map(Self::mentions).collect_vec();
        mentions.sort_unstable();
        mentions.dedup();
        let cause = inputs.iter().find_map(|input| match &input.data {
            Data::Unknown(unknown) => Some((unknown.why.clone(), unknown.fails, input.place.clone())),
            _ => None,
        });
        let (why, fails, place) = cause.unwrap_or(("the expression is not evaluated".into(), false, place));
        Self::new(Data::Unknown(Rc::new(Unknown { why, mentions, fails })), place)
    }

    /// A part of a YAML or JSON document, without any evaluation.
    pub(crate) fn from_node(node: Node<'_>) -> Self {
        if node.is_map() {
            Self::map(node.entries().into_iter().map(|(key, value)| (key, Self::from_node(value))), node.place())
        } else if node.is_list() {
            Self::list(node.items().map(Self::from_node), node.place())
        } else {
            Self::new(node.text().map_or(Data::Null, |text| Data::Text(text.into())), node.place())
        }
    }

    /// The document that a text holds; any other value is one already.
    pub(crate) fn decoded(&self) -> Self {
        let Data::Text(text) = &self.data else { return self.clone() };
        match Doc::parse(&self.place.file, self.place.line, text) {
            Ok(doc) => Self::from_node(doc.root()),
            Err(_) => Self::derived(std::slice::from_ref(self), self.place.clone()),
        }
    }

    /// A measure of the memory and time that the value takes.
    pub(crate) fn weight(&self) -> usize {
        self.weight
    }

    /// The same value at another line.
    #[must_use]
    pub(crate) fn at(self, place: Place) -> Self {
        Self { place, ..self }
    }

    /// The elements of a list as one text.
    pub(crate) fn joined(&self, separator: &str, place: Place) -> Self {
        if !self.is_known() || self.items().len().saturating_mul(separator.len()) > HEAVIEST {
            return Self::derived(std::slice::from_ref(self), place);
        }
        Self::text(self.items().iter().map(Self::written).collect_vec().join(separator), place)
    }

    pub(crate) fn is_null(&self) -> bool {
        matches!(self.data, Data::Null)
    }

    /// Whether it is null or an empty text.
    pub(crate) fn is_empty(&self) -> bool {
        self.is_null() || matches!(&self.data, Data::Text(text) if text.is_empty())
    }

    pub(crate) fn fails(&self) -> bool {
        matches!(&self.data, Data::Unknown(unknown) if unknown.fails)
    }

    /// Whether the value itself is known; its elements may not be.
    pub(crate) fn is_known(&self) -> bool {
        match &self.data {
            Data::Text(text) => !text.contains([UNKNOWN, MARKS[0]]),
            Data::Unknown(_) | Data::Resource(_) | Data::Module(_) => false,
            _ => true,
        }
    }

    /// The value within a text. Lists and maps appear as JSON.
    pub(crate) fn written(&self) -> String {
        let quoted = |value: &Self| match value.data {
            Data::Text(_) | Data::Unknown(_) => serde_json::Value::from(value.written()).to_string(),
            _ => value.written(),
        };
        match &self.data {
            Data::Null => "null".to_owned(),
            Data::Bool(flag) => flag.to_string(),
            Data::Number(number) => number.to_string(),
            Data::Text(text) => text.to_string(),
            Data::List(items) => format!("[{}]", items.iter().map(quoted).collect_vec().join(",")),
            Data::Map(pairs) => {
                let pair =
                    |(key, value): &(String, Self)| format!("{}:{}", serde_json::Value::from(&**key), quoted(value));
                format!("{{{}}}", pairs.iter().map(pair).collect_vec().join(","))
            }
            Data::Resource(resource) => mark(*resource),
            Data::Module(_) => UNKNOWN.to_string(),
            Data::Unknown(unknown) => unknown.mentions.iter().copied().map(mark).chain([UNKNOWN.to_string()]).collect(),
        }
    }

    /// A known text, number or truth value as a text.
    pub(crate) fn scalar(&self) -> Option<String> {
        let single = matches!(self.data, Data::Bool(_) | Data::Number(_) | Data::Text(_));
        (single && self.is_known()).then(|| self.written())
    }

    pub(crate) fn as_number(&self) -> Option<f64> {
        units::number(&self.scalar()?)
    }

    pub(crate) fn as_bool(&self) -> Option<bool> {
        units::flag(&self.scalar()?)
    }

    /// The elements of a list; any other value but null counts as a list of one.
    pub(crate) fn items(&self) -> &[Self] {
        match &self.data {
            Data::List(items) => items,
            Data::Null => &[],
            _ => std::slice::from_ref(self),
        }
    }

    pub(crate) fn entries(&self) -> &[(String, Self)] {
        if let Data::Map(pairs) = &self.data { pairs } else { &[] }
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Self> {
        self.entries().iter().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    /// Visits the value and all values within it.
    pub(crate) fn walk<'v>(&'v self, visit: &mut impl FnMut(&'v Self)) {
        visit(self);
        match &self.data {
            Data::List(items) => items.iter().for_each(|item| item.walk(visit)),
            Data::Map(pairs) => pairs.iter().for_each(|(_, value)| value.walk(visit)),
            _ => {}
        }
    }

    /// The resources that the value refers to.
    pub(crate) fn mentions(&self) -> Vec<usize> {
        let mut out = Vec::new();
        self.walk(&mut |value| match &value.data {
            Data::Text(text) => out.extend(pieces(text).filter_map(|(resource, _)| resource)),
            Data::Resource(resource) => out.push(*resource),
            Data::Unknown(unknown) => out.extend(&unknown.mentions),
            _ => {}
        });
        out
    }

    /// Why the value is not one that a setting can have.
    pub(crate) fn open(&self) -> Open {
        let why = match &self.data {
            Data::Unknown(unknown) => unknown.why.clone(),
            _ if !self.is_known() => "the value is known only after a deployment".into(),
            _ => "the value has an unknown form".into(),
        };
        Open::new(self.place.clone(), why)
    }

    /// The setting at one of several paths, such as `timeout_milliseconds|TimeoutInMillis`. Case and `_` do not matter,
    /// so most names of Terraform match those of CloudFormation. Of a list of blocks, the first counts.
    pub(crate) fn find(&self, paths: &str) -> Lookup<&Self> {
        paths.split('|').fold(Lookup::Absent, |found, path| found.or(|| self.below(path)))
    }

    fn below(&self, path: &str) -> Lookup<&Self> {
        let mut at = self;
        for key in path.split('.') {
            let Some(block) = at.items().first() else { return Lookup::Absent };
            if !matches!(block.data, Data::Map(_)) {
                return Lookup::Open(block.open());
            }
            match block.entries().iter().find(|(name, _)| same_letters(name, key)) {
                // A state holds an empty text for a setting that is not set.
                Some((_, value)) if !value.is_empty() => at = value,
                _ => return block.get(&UNKNOWN.to_string()).map_or(Lookup::Absent, |more| Lookup::Open(more.open())),
            }
        }
        Lookup::Stated(at, at.place.clone())
    }

    /// All values at the paths. An unknown value on the way is among them, with its references.
    pub(crate) fn all(&self, paths: &str) -> Vec<&Self> {
        let mut out = Vec::new();
        for path in paths.split('|') {
            let mut at = vec![self];
            for key in path.split('.') {
                let blocks: Vec<&Self> = at.iter().flat_map(|value| value.items()).collect_vec();
                out.extend(blocks.iter().filter(|block| !block.is_known()));
                let pairs = blocks.iter().flat_map(|block| block.entries());
                at = pairs.filter(|(name, _)| same_letters(name, key)).map(|(_, value)| value).collect_vec();
            }
            out.extend(at.into_iter().flat_map(Self::items));
        }
        out
    }

    fn read<T>(&self, paths: &str, parse: impl Fn(&str) -> Option<T>) -> Lookup<T> {
        self.find(paths).and_then(|value, place| match value.scalar().as_deref().and_then(parse) {
            Some(parsed) => Lookup::Stated(parsed, place),
            None => Lookup::Open(value.open()),
        })
    }

    pub(crate) fn count(&self, paths: &str) -> Lookup<u64> {
        self.read(paths, units::count)
    }

    pub(crate) fn decimal(&self, paths: &str) -> Lookup<f64> {
        self.read(paths, units::number)
    }

    /// A number of seconds, in milliseconds.
    pub(crate) fn seconds(&self, paths: &str) -> Lookup<f64> {
        self.decimal(paths).map(|seconds| seconds * 1000.0)
    }

    pub(crate) fn boolean(&self, paths: &str) -> Lookup<bool> {
        self.read(paths, units::flag)
    }

    /// A word in small letters.
    pub(crate) fn word(&self, paths: &str) -> Lookup<String> {
        self.read(paths, |text| Some(text.to_ascii_lowercase()))
    }

    pub(crate) fn is(&self, paths: &str, word: &str) -> bool {
        self.word(paths).stated().is_some_and(|found| found == word)
    }
}

fn mark(resource: usize) -> String {
    format!("{}{resource}{}", MARKS[0], MARKS[1])
}

/// The references in a text, each with the text that follows it. The text before the first one comes first.
pub(crate) fn pieces(text: &str) -> impl Iterator<Item = (Option<usize>, &str)> {
    text.split(MARKS[0]).map(|part| part.split_once(MARKS[1]).map_or((None, part), |(n, rest)| (n.parse().ok(), rest)))
}
