//! The ledger of input: all that looks like a part of a deployment. Readers mark what they used, and the rest is reported.

use std::collections::HashSet;
use std::sync::Arc;

use super::environment::{Standing, aside};
use super::resources::Remark;
use super::source::Place;
use super::stock::not_read;
use super::text::{folder_of, has_ending};
use super::{File, render, roles};
use crate::collect::CollectVec;
use crate::text::some_of;

/// Kinds that run to an end, or only describe other resources.
const PASSING: &str = "Pod Job CronJob Workflow CronWorkflow Task Pipeline Template Definition Policy ConfigMap Secret Release \
    Application ApplicationSet Kustomization Component Transformer List Configuration Config";

/// Keys of a `spec` that count the copies of a program.
const COUNTS: [&str; 4] = ["replicas", "instances", "members", "nodeSets"];

/// Starts of the groups of resources that run or observe the cluster itself.
const OF_CLUSTER: [&str; 8] =
    ["monitoring.", "opentelemetry.", "install.", "kind.x-k8s", "cluster.x-k8s", "kops.", "eksctl.", "builtin"];

/// Last words of the types of resources that run a program or hold data.
const RUNNING: &str =
    "instance instances cluster broker server droplet machine function app deployment table database service";

/// Parts of such types that only hold or describe other resources.
const HOLDERS: &str = "ecs_cluster eks_ container_cluster kubernetes_cluster kubernetes_service route_table routetable glue athena \
    gateway cloudfront sql_database server_database spanner_database project_service endpoint discovery bigquery monitoring \
    pinpoint pagerduty datadog okta postgresql_database mysql_database cosmosdb_ appconfig codedeploy";

/// Such types with another last word.
const ALSO_RUNNING: &str = "beanstalk_environment app_version container_group stateful_set search_domain searchservice_domain \
    instance_group_manager scale_set deployment_v1";

/// Whether a type of Terraform or CloudFormation looks like a service or a store.
pub(super) fn runs(kind: &str) -> bool {
    let kind = kind.to_ascii_lowercase().replace("::", "_");
    let has = |list: &str| list.split_whitespace().any(|part| kind.contains(part));
    has(ALSO_RUNNING) || RUNNING.split(' ').any(|end| kind.ends_with(end)) && !has(HOLDERS)
}

/// The remark about resources that no reader knows, each with its name.
pub(super) fn unknown(all: &[(String, Place)]) -> Option<Remark> {
    let names: indexmap::IndexSet<_> = all.iter().map(|(name, _)| name).collect();
    let text = format!(
        "dsbench does not read {}. Add it by hand to the brief that `dsbench import` writes",
        some_of(names, 3)
    );
    all.first().map(|(_, place)| not_read(place.to_string(), text))
}

/// The kind of a document that looks like a workload of Kubernetes; empty if it has none.
fn workload(text: &str) -> Option<&str> {
    let value = |key: &str| {
        text.lines().find_map(|line| line.strip_prefix(key)).map(|own| own.trim().trim_matches(['"', '\'']))
    };
    let (version, kind) = (value("apiVersion:")?, value("kind:").unwrap_or_default());
    let starts = ["Cluster", "Deployment"].iter().any(|end| kind.ends_with(end))
        || text.contains("containers:")
        || COUNTS.iter().any(|key| value(&format!("  {key}:")).is_some());
    let counts = starts && !is_beside(version, kind, value("  namespace:").unwrap_or_default());
    counts.then_some(if kind.chars().all(|c| c.is_ascii_alphanumeric()) { kind } else { "" })
}

/// Whether a manifest within another file looks like a workload. It is judged by its words, as it can be YAML, JSON or HCL.
pub(super) fn is_embedded_workload(text: &str) -> bool {
    let words: Vec<&str> =
        text.split(|c: char| c.is_whitespace() || "\"':=,{}".contains(c)).filter(|w| !w.is_empty()).collect_vec();
    let value = |key: &str| words.windows(2).find(|pair| pair[0] == key).map_or("", |pair| pair[1]);
    words.iter().any(|word| *word == "containers" || COUNTS.contains(word))
        && !is_beside(value("apiVersion"), value("kind"), value("namespace"))
}

/// Whether a resource of Kubernetes is no running part of the product.
fn is_beside(version: &str, kind: &str, namespace: &str) -> bool {
    PASSING.split_whitespace().any(|end| kind.ends_with(end))
        || OF_CLUSTER.iter().any(|group| version.starts_with(group))
        || roles::is_add_on("", namespace)
}

/// The format that the name or the words of a whole file announce.
fn announced(file: &File<'_>) -> Option<&'static str> {
    let name = file.name.rsplit('/').next().unwrap_or_default();
    let has_key = |key: &str| file.text.lines().any(|line| line.trim_start().trim_start_matches('"').starts_with(key));
    match () {
        () if !has_ending(name, &[".yaml", ".yml", ".json", ".template"]) => None,
        () if super::formats::compose::is_default_file(&file.name) => Some("a compose file"),
        () if file.text.contains("AWSTemplateFormatVersion") && has_key("AWSTemplate") => {
            Some("a template of CloudFormation")
        }
        () if file.text.contains("Type: AWS::") && has_key("Type: AWS::") => Some("a template of CloudFormation"),
        () => None,
    }
}

#[derive(Default)]
pub(super) struct Ledger {
    /// The files that a reader has used or has reported as broken.
    used: HashSet<Arc<str>>,
    /// The workloads that no reader has taken, with their kinds.
    workloads: Vec<(String, Place)>,
}

impl Ledger {
    pub fn mark(&mut self, files: impl IntoIterator<Item = Arc<str>>) {
        self.used.extend(files);
    }

    /// Enters a document from which nothing was read.
    pub fn pass_over(&mut self, file: &File<'_>, line: u32, text: &str) {
        let name = |kind: &str| {
            if kind.is_empty() { "a resource without a kind".to_owned() } else { format!("the kind {kind}") }
        };
        self.workloads.extend(workload(text).map(|kind| (name(kind), Place { file: file.name.clone(), line })));
    }

    /// The remarks about the rest, without examples and other environments.
    pub fn rest(mut self, files: &[File<'_>], wanted: Option<&str>) -> Vec<Remark> {
        let least = files.iter().map(|file| aside(&file.name)).min().unwrap_or(0);
        let counts = |name: &str| least > 0 && aside(name) == least || Standing::of(name, wanted) != Standing::Aside;
        self.workloads.retain(|(_, place)| counts(&place.file));
        let is_included = |file: &File<'_>| {
            let (folder, name) = (folder_of(&file.name), file.name.rsplit('/').next().unwrap_or_default());
            let includes = |other: &File<'_>| folder.starts_with(folder_of(&other.name)) && other.text.contains(name);
            files.iter().any(|other| other.name.contains("serverless.") && includes(other))
        };
        let left =
            files.iter().filter(|file| !self.used.contains(&file.name) && render::source_of(&file.name).is_none());
        let remark = |file: &File<'_>| {
            let format = announced(file).filter(|_| counts(&file.name) && !is_included(file))?;
            let text = format!(
                "it looks like {format}, but nothing in it could be read. Check its keys and their indentation"
            );
            Some(not_read(file.name.to_string(), text))
        };
        left.filter_map(remark).chain(unknown(&self.workloads)).collect_vec()
    }
}
