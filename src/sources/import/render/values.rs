//! The values that a chart is rendered with: files, and those that a release states itself.

use std::sync::Arc;

use serde_json::Value;

use super::leaves::{Leaf, Resource};
use crate::collect::CollectVec;
use crate::sources::import::doc::Node;

/// Stands for a value that only a program or a pipeline knows. It is no number, so its setting stays open.
pub(crate) const UNKNOWN_VALUE: &str = "unknown-value";

#[derive(Debug, Clone)]
pub(crate) enum Values {
    File(Arc<str>),
    Inline(Inline),
}

#[derive(Debug, Clone)]
pub(crate) struct Inline {
    pub json: Value,
    pub(super) leaves: Vec<Leaf>,
}

fn json(node: Node<'_>) -> Value {
    let text = node.text().unwrap_or_default();
    match serde_json::from_str(text) {
        _ if node.is_map() => node.entries().into_iter().map(|(key, value)| (key, json(value))).collect(),
        _ if node.is_list() => node.items().map(json).collect(),
        _ if node.is_null() => Value::Null,
        Ok(typed @ (Value::Number(_) | Value::Bool(_))) if node.is_unquoted() => typed,
        _ => text.into(),
    }
}

/// A value below a path of keys.
pub(crate) fn nested(path: &[&str], value: Value) -> Value {
    path.iter().rev().fold(value, |inner, key| Value::Object([((*key).to_owned(), inner)].into_iter().collect()))
}

impl Values {
    pub(super) fn of(node: Node<'_>) -> Self {
        Self::Inline(Inline { json: json(node), leaves: Resource::from_node(node).leaves })
    }

    /// One value as `--set` takes it, unless it addresses an element of a list.
    pub(super) fn set(name: Node<'_>, value: Node<'_>) -> Option<Self> {
        let path: Vec<&str> = name.text().filter(|name| !name.contains(['[', '\\']))?.split('.').collect_vec();
        let text = value.text()?;
        let typed = serde_json::from_str(text).ok().filter(|typed: &Value| typed.is_i64() || typed.is_boolean());
        let keys = path.iter().map(|key| (*key).to_owned()).collect_vec();
        let leaves = vec![Leaf { path: keys, value: text.to_owned(), place: value.place() }];
        Some(Self::Inline(Inline { json: nested(&path, typed.unwrap_or_else(|| text.into())), leaves }))
    }

    pub(crate) fn file(&self) -> Option<&Arc<str>> {
        if let Self::File(file) = self { Some(file) } else { None }
    }
}

/// A template with the actions that `known` resolves. No other action is run: one that is alone in its line is left
/// out, and another becomes an unknown value. The lines keep their numbers.
pub(super) fn filled(template: &str, known: &dyn Fn(&str) -> Option<String>) -> String {
    let (mut out, mut rest) = (String::new(), template);
    while let Some((before, (action, after))) =
        rest.split_once("{{").and_then(|(before, inside)| Some((before, inside.split_once("}}")?)))
    {
        out += before;
        let line = out.rsplit('\n').next().unwrap_or_default();
        let is_alone = line.trim().is_empty() && after.split('\n').next().unwrap_or_default().trim().is_empty();
        let value = known(action.trim_matches([' ', '-']).trim_start_matches('.')).filter(|text| !text.contains('\n'));
        out += value.as_deref().unwrap_or(if is_alone { "" } else { UNKNOWN_VALUE });
        out.extend(action.matches('\n'));
        rest = after;
    }
    out + rest
}
