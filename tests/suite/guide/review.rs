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
    for named in ["shipper, buffer", "rating", "pulsar, rating, shipper"] {
        let brief = answered("Which changes does this design need?", &format!("Only some parts: {named}"));
        let targets: Vec<_> = brief.change.keys().filter_map(|id| brief.get(&format!("change.{id}.target"))).collect();
        for part in ["shipper", "buffer", "pulsar", "rating"] {
            assert_eq!(
                targets.iter().any(|target| target.to_string().contains(part)),
                named.contains(part),
                "{targets:?}"
            );
        }
    }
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
    assert_eq!(replication("buffer: Three replicas, pulsar: One instance"), [triple[0].clone(), single[1].clone()]);
    assert_eq!(replication("buffer: one instance, pulsar: one instance"), single);
}

#[test]
fn a_backlog_that_drains_after_the_outage_of_a_broker_is_a_recovery() {
    let folder = Sandbox::new();
    for fault in ["refuses:pulsar,length=2min", "refuses:pulsar,length=20s", "refuses:rating,length=1min"] {
        let ran = folder.write("x.brief.toml", BRIEF).run(&["simulate", "--fault", fault]);
        assert!(ran.code == 0 && ran.out.contains("recovers") && !ran.out.contains("does not recover"), "{}", ran.out);
    }
}

#[test]
fn skipping_the_question_for_a_newer_field_raises_the_format() {
    let folder = Sandbox::new();
    folder.write("x.brief.toml", &BRIEF.replace("schema = 5", "schema = 3"));
    let answers = r#"{"answers": {"What is wrong today?": "skip: later"}}"#;
    folder.run_with(&["answer", "x.brief.toml", "-"], answers).ok();
    assert!(folder.read("x.brief.toml").starts_with("schema = 5\n"));
}

fn exported(more: &str) -> String {
    let folder = Sandbox::new();
    folder.write("x.brief.toml", &format!("{BRIEF}{more}")).run(&["export", "x.brief.toml"]).ok();
    folder.read("docs/x.md")
}

#[test]
fn a_guarantee_without_evidence_is_a_requirement_and_no_fact() {
    for level in ["'linearizable'", "['ryw']", "'causal'"] {
        let document = exported(&format!("dataset.bills.operation.get = {{ kind = 'read', consistency = {level} }}\n"));
        let row = document.lines().find(|row| row.starts_with("| Consistency | `bills.get`")).unwrap();
        assert!(row.contains("| Open") || row.contains("| Not checked"), "{document}");
    }
}

#[test]
fn a_missing_answer_is_no_risk() {
    for more in ["", "change.ship = { kind = 'code', target = ['shipper'] }\n", "dataset.bills = {}\n"] {
        let document = exported(more);
        assert!(document.contains("no risk was found in the stated values.**"), "{document}");
    }
}

#[test]
fn the_rate_of_a_queue_is_the_capacity_of_its_consumer() {
    let document = exported("");
    assert!(
        document.contains("`shipper` runs out of capacity first, at 1.6 times today's peak")
            && !document.to_lowercase().contains("capacity of `shipper`"),
        "{document}"
    );
}
