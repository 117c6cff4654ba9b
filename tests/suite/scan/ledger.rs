//! Input that is not read is named, and production is what a deployment reaches.

use std::io::Write;

use super::system::{ingress, sound};
use super::{folder, listed, scan};
use crate::support::random::Dice;
use crate::support::sweep::{rounds, sample};

const QUEUE: &str = "resource \"aws_sqs_queue\" \"jobs\" {\n  visibility_timeout_seconds = 10\n}\n";
const SOURCE: &str = "resource \"aws_lambda_event_source_mapping\" \"jobs\" {\n  event_source_arn = aws_sqs_queue.jobs.arn\n  function_name = aws_lambda_function.work.arn\n}\n";

fn function(timeout: &str) -> String {
    format!("resource \"aws_lambda_function\" \"work\" {{\n  timeout = {timeout}\n}}\n")
}

#[test]
fn what_no_reader_uses_is_named_in_every_format() {
    let other = sound("other", 3, "");
    let cases = [
        ("k8s/db.yaml", "apiVersion: database.example.org/v1\nkind: GraphCluster\nmetadata: { name: db }\n".to_owned()),
        ("k8s/b.yaml", other.replacen("kind:", "knid:", 1)),
        ("k8s/b.yaml", other.replace("replicas", "replcas")),
        ("k8s/b.yaml", other.replace("replicas: 3", "replicas: 3o")),
        ("run/compose.yaml", "servces:\n  api: { image: shop/api }\n".to_owned()),
        ("aws/stack.yaml", "Resorces:\n  Jobs:\n    Type: AWS::SQS::Queue\n".to_owned()),
        ("aws/stack.yaml", "Resources:\n  Graph:\n    Type: AWS::Neptune::DBCluster\n".to_owned()),
        ("infra/main.tf", "resource \"aws_mq_broker\" \"jobs\" {}\n".to_owned()),
        ("infra/main.tf", "resource \"scaleway_rdb_instance\" \"db\" {}\n".to_owned()),
        ("infra/main.tf", format!("variable \"limit\" {{}}\n{}", function("var.limit"))),
        ("k8s/db.yaml", "apiVersion: db.example.org/v1\nkind: GraphCluster\nspec: { image: graph }\n".to_owned()),
        ("infra/main.tf", "resource \"helm_release\" \"a\" {\n chart = \"oci://charts.test/shop\"\n}\n".to_owned()),
        ("infra/main.tf", "resource \"aws_autoscaling_group\" \"a\" {\n load_balancers = [\"b\"]\n}\n".to_owned()),
        ("aws/stack.yaml", "Resources:\n  A:\n    Type: AWS::AutoScaling::AutoScalingGroup\n    Properties: { LoadBalancerNames: [b] }\n".to_owned()),
        ("config/deploy.yml", "service: shop\nservers: [one]\n".to_owned()),
        ("run/compose.yaml", "include: ['oci://registry.test/stack:1']\n".to_owned()),
        ("run/compose.yaml", "include: [{ path: 'git@git.test:stack.git' }]\n".to_owned()),
        ("prod/terragrunt.hcl", "inputs = {\n".to_owned()),
        (
            "shop/Chart.yaml",
            "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{ name: house, version: 1.0.0 }]\n".to_owned(),
        ),
    ];
    for (name, text) in sample(cases, 3) {
        let world = folder(&[("k8s/a.yaml", &sound("api", 3, "")), (name, &text)]);
        assert!(scan(&world, &[])["not_read"].to_string().contains(name), "{text}");
        for format in ["text", "sarif"] {
            assert!(world.run(&["scan", "--format", format]).out.contains(&format!("Not read: {name}")), "{text}");
        }
    }
}

#[test]
fn a_manifest_within_terraform_is_named_if_it_is_a_workload() {
    let object = |kind: &str, namespace: &str, spec: &str| {
        format!(
            "resource \"kubernetes_manifest\" \"a\" {{\n  manifest = {{\n    \"kind\" = \"{kind}\"\n    \
            metadata = {{ namespace = \"{namespace}\" }}\n    spec = {{ {spec} }}\n  }}\n}}\n"
        )
    };
    let yaml = |kind: &str| {
        format!(
            "resource \"kubectl_manifest\" \"a\" {{\n  yaml_body = <<YAML\nkind: {kind}\nspec:\n  containers: []\nYAML\n}}\n"
        )
    };
    let cases = [
        (object("Deployment", "shop", "replicas = var.count"), true),
        (object("Cluster", "shop", "instances = 3"), true),
        (yaml("StatefulSet"), true),
        (yaml("CronJob"), false),
        (object("Certificate", "shop", "secretName = \"tls\""), false),
        (object("Deployment", "kube-system", "replicas = 1"), false),
    ];
    for (text, is_named) in cases {
        let world = folder(&[("k8s/a.yaml", &sound("api", 3, "")), ("infra/main.tf", &text)]);
        assert_eq!(scan(&world, &[])["not_read"].to_string().contains("_manifest.a"), is_named, "{text}");
    }
}

