//! A document as a list of its values, each with its path and line.

use std::sync::Arc;

use crate::sources::import::doc::{Doc, Node, documents};
use crate::sources::import::source::Place;

/// The step of a path for an element of a list that has no name.
pub(super) const ANY: &str = "*";

/// A value. An element of a list is named in the path by its `name`, after a `=`.
#[derive(Debug, Clone)]
pub(super) struct Leaf {
    pub path: Vec<String>,
    pub value: String,
    pub place: Place,
}

/// The values of one resource; kind and name are empty where the document has none.
#[derive(Debug, Default)]
pub(super) struct Resource {
    pub kind: String,
    pub name: String,
    pub leaves: Vec<Leaf>,
}

impl Resource {
    pub(super) fn from_node(node: Node<'_>) -> Self {
        let text = |path: &str| node.text_at(path).unwrap_or_default().to_owned();
        let mut out = Self { kind: text("kind"), name: text("metadata.name"), leaves: Vec::new() };
        out.add(node, &mut Vec::new());
        out
    }

    pub(super) fn add(&mut self, node: Node<'_>, path: &mut Vec<String>) {
        if let Some(value) = node.text() {
            return self.leaves.push(Leaf { path: path.clone(), value: value.to_owned(), place: node.place() });
        }
        let step = |item: Node<'_>| item.text_at("name").map_or_else(|| ANY.to_owned(), |name| format!("={name}"));
        let entries = node.entries().into_iter().map(|(key, value)| (key.to_owned(), value));
        for (step, inner) in entries.chain(node.items().map(|item| (step(item), item))) {
            path.push(step);
            self.add(inner, path);
            path.pop();
        }
    }
}

/// Calls `each` for the documents of a text that starts in line `first` of a file.
pub(super) fn parse(file: &Arc<str>, first: u32, text: &str, mut each: impl FnMut(Node<'_>)) {
    for (line, text) in documents(text) {
        if let Ok(doc) = Doc::parse(file, first + line - 1, text) {
            each(doc.root());
        }
    }
}

/// Whether two paths are equal; an element without a name equals any element.
pub(super) fn same_path(a: &[String], b: &[String]) -> bool {
    let element = |step: &str| step == ANY || step.starts_with('=');
    a.len() == b.len() && a.iter().zip(b).rev().all(|(a, b)| a == b || a == ANY && element(b) || b == ANY && element(a))
}
