//! Parsers for free text that is a list. Where it helps, all invalid parts are reported at once.

use crate::collect::CollectVec;
use crate::evaluation::questions::{SkipReason, condition::Facts, record::EntryKind, skeleton};
use crate::model::brief::{Error, Fraction, Rate, Size, Span, Value, typed::two_ways};

use super::chain::named_by;
use super::{Reading, Subject, entry, id, id_for, parts, word_at};
use crate::model::system::clients::read_shares;

pub(super) fn symptoms(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    for part in parts(at.text) {
        out.add("brief.incident.symptoms", word_at("brief.incident.symptoms", part)?);
    }
    some(out, at)
}

pub(super) fn measuring_points(at: &Subject) -> Result<Reading, Error> {
    let word = |part| word_at("slo.main.measured_at", part).map(Value::String);
    let mut words = parts(at.text).into_iter().map(word).collect::<Result<Vec<_>, _>>()?;
    let value = if words.len() == 1 { words.remove(0) } else { Value::Array(words) };
    let mut out = Reading::default();
    for path in at.paths("slo.*.measured_at", Some(r#"workload = "{workload}""#)) {
        out.set(path, value.clone());
    }
    some(out, at)
}

/// Each mode becomes a failure of that name that users do not notice.
pub(super) fn failure_modes(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    for part in parts(at.text) {
        let mode = word_at("failure.main.mode", part)?;
        let id = mode.replace('_', "-");
        out.set(format!("failure.{id}.mode"), mode);
        out.set(format!("failure.{id}.stance"), "tolerate_transparent");
    }
    some(out, at)
}

/// `eu: a b c, us: a b c` or `eu: 3, us: 3`. A region without zones keeps those that it has, and a new one gets zone a.
pub(super) fn regions_with_zones(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let mut all: Vec<(String, Vec<String>)> = Vec::new();
    for part in parts(at.text).into_iter().flat_map(|part| part.split(" and ")).map(str::trim) {
        let (region, zones) = part.split_once(':').map_or((part, None), |(region, zones)| (region.trim(), Some(zones)));
        let counted = ["one", "two", "three", "four", "five", "region", "regions", "zone", "zones"];
        if region.chars().all(|c| c.is_ascii_digit()) || region.split(' ').any(|word| counted.contains(&word)) {
            return Err(Error::unexpected(region, "the name of a region"));
        }
        let words = entry::list(zones.unwrap_or_default()).into_iter().filter(|w| !matches!(*w, "zone" | "zones"));
        let words: Vec<&str> = words.collect_vec();
        let zones: Vec<String> = match words.as_slice() {
            [count] if count.parse::<u8>().is_ok_and(|n| (1..=9).contains(&n)) => {
                ('a'..='i').take(count.parse().unwrap_or(1)).map(String::from).collect_vec()
            }
            words => words.iter().copied().map(id).collect::<Result<_, _>>()?,
        };
        all.push((id(region)?, zones));
    }
    let names: Vec<String> = all.iter().map(|(region, _)| region.clone()).collect_vec();
    let begun = skeleton::region_to_name(at.known.brief, &names);
    for (i, (region, zones)) in all.iter_mut().enumerate().filter(|(_, (_, zones))| zones.is_empty()) {
        let path =
            begun.as_ref().filter(|_| i == 0).map_or_else(|| format!("region.{region}"), |(path, _)| path.clone());
        *zones = at.known.ids(&format!("{path}.zone"));
        if zones.is_empty() {
            // A region of a provider has its real zones.
            let count = crate::geography::region(region).map_or(1, |known| known.zones);
            zones.extend(['a', 'b', 'c'].into_iter().take(count).map(String::from));
        }
    }
    if let Some((path, name)) = begun {
        // Zones of the placeholder that are not listed go with it, unless something names them.
        let listed = &all[0].1;
        let unlisted = at.known.ids(&format!("{path}.zone")).into_iter().filter(|zone| !listed.contains(zone));
        let free = unlisted.filter(|zone| named_by(at.known.brief, &format!("{path}.zone.{zone}")).is_empty());
        out.removes.extend(free.map(|zone| format!("region.{name}.zone.{zone}")));
        out.renames.push((path, name));
    }
    let renamed = |id: &String| out.renames.iter().any(|(path, _)| path.strip_prefix("region.") == Some(id));
    let others = at.known.ids("region").into_iter().filter(|id| !names.contains(id) && !renamed(id)).count();
    // One region is the whole answer, as it is for the option that says so.
    if let ([_], 0, Some(skip)) = (names.as_slice(), others, at.step.option("One").and_then(|o| o.skip.as_ref())) {
        let row = [("path", skip.path), ("reason", SkipReason::NotApplicable.word()), ("text", skip.text)];
        out.add("skipped", Value::Table(row.into_iter().map(|(k, v)| (k.to_owned(), v.into())).collect()));
    }
    for (region, zones) in all {
        for zone in zones {
            out.create(format!("region.{region}.zone.{zone}"));
        }
    }
    some(out, at)
}

/// `frankfurt 70%, tokyo 30%`. The placeholder region of a new brief takes the first name.
pub(super) fn clients(at: &Subject) -> Result<Reading, Error> {
    let shares = read_shares(at.known.brief, at.text).map_err(|why| Error::malformed(at.text, why))?;
    let names: Vec<String> = shares.as_table().iter().flat_map(|table| table.keys().cloned()).collect_vec();
    let mut out = at.only(at.field(), shares);
    out.renames.extend(skeleton::region_to_name(at.known.brief, &names));
    Ok(out)
}

pub(super) fn round_trips(at: &Subject) -> Result<Reading, Error> {
    Ok(at.only("topology.rtt", entry::parse(EntryKind::RoundTrips, at.text, None)?))
}

/// `orders money, cart user_content`: the first name replaces the dataset asked about, the others are added.
pub(super) fn datasets(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let current = &at.step.names.dataset;
    let existing = at.known.ids("dataset");
    let mut seen: Vec<String> = Vec::new();
    for (i, part) in parts(at.text).into_iter().enumerate() {
        let (name, class) = part.split_once([' ', '=', ':']).map_or((part, None), |(n, c)| (n.trim(), Some(c.trim())));
        // A class alone is about the dataset asked about.
        let (name, class) = match class {
            Some(class) => (id(name)?, word_at("dataset.main.class", class)?),
            None => match word_at("dataset.main.class", name) {
                Ok(class) if i == 0 => (current.clone(), class),
                _ => return Err(Error::unexpected(part, "a name and a class")),
            },
        };
        if seen.contains(&name) {
            return Err(Error::malformed(name, "appears twice"));
        }
        if i == 0 && name != *current && existing.contains(current) {
            if existing.contains(&name) {
                return Err(Error::Exists(format!("dataset.{name}")));
            }
            out.renames.push((format!("dataset.{current}"), name.clone()));
        }
        out.set(format!("dataset.{name}.class"), class);
        seen.push(name);
    }
    some(out, at)
}

pub(super) fn regions(at: &Subject) -> Result<Reading, Error> {
    let ids = entry::ids(at.text)?;
    let known = at.known.ids("region");
    if let Some(strange) = ids.iter().find(|i| !known.contains(i)) {
        return Err(Error::unexpected(strange, format!("a region; the regions are {}", known.join(", "))));
    }
    Ok(at.only("dataset.{dataset}.residency.allow", entry::texts(ids)))
}

/// `zone 33% 24h, full 100%`: kind, share, bake time; order follows the list.
pub(super) fn phases(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let orders = at.known.brief.phase.values().filter_map(|p| p.order);
    let mut order = orders.max().and_then(|o| i64::try_from(o).ok()).unwrap_or(0);
    let mut names: Vec<String> = Vec::new();
    for part in parts(at.text) {
        let mut words = part.split_whitespace();
        let kind = word_at("phase.main.kind", words.next().unwrap_or_default())?;
        let mut name = id_for(at.known, "phase", &kind);
        while names.contains(&name) {
            name.push_str("-more");
        }
        order += 1;
        let path = |field: &str| format!("phase.{name}.{field}");
        out.set(path("order"), order);
        out.set(path("kind"), kind);
        for word in words {
            if word.ends_with('%') || word.parse::<f64>().is_ok() {
                let _: Fraction = word.parse().map_err(|e: String| Error::unexpected(word, e))?;
                out.set(path("share"), entry::fraction(word)?);
            } else {
                let bake: Span = entry::quantity(word)?;
                out.set(path("bake"), bake.to_string());
            }
        }
        names.push(name);
    }
    some(out, at)
}

/// `E04, E12`: entries of the catalogue of experiments.
pub(super) fn experiments(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    for part in entry::list(at.text) {
        let number = part.strip_prefix(['E', 'e']).and_then(|n| n.parse::<u8>().ok()).filter(|n| (1..=99).contains(n));
        let number = number.ok_or_else(|| Error::unexpected(part, "a catalogue entry such as E04"))?;
        out.set(format!("experiment.e{number:02}.catalogue"), format!("E{number:02}"));
    }
    some(out, at)
}

/// `change-id name, change-id name`; a name alone owns every change.
pub(super) fn owners(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let known = at.known.ids("change");
    for part in parts(at.text) {
        match part.split_once([' ', ':', '=']) {
            Some((change, owner)) if known.iter().any(|k| k == change) => {
                out.set(format!("change.{change}.owner"), owner.trim());
            }
            Some((change, owner)) if known.is_empty() => out.set(format!("change.{}.owner", id(change)?), owner.trim()),
            Some((change, _)) if part.contains([':', '=']) || part != at.text || change.contains('-') => {
                return Err(Error::unexpected(change, format!("a change; the changes are {}", known.join(", "))));
            }
            _ => {
                for path in at.paths("change.*.owner", None) {
                    out.set(path, part);
                }
            }
        }
    }
    some(out, at)
}

/// `3000/s reads, 1000/s writes, 10 GB`.
pub(super) fn shard_limits(at: &Subject) -> Result<Reading, Error> {
    let mut out = Reading::default();
    let cap = |field: &str| at.path(&format!("dataset.{{dataset}}.partitioning.shard_cap.{field}"));
    for part in parts(at.text) {
        two_ways(part).map_or(Ok(()), Err)?;
        if let Ok(size) = part.parse::<Size>() {
            out.set(cap("bytes"), size.to_string());
            continue;
        }
        let lower = part.to_lowercase();
        // "reads" or "writes" follows the rate or is part of its unit.
        let kinds = ["reads", "read", "writes", "write"];
        let plain = |word| kinds.iter().find_map(|kind| str::strip_prefix(word, kind)).unwrap_or(word);
        let amount = lower.split_whitespace().map(plain).collect_vec().join(" ");
        let wrong = |e: String| Error::unexpected(part, format!("{e}, nor a size such as \"10 GB\""));
        let rate: Rate = amount.parse().map_err(wrong)?;
        if lower.contains("write") {
            out.set(cap("rps_w"), rate.to_string());
        } else if lower.contains("read") {
            out.set(cap("rps_r"), rate.to_string());
        } else {
            return Err(Error::malformed(part, "reads or writes?"));
        }
    }
    some(out, at)
}

/// The reading, unless the text held nothing.
fn some(out: Reading, at: &Subject) -> Result<Reading, Error> {
    if out.writes.is_empty() { Err(Error::unexpected(at.text, "a list with at least one entry")) } else { Ok(out) }
}
