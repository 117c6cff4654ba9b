//! The Helm charts among the files, each with the values of the environment that counts.

use std::cmp::Reverse;
use std::sync::Arc;

use super::Texts;
use super::leaves::{Resource, parse};
use super::releases::Release;
use super::values::Values;
use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::doc::{Doc, Node};
use crate::sources::import::environment::Standing;
use crate::sources::import::text::{below, has_ending};

/// A chart that can be installed by itself.
#[derive(Debug, Clone, Default)]
pub(crate) struct Chart {
    pub folder: String,
    /// The name of the release, which starts the names of most resources.
    pub name: String,
    /// Values in addition to its own; later ones override.
    pub values: Vec<Values>,
    pub dependencies: Vec<Dependency>,
    /// The release that installs it.
    pub release: Option<Box<Release>>,
}

/// A chart that another one needs.
#[derive(Debug, Clone)]
pub(crate) struct Dependency {
    pub name: String,
    /// Its folder, if its repository is `file://`.
    pub folder: Option<String>,
}

impl Chart {
    /// The chart of a release, if that is among the files.
    pub(crate) fn of(mut release: Release, texts: &Texts) -> Option<Self> {
        let (chart, _) = Self::read(release.chart.as_ref().ok()?, texts)?;
        let name = Some(release.name.clone()).filter(|name| (1..=53).contains(&name.len())).unwrap_or(chart.name);
        Some(Self { name, values: std::mem::take(&mut release.values), release: Some(Box::new(release)), ..chart })
    }

    /// The APIs of add-ons that its templates ask the cluster for, and whose resources are read.
    pub(crate) fn optional_apis(&self, texts: &Texts) -> std::collections::BTreeSet<String> {
        let templates = texts.iter().filter(|(file, _)| within(file, &self.folder).is_some());
        let asked = templates
            .flat_map(|(_, text)| text.split("APIVersions.Has \"").skip(1))
            .filter_map(|rest| rest.split('"').next());
        let is_read = |api: &&str| {
            let group = api
                .split('/')
                .next()
                .filter(|group| group.contains('.') && !group.ends_with("k8s.io") && !group.contains("openshift"));
            api.chars().all(|c| c.is_ascii_alphanumeric() || "./-".contains(c))
                && crate::sources::import::FORMATS
                    .iter()
                    .flat_map(|format| format.kinds)
                    .any(|kind| kind.split('/').next() == group)
        };
        asked.filter(is_read).map(str::to_owned).collect()
    }

    /// All its values with their lines; those that override come first.
    pub(super) fn sources(&self, texts: &Texts) -> Vec<Resource> {
        let (own, mut all) = (Values::File(below(&self.folder, "values.yaml").into()), Vec::new());
        for values in self.values.iter().rev().chain([&own]) {
            match values {
                Values::File(file) => {
                    parse(file, 1, texts.get(file).map_or("", String::as_str), |node| {
                        all.push(Resource::from_node(node));
                    });
                }
                Values::Inline(inline) => all.push(Resource { leaves: inline.leaves.clone(), ..Resource::default() }),
            }
        }
        all
    }

    /// The file for a path within the rendered chart, such as `charts/db/templates/db.yaml`.
    pub(super) fn file_of(&self, path: &str) -> String {
        let local = |one: &Dependency| {
            Some(below(one.folder.as_ref()?, path.strip_prefix("charts/")?.strip_prefix(&one.name)?.strip_prefix('/')?))
        };
        self.dependencies.iter().find_map(local).unwrap_or_else(|| below(&self.folder, path))
    }

    /// The chart in a folder, with whether it is a library, from its `Chart.yaml` and `requirements.yaml`.
    pub(crate) fn read(folder: &str, texts: &Texts) -> Option<(Self, bool)> {
        let parse = |name: &str| {
            let (file, text) = texts.get_key_value(below(folder, name).as_str())?;
            Doc::parse(file, 1, text).ok()
        };
        let (main, older) = (parse("Chart.yaml")?, parse("requirements.yaml"));
        let lists =
            [Some(&main), older.as_ref()].into_iter().flatten().filter_map(|doc| doc.root().get("dependencies"));
        let plain = |name: &&str| {
            name.starts_with(|c: char| c.is_ascii_alphanumeric())
                && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
        };
        let dependency = |node: Node<'_>| {
            let local = node.text_at("repository").and_then(|repository| repository.strip_prefix("file://"));
            let name = node.text_at("name").filter(plain)?.to_owned();
            Some(Dependency { name, folder: local.map(|path| below(folder, path)) })
        };
        let dependencies = lists.flat_map(Node::items).filter_map(dependency).collect_vec();
        let name = main.root().text_at("name").filter(plain).filter(|name| name.len() <= 53).unwrap_or("release");
        let name = name.to_ascii_lowercase().replace('_', "-");
        let chart = Self { folder: folder.to_owned(), name, dependencies, ..Self::default() };
        Some((chart, main.root().text_at("type") == Some("library")))
    }
}

