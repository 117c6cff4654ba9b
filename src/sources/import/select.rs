//! Selects the files to read: Helm templates cannot be read, and a `kustomization.yaml` lists the files that belong
//! together.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::doc::{Doc, Node};
use super::render::overlays::is_kustomization as is_plan;
use super::resources::{Remark, RemarkKind};
use super::text::below;
use super::{File, Imported, Source};
use crate::collect::CollectVec;
use crate::sources::import::text::has_ending;
use crate::text::count;

/// The patches of overlays that were not rendered.
#[derive(Default)]
pub(super) struct Patches(Vec<String>);

/// Starts of fields, each with words of the patches that can change it.
const CHANGED_BY: [(&str, &[&str]); 15] = [
    ("replicas", &["eplica", "instances", "Instances"]),
    ("max_replicas", &["eplica"]),
    ("replication.", &["eplica", "instances", "Instances"]),
    ("update.", &["strategy"]),
    ("disruption.", &["vailable"]),
    ("liveness.", &["Probe"]),
    ("readiness.", &["Probe"]),
    ("startup", &["Probe"]),
    ("shutdown.", &["lifecycle", "Grace"]),
    ("spread", &["topology", "ffinity"]),
    ("exclusive_volume", &["accessModes", "volumes"]),
    ("max_concurrency", &["POOL", "CONN", "pool", "Pool", "/env"]),
    ("limit", &["connections", "CONNECTIONS", "args", "command"]),
    ("timeout", &["imeout"]),
    ("attempts", &["retries", "retry"]),
];

impl Patches {
    /// Removes the values that a patch could change.
    pub(super) fn leave_open(&self, values: &mut Vec<Imported>) {
        let is_patched =
            |(_, words): &&(&str, &[&str])| self.0.iter().any(|text| words.iter().any(|w| text.contains(w)));
        let fields: Vec<&str> = CHANGED_BY.iter().filter(is_patched).map(|(field, _)| *field).collect_vec();
        let open = |value: &mut Imported| {
            let (entity, field) = super::merge::split(&value.path);
            let listed = |field: &str| fields.iter().any(|start| field.starts_with(start));
            listed(field) || entity.starts_with("limit.") && listed("limit")
        };
        let removed: Vec<Imported> = values.extract_if(.., open).collect_vec();
        // Other values may name the service.
        for value in removed.into_iter().filter(|value| value.path.ends_with(".replicas")) {
            let path = super::merge::split(&value.path).0.to_owned();
            let source = value.source.place().cloned().map_or(value.source, Source::at);
            values.insert(0, Imported { path, value: toml::Table::new().into(), source, ..value });
        }
    }
}

/// The files that can be read as they are, and a remark for each group of others. `failures` says why a folder was not
/// rendered.
pub(super) fn select<'t>(
    files: &[File<'t>],
    wanted: Option<&str>,
    failures: &HashMap<String, String>,
    remarks: &mut Vec<Remark>,
) -> (Vec<File<'t>>, Patches) {
    let charts = charts(files);
    let mut templates: BTreeMap<&str, usize> = BTreeMap::new();
    let plans = plans(files);
    let folders: HashSet<&str> = plans.iter().map(|p| p.folder.as_str()).collect();
    // Components alone were asked for.
    let parts = plans.iter().all(|p| p.part);
    let patch_files: HashSet<String> = plans.iter().flat_map(|p| p.patches.iter().cloned()).collect();
    let listed: HashSet<&str> =
        plans.iter().filter(|p| !p.part || parts).flat_map(|p| &p.resources).map(String::as_str).collect();
    let mut out = Vec::new();
    for file in files {
        if super::render::source_of(&file.name).is_some() {
            out.push(file.clone());
            continue;
        }
        if let Some(chart) = charts.iter().find(|chart| inside(&file.name, &format!("{chart}templates"))) {
            *templates.entry(chart).or_default() += 1;
            continue;
        }
        let patch = patch_files.contains(&*file.name);
        // The nearest folder with a plan decides.
        let plan = above(&file.name).find(|folder| folders.contains(folder));
        let mut paths = above(&file.name).take_while(|folder| Some(*folder) != plan).chain([&*file.name]);
        let listed = plan.is_none() || paths.any(|path| listed.contains(path));
        let resource = has_ending(&file.name, &[".yaml", ".yml", ".json"]) && !is_plan(&file.name);
        if !patch && (listed || !resource) {
            out.push(file.clone());
        }
    }
    let mut unread = |folders: &[&str], below: &str, why: &str, command: &str| {
        let here = |folder: &str| if folder.is_empty() { ".".to_owned() } else { folder.to_owned() };
        // A chart holds the charts that it needs: the shortest path is the whole.
        let Some(first) = folders.iter().min_by_key(|f| (f.len(), **f)).map(|f| here(f)) else { return };
        let what = if folders.len() == 1 { format!("{first}{below}") } else { format!("{} folders", folders.len()) };
        let of = if folders.len() == 1 { String::new() } else { format!(", such as {first}{below}") };
        let failure = failures.get(if first == "." { "" } else { &first });
        let cause = failure.map_or_else(String::new, |cause| format!("; {cause}"));
        remarks.push(Remark {
            kind: RemarkKind::NotRead,
            what,
            text: format!("{why}{of}{cause}. Run: {command} {first} | dsbench import -"),
            question: None,
        });
    };
    let all: Vec<&str> = templates.keys().map(|chart| chart.trim_end_matches('/')).collect_vec();
    unread(&all, "/templates", &count(templates.values().sum::<usize>(), "template"), "helm template");
    let counts = |p: &&Plan| {
        p.patched && (!p.part || parts) && (wanted.is_none() || p.folder.split('/').any(|f| Some(f) == wanted))
    };
    let patched: Vec<&str> = plans.iter().filter(counts).map(|p| p.folder.as_str()).collect_vec();
    let failed = |p: &&Plan| p.incomplete && failures.contains_key(&p.folder) && !patched.contains(&p.folder.as_str());
    let incomplete: Vec<&str> = plans.iter().filter(failed).map(|p| p.folder.as_str()).collect_vec();
    unread(&patched, "", "patches change these files", "kubectl kustomize");
    unread(&incomplete, "", "only the local files were read", "kubectl kustomize");
    let applied: Vec<&Plan> = plans
        .iter()
        .filter(|p| !patched.is_empty() && (counts(p) || p.part || !p.folder.contains("overlays")))
        .collect_vec();
    let is_patch =
        |file: &&File<'_>| patch_files.contains(&*file.name) && applied.iter().any(|p| p.patches.contains(&*file.name));
    let texts = files.iter().filter(is_patch).map(|file| file.text.to_owned());
    (out, Patches(texts.chain(applied.iter().map(|p| p.inline.clone())).collect_vec()))
}

