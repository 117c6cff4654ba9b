//! The line of a source file that a rendered line comes from. A value counts as found only where its path and its text
//! agree; otherwise the place is the start of its resource or template.

use std::collections::HashMap;

use super::charts::Chart;
use super::leaves::{ANY, Leaf, Resource, parse, same_path};
use super::overlays::{Overlay, is_kustomization};
use super::{Input, Rendered, Texts};
use crate::collect::CollectVec;
use crate::sources::import::doc::Node;
use crate::sources::import::source::Place;
use crate::sources::import::text::{below, variable};

/// The origins of the lines of one output, found on demand.
pub(super) struct Origins<'t> {
    output: &'t Rendered,
    texts: &'t Texts,
    index: Option<Index>,
}

struct Index {
    /// The rendered resources in order, each with its template.
    rendered: Vec<(Resource, Option<String>)>,
    /// Resources and patches, or the files of values: those that override come first.
    sources: Vec<(Resource, bool)>,
    /// The sources of each rendered resource.
    related: HashMap<usize, Vec<usize>>,
}

impl<'t> Origins<'t> {
    pub(super) fn new(output: &'t Rendered, texts: &'t Texts) -> Self {
        Self { output, texts, index: None }
    }

    pub(super) fn of(&mut self, line: u32) -> Place {
        let (output, texts) = (self.output, self.texts);
        let index = self.index.get_or_insert_with(|| Index::new(output, texts));
        let last = |leaf: &Leaf| leaf.place.line + leaf.value.trim_end().lines().count().max(1) as u32 - 1;
        let at = index.rendered.partition_point(|(resource, _)| resource.leaves.last().is_none_or(|l| last(l) < line));
        let leaf = index.rendered.get(at).and_then(|(r, _)| r.leaves.iter().find(|leaf| last(leaf) >= line)).cloned();
        let (found, main) = match &output.input {
            Input::Overlay(overlay) => {
                (leaf.and_then(|leaf| index.in_overlay(at, &leaf, line)), overlay.files[0].0.clone())
            }
            Input::Chart(chart) => (
                leaf.and_then(|leaf| index.in_chart(chart, texts, at, &leaf)),
                below(&chart.folder, "Chart.yaml").into(),
            ),
        };
        found.unwrap_or(Place { file: main, line: 1 })
    }
}

impl Index {
    fn new(output: &Rendered, texts: &Texts) -> Self {
        let templates = (1..).zip(output.text.lines()).filter_map(|(n, l)| Some((n, l.strip_prefix("# Source: ")?)));
        let templates: Vec<(u32, &str)> = templates.collect_vec();
        let (mut rendered, mut sources) = (Vec::new(), Vec::new());
        parse(&output.input.output_name(), 1, &output.text, |node| {
            let above = templates.partition_point(|(line, _)| *line <= node.place().line);
            let (resource, template) =
                (Resource::from_node(node), above.checked_sub(1).map(|i| templates[i].1.to_owned()));
            if !resource.leaves.is_empty() {
                rendered.push((resource, template));
            }
        });
        match &output.input {
            Input::Overlay(overlay) => overlay_sources(overlay, texts, &mut sources),
            Input::Chart(chart) => sources.extend(chart.sources(texts).into_iter().map(|source| (source, false))),
        }
        Self { rendered, sources, related: HashMap::new() }
    }

    fn in_overlay(&mut self, at: usize, leaf: &Leaf, line: u32) -> Option<Place> {
        let (resource, sources) = (&self.rendered[at].0, &self.sources);
        let related = self.related.entry(at).or_insert_with(|| {
            // Prefixes, suffixes and hashes lengthen a name, so the longest name within it is the original.
            let of_kind = |source: &Resource| source.kind.is_empty() || source.kind == resource.kind;
            let within = |source: &Resource| of_kind(source) && resource.name.contains(&source.name);
            let longest = sources.iter().filter(|(s, patch)| !patch && within(s)).map(|(s, _)| s.name.len()).max();
            let fits = |(s, patch): &(Resource, bool)| {
                within(s) && (*patch && s.name.is_empty() || Some(s.name.len()) >= longest)
            };
            (0..sources.len()).filter(|i| fits(&sources[*i])).collect_vec()
        });
        let related = || related.iter().map(|i| &sources[*i]);
        let start = || Some(related().rfind(|(_, patch)| !patch)?.0.leaves.first()?.place.clone());
        if matches!(leaf.path[0].as_str(), "apiVersion" | "kind") {
            return start();
        }
        // The text of a Secret is encoded in the output.
        let same = |l: &&Leaf| same_path(&l.path, &leaf.path) && (l.value == leaf.value || resource.kind == "Secret");
        // A patch repeats the names that lead to its values.
        let named = leaf.path.last().is_some_and(|key| key == "name");
        let stating =
            related().filter(|(_, patch)| !(named && *patch)).find_map(|(source, _)| source.leaves.iter().find(same));
        let below = line.saturating_sub(leaf.place.line);
        stating.map(|l| Place { file: l.place.file.clone(), line: l.place.line + below }).or_else(start)
    }

