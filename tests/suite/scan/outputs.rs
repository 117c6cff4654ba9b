//! The text, the formats for CI, the baseline and the patch.

use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use serde_json::Value;

use super::system::{autoscaler, budget, env, ingress, postgres, sound};
use super::{folder, listed, scan};
use crate::cli_support::Sandbox;
use crate::support::sweep::rounds;

fn flawed() -> Sandbox {
    let variables =
        env(&[("DATABASE_URL", "postgres://shop:hunter2@pg-rw/shop"), ("DB_POOL_SIZE", "20"), ("LOGIN", "login:80")]);
    folder(&[
        ("deploy/api.yaml", &(ingress("api") + &sound("api", 2, &variables) + &autoscaler("api", 2, 12))),
        ("deploy/db.yaml", &postgres(150)),
        ("deploy/login.yaml", &sound("login", 1, "")),
    ])
}

/// Applies a patch as `git apply` does, with every line of context checked.
fn apply(world: &Sandbox, patch: &str) {
    for part in patch.split("--- a/").skip(1) {
        let name = part.lines().next().unwrap();
        let mut lines: Vec<String> = world.read(name).split_inclusive('\n').map(ToOwned::to_owned).collect();
        let mut at = 0;
        for row in part.split_inclusive('\n').skip(2) {
            match row.split_at(1) {
                ("@", rest) => at = rest[3..].split(',').next().unwrap().parse::<usize>().unwrap() - 1,
                ("+", new) => new.clone_into(&mut lines[at - 1]),
                (_, old) => {
                    assert_eq!(lines[at], old);
                    at += 1;
                }
            }
        }
        world.write(name, &lines.concat());
    }
}

#[test]
fn the_text_names_the_lines_the_arithmetic_and_the_fix() {
    let ran = flawed().run(&["scan"]);
    let want = "\
deploy (Kubernetes): 2 services, 1 store, 2 calls

error OVL-09: clients can open more connections than pg accepts
  --> deploy/db.yaml:10   max_connections: 150
  --> deploy/api.yaml:32  DB_POOL_SIZE: 20
  --> deploy/api.yaml:55  maxReplicas: 12
  12 pods with a pool of 20 can open 240 connections, but the limit is 150;
    during a rollout 300
  fix: DB_POOL_SIZE: 9, or a connection pooler

warn PRT-11: requests need the only pod of login
  --> deploy/login.yaml:7  replicas: 1
  api > login
  fix: replicas: 2

1 error, 1 warning.
Next: dsbench import . keeps this as a brief, to add objectives and load.
";
    assert_eq!((ran.code, ran.out.as_str()), (1, want));
}

#[test]
fn check_finds_the_same_in_the_imported_brief() {
    let world = flawed();
    assert_eq!(world.run(&["import", ".", "--brief", "shop.brief.toml"]).code, 0);
    let checked = world.run(&["check", "shop.brief.toml", "--json"]).out;
    for finding in scan(&world, &[])["findings"].as_array().unwrap() {
        assert!(checked.contains(&finding["key"].to_string()), "{finding}");
    }
}

#[test]
fn every_format_annotates_the_configuration_and_shows_no_password() {
    let world = flawed();
    let run = |format| {
        let ran = world.run(&["scan", "--format", format]);
        assert!(ran.code == 1 && !ran.out.contains("hunter2"), "{}", ran.out);
        ran.out
    };
    assert!(run("github").starts_with("::error file=deploy/db.yaml,line=10,"));
    assert!(run("junit").contains("<testcase name=\"OVL-09/limit.pg\" classname=\"deploy/db.yaml\">"));
    let [sarif, gitlab]: [Value; 2] = ["sarif", "gitlab"].map(|format| serde_json::from_str(&run(format)).unwrap());
    let place = &sarif["runs"][0]["results"][1]["locations"][0]["physicalLocation"];
    assert_eq!(place["artifactLocation"]["uri"], "deploy/login.yaml");
    assert_eq!(place["region"]["startLine"], 7);
    assert!(sarif["runs"][0]["tool"]["driver"]["rules"][0]["fullDescription"]["text"].is_string());
    assert_eq!(gitlab[1]["location"], serde_json::json!({ "path": "deploy/login.yaml", "lines": { "begin": 7 } }));
    assert_ne!(gitlab[0]["fingerprint"], gitlab[1]["fingerprint"]);
}

#[test]
fn a_baseline_hides_only_known_findings() {
    let world = flawed();
    assert_eq!(world.run(&["scan", "--baseline", "known.json", "--update-baseline"]).code, 0);
    assert_eq!(world.run(&["scan", "--baseline", "known.json", "--deny", "warn"]).code, 0);
    world.write("deploy/budget.yaml", &budget("api", "maxUnavailable: 0"));
    assert_eq!(listed(&scan(&world, &["--baseline", "known.json"])), ["warn LIF-08 service.api"]);
    assert_eq!(world.run(&["scan", "--baseline", "known.json", "--deny", "warn"]).code, 1);
}

