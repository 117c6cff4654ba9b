//! The resources in a document that only collects them: a `List`, a bare array, a template of OpenShift.

use super::doc::Node;
use super::formats::kind_of;
use crate::collect::CollectVec;

/// The resources of a document in their order; the document itself if it collects none.
pub(super) fn resources(root: Node<'_>) -> Vec<Node<'_>> {
    let (mut out, mut open) = (Vec::new(), vec![root]);
    while let Some(node) = open.pop() {
        match members(node) {
            Some(members) => open.extend(members.into_iter().rev()),
            None => out.push(node),
        }
    }
    out
}

fn members(node: Node<'_>) -> Option<Vec<Node<'_>>> {
    let list = match node.text_at("kind") {
        Some(kind) if kind.ends_with("List") => return Some(node.get("items")?.items().collect_vec()),
        Some("Template") => node.get("objects")?,
        Some(_) => return None,
        None => node.get("items").unwrap_or(node),
    };
    // Other programs have lists too, so one member at least must be a resource.
    let resource = |item: Node<'_>| kind_of(item).is_some();
    list.items().any(|item| resource(item) || item.items().any(resource)).then(|| list.items().collect_vec())
}
