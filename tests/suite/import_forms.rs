//! The same system in the forms in which tools print it and people write it.

use dsbench::brief::{self, Brief, Value};
use dsbench::import::{File, Found, RemarkKind, import, new_brief};
use serde_json::json;

use crate::cli_support::Sandbox;

/// A Deployment that has the address of `stock`.
pub fn deployment(name: &str, replicas: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\nspec:\n  replicas: {replicas}\n  template:\n    \
         spec:\n      containers: [{{image: app, env: [{{name: STOCK_URL, value: \"http://stock:80\"}}]}}]\n"
    )
}

fn read(files: &[(&str, &str)]) -> (Brief, Found) {
    let found = import(&files.iter().map(|(name, text)| File::new(*name, text)).collect::<Vec<_>>());
    (brief::read(&new_brief(&found, "test").unwrap()).unwrap(), found)
}

/// Each service with its replicas: `front 3, stock 2`.
fn services(brief: &Brief) -> String {
    let replicas = |id: &str| brief.get(&format!("service.{id}.replicas")).map_or("?".into(), |n| n.to_string());
    brief.service.keys().map(|id| format!("{id} {}", replicas(id))).collect::<Vec<_>>().join(", ")
}

#[test]
fn every_resource_of_a_stream_or_a_list_is_read() {
    let bare = |name, n| json!({"metadata": {"name": name}, "spec": {"replicas": n, "template": {"spec": {}}}});
    let object = |name, n| {
        let mut object = bare(name, n);
        (object["apiVersion"], object["kind"]) = ("apps/v1".into(), "Deployment".into());
        object
    };
    let (a, b) = (object("front", 3), object("stock", 2));
    let (front, stock, other) = (deployment("front", "3"), deployment("stock", "2"), deployment("other", "1"));
    let source = "---\n# Source: shop/templates/a.yaml\n";
    for text in [
        format!("{a}\n{b}\n"),
        format!("\n{a:#}\n\n{b:#}"),
        format!("{a}{b}"),
        format!("[{a}]\n[{b}]"),
        format!("[\n{a},\n{b}\n]"),
        format!("- {a}\n- {b}\n"),
        json!({"items": [a, b]}).to_string(),
        json!([{"apiVersion": "v1", "kind": "List", "items": [a]}, b]).to_string(),
        json!({"apiVersion": "apps/v1", "kind": "DeploymentList", "items": [bare("front", 3), bare("stock", 2)]})
            .to_string(),
        format!("apiVersion: template.openshift.io/v1\nkind: Template\nobjects:\n- {a}\n- {b}\n"),
        format!("{front}...\n{stock}"),
        format!("{front}{stock}"),
        format!("$ kubectl get deploy -o yaml\nWarning: old: very old\n{front}---\n{stock}"),
        format!("```yaml\n{front}---\n{stock}```\n"),
        format!(
            "Release \"a\" was upgraded.\nNAME: a\nHOOKS:\n{source}{front}MANIFEST:\n{source}{stock}\nNOTES:\n** a"
        ),
        format!("walk.go:7: found: a link\n{source}{front}NOTES:\nApply this:\n---\n{other}{source}{stock}"),
    ] {
        let (brief, found) = read(&[("all.yaml", &text)]);
        assert_eq!(services(&brief), "front 3, stock 2", "{text}");
        assert!(found.remarks.iter().all(|r| r.kind != RemarkKind::NotRead), "{text}: {:?}", found.remarks);
    }
    let (brief, found) = read(&[("all.json", &format!("{a}\n{{\"kind\": \"cut\n{b}\n"))]);
    assert_eq!(services(&brief), "front 3, stock 2");
    assert!(found.remarks.iter().any(|r| r.kind == RemarkKind::NotRead && r.what.starts_with("all.json:")));
    let replicas = found.values.iter().find(|value| value.path == "service.stock.replicas");
    assert_eq!(replicas.unwrap().source.to_string(), "all.json:3");
}

#[test]
fn what_a_controller_created_counts_once() {
    let owned = |name: &str, kind: &str, owner: &str| {
        format!(
            "{{name: {name}, labels: {{pod-template-hash: x}}, ownerReferences: [{{kind: {kind}, name: {owner}}}]}}"
        )
    };
    let pod = |name: &str, kind: &str, owner: &str| {
        format!("---\napiVersion: v1\nkind: Pod\nmetadata: {}\nspec: {{}}\n", owned(name, kind, owner))
    };
    let set = |name: &str, n: u8| {
        let metadata = owned(name, "Deployment", "stock");
        format!(
            "---\napiVersion: apps/v1\nkind: ReplicaSet\nmetadata: {metadata}\nspec: {{replicas: {n}, template: {{spec: {{}}}}}}\n"
        )
    };
    let pods = |kind: &str, owner: &str| pod("stock-x-1", kind, owner) + &pod("stock-x-2", kind, owner);
    let (top, sets) = (deployment("stock", "2"), set("stock-old", 0) + &set("stock-x", 2));
    let of_set = pods("ReplicaSet", "stock-x");
    for (first, second) in [
        (top.clone(), sets.clone() + &of_set),
        (top.clone(), of_set.clone()),
        (sets, of_set.clone()),
        (String::new(), of_set),
        (top.replace("Deployment", "StatefulSet"), pods("StatefulSet", "stock")),
        (top.replace("{name: stock}", &owned("stock", "Shop", "stock")), pod("once-1", "Job", "once")),
    ] {
        assert_eq!(services(&read(&[("a.yaml", &first), ("b.yaml", &second)]).0), "stock 2", "{first}{second}");
    }
}

#[test]
fn a_number_is_read_in_every_spelling_or_reported() {
    for text in ["'12'", "+12", "12.0", "1.2e+01", "0xc", "0o14", "1_2", "!!int '12'", "${N:-12}"] {
        assert_eq!(services(&read(&[("a.yaml", &deployment("a", text))]).0), "a 12", "{text}");
    }
    for text in ["twelve", "1.5", "-1", "$N", "1e30", "{{ n }}"] {
        let (brief, found) = read(&[("a.yaml", &deployment("a", text))]);
        assert_eq!(services(&brief), "a ?", "{text}");
        assert!(found.remarks.iter().any(|r| r.what == "a.yaml:5" && r.text.contains("expected a number")), "{text}");
    }
    for (text, env, want) in [
        ("${N:-4}", "", "a 4"),
        ("${N-4}", "N=6", "a 6"),
        ("$N", "N=5\nN=\"6\"", "a 6"),
        ("${M:-${N:-4}}", "N=6", "a 6"),
        ("${N:?set it}", "", "a ?"),
    ] {
        let layer = format!("services:\n  a:\n    deploy:\n      replicas: {text}\n");
        let base = "services: {a: {image: a, scale: 9}}";
        let (brief, _) = read(&[("compose.yaml", base), ("compose.override.yaml", &layer), (".env", env)]);
        assert_eq!(services(&brief), want, "{text} with {env}");
        let asks = brief.open_question.iter().any(|q| q.text.as_ref().is_some_and(|t| t.contains("How many replicas")));
        assert_eq!(asks, want == "a ?", "{text}");
    }
    let topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: t}\n\
                 spec: {config: {retention.ms: 8.64e+07}}\n";
    assert_eq!(read(&[("t.yaml", topic)]).0.get("queue.t.max_age"), Some(Value::from("1d")));
}

#[test]
fn properties_are_read_as_java_reads_them() {
    let world = Sandbox::new();
    world.write("compose.yaml", "services: {front: {build: .}, stock: {image: a}, old: {image: a}}");
    for property in [
        &b"# f\xfcr\nstock.url=http://stock:80"[..],
        b"stock.url=http\\://stock\\:80",
        b"stock.url=http://st\\\n    ock:80",
        b"stock.url http://\\u0073tock:80",
        b"stock.url=http://old:80\nstock.url : http://stock:80",
        b"stock.url=http://stock:80\n#---\nspring.config.activate.on-profile=dev\nstock.url=http://old:80",
    ] {
        let text = [b"spring.application.name=front\n", property].concat();
        std::fs::write(world.path("application.properties"), text).unwrap();
        let out = world.run(&["import", ".", "--brief", "-"]).out;
        assert!(out.contains("[call.front-stock]") && !out.contains("front-old"), "{}", property.escape_ascii());
    }
}

#[test]
fn different_names_get_different_ids() {
    let long = "a".repeat(70);
    let names = ["Сбой", "障害", "Сбой5xx", "Ошибка5xx", &format!("{long}1"), &format!("{long}2"), "a.b", "a_b", "-"];
    let alert =
        |name| format!("groups: [{{rules: [{{alert: '{name}', expr: up == 0, labels: {{severity: odd}}}}]}}]\n---\n");
    let (brief, _) = read(&[("alerts.yaml", &names.map(alert).concat())]);
    assert_eq!((brief.alert.len(), brief.metric.len()), (names.len(), names.len()));
    let (brief, _) = read(&[("all.yaml", &names.map(|name| deployment(&format!("'{name}'"), "1") + "---\n").concat())]);
    assert_eq!(brief.service.len(), names.len());

    let topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\n";
    let (brief, _) = read(&[("compose.yaml", "services: {orders: {image: postgres}}"), ("topic.yaml", topic)]);
    let products = ["orders", "orders-2"].map(|id| brief.get(&format!("dataset.{id}.product")));
    assert_eq!(products, [Some("postgresql".into()), Some("kafka".into())]);
}

#[test]
fn an_impossible_setting_that_runs_is_imported_and_becomes_a_finding() {
    let kafka = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: bus}\n\
                 spec: {kafka: {replicas: 3, config: {default.replication.factor: 1, min.insync.replicas: 2}}}\n";
    let (brief, _) = read(&[("kafka.yaml", kafka)]);
    assert_eq!(services(&brief), "bus 3");
    assert!(dsbench::rules::check_brief(&brief, None).open.iter().any(|f| f.rule.id == "QUO-14"));
}

#[test]
fn long_values_are_no_addresses() {
    for unit in ["a=", "a?b=", "a://", "a:@", "://a:b@", "${a:-", "pwd=", "-p ", "$("] {
        let text = format!("services: {{a: {{image: a, environment: {{A_URL: '{}'}}}}}}", unit.repeat(30_000));
        assert_eq!(services(&read(&[("compose.yaml", &text)]).0), "a 1", "{unit}");
    }
    read(&[("application.yaml", "spring: &a {'': *a, '.': *a}")]);
}
