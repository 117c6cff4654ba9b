//! Kustomize overlays and Helm charts as their programs print them. The shell runs the programs; this module decides
//! what to render, and leads each rendered line back to the file that states it.

pub(crate) mod charts;
mod leaves;
mod origin;
pub(crate) mod overlays;
pub(crate) mod releases;
pub(crate) mod sealed;
pub(crate) mod values;

use std::collections::HashMap;
use std::sync::Arc;

use super::{Found, Place, Source};
use crate::collect::CollectVec;
use crate::order::Order;

/// The texts of files by their names.
pub(crate) type Texts = HashMap<Arc<str>, String>;

/// The most releases that install each other.
pub(crate) const NESTING: usize = 3;

/// The folder of rendered texts within that of their overlay or chart. It exists only in names.
const RENDERED: &str = ".rendered";

/// The programs that render, and then those that install releases, each with its name in reports.
pub(super) const TOOLS: [(&str, &str); 5] =
    [("helm", "Helm"), ("kustomize", "Kustomize"), ("argo", "Argo CD"), ("flux", "Flux"), ("helmfile", "helmfile")];

/// An overlay or chart to render.
#[derive(Debug, Clone)]
pub(crate) enum Input {
    Overlay(overlays::Overlay),
    Chart(charts::Chart),
}

impl Input {
    pub(crate) fn folder(&self) -> &str {
        match self {
            Self::Overlay(overlay) => &overlay.folder,
            Self::Chart(chart) => &chart.folder,
        }
    }

    /// The name under which its output is imported.
    pub(crate) fn output_name(&self) -> Arc<str> {
        let (folder, name) = match self {
            Self::Chart(charts::Chart { release: Some(release), name, .. }) => {
                let file = &release.place.file;
                let folder = source_of(file).map_or_else(|| super::text::folder_of(file), |(folder, _)| folder);
                (folder, format!("{}.{name}/{}", release.namespace, release.tool))
            }
            Self::Chart(chart) => (&*chart.folder, "helm".to_owned()),
            Self::Overlay(overlay) => (&*overlay.folder, "kustomize".to_owned()),
        };
        super::text::below(folder, &format!("{RENDERED}/{name}.yaml")).into()
    }
}

/// The output of a program.
#[derive(Debug, Clone)]
pub(crate) struct Rendered {
    pub input: Input,
    /// The command as a person would type it.
    pub command: String,
    pub text: String,
}

/// The results of all programs.
#[derive(Debug, Default)]
pub(crate) struct Rendering {
    pub outputs: Vec<Rendered>,
    /// Why the overlay or chart in a folder was not rendered.
    pub failures: HashMap<String, String>,
}

/// The folder and the format of a rendered text, by its name.
pub(crate) fn source_of(name: &str) -> Option<(&str, &'static str)> {
    let (folder, program) = name.rsplit_once(RENDERED)?;
    let folder = Some(folder.trim_end_matches('/')).filter(|folder| !folder.is_empty()).unwrap_or(".");
    let program = program.rsplit('/').next()?.strip_suffix(".yaml")?;
    TOOLS.into_iter().find(|(own, _)| *own == program).map(|(_, format)| (folder, format))
}

impl Rendering {
    /// Replaces each place in a rendered text by the place in the files that it comes from.
    pub(crate) fn relocate(&self, found: &mut Found, texts: &Texts) {
        let used = |one: &&Rendered| found.files.contains(&one.input.output_name());
        found.scope.commands = self.outputs.iter().filter(used).map(|one| one.command.clone()).collect_vec();
        found.scope.has_chart_without_values = self.outputs.iter().filter(used).any(|one| match &one.input {
            Input::Chart(chart) => chart.values.iter().all(|values| values.file().is_none()),
            Input::Overlay(_) => false,
        });
        let mut origins: HashMap<Arc<str>, origin::Origins<'_>> =
            self.outputs.iter().map(|one| (one.input.output_name(), origin::Origins::new(one, texts))).collect();
        let mut files = Vec::new();
        let lacks_values = |input: &&Input| matches!(input, Input::Chart(chart) if chart.release.as_ref().is_some_and(|one| !one.gaps.is_empty()));
        let incomplete = self.outputs.iter().map(|one| &one.input).filter(lacks_values);
        let incomplete: HashMap<Arc<str>, &str> = incomplete.map(|one| (one.output_name(), one.folder())).collect();
        for value in &mut found.values {
            let places = match &mut value.source {
                Source::Files(places) => places.as_mut_slice(),
                Source::Default { because, .. } | Source::Measured(because) => std::slice::from_mut(because),
            };
            for place in places {
                let chart = incomplete.get(&place.file);
                // The values of a release may be rendered themselves, by a text before this one.
                for _ in 0..NESTING + 2 {
                    let Some(origins) = origins.get_mut(&place.file) else { break };
                    *place = origins.of(place.line);
                    files.extend(source_of(&place.file).is_none().then(|| place.file.clone()));
                }
                // The values that were not read may replace each default of the chart.
                if chart.is_some_and(|folder| charts::within(&place.file, folder).is_some()) {
                    value.confidence = crate::model::brief::Confidence::Low;
                }
            }
        }
        found.files.retain(|file| !origins.contains_key(file));
        found.files.extend(files);
        found.files.sort_unstable();
        found.files.dedup();
        for remark in found.remarks.iter_mut().chain(&mut found.scope.open) {
            let question = remark.question.as_mut().map(|(_, text)| text);
            for text in
                [&mut remark.what, &mut remark.text].into_iter().chain(question).filter(|t| t.contains(RENDERED))
            {
                // The name for the current folder is the end of all others.
                let mut names: Vec<Arc<str>> =
                    origins.keys().filter(|name| text.contains(&***name)).cloned().collect_vec();
                names.order_by_key(|name| std::cmp::Reverse(name.len()));
                for name in names {
                    *text = replaced(text, &name, |line| origins.get_mut(&name).map(|origins| origins.of(line)));
                }
            }
        }
    }
}

/// A text with each `name:line` replaced by its origin, and `name` alone by its folder.
fn replaced(text: &str, name: &str, mut origin: impl FnMut(u32) -> Option<Place>) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once(name) {
        let digits =
            after.strip_prefix(':').map_or("", |n| n.split(|c: char| !c.is_ascii_digit()).next().unwrap_or(""));
        let place = digits.parse().ok().and_then(&mut origin);
        rest = if place.is_some() { &after[digits.len() + 1..] } else { after };
        out.push_str(before);
        out.push_str(
            &place.map_or_else(|| source_of(name).map_or(name, |(folder, _)| folder).to_owned(), |p| p.to_string()),
        );
    }
    out + rest
}
