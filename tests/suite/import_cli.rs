//! `dsbench import` as users run it: which brief it writes, later imports, and what it says about files that it cannot read.

use super::cli_support::Sandbox;

fn pod(name: &str, replicas: u32, target: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\nspec:\n  replicas: {replicas}\n  template:\n    \
         metadata: {{labels: {{app: {name}}}}}\n    spec:\n      containers:\n        - image: shop/{name}\n          env: \
         [{{name: NEXT_URL, value: \"{target}\"}}]\n---\napiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\nspec:\n  \
         selector: {{app: {name}}}\n  ports: [{{name: http, port: 80}}]\n---\n"
    )
}

fn shop() -> Sandbox {
    let world = Sandbox::new();
    world.write("deploy/front.yaml", &pod("front", 3, "http://stock:80"));
    world.write("deploy/stock.yaml", &pod("stock", 2, ""));
    world
}

#[test]
fn a_folder_becomes_a_brief_and_a_later_import_updates_what_nobody_changed() {
    let w = shop();
    let ran = w.run(&["import", "deploy"]);
    assert_eq!((ran.code, ran.err.as_str()), (0, ""), "{}", ran.out);
    assert!(ran.out.contains("2 services, 1 call"), "{}", ran.out);
    let text = w.read("deploy.brief.toml");
    for line in ["[call.front-stock]", "\"deploy/front.yaml:5\"", "entry_service = \"front\""] {
        assert!(text.contains(line), "{line}: {text}");
    }
    assert_eq!(w.run(&["check", "deploy.brief.toml"]).err, "");
    assert_eq!(w.run(&["import", "deploy", "--check"]).code, 0);

    // A person changes one value, the files another one and the first again.
    w.write("deploy.brief.toml", &text.replacen("replicas = 3", "replicas = 9 # for the sale", 1));
    w.write("deploy/front.yaml", &pod("front", 4, "http://stock:80"));
    w.write("deploy/stock.yaml", &pod("stock", 5, ""));
    let ran = w.run(&["import", "deploy", "--check"]);
    assert_eq!(ran.code, 1);
    assert!(ran.out.contains("brief 9, files 4 (deploy/front.yaml:5)") && ran.out.contains("2 -> 5"), "{}", ran.out);
    assert!(w.read("deploy.brief.toml").contains("replicas = 2"), "--check writes nothing");
    assert_eq!(w.run(&["import", "deploy"]).code, 0);
    let text = w.read("deploy.brief.toml");
    assert!(text.contains("replicas = 9 # for the sale") && text.contains("replicas = 5"), "{text}");
    assert_eq!(w.run(&["import", "deploy", "--take", "service.front.replicas"]).code, 0);
    assert!(w.read("deploy.brief.toml").contains("replicas = 4 # for the sale"));
}

#[test]
fn what_the_files_no_longer_contain_is_kept_until_it_is_pruned() {
    let w = shop();
    assert_eq!(w.run(&["import", "deploy"]).code, 0);
    w.write("deploy/front.yaml", &pod("front", 3, ""));
    let ran = w.run(&["import", "deploy"]);
    assert!(ran.out.contains("gone") && ran.out.contains("call.front-stock"), "{}", ran.out);
    assert!(w.read("deploy.brief.toml").contains("[call.front-stock]"));
    std::fs::remove_file(w.path("deploy/stock.yaml")).unwrap();
    let ran = w.run(&["import", "deploy", "--prune"]);
    assert_eq!(ran.code, 0, "{}{}", ran.out, ran.err);
    assert!(ran.out.contains("Removed") && !ran.out.contains("--prune"), "{}", ran.out);
    let text = w.read("deploy.brief.toml");
    assert!(!text.contains("stock") && text.contains("[service.front]"), "{text}");
}

#[test]
fn stdin_is_read_and_the_brief_can_go_to_stdout() {
    let w = Sandbox::new();
    let ran = w.run_with(&["import", "-", "--brief", "-"], &pod("front", 3, ""));
    assert_eq!(ran.code, 0, "{}", ran.err);
    assert!(ran.out.starts_with("schema = 3\n") && ran.out.contains("stdin, Deployment front"), "{}", ran.out);
    assert!(ran.err.contains("1 service"), "{}", ran.err);
    let ran = w.run_with(&["import", "-"], " \n");
    assert_eq!(ran.code, 2);
    assert!(ran.err.contains("error: stdin is empty\nhint: kubectl get"), "{}", ran.err);
}

#[test]
fn each_file_that_cannot_be_read_has_its_own_message_and_costs_no_other() {
    let w = shop();
    w.write("deploy/broken.yaml", &format!("{}a: [1\nb: 2\n---\n{}", "# one\n", pod("back", 1, "")));
    w.write("deploy/deep.yaml", &"[".repeat(100_000));
    let levels = (1..9).map(|n| {
        format!(
            "a{n}: &a{n} [{}]
",
            vec![format!("*a{}", n - 1); 10].join(", ")
        )
    });
    let levels = levels.collect::<Vec<_>>().concat();
    w.write("deploy/aliases.yaml", &format!("a0: &a0 [x, x]\n{levels}---\n{}", pod("after", 1, "")));
    w.write("deploy/chart/Chart.yaml", "name: chart\n");
    w.write("deploy/chart/templates/a.yaml", "kind: Deployment\nname: {{ .Values.name }}\n");
    w.write(
        "deploy/placeholder.yaml",
        &pod("next", 1, "http://{{ host }}:80").replace("shop/next", "{{ registry }}/next"),
    );
    w.write("deploy/other.yaml", &pod("front", 7, ""));
    std::fs::write(w.path("deploy/latin.yaml"), b"a: \xe9\n").unwrap();
    let wide: Vec<u8> =
        std::iter::once(0xfeff).chain(pod("wide", 1, "").encode_utf16()).flat_map(u16::to_le_bytes).collect();
    std::fs::write(w.path("deploy/wide.yaml"), wide).unwrap();
    let ran = w.run(&["import", "deploy"]);
    assert_eq!(ran.code, 0, "{}", ran.err);
    for text in [
        "deploy/broken.yaml:3",
        "the other documents of the file were read",
        "deploy/deep.yaml:1:",
        "its aliases stand for more than 1,000,000 values; the other documents of the file were read",
        "helm template deploy/chart | dsbench import -",
        "deploy/other.yaml",
        "deploy/latin.yaml",
    ] {
        assert!(ran.out.contains(text), "{text}: {}", ran.out);
    }
    let brief = w.read("deploy.brief.toml");
    for name in ["after", "back", "next", "wide", "front", "stock"] {
        assert!(brief.contains(&format!("[service.{name}]")), "{name}: {brief}");
    }
}

#[test]
fn wrong_arguments_are_told_what_to_do() {
    let w = shop();
    for (args, text) in [
        (&["import", "nowhere"][..], "nowhere"),
        (&["import", "deploy", "--brief", "-", "--json"], "--json"),
        (&["import", "notes"], "none has a known format\nhint: known formats: Kubernetes, Istio"),
    ] {
        w.write("notes/a.yaml", "a: 1\n");
        let ran = w.run(args);
        assert_eq!(ran.code, 2, "{args:?}");
        assert!(ran.err.contains(text), "{args:?}: {}", ran.err);
    }
    w.write("a.brief.toml", "schema = 1\n").write("b.brief.toml", "schema = 1\n");
    let ran = w.run(&["import", "deploy"]);
    assert_eq!(ran.code, 2);
    assert!(ran.err.contains("error: 2 briefs in this folder\nhint: choose one: --brief a.brief.toml"), "{}", ran.err);
}

#[test]
fn one_environment_is_read_and_the_words_of_a_team_are_known() {
    let w = Sandbox::new();
    w.write("deploy/overlays/prod/front.yaml", &pod("front", 8, ""));
    w.write("deploy/overlays/staging/front.yaml", &pod("front", 2, ""));
    w.write("deploy/alerts.yaml", "groups:\n- rules:\n  - {alert: Late, expr: up == 0, labels: {severity: major}}\n");
    let replicas = |env: &[&str]| {
        let ran = w.run(&[&["import", "deploy", "--brief", "-"], env].concat());
        assert_eq!(ran.code, 0, "{}", ran.err);
        let line = ran.out.lines().find(|l| l.starts_with("replicas")).unwrap_or_default().to_owned();
        (line, ran.out, ran.err)
    };
    assert_eq!(replicas(&["--env", "prod"]).0, "replicas = 8");
    assert_eq!(replicas(&["--env", "staging"]).0, "replicas = 2");
    let (_, out, err) = replicas(&["--env", "live"]);
    assert!(err.contains("no file is for this environment; the files name prod and staging"), "{err}");
    assert!(err.contains("severity \"major\"") && !out.contains("severity ="), "{err}");
    w.write("import.map.toml", "[severity]\nmajor = \"ticket\"\n");
    let (_, out, err) = replicas(&["--env", "prod"]);
    assert!(out.contains("severity = \"ticket\"") && !err.contains("major"), "{out}{err}");
    w.write("import.map.toml", "[severity]\nmajor = \"later\"\n");
    let ran = w.run(&["import", "deploy"]);
    assert_eq!(ran.code, 2);
    assert!(ran.err.contains("severity.major: found \"later\", expected one of page, ticket, info"), "{}", ran.err);

    w.write("import.map.toml", "");
    w.write("app/compose.yaml", "services: {app: {build: .}, db: {image: postgres}}\n");
    w.write("app/application.yml", "server: {port: 80}\n");
    for profile in ["eu", "us"] {
        let text = format!(
            "spring: {{application: {{name: app}}, datasource: {{url: \"jdbc:postgresql://db/{profile}\"}}}}\n"
        );
        w.write(&format!("app/application-{profile}.yml"), &text);
    }
    let ran = w.run(&["import", "app", "--brief", "app.brief.toml"]);
    assert!(ran.out.contains("profiles eu and us. Choose one: --env eu"), "{}", ran.out);
    let ran = w.run(&["import", "app", "--brief", "app.brief.toml", "--env", "eu"]);
    assert!(ran.out.contains("1 call"), "{}", ran.out);
}
