//! Datastores as they run: outside arbiters, published limits, and settings that no replicas can meet.

use dsbench::brief;
use dsbench::findings::{Grade, Listed};
use dsbench::numbers::derive;

use super::cli_support::Sandbox;
use super::lifecycle::{findings, grade};
use super::numbers::find;
use crate::support::sweep::sample;

const LOSSES: &str = "[region.eu.zone.a]\n[region.eu.zone.b]\n[failure.zone]\nmode = \"zone_loss\"\n\
                      stance = \"tolerate_degraded\"\n[failure.node]\nmode = \"node_loss\"\nstance = \"tolerate_degraded\"\n";

/// Two replicas in two zones that must tolerate the loss of either.
fn pair(dataset: &str, replication: &str) -> String {
    format!(
        "{LOSSES}[dataset.d]\n{dataset}\n[dataset.d.replication]\nn = 2\nplacement = [\"eu/a\", \"eu/b\"]\n{replication}"
    )
}

/// The rules about replicas that find a problem.
fn problems(body: &str) -> Vec<&'static str> {
    let about_replicas = |id: &&str| id.starts_with("QUO") || id.starts_with("FLV") || *id == "DUR-04";
    let mut all: Vec<_> = findings(body).iter().filter(|f| f.grade().is_problem()).map(|f| f.rule.id).collect();
    all.retain(about_replicas);
    all.sort_unstable();
    all
}

fn number(body: &str, key: &str) -> f64 {
    let brief = brief::read(&format!("schema = 3\n{body}\n")).unwrap();
    find(&derive(&brief), key).amount.number().unwrap()
}

const SYNC: &str = "scheme = \"single_leader_syncall\"";
const SEMI: &str = "scheme = \"single_leader_semisync\"\nk = 1";

#[test]
fn two_replicas_with_an_arbiter_tolerate_the_loss_of_one() {
    for (product, replication) in [
        ("product = \"rds_multi_az\"", SYNC.to_owned()),
        ("product = \"rds_multi_az\"", String::new()),
        ("product = \"rds\"", SEMI.to_owned()),
        ("product = \"rds_multi_az\"", format!("{SYNC}\nsync_degrade = true")),
        ("product = \"aurora\"", SYNC.to_owned()),
        ("product = \"aurora\"", "scheme = \"single_leader_async\"".to_owned()),
        ("product = \"patroni\"", SEMI.to_owned()),
        ("product = \"patroni\"", format!("{SEMI}\nfailover = {{ promote_rule = \"majority_election\" }}")),
        ("product = \"postgresql\"", format!("{SYNC}\nfailover = {{ mode = \"auto\", arbiter = \"provider\" }}")),
        ("", format!("{SYNC}\nfailover = {{ arbiter = \"provider\" }}")),
    ] {
        let body = pair(&format!("{product}\nrpo = \"0s\"\nrto = \"2min\""), &replication);
        assert_eq!(problems(&body), [] as [&str; 0], "{product}: {replication}");
    }
}

#[test]
fn an_arbiter_does_not_excuse_what_the_replicas_cannot_do() {
    let zero = |product: &str| format!("product = \"{product}\"\nrpo = \"0s\"");
    for (body, rule) in [
        // A write waits for the only standby.
        (pair(&zero("patroni"), &format!("{SEMI}\nsync_degrade = false")), "QUO-07"),
        (pair(&zero("cloudnative_pg"), SEMI), "QUO-07"),
        (pair(&zero("kafka"), "in_sync = { min = 2 }"), "QUO-07"),
        (pair("product = \"redis_sentinel\"", "in_sync = { min = 2 }"), "QUO-07"),
        (pair(&zero("rds_multi_az"), &format!("{SYNC}\nfailover = {{ arbiter = \"none\" }}")), "QUO-07"),
        (pair(&zero("patroni"), ""), "FLV-02"),
        (format!("{LOSSES}[dataset.d]\nproduct = \"rds\"\n[dataset.d.replication]\nn = 1"), "FLV-09"),
        (pair(&zero("rds"), "scheme = \"single_leader_async\""), "FLV-02"),
        (pair(&zero("rds_multi_az"), SYNC).replace("\"eu/b\"]", "\"eu/a\"]"), "QUO-04"),
        (
            pair(&zero("aurora"), "scheme = \"single_leader_async\"")
                .replace("eu/b", "us/b")
                .replace("eu.zone.b", "us.zone.b"),
            "FLV-02",
        ),
    ] {
        assert!(problems(&body).contains(&rule), "no {rule} in {:?}:\n{body}", problems(&body));
    }
    let reader = "scheme = \"single_leader_async\"\nread_path = \"follower\"\n[dataset.d.operation.get]\nkind = \"read\"\nconsistency = [\"ryw\"]";
    assert!(grade("CON-06", &pair("product = \"aurora\"", reader)).is_some(), "readers of Aurora still lag");
}

