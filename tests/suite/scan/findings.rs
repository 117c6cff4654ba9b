//! Each finding fires on a flaw, points at its line, and is quiet on the nearest sound system.

use super::system::{READY, SPREAD, autoscaler, budget, env, ingress, postgres, sound, workload};
use super::{folder, listed, scan};
use crate::support::sweep::{is_exhaustive, sample};

#[track_caller]
fn assert_findings(manifests: &[String], want: &[&str]) {
    let text = ingress("web") + &manifests.concat();
    let document = scan(&folder(&[("app.yaml", &text)]), &[]);
    assert_eq!(listed(&document), want, "{document:#}");
    let evidence = document["findings"].as_array().unwrap().iter().flat_map(|f| f["evidence"].as_array().unwrap());
    for one in evidence {
        let (setting, line) = (one["setting"].as_str().unwrap(), one["line"].as_u64().unwrap() as usize);
        if !setting.contains("default") && !setting.starts_with("no ") {
            let value = setting.rsplit([' ', '=']).next().unwrap();
            assert!(text.lines().nth(line - 1).unwrap().contains(value), "{one}");
        }
    }
}

#[test]
fn one_pod_counts_only_on_a_request_path() {
    let web = sound("web", 3, &env(&[("LOGIN_URL", "http://login")]));
    assert_findings(&[web.clone(), sound("login", 2, ""), sound("report", 1, "")], &[]);
    assert_findings(&[web.clone(), sound("login", 1, "")], &["warn PRT-11 service.login"]);
    assert_findings(&[web.clone(), sound("login", 1, ""), autoscaler("login", 2, 4)], &[]);
    assert_findings(&[web, sound("login", 2, ""), sound("api", 1, ""), ingress("api")], &["warn PRT-11 service.api"]);
}

#[test]
fn pools_add_up_over_clients_and_grow_in_a_rollout() {
    let client = |name, host: &str| sound(name, 4, &env(&[("DB_HOST", host), ("DB_POOL_SIZE", "10")]));
    let both = || client("web", "pg-rw") + &client("worker", "pg-rw");
    assert_findings(&[both(), postgres(100)], &[]);
    assert_findings(&[both(), postgres(90)], &["warn OVL-09 limit.pg"]);
    assert_findings(&[both(), postgres(70)], &["error OVL-09 limit.pg"]);
    assert_findings(&[both(), postgres(100), autoscaler("web", 2, 8)], &["error OVL-09 limit.pg"]);
    assert_findings(&[client("web", "pg-rw"), client("worker", "pg-ro"), postgres(70)], &[]);
    let in_address = sound("web", 4, &env(&[("DB", "Host=pg-rw;Maximum Pool Size=30")]));
    assert_findings(&[in_address, postgres(100)], &["error OVL-09 limit.pg"]);
}

#[test]
fn the_default_limit_counts_only_if_nothing_could_change_it() {
    let web = || sound("web", 4, &env(&[("DATABASE_URL", "postgres://db/shop?pool=30")]));
    let single = "warn FLV-09 dataset.db";
    assert_findings(&[web(), workload("db", "postgres:16", 1, [""; 3])], &["error OVL-09 limit.db", single]);
    assert_findings(&[web(), workload("db", "shop/postgres:16", 1, [""; 3])], &[single]);
    let mounted = workload("db", "postgres:16", 1, ["", "volumes:\n- configMap: { name: tuning }", ""]);
    assert_findings(&[web(), mounted.clone()], &[single]);
    let map = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: tuning }\ndata:\n  postgresql.conf: |\n    \
               shared_buffers = 1GB\n    max_connections = 110\n";
    assert_findings(&[web(), mounted, map.to_owned()], &["error OVL-09 limit.db", single]);
}

#[test]
fn a_pool_that_several_programs_share_is_no_proof() {
    let map =
        "---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: all }\ndata:\n  DB_HOST: pg-rw\n  DB_POOL: \"20\"\n";
    let client = |name| sound(name, 4, "envFrom:\n- configMapRef: { name: all }");
    assert_findings(&[client("web"), map.to_owned(), postgres(70)], &["error OVL-09 limit.pg"]);
    assert_findings(&[client("web"), client("pages"), map.to_owned(), postgres(100)], &["warn OVL-09 limit.pg"]);
}

#[test]
fn a_budget_is_rounded_as_kubernetes_rounds_it() {
    let blocked = ["warn LIF-08 service.web"];
    for (limit, want) in [
        ("minAvailable: 2", &[][..]),
        ("minAvailable: 66%", &[]),
        ("maxUnavailable: 1%", &[]),
        ("minAvailable: 67%", &blocked),
        ("maxUnavailable: 0", &blocked),
        ("maxUnavailable: 67%", &blocked),
    ] {
        assert_findings(&[sound("web", 3, ""), budget("web", limit)], want);
    }
    let etcd = || sound("web", 2, &env(&[("ETCD", "etcd:2379")])) + &workload("etcd", "etcd:3", 3, ["", SPREAD, READY]);
    assert_findings(&[etcd(), budget("etcd", "minAvailable: 2")], &[]);
    assert_findings(&[etcd(), budget("etcd", "minAvailable: 1")], &["error LIF-08 service.etcd"]);
}

