//! The fields of a brief as an agent needs them to write values: those of a table, and the most common ones.

use super::arguments::Object;
use crate::app::report::explain::with_names;
use crate::collect::CollectVec;
use crate::model::brief::path::{Named, named};
use crate::model::brief::record::Record;
use crate::model::brief::{Brief, Field, Ty, field_at};

/// The fields in which people usually describe a system, by table.
const COMMON: [(&str, &str); 14] = [
    ("brief", "purpose owner criticality"),
    ("workload.NAME", "entry_service datasets rate_peak rate_avg growth deadline"),
    ("slo.NAME", "workload sli objective threshold"),
    ("service.NAME", "replicas placement capacity service_time.mean availability external datasets latency.p99"),
    (
        "call.NAME",
        "from to timeout attempts backoff.kind backoff.jitter retry_budget.kind idempotency.mode async queue",
    ),
    (
        "dataset.NAME",
        "class product rpo rto cap_on_partition replication.scheme replication.n replication.r replication.w",
    ),
    ("dataset.NAME.operation.NAME", "kind consistency"),
    ("queue.NAME", "on delivery consumers"),
    ("cache.NAME", "on store hit_ratio ttl"),
    ("lock.NAME", "purpose provider ttl hold_p99 fencing.token"),
    ("failure.NAME", "mode stance"),
    ("check.NAME", "text test"),
    ("scenario.NAME", "text load during set"),
    ("change.NAME", "after set"),
];

/// For each table, its common fields with the form of their values.
pub(super) fn common() -> Object {
    let table = |(table, names): (&str, &str)| {
        let field = |name: &str| Some((name.to_owned(), form(&(field_at(&format!("{table}.{name}"))?.ty)()).into()));
        (table.to_owned(), names.split(' ').filter_map(field).collect::<Object>().into())
    };
    COMMON.into_iter().map(table).collect()
}

/// A type in as few words as possible.
fn form(ty: &Ty) -> String {
    match ty {
        Ty::Quantity { example, .. } | Ty::Form { example, .. } => example.trim_matches('"').to_owned(),
        Ty::Words(words) => words.join("|"),
        Ty::Id(kinds) => format!("id of a {}", kinds.join(" or ")),
        Ty::List(of) => format!("[{}]", form(of)),
        Ty::Either(a, b) => format!("{}|{}", form(a), form(b)),
        other => other.words(),
    }
}

/// The full path and the fields of a table, whether or not `name` has the names of its entities.
pub(super) fn table(name: &str) -> Option<(String, &'static [Field])> {
    fn fields(ty: Ty) -> Option<(&'static str, &'static [Field])> {
        match ty {
            Ty::Record(fields) => Some(("", fields)),
            Ty::Map(fields) => Some((".NAME", fields)),
            Ty::List(of) => fields(*of).map(|(_, fields)| ("[]", fields)),
            Ty::Either(a, b) => fields(*a).or_else(|| fields(*b)),
            _ => None,
        }
    }
    if name.is_empty() {
        return Some((String::new(), Brief::fields()));
    }
    let path = with_names(name);
    match named(&path).ok()? {
        Named::Entity { fields, .. } => Some((path, fields)),
        Named::Field(field) => fields((field.ty)()).map(|(suffix, fields)| (path + suffix, fields)),
        Named::Element(ty) => fields(ty).map(|(_, fields)| (path, fields)),
    }
}

/// Lists the fields that an unknown one could be. A model guesses synonyms, so the nearest spelling would mislead it:
/// `retries` means `attempts`, not `max_retries`.
pub(super) fn unknown(path: &str) -> String {
    let mut above = path.rmatch_indices('.').map(|(end, _)| &path[..end]).chain([""]);
    let fields = above.find_map(table).map_or(&[][..], |(_, fields)| fields);
    let names: Vec<&str> = fields.iter().map(|field| field.name).collect_vec();
    format!("{path}: unknown field; expected one of {}", names.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_common_field_exists() {
        let listed = common();
        for (table, names) in COMMON {
            assert!(listed[table].as_object().unwrap().keys().eq(names.split(' ')), "{table}");
        }
    }
}
