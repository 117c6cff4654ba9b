//! Follows a renamed entity into steps, triggers and conditions.

use std::ops::Range;

use dsbench_flows::design::identifier;
use dsbench_flows::syntax::{Form, Item, Kind, Piece, flatten};

use crate::collect::CollectVec;
use crate::model::brief::{Brief, Edit};

/// The paths are those after the rename.
pub(crate) fn renamed_in_steps(brief: &Brief, kind: &str, from: &str, to: &str) -> Vec<Edit> {
    let (old, new, mut edits) = (identifier(from), identifier(to), Vec::new());
    let mut replace = |path: String, text: Option<&String>, places: &dyn Fn(&str) -> Vec<Range<usize>>| {
        let mut changed = text.cloned().unwrap_or_default();
        for place in places(&changed).into_iter().rev() {
            changed.replace_range(place, &new);
        }
        edits.extend(text.filter(|text| **text != changed).map(|_| Edit::set(path, changed)));
    };
    // A dataset that shares its name with a service owns the tables of that name.
    let owns_tables = match kind {
        "service" => brief.service.get(from).is_some_and(|service| service.external == Some(true)),
        _ => matches!(kind, "dataset" | "queue"),
    };
    let qualifiers = |text: &str| {
        qualifiers(text, &old, |rest| if rest.starts_with("replies") { kind == "flow" } else { owns_tables })
    };
    for (id, flow) in &brief.flow {
        let (id, body) = (if kind == "flow" && **id == *from { to } else { id }, flow.body());
        let names = |_: &str| {
            let all = flatten(&body).into_iter().filter_map(|item| name_of(brief, item, kind));
            all.filter(|name| name.name() == old).map(|name| name.at.offset..name.end()).collect_vec()
        };
        replace(format!("flow.{id}.steps"), flow.steps.as_ref(), &names);
        replace(format!("flow.{id}.on"), flow.on.as_ref(), &qualifiers);
    }
    for (id, invariant) in &brief.invariant {
        for (claim, text) in invariant.conditions() {
            replace(format!("invariant.{id}.{}", claim.word()), Some(text), &qualifiers);
        }
    }
    edits
}

/// The piece of a step that can name an entity of a kind.
fn name_of<'a>(brief: &Brief, item: &'a Item, kind: &str) -> Option<&'a Piece> {
    let request = match (&item.kind, kind) {
        (Kind::Transaction { store: name, .. }, "dataset") | (Kind::Lock { name, .. }, "lock") => return Some(name),
        _ => item.request()?,
    };
    let is = |kind| brief.part(kind, &request.part.name()).is_some();
    match (&request.form, kind) {
        (Form::Command, "dataset") | (Form::Named { .. }, "queue") => Some(&request.part),
        (Form::Command, "service") if !is("dataset") => Some(&request.part),
        (Form::Named { .. }, "service") if !is("queue") => Some(&request.part),
        (Form::Named { name, .. }, "flow") => {
            let callee = brief.flow.get(&brief.part("flow", &name.name())?)?;
            (identifier(callee.service.as_ref()?) == request.part.name()).then_some(name)
        }
        _ => None,
    }
}

/// The places of `name.` outside quotes, as far as the text behind the dot `fits`.
fn qualifiers(text: &str, name: &str, fits: impl Fn(&str) -> bool) -> Vec<Range<usize>> {
    let plain = text.to_ascii_lowercase().replace('-', "_");
    let is_qualifier = |place: &Range<usize>| {
        let before = &plain[..place.start];
        !before.ends_with(|c: char| c.is_alphanumeric() || c == '_' || c == '.')
            && before.matches('\'').count().is_multiple_of(2)
            && plain[place.end..].strip_prefix('.').is_some_and(&fits)
    };
    plain.match_indices(name).map(|(start, _)| start..start + name.len()).filter(is_qualifier).collect_vec()
}
