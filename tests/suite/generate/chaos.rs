//! Chaos Mesh workflows: their faults, and the rules of its admission webhook that its schemas do not express.

use serde_json::{Value, json};

use super::{PARCELS, Run, parcels};

const NAMESPACE: &str = "tracking-test";

/// The specs of the faults of a workflow.
fn faults(workflow: &Value) -> Vec<&Value> {
    let fields = workflow["spec"]["templates"].as_array().unwrap().iter().flat_map(|t| t.as_object().unwrap());
    fields.filter(|(key, _)| key.ends_with("Chaos")).map(|(_, spec)| spec).collect()
}

fn is_go_duration(value: &Value) -> bool {
    let text = value.as_str().unwrap_or_default().trim_start_matches('-');
    let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
    unit.len() < text.len() && !text.starts_with('0') && ["ms", "s", "m", "h"].contains(&unit)
}

/// Asserts that a workflow is admitted, ends, can abort, and stays in its namespace.
pub(super) fn assert_sound(workflow: &Value) {
    let (name, namespace) = (workflow["metadata"]["name"].as_str().unwrap(), &workflow["metadata"]["namespace"]);
    let plain = name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
    assert!(plain && name.len() <= 63 && !name.starts_with('-') && !name.ends_with('-'), "{name}");
    assert!(namespace.is_string(), "{name}");
    for key in ["hypothesis", "fault", "expect", "abort"] {
        assert!(workflow["metadata"]["annotations"][format!("dsbench/{key}")].is_string(), "{name}: {key}");
    }
    let templates = workflow["spec"]["templates"].as_array().unwrap();
    let children = templates.iter().filter_map(|template| template["children"].as_array()).flatten();
    let mut used: Vec<_> = children.chain([&workflow["spec"]["entry"]]).map(Value::to_string).collect();
    let mut declared: Vec<_> = templates.iter().map(|template| template["name"].to_string()).collect();
    used.sort();
    declared.sort();
    assert_eq!(used, declared, "{name}");
    for template in templates {
        let (kind, check) = (template["templateType"].as_str().unwrap(), &template["statusCheck"]);
        if kind == "StatusCheck" {
            assert_eq!(template["abortWithStatusCheck"], true);
            assert!((1..=100).contains(&check["failureThreshold"].as_u64().unwrap()), "{template}");
            assert!(check["timeoutSeconds"].as_u64() >= Some(1), "{template}");
            let limit = if check["mode"] == "Continuous" { &template["deadline"] } else { &check["duration"] };
            assert!(is_go_duration(limit), "{template}");
        } else if kind.ends_with("Chaos") {
            assert!(is_go_duration(&template["deadline"]), "{template}");
        }
    }
    assert!(!faults(workflow).is_empty(), "{name}");
    for fault in faults(workflow) {
        assert!(fault["duration"].is_null(), "{fault}");
        assert_eq!(fault["mode"] == "fixed", fault["value"].is_string(), "{fault}");
        assert!(fault["direction"] != "both" || fault["target"].is_object(), "{fault}");
        assert!(fault["selector"]["labelSelectors"].as_object().is_some_and(|labels| !labels.is_empty()), "{fault}");
        for selector in [&fault["selector"], &fault["target"]["selector"]].into_iter().filter(|s| !s.is_null()) {
            assert_eq!(selector["namespaces"], json!([namespace]), "{fault}");
        }
        for time in [&fault["delay"]["latency"], &fault["timeOffset"]].into_iter().filter(|time| !time.is_null()) {
            assert!(is_go_duration(time), "{fault}");
        }
    }
}

#[test]
fn each_tolerated_failure_has_a_sound_workflow_or_a_reason() {
    let run = Run::of("chaos", PARCELS);
    let names = "crash-api crash-routing machines zone isolate-leader one-way slow-link slow-routing carrier-down loss \
                 duplicates reordering clock dns";
    assert_eq!(run.files().join(" ").replace(".yaml", ""), names);
    assert!(run.notes().contains("failure.pause has no workflow: Chaos Mesh cannot pause a process"));
    for name in run.files() {
        assert_eq!(run.yaml(name)["metadata"]["namespace"], NAMESPACE);
        assert_sound(&run.yaml(name));
    }
}

