//! Which deployments a scan reads, how it names the others, and the faults between two resources.

use super::{folder, listed, scan};

fn pods(name: &str, replicas: u32, container: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{ name: {name} }}\nspec:\n  replicas: {replicas}\n  template:\n    \
         metadata: {{ labels: {{ app: shop }} }}\n    spec:\n      containers: [{{ image: shop/{name}, {container} }}]\n---\n"
    )
}

const SERVES: &str = "ports: [{ containerPort: 80 }], readinessProbe: { tcpSocket: { port: 80 } }";
const SERVICE: &str = "apiVersion: v1\nkind: Service\nmetadata: { name: shop }\n\
                       spec: { type: LoadBalancer, selector: { app: shop }, ports: [{ port: 80 }] }\n---\n";
const LAPTOP: &str = "services:\n  a: { build: ., command: npm run dev }\n  b: { build: ., command: npm run dev }\n  \
                      c: { build: ., volumes: ['.:/src'] }\n";

/// The keys of the findings.
fn keys(files: &[(&str, &str)]) -> Vec<String> {
    let document = scan(&folder(files), &[]);
    document["findings"].as_array().unwrap().iter().map(|finding| finding["key"].as_str().unwrap().to_owned()).collect()
}

#[track_caller]
fn only_the_first_has(key: &str, [flawed, sound]: [&[(&str, &str)]; 2]) {
    let (flawed, sound) = (keys(flawed), keys(sound));
    assert!(flawed.iter().any(|one| one.starts_with(key)), "{key}: {flawed:?}");
    assert!(!sound.iter().any(|one| one.starts_with(key)), "{key}: {sound:?}");
}

#[test]
fn a_compose_file_for_laptops_never_stands_in_for_production() {
    let cluster = pods("shop", 1, SERVES) + SERVICE;
    let beside = scan(&folder(&[("compose.yaml", LAPTOP), ("deploy/shop.yaml", &cluster)]), &[]);
    assert_eq!(listed(&beside), ["warn PRT-11 service.shop"]);
    let unread = folder(&[("compose.yaml", LAPTOP), ("infra/cdk.json", "{}")]).run(&["scan"]).wrong();
    assert!(unread.contains("AWS CDK") && unread.contains("cdk synth"), "{unread}");
    let alone = folder(&[("compose.yaml", LAPTOP)]).run(&["scan", "--deny", "warn"]).no();
    assert!(alone.starts_with("Not read: no deployment was found"), "{alone}");
}

#[test]
fn a_deployment_that_was_not_read_leads_the_report_and_reaches_ci() {
    let release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: till }\n\
                   spec: { chart: { spec: { chart: till, sourceRef: { kind: HelmRepository } } } }\n";
    let add_on = release.replace("till", "cert-manager");
    let world = folder(&[("shop.yaml", &pods("shop", 1, SERVES)), ("till.yaml", release), ("tls.yaml", &add_on)]);
    let out = world.run(&["scan"]).ok();
    assert!(out.starts_with("Not read: till.yaml:1: the charts of 1 release (till)"), "{out}");
    let out = world.run(&["scan", "--deny", "warn", "--format", "github"]).no();
    assert!(out.starts_with("::warning file=till.yaml,line=1"), "{out}");
    let sarif = world.run(&["scan", "--format", "sarif"]).json();
    assert_eq!(sarif["runs"][0]["results"][0]["ruleId"], "unreadable");
    assert_eq!(world.run(&["scan", "--deny", "warn", "--baseline", "known.toml", "--update-baseline"]).code, 0);
}

#[test]
fn ignored_files_and_broken_samples_do_not_count() {
    let (one, two) = (pods("shop", 1, SERVES) + SERVICE, pods("shop", 2, SERVES) + SERVICE);
    let files = [("k8s/a.yaml", &*one), ("dist/a.yaml", &two), (".gitignore", "dist/"), ("spec/cut.json", "{\"a\" 1}")];
    let document = scan(&folder(&files), &[]);
    assert_eq!(
        (listed(&document), &document["not_read"]),
        (vec!["warn PRT-11 service.shop".to_owned()], &serde_json::json!([]))
    );
}

