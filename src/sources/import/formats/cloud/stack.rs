//! The resources of one deployment, and the references between them.

use std::collections::{BTreeSet, HashMap, HashSet};

use super::kinds::Kind;
use super::value::{Data, Val};
use crate::collect::CollectVec;
use crate::sources::import::doc::UNKNOWN;
use crate::sources::import::formats::lookup::Open;
use crate::sources::import::source::Place;

#[derive(Debug)]
pub(crate) struct Resource {
    pub kind: Kind,
    /// The names of the modules around it, then its own.
    pub path: Vec<String>,
    pub place: Place,
    pub settings: Val,
    /// Why it may not exist, or exist several times.
    pub doubt: Option<Open>,
}

impl Resource {
    pub(crate) fn new(kind: Kind, path: Vec<String>, place: Place) -> Self {
        Self { kind, path, settings: Val::new(Data::Null, place.clone()), place, doubt: None }
    }
}

/// The tool that describes the resources. Some defaults differ between the tools.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tool {
    Terraform,
    /// The output of `terraform show -json`, which holds secrets in plain text.
    TerraformState,
    CloudFormation,
}

/// Attributes by which a text can name a resource without a reference.
const IDENTIFIERS: &str = "arn|id|url|invoke_arn|qualified_arn|stream_arn|address|endpoint|reader_endpoint|dns_name|\
    primary_endpoint_address|reader_endpoint_address|configuration_endpoint_address|name|family|identifier";

/// The attribute with the name of a resource, where other kinds use the same attribute to refer to it.
const OWN_NAMES: [(Kind, &str); 8] = [
    (Kind::Function, "function_name"),
    (Kind::Table, "TableName"),
    (Kind::Queue, "QueueName"),
    (Kind::Topic, "TopicName"),
    (Kind::ContainerService, "ServiceName"),
    (Kind::Cluster, "cluster_identifier|DBClusterIdentifier"),
    (Kind::Database, "DBInstanceIdentifier"),
    (Kind::CacheGroup, "replication_group_id"),
];

/// Attributes by which a resource is only another name for others.
const ALIASES: &str = "function_name|value|insecure_value|records|ResourceRecords|alias|AliasTarget|rest_api_id|api_id|\
    cluster_identifier|DBClusterIdentifier|db_proxy_name|secret_string|TargetId";

#[derive(Debug)]
pub(crate) struct Stack {
    pub tool: Tool,
    pub resources: Vec<Resource>,
    /// The files that could not be read, each with the folder whose resources it may add to.
    unread: Vec<(String, Open)>,
    identifiers: HashMap<String, Vec<usize>>,
    by_kind: HashMap<Kind, Vec<usize>>,
    /// For each resource, those whose settings name it.
    named_by: Vec<BTreeSet<usize>>,
}

impl Stack {
    pub(crate) fn new(tool: Tool, resources: Vec<Resource>, unread: Vec<(String, Open)>) -> Self {
        let mut identifiers: HashMap<String, Vec<usize>> = HashMap::new();
        for (i, resource) in resources.iter().enumerate().filter(|(_, r)| r.kind != Kind::Unread) {
            let own = OWN_NAMES.iter().filter(|(kind, _)| *kind == resource.kind).map(|(_, keys)| *keys);
            for value in own.chain([IDENTIFIERS]).flat_map(|keys| resource.settings.all(keys)) {
                // Two names with the same unknown prefix are probably equal.
                if let Data::Text(text) = &value.data
                    && text.chars().filter(|c| *c != UNKNOWN).count() > 2
                {
                    identifiers.entry(text.to_string()).or_default().push(i);
                }
            }
        }
        let mut by_kind: HashMap<Kind, Vec<usize>> = HashMap::new();
        for (i, resource) in resources.iter().enumerate() {
            by_kind.entry(resource.kind).or_default().push(i);
        }
        let mut stack = Self { tool, resources, unread, identifiers, by_kind, named_by: Vec::new() };
        let mut named_by = vec![BTreeSet::new(); stack.resources.len()];
        for (i, resource) in stack.resources.iter().enumerate() {
            for named in stack.named(&resource.settings, true) {
                named_by[named].insert(i);
            }
        }
        stack.named_by = named_by;
        stack
    }

    pub(super) fn of_kind(&self, kind: Kind) -> impl Iterator<Item = usize> {
        self.by_kind.get(&kind).into_iter().flatten().copied()
    }

