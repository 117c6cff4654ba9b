//! A chain of services typed as one line, `front x3 > back > store`. The placeholders of a new brief are renamed after
//! the chain, so that none is left over.

use crate::collect::CollectVec;
use crate::evaluation::questions::{condition::Facts, facts::Known, skeleton};
use crate::model::brief::{self, Brief, Edit, Error, Value, links};

use super::{Reading, Subject, id};

/// A service of the chain, and the attempts of its call.
type Hop = (String, Option<i64>);

/// The placeholders of a new brief: the entry service, the data service, and the call between them.
const FIRST: &str = "service.front";
const LAST: &str = "service.back";
const CALL: &str = "call.front-back";

/// `front x3 > back > store`: services and the calls between them; xN gives the attempts of the call that leaves.
pub(super) fn chain(at: &Subject) -> Result<Reading, Error> {
    // A number alone gives the attempts of every call that its caller waits for.
    if let Ok(attempts) = super::entry::count(at.text.trim_start_matches(['x', '×']).trim_end_matches(" attempts")) {
        return Ok(at.only("call.{awaited_calls}.attempts", attempts));
    }
    let hops = hops(at.text)?;
    let mut out = Reading { renames: renames(at.known.brief, &hops), ..Reading::default() };
    // The rest works on the brief with the renames applied.
    let mut brief = at.known.brief.clone();
    let edits: Vec<Edit> =
        out.renames.iter().map(|(path, to)| Edit::Rename { path: path.clone(), to: to.clone() }).collect_vec();
    brief::apply(&mut brief, &edits)?;
    write(&at.known.with(&brief), &hops, &mut out);
    if hops.iter().all(|(_, attempts)| attempts.is_none()) {
        out.says.push("the chain is recorded; which of its services retries is still open".into());
    }
    Ok(out)
}

fn hops(text: &str) -> Result<Vec<Hop>, Error> {
    let mut hops: Vec<Hop> = Vec::new();
    for part in text.replace("->", ">").split('>') {
        let mut words = part.split_whitespace();
        let name = id(words.next().ok_or_else(|| Error::malformed(text, "contains an empty entry"))?)?;
        let mut attempts = None;
        for word in words {
            let number = word.strip_prefix(['x', '×']).and_then(|n| n.parse::<i64>().ok());
            let number = number.ok_or_else(|| Error::unexpected(word, "a number of attempts such as x3"))?;
            if number < 1 {
                return Err(Error::malformed(word, "at least 1 attempt"));
            }
            attempts = Some(number);
        }
        hops.push((name, attempts));
    }
    if hops.len() < 2 {
        return Err(Error::malformed(text, "a chain needs at least two services"));
    }
    if let Some((last, Some(_))) = hops.last() {
        return Err(Error::malformed(last, "the last service makes no calls, so it has no attempts"));
    }
    Ok(hops)
}

/// New names for unedited placeholders that the chain does not name: the first service, the last one with its data, and
/// the call that reaches it.
fn renames(brief: &Brief, hops: &[Hop]) -> Vec<(String, String)> {
    let [(first, _), ..] = hops else { return Vec::new() };
    let [.., (before, _), (last, _)] = hops else { return Vec::new() };
    let mut out = Vec::new();
    for (path, name) in [(FIRST, first), (LAST, last)] {
        let placeholder = path.trim_start_matches("service.");
        let wanted = hops.iter().any(|(hop, _)| hop == placeholder);
        if !wanted && skeleton::untouched(brief, path) && !brief.has(&format!("service.{name}")) {
            out.push((path.to_owned(), name.to_owned()));
        }
    }
    let along = |pair: &[Hop]| pair[0].0 == "front" && pair[1].0 == "back";
    let call = format!("{before}-{last}");
    let free = call_between(brief, before, last).is_none() && !brief.has(&format!("call.{call}"));
    if free && !hops.windows(2).any(along) && skeleton::untouched(brief, CALL) {
        out.push((CALL.to_owned(), call));
    }
    out
}

