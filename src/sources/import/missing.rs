//! Fields that the files do not state: one question for each field, however many services and calls lack it.

use std::collections::{HashMap, HashSet};

use super::merge::EVERY_ZONE;
use super::resources::{Remark, RemarkKind};
use super::source::Imported;
use crate::collect::CollectVec;
use crate::model::brief::{Value, to_id};
use crate::text::{count, some_of};

/// A field and which values of it count.
type Condition = (&'static str, fn(&Value) -> bool);

/// A field that few files state and many numbers need.
struct ExpectedField {
    /// The kind of entity that has it.
    kind: &'static str,
    field: &'static str,
    /// Other fields that answer the question as well.
    or: &'static [&'static str],
    /// The field and the entities in the report: `timeout`, `calls`.
    nouns: (&'static str, &'static str),
    why: &'static str,
    question: &'static str,
    /// Whether calls to stores need it as well; their clients are configured separately.
    of_stores: bool,
    /// A field of the same entity, and which values of it lead to the question.
    when: Option<Condition>,
}

const EXPECTED_FIELDS: &[ExpectedField] = &[
    ExpectedField {
        kind: "call",
        field: "timeout",
        or: &["deadline.value"],
        nouns: ("timeout", "call"),
        why: "no file sets one",
        question: "What timeout do the clients set?",
        of_stores: true,
        when: None,
    },
    ExpectedField {
        kind: "call",
        field: "attempts",
        or: &[],
        nouns: ("attempts", "call"),
        why: "no file sets them",
        question: "Do the clients retry?",
        of_stores: false,
        when: None,
    },
    ExpectedField {
        kind: "service",
        field: "placement",
        or: &[],
        nouns: ("placement", "service"),
        why: "no file names zones",
        question: "In how many zones do the nodes run?",
        of_stores: true,
        when: None,
    },
    ExpectedField {
        kind: "dataset",
        field: "backup.kind",
        or: &["backup"],
        nouns: ("backup", "dataset"),
        why: "no file describes one",
        question: "Is this data kept anywhere else?",
        of_stores: true,
        when: None,
    },
    ExpectedField {
        kind: "dataset",
        field: "replication.placement",
        or: &[],
        nouns: ("placement of replicas", "dataset"),
        why: "no file names zones",
        question: "Are the replicas in different zones?",
        of_stores: true,
        when: Some(("replication.n", |n| n.as_integer().is_some_and(|n| n > 1))),
    },
    ExpectedField {
        kind: "dataset",
        field: "replication.acks",
        or: &[],
        nouns: ("acks", "dataset"),
        why: "producers set them",
        question: "Do all producers use acks=all?",
        of_stores: true,
        when: Some(("replication.in_sync.set", |set| set.as_str() == Some("dynamic"))),
    },
    ExpectedField {
        kind: "dataset",
        field: "rpo",
        or: &[],
        nouns: ("RPO", "dataset"),
        why: "replication is asynchronous",
        question: "How many seconds of writes may a failover lose?",
        of_stores: true,
        when: Some(("replication.scheme", |scheme| scheme.as_str() == Some("single_leader_async"))),
    },
];

/// The remarks about fields that no file states.
pub fn missing(values: &[Imported], out: &mut Vec<Remark>) {
    // A placement over unnamed zones does not give the number of zones.
    let counted = |v: &&Imported| !v.path.ends_with(".placement") || !v.value.to_string().contains(EVERY_ZONE);
    let known: HashSet<&str> = values.iter().filter(counted).map(|v| v.path.as_str()).collect();
    let by_path: HashMap<&str, &Value> = values.iter().map(|v| (v.path.as_str(), &v.value)).collect();
    let mut seen = HashSet::new();
    let entities: Vec<(&str, &str)> = values
        .iter()
        .filter_map(|v| {
            let (kind, rest) = v.path.split_once('.')?;
            let id = rest.split('.').next()?;
            seen.insert((kind, id)).then_some((kind, id))
        })
        .collect_vec();
    // Calls to stores: a dataset has the id of its service.
    let datasets: HashSet<&str> = entities.iter().filter(|(kind, _)| *kind == "dataset").map(|(_, id)| *id).collect();
    let to_store = |v: &&Imported| {
        v.path.rsplit('.').next() == Some("to") && v.value.as_str().is_some_and(|to| datasets.contains(to))
    };
    let to_stores: HashSet<&str> = values.iter().filter(to_store).filter_map(|v| v.path.split('.').nth(1)).collect();
    for wanted in EXPECTED_FIELDS {
        let has = |id: &str, field: &str| known.contains(format!("{}.{id}.{field}", wanted.kind).as_str());
        let asked = |id: &str| {
            wanted.when.is_none_or(|(field, fits)| {
                let path = format!("{}.{id}.{field}", wanted.kind);
                by_path.get(path.as_str()).is_some_and(|value| fits(value))
            })
        };
        let without = |id: &str| {
            let stated = has(id, wanted.field) || wanted.or.iter().any(|field| has(id, field));
            !stated && asked(id) && (wanted.of_stores || !to_stores.contains(id))
        };
        let open: Vec<&str> =
            entities.iter().filter(|(kind, id)| *kind == wanted.kind && without(id)).map(|(_, id)| *id).collect_vec();
        let Some(first) = open.first() else { continue };
        let (field, entity) = wanted.nouns;
        let of = if open.len() == 1 { (*first).to_owned() } else { count(open.len(), entity) };
        out.push(Remark {
            kind: RemarkKind::NotFound,
            what: format!("{field} of {of}"),
            text: format!("{}. {}", wanted.why, wanted.question),
            question: Some((format!("{}.{first}.{}", wanted.kind, wanted.field), wanted.question.to_owned())),
        });
    }
    callers(values, &entities, out);
}

/// Services that no call reaches: their address is probably in the code of others.
fn callers(values: &[Imported], entities: &[(&str, &str)], out: &mut Vec<Remark>) {
    let field = |name: &str| {
        let of = |v: &Imported| v.path.strip_suffix(name).map(|_| v.value.as_str().unwrap_or_default().to_owned());
        values.iter().filter_map(of).collect::<HashSet<String>>()
    };
    let (called, entry) = (field(".to"), field(".entry_service"));
    let stored: HashSet<&str> = entities.iter().filter(|(kind, _)| *kind == "dataset").map(|(_, id)| *id).collect();
    let services =
        || entities.iter().filter(|(kind, id)| *kind == "service" && !stored.contains(id)).map(|(_, id)| *id);
    let open: Vec<&str> = services().filter(|id| !called.contains(*id) && !entry.contains(*id)).collect_vec();
    // Where many addresses are known, the others may be programs that nothing calls.
    let calls = entities.iter().filter(|(kind, _)| *kind == "call").count();
    if open.len() < 3 || calls * 2 > services().count() {
        return;
    }
    let caller = entry.iter().next().map_or("client", String::as_str);
    let named = some_of(&open, if open.len() > 3 { 2 } else { 3 });
    out.push(Remark {
        kind: RemarkKind::NotFound,
        what: format!("callers of {} services", open.len()),
        text: format!("no file contains their addresses. Who calls {named}?"),
        question: Some((format!("call.{}.to", to_id(&format!("{caller}-{}", open[0]))), format!("Who calls {named}?"))),
    });
}
