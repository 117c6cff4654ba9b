//! Settings that change the meaning of those that the readers take, and so leave their fields open.

use super::{Cloud, Kind, Val};
use crate::collect::CollectVec;
use crate::model::brief::StoreProduct;
use crate::sources::import::formats::lookup::{Lookup, Open};
use crate::sources::import::resources::About;

struct Setting {
    kind: Kind,
    key: &'static str,
    /// Whether a value has the effect. One that is not known has it.
    counts: fn(&Val) -> bool,
    /// The settings that name the resources which it affects; empty for its own.
    affects: &'static str,
    fields: &'static [&'static str],
    why: &'static str,
}

const NUMBER: &[&str] = &["replicas", "max_replicas"];
const COPIES: &[&str] = &["replicas", "replication.scheme", "replication.n", "replication.failover.mode"];
const SCHEDULED: &str = "a schedule changes the number of instances";
const REPLICATED: &str = "it is replicated with another cluster";

const fn own(kind: Kind, key: &'static str, fields: &'static [&'static str], why: &'static str) -> Setting {
    Setting { kind, key, counts: |value| value.as_bool() != Some(false), affects: "", fields, why }
}

const CLUSTER_SOURCE: &str = "replication_source_identifier";
const SCALED: &str = "resource_id|autoscaling_group_name";

const SETTINGS: &[Setting] = &[
    Setting {
        affects: SCALED,
        ..own(Kind::ScalingPolicy, "scalable_target_action|min_size|max_size", NUMBER, SCHEDULED)
    },
    Setting { affects: SCALED, ..own(Kind::ScalingTarget, "ScheduledActions", NUMBER, SCHEDULED) },
    Setting {
        counts: |value| value.scalar().as_deref() != Some("units"),
        ..own(Kind::InstanceGroup, "desired_capacity_type", NUMBER, "its sizes do not count instances")
    },
    Setting {
        counts: |value| value.as_number() != Some(1.0),
        ..own(
            Kind::InstanceGroup,
            "mixed_instances_policy.launch_template.override.weighted_capacity|\
             MixedInstancesPolicy.LaunchTemplate.Overrides.WeightedCapacity",
            NUMBER,
            "its sizes do not count instances",
        )
    },
    Setting {
        counts: |value| value.scalar().as_deref() != Some("ROLLING"),
        ..own(
            Kind::ContainerService,
            "deployment_configuration.strategy",
            &["update.surge", "update.unavailable"],
            "this strategy does not roll",
        )
    },
    own(Kind::Cluster, "replication_source_identifier|global_cluster_identifier", &["replicas"], REPLICATED),
    Setting { affects: CLUSTER_SOURCE, ..own(Kind::Cluster, CLUSTER_SOURCE, &["replicas"], REPLICATED) },
    own(Kind::Database, "SourceDBClusterIdentifier", COPIES, "it is a replica of a cluster"),
    own(Kind::CacheGroup, "global_replication_group_id|PrimaryClusterId", COPIES, REPLICATED),
    Setting { affects: "PrimaryClusterId", ..own(Kind::CacheGroup, "PrimaryClusterId", COPIES, REPLICATED) },
    Setting {
        affects: "global_table_arn",
        ..own(Kind::TableReplica, "global_table_arn", &["replication.scheme"], "it has a replica in another region")
    },
    Setting {
        affects: "master_instance_name",
        ..own(Kind::GoogleDatabase, "replica_configuration.failover_target", COPIES, "this replica may take over")
    },
    Setting {
        counts: |value| value.as_number() != Some(1.0),
        ..own(Kind::AzureDatabase(StoreProduct::Postgresql), "cluster.size", COPIES, "its nodes hold different shards")
    },
    own(
        Kind::Managed(StoreProduct::Cosmosdb),
        "multiple_write_locations_enabled|enable_multiple_write_locations",
        &["replication.scheme"],
        "several regions take writes, and the last write wins by default",
    ),
];

pub(super) fn read(cloud: &mut Cloud<'_>) {
    let stack = cloud.stack;
    let named = |i: usize, paths: &str| stack.targets(i, paths, |_| true).into_iter().map(|(to, _)| to);
    for setting in SETTINGS {
        for i in stack.of_kind(setting.kind) {
            let Lookup::Stated(value, place) = cloud.settings(i).find(setting.key) else { continue };
            if value.is_known() && !(setting.counts)(value) {
                continue;
            }
            let mut affected: Vec<usize> =
                if setting.affects.is_empty() { vec![i] } else { named(i, setting.affects).collect_vec() };
            // A schedule names the target of an autoscaler, which names the service.
            let scalers = affected.iter().filter(|i| stack.resources[**i].kind == Kind::ScalingTarget);
            affected.extend(scalers.flat_map(|i| named(*i, SCALED)).collect_vec());
            affected.retain(|to| cloud.workloads.contains_key(to));
            for (to, field) in affected.iter().flat_map(|to| setting.fields.iter().map(move |field| (*to, *field))) {
                let about = if field.starts_with("replication.") { About::Dataset } else { About::Service };
                cloud.writer(about(cloud.party(to)), to, "").open(field, Open::new(place.clone(), setting.why));
            }
        }
    }
}