#[cfg(unix)]
#[test]
fn a_linked_file_counts_where_it_stands() {
    let main = "resource \"aws_db_instance\" \"db\" {\n  multi_az = true\n  backup_retention_period = var.days\n}\n";
    let world = folder(&[("prod/main.tf", main), ("shared/variables.tf", "variable \"days\" { default = 0 }\n")]);
    std::os::unix::fs::symlink("../shared/variables.tf", world.path("prod/variables.tf")).unwrap();
    assert_eq!(listed(&scan(&world, &[])), ["warn DUR-03 dataset.db"]);
}

#[test]
fn each_system_in_production_gets_a_line_and_the_worst_its_findings() {
    let hosted = "services:\n  a: { image: s/a, restart: always }\n  b: { image: s/b, restart: always }\n";
    let small =
        hosted.replace("s/", "t/").replace("  a:", "  c:").replace("  b:", "  d:") + "  db: { image: postgres }\n";
    let world = folder(&[
        ("shop/compose.yaml", &(hosted.to_owned() + "  e: { image: s/e, restart: always }\n")),
        ("till/compose.yaml", &small),
    ]);
    let out = world.run(&["scan"]).ok();
    assert!(
        out.starts_with("till/compose.yaml")
            && out.contains("nothing restarts db")
            && out.contains("3 services; no findings"),
        "{out}"
    );
}

#[test]
fn workspaces_units_and_serverless_give_the_values_of_production() {
    let database = |days: &str| {
        format!("resource \"aws_db_instance\" \"db\" {{\n  multi_az = true\n  backup_retention_period = {days}\n}}\n")
    };
    let by_workspace = |days| {
        format!(
            "locals {{\n  days = {{\n    default = 1\n    prod = {days}\n  }}\n}}\n{}",
            database("local.days[terraform.workspace]")
        )
    };
    only_the_first_has("DUR-03", [&[("main.tf", &by_workspace(0))], &[("main.tf", &by_workspace(7))]]);
    let module = database("var.days") + "variable \"days\" { default = 3 }\n";
    let unit = |days| format!("terraform {{\n  source = \"../../modules//db\"\n}}\ninputs = {{ days = {days} }}\n");
    let (off, on) = (unit(0), unit(7));
    let units = |prod, dev| {
        [("modules/db/main.tf", &*module), ("live/prod/terragrunt.hcl", prod), ("live/dev/terragrunt.hcl", dev)]
    };
    only_the_first_has("DUR-03", [&units(&*off, &*on), &units(&on, &off)]);
    let service = |seconds| {
        format!("service: s\nprovider: {{ timeout: {seconds} }}\nfunctions:\n  f:\n    events: [{{ http: GET / }}]\n")
    };
    only_the_first_has("DDL-08", [&[("serverless.yml", &service(120))], &[("serverless.yml", &service(20))]]);
}

#[test]
fn stores_and_queues_of_google_cloud_and_azure_are_judged() {
    let resource = |kind: &str, body: &str| format!("resource \"{kind}\" \"x\" {{\n{body}\n}}\n");
    for (kind, flawed, sound) in [
        ("google_sql_database_instance", "", "settings {\n availability_type = \"REGIONAL\"\n}"),
        ("google_redis_instance", "", "tier = \"STANDARD_HA\""),
        ("azurerm_postgresql_flexible_server", "", "high_availability {\n mode = \"ZoneRedundant\"\n}"),
        ("azurerm_redis_cache", "sku_name = \"Basic\"", "sku_name = \"Standard\""),
    ] {
        only_the_first_has("FLV-09", [&[("main.tf", &resource(kind, flawed))], &[("main.tf", &resource(kind, sound))]]);
    }
    let pushed = |seconds| {
        let body = format!(
            "ack_deadline_seconds = {seconds}\npush_config {{\n push_endpoint = google_cloud_run_v2_service.x.uri\n}}"
        );
        resource("google_cloud_run_v2_service", "template {\n timeout = \"60s\"\n}")
            + &resource("google_pubsub_subscription", &body)
    };
    only_the_first_has("OVL-11", [&[("main.tf", &pushed(20))], &[("main.tf", &pushed(600))]]);
    let slow = scan(&folder(&[("main.tf", &pushed(20).replace("60s", "120s"))]), &[]);
    assert_eq!(slow["findings"][0]["fix"], "ack_deadline_seconds = 600", "the most that Pub/Sub accepts");
}

