//! The formats that are read: one file and one record each.

pub(super) mod balancers;
mod cloud;
mod cloudformation;
pub(super) mod compose;
mod disruption;
mod dotnet;
mod env;
mod envoy;
mod gateway;
mod grpc;
mod haproxy;
mod istio;
mod kubernetes;
mod kustomize;
mod linkerd;
pub(super) mod lookup;
mod mesh;
mod nginx;
pub(super) mod open;
mod operators;
mod platform;
mod pods;
pub(super) mod policies;
mod poolers;
mod postgres;
pub(super) mod prometheus;
pub(crate) mod round_trips;
mod servers;
mod slo;
mod spring;
mod strimzi;
mod terraform;
mod topologies;
pub(super) mod traffic;
mod volumes;

use std::sync::Arc;

use super::doc::{Node, UNKNOWN, Unreadable};
use super::join::System;
use super::resources::{Fact, Name, Resources};
use super::source::Place;
use super::{File, Options};
use crate::collect::CollectVec;
use crate::order::Order;

/// A format of configuration files.
#[derive(Debug)]
pub struct Format {
    /// Its name in reports and errors: `Istio`.
    pub name: &'static str,
    /// The Kubernetes resources that it reads, each with its group: `apps/Deployment`, `/Service`.
    pub kinds: &'static [&'static str],
    /// Whether another document has this format. Looks at the file name and the keys at the top only.
    pub fits: fn(Node<'_>) -> bool,
    /// Adds the content of one document, without access to other documents.
    pub read: fn(Node<'_>, &mut Resources),
    /// Adds values that need the whole system, such as defaults for each call.
    pub values: fn(&System, &Resources, &mut Vec<Fact>),
}

/// Every format, in the order in which an error lists them.
pub static FORMATS: &[Format] = &[
    kubernetes::FORMAT,
    istio::FORMAT,
    gateway::FORMAT,
    kustomize::FORMAT,
    compose::FORMAT,
    terraform::FORMAT,
    cloudformation::FORMAT,
    envoy::FORMAT,
    nginx::FORMAT,
    haproxy::FORMAT,
    env::FORMAT,
    platform::FORMAT,
    operators::FORMAT,
    poolers::FORMAT,
    strimzi::FORMAT,
    prometheus::FORMAT,
    slo::FORMAT,
    spring::FORMAT,
    dotnet::FORMAT,
    grpc::FORMAT,
    linkerd::FORMAT,
    traffic::FORMAT,
    round_trips::FORMAT,
];

/// Files that only make sense together, such as a Terraform module with its variables.
#[derive(Debug)]
pub(crate) struct Project {
    /// The start of its main file.
    pub place: Place,
    pub files: Vec<Arc<str>>,
    /// The environment that it was read for, where its path does not name one.
    pub environment: Option<String>,
    /// Its parts for other environments, which were left out.
    pub others: Vec<String>,
    pub found: Resources,
    pub unreadable: Vec<(Arc<str>, Unreadable)>,
}

impl Project {
    fn broken(file: &Arc<str>, why: Unreadable) -> Self {
        Self { files: Vec::new(), unreadable: vec![(file.clone(), why)], ..Self::new(file) }
    }

    fn new(main: &Arc<str>) -> Self {
        let (place, files) = (Place { file: main.clone(), line: 1 }, vec![main.clone()]);
        Self {
            place,
            files,
            environment: None,
            others: Vec::new(),
            found: Resources::default(),
            unreadable: Vec::new(),
        }
    }
}

/// The record of a format that only its [`ProjectReader`] reads.
const fn in_projects(name: &'static str, values: fn(&System, &Resources, &mut Vec<Fact>)) -> Format {
    Format { name, kinds: &[], fits: never, read: |_, _| (), values }
}

/// The reader of a format whose files form projects.
pub(super) struct ProjectReader {
    /// Whether a file has a syntax that only this reader knows, by its name.
    pub owns: fn(&str) -> bool,
    /// Finds the projects among all files, for the environment that the user chose.
    read: fn(&[File<'_>], Option<&str>) -> Vec<Project>,
}

pub(super) static PROJECTS: &[ProjectReader] =
    &[terraform::READER, cloudformation::READER, nginx::READER, haproxy::READER, spring::READER, dotnet::READER];

/// The projects among the files.
pub(super) fn projects(files: &[File<'_>], environment: Option<&str>) -> Vec<Project> {
    let mut files = files.to_vec();
    files.order_by(|a, b| a.name.cmp(&b.name));
    PROJECTS.iter().flat_map(|reader| (reader.read)(&files, environment)).collect_vec()
}

/// Completes the resources that need several documents, before they are joined.
pub(super) fn prepare(found: &mut Resources, options: &Options) {
    cloud::prepare(found);
    spring::prepare(found, options.environment.as_deref());
    dotnet::prepare(found, options.environment.as_deref());
    traffic::settle(found);
    prometheus::severities(found, &options.map.severity);
    disruption::apply(found);
}

/// For formats that consist of Kubernetes resources alone.
fn never(_: Node<'_>) -> bool {
    false
}

/// For formats that add no values after the join.
fn nothing_more(_: &System, _: &Resources, _: &mut Vec<Fact>) {}

/// The group and kind of a Kubernetes resource: `apps/Deployment`, `/Service`.
pub fn kind_of(node: Node<'_>) -> Option<String> {
    let (kind, version) = (node.get("kind")?.text()?, node.get("apiVersion")?.text()?);
    Some(format!("{}/{kind}", version.split_once('/').map_or("", |(group, _)| group)))
}

/// Why a resource is valid YAML and still cannot be read, such as after a slip in its indentation.
pub(super) fn incomplete(node: Node<'_>) -> Option<&'static str> {
    let kind = node.text_at("kind")?;
    let known = FORMATS.iter().flat_map(|f| f.kinds).any(|one| one.rsplit('/').next() == Some(kind));
    if known && node.get("metadata").is_some() && node.get("apiVersion").is_none() && kind != "Kustomization" {
        return Some("the resource has no apiVersion");
    }
    let whole = kind_of(node)?;
    let is_read = |same: fn(&str, &str) -> bool| FORMATS.iter().flat_map(|f| f.kinds).any(|one| same(one, &whole));
    // The group `apps` has one kind that no format reads.
    let of_apps = whole.starts_with("apps/") && kind != "ControllerRevision" && !kind.contains(UNKNOWN);
    if !is_read(str::eq) && (of_apps || is_read(str::eq_ignore_ascii_case)) {
        return Some("the kind of the resource is misspelt");
    }
    let counts = ["replicas", "minReplicas", "maxReplicas", "strategy", "minAvailable", "maxUnavailable"];
    let is_slip = |(key, _): &(&str, Node<'_>)| {
        counts.iter().any(|own| key.len().abs_diff(own.len()) < 2 && key != own && strsim::osa_distance(key, own) == 1)
    };
    let is_builtin = of_apps || whole.starts_with("autoscaling/") || whole.starts_with("policy/");
    if is_builtin && node.get("spec").is_some_and(|spec| spec.entries().iter().any(is_slip)) {
        return Some("a key in the spec of the resource is misspelt");
    }
    (of_apps && node.at("spec.template.spec").is_none()).then_some("the resource has no spec.template.spec")
}

/// The name of a resource.
pub fn name_of(node: Node<'_>) -> Name {
    Name::new(node.text_at("metadata.namespace").unwrap_or_default(), node.text_at("metadata.name").unwrap_or_default())
}
