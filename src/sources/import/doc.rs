//! Configuration text as a tree whose nodes know their line. The only file that knows the YAML parser; JSON is YAML
//! too.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, Hash, Hasher};
use std::sync::{Arc, Mutex, PoisonError};

use granit_parser::{Event, Parser, ScalarStyle, options};

use super::expand::filled;
use super::source::Place;
pub use super::split::documents;
use super::units;
use crate::collect::{CollectVec, Opaque};

/// How deep lists and maps may be nested.
pub const DEPTH: usize = 64;

/// Why a document with deeper lists and maps is not read.
pub const TOO_DEEP: &str = "nested deeper than 64 levels";

/// The limit on values after alias expansion, because nested aliases can turn a few lines into billions.
const EXPANDED: u64 = 1_000_000;

/// Why a document with more values is not read.
pub const TOO_MANY_ALIASES: &str = "its aliases stand for more than 1,000,000 values";

pub use crate::sources::secrets::UNKNOWN;

/// Merge keys that are followed at most, which bounds the depth of the search.
const MERGES: usize = 1_000;

#[derive(Debug)]
pub struct Doc<'t> {
    file: Arc<str>,
    nodes: Vec<(u32, Kind<'t>)>,
    /// Values that a format requested and that could not be taken literally.
    doubts: Mutex<Vec<(Place, Doubt)>>,
    /// The lines of template expressions that stand alone and may add keys.
    templates: Vec<u32>,
    /// The nodes with a local tag such as `!Ref`, in ascending order.
    tags: Vec<(u32, String)>,
}

/// Why a value cannot be taken literally.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Doubt {
    /// A number or a duration is expected, but the text is neither.
    NoNumber,
    /// It is the default of a variable, which a deployment may set.
    Default,
    /// It is an alias whose anchor the document lacks.
    NoAnchor,
}

#[derive(Debug)]
enum Kind<'t> {
    /// A text, and whether it is written without quotes.
    Text(Cow<'t, str>, bool),
    List(Vec<u32>),
    Map(Vec<(u32, u32)>),
}

/// A list or map whose end has not been read.
struct Open {
    node: u32,
    anchor: usize,
    inside: Vec<u32>,
    /// The number of values so far, with aliases expanded.
    values: u64,
}

/// Why a document could not be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unreadable {
    pub line: u32,
    pub column: u32,
    pub reason: String,
}

impl<'t> Doc<'t> {
    /// Reads one document of YAML or JSON; `first` is its first line in the file.
    pub fn parse(file: &Arc<str>, first: u32, text: &'t str) -> Result<Self, Unreadable> {
        let mut doc = match without_templates(text) {
            None => Self::tree(file, first, text)?,
            Some((blanked, lines)) => {
                let templates = lines.into_iter().map(|line| first + line).collect_vec();
                match Doc::tree(file, first, &blanked) {
                    Ok(doc) => Doc { templates, ..doc.into_owned() },
                    // The marks of a template are plain text within a string, where blank lines can break the syntax.
                    Err(why) => Self::tree(file, first, text).map_err(|_| why)?,
                }
            }
        };
        doc.name_items();
        Ok(doc)
    }

    /// The API server states the kind of the items of a `DeploymentList` only once, so it is copied to each.
    fn name_items(&mut self) {
        let root = self.root();
        let kind = root.text_at("kind").and_then(|kind| kind.strip_suffix("List")).filter(|kind| !kind.is_empty());
        let (Some(kind), Some(version), Some(items)) = (kind, root.text_at("apiVersion"), root.get("items")) else {
            return;
        };
        let items: Vec<u32> = items.items().filter(|item| item.get("kind").is_none()).map(|item| item.at).collect_vec();
        let texts = ["kind", kind, "apiVersion", version].map(ToOwned::to_owned);
        let [a, b, c, d] = texts.map(|text| self.add(self.nodes[0].0, Kind::Text(text.into(), false)));
        for item in items {
            if let Kind::Map(pairs) = &mut self.nodes[item as usize].1 {
                pairs.extend([(a, b), (c, d)]);
            }
        }
    }