    fn in_chart(&self, chart: &Chart, texts: &Texts, at: usize, leaf: &Leaf) -> Option<Place> {
        let (resource, template) = &self.rendered[at];
        let (_, path) = template.as_ref()?.split_once('/')?;
        let parts: Vec<&str> = path.split('/').collect_vec();
        // The values of a subchart are below its name.
        let subcharts: Vec<String> = parts
            .chunks(2)
            .take_while(|p| p[0] == "charts")
            .filter_map(|p| Some((*p.get(1)?).to_owned()))
            .collect_vec();
        let values = || {
            self.sources
                .iter()
                .flat_map(|(source, _)| &source.leaves)
                .filter(|l| l.value == leaf.value && l.path.starts_with(&subcharts))
        };
        let Some((file, text)) = texts.get_key_value(chart.file_of(path).as_str()) else {
            let by_name = by_name(values(), leaf, resource, subcharts.len());
            let section = self
                .sources
                .iter()
                .flat_map(|(source, _)| &source.leaves)
                .find(|l| !subcharts.is_empty() && l.path.starts_with(&subcharts));
            return by_name
                .or_else(|| section.map(|l| Place { line: l.place.line.saturating_sub(1).max(1), ..l.place.clone() }));
        };
        let lines: Vec<&str> = text.lines().collect_vec();
        let (line, matched) = in_template(&lines, &resource.kind, leaf);
        let here = Place { file: file.clone(), line: line as u32 + 1 };
        let rest = &leaf.path[matched..];
        if rest.is_empty() && !lines.get(line)?.contains("{{") || leaf.path[0] == "apiVersion" {
            return Some(here);
        }
        // A block comes from the expression in the line before or after its key.
        let near = if rest.is_empty() { line..line + 1 } else { line.saturating_sub(1)..(line + 3).min(lines.len()) };
        let references = lines.get(near)?.iter().flat_map(|line| line.split(".Values.").skip(1));
        let referenced = references.filter_map(|reference| {
            let reference = reference.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '.' | '_')).next()?;
            let path: Vec<String> =
                subcharts.iter().cloned().chain(reference.split('.').map(ToOwned::to_owned)).collect_vec();
            let fits = |l: &&Leaf| {
                l.path.starts_with(&path)
                    && (l.path.len() == path.len() && rest.iter().all(|step| step == ANY)
                        || !rest.is_empty() && tail(&l.path) == tail(&leaf.path))
            };
            values().find(fits).map(|l| l.place.clone())
        });
        referenced.into_iter().next().or_else(|| by_name(values(), leaf, resource, subcharts.len())).or(Some(here))
    }
}

/// The key that names a value: for a variable, its name.
fn tail(path: &[String]) -> &str {
    let key =
        path.iter().rev().find(|step| *step != ANY && *step != "value").map_or("", |key| key.trim_start_matches('='));
    if key == "replicaCount" { "replicas" } else { key }
}

/// The only value with the same key whose section is named like the resource.
fn by_name<'l>(values: impl Iterator<Item = &'l Leaf>, leaf: &Leaf, resource: &Resource, skip: usize) -> Option<Place> {
    let name = resource.name.replace('-', "");
    let probe = |path: &[String]| path.iter().find(|step| step.ends_with("Probe")).cloned();
    let fits = |l: &&Leaf| {
        let sections = &l.path[skip..l.path.len() - 1];
        let of_resource =
            sections.iter().any(|section| name.ends_with(&section.to_ascii_lowercase().replace(['-', '_'], "")));
        tail(&l.path) == tail(&leaf.path) && probe(&l.path) == probe(&leaf.path) && (sections.is_empty() || of_resource)
    };
    let all: Vec<&Leaf> = values.filter(fits).collect_vec();
    all.first().filter(|first| all.iter().all(|other| other.path == first.path)).map(|first| first.place.clone())
}

/// The line of a template that has the longest start of a path, from 0, and the number of steps that it has.
fn in_template(lines: &[&str], kind: &str, leaf: &Leaf) -> (usize, usize) {
    let content = |i: usize| lines[i].trim_start().trim_start_matches("- ").trim_end();
    let indent = |i: usize| lines[i].trim_end().len() - content(i).len();
    let start = (0..lines.len()).find(|i| content(*i).strip_prefix("kind:").is_some_and(|k| k.trim() == kind));
    let (mut at, mut matched, mut depth) = (start.unwrap_or(0), 0, None);
    if matches!(leaf.path[0].as_str(), "apiVersion" | "kind") {
        return (at, 0);
    }
    for (i, step) in leaf.path.iter().enumerate() {
        // A block ends at the next key that is indented no further than its own.
        let inside = |n: &usize| {
            depth
                .is_none_or(|depth| indent(*n) > depth || content(*n).starts_with(['{', '#']) || content(*n).is_empty())
        };
        let first = if matched > 0 && !leaf.path[matched - 1].starts_with('=') { at + 1 } else { at };
        let mut block = (first..lines.len()).take_while(inside);
        let last = i + 1 == leaf.path.len();
        let found = match step.strip_prefix('=') {
            Some(name) => block.find(|n| {
                content(*n).strip_prefix("name:").is_some_and(|n| n.trim().trim_matches(['"', '\'']) == name)
            }),
            None if step == ANY && last => block.find(|n| content(*n).contains(&leaf.value)),
            None if step == ANY => None,
            None => block.find(|n| {
                let value = content(*n).strip_prefix(step.as_str()).and_then(|rest| rest.strip_prefix(':'));
                let own_level = depth.is_some() || indent(*n) == 0;
                own_level && value.is_some_and(|value| !last || value.contains("{{") || value.contains(&leaf.value))
            }),
        };
        match found {
            Some(line) => {
                (at, matched) = (line, i + 1);
                depth = if step.starts_with('=') { depth } else { Some(indent(line)) };
            }
            // The name of a container is often an expression.
            None if !last && (step == ANY || step.starts_with('=') && leaf.path[i - 1] == "containers") => {}
            None => break,
        }
    }
    (at, matched)
}

