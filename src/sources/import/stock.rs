//! The deployments of a repository that cannot be read. They lead each report, so that no other system stands in for
//! them.

use super::environment::{Standing, aside};
use super::render::charts::within;
use super::render::releases::Release;
use super::render::values::UNKNOWN_VALUE;
use super::render::{Input, Rendered, Texts, source_of};
use super::resources::{Remark, RemarkKind};
use super::text::{below, folder_of};
use super::{File, roles};
use crate::collect::CollectVec;
use crate::text::{count, some_of};

/// The end of the name of a file that marks a deployment, its tool, and the way to have it read.
const TOOLS: [(&str, &str, &str); 12] = [
    ("/cdk.json", "AWS CDK", "Run: cdk synth, then dsbench scan cdk.out"),
    ("/cdk8s.yaml", "cdk8s", "Run: cdk8s synth, then dsbench scan dist"),
    ("/jsonnetfile.json", "Jsonnet", "Give its output: dsbench scan -"),
    ("/serverless.ts", "the Serverless Framework", "Run: serverless package, then dsbench scan .serverless"),
    ("/Pulumi.yaml", "Pulumi", BY_HAND),
    ("/sst.config.ts", "SST", BY_HAND),
    ("/ansible.cfg", "Ansible", BY_HAND),
    ("/fly.toml", "Fly.io", BY_HAND),
    ("/config/deploy.yml", "Kamal", BY_HAND),
    ("/main.bicep", "Bicep", BY_HAND),
    (".nomad", "Nomad", BY_HAND),
    (".nomad.hcl", "Nomad", BY_HAND),
];

const BY_HAND: &str = "Describe it in a brief: dsbench new";

fn tool_of(file: &str) -> Option<(&'static str, &'static str)> {
    let file = format!("/{file}");
    TOOLS.into_iter().find(|(end, ..)| file.ends_with(end)).map(|(_, tool, advice)| (tool, advice))
}

/// Whether a file marks a deployment, by its name.
pub(crate) fn is_marker(file: &str) -> bool {
    tool_of(file).is_some() || super::render::releases::is_helmfile(file)
}

pub(super) fn not_read(what: String, text: String) -> Remark {
    Remark { kind: RemarkKind::NotRead, what, text, question: None }
}

/// One remark for each tool, unless its output is among the files.
pub(super) fn other_tools(files: &[File<'_>]) -> Vec<Remark> {
    let least = files.iter().map(|file| aside(&file.name)).min().unwrap_or(0);
    let is_built = |tool: &str| tool == "AWS CDK" && files.iter().any(|file| file.name.contains("cdk.out/"));
    let mut all = indexmap::IndexMap::<_, Vec<&str>>::new();
    for file in files.iter().filter(|file| aside(&file.name) == least && !file.name.contains("templates/")) {
        if let Some(tool) = tool_of(&file.name) {
            all.entry(tool).or_default().push(&file.name);
        }
    }
    let remark = |((tool, advice), files): ((&str, &str), Vec<&str>)| {
        not_read(some_of(&files, 1), format!("a deployment with {tool}, which dsbench does not read. {advice}"))
    };
    all.into_iter().filter(|((tool, _), _)| !is_built(tool)).map(remark).collect_vec()
}

/// The remarks about releases whose charts are not among the files. Add-ons of the cluster are no part of the system.
pub(crate) fn remote_charts(all: &[Release]) -> Vec<Remark> {
    let shown = |one: &Release| {
        source_of(&one.place.file).map_or_else(|| one.place.to_string(), |(folder, _)| folder.to_owned())
    };
    let (unreadable, all): (Vec<_>, Vec<_>) = all.iter().partition(|one| one.name.is_empty());
    let why = "its releases come from templates, which are not run. Run: helmfile template | dsbench scan -";
    let mut out: Vec<Remark> = unreadable.into_iter().map(|one| not_read(shown(one), why.to_owned())).collect_vec();
    let is_product = |one: &&Release| one.chart.as_ref().is_err_and(|chart| !roles::is_add_on(chart, &one.namespace));
    let all: Vec<&Release> = all.into_iter().filter(is_product).collect_vec();
    out.extend(all.first().map(|first| {
        let names = some_of(all.iter().map(|one| one.name.replace(UNKNOWN_VALUE, "*")), 3);
        let text = format!(
            "the charts of {} ({names}) are not among the files, and nothing is downloaded. Pipe `helm template` into: dsbench scan -",
            count(all.len(), "release")
        );
        not_read(shown(first), text)
    }));
    out
}

/// The remark about charts that only wrap others, which were not rendered.
pub(crate) fn wrappers<'a>(all: impl Iterator<Item = &'a Input>, wanted: Option<&str>) -> Option<Remark> {
    let wrapper = |input: &'a Input| {
        let Input::Chart(chart) = input else { return None };
        let inner = chart.dependencies.iter().find(|one| !roles::is_add_on(&one.name, ""))?;
        (Standing::of(&chart.folder, wanted) != Standing::Aside).then_some((&chart.folder, &inner.name))
    };
    let all = all.filter_map(wrapper).collect_vec();
    let (folder, inner) = all.first()?;
    let folder = if folder.is_empty() { "." } else { folder };
    let text = format!(
        "its workloads come from the chart {inner}, and nothing is downloaded. Run: helm dependency build {folder}"
    );
    Some(not_read(some_of(all.iter().map(|(folder, _)| below(folder, "Chart.yaml")), 2), text))
}