fn parent(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// The path of a file below a folder.
pub(crate) fn within<'f>(file: &'f str, folder: &str) -> Option<&'f str> {
    if folder.is_empty() { Some(file) } else { file.strip_prefix(folder)?.strip_prefix('/') }
}

fn top_keys(yaml: &str) -> impl Iterator<Item = &str> {
    yaml.lines().filter(|line| line.starts_with(char::is_alphabetic)).filter_map(|line| Some(line.split_once(':')?.0))
}

/// Whether a file holds values for a chart, whatever its name: most of its keys are among those of the defaults.
/// Encrypted values and compose files can have such keys too.
fn overrides(yaml: &str, defaults: &[&str]) -> bool {
    let (known, others): (Vec<_>, Vec<_>) = top_keys(yaml).partition(|key| defaults.contains(key));
    known.len() > others.len()
        && !others.contains(&"sops")
        && !known.iter().all(|key| ["services", "volumes"].contains(key))
}

/// The folders of all charts, and the charts that are no part of another one, the most likely first.
pub(crate) fn find(texts: &Texts, wanted: Option<&str>) -> (Vec<String>, Vec<Chart>) {
    let mut folders: Vec<&str> =
        texts.keys().filter(|f| f.rsplit('/').next() == Some("Chart.yaml")).map(|f| parent(f)).collect_vec();
    folders.sort_unstable();
    let all: Vec<(Chart, bool)> = folders.iter().filter_map(|folder| Chart::read(folder, texts)).collect_vec();
    let included = |chart: &Chart| {
        let by_path =
            all.iter().flat_map(|(other, _)| &other.dependencies).any(|d| d.folder.as_ref() == Some(&chart.folder));
        by_path
            || folders.iter().any(|above| within(&chart.folder, above).is_some_and(|rest| rest.starts_with("charts/")))
    };
    let mut charts: Vec<Chart> =
        all.iter().filter(|(c, library)| !library && !included(c)).map(|(c, _)| c.clone()).collect_vec();
    let special = |file: &&Arc<str>| {
        let yaml = has_ending(file, &[".yaml", ".yml"]);
        yaml && Standing::of(file, wanted) < Standing::Plain
    };
    let special: Vec<&Arc<str>> = texts.keys().filter(special).collect_vec();
    for chart in &mut charts {
        // Values beside a chart belong to it only if it is the only chart there.
        let above = parent(&chart.folder);
        let alone = folders.iter().all(|other| within(other, above).is_none() || other.starts_with(&chart.folder));
        let defaults: Vec<&str> = texts
            .get(below(&chart.folder, "values.yaml").as_str())
            .into_iter()
            .flat_map(|text| top_keys(text))
            .collect_vec();
        let own = |file: &&&Arc<str>| {
            let path = within(file, &chart.folder).or_else(|| within(file, above).filter(|_| alone));
            path.is_some_and(|path| {
                !path.starts_with("charts/")
                    && Standing::of(path, wanted) < Standing::Plain
                    && (path.contains("values") || overrides(&texts[**file], &defaults))
            })
        };
        let best = special
            .iter()
            .filter(own)
            .min_by_key(|file| (Standing::of(file, wanted), !file.contains("values"), file.len(), **file));
        chart.values.extend(best.map(|file| Values::File((*file).clone())));
    }
    charts.order_by_cached_key(|chart| {
        let templates = below(&chart.folder, "templates");
        let size = texts.keys().filter(|file| within(file, &templates).is_some()).count();
        (Standing::of(&below(&chart.folder, "Chart.yaml"), wanted), Reverse(size), chart.folder.clone())
    });
    (folders.into_iter().map(ToOwned::to_owned).collect_vec(), charts)
}
