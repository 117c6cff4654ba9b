//! Matches each claim with the failure modes, tests, metrics, alerts and owners that cover it.

use crate::collect::{CollectVec, OptionalList};
use crate::evaluation::promises::Promises;
use crate::model::brief::{Brief, FailureMode, Or, Stance};

use super::kinds::{Claim, Kind};

/// A claim with its evidence, as paths in the brief.
#[derive(Debug, Clone, PartialEq)]
pub struct Row {
    pub claim: Claim,
    /// Listed failures that can violate it.
    pub failures: Vec<String>,
    /// Experiments, load tests and model checks that test it.
    pub proofs: Vec<String>,
    /// Metrics that would detect a violation.
    pub metrics: Vec<String>,
    /// Alerts on those metrics.
    pub alerts: Vec<String>,
    /// The owners of the services involved, or the owner of the brief.
    pub owners: Vec<String>,
}

impl Row {
    /// The kinds of evidence that are missing, each with a message that suggests how to add it.
    pub fn gaps(&self) -> Vec<(&'static str, String)> {
        let kind = self.claim.kind;
        let mut out = Vec::new();
        if self.failures.is_empty() {
            let modes: Vec<&str> = self.claim.threats.iter().map(|m| m.word()).collect_vec();
            out.push(("failure", format!("no failure mode listed{}", suggested_entries(&modes))));
        }
        if self.proofs.is_empty() {
            // A claim about one failure mode uses the experiment for that mode; other claims use those of their kind.
            let one = match (kind.experiments, self.claim.threats.as_slice()) {
                ([], [mode]) => crate::evaluation::rules::injection(*mode),
                _ => ("", ""),
            };
            let entries = match one {
                ("", _) => suggested_entries(kind.experiments),
                (entry, inject) => format!(" ({entry}: {inject})"),
            };
            out.push(("experiment", format!("no experiment or test{entries}")));
        }
        if self.metrics.is_empty() {
            out.push(("metric", format!("no metric{}", suggested_entries(kind.metrics))));
        }
        if self.alerts.is_empty() {
            out.push(("alert", "no alert".to_owned()));
        }
        if self.owners.is_empty() {
            out.push(("owner", "no owner".to_owned()));
        }
        out
    }
}

/// " (E01, E04 would)": the catalogue entries that would close a gap.
fn suggested_entries(entries: &[&str]) -> String {
    if entries.is_empty() { String::new() } else { format!(" ({} would)", entries.join(", ")) }
}

/// One row for each promise, in their order.
pub(crate) fn coverage(brief: &Brief, promises: &Promises) -> Vec<Row> {
    let mut rows = Vec::new();
    for promise in promises.all() {
        let claim = Kind::named(promise.slug).claim(brief, promise.at.to_string(), promise.text.to_string());
        rows.push(row(brief, claim));
    }
    rows
}

pub(crate) fn row(brief: &Brief, claim: Claim) -> Row {
    let failures = failures(brief, &claim);
    let proofs = proofs(brief, &claim, &failures);
    let metrics = metrics(brief, &claim, &failures);
    let alerts = alerts(brief, &claim, &metrics);
    let owners = owners(brief, &claim);
    let named = |kind: &str, ids: Vec<String>| ids.into_iter().map(|id| format!("{kind}.{id}")).collect_vec();
    let mut metrics = named("metric", metrics);
    // An objective with a good event measures itself.
    if let ("slo", id) = entity(&claim)
        && brief.slo.get(id).is_some_and(|s| s.good_event.is_some())
    {
        metrics.push(claim.at.clone());
    }
    Row { failures: named("failure", failures), metrics, alerts: named("alert", alerts), owners, proofs, claim }
}

/// The kind and the id of the entity that makes a claim.
fn entity(claim: &Claim) -> (&str, &str) {
    let mut steps = claim.at.split('.');
    (steps.next().unwrap_or_default(), steps.next().unwrap_or_default())
}

