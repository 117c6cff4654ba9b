//! The missing answers of a draft in groups, those that most findings depend on first.

use foldhash::HashSet;
use indexmap::IndexSet;

use super::design::Design;
use super::prose;
use crate::collect::CollectVec;
use crate::evaluation::numbers::dependencies;
use crate::model::brief::escape::code;
use crate::model::system::Provenance;
use crate::model::system::facts::ServiceView;
use crate::order::Order;

/// Missing answers that are given together.
struct Group {
    /// Path suffixes of the fields, with the table in front where the name is ambiguous.
    fields: &'static [&'static str],
    name: fn(&Design<'_>) -> String,
    /// The effect of the answers, with the known numbers.
    reason: fn(&Design<'_>) -> Option<String>,
}

/// The groups; those with equally many findings stay in this order.
static GROUPS: &[Group] = &[
    Group {
        fields: &["replication.placement", "service.placement", "region", "region.lat", "region.lon"],
        name: placement,
        reason: together,
    },
    Group {
        fields: &["call.timeout", "call.deadline", "call.attempts", "call.backoff", "call.retry_budget"],
        name: timeouts,
        reason: wait,
    },
    Group {
        fields: &["service.availability", "service.capacity", "service.util_peak", "slo.objective"],
        name: capacity,
        reason: objective,
    },
    Group { fields: &["dataset.rpo", "dataset.rto", "dataset.backup"], name: recovery, reason: backup },
    Group {
        fields: &["brief.owner", "brief.reviewers", "goal", "goal.text", "goal.measure", "goal.target"],
        name: |d| {
            if d.system().stated().goal().is_empty() { "Owner and goal" } else { "Owner, and the target of each goal" }
                .to_owned()
        },
        reason: |_| None,
    },
    Group {
        fields: &["workload.rate_peak", "workload.rate_avg", "workload.mix"],
        name: load,
        reason: |d| {
            let decide = if rate_and_mix_alike(d) { "They decide" } else { "It decides" };
            let what = if workload_lacks(d, ".rate_peak") {
                "how many instances the services need"
            } else {
                "the load on the leaders of the stores"
            };
            Some(format!("{decide} {what}."))
        },
    },
    Group {
        fields: &[
            "operation.consistency",
            "operation.under_partition",
            "dataset.cap_on_partition",
            "dataset.pacelc_else",
        ],
        name: consistency,
        reason: |_| Some("This decides what users see while replicas are out of step.".to_owned()),
    },
];

fn workload_lacks(design: &Design<'_>, field: &str) -> bool {
    design.missing.iter().any(|path| path.starts_with("workload.") && path.ends_with(field))
}

fn rate_and_mix_alike(design: &Design<'_>) -> bool {
    workload_lacks(design, ".rate_peak") == workload_lacks(design, ".mix")
}

fn load(design: &Design<'_>) -> String {
    match workload_lacks(design, ".rate_peak") {
        _ if rate_and_mix_alike(design) => "Peak rate and the share of writes",
        true => "Peak rate",
        false => "Share of writes",
    }
    .to_owned()
}

/// Whether a path ends in one of the fields of a group.
fn belongs(path: &str, fields: &[&str]) -> bool {
    fields.iter().any(|field| {
        // Most paths differ in their last letter.
        if path.as_bytes().last() != field.as_bytes().last() {
            return false;
        }
        let (table, name) = field.rsplit_once('.').unwrap_or(("", field));
        let mut steps = path.rsplit('.');
        steps.next() == Some(name) && (table.is_empty() || steps.any(|step| step == table))
    })
}

/// Related missing answers, and why they matter.
#[derive(Debug)]
pub struct Wanted {
    /// In Markdown: "Placement of the three replicas of `orders`".
    pub name: String,
    pub reason: Option<String>,
    pub paths: Vec<String>,
}

/// Services without a stated availability, except those that no request waits for.
fn without_availability(d: &Design<'_>) -> Vec<&'static str> {
    let needs: Option<Vec<_>> = d.system().workloads().map(|x| dependencies(d.system(), &x)).collect();
    let awaited: Option<HashSet<_>> = needs
        .filter(|all| !all.is_empty())
        .map(|all| all.iter().flat_map(|of| &of.services).map(|need| need.service.id.address()).collect());
    let counts = |s: &ServiceView<'_>| {
        awaited.as_ref().is_none_or(|all| all.contains(&s.id.address()))
            || d.missing.contains(&s.at.field("availability").to_string())
    };
    d.system().services().filter(|s| s.availability().absent() && counts(s)).map(|s| s.id.text()).collect_vec()
}

/// Paths of availabilities that are not stated. They are not required, but an objective needs them.
fn missing_availabilities<'a>(design: &'a Design<'_>, fields: &[&str]) -> impl Iterator<Item = String> + 'a {
    let asked = fields.contains(&"service.availability") && without_capacity(design).is_empty();
    let open = if asked { without_availability(design) } else { Vec::new() };
    open.into_iter().map(|id| format!("service.{id}.availability")).filter(|path| !design.missing.contains(path))
}

/// Whether the path is a utilisation that can be calculated once the missing capacity is stated.
fn is_derivable(design: &Design<'_>, path: &str) -> bool {
    path.strip_suffix(".util_peak").is_some_and(|at| design.missing.contains(&format!("{at}.capacity")))
}

/// The groups of missing answers that most findings depend on.
pub fn most_important(design: &Design<'_>, most: usize) -> Vec<Wanted> {
    let open = |g: &&Group| design.missing.iter().any(|path| belongs(path, g.fields));
    let findings = |g: &Group| {
        let rests = |t: &Provenance| t.assumed().any(|input| belongs(&input.at.to_string(), g.fields));
        design.report.open.iter().filter(|f| rests(&f.trace)).count()
    };
    let mut groups: Vec<(usize, &Group)> = GROUPS.iter().filter(open).map(|g| (findings(g), g)).collect_vec();
    groups.order_by_key(|(n, _)| std::cmp::Reverse(*n));
    let item = |(_, g): &(usize, &Group)| Wanted {
        name: (g.name)(design),
        reason: (g.reason)(design),
        paths: missing_availabilities(design, g.fields)
            .chain(g.fields.iter().flat_map(|f| design.missing.iter().filter(|path| belongs(path, &[*f]))).cloned())
            .filter(|path| !is_derivable(design, path))
            .collect_vec(),
    };
    groups.iter().take(most).map(item).collect_vec()
}

fn placement(d: &Design<'_>) -> String {
    let open: Vec<&String> = d.missing.iter().filter(|path| path.ends_with(".placement")).collect_vec();
    let services: Option<Vec<&str>> =
        open.iter().map(|path| path.strip_prefix("service.")?.strip_suffix(".placement")).collect();
    if let Some(services) = services.filter(|all| !all.is_empty()) {
        return format!("Placement of the instances of {}", prose::names(&services, 3));
    }
    let replicas = d.data.as_ref().map(|d| (d.replication().n(), d.id)).and_then(|(n, id)| {
        let stated = n.stated();
        Some((n.value.filter(|n| *n > 1 && stated)?, id))
    });
    replicas.map_or("Placement of replicas and services".to_owned(), |(n, id)| {
        format!("Placement of the {} of {}", prose::counted(n, "replica"), code(id))
    })
}

#[allow(clippy::unnecessary_wraps)] // One signature for all reasons.
fn together(_: &Design<'_>) -> Option<String> {
    Some("In a single zone, they would fail together.".to_owned())
}

fn timeouts(d: &Design<'_>) -> String {
    let open = d.system().calls().filter(|c| c.is_awaited() && c.timeout().absent()).collect_vec();
    match open.as_slice() {
        [c] => match (c.caller(), c.callee()) {
            (Some(from), Some(to)) => format!("Timeout of the call from {} to {}", code(from.id), code(to.id)),
            _ => "Timeout of the call".to_owned(),
        },
        [] => "Deadlines and retries of the calls".to_owned(),
        all => {
            let callees: IndexSet<&str> = all.iter().filter_map(|c| Some(c.callee()?.id.text())).collect();
            format!("Timeouts of the calls to {}", prose::names(&Vec::from_iter(callees), 3))
        }
    }
}

/// Explains how the deadline limits each attempt.
#[allow(clippy::unnecessary_wraps)] // One signature for all reasons.
fn wait(d: &Design<'_>) -> Option<String> {
    let deadline = d.workload.as_ref().and_then(|workload| *workload.stated().deadline());
    let Some((call, deadline)) = d.path.first().zip(deadline) else {
        let risk = if d.system().calls().all(|c| !c.is_awaited() || c.timeout().stated()) {
            "Without a deadline, work continues after the user has given up."
        } else {
            "Without a timeout, a slow service also stops its callers."
        };
        return Some(risk.to_owned());
    };
    let attempts = call.retry().attempts;
    let each = prose::time(deadline.get() / f64::from(attempts));
    let deadline = prose::stated_time(deadline);
    if attempts < 2 || !call.attempts().stated() {
        return Some(format!("Users wait at most {deadline}."));
    }
    Some(format!(
        "Users wait at most {deadline}, and {} are planned. Each attempt then has less than {}.",
        prose::counted(attempts.into(), "attempt"),
        each.beside(&deadline)
    ))
}

/// Services whose capacity is a missing answer.
fn without_capacity<'a>(d: &'a Design<'_>) -> Vec<&'a str> {
    d.missing.iter().filter_map(|path| path.strip_prefix("service.")?.strip_suffix(".capacity")).collect_vec()
}

fn capacity(d: &Design<'_>) -> String {
    let (unmeasured, open) = (without_capacity(d), without_availability(d));
    if !unmeasured.is_empty() {
        format!("Capacity of {}", prose::names(&unmeasured, 3))
    } else if open.is_empty() {
        "Capacity of the services".to_owned()
    } else {
        format!("Availability of {}", prose::names(&open, 3))
    }
}

fn objective(d: &Design<'_>) -> Option<String> {
    if !without_capacity(d).is_empty() || without_availability(d).is_empty() {
        return Some("Without it, nothing says whether the peak load can be handled.".to_owned());
    }
    let Some(stated) = d.objective().and_then(|slo| *slo.stated().objective()) else {
        return Some("It decides which objective is possible.".to_owned());
    };
    let up = d.number("D04", "", &d.workload.as_ref()?.at)?;
    let target = 1.0 - stated.get();
    let stated = prose::stated_share(stated);
    if 1.0 - up <= target * 1.01 {
        return Some(format!(
            "With the default of 99.9% each, the objective of {stated} leaves no time for failovers."
        ));
    }
    Some(format!(
        "With the default of 99.9% each, the calculated availability is {}; the objective is {stated}.",
        prose::availability(1.0 - up, target).beside(&stated)
    ))
}

fn recovery(d: &Design<'_>) -> String {
    let open = |field: &str| {
        d.missing.iter().filter_map(|path| path.strip_prefix("dataset.")?.strip_suffix(field)).collect_vec()
    };
    let fields = [(".rpo", "RPO"), (".rto", "RTO"), (".backup", "backup")];
    let Some(id) = fields.iter().find_map(|(field, _)| open(field).first().copied()) else {
        return "RPO and RTO".to_owned();
    };
    let names: Vec<&str> =
        fields.iter().filter(|(field, _)| open(field).contains(&id)).map(|(_, name)| *name).collect_vec();
    format!("{} of {}", prose::capital(&prose::list(&names)), code(id))
}

#[allow(clippy::unnecessary_wraps)] // One signature for all reasons.
fn backup(d: &Design<'_>) -> Option<String> {
    let planned = d.data.as_ref().is_some_and(|d| d.stated().backup().is_some());
    Some(if planned {
        "Recovery targets decide how often a backup is taken.".to_owned()
    } else {
        "Recovery targets decide which backup is needed; no backup is stated.".to_owned()
    })
}

fn consistency(d: &Design<'_>) -> String {
    if !d.missing.iter().any(|path| path.ends_with(".consistency")) {
        let name = d.data.as_ref().map_or(String::new(), |d| format!(" of {}", code(d.id)));
        return format!("Behaviour{name} during a network partition");
    }
    let all = d.data.iter().flat_map(crate::model::system::facts::DatasetView::operations);
    let names: Vec<&str> = all.filter(|o| !o.claimed().stated()).map(|o| o.id.text()).collect_vec();
    if names.is_empty() {
        "Consistency of the operations".to_owned()
    } else {
        format!("Consistency of {}", prose::names(&names, 3))
    }
}
