//! Renders a chart with `helm`, also where a dependency or a value is missing.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use super::programs::{Failed, Workspace, installed, output};
use super::render::{Outcome, Renderer, here};
use super::sources::{FILES, is_within};
use crate::collect::CollectVec;
use crate::sources::import::render::Texts;
use crate::sources::import::render::charts::Chart;
use crate::sources::import::render::values::{UNKNOWN_VALUE, Values, nested};
use crate::sources::import::text::below;
use crate::text::{agree, some_of};

/// The most templates of a chart that are left out because they fail.
const MOST_FAILING: usize = 8;
/// The most named templates and values that are made up for.
const MOST_STUBS: usize = 24;

fn written(folder: &Workspace, name: &str, values: &serde_json::Value) -> io::Result<PathBuf> {
    let path = folder.path().join(name);
    fs::write(&path, values.to_string()).map(|()| path)
}

impl Renderer<'_> {
    /// Renders a copy of the chart, in which a missing dependency or a failing template can be left out.
    pub(super) fn chart(&self, chart: &Chart, texts: &Texts, limit: Duration) -> Outcome {
        let program = installed("helm").ok_or("helm is not installed".to_owned())?;
        let not_copied = |e: io::Error| format!("the chart cannot be copied to a temporary folder: {e}");
        let temporary = Workspace::new().map_err(not_copied)?;
        let (copy, nowhere) = (temporary.path().join("chart"), temporary.path().join("none"));
        let mut absent = Vec::new();
        self.copy_chart(chart, texts, &copy, &mut absent, 0).map_err(not_copied)?;
        let mut gaps = Vec::new();
        if !absent.is_empty() {
            let what = format!("{} {}", agree(absent.len(), "the chart", "the charts"), some_of(&absent, 3));
            gaps.push((what, format!("nothing is downloaded. Run: helm dependency build {}", here(&chart.folder))));
        }
        let files = chart.values.iter().filter_map(Values::file);
        let shown = files.fold(format!("helm template {} {}", chart.name, here(&chart.folder)), |all, file| {
            format!("{all} -f {file}")
        });
        let apis = chart.optional_apis(texts);
        let shown = apis.iter().fold(shown, |all, api| format!("{all} -a {api}"));
        let mut values = Vec::new();
        for (i, one) in chart.values.iter().enumerate() {
            values.push(match one {
                Values::File(file) => std::path::absolute(self.base.join(&**file)).map_err(|e| e.to_string())?,
                Values::Inline(inline) => {
                    written(&temporary, &format!("values-{i}"), &inline.json).map_err(not_copied)?
                }
            });
        }
        if let Some(release) = chart.release.as_ref().filter(|release| !release.gaps.is_empty()) {
            let why =
                format!("values of the release {}, which may change its settings. Give them with --values", chart.name);
            gaps.push((some_of(&release.gaps, 2), why));
        }
        let (mut failing, mut skip_schema, mut stubs) = (Vec::<String>::new(), true, Vec::<String>::new());
        loop {
            let mut command = Command::new(&program);
            command.args(["template", &chart.name]).arg(&copy).arg("--skip-tests");
            command.args(apis.iter().map(|api| format!("--api-versions={api}")));
            // A schema can refer to a remote one. Helm 3.16 added the flag, and the copy lacks the schemas in any case.
            command.args(skip_schema.then_some("--skip-schema-validation"));
            let namespace = chart.release.as_ref().map(|release| &release.namespace).filter(|name| !name.is_empty());
            command.args(namespace.map(|name| format!("--namespace={name}")));
            for file in &values {
                command.arg("--values").arg(file);
            }
            command.env("HELM_PLUGINS", &nowhere).env("KUBECONFIG", &nowhere).env_remove("HELM_NAMESPACE");
            let said = match output(command, limit) {
                Ok(text) if failing.is_empty() || text.contains("\nkind: ") => {
                    let why = "helm reports an error, such as a missing value. Give values with --values";
                    gaps.extend((!failing.is_empty()).then(|| (some_of(&failing, 2), why.to_owned())));
                    return Ok((text, shown, gaps));
                }
                Ok(_) => String::new(),
                Err(Failed::Said(said)) => said,
                Err(other) => return Err(other),
            };
            if skip_schema && said.contains("unknown flag") {
                skip_schema = false;
                continue;
            }
            let is_new = |name: &String| !stubs.contains(name) && stubs.len() < MOST_STUBS;
            if let Some(name) = absent_template(&said).filter(|name| !absent.is_empty() && is_new(name)) {
                let path = copy.join(format!("templates/_absent{}.tpl", stubs.len()));
                fs::write(path, format!("{{{{- define \"{name}\" -}}}}{{{{- end -}}}}")).map_err(not_copied)?;
                stubs.push(name);
                continue;
            }
            if let Some(name) = absent_value(&said).filter(is_new) {
                let value = nested(&name.split('.').collect_vec(), UNKNOWN_VALUE.into());
                values.insert(0, written(&temporary, &format!("absent-{}", stubs.len()), &value).map_err(not_copied)?);
                // Each pipeline sets the image.
                let why = format!("no file sets this value of {}. Give it with --values", here(&chart.folder));
                gaps.extend((!name.to_ascii_lowercase().contains("image")).then(|| (name.clone(), why)));
                stubs.push(name);
                continue;
            }
            let next = failing_template(&said).map(|path| (copy.join(path), below(&chart.folder, path)));
            let next =
                next.filter(|(path, name)| path.is_file() && !failing.contains(name) && failing.len() < MOST_FAILING);
            let Some((path, name)) = next else {
                let place = failing.first().map_or_else(String::new, |file| format!(" in {file}"));
                let cause = if absent.is_empty() {
                    String::new()
                } else {
                    format!(", and {} must be downloaded", some_of(&absent, 2))
                };
                return Err(format!("helm reports an error{place}{cause}").into());
            };
            // Other templates may include this one, so it stays as a file that prints nothing.
            fs::write(path, "{{- /* */ -}}").map_err(not_copied)?;
            // The notes hold no resource.
            if !name.ends_with("NOTES.txt") || failing.contains(&name) {
                failing.push(name);
            }
        }
    }

    fn copy_chart(
        &self,
        chart: &Chart,
        texts: &Texts,
        to: &Path,
        absent: &mut Vec<String>,
        depth: usize,
    ) -> io::Result<()> {
        self.copy(&self.base.join(&chart.folder), to, true, &mut Vec::new(), &mut 0)?;
        let present: Vec<String> = fs::read_dir(to.join("charts"))
            .into_iter()
            .flatten()
            .flatten()
            .map(|e| e.file_name().to_string_lossy().into_owned())
            .collect_vec();
        for one in &chart.dependencies {
            let packed = |file: &String| {
                file.strip_prefix(&one.name)
                    .and_then(|rest| rest.strip_prefix('-'))
                    .is_some_and(|version| version.trim_start_matches('v').starts_with(|c: char| c.is_ascii_digit()))
            };
            let target = to.join("charts").join(&one.name);
            if target.exists() || present.iter().any(packed) {
                continue;
            }
            if let Some((local, _)) =
                one.folder.as_ref().filter(|_| depth < 4).and_then(|folder| Chart::read(folder, texts))
            {
                self.copy_chart(&local, texts, &target, absent, depth + 1)?;
            } else {
                fs::create_dir_all(&target)?;
                fs::write(
                    target.join("Chart.yaml"),
                    format!("apiVersion: v2\nname: \"{}\"\nversion: 0.0.0\n", one.name),
                )?;
                absent.push(one.name.clone());
            }
        }
        Ok(())
    }

    /// Copies a folder without hidden folders and schemas. `above` holds the folders that a link must not lead back to.
    fn copy(&self, from: &Path, to: &Path, top: bool, above: &mut Vec<PathBuf>, files: &mut usize) -> io::Result<()> {
        let real = fs::canonicalize(from)?;
        if above.contains(&real) || !is_within(&real, self.border) {
            return Ok(());
        }
        above.push(real);
        fs::create_dir_all(to)?;
        for entry in fs::read_dir(from)? {
            let name = entry?.file_name();
            let (path, text) = (from.join(&name), name.to_string_lossy());
            let Ok(meta) = fs::metadata(&path) else { continue };
            *files += 1;
            if *files > FILES {
                return Err(io::Error::other(format!("it has more than {FILES} files")));
            }
            if meta.is_dir() && !text.starts_with('.') && !(top && text == "node_modules") {
                self.copy(&path, &to.join(&name), false, above, files)?;
            } else if meta.is_file()
                && meta.len() <= 5 << 20
                && text != "values.schema.json"
                && is_within(&path, self.border)
            {
                // A copy would keep the mode of a read-only file.
                fs::write(to.join(&name), fs::read(&path)?)?;
            }
        }
        above.pop();
        Ok(())
    }
}

/// The path within the chart of the template that an error of Helm names, without helpers that others need.
fn failing_template(said: &str) -> Option<&str> {
    let words = said.split(|c: char| c.is_whitespace() || "():\"".contains(c));
    let paths = words.filter(|word| word.contains("/templates/") && !word.contains("/_") && !word.contains(".."));
    let paths: Vec<&str> =
        paths.filter_map(|word| Some(word.split_once('/')?.1)).filter(|path| !path.starts_with('/')).collect_vec();
    // A template that includes another one is named first.
    paths.last().copied()
}

fn is_plain(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}

/// The named template that an error of Helm misses.
fn absent_template(said: &str) -> Option<String> {
    let rest = said
        .split_once("no template \"")
        .or_else(|| said.split_once("template \"").filter(|_| said.contains("not defined")))?
        .1;
    rest.split('"').next().filter(|name| is_plain(name)).map(ToOwned::to_owned)
}

/// The value whose parent an error of Helm misses.
fn absent_value(said: &str) -> Option<String> {
    let (before, _) = said.split_once("nil pointer evaluating")?;
    let name = before.rsplit_once("at <")?.1.split('>').next()?.trim_start_matches('$').strip_prefix(".Values.")?;
    is_plain(name).then(|| name.to_owned())
}
