//! The releases that Argo CD, Flux and helmfile install: which chart, and with which values.

use std::sync::Arc;

use super::Texts;
use super::charts::{Chart, within};
use super::leaves::{Leaf, Resource, parse};
use super::values::{UNKNOWN_VALUE, Values, filled};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::doc::{Doc, Node, documents};
use crate::sources::import::environment::{PRODUCTION, Standing, named};
use crate::sources::import::source::Place;
use crate::sources::import::text::{below, folder_of};
use crate::sources::secrets::{Masked, names_a_secret};

/// The most applications that one ApplicationSet generates.
const MOST_GENERATED: usize = 500;

#[derive(Debug, Clone)]
pub(crate) struct Release {
    pub name: String,
    pub namespace: String,
    pub place: Place,
    /// One of `TOOLS`.
    pub(super) tool: &'static str,
    /// The folder of its chart, or the name of one that is not among the files.
    pub chart: Result<String, String>,
    /// Later ones override.
    pub values: Vec<Values>,
    /// The values that could not be read.
    pub gaps: Vec<Masked>,
    /// The names of its files of values, also of those that are absent.
    stated: String,
}

/// The files that releases refer to.
pub(crate) struct Repository<'r> {
    pub texts: &'r Texts,
    pub charts: &'r [String],
    pub wanted: Option<&'r str>,
    /// Reads a file that is not among the texts.
    pub load: &'r dyn Fn(&str) -> Option<String>,
}

pub(crate) fn is_helmfile(file: &str) -> bool {
    let mut names = file.rsplit('/');
    let (name, folder) = (names.next().unwrap_or_default(), names.next());
    super::source_of(file).is_none()
        && (name.starts_with("helmfile") || folder == Some("helmfile.d"))
        && (name.contains(".yaml") || name.contains(".yml"))
}

/// Whether a text may hold a release of Argo CD or Flux.
pub(crate) fn may_hold(text: &str) -> bool {
    text.contains("argoproj.io/") || text.contains("helm.toolkit.fluxcd.io/")
}

/// Whether a name ends with a path from the root of the repository, or is its end if only a part is scanned.
fn is_at(name: &str, path: &str) -> bool {
    let ends = |whole: &str, end: &str| !end.is_empty() && whole.strip_suffix(end).is_some_and(|s| s.ends_with('/'));
    name == path || ends(name, path) || ends(path, name)
}

type Variables = Vec<(String, String)>;

impl Release {
    fn new(tool: &'static str, node: Node<'_>, name: &str, namespace: &str, chart: Result<String, String>) -> Self {
        let (name, namespace) =
            (crate::model::brief::to_id(name).replace('_', "-"), crate::model::brief::to_id(namespace));
        let (values, gaps, stated) = Default::default();
        Self { name, namespace, place: node.place(), tool, chart, values, gaps, stated }
    }

    fn standing(&self, wanted: Option<&str>) -> Standing {
        // A product may be called `docs`.
        let name = if self.name.contains('-') && named(&self.name).is_some() { &self.name } else { "" };
        Standing::of(&format!("{}/{}/{name}{}", self.place.file, self.namespace, self.stated), wanted)
    }

    fn add_file(&mut self, path: &str, found: Option<Values>) {
        // The host of an address says nothing about the environment.
        let local = path.split_once("://").and_then(|(_, rest)| rest.split_once('/')).map_or(path, |(_, rest)| rest);
        self.stated += &format!("/{local}");
        self.gaps.extend(found.is_none().then(|| Masked::location(&path.replace(UNKNOWN_VALUE, "*"))));
        self.values.extend(found);
    }

    /// Adds one value, as `--set` gives it.
    fn set(&mut self, node: Node<'_>) {
        let Some(name) = node.get("name") else { return };
        match node.get("value").and_then(|value| Values::set(name, value)) {
            Some(value) => self.values.push(value),
            None => self.lacks_key(name.text().unwrap_or_default()),
        }
    }

    /// Notes a single value that was not read. A credential changes no setting that is judged.
    fn lacks_key(&mut self, key: &str) {
        self.gaps.extend((!names_a_secret(key)).then(|| Masked::message(&format!("the value {key}"))));
    }

