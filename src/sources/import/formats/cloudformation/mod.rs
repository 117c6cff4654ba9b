//! CloudFormation, SAM and the Serverless Framework. Each template that no other one nests is a project.

mod sam;
mod serverless;
mod template;

use std::collections::{HashMap, HashSet};

use self::template::{Expansion, declared, is_stack, nested};
use super::cloud::{self, Stack, Tool, Val};
use super::{Format, Project, ProjectReader};
use crate::collect::CollectVec;
use crate::order::Order;
use crate::sources::import::doc::{Doc, Node, Unreadable};
use crate::sources::import::environment::Standing;
use crate::sources::import::resources::{Remark, RemarkKind};
use crate::sources::import::source::Place;
use crate::sources::import::text::{below, folder_of, has_ending};
use crate::sources::import::{File, ledger, stock};

pub const FORMAT: Format = super::in_projects("CloudFormation and SAM", super::nothing_more);

pub(super) const READER: ProjectReader = ProjectReader { owns, read };

fn owns(name: &str) -> bool {
    // `default.conf.template` is a template of another format.
    let plain =
        name.rsplit('/').next().and_then(|name| name.strip_suffix(".template")).is_some_and(|stem| !stem.contains('.'));
    plain || name.ends_with("samconfig.toml")
}

fn read(files: &[File<'_>], environment: Option<&str>) -> Vec<Project> {
    let (mut docs, mut projects) = (Vec::new(), Vec::new());
    let has_resources = |text: &str| {
        text.contains("AWS::") && (text.contains("\"Resources\"") || text.lines().any(|l| l.starts_with("Resources:")))
    };
    let is_document = |name: &str| has_ending(name, &[".yaml", ".yml", ".json", ".template", "stdin"]);
    for file in files
        .iter()
        .filter(|file| is_document(&file.name) && has_resources(file.text) && !serverless::is_service(&file.name))
    {
        match Doc::parse(&file.name, 1, file.text) {
            Ok(doc) => docs.push(doc),
            // Other files are reported as YAML.
            Err(why) if owns(&file.name) => {
                projects.push(Project::broken(&file.name, why));
            }
            Err(_) => {}
        }
    }
    let templates: Vec<Node<'_>> = docs.iter().map(Doc::root).collect_vec();
    let stacks = templates.iter().flat_map(|root| declared(*root)).filter(|(_, node)| is_stack(*node));
    let inner: HashSet<&str> = stacks.filter_map(|(_, stack)| nested(&templates, stack)).map(Node::file).collect();
    let sets = if templates.is_empty() { Vec::new() } else { files.iter().flat_map(parameter_sets).collect_vec() };
    let configs = files.iter().filter(|file| is_sam_config(&file.name));
    let broken = configs.filter_map(|file| Some((file.name.clone(), sam_config(file).err()?))).collect_vec();
    for root in templates.iter().filter(|root| !inner.contains(root.file())) {
        let mut project = Project::new(&root.place().file);
        let mut inputs = inputs(*root, &sets, environment, &mut project);
        for (file, why) in broken.iter().filter(|(file, _)| folder_of(file) == folder_of(root.file())) {
            let unknown =
                Val::unknown("a file that was not read may set it", Place { file: file.clone(), line: why.line });
            let names = root.get("Parameters").map(Node::entries).unwrap_or_default();
            inputs.extend(names.into_iter().map(|(name, _)| (name.to_owned(), unknown.clone())));
            project.unreadable.push((file.clone(), why.clone()));
        }
        let expansion = Expansion::new(&templates, *root, inputs, environment);
        project.files.extend(expansion.files());
        let stack = Stack::new(Tool::CloudFormation, expansion.resources, Vec::new());
        let space = Some(folder_of(root.file())).filter(|_| root.file().contains("/template."));
        project.found =
            cloud::read(&stack, space.unwrap_or_else(|| root.file().rsplit_once('.').map_or("", |(stem, _)| stem)));
        let own = templates.iter().filter(|one| project.files.iter().any(|file| **file == *one.file()));
        let unread = own.flat_map(|one| declared(*one)).filter_map(|(_, node)| unread(node)).collect_vec();
        project
            .found
            .remarks
            .extend(ledger::unknown(&unread).filter(|_| Standing::of(root.file(), environment) != Standing::Aside));
        projects.push(project);
    }
    let services = files.iter().filter(|file| serverless::is_service(&file.name));
    without_variants(projects)
        .into_iter()
        .chain(services.filter_map(|file| service(file, files, environment)))
        .collect_vec()
}

/// A resource that runs something and has no reader, or an API whose routes are in its OpenAPI document.
fn unread(node: Node<'_>) -> Option<(String, Place)> {
    let kind = node.text_at("Type").filter(|kind| kind.contains("::") && !kind.starts_with("Custom::"))?;
    let is_included = node
        .at("Properties.DefinitionUri")
        .or_else(|| node.at("Properties.DefinitionBody")?.get("Fn::Transform"))
        .is_some();
    match cloud::Kind::from_type(kind) {
        cloud::Kind::Other if ledger::runs(kind) || kind.ends_with("::MODULE") => Some(kind.to_owned()),
        cloud::Kind::RestApi | cloud::Kind::HttpApi if is_included => Some("the OpenAPI file of this API".to_owned()),
        _ => None,
    }
    .map(|name| (name, node.key_place()))
}

/// A file that cannot be parsed is reported as YAML.
fn service(file: &File<'_>, files: &[File<'_>], environment: Option<&str>) -> Option<Project> {
    let doc = Doc::parse(&file.name, 1, file.text).ok()?;
    let lists: Vec<Node<'_>> = doc
        .root()
        .get("functions")
        .into_iter()
        .flat_map(|node| if node.is_list() { node.items().collect_vec() } else { vec![node] })
        .collect_vec();
    let included = |node: &Node<'_>| {
        let name = below(folder_of(&file.name), node.text()?.strip_prefix("${file(")?.strip_suffix(")}")?);
        files.iter().find(|other| *other.name == name).and_then(|other| Doc::parse(&other.name, 1, other.text).ok())
    };
    let docs = lists.iter().map(included).collect_vec();
    let lists: Vec<Node<'_>> =
        lists.iter().zip(&docs).map(|(node, doc)| doc.as_ref().map_or(*node, Doc::root)).collect_vec();
    let (resources, elsewhere) = serverless::resources(doc.root(), &lists, environment);
    let mut project = Project::new(&file.name);
    project.files.extend(docs.iter().flatten().map(|doc| doc.root().place().file));
    project.found = cloud::read(&Stack::new(Tool::CloudFormation, resources, Vec::new()), folder_of(&file.name));
    project.found.remarks.extend(elsewhere.first().map(|place| Remark {
        kind: RemarkKind::NotRead,
        what: place.to_string(),
        text: "other files hold this part. Run: serverless package, then dsbench scan .serverless".to_owned(),
        question: None,
    }));
    if Standing::of(&file.name, environment) != Standing::Aside {
        let own = doc.root().get("resources").map(declared).unwrap_or_default();
        let unread = own.into_iter().filter_map(|(_, node)| unread(node)).collect_vec();
        let is_empty = cloud::is_empty(&project.found) && elsewhere.is_empty();
        let text = "a plugin or a component deploys this, and none is run. \
                    Run: serverless package, then dsbench scan .serverless";
        let of_plugins = serverless::of_plugins(doc.root(), is_empty);
        project.found.remarks.extend(of_plugins.map(|place| stock::not_read(place.to_string(), text.to_owned())));
        project.found.remarks.extend(ledger::unknown(&unread));
    }
    Some(project)
}