    /// Takes the doubts recorded since the last call.
    pub(super) fn doubts(&self) -> Vec<(Place, Doubt)> {
        std::mem::take(&mut self.doubts.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn doubt(&self, place: Place, doubt: Doubt) {
        self.doubts.lock().unwrap_or_else(PoisonError::into_inner).push((place, doubt));
    }

    /// Names and values of a flat format, such as `.env`, as one map.
    pub fn flat(file: &Arc<str>, entries: impl Iterator<Item = (u32, Cow<'t, str>, Cow<'t, str>)>) -> Self {
        let mut doc = Self::empty(file);
        doc.add(1, Kind::Map(Vec::new()));
        let mut pairs = Vec::new();
        for (line, name, value) in entries {
            let key = doc.add(line, Kind::Text(name, true));
            pairs.push((key, doc.add(line, Kind::Text(value, true))));
        }
        doc.nodes[0].1 = Kind::Map(pairs);
        doc
    }

    fn empty(file: &Arc<str>) -> Self {
        Doc { file: file.clone(), nodes: Vec::new(), doubts: Mutex::default(), templates: Vec::new(), tags: Vec::new() }
    }

    fn add(&mut self, line: u32, kind: Kind<'t>) -> u32 {
        self.nodes.push((line, kind));
        u32::try_from(self.nodes.len() - 1).unwrap_or(u32::MAX)
    }

    fn into_owned(self) -> Doc<'static> {
        let owned = |kind| match kind {
            Kind::Text(text, plain) => Kind::Text(Cow::Owned(text.into_owned()), plain),
            Kind::List(items) => Kind::List(items),
            Kind::Map(pairs) => Kind::Map(pairs),
        };
        let nodes = self.nodes.into_iter().map(|(line, kind)| (line, owned(kind))).collect_vec();
        Doc { file: self.file, nodes, doubts: self.doubts, templates: self.templates, tags: self.tags }
    }

    fn tree(file: &Arc<str>, first: u32, text: &'t str) -> Result<Self, Unreadable> {
        let limits = options! { flow_nesting_limit: DEPTH, block_nesting_limit: DEPTH, emit_unresolved_aliases: true };
        let mut doc = Self::empty(file);
        // The node and expanded size of each anchor. An anchor is added at its end, so that no node can contain itself.
        let mut anchors: HashMap<usize, (u32, u64)> = HashMap::new();
        let mut open: Vec<Open> = Vec::new();
        for event in Parser::new_from_str_with_options(text, limits) {
            let (event, span) = event.map_err(|e| Unreadable {
                line: first + u32::try_from(e.marker().line()).unwrap_or(1).saturating_sub(1),
                column: u32::try_from(e.marker().col()).unwrap_or_default() + 1,
                reason: reason(e.info()),
            })?;
            let line = first + u32::try_from(span.start.line()).unwrap_or(1).saturating_sub(1);
            if let Event::Scalar { tag: Some(tag), .. }
            | Event::SequenceStart { tag: Some(tag), .. }
            | Event::MappingStart { tag: Some(tag), .. } = &event
                && tag.handle() == "!"
            {
                doc.tags.push((u32::try_from(doc.nodes.len()).unwrap_or(u32::MAX), tag.suffix().to_owned()));
            }
            let (node, anchor, values) = match event {
                Event::Scalar { value, style, anchor_id, .. } => {
                    (doc.add(line, Kind::Text(value, matches!(style, ScalarStyle::Plain { .. }))), anchor_id, 1)
                }
                Event::UnresolvedAlias { .. } => {
                    doc.doubt(Place { file: file.clone(), line }, Doubt::NoAnchor);
                    (doc.add(line, Kind::Text(Cow::Borrowed(""), true)), 0, 1)
                }
                Event::Alias { anchor_id, .. } => match anchors.get(&anchor_id) {
                    Some((node, values)) => (*node, 0, *values),
                    None => (doc.add(line, Kind::Text(Cow::Borrowed(""), true)), 0, 1),
                },
                Event::SequenceStart { anchor_id, .. } => {
                    let node = doc.add(line, Kind::List(Vec::new()));
                    open.push(Open { node, anchor: anchor_id, inside: Vec::new(), values: 1 });
                    continue;
                }
                Event::MappingStart { anchor_id, .. } => {
                    let node = doc.add(line, Kind::Map(Vec::new()));
                    open.push(Open { node, anchor: anchor_id, inside: Vec::new(), values: 1 });
                    continue;
                }
                Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                    let Some(Open { node, anchor, inside, values }) = open.pop() else { continue };
                    match &mut doc.nodes[node as usize].1 {
                        Kind::List(items) => *items = inside,
                        Kind::Map(pairs) => {
                            *pairs = inside.chunks_exact(2).map(|pair| (pair[0], pair[1])).collect_vec();
                        }
                        Kind::Text(..) => {}
                    }
                    (node, anchor, values)
                }
                // The text was split before, so a second document is text that would be lost.
                Event::DocumentStart { .. } if !doc.nodes.is_empty() => {
                    return Err(Unreadable { line, column: 1, reason: "text after the end of the document".into() });
                }
                _ => continue,
            };
            if anchor > 0 {
                anchors.insert(anchor, (node, values));
            }
            if let Some(around) = open.last_mut() {
                around.inside.push(node);
                around.values += values;
                if around.values.saturating_sub(doc.nodes.len() as u64) > EXPANDED {
                    let column = u32::try_from(span.start.col()).unwrap_or_default() + 1;
                    return Err(Unreadable { line, column, reason: TOO_MANY_ALIASES.to_owned() });
                }
            }
        }
        if doc.nodes.is_empty() {
            doc.add(first, Kind::Map(Vec::new()));
        }
        Ok(doc)
    }

