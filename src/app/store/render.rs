//! Renders overlays with `kustomize` or `kubectl`, and charts with `helm`: without plugins, a cluster or downloads.

use std::collections::HashSet;
use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::programs::{Failed, Workspace, installed, output};
use super::sources::one_file;
use crate::collect::CollectVec;
use crate::parallel;
use crate::sources::import::Remark;
use crate::sources::import::render::charts::{self, Chart, within};
use crate::sources::import::render::overlays::{self, Overlay};
use crate::sources::import::render::releases::{Release, Repository, may_hold};
use crate::sources::import::render::sealed::sealed;
use crate::sources::import::render::values::Values;
use crate::sources::import::render::{Input, NESTING, Rendered, Rendering, Texts};
use crate::sources::import::stock::{remote_charts, turned_off, wrappers};
use crate::sources::import::text::{folder_of, has_ending};

/// The time that one run of a program may take, unless the user gives another.
pub(crate) const TIME_LIMIT: Duration = Duration::from_secs(20);

/// The most charts or overlays that are rendered at once.
const MOST: usize = 200;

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
    /// Parts of rendered charts that are missing: the name of the output, the part and the reason.
    pub gaps: Vec<(Arc<str>, String, String)>,
    /// The outputs of charts with their defaults, which a release turned out to install.
    pub superseded: HashSet<Arc<str>>,
    /// The releases that cannot be rendered.
    pub unread: Vec<Remark>,
}

/// The output of a program with its command, and the parts that it lacks.
pub(super) type Outcome = Result<(String, String, Vec<(String, String)>), Failed>;

