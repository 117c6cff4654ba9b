//! Renders overlays with `kustomize` or `kubectl`, and charts with `helm`: without plugins, a cluster or downloads.

use std::collections::HashSet;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::programs::{Failed, Workspace, installed, output};
use super::sources::{FILES, is_within, one_file};
use crate::import::render::charts::{self, Chart, within};
use crate::import::render::overlays::{self, Overlay};
use crate::import::render::sealed::sealed;
use crate::import::render::{Input, Rendered, Rendering, Texts};
use crate::import::text::{below, has_ending};
use crate::parallel::{self, PAIR};
use crate::text::{agree, some_of};

/// The time that one run of a program may take, unless the user gives another.
pub(crate) const TIME_LIMIT: Duration = Duration::from_secs(20);

/// The most charts and overlays that are rendered.
const MOST_CHARTS: usize = 24;
const MOST_OVERLAYS: usize = 200;

/// The most templates of a chart that are left out because they fail.
const MOST_FAILING: usize = 8;

/// How to render.
pub(super) struct Renderer<'r> {
    /// The folder that names of files start from.
    pub base: &'r Path,
    /// No file outside this folder is read.
    pub border: Option<&'r Path>,
    pub environment: Option<&'r str>,
    /// Files of values for every chart, in place of those of the environment.
    pub values: Vec<Arc<str>>,
    /// None turns the programs off.
    pub limit: Option<Duration>,
}

/// The outputs of the programs, and the files that they replace.
#[derive(Default)]
pub(super) struct Prepared {
    pub rendering: Rendering,
    /// Files that an output replaces, or that belong to another environment.
    pub replaced: HashSet<Arc<str>>,
    /// Folders of overlays and charts that were not chosen.
    pub others: Vec<String>,
    /// Parts of rendered charts that are missing: the folder of the chart, the part and the reason.
    pub gaps: Vec<(String, String, String)>,
}

/// The output of a program with its command, and the parts that it lacks.
type Outcome = Result<(String, String, Vec<(String, String)>), Failed>;

fn here(folder: &str) -> &str {
    if folder.is_empty() { "." } else { folder }
}

