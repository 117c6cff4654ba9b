//! The files of each kustomization, and which kustomizations describe the environment that counts.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use super::Texts;
use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::doc::{Doc, Node};
use crate::sources::import::environment::Standing;
use crate::sources::import::text::{below, folder_of};

/// The names that Kustomize looks for in a folder.
pub(super) const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// Keys whose entries are files, or folders with another kustomization.
const NESTED: [&str; 6] = ["components", "resources", "bases", "generators", "transformers", "validators"];

/// The keys among them whose entries configure built-in plugins.
pub(super) const PLUGINS: [&str; 3] = ["generators", "transformers", "validators"];

/// Keys that change no value that is imported.
const HARMLESS: [&str; 6] = ["apiVersion", "kind", "metadata", "resources", "bases", "sortOptions"];

/// The deepest nesting of kustomizations that is followed.
const DEPTH: usize = 32;

pub(crate) fn is_kustomization(file: &str) -> bool {
    NAMES.contains(&file.rsplit('/').next().unwrap_or(file))
}

/// A kustomization with everything that it includes.
#[derive(Debug, Clone, Default)]
pub(crate) struct Overlay {
    pub folder: String,
    /// The files, those that override first, each with whether it is a patch. The first is the kustomization.
    pub files: Vec<(Arc<str>, bool)>,
    /// Patches and files of generated maps, which a kustomization describes itself.
    pub parts: Vec<Arc<str>>,
    /// Files of variables that a pipeline supplies; they are rendered as empty.
    pub absent: Vec<String>,
    /// Whether the result differs from the listed files.
    pub transforms: bool,
    /// Why the program must not run.
    pub obstacle: Option<String>,
    /// Whether it configures plugins, whose paths only Kustomize itself keeps inside a folder.
    pub has_plugins: bool,
    component: bool,
}

impl Overlay {
    pub(crate) fn all_files(&self) -> impl Iterator<Item = &Arc<str>> {
        self.files.iter().map(|(file, _)| file).chain(&self.parts)
    }
}

/// Follows the references of kustomizations. `load` reads a file that is not among the texts yet.
struct Search<'s> {
    texts: &'s mut Texts,
    load: &'s dyn Fn(&str) -> Option<String>,
    seen: HashSet<Arc<str>>,
    out: Overlay,
}

