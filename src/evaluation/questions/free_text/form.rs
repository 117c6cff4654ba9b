//! Several values in one line, such as `ttl 10s, work 8s, pause 15s`. They are the entries of the question's first
//! option that has some, in its order or under the names that the question's hint gives them.

use crate::collect::CollectVec;
use crate::evaluation::questions::writes::Planned;
use crate::model::brief::Error;

use super::{Reading, Subject, entry, parts};

/// The word in front of a value, and the value.
fn labelled(part: &str) -> (String, &str) {
    let start = part.find(|c: char| c.is_ascii_digit()).unwrap_or(0);
    (part[..start].trim_end_matches([' ', ':', '=']).to_lowercase(), &part[start..])
}

/// The entries with their names.
fn entries(at: &Subject) -> Vec<(String, Planned)> {
    let entries = at.step.options().map(|option| at.step.entries(at.known, option)).find(|all| !all.is_empty());
    let names = parts(at.step.question.other.hint).into_iter().map(|part| labelled(part).0);
    names.zip(entries.unwrap_or_default()).collect_vec()
}

pub(super) fn form(at: &Subject) -> Result<Reading, Error> {
    let mut left = entries(at);
    let mut out = Reading::default();
    for part in parts(at.text) {
        let (label, text) = labelled(part);
        let value = |planned: &Planned| planned.what.entry().map(|(kind, _)| entry::parse(kind, text, None));
        let fits = |(name, planned): &(String, Planned)| match label.as_str() {
            "" => value(planned).is_some_and(|value| value.is_ok()),
            label => label
                .split(' ')
                .any(|word| word.len() > 2 && (name.starts_with(word) || word.starts_with(name.as_str()))),
        };
        // A value without a name that fits no entry gets the message of the next one.
        let place = left.iter().position(fits).or((label.is_empty() && !left.is_empty()).then_some(0));
        let Some(place) = place else {
            let names: Vec<&str> = left.iter().map(|(name, _)| name.as_str()).collect_vec();
            let why = if names.is_empty() {
                "one value too many".to_owned()
            } else {
                format!("expected {}", crate::text::join(names, "or"))
            };
            return Err(Error::malformed(part, why));
        };
        let (_, planned) = left.remove(place);
        if let Some(value) = value(&planned) {
            out.set(planned.path, value?);
        }
    }
    Ok(out)
}

/// The stated values as they would be typed.
pub(super) fn words(at: &Subject) -> Option<String> {
    let typed = |(name, planned): (String, Planned)| {
        Some(format!("{name} {}", entry::typed(planned.what.entry()?.0, &at.known.brief.get(&planned.path)?)?))
    };
    let all: Vec<String> = entries(at).into_iter().filter_map(typed).collect_vec();
    (!all.is_empty()).then(|| all.join(", "))
}

/// `60%` for every service, or `api 2000/s, orders 70%`: a capacity or a utilisation for each.
pub(super) fn capacities(at: &Subject) -> Result<Reading, Error> {
    let services = at.step.names.lookup(at.known.brief, "own_services");
    let mut out = Reading::default();
    for part in parts(at.text) {
        let named = part.split_once([' ', ':']).filter(|(name, _)| name.starts_with(char::is_alphabetic));
        let (name, text) = named
            .map_or((None, part), |(name, value)| (Some(name.to_lowercase()), value.trim_start_matches([' ', ':'])));
        if let Some(name) = name.as_ref().filter(|name| !services.contains(name)) {
            return Err(Error::unexpected(name, format!("one of {}", crate::text::some_of(&services, 8))));
        }
        let (field, value) = if text.ends_with('%') {
            ("util_peak", entry::fraction(text)?)
        } else {
            ("capacity", entry::parse(super::super::record::EntryKind::Rate, text, None)?)
        };
        for service in services.iter().filter(|service| name.as_ref().is_none_or(|name| name == *service)) {
            out.set(format!("service.{service}.{field}"), value.clone());
        }
    }
    Ok(out)
}

pub(super) fn capacity_words(at: &Subject) -> Option<String> {
    let stated = |service: String| {
        let field = |name: &str| at.stated_text(&format!("service.{service}.{name}"));
        Some(format!(
            "{service} {}",
            field("capacity").or_else(|| field("util_peak").filter(|used| used.ends_with('%')))?
        ))
    };
    let all: Vec<String> =
        at.step.names.lookup(at.known.brief, "own_services").into_iter().filter_map(stated).collect_vec();
    (!all.is_empty()).then(|| all.join(", "))
}
