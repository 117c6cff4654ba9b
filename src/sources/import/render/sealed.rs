//! The copy of an overlay that Kustomize gets in place of the repository.
//!
//! The check in `overlays` has to predict how Kustomize reads a file. This copy does not: it holds only the files that
//! were checked, and each kustomization is written anew from what was parsed, without any text that could be an address
//! or a path out of the copy.

use std::sync::Arc;

use super::Texts;
use super::overlays::{NAMES, Overlay, PLUGINS, is_kustomization};
use crate::collect::CollectVec;
use crate::sources::import::doc::{Doc, Node, documents};
use crate::sources::import::text::below;

/// Replaces a text that must not reach Kustomize. As a path it names no file, so the build fails.
const REMOVED: &str = "removed-by-dsbench";

/// Keys whose values are data that Kustomize never loads.
const DATA: [&str; 7] = ["literals", "patch", "annotations", "commonAnnotations", "commonLabels", "pairs", "value"];

/// The deepest nesting of folders with settings of plugins that is followed.
const DEPTH: usize = 8;

/// The files of an overlay below a new root.
pub(crate) struct Sealed {
    /// The folder to build.
    pub folder: String,
    /// Each path with its text; no path has `..`.
    pub files: Vec<(String, String)>,
}

pub(crate) fn sealed(overlay: &Overlay, texts: &Texts) -> Sealed {
    // Names start from the folder of the brief, and may lead above it.
    let above = overlay.all_files().map(|file| file.split('/').take_while(|part| *part == "..").count()).max();
    let base = "base/".repeat(above.unwrap_or(0));
    let copy = |file: &Arc<str>| {
        let (path, text) = (below(&base, file), texts.get(file)?);
        // Some file systems ignore the letter case.
        if !NAMES.iter().any(|name| name.eq_ignore_ascii_case(file.rsplit('/').next().unwrap_or(file))) {
            return Some((path, text.clone()));
        }
        let folder = file.rsplit_once('/').map_or("", |(folder, _)| folder);
        let writer = Writer { texts, folder, levels: path.matches('/').count() };
        Some((path, writer.kustomization(text)))
    };
    let empty = overlay.absent.iter().map(|file| (below(&base, file), String::new()));
    Sealed {
        folder: below(&base, &overlay.folder),
        files: overlay.all_files().filter_map(copy).chain(empty).collect_vec(),
    }
}

/// Writes the documents of one folder in the flow style of YAML, which has no anchors, tags or folded lines.
struct Writer<'w> {
    texts: &'w Texts,
    folder: &'w str,
    /// The folders between this one and the root of the copy.
    levels: usize,
}

fn parse(text: &str) -> Option<Doc<'_>> {
    Doc::parse(&Arc::from(""), 1, text).ok()
}

fn quoted(text: &str) -> String {
    let mut out = String::from('"');
    for c in text.chars() {
        match c {
            ' '..='~' if c != '"' && c != '\\' => out.push(c),
            _ => out += &format!("\\U{:08x}", u32::from(c)),
        }
    }
    out + "\""
}

fn map(entries: impl Iterator<Item = (String, String)>) -> String {
    format!("{{{}}}", entries.map(|(key, value)| format!("{key}: {value}")).collect_vec().join(", "))
}

fn list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.collect_vec().join(", "))
}