/// The folders above a file, nearest first; the last one is empty.
fn above(file: &str) -> impl Iterator<Item = &str> {
    file.char_indices().rev().filter(|(_, c)| *c == '/').map(|(i, _)| &file[..i]).chain([""])
}

/// Whether a path is another one or below it.
fn inside(file: &str, folder: &str) -> bool {
    folder.is_empty() || file.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// The folders of Helm charts, each with its last `/`.
fn charts<'f>(files: &'f [File<'_>]) -> Vec<&'f str> {
    let mut out: Vec<&str> = Vec::new();
    for file in files {
        let Some(at) =
            file.name.match_indices("templates/").map(|(i, _)| i).find(|i| *i == 0 || file.name[..*i].ends_with('/'))
        else {
            continue;
        };
        let helm = ["{{ .", "{{- ", "{{ include", "{{.", "{{ $"].iter().any(|mark| file.text.contains(mark));
        if helm && !out.contains(&&file.name[..at]) {
            out.push(&file.name[..at]);
        }
    }
    out
}

/// A `kustomization.yaml`.
struct Plan {
    folder: String,
    /// Files and folders that it lists.
    resources: Vec<String>,
    /// Files that change resources and are none themselves.
    patches: HashSet<String>,
    patched: bool,
    /// The text of the patches that it holds itself.
    inline: String,
    /// Whether it lists something that is not among the files, or that only Kustomize can resolve.
    incomplete: bool,
    /// Whether it is a component, which counts only inside another plan.
    part: bool,
}

fn plans(files: &[File<'_>]) -> Vec<Plan> {
    let known: HashSet<&str> = files.iter().flat_map(|file| above(&file.name).chain([&*file.name])).collect();
    let read = |file: &File<'_>| {
        let folder = file.name.rsplit_once('/').map_or("", |(folder, _)| folder);
        let doc = Doc::parse(&file.name, 1, file.text).ok()?;
        // Kustomize reads its keys in any letter case.
        let root = doc.root().any_case();
        let list = |key: &str| root.get(key).into_iter().flat_map(Node::items).collect_vec();
        let paths = |key: &str| list(key).into_iter().filter_map(Node::text).map(|p| below(folder, p)).collect_vec();
        let mut patches: HashSet<String> = paths("patchesStrategicMerge").into_iter().collect();
        for patch in ["patches", "patchesJson6902", "replacements"].iter().flat_map(|key| list(key)) {
            patches.extend(patch.text_at("path").map(|path| below(folder, path)));
        }
        let keys = [
            "patches",
            "patchesStrategicMerge",
            "patchesJson6902",
            "replacements",
            "components",
            "helmCharts",
            "replicas",
        ];
        let mut resources = paths("resources");
        resources.extend(paths("bases"));
        let inline = ["patches", "patchesStrategicMerge", "patchesJson6902"].iter().flat_map(|key| list(key));
        let inline =
            inline.filter_map(|patch| patch.text_at("patch").or(patch.text().filter(|text| text.contains('\n'))));
        let own = ["replicas", "replacements"].iter().any(|key| !list(key).is_empty());
        let mut seen = HashSet::new();
        let is_odd = root.entries().iter().any(|(key, _)| !key.is_ascii() || !seen.insert(key.to_ascii_lowercase()));
        let has_plugins = ["generators", "transformers"].iter().any(|key| !list(key).is_empty());
        Some(Plan {
            inline: inline.chain(own.then_some(file.text)).collect(),
            incomplete: is_odd || has_plugins || resources.iter().any(|path| !known.contains(path.as_str())),
            folder: folder.to_owned(),
            resources,
            patches,
            patched: keys.iter().any(|key| !list(key).is_empty()),
            part: root.text_at("kind") == Some("Component"),
        })
    };
    files.iter().filter(|file| is_plan(&file.name)).filter_map(read).collect_vec()
}