#[test]
fn a_patch_that_would_show_a_password_is_left_out() {
    let variables = env(&[("DATABASE_URL", "postgres://shop:hunter2@pg-rw/shop?pool=90")]);
    let ran = folder(&[("app.yaml", &(sound("api", 2, &variables) + &postgres(100)))]).run(&["scan", "--diff"]);
    assert_eq!(ran.out, "");
    assert!(ran.err.contains("pool=30") && !ran.err.contains("hunter2"), "{}", ran.err);
}

#[test]
fn no_spelling_of_a_secret_beside_a_change_reaches_the_patch() {
    let text = sound("api", 2, &env(&[("DB_HOST", "pg-rw"), ("DB_POOL", "90"), ("NEXT", "1")])) + &postgres(100);
    let pool = text.lines().position(|line| line.contains("DB_POOL")).unwrap();
    let value = pool + usize::from(!text.lines().nth(pool).unwrap().contains("90"));
    let indent = text.lines().nth(pool).unwrap().split('-').next().unwrap();
    assert!(folder(&[("app.yaml", &text)]).run(&["scan", "--diff"]).out.contains("DB_POOL"));
    for (at, secret) in [
        (value + 1, "- { name: PGPASS, value: hunter }"),
        (value + 1, "- { value: hunter, name: dbPass }"),
        (value + 1, "- value: hunter"),
        (value + 1, "# hunter"),
        (pool, "- { name: LOGIN, value: hunter }"),
    ] {
        let mut lines: Vec<String> = text.lines().map(ToOwned::to_owned).collect();
        lines.insert(at, format!("{indent}{secret}"));
        let ran = folder(&[("app.yaml", &(lines.join("\n") + "\n"))]).run(&["scan", "--diff"]);
        assert!(!ran.out.contains("hunter") && !ran.err.contains("hunter"), "{secret}: {}", ran.out);
        assert!(ran.out.contains("DB_POOL") != ran.err.contains("could show a secret"), "{secret}: {}", ran.err);
    }
}

#[test]
fn a_change_whose_bytes_differ_from_the_text_is_left_out() {
    let queue = "resource \"aws_sqs_queue\" \"jobs\" {\n  visibility_timeout_seconds = var.wait\n}\n\
                 resource \"aws_lambda_function\" \"work\" {\n  timeout = 60\n}\n\
                 resource \"aws_lambda_event_source_mapping\" \"m\" {\n  event_source_arn = aws_sqs_queue.jobs.arn\n  \
                 function_name = aws_lambda_function.work.arn\n}\nvariable \"wait\" {}\n";
    let patch = |values: &str| folder(&[("main.tf", queue), ("terraform.tfvars", values)]).run(&["scan", "--diff"]);
    assert!(patch("wait = 30\n").out.contains("\n-wait = 30\n"));
    let marked = patch("\u{feff}wait = 30\n");
    assert!(marked.out.is_empty() && marked.err.contains("byte-order mark"), "{}{}", marked.out, marked.err);
}

#[test]
fn an_ending_in_capitals_is_read_and_a_limit_is_named() {
    let template = "Resources:\n  Jobs:\n    Type: AWS::SQS::Queue\n";
    assert!(scan(&folder(&[("template.YAML", template)]), &[])["system"].as_str().unwrap().contains("1 queue"));
    let deep = format!("locals {{\n  a = {}1{}\n}}\n", "(".repeat(70), ")".repeat(70));
    assert!(folder(&[("main.tf", &deep)]).run(&["scan"]).wrong().contains("nested deeper than 64 levels"));
}

#[test]
fn after_its_patch_a_second_scan_is_quiet() {
    let config = Config { cases: rounds(16, 4), failure_persistence: None, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let systems = (1..4_u32, 10..90_u32, 0..4_u32, 1..5_u32, any::<bool>());
    let holds = |(replicas, pool, available, threshold, windows): (u32, u32, u32, u32, bool)| {
        let variables = env(&[("DB_HOST", "pg-rw"), ("DB_POOL", &pool.to_string())]);
        let container =
            format!("livenessProbe:\n  httpGet: {{ path: /ready }}\n  failureThreshold: {threshold}\n{variables}");
        let budget = budget("web", &format!("minAvailable: {available}"));
        let text = ingress("web") + &sound("web", replicas, &container) + &budget + &postgres(100);
        let world = folder(&[("app.yaml", &if windows { text.replace('\n', "\r\n") } else { text })]);
        apply(&world, &world.run(&["scan", "--diff"]).out);
        prop_assert_eq!(listed(&scan(&world, &[])), [""; 0]);
        Ok(())
    };
    runner.run(&systems, holds).unwrap();
}