    /// The top of the document.
    pub fn root(&self) -> Node<'_> {
        Node { doc: self, at: 0, label: None, any_case: false }
    }
}

/// The message of the parser without the character that it quotes, which may be the first of a password.
fn reason(message: String) -> String {
    if message.contains("recursion limit") {
        TOO_DEEP.to_owned()
    } else if message.starts_with("unexpected character") {
        "a value that starts with this character needs quotes".to_owned()
    } else {
        message
    }
}

/// The text with each template expression replaced by [`UNKNOWN`]; nothing where there is none. Lines keep their
/// numbers, and those that may add keys are listed from 0.
fn without_templates(text: &str) -> Option<(String, Vec<u32>)> {
    // Terraform controls its templates with `%{ if … }`, Jinja with `{% if … %}`.
    let controls = |line: &str| line.trim_start().starts_with("%{") || line.trim_start().starts_with("{%");
    if !text.contains("{{") && !text.contains("%{") && !text.contains("{%") {
        return None;
    }
    let (mut out, mut adding) = (String::with_capacity(text.len()), Vec::new());
    for (number, line) in (0..).zip(text.split_inclusive('\n')) {
        if controls(line) {
            out.push('\n');
            continue;
        }
        let (mut rest, mut kept) = (line, String::new());
        while let Some((before, inside)) = rest.split_once("{{") {
            let Some((_, after)) = inside.split_once("}}") else { break };
            kept.push_str(before);
            kept.push(UNKNOWN);
            rest = after;
        }
        kept.push_str(rest);
        // A line of expressions alone controls the template and holds no value.
        if kept.contains(UNKNOWN) && kept.chars().all(|c| c == UNKNOWN || c.is_whitespace()) {
            "\n".clone_into(&mut kept);
            let first = line.trim_start_matches(|c: char| !c.is_alphanumeric() && !matches!(c, '.' | '/' | '#'));
            if !["if", "else", "end", "with", "range", "/", "#"].iter().any(|word| first.starts_with(word)) {
                adding.push(number);
            }
        }
        out.push_str(&kept);
    }
    Some((out, adding))
}

/// A place in a document.
#[derive(Debug, Clone, Copy)]
pub struct Node<'d> {
    doc: &'d Doc<'d>,
    at: u32,
    label: Option<&'d Arc<str>>,
    any_case: bool,
}

impl<'d> Node<'d> {
    fn kind(self) -> &'d Kind<'d> {
        &self.doc.nodes[self.at as usize].1
    }