impl Search<'_> {
    fn file(&mut self, name: &str) -> Option<Arc<str>> {
        if let Some((name, _)) = self.texts.get_key_value(name) {
            return Some(name.clone());
        }
        let (text, name): (_, Arc<str>) = ((self.load)(name)?, name.into());
        self.texts.insert(name.clone(), text);
        Some(name)
    }

    fn refuse(&mut self, node: Node<'_>, why: &str) {
        self.out.obstacle.get_or_insert_with(|| format!("{} {why}", node.place()));
    }

    /// The file or the kustomization that an entry names.
    fn entry(&mut self, folder: &str, node: Node<'_>, path: &str) -> Option<Arc<str>> {
        let first = path.split('/').next().unwrap_or(path);
        let hosted = ["github.com", "gitlab.com", "bitbucket.org"].contains(&first) || path.contains(".git/");
        if hosted || path.contains([':', '?']) || first.contains('@') {
            self.refuse(node, "names a remote base, and nothing is downloaded");
            return None;
        }
        let name = below(folder, path);
        let found =
            std::iter::once(name.clone()).chain(NAMES.map(|file| below(&name, file))).find_map(|name| self.file(&name));
        if found.is_none() || path.starts_with('/') {
            self.refuse(node, "names a file that is missing or cannot be read");
        }
        found
    }

    fn kustomization(&mut self, file: &Arc<str>, depth: usize) {
        self.out.files.push((file.clone(), true));
        let text = self.texts.get(file).cloned().unwrap_or_default();
        let doc = Doc::parse(file, 1, &text).ok().filter(|_| depth < DEPTH);
        let Some(root) = doc.as_ref().map(|doc| doc.root().any_case()) else {
            self.out.obstacle.get_or_insert_with(|| format!("{file} cannot be read"));
            return;
        };
        let folder = file.rsplit_once('/').map_or("", |(folder, _)| folder);
        self.out.component |= depth == 0 && root.text_at("kind") == Some("Component");
        self.out.transforms |= root.entries().iter().any(|(key, _)| !HARMLESS.contains(key));
        // Kustomize matches keys in any letter case, also beyond ASCII, and merges those that it takes for the same.
        let mut keys = HashSet::new();
        for (key, value) in root.entries() {
            if !key.is_ascii() || !keys.insert(key.to_ascii_lowercase()) {
                self.refuse(value, "has a key that is repeated or not ASCII");
            }
        }
        if let Some(charts) = root.get("helmCharts").or_else(|| root.get("helmChartInflationGenerator")) {
            self.refuse(charts, "needs the Helm plugin, which can download charts");
        }
        let list = |key: &str| root.get(key).into_iter().flat_map(Node::items).collect_vec();
        let mut parts = ["patchesStrategicMerge", "crds", "configurations"].map(&list).concat();
        parts.extend(
            ["patches", "patchesJson6902", "replacements"]
                .map(&list)
                .concat()
                .iter()
                .filter_map(|p| p.get("path").or(p.text().map(|_| *p))),
        );
        parts.extend(root.at("openapi.path"));
        for map in ["configMapGenerator", "secretGenerator"].map(&list).concat() {
            parts.extend(map.get("files").into_iter().flat_map(Node::one_or_more));
            for node in ["envs", "env"].iter().filter_map(|key| map.get(key)).flat_map(Node::one_or_more) {
                let is_plain = |name: &&str| {
                    name.contains("env") && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
                };
                match node
                    .text()
                    .filter(is_plain)
                    .map(|name| below(folder, name))
                    .filter(|name| self.file(name).is_none())
                {
                    Some(name) => self.out.absent.push(name),
                    None => parts.push(node),
                }
            }
        }
        for node in parts {
            // A patch may be written in place of its path, and a file of a map may get another name.
            let Some(path) = node.text().filter(|path| !path.contains('\n') && !path.starts_with('{')) else {
                continue;
            };
            let part = self.entry(folder, node, path.split_once('=').map_or(path, |(_, path)| path));
            self.out.parts.extend(part);
        }
        for key in NESTED {
            let configures = PLUGINS.contains(&key);
            for node in list(key).into_iter().rev() {
                let (path, before) = (node.text().unwrap_or_default(), self.out.files.len());
                let found = if path.contains('\n') { None } else { self.entry(folder, node, path) };
                match found.filter(|file| self.seen.insert(file.clone())) {
                    Some(file) if is_kustomization(&file) => self.kustomization(&file, depth + 1),
                    Some(file) => self.out.files.push((file, configures)),
                    None => {}
                }
                if configures {
                    self.out.has_plugins = true;
                    let added = self.out.files[before..].iter().filter_map(|(file, _)| self.texts.get(file).cloned());
                    let settings: Vec<String> = added.chain([path.to_owned()]).collect_vec();
                    for text in &settings {
                        self.plugin(folder, node, text);
                    }
                }
            }
        }
    }

    /// Follows the files that the settings of a built-in plugin name.
    fn plugin(&mut self, folder: &str, entry: Node<'_>, settings: &str) {
        if settings.contains("://") {
            self.refuse(entry, "may name a remote file, and nothing is downloaded");
        }
        let words = settings.split(|c: char| c.is_whitespace() || "\"',=[]{}".contains(c));
        for word in words.filter(|word| !word.is_empty() && !word.starts_with('/') && !word.contains("..")) {
            let part = self.file(&below(folder, word));
            self.out.parts.extend(part);
        }
    }
}

/// Folders such as `production-eu`, beside one with a shorter name for the same environment and the same base.
fn variants(all: &[Overlay], wanted: Option<&str>) -> HashSet<String> {
    let mut siblings: HashMap<&str, Vec<&Overlay>> = HashMap::new();
    for overlay in all {
        let (parent, name) = overlay.folder.rsplit_once('/').unwrap_or(("", &overlay.folder));
        if Standing::of(name, wanted) < Standing::Plain {
            siblings.entry(parent).or_default().push(overlay);
        }
    }
    let mut out = HashSet::new();
    for mut group in siblings.into_values() {
        group.order_by_key(|overlay| (overlay.folder.len(), overlay.folder.clone()));
        let shares = |other: &&&Overlay| other.files.iter().any(|file| group[0].files.contains(file));
        out.extend(group[1..].iter().filter(shares).map(|overlay| overlay.folder.clone()));
    }
    out
}

