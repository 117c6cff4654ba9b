//! Complete flows with their invariants, to start from. In a template, `@db` is the id of a part and `$db` its name in SQL.

use dsbench_flows::design::identifier;

use crate::collect::OptionalList;
use crate::model::brief::catalogue::Kind;
use crate::model::brief::{Brief, DataClass, Dataset, Edit, StoreProduct, Value};

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Pattern {
    /// The word for `dsbench new`.
    pub name: &'static str,
    pub title: &'static str,
    pub about: &'static str,
    template: &'static str,
}

macro_rules! patterns {
    ($($constant:ident $name:literal $title:literal $about:literal;)+) => {
        $(pub(crate) const $constant: &Pattern = &Pattern {
            name: $name,
            title: $title,
            about: $about,
            template: include_str!(concat!("../../../../templates/flows/", $name, ".toml")),
        };)+
        pub(crate) const PATTERNS: &[&Pattern] = &[$($constant),+];
    };
}

patterns! {
    SEAT "seat" "Book a seat" "An example of four steps with a race, to watch and to repair.";
    KEY "idempotency-key" "Charge a card once" "An idempotency key, and a job that completes pending payments.";
    OUTBOX "outbox-inbox" "Publish with the write" "An outbox with its relay, and an inbox that drops duplicates.";
    CACHE "cache-aside" "Cache a row" "Cache-aside: a write deletes the key, and a TTL bounds staleness.";
    HOLD "expiring-hold" "Hold and confirm" "A hold that expires unless its owner confirms it.";
    JOBS "job-leases" "Run each job once" "A job queue in a table, with leases for its workers.";
    LOCK "fenced-lock" "Write under a lock" "A lock with a TTL of 15s, whose fencing token each write checks.";
    SAGA "saga-steps" "Change two services" "A saga whose compensation survives crashes and late calls.";
    WEBHOOK "webhook" "Handle a webhook" "Events of a provider that come twice and in any order.";
    VERSION "optimistic-update" "Update without a lock" "An optimistic update that checks the version of its row.";
    BLANK "flow" "Your own steps" "A flow to write yourself; it needs no invariant at first.";
}

#[derive(Debug, thiserror::Error)]
#[error("the template needs the name {0}, which is taken. Rename or remove yours first")]
pub(crate) struct NameTaken(String);

fn is_cache(dataset: &Dataset) -> bool {
    dataset.class == Some(DataClass::Cache) || dataset.product.is_some_and(|product| product.kind() == Kind::Cache)
}

fn takes_sql(dataset: &Dataset) -> bool {
    let has_sql = |product: StoreProduct| matches!(product.kind(), Kind::Relational | Kind::DistributedSql);
    dataset.keys.is_none() && !is_cache(dataset) && dataset.product.is_none_or(has_sql)
}

/// The part of a brief that plays each role, or else a free name.
fn roles(brief: &Brief) -> [(&'static str, String); 7] {
    let db = brief.dataset.iter().find(|(id, own)| takes_sql(own) && brief.queue.get(id).is_none()).map(|(id, _)| *id);
    let own = || brief.service.iter().filter(|(_, service)| !service.is_external());
    let writer = own().find(|(_, service)| service.datasets.elements().any(|used| Some(used.id) == db));
    let queue = brief.queue.iter().next();
    let parts = [
        ("db", "db", db),
        ("service", "shop", writer.or_else(|| own().next()).map(|(id, _)| *id)),
        (
            "provider",
            "stripe",
            brief.service.iter().find(|(id, service)| service.is_external() && !id.contains("mail")).map(|(id, _)| *id),
        ),
        (
            "cache",
            "cache",
            brief.dataset.iter().find(|(_, own)| is_cache(own) && own.tables.is_none()).map(|(id, _)| *id),
        ),
        ("queue", "events", queue.map(|(id, _)| *id)),
        ("consumer", "shipping", queue.and_then(|(_, own)| Some(own.on.as_ref()?.id))),
        ("lock", "numbering", brief.lock.keys().next().copied()),
    ];
    let is_taken = |name: &str| ["service", "dataset", "queue"].iter().any(|kind| brief.part(kind, name).is_some());
    parts.map(|(role, usual, known)| match known {
        Some(id) => (role, id.to_string()),
        None if is_taken(usual) => (role, format!("other-{usual}")),
        None => (role, usual.to_owned()),
    })
}

impl Pattern {
    pub fn named(name: &str) -> Option<&'static Self> {
        PATTERNS.iter().copied().find(|pattern| pattern.name.eq_ignore_ascii_case(name))
    }

    fn filled(&self, brief: &Brief) -> String {
        let roles = roles(brief);
        let product = brief.dataset.get(&roles[0].1).and_then(|db| db.engine.or(db.product));
        let is_mysql =
            std::iter::successors(product, |own| own.engine()).any(|own| ["mysql", "mariadb"].contains(&own.word()));
        let lines = self.template.lines().map(|line| match line.strip_suffix(" on conflict do nothing") {
            Some(insert) if is_mysql && line.contains("$db:") => {
                insert.replace("insert into", "insert ignore into") + "\n"
            }
            _ => format!("{line}\n"),
        });
        roles.iter().fold(lines.collect(), |text: String, (role, id)| {
            text.replace(&format!("@{role}"), id).replace(&format!("${role}"), &identifier(id))
        })
    }

    /// A brief of its own.
    pub fn brief(&self, title: &str) -> String {
        let tables = self
            .filled(&Brief::default())
            .replace("proposed = true", "proposed = true # Delete this line once the steps are yours.");
        format!("# {}\nschema = 5\n\n[brief]\ntitle = {}\n\n{tables}", self.about, Value::from(title))
    }

    /// Adds it under the names of a brief, whose parts keep their settings.
    pub fn edits(&self, brief: &Brief) -> Result<Vec<Edit>, NameTaken> {
        let (template, mut edits) = (self.filled(brief).parse::<toml::Table>().unwrap_or_default(), Vec::new());
        for (kind, entities) in &template {
            for (id, fields) in entities.as_table().into_iter().flatten() {
                let path = format!("{kind}.{id}");
                if !brief.has(&path) {
                    edits.push(Edit::create(&path));
                    let fields = fields.as_table().into_iter().flatten();
                    edits.extend(fields.map(|(field, value)| Edit::set(format!("{path}.{field}"), value.clone())));
                } else if kind == "flow" || kind == "invariant" {
                    return Err(NameTaken(path));
                } else if let Some(new) = fields.get("tables").and_then(Value::as_str) {
                    let old = brief
                        .dataset
                        .get(id)
                        .and_then(|own| own.tables.as_deref())
                        .map(|old| old.trim_end().trim_end_matches(';'));
                    edits.push(Edit::set(
                        path + ".tables",
                        old.map_or_else(|| new.to_owned(), |old| format!("{old};\n{new}")),
                    ));
                }
            }
        }
        Ok(super::with_implied_parts(brief, edits))
    }
}