pub(super) fn here(folder: &str) -> &str {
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
        let strays = overlays::strays(&chosen, &others, texts, self.environment);
        out.others.extend(strays.iter().map(ToString::to_string));
        out.replaced.extend(strays);
        let (changed, plain): (Vec<_>, Vec<_>) = chosen.into_iter().partition(|o| o.transforms || o.obstacle.is_some());
        let mut needed: HashSet<Arc<str>> = plain.iter().flat_map(Overlay::all_files).cloned().collect();
        for input in self.render(changed.into_iter().map(Input::Overlay).collect_vec(), texts, &mut out) {
            if let Input::Overlay(overlay) = input {
                needed.extend(overlay.all_files().cloned());
            }
        }
        out.replaced.extend(others.iter().flat_map(Overlay::all_files).cloned());
        let repository = Repository { texts, charts: &folders, wanted: self.environment, load: &load };
        let is_template =
            |file: &str| folders.iter().any(|one| within(file, one).is_some_and(|rest| rest.starts_with("templates/")));
        let deployed = texts
            .iter()
            .filter(|(file, _)| (!out.replaced.contains(*file) || needed.contains(*file)) && !is_template(file));
        let releases = deployed.flat_map(|(file, text)| repository.releases(file, text, None)).collect_vec();
        for chart in charts.iter_mut().filter(|_| !self.values.is_empty()) {
            chart.values = self.values.iter().cloned().map(Values::File).collect_vec();
        }
        let unrendered = self.install(&repository, charts, releases, &mut out);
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
        let more: Vec<Arc<str>> = texts.keys().filter(|file| unlisted(file) || template(file)).cloned().collect_vec();
        out.replaced.extend(more);
        out.replaced.retain(|file| !needed.contains(file));
        out
    }

    /// Renders the releases, also those that other ones yield, and the charts that no release names. Returns the folders
    /// of the charts that could not be rendered.
    fn install(
        &self,
        repository: &Repository<'_>,
        mut charts: Vec<Chart>,
        mut releases: Vec<Release>,
        out: &mut Prepared,
    ) -> Vec<String> {
        let (mut searched, mut seen, mut remote, mut failed) =
            (HashSet::new(), HashSet::new(), Vec::new(), Vec::<Input>::new());
        // The values of an environment say more than a release that a chart with its defaults yields.
        let mut settled: HashSet<String> = HashSet::new();
        for _ in 0..=NESTING {
            for one in out.rendering.outputs.iter().filter(|one| searched.insert(one.input.output_name())) {
                let parent = if let Input::Chart(chart) = &one.input { Some(chart) } else { None };
                releases.extend(repository.releases(&one.input.output_name(), &one.text, parent));
            }
            let mut new = repository.choose(std::mem::take(&mut releases));
            new.retain(|one| {
                seen.insert((one.name.clone(), one.chart.clone()))
                    && !one.chart.as_ref().is_ok_and(|own| settled.contains(own))
            });
            remote.extend(new.extract_if(.., |one| one.chart.is_err()));
            let mut new: Vec<Chart> = new.into_iter().filter_map(|one| Chart::of(one, repository.texts)).collect_vec();
            for chart in &mut new {
                out.replaced.extend(chart.values.iter().filter_map(Values::file).cloned());
                chart.values.extend(self.values.iter().cloned().map(Values::File));
            }
            let is_named = |chart: &Chart| chart.release.is_none() && new.iter().any(|one| one.folder == chart.folder);
            let is_replaced = |input: &Input| matches!(input, Input::Chart(chart) if is_named(chart));
            // Where releases say which charts of a folder are installed, the others are not, unless they install more.
            let installs = |chart: &Chart| {
                let own = repository.texts.iter().filter(|(file, _)| within(file, &chart.folder).is_some());
                !chart.values.is_empty() || own.into_iter().any(|(_, text)| may_hold(text))
            };
            let is_spare = |chart: &Chart| {
                new.iter().any(|one| folder_of(&one.folder) == folder_of(&chart.folder)) && !installs(chart)
            };
            charts.retain(|chart| !is_named(chart));
            out.others.extend(charts.extract_if(.., |chart| is_spare(chart)).map(|chart| chart.folder));
            failed.retain(|input| !is_replaced(input));
            // A rendered text stays, without its resources, because releases may have their lines in it.
            out.superseded.extend(
                out.rendering.outputs.iter().filter(|one| is_replaced(&one.input)).map(|one| one.input.output_name()),
            );
            settled.extend(charts.iter().filter(|chart| !chart.values.is_empty()).map(|chart| chart.folder.clone()));
            failed.extend(self.render(
                charts.drain(..).chain(new).map(Input::Chart).collect_vec(),
                repository.texts,
                out,
            ));
        }
        out.unread.extend(remote_charts(&remote));
        // A chart whose workloads all come from absent dependencies yields no part that could carry its gap.
        let is_hollow = |one: &&Rendered| {
            let name = one.input.output_name();
            !one.text.contains("image:")
                && !out.superseded.contains(&name)
                && out.gaps.iter().any(|(own, ..)| *own == name)
        };
        let has_templates = |input: &Input| {
            repository
                .texts
                .keys()
                .any(|file| within(file, input.folder()).is_some_and(|rest| rest.starts_with("templates/")))
        };
        let hollow = out.rendering.outputs.iter().filter(is_hollow).map(|one| &one.input);
        out.unread
            .extend(wrappers(hollow.chain(failed.iter().filter(|input| !has_templates(input))), self.environment));
        let current = out.rendering.outputs.iter().filter(|one| !out.superseded.contains(&one.input.output_name()));
        out.unread.extend(turned_off(current, repository.texts, self.environment));
        failed.iter().map(|input| input.folder().to_owned()).collect_vec()
    }

    /// Returns the inputs that could not be rendered.
    fn render(&self, inputs: Vec<Input>, texts: &Texts, out: &mut Prepared) -> Vec<Input> {
        let (outcomes, mut failed) = (self.run_all(&inputs, texts), Vec::new());
        for (input, outcome) in inputs.into_iter().zip(outcomes) {
            match outcome {
                Ok((text, command, gaps)) => {
                    if let Input::Overlay(overlay) = &input {
                        out.replaced.extend(overlay.all_files().cloned());
                    }
                    out.gaps.extend(gaps.into_iter().map(|(what, why)| (input.output_name(), what, why)));
                    out.rendering.outputs.push(Rendered { input, command, text });
                }
                Err(why) => {
                    out.rendering.failures.insert(input.folder().to_owned(), why.reason());
                    failed.push(input);
                }
            }
        }
        failed
    }

    /// Runs one program on each core. After one has hung, the others are not started.
    fn run_all(&self, inputs: &[Input], texts: &Texts) -> Vec<Outcome> {
        let hung = [AtomicBool::new(false), AtomicBool::new(false)];
        let one = |(i, input): (usize, &Input)| -> Outcome {
            let Some(limit) = self.limit else { return Err("rendering is turned off".to_owned().into()) };
            if i >= MOST {
                return Err(format!("only {MOST} folders are rendered at once").into());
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
        parallel::map(inputs.len(), parallel::cores(), |i| one((i, &inputs[i])))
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
        // Flux allows files above an overlay, and no path of the sealed copy leads out of it.
        command.args((!overlay.has_plugins).then_some("--load-restrictor=LoadRestrictionsNone"));
        let gaps = overlay
            .absent
            .iter()
            .map(|file| (file.clone(), "it is missing, so its variables are not known. Add it".to_owned()));
        match output(command, limit) {
            Ok(text) => Ok((text, format!("{name} {verb} {}", here(&overlay.folder)), gaps.collect_vec())),
            Err(Failed::Said(_)) => Err(format!("{name} reports an error").into()),
            Err(other) => Err(other),
        }
    }
}
