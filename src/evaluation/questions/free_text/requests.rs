//! Kinds of request with their paths: `browse 85%: menu; order 15%: orders`. Each kind becomes a workload. A service
//! that the text names takes only the kinds that name it; any other takes all that reach its caller.

use std::collections::BTreeSet;

use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::questions::{entry, facts::ids};
use crate::model::brief::{Brief, Error, Fraction, Rate, to_id};

use super::{Reading, Subject, chain::named_by, parts};
use crate::text::number::show_number;

/// One kind of request.
struct Kind {
    name: String,
    per_s: f64,
    services: Vec<String>,
}

/// A call with its ends.
type Link<'a> = (&'a str, &'a str, &'a str);

fn links(brief: &Brief) -> Vec<Link<'_>> {
    brief.call.iter().filter_map(|(id, call)| Some((&**id, call.from.as_deref()?, call.to.as_deref()?))).collect_vec()
}

pub(super) fn requests(at: &Subject) -> Result<Reading, Error> {
    let brief = at.known.brief;
    let entry = at.step.names.lookup(brief, "entry_service").concat();
    let old: Vec<String> = ids(brief, "workload").into_iter().filter(|id| enters_at(brief, id, &entry)).collect_vec();
    let total: f64 = old.iter().filter_map(|id| Some(brief.workload.get(id.as_str())?.rate_peak?.get())).sum();
    let kinds = kinds(brief, at.text, total)?;
    let links = links(brief);
    let paths: Vec<BTreeSet<&str>> =
        kinds.iter().map(|kind| path(kind, &kinds, &entry, &links)).collect::<Result<_, _>>()?;
    let mut out = Reading::default();
    let mut gone = old.iter().filter(|id| !kinds.iter().any(|kind| kind.name == **id));
    for (kind, path) in kinds.iter().zip(&paths) {
        let name = &kind.name;
        // A workload that no kind names passes its objectives on.
        if !brief.workload.contains_key(name.as_str()) {
            out.renames.extend(gone.next().map(|id| (format!("workload.{id}"), name.clone())));
        }
        out.set(format!("workload.{name}.entry_service"), entry.as_str());
        out.set(format!("workload.{name}.rate_peak"), format!("{}/s", show_number((kind.per_s * 1e6).round() / 1e6)));
        let held =
            brief.service.iter().filter(|(id, _)| path.contains(&***id)).flat_map(|(_, s)| s.datasets.elements());
        out.set(
            format!("workload.{name}.datasets"),
            entry::texts(held.map(ToString::to_string).collect::<BTreeSet<_>>()),
        );
    }
    let mut divided = Vec::new();
    for (call, from, to) in &links {
        let passing = |service: &str| kinds.iter().zip(&paths).filter(|(_, path)| path.contains(service)).count();
        let taking = kinds.iter().zip(&paths).filter(|(_, path)| path.contains(from) && path.contains(to));
        let taking: Vec<&str> = taking.map(|(kind, _)| kind.name.as_str()).collect_vec();
        let field = format!("call.{call}.workloads");
        if taking.len() < passing(from) {
            out.set(field.clone(), entry::texts(taking));
            divided.push(field);
        } else if brief.has(&field) {
            out.removes.push(field);
        }
    }
    if divided.is_empty() {
        return Err(Error::malformed(
            at.text,
            "all kinds take the same path; name the services that only some of them use",
        ));
    }
    for path in gone.map(|id| format!("workload.{id}")) {
        if named_by(brief, &path).iter().all(|field| field.starts_with("call.")) {
            out.removes.push(path);
        } else {
            out.says.push(format!("{path} stays: an objective refers to it"));
        }
    }
    Ok(out)
}

fn enters_at(brief: &Brief, workload: &str, entry: &str) -> bool {
    brief.workload.get(workload).is_some_and(|x| x.entry_service.as_deref().is_none_or(|service| service == entry))
}