fn is_sam_config(file: &str) -> bool {
    has_ending(file, &["samconfig.toml", "samconfig.yaml", "samconfig.yml"])
}

fn sam_config(file: &File<'_>) -> Result<toml::Table, Unreadable> {
    if !has_ending(&file.name, &[".toml"]) {
        return Ok(as_toml(Doc::parse(&file.name, 1, file.text)?.root()).as_table().cloned().unwrap_or_default());
    }
    file.text.parse().map_err(|why: toml::de::Error| {
        let before = why.span().and_then(|span| file.text.get(..span.start)).unwrap_or_default();
        Unreadable { line: before.split('\n').count() as u32, column: 1, reason: "it is not valid TOML".to_owned() }
    })
}

/// A part of a YAML document as TOML.
fn as_toml(node: Node<'_>) -> toml::Value {
    match node.text() {
        Some(text) => text.into(),
        None if node.is_list() => toml::Value::Array(node.items().map(as_toml).collect_vec()),
        None => toml::Value::Table(
            node.entries().into_iter().map(|(key, value)| (key.to_owned(), as_toml(value))).collect(),
        ),
    }
}

/// Of root templates that nest mostly the same templates, one is deployed: the largest.
fn without_variants(mut all: Vec<Project>) -> Vec<Project> {
    all.order_by_key(|project| std::cmp::Reverse(project.files.len()));
    let mut kept: Vec<Project> = Vec::new();
    for project in all {
        let shared = |other: &Project| project.files.iter().filter(|file| other.files.contains(file)).count();
        match kept.iter_mut().find(|other| shared(other) > 2 && 2 * shared(other) > project.files.len()) {
            Some(other) => other.found.remarks.push(Remark {
                kind: RemarkKind::LeftOut,
                what: project.place.file.to_string(),
                text: format!("{} nests the same templates, and was read instead", other.place.file),
                question: None,
            }),
            None => kept.push(project),
        }
    }
    kept
}

