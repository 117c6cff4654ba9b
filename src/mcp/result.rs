//! The parts that results share. A model reads every byte, so empty keys are dropped and long lists are paged.

use serde_json::{Value, json};

use super::arguments::Object;
use crate::app::tasks::failure::Failure;
use crate::collect::CollectVec;
use crate::evaluation::assessment::{self, Assessment};
use crate::evaluation::rules::{self, Counts, FindingSummary, Grade, Listed};
use crate::order::Order;
use crate::text::clip::clip;
use crate::text::count;

/// Some clients cut a result at 10 KiB.
pub(super) const RESULT_BYTES: usize = 10_000;
/// The items of a page leave room for the rest of their result.
pub(super) const PAGE_BYTES: usize = 6_000;
/// Items that a list without pages names.
pub(super) const LISTED: usize = 12;
/// New findings and changed numbers that the effect of a change names.
const EFFECTS: usize = 5;

/// An object without its keys whose value is null or empty.
pub(super) fn compact(mut object: Value) -> Value {
    let empty = |value: &Value| match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(keys) => keys.is_empty(),
        _ => false,
    };
    if let Some(keys) = object.as_object_mut() {
        keys.retain(|_, value| !empty(value));
    }
    object
}

/// Adds the keys of `more` to an object.
pub(super) fn merged(mut object: Value, more: Value) -> Value {
    if let (Some(keys), Value::Object(more)) = (object.as_object_mut(), more) {
        keys.extend(more);
    }
    compact(object)
}

/// A suggested call.
pub(super) fn next(tool: &str, arguments: Value, why: impl Into<String>) -> Value {
    Object::from_iter([
        ("tool".into(), tool.into()),
        ("arguments".into(), arguments),
        ("why".into(), why.into().into()),
    ])
    .into()
}

/// The first `most` texts, and a last one that counts the others.
pub(super) fn first(items: impl IntoIterator<Item = String>, most: usize) -> Vec<String> {
    let mut items = items.into_iter();
    let mut listed: Vec<String> = items.by_ref().take(most).collect_vec();
    listed.extend(Some(items.count()).filter(|more| *more > 0).map(|more| format!("and {more} more")));
    listed
}

/// A part of a list.
pub(super) struct Page {
    pub items: Vec<Value>,
    /// The offset of the following page, and the number of items from there.
    pub rest: Option<(usize, usize)>,
}

impl Page {
    /// Holds at least one item, so that paging always advances. Only the items on the page are rendered.
    pub fn of<T>(all: &[T], offset: usize, mut render: impl FnMut(&T) -> Value) -> Result<Self, Failure> {
        if offset > 0 && offset >= all.len() {
            let failure =
                Failure::new(format_args!("offset: found {offset}, but the list has {}", count(all.len(), "item")));
            return Err(failure.hint("leave it out to get the first page"));
        }
        let (mut items, mut bytes) = (Vec::new(), 0);
        for item in &all[offset..] {
            let item = render(item);
            bytes += item.to_string().len();
            if bytes > PAGE_BYTES && !items.is_empty() {
                break;
            }
            items.push(item);
        }
        let end = offset + items.len();
        Ok(Self { items, rest: (end < all.len()).then(|| (end, all.len() - end)) })
    }
}

/// Splits a text between lines into parts of which two fill a page.
pub(super) fn parts(text: &str) -> Vec<&str> {
    let (mut parts, mut start, mut end) = (Vec::new(), 0, 0);
    for line in text.split_inclusive('\n') {
        if end > start && end + line.len() - start > PAGE_BYTES * 9 / 20 {
            parts.push(&text[start..end]);
            start = end;
        }
        end += line.len();
    }
    parts.push(&text[start..]);
    parts
}

/// "Design: 1 error. 1 of 8 promises is broken. Review: 3 required answers missing."
pub(super) fn verdict(facts: &Assessment) -> String {
    let n = Counts::of(&facts.keys.open);
    let review = match n.required {
        0 => "no required answer is missing".to_owned(),
        n => format!("{} missing", count(n, "required answer")),
    };
    format!("Design: {} Review: {review}.", facts.verdict())
}

fn is_of_design(finding: &FindingSummary) -> bool {
    finding.grade() != Grade::Missing
}

/// The worst findings of the design that a change causes.
pub(super) fn new_findings(before: &Assessment, after: &Assessment) -> Vec<String> {
    let (mut appear, _) = rules::moved(&before.keys, &after.keys);
    appear.retain(|finding| is_of_design(finding));
    let worst = after.in_full(&appear[..appear.len().min(EFFECTS)]);
    let worst = worst.iter().map(|f| format!("{} {}: {}", f.grade().word(), f.rule.id, f.text));
    worst.chain((appear.len() > EFFECTS).then(|| format!("and {} more", appear.len() - EFFECTS))).collect_vec()
}

/// The keys `new_findings`, `resolved` and `changed_numbers`: the effect of a change on the design.
pub(super) fn effect(before: &Assessment, after: &Assessment) -> Value {
    let (_, mut go) = rules::moved(&before.keys, &after.keys);
    go.retain(|finding| is_of_design(finding));
    let mut numbers = assessment::difference(before, after).numbers;
    numbers.retain(|n| !n.before.is_empty() && !n.after.is_empty());
    numbers.order_by_key(|n| (!n.missed, n.target.is_empty()));
    let numbers = numbers.iter().map(|n| {
        let target = if n.target.is_empty() { String::new() } else { format!(" (target {})", n.target) };
        format!("{} {} {}: {} -> {}{target}", n.id, n.place, n.name, n.before, n.after)
    });
    compact(json!({
        "new_findings": new_findings(before, after),
        "resolved": first(go.iter().map(|finding| finding.text()), LISTED),
        "changed_numbers": first(numbers, EFFECTS),
    }))
}

/// The result of a call that failed.
pub(super) fn failed(failure: &Failure) -> Value {
    let lines = |all: &[String]| first(all.iter().map(|line| clip(line.trim_start_matches("error: "), 600)), LISTED);
    json!({ "error": compact(json!({ "messages": lines(&failure.lines), "hints": lines(&failure.hints) })) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pages_hold_every_item_once_even_if_one_exceeds_a_page() {
        let sizes = [10, PAGE_BYTES / 2, PAGE_BYTES / 2, 2 * PAGE_BYTES, 10, 10];
        let (mut offset, mut pages) = (Some(0), Vec::new());
        while let Some(at) = offset {
            let page = Page::of(&sizes, at, |size| "x".repeat(*size).into()).unwrap();
            pages.push(page.items.len());
            offset = page.rest.map(|(offset, _)| offset);
        }
        assert_eq!(pages, [2, 1, 1, 2]);
        assert!(Page::of(&sizes, 6, |_| Value::Null).is_err());
    }
}
