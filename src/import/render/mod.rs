//! Kustomize overlays and Helm charts as their programs print them. The shell runs the programs; this module decides
//! what to render, and leads each rendered line back to the file that states it.

pub(crate) mod charts;
mod leaves;
mod origin;
pub(crate) mod overlays;
pub(crate) mod sealed;

use std::collections::HashMap;
use std::sync::Arc;

use super::{Found, Place, Source};
use crate::order::Order;

/// The texts of files by their names.
pub(crate) type Texts = HashMap<Arc<str>, String>;

/// The folder of rendered texts within that of their overlay or chart. It exists only in names.
const RENDERED: &str = ".rendered";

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
        let program = if matches!(self, Self::Chart(_)) { "helm" } else { "kustomize" };
        super::text::below(self.folder(), &format!("{RENDERED}/{program}.yaml")).into()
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
pub(super) fn source_of(name: &str) -> Option<(&str, &'static str)> {
    let (folder, program) = name.rsplit_once(RENDERED)?;
    let folder = Some(folder.trim_end_matches('/')).filter(|folder| !folder.is_empty()).unwrap_or(".");
    match program {
        "/helm.yaml" => Some((folder, "Helm")),
        "/kustomize.yaml" => Some((folder, "Kustomize")),
        _ => None,
    }
}

impl Rendering {
    /// Replaces each place in a rendered text by the place in the files that it comes from.
    pub(crate) fn relocate(&self, found: &mut Found, texts: &Texts) {
        let used = |one: &&Rendered| found.files.contains(&one.input.output_name());
        found.scope.commands = self.outputs.iter().filter(used).map(|one| one.command.clone()).collect();
        let mut origins: HashMap<Arc<str>, origin::Origins<'_>> =
            self.outputs.iter().map(|one| (one.input.output_name(), origin::Origins::new(one, texts))).collect();
        let mut files = Vec::new();
        for value in &mut found.values {
            let places = match &mut value.source {
                Source::Files(places) => places.as_mut_slice(),
                Source::Default { because, .. } | Source::Measured(because) => std::slice::from_mut(because),
            };
            for place in places {
                if let Some(origins) = origins.get_mut(&place.file) {
                    *place = origins.of(place.line);
                    files.push(place.file.clone());
                }
            }
        }
        found.files.retain(|file| !origins.contains_key(file));
        found.files.extend(files);
        found.files.sort_unstable();
        found.files.dedup();
        for remark in &mut found.remarks {
            let question = remark.question.as_mut().map(|(_, text)| text);
            for text in
                [&mut remark.what, &mut remark.text].into_iter().chain(question).filter(|t| t.contains(RENDERED))
            {
                // The name for the current folder is the end of all others.
                let mut names: Vec<Arc<str>> = origins.keys().filter(|name| text.contains(&***name)).cloned().collect();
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