#[test]
fn the_availability_of_writes_agrees_with_the_arbiter() {
    let down = |product: &str, part: &str| 1.0 - number(&pair(product, SYNC), &format!("D08/dataset.d#{part}"));
    let rds = "product = \"rds_multi_az\"";
    assert_eq!(down(rds, "write"), down(rds, "read"), "either replica is enough");
    assert!(down("", "write") > 100.0 * down(rds, "write"), "without an arbiter, a write needs both");
}

#[test]
fn a_missing_fence_is_an_error_only_if_it_is_stated_or_a_fact_of_the_product() {
    let fence = |product: &str, failover: &str| {
        let scheme = "scheme = \"single_leader_async\"";
        grade(
            "FLV-01",
            &format!("[dataset.d]\n{product}\n[dataset.d.replication]\n{scheme}\nfailover = {{ {failover} }}"),
        )
    };
    assert_eq!(fence("", "mode = \"auto\""), Some(Grade::Open));
    assert_eq!(fence("", "fence_old = false"), Some(Grade::Error));
    assert_eq!(fence("", "arbiter = \"monitors\""), Some(Grade::Error));
    assert_eq!(fence("", "arbiter = \"coordinator\""), None);
    assert_eq!(fence("product = \"redis_sentinel\"", ""), Some(Grade::Error));
    assert_eq!(fence("product = \"patroni\"", ""), None);
    assert_eq!(fence("product = \"rds\"", ""), None, "a read replica is promoted by hand");
}

#[test]
fn the_arbiter_needs_its_own_majority() {
    let with = |product: &str, members: &str| {
        let failover = format!("failover = {{ arbiter_placement = [{members}] }}");
        grade("QUO-15", &format!("[region.eu.zone.c]\n{}", pair(&format!("product = \"{product}\""), &failover)))
    };
    assert_eq!(with("redis_sentinel", "\"eu/a\", \"eu/b\""), Some(Grade::Error));
    assert_eq!(with("redis_sentinel", "\"eu/*\""), None);
    assert_eq!(with("redis_sentinel", "\"eu/c\", \"eu/c\", \"eu/c\""), None, "the leader is not lost with them");
    assert_eq!(with("patroni", "\"eu/c\", \"eu/c\", \"eu/c\""), Some(Grade::Error), "the leader steps down");
}

#[test]
fn redis_counts_replicas_without_the_leader() {
    let text = Sandbox::new().run(&["explain", "min-replicas-to-write"]).ok();
    assert!(text.contains("+ 1") && text.contains("in_sync.min = 2"), "{text}");
    let sentinel = |min: u64| {
        format!(
            "[dataset.d]\nproduct = \"redis_sentinel\"\n[dataset.d.replication]\nn = 3\nin_sync = {{ min = {min} }}"
        )
    };
    let found = findings(&sentinel(1)).into_iter().find(|f| f.rule.id == "FLV-01").unwrap();
    assert!(found.fixes[0].text.contains("min-replicas-to-write 1"), "{:?}", found.fixes);
    assert_eq!(found.fixes[0].edits, [brief::Edit::set("dataset.d.replication.in_sync.min", 2)]);
    assert_eq!(grade("FLV-01", &sentinel(2)), None);
}

#[test]
fn the_failover_of_a_provider_takes_its_published_time() {
    let rto = |product: &str, rto: &str| format!("[dataset.d]\nproduct = \"{product}\"\nrto = \"{rto}\"\n");
    for (product, seconds) in [("rds_multi_az", 120.0), ("aurora", 60.0), ("documentdb", 30.0)] {
        assert_eq!(number(&rto(product, "1h"), "D14/dataset.d#longest"), seconds * 1000.0, "{product}");
        assert_eq!(grade("FLV-12", &rto(product, "20s")), Some(Grade::Error), "{product}");
        assert_eq!(grade("FLV-12", &rto(product, &format!("{seconds}s"))), None, "{product}");
    }
    let rds = |replication: &str| format!("{}[dataset.d.replication]\n{replication}", rto("rds_multi_az", "45s"));
    assert_eq!(grade("FLV-06", &rds(SYNC)), Some(Grade::Error));
    assert_eq!(grade("FLV-06", &rds(&format!("{SEMI}\nn = 3"))), None, "a cluster of three takes 35s");
    assert_eq!(grade("FLV-12", &rds("failover = { detect = \"40s\" }")), None, "a measured time counts");
}