impl Renderer<'_> {
    /// Adds the files that kustomizations name outside the given folders to `texts`.
    pub(super) fn prepare(&self, texts: &mut Texts) -> Prepared {
        let mut out = Prepared::default();
        let load = |name: &str| one_file(&self.base.join(name), self.border);
        let (chosen, others) = overlays::choose(texts, self.environment, &load);
        let (folders, mut charts) = charts::find(texts, self.environment);
        out.replaced.extend(self.values.iter().cloned());
        out.others.extend(others.iter().map(|overlay| here(&overlay.folder).to_owned()));
        out.others.extend(charts.drain(MOST_CHARTS.min(charts.len())..).map(|chart| chart.folder));
        for chart in charts.iter_mut().filter(|_| !self.values.is_empty()) {
            chart.values.clone_from(&self.values);
        }
        let (changed, plain): (Vec<_>, Vec<_>) = chosen.into_iter().partition(|o| o.transforms || o.obstacle.is_some());
        let mut needed: HashSet<Arc<str>> = plain.iter().flat_map(Overlay::all_files).cloned().collect();
        let inputs: Vec<Input> =
            charts.into_iter().map(Input::Chart).chain(changed.into_iter().map(Input::Overlay)).collect();
        let mut unrendered = Vec::new();
        let outcomes = self.run_all(&inputs, texts);
        for (input, outcome) in inputs.into_iter().zip(outcomes) {
            match (outcome.map_err(Failed::reason), &input) {
                (Ok((text, command, gaps)), _) => {
                    if let Input::Overlay(overlay) = &input {
                        out.replaced.extend(overlay.all_files().cloned());
                    }
                    out.gaps.extend(gaps.into_iter().map(|(what, why)| (here(input.folder()).to_owned(), what, why)));
                    out.rendering.outputs.push(Rendered { input, command, text });
                }
                (Err(why), Input::Overlay(overlay)) => {
                    needed.extend(overlay.all_files().cloned());
                    out.rendering.failures.insert(overlay.folder.clone(), why);
                }
                (Err(why), Input::Chart(chart)) => {
                    unrendered.push(chart.folder.clone());
                    out.rendering.failures.insert(chart.folder.clone(), why);
                }
            }
        }
        out.replaced.extend(others.iter().flat_map(Overlay::all_files).cloned());
        // Files beside a kustomization that it does not list are not deployed, and neither are templates as such.
        let listing: HashSet<&str> = out
            .replaced
            .iter()
            .filter(|f| overlays::is_kustomization(f))
            .map(|f| f.rsplit_once('/').map_or("", |(folder, _)| folder))
            .collect();
        let unlisted = |file: &str| {
            let resource = has_ending(file, &[".yaml", ".yml", ".json"]) && !file.contains("compose");
            resource && listing.contains(file.rsplit_once('/').map_or("", |(folder, _)| folder))
        };
        let template = |file: &str| {
            let of = |folder: &String| {
                within(file, folder).is_some_and(|rest| {
                    ["templates/", "crds/", "ci/", "values"].iter().any(|start| rest.starts_with(start))
                })
            };
            folders.iter().any(of) && !unrendered.iter().any(|folder| within(file, folder).is_some())
        };
        let more: Vec<Arc<str>> = texts.keys().filter(|file| unlisted(file) || template(file)).cloned().collect();
        out.replaced.extend(more);
        out.replaced.retain(|file| !needed.contains(file));
        out
    }

    /// Runs two programs at a time. After one has hung, the others are not started.
    fn run_all(&self, inputs: &[Input], texts: &Texts) -> Vec<Outcome> {
        let hung = [AtomicBool::new(false), AtomicBool::new(false)];
        let one = |(i, input): (usize, &Input)| -> Outcome {
            let Some(limit) = self.limit else { return Err("rendering is turned off".to_owned().into()) };
            if i >= MOST_OVERLAYS {
                return Err(format!("only {MOST_OVERLAYS} folders are rendered at once").into());
            }
            // One slow input must not cost the others, so a program counts as hung only at its second timeout.
            if hung[1].load(Ordering::Relaxed) {
                return Err("two earlier runs exceeded the time limit".to_owned().into());
            }
            let outcome = match input {
                Input::Overlay(overlay) => Self::overlay(overlay, texts, limit),
                Input::Chart(chart) => self.chart(chart, texts, limit),
            };
            if matches!(outcome, Err(Failed::Stopped(_))) && hung[0].swap(true, Ordering::Relaxed) {
                hung[1].store(true, Ordering::Relaxed);
            }
            outcome
        };
        parallel::map(inputs.len(), PAIR, |i| one((i, &inputs[i])))
    }

    /// Renders a sealed copy of the overlay.
    fn overlay(overlay: &Overlay, texts: &Texts, limit: Duration) -> Outcome {
        if let Some(why) = &overlay.obstacle {
            return Err(why.clone().into());
        }
        let found = [("kustomize", "build"), ("kubectl", "kustomize")]
            .into_iter()
            .find_map(|(name, verb)| Some((installed(name)?, name, verb)));
        let (program, name, verb) = found.ok_or("neither kustomize nor kubectl is installed".to_owned())?;
        let not_copied = |e: io::Error| format!("the overlay cannot be copied to a temporary folder: {e}");
        let (workspace, copy) = (Workspace::new().map_err(not_copied)?, sealed(overlay, texts));
        for (name, text) in &copy.files {
            let path = workspace.path().join(name);
            path.parent()
                .map_or(Ok(()), fs::create_dir_all)
                .and_then(|()| fs::write(&path, text))
                .map_err(not_copied)?;
        }
        let folder = workspace.path().join(&copy.folder);
        let mut command = Command::new(program);
        // Plugins are off by default, and git could only be started for a remote base.
        command.arg(verb).arg(folder).env("GIT_ALLOW_PROTOCOL", "none").env("TMPDIR", workspace.path());
        match output(command, limit) {
            Ok(text) => Ok((text, format!("{name} {verb} {}", here(&overlay.folder)), Vec::new())),
            Err(Failed::Said(_)) => Err(format!("{name} reports an error").into()),
            Err(other) => Err(other),
        }
    }

    /// Renders a copy of the chart, in which a missing dependency or a failing template can be left out.
    fn chart(&self, chart: &Chart, texts: &Texts, limit: Duration) -> Outcome {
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
        let shown =
            chart.values.iter().fold(format!("helm template {} {}", chart.name, here(&chart.folder)), |all, file| {
                format!("{all} -f {file}")
            });
        let (mut failing, mut skip_schema) = (Vec::<String>::new(), true);
        loop {
            let mut command = Command::new(&program);
            command.args(["template", &chart.name]).arg(&copy).arg("--skip-tests");
            // A schema can refer to a remote one. Helm 3.16 added the flag, and the copy lacks the schemas in any case.
            command.args(skip_schema.then_some("--skip-schema-validation"));
            for file in &chart.values {
                command.arg("--values").arg(std::path::absolute(self.base.join(&**file)).map_err(|e| e.to_string())?);
            }
            command.env("HELM_PLUGINS", &nowhere).env("KUBECONFIG", &nowhere).env_remove("HELM_NAMESPACE");
            let said = match output(command, limit) {
                Ok(text) if failing.is_empty() || text.contains("\nkind: ") => {
                    if !failing.is_empty() {
                        gaps.push((
                            some_of(&failing, 2),
                            "helm reports an error, such as a missing value. Give values with --values".to_owned(),
                        ));
                    }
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
            .collect();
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
        paths.filter_map(|word| Some(word.split_once('/')?.1)).filter(|path| !path.starts_with('/')).collect();
    // A template that includes another one is named first.
    paths.last().copied()
}