    fn with(self, at: u32) -> Self {
        Self { at, ..self }
    }

    /// The same node with a label in place of its file and line, for text that is not in a file.
    #[must_use]
    pub fn labelled(self, label: &'d Arc<str>) -> Self {
        Self { label: Some(label), ..self }
    }

    /// The same node, whose keys match in any case and with or without `_`, as in Protobuf's JSON.
    #[must_use]
    pub(crate) fn any_case(self) -> Self {
        Self { any_case: true, ..self }
    }

    pub(crate) fn same_key(self, a: &str, b: &str) -> bool {
        a == b || self.any_case && units::same_letters(a, b)
    }

    /// The local tag of the value without its `!`.
    pub(crate) fn tag(self) -> Option<&'d str> {
        let at = self.doc.tags.binary_search_by_key(&self.at, |(node, _)| *node).ok()?;
        Some(&self.doc.tags[at].1)
    }

    pub(crate) fn is_null(self) -> bool {
        matches!(self.kind(), Kind::Text(..)) && self.text().is_none()
    }

    /// Whether it is a text without quotes, which may be a number or a flag.
    pub(crate) fn is_unquoted(self) -> bool {
        matches!(self.kind(), Kind::Text(_, true))
    }

    pub(crate) fn is_list(self) -> bool {
        matches!(self.kind(), Kind::List(_))
    }

    /// A template expression within this block that may add keys to it.
    pub(crate) fn template_line(self) -> Option<Place> {
        self.doc.templates.first()?;
        let mut last = self;
        while let Some(at) = match last.kind() {
            Kind::Map(pairs) => pairs.last().map(|(key, value)| *key.max(value)),
            Kind::List(items) => items.iter().max().copied(),
            Kind::Text(..) => None,
        }
        .filter(|at| *at > last.at)
        {
            last = last.with(at);
        }
        let line_of = |at: u32| self.doc.nodes.get(at as usize).map(|(line, _)| *line);
        let lines = line_of(self.at.saturating_sub(1))?..line_of(last.at + 1).unwrap_or(u32::MAX);
        let line = *self.doc.templates.iter().find(|line| lines.contains(line))?;
        Some(Place { line, ..self.place() })
    }

    /// The name of the file.
    pub fn file(self) -> &'d str {
        &self.doc.file
    }

    /// The file and the line. An aliased value has the place of its anchor.
    pub fn place(self) -> Place {
        match self.label {
            Some(label) => Place { file: label.clone(), line: 0 },
            None => Place { file: self.doc.file.clone(), line: self.doc.nodes[self.at as usize].0 },
        }
    }

    /// The line of the key of this value; a block starts on the line after it.
    pub(crate) fn key_place(self) -> Place {
        self.with(self.at.saturating_sub(1)).place()
    }

    /// The text of a value; none for a list, a map or `null`.
    pub fn text(self) -> Option<&'d str> {
        match self.kind() {
            Kind::Text(text, plain) if !(*plain && matches!(text.as_ref(), "" | "~" | "null" | "Null" | "NULL")) => {
                Some(text)
            }
            _ => None,
        }
    }

    /// A whole number, with or without quotes.
    pub fn whole(self) -> Option<u64> {
        self.parsed(units::count)
    }

    /// A number, with or without quotes.
    pub fn number(self) -> Option<f64> {
        self.parsed(units::number)
    }

    /// A number or a time, with the defaults of its variables. A text that `parse` rejects is reported, without the
    /// text.
    pub(super) fn parsed<T>(self, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        self.text()?;
        self.with_defaults(parse).or_else(|| {
            self.doc.doubt(self.place(), Doubt::NoNumber);
            None
        })
    }

    /// The same without the report, for callers that keep the field open.
    pub(super) fn with_defaults<T>(self, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        let text = self.text()?;
        parse(text)
            .or_else(|| parse(&filled(text, &|_| None)).inspect(|_| self.doc.doubt(self.place(), Doubt::Default)))
    }

    /// `true` or `false`, in the spellings of YAML 1.1 as well.
    pub fn flag(self) -> Option<bool> {
        units::flag(self.text()?)
    }

    /// The elements of a list.
    pub fn items(self) -> impl Iterator<Item = Node<'d>> {
        let items: &'d [u32] = if let Kind::List(items) = self.kind() { items } else { &[] };
        Opaque(items.iter().map(move |at| self.with(*at)))
    }

    /// The elements of a list; a single value counts as a list of one.
    pub fn one_or_more(self) -> impl Iterator<Item = Node<'d>> {
        Opaque(self.items().chain(self.text().map(|_| self)))
    }

    pub fn is_map(self) -> bool {
        matches!(self.kind(), Kind::Map(_))
    }

    /// The value under a key of this map, or of those that it merges with `<<`.
    pub fn get(self, key: &str) -> Option<Node<'d>> {
        let mut left = MERGES;
        self.search(key, &mut left)
    }

    fn search(self, key: &str, left: &mut usize) -> Option<Node<'d>> {
        let Kind::Map(pairs) = self.kind() else { return None };
        // The last of several equal keys counts, as in most parsers.
        let found = pairs.iter().rev().find(|(k, _)| self.same_key(self.with(*k).key(), key));
        if let Some((_, value)) = found {
            return Some(self.with(*value));
        }
        for merged in self.merged(pairs) {
            *left = left.checked_sub(1)?;
            if let Some(found) = merged.search(key, left) {
                return Some(found);
            }
        }
        None
    }

    fn merged(self, pairs: &'d [(u32, u32)]) -> impl Iterator<Item = Node<'d>> {
        let merges = pairs.iter().filter(move |(k, _)| self.with(*k).key() == "<<").map(move |(_, v)| self.with(*v));
        merges.flat_map(|v| v.items().chain(v.is_map().then_some(v)))
    }

    /// A hash of the content that is independent of its position and stable across runs.
    pub fn hash(self) -> u64 {
        let mut hasher = foldhash::fast::FixedState::default().build_hasher();
        // Limit the visits, because nested aliases multiply.
        let (mut open, mut left) = (vec![self], self.doc.nodes.len());
        while let Some(node) = open.pop().filter(|_| left > 0) {
            left -= 1;
            match node.kind() {
                Kind::Text(text, _) => text.hash(&mut hasher),
                Kind::List(items) => {
                    items.len().hash(&mut hasher);
                    open.extend(items.iter().map(|at| node.with(*at)));
                }
                Kind::Map(pairs) => {
                    pairs.len().hash(&mut hasher);
                    open.extend(pairs.iter().flat_map(|(k, v)| [node.with(*k), node.with(*v)]));
                }
            }
        }
        hasher.finish()
    }

    fn key(self) -> &'d str {
        if let Kind::Text(text, _) = self.kind() { text } else { "" }
    }

    /// The value at a path of keys: `spec.template.spec`. A key may itself contain dots, as in Spring's `server.port:
    /// 80`.
    pub fn at(self, path: &str) -> Option<Node<'d>> {
        if let Some(found) = self.get(path) {
            return Some(found);
        }
        path.match_indices('.').find_map(|(i, _)| self.get(&path[..i])?.at(&path[i + 1..]))
    }

    /// The text at a path of keys.
    pub fn text_at(self, path: &str) -> Option<&'d str> {
        self.at(path)?.text()
    }

    /// The keys and values of a map, those that it merges included.
    pub fn entries(self) -> Vec<(&'d str, Node<'d>)> {
        let (mut out, mut left) = (Vec::new(), MERGES);
        self.collect(&mut out, &mut left);
        if left < MERGES {
            let mut seen = HashSet::new();
            out.retain(|(key, _)| seen.insert(*key));
        }
        out
    }

    fn collect(self, out: &mut Vec<(&'d str, Node<'d>)>, left: &mut usize) {
        let Kind::Map(pairs) = self.kind() else { return };
        out.extend(pairs.iter().map(|(k, v)| (self.with(*k).key(), self.with(*v))).filter(|(key, _)| *key != "<<"));
        for merged in self.merged(pairs) {
            let Some(rest) = left.checked_sub(1) else { return };
            *left = rest;
            merged.collect(out, left);
        }
    }
}