/// The overlays of the environment that counts, and the others. An overlay that a chosen one includes is in neither list.
pub(crate) fn choose(
    texts: &mut Texts,
    wanted: Option<&str>,
    load: &dyn Fn(&str) -> Option<String>,
) -> (Vec<Overlay>, Vec<Overlay>) {
    let mut roots: Vec<Arc<str>> = texts.keys().filter(|file| is_kustomization(file)).cloned().collect_vec();
    roots.sort_unstable();
    let follow = |file: &Arc<str>| {
        let folder = file.rsplit_once('/').map_or("", |(folder, _)| folder).to_owned();
        let out = Overlay { folder, ..Overlay::default() };
        let mut search = Search { texts, load, seen: HashSet::from([file.clone()]), out };
        search.kustomization(file, 0);
        search.out
    };
    let mut all: Vec<Overlay> = roots.iter().map(follow).filter(|overlay| !overlay.component).collect_vec();
    let variants = variants(&all, wanted);
    let mut others: Vec<Overlay> = all.extract_if(.., |overlay| variants.contains(&overlay.folder)).collect_vec();
    let nested: HashSet<Arc<str>> = all.iter().flat_map(|o| &o.files[1..]).map(|(file, _)| file.clone()).collect();
    let standing = |overlay: &Overlay| Standing::of(&overlay.files[0].0, wanted);
    // An overlay has more files than one that it includes.
    all.order_by_cached_key(|o| (standing(o), nested.contains(&o.files[0].0), std::cmp::Reverse(o.files.len())));
    let mut chosen: Vec<Overlay> = Vec::new();
    let mut taken: HashMap<Arc<str>, Standing> = HashMap::new();
    for overlay in all {
        let own = standing(&overlay);
        if taken.contains_key(&overlay.files[0].0) {
            continue;
        }
        // Overlays of one standing may build different programs from one base, so their output decides.
        let shares = overlay.files.iter().any(|(file, _)| taken.get(file).is_some_and(|better| *better < own));
        let beside = own == Standing::Aside && chosen.first().is_some_and(|first| standing(first) < own);
        let is_spare = is_unreached(&overlay.folder, &chosen, texts, wanted);
        if shares || beside || is_spare {
            others.push(overlay);
        } else {
            taken.extend(overlay.files.iter().map(|(file, _)| (file.clone(), own)));
            chosen.push(overlay);
        }
    }
    (chosen, others)
}

/// Whether a folder lies among the bases of an overlay of production, and neither Flux nor Argo CD deploys it directly.
fn is_unreached(folder: &str, chosen: &[Overlay], texts: &Texts, wanted: Option<&str>) -> bool {
    let takes_from = |overlay: &Overlay, above: &str| {
        !overlay.files[0].0.starts_with(above) && overlay.files.iter().any(|(file, _)| file.starts_with(above))
    };
    let mut production = chosen.iter().filter(|overlay| Standing::of(&overlay.folder, wanted) < Standing::Plain);
    let names =
        |line: &str| line.contains("path:") && line.trim_end_matches(['"', '\'', '/', ' ', '}']).ends_with(folder);
    let deploys = |(file, text): (&Arc<str>, &String)| {
        text.contains(folder) && text.lines().any(names) && Standing::of(file, wanted) != Standing::Aside
    };
    Standing::of(folder, wanted) == Standing::Plain
        && production.any(|overlay| folder.match_indices('/').any(|(i, _)| takes_from(overlay, &folder[..=i])))
        && !texts.iter().any(deploys)
}

/// The manifests of workloads in such folders that no kustomization lists.
pub(crate) fn strays(chosen: &[Overlay], others: &[Overlay], texts: &Texts, wanted: Option<&str>) -> Vec<Arc<str>> {
    let listed: HashSet<&Arc<str>> = chosen.iter().chain(others).flat_map(Overlay::all_files).collect();
    let all = texts.iter().filter(|(file, text)| {
        !listed.is_empty() && !listed.contains(file) && text.contains("containers:") && !text.contains("{{")
    });
    let mut all = all
        .map(|(file, _)| file.clone())
        .filter(|file| is_unreached(folder_of(file), chosen, texts, wanted))
        .collect_vec();
    all.sort_unstable();
    all
}
