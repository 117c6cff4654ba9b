//! Flexible servers, Azure Cache for Redis, Container Apps, App Service and the queues of Service Bus.

use super::compute::at_least;
use super::{Cloud, Kind, stores};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::sources::import::formats::lookup::{Lookup, Open};
use crate::sources::import::resources::About;
use crate::sources::import::units::go_duration;

pub(super) const PROVIDER: &str = "Azure";

pub(super) fn read(cloud: &mut Cloud<'_>) {
    let stack = cloud.stack;
    let is_replica = |i: &usize| {
        let settings = &stack.resources[*i].settings;
        settings.is("create_mode", "replica") && !settings.is("replication_role", "none")
    };
    for product in [StoreProduct::Postgresql, StoreProduct::Mysql] {
        let kind = Kind::AzureDatabase(product);
        for i in stack.of_kind(kind).filter(|i| !is_replica(i)) {
            let readers: Vec<usize> =
                stack.referrers(i, kind, "source_server_id").into_iter().filter(is_replica).collect_vec();
            database(cloud, i, product, &readers);
        }
    }
    stack.of_kind(Kind::AzureCache).for_each(|i| cache(cloud, i));
    stack.of_kind(Kind::ContainerApp).for_each(|i| container_app(cloud, i));
    stack.of_kind(Kind::WebApp).for_each(|i| web_app(cloud, i));
    stack.of_kind(Kind::AzureQueue).for_each(|i| queue(cloud, i));
}

fn database(cloud: &mut Cloud<'_>, i: usize, product: StoreProduct, readers: &[usize]) {
    let settings = cloud.settings(i);
    cloud.add(i, Some(product));
    stores::with_standby(cloud, i, settings.word("high_availability.mode").map(|mode| mode != "disabled"), readers);
    stores::dataset(cloud, i).default("backup.kind", "pitr");
}

fn cache(cloud: &mut Cloud<'_>, i: usize) {
    let settings = cloud.settings(i);
    cloud.add(i, Some(StoreProduct::Redis));
    let is_replicated = settings.word("sku_name").map(|sku| sku != "basic");
    let replicas = settings.count("replicas_per_primary|replicas_per_master");
    let nodes = is_replicated.clone().and_then(|is_replicated, place| {
        Lookup::combined(|| Ok(Lookup::Stated(if is_replicated { 1 + replicas.value_or(1)? } else { 1 }, place)))
    });
    stores::redis(cloud, i, nodes, is_replicated);
    stores::dataset(cloud, i).set("partitioning.shards", settings.count("shard_count").filter(|n| *n > 1).whole());
}

fn container_app(cloud: &mut Cloud<'_>, i: usize) {
    let settings = cloud.settings(i);
    cloud.add(i, None);
    let most = settings.count("template.max_replicas").filter(|n| *n > 0);
    cloud.replicas(i, at_least(settings.count("template.min_replicas")), PROVIDER);
    cloud.writer(About::Service(cloud.party(i)), i, PROVIDER).set("max_replicas", most.whole());
    if let Lookup::Stated(true, place) = settings.boolean("ingress.external_enabled") {
        cloud.entry(i, place, 2);
    }
}

fn web_app(cloud: &mut Cloud<'_>, i: usize) {
    let stack = cloud.stack;
    cloud.add(i, None);
    let is_off = |key: &str| cloud.settings(i).boolean(key).stated() == Some(false);
    if !is_off("enabled") {
        let rank = if is_off("public_network_access_enabled") { 3 } else { 2 };
        cloud.entry(i, cloud.place(i), rank);
    }
    let Some(plan) = stack.target(i, "service_plan_id", Kind::ServicePlan) else { return };
    let settings = cloud.settings(plan);
    let scalers =
        stack.referrers(plan, Kind::AzureScaler, "target_resource_id").into_iter().map(|one| cloud.settings(one));
    let scaler = scalers.into_iter().find(|one| one.boolean("enabled").get() != Ok(Some(false)));
    let is_elastic = |sku: String| ["y1", "fc", "ep"].iter().any(|start| sku.starts_with(start));
    let is_automatic = settings.word("sku_name").stated().is_some_and(is_elastic)
        || settings.boolean("premium_plan_auto_scale_enabled").value_or(false) != Ok(false);
    let workers = match scaler {
        _ if settings.boolean("per_site_scaling_enabled").stated() == Some(true) => {
            cloud.settings(i).count("site_config.worker_count")
        }
        Some(scaler) => {
            let minimums = scaler.all("profile").into_iter().map(|profile| profile.count("capacity.minimum"));
            at_least(minimums.min_by_key(|one| one.clone().stated()).unwrap_or(Lookup::Absent))
        }
        None if is_automatic => Lookup::Absent,
        None => settings
            .count("worker_count")
            .unless(Some(Open::new(cloud.place(plan), "no setting gives the number of workers"))),
    };
    cloud.replicas(i, workers, PROVIDER);
}

fn queue(cloud: &mut Cloud<'_>, i: usize) {
    let (settings, place) = (cloud.settings(i), cloud.place(i));
    let mut fields = cloud.writer(About::Entity(format!("queue.{}", cloud.reference(i))), i, "Service Bus");
    fields.stated("kind", "broker_queue", place);
    // `PT1M30S`.
    let lock = settings.word("lock_duration").known(|text| go_duration(text.strip_prefix("pt")?));
    fields.set_or("visibility", lock.span(), "1min");
    fields.set_or("max_receives", settings.count("max_delivery_count").whole(), 10);
    fields.default("dlq", true);
    fields.set_or("ordering", settings.boolean("requires_session").map(super::queues::ordering), "none");
}