#[test]
fn the_faults_hit_what_the_brief_names() {
    let run = Run::of("chaos", PARCELS);
    let label = "labelSelectors/app.kubernetes.io~1name";
    for (file, pointer, expected) in [
        ("crash-api", "action", json!("pod-kill")),
        ("machines", "action", json!("pod-failure")),
        ("machines", "value", json!("2")),
        ("zone", "selector/nodeSelectors/topology.kubernetes.io~1zone", json!("europe-west4-b")),
        ("isolate-leader", "selector/labelSelectors", json!({ "app": "store", "tier": "data", "role": "leader" })),
        ("isolate-leader", "target/selector/expressionSelectors/0/operator", json!("NotIn")),
        ("isolate-leader", "direction", json!("both")),
        ("one-way", "direction", json!("to")),
        ("slow-routing", &format!("selector/{label}"), json!("api")),
        ("slow-routing", &format!("target/selector/{label}"), json!("routing")),
        ("slow-routing", "delay/latency", json!("1500ms")),
        ("carrier-down", "externalTargets", json!(["sandbox.carrier.example"])),
        ("loss", "loss/loss", json!("25")),
        ("clock", "timeOffset", json!("-1s")),
    ] {
        let workflow = run.yaml(&format!("{file}.yaml"));
        assert_eq!(faults(&workflow)[0].pointer(&format!("/{pointer}")), Some(&expected), "{file} {pointer}");
    }
    // The service `routing` has no pods in the zone of the leader.
    assert_eq!(faults(&run.yaml("zone.yaml")).len(), 3);
    let experiment = run.yaml("isolate-leader.yaml");
    assert_eq!(experiment["spec"]["templates"][2]["deadline"], "24h");
    let annotations = &experiment["metadata"]["annotations"];
    assert_eq!(annotations["dsbench/hypothesis"], "the other replicas elect a leader");
    assert_eq!(annotations["dsbench/abort"], "when http://api.tracking-test.svc/ready fails for 10min");
}

#[test]
fn a_region_loss_and_a_long_name_are_sound() {
    let long = "a".repeat(64);
    let changes = [(
        "region = { mode = \"region_loss\", stance = \"fail_stop\"",
        &*format!("{long} = {{ mode = \"region_loss\", stance = \"tolerate_degraded\""),
    )];
    let workflow = Run::of("chaos", &parcels(&changes)).yaml(&format!("{long}.yaml"));
    assert_sound(&workflow);
    assert_eq!(faults(&workflow).len(), 4);
    assert_eq!(
        faults(&workflow)[0]["selector"]["nodeSelectors"],
        json!({ "topology.kubernetes.io/region": "europe-west4" })
    );
}

#[test]
fn without_a_usable_namespace_or_health_url_nothing_is_written() {
    for (old, new, field) in [
        ("\"tracking-test\"", "\"kube-system\"", "namespace"),
        ("\"tracking-test\"", "\"a,b\"", "namespace"),
        ("\"tracking-test\"", "\"*\"", "namespace"),
        ("\"http://api", "\"api", "health_url"),
    ] {
        let run = Run::of("chaos", &parcels(&[(old, new)]));
        assert_eq!(
            (run.code, run.missing(), run.files()),
            (1, vec![&*format!("validation.chaos.{field}")], Vec::new())
        );
    }
}

#[test]
fn a_missing_input_stops_only_its_workflow() {
    for (old, field, file) in [
        (", leader = \"role=leader\"", "validation.chaos.targets[0].leader", "isolate-leader.yaml"),
        (", host = \"sandbox.carrier.example\"", "validation.chaos.targets[1].host", "carrier-down.yaml"),
        ("name = \"europe-west4-b\"", "region.eu.zone.b.name", "zone.yaml"),
        (", magnitude = \"1500ms\"", "failure.slow-routing.magnitude", "slow-routing.yaml"),
        (", scope = [\"service.carrier\"]", "failure.carrier-down.scope", "carrier-down.yaml"),
    ] {
        let run = Run::of("chaos", &parcels(&[(old, "")]));
        assert_eq!((run.code, run.missing(), run.files().len()), (1, vec![field], 13));
        assert!(!run.files().contains(&file));
    }
}