impl Writer<'_> {
    fn kustomization(&self, text: &str) -> String {
        let Some(doc) = parse(text) else { return String::new() };
        let entries =
            doc.root().entries().into_iter().filter(|(key, _)| key.chars().all(|c| c.is_ascii_alphanumeric()));
        map(entries.map(|(key, node)| {
            // Settings of plugins can name files too, so they are written in place of their paths.
            let value = if PLUGINS.iter().any(|plugins| plugins.eq_ignore_ascii_case(key)) {
                let settings =
                    node.items().filter_map(Node::text).flat_map(|entry| self.settings(self.folder, entry, 0));
                list(settings.map(|text| quoted(&text)))
            } else {
                self.node(node, DATA.contains(&key))
            };
            (quoted(key), value)
        }))
    }

    /// The documents in a file, in the resources of a folder, or in the entry itself.
    fn settings(&self, folder: &str, entry: &str, depth: usize) -> Vec<String> {
        let name = below(folder, entry);
        let mut names = std::iter::once(name.clone()).chain(NAMES.map(|file| below(&name, file)));
        let text = match names.find_map(|name| self.texts.get_key_value(name.as_str())) {
            Some((file, text)) if is_kustomization(file) && depth < DEPTH => {
                let Some(doc) = parse(text) else { return Vec::new() };
                let resources = doc.root().any_case().get("resources").into_iter().flat_map(Node::items);
                return resources
                    .filter_map(Node::text)
                    .flat_map(|entry| self.settings(&name, entry, depth + 1))
                    .collect_vec();
            }
            Some((_, text)) => text,
            None => entry,
        };
        let parsed = documents(text).into_iter().filter_map(|(_, text)| parse(text));
        parsed
            .filter(|doc| doc.root().is_map())
            .map(|doc| format!("---\n{}\n", self.node(doc.root(), false)))
            .collect_vec()
    }

    fn node(&self, node: Node<'_>, is_data: bool) -> String {
        if node.is_map() {
            let entries = node.entries().into_iter();
            return map(entries.map(|(key, inner)| (quoted(key), self.node(inner, DATA.contains(&key) || is_data))));
        }
        if node.is_list() {
            return list(node.items().map(|item| self.node(item, is_data)));
        }
        let is_simple =
            |text: &str| text != "-" && text.chars().all(|c| c.is_ascii_alphanumeric() || "+-._".contains(c));
        match node.text() {
            None => "null".to_owned(),
            Some(text) if !is_data && self.leads_out(text) => REMOVED.to_owned(),
            Some(text) if node.is_unquoted() && is_simple(text) => text.to_owned(),
            Some(text) => quoted(text),
        }
    }

    /// Whether a text could be an address or a path out of the copy. An address has no line break, but a patch does.
    fn leads_out(&self, text: &str) -> bool {
        let climbs = text.split(['/', '\\', '=']).filter(|part| *part == "..").count();
        climbs > self.levels || text.contains("://") && !text.contains('\n')
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The copy of `app/kustomization.yaml`, as if the check had found nothing in it.
    fn copy(text: &str, more: &[(&str, &str)]) -> String {
        let name: Arc<str> = "app/kustomization.yaml".into();
        let files = more.iter().map(|(name, text)| (Arc::from(*name), (*text).to_owned()));
        let texts: Texts = files.chain([(name.clone(), text.to_owned())]).collect();
        let mut overlay = Overlay::default();
        overlay.files.push((name, true));
        sealed(&overlay, &texts).files.remove(0).1
    }

    #[test]
    fn no_spelling_brings_an_address_or_an_outside_path_into_the_copy() {
        let plugin = [("app/p.yaml", "apiVersion: builtin\nkind: PatchTransformer\npath: \"http:\\x2f/host/a\"\n")];
        for text in [
            "Resources: ['http://host/a']",
            "anyFutureKey: { deep: [name=https://host/a] }",
            "resources: [\"http:\\x2f/host/a\"]",
            "a: &x http://host/a\nresources: [*x]",
            "resources: [../../host]",
            "Transformers: [p.yaml]",
            "transformers:\n- |\n  kind: PatchTransformer\n  path: \"http:\\x2f/host/a\"\n",
        ] {
            let written = copy(text, &plugin);
            assert!(written.contains(REMOVED) && !written.contains("host"), "{text}: {written}");
        }
        assert_eq!(copy("re\u{17f}ources: [http://host/a]", &[]), "{}");
    }

    #[test]
    fn values_keep_their_types_and_data_its_addresses() {
        let written =
            copy("resources: [../base]\nimages: [{ newTag: '1.0', count: 3 }]\nx: { literals: [A=http://b] }", &[]);
        let want = r#"{"resources": ["../base"], "images": [{"newTag": "1.0", "count": 3}], "x": {"literals": ["A=http://b"]}}"#;
        assert_eq!(written, want);
    }
}