#[test]
fn a_damaged_file_gives_the_same_result_or_is_named() {
    let pods = r#"{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"api"},"spec":{"template":{"spec":{"containers":[{"image":"a"}]}}}}"#;
    let files = [
        ("a/queue.tf", QUEUE),
        ("a/source.tf", SOURCE),
        ("a/work.tf", &function("60")),
        ("k8s/api.json", pods),
        ("k8s/web.yaml", &sound("web", 3, "")),
    ];
    let before = scan(&folder(&files), &[]);
    assert!(before["errors"] == 1 && before["not_read"][0].is_null(), "{before}");
    for seed in 0..u64::from(rounds(60, 12)) {
        let (dice, world) = (&mut Dice::new(seed), folder(&files));
        let (name, text) = *dice.pick(&files);
        let mut packer = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        packer.write_all(text.as_bytes()).unwrap();
        let wide = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
        // YAML that is cut at most places is another valid file, so that cut is within its last flow mapping.
        let cut = if text.starts_with("---") { text.rfind('}').unwrap() } else { 1 + dice.below(text.len() - 2) };
        let (new, bytes) = match seed % 6 {
            0 => (format!("{name}.gz"), packer.finish().unwrap()),
            1 => (name.to_owned(), text[..cut].into()),
            2 => (name.to_owned(), wide(&format!("\u{feff}{text}"))),
            3 => (name.to_owned(), wide(text)),
            4 => (name.to_owned(), text.replace('\n', "\r\n").into()),
            _ => (name.replace('/', "/more-"), text[..cut].into()),
        };
        if seed % 6 == 0 {
            std::fs::remove_file(world.path(name)).unwrap();
        }
        std::fs::write(world.path(&new), bytes).unwrap();
        let after = scan(&world, &[]);
        let is_same = seed % 6 != 5 && listed(&after) == listed(&before) && after["system"] == before["system"];
        assert!(is_same || after["not_read"].to_string().contains(&new), "seed {seed}: {after}");
    }
}

#[test]
fn a_branch_of_another_environment_is_not_production() {
    for (production, other) in [
        ("k8s/app-prod.yaml", "k8s/app-qa-canary.yaml"),
        ("ops/production/a.yaml", "ops/dev-north/b.yaml"),
        ("prod.yaml", "uat_second.yaml"),
    ] {
        let found = scan(
            &folder(&[(production, &sound("api", 3, "")), (other, &(sound("trial", 1, "") + &ingress("trial")))]),
            &[],
        );
        assert!(listed(&found).is_empty() && found["others"][0] == other, "{found}");
    }
}

#[test]
fn a_base_is_production_only_if_something_reaches_it() {
    let spare = sound("spare", 1, "") + &ingress("spare");
    for (more, synced, findings) in
        [("", "", 0), (", ../parts/spare", "", 1), ("", "spec:\n  path: ./parts/spare\n", 1)]
    {
        let world = folder(&[
            ("parts/api/kustomization.yaml", "resources: [a.yaml]"),
            ("parts/api/a.yaml", &sound("api", 3, "")),
            ("parts/spare/kustomization.yaml", "resources: [a.yaml]"),
            ("parts/spare/a.yaml", &spare),
            ("prod/kustomization.yaml", &format!("resources: [../parts/api{more}]")),
            ("parts/loose/a.yaml", &spare.replace("spare", "loose")),
            ("sync.yaml", synced),
        ]);
        assert_eq!(
            listed(&scan(&world, &[])).iter().filter(|one| one.contains("PRT-11")).count(),
            findings,
            "{more}{synced}"
        );
    }
}

#[test]
fn projects_with_their_own_images_are_separate_systems() {
    for (images, systems) in [(["a:1", "b:1", "c:1"], 3), (["a:1", "a:2", "other/a"], 1)] {
        let [a, b, c] = images.map(|image| format!("services:\n  web: {{ image: '{image}', restart: always }}\n"));
        let found = scan(&folder(&[("x/compose.yaml", &a), ("y/compose.yaml", &b), ("z/compose.yaml", &c)]), &[]);
        assert_eq!(found["systems"].as_array().unwrap().len(), systems);
    }
}

#[test]
fn terraform_is_read_as_terraform_reads_it() {
    for timeout in [
        "{ a = 1, a = 2, a = 60 }.a",
        "{ \"a\" = 1, \"a\" = 60 }.a",
        "tolist(toset([100, 60, 5]))[2]",
        "{ qa = 1, prod = 60 }[terraform.workspace]",
    ] {
        let world =
            folder(&[("main.tf", &format!("{QUEUE}{SOURCE}{}", function(timeout))), (".copy.tf", &function("1"))]);
        assert_eq!(scan(&world, &[])["errors"], 1, "{timeout}");
    }
}