/// Parses the kinds. `total` is the peak rate that shares divide.
fn kinds(brief: &Brief, text: &str, total: f64) -> Result<Vec<Kind>, Error> {
    let mut kinds: Vec<Kind> = Vec::new();
    let mut shares = Some(0.0);
    for part in parts(text) {
        let (head, used) = part.split_once(':').unwrap_or((part, ""));
        let amount = head.char_indices().find(|(i, c)| c.is_ascii_digit() && head[..*i].ends_with(' '));
        let Some((start, _)) = amount else {
            // The list of a kind's services goes on.
            let Some(kind) = kinds.last_mut().filter(|_| used.is_empty()) else {
                return Err(Error::malformed(part, "expected a name and a share, as in `browse 85%: menu`"));
            };
            kind.services.push(service(brief, part)?);
            continue;
        };
        let (name, amount) = (entry::id(&to_id(&head[..start]))?, head[start..].trim());
        let per_s = if amount.ends_with('%') {
            let share = amount.parse::<Fraction>().map_err(|why| Error::unexpected(amount, why))?.get();
            shares = shares.map(|sum| sum + share);
            if total <= 0.0 {
                return Err(Error::malformed(
                    part,
                    "a share needs the peak rate; state it first, or type a rate such as 850/s",
                ));
            }
            share * total
        } else {
            shares = None;
            entry::quantity::<Rate>(amount)?.get()
        };
        if kinds.iter().any(|kind| kind.name == name) {
            return Err(Error::malformed(part, format!("{name} is named twice")));
        }
        let mut services = used
            .split_whitespace()
            .filter(|word| *word != "and")
            .map(|word| service(brief, word))
            .collect::<Result<Vec<_>, _>>()?;
        // `menu 85%` is the kind of request that uses menu.
        if services.is_empty() && brief.service.contains_key(name.as_str()) {
            services.push(name.clone());
        }
        kinds.push(Kind { name, per_s, services });
    }
    if let Some(sum) = shares.filter(|sum| (sum - 1.0).abs() > 0.011) {
        return Err(Error::malformed(
            text,
            format!("the shares add up to {}%, not to 100%", show_number((sum * 1e4).round() / 100.0)),
        ));
    }
    Ok(kinds)
}

fn service(brief: &Brief, text: &str) -> Result<String, Error> {
    let id = to_id(text);
    if brief.service.contains_key(id.as_str()) {
        return Ok(id);
    }
    Err(Error::unexpected(text, format!("a service: {}", crate::text::some_of(brief.service.keys(), 8))))
}

/// The services that a kind of request reaches.
fn path<'a>(kind: &Kind, all: &[Kind], entry: &'a str, links: &[Link<'a>]) -> Result<BTreeSet<&'a str>, Error> {
    let names = |kind: &Kind, service: &str| kind.services.iter().any(|named| named == service);
    let open = |service: &str| names(kind, service) || !all.iter().any(|other| names(other, service));
    let mut reached = reach(entry, links, &open);
    // A named service behind the services of other kinds is reached through them.
    for named in &kind.services {
        if !reached.contains(named.as_str()) {
            let leads = |service: &str| open(service) || reach(service, links, &|_| true).contains(named.as_str());
            let through = reach(entry, links, &leads);
            if !through.contains(named.as_str()) {
                return Err(Error::malformed(named, format!("no call leads there from {entry}")));
            }
            reached.extend(through);
        }
    }
    Ok(reached)
}

fn reach<'a>(start: &'a str, links: &[Link<'a>], open: &dyn Fn(&str) -> bool) -> BTreeSet<&'a str> {
    let (mut seen, mut next) = (BTreeSet::new(), vec![start]);
    while let Some(at) = next.pop() {
        if seen.insert(at) {
            next.extend(links.iter().filter(|(_, from, to)| *from == at && open(to)).map(|(.., to)| *to));
        }
    }
    seen
}

/// The stated kinds as they would be typed.
pub(super) fn words(at: &Subject) -> Option<String> {
    let brief = at.known.brief;
    let total: f64 = brief.workload.values().map(|x| x.rate_peak.map(Rate::get)).sum::<Option<f64>>()?;
    let kind = |(id, workload): (&crate::model::brief::Id, &crate::model::brief::Workload)| {
        let taken = brief.call.values().filter(|call| call.workloads.elements().any(|kind| kind.id == *id));
        let services: BTreeSet<&str> = taken.filter_map(|call| call.to.as_deref()).collect();
        let share = show_number((workload.rate_peak.map_or(0.0, Rate::get) / total * 1e4).round() / 100.0);
        let services = services.into_iter().collect_vec().join(", ");
        format!("{id} {share}%{}{services}", if services.is_empty() { "" } else { ": " })
    };
    (brief.workload.len() > 1).then(|| brief.workload.iter().map(kind).collect_vec().join("; "))
}
