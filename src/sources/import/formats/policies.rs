//! Policies of a Kubernetes cluster: the pods that they select, and the election of a leader.

use std::collections::HashMap;

use crate::collect::CollectVec;
use crate::model::brief::{Confidence, Value};
use crate::sources::import::join::System;
use crate::sources::import::resources::{About, Fact, Kept, Rank, Resources, Workload};
use crate::sources::import::source::Source;
use crate::sources::import::units::{go_duration, span, table};

/// The workloads with each label.
pub(super) type Index<'r> = HashMap<(&'r str, &'r str), Vec<usize>>;

pub(super) fn index(workloads: &[Workload]) -> Index<'_> {
    let mut out = Index::new();
    for (i, workload) in workloads.iter().enumerate() {
        for (key, text) in &workload.labels {
            out.entry((key, text)).or_default().push(i);
        }
    }
    out
}

/// The workloads that have all labels that a policy stores under the prefix `word`.
pub(super) fn chosen(kept: &Kept, word: &str, index: &Index<'_>, workloads: &[Workload]) -> Vec<usize> {
    let wanted = kept.settings.iter().filter_map(|s| Some((s.key.strip_prefix(word)?, s.text.as_str())));
    let wanted: Vec<(&str, &str)> = wanted.collect_vec();
    let rarest = wanted.iter().map(|label| index.get(label).map_or(&[][..], Vec::as_slice)).min_by_key(|of| of.len());
    let fits = |w: &Workload| {
        w.name.near(&kept.name) && wanted.iter().all(|(key, text)| w.labels.iter().any(|(k, v)| k == key && v == text))
    };
    rarest.into_iter().flatten().copied().filter(|i| fits(&workloads[*i])).collect_vec()
}

/// The flags of controllers that elect a leader, with the fields and the defaults of the Kubernetes client.
const LEASE: [(&str, &str, f64); 3] =
    [("lease-duration", "ttl", 15_000.0), ("renew-deadline", "renew", 10_000.0), ("retry-period", "retry", 2_000.0)];

/// The lease of a controller that elects a leader. It has no fencing token: two may lead for a while.
pub(super) fn leases(system: &System, found: &Resources, out: &mut Vec<Fact>) {
    for service in &system.services {
        let texts = || service.workloads.iter().flat_map(|w| &found.workloads[*w].texts).filter(|t| t.name.is_empty());
        let flag = |text: &str| text.trim_start_matches('-').to_owned();
        let on = |text: &str| {
            let flag = flag(text);
            let (name, value) = flag.split_once('=').unwrap_or((&flag, "true"));
            matches!(name, "leader-elect" | "enable-leader-election" | "leader-election") && value == "true"
        };
        let Some(elects) = texts().find(|t| on(&t.text)) else { continue };
        let mut add = |field: &'static str, value: Value, source: Source| {
            let about = About::Entity(format!("lock.{}", service.id));
            let rank = Rank::Service;
            out.push(Fact { about, field: field.into(), value, source, confidence: Confidence::Med, rank });
        };
        for (name, field, usual) in LEASE {
            let stated = texts().find_map(|t| {
                let flag = flag(&t.text);
                let (key, value) = flag.split_once('=')?;
                Some((go_duration(value).filter(|_| key.ends_with(name))?, t.place.clone()))
            });
            match stated {
                Some((ms, place)) => add(field, span(ms).into(), Source::at(place)),
                None => add(
                    field,
                    span(usual).into(),
                    Source::Default { product: "Kubernetes", because: elects.place.clone() },
                ),
            }
        }
        add("fencing", table([("token", "none".into())]), Source::at(elects.place.clone()));
    }
}
