//! Section 2, overload: capacity, queues, admission limits, load shedding, resource limits and caches.

use super::Source;
use crate::collect::CollectVec;
use crate::documents::export::block::{Block, Table};
use crate::documents::export::cell::{field, known, share, stated};
use crate::documents::export::escape::code;
use crate::documents::export::rest::Place;
use crate::evaluation::numbers::Figure;
use crate::model::system::facts::ServiceView;

/// Services, queues, limits and caches, with their calculated utilisation.
pub fn overload(s: &Source<'_>) -> Block {
    let mut block = Block::new();
    services(s, &mut block);
    waiting(s, &mut block);
    limits(s, &mut block);
    caches(s, &mut block);
    let ids = ["D19", "D28", "D29", "D30", "D31", "D33", "D59"];
    let figures: Vec<&Figure> = s.figures.iter().filter(|f| ids.contains(&f.id) && f.any_stated()).collect_vec();
    crate::documents::export::figures::table(&mut block, "Capacity and queueing:", &figures);
    block
}

fn services(s: &Source<'_>, block: &mut Block) {
    let w = s.system;
    let mut table = Table::new(&[
        "Service",
        "Owner",
        "Role",
        "Tier",
        "Zones",
        "Instances",
        "Capacity",
        "Peak utilisation",
        "Latency",
        "Service time",
        "Availability",
        "Datasets",
    ]);
    for v in w.services() {
        let at = |f: &'static str| v.at.field(f).to_string();
        table.row(vec![
            code(v.id),
            field(s, &at("owner")),
            role(s, &v),
            stated(s, &at("tier")),
            stated(s, &at("placement")),
            field(s, &at("replicas")),
            field(s, &at("capacity")),
            share(s, &v.util_peak()),
            stated(s, &at("latency")),
            stated(s, &at("service_time")),
            known(s, &v.availability()),
            field(s, &at("datasets")),
        ]);
    }
    if table.rows.is_empty() {
        block.text("**not stated**: no services.");
    }
    block.table(&table);
    block.rest([Place::each("service")]);
}

/// The role of a service, and whether it is external.
fn role(s: &Source<'_>, v: &ServiceView<'_>) -> String {
    let role = stated(s, &v.at.field("role").to_string());
    let Some(external) = v.stated().external() else { return role };
    s.mark_printed(&v.at.field("external").to_string());
    match (external, role.as_str()) {
        (false, _) => role,
        (true, "-" | "") => "external".to_owned(),
        (true, _) => format!("{role}, external"),
    }
}

fn waiting(s: &Source<'_>, block: &mut Block) {
    let w = s.system;
    let mut queues = Table::new(&[
        "Queue",
        "Location",
        "Kind",
        "Operations",
        "Ordering",
        "Arrival rate",
        "Processing rate",
        "Consumers",
        "Bound",
        "Maximum message age",
        "Largest backlog",
        "Delivery",
        "Max deliveries",
        "Dead-letter queue",
    ])
    .caption("Queues:");
    for q in w.queues() {
        let cell = |f: &'static str| stated(s, &q.at.field(f).to_string());
        queues.row(vec![
            code(q.id),
            field(s, &q.at.field("on").to_string()),
            known(s, &q.kind()),
            cell("operations"),
            cell("ordering"),
            cell("rate_in"),
            cell("rate_out"),
            cell("consumers"),
            known(s, &q.bound()),
            known(s, &q.max_age()),
            cell("backlog"),
            known(s, &q.delivery()),
            known(s, &q.max_receives()),
            known(s, &q.dlq()),
        ]);
    }
    block.table(&queues);
    block.rest([Place::each("queue")]);
}

/// Admission limits, load shedding and resource limits.
fn limits(s: &Source<'_>, block: &mut Block) {
    let w = s.system;
    let mut limiters = Table::new(&["Limiter", "Location", "Kind", "Limit", "Signal"]).caption("Admission limits:");
    for v in w.limiters() {
        let cell = |f: &str| field(s, &format!("{}.{f}", v.at));
        limiters.row(vec![
            code(v.id),
            cell("on"),
            known(s, &v.kind()),
            cell("limit"),
            stated(s, &format!("{}.signal", v.at)),
        ]);
    }
    block.table(&limiters);
    block.rest([Place::each("limiter")]);
    let mut sheds = Table::new(&["Shedding", "Location", "Kind", "Shed first", "Threshold"]).caption("Load shedding:");
    for v in w.sheds() {
        sheds.row(vec![
            code(v.id),
            field(s, &v.at.field("on").to_string()),
            known(s, &v.kind()),
            known(s, &v.order()),
            known(s, &v.threshold()),
        ]);
    }
    block.table(&sheds);
    block.rest([Place::each("shed")]);
    if sheds.rows.is_empty() && !w.stated().service().is_empty() {
        block.text("**not stated** (Q34): no load shedding.");
    }
    let mut limits =
        Table::new(&["Limit", "Of", "Kind", "Maximum", "Peak use", "Grows with"]).caption("Resource limits:");
    for v in w.limits() {
        let cell = |f: &str| field(s, &format!("{}.{f}", v.at));
        limits.row(vec![
            code(v.id),
            cell("service"),
            cell("kind"),
            cell("limit"),
            cell("peak_use"),
            known(s, &v.grows_with()),
        ]);
    }
    block.table(&limits);
    block.rest([Place::each("limit")]);
}

fn caches(s: &Source<'_>, block: &mut Block) {
    let w = s.system;
    let mut caches = Table::new(&[
        "Cache",
        "Location",
        "Backing store",
        "Hit ratio",
        "TTL",
        "Stampede protection",
        "Cold start tested",
    ])
    .caption("Caches:");
    for v in w.caches() {
        caches.row(vec![
            code(v.id),
            field(s, &v.at.field("on").to_string()),
            stated(s, &v.at.field("store").to_string()),
            known(s, &v.hit_ratio()),
            known(s, &v.ttl()),
            known(s, &v.stampede_guard()),
            known(s, &v.cold_tested()),
        ]);
    }
    block.table(&caches);
    block.rest([Place::each("cache")]);
}