#[test]
fn faults_between_a_balancer_a_service_and_its_pods_are_found() {
    let web = pods("web", 3, SERVES) + SERVICE;
    let [worker, canary] = ["name: jobs", SERVES].map(|container| web.clone() + &pods("other", 1, container));
    only_the_first_has("LIF-12", [&[("a.yaml", &worker)], &[("a.yaml", &canary)]]);
    let named = worker
        .replace("containerPort", "name: http, containerPort")
        .replace("port: 80 }]", "port: 80, targetPort: http }]");
    assert_eq!(scan(&folder(&[("a.yaml", &named)]), &[])["system"], "a.yaml (Kubernetes): 2 services");
    let ingress = "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: shop\n  annotations: \
                   { alb.ingress.kubernetes.io/target-type: ip }\nspec: { defaultBackend: { service: { name: shop } } }\n";
    let behind = |more: &str| pods("web", 3, &format!("{SERVES}, {more}")) + SERVICE + ingress;
    let sleeps = behind("lifecycle: { preStop: { sleep: { seconds: 15 } } }");
    only_the_first_has("LIF-02", [&[("a.yaml", &behind("name: web"))], &[("a.yaml", &sleeps)]]);
    let closes = behind("command: [gunicorn, --threads, '4']");
    for sound in ["command: [gunicorn]", "command: [uvicorn, --timeout-keep-alive=75]"] {
        only_the_first_has("LIF-01", [&[("a.yaml", &closes)], &[("a.yaml", &behind(sound))]]);
    }
}

#[test]
fn check_of_the_imported_brief_has_the_findings_of_the_scan() {
    let selects_worker = pods("web", 3, SERVES) + SERVICE + &pods("other", 1, "name: jobs");
    let stays_down =
        "services:\n  a: { image: s/a:1, restart: 'no', ports: ['80:80'] }\n  b: { image: s/b:1, restart: always }\n";
    for (file, text, rule) in [("a.yaml", &*selects_worker, "LIF-12"), ("compose.yaml", stays_down, "LIF-13")] {
        let world = folder(&[(file, text)]);
        assert!(world.run(&["scan"]).ok().contains(rule));
        world.run(&["import", ".", "--brief", "x.brief.toml"]).ok();
        let checked = world.run(&["check", "x.brief.toml", "--all"]).out;
        assert!(checked.contains(rule), "{checked}");
    }
}

#[test]
fn the_action_installs_outside_the_repository_whose_toolchain_may_be_older() {
    let action = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/action.yml")).unwrap();
    let step = action.split("    - name: ").find(|step| step.contains("cargo install")).unwrap();
    assert!(step.contains("working-directory: ${{ runner.temp }}"), "{step}");
}

#[test]
fn the_action_hashes_only_paths_that_exist() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    let action = std::fs::read_to_string(root.join("action.yml")).unwrap();
    let (paths, _) = action.split_once("\"$GITHUB_ACTION_PATH\"/{").unwrap().1.split_once('}').unwrap();
    for path in paths.split(',') {
        assert!(root.join(path).exists(), "{path}");
    }
}

#[test]
fn a_patch_leaves_a_value_that_other_functions_share() {
    let template = "Globals:\n  Function:\n    Timeout: 600\nResources:\n  Nightly:\n    Type: AWS::Serverless::Function\n  \
                    Ping:\n    Type: AWS::Serverless::Function\n    Properties: { Events: { Get: { Type: Api } } }\n";
    let ran = folder(&[("template.yaml", template)]).run(&["scan", "--diff"]);
    assert!(
        ran.out.is_empty() && ran.err.contains("other parts share the value") && ran.err.contains("for ping alone"),
        "{}",
        ran.err
    );
}

#[test]
fn many_files_of_data_do_not_end_a_scan() {
    let world = folder(&[("k8s/a.yaml", &(pods("shop", 1, SERVES) + SERVICE))]);
    for i in 0..20_100 {
        world.write(&format!("web/texts/{}/{i}.json", i / 500), "");
    }
    assert_eq!(listed(&scan(&world, &[])), ["warn PRT-11 service.shop"]);
}