/// Values of parameters for one deployment.
struct Parameters {
    file: std::sync::Arc<str>,
    /// The file, or the environment of `samconfig.toml`.
    label: String,
    values: Vec<(String, Val)>,
}

/// The parameters in a file for the AWS CLI, for CodePipeline or for the SAM CLI.
fn parameter_sets(file: &File<'_>) -> Vec<Parameters> {
    let set = |label: &str, values| Parameters { file: file.name.clone(), label: label.to_owned(), values };
    if is_sam_config(&file.name) {
        let Ok(config) = sam_config(file) else { return Vec::new() };
        let overrides = |(label, commands): (&String, &toml::Value)| {
            let all = ["deploy", "global"]
                .iter()
                .find_map(|command| commands.get(command)?.get("parameters")?.get("parameter_overrides"))?;
            let texts =
                all.as_array().map_or(std::slice::from_ref(all), Vec::as_slice).iter().filter_map(toml::Value::as_str);
            let after = file
                .text
                .find(&format!("[{label}."))
                .or_else(|| file.text.find(&format!("\n{label}:")))
                .unwrap_or_default();
            let pair = |(name, value): (&str, &str)| {
                let at = file.text[after..]
                    .find(&format!("{name}="))
                    .or_else(|| file.text[after..].find(&format!("={name},")))
                    .map_or(after, |at| after + at);
                let line = u32::try_from(file.text[..at].matches('\n').count() + 1).unwrap_or(1);
                (name.to_owned(), Val::text(value.trim_matches(['"', '\'']), Place { file: file.name.clone(), line }))
            };
            Some(set(
                label,
                texts
                    .flat_map(str::split_whitespace)
                    .filter_map(|word| {
                        word.strip_prefix("ParameterKey=")
                            .map_or_else(|| word.split_once('='), |rest| rest.split_once(",ParameterValue="))
                    })
                    .map(pair)
                    .collect_vec(),
            ))
        };
        return config.iter().filter_map(overrides).collect_vec();
    }
    let named =
        file.text.contains("ParameterKey") || file.text.contains("\"Parameters\"") && !file.text.contains("AWS::");
    let Some(doc) = named.then(|| Doc::parse(&file.name, 1, file.text).ok()).flatten() else { return Vec::new() };
    let root = Val::from_node(doc.root());
    let all = root.get("Parameters").unwrap_or(&root);
    let listed = all
        .items()
        .iter()
        .filter_map(|one| Some((one.get("ParameterKey")?.scalar()?, one.get("ParameterValue")?.clone())));
    vec![set(&file.name, listed.chain(all.entries().iter().cloned()).collect_vec())]
}

/// The parameters of a root stack. One that only other environments set is unknown.
fn inputs(root: Node<'_>, sets: &[Parameters], wanted: Option<&str>, project: &mut Project) -> HashMap<String, Val> {
    let declares = |name: &str| root.get("Parameters").is_some_and(|all| all.get(name).is_some());
    // CloudFormation rejects a set with a parameter that the template lacks; the SAM CLI drops that parameter.
    let fits = |set: &&Parameters| {
        let mut declared = set.values.iter().map(|(name, _)| declares(name));
        if is_sam_config(&set.file) {
            return folder_of(&set.file) == folder_of(root.file()) && declared.any(|is| is);
        }
        !set.values.is_empty() && declared.all(|is| is)
    };
    let sets: Vec<&Parameters> = sets.iter().filter(fits).collect_vec();
    let labels: Vec<&str> = sets.iter().map(|set| set.label.as_str()).collect_vec();
    let chosen = cloud::choose(&labels, wanted);
    project.environment = chosen.and(wanted).map(ToOwned::to_owned);
    let only = (sets.len() == 1 && crate::sources::import::environment::named(labels[0]).is_none()).then_some(0);
    if let Some(set) = chosen.or(only).map(|i| sets[i]) {
        project.files.push(set.file.clone());
        return set.values.iter().cloned().collect();
    }
    let open = |(name, value): &(String, Val)| {
        (name.clone(), Val::unknown(format!("{name} depends on the environment"), value.place.clone()))
    };
    sets.iter().flat_map(|set| &set.values).map(open).collect()
}
