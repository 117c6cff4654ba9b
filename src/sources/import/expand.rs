//! Fills placeholders in texts: `${NAME}`, `${NAME:-default}`, `$(NAME)`, and `$NAME` where nothing follows.

use std::collections::HashMap;

use super::resources::{About, Party, Remark, RemarkKind, Resources, Text, Variables};
use super::source::Source;
use super::units::count;
use crate::collect::CollectVec;

/// Placeholders that are filled in one text at most, so that variables made of variables stay small.
const MOST: usize = 1_000;
/// The longest placeholder, in bytes, so that brackets without an end are cheap.
const LONGEST: usize = 4096;
/// Variables may hold variables, this deep.
const DEPTH: usize = 8;

/// Fills the texts and images of all workloads, and the sets of variables that they get.
pub fn expand(found: &mut Resources) {
    for (name, file) in std::mem::take(&mut found.same) {
        let texts = found.maps.iter().find(|map| map.name.name == file).map(|map| map.texts.clone());
        found.maps.extend(texts.map(|texts| Variables { name, secret: false, texts }));
    }
    let scopes: HashMap<String, HashMap<String, String>> =
        found.maps.iter().map(|map| (map.name.name.clone(), by_name(&map.texts))).collect();
    for Variables { name, texts, .. } in &mut found.maps {
        let Some(scope) = scopes.get(&name.name) else { continue };
        fill(texts, |name| scope.get(name).map(String::as_str));
    }
    for workload in &mut found.workloads {
        let scope = workload.scope.as_ref().and_then(|name| scopes.get(name));
        let own =
            if workload.texts.iter().any(|t| t.text.contains('$')) { by_name(&workload.texts) } else { HashMap::new() };
        // A variable that refers to itself takes its value from outside: `A=${A}`.
        let get = |name: &str| scope.and_then(|s| s.get(name)).or_else(|| own.get(name)).map(String::as_str);
        fill(&mut workload.texts, get);
        for image in workload.images.iter_mut().chain(&mut workload.files) {
            if image.contains('$') {
                *image = filled(image, &get);
            }
        }
    }
    replicas(found);
    // A settings file is filled from the variables of its program; the same names mean the same everywhere.
    let any = |name: &str| scopes.values().filter_map(|s| s.get(name)).min().map(String::as_str);
    let parties = found.links.iter_mut().flat_map(|l| [&mut l.from, &mut l.to]);
    let parties = parties.chain(found.facts.iter_mut().flat_map(|f| f.about.parties()));
    for party in parties {
        if let Party::Name(name) = party
            && name.name.contains('$')
        {
            name.name = filled(&name.name, &any);
        }
    }
}

/// Compose fills the number of replicas from the `.env` beside its file.
fn replicas(found: &mut Resources) {
    for workload in &mut found.workloads {
        let Some((text, place)) = workload.replicas_from.take() else { continue };
        let env = found.maps.iter().find(|map| Some(&map.name.name) == workload.scope.as_ref());
        let variable = |name: &str| env?.texts.iter().rfind(|text| text.name == name);
        let replicas = count(&filled(&text, &|name| variable(name).map(|v| v.text.as_str())));
        let set = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').find_map(variable);
        let what = format!("replicas of {}", workload.name.name);
        let unclear = |text: String| Remark { kind: RemarkKind::Unclear, what, text, question: None };
        if replicas.is_none() {
            let text = format!("{place} names a variable, and no .env sets it to a number. How many replicas run?");
            found.asked.push((About::Service(Party::Name(workload.name.clone())), "replicas", unclear(text)));
        } else if env.is_none() {
            found
                .remarks
                .push(unclear(format!("{place} gives the default of a variable. If .env sets it, import that too")));
        }
        let places = [place].into_iter().chain(set.map(|v| v.place.clone())).collect_vec();
        workload.replicas = replicas.map(|n| (n, Source::Files(places)));
    }
}

fn by_name(texts: &[Text]) -> HashMap<String, String> {
    texts.iter().filter(|t| !t.name.is_empty()).map(|t| (t.name.clone(), t.text.clone())).collect()
}

fn fill<'m>(texts: &mut [Text], get: impl Fn(&str) -> Option<&'m str>) {
    for text in texts.iter_mut().filter(|t| t.text.contains('$')) {
        text.text = filled(&text.text, &get);
    }
}

/// A text with its placeholders filled; those without a value stay as they are.
pub fn filled<'m>(text: &str, get: &impl Fn(&str) -> Option<&'m str>) -> String {
    let mut left = MOST;
    inner(text, get, DEPTH, &mut left)
}

fn inner<'m>(text: &str, get: &dyn Fn(&str) -> Option<&'m str>, depth: usize, left: &mut usize) -> String {
    let (mut out, mut rest) = (String::with_capacity(text.len()), text);
    while let Some((before, after)) = rest.split_once('$') {
        out.push_str(before);
        let (inside, next) = bracketed(after).unwrap_or_else(|| {
            let end = after.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(after.len());
            after.split_at(end)
        });
        let end = inside.find([':', '-', '?', '+']).unwrap_or(inside.len());
        let (name, default) = (&inside[..end], inside[end..].trim_start_matches(':'));
        let default = (end < inside.len() && !default.starts_with('?')).then(|| default.trim_start_matches(['-', '=']));
        let set = get(name).filter(|v| !v.is_empty());
        let value = match default.and_then(|d| d.strip_prefix('+')) {
            Some(replacement) => Some(set.map_or("", |_| replacement)),
            None => set.or(default),
        };
        match value {
            Some(value) if depth > 0 && value.contains('$') => out.push_str(&inner(value, get, depth - 1, left)),
            Some(value) => out.push_str(value),
            None => {
                out.push('$');
                out.push_str(&after[..after.len() - next.len()]);
            }
        }
        rest = next;
        let Some(fewer) = left.checked_sub(1) else { break };
        *left = fewer;
    }
    out.push_str(rest);
    out
}

/// Splits a text into the content of its leading brackets and the rest. Brackets may be nested.
fn bracketed(text: &str) -> Option<(&str, &str)> {
    let (open, close) =
        [(b'{', b'}'), (b'(', b')')].into_iter().find(|(open, _)| text.as_bytes().first() == Some(open))?;
    let mut depth = 0;
    let end = text.bytes().take(LONGEST).position(|c| {
        depth += i32::from(c == open) - i32::from(c == close);
        depth == 0
    })?;
    Some((&text[1..end], &text[end + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_filled_in_every_spelling() {
        let get = |name: &str| match name {
            "HOST" => Some("cart"),
            "ADDR" => Some("${HOST}:${PORT:-80}"),
            "LOOP" => Some("$LOOP$LOOP"),
            _ => None,
        };
        for (text, want) in [
            ("http://${ADDR}/x", "http://cart:80/x"),
            ("$(HOST):1", "cart:1"),
            ("$HOST/x", "cart/x"),
            ("${NONE}", "${NONE}"),
            ("${NONE:other}", "other"),
            ("${NONE:?must be set}", "${NONE:?must be set}"),
            ("${NONE:-${HOST:-x}}:1", "cart:1"),
            ("${HOST:+a}${NONE:+b}", "a"),
            ("100$", "100$"),
            ("${broken", "${broken"),
            ("µ$µ", "µ$µ"),
        ] {
            assert_eq!(filled(text, &get), want, "{text}");
        }
        assert!(filled("$LOOP", &get).len() < 10 * MOST);
    }
}