/// The workload of an objective or of a peak load.
fn workload_of<'a>(brief: &'a Brief, claim: &'a Claim) -> Option<&'a str> {
    match entity(claim) {
        ("slo", id) => brief.slo.get(id)?.workload.as_deref(),
        ("workload", id) => Some(id),
        _ => None,
    }
}

fn failures(brief: &Brief, claim: &Claim) -> Vec<String> {
    if let ("failure", id) = entity(claim) {
        return vec![id.to_owned()];
    }
    let threat = |m: Option<FailureMode>| m.is_some_and(|m| claim.threats.contains(&m));
    let strikes = |f: &crate::model::brief::Failure| {
        let Some(scope) = &f.scope else { return true };
        // A zone or region affects everything in it; a dataset or service affects only itself and its users.
        scope.iter().any(|s| match s.id.split_once('.') {
            Some((kind @ ("dataset" | "service"), id)) => concerns(brief, claim, kind, id),
            _ => true,
        })
    };
    let assumed = |s: Option<Stance>| s != Some(Stance::OutOfScope);
    let found = brief.failure.iter().filter(|(_, f)| threat(f.mode) && assumed(f.stance) && strikes(f));
    found.map(|(id, _)| id.to_string()).collect_vec()
}

/// Whether a claim is about this entity, or about one that uses it or is used by it.
fn concerns(brief: &Brief, claim: &Claim, kind: &str, id: &str) -> bool {
    let (of, name) = entity(claim);
    if (of, name) == (kind, id) {
        return true;
    }
    let uses = |service: &str, dataset: &str| {
        brief.service.get(service).is_some_and(|s| s.datasets.elements().any(|d| d.id.as_ref() == dataset))
    };
    match (of, kind) {
        ("dataset", "service") => uses(id, name),
        ("call", "service") => {
            brief.call.get(name).is_some_and(|c| [&c.from, &c.to].iter().any(|end| end.as_deref() == Some(id)))
        }
        ("lock", "dataset") => brief
            .lock
            .get(name)
            .is_some_and(|l| l.store.as_deref() == Some(id) || l.protects.elements().any(|p| p.id.as_ref() == id)),
        ("transaction", _) => {
            let participants = brief.transaction.get(name).and_then(|transaction| transaction.participants.as_ref());
            participants.into_iter().flatten().any(|one| one.id.rsplit('.').next() == Some(id))
        }
        // An objective is about a whole path through the system.
        ("slo" | "workload" | "failure", _) => true,
        _ => false,
    }
}

fn proofs(brief: &Brief, claim: &Claim, failures: &[String]) -> Vec<String> {
    let kind = claim.kind;
    let mut out = Vec::new();
    for (id, e) in &brief.experiment {
        let tests: Vec<&str> = match &e.failure {
            Some(Or::A(one)) => vec![one.id.as_ref()],
            Some(Or::B(many)) => many.iter().map(|f| f.id.as_ref()).collect_vec(),
            None => Vec::new(),
        };
        let aimed = match e.target.as_ref().map(|t| t.id.as_ref()) {
            Some(target) if brief.dataset.contains_key(target) => concerns(brief, claim, "dataset", target),
            Some(target) if brief.service.contains_key(target) => concerns(brief, claim, "service", target),
            _ => true,
        };
        let fits = tests.iter().any(|t| failures.iter().any(|f| f == t))
            || e.catalogue.as_deref().is_some_and(|c| kind.experiments.contains(&c));
        if aimed && fits {
            out.push(format!("experiment.{id}"));
        }
    }
    if let Some(workload) = workload_of(brief, claim) {
        let tests = brief.load_test.iter().filter(|(_, test)| test.workload.as_deref() == Some(workload));
        out.extend(tests.map(|(id, _)| format!("load_test.{id}")));
    }
    for (id, m) in &brief.model_check {
        let about = m.dataset.as_ref().map(|d| ("dataset", d.id.as_ref()));
        let about = about.or_else(|| m.lock.as_ref().map(|l| ("lock", l.id.as_ref())));
        let speaks = m.property.map_or(!kind.properties.is_empty(), |p| kind.properties.contains(&p));
        if speaks && about == Some(entity(claim)) {
            out.push(format!("model_check.{id}"));
        }
    }
    out
}