pub(super) fn call_between(brief: &Brief, from: &str, to: &str) -> Option<String> {
    let calls = brief.call.iter();
    let mut fits = calls.filter(|(_, c)| c.from.as_deref() == Some(from) && c.to.as_deref() == Some(to));
    fits.next().map(|(id, _)| id.to_string())
}

fn write(known: &Known, hops: &[Hop], out: &mut Reading) {
    let any = hops.iter().any(|(_, attempts)| attempts.is_some());
    for (name, _) in hops {
        if !known.exists(&format!("service.{name}")) {
            out.create(format!("service.{name}"));
            // A database at the end of the chain takes calls like a service, so that they can have attempts.
            if known.brief.dataset.contains_key(name.as_str()) {
                out.set(format!("service.{name}.datasets"), super::entry::texts([name]));
            }
        }
    }
    for pair in hops.windows(2) {
        let [(from, attempts), (to, _)] = pair else { continue };
        let existing = call_between(known.brief, from, to);
        let call = existing.clone().unwrap_or_else(|| format!("{from}-{to}"));
        if existing.is_none() {
            out.set(format!("call.{call}.from"), from.as_str());
            out.set(format!("call.{call}.to"), to.as_str());
        }
        if any {
            out.set(format!("call.{call}.attempts"), attempts.unwrap_or(1));
        }
    }
    let first = &hops[0].0;
    if let Some(path) = known.ids("workload").first().map(|workload| format!("workload.{workload}.entry_service")) {
        // A chain further down, such as that of a consumer, does not move the entry.
        let is_replaced = |entry: &str| {
            hops[1..].iter().any(|(hop, _)| hop == entry) || entry != first && format!("service.{entry}") == FIRST
        };
        if known.brief.get(&path).as_ref().and_then(Value::as_str).is_none_or(is_replaced) {
            out.set(path, first.as_str());
        }
    }
    left_over(known.brief, hops, out);
}

/// Removes unreferenced placeholders that existing entities replace in the chain. The last service and its call inherit
/// the values that they lack.
fn left_over(brief: &Brief, hops: &[Hop], out: &mut Reading) {
    let mut next = brief.clone();
    for planned in &out.writes {
        if let super::What::Set(value) = &planned.what
            && brief::apply(&mut next, &[Edit::set(&planned.path, value.clone())]).is_err()
        {
            return;
        }
    }
    let [.., (before, _), (last, _)] = hops else { return };
    let in_chain = |path: &str| {
        let name = path.split_once('.').map_or("", |(_, name)| name);
        hops.iter().any(|(hop, _)| hop == name)
            || hops.windows(2).any(|p| path == format!("call.{}-{}", p[0].0, p[1].0))
    };
    let call = call_between(&next, before, last).map(|id| format!("call.{id}.operations"));
    let heirs =
        [(CALL, "operations", call), (LAST, "datasets", Some(format!("service.{last}.datasets"))), (FIRST, "", None)];
    for (path, field, heir) in heirs {
        if in_chain(path) || !skeleton::untouched(&next, path) || !named_by(&next, path).is_empty() {
            continue;
        }
        let left = next.get(&format!("{path}.{field}"));
        if let (Some(heir), Some(left)) = (heir, left)
            && next.get(&heir).is_none()
        {
            out.set(heir, left);
        }
        if brief::apply(&mut next, &[Edit::unset(path)]).is_ok() {
            out.removes.push(path.to_owned());
        }
    }
}

/// The paths that refer to an entity.
pub(super) fn named_by(brief: &Brief, path: &str) -> Vec<String> {
    const PROBE: &str = "removed-entity";
    let follow = links::following(brief, path, PROBE).unwrap_or_default();
    let paths = follow.iter().map(|e| e.path().to_owned());
    paths.filter(|p| !p.contains(PROBE) && !p.starts_with("notes.")).collect_vec()
}