    /// A chart that renders releases takes their values from its own, so these are the lines to change.
    fn trace_to(&mut self, parents: &[Leaf]) {
        let step = format!("={}", self.name);
        let own: Vec<&Leaf> =
            parents.iter().filter(|leaf| leaf.path.contains(&step) || leaf.path.contains(&self.name)).collect_vec();
        for values in &mut self.values {
            let Values::Inline(inline) = values else { continue };
            for leaf in &mut inline.leaves {
                if let Some(source) = own.iter().find(|one| one.value == leaf.value && one.path.ends_with(&leaf.path)) {
                    leaf.place = source.place.clone();
                }
            }
        }
    }
}

impl Repository<'_> {
    /// Those of a text. `parent` is the chart that has rendered it.
    pub(crate) fn releases(&self, file: &Arc<str>, text: &str, parent: Option<&Chart>) -> Vec<Release> {
        let mut out = Vec::new();
        let has = |key: &str| text.lines().any(|line| line.starts_with(key));
        if is_helmfile(file)
            || text.contains(" chart: ") && has("releases:") && (has("repositories:") || has("helmDefaults:"))
        {
            self.helmfile(file, text, &mut out);
        }
        for (line, text) in documents(text).into_iter().filter(|(_, text)| may_hold(text)) {
            let Ok(doc) = Doc::parse(file, line, text) else { continue };
            match doc.root().text_at("kind") {
                Some("Application") => self.application(doc.root(), &mut out),
                Some("HelmRelease") => out.extend(self.flux(doc.root())),
                Some("ApplicationSet") => {
                    let all = doc.root().list("spec.generators").flat_map(|one| self.generated(one, 0));
                    let all: Vec<Variables> = all.take(MOST_GENERATED).collect_vec();
                    for set in if all.is_empty() { vec![Vec::new()] } else { all } {
                        let known = |name: &str| Some(set.iter().find(|(own, _)| own == name)?.1.clone());
                        parse(file, line, &filled(text, &known), |node| {
                            node.at("spec.template").into_iter().for_each(|one| self.application(one, &mut out));
                        });
                    }
                }
                _ => {}
            }
        }
        let parents = parent.filter(|_| !out.is_empty()).map(|chart| chart.sources(self.texts)).unwrap_or_default();
        let parents: Vec<Leaf> = parents.into_iter().flat_map(|source: Resource| source.leaves).collect_vec();
        for release in &mut out {
            release.trace_to(&parents);
        }
        out
    }

    /// Those of the environment that counts, each once.
    pub(crate) fn choose(&self, mut all: Vec<Release>) -> Vec<Release> {
        all.order_by_cached_key(|one| (one.standing(self.wanted), one.place.clone()));
        let is_aside = |one: &Release| one.standing(self.wanted) == Standing::Aside;
        // The whole repository may lie in a folder of examples.
        let is_whole =
            |one: &Release| one.chart.as_ref().is_ok_and(|chart| Standing::of(chart, None) == Standing::Aside);
        let (any, mut seen) = (!all.iter().all(is_aside), std::collections::HashSet::new());
        all.retain(|one| {
            (!is_aside(one) || !any && is_whole(one)) && seen.insert((one.name.clone(), one.chart.clone()))
        });
        all
    }

    fn chart(&self, path: &str) -> Option<String> {
        let path = below("", path);
        self.charts.iter().filter(|folder| is_at(folder, &path)).min_by_key(|folder| **folder != path).cloned()
    }

    fn file(&self, folder: Option<&str>, path: &str) -> Option<Values> {
        let path = below(folder.unwrap_or_default(), path);
        let exact = self.texts.get_key_value(path.as_str()).map(|(name, _)| name);
        let by_end = || self.texts.keys().filter(|name| folder.is_none() && name.ends_with(&format!("/{path}"))).min();
        exact.or_else(by_end).cloned().map(Values::File)
    }

    /// The variables of each application of a generator. Clusters and pull requests are in no file.
    fn generated(&self, generator: Node<'_>, depth: usize) -> Vec<Variables> {
        let of_element = |element: Node<'_>| {
            Resource::from_node(element).leaves.into_iter().map(|leaf| (leaf.path.join("."), leaf.value)).collect_vec()
        };
        let mut all: Vec<Variables> = generator.list("list.elements").map(of_element).collect_vec();
        let matches = |rule: &Node<'_>, folder: &str| {
            let pattern = rule.text_at("path").unwrap_or_default();
            pattern.strip_suffix("/*").map_or_else(|| is_at(folder, pattern), |above| is_at(folder_of(folder), above))
        };
        let excludes = |rule: &Node<'_>| rule.get("exclude").and_then(Node::flag) == Some(true);
        let (excluded, included): (Vec<_>, Vec<_>) = generator.list("git.directories").partition(excludes);
        let is_listed = |rules: &[Node<'_>], folder: &str| rules.iter().any(|rule| matches(rule, folder));
        for folder in self.charts.iter().filter(|one| is_listed(&included, one) && !is_listed(&excluded, one)) {
            let name = folder.rsplit('/').next().unwrap_or(folder);
            let pairs = [
                ("path", &**folder),
                ("path.path", folder),
                ("path.basename", name),
                ("path.basenameNormalized", name),
            ];
            all.push(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).to_vec());
        }
        let factors =
            generator.list("matrix.generators").filter(|_| depth < 2).map(|one| self.generated(one, depth + 1));
        let product = |left: Vec<Variables>, right: Vec<Variables>| {
            let pairs = left.iter().flat_map(|a| right.iter().map(move |b| [&a[..], b].concat()));
            pairs.take(MOST_GENERATED).collect_vec()
        };
        all.extend(factors.filter(|sets| !sets.is_empty()).reduce(product).unwrap_or_default());
        all
    }

    fn application(&self, node: Node<'_>, out: &mut Vec<Release>) {
        for source in node.at("spec.source").into_iter().chain(node.list("spec.sources")) {
            let chart = match (source.text_at("chart"), source.text_at("path")) {
                (Some(name), _) => Err(name.to_owned()),
                (None, Some(path)) => self.chart(path).ok_or_else(|| path.to_owned()),
                (None, None) => continue,
            };
            // Manifests and overlays are read where they are.
            let is_present = |path: &String| {
                let path = below("", path.split(UNKNOWN_VALUE).next().unwrap_or_default());
                self.texts.keys().any(|file| within(file, &path).is_some() || file.contains(&format!("/{path}/")))
            };
            if source.get("chart").is_none() && chart.as_ref().is_err_and(is_present) {
                continue;
            }
            let name = source.text_at("helm.releaseName").or_else(|| node.text_at("metadata.name")).unwrap_or_default();
            let namespace = node.text_at("spec.destination.namespace").unwrap_or_default();
            let mut release = Release::new("argo", node, name, namespace, chart);
            for path in source.list("helm.valueFiles").filter_map(Node::text) {
                let from_root = path.split_once('/').filter(|_| path.starts_with(['$', '/'])).map(|(_, rest)| rest);
                let found = match from_root {
                    Some(path) => self.file(None, path),
                    None => release.chart.as_ref().ok().and_then(|folder| self.file(Some(folder), path)),
                };
                release.add_file(path, found);
            }
            if source.at("helm.ignoreMissingValueFiles").and_then(Node::flag) == Some(true) {
                release.gaps.retain(|path| path.contains('*') || path.contains("://"));
            }
            // Argo CD ignores the text where there is an object.
            match (source.at("helm.valuesObject"), source.at("helm.values")) {
                (Some(object), _) => release.values.push(Values::of(object)),
                (None, Some(text)) => {
                    let (place, text, before) = (text.place(), text.text().unwrap_or_default(), release.values.len());
                    parse(&place.file, place.line, text, |node| release.values.push(Values::of(node)));
                    let is_broken = release.values.len() - before < documents(text).len();
                    release.gaps.extend(is_broken.then(|| Masked::message("the text in helm.values")));
                }
                (None, None) => {}
            }
            source.list("helm.parameters").chain(source.list("helm.fileParameters")).for_each(|one| release.set(one));
            out.push(release);
        }
    }

    fn flux(&self, node: Node<'_>) -> Option<Release> {
        let spec = node.at("spec.chart.spec");
        let path = spec.and_then(|spec| spec.text_at("chart")).or_else(|| node.text_at("spec.chartRef.name"))?;
        let is_local = spec.is_some_and(|spec| spec.text_at("sourceRef.kind") != Some("HelmRepository"));
        let chart = self.chart(path).filter(|_| is_local).ok_or_else(|| path.to_owned());
        let name = node.text_at("spec.releaseName").or_else(|| node.text_at("metadata.name"))?;
        let namespace = node.text_at("spec.targetNamespace").or_else(|| node.text_at("metadata.namespace"));
        let mut release = Release::new("flux", node, name, namespace.unwrap_or_default(), chart);
        for path in node.list("spec.chart.spec.valuesFiles").filter_map(Node::text) {
            release.add_file(path, self.file(None, path));
        }
        for from in node.list("spec.valuesFrom") {
            let [kind, name] = ["kind", "name"].map(|key| from.text_at(key).unwrap_or_default());
            match from.text_at("targetPath") {
                Some(key) => release.lacks_key(key),
                None => release.gaps.push(Masked::location(&format!("{kind}/{name}"))),
            }
        }
        release.values.extend(node.at("spec.values").map(Values::of));
        Some(release)
    }

    fn helmfile(&self, file: &Arc<str>, text: &str, out: &mut Vec<Release>) {
        let is_declared = |name: &&str| text.lines().any(|line| line.trim().strip_suffix(':') == Some(name));
        let environment = self.wanted.or_else(|| PRODUCTION.into_iter().find(is_declared)).unwrap_or("default");
        let known = |name: &str| (name == "Environment.Name").then(|| environment.to_owned());
        let (folder, before) = (folder_of(file), out.len());
        // The name of a release is filled in later, in a template that is quoted within this one.
        let text = &text.replace("{{`{{", "{{").replace("}}`}}", "}}");
        let own = |name: &str| (name == "Release.Name").then(|| "RELEASE".to_owned()).or_else(|| known(name));
        parse(file, 1, &filled(text, &own), |root| {
            for node in root.list("releases").filter(|node| node.get("installed").and_then(Node::flag) != Some(false)) {
                let (Some(name), Some(path)) = (node.text_at("name"), node.text_at("chart")) else { continue };
                let chart = self.charts.iter().find(|one| **one == below(folder, path)).cloned();
                let namespace = node.text_at("namespace").unwrap_or_default();
                let mut release = Release::new("helmfile", node, name, namespace, chart.ok_or_else(|| path.to_owned()));
                for values in node.list("values") {
                    let Some(path) = values.text().map(|path| path.replace("RELEASE", name)) else {
                        release.values.push(Values::of(values));
                        continue;
                    };
                    let found = self.file(Some(folder), &path).or_else(|| self.template(&below(folder, &path), &known));
                    release.add_file(&path, found);
                }
                node.list("set").for_each(|one| release.set(one));
                release.gaps.extend(node.list("secrets").map(|one| Masked::location(one.text().unwrap_or("secrets"))));
                for key in ["valuesTemplate", "setTemplate", "setString", "inherit"] {
                    let gap = |_| Masked::message(&format!("`{key}` in {}", node.place()));
                    release.gaps.extend(node.list(key).next().map(gap));
                }
                out.push(release);
            }
        });
        if out.len() == before && text.lines().any(|line| line.starts_with("releases:")) {
            let (place, chart) = (Place { file: file.clone(), line: 1 }, Err(String::new()));
            let (name, namespace, values, gaps, stated) = Default::default();
            out.push(Release { name, namespace, place, tool: "helmfile", chart, values, gaps, stated });
        }
    }

    /// A file of values with actions. One with branches or loops is not read, because either side would be a guess.
    fn template(&self, path: &str, known: &dyn Fn(&str) -> Option<String>) -> Option<Values> {
        let text = (self.load)(path).filter(|text| !text.contains("end }}") && !text.contains("end -}}"))?;
        let mut values = None;
        parse(&path.into(), 1, &filled(&text, known), |node| values = Some(Values::of(node)));
        values
    }
}