fn metrics(brief: &Brief, claim: &Claim, failures: &[String]) -> Vec<String> {
    let (of, name) = entity(claim);
    let here = format!("{of}.{name}");
    let shows = |m: &crate::model::brief::Metric| {
        let on = m.on.as_ref().map(|on| on.id.as_ref());
        let detects = m.detects.elements().any(|f| failures.iter().any(|x| *x == *f.id));
        let watches = m.catalogue.as_deref().is_some_and(|c| claim.kind.metrics.contains(&c));
        // A transaction is measured at its participants.
        let is_participant = |on: &&str| {
            of == "transaction" && on.split_once('.').is_some_and(|(kind, id)| concerns(brief, claim, kind, id))
        };
        let on = on.filter(|on| !is_participant(on));
        // A metric on another entity counts only if it detects a relevant failure and the claim is system-wide.
        (detects && (matches!(of, "failure" | "slo" | "workload") || on.is_none_or(|on| on == here)))
            || (watches && on.is_none_or(|on| on == here))
    };
    brief.metric.iter().filter(|(_, m)| shows(m)).map(|(id, _)| id.to_string()).collect_vec()
}

fn alerts(brief: &Brief, claim: &Claim, metrics: &[String]) -> Vec<String> {
    let own = match entity(claim) {
        ("slo", id) => Some(id),
        _ => None,
    };
    let tells = |a: &crate::model::brief::Alert| {
        a.metric.as_ref().is_some_and(|m| metrics.iter().any(|x| *x == *m.id))
            || own.is_some_and(|id| a.slo.as_deref() == Some(id))
    };
    brief.alert.iter().filter(|(_, a)| tells(a)).map(|(id, _)| id.to_string()).collect_vec()
}

/// The owners of the services involved in a claim, or else the owner of the brief.
fn owners(brief: &Brief, claim: &Claim) -> Vec<String> {
    let (of, name) = entity(claim);
    let service = |id: &str| brief.service.get(id).and_then(|s| s.owner.clone());
    let holding = |dataset: &str| {
        let holds = |s: &&crate::model::brief::Service| s.datasets.elements().any(|d| d.id.as_ref() == dataset);
        brief.service.values().filter(holds).filter_map(|s| s.owner.clone()).collect_vec()
    };
    let mut out: Vec<String> = match of {
        "dataset" => holding(name),
        "call" => {
            // The caller owns a call to an external service.
            let outside = |s: &str| brief.service.get(s).is_some_and(crate::model::brief::Service::is_external);
            let ends = brief.call.get(name).map(|c| (c.to.as_ref().filter(|to| !outside(&to.id)), c.from.as_ref()));
            ends.and_then(|(to, from)| to.map_or_else(|| service(&from?.id), |to| service(&to.id)))
                .into_iter()
                .collect_vec()
        }
        "lock" => {
            let lock = brief.lock.get(name);
            let protects = lock.and_then(|l| l.protects.as_ref()).into_iter().flatten();
            protects.flat_map(|p| service(&p.id).map_or_else(|| holding(&p.id), |o| vec![o])).collect_vec()
        }
        "slo" | "workload" => {
            let workload = workload_of(brief, claim).and_then(|id| brief.workload.get(id));
            workload.and_then(|w| w.entry_service.as_ref()).and_then(|s| service(&s.id)).into_iter().collect_vec()
        }
        _ => Vec::new(),
    };
    out.sort();
    out.dedup();
    if out.is_empty() {
        out.extend(brief.brief.as_ref().and_then(|b| b.owner.clone()));
    }
    out
}
