//! Questions on the way to a review, and a system with two queues.

use dsbench::brief::{self, Brief};

use crate::cli_support::Sandbox;

const BRIEF: &str = r#"schema = 5
brief = { title = "Meter readings", owner = "metering" }
workload.readings = { entry_service = "collector", rate_peak = "500/s" }
service.collector = { util_peak = "50%" }
service.shipper = {}
service.rating = {}
call.store = { from = "collector", to = "shipper", async = true, queue = "buffer" }
call.ship = { from = "shipper", to = "rating", async = true, queue = "pulsar" }
queue.buffer = { on = "shipper", kind = "broker_queue", rate_out = "800/s" }
queue.pulsar = { on = "rating", kind = "broker_log", rate_out = "800/s" }
"#;

fn answered(question: &str, answer: &str) -> Brief {
    let folder = Sandbox::new();
    let answers = serde_json::json!({ "answers": { question: answer } }).to_string();
    folder.write("x.brief.toml", BRIEF).run_with(&["answer", "x.brief.toml", "-"], &answers).ok();
    brief::read(&folder.read("x.brief.toml")).unwrap()
}

#[test]
fn the_change_list_holds_only_the_named_parts() {
    let brief = answered("Which changes does this design need?", "Only some parts: shipper, buffer");
    let targets: Vec<_> = brief.change.keys().filter_map(|id| brief.get(&format!("change.{id}.target"))).collect();
    let is_changed = |part| targets.iter().any(|target| target.to_string().contains(part));
    assert_eq!(["shipper", "buffer", "pulsar", "rating"].map(is_changed), [true, true, false, false], "{targets:?}");
}

#[test]
fn each_queue_takes_its_own_answer() {
    let question = "How are the messages in buffer and pulsar replicated?";
    let replication = |answer| {
        let brief = answered(question, answer);
        brief.dataset.values().map(|dataset| dataset.replication.clone()).collect::<Vec<_>>()
    };
    let (single, triple) = (replication("One instance"), replication("Three replicas"));
    assert_ne!(single, triple);
    assert_eq!(replication("buffer: One instance, pulsar: Three replicas"), [single[0].clone(), triple[1].clone()]);
}

#[test]
fn a_backlog_that_drains_after_the_outage_of_a_broker_is_a_recovery() {
    let folder = Sandbox::new();
    let ran = folder.write("x.brief.toml", BRIEF).run(&["simulate", "--fault", "refuses:pulsar,length=2min"]);
    assert!(ran.code == 0 && ran.out.contains("recovers") && !ran.out.contains("does not recover"), "{}", ran.out);
}

#[test]
fn skipping_the_question_for_a_newer_field_raises_the_format() {
    let folder = Sandbox::new();
    folder.write("x.brief.toml", &BRIEF.replace("schema = 5", "schema = 3"));
    let answers = r#"{"answers": {"What is wrong today?": "skip: later"}}"#;
    folder.run_with(&["answer", "x.brief.toml", "-"], answers).ok();
    assert!(folder.read("x.brief.toml").starts_with("schema = 5\n"));
}