fn overlay_sources(overlay: &Overlay, texts: &Texts, out: &mut Vec<(Resource, bool)>) {
    for (file, patch) in &overlay.files {
        parse(file, 1, texts.get(file).map_or("", String::as_str), |node| {
            if is_kustomization(file) {
                kustomization(node, texts, out);
            } else if !node.is_map() || node.get("kind").is_some() {
                out.push((patched(node), *patch));
            }
        });
    }
}

/// A resource, a patch that looks like one, or the operations of a JSON patch.
fn patched(node: Node<'_>) -> Resource {
    if node.is_map() {
        return Resource::from_node(node);
    }
    let mut out = Resource::default();
    for operation in node.items() {
        let (Some(path), Some(value)) = (operation.text_at("path"), operation.get("value")) else { continue };
        let step = |step: &str| {
            if step == "-" || step.parse::<u32>().is_ok() { ANY.to_owned() } else { step.replace("~1", "/") }
        };
        out.add(value, &mut path.split('/').skip(1).map(step).collect_vec());
    }
    out
}

/// The values that a kustomization states itself.
fn kustomization(node: Node<'_>, texts: &Texts, out: &mut Vec<(Resource, bool)>) {
    let list = |key: &str| node.get(key).into_iter().flat_map(Node::items);
    let text = |node: Node<'_>, path: &str| node.text_at(path).unwrap_or_default().to_owned();
    let (file, folder) = (node.place().file, node.file().rsplit_once('/').map_or("", |(folder, _)| folder));
    for entry in list("replicas") {
        let mut resource = Resource { name: text(entry, "name"), ..Resource::default() };
        entry
            .get("count")
            .into_iter()
            .for_each(|count| resource.add(count, &mut vec!["spec".into(), "replicas".into()]));
        out.push((resource, true));
    }
    let patches: Vec<Node<'_>> =
        list("patchesStrategicMerge").chain(list("patches")).chain(list("patchesJson6902")).collect_vec();
    for entry in patches.into_iter().rev() {
        let mut add = |node: Node<'_>| {
            let mut resource = patched(node);
            if entry.get("target").is_some() {
                let name = Some(text(entry, "target.name")).filter(|name| !name.contains(['*', '|', '^']));
                (resource.kind, resource.name) = (text(entry, "target.kind"), name.unwrap_or_default());
            }
            out.push((resource, true));
        };
        let inline = entry.get("patch").or(Some(entry)).filter(|n| n.text().is_some_and(|text| text.contains(':')));
        let path = entry.text_at("path").or(entry.text()).map(|path| below(folder, path));
        if let Some(inline) = inline {
            parse(&file, inline.place().line, inline.text().unwrap_or_default(), add);
        } else if let Some((file, text)) = path.and_then(|path| texts.get_key_value(path.as_str())) {
            parse(file, 1, text, &mut add);
        }
    }
    for (key, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
        for map in list(key) {
            let mut leaves = Vec::new();
            let mut add = |name: &str, value: &str, place| {
                leaves.push(Leaf { path: vec!["data".into(), name.into()], value: value.into(), place });
            };
            let entries =
                |key: &str| map.get(key).into_iter().flat_map(Node::one_or_more).filter_map(|n| Some((n.text()?, n)));
            for (literal, node) in entries("literals") {
                if let Some((name, value)) = variable(literal) {
                    add(name, &value, node.place());
                }
            }
            let read = |path: &str| texts.get_key_value(below(folder, path).as_str());
            for (file, text) in entries("envs").chain(entries("env")).filter_map(|(path, _)| read(path)) {
                for (line, (name, value)) in (1..).zip(text.lines()).filter_map(|(n, l)| Some((n, variable(l)?))) {
                    add(name, &value, Place { file: file.clone(), line });
                }
            }
            for (entry, _) in entries("files") {
                let (name, path) = entry.split_once('=').unwrap_or((entry.rsplit('/').next().unwrap_or(entry), entry));
                if let Some((file, text)) = read(path) {
                    add(name, text, Place { file: file.clone(), line: 1 });
                }
            }
            out.push((Resource { kind: kind.into(), name: text(map, "name"), leaves }, false));
        }
    }
}
