//! How the time of `dsbench scan` grows: with ten times the resources, with 100,000 files that are none, and with sixty
//! charts, if helm is installed.

#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// Services that call three others and a database; every tenth has one pod and a route.
fn manifests(folder: &Path, count: usize) {
    for i in 0..count {
        let variable = |name: &str, value: String| format!("        - {{name: {name}, value: \"{value}\"}}\n");
        let calls =
            (0..3).map(|k| variable(&format!("SVC_{k}_ADDR"), format!("svc-{}:80", (i * 3 + k + 1).min(count - 1))));
        let pool = [variable("DB_HOST", format!("svc-{}", i / 50 * 50 + 49)), variable("DB_POOL", "5".into())];
        let (image, variables) =
            if i % 50 == 49 { ("postgres", String::new()) } else { ("svc", calls.chain(pool).collect()) };
        let (replicas, kind) = if i % 10 == 0 { (1, "LoadBalancer") } else { (3, "ClusterIP") };
        let text = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: svc-{i}\nspec:\n  replicas: {replicas}\n  template:\n    \
             metadata:\n      labels: {{app: svc-{i}}}\n    spec:\n      containers:\n      - image: {image}\n        env:\n\
             {variables}---\napiVersion: v1\nkind: Service\nmetadata: {{name: svc-{i}}}\nspec:\n  type: {kind}\n  \
             selector: {{app: svc-{i}}}\n  ports: [{{name: http, port: 80}}]\n"
        );
        fs::write(folder.join(format!("svc-{i}.yaml")), text).unwrap();
    }
}

/// Functions that pass messages on; every tenth outlasts its queue.
fn terraform(folder: &Path, count: usize) {
    for i in 0..count {
        let text = format!(
            "resource \"aws_sqs_queue\" \"q{i}\" {{}}\nresource \"aws_lambda_function\" \"f{i}\" {{\n  timeout = {}\n  \
             environment {{\n    variables = {{ NEXT = aws_sqs_queue.q{}.url }}\n  }}\n}}\n\
             resource \"aws_lambda_event_source_mapping\" \"m{i}\" {{\n  event_source_arn = aws_sqs_queue.q{i}.arn\n  \
             function_name = aws_lambda_function.f{i}.arn\n}}\n",
            if i % 10 == 0 { 60 } else { 5 },
            (i * 2 + 1).min(count - 1)
        );
        fs::write(folder.join(format!("f{i}.tf")), text).unwrap();
    }
}

/// Charts of one service each, which Argo CD deploys.
fn charts(folder: &Path, count: usize) {
    for i in 0..count {
        let chart = folder.join(format!("charts/svc-{i}"));
        fs::create_dir_all(chart.join("templates")).unwrap();
        fs::write(chart.join("Chart.yaml"), format!("apiVersion: v2\nname: svc-{i}\nversion: 1.0.0\n")).unwrap();
        manifests(&chart.join("templates"), 1);
        let file = chart.join("templates/svc-0.yaml");
        fs::write(&file, fs::read_to_string(&file).unwrap().replace("svc-0", &format!("svc-{i}"))).unwrap();
        let application = format!(
            "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {{name: svc-{i}}}\nspec:\n  \
             source: {{path: charts/svc-{i}}}\n  destination: {{namespace: production}}\n"
        );
        fs::write(folder.join(format!("svc-{i}.yaml")), application).unwrap();
    }
}

fn fastest(mut run: impl FnMut()) -> Duration {
    let once = |_| {
        let start = Instant::now();
        run();
        start.elapsed()
    };
    (0..5).map(once).min().unwrap()
}

fn scan(folder: &Path) -> Duration {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dsbench"));
    command.arg("scan").current_dir(folder).stdout(Stdio::null());
    fastest(|| assert!(matches!(command.status().unwrap().code(), Some(0 | 1))))
}

fn list(folder: &Path) -> usize {
    let below = |entry: fs::DirEntry| if entry.file_type().unwrap().is_dir() { list(&entry.path()) } else { 1 };
    fs::read_dir(folder).unwrap().flatten().map(below).sum()
}

fn main() {
    let [small, large] = [300, 3_000].map(|count| {
        let folder = tempfile::tempdir().unwrap();
        manifests(folder.path(), count);
        folder
    });
    let (few, many) = (scan(small.path()), scan(large.path()));
    println!("300 manifests {few:.2?}, 3,000 manifests {many:.2?}: {:.1} times (goal: 15)", many.div_duration_f64(few));
    let [some, more] = [300, 3_000].map(|count| {
        let folder = tempfile::tempdir().unwrap();
        terraform(folder.path(), count);
        scan(folder.path())
    });
    println!(
        "300 functions {some:.2?}, 3,000 functions {more:.2?}: {:.1} times (goal: 15)",
        more.div_duration_f64(some)
    );
    for i in 0..100_000 {
        let folder = small.path().join(format!("src/{}", i / 50));
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join(format!("{i}.go")), "").unwrap();
    }
    let listing = fastest(|| assert!(list(small.path()) > 100_000));
    println!(
        "100,000 other files add {:.0?}; listing them takes {listing:.0?}",
        scan(small.path()).saturating_sub(few)
    );
    if Command::new("helm").arg("version").output().is_ok() {
        let folder = tempfile::tempdir().unwrap();
        charts(folder.path(), 60);
        let render =
            |i| Command::new("helm").args(["template", &format!("charts/svc-{i}")]).current_dir(&folder).output();
        let in_turn = fastest(|| assert!((0..60).all(|i| render(i).unwrap().status.success())));
        println!("60 charts {:.1?}; helm alone, one after the other, {in_turn:.1?}", scan(folder.path()));
    }
}