    /// The resources that a value refers to or contains an identifier of. With `bare`, a plain name counts too.
    pub(super) fn named(&self, value: &Val, bare: bool) -> Vec<usize> {
        let mut out = value.mentions();
        out.retain(|i| *i < self.resources.len());
        value.walk(&mut |inner| {
            let Data::Text(text) = &inner.data else { return };
            let known = |word: &str| self.identifiers.get(word).filter(|_| bare || word.contains([':', '.']));
            if let Some(all) = known(text) {
                return out.extend(all);
            }
            for word in text.split(|c: char| c.is_whitespace() || "\"',;=@()?".contains(c)) {
                // An ARN or a path ends in the name, and an ARN of a secret or a version goes on after it.
                let last = (word.starts_with("arn:") || word.starts_with("service/") || word.starts_with("cluster:"))
                    .then(|| word.rsplit(['/', ':']).next())
                    .flatten();
                let hosts = word.split(['/', ':']).filter(|part| part.contains('.'));
                let found = known(word).or_else(|| self.identifiers.get(last?));
                out.extend(found.into_iter().chain(hosts.filter_map(known)).flatten());
            }
        });
        let mut seen = HashSet::new();
        out.retain(|i| seen.insert(*i));
        out
    }

    /// The resources of some kinds that the settings at `paths` lead to, each with the line of the reference.
    pub(super) fn targets(&self, from: usize, paths: &str, wanted: impl Fn(Kind) -> bool) -> Vec<(usize, Place)> {
        let values = self.resources[from].settings.all(paths);
        let found = |value: &Val| {
            let place = value.place.clone();
            self.behind(self.named(value, true), &wanted).into_iter().map(move |i| (i, place.clone()))
        };
        values.into_iter().flat_map(found).filter(|(i, _)| *i != from).collect_vec()
    }

    /// The first resource of a kind that the settings at `paths` lead to.
    pub(super) fn target(&self, from: usize, paths: &str, kind: Kind) -> Option<usize> {
        self.targets(from, paths, |found| found == kind).first().map(|(i, _)| *i)
    }

    /// The resources of a kind whose settings at `paths` name a resource.
    pub(super) fn referrers(&self, to: usize, kind: Kind, paths: &str) -> Vec<usize> {
        let names = |i: &usize| {
            let resource = &self.resources[*i];
            *i != to
                && resource.kind == kind
                && resource.settings.all(paths).iter().any(|v| self.named(v, true).contains(&to))
        };
        self.named_by[to].iter().copied().filter(names).collect_vec()
    }

    /// Follows aliases and secrets to the resources of the wanted kinds.
    pub(super) fn behind(&self, mut open: Vec<usize>, wanted: &impl Fn(Kind) -> bool) -> Vec<usize> {
        let (mut out, mut seen) = (Vec::new(), HashSet::new());
        open.reverse();
        while let Some(i) = open.pop() {
            let resource = &self.resources[i];
            if !seen.insert(i) {
                continue;
            }
            let in_cluster =
                resource.kind == Kind::Database && !resource.settings.find("DBClusterIdentifier").is_absent();
            match resource.kind {
                kind if wanted(kind) && !in_cluster => out.push(i),
                Kind::Alias | Kind::Secret | Kind::SecretValue | Kind::ClusterInstance | Kind::Database => {
                    open.extend(resource.settings.all(ALIASES).iter().flat_map(|value| self.named(value, false)));
                    open.extend(self.referrers(i, Kind::SecretValue, "secret_id"));
                }
                Kind::Discovery => open.extend(self.referrers(i, Kind::ContainerService, "service_registries")),
                _ => {}
            }
        }
        out
    }

    /// Something unread that may add to a resource: a broken file, or a remote module that receives it.
    pub(super) fn unread_for(&self, resource: usize) -> Option<Open> {
        let mut receivers = self.named_by[resource].iter().map(|i| &self.resources[*i]);
        let module = receivers.find(|r| r.kind == Kind::Unread && r.settings.mentions().contains(&resource));
        let broken = self.unread.iter().find(|(folder, _)| self.resources[resource].place.file.starts_with(folder));
        broken
            .map(|(_, open)| open.clone())
            .or_else(|| Some(Open::new(module?.place.clone(), "a module that was not read may set it")))
    }
}