#[test]
fn the_limit_of_a_partition_follows_the_size_of_its_items() {
    const CONSISTENT: &str = "[dataset.d.operation.get]\nkind = \"read\"\nconsistency = \"linearizable\"";
    for (product, kind, bytes, rest, limit) in [
        ("dynamodb", "write", "500 B", "", 1000),
        ("dynamodb", "write", "3500 B", "", 250),
        ("dynamodb", "read", "3500 B", "", 6000),
        ("dynamodb", "read", "20 KiB", CONSISTENT, 600),
        ("dynamodb", "write", "500 B", "[dataset.d.partitioning]\nshard_cap = { rps_w = \"100/s\" }", 100),
        ("kinesis", "write", "8 KiB", "", 128),
    ] {
        let hot = |rate: u32| {
            let load =
                format!("rate_peak = \"{rate}/s\"\nmix = {{ {kind} = 1.0 }}\nskew = {{ kind = \"single_key\" }}");
            let dataset = format!("product = \"{product}\"\nitem_bytes = {{ p50 = \"{bytes}\" }}");
            grade("PRT-03", &format!("[workload.w]\ndatasets = [\"d\"]\n{load}\n[dataset.d]\n{dataset}\n{rest}"))
                .is_some()
        };
        assert!(!hot(limit) && hot(limit + 1), "{product}: {kind} of {bytes}");
    }
}

/// Settings that three replicas cannot meet.
const UNREACHABLE: [&str; 9] = [
    "scheme = \"single_leader_syncall\"\nn = 3\nin_sync = { min = 4 }",
    "scheme = \"single_leader_syncall\"\nn = 3\nin_sync = { set = \"dynamic\" }\nacks = 4",
    "scheme = \"single_leader_async\"\nn = 3\nin_sync = { min = 4 }",
    "scheme = \"single_leader_semisync\"\nn = 3\nk = 3",
    "scheme = \"leaderless_quorum\"\nn = 3\nw = 4",
    "scheme = \"leaderless_quorum\"\nn = 3\nr = 4",
    "scheme = \"leaderless_quorum\"\nn = 3\n[dataset.d.operation.put.replication]\nw = 5",
    "scheme = \"consensus_raft\"\nvoters = 3\nw = 4",
    "scheme = \"consensus_raft\"\nvoters = 3\nelection_quorum = 4",
];

fn unreachable(replication: &str) -> String {
    let operations = "[dataset.d.operation.put]\nkind = \"write\"\n[dataset.d.operation.get]\nkind = \"read\"\nconsistency = \"linearizable\"";
    format!(
        "{LOSSES}[region.eu.zone.c]\n[dataset.d]\nrpo = \"0s\"\n{operations}\n[dataset.d.replication]\n{replication}"
    )
}

#[test]
fn a_count_above_the_replicas_is_one_error() {
    for replication in UNREACHABLE {
        let body = unreachable(replication);
        assert_eq!(grade("QUO-14", &body), Some(Grade::Error), "{replication}");
        assert!(!problems(&body).iter().any(|id| ["QUO-04", "QUO-07"].contains(id)), "{replication}");
    }
    let of = |replication: &str| grade("QUO-14", &format!("[dataset.d.replication]\n{replication}"));
    assert_eq!(of("n = 1\nin_sync = { min = 2 }"), Some(Grade::Error), "no scheme is needed");
    assert_eq!(of(&format!("{SYNC}\nin_sync = {{ min = 4 }}")), Some(Grade::Open));
    assert_eq!(of(&format!("{SYNC}\nn = 1\nacks = 1\nin_sync = {{ min = 2 }}")), Some(Grade::Warning));
    assert_eq!(of(&format!("{SEMI}\nn = 1\nsync_degrade = true")), Some(Grade::Warning));
    assert_eq!(of(&format!("{SEMI}\nn = 2")), None);
}

#[test]
fn every_command_answers_for_a_count_above_the_replicas() {
    for replication in sample(UNREACHABLE, 1) {
        let w = Sandbox::new();
        w.write("a.brief.toml", &format!("schema = 1\n[brief]\ntitle = \"x\"\n{}\n", unreachable(replication)));
        for command in ["check", "derive", "export", "verify"] {
            let ran = w.run(&[command, "a.brief.toml"]);
            assert!(matches!(ran.code, 0 | 1), "{command} with {replication}: {}", ran.err);
        }
    }
}

#[test]
fn a_rebalance_is_no_faster_than_the_network_of_the_new_node() {
    let time = |throttle: &str| {
        let body = format!(
            "[topology]\nnode_capacity = {{ nic = \"100 MB/s\" }}\n[dataset.d]\nsize = \"10 GB\"\n[dataset.d.partitioning]\n\
             nodes = 9\nrebalance = {{ throttle = \"{throttle}\", max_parallel = 4 }}"
        );
        number(&body, "D39/dataset.d#time").round()
    };
    assert_eq!([time("10 MB/s"), time("50 MB/s"), time("none")], [25_000.0, 10_000.0, 10_000.0]);
}