#[test]
fn a_rollout_neither_stops_a_service_nor_doubles_a_volume() {
    let recreate = "strategy:\n  type: Recreate";
    assert_findings(&[workload("web", "shop/web", 3, [recreate, SPREAD, READY])], &["warn LIF-09 service.web"]);
    let claim = |mode: &str| {
        format!(
            "---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {{ name: data }}\nspec:\n  accessModes:\n  - {mode}\n"
        )
    };
    let wiki =
        |spec| workload("wiki", "shop/wiki", 1, [spec, "volumes:\n- persistentVolumeClaim: { claimName: data }", ""]);
    assert_findings(&[sound("web", 2, ""), wiki(""), claim("ReadWriteOnce")], &["warn LIF-10 service.wiki"]);
    assert_findings(&[sound("web", 2, ""), wiki(recreate), claim("ReadWriteOnce")], &[]);
    assert_findings(&[sound("web", 2, ""), wiki(""), claim("ReadWriteMany")], &[]);
}

#[test]
fn probes_shutdown_and_spread_are_judged_on_the_path() {
    let liveness =
        |path, threshold| format!("livenessProbe:\n  httpGet: {{ path: {path} }}\n  failureThreshold: {threshold}");
    assert_findings(&[sound("web", 2, &liveness("/ready", 3))], &["warn LIF-05 service.web"]);
    assert_findings(&[sound("web", 2, &liveness("/ready", 6))], &[]);
    assert_findings(&[sound("web", 2, &liveness("/alive", 3))], &[]);
    let sleep = |seconds| format!("lifecycle:\n  preStop:\n    sleep:\n      seconds: {seconds}");
    assert_findings(&[sound("web", 2, &sleep(40))], &["error LIF-03 service.web"]);
    assert_findings(&[sound("web", 2, &sleep(10))], &[]);
    let bare = |name| workload(name, "shop/app", 2, [""; 3]);
    assert_findings(&[bare("web"), bare("batch")], &["warn LIF-11 service.web", "advice PRT-13 service.web"]);
}

#[test]
fn read_replicas_are_no_failover_without_a_monitor() {
    let redis = || {
        sound("web", 2, &env(&[("REDIS_URL", "redis://cache")]))
            + &workload("cache", "redis:7", 1, [""; 3])
            + &workload("cache-copy", "redis:7", 2, ["", "", "args: [--replicaof, cache, '6379']"])
    };
    assert_findings(&[redis()], &["warn FLV-11 dataset.cache"]);
    assert_findings(&[redis(), workload("sentinel", "bitnami/redis-sentinel", 3, [""; 3])], &[]);
}

#[test]
fn the_one_host_of_compose_is_a_note_and_a_missing_restart_a_finding() {
    let compose = "services:\n  web:\n    image: shop/web\n    ports: ['80:80']\n    environment: { DB_HOST: db }\n  \
                   db:\n    image: postgres:16\n";
    let found = scan(&folder(&[("compose.yaml", compose)]), &[]);
    assert_eq!(listed(&found), ["warn LIF-13 service.web", "warn LIF-13 service.db"]);
    assert!(found["notes"][0].as_str().unwrap().contains("the one host"), "{found}");
}

#[test]
fn a_rule_that_is_worded_for_files_runs_alone_and_is_in_the_manual() {
    for rule in dsbench::rules::RULES.iter().filter(|rule| rule.in_files.is_some()) {
        assert!(rule.reads.is_empty() && !rule.looks_back, "{}", rule.id);
        assert!(include_str!("../../../reference/scan.md").contains(rule.id), "{}", rule.id);
    }
}

#[test]
fn a_scan_reports_every_error_that_check_finds_in_the_import() {
    let mut errors = 0;
    for (name, texts) in sample(crate::import::systems(), 2) {
        let world = folder(&texts.iter().map(|(file, text)| (&**file, &**text)).collect::<Vec<_>>());
        if world.run(&["import", ".", "--brief", "a.brief.toml"]).code != 0 {
            continue;
        }
        let checked: serde_json::Value =
            serde_json::from_str(&world.run(&["check", "a.brief.toml", "--json"]).out).unwrap();
        let scanned = scan(&world, &[]);
        for error in checked["findings"].as_array().unwrap().iter().filter(|finding| finding["grade"] == "error") {
            errors += 1;
            let is_listed =
                scanned["findings"].as_array().unwrap().iter().any(|finding| finding["key"] == error["key"]);
            assert!(is_listed, "{name:?}: {}", error["key"]);
        }
    }
    assert!(errors >= 4 || !is_exhaustive(), "{errors}");
}

#[test]
fn the_words_of_kubernetes_follow_the_platform_and_not_a_name() {
    let service = |name: &str| {
        format!(
            "resource \"aws_lb_target_group\" \"{name}\" {{}}\n\
             resource \"aws_lb_listener\" \"{name}\" {{\n  load_balancer_arn = aws_lb.front.arn\n  \
             default_action {{\n    target_group_arn = aws_lb_target_group.{name}.arn\n  }}\n}}\n\
             resource \"aws_ecs_service\" \"{name}\" {{\n  name = \"{name}\"\n  desired_count = 1\n  \
             load_balancer {{\n    target_group_arn = aws_lb_target_group.{name}.arn\n  }}\n}}\n"
        )
    };
    let text = format!("resource \"aws_lb\" \"front\" {{}}\n{}{}", service("node-api"), service("node-web"));
    let out = folder(&[("main.tf", &text)]).run(&["scan"]).out;
    assert!(out.contains("2 services on a request path have one instance"), "{out}");
}