/// The remark about charts whose default values turn all their workloads off.
pub(crate) fn turned_off<'a>(
    all: impl Iterator<Item = &'a Rendered>,
    texts: &Texts,
    wanted: Option<&str>,
) -> Option<Remark> {
    let chart_file = |one: &'a Rendered| {
        let Input::Chart(chart) = &one.input else { return None };
        let (file, templates) = (below(&chart.folder, "Chart.yaml"), below(&chart.folder, "templates"));
        let starts_pods = |text: &str| text.contains("containers:");
        // The tests of a chart are never rendered.
        let is_deployed = |name: &str| within(name, &templates).is_some_and(|rest| !rest.starts_with("test"));
        let is_off = !starts_pods(&one.text)
            && chart.values.is_empty()
            && texts.iter().any(|(name, text)| is_deployed(name) && starts_pods(text));
        (is_off && Standing::of(&file, wanted) != Standing::Aside && !roles::is_add_on(&chart.name, "")).then_some(file)
    };
    let all: Vec<String> = all.filter_map(chart_file).collect_vec();
    let text = "the default values of the chart start no workload. Give yours with --values";
    (!all.is_empty()).then(|| not_read(some_of(&all, 2), text.to_owned()))
}

/// Words of which a file has one if it can describe a deployment, in its name or its text.
const SIGNS: &str = "apiVersion kind: \"kind\" services image AWS:: spring resilience4j static_resources methodConfig groups: slos \
    compose application kustomization Kustomization serverless envoy resourceSpans format_version";

/// Whether a file that cannot be parsed may describe a deployment. Samples of tests and other templates do not.
pub(super) fn may_deploy(file: &File<'_>, all: &[File<'_>]) -> bool {
    let is_plain = super::text::has_ending(
        file.name.trim_end_matches(".template").trim_end_matches(".tmpl"),
        &[".yaml", ".yml", ".json"],
    ) && !super::text::has_format(&file.name);
    let is_sample = file.name.split('/').any(|name| ["spec", "mocks", "__mocks__", "cassettes"].contains(&name));
    let has =
        |sign: &str| file.text.contains(sign) || file.name.rsplit('/').next().is_some_and(|name| name.contains(sign));
    // Terraform fills in such a document.
    let is_template = file.name.contains(".json") && file.text.contains("${");
    let is_beside =
        |other: &File<'_>| folder_of(&other.name) == folder_of(&file.name) && other.text.contains("apiVersion");
    file.given
        || !is_plain
        || !is_sample && !is_template && (SIGNS.split_whitespace().any(has) || all.iter().any(is_beside))
}
