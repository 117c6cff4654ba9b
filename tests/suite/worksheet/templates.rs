//! The templates of checks: their worked examples, and their agreement with the table of capacity.

use super::*;
use crate::support::random::Dice;
use crate::support::sweep::rounds;

/// The check that a template adds to a brief.
fn added(brief: &str, template: &str, answers: &[String]) -> Value {
    let mut args = vec!["limit", template, FILE, "--json"];
    args.extend(answers.iter().map(String::as_str));
    folder(brief).run(&args).json()["check"].clone()
}

#[test]
fn each_of_the_sixteen_templates_gives_the_result_of_its_example_and_is_in_the_manual() {
    let all = Sandbox::new().run(&["limit", "--json"]).json()["templates"].as_array().unwrap().clone();
    assert_eq!(all.len(), 16);
    let manual = dsbench::reference::page("worksheet").unwrap().text;
    for template in all {
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let mut answers = Vec::new();
        for question in template["questions"].as_array().unwrap() {
            for answer in question["example"].as_array().unwrap() {
                answers.push(format!("{}={}", text(&question["name"]), text(answer)));
            }
        }
        let check = added("schema = 1\n", &text(&template["name"]), &answers);
        let [need, limit] = ["need", "limit"].map(|side| text(&template["example"][side]));
        assert_has(&text(&check["results"][0]["text"]), &format!(": {need} of {limit}"));
        assert_has(manual, &format!("| `{}` |", text(&template["name"])));
        assert_has(manual, &format!("| `{}` |", text(&template["test"])));
    }
}

#[test]
fn a_question_without_an_answer_takes_the_only_fact_that_fits_or_stays_open() {
    let check = added(PAYMENTS, "threads", &["time=1 s".to_owned()]);
    assert_eq!((&check["id"], &check["because"]), (&"threads-2".into(), &"`threads` has no value".into()));
    let check = added(PAYMENTS, "threads", &["time=1 s".to_owned(), "threads=pool".to_owned()]);
    assert_eq!(results(&check)[1], ("failure.zone", 60.0, 100.0));
}

#[test]
fn a_wrong_answer_changes_nothing() {
    let folder = folder(PAYMENTS);
    assert_has(&folder.run(&["limit", "threads", FILE, "time=2 GB", "threads=5"]).wrong(), "units that fit together");
    assert_has(&folder.run(&["limit", "threads", FILE, "tme=2 s"]).wrong(), "did you mean `time`?");
    assert_eq!(folder.read(FILE), PAYMENTS);
}

#[test]
fn a_template_agrees_with_the_built_in_row_for_the_same_facts() {
    for seed in 0..rounds(25, 1) {
        let dice = &mut Dice::new(u64::from(seed) * 2 + 1);
        let (rate, instances, zones) = (50 + dice.below(900), 4 + dice.below(20), 2 + dice.below(2));
        let (time, threads, pool, calls) =
            (20 + dice.below(400), 8 + dice.below(90), 2 + dice.below(30), 1 + dice.below(3));
        let brief = format!(
            r#"schema = 7
            region.eu.zones = {:?}
            failure.zone = {{ mode = "zone_loss", stance = "tolerate_degraded" }}
            workload.web = {{ entry_service = "api", rate_peak = "{rate}/s" }}
            workload.shop = {{ entry_service = "front", rate_peak = "{rate}/s" }}
            service.api = {{ replicas = {instances}, placement = ["eu/*"], service_time.mean = "{time}ms" }}
            limit.threads = {{ service = "api", kind = "threads", scope = "instance", limit = {threads} }}
            service.front = {{ replicas = {instances}, placement = ["eu/*"], instance_capacity = "5000/s" }}
            service.mail = {{ external = true, capacity = "2000/s" }}
            call.front-mail = {{ from = "front", to = "mail", per_request = {calls} }}
            call.front-db = {{ from = "front", to = "db", max_concurrency = {pool} }}
            dataset.db.max_connections = 400
            "#,
            &["a", "b", "c"][..zones]
        );
        let table = folder(&brief).run(&["derive", FILE, "--json", "--only", "capacity"]).json();
        for (template, answers, entity, resource) in [
            (
                "threads",
                format!("rate=web.rate,time={time}ms,instances=api.instances,threads={threads}"),
                "service.api",
                "threads",
            ),
            ("connections", format!("instances=front.instances,pool={pool}"), "dataset.db", "connections"),
            ("quota", format!("rate=shop.rate,amount={calls},limit=2000/s"), "service.mail", "rate_limit"),
        ] {
            let check = added(&brief, template, &answers.split(',').map(str::to_owned).collect::<Vec<_>>());
            let uses: Vec<f64> = results(&check).iter().map(|(_, need, limit)| need / limit).collect();
            let mut rows = table["capacity"]["rows"].as_array().unwrap().iter();
            let row = rows
                .find(|row| row["entity"] == entity && row["resource"] == resource)
                .unwrap_or_else(|| panic!("{table:#}"));
            let [usual, need, has] = ["usual", "need", "has"].map(|key| row[key].as_f64().unwrap());
            let worst = uses.iter().copied().fold(0.0, f64::max) * has;
            assert!((usual / has / uses[0] - 1.0).abs() < 0.001, "{seed} {template}: {uses:?}, {row:#}");
            if template == "threads" {
                // This row adds a margin for random arrivals, so its arithmetic has the threads that are left.
                assert_has(
                    row["because"].as_str().unwrap().replace(',', "").as_str(),
                    &format!("of {} on", results(&check)[1].2),
                );
                assert!(need >= worst, "{seed}: {worst}, {row:#}");
            } else {
                // The table rounds its needs up to three digits.
                assert!((worst - 1e-6..=worst * 1.01).contains(&need), "{seed} {template}: {worst}, {row:#}");
            }
        }
    }
}