#[test]
fn projects_in_one_folder_are_separate_systems_too() {
    for (images, systems) in [(["a:1", "b:1"], 2), (["a:1", "a:2"], 1)] {
        let [a, b] = images.map(|image| format!("services:\n  web: {{ image: '{image}', restart: always }}\n"));
        let found = scan(&folder(&[("compose.maps.yaml", &a), ("compose.mail.yaml", &b)]), &[]);
        assert_eq!(found["systems"].as_array().unwrap().len(), systems);
    }
}

fn module() -> String {
    format!("variable \"limit\" {{ default = 1 }}\n{QUEUE}{SOURCE}{}", function("var.limit"))
}

#[test]
fn the_variables_beside_a_unit_outrank_its_inputs() {
    let unit = "terraform {\n source = \"../modules//jobs\"\n}\ninputs = { limit = 1 }\n";
    for (name, text, errors) in [
        ("prod/terraform.tfvars", "limit = 60", 1),
        ("prod/a.auto.tfvars.json", "{ \"limit\": 60 }", 1),
        ("qa/terraform.tfvars", "limit = 60", 0),
    ] {
        let world = folder(&[("modules/jobs/main.tf", &module()), ("prod/terragrunt.hcl", unit), (name, text)]);
        assert_eq!(scan(&world, &[])["errors"], errors, "{name}");
    }
}

#[test]
fn a_call_of_a_module_for_another_environment_is_left_out() {
    for (sound, flawed, flags, errors) in [
        ("jobs_prod", "jobs_qa", &[][..], 0),
        ("prod-jobs", "dev-jobs", &[], 0),
        ("jobs_prod", "jobs_qa", &["--env", "qa"], 1),
        ("mail_prod", "test_results", &[], 1),
    ] {
        let call = |name, limit| format!("module \"{name}\" {{\n source = \"./jobs\"\n limit = {limit}\n}}\n");
        let world = folder(&[("jobs/main.tf", &module()), ("main.tf", &(call(sound, 1) + &call(flawed, 60)))]);
        let found = scan(&world, flags);
        assert_eq!(found["errors"], errors, "{flawed}");
        assert_eq!(found["others"][0] == format!("module.{flawed}"), errors == 0, "{found}");
    }
}

#[test]
fn the_environment_may_be_any_word_of_a_folder() {
    for form in ["sites/us-{}-2", "{}-north", "sites/shop_{}"] {
        let [prod, qa] = ["prod", "qa"].map(|name| form.replace("{}", name) + "/a.yaml");
        let world = folder(&[(&prod, &sound("api", 3, "")), (&qa, &(sound("api", 1, "") + &ingress("api")))]);
        assert!(listed(&scan(&world, &[])).is_empty(), "{form}");
        assert!(listed(&scan(&world, &["--env", "qa"])).concat().contains("PRT-11"), "{form}");
    }
}

#[test]
fn a_value_that_may_be_set_elsewhere_is_named() {
    let template = "Parameters:\n  Wait: { Default: 5 }\nResources:\n  Work:\n    Type: AWS::Serverless::Function\n    Properties: { Timeout: !Ref Wait }\n";
    for (name, text) in [("samconfig.toml", "[default.deploy\n"), ("samconfig.yaml", "default: { deploy: [\n")] {
        let found = scan(&folder(&[("template.yaml", template), (name, text)]), &[]);
        assert!(found["not_read"].to_string().contains(name), "{found}");
    }
    for pool in ["PG_POOL_MAX: $SIZE", "DB_POOL: '${SIZE}'", "DB_MAX_OPEN_CONNS: '${SIZE:?}'"] {
        let text = format!(
            "services:\n  api: {{ image: api, restart: always, environment: {{ DB_HOST: db, {pool} }} }}\n  db: {{ image: postgres }}\n"
        );
        let found = scan(&folder(&[("compose.yaml", &text)]), &[]);
        assert!(found["not_read"].to_string().contains("max_concurrency"), "{found}");
    }
}

#[test]
fn a_further_compose_file_without_a_server_may_run_once() {
    for (name, more, is_reported) in [("reindex", "", false), ("admin", "ports: ['81:80']", true), ("prod", "", true)] {
        let world = folder(&[
            ("compose.yaml", "services:\n  web: { image: web, restart: always }\n"),
            (&format!("compose.{name}.yaml"), &format!("services:\n  task: {{ image: task, {more} }}\n")),
        ]);
        assert_eq!(listed(&scan(&world, &[])).concat().contains("LIF-13"), is_reported, "{name}");
    }
}

#[test]
fn a_store_with_an_image_of_its_own_is_no_deployment() {
    for store in ["postgres", "redis", "mysql"] {
        let compose = format!("services:\n  {store}: {{ image: shop-data }}\n");
        let found = scan(&folder(&[("compose.yaml", &compose), ("old/main.tf", &function("5"))]), &[]);
        assert_eq!(found["others"][0], "compose.yaml", "{found}");
    }
}
